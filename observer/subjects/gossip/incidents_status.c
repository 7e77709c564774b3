/* Describes what the members of a gossip cluster currently believe about each other. */
#include "subjects/gossip/incidents.h"

#include <string.h>

/* The status lists no further beliefs once it has this many of them or this many characters. */
enum { BELIEFS_LISTED = 2, STATUS_LENGTH_MAX = 200 };

node_set gossip_believers(const struct tracker *t, node_set observers, node_set members,
                          Gossip__Rank low, Gossip__Rank high)
{
    const struct story *story = t->state;
    node_set found = 0;
    FOR_NODES (node, observers & tracker_running(t))
        FOR_NODES (member, members & ~node_bit(node)) {
            const struct belief *b = &story->beliefs[node][member];
            found |= b->known && b->rank >= low && b->rank <= high ? node_bit(node) : 0;
        }
    return found;
}

node_set gossip_isolated_members(const struct tracker *t)
{
    node_set running = t->members & tracker_running(t), alone = 0;
    FOR_NODES (node, running)
        alone |= tracker_reachable(t, node) == node_bit(node) ? node_bit(node) : 0;
    return alone == running ? 0 : alone;
}

node_set gossip_wrongly_suspected(const struct tracker *t)
{
    node_set found = 0;
    FOR_NODES (node, tracker_running(t))
        if (gossip_believers(t, tracker_reachable(t, node), node_bit(node), GOSSIP__RANK__SUSPECTED,
                             GOSSIP__RANK__DEAD))
            found |= node_bit(node);
    return found;
}

node_set gossip_unaware_of_death(const struct tracker *t, node_set members)
{
    return gossip_believers(t, ~members, members, GOSSIP__RANK__ALIVE, GOSSIP__RANK__SUSPECTED);
}

node_set gossip_lost_members(const struct tracker *t, const struct incident *x)
{
    if (x->kind != KIND(FAULT) || !x->outages)
        return 0;
    if (!x->splits)
        return is_network_fault(x) || x->verb == VERB(CLOCK) ||
                       (x->verb == VERB(DISK) && !step_find(x, "exit"))
                   ? 0
                   : x->nodes & ~tracker_running(t);
    FOR_NODES (node, x->nodes)
        if (tracker_reachable(t, node) & ~x->nodes)
            return 0;
    return x->nodes;
}

/* Says which nodes give `rank` to which of `members`. Members with the same observers share a
 * sentence. `listed` counts the sentences. */
static void append_beliefs(const struct tracker *t, struct outlook *o, node_set members,
                           Gossip__Rank rank, uint32_t *listed)
{
    FOR_NODES (member, members) {
        node_set observers = gossip_believers(t, t->members, node_bit(member), rank, rank),
                 alike = 0;
        if (!observers)
            continue;
        if (++*listed > BELIEFS_LISTED || strlen(o->waiting) > STATUS_LENGTH_MAX) {
            *listed = BELIEFS_LISTED + 1;
            return;
        }
        FOR_NODES (other, members)
            if (gossip_believers(t, t->members, node_bit(other), rank, rank) == observers)
                alike |= node_bit(other);
        members &= ~alike;
        if (rank == GOSSIP__RANK__DEAD)
            outlook_append(o, "%s %s %s dead.", NAMES(t, observers),
                           agree(observers, "considers", "consider"), NAMES(t, alike));
        else
            outlook_append(o, "%s %s %s.", NAMES(t, observers),
                           agree(observers, "suspects", "suspect"), NAMES(t, alike));
    }
}

static void describe_detection(const struct tracker *t, node_set lost, struct outlook *o)
{
    node_set rest = t->members & tracker_running(t) & ~lost,
             connected = rest & ~gossip_isolated_members(t);
    node_set pending = 0, alive = lost & tracker_running(t);
    FOR_NODES (member, lost)
        pending |= gossip_unaware_of_death(t, node_bit(member)) & connected ? node_bit(member) : 0;
    node_set unaware = gossip_unaware_of_death(t, pending) & connected;
    /* No node probes a member that has left, so its failure is never detected. */
    Orrery__Incident__State settled =
        gossip_believers(t, rest, lost, GOSSIP__RANK__DEAD, GOSSIP__RANK__DEAD) ? STATE(DETECTED)
                                                                                : STATE(TOLERATED);
    if (set_size(rest) < 2)
        outlook_say(o, pending ? STATE(UNFOLDING) : settled, "%s",
                    rest ? PHRASE("%s has no peer left to gossip with.", NAMES(t, rest)) : "");
    else if (!pending && set_size(alive) > 1)
        outlook_say(o, settled, "Each side keeps gossiping on its own.");
    else if (!pending)
        outlook_say(o, settled, "The remaining nodes keep gossiping without %s%s.", NAMES(t, lost),
                    alive == lost ? ", although it is still running" : "");
    else if (!gossip_believers(t, connected, pending, GOSSIP__RANK__SUSPECTED, GOSSIP__RANK__DEAD))
        outlook_say(o, STATE(UNFOLDING),
                    "Gossip continues. The other nodes will not suspect %s until a probe fails.",
                    NAMES(t, pending));
    else if (set_size(pending) > 1)
        outlook_say(o, STATE(UNFOLDING),
                    "Gossip continues while the other nodes detect the loss of %s.",
                    NAMES(t, pending));
    else if (gossip_believers(t, connected, pending, GOSSIP__RANK__DEAD, GOSSIP__RANK__DEAD))
        outlook_say(o, STATE(UNFOLDING), "Gossip continues, but %s %s not consider %s dead yet.",
                    NAMES(t, unaware), agree(unaware, "does", "do"), NAMES(t, pending));
    else
        outlook_say(
            o, STATE(UNFOLDING),
            "Gossip continues. %s will be declared dead unless it refutes the suspicion in time.",
            NAMES(t, pending));
}

/* Says whether the nodes have reacted, in the cases that the steps do not cover. */
static void append_reaction(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct incident_step *all = step_find(x, "suspicions");
    if (all && !x->splits)
        outlook_append(o, "This %s has caused %s so far%s.",
                       x->kind == KIND(CHANGE) ? "change" : "fault",
                       COUNT(all->count, "false suspicion", "false suspicions"),
                       all->count > 1 ? ", and the numbered steps follow the first one" : "");
    else if (!all && x->outages)
        outlook_explain_silence(t, x, o, "it has not made any probe time out");
}

static void append_isolation(const struct tracker *t, struct outlook *o, node_set alone)
{
    bool one_way = false;
    FOR_NODES (node, alone)
        one_way |= ((t->nodes[node].cut_from ^ t->nodes[node].cut_to) & tracker_running(t)) != 0;
    if (one_way)
        outlook_append(o, "%s %s no link that works in both directions.", NAMES(t, alone),
                       agree(alone, "has", "have"));
    else if (alone)
        outlook_append(o, "%s %s still isolated.", NAMES(t, alone), agree(alone, "is", "are"));
}

void gossip_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    node_set running = tracker_running(t), alone = gossip_isolated_members(t),
             lost = gossip_lost_members(t, x);
    bool detects = tracker_setting(t, set_next(running, 0), "membership") != 0;
    uint32_t listed = 0;
    /* A suspicion that a slow or lossy link causes is a mistake, so it is no detection. */
    Orrery__Incident__State settled = x->delays && x->outages && step_find(x, "suspicions")
                                          ? STATE(DEGRADED)
                                          : state_when_working(x);
    if (!detects)
        outlook_say(
            o, state_when_working(x),
            "Failure detection is turned off. Updates spread among the nodes that are connected.");
    else if (lost)
        describe_detection(t, lost, o);
    else if (x->kind == KIND(REPAIR) && (x->verb == VERB(RESTART) || x->verb == VERB(RESUME)) &&
             (x->nodes & alone))
        outlook_say(o, STATE(BLOCKED), "%s cannot rejoin until the network heals.",
                    NAMES(t, x->nodes & alone));
    else if ((x->id == t->latest || x->delays) && gossip_wrongly_suspected(t))
        outlook_say(o, STATE(UNFOLDING), "Gossip continues, but %s.",
                    x->delays ? "a late or lost reply looks like a crash"
                              : "some membership lists are wrong");
    else if (gossip_believers(t, running, running, GOSSIP__RANK__SUSPECTED, GOSSIP__RANK__DEAD))
        outlook_say(o, settled, "Gossip continues among the nodes that are connected.");
    else
        outlook_say(o, settled, "Gossip continues, and no running node is suspected now.");
    append_isolation(t, o, alone & ~(o->state == STATE(BLOCKED) ? x->nodes : lost));
    node_set stopped = x->kind == KIND(REPAIR) ? t->members & ~running : 0;
    if (stopped)
        outlook_append(o, "%s %s still %s.", NAMES(t, stopped), agree(stopped, "is", "are"),
                       !(stopped & t->down)  ? "paused"
                       : stopped & t->paused ? "not running"
                                             : "down");
    if (detects && !lost && x->id == t->latest)
        append_reaction(t, x, o);
    if (x->kind == KIND(REPAIR))
        gossip_append_pending_update(t, x, o);
    if (x->delays && x->outages)
        return; /* Suspicions come and go faster than a list of them could be read. */
    /* Leave out the lost nodes if the steps or the headline already cover them. */
    node_set members = set_size(lost) == 1 || step_find(x, "known") ? running & ~lost : running;
    append_beliefs(t, o, members, GOSSIP__RANK__DEAD, &listed);
    append_beliefs(t, o, members, GOSSIP__RANK__SUSPECTED, &listed);
    if (listed > BELIEFS_LISTED)
        outlook_append(o, "Other nodes are also suspected or considered dead.");
}
