/* Checks the order of the bank's transactions: a commit follows the votes, and a read follows the
 * transfers that had finished. Transfers commute, so the final balances can show neither. */
#include "subjects/workload/check_bank.h"

#include "base/must.h"
#include "subjects/workload/check_causality.h"

#include <inttypes.h>
#include <stdlib.h>

/* A read is not checked if more transfers overlap it, because each one doubles the search. */
enum { OVERLAPPING_MAX = 14 };

const struct reported *transaction_find_event(const struct transaction *t, enum report_kind kind,
                                              uint32_t node)
{
    for (size_t i = 0; i < t->events.n; i++)
        if (t->events.all[i].kind == kind && t->events.all[i].node == node)
            return &t->events.all[i];
    return NULL;
}

/* --- votes --- */

/* Without this event, termination cannot be checked, and no fault can be aimed at a vote. */
static void report_missing_event(struct run *r, const struct transaction *t, uint32_t voter)
{
    struct property *p = property_fail(r, PROPERTY_EVENTS,
                                       "%s reported no 'prepared' event for transaction %" PRId64
                                       ", which committed",
                                       phrase_node(r, voter).text, t->id);
    explain_transaction(r, p, t);
    property_explain(
        p,
        "Every participant must vote, and it must report 'prepared' before it sends a yes vote.");
}

/* Checks that the vote of `voter` can have reached the node that acted on the commit. */
static void check_vote(struct run *r, const struct transaction *t, uint32_t voter,
                       const struct involvement *n, const struct reported *commit)
{
    const struct reported *vote = transaction_find_event(t, TXN_PREPARED, voter);
    /* A coordinator's decision can serve as its own vote, and a crash can swallow the report. */
    const bool implied =
        voter == t->call->node || position_boot(n->heard) < position_boot(n->answered);
    if (took_part(n) && (implied || (vote && vote->position < n->answered)))
        return;
    if (took_part(n) && !vote) {
        report_missing_event(r, t, voter);
        return;
    }
    const struct phrase name = phrase_node(r, voter);
    struct property *p =
        property_fail(r, PROPERTY_CAUSALITY,
                      "%s %s transaction %" PRId64 " without knowing that %s had voted yes",
                      phrase_node(r, commit ? commit->node : t->call->replier).text,
                      commit ? "committed" : "acknowledged", t->id, name.text);
    explain_transaction(r, p, t);
    if (vote)
        property_explain(
            p, "%s voted at %s, but no chain of messages leads from that vote to the %s at %s.",
            name.text, phrase_time(vote->ns).text, commit ? "commit" : "reply",
            phrase_time(commit ? commit->ns : t->call->complete_ns).text);
    else
        property_explain(p, "%s reported no 'prepared' event for it.", name.text);
    property_explain(p, "The coordinator must wait for a yes vote from every participant, and each "
                        "participant must wait for its decision.");
    property_cite_event(p, vote ? vote->event : 0);
    property_cite_event(p, commit ? commit->event : t->call->complete_event);
}

/* Checks a reported commit, or the reply to the client if `commit` is NULL. */
static void check_both_votes(struct run *r, const struct transaction *t,
                             const struct reported *commit)
{
    const struct involvement *nodes =
        commit ? causality_of_report(r, t->call, commit) : causality_of_reply(r, t->call, t->call);
    check_vote(r, t, t->from, &nodes[t->from], commit);
    check_vote(r, t, t->to, &nodes[t->to], commit);
}

static void check_commits(struct run *r, const struct transaction *all)
{
    uint64_t commits = 0;
    for (const struct transaction *t = all; t < all + r->n_calls; t++) {
        if (t->call->f != F_TRANSFER)
            continue;
        commits += t->commit != NULL;
        if (call_ok(t->call))
            check_both_votes(r, t, NULL);
        for (size_t i = 0; i < t->events.n; i++) {
            const struct reported *x = &t->events.all[i];
            if (x->kind == TXN_COMMITTED && x == transaction_find_event(t, TXN_COMMITTED, x->node))
                check_both_votes(r, t, x);
        }
    }
    property_pass(r, PROPERTY_CAUSALITY, commits, "every commit followed from both votes");
}

/* --- reads --- */

/* The transfers that have begun, divided by whether the current read must include them. */
struct ledger {
    int64_t *balances; /* The result of the finished transfers, indexed by node. */
    const struct transaction *last_finished;
    const struct transaction **open;
    size_t n_open;
};

static bool finished_before(const struct transaction *t, uint64_t event)
{
    if (call_ok(t->call))
        return t->call->complete_event < event;
    const struct reported *from = transaction_find_event(t, TXN_COMMITTED, t->from),
                          *to = transaction_find_event(t, TXN_COMMITTED, t->to);
    return from && to && from->event < event && to->event < event;
}

static void apply_transfer(int64_t *balances, const struct transaction *t, int sign)
{
    balances[t->from] -= sign * t->amount;
    balances[t->to] += sign * t->amount;
}

static void apply_finished(struct ledger *l, uint64_t event)
{
    size_t kept = 0;
    for (size_t i = 0; i < l->n_open; i++) {
        if (finished_before(l->open[i], event)) {
            l->last_finished = l->open[i];
            apply_transfer(l->balances, l->open[i], 1);
        } else {
            l->open[kept++] = l->open[i];
        }
    }
    l->n_open = kept;
}

/* Returns whether some subset of the open transfers from `first` on leads to the balances `seen`.
 */
static bool can_reach(const struct run *r, struct ledger *l, size_t first, const int64_t *seen)
{
    if (first == l->n_open)
        return memcmp(l->balances + 1, seen + 1, r->roster.nodes * sizeof *seen) == 0;
    apply_transfer(l->balances, l->open[first], 1);
    const bool reached = can_reach(r, l, first + 1, seen);
    apply_transfer(l->balances, l->open[first], -1);
    return reached || can_reach(r, l, first + 1, seen);
}

static void check_read(struct run *r, struct ledger *l, const struct call *c)
{
    char name[ROSTER_NAME_SIZE];
    int64_t *seen = must_alloc(r->roster.nodes + 1, sizeof *seen);
    arena_clear(&r->arena);
    const struct json *balances = json_get(run_parse(r, c->reply), "balances");
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        (void)json_int(json_get(balances, roster_name(&r->roster, node, name)), &seen[node]);
    if (!can_reach(r, l, 0, seen)) {
        struct property *p =
            property_fail(r, PROPERTY_READS, "a read on %s does not match the committed transfers",
                          phrase_node(r, c->replier).text);
        property_explain(p, "The read began at %s and returned %s.", phrase_time(c->invoke_ns).text,
                         phrase_json(balances).text);
        for (uint32_t node = 1; node <= r->roster.nodes; node++)
            if (seen[node] != l->balances[node])
                property_explain(
                    p, "The transfers that had finished by then left %s with %" PRId64 ".",
                    phrase_node(r, node).text, l->balances[node]);
        property_explain(p, "No concurrent transfers explain the difference. Check that a read "
                            "locks every account, and that it uses no cached balances.");
        property_cite_event(p, l->last_finished ? l->last_finished->call->invoke_event : 0);
        property_cite_event(p, c->complete_event);
    }
    free(seen);
}

static void check_reads(struct run *r, const struct transaction *all)
{
    struct ledger l = {.balances = must_alloc(r->roster.nodes + 1, sizeof *l.balances),
                       .open = must_alloc(r->n_calls, sizeof(void *))};
    uint64_t reads = 0;
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        l.balances[node] = OPENING_BALANCE;
    for (uint32_t i = 0, next = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        if (c->f != F_READ || !call_ok(c))
            continue;
        for (; next < r->n_calls && r->calls[next].invoke_event < c->complete_event; next++)
            if (r->calls[next].f == F_TRANSFER && (all[next].commit || call_ok(&r->calls[next])))
                l.open[l.n_open++] = &all[next];
        apply_finished(&l, c->invoke_event);
        if (l.n_open <= OVERLAPPING_MAX) {
            check_read(r, &l, c);
            reads++;
        }
    }
    property_pass(r, PROPERTY_READS, reads, "no read missed a transfer that had finished");
    free(l.open);
    free(l.balances);
}

void bank_check_order(struct run *r, const struct transaction *all)
{
    check_commits(r, all);
    if (!run_has_failed(r))
        check_reads(r, all);
}
