/* Checks the lock workload. A client holds the lock from the reply to `lock` until it sends
 * `unlock`. The verdicts never depend on what messages contain. To explain a failure, the checker
 * assumes that a node's first message to a peer after `lock` requests the lock and has a timestamp
 * in the field "ts". */
#include "subjects/workload/check_causality.h"
#include "subjects/workload/check_traffic.h"

#include "base/must.h"
#include "cluster/units.h"

#include <stdlib.h>

/* Timestamps of at least this value are assumed to be Unix times, because no logical clock gets
 * this high in a test. */
static const double wall_clock_least = 1e9;

/* What one node sent to another in order to get the lock. */
struct claim {
    const struct call *call;
    /* The message that requested the lock, or NULL if the node sent nothing while it waited. */
    const struct transfer *request;
    struct phrase node, ts;
    bool has_ts;
    double time;
};

static struct claim find_lock_request(const struct traffic *t, const struct call *c, uint32_t peer)
{
    struct claim claim = {.call = c, .node = phrase_node(t->r, c->node)};
    const struct transfer *m = traffic_next(t, c->node, peer, traffic_arrival(t, c));
    if (!m || m->sent.event > c->complete_event || m->to > t->r->roster.nodes)
        return claim;
    const struct json *body = transfer_body(t, m), *ts = json_get(body, "ts");
    claim.request = m;
    claim.ts = phrase_json(ts);
    claim.has_ts = json_is(ts, JSON_NUMBER);
    claim.time = strtod(claim.ts.text, NULL);
    return claim;
}

/* --- two holders --- */

static void describe_lock_request(struct property *p, const struct claim *x, const struct claim *y)
{
    const struct transfer *m = x->request;
    if (!m) {
        property_explain(p, "%s sent no message to %s before it granted the lock.", x->node.text,
                         y->node.text);
        return;
    }
    bool arrived = m->received.event != NEVER;
    property_explain(p, "At %s, %s sent its request to %s, which %s%s.",
                     phrase_time(m->sent.ns).text, x->node.text, y->node.text,
                     arrived ? "received it at " : "had not received it yet",
                     arrived ? phrase_time(m->received.ns).text : "");
    property_cite_event(p, m->sent.event);
    property_cite_event(p, arrived ? m->received.event : 0);
}

/* Explains a violation of Lamport's clock condition: x's request happened before y's, but does not
 * have a lower timestamp. Returns false if that is not the case. */
static bool explain_clock(struct property *p, const struct claim *x, const struct claim *y)
{
    if (!x->has_ts || !y->has_ts || x->request->received.event > y->request->sent.event ||
        y->time > x->time)
        return false;
    property_explain(p,
                     "%s made its request after it had received the request from %s, but its "
                     "timestamp %s is not greater than %s. %s",
                     y->node.text, x->node.text, y->ts.text, x->ts.text,
                     y->time >= wall_clock_least
                         ? "These timestamps look like wall-clock times, which can differ between "
                           "nodes. Use a logical clock."
                         : "A node must advance its clock past every timestamp that it receives.");
    return true;
}

static bool explain_tie(struct property *p, const struct claim *x, const struct claim *y)
{
    if (!x->has_ts || !y->has_ts || x->time < y->time || x->time > y->time)
        return false;
    property_explain(p,
                     "The requests from %s and %s both have the timestamp %s. All nodes must break "
                     "such a tie in the same way, for example by node ID.",
                     x->node.text, y->node.text, x->ts.text);
    return true;
}

/* Explains the case in which x requested the lock first, but y missed the request because messages
 * were reordered. Returns false if that did not happen. */
static bool explain_reordered(const struct traffic *t, struct property *p, const struct claim *x,
                              const struct claim *y)
{
    const struct transfer *request = x->request;
    if (!x->has_ts || !y->has_ts || x->time > y->time)
        return false;
    for (const struct transfer *m = traffic_next(t, request->from, request->to, 0); m;
         m = traffic_next(t, request->from, request->to, m->sent.event)) {
        bool later = m > request && request->received.event > y->call->complete_event;
        bool earlier = m < request && request->received.event < m->received.event;
        if ((!later && !earlier) || m->received.event > y->call->complete_event)
            continue;
        property_explain(
            p,
            "The request from %s %s '%s' message on its way to %s. The network does not "
            "keep messages in order.",
            x->node.text, later ? "was overtaken by a later" : "overtook an earlier",
            phrase_message_type(t, m).text, y->node.text);
        if (m->sent.event < y->request->received.event)
            property_explain(
                p,
                "%s sent that message before it had received the request from %s, so "
                "the message was not an answer to that request. Check whether %s should "
                "have sent the message at all, and what %s concluded from it.",
                x->node.text, y->node.text, x->node.text, y->node.text);
        property_cite_event(p, m->sent.event);
        property_cite_event(p, m->received.event);
        return true;
    }
    return false;
}

static void explain_permission(const struct traffic *t, struct property *p,
                               const struct claim *holder, const struct claim *second)
{
    const struct transfer *m = second->request, *last = NULL;
    for (uint64_t after = m->received.event;
         (m = traffic_next(t, holder->call->node, second->call->node, after));
         after = m->sent.event)
        last = m->received.event < second->call->complete_event ? m : last;
    if (!last) {
        property_explain(p, "%s granted the lock without waiting for an answer from %s.",
                         second->node.text, holder->node.text);
        return;
    }
    property_explain(p, "At %s, %s sent %s to %s, although it was %s the lock itself.",
                     phrase_time(last->sent.ns).text, holder->node.text,
                     phrase_json(transfer_body(t, last)).text, second->node.text,
                     last->sent.event > holder->call->complete_event ? "holding" : "about to take");
    property_cite_event(p, last->sent.event);
}

/* Returns the start of the node's previous operation. The search for messages begins there, because
 * a lock request may overtake the previous release. */
static uint64_t previous_operation_start(const struct run *r, const struct call *c)
{
    for (const struct call *earlier = c; earlier > r->calls;)
        if ((--earlier)->node == c->node)
            return earlier->invoke_event;
    return c->invoke_event;
}

static void diagnose_two_holders(struct run *r, struct property *p, struct timeline *timeline)
{
    const struct call *a = p->other, *b = p->subject;
    uint64_t from_a = previous_operation_start(r, a), from_b = previous_operation_start(r, b);
    struct traffic t;
    if (traffic_read(&t, r, timeline, from_a < from_b ? from_a : from_b, b->complete_event) &&
        a->node != b->node) {
        const struct claim x = find_lock_request(&t, a, b->node),
                           y = find_lock_request(&t, b, a->node);
        describe_lock_request(p, a < b ? &x : &y, a < b ? &y : &x);
        describe_lock_request(p, a < b ? &y : &x, a < b ? &x : &y);
        if (!explain_clock(p, &x, &y) && !explain_clock(p, &y, &x) && !explain_tie(p, &x, &y) &&
            !explain_reordered(&t, p, &x, &y) && !explain_reordered(&t, p, &y, &x) && y.request)
            explain_permission(&t, p, &x, &y);
    }
    traffic_free(&t);
}

/* Returns the operation that released the lock that was acquired in `lock`, or NULL. */
static const struct call *find_release(const struct run *r, const struct call *lock)
{
    for (const struct call *c = lock + 1; c < r->calls + r->n_calls; c++)
        if (c->process == lock->process)
            return c;
    return NULL;
}

static void check_exclusion(struct run *r, uint64_t until)
{
    uint32_t n;
    const struct call **done = run_successful_calls(r, &n), *holder = NULL;
    uint64_t grants = 0;
    for (uint32_t i = 0; i < n && done[i]->complete_event < until; i++) {
        const struct call *c = done[i];
        if (c->f != F_LOCK)
            continue;
        const struct call *release = holder ? find_release(r, holder) : NULL;
        struct property *p =
            holder && (!release || release->invoke_event > c->complete_event)
                ? property_fail(r, PROPERTY_EXCLUSION, "two clients held the lock at the same time")
                : NULL;
        if (p) {
            property_explain(
                p,
                "%s granted the lock at %s. Before its client had released the lock, %s "
                "also granted it, at %s.",
                phrase_node(r, holder->replier).text, phrase_time(holder->complete_ns).text,
                phrase_node(r, c->replier).text, phrase_time(c->complete_ns).text);
            property_cite_event(p, holder->complete_event);
            property_set_tracer(p, diagnose_two_holders, c);
            p->other = holder;
        }
        holder = c;
        grants++;
    }
    property_pass(r, PROPERTY_EXCLUSION, grants, "at most one client held the lock at a time (%s)",
                  counted(grants, "grant").text);
    free(done);
}

static void report_lucky_grant(struct run *r, const struct call *holder, const struct call *release,
                               const struct call *c)
{
    const struct phrase node = phrase_node(r, c->replier), previous = phrase_node(r, holder->node);
    struct property *p = property_fail(
        r, PROPERTY_CAUSALITY, "%s granted the lock without knowing that %s had released it",
        node.text, previous.text);
    if (!p)
        return;
    property_explain(
        p,
        "The client of %s released the lock at %s, and %s granted it at %s. No chain of messages "
        "leads from that release to the grant, so a slower client would still have held the lock.",
        previous.text, phrase_time(release->invoke_ns).text, node.text,
        phrase_time(c->complete_ns).text);
    property_cite_event(p, holder->complete_event);
    property_cite_event(p, release->invoke_event);
    property_set_tracer(p, diagnose_two_holders, c);
    p->other = holder;
}

void lock_check_causality(struct run *r)
{
    uint32_t n, handovers = 0;
    const struct call **done = run_successful_calls(r, &n), *holder = NULL;
    for (uint32_t i = 0; i < n; i++) {
        const struct call *c = done[i];
        if (c->f != F_LOCK)
            continue;
        const struct call *release = holder ? find_release(r, holder) : NULL;
        /* The lock is not required to tolerate crashes. */
        if (release && (r->n_crashes == 0 || c->complete_event < r->crashes[0].event)) {
            handovers++;
            if (!took_part(&causality_of_reply(r, release, c)[release->node]))
                report_lucky_grant(r, holder, release, c);
        }
        holder = c;
    }
    property_pass(r, PROPERTY_CAUSALITY, handovers,
                  "every grant followed from the previous release");
    free(done);
}

/* --- a request that is never granted --- */

static bool is_waiting(const struct call *c, uint64_t event)
{
    return c->f == F_LOCK && c->invoke_event < event && c->complete_event >= event;
}

/* Returns whether the peer received the request and then sent back any message other than a
 * request. */
static bool was_answered(const struct traffic *t, const struct transfer *request)
{
    const struct transfer *m =
        request ? traffic_next(t, request->to, request->from, request->received.event) : NULL;
    while (m && m->type == request->type)
        m = traffic_next(t, m->from, m->to, m->sent.event);
    return m != NULL;
}

static void explain_missing_replies(const struct traffic *t, struct property *p,
                                    const struct claim *first)
{
    bool *silent = must_alloc(t->r->roster.nodes + 1, sizeof *silent), any = false;
    for (uint32_t peer = 1; peer <= t->r->roster.nodes; peer++) {
        const struct transfer *request = find_lock_request(t, first->call, peer).request;
        silent[peer] = request && request->received.event != NEVER && !was_answered(t, request);
        any |= silent[peer];
        property_cite_event(p, silent[peer] ? request->received.event : 0);
    }
    if (any)
        property_explain(p, "%s received the request from %s but never answered it.",
                         phrase_nodes(t->r, silent).text, first->node.text);
    else if (first->request)
        property_explain(
            p,
            "The request from %s was answered, so check what else that node is waiting for. "
            "Remember that the network does not keep messages in order.",
            first->node.text);
    else
        property_explain(p, "%s sent no message to another node while it waited.",
                         first->node.text);
    free(silent);
}

/* Explains why the request with the lowest timestamp is stuck, since all other requests wait for
 * it. */
static void explain_stuck(const struct traffic *t, struct property *p)
{
    const struct run *r = t->r;
    struct claim first = find_lock_request(t, p->subject, 0), tied = {0};
    for (const struct call *c = r->calls; c < r->calls + r->n_calls; c++) {
        if (c == p->subject || !is_waiting(c, p->subject->complete_event))
            continue;
        const struct claim claim = find_lock_request(t, c, 0);
        if (!claim.has_ts || !first.has_ts || claim.time > first.time)
            continue;
        tied = claim.time < first.time ? (struct claim){0} : claim;
        first = claim.time < first.time ? claim : first;
    }
    bool yields =
        tied.call && was_answered(t, find_lock_request(t, tied.call, first.call->node).request);
    if (tied.call &&
        yields == was_answered(t, find_lock_request(t, first.call, tied.call->node).request)) {
        (void)explain_tie(p, &first, &tied);
        property_cite_event(p, tied.request->sent.event);
    } else if (first.has_ts) {
        first = yields ? tied : first;
        property_explain(p, "%s was next in line, with the timestamp %s.", first.node.text,
                         first.ts.text);
    }
    property_cite_event(p, first.request ? first.request->sent.event : 0);
    explain_missing_replies(t, p, &first);
}

static void diagnose_stuck_request(struct run *r, struct property *p, struct timeline *timeline)
{
    const struct call *c = p->subject;
    bool *waiting = must_alloc(r->roster.nodes + 1, sizeof *waiting);
    uint64_t grants = 0, free_since = c->invoke_ns;
    for (const struct call *o = r->calls; o < r->calls + r->n_calls; o++) {
        waiting[o->node] |= is_waiting(o, c->complete_event);
        if (o->f == F_UNLOCK && o->invoke_event > c->invoke_event &&
            o->invoke_event < c->complete_event) {
            grants++;
            free_since = o->invoke_ns;
        }
    }
    property_cite_event(p, c->invoke_event);
    property_explain(p, "A client asked %s for the lock at %s and gave up after %s.",
                     phrase_node(r, c->node).text, phrase_time(c->invoke_ns).text,
                     phrase_time(c->complete_ns - c->invoke_ns).text);
    if (grants)
        property_explain(p, "In that time, other clients held the lock %s.",
                         phrase_times(grants).text);
    if (c->complete_ns > free_since + NS_PER_S)
        property_explain(p, "Nobody held the lock after %s, but %s kept waiting.",
                         phrase_time(free_since).text, phrase_nodes(r, waiting).text);
    struct traffic t;
    if (traffic_read(&t, r, timeline, c->invoke_event, c->complete_event))
        explain_stuck(&t, p);
    traffic_free(&t);
    free(waiting);
}

void lock_check(struct run *r)
{
    const struct call *failed = NULL;
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        if (c->complete_event && !call_ok(c) &&
            (!failed || c->complete_event < failed->complete_event))
            failed = c;
    }
    /* Check only up to the first failed request, because a client that gave up may still get the
     * lock. */
    check_exclusion(r, failed ? failed->complete_event : NEVER);
    if (failed && r->n_crashes > 0 && r->crashes[0].event < failed->complete_event)
        (void)property_set_verdict(
            r, PROPERTY_GRANTS, VERDICT_UNKNOWN,
            "a request failed after a crash, but the lock is not required to tolerate crashes");
    else if (failed)
        property_set_tracer(property_fail(r, PROPERTY_GRANTS, "%s did not %s the lock",
                                          phrase_node(r, failed->node).text,
                                          failed->f == F_LOCK ? "grant" : "release"),
                            failed->f == F_LOCK && failed->failure == WORKLOAD__FAILURE__TIMEOUT
                                ? diagnose_stuck_request
                                : diagnose_request,
                            failed);
    property_pass(r, PROPERTY_GRANTS, r->n_calls, "every client got the lock in time");
}
