/* Describes what faults and repairs do to the coordinator's connections and their messages. */
#include "subjects/twopc/incidents.h"

#include "base/wire.h"

enum { LINK_PEER = 1, LINK_UP = 2, LINK_REASON = 3 }; /* Field numbers in event.proto. */
enum { BACKLOG_ARROWS_MAX = 6 };

struct incident *twopc_cause_of_disconnect(const struct tracker *t, node_set peers)
{
    struct incident *x = cause_of_no_reply(t, t->now.node, peers, t->now.ns);
    if (x && (!x->delays || x->loses_packets))
        return x;
    /* A node that is restarted while it runs may be back before its peers see the crash. */
    x = incident_get(t, t->latest);
    return x && x->kind == KIND(FAULT) && x->verb == VERB(RESTART) && (x->nodes & peers) ? x : NULL;
}

struct incident *twopc_latest_repair(const struct tracker *t, node_set peers)
{
    struct incident *x = incident_get(t, t->latest);
    return x && x->kind == KIND(REPAIR) && (twopc_scope(t, x).unmasked & peers) ? x : NULL;
}

/* Describes a crash that the current node could not see until the latest repair. */
static void describe_revealed_crash(struct tracker *t, node_set crashed)
{
    struct incident *x = incident_get(t, t->latest);
    if (!x || x->kind != KIND(REPAIR) ||
        !(twopc_scope(t, x).affected & (crashed | node_bit(t->now.node))))
        return;
    struct incident_step *s = step_add_reaction(x, "closed", t->now);
    s->about |= crashed;
    s->minor = true;
    step_say(s, "%s got a connection error, because %s %s still down.", NAMES(t, s->nodes),
             NAMES(t, s->about), agree(s->about, "was", "were"));
}

void twopc_on_connection_changed(struct tracker *t, const struct entry *e)
{
    node_set *disconnected = &((struct story *)t->state)->disconnected[e->node];
    node_set peer = node_bit(wire_number(e->head.payload, LINK_PEER));
    node_set *refused = &((struct story *)t->state)->refused[e->node];
    uint64_t reason = wire_number(e->head.payload, LINK_REASON);
    bool up = wire_number(e->head.payload, LINK_UP);
    struct incident *x = up ? twopc_latest_repair(t, peer & *disconnected) : NULL;
    *disconnected = up ? *disconnected & ~peer : *disconnected | peer;
    if (!up && (peer & t->down) && reason != ORRERY__LINK_REASON__LINK_SILENT)
        describe_revealed_crash(t, peer);
    struct incident *latest = incident_get(t, t->latest);
    *refused = reason == ORRERY__LINK_REASON__LINK_REFUSED ? *refused | peer : *refused & ~peer;
    if (latest && !latest->own_steps && step_find(latest, "connected"))
        step_find_for_update(latest, "connected")->minor = false; /* It says who noticed. */
    /* The tracker describes the connections to a restarted node, unless `own_steps` is set. */
    if (!x || e->node != coordinator_of(t) || (x->verb == VERB(RESTART) && !x->own_steps))
        return;
    struct incident_step *s = step_add_reaction(x, "connected", t->now);
    s->about |= peer;
    s->minor = true;
    step_say(s, "n%u was connected to %s again.", e->node, NAMES(t, s->about));
}

void twopc_describe_backlog(struct tracker *t, const struct entry *receive)
{
    const struct tracked_node *n = &t->nodes[receive->node];
    struct incident *x = n->paused.repair == t->latest ? incident_get(t, t->latest) : NULL;
    if (!x || !n->input_from || !receive->cause || receive->cause > x->root.ordinal)
        return;
    struct incident_step *s = step_add_event(x, "backlog", t->now);
    s->about |= node_bit(n->input_from);
    step_say(s, "%s caught up on %s that %s had sent before the pause ended.", NAMES(t, s->nodes),
             COUNT(s->count, "message", "messages"), NAMES(t, s->about));
    if (s->count <= BACKLOG_ARROWS_MAX)
        ARROW(t, x, receive->ordinal, .step = "backlog");
}

void twopc_describe_retransmission(struct tracker *t, struct transaction *txn,
                                   const struct entry *send)
{
    node_set to = send_recipients(send);
    bool repeated = (txn->notified & to) && !set_has(to, t->nodes[send->node].input_from);
    txn->notified |= to;
    struct incident *x = repeated ? cause_of_no_reply(t, send->node, to, t->now.ns) : NULL;
    if (!x)
        return;
    const struct incident_step *known = step_find(x, "resent");
    if (known && known->total != txn->id)
        return;
    struct incident_step *s = step_add_reaction(x, "resent", t->now);
    s->total = txn->id;
    s->about |= to;
    s->minor = x->own_steps;
    step_say(s, "n%u resent its decision to %s T%u, which %s had not acknowledged.", send->node,
             txn->outcome == TWOPC__OUTCOME__COMMITTED ? "commit" : "abort", txn->id,
             NAMES(t, s->about));
    ARROW(t, x, send->ordinal, .step = "resent", .count_repeats = s->count > set_size(s->about));
}
