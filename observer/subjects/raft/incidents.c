/* Explains Raft elections to the user, including timeouts, votes, competing candidates, and the
 * lack of a majority. */
#include "subjects/raft/incidents.h"
#include "subjects/raft/raft.h"

#include <string.h>

enum { TIMER_LATENESS_MS = 50 }; /* A real timer may fire this long after it is due. */

/* Adds an arrow for a RequestVote or Vote message to the incident. */
static void draw_vote_message(struct tracker *t, struct incident *x, uint64_t event,
                              const Raft__Message *m, const char *step, bool faint)
{
    if (m->kind_case == RAFT__MESSAGE__KIND_REQUEST_VOTE)
        ARROW(t, x, event, .step = step, .label = m->request_vote->pre ? "PreVote" : "RequestVote",
              .emphasis = faint ? EMPHASIS(FAINT) : EMPHASIS(NORMAL));
    else if (m->kind_case == RAFT__MESSAGE__KIND_VOTE)
        ARROW(t, x, event, .step = faint ? step : "elected",
              .label = m->vote->granted ? "yes" : "no",
              .emphasis = faint              ? EMPHASIS(FAINT)
                          : m->vote->granted ? EMPHASIS(POSITIVE)
                                             : EMPHASIS(NEGATIVE));
}

/* Returns whether a vote answers a campaign before the one for `term`. */
static bool is_outdated_vote(const Raft__Vote *vote, uint64_t term)
{
    if (vote->refusal == RAFT__REFUSAL__STALE_TERM)
        return vote->term <= term;
    return !vote->pre && vote->refusal != RAFT__REFUSAL__LEADER_KNOWN && vote->term < term;
}

static void draw_campaign(struct tracker *t, struct incident *x, uint32_t candidate,
                          const char *step, bool faint)
{
    const struct raft_story *r = t->state;
    struct past_send s =
        past_sends_begin(t, r->servers[candidate].timed_out.ns, &raft__message__descriptor);
    while (past_sends_next(t, &s)) {
        const Raft__Message *m = s.message;
        if (m->kind_case == RAFT__MESSAGE__KIND_VOTE
                ? set_has(s.to, candidate) && !is_outdated_vote(m->vote, r->servers[candidate].term)
                : s.event.node == candidate)
            draw_vote_message(t, x, s.event.ordinal, m, step, faint);
    }
}

static void record_election_timeout(struct tracker *t, const void *trace)
{
    ((struct raft_story *)t->state)->servers[t->now.node].timeout_ns =
        ((const Raft__Timer *)trace)->timeout_ns;
}

/* Draws each follower's election timeout, starting at its last message from the leader. */
static void draw_timeouts(struct tracker *t, struct incident *x, uint32_t leader, uint64_t since_ns)
{
    const struct raft_story *r = t->state;
    FOR_NODES (node, x->id == r->election && leader ? tracker_reachable(t, t->now.node)
                                                    : node_bit(t->now.node)) {
        struct event_ref heard = r->servers[node].heartbeat_from == leader
                                     ? r->servers[node].heartbeat
                                     : (struct event_ref){0};
        uint64_t timeout_ns = r->servers[node].timeout_ns;
        bool own = node == t->now.node;
        if (!own &&
            (node == leader || heard.ns + timeout_ns + MILLISECONDS(TIMER_LATENESS_MS) < t->now.ns))
            continue;
        band_set(x, node, BAND(WAITING), own ? since_ns : heard.ns, t->now.ns,
                 PHRASE("timeout %s", DURATION(timeout_ns)))
            ->faint = !own;
        ARROW(t, x, heard.ordinal, .label = "last heartbeat");
    }
}

static struct incident *find_or_open_timeout_incident(struct tracker *t, uint64_t since_ns)
{
    struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    struct incident *x = NULL;
    if (count_reachable_voters(t, node) < majority_size(t))
        x = incident_get(t, r->servers[node].stranded_by);
    x = x ? x : incident_get(t, r->election);
    x = x ? x : incident_get(t, r->servers[node].rejoins);
    x = x ? x : cause_of_silence(t, r->leader, node, since_ns);
    /* A connection also stalls if only the direction toward the leader is cut. */
    x = x ? x : cause_of_no_reply(t, node, node_bit(r->leader), since_ns);
    x = x ? x : incident_get(t, r->servers[node].campaign);
    x = x ? x
          : newer_incident(cause_of_setting(t, r->leader, "heartbeat_ms"),
                           newer_incident(cause_of_setting(t, node, "election_ms_min"),
                                          cause_of_setting(t, node, "election_ms_max")));
    if (x)
        return x;
    x = incident_open(t, KIND(PROTOCOL), r->leader ? "Election" : "Start");
    x->background = !r->leader;
    r->election = leader_has_quorum(t) ? 0 : x->id;
    outlook_set_headline(&x->outlook, "n%u's election timeout ran out", node);
    return x;
}

/* Returns whether another node that the incident step `s` mentions has since become the leader. If
 * `stranded` is set, a node that can reach a majority again also counts. */
static bool has_recovered_node(const struct tracker *t, const struct incident_step *s,
                               bool stranded)
{
    const struct raft_story *r = t->state;
    FOR_NODES (node, s ? s->nodes & ~node_bit(t->now.node) : 0)
        if (set_has(r->leading, node) ||
            (stranded && count_reachable_voters(t, node) >= majority_size(t)))
            return true;
    return false;
}

/* Adds another failed election to the incident. A new step is started if a node in the existing
 * step has recovered, because that step's text would otherwise become false. */
static void describe_repeated_timeout(struct tracker *t, struct incident *x, bool stranded)
{
    const char *key = step_find(x, "stranded later") ? "stranded later" : "stranded";
    struct incident_step *s = has_recovered_node(t, step_find(x, key), stranded)
                                  ? step_replace(x, "stranded later", t->now)
                                  : step_add_event(x, key, t->now);
    s->minor = true;
    step_say(s, "%s%s campaigned, could not collect a majority, and %s.",
             step_find(x, "stranded later") ? "Later, " : "", NAMES(t, s->nodes),
             s->count > set_size(s->nodes) ? "kept starting new elections" : "tried again");
}

static void describe_first_timeout(struct tracker *t, struct incident *x,
                                   const Raft__ElectionTimeout *m)
{
    const struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    uint64_t since_ns = tracker_ago(t, m->waited_ns);
    struct incident_step *s = step_add_reaction(x, "timeout", t->now);
    bool first = x->id == r->election;
    FOR_NODES (other, t->members)
        first &= r->servers[other].timed_out.ordinal < x->root.ordinal;
    if (t->nodes[node].paused.to_ns > since_ns + m->timeout_ns)
        step_say(s, "n%u found that its election timeout had run out during the pause.", node);
    else if (m->leader)
        step_say(s, "n%u got no heartbeat from n%u for %s, so its election timeout ran out%s.",
                 node, m->leader, DURATION(m->waited_ns), first ? " first" : "");
    else if (r->leader)
        step_say(s, "n%u still had no leader when its election timeout ran out.", node);
    else
        step_say(s, "n%u's election timeout ran out%s.", node, first ? " first" : "");
    draw_timeouts(t, x, node_bit(m->leader) ? m->leader : 0, since_ns);
}

/* Ends the incident of an election that the user started, once its candidate has given up on it. */
static void fail_requested_campaign(struct tracker *t, struct incident *x)
{
    if (!x || x->verb != VERB(DO) || x->outlook.state != STATE(UNFOLDING))
        return;
    step_say(step_replace(x, "gave up", t->now),
             "n%u timed out before it had collected a majority.", t->now.node);
    incident_result(x, STATE(FAILED), "n%u did not win the election", t->now.node);
}

static void describe_outsider(struct tracker *t, struct incident *x)
{
    struct incident_step *s = x ? step_add_reaction(x, "outsider", t->now) : NULL;
    if (s)
        step_say(s,
                 "%s timed out and campaigned, because the leader sends heartbeats only to the "
                 "members of its group.",
                 NAMES(t, s->nodes));
}

/* A vote for a rival is worth a sentence only once the election has failed. The step's `total`
 * counts the voters that were candidates themselves. */
static void describe_split_vote(struct tracker *t, struct incident *x)
{
    struct incident_step *s = step_find_for_update(x, "split");
    if (!s)
        return;
    FOR_NODES (rival, !*s->sentence && s->total == s->count ? s->nodes : 0)
        if (x->n_arrows < INCIDENT_ARROWS_MAX / 2)
            draw_campaign(t, x, rival, "split", true);
    if (s->total == s->count)
        step_say(s, "%s refused the request from %s, having already timed out and voted for %s.",
                 NAMES(t, s->nodes), NAMES(t, s->about), agree(s->nodes, "itself", "themselves"));
    else
        step_say(s, "%s refused to vote for %s, because %s had already voted in that term.",
                 NAMES(t, s->nodes), NAMES(t, s->about), agree(s->nodes, "it", "they"));
    raft_explain_split_vote(t, s);
}

static void on_timeout(struct tracker *t, const void *trace)
{
    const Raft__ElectionTimeout *m = trace;
    struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    struct raft_server_story *server = &r->servers[node];
    if (!set_has(voting_members(t) | r->outgoing, node) && leader_has_quorum(t)) {
        describe_outsider(t,
                          incident_get(t, server->rejoins ? server->rejoins : r->reconfiguration));
        return;
    }
    struct incident *x = find_or_open_timeout_incident(t, tracker_ago(t, m->waited_ns));
    const struct incident_step *first = step_find(x, "timeout");
    bool repeats = server->campaign == x->id;
    bool stranded = count_reachable_voters(t, node) < majority_size(t);
    if (!repeats)
        fail_requested_campaign(t, incident_get(t, server->campaign));
    server->drawn = !step_find(x, "timeout") && !step_find(x, "elected") &&
                    !(stranded && x->id == r->election && r->had_majority);
    if (server->drawn) {
        describe_first_timeout(t, x, m);
    } else if (!repeats && stranded && !step_find(x, "timeout") && !step_find(x, "elected")) {
        struct incident_step *s = step_add_reaction(x, "minority", t->now);
        s->minor = true;
        step_say(s, "%s timed out and campaigned, but could not reach a majority.",
                 NAMES(t, s->nodes));
    } else if (repeats && (stranded || x->id != r->election)) {
        describe_repeated_timeout(t, x, stranded);
    } else if (repeats && !step_find(x, "elected")) {
        struct incident_step *s = step_add_event(x, "retry", t->now);
        step_say(s, "%s did not collect a majority in time, and %s.", NAMES(t, s->nodes),
                 s->count > set_size(s->nodes) ? "kept trying" : "tried again");
        describe_split_vote(t, x);
    } else if (!step_find(x, "elected") && (x->id != r->election || !r->had_majority) &&
               !(first && set_has(first->nodes, node))) {
        struct incident_step *s = step_add_event(x, "others", t->now);
        s->minor = true;
        step_say(s, "%s timed out and campaigned too.", NAMES(t, s->nodes));
    }
    server->campaign = x->id;
    server->timed_out = t->now;
}

static void on_candidacy(struct tracker *t, const void *trace)
{
    const Raft__Candidacy *m = trace;
    struct raft_story *r = t->state;
    struct raft_server_story *server = &r->servers[t->now.node];
    struct incident *x = current_request_incident(t);
    if (m->transfer && !x)
        x = incident_open(t, KIND(PROTOCOL), "Leadership transfer");
    if (x && (m->transfer || x->verb == VERB(DO)) && !x->asks && !step_find(x, "timeout")) {
        *server = (struct raft_server_story){.timeout_ns = server->timeout_ns,
                                             .timed_out = t->now,
                                             .campaign = x->id,
                                             .drawn = true};
        step_say(step_add_reaction(x, "timeout", t->now),
                 "n%u campaigned without waiting for a timeout.", t->now.node);
        incident_result(x, STATE(UNFOLDING), "n%u started an election", t->now.node);
    }
    server->term = m->pre ? 0 : m->term;
    x = incident_get(t, server->campaign);
    struct incident_step *s = x && server->drawn ? step_find_for_update(x, "timeout") : NULL;
    if (s && m->pre && s->total++ == 0)
        step_append(s, "It started a pre-vote.");
    else if (s && !m->pre)
        step_append(s, "%s asked for votes in term %" PRIu64 ".",
                    s->total ? "Once that had succeeded, it" : "It", m->term);
    s = x && !m->pre && !m->transfer ? step_find_for_update(x, "stranded") : NULL;
    if (s && s->nodes == node_bit(t->now.node) && s->last_ns == t->now.ns)
        step_append(s, "Its term rose to %" PRIu64 ".", m->term);
}

static void describe_denied_vote(struct tracker *t, const void *trace)
{
    const Raft__Ballot *m = trace;
    struct raft_story *r = t->state;
    const struct raft_server_story *candidate =
        &r->servers[node_bit(m->candidate) ? m->candidate : 0];
    struct incident *x = incident_get(t, candidate->campaign);
    bool behind = m->refusal == RAFT__REFUSAL__LOG_BEHIND,
         loyal = m->refusal == RAFT__REFUSAL__LEADER_KNOWN;
    r->servers[t->now.node].ballot_term = m->term;
    /* The election restriction decides who wins, so it matters in any campaign. */
    bool decisive = behind && r->election;
    x = decisive ? incident_get(t, r->election) : x;
    if (!x || !(candidate->drawn || decisive) || m->term < candidate->term || m->granted ||
        m->refusal == RAFT__REFUSAL__STALE_TERM)
        return;
    const char *key = behind ? "behind" : loyal ? "loyal" : "split";
    if (step_find(x, key) && step_find(x, key)->about != node_bit(m->candidate))
        return;
    struct incident_step *s = step_add_event(x, key, t->now);
    const struct incident_step *victory = step_find(x, "elected");
    s->minor = !decisive || (victory && victory->first.ordinal < s->first.ordinal);
    s->about = node_bit(m->candidate);
    s->total += r->servers[t->now.node].term == m->term;
    if (behind || loyal)
        step_say(s, "%s refused to vote for n%u, because %s.", NAMES(t, s->nodes), m->candidate,
                 behind ? PHRASE("n%u's log was out of date", m->candidate)
                        : PHRASE("%s believed that there was still a leader",
                                 agree(s->nodes, "it", "they")));
}

static void describe_competing_candidates(struct tracker *t, struct incident *x, uint64_t term)
{
    struct raft_story *r = t->state;
    const struct incident_step *first = step_find(x, "timeout");
    uint32_t winner = t->now.node;
    bool won_at_once = first && first->first.ordinal == r->servers[winner].timed_out.ordinal;
    for (size_t i = 0; !won_at_once && i < x->n_arrows; i++)
        if (x->arrows[i].step && strcmp(x->arrows[i].step, "stepped down") != 0) {
            x->arrows[i].step = "timeout";
            x->arrows[i].emphasis = EMPHASIS(FAINT);
        }
    struct incident_step *retry = step_find_for_update(x, "retry");
    if (won_at_once && retry) {
        retry->minor = true;
        step_say(retry, "%s also campaigned, but timed out without a majority.",
                 NAMES(t, retry->nodes));
    }
    if (!won_at_once && r->servers[winner].timed_out.ordinal > x->root.ordinal) {
        /* A rival's retry says nothing about the term that the winner has won. */
        bool retried = retry && term > r->term + 1;
        struct incident_step *others = step_find_for_update(x, "others");
        if (others && others->first.ordinal == r->servers[winner].timed_out.ordinal)
            others->sentence[0] = 0;
        step_say(step_replace(x, "retry", r->servers[winner].timed_out),
                 "%sn%u timed out%s and asked for votes in term %" PRIu64 ".",
                 term > r->term + 2 && r->leader
                     ? PHRASE("Terms %" PRIu64 " to %" PRIu64 " had no winner. Then ", r->term + 1,
                              term - 1)
                 : retried ? "No candidate collected a majority in time. Then "
                           : "",
                 winner,
                 retried || !first             ? ""
                 : first->first.node == winner ? " again"
                                               : " too",
                 term);
    }
    bool began_earlier = r->servers[winner].timed_out.ordinal < x->root.ordinal;
    if (began_earlier && first && first->first.node != winner)
        step_say(step_find_for_update(x, "timeout"),
                 "n%u started an election, but n%u was already campaigning.", first->first.node,
                 winner);
    draw_campaign(t, x, winner,
                  won_at_once     ? "timeout"
                  : began_earlier ? "elected"
                                  : "retry",
                  false);
    FOR_NODES (node, tracker_reachable(t, winner) & ~node_bit(winner)) {
        const struct raft_server_story *rival = &r->servers[node];
        if (rival->term != term || rival->drawn || rival->timed_out.ordinal < x->root.ordinal)
            continue;
        const struct incident_step *others = step_find(x, "others");
        if (others && set_has(others->nodes, node))
            step_remove(x, "others"); /* It would describe the same campaign again. */
        struct incident_step *s = step_add_event(x, "rival", rival->timed_out);
        s->minor = true;
        step_say(s, "%s also campaigned in term %" PRIu64 ", but n%u collected the votes first.",
                 NAMES(t, s->nodes), term, winner);
        if (x->n_arrows < INCIDENT_ARROWS_MAX / 2)
            draw_campaign(t, x, node, "rival", true);
    }
}

static void describe_victory(struct tracker *t, struct incident *x, const Raft__Elected *m)
{
    struct raft_story *r = t->state;
    uint32_t winner = t->now.node;
    node_set granted = set_of(m->granted, m->n_granted), others = granted & ~node_bit(winner);
    struct phrase took = phrase_duration(incident_age(t, x));
    /* Keep the nodes that caught up with the previous leader apart from the new leader's followers.
     */
    struct incident_step *earlier = step_find_for_update(x, "caught up");
    if (earlier) {
        earlier->key = "caught up earlier";
        earlier->minor = true;
    }
    describe_competing_candidates(t, x, m->term);
    struct incident_step *s = step_add_reaction(x, "elected", t->now);
    s->major = true;
    if (others && r->servers[winner].timed_out.ordinal < x->root.ordinal)
        step_say(s, "%s voted for n%u, whose campaign for term %" PRIu64 " had begun earlier.",
                 NAMES(t, others), winner, m->term);
    else if (others)
        step_say(s, "%s voted for n%u%s.", NAMES(t, others), winner,
                 r->leader && m->term > r->term + 1 ? PHRASE(" in term %" PRIu64, m->term) : "");
    step_append(s, "%sn%u had a majority and became the leader%s.",
                others != granted ? "Counting its own vote, " : "", winner,
                t->in_lab_sandbox && set_size(granted) < count_reachable_voters(t, winner)
                    ? " without waiting for more votes"
                    : "");
    if (!r->leader)
        incident_result(x, STATE(DONE), "n%u won the first election in %s", winner, took.text);
    else
        incident_result(x, x->kind == KIND(REQUEST) ? STATE(DONE) : STATE(RECOVERED),
                        "n%u %s after %s", winner,
                        winner == r->leader ? "was reelected" : "became the leader", took.text);
    band_set(x, winner, BAND(LEADING), t->now.ns, 0, PHRASE("leader of term %" PRIu64, m->term));
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("%s after %s", winner == r->leader ? "reelected" : "new leader", took.text));
    r->unaware = tracker_reachable(t, winner) & ~node_bit(winner);
    node_set outsiders = t->members & ~configured_nodes(t);
    if (outsiders && !r->leader)
        step_append(s, "The Raft group has only %s, so %s took no part.",
                    COUNT(set_size(r->voters), "voter", "voters"), NAMES(t, outsiders));
}

static void on_elected(struct tracker *t, const void *trace)
{
    const Raft__Elected *m = trace;
    struct raft_story *r = t->state;
    uint32_t winner = t->now.node;
    struct incident *x = incident_get(t, r->servers[winner].campaign);
    /* Report the victory in the incident that is waiting for a leader, unless a user's command
     * started this election. */
    if (r->election && !(x && x->verb == VERB(DO)))
        x = incident_get(t, r->election);
    r->leading |= node_bit(winner);
    if (m->term < r->term)
        return;
    r->unaware = 0;
    r->victory = t->now.ordinal;
    r->victory_ns = t->now.ns;
    raft_abandon_membership_change(t);
    /* Attribute the victory to a later fault if that fault separated the voters from the old
     * leader. */
    if (x && x->outages && !r->election)
        x = newer_incident(x, cause_of_no_reply(t, r->leader, set_of(m->granted, m->n_granted),
                                                tracker_ago(t, r->servers[winner].timeout_ns)));
    if (x && step_find(x, "elected")) {
        struct incident_step *s = step_move_to_event(x, "reelected", t->now);
        step_say(s, "%s n%u won term %" PRIu64 ".",
                 s->count == 1 ? "Another election followed, and"
                               : PHRASE("There were %s. Most recently,",
                                        COUNT(s->count, "", "more elections")),
                 winner, m->term);
        incident_result(x, x->outlook.state, "A leader was elected %s, most recently n%u",
                        TIMES(s->count + 1), winner);
    } else if (x) {
        describe_victory(t, x, m);
    }
    /* The latest action is the one on the screen, so it must account for the new leader too. */
    struct incident *latest = incident_get(t, t->latest);
    if (x && latest && latest->id > x->id) {
        step_say(step_replace(latest, "meanwhile", t->now),
                 "Meanwhile, n%u won the election for term %" PRIu64 " with the votes of %s.",
                 winner, m->term, NAMES(t, set_of(m->granted, m->n_granted)));
        draw_campaign(t, latest, winner, "meanwhile", true);
    }
    r->leader = winner;
    r->term = m->term;
    r->elected = incident_id(x);
    r->election = r->tolerated = r->servers[winner].rejoins = 0;
    r->absent = t->members & ~tracker_reachable(t, winner);
}

static void on_leader_heard(struct tracker *t, uint32_t node)
{
    struct raft_story *r = t->state;
    struct incident *campaign = incident_get(t, r->servers[node].campaign);
    struct incident *x = set_has(r->unaware, node) ? incident_get(t, r->elected) : NULL;
    /* Ignore the leader's message if the node has a higher term, because the node will reject
     * it. */
    if (r->servers[node].term > r->term)
        return;
    r->unaware &= ~node_bit(node);
    r->servers[node].campaign = 0;
    r->servers[node].drawn = false;
    if (x) {
        struct incident_step *s = step_add_event(x, "followed", t->now);
        s->minor = true;
        step_say(s, "%s heard from the new leader and followed it.", NAMES(t, s->nodes));
        ARROW(t, x, t->now.ordinal, .step = "followed", .label = "AppendEntries");
    } else if (campaign && (campaign->kind == KIND(PROTOCOL) || campaign->kind == KIND(REQUEST)) &&
               !step_find(campaign, "elected")) {
        step_say(step_replace(campaign, "gave up", t->now),
                 "n%u heard from the leader, n%u, and gave up.", node, r->leader);
        incident_result(campaign, STATE(DONE), "n%u campaigned, but n%u is the leader", node,
                        r->leader);
    }
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct raft_story *r = t->state;
    uint32_t kind = e->head.kind;
    if (r->tolerated || r->servers[e->node].rejoins)
        raft_narrate_log(t, e);
    if (r->n_requests)
        raft_follow_requests(t, e);
    if (t->nodes[e->node].serving || !r->voters)
        raft_follow_commands(t, e);
    if (e->head.body == BODY(RECEIVE) && kind == RAFT__MESSAGE__KIND_APPEND_ENTRIES) {
        struct raft_server_story *server = &r->servers[e->node];
        raft_record_timely_heartbeat(t, e->head.peer);
        server->heartbeat = t->now;
        server->heartbeat_from = e->head.peer;
        if (e->head.peer == r->leader && (server->campaign || set_has(r->unaware, e->node)))
            on_leader_heard(t, e->node);
    }
    if (e->head.body != BODY(SEND) ||
        (kind != RAFT__MESSAGE__KIND_REQUEST_VOTE && kind != RAFT__MESSAGE__KIND_VOTE))
        return;
    const struct raft_server_story *candidate =
        &r->servers[kind == RAFT__MESSAGE__KIND_VOTE ? set_next(send_recipients(e), 0) : e->node];
    const Raft__Message *m =
        candidate->drawn ? tracker_unpack_message(t, &raft__message__descriptor, e) : NULL;
    if (m &&
        (kind != RAFT__MESSAGE__KIND_VOTE || r->servers[e->node].ballot_term >= candidate->term))
        draw_vote_message(t, incident_get(t, candidate->campaign), e->ordinal, m, "timeout", false);
}

/* Updates the narrator's state after a fault or repair. It works out whether an election is now
 * expected, which servers are cut off, and which are rejoining. */
static void update_after_action(struct tracker *t, struct incident *x)
{
    struct raft_story *r = t->state;
    bool has_majority = max_reachable_voters(t) >= majority_size(t);
    node_set present = tracker_reachable(t, r->leader);
    const struct incident *election = incident_get(t, r->election);
    r->leading &= ~t->down;
    raft_check_transfer(t);
    if (leader_has_quorum(t))
        r->election = 0;
    else if ((!r->election && r->leader) || has_majority != r->had_majority ||
             (has_majority && election && election->delays && election->repaired_by == x->id))
        r->election = x->id;
    /* A repair that adds voters to a running election reports how that election ends. */
    FOR_NODES (node, r->election && x->kind == KIND(REPAIR) ? t->members : 0)
        if ((r->servers[node].stranded_by ||
             (x->verb == VERB(RESUME) && set_has(x->nodes, node))) &&
            count_reachable_voters(t, node) >= majority_size(t))
            r->election = r->servers[node].rejoins = x->id;
    FOR_NODES (node, t->members) {
        struct raft_server_story *server = &r->servers[node];
        const struct incident *earlier = incident_get(t, server->stranded_by);
        if (!set_has(tracker_running(t), node) ||
            count_reachable_voters(t, node) >= majority_size(t))
            server->stranded_by = 0;
        else if (!earlier || earlier->repaired_by || (!has_majority && !r->had_majority))
            server->stranded_by = x->id;
        server->drawn &= !r->election || r->election == server->campaign;
        if (set_has(r->absent & present, node) && node != r->leader &&
            (set_has(r->leading, r->leader) || set_has(x->nodes, node))) {
            server->rejoins = x->id;
            server->appended = 0;
            server->drawn = false;
        } else if (!set_has(present, node) && !r->election) {
            server->rejoins = 0;
        }
    }
    r->tolerated = leader_has_quorum(t) && (t->members & ~present & ~r->absent) ? x->id : 0;
    x->own_steps = r->election == x->id || (r->absent & present) || x->verb == VERB(RESTART) ||
                   x->verb == VERB(ADD);
    r->absent = t->members & ~present;
    r->had_majority = has_majority;
    r->tolerated_index = 0;
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct raft_story *r = t->state;
    if (x->kind != KIND(REQUEST)) {
        r->had_majority |= !r->has_faults;
        r->has_faults = true;
        update_after_action(t, x);
    } else if (t->now.node) {
        raft_narrate_request(t, x);
    }
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    struct raft_server_story *server = &((struct raft_story *)t->state)->servers[node];
    update_after_action(t, x);
    *server = (struct raft_server_story){.rejoins = x->id, .stranded_by = server->stranded_by};
}

static bool wants_commit_events(const struct tracker *t)
{
    const struct raft_story *r = t->state;
    return t->now.node == r->leader || set_has(r->leading, t->now.node);
}

static const struct trace_handler traces[] = {
    {&raft__timer__descriptor, record_election_timeout, NULL},
    {&raft__election_timeout__descriptor, on_timeout, NULL},
    {&raft__candidacy__descriptor, on_candidacy, NULL},
    {&raft__ballot__descriptor, describe_denied_vote, NULL},
    {&raft__elected__descriptor, on_elected, NULL},
    {&raft__stepped_down__descriptor, raft_narrate_step_down, NULL},
    {&raft__transfer__descriptor, raft_narrate_transfer, NULL},
    {&raft__membership__descriptor, raft_narrate_membership, NULL},
    {&raft__committed__descriptor, raft_narrate_commit, wants_commit_events},
    {&raft__compacted__descriptor, raft_narrate_snapshot, NULL},
    {&raft__recovered__descriptor, raft_narrate_recovery, NULL},
    {0},
};

const struct narrator raft_narrator = {
    .state_size = sizeof(struct raft_story),
    .traces = traces,
    .modeled_settings =
        (const char *const[]){"pre_vote", "reads", "snapshot_bytes", "keep_bytes", NULL},
    .request_failed = raft_explain_failure,
    .event = on_event,
    .opened = on_incident_opened,
    .spawned = on_node_spawned,
    .outlook = raft_describe_status,
    .own_arrows = true,
};
