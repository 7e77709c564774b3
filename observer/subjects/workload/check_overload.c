/* Detects an overloaded machine, on which even a correct program misses deadlines and sends
 * needless retries. Failures that depend on speed are then marked as inconclusive. Safety
 * violations still count as failures. */
#include "subjects/workload/check_internal.h"

#include <inttypes.h>

enum { LATE_MS = 20, VERY_LATE_MS = 100, STALL_MS = 1000, SAMPLES_MIN = 5 };
enum { FLOOD_PER_SECOND = 500 }; /* Messages between servers, in the whole cluster. */

/* These properties compare a time or a count with a target, so small delays matter. */
static const enum property_id targets[] = {
    PROPERTY_MESSAGES, PROPERTY_MESSAGE_RATE, PROPERTY_LATENCY,     PROPERTY_REPLY_LATENCY,
    PROPERTY_BALANCE,  PROPERTY_ACCURACY,     PROPERTY_COMPLETENESS};
/* These properties have deadlines of a second or more, so only long delays affect them. */
static const enum property_id deadlines[] = {
    PROPERTY_DELIVERY,    PROPERTY_SUM,         PROPERTY_CONVERGENCE,
    PROPERTY_TERMINATION, PROPERTY_GRANTS,      PROPERTY_PROGRESS,
    PROPERTY_LIVENESS,    PROPERTY_FINAL_READS, PROPERTY_AVAILABILITY};

void overload_record_request(struct run *r, const struct entry *e)
{
    struct delays *d = &r->delays;
    bool sent = e->head.body == ORRERY__EVENT__BODY_SEND;
    size_t slot = (size_t)((sent ? e->head.seq : e->head.peer_seq) % DELAYS_PENDING);
    if (r->check->simulated || r->check->faults.n_holds)
        return;
    if (sent) {
        d->sends[slot].seq = e->head.seq;
        d->sends[slot].event = e->ordinal;
        d->sends[slot].ns = e->head.mono_ns;
        return;
    }
    if (e->node > r->roster.nodes || d->sends[slot].seq != e->head.peer_seq ||
        r->members[e->node].down_until >= d->sends[slot].event ||
        e->head.mono_ns < d->sends[slot].ns)
        return;
    uint64_t ns = e->head.mono_ns - d->sends[slot].ns;
    d->n++;
    d->late += ns > LATE_MS * NS_PER_MS;
    d->very_late += ns > VERY_LATE_MS * NS_PER_MS;
    d->longest_ns = ns > d->longest_ns ? ns : d->longest_ns;
}

static bool is_flood(uint64_t messages, uint64_t ns)
{
    return messages * NS_PER_S > FLOOD_PER_SECOND * ns;
}

/* A request can reach its node at once and then wait for a program that gets too little processor
 * time. That shows as a slow reply amid heavy traffic, whereas a program that merely waits is
 * quiet. */
void overload_record_reply(struct run *r, const struct call *c)
{
    uint64_t ns = c->complete_ns - c->invoke_ns;
    if (!r->check->simulated && call_ok(c) && !c->node_down && !c->disturbed &&
        ns > r->delays.backlog_ns && is_flood(r->report.servers.received - c->traffic_before, ns))
        r->delays.backlog_ns = ns;
}

static bool is_frequent(uint64_t count, uint64_t total)
{
    return count >= SAMPLES_MIN && count * 20 >= total;
}

/* Returns true for failures that a slow machine cannot cause: a malformed reply or a missing
 * handler. */
static bool is_independent_of_speed(const struct call *c)
{
    return c && (c->failure == WORKLOAD__FAILURE__MALFORMED_REPLY ||
                 c->error_code == CODE_NOT_SUPPORTED);
}

static void mark_inconclusive(struct run *r, const enum property_id *ids, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        struct property *p = &r->properties[ids[i]];
        if (p->verdict != VERDICT_REFUTED || is_independent_of_speed(p->subject))
            continue;
        p->verdict = VERDICT_UNKNOWN;
        buf_printf(&p->summary, " (the overloaded machine may be the cause)");
    }
}

void overload_check(struct run *r)
{
    const struct delays *d = &r->delays;
    bool late = is_frequent(d->late, d->n), backlog = d->backlog_ns > STALL_MS * NS_PER_MS;
    /* Even short delays can set off a storm of retries, from which the nodes never catch up. */
    bool storm = late && is_flood(r->report.servers.received, r->check->now - r->started_ns);
    bool severe =
        backlog || storm || is_frequent(d->very_late, d->n) || d->longest_ns > STALL_MS * NS_PER_MS;
    r->report.overloaded = severe || late;
    if (!r->report.overloaded)
        return;
    mark_inconclusive(r, targets, sizeof targets / sizeof *targets);
    if (severe)
        mark_inconclusive(r, deadlines, sizeof deadlines / sizeof *deadlines);
    struct property *p =
        property_warn(r, PROPERTY_MACHINE, "this machine was overloaded during the test");
    if (backlog && !late)
        property_explain(p,
                         "A reply took %" PRIu64
                         " ms while the nodes were exchanging more than %d messages per second, so "
                         "they may have lacked processor time. Use the simulator to find out "
                         "whether your program is to blame.",
                         d->backlog_ns / NS_PER_MS, FLOOD_PER_SECOND);
    else
        property_explain(
            p,
            "Requests should reach their nodes at once, but %" PRIu64 " of %" PRIu64
            " took more than %d ms, and the slowest took %" PRIu64
            " ms. Such delays increase latencies and can cause timeouts and retries. Close "
            "other programs, lower the rate, or use the simulator.",
            d->late, d->n, LATE_MS, d->longest_ns / NS_PER_MS);
}
