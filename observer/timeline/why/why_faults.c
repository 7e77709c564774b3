/* Looks up landmarks, and adds the faults that the search's source names to the explanation. */
#include "timeline/why/why_internal.h"

#include <string.h>

size_t why_count_landmarks_before(const struct landmarks *m, uint64_t ordinal)
{
    size_t low = 0, high = m->n_moments;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (m->moments[middle].ordinal < ordinal)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

uint64_t why_find_landmark(const struct why_search *w, uint32_t lane, uint32_t body,
                           uint64_t before)
{
    const struct landmarks *m = w->marks;
    for (size_t i = why_count_landmarks_before(m, before); i > 0; i--)
        if (m->moments[i - 1].lane == lane && m->moments[i - 1].body == body)
            return m->moments[i - 1].ordinal;
    return 0;
}

uint64_t why_find_election_win(struct why_search *w, uint32_t node, const struct entry *before)
{
    const struct landmarks *m = w->marks;
    const uint64_t ordinal = before->ordinal;
    const struct state_change *is = landmarks_state_at(m, node, before->head.mono_ns);
    struct entry e;
    struct why_step s;
    if (!is || is->state != VIEW_IN_CHARGE)
        return 0;
    for (size_t i = why_count_landmarks_before(m, ordinal); i > 0 && m->moments[i - 1].ns >= is->ns;
         i--) {
        const struct moment *at = &m->moments[i - 1];
        if (at->lane != node || at->body != ORRERY__EVENT__BODY_MOVE || at->ns != is->ns ||
            !why_read_event(w, at->ordinal, &e))
            continue;
        why_read_step(w, &e, false, &s);
        if (s.role == at->ordinal)
            return s.role;
    }
    return 0;
}

/* Returns the node that most recently became the leader before `ns`, other than `excluded`. */
uint32_t why_last_leader(const struct why_search *w, uint32_t excluded, uint64_t ns)
{
    const struct landmarks *m = w->marks;
    uint32_t found = 0;
    uint64_t newest = 0;
    for (uint32_t lane = 1; lane < m->n_lanes; lane++) {
        const struct lane_states *l = &m->lanes[lane];
        for (size_t i = l->n; i > 0 && lane != excluded; i--) {
            if (l->all[i - 1].state != VIEW_IN_CHARGE || l->all[i - 1].ns >= ns)
                continue;
            if (l->all[i - 1].ns >= newest) {
                newest = l->all[i - 1].ns;
                found = lane;
            }
            break;
        }
    }
    return found;
}

void why_take_outcome(struct why_search *w, const struct entry *e, bool whole_step)
{
    if (!w->has_outcome && !w->faults.n)
        w->has_outcome = w->source->faults_of_outcome(w->source->ctx, e, whole_step, &w->faults);
}

struct why_wait why_wait_until(const struct entry *end, uint32_t peer, uint64_t waited_ns)
{
    uint64_t ns = end->head.mono_ns;
    return (struct why_wait){.waiter = end->node,
                             .peer = peer,
                             .event = end->ordinal,
                             .since_ns = ns > waited_ns ? ns - waited_ns : 0,
                             .until_ns = ns};
}

bool why_explain_wait(struct why_search *w, struct why_wait wait)
{
    if (!w->has_outcome && !w->faults.n)
        w->source->faults_of_wait(w->source->ctx, &wait, &w->faults);
    return w->faults.n > 0;
}

bool why_explain_silence(struct why_search *w, uint32_t from, uint64_t silent_ns,
                         const struct entry *end)
{
    from = from ? from : why_last_leader(w, end->node, end->head.mono_ns);
    struct why_wait wait = why_wait_until(end, from, silent_ns);
    wait.one_way = true;
    return why_explain_wait(w, wait);
}

bool why_explain_recovery(struct why_search *w, uint32_t from, uint64_t silent_ns,
                          const struct entry *end)
{
    struct why_wait wait = why_wait_until(end, from, silent_ns);
    uint64_t repair = w->source->repair_of_wait(w->source->ctx, &wait);
    struct entry e;
    if (!repair || !why_read_event(w, repair, &e))
        return false;
    why_describe_fault(w, &e, why_add_turning_point(w, WHY_ROOT, &e));
    return true;
}

/* Returns the exit that the fault caused, because an exit also says what the node lost. Returns the
 * fault's own event if there is none. */
static uint64_t event_to_show(struct why_search *w, struct why_fault fault, uint64_t before)
{
    struct entry e;
    bool halted = timeline_get(w->t, fault.event, &e) && e.head.body == ORRERY__EVENT__BODY_HALT;
    uint64_t exit =
        fault.node ? why_find_landmark(w, fault.node, ORRERY__EVENT__BODY_EXIT, before) : 0;
    if (exit <= fault.event || !timeline_get(w->t, exit, &e))
        return fault.event;
    /* The exit after a halt names the command that set the breakpoint. */
    return e.cause == fault.event || (halted && e.cause < fault.event) ? exit : fault.event;
}

void why_insert_faults(struct why_search *w, uint64_t before, struct why *why)
{
    for (size_t i = 0; i < w->faults.n; i++) {
        uint64_t event = event_to_show(w, w->faults.all[i], before);
        struct why_turn *turn = why->turns, *end = why->turns + why->n;
        struct entry e;
        while (turn < end && turn->event < event)
            turn++;
        if (event >= before || (turn < end && turn->event == event) ||
            !timeline_get(w->t, event, &e))
            continue;
        memmove(turn + 1, turn, (size_t)(end - turn) * sizeof *turn);
        why->n++;
        *turn = (struct why_turn){.event = event, .ns = e.head.mono_ns, .node = landmarks_lane(&e)};
        why_describe_fault(w, &e, turn);
    }
}
