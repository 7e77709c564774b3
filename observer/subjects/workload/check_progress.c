/* Checks that every node serves its clients. The other nodes' replies would otherwise hide a node
 * that never answers. */
#include "subjects/workload/check_internal.h"

#include "base/must.h"

#include <stdlib.h>

/* One error may be bad luck, and so may one request that was lost before a leader was elected. */
enum { REPEATED = 3, OFTEN = 10 };
static const uint64_t startup_ns = 5 * NS_PER_S;
/* Most programs reply within a moment, and one that needs no leader has ample time in two seconds.
 */
static const uint64_t moment_ns = 100 * NS_PER_MS, ample_ns = 2 * NS_PER_S;

/* The requests of one type to one node. */
struct requests {
    bool answered;
    uint32_t failed;           /* The node was running, but they did not succeed. */
    uint32_t unexcused;        /* No fault explains their failure. */
    const struct call *latest; /* The last of the unexcused ones. */
};

/* In these workloads, a node needs no leader and no quorum to serve a request. */
static bool serves_alone(const struct run *r)
{
    return r->set || r->workload == WORKLOAD__WORKLOAD__ECHO ||
           r->workload == WORKLOAD__WORKLOAD__UNIQUE_IDS ||
           r->workload == WORKLOAD__WORKLOAD__G_COUNTER ||
           r->workload == WORKLOAD__WORKLOAD__PN_COUNTER ||
           r->workload == WORKLOAD__WORKLOAD__DETECTOR;
}

/* Where nodes must agree, a correct one may refuse every request because it is not the leader. */
static bool is_answer(const struct run *r, const struct call *c)
{
    return call_ok(c) || call_rejected(c) ||
           (!serves_alone(r) && c->failure == WORKLOAD__FAILURE__ERROR_REPLY &&
            c->type == WORKLOAD__TYPE__FAIL && c->error_code != CODE_NOT_SUPPORTED);
}

static bool had_chance(const struct run *r, const struct call *c)
{
    if (call_ok(c) || !c->node_was_up)
        return false;
    const struct crash *crash = run_find_crash(r, c->node, c->invoke_event, c->complete_event);
    return !crash || crash->ns > c->invoke_ns + moment_ns;
}

/* A client waits so long that a fault usually begins meanwhile, but a late fault explains nothing.
 */
static bool is_excused(const struct run *r, const struct call *c)
{
    return c->disturbed && !(serves_alone(r) && c->failure == WORKLOAD__FAILURE__TIMEOUT &&
                             c->invoke_ns + ample_ns <= r->first_fault_ns);
}

static bool proves_failure(const struct run *r, const struct requests *q)
{
    if (!q->latest)
        return false;
    const bool after_startup = q->latest->invoke_ns >= r->started_ns + startup_ns;
    if (q->latest->failure == WORKLOAD__FAILURE__TIMEOUT)
        return serves_alone(r) || after_startup || q->unexcused >= REPEATED;
    return q->unexcused >= (after_startup ? REPEATED : OFTEN);
}

static void check_node(struct run *r, uint32_t node, const struct requests by_type[FUNCTIONS])
{
    bool answered_any = false;
    for (enum function f = 0; f < FUNCTIONS; f++)
        answered_any |= by_type[f].answered;
    for (enum function f = 0; f < FUNCTIONS; f++) {
        const struct requests *q = &by_type[f];
        if (q->answered || q->failed == 0)
            continue;
        if (proves_failure(r, q))
            property_set_tracer(property_fail(r, PROPERTY_PROGRESS,
                                              "no %s request to %s succeeded in %s",
                                              run_request_type(r, f), phrase_node(r, node).text,
                                              counted(q->failed, "attempt").text),
                                diagnose_request, q->latest);
        else if (!answered_any || q->failed >= (serves_alone(r) ? REPEATED : OFTEN))
            (void)property_set_verdict(r, PROPERTY_PROGRESS, VERDICT_UNKNOWN,
                                       "no %s request to %s succeeded, but faults or a short run "
                                       "may explain that; try a longer run without faults",
                                       run_request_type(r, f), phrase_node(r, node).text);
    }
}

void check_progress_by_node(struct run *r)
{
    /* A correct node may make these requests wait, so their workloads have checks of their own. */
    if (r->workload == WORKLOAD__WORKLOAD__LOCK || r->workload == WORKLOAD__WORKLOAD__WRITE_ONCE)
        return;
    struct requests(*nodes)[FUNCTIONS] = must_alloc(r->roster.nodes + 1, sizeof *nodes);
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        struct requests *q = &nodes[c->node][c->f];
        /* The final reads have a check of their own. */
        if (!c->complete_event || (c->auxiliary && c->f != F_COMMIT) || (c->final && !call_ok(c)))
            continue;
        q->answered |= is_answer(r, c);
        q->failed += had_chance(r, c);
        q->unexcused += !is_excused(r, c);
        q->latest = is_excused(r, c) ? q->latest : c;
    }
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        check_node(r, node, nodes[node]);
    free(nodes);
}
