/* Describes the effects that look the same in every protocol: broken connections, lost or late
 * messages, slow syncs, and torn records. */
#include "incidents/internal.h"

#include "timeline/sentence.h"

/* The maximum number of example messages that are drawn for one step of an incident. */
enum { EXAMPLES_MAX = 6 };
enum { SILENCE_MS = 2000 }; /* How far back to look for the fault that silenced a connection. */

/* Adds the current event to the step `key` and returns that step. Returns NULL instead if the step
 * already covers the event's nodes, because its sentence then needs no update. */
static struct incident_step *add_event_if_new_node(struct tracker *t, struct incident *x,
                                                   const char *key, node_set about)
{
    const struct incident_step *known = step_find(x, key);
    if (known && set_has(known->nodes, t->now.node) && !(about & ~known->about))
        return NULL;
    struct incident_step *s = step_add_event(x, key, t->now);
    s->about |= about;
    s->minor = true;
    if (s->count <= EXAMPLES_MAX)
        ARROW(t, x, t->now.ordinal, .step = key, .only = about);
    return s;
}

/* Like add_event_if_new_node(), but returns NULL if the narrator writes the steps of `x`. */
static struct incident_step *add_generic_event(struct tracker *t, struct incident *x,
                                               const char *key, node_set about)
{
    return x && !x->own_steps ? add_event_if_new_node(t, x, key, about) : NULL;
}

static void describe_new_connection(struct tracker *t, const struct entry *e)
{
    uint64_t peer = wire_number(e->head.payload, LINK_PEER);
    if (!node_bit(peer) || t->nodes[peer].down.repair != t->latest ||
        t->nodes[e->node].down.repair == t->latest)
        return;
    struct incident_step *s =
        add_generic_event(t, incident_get(t, t->latest), "connected", node_bit(peer));
    if (!s)
        return;
    s->reaction = true;
    step_say(s, "%s %s connected to %s%s.", NAMES(t, s->nodes), agree(s->nodes, "was", "were"),
             step_format_peers(t, s).text, t->adding ? "" : " again");
}

static void describe_lost_connection(struct tracker *t, const struct entry *e)
{
    uint64_t peer = wire_number(e->head.payload, LINK_PEER);
    uint64_t reason = wire_number(e->head.payload, LINK_REASON);
    bool silent = reason == ORRERY__LINK_REASON__LINK_SILENT;
    if (!node_bit(peer))
        return;
    const struct outage *down = &t->nodes[peer].down;
    struct incident *x = silent ? cause_of_no_reply(t, e->node, node_bit(peer),
                                                    tracker_ago(t, MILLISECONDS(SILENCE_MS)))
                                : incident_get(t, down->active ? down->fault : 0);
    if (!x || t->nodes[e->node].started_ns > x->root.ns || x->id != t->latest)
        return;
    struct incident_step *s =
        add_event_if_new_node(t, x, silent ? "timed out" : "closed", node_bit(peer));
    if (!s)
        return;
    s->reaction = true;
    /* A refused connection was never open, so no node saw it close. */
    s->total += reason == ORRERY__LINK_REASON__LINK_REFUSED;
    if (s->total)
        step_say(s, "%s got a connection error, because %s %s down.", NAMES(t, s->nodes),
                 NAMES(t, s->about), agree(s->about, "was", "were"));
    else if (!silent)
        step_say(s, "%s saw %s to %s close.", NAMES(t, s->nodes),
                 s->count == 1 ? "its connection"
                               : agree(s->nodes, "its connections", "their connections"),
                 s->nodes & s->about ? step_format_peers(t, s).text : NAMES(t, s->about));
    else
        step_say(s, "%s closed %s after a timeout.", NAMES(t, s->nodes),
                 s->count == 1         ? PHRASE("a connection to %s", NAMES(t, s->about))
                 : s->nodes & s->about ? "connections"
                                       : PHRASE("connections to %s", step_format_peers(t, s).text));
}

static void describe_undelivered_message(struct tracker *t, const struct entry *e)
{
    node_set recipients = send_recipients(e);
    t->sends_to_examine--;
    FOR_NODES (to, recipients) {
        const struct tracked_node *n = &t->nodes[to];
        const struct outage *cut = &t->links[e->node][to].cut;
        const struct outage *o = n->down.active ? &n->down : cut->active ? cut : &n->paused;
        /* A send that a breakpoint has held up keeps its earlier time. */
        if (!o->active || o->fault != t->latest || t->now.ns < o->from_ns)
            continue;
        struct incident_step *s =
            add_generic_event(t, incident_get(t, o->fault), "undelivered", node_bit(to));
        if (s && o == cut)
            step_say(s, "%s from %s did not get through%s.",
                     s->nodes & s->about ? "Some messages" : "Messages", NAMES(t, s->nodes),
                     s->nodes & s->about ? "" : PHRASE(" to %s", ANY_OF(t, s->about)));
        else if (s)
            step_say(s, "%s sent messages to %s, which could not %s them.", NAMES(t, s->nodes),
                     NAMES(t, s->about), o == &n->down ? "receive" : "read");
    }
}

static void on_drop(struct tracker *t, const struct entry *e)
{
    uint64_t to = wire_number(e->head.payload, DROP_TO);
    if (wire_number(e->head.payload, DROP_REASON) != ORRERY__DROP_REASON__DROP_LOSS ||
        !node_bit(to) || !node_bit(e->head.peer))
        return;
    const struct tracked_link *link = &t->links[e->head.peer][to];
    struct incident *x = incident_get(t, link->degraded.fault);
    if (x && x->verb == VERB(HOLD) && link->holds && !link->loses) {
        struct incident_step *held = step_add_event(x, "discarded held", t->now);
        held->subjects |= node_bit(e->head.peer);
        held->about |= node_bit(to);
        step_say(
            held, "%s from %s to %s %s discarded.",
            held->count == 1 ? "A held message"
                             : clause_capitalized(COUNT(held->count, "", "held messages")).text,
            NAMES(t, held->subjects), NAMES(t, held->about), held->count == 1 ? "was" : "were");
        ARROW(t, x, t->now.ordinal, .step = "discarded held");
    }
    struct incident_step *s = x && x->loses_packets && link->loses
                                  ? add_generic_event(t, x, "lost", node_bit(e->head.peer))
                                  : NULL;
    if (s)
        step_say(s, "The network began to lose messages from %s.", NAMES(t, s->about));
}

/* Describes the first message that crosses a link after a fault or repair has changed the link. */
static void describe_first_message_on_link(struct tracker *t, const struct entry *e,
                                           struct tracked_link *link)
{
    struct incident *x = incident_get(t, link->watched_by);
    struct entry send;
    /* Ignore a message that was sent before this incident, unless the incident repaired the network
     * partition that was holding the message up. */
    if (x && e->cause < x->root.ordinal &&
        (link->cut.repair != x->id || link->degraded.fault == x->id))
        return;
    link->watched_by = 0;
    if (!x || x->id != t->latest || !timeline_get(t->timeline, e->cause, &send))
        return;
    uint64_t took_ns = tracker_since(t, send.head.mono_ns);
    node_set sender = node_bit(e->head.peer);
    /* A counterexample's story is limited to what its violation needs. */
    if (e->cause < x->root.ordinal && send.head.mono_ns > link->cut.from_ns &&
        !timeline_info(t->timeline)->minimal && step_add_event(x, "queued", t->now)->count == 1) {
        struct display_style style;
        timeline_message_style(t->timeline, &send, &style);
        step_append(
            x->steps,
            "At least one \"%s\" message that %s had sent during the fault arrived afterward%s.",
            style.label, NAMES(t, sender),
            wire_number(send.head.payload, SEND_TRANSPORT) == ORRERY__TRANSPORT__STREAM
                ? ", because TCP keeps retransmitting until its connection times out"
                : "");
    }
    bool changes_links = x->verb == VERB(HEAL) || x->verb == VERB(LINK) || x->verb == VERB(HOLD);
    bool timed = link->degraded.fault == x->id || (changes_links && link->cut.repair != x->id);
    /* After a repair, a sandbox puts its usual delay back, so the first message is not typical. */
    if (timed && (step_find(x, "latency") || (link->degraded.active && !link->delay_ns) ||
                  (t->in_lab_sandbox && x->kind == KIND(REPAIR))))
        return;
    struct incident_step *s = add_generic_event(t, x, timed ? "latency" : "contact", sender);
    if (!s)
        return;
    s->reaction = !timed;
    const char *again = t->adding ? "" : " again"; /* An added node may be new to its peer. */
    if (timed)
        step_say(s, "A message from %s then took %s to reach %s.", NAMES(t, sender),
                 DURATION(took_ns), NAMES(t, s->nodes));
    else if (s->nodes & s->about)
        step_say(s, "Messages %s %s got through%s.",
                 s->nodes != s->about     ? "from"
                 : set_size(s->nodes) > 2 ? "among"
                                          : "between",
                 NAMES(t, s->about), again);
    else
        step_say(s, "%s heard from %s%s.", NAMES(t, s->nodes), NAMES(t, s->about), again);
}

static void on_slow_sync(struct tracker *t, const struct entry *e)
{
    struct outage *disk = &t->nodes[e->node].disk;
    struct incident *x = incident_get(t, disk->fault);
    uint64_t took_ns = wire_number(e->head.payload, DURABLE_SYNC_NS);
    if (x && disk->delay_ns && took_ns >= disk->delay_ns && !step_find(x, "sync"))
        step_say(step_add_event(x, "sync", t->now), "A sync on %s then took %s.",
                 NAMES(t, node_bit(e->node)), DURATION(took_ns));
}

static void on_torn_record(struct tracker *t, const struct entry *e)
{
    struct incident *x = incident_get(t, t->nodes[e->node].down.repair);
    struct incident_step *s = x ? step_add_event(x, "torn", t->now) : NULL;
    if (s)
        step_say(s, "%s found a torn record and discarded the log from there on.",
                 NAMES(t, s->nodes));
}

void narrate_generic_event(struct tracker *t, const struct entry *e)
{
    struct tracked_node *n = &t->nodes[e->node];
    switch (e->head.body) {
    case BODY(SEND):
        if (t->sends_to_examine)
            describe_undelivered_message(t, e);
        break;
    case BODY(RECEIVE):
        if (node_bit(e->head.peer) && t->links[e->head.peer][e->node].watched_by)
            describe_first_message_on_link(t, e, &t->links[e->head.peer][e->node]);
        break;
    case BODY(LINK):
        if (!t->narrator->watches_connections)
            break;
        if (!wire_number(e->head.payload, LINK_UP))
            describe_lost_connection(t, e);
        else
            describe_new_connection(t, e);
        break;
    case BODY(DROP):
        on_drop(t, e);
        break;
    case BODY(APPEND): /* Count a slow disk's delay only once the node writes to it. */
        if (n->disk.active)
            n->disk.delay_ns = t->faults.disks[e->node - 1].slow_ns;
        break;
    case BODY(DURABLE):
        if (n->disk.active)
            on_slow_sync(t, e);
        break;
    case BODY(TORN):
        on_torn_record(t, e);
        break;
    default:
        break;
    }
}
