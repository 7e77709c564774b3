/* Says whether a Raft cluster can commit writes, and why an action has caused no reaction. */
#include "subjects/raft/incidents.h"

static bool has_reaction(const struct incident *x)
{
    static const char *const keys[] = {"timeout", "minority", "stepped down", "elected",
                                       "caught up"};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        if (step_find(x, keys[i]))
            return true;
    return false;
}

/* Returns the ends of the links between `nodes` that a fault or repair has changed. */
static node_set changed_link_ends(const struct tracker *t, const struct incident *x, node_set nodes)
{
    node_set ends = 0;
    FOR_NODES (from, nodes)
        FOR_NODES (to, nodes)
            if (link_changed_by(&t->links[from][to], x))
                ends |= node_bit(from) | node_bit(to);
    return ends;
}

/* Explains why no node has reacted to an action that left the leader in charge. */
static void explain_lack_of_reaction(const struct tracker *t, const struct incident *x,
                                     struct outlook *o)
{
    const struct raft_story *r = t->state;
    node_set running = t->members & tracker_running(t);
    node_set ends = changed_link_ends(t, x, running),
             stopped_ends = changed_link_ends(t, x, t->members) & ~running;
    struct phrase nobody =
        phrase_of("No node has %s the %s", x->n_steps == 1 ? "noticed" : "reacted to",
                  x->kind == KIND(FAULT) ? "fault" : "repair");
    bool timed_out = false, settled = true;
    node_set followers = 0; /* Those whose link to the leader changed. */
    FOR_NODES (node, ends)
        followers |= changed_link_ends(t, x, node_bit(node) | node_bit(r->leader)) & node_bit(node);
    FOR_NODES (node, followers) {
        timed_out |= r->servers[node].timed_out.ordinal > x->root.ordinal;
        settled &= incident_age(t, x) > r->servers[node].timeout_ns;
    }
    if (x->verb == VERB(KILL) || x->verb == VERB(PAUSE)) {
        if (step_find(x, "closed") || step_find(x, "timed out"))
            outlook_append(o, "No election is needed, so the leader just keeps trying to reach %s.",
                           NAMES(t, x->nodes));
        else
            outlook_append(o, "%s, because the leader does not need replies from %s.", nobody.text,
                           NAMES(t, x->nodes));
    } else if (!ends) {
        if (stopped_ends)
            outlook_append(o, "%s, because %s %s not running.", nobody.text, NAMES(t, stopped_ends),
                           agree(stopped_ends, "is", "are"));
    } else if (!set_has(ends, r->leader)) {
        if (timed_out || (ends & ~tracker_reachable(t, r->leader)))
            outlook_append(o, "The leader noticed nothing, because its links to the running nodes "
                              "did not change.");
        else
            outlook_append(o, "%s, because followers contact each other only during an election.",
                           nobody.text);
    } else if (x->kind == KIND(REPAIR)) {
        outlook_append(o, "The repair has not caused an election.");
    } else if (!timed_out) {
        outlook_append(o, "%s%s, because %s %s not timed out.", nobody.text, settled ? "" : " yet",
                       NAMES(t, followers), agree(followers, "has", "have"));
        o->state = settled ? o->state : STATE(UNFOLDING);
    }
}

static void describe_status_with_leader(const struct tracker *t, const struct incident *x,
                                        struct outlook *o)
{
    const struct raft_story *r = t->state;
    node_set present = tracker_reachable(t, r->leader), behind = 0, ahead = 0;
    node_set deposed = r->leading & tracker_running(t) & ~node_bit(r->leader);
    node_set apart = t->members & tracker_running(t) & ~present & ~deposed;
    const struct tracked_node *leader = &t->nodes[r->leader];
    uint32_t reached = count_reachable_voters(t, r->leader), all = set_size(voting_members(t));
    bool same_leader = r->victory < x->root.ordinal;
    FOR_NODES (node, present & voting_members(t)) {
        behind |= r->servers[node].rejoins == x->id ? node_bit(node) : 0;
        ahead |= r->servers[node].term > r->term ? node_bit(node) : 0;
    }
    if (ahead) {
        outlook_say(o, STATE(UNFOLDING),
                    "n%u is still the leader, but %s %s a higher term. n%u will step down when a "
                    "reply carries that term.",
                    r->leader, NAMES(t, ahead), agree(ahead, "has", "have"), r->leader);
        return;
    }
    outlook_say(o, behind ? STATE(UNFOLDING) : state_when_working(x),
                "The leader, n%u, can commit writes because %s.", r->leader,
                reached == all ? "it reaches every node"
                               : PHRASE("%u of the %u nodes are a majority", reached, all));
    if (behind)
        outlook_append(o, "%s %s not caught up yet.", NAMES(t, behind),
                       agree(behind, "has", "have"));
    if (apart)
        outlook_append(
            o, "%s %s cut off from the leader%s.", NAMES(t, apart), agree(apart, "is", "are"),
            apart & ~(leader->cut_from ^ leader->cut_to) ? ""
                                                         : ", because TCP needs both directions");
    if (deposed)
        outlook_append(o, "%s still %s as a leader, but cannot commit anything.", NAMES(t, deposed),
                       agree(deposed, "acts", "act"));
    if (same_leader && !behind && !has_reaction(x))
        explain_lack_of_reaction(t, x, o);
    if (x->loses_packets)
        outlook_append(o, "TCP retransmits the lost packets, which delays the messages.");
    if (!x->has_result && x->kind == KIND(FAULT) && same_leader && o->state != STATE(UNFOLDING))
        outlook_set_headline(o, "%sn%u remained the leader",
                             x->verb == VERB(LINK) ? "" : PHRASE("%s, but ", x->outlook.headline),
                             r->leader);
    if (!x->has_result && x->kind == KIND(REPAIR) && !behind && (x->nodes & apart)) {
        o->state = STATE(DONE);
        outlook_set_headline(o, "%s, but %s could not reach the leader", x->outlook.headline,
                             (x->verb == VERB(RESTART) || x->verb == VERB(RESUME)) &&
                                     set_size(x->nodes) == 1
                                 ? "it"
                                 : NAMES(t, x->nodes & apart));
    }
    if (x->verb == VERB(KILL))
        outlook_suggest(o, PHRASE("Kill n%u as well", r->leader), PHRASE("kill n%u", r->leader));
}

static void describe_pending_election(const struct tracker *t, const struct incident *x,
                                      struct outlook *o)
{
    const struct raft_story *r = t->state;
    node_set electable = 0;
    bool campaigning = false;
    FOR_NODES (node, voting_members(t))
        if (count_reachable_voters(t, node) >= majority_size(t)) {
            electable |= node_bit(node);
            campaigning |= r->servers[node].term > r->term;
        }
    outlook_say(o, STATE(UNFOLDING), "Writes must wait until %s.",
                campaigning || step_find(x, "timeout")
                    ? PHRASE("a candidate collects %s", COUNT(majority_size(t), "vote", "votes"))
                    : "a node's election timeout runs out and it wins an election");
    if (set_size(electable) < majority_size(t))
        outlook_append(o,
                       "Only %s can reach a majority, and a winner also needs an up-to-date log.",
                       NAMES(t, electable));
    if (x->delays)
        outlook_append(o, "A candidate fails if its votes take longer than its election timeout.");
}

void raft_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct raft_story *r = t->state;
    uint32_t group = max_reachable_voters(t);
    if (leader_has_quorum(t)) {
        describe_status_with_leader(t, x, o);
        return;
    }
    if (group >= majority_size(t)) {
        describe_pending_election(t, x, o);
    } else {
        outlook_say(o, STATE(BLOCKED),
                    "No write can commit until %u of the %u nodes are running and connected. The "
                    "largest group has only %u.",
                    majority_size(t), set_size(voting_members(t)), group);
        if (!x->has_result)
            outlook_set_headline(o, "%s, %s", x->outlook.headline,
                                 x->id == r->election      ? "which left no majority"
                                 : x->kind == KIND(REPAIR) ? "but there was still no majority"
                                                           : "and there was still no majority");
    }
    if (x->id == r->election && x->kind == KIND(FAULT) && !has_reaction(x))
        outlook_append(o, "No node has reacted to the fault yet, because Raft relies on timeouts "
                          "to detect failures.");
    else if (x->id == t->latest && x->n_steps == 1 && group >= majority_size(t))
        outlook_append(o, "No node has reacted to this change yet.");
    if (set_has(r->leading & tracker_running(t), r->leader))
        outlook_append(o, "n%u still acts as the leader, but cannot reach a majority.", r->leader);
}
