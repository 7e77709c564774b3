/* Adds the causal past of an account's steps: every message between the nodes that can have
 * influenced them (Lamport, 1978), and those that were lost on the way. Most of these messages are
 * heartbeats and retries, so a series of similar messages becomes one arrow. */
#include "subjects/workload/check_account.h"

#include "base/must.h"

#include <ctype.h>
#include <stdlib.h>

enum { EVENTS_MAX = 20000, ARROWS_MAX = 48 };

struct arrow {
    uint64_t event; /* The receive or the drop. */
    uint32_t repeats;
};

/* The latest message from one node to another. */
struct link {
    struct buf shape;
    uint64_t send;
    size_t arrow;
    uint64_t
        unanswered; /* The receive of a message with a new shape, until the peer writes back. */
};

struct past {
    struct account *a;
    uint32_t lanes;
    uint64_t first, last;
    uint64_t *reach;    /* The last event of each lane that belongs to the past. */
    struct link *links; /* Indexed by sender * lanes + receiver. */
    struct arrow *arrows;
    size_t n_arrows;
};

static void extend_reach(struct past *p, uint64_t event)
{
    struct entry e;
    /* All clients share one lane, so following it would connect unrelated requests. */
    if (timeline_get(p->a->timeline, event, &e) && e.node && e.node < p->lanes &&
        e.node != p->a->clients && p->reach[e.node] < event)
        p->reach[e.node] = event;
}

/* A lane's earlier incarnations belong to its past too, because they wrote to its disk. */
static void find_reach(struct past *p)
{
    const Orrery__Incident *x = p->a->incident;
    struct entry e;
    for (size_t i = 0; i < x->n_steps; i++) {
        const uint64_t event = (uint64_t)x->steps[i]->event;
        extend_reach(p, event);
        p->last = event > p->last ? event : p->last;
    }
    for (size_t i = 0; i < x->n_messages; i++)
        if (x->messages[i]->to >= ACCOUNT_FIRST_CLIENT_LANE)
            extend_reach(p, (uint64_t)x->messages[i]->send_event);
    p->first = p->last > EVENTS_MAX ? p->last - EVENTS_MAX : 1;
    for (uint64_t at = p->last; at >= p->first && timeline_get(p->a->timeline, at, &e); at--)
        if (e.head.body == ORRERY__EVENT__BODY_RECEIVE && e.node < p->lanes &&
            at <= p->reach[e.node])
            extend_reach(p, e.cause);
}

/* Two messages have the same shape if they share their fate and differ only in their numbers. */
static struct buf shape_of(struct bytes body, bool delivered)
{
    struct buf shape = {0};
    buf_printf(&shape, "%s", delivered ? "delivered" : "dropped");
    for (size_t i = 0; i < body.len; i++)
        if (!isdigit(body.base[i]))
            buf_append(&shape, bytes_of(body.base + i, 1));
    return shape;
}

static bool is_drawn(const struct account *a, uint64_t send)
{
    for (size_t i = 0; i < a->incident->n_messages; i++)
        if ((uint64_t)a->incident->messages[i]->send_event == send)
            return true;
    return false;
}

/* Gives the message an arrow, or counts it as a repeat of the previous one on its link. An answer
 * to something new is never a repeat, and neither is a message that a later one has overtaken. */
static void fold(struct past *p, const struct message *m, uint64_t send, uint64_t end,
                 bool delivered)
{
    struct link *link = &p->links[(size_t)m->from * p->lanes + m->to];
    struct link *back = &p->links[(size_t)m->to * p->lanes + m->from];
    struct buf shape = shape_of(m->body, delivered);
    const bool is_new = !bytes_equal(buf_bytes(&shape), buf_bytes(&link->shape));
    const bool answers = back->unanswered && back->unanswered < send;
    if (is_new || answers || send < link->send || is_drawn(p->a, send)) {
        link->arrow = p->n_arrows++;
        p->arrows[link->arrow].event = end;
    } else {
        p->arrows[link->arrow].repeats++;
    }
    if (answers)
        back->unanswered = 0;
    else if (is_new && delivered)
        link->unanswered = end;
    buf_free(&link->shape);
    link->shape = shape;
    link->send = send > link->send ? send : link->send;
}

static void collect_arrows(struct past *p)
{
    struct entry e;
    struct message m;
    for (uint64_t at = p->first; at <= p->last && timeline_get(p->a->timeline, at, &e); at++) {
        const bool delivered = e.head.body == ORRERY__EVENT__BODY_RECEIVE;
        const uint64_t send = e.cause;
        if ((delivered || e.head.body == ORRERY__EVENT__BODY_DROP) &&
            timeline_get(p->a->timeline, send, &e) && entry_read_message(&e, &m) &&
            m.from < p->lanes && m.to < p->lanes && m.from != m.to && m.to != p->a->clients &&
            send <= p->reach[m.from] && (!delivered || at <= p->reach[m.to]))
            fold(p, &m, send, at, delivered);
    }
}

/* Adds the arrows, starting with the latest. Returns false if the earliest ones did not fit. */
static bool draw_arrows(const struct past *p)
{
    const Orrery__Incident *x = p->a->incident;
    for (size_t i = p->n_arrows; i-- > 0;) {
        const size_t before = x->n_messages;
        if (before >= ARROWS_MAX)
            return false;
        Orrery__IncidentMessage *m = account_add_message(p->a, p->arrows[i].event);
        if (m)
            m->repeats += p->arrows[i].repeats;
        if (m && x->n_messages > before)
            m->emphasis = ORRERY__INCIDENT_MESSAGE__EMPHASIS__FAINT;
    }
    return p->first == 1;
}

void account_add_causal_past(struct account *a)
{
    Orrery__Evidence *evidence = a->incident->evidence;
    struct past p = {.a = a, .lanes = timeline_lanes(a->timeline)};
    p.reach = must_alloc(p.lanes, sizeof *p.reach);
    p.links = must_alloc((size_t)p.lanes * p.lanes, sizeof *p.links);
    p.arrows = must_alloc(EVENTS_MAX + 1, sizeof *p.arrows);
    find_reach(&p);
    collect_arrows(&p);
    if (p.n_arrows > 0)
        account_set(&evidence->caption, "These are the %smessages that led to the failure.",
                    draw_arrows(&p) ? "" : "last ");
    for (size_t i = 0; i < (size_t)p.lanes * p.lanes; i++)
        buf_free(&p.links[i].shape);
    free(p.reach);
    free(p.links);
    free(p.arrows);
}
