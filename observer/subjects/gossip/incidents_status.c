/* Describes what the members of a gossip cluster currently believe about each other. */
#include "subjects/gossip/incidents.h"

#include <string.h>

/* The status lists no further beliefs once it has this many of them or this many characters. */
enum { BELIEFS_LISTED = 2, STATUS_LENGTH_MAX = 200 };
enum { SETTLED_MS = 20000 }; /* Lists that are still wrong after this long may stay wrong. */

node_set gossip_believers(const struct tracker *t, node_set members, unsigned ranks)
{
    const struct story *story = t->state;
    node_set found = 0;
    FOR_NODES (member, members)
        for (unsigned rank = 0; rank <= RANK(DEAD); rank++)
            found |= ranks >> rank & 1 ? story->believers[member][rank] : 0;
    return found & tracker_running(t) & story->detecting & ~story->departed;
}

/* Returns those of `nodes` that can exchange messages with another one of them. */
static node_set connected_among(const struct tracker *t, node_set nodes)
{
    node_set connected = 0;
    FOR_NODES (node, nodes)
        connected |= tracker_reachable(t, node) & nodes & ~node_bit(node);
    return connected;
}

node_set gossip_wrongly_suspected(const struct tracker *t)
{
    node_set found = 0;
    FOR_NODES (node, tracker_running(t))
        if (gossip_believers(t, node_bit(node), SUSPECTED | DEAD) & tracker_reachable(t, node))
            found |= node_bit(node);
    return found;
}

node_set gossip_lost_members(const struct tracker *t, const struct incident *x)
{
    node_set lost = 0;
    FOR_NODES (node, x->kind == KIND(FAULT) && x->outages ? x->nodes & t->members : 0) {
        const struct tracked_node *n = &t->nodes[node];
        const struct outage *stop = n->down.active ? &n->down : &n->paused;
        if (x->splits && (tracker_reachable(t, node) & ~x->nodes))
            return 0;
        lost |= x->splits || (stop->active && stop->fault == x->id) ? node_bit(node) : 0;
    }
    return lost;
}

node_set gossip_witnesses(const struct tracker *t, node_set lost)
{
    node_set rest = gossip_group(t) & ~lost, connected = connected_among(t, rest);
    return connected ? connected : rest;
}

/* Says which nodes suspect which of `members`, or consider them dead. Members with the same
 * observers share a sentence. */
static void append_beliefs(const struct tracker *t, struct outlook *o, node_set members)
{
    uint32_t listed = 0;
    for (unsigned rank = DEAD; rank != ALIVE; rank >>= 1) {
        node_set unlisted = members;
        FOR_NODES (member, unlisted) {
            node_set observers = gossip_believers(t, node_bit(member), rank), alike = 0;
            if (!observers)
                continue;
            if (++listed > BELIEFS_LISTED || strlen(o->waiting) > STATUS_LENGTH_MAX) {
                outlook_append(o, "The other suspicions are not listed here.");
                return;
            }
            FOR_NODES (other, unlisted)
                if (gossip_believers(t, node_bit(other), rank) == observers)
                    alike |= node_bit(other);
            unlisted &= ~alike;
            outlook_append(o, rank == DEAD ? "%s consider%s %s dead." : "%s suspect%s %s.",
                           NAMES(t, observers), agree(observers, "s", ""), NAMES(t, alike));
        }
    }
}

static void describe_detection(const struct tracker *t, node_set lost, struct outlook *o)
{
    node_set witnesses = gossip_witnesses(t, lost), pending = 0;
    FOR_NODES (member, lost)
        if (gossip_believers(t, node_bit(member), ALIVE | SUSPECTED) & witnesses)
            pending |= node_bit(member);
    node_set unaware = gossip_believers(t, pending, ALIVE | SUSPECTED) & witnesses;
    /* No node probes a member that has left, so its failure is never detected. */
    o->state = pending                           ? STATE(UNFOLDING)
               : gossip_believers(t, lost, DEAD) ? STATE(DETECTED)
                                                 : STATE(TOLERATED);
    if (!pending && connected_among(t, witnesses) && connected_among(t, lost & gossip_group(t)))
        outlook_say(o, o->state, "Each side keeps gossiping on its own.");
    else if (!pending && connected_among(t, witnesses))
        outlook_say(o, o->state, "The remaining nodes keep gossiping without %s.", NAMES(t, lost));
    else if (pending && !(gossip_believers(t, pending, SUSPECTED | DEAD) & ~lost))
        outlook_append(o, "No other node will suspect %s until a probe fails.", ANY_OF(t, pending));
    else if (set_size(pending) == 1 && !gossip_believers(t, pending, DEAD))
        outlook_append(o, "%s will be declared dead unless it refutes the suspicion in time.",
                       NAMES(t, pending));
    else if (pending)
        outlook_append(o, "%s %s still detecting the loss of %s.", NAMES(t, unaware),
                       agree(unaware, "is", "are"), NAMES(t, pending));
}

/* Describes the effect of an action that has not taken any member away. */
static void describe_accuracy(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct incident_step *all = step_find(x, "suspicions");
    /* A suspicion that a slow or lossy link causes is a mistake, so it is no detection. */
    if (x->delays && x->outages && all)
        o->state = STATE(DEGRADED);
    if ((x->id == t->latest || x->delays) && gossip_wrongly_suspected(t)) {
        o->state =
            incident_age(t, x) < MILLISECONDS(SETTLED_MS) ? STATE(UNFOLDING) : STATE(DEGRADED);
        outlook_append(o, "%s.",
                       x->delays && all ? "A late or lost reply looks like a crash"
                                        : "Some membership lists are wrong");
    } else if (!gossip_believers(t, tracker_running(t), SUSPECTED | DEAD)) {
        outlook_append(o, "No running node is suspected now.");
    }
    const uint64_t mistakes = detection_count_mistakes(t, x);
    if (mistakes && !x->splits)
        outlook_append(o, "This %s has caused %s so far.",
                       x->kind == KIND(CHANGE) ? "change" : "fault",
                       COUNT(mistakes, "false suspicion", "false suspicions"));
    else if (x->outages)
        outlook_explain_silence(t, x, o, "it has not made any probe time out");
}

void gossip_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct story *story = t->state;
    node_set running = tracker_running(t), lost = gossip_lost_members(t, x),
             group = gossip_group(t) & running;
    node_set alone = group & ~connected_among(t, group);
    outlook_say(o, state_when_working(x), "%s", alone != group ? "Gossip continues." : "");
    if (!(story->detecting & running))
        outlook_append(o, "Failure detection is turned off.");
    else if (lost)
        describe_detection(t, lost, o);
    else
        describe_accuracy(t, x, o);
    if ((x->verb == VERB(RESTART) || x->verb == VERB(RESUME)) && (x->nodes & alone) &&
        alone != group) {
        o->state = STATE(BLOCKED);
        outlook_append(o, "%s cannot rejoin until the network heals.", NAMES(t, x->nodes & alone));
    } else if (alone & ~lost) {
        outlook_append(o, "%s %s no peer left to exchange messages with.", NAMES(t, alone),
                       agree(alone, "has", "have"));
    }
    const struct incident_step *added = x->verb == VERB(ADD) ? step_find(x, "announced") : NULL;
    if (added && (added->nodes & group) &&
        !(gossip_believers(t, added->nodes, ALIVE | SUSPECTED | DEAD) & ~added->nodes))
        outlook_append(o,
                       "No other running node has %s in its membership list. A new node joins "
                       "through a seed node.",
                       ANY_OF(t, added->nodes));
    if (added && gossip_cannot_join(t, added->nodes)) {
        o->state = STATE(BLOCKED);
        outlook_append(o, "No seed node is reachable.");
    }
    node_set stopped = t->members & ~running;
    if (x->kind == KIND(REPAIR) && stopped)
        outlook_append(o, "%s %s not running.", NAMES(t, stopped), agree(stopped, "is", "are"));
    if (x->kind == KIND(REPAIR))
        gossip_append_pending_update(t, x, o);
    if (x->delays && x->outages)
        return; /* Suspicions come and go faster than a list of them could be read. */
    /* Leave out the lost nodes if the steps or the headline already cover them. */
    append_beliefs(t, o, set_size(lost) == 1 || step_find(x, "known") ? running & ~lost : running);
}
