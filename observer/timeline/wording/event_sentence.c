/* Writes the sentences and titles for protocol events, state changes and client requests. */
#include "timeline/wording/internal.h"

#include "base/wire.h"
#include "timeline/wording/resp.h"
#include "timeline/wording/template.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { MOVE_MACHINE = 1, MOVE_FROM = 3, MOVE_TO = 4, CLIENT_ID = 1, CLIENT_BODY = 4 };
enum { OPERATOR_AUTOMATIC = 5 };

static const struct event_wording shared_events[] = {
    {"OrderRefused", "Command rejected", 0, "{node} rejected your command: {why}"},
    {"history.Invoke ops.1", "Request", 0,
     "{node} began a request with {ops operation/operations}"},
    {"history.Invoke", "Request", 0,
     "{node} began a client's operation[: {ops.0.f}][ {ops.0.key}][ {ops.0.value}][ "
     "{ops.0.number}]"},
    {"history.Complete outcome=INFO", "Outcome unknown", 0,
     "{node} does not know whether the operation[ on {ops.0.key}] took effect"},
    {"history.Complete outcome=FAIL", "Request failed", 0,
     "{node} replied that the operation[ on {ops.0.key}] had failed"},
    {"history.Complete ops.1", "Reply", 0,
     "{node} completed a request with {ops operation/operations}"},
    {"history.Complete ops.0.failed", "Request failed", 0,
     "{node} replied that the {ops.0.f} operation[ on {ops.0.key}] had failed"},
    {"history.Complete ops.0.f=get ops.0.absent", "Reply", 0,
     "{node} completed the read of {ops.0.key}, which has no value"},
    {"history.Complete ops.0.f=get", "Reply", 0,
     "{node} completed the read of {ops.0.key} with the value {ops.0.value}"},
    {"history.Complete", "Reply", 0,
     "{node} completed the[ {ops.0.f}] operation[ on {ops.0.key}][ with the result "
     "{ops.0.number}]"},
    {0},
};

static const char *const titles[] = {
    [ORRERY__EVENT__BODY_START] = "Node started",
    [ORRERY__EVENT__BODY_RECOVERED] = "Recovery",
    [ORRERY__EVENT__BODY_LINK] = "Connection change",
    [ORRERY__EVENT__BODY_WAKE] = "Timer",
    [ORRERY__EVENT__BODY_WRITTEN] = "Disk write",
    [ORRERY__EVENT__BODY_DURABLE] = "Disk sync",
    [ORRERY__EVENT__BODY_DATA] = "Disk read finished",
    [ORRERY__EVENT__BODY_REQUEST] = "Client request",
    [ORRERY__EVENT__BODY_CREDIT] = "Client ready",
    [ORRERY__EVENT__BODY_DISCONNECT] = "Client disconnected",
    [ORRERY__EVENT__BODY_SETTING] = "Settings changed",
    [ORRERY__EVENT__BODY_ORDER] = "Command received",
    [ORRERY__EVENT__BODY_ADDRESS] = "Client address",
    [ORRERY__EVENT__BODY_OUTPUT] = "Program output",
    [ORRERY__EVENT__BODY_LOG_LINE] = "Log line",
    [ORRERY__EVENT__BODY_APPEND] = "Log append",
    [ORRERY__EVENT__BODY_TRUNCATE] = "Log truncation",
    [ORRERY__EVENT__BODY_SNAPSHOT] = "Snapshot",
    [ORRERY__EVENT__BODY_READ] = "Disk read",
    [ORRERY__EVENT__BODY_REPLY] = "Reply",
    [ORRERY__EVENT__BODY_MOVE] = "State change",
    [ORRERY__EVENT__BODY_VIEW] = "State report",
    [ORRERY__EVENT__BODY_HELD] = "Message held",
    [ORRERY__EVENT__BODY_VIOLATION] = "Invalid message",
    [ORRERY__EVENT__BODY_HALT] = "Breakpoint",
    [ORRERY__EVENT__BODY_STOP] = "Shutdown",
    [ORRERY__EVENT__BODY_TORN] = "Torn write",
    [ORRERY__EVENT__BODY_OPERATOR] = "Command",
    [ORRERY__EVENT__BODY_SPAWN] = "Process started",
    [ORRERY__EVENT__BODY_EXIT] = "Process exited",
    [ORRERY__EVENT__BODY_HOLE] = "Missing events",
    [ORRERY__EVENT__BODY_OFFSET] = "Clock offset",
};

const char *entry_protocol(struct timeline *t, const struct entry *e)
{
    const Orrery__Instance *instance = timeline_instance(t, e);
    return instance ? instance->protocol : NULL;
}

static struct template_input trace_template_input(struct timeline *t, const struct entry *e)
{
    return (struct template_input){timeline_trace_type(t, e), trace_body(e->head.payload),
                                   entry_protocol(t, e), e->node, t};
}

bool previous_event_matches(struct timeline *t, const struct entry *e, const char *of)
{
    struct entry previous;
    if (!e->previous || !timeline_get(t, e->previous, &previous) ||
        previous.head.seq + 1 != e->head.seq)
        return false;
    const struct template_input in = trace_template_input(t, &previous);
    return template_matches(&in, of);
}

static const struct event_wording *first_matching_wording(const struct event_wording *row,
                                                          const struct template_input *in)
{
    for (; row && row->of; row++)
        if (template_matches(in, row->of))
            return row;
    return NULL;
}

const struct event_wording *event_wording_find(const struct template_input *in)
{
    const struct event_wording *row = NULL;
    for (const struct wording *w = wording_find(in->protocol); w && !row;
         w = wording_find(w->extends))
        row = first_matching_wording(w->events, in);
    return row ? row : first_matching_wording(shared_events, in);
}

static bool put_protocol_event_sentence(struct timeline *t, const struct entry *e, struct buf *into)
{
    const struct template_input in = trace_template_input(t, e);
    const struct wording *wording = wording_find(in.protocol);
    if (in.type && wording && wording->describe && wording->describe(&in, into))
        return true;
    const struct event_wording *row = event_wording_find(&in);
    if (row)
        template_render(&in, row->sentence, into);
    return row != NULL;
}

static bool state_is(const Orrery__Machine *machine, uint64_t state, const char *name)
{
    return !name || (state < machine->n_states && strcmp(machine->states[state], name) == 0);
}

static bool put_transition_sentence(struct timeline *t, const struct entry *e, struct buf *into)
{
    const Orrery__Instance *instance = timeline_instance(t, e);
    const struct bytes move = e->head.payload;
    if (!instance || wire_number(move, MOVE_MACHINE) >= instance->n_machines)
        return false;
    const Orrery__Machine *machine = instance->machines[wire_number(move, MOVE_MACHINE)];
    const struct template_input in = {schema_find(timeline_schema(t), "orrery.Move"), move,
                                      instance->protocol, e->node, t};
    for (const struct wording *w = wording_find(in.protocol); w; w = wording_find(w->extends))
        for (const struct state_wording *row = w->states; row && row->machine; row++)
            if (strcmp(row->machine, machine->name) == 0 &&
                state_is(machine, wire_number(move, MOVE_FROM), row->from) &&
                state_is(machine, wire_number(move, MOVE_TO), row->to) &&
                (!row->after || previous_event_matches(t, e, row->after))) {
                template_render(&in, row->sentence, into);
                return true;
            }
    return false;
}

static bool put_redis_sentence(struct timeline *t, const struct entry *e, struct buf *into)
{
    size_t before = into->len;
    bool is_request = e->head.body == ORRERY__EVENT__BODY_REQUEST;
    buf_printf(into, "%s %s client %" PRIu64 ": ", timeline_lane(t, e->node),
               is_request ? "received a request from" : "replied to",
               wire_number(e->head.payload, CLIENT_ID));
    if (resp_say(wire_bytes(e->head.payload, CLIENT_BODY), into))
        return true;
    into->len = before;
    return false;
}

void timeline_sentence(struct timeline *t, const struct entry *e, struct buf *into)
{
    bool worded = false;
    switch (e->head.body) {
    case ORRERY__EVENT__BODY_OPERATOR:
        command_sentence(t, e, into);
        return;
    case ORRERY__EVENT__BODY_TRACE:
        worded = put_protocol_event_sentence(t, e, into);
        break;
    case ORRERY__EVENT__BODY_MOVE:
        worded = put_transition_sentence(t, e, into);
        break;
    case ORRERY__EVENT__BODY_REQUEST:
    case ORRERY__EVENT__BODY_REPLY:
        worded = put_redis_sentence(t, e, into);
        break;
    default:
        break;
    }
    if (!worded)
        describe_for_display(t, e, into);
}

void timeline_format_event_line(struct timeline *t, const struct entry *e, struct buf *into)
{
    if (e->head.body == ORRERY__EVENT__BODY_OPERATOR)
        describe_for_display(t, e, into);
    else
        timeline_sentence(t, e, into);
}

void timeline_style(struct timeline *t, const struct entry *e, struct display_style *style)
{
    uint32_t body = e->head.body;
    if (body == ORRERY__EVENT__BODY_SEND || body == ORRERY__EVENT__BODY_RECEIVE ||
        body == ORRERY__EVENT__BODY_DROP) {
        timeline_message_style(t, e, style);
        return;
    }
    *style = (struct display_style){.category = CATEGORY_MARK};
    const char *title = body < sizeof titles / sizeof titles[0] ? titles[body] : NULL;
    const struct template_input in = trace_template_input(t, e);
    if (in.type) {
        const struct event_wording *row = event_wording_find(&in);
        title = row ? row->title : template_short_name(in.type);
        style->flags = row ? row->flags : 0;
    }
    /* A sandbox's traffic is routine, but the commands of a lab or a test are not. */
    if (body == ORRERY__EVENT__BODY_OPERATOR && wire_number(e->head.payload, OPERATOR_AUTOMATIC) &&
        timeline_info(t)->watchable_pace > 0)
        style->flags = SHOWN_ROUTINE;
    (void)snprintf(style->label, sizeof style->label, "%s", title ? title : "Event");
}
