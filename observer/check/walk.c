/* Feeds every event of a timeline to the invariant checkers. After each range of unreadable events,
 * checking restarts with empty state. */
#include "check/checker.h"

#include "check/report.h"

#include <inttypes.h>

/* Creates a check that assumes nothing about earlier events or faults. */
static struct check *new_check_after_gap(void)
{
    struct check *c = check_new();
    check_at_the_end(c);
    c->holes = 1;
    c->behind = true;
    return c;
}

/* Introduces a node to a check that began after a gap. If the node's process started before the
 * gap, this replays its Start event and marks the events in between as missing. */
static void replay_start_event(struct check *c, struct timeline *t, const struct entry *e)
{
    const struct witness *s = check_witness(c, e->node);
    if (!s || s->boot >= e->boot || e->head.body == ORRERY__EVENT__BODY_START)
        return;
    const Orrery__Start *start = timeline_start_of(t, e->node, e->boot);
    if (!start)
        return;
    Orrery__Event event = ORRERY__EVENT__INIT;
    event.mono_ns = e->head.mono_ns;
    event.body_case = ORRERY__EVENT__BODY_START;
    event.start = (Orrery__Start *)(uintptr_t)start;
    struct buf packed = {0};
    (void)orrery__event__pack(&event, buf_extend(&packed, orrery__event__get_packed_size(&event)));
    struct entry told = {.ordinal = e->ordinal, .node = e->node, .boot = e->boot};
    told.event = buf_bytes(&packed);
    if (event_head_read(told.event, &told.head) == 0)
        check_entry(c, &told);
    evidence_handle_gap(c, e->node);
    buf_free(&packed);
}

/* Finishes and frees a check that started after a gap, and keeps its violations. */
static void merge_partial_check(struct check *c, struct check *part)
{
    if (part == c)
        return;
    check_end(part, 0);
    evidence_merge_violations(c, part);
    check_free(part);
}

bool check_feed_timeline(struct check *c, struct timeline *t, uint64_t upto, uint64_t end_ns,
                         const atomic_bool *stop, uint64_t *entries)
{
    struct entry e;
    struct check *now = c;
    uint64_t all = timeline_newest(t), newest = upto && upto < all ? upto : all;
    uint64_t oldest = timeline_oldest(t);
    *entries = 0;
    c->goes_on = newest < all || timeline_goes_on(t);
    if (oldest > 1)
        check_mark_truncated(c, "the events before e%" PRIu64 " were not kept", oldest);
    for (uint64_t i = oldest; i <= newest; i++) {
        if (stop && atomic_load_explicit(stop, memory_order_relaxed)) {
            merge_partial_check(c, now);
            return false;
        }
        if (!timeline_get(t, i, &e)) {
            check_mark_truncated(now, "e%" PRIu64 " cannot be read, and later events depend on it",
                                 i);
            continue;
        }
        if (*now->cut && c->history_only)
            break;
        if (*now->cut) {
            merge_partial_check(c, now);
            now = new_check_after_gap();
            check_limit_searches(now, c->search_seconds, c->unlimited_steps);
            now->base_latency_ns = timeline_info(t)->base_latency_ns;
        }
        if (now != c)
            replay_start_event(now, t, &e);
        check_entry(now, &e);
        (*entries)++;
    }
    if (!c->goes_on && timeline_ends_early(t))
        check_mark_truncated(c, "%s", timeline_ends_early(t));
    check_end(c, end_ns);
    merge_partial_check(c, now);
    check_explain(c, t);
    return true;
}

struct check *check_timeline(struct timeline *t, uint64_t upto, uint64_t end_ns,
                             const atomic_bool *stop, uint64_t *entries)
{
    struct check *c = check_new();
    check_at_the_end(c);
    if (check_feed_timeline(c, t, upto, end_ns, stop, entries))
        return c;
    check_free(c);
    return NULL;
}
