/* Checks that the bank's transfers and reads succeed when nothing obstructs them. Locks are
 * invisible, so an account counts as busy whenever some correct design could have locked it. */
#include "subjects/workload/check_bank.h"

#include "base/must.h"
#include "cluster/units.h"

#include <stdlib.h>

enum { FAILURES_ALLOWED = 2 };
/* Transactions that run closer together than this may compete for a lock. */
static const uint64_t contention_ns = 50 * NS_PER_MS;
static const uint64_t startup_ns = NS_PER_S;

struct availability {
    struct run *run;
    const struct transaction *all;
    const struct period *period; /* The period in which the current transaction began. */
    uint64_t *locked_until;      /* For each node, the end of its doubts that have begun. */
    bool hides_locks;
};

static int compare_by_start_time(const void *left, const void *right)
{
    const struct doubt *a = left, *b = right;
    return compare_numbers((int64_t)a->begin_ns, (int64_t)b->begin_ns);
}

static bool uses_account(const struct transaction *t, uint32_t node)
{
    return t->call->f == F_READ || t->from == node || t->to == node;
}

static bool was_answered(const struct call *c)
{
    return c->complete_event && c->failure != WORKLOAD__FAILURE__TIMEOUT;
}

/* A node that makes the decision may report its own vote together with the commit, or not at all.
 * Its events then do not show for how long it holds a lock while it waits for the other vote. */
static bool votes_with_commit(const struct transaction *t, uint32_t node)
{
    const struct reported *vote = transaction_find_event(t, TXN_PREPARED, node),
                          *commit = transaction_find_event(t, TXN_COMMITTED, node);
    return commit && (!vote || commit->ns < vote->ns + NS_PER_MS);
}

/* Returns whether `other` may have held the account of `node` while `t` needed it. In a partition,
 * only the other coordinator's own account counts, because a participant reports its vote. */
static bool competes(const struct availability *a, const struct transaction *t,
                     const struct transaction *other, uint32_t node)
{
    const struct call *c = t->call, *rival = other->call;
    if (other == t || !uses_account(other, node) ||
        (a->period->healthy ? !was_answered(rival) : node != rival->node))
        return false;
    return rival->invoke_ns <= (was_answered(c) ? c->complete_ns : c->invoke_ns) &&
           (!rival->complete_event || c->invoke_ns <= rival->complete_ns + contention_ns);
}

static bool is_account_free(const struct availability *a, const struct transaction *t,
                            uint32_t node)
{
    const struct run *r = a->run;
    const struct call *c = t->call;
    if (a->period->group[node] != a->period->group[c->node] ||
        a->locked_until[node] >= c->invoke_ns - contention_ns)
        return false;
    const struct transaction *other = t;
    while (other > a->all && other[-1].call->invoke_ns + r->reports->liveness_ns > c->invoke_ns)
        other--;
    for (; other < a->all + r->n_calls && other->call->invoke_ns <= c->complete_ns; other++)
        if (competes(a, t, other, node))
            return false;
    return true;
}

/* Returns true if no fault or competing transaction could have made transaction `i` fail. */
static bool is_unobstructed(const struct availability *a, uint32_t i)
{
    const struct run *r = a->run;
    const struct period *period = a->period;
    const struct call *c = &r->calls[i];
    const bool is_read = c->f == F_READ;
    /* Reads are rare, so they also count early in a run, when there is no fault to recover from. */
    const uint64_t wait_ns =
        is_read && period == r->reports->periods ? startup_ns : r->reports->liveness_ns;
    if (!c->complete_event || c->complete_ns > period->end_ns ||
        c->invoke_ns < period->begin_ns + wait_ns || !period->group[c->node] ||
        (!period->healthy && (a->hides_locks || is_read)))
        return false;
    if ((i > 0 && c[-1].invoke_ns + contention_ns >= c->invoke_ns) ||
        (i + 1 < r->n_calls && c->invoke_ns + contention_ns >= c[1].invoke_ns &&
         !(is_read && was_answered(c))))
        return false;
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        if (uses_account(&a->all[i], node) && !is_account_free(a, &a->all[i], node))
            return false;
    return true;
}

static void report_unavailable(struct run *r, const struct transaction *t,
                               const struct period *period)
{
    const bool is_read = t->call->f == F_READ;
    struct property *p = property_fail(r, PROPERTY_LIVENESS, "%s keep failing",
                                       is_read ? "reads" : "transfers between connected nodes");
    explain_transaction(r, p, t);
    property_explain(p,
                     "Since %s, %s had been running and could reach each other, and no other "
                     "transaction was using its accounts. %s",
                     phrase_time(period->begin_ns).text,
                     phrase_group(r, period, period->group[t->call->node]).text,
                     is_read ? "A read may abort only if it conflicts with another transaction."
                             : "A transfer must not depend on nodes that are not involved in it.");
    property_set_tracer(p, diagnose_request, t->call);
}

void bank_check_liveness(struct run *r, const struct transaction *all, struct doubt *doubts,
                         size_t n_doubts)
{
    const struct reports *s = r->reports;
    if (s->n_periods == 0 || !reports_complete(r, PROPERTY_LIVENESS))
        return;
    struct availability a = {.run = r,
                             .all = all,
                             .period = s->periods,
                             .locked_until = must_alloc(r->roster.nodes + 1, sizeof(uint64_t))};
    uint64_t checked = 0, failures[FUNCTIONS] = {0};
    for (const struct transaction *t = all; t < all + r->n_calls; t++)
        a.hides_locks |= votes_with_commit(t, t->from) || votes_with_commit(t, t->to);
    if (n_doubts > 0)
        qsort(doubts, n_doubts, sizeof *doubts, compare_by_start_time);
    const struct doubt *next = doubts;
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        while (a.period + 1 < s->periods + s->n_periods && a.period->end_ns < c->invoke_ns)
            a.period++;
        for (; next < doubts + n_doubts && next->begin_ns < c->invoke_ns; next++)
            if (next->end_ns > a.locked_until[next->node])
                a.locked_until[next->node] = next->end_ns;
        if (!is_unobstructed(&a, i))
            continue;
        checked++;
        failures[c->f] = call_ok(c) ? 0 : failures[c->f] + 1;
        if (failures[c->f] > FAILURES_ALLOWED)
            report_unavailable(r, &all[i], a.period);
    }
    property_pass(r, PROPERTY_LIVENESS, checked,
                  "connected nodes could complete their transactions");
    free(a.locked_until);
}
