/* Finds the attempts of a repeated request in the timeline, and draws them in an account. */
#include "subjects/workload/check_retry.h"

#include "base/wire.h"
#include "check/program_text.h"

#include <inttypes.h>

/* Of a long series of attempts, this many messages are drawn at each end. */
enum { MESSAGES_PER_END = 6 };

struct exchanges exchanges_begin(struct run *r, struct timeline *t, const struct call *c,
                                 uint64_t end)
{
    enum { OPERATION_CLIENT = 7 };
    struct exchanges all = {.run = r, .timeline = t, .next = c->invoke_event, .end = end};
    struct entry e;
    if (timeline_get(t, c->invoke_event, &e))
        all.client = phrase_text(wire_bytes(trace_body(e.head.payload), OPERATION_CLIENT));
    arena_clear(&r->arena);
    (void)json_int(json_get(run_parse(r, c->request), "msg_id"), &all.msg_id);
    return all;
}

bool exchanges_next(struct exchanges *all, struct exchange *into)
{
    struct run *r = all->run;
    struct entry e;
    struct message m;
    while (all->next <= all->end && timeline_get(all->timeline, all->next++, &e)) {
        if (e.head.body != ORRERY__EVENT__BODY_SEND || !entry_read_message(&e, &m))
            continue;
        const bool is_request = m.from == roster_clients(&r->roster);
        const uint32_t node = is_request ? m.to : m.from;
        int64_t id;
        if (!bytes_equal(is_request ? m.src : m.dest, bytes_str(all->client.text)) || node < 1 ||
            node > r->roster.nodes)
            continue;
        arena_clear(&r->arena);
        const struct json *body = json_parse(&r->arena, m.body, 1, NULL);
        if (!json_int(json_get(body, is_request ? "msg_id" : "in_reply_to"), &id) ||
            id != all->msg_id)
            continue;
        *into = (struct exchange){.event = e.ordinal,
                                  .ns = e.head.mono_ns,
                                  .node = node,
                                  .is_request = is_request,
                                  .is_error = bytes_equal(m.type, bytes_str("error")),
                                  .body = m.body};
        return true;
    }
    return false;
}

/* Draws a message between the call's lane and a node. `label` may be NULL to keep its type. */
static Orrery__IncidentMessage *draw_exchange(struct account *a, const struct exchange *x,
                                              uint32_t lane, const char *label)
{
    Orrery__IncidentMessage *m = x->event ? account_add_message(a, x->event) : NULL;
    if (!m)
        return NULL;
    *(x->is_request ? &m->from : &m->to) = lane;
    if (label)
        account_set(&m->label, "%s", label);
    if (x->is_error)
        m->emphasis = ORRERY__INCIDENT_MESSAGE__EMPHASIS__NEGATIVE;
    return m;
}

/* The messages of a call that are always drawn. */
struct highlights {
    size_t count;
    struct exchange lost_request, lost_reply, retry; /* `retry` follows the lost reply. */
    struct exchange last_request;                    /* The last attempt at the replier. */
};

static struct highlights find_highlights(struct exchanges all, const struct call *c)
{
    struct highlights h = {0};
    for (struct exchange x; exchanges_next(&all, &x); h.count++) {
        if (x.event < c->lost.event && x.node == c->lost.node && !x.is_error)
            *(x.is_request ? &h.lost_request : &h.lost_reply) = x;
        if (c->lost.event && x.event > c->lost.event && x.is_request && !h.retry.event)
            h.retry = x;
        if (x.is_request && x.node == c->replier)
            h.last_request = x;
    }
    return h;
}

static void add_lost_reply(struct account *a, struct run *r, const struct call *c, uint32_t lane,
                           const struct highlights *h)
{
    Orrery__IncidentMessage *m = draw_exchange(a, &h->lost_reply, lane, "lost reply");
    if (m) {
        m->fate = ORRERY__INCIDENT_MESSAGE__FATE__DROPPED;
        m->received_ns = 0;
    }
    account_add_step(a, c->lost.event, lane,
                     "%s answered the request to %s with %" PRId64 ", but that reply was lost.",
                     phrase_node(r, c->lost.node).text,
                     program_request_text(run_text(r, c->request)).text, c->lost.value);
}

void account_add_attempts(struct account *a, struct run *r, const struct call *c, uint32_t lane,
                          bool wrong)
{
    const uint64_t end = c->complete_event ? c->complete_event : timeline_newest(a->timeline);
    struct exchanges all = exchanges_begin(r, a->timeline, c, end);
    const struct highlights h = find_highlights(all, c);
    size_t i = 0;
    for (struct exchange x; exchanges_next(&all, &x); i++) {
        if (i < MESSAGES_PER_END || i + MESSAGES_PER_END >= h.count ||
            x.event == h.lost_request.event || x.event == h.retry.event)
            (void)draw_exchange(a, &x, lane, x.is_request && i > 0 ? "retry" : NULL);
        else
            a->truncated = true;
    }
    if (c->lost.event)
        add_lost_reply(a, r, c, lane, &h);
    const uint64_t reply = call_ok(c) ? call_reply_event(a->timeline, c) : 0;
    if (wrong && reply)
        a->incident->evidence->culprit = (double)reply;
    if (reply && h.last_request.event && (wrong || c->f == F_MOVE) &&
        !account_add_reactions(a, h.last_request.event, reply))
        (void)account_add_exchanges(a, c->replier, h.last_request.event, reply);
}

void account_add_late_copy(struct account *a, struct run *r, const struct call *c, uint32_t lane)
{
    struct exchanges all = exchanges_begin(r, a->timeline, c, timeline_newest(a->timeline));
    struct exchange x;
    all.next = c->copy.event;
    if (exchanges_next(&all, &x))
        (void)draw_exchange(a, &x, lane, "late copy");
    account_add_step(a, c->copy.event, c->copy.node, "%s got a late copy of the request to %s.",
                     phrase_node(r, c->copy.node).text,
                     program_request_text(run_text(r, c->request)).text);
}
