/* The bank workload: transfers between accounts on different nodes must commit atomically. The
 * balances show that something went wrong, and the participants' events show where. */
#include "subjects/workload/check_bank.h"

#include "base/must.h"
#include "cluster/units.h"
#include "subjects/workload/workload.h"

#include <inttypes.h>
#include <stdlib.h>

/* What one node reported about one transaction. A duplicated request may be refused once and
 * accepted once, so an abort counts only if the node never commits. */
struct participant {
    const struct reported *prepared, *committed, *aborted;
};

/* A transfer that a node committed and later aborted. The abort may be a harmless response to a
 * duplicate request, so it is reported only to explain a wrong balance. */
struct reversal {
    const struct transaction *transaction;
    const struct reported *committed, *aborted;
};

struct bank {
    struct run *run;
    struct transaction *transactions; /* One transaction for each entry of run.calls. */
    /* The participants of the transaction being checked, indexed by node. */
    struct participant *parts;
    int64_t *balances; /* Each node's expected balance after all committed transfers. */
    /* For each node, a transaction whose commit the node later reversed, if there is one. */
    struct reversal *reversals;
    struct doubt *doubts;
    size_t n_doubts;
    /* A vote that was sent to another node and then lost in a crash. It may explain a wrong
     * balance. */
    const struct reported *forgotten;
    bool settled; /* True if the run left enough time at its end for every transaction to finish. */
};

static int compare_by_transaction(const void *left, const void *right)
{
    const struct reported *a = left, *b = right;
    if (a->txn != b->txn)
        return compare_numbers(a->txn, b->txn);
    return a->node != b->node ? compare_numbers(a->node, b->node)
                              : compare_numbers((int64_t)a->event, (int64_t)b->event);
}

static uint32_t parse_account(const struct run *r, const struct json *name)
{
    uint32_t lane = json_is(name, JSON_STRING) ? roster_lane(&r->roster, name->text) : 0;
    return lane <= r->roster.nodes ? lane : 0;
}

static struct transaction parse_transaction(struct run *r, const struct call *c)
{
    arena_clear(&r->arena);
    const struct json *m = run_parse(r, c->request);
    struct transaction t = {.call = c,
                            .from = parse_account(r, json_get(m, "from")),
                            .to = parse_account(r, json_get(m, "to"))};
    (void)json_int(json_get(m, "txn"), &t.id);
    (void)json_int(json_get(m, "amount"), &t.amount);
    t.amount = (int32_t)t.amount; /* Truncate the untrusted amount, so that no sum can overflow. */
    return t;
}

void explain_transaction(const struct run *r, struct property *p, const struct transaction *t)
{
    struct phrase coordinator = phrase_node(r, t->call->node);
    if (t->call->f == F_READ)
        property_explain(p, "Transaction %" PRId64 " is a read, and %s is its coordinator.", t->id,
                         coordinator.text);
    else
        property_explain(p,
                         "Transaction %" PRId64 " moves %" PRId64
                         " from %s to %s, and %s is its coordinator.",
                         t->id, t->amount, phrase_node(r, t->from).text, phrase_node(r, t->to).text,
                         coordinator.text);
    property_cite_event(p, t->call->invoke_event);
}

/* --- termination --- */

/* Explains why a participant that voted yes still did not know the outcome at `until_ns`. */
static void explain_in_doubt(const struct run *r, struct property *p, const struct reported *vote,
                             uint64_t until_ns)
{
    const struct crash *crash = run_find_crash(r, vote->node, vote->event, UINT64_MAX);
    if (crash && crash->ns <= until_ns) {
        property_explain(
            p,
            "%s went down at %s, after its vote. A participant must make a yes vote "
            "durable before it reports or sends the vote. After a restart, it must take "
            "the lock again.",
            phrase_node(r, vote->node).text, phrase_time(crash->ns).text);
        property_cite_event(p, crash->event);
    }
    property_explain(p, "The decision can be lost, so the coordinator must send it again or the "
                        "participant must keep asking for it.");
    property_cite_event(p, vote->event);
}

static bool took_effect(const struct transaction *t)
{
    for (size_t i = 0; i < t->events.n; i++)
        if (t->events.all[i].kind == TXN_COMMITTED)
            return t->call->f == F_TRANSFER;
    return t->call->f == F_TRANSFER && call_ok(t->call);
}

/* `last` is the node's outcome, or its last repetition of the vote if it reported no outcome. */
static void check_in_doubt_duration(struct bank *b, const struct transaction *t,
                                    const struct reported *vote, const struct reported *last)
{
    struct run *r = b->run;
    const struct reports *s = r->reports;
    uint64_t end_ns = last->kind == TXN_PREPARED ? NS_NEVER : last->ns;
    /* A node may forget a vote that changed no balance. A read's lock need not be durable, and
     * neither need the vote of a node that makes the decision itself (presumed abort). */
    const uint64_t since = t->call->f == F_READ ? vote->event : last->event;
    const struct crash *crash = run_find_crash(r, vote->node, since, UINT64_MAX);
    if (end_ns == NS_NEVER && crash && !took_effect(t)) {
        end_ns = crash->ns;
        if (t->call->f == F_TRANSFER && vote->node != t->call->node)
            b->forgotten = vote;
    }
    b->doubts[b->n_doubts++] = (struct doubt){vote->node, vote->ns, end_ns};
    for (size_t i = 0; end_ns > vote->ns + s->liveness_ns && i < s->n_periods; i++) {
        const struct period *period = &s->periods[i];
        uint64_t due = s->liveness_ns + (vote->ns > period->begin_ns ? vote->ns : period->begin_ns);
        if (!period->healthy || due > period->end_ns || due >= end_ns ||
            !reports_complete(r, PROPERTY_TERMINATION))
            continue;
        struct phrase node = phrase_node(r, vote->node);
        struct property *p =
            property_fail(r, PROPERTY_TERMINATION,
                          "%s did not finish transaction %" PRId64 " in time", node.text, t->id);
        explain_transaction(r, p, t);
        property_explain(p,
                         "%s voted yes at %s. It had neither committed nor aborted by %s, although "
                         "all nodes had been connected since %s.",
                         node.text, phrase_time(vote->ns).text, phrase_time(due).text,
                         phrase_time(period->begin_ns).text);
        explain_in_doubt(r, p, vote, due);
        return;
    }
}

/* Records what each participant reported about transaction `t`, and checks how long it was in
 * doubt. `events` must be sorted by node and then by time. */
static void collect_participant_events(struct bank *b, struct transaction *t,
                                       struct selection events)
{
    const struct reported *vote = NULL;
    memset(b->parts, 0, (b->run->roster.nodes + 1) * sizeof *b->parts);
    for (size_t i = 0; i < events.n; i++) {
        const struct reported *x = &events.all[i];
        struct participant *part = &b->parts[x->node];
        if (x->kind == TXN_PREPARED) {
            part->prepared = part->prepared ? part->prepared : x;
            vote = vote ? vote : x;
        } else if (x->kind == TXN_ABORTED) {
            part->aborted = x;
            if (part->committed && t->call->f == F_TRANSFER)
                b->reversals[x->node] = (struct reversal){t, part->committed, x};
        } else if (!part->committed) {
            part->committed = x;
            t->commit = t->commit && t->commit->event < x->event ? t->commit : x;
            t->last_commit_ns = x->ns > t->last_commit_ns ? x->ns : t->last_commit_ns;
        }
        bool last = i + 1 == events.n || x[1].node != x->node;
        if (vote && (last || x->kind != TXN_PREPARED)) {
            check_in_doubt_duration(b, t, vote, x);
            vote = NULL;
        }
    }
}

/* --- atomicity --- */

static void explain_coordinator_crash(const struct run *r, struct property *p,
                                      const struct transaction *t, const struct reported *aborted)
{
    const struct crash *crash =
        run_find_crash(r, t->call->node, t->call->invoke_event, aborted->event);
    if (!crash)
        return;
    property_explain(p,
                     "The coordinator went down at %s. It must make its decision durable before it "
                     "tells anyone, so that it gives the same answer after a restart.",
                     phrase_time(crash->ns).text);
    property_cite_event(p, crash->event);
}

/* Explains a wrong abort by showing the message, if any, that the participant received just before
 * it aborted. */
static void diagnose_wrong_abort(struct run *r, struct property *p, struct timeline *t)
{
    const struct reported *x = &r->reports->wrong_abort;
    struct entry e;
    struct message m;
    for (uint64_t i = x->event;
         i > 0 && timeline_get(t, i, &e) && e.head.mono_ns + NS_PER_MS > x->ns; i--) {
        if (e.node != x->node || e.head.body != ORRERY__EVENT__BODY_RECEIVE ||
            !entry_read_message(&e, &m) || m.from > r->roster.nodes)
            continue;
        property_explain(p, "Just before it aborted, %s received this message from %s:\n    %s",
                         phrase_node(r, x->node).text, phrase_node(r, m.from).text,
                         phrase_text(m.body).text);
        property_explain(
            p, "A coordinator must not answer with an abort while it can still decide to commit.");
        property_cite_event(p, i);
        break;
    }
    property_explain(
        p, "After a yes vote, a participant may abort only if the coordinator decided to abort.");
}

static void explain_abort(const struct run *r, struct property *p, const struct transaction *t,
                          const struct participant *part)
{
    const struct reported *x = part->aborted;
    struct phrase node = phrase_node(r, x->node);
    if (!part->prepared) {
        property_explain(p,
                         "%s aborted it at %s and never voted yes. A commit needs a yes vote from "
                         "every participant.",
                         node.text, phrase_time(x->ns).text);
    } else {
        property_explain(p, "%s voted yes at %s, but aborted at %s.", node.text,
                         phrase_time(part->prepared->ns).text, phrase_time(x->ns).text);
        property_cite_event(p, part->prepared->event);
        if (p)
            r->reports->wrong_abort = *x;
        property_set_tracer(p, diagnose_wrong_abort, NULL);
        explain_coordinator_crash(r, p, t, x);
    }
    property_cite_event(p, x->event);
}

/* Checks that `node` committed a transfer that was acknowledged or committed on another node. */
static void check_participant(struct bank *b, const struct transaction *t, uint32_t node)
{
    struct run *r = b->run;
    const struct participant *part = &b->parts[node];
    if (part->committed || (!part->aborted && !b->settled) ||
        !reports_complete(r, PROPERTY_ATOMICITY))
        return;
    struct phrase name = phrase_node(r, node);
    struct property *p =
        property_fail(r, PROPERTY_ATOMICITY, "transaction %" PRId64 " was %s, but %s %s it", t->id,
                      t->commit ? "committed" : "acknowledged", name.text,
                      part->aborted ? "aborted" : "never committed");
    explain_transaction(r, p, t);
    if (t->commit)
        property_explain(p, "%s committed it at %s.", phrase_node(r, t->commit->node).text,
                         phrase_time(t->commit->ns).text);
    else
        property_explain(p, "The client received transfer_ok at %s.",
                         phrase_time(t->call->complete_ns).text);
    property_cite_event(p, t->commit ? t->commit->event : t->call->complete_event);
    if (part->aborted) {
        explain_abort(r, p, t, part);
    } else if (part->prepared) {
        property_explain(p, "%s voted yes at %s, but reported no outcome.", name.text,
                         phrase_time(part->prepared->ns).text);
        explain_in_doubt(r, p, part->prepared, NS_NEVER);
    } else {
        property_explain(
            p,
            "%s reported no 'prepared' event for it. A commit needs a yes vote from every "
            "participant.",
            name.text);
    }
}

static void check_transfer(struct bank *b, const struct transaction *t)
{
    const struct call *c = t->call;
    if (t->commit && c->type == WORKLOAD__TYPE__FAIL) {
        struct property *p = property_fail(
            b->run, PROPERTY_ATOMICITY,
            "transaction %" PRId64 " committed although the client was told that it had failed",
            t->id);
        explain_transaction(b->run, p, t);
        property_explain(p,
                         "The client received error %" PRId64
                         ", which guarantees that the transfer "
                         "never takes effect, but %s committed it at %s.",
                         c->error_code, phrase_node(b->run, t->commit->node).text,
                         phrase_time(t->commit->ns).text);
        property_cite_event(p, c->complete_event);
        property_cite_event(p, t->commit->event);
    }
    if (!t->commit && !call_ok(c))
        return;
    check_participant(b, t, t->from);
    check_participant(b, t, t->to);
    b->balances[t->from] -= t->amount;
    b->balances[t->to] += t->amount;
}

/* --- balances --- */

static void report_final_balance(struct bank *b, const struct call *c, uint32_t node,
                                 int64_t balance)
{
    struct run *r = b->run;
    struct phrase name = phrase_node(r, node);
    struct property *p = property_fail(r, PROPERTY_BALANCES,
                                       "the final balance of %s is %" PRId64 " instead of %" PRId64,
                                       name.text, balance, b->balances[node]);
    const struct reversal *reversal = &b->reversals[node];
    property_cite_event(p, c->complete_event);
    if (reversal->transaction) {
        explain_transaction(r, p, reversal->transaction);
        property_explain(p, "%s committed it at %s, but aborted it at %s.", name.text,
                         phrase_time(reversal->committed->ns).text,
                         phrase_time(reversal->aborted->ns).text);
        explain_coordinator_crash(r, p, reversal->transaction, reversal->aborted);
        property_cite_event(p, reversal->committed->event);
        property_cite_event(p, reversal->aborted->event);
        return;
    }
    const struct crash *crash = run_find_crash(r, node, 0, c->invoke_event);
    property_explain(p,
                     "An account starts with %d. A committed transfer must change it exactly once, "
                     "and an aborted transfer must not change it.",
                     OPENING_BALANCE);
    if (crash)
        property_explain(p, "%s went down at %s, so also check what it recovers from its disk.",
                         name.text, phrase_time(crash->ns).text);
    if (crash && b->forgotten)
        property_explain(p,
                         "%s forgot its vote for transaction %" PRId64 " in a crash. A participant "
                         "must make a yes vote durable before it sends the vote.",
                         phrase_node(r, b->forgotten->node).text, b->forgotten->txn);
    property_cite_event(p, crash ? crash->event : 0);
}

/* Mentions each participant that crashed between the start of the transfer and the end of the read.
 * Returns true if there was one. */
static bool explain_restart_in_transfer(const struct run *r, struct property *p,
                                        const struct transaction *t, const struct call *read)
{
    const uint32_t participants[] = {t->from, t->to};
    bool restarted = false;
    for (size_t i = 0; i < 2; i++)
        if (run_find_crash(r, participants[i], t->call->invoke_event, read->complete_event))
            restarted |= explain_last_crash(r, p, participants[i], read->complete_event);
    return restarted;
}

static void report_total(struct bank *b, const struct call *c, const struct json *balances,
                         int64_t total)
{
    struct run *r = b->run;
    int64_t expected = (int64_t)OPENING_BALANCE * r->roster.nodes;
    struct property *p =
        property_fail(r, PROPERTY_BALANCES, "a read saw a total of %" PRId64 " instead of %" PRId64,
                      total, expected);
    property_explain(p, "%s returned %s at %s.", phrase_node(r, c->node).text,
                     phrase_json(balances).text, phrase_time(c->complete_ns).text);
    property_cite_event(p, c->complete_event);
    property_explain(p, "This test has %s, and each one starts with %d.",
                     counted(r->roster.nodes, "account").text, OPENING_BALANCE);
    for (uint32_t i = 0; p && i < r->n_calls; i++) {
        const struct transaction *t = &b->transactions[i];
        if (!t->commit || t->commit->ns > c->complete_ns || t->last_commit_ns < c->invoke_ns ||
            (t->amount != total - expected && t->amount != expected - total))
            continue;
        explain_transaction(r, p, t);
        if (explain_restart_in_transfer(r, p, t, c))
            property_explain(p, "The read saw only half of this transfer. A participant that "
                                "recovers a prepared transaction must take its lock again.");
        else
            property_explain(
                p, "The read saw only half of this transfer. Check that a read locks every "
                   "account and holds each lock until it has all of them. Also check that "
                   "nothing releases a lock before the transaction that holds it has ended.");
        property_cite_event(p, t->commit->event);
        return;
    }
    bool restarted = false;
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        restarted |= explain_last_crash(r, p, node, c->complete_event);
    if (restarted)
        property_explain(p, "Recovery must restore the balance and every prepared transaction, "
                            "including its lock.");
    property_explain(
        p, "Check that a read locks all accounts, and that each transfer is applied only once.");
}

static void check_read(struct bank *b, const struct call *c)
{
    struct run *r = b->run;
    arena_clear(&r->arena);
    const struct json *balances = json_get(run_parse(r, c->reply), "balances");
    uint64_t total = 0; /* Unsigned, because a program's numbers may overflow. */
    for (uint32_t node = 1; node <= r->roster.nodes; node++) {
        char name[ROSTER_NAME_SIZE];
        int64_t balance;
        if (!json_int(json_get(balances, roster_name(&r->roster, node, name)), &balance)) {
            struct property *p =
                property_fail(r, PROPERTY_REPLIES, "a read returned no balance for %s", name);
            property_explain(p, "%s returned %s, but a read must include every node's account.",
                             phrase_node(r, c->node).text, phrase_json(balances).text);
            property_cite_event(p, c->complete_event);
            return;
        }
        total += (uint64_t)balance;
        if (c->final && b->settled && balance != b->balances[node] &&
            reports_complete(r, PROPERTY_BALANCES))
            report_final_balance(b, c, node, balance);
    }
    if (total != (uint64_t)OPENING_BALANCE * r->roster.nodes)
        report_total(b, c, balances, (int64_t)total);
}

static void report_unknown_transaction(struct run *r, const struct reported *x)
{
    struct property *p = property_fail(r, PROPERTY_EVENTS,
                                       "%s reported an event for the unknown transaction %" PRId64,
                                       phrase_node(r, x->node).text, x->txn);
    property_explain(p, "The field \"txn\" must hold the number from the client's request.");
    property_cite_event(p, x->event);
}

static void check_transactions(struct bank *b, struct selection events)
{
    struct run *r = b->run;
    size_t next = 0;
    for (uint32_t i = 0; i < r->n_calls; i++) {
        struct transaction *t = &b->transactions[i];
        *t = parse_transaction(r, &r->calls[i]);
        for (; next < events.n && events.all[next].txn < t->id; next++)
            report_unknown_transaction(r, &events.all[next]);
        size_t first = next;
        while (next < events.n && events.all[next].txn == t->id)
            next++;
        t->events = (struct selection){next > first ? events.all + first : NULL, next - first};
        collect_participant_events(b, t, t->events);
        if (t->call->f == F_TRANSFER)
            check_transfer(b, t);
    }
    if (next < events.n && !check_has_given_up(r->check, &workload_checker))
        report_unknown_transaction(r, &events.all[next]);
}

void bank_check(struct run *r)
{
    const struct reports *s = r->reports;
    const struct period *last = s->n_periods ? &s->periods[s->n_periods - 1] : NULL;
    struct selection events = reports_select(r, UINT32_MAX, compare_by_transaction);
    struct bank b = {.run = r,
                     .transactions = must_alloc(r->n_calls, sizeof *b.transactions),
                     .parts = must_alloc(r->roster.nodes + 1, sizeof *b.parts),
                     .balances = must_alloc(r->roster.nodes + 1, sizeof *b.balances),
                     .reversals = must_alloc(r->roster.nodes + 1, sizeof *b.reversals),
                     .doubts = must_alloc(events.n, sizeof *b.doubts),
                     .settled = last && last->healthy && r->phase == WORKLOAD__PHASE__DONE &&
                                last->begin_ns + s->liveness_ns <= r->final_ns &&
                                r->recovery_ns + s->liveness_ns <= r->final_ns};
    uint64_t reads = 0;
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        b.balances[node] = OPENING_BALANCE;
    check_transactions(&b, events);
    /* Check the last reads first, because a wrong final balance also explains earlier wrong
     * totals. */
    for (uint32_t i = r->n_calls; i-- > 0;) {
        if (r->calls[i].f == F_READ && call_ok(&r->calls[i])) {
            check_read(&b, &r->calls[i]);
            reads++;
        }
    }
    bank_check_liveness(r, b.transactions, b.doubts, b.n_doubts);
    if (r->causal_checks && !r->check->holes && !run_has_failed(r))
        bank_check_order(r, b.transactions);
    if (!b.settled)
        (void)property_set_verdict(r, PROPERTY_ATOMICITY, VERDICT_UNKNOWN,
                                   "the run ended before all transactions had time to finish");
    property_pass(r, PROPERTY_ATOMICITY, events.n,
                  "the participants of each transfer reported no conflicting outcomes");
    property_pass(
        r, PROPERTY_TERMINATION, b.n_doubts,
        "no transaction stayed in doubt for more than %g s while all nodes were connected",
        (double)s->liveness_ns / 1e9);
    property_pass(r, PROPERTY_BALANCES, reads, "%s saw the correct total",
                  counted(reads, "read").text);
    free(b.doubts);
    free(b.reversals);
    free(b.balances);
    free(b.parts);
    free(b.transactions);
    free(events.all);
}
