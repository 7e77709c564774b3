/* Checks a counter's reads during the run. They may be stale, but only for as long as the final
 * reads may be, and a counter that only grows must never fall on any node. */
#include "subjects/workload/check_internal.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdlib.h>

/* The sums of the positive and of the negative deltas of some additions. */
struct totals {
    int64_t up, down;
};

static void add_delta(struct totals *t, int64_t delta)
{
    *(delta > 0 ? &t->up : &t->down) += delta;
}

struct observation {
    const struct call *read;
    int64_t value;
};

static void check_not_fallen(struct run *r, struct observation before, struct observation now)
{
    if (!before.read || !call_follows(now.read, before.read) || now.value >= before.value)
        return;
    struct property *p =
        property_fail(r, PROPERTY_READS, "the counter on %s fell from %" PRId64 " to %" PRId64,
                      phrase_node(r, now.read->node).text, before.value, now.value);
    property_explain(
        p,
        "The reads ended at %s and %s, and no delta was negative. An old message can arrive "
        "after a newer one, so a merge must never replace a newer state with an older one.",
        phrase_time(before.read->complete_ns).text, phrase_time(now.read->complete_ns).text);
    property_cite_event(p, before.read->complete_event);
    property_cite_event(p, now.read->complete_event);
}

/* The read must include the additions in `settled`, and it may include the others in `begun`. */
static void check_range(struct run *r, struct observation seen, struct totals settled,
                        struct totals begun)
{
    const int64_t low = settled.up + begun.down, high = settled.down + begun.up;
    if (low <= seen.value && seen.value <= high)
        return;
    struct property *p = property_fail(r, PROPERTY_READS,
                                       "a read on %s returned %" PRId64
                                       ", but the counter was between %" PRId64 " and %" PRId64,
                                       phrase_node(r, seen.read->node).text, seen.value, low, high);
    if (seen.value < begun.down || seen.value > begun.up)
        property_explain(
            p,
            "No subset of the additions up to %s has this sum. Each addition must count only once.",
            phrase_time(seen.read->complete_ns).text);
    else
        property_explain(
            p,
            "At %s, there had been no fault for %g s, so the read had to include all additions "
            "from before that period. "
            "The nodes must keep exchanging their additions while new requests arrive.",
            phrase_time(seen.read->invoke_ns).text, (double)r->convergence_ns / 1e9);
    property_cite_event(p, seen.read->complete_event);
}

void counter_check_reads(struct run *r)
{
    uint32_t n, n_begun = 0, n_settled = 0, reads = 0;
    const struct call **done = run_successful_calls(r, &n);
    struct observation *previous = must_alloc(r->roster.nodes + 1, sizeof *previous);
    struct totals begun = {0}, settled = {0};
    for (uint32_t i = 0; i < r->n_calls; i++) {
        const struct call *c = &r->calls[i];
        struct observation seen = {c, INT64_MAX};
        if (c->f != F_READ || !call_ok(c))
            continue;
        for (; n_begun < r->n_calls && r->calls[n_begun].invoke_event < c->complete_event;
             n_begun++)
            add_delta(&begun, counter_delta(r, &r->calls[n_begun]));
        for (; n_settled < n && done[n_settled]->complete_ns + r->convergence_ns < c->invoke_ns;
             n_settled++)
            add_delta(&settled, counter_delta(r, done[n_settled]));
        arena_clear(&r->arena);
        (void)json_int(json_get(run_parse(r, c->reply), "value"), &seen.value);
        const bool calm = c->calm_ns != NEVER && c->calm_ns + r->convergence_ns < c->invoke_ns;
        check_range(r, seen, calm ? settled : (struct totals){0}, begun);
        if (r->workload == WORKLOAD__WORKLOAD__G_COUNTER)
            check_not_fallen(r, previous[c->node], seen);
        previous[c->node] = seen;
        reads++;
    }
    property_pass(r, PROPERTY_READS, reads, "every read during the run was within its bounds");
    free(previous);
    free(done);
}
