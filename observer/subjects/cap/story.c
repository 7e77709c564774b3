/* Draws the value that each replica holds, and what its clients are told. Clients have no lanes, so
 * the reader drags their requests from one replica to another. A figure should use one key, and
 * write a different value each time. `shows` may list latency, and guarantees, which names the
 * guarantees of the CAP theorem that a run violates. */
#include "base/message.h"
#include "cap.pb-c.h"
#include "event.pb-c.h"
#include "sim/edit/register.h"
#include "subjects/cap/cap.h"

#include <string.h>

/* --- values --- */

/* Returns which of the figure's writes has this value, counted from 1, or 0 for that of the
 * lead-in. It gives the value a color that stays the same when the writes change places. */
static unsigned write_number(const Edit__Figure *figure, const char *name)
{
    unsigned number = 0;
    for (size_t i = 0; i < figure->n_requests; i++) {
        const char *ask = figure->requests[i]->n_ask ? figure->requests[i]->ask[0] : "";
        if (strncmp(ask, "SET ", strlen("SET ")) != 0)
            continue;
        number++;
        if (strcmp(strrchr(ask, ' ') + 1, name) == 0)
            return number;
    }
    return 0;
}

static struct register_value value_of(const struct story_run *run, ProtobufCBinaryData text)
{
    if (text.len == 0)
        return register_no_value;
    const char *name = story_text(run, "%.*s", (int)text.len, (const char *)text.data);
    return (struct register_value){name, 0, register_tone(1 + write_number(run->figure, name)),
                                   .hides_version = true};
}

static bool has_value(const Cap__Kept *kept, const char *name)
{
    return kept && bytes_equal(bytes_of(kept->value.data, kept->value.len), bytes_str(name));
}

/* Tags may be timestamps, so a value's version is the number of stored tags that do not exceed its
 * own. It is 0 if no replica has stored the value. */
static unsigned version_of(const struct story_run *run, const char *name)
{
    const Cap__Kept *own = NULL;
    unsigned version = 0;
    STORY_EACH(run, e)
    {
        const Cap__Kept *kept = STORY_AS(e, cap__kept);
        own = has_value(kept, name) ? kept : own;
    }
    STORY_EACH(run, e)
    {
        const Cap__Kept *kept = STORY_AS(e, cap__kept);
        version += own && kept &&
                   (kept->number < own->number ||
                    (kept->number == own->number && kept->saver <= own->saver));
    }
    return version;
}

/* --- operations --- */

static void follow_operation(const struct story_run *run, struct register_operations *ops,
                             const struct story_event *e)
{
    const Cap__Asked *asked = STORY_AS(e, cap__asked);
    const Cap__Answered *answered = STORY_AS(e, cap__answered);
    const Cap__Refused *refused = STORY_AS(e, cap__refused);
    struct register_operation *op;
    if (asked) {
        op = register_begin(run, ops, e->node, asked->call, e->at);
        op->is_read = !asked->saves;
        op->key = bytes_of(asked->key.data, asked->key.len);
        op->value = value_of(run, asked->value);
    } else if (answered && (op = register_find_call(ops, e->node, answered->call, e->at))) {
        op->end = e->at;
        op->succeeded = true;
        op->value = value_of(run, answered->value);
    } else if (refused && (op = register_find_call(ops, e->node, refused->call, e->at))) {
        op->end = e->at;
        op->timed_out = true;
        op->answered = refused->answered;
        op->needed = refused->needed;
    }
}

/* --- drawing --- */

static void draw_state(struct story_run *run, const struct story_event *e)
{
    const Cap__Kept *kept = STORY_AS(e, cap__kept);
    const Orrery__Append *append = STORY_AS(e, orrery__append);
    const Cap__Copy *record =
        append
            ? (const void *)message_unpack(&cap__copy__descriptor,
                                           bytes_of(append->body.data, append->body.len), run->pool)
            : NULL;
    if (record)
        story_write(run, e, value_of(run, record->value).name);
    if (kept) {
        const struct register_value value = value_of(run, kept->value);
        story_enter(run, e->node, e->at, value.tone, "%s", value.name);
    }
}

static void draw_message(struct story_run *run, struct story_message *m)
{
    const Cap__News *news = STORY_AS(m, cap__news);
    const Cap__Found *found = STORY_AS(m, cap__found);
    const Cap__Pass *pass = STORY_AS(m, cap__pass);
    const Cap__Have *have = STORY_AS(m, cap__have);
    if (news || found || pass) {
        const struct register_value value =
            value_of(run, pass ? pass->value : (news ? news->copy : found->copy)->value);
        story_arrow(m, found ? EDIT__ARROW__WEIGHT__MINOR : EDIT__ARROW__WEIGHT__MAJOR, value.tone,
                    pass ? story_text(run, "write %s", value.name) : value.name);
    } else {
        /* Most acks only spread the news of who has a value. Those to its writer complete it. */
        const bool is_routine = have && have->copy->node != m->arrow->to;
        story_arrow(m, is_routine ? EDIT__ARROW__WEIGHT__ROUTINE : EDIT__ARROW__WEIGHT__MINOR,
                    TONE_BEAT, STORY_AS(m, cap__ask) ? "query" : "ack");
    }
}

/* --- the verdict --- */

static void explain_miss(struct story_run *run, struct register_miss miss)
{
    const char *reader = story_name(run, miss.read->node), *missed = miss.missed->value.name;
    double arrival = INFINITY;
    STORY_EACH(run, e)
    {
        if (e->node == miss.read->node && has_value(STORY_AS(e, cap__kept), missed))
            arrival = fmin(arrival, e->at);
    }
    if (isinf(arrival))
        story_cause(run, "%s never stores %s.", reader, missed);
    else if (arrival > miss.read->start)
        story_cause(run, "%s does not store %s until %s.", reader, missed, story_ms(run, arrival));
}

/* Only a running replica can violate availability, and only a running replica times out. */
static void report_availability(struct story_run *run, const struct register_operations *ops)
{
    size_t n_timeouts = 0, n_missed = 0;
    uint32_t crashed = 0;
    for (const struct register_operation *op = ops->all; op < ops->all + ops->n_all; op++)
        n_timeouts += op->timed_out;
    for (size_t i = 0; i < run->plan->n_requests; i++) {
        const Edit__Placed *placed = run->plan->requests[i];
        const Edit__Fault *outage = plan_outage_at(run->plan, placed->node, placed->at_ms);
        if (outage && fault_kind_of(outage) == FAULT_CRASH) {
            crashed = placed->node;
            n_missed++;
        }
    }
    const bool is_unavailable = n_timeouts > 0;
    const char *remark = "";
    story_fact(run, is_unavailable, "unavailable");
    if (run->violation && is_unavailable)
        remark = n_timeouts == 1 ? " A request also **times out.**"
                                 : " Several requests also **time out.**";
    else if (!run->violation && n_missed == 1)
        remark = story_text(run, " A request finds %s down.", story_name(run, crashed));
    else if (!run->violation && n_missed > 1)
        remark = story_text(run, " Each of %s requests finds its replica down.",
                            story_number(run, n_missed));
    Edit__Outcome *outcome = run->picture->outcome;
    outcome->sentence = POOL_JOIN(run->pool, outcome->sentence, remark);
    if (story_shows(run, "guarantees") && (is_unavailable || run->violation))
        outcome->sentence = pool_printf(run->pool, "%s This run violates **%s%s%s.**",
                                        outcome->sentence, run->violation ? "consistency" : "",
                                        is_unavailable && run->violation ? " and " : "",
                                        is_unavailable ? "availability" : "");
}

static void tell(struct story_run *run)
{
    struct register_operations ops = {0};
    STORY_EACH(run, e)
    {
        draw_state(run, e);
        follow_operation(run, &ops, e);
        if (e->sent && e->at >= 0)
            draw_message(run, e->sent);
    }
    for (struct register_operation *op = ops.all; op < ops.all + ops.n_all; op++) {
        op->value.version = version_of(run, op->value.name);
        register_draw_answer(run, op);
        story_fact(run, op->is_read && op->succeeded && write_number(run->figure, op->value.name),
                   "new-value-read");
    }
    const struct register_miss miss = register_conclude(run, &ops);
    if (miss.read)
        explain_miss(run, miss);
    report_availability(run, &ops);
}

/* Every mode is held to linearizability, although only one of them promises it. */
static const char *const harms[] = {"history/linearizable", NULL};

static const char *const parts[] = {"latency", "guarantees", NULL};
static const char *const facts[] = {"stale",       "back-in-time",   "failed-write-read",
                                    "unavailable", "new-value-read", NULL};

const struct story cap_story = {.harms = harms, .parts = parts, .facts = facts, .tell = tell};
