#include "subjects/workload/check_causality.h"

#include "base/must.h"
#include "base/wire.h"

/* A message delivery, a log append or a disk sync. */
struct causal_step {
    uint32_t body, node, sender;
    uint64_t event, position, send_position, lsn;
};

/* The indexes of consecutive steps. `end` is exclusive. */
struct window {
    size_t first, end;
};

void causality_record(struct run *r, const struct entry *e)
{
    enum { LSN = 2 };
    uint32_t body = e->head.body, lanes = roster_services(&r->roster);
    bool disk = body == ORRERY__EVENT__BODY_APPEND || body == ORRERY__EVENT__BODY_DURABLE;
    if ((!disk && body != ORRERY__EVENT__BODY_RECEIVE) || e->node > lanes || e->head.peer > lanes)
        return;
    if (r->n_steps == r->steps_cap) {
        r->steps_cap = 2 * r->steps_cap + 256;
        r->steps = must_grow(r->steps, r->n_steps, r->steps_cap, sizeof *r->steps);
    }
    r->steps[r->n_steps++] =
        (struct causal_step){.body = body,
                             .node = e->node,
                             .sender = e->head.peer,
                             .event = e->ordinal,
                             .position = causal_position(e->boot, e->head.seq),
                             .send_position = causal_position(e->head.peer_boot, e->head.peer_seq),
                             .lsn = disk ? wire_number(e->head.payload, LSN) : 0};
}

static size_t count_steps_before(const struct run *r, uint64_t event)
{
    size_t low = 0, high = r->n_steps;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (r->steps[middle].event < event)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static struct window find_window(const struct run *r, uint64_t since, uint64_t until)
{
    return (struct window){count_steps_before(r, since), count_steps_before(r, until)};
}

static void follow_disk(const struct causal_step *s, struct involvement *n)
{
    if (n->next_sync == NEVER && s->body == ORRERY__EVENT__BODY_DURABLE)
        n->next_sync = s->position;
    if (n->appended == NEVER) {
        n->appended = s->body == ORRERY__EVENT__BODY_APPEND ? s->position : NEVER;
        n->lsn = s->lsn;
    } else if (n->synced == NEVER) {
        /* If the node has restarted since the append, treat the record as synced at the restart,
         * because an unsynced record may survive a crash. */
        if (position_boot(s->position) > position_boot(n->appended))
            n->synced = causal_position(position_boot(n->appended) + 1, 0);
        else if (s->body == ORRERY__EVENT__BODY_DURABLE && s->lsn >= n->lsn)
            n->synced = s->position;
    }
}

static void follow_forward(struct run *r, const struct call *c, struct window w)
{
    for (size_t i = w.first; i < w.end; i++) {
        const struct causal_step *s = &r->steps[i];
        struct involvement *n = &r->involvement[s->node];
        bool informs = s->sender == roster_clients(&r->roster)
                           ? s->node == c->node || c->retries > 0
                           : r->involvement[s->sender].heard < s->send_position;
        if (n->heard != NEVER)
            follow_disk(s, n);
        else if (s->body == ORRERY__EVENT__BODY_RECEIVE && informs)
            n->heard = s->position;
    }
}

/* Starts a new search, from the outcome at this position of this node. */
static void follow_backward(struct run *r, uint32_t node, uint64_t position, struct window w)
{
    const uint32_t lanes = roster_services(&r->roster) + 1;
    if (!r->involvement)
        r->involvement = must_alloc(lanes, sizeof *r->involvement);
    struct involvement *nodes = r->involvement;
    for (uint32_t lane = 0; lane < lanes; lane++)
        nodes[lane] = (struct involvement){
            .heard = NEVER, .appended = NEVER, .synced = NEVER, .next_sync = NEVER};
    nodes[node].answered = position;
    for (size_t i = w.end; i-- > w.first;) {
        const struct causal_step *s = &r->steps[i];
        if (s->node != roster_clients(&r->roster) && s->position < nodes[s->node].answered &&
            s->send_position > nodes[s->sender].answered)
            nodes[s->sender].answered = s->send_position;
    }
}

const struct involvement *causality_of_reply(struct run *r, const struct call *cause,
                                             const struct call *effect)
{
    const struct window w = find_window(r, cause->invoke_event, effect->complete_event);
    struct causal_step reply = {0};
    for (size_t i = w.end; i-- > w.first && !reply.node;)
        if (r->steps[i].node == roster_clients(&r->roster))
            reply = r->steps[i];
    follow_backward(r, reply.sender, reply.send_position, w);
    follow_forward(r, cause, w);
    return r->involvement;
}

const struct involvement *causality_of_report(struct run *r, const struct call *cause,
                                              const struct reported *effect)
{
    const struct window w = find_window(r, cause->invoke_event, effect->event);
    follow_backward(r, effect->node, effect->position, w);
    follow_forward(r, cause, w);
    return r->involvement;
}

const struct involvement *causality_before_report(struct run *r, uint64_t since,
                                                  const struct reported *effect)
{
    follow_backward(r, effect->node, effect->position, find_window(r, since, effect->event));
    return r->involvement;
}
