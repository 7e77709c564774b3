/* Checks the write-once workload against the three properties of consensus: agreement, validity and
 * termination. The first two make each key a linearizable write-once register. The verdicts rest
 * only on the clients' requests and replies, so they hold for any algorithm. */
#include "subjects/workload/check_internal.h"

#include "base/error_codes.h"
#include "base/must.h"
#include "cluster/units.h"
#include "subjects/workload/check_ballots.h"
#include "subjects/workload/check_reports.h"

#include <inttypes.h>
#include <stdlib.h>

enum { PROPOSALS_SHOWN_MAX = 8 };
/* A proposal without a rival can still collide with ballots whose clients have given up. A key is
 * therefore stuck only after several such proposals, and a single stuck key is excused. */
enum { LONE_FAILURES_MIN = 2, STUCK_KEYS_MIN = 2 };

struct proposal {
    const struct call *call;
    int64_t key, value;
    int64_t chosen; /* The value in the reply, if the call succeeded. */
};

/* The proposals for one key, in the order of invocation. */
struct instance {
    const struct proposal *begin, *end;
};

static int compare_by_key(const void *a, const void *b)
{
    const struct proposal *x = a, *y = b;
    if (x->key != y->key)
        return x->key < y->key ? -1 : 1;
    return x->call < y->call ? -1 : x->call > y->call;
}

/* Returns one proposal for each call, sorted by key. The caller frees the array. */
static struct proposal *read_proposals(struct run *r)
{
    struct proposal *all = must_alloc(r->n_calls + 1, sizeof *all);
    for (uint32_t i = 0; i < r->n_calls; i++) {
        struct proposal *p = &all[i];
        p->call = &r->calls[i];
        arena_clear(&r->arena);
        const struct json *request = run_parse(r, p->call->request);
        (void)json_int(json_get(request, "key"), &p->key);
        (void)json_int(json_get(request, "value"), &p->value);
        if (call_ok(p->call))
            (void)json_int(json_get(run_parse(r, p->call->reply), "value"), &p->chosen);
    }
    qsort(all, r->n_calls, sizeof *all, compare_by_key);
    return all;
}

/* Returns the successful proposal that completed first, or NULL. If `rival` is given, only the
 * replies that contradict it count. */
static const struct proposal *find_first_reply(struct instance key, const struct proposal *rival)
{
    const struct proposal *first = NULL;
    for (const struct proposal *p = key.begin; p < key.end; p++)
        if (call_ok(p->call) && (!rival || p->chosen != rival->chosen) &&
            (!first || p->call->complete_event < first->call->complete_event))
            first = p;
    return first;
}

/* Returns a proposal that began before the reply and offered its value, or NULL. In a sandbox,
 * there can be several, so one that was not refused is preferred. */
static const struct proposal *find_origin(struct instance key, const struct proposal *reply)
{
    const struct proposal *refused = NULL;
    for (const struct proposal *p = key.begin;
         p < key.end && p->call->invoke_event < reply->call->complete_event; p++) {
        if (p->value != reply->chosen)
            continue;
        if (p->call->type != WORKLOAD__TYPE__FAIL)
            return p;
        refused = p;
    }
    return refused;
}

/* --- validity --- */

static void check_validity(struct run *r, struct instance key, const struct proposal *reply)
{
    const struct proposal *origin = find_origin(key, reply);
    if (origin && origin->call->type != WORKLOAD__TYPE__FAIL)
        return;
    struct property *p = property_fail(
        r, PROPERTY_VALIDITY,
        origin ? "%s returned %" PRId64 " for key %" PRId64 ", although that proposal was refused"
               : "%s returned %" PRId64 " for key %" PRId64 ", which no client had proposed for it",
        phrase_node(r, reply->call->replier).text, reply->chosen, reply->key);
    property_cite_event(p, reply->call->complete_event);
    property_set_tracer(p, NULL, reply->call);
    if (!origin) {
        property_explain(p, "The value of a key must come from a request for that same key.");
        return;
    }
    const struct call *c = origin->call;
    property_explain(p,
                     "%s answered the proposal of %" PRId64 " at %s with error %" PRId64
                     " (%s). That error is definite, so it promises that the value is never "
                     "chosen. Once any node may have accepted the value, answer with error 0 "
                     "(timeout), which leaves the outcome open.",
                     phrase_node(r, c->replier).text, origin->value,
                     phrase_time(c->complete_ns).text, c->error_code,
                     error_code_meaning(c->error_code));
    property_cite_event(p, c->complete_event);
}

/* --- agreement --- */

static void list_proposals(struct run *r, struct property *p, struct instance key, uint64_t until)
{
    property_explain(p, "These proposals for the key had begun by then:");
    for (const struct proposal *x = key.begin; x < key.end && x->call->invoke_event < until; x++) {
        if (x - key.begin == PROPOSALS_SHOWN_MAX) {
            property_explain(p, "  ...");
            return;
        }
        const struct call *c = x->call;
        arena_clear(&r->arena);
        property_explain(p, "  %-4s %9s  propose %" PRId64 ", %s", phrase_node(r, c->node).text,
                         phrase_time(c->invoke_ns).text, x->value,
                         !c->complete_event || c->complete_event > until
                             ? "still open"
                             : phrase_result(r, c).text);
    }
}

/* The replies cannot show which rule was broken, but they rule out lost state if no node crashed.
 */
static void suggest_causes(struct run *r, struct property *p, uint64_t from, uint64_t until,
                           bool shares_ballot)
{
    bool *crashed = must_alloc(r->roster.nodes + 1, sizeof *crashed);
    bool any = false;
    for (uint32_t node = 1; node <= r->roster.nodes; node++) {
        const struct crash *crash = run_find_crash(r, node, from, until);
        crashed[node] = crash != NULL;
        any |= crashed[node];
        property_cite_event(p, crash ? crash->event : 0);
    }
    if (any)
        property_explain(p,
                         "%s went down after the key's first proposal. If you use Paxos, check "
                         "that an acceptor's promise and accepted value are durable before it "
                         "replies, and that a restarted proposer never reuses a ballot.",
                         phrase_nodes(r, crashed).text);
    free(crashed);
    if (!shares_ballot)
        property_explain(p,
                         "%sIn Paxos, a proposer adopts the value with the highest ballot among "
                         "its promises. An acceptor rejects every ballot below one that it has "
                         "promised or accepted. A value is chosen only when a majority of "
                         "different acceptors has accepted it in the same ballot, so a proposer "
                         "must ignore replies to its earlier ballots.",
                         any ? "" : "No node went down after the key's first proposal. ");
}

static struct instance find_instance(const struct proposal *all, const struct proposal *end,
                                     const struct call *c)
{
    struct instance key = {all, all};
    while (key.end->call != c)
        key.end++;
    const int64_t wanted = key.end->key;
    while (key.begin->key != wanted)
        key.begin++;
    while (key.end < end && key.end->key == wanted)
        key.end++;
    return key;
}

static void explain_disagreement(struct run *r, struct property *p, struct timeline *t)
{
    struct proposal *all = read_proposals(r);
    const struct instance key = find_instance(all, all + r->n_calls, p->subject);
    const struct proposal *first = find_first_reply(key, NULL);
    const struct disagreement d = {.key = first->key,
                                   .values = {first->chosen, find_first_reply(key, first)->chosen},
                                   .first_event = key.begin->call->invoke_event,
                                   .last_event = p->subject->complete_event};
    const enum ballots_found found = ballots_explain(r, p, t, &d);
    if (found == BALLOTS_NONE)
        list_proposals(r, p, key, d.last_event);
    suggest_causes(r, p, d.first_event, d.last_event, found == BALLOTS_SHARED);
    free(all);
}

static void report_disagreement(struct run *r, struct instance key, const struct proposal *first,
                                const struct proposal *second)
{
    struct property *p = property_fail(r, PROPERTY_AGREEMENT,
                                       "key %" PRId64 " has two values, %" PRId64 " and %" PRId64,
                                       first->key, first->chosen, second->chosen);
    if (!p)
        return;
    const struct call *a = first->call, *b = second->call;
    property_explain(p, "%s returned %" PRId64 " at %s, but %s returned %" PRId64 " at %s.",
                     phrase_node(r, a->replier).text, first->chosen,
                     phrase_time(a->complete_ns).text, phrase_node(r, b->replier).text,
                     second->chosen, phrase_time(b->complete_ns).text);
    property_set_tracer(p, explain_disagreement, b);
    const struct proposal *const replies[] = {first, second};
    for (size_t i = 0; i < 2; i++) {
        const struct proposal *origin = find_origin(key, replies[i]);
        property_cite_event(p, replies[i]->call->complete_event);
        property_cite_event(p, origin && origin != replies[i] ? origin->call->invoke_event : 0);
    }
}

/* Returns whether any proposal for the key succeeded. */
static bool check_key(struct run *r, struct instance key)
{
    const struct proposal *first = find_first_reply(key, NULL);
    if (!first)
        return false;
    /* A later reply with the same value is valid if the first one is. */
    check_validity(r, key, first);
    const struct proposal *second = find_first_reply(key, first);
    if (second) {
        check_validity(r, key, second);
        report_disagreement(r, key, first, second);
    }
    return true;
}

/* --- termination --- */

/* No algorithm can promise a decision while faults continue or proposers compete. The final
 * proposals face neither, so they must succeed. */
static void check_termination(struct run *r)
{
    if (!final_reads_are_fair(r, PROPERTY_LIVENESS))
        return;
    uint64_t n = 0;
    for (const struct call *c = r->calls; c < r->calls + r->n_calls; c++) {
        n += c->final;
        if (!c->final || call_ok(c))
            continue;
        struct property *p = property_fail(
            r, PROPERTY_LIVENESS, "a proposal on %s failed, although no fault or rival was left",
            phrase_node(r, c->node).text);
        property_set_tracer(p, diagnose_request, c);
    }
    property_pass(r, PROPERTY_LIVENESS, n, "every final proposal succeeded (%s)",
                  counted(n, "request").text);
}

/* --- progress during a fault --- */

/* The keys that were proposed to a connected majority in one period. */
struct tally {
    uint64_t keys, stuck;
    const struct call *example;  /* A proposal for a stuck key that failed without a rival. */
    const struct call *original; /* The earlier proposal that `example` repeats, or NULL. */
};

static bool has_rival(struct instance key, const struct call *c)
{
    for (const struct proposal *p = key.begin; p < key.end; p++)
        if (p->call != c && p->call->invoke_event < c->complete_event &&
            (!p->call->complete_event || p->call->complete_event > c->invoke_event))
            return true;
    return false;
}

static const struct call *find_original(struct instance key, const struct proposal *retry)
{
    for (const struct proposal *p = key.begin; p < retry; p++)
        if (p->value == retry->value && p->call->node == retry->call->node)
            return p->call;
    return NULL;
}

/* One success is enough for a key, because a proposer that loses a duel may run out of time. */
static void tally_key(const struct run *r, const struct period *period, struct instance key,
                      struct tally *tally)
{
    const struct proposal *example = NULL;
    uint32_t lone_failures = 0;
    bool asked = false, decided = false;
    for (const struct proposal *p = key.begin; p < key.end; p++) {
        const struct call *c = p->call;
        if (!is_in_majority(period, c))
            continue;
        decided |= call_ok(c);
        if (c->invoke_ns < period->begin_ns + r->reports->liveness_ns)
            continue;
        asked = true;
        if (!decided && !has_rival(key, c)) {
            lone_failures++;
            example = p;
        }
    }
    tally->keys += asked;
    if (!decided && lone_failures >= LONE_FAILURES_MIN && tally->stuck++ == 0) {
        tally->example = example->call;
        tally->original = find_original(key, example);
    }
}

static void report_stuck_keys(struct run *r, const struct period *period, struct tally tally)
{
    struct property *p =
        property_fail(r, PROPERTY_AVAILABILITY, "a connected majority could not decide %s",
                      counted(tally.stuck, "key").text);
    property_explain(p,
                     "From %s to %s, %s were running and could reach each other. After the first "
                     "%g s, proposals for those keys kept failing, although they had no rivals.",
                     phrase_time(period->begin_ns).text, phrase_time(period->end_ns).text,
                     phrase_group(r, period, period->majority).text,
                     (double)r->reports->liveness_ns / 1e9);
    if (tally.original)
        property_explain(p,
                         "The request below was a retry, with the same key and value as one that "
                         "failed at %s. A node must not ignore a retry as a duplicate.",
                         phrase_time(tally.original->complete_ns).text);
    property_explain(p,
                     "%s that a decision needs neither one particular node nor replies from all "
                     "nodes after a split vote.",
                     tally.original ? "If your nodes do handle retries, check" : "Check");
    property_cite_event(p, period->event);
    property_set_tracer(p, diagnose_request, tally.example);
}

/* Returns the number of keys that the majority was asked to decide. */
static uint64_t check_majority(struct run *r, const struct proposal *all,
                               const struct period *period)
{
    const struct proposal *end = all + r->n_calls;
    struct tally tally = {0};
    for (struct instance key = {all, all}; key.begin < end; key.begin = key.end) {
        while (key.end < end && key.end->key == key.begin->key)
            key.end++;
        tally_key(r, period, key, &tally);
    }
    if (tally.stuck >= STUCK_KEYS_MIN)
        report_stuck_keys(r, period, tally);
    return tally.keys;
}

/* The periods exist only if the test sets liveness_ms. */
static void check_majorities(struct run *r, const struct proposal *all)
{
    uint64_t keys = 0;
    if (!r->reports)
        return;
    for (size_t i = 0; i < r->reports->n_periods; i++) {
        const struct period *period = &r->reports->periods[i];
        if (period->majority && !period->healthy)
            keys += check_majority(r, all, period);
    }
    property_pass(r, PROPERTY_AVAILABILITY, keys, "a connected majority kept deciding (%s)",
                  counted(keys, "key").text);
}

void write_once_check(struct run *r)
{
    struct proposal *all = read_proposals(r);
    const struct proposal *end = all + r->n_calls;
    uint64_t decided = 0;
    for (struct instance key = {all, all}; key.begin < end; key.begin = key.end) {
        while (key.end < end && key.end->key == key.begin->key)
            key.end++;
        decided += check_key(r, key);
    }
    check_majorities(r, all);
    free(all);
    property_pass(r, PROPERTY_AGREEMENT, decided, "all replies for a key had the same value (%s)",
                  counted(decided, "key").text);
    property_pass(r, PROPERTY_VALIDITY, decided,
                  "every chosen value had been proposed for its key");
    check_termination(r);
}
