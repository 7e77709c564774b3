/* Says whether a Raft cluster can commit writes, and why an action has caused no reaction. */
#include "subjects/raft/incidents.h"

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

static bool is_degraded(const struct tracker *t, const struct tracked_link *link)
{
    const struct incident *fault = incident_get(t, link->degraded.fault);
    return link->degraded.active && (fault ? !fault->hidden : link->visible.active);
}

node_set raft_degraded_peers(const struct tracker *t, uint32_t node)
{
    node_set peers = 0;
    FOR_NODES (peer, t->members)
        if (is_degraded(t, &t->links[peer][node]) || is_degraded(t, &t->links[node][peer]))
            peers |= node_bit(peer);
    return peers;
}

/* A sandbox changes the election timeouts, which puts the status in doubt. A heartbeat that arrives
 * well within the timeout settles that doubt, although it is no evidence about writes. */
void raft_record_timely_heartbeat(struct tracker *t, uint32_t sender)
{
    const struct raft_story *r = t->state;
    const struct raft_server_story *server = &r->servers[t->now.node];
    if (t->in_lab_sandbox && sender == r->leader && sender == server->heartbeat_from &&
        tracker_since(t, server->heartbeat.ns) < server->timeout_ns / 2)
        evidence_record(t, OP(REQUEST), t->now.node, t->now.ns, true);
}

void raft_explain_split_vote(const struct tracker *t, struct incident_step *refusals)
{
    uint32_t candidate = set_next(refusals->about, 0), voter = refusals->first.node;
    uint64_t min_ms = tracker_setting(t, voter, "election_ms_min"),
             max_ms = tracker_setting(t, voter, "election_ms_max");
    if (!t->in_task && max_ms > min_ms &&
        MILLISECONDS(max_ms - min_ms) < t->links[candidate][voter].delay_ns)
        step_append(refusals,
                    "A split vote is likely, because the timeouts differ by less than the network "
                    "delay.");
}

/* Explains why no node has reacted to an action that left the leader in charge. */
static void explain_lack_of_reaction(const struct tracker *t, const struct incident *x,
                                     struct outlook *o)
{
    const struct raft_story *r = t->state;
    node_set running = t->members & tracker_running(t);
    node_set ends = changed_link_ends(t, x, running),
             stopped_ends = changed_link_ends(t, x, t->members) & ~running;
    bool timed_out = false, settled = true;
    node_set followers = 0; /* Those whose link to the leader changed. */
    FOR_NODES (node, ends)
        followers |= changed_link_ends(t, x, node_bit(node) | node_bit(r->leader)) & node_bit(node);
    FOR_NODES (node, followers) {
        timed_out |= r->servers[node].timed_out.ordinal > x->root.ordinal;
        settled &= incident_age(t, x) > r->servers[node].timeout_ns;
    }
    if (x->verb == VERB(KILL) || x->verb == VERB(PAUSE)) {
        outlook_explain_silence(
            t, x, o, CLAUSE("the leader does not need replies from %s", NAMES(t, x->nodes)));
    } else if (!ends) {
        if (stopped_ends)
            outlook_explain_silence(t, x, o,
                                    CLAUSE("%s %s not running", NAMES(t, stopped_ends),
                                           agree(stopped_ends, "is", "are")));
    } else if (!set_has(ends, r->leader)) {
        if (!(ends & ~tracker_reachable(t, r->leader)))
            outlook_explain_silence(t, x, o,
                                    "followers contact each other only during an election");
    } else if (x->kind == KIND(FAULT) && !timed_out && outlook_works(o)) {
        outlook_explain_silence(t, x, o,
                                CLAUSE("%s %s not timed out%s", NAMES(t, followers),
                                       agree(followers, "has", "have"), settled ? "" : " yet"));
        o->state = settled ? o->state : STATE(UNFOLDING);
    }
}

#define WRITES(verdict, nodes, ...)                                                                \
    CLAIM(t, x, o, OP(WRITE), VERDICT(verdict), nodes, __VA_ARGS__, .verb = "commit")

static void describe_cut_off_nodes(const struct tracker *t, const struct incident *x,
                                   struct outlook *o, node_set apart)
{
    const struct raft_story *r = t->state;
    const struct tracked_node *leader = &t->nodes[r->leader];
    node_set deposed = apart & r->leading, rivals = 0;
    /* With check_quorum, the followers ignore a candidate while they hear from the leader. */
    FOR_NODES (node, tracker_setting(t, r->leader, "check_quorum") ? 0 : apart)
        rivals |= count_reachable_voters(t, node) >= majority_size(t) ? node_bit(node) : 0;
    WRITES(BLOCKED, apart & ~rivals,
           PHRASE("%s cut off from the leader", agree(apart & ~rivals, "it is", "they are")),
           .tolerable = true);
    WRITES(WAITING, rivals, "a reachable node wins an election");
    if (apart & (leader->cut_from ^ leader->cut_to))
        outlook_append(o, "TCP needs both directions of a link.");
    if (deposed)
        outlook_append(o, "%s still %s as a leader.", NAMES(t, deposed),
                       agree(deposed, "acts", "act"));
}

static void describe_status_with_leader(const struct tracker *t, const struct incident *x,
                                        struct outlook *o)
{
    const struct raft_story *r = t->state;
    node_set present = tracker_reachable(t, r->leader), behind = 0, ahead = 0;
    node_set apart = configured_nodes(t) & tracker_running(t) & ~present;
    uint32_t reached = count_reachable_voters(t, r->leader), all = set_size(voting_members(t));
    bool same_leader = r->victory < x->root.ordinal;
    FOR_NODES (node, present & voting_members(t)) {
        behind |= r->servers[node].rejoins == x->id ? node_bit(node) : 0;
        ahead |= r->servers[node].term > r->term ? node_bit(node) : 0;
    }
    /* Over a degraded link, the leader may not learn of a higher term for a long time. */
    if (ahead & ~raft_degraded_peers(t, r->leader)) {
        WRITES(WAITING, t->members & tracker_running(t), "the next election is over");
        outlook_append(o,
                       "%s %s a higher term, so the leader, n%u, will step down when a reply "
                       "carries that term.",
                       NAMES(t, ahead), agree(ahead, "has", "have"), r->leader);
        return;
    }
    const char *noun = voting_members(t) == t->members ? "node" : "voter";
    WRITES(WORKS, present & configured_nodes(t),
           PHRASE("the leader, n%u, has links to %s", r->leader,
                  reached == all ? PHRASE("every %s", noun)
                                 : PHRASE("a majority (%u of the %u %ss)", reached, all, noun)),
           .since_ns = r->victory_ns, .caveat = ahead ? "the next ones may fail" : NULL,
           .doubt = ahead ? CLAUSE("%s may force an election with a higher term", NAMES(t, ahead))
                          : NULL);
    describe_cut_off_nodes(t, x, o, apart);
    raft_describe_outsiders(t, x, o);
    if (behind) {
        o->state = outlook_works(o) ? STATE(UNFOLDING) : o->state;
        outlook_append(o, "%s %s not caught up yet.", NAMES(t, behind),
                       agree(behind, "has", "have"));
    } else if (same_leader && !incident_has_reaction(x)) {
        explain_lack_of_reaction(t, x, o);
    } else if (same_leader && (x->verb == VERB(KILL) || x->verb == VERB(PAUSE))) {
        outlook_append(o, "No election is needed.");
    }
    if (x->loses_packets && x->delays)
        outlook_append(o, "TCP retransmits the lost packets, which delays the messages.");
    if (!x->has_result && x->kind == KIND(FAULT) && same_leader && outlook_works(o))
        outlook_set_headline(o, "%sn%u remained the leader",
                             x->verb == VERB(LINK) ? "" : PHRASE("%s, but ", x->outlook.headline),
                             r->leader);
    if (!x->has_result && x->kind == KIND(REPAIR) && outlook_works(o) && (x->nodes & apart)) {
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
    WRITES(WAITING, t->members & tracker_running(t),
           campaigning || step_find(x, "timeout")
               ? PHRASE("a candidate collects %s", COUNT(majority_size(t), "vote", "votes"))
               : "a node's election timeout runs out and it wins an election");
    if (set_size(electable) < majority_size(t))
        outlook_append(o,
                       "Only %s can reach a majority, and a winner also needs an up-to-date log.",
                       NAMES(t, electable));
    if (x->delays)
        outlook_append(o, "If the votes take longer than its election timeout, a candidate starts "
                          "over in a higher term.");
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
        WRITES(BLOCKED, t->members & tracker_running(t),
               r->outgoing
                   ? "joint consensus needs a majority of both the old and the new voters"
                   : CLAUSE("they need %u of the %u voters, and the largest connected group has %s",
                            majority_size(t), set_size(voting_members(t)),
                            group ? PHRASE("only %u", group) : "none"));
        if (!x->has_result && r->reconfiguration < x->id)
            outlook_set_headline(o, "%s, %s", x->outlook.headline,
                                 x->id == r->election      ? "which left no majority"
                                 : x->kind == KIND(REPAIR) ? "but there was still no majority"
                                                           : "and there was still no majority");
    }
    if (x->id == r->election && x->kind == KIND(FAULT))
        outlook_explain_silence(t, x, o, "Raft relies on timeouts to detect failures");
    if (set_has(r->leading & tracker_running(t), r->leader))
        outlook_append(o, "n%u still acts as the leader, but cannot reach a majority.", r->leader);
}
