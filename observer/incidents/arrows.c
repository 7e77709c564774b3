/* Tracks the messages in an incident's sequence diagram, and whether each was delivered. */
#include "incidents/internal.h"

#include "timeline/sentence.h"

#include <string.h>

enum { SEARCH_MAX = 20000 }; /* The maximum number of past events that a search reads. */

node_set send_recipients(const struct entry *send)
{
    struct wire list = wire_of(wire_bytes(send->head.payload, SEND_TO));
    node_set set = node_bit(wire_number(send->head.payload, SEND_TO));
    uint64_t node;
    while (list.at != list.end && wire_take(&list, &node))
        set |= node_bit(node);
    return set;
}

struct past_send past_sends_begin(struct tracker *t, uint64_t since_ns,
                                  const ProtobufCMessageDescriptor *type)
{
    struct entry e;
    uint64_t before = t->now.ordinal;
    while (t->now.ordinal - before < SEARCH_MAX && timeline_get(t->timeline, before, &e) &&
           e.head.mono_ns >= since_ns)
        before--;
    return (struct past_send){.type = type, .arena_used = t->arena.used, .event.ordinal = before};
}

bool past_sends_next(struct tracker *t, struct past_send *s)
{
    struct entry e;
    for (uint64_t at = s->event.ordinal + 1; at <= t->now.ordinal; at++) {
        if (!timeline_get(t->timeline, at, &e) || e.head.body != BODY(SEND) ||
            e.head.instance != 1 || !set_has(t->members, e.node))
            continue;
        t->arena.used = s->arena_used;
        s->event = (struct event_ref){at, e.head.mono_ns, e.node};
        s->to = send_recipients(&e);
        s->message = tracker_unpack_message(t, s->type, &e);
        if (s->message)
            return true;
    }
    return false;
}

/* Returns the recipient of a received or dropped message, or 0 for other events. */
static uint32_t event_recipient(const struct entry *e)
{
    if (e->head.body == BODY(DROP))
        return (uint32_t)wire_number(e->head.payload, DROP_TO);
    return e->head.body == BODY(RECEIVE) ? e->node : 0;
}

static bool record_arrow_outcome(struct incident *x, const struct entry *e)
{
    uint32_t to = event_recipient(e);
    for (size_t i = 0; i < x->n_arrows; i++) {
        struct incident_arrow *a = &x->arrows[i];
        if (a->sent.ordinal != e->cause || a->to != to || a->fate == FATE(DELIVERED))
            continue;
        a->ended = (struct event_ref){e->ordinal, e->head.mono_ns, to};
        if (e->head.body == BODY(RECEIVE))
            a->fate = FATE(DELIVERED);
        else if (a->fate == FATE(IN_FLIGHT))
            a->fate = FATE(DROPPED);
        x->changed = true;
        return true;
    }
    return false;
}

uint32_t arrows_record_receive_or_drop(struct tracker *t, const struct entry *e)
{
    uint32_t request = 0;
    bool *awaited = &t->awaited[e->cause % AWAITED_SLOTS];
    if (!*awaited)
        return 0;
    *awaited = false;
    for (size_t i = 0; i < t->n_incidents; i++) {
        struct incident *x = t->incidents[i];
        if (!x->arrows_pending)
            continue;
        if (record_arrow_outcome(x, e) && x->kind == KIND(REQUEST))
            request = x->id;
        x->arrows_pending = false;
        for (const struct incident_arrow *a = x->arrows; a < x->arrows + x->n_arrows; a++) {
            /* Keep tracking an undelivered message for five seconds, because its recipient may
             * restart and still receive it. */
            bool pending = a->fate == FATE(IN_FLIGHT) ||
                           (!a->ended.ordinal && tracker_since(t, a->sent.ns) < MILLISECONDS(5000));
            x->arrows_pending |= pending;
            *awaited |= pending && a->sent.ordinal % AWAITED_SLOTS == e->cause % AWAITED_SLOTS;
        }
    }
    return request;
}

void arrows_mark_receiver_down(struct tracker *t, uint32_t receiver)
{
    for (size_t i = 0; i < t->n_incidents; i++) {
        struct incident *x = t->incidents[i];
        for (size_t k = 0; k < x->n_arrows; k++)
            if (x->arrows[k].to == receiver && x->arrows[k].fate == FATE(IN_FLIGHT)) {
                x->arrows[k].fate = FATE(RECEIVER_DOWN);
                x->changed = true;
            }
    }
}

static void label_arrow(struct tracker *t, const struct entry *send, struct incident_arrow *a)
{
    char label_buffer[SCHEMA_LABEL_SIZE];
    const struct schema_type *type = timeline_message_type(t->timeline, send);
    const char *name =
        send->head.kind == KIND_QUESTION ? "request"
        : send->head.kind == KIND_ANSWER ? "response"
        : type ? schema_label(type, wire_bytes(send->head.payload, SEND_BODY), label_buffer)
               : NULL;
    label_copy(a->name, name ? name : "message");
    struct display_style style;
    timeline_message_style(t->timeline, send, &style);
    label_copy(a->label, style.label);
    a->category = style.category;
}

/* Adds the arrow to the incident, or updates a matching arrow. Returns true if an arrow was
 * added. */
static bool insert_or_update_arrow(struct incident *x, const struct incident_arrow *arrow,
                                   bool count_repeats)
{
    x->changed = true;
    for (struct incident_arrow *a = x->arrows; a < x->arrows + x->n_arrows; a++) {
        if (a->to != arrow->to || a->sent.node != arrow->sent.node)
            continue;
        if (a->sent.ordinal == arrow->sent.ordinal) {
            a->step = arrow->step;
            a->emphasis = arrow->emphasis;
            memcpy(a->label, arrow->label, sizeof a->label);
            return false;
        }
        if (count_repeats && strcmp(a->label, arrow->label) == 0) {
            a->repeats++;
            return false;
        }
    }
    if (x->n_arrows == INCIDENT_ARROWS_MAX)
        return false;
    size_t at = x->n_arrows++;
    for (; at > 0 && x->arrows[at - 1].sent.ordinal > arrow->sent.ordinal; at--)
        x->arrows[at] = x->arrows[at - 1];
    x->arrows[at] = *arrow;
    return true;
}

static void record_past_arrivals(struct tracker *t, struct incident *x, uint64_t send,
                                 uint64_t from, node_set missing)
{
    struct entry e;
    for (uint64_t at = from; missing && at <= t->now.ordinal && at < from + SEARCH_MAX; at++)
        if (timeline_get(t->timeline, at, &e) && e.cause == send && record_arrow_outcome(x, &e))
            missing &= ~node_bit(event_recipient(&e));
    if (missing)
        x->arrows_pending = t->awaited[send % AWAITED_SLOTS] = true;
}

void arrow_add(struct tracker *t, struct incident *x, uint64_t event, struct arrow_style style)
{
    struct entry e;
    if (!x || !event || !timeline_get(t->timeline, event, &e))
        return;
    node_set recipients = node_bit(event_recipient(&e)), added = 0;
    if ((recipients && !timeline_get(t->timeline, e.cause, &e)) || e.head.body != BODY(SEND))
        return;
    if (!recipients)
        recipients = send_recipients(&e) & (style.only ? style.only : t->all);
    recipients &= ~node_bit(e.node);
    struct incident_arrow a = {.sent = {e.ordinal, e.head.mono_ns, e.node},
                               .step = style.step,
                               .emphasis = style.emphasis};
    label_arrow(t, &e, &a);
    if (style.label)
        label_copy(a.label, style.label);
    FOR_NODES (to, recipients) {
        const struct outage *down = &t->nodes[to].down;
        a.to = to;
        a.fate = down->active || down->to_ns > a.sent.ns ? FATE(RECEIVER_DOWN) : FATE(IN_FLIGHT);
        if (insert_or_update_arrow(x, &a, style.count_repeats))
            added |= node_bit(to);
    }
    record_past_arrivals(t, x, a.sent.ordinal, event, added);
}

/* Draws a request from an external client, or the reply to it. Both ends of the arrow use the
 * node's event, because an external client reports no events. */
void arrow_add_client(struct tracker *t, struct incident *x, bool reply, const char *label)
{
    struct incident_arrow a = {.sent = t->now, .ended = t->now, .fate = FATE(DELIVERED)};
    a.sent.node = reply ? t->now.node : INCIDENT_CLIENT_LANE;
    a.to = reply ? INCIDENT_CLIENT_LANE : t->now.node;
    a.step = reply ? "reply" : "root";
    label_copy(a.name, reply ? "reply" : "request");
    label_copy(a.label, label);
    (void)insert_or_update_arrow(x, &a, false);
}
