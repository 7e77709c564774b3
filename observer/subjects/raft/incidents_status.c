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

node_set raft_electable_nodes(const struct tracker *t)
{
    node_set electable = 0;
    FOR_NODES (node, t->members) {
        const struct raft_configuration *c = configuration_of(t->state, node);
        electable |= reaches_majority(t, node) ? node_bit(node) & (c->voters | c->outgoing) : 0;
    }
    return electable;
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
    FOR_NODES (node, ends & ~node_bit(r->leader))
        followers |= changed_link_ends(t, x, node_bit(node) | node_bit(r->leader)) & node_bit(node);
    FOR_NODES (node, followers) {
        timed_out |= r->servers[node].timed_out.ordinal > x->root.ordinal;
        settled &= incident_age(t, x) > r->servers[node].timeout_ns;
    }
    if (x->verb == VERB(PAUSE)) {
        outlook_explain_silence(
            t, x, o, CLAUSE("the leader does not need replies from %s", ANY_OF(t, x->nodes)));
    } else if (!ends) {
        if (stopped_ends)
            outlook_explain_silence(t, x, o,
                                    CLAUSE("%s %s not running", NAMES(t, stopped_ends),
                                           agree(stopped_ends, "is", "are")));
    } else if (!followers) {
        if (!(ends & ~(tracker_reachable(t, r->leader) & configured_nodes(r))))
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
    node_set deposed = apart & r->leading;
    /* With check_quorum, the followers ignore a candidate while they hear from the leader. */
    node_set rivals =
        tracker_setting(t, r->leader, "check_quorum") ? 0 : apart & raft_electable_nodes(t);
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

static void describe_outsiders(const struct tracker *t, const struct incident *x, struct outlook *o,
                               node_set voters)
{
    const struct raft_story *r = t->state;
    node_set outsiders = t->members & tracker_running(t) & ~configured_nodes(r);
    node_set removed = voters & ~t->all, wanted = (voters & t->all) | outsiders;
    WRITES(BLOCKED, outsiders,
           PHRASE("%s of the Raft group",
                  agree(outsiders, "it is not a member", "they are not members")),
           .tolerable = true);
    if (removed)
        outlook_append(o, "%s still %s until a membership change removes %s.", NAMES(t, removed),
                       agree(removed, "counts as a voter", "count as voters"),
                       agree(removed, "it", "them"));
    if (set_size(wanted) > RAFT_VOTERS_MAX) {
        outlook_append(o, "A Raft group in Orrery has at most %d voters.", RAFT_VOTERS_MAX);
    } else if ((outsiders || removed) && x->kind == KIND(CHANGE)) {
        struct phrase command = phrase_of("do n%u members", r->leader);
        FOR_NODES (node, wanted)
            command = phrase_of("%s n%u", command.text, node);
        outlook_append(o, "To change the membership, run \"%s\".", command.text);
        outlook_suggest(o, "Change the membership", command.text);
    }
}

static void describe_status_with_leader(const struct tracker *t, const struct incident *x,
                                        struct outlook *o)
{
    const struct raft_story *r = t->state;
    node_set present = tracker_reachable(t, r->leader), behind = 0, ahead = 0;
    node_set apart = configured_nodes(r) & tracker_running(t) & ~present;
    const struct raft_configuration *c = configuration_of(r, r->leader);
    uint32_t reached = set_size(present & c->voters), all = set_size(c->voters);
    bool same_leader = r->victory.ordinal < x->root.ordinal;
    FOR_NODES (node, present & configured_nodes(r) & ~node_bit(r->leader)) {
        behind |= r->servers[node].rejoins == x->id ? node_bit(node) : 0;
        ahead |= r->servers[node].term > r->term ? node_bit(node) : 0;
    }
    const char *noun = c->outgoing ? "new voter" : c->voters == t->all ? "node" : "voter";
    WRITES(WORKS, present & (c->voters | c->learners),
           PHRASE("the leader, n%u, has links to %s", r->leader,
                  reached == all ? PHRASE("every %s", noun)
                                 : PHRASE("a majority (%u of the %u %ss)", reached, all, noun)),
           .since_ns = r->victory.ns, .caveat = ahead ? "the next ones may fail" : NULL,
           .doubt = ahead ? PHRASE("it will step down when n%u replies with a higher term",
                                   set_next(ahead, 0))
                          : NULL);
    describe_cut_off_nodes(t, x, o, apart);
    describe_outsiders(t, x, o, c->voters);
    if (ahead) {
        o->state = STATE(UNFOLDING);
    } else if (behind) {
        o->state = outlook_works(o) ? STATE(UNFOLDING) : o->state;
        outlook_append(o, "%s %s up to date.", NAMES(t, behind),
                       agree(behind, "has not yet confirmed that its log is",
                             "have not yet confirmed that their logs are"));
    } else if (same_leader && !incident_has_reaction(x) && x->verb != VERB(KILL)) {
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
                             x->verb == VERB(RESTART) && set_size(x->nodes) == 1
                                 ? "it"
                                 : NAMES(t, x->nodes & apart));
    }
    if (x->verb == VERB(KILL))
        outlook_suggest(o, PHRASE("Kill n%u as well", r->leader), PHRASE("kill n%u", r->leader));
}

static void describe_lost_majority(const struct tracker *t, const struct incident *x,
                                   struct outlook *o)
{
    const struct raft_story *r = t->state;
    const struct raft_configuration *c = configuration_of(r, r->leader);
    uint32_t group = 0;
    FOR_NODES (node, c->voters) {
        uint32_t reached = set_size(tracker_reachable(t, node) & c->voters);
        group = reached > group ? reached : group;
    }
    WRITES(BLOCKED, t->members & tracker_running(t),
           c->outgoing || 2 * group > set_size(c->voters)
               ? "joint consensus needs a majority of both the old and the new voters"
               : CLAUSE("they need %u of the %u voters, and the largest connected group has %s",
                        set_size(c->voters) / 2 + 1, set_size(c->voters),
                        group ? PHRASE("only %u", group) : "none"));
    bool reconfigured = r->reconfiguration > x->id || c->outgoing;
    if (!x->has_result && !reconfigured && (x->blocked_before || x->id == r->election))
        outlook_set_headline(o, "%s, %s", x->outlook.headline,
                             !x->blocked_before        ? "which left no majority"
                             : x->kind == KIND(REPAIR) ? "but there was still no majority"
                                                       : "and there was still no majority");
}

void raft_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct raft_story *r = t->state;
    if (leader_has_quorum(t)) {
        describe_status_with_leader(t, x, o);
        return;
    }
    node_set electable = raft_electable_nodes(t);
    bool campaigning = false;
    FOR_NODES (node, electable)
        campaigning |= r->servers[node].campaign || !r->leader;
    if (electable)
        WRITES(WAITING, t->members & tracker_running(t),
               campaigning ? "a candidate collects a majority of the votes"
                           : "a node's election timeout runs out and that node wins an election");
    else
        describe_lost_majority(t, x, o);
    if (electable && 2 * set_size(electable) <= set_size(r->committed.voters))
        outlook_append(o,
                       "Of the voters, only %s can reach a majority, and a winner also needs an "
                       "up-to-date log.",
                       NAMES(t, electable));
    if (electable && x->delays)
        outlook_append(
            o, "If the votes take longer than its election timeout, a candidate starts over.");
    if (x->id == r->election && x->kind == KIND(FAULT) && !campaigning &&
        !tracker_setting(t, r->leader, "trust_resets"))
        outlook_explain_silence(t, x, o, "Raft relies on timeouts to detect failures");
    if (set_has(r->leading & tracker_running(t), r->leader))
        outlook_append(o, "n%u still acts as the leader, but cannot reach a majority.", r->leader);
}
