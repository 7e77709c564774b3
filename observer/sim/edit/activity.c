#include "sim/edit/activity.h"

#include "event.pb-c.h"

#include <string.h>

static void add_step(const struct story_run *run, struct activity *a, uint32_t node, double at)
{
    const struct activity_step step = {node, ceil(at)};
    if (at >= 0 && isfinite(at))
        POOL_APPEND(run->pool, a, steps, step);
}

static void add_message(const struct story_run *run, struct activity *a, const Edit__Arrow *arrow)
{
    const Edit__Figure *figure = run->figure;
    if (arrow->sent_ms < 0 || arrow->sent_ms >= figure_latest_ms(figure) ||
        arrow->from == arrow->to || !figure_lane(figure, arrow->from) ||
        !figure_lane(figure, arrow->to))
        return;
    if (isfinite(arrow->received_ms) || run->plan->edition == PLAN_FIRST_EDITION)
        POOL_APPEND(run->pool, a, messages, arrow);
    add_step(run, a, arrow->from, arrow->sent_ms);
    add_step(run, a, arrow->from, arrow->left_ms);
    add_step(run, a, arrow->to, arrow->received_ms);
}

/* The rules in a hand-in from the first edition have withstood only faults on what was drawn. */
static void add_drawn(const struct story_run *run, struct activity *a)
{
    const Edit__Picture *picture = run->picture;
    for (size_t i = 0; i < picture->n_arrows; i++)
        if (picture->arrows[i]->weight > EDIT__ARROW__WEIGHT__ROUTINE)
            add_message(run, a, picture->arrows[i]);
    for (size_t i = 0; i < picture->n_marks; i++) {
        const Edit__Mark *mark = picture->marks[i];
        if (mark->kind == EDIT__MARK__KIND__BAND || mark->kind == EDIT__MARK__KIND__WRITE)
            add_step(run, a, mark->node, mark->from_ms);
    }
}

/* --- repetitions --- */

/* The events of one type at one node, or the messages of one type on one link. */
struct series {
    uint32_t node;
    struct bytes type;
    double latest;
};

struct repetitions {
    struct series *all;
    size_t n_all;
    double changed_at; /* The latest write, state transition, or message that the plan edits. */
};

static struct series *series_of(struct repetitions *r, const struct story_event *e,
                                struct arena *pool)
{
    const char *name = e->sent ? e->sent->arrow->name : e->body->descriptor->name;
    const struct series added = {e->node, bytes_of(name, strcspn(name, "=#")), .latest = -INFINITY};
    for (size_t i = 0; i < r->n_all; i++)
        if (r->all[i].node == added.node && bytes_equal(r->all[i].type, added.type))
            return &r->all[i];
    POOL_APPEND(pool, r, all, added);
    return &r->all[r->n_all - 1];
}

/* Returns whether the picture, a request or a fault begins in this period, or a fault ends in it.
 */
static bool plan_acts_between(const Edit__Plan *plan, double after, double until)
{
    bool acts = after < 0;
    for (size_t i = 0; i < plan->n_requests; i++)
        acts |= after < plan->requests[i]->at_ms && plan->requests[i]->at_ms <= until;
    for (size_t i = 0; i < plan->n_faults; i++) {
        const Edit__Fault *fault = plan->faults[i];
        const double edge = fault->from_ms > after ? fault->from_ms : fault_end(fault);
        acts |= fault_has_period(fault) && after < edge && edge <= until;
    }
    return acts;
}

static bool is_change(const struct story_event *e)
{
    if (e->sent)
        return e->sent->arrow->fate == EDIT__ARROW__FATE__LOST || e->sent->arrow->delay_ms > 0;
    return STORY_AS(e, orrery__append) || STORY_AS(e, orrery__move);
}

static bool is_repetition(const struct story_run *run, struct repetitions *r,
                          const struct story_event *e)
{
    struct series *series = series_of(r, e, run->pool);
    const double previous = series->latest;
    series->latest = e->at;
    r->changed_at = is_change(e) ? e->at : r->changed_at;
    return r->changed_at < previous && !plan_acts_between(run->plan, previous, e->at);
}

/* Losing such a reply is like losing its query, which has changed nothing. A delay is different,
 * because the state may change before a late query arrives. */
static bool is_mere_reply(const struct story_run *run, const struct story_event *e)
{
    const struct story_event *query = e > run->events ? e - 1 : e;
    return e->sent && query->received && query->node == e->node && query->at == e->at &&
           query->received->arrow->from == e->sent->arrow->to &&
           !LISTS(run->figure->attack, faults, "delay");
}

struct activity activity_of(const struct story_run *run)
{
    struct activity a = {0};
    struct repetitions repetitions = {.changed_at = -INFINITY};
    if (run->plan->edition == PLAN_FIRST_EDITION) {
        add_drawn(run, &a);
        return a;
    }
    STORY_EACH(run, e)
    {
        if (e->at > run->figure->span_ms || e->received || is_repetition(run, &repetitions, e) ||
            is_mere_reply(run, e))
            continue;
        if (e->sent)
            add_message(run, &a, e->sent->arrow);
        else
            add_step(run, &a, e->node, e->at);
    }
    return a;
}

double activity_next_step(const struct activity *a, uint32_t node, double after)
{
    double next = INFINITY;
    for (size_t i = 0; i < a->n_steps; i++)
        if (a->steps[i].node == node && a->steps[i].at > after)
            next = fmin(next, a->steps[i].at);
    return next;
}
