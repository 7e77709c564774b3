/* Explains Raft elections to the user, including timeouts, votes, competing candidates, and the
 * lack of a majority. */
#include "subjects/raft/incidents.h"
#include "subjects/raft/raft.h"

#include <string.h>

enum { TIMER_LATENESS_MS = 50 }; /* A real timer may fire this long after it is due. */
enum { LATE_VOTE_MS = 100 };     /* A later vote would stretch the diagram of the election. */
enum { FORWARDING_MS = 3000 };   /* A stalled connection times out after this long. */

/* Returns whether a vote answers a campaign before the one for `term`. */
static bool is_outdated_vote(const Raft__Vote *vote, uint64_t term)
{
    if (vote->refusal == RAFT__REFUSAL__STALE_TERM)
        return vote->term <= term;
    return !vote->pre && vote->refusal != RAFT__REFUSAL__LEADER_KNOWN && vote->term < term;
}

/* No sentence mentions a pre-vote that has led to an election, or a vote that a rival has got. */
static bool is_side_issue(const Raft__Message *m, uint64_t term)
{
    if (m->kind_case == RAFT__MESSAGE__KIND_REQUEST_VOTE)
        return m->request_vote->pre && term;
    return m->kind_case == RAFT__MESSAGE__KIND_VOTE &&
           ((m->vote->pre && term) || m->vote->refusal == RAFT__REFUSAL__VOTED);
}

/* Draws a RequestVote or Vote message, unless it belongs to an earlier campaign. */
static void draw_vote_message(struct tracker *t, struct incident *x, uint64_t event,
                              const Raft__Message *m, uint64_t term, struct arrow_style style)
{
    if (is_side_issue(m, term))
        style.emphasis = EMPHASIS(FAINT);
    if (m->kind_case == RAFT__MESSAGE__KIND_REQUEST_VOTE) {
        style.label = m->request_vote->pre ? "PreVote" : "RequestVote";
    } else if (m->kind_case == RAFT__MESSAGE__KIND_VOTE && !is_outdated_vote(m->vote, term)) {
        if (style.emphasis != EMPHASIS(FAINT)) {
            style.step = "elected";
            style.emphasis = m->vote->granted ? EMPHASIS(POSITIVE) : EMPHASIS(NEGATIVE);
        }
        style.label = m->vote->granted ? "yes" : "no";
    }
    if (style.label)
        arrow_add(t, x, event, style);
}

static void draw_campaign(struct tracker *t, struct incident *x, uint32_t candidate,
                          const char *step, Orrery__IncidentMessage__Emphasis emphasis)
{
    const struct raft_server_story *server = &((struct raft_story *)t->state)->servers[candidate];
    if (emphasis == EMPHASIS(FAINT) && x->n_arrows >= INCIDENT_ARROWS_MAX / 2)
        return;
    struct past_send s = past_sends_begin(t, server->timed_out.ns, &raft__message__descriptor);
    while (past_sends_next(t, &s)) {
        const Raft__Message *m = s.message;
        if (m->kind_case == RAFT__MESSAGE__KIND_VOTE ? set_has(s.to, candidate)
                                                     : s.event.node == candidate)
            draw_vote_message(t, x, s.event.ordinal, m, server->campaign_term,
                              (struct arrow_style){.step = step, .emphasis = emphasis});
    }
}

/* Draws a vote that is cast just after its candidate has won without it. */
static void draw_late_vote(struct tracker *t, const struct entry *e)
{
    const struct raft_story *r = t->state;
    struct incident *x = incident_get(t, r->elected);
    if (!x || !step_find(x, "elected") || !set_has(send_recipients(e), r->leader) ||
        tracker_since(t, r->victory.ns) > MILLISECONDS(LATE_VOTE_MS))
        return;
    const Raft__Message *m = tracker_unpack_message(t, &raft__message__descriptor, e);
    if (m && m->kind_case == RAFT__MESSAGE__KIND_VOTE && m->vote->granted && !m->vote->pre &&
        m->vote->term == r->term)
        draw_vote_message(t, x, e->ordinal, m, r->term, (struct arrow_style){0});
}

/* An incident describes only its first campaign in detail. */
static bool is_first_campaign(const struct incident *x, const struct raft_server_story *server)
{
    const struct incident_step *s = x ? step_find(x, "timeout") : NULL;
    return s && s->first.ordinal == server->timed_out.ordinal;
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

static struct incident *find_or_open_timeout_incident(struct tracker *t,
                                                      const Raft__ElectionTimeout *m)
{
    uint64_t since_ns = tracker_ago(t, m->waited_ns);
    struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    struct incident *x = incident_get(t, r->servers[node].stranded_by);
    /* A node that waits for an earlier leader is not reacting to the loss of the latest one. */
    if (!x && r->election > r->servers[node].rejoins && m->leader && m->leader != r->leader)
        return cause_of_silence(t, m->leader, node, since_ns);
    x = x ? x : incident_get(t, r->election);
    x = x ? x : incident_get(t, r->servers[node].rejoins);
    x = x ? x : cause_of_silence(t, r->leader, node, since_ns);
    /* A connection also stalls if only the direction toward the leader is cut. */
    x = x ? x : cause_of_no_reply(t, node, node_bit(r->leader), since_ns);
    x = x ? x : incident_get(t, r->servers[node].campaign);
    x = x ? x
          : incident_later(cause_of_setting(t, r->leader, "heartbeat_ms"),
                           incident_later(cause_of_setting(t, node, "election_ms_min"),
                                          cause_of_setting(t, node, "election_ms_max")));
    x = x ? x : unfinished_incident(t, r->unexplained);
    if (x)
        return x;
    x = incident_open(t, KIND(PROTOCOL), r->leader ? "Election" : "Start");
    x->background = !r->leader;
    r->unexplained = x->id;
    r->election = leader_has_quorum(t) ? 0 : x->id;
    outlook_set_headline(&x->outlook, "n%u's election timeout ran out", node);
    return x;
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
    else if (m->leader && m->timeout_ns < MILLISECONDS(tracker_setting(t, node, "election_ms_min")))
        step_say(s, "n%u lost its connection to n%u, so it cut its election timeout short.", node,
                 m->leader);
    else if (m->leader)
        step_say(s, "n%u got no heartbeat from n%u for %s, so its election timeout ran out%s.",
                 node, m->leader, DURATION(m->waited_ns), first ? " first" : "");
    else if (r->leader)
        step_say(s, "n%u knew of no leader when its election timeout ran out.", node);
    else
        step_say(s, "n%u's election timeout ran out%s.", node, first ? " first" : "");
    draw_timeouts(t, x, node_bit(m->leader) ? m->leader : 0, since_ns);
}

/* Ends the command that started the current node's campaign, if there is one. */
static void fail_requested_campaign(struct tracker *t, const char *what_happened)
{
    const struct raft_story *r = t->state;
    struct incident *x = unfinished_incident(t, r->servers[t->now.node].campaign);
    if (!x || x->verb != VERB(DO) || !step_find(x, "timeout") || !set_has(x->nodes, t->now.node))
        return;
    step_say(step_replace(x, "gave up", t->now), "n%u %s before it had collected a majority.",
             t->now.node, what_happened);
    incident_result(x, STATE(FAILED), "n%u did not win the election", t->now.node);
}

/* A vote for a rival is worth a sentence only once the election has failed. The step's `total`
 * counts the voters that were candidates themselves. */
static void describe_split_vote(struct tracker *t, struct incident *x)
{
    struct incident_step *s = step_find_for_update(x, "split");
    if (!s || *s->sentence)
        return;
    FOR_NODES (rival, s->total == s->count ? s->nodes : 0)
        draw_campaign(t, x, rival, "split", EMPHASIS(FAINT));
    step_say(s, "%s refused to vote for %s, because %s had already voted for %s in that term.",
             NAMES(t, s->nodes), NAMES(t, s->about), agree(s->nodes, "it", "they"),
             s->total == s->count ? agree(s->nodes, "itself", "themselves") : "another candidate");
    uint64_t spread_ms = tracker_setting(t, s->first.node, "election_ms_max") -
                         tracker_setting(t, s->first.node, "election_ms_min");
    if (!t->in_task &&
        MILLISECONDS(spread_ms) < t->links[set_next(s->about, 0)][s->first.node].delay_ns)
        step_append(
            s,
            "A split vote is likely, because the timeouts differ by less than the network delay.");
}

/* The campaigns after a victory get a step of their own, so that the earlier step ends there. */
static void describe_repeated_timeout(struct tracker *t, struct incident *x)
{
    const struct raft_story *r = t->state;
    const struct incident_step *earlier = step_find(x, "retry");
    bool later = earlier && earlier->first.ordinal < r->victory.ordinal;
    struct incident_step *s = step_add_reaction(x, later ? "later retry" : "retry", t->now);
    s->minor = x->id != r->election || r->servers[t->now.node].stranded_by;
    step_say(s, "%s%s campaigned, could not collect a majority, and %s.", later ? "Later, " : "",
             NAMES(t, s->nodes), s->count > set_size(s->nodes) ? "kept trying" : "tried again");
    if (!s->minor)
        describe_split_vote(t, x);
}

static void on_timeout(struct tracker *t, const void *trace)
{
    const Raft__ElectionTimeout *m = trace;
    struct raft_story *r = t->state;
    struct raft_server_story *server = &r->servers[t->now.node];
    if (set_has(configured_nodes(r), t->now.node))
        raft_report_timeout(t, raft_group_of(t), m);
    fail_requested_campaign(t, "timed out");
    bool outsider = !set_has(configured_nodes(r), t->now.node) && leader_has_quorum(t);
    struct incident *x =
        outsider ? incident_get(t, server->rejoins ? server->rejoins : r->reconfiguration)
                 : find_or_open_timeout_incident(t, m);
    if (x && outsider) {
        struct incident_step *s = step_add_reaction(x, "outsider", t->now);
        s->major = true;
        step_say(s,
                 "%s timed out and campaigned, because the leader sends heartbeats only to the "
                 "members of its group.",
                 NAMES(t, s->nodes));
    } else if (x && !step_find(x, "timeout") && !step_find(x, "elected") &&
               !(server->stranded_by && x->id == r->election && !r->no_majority)) {
        describe_first_timeout(t, x, m);
    } else if (x && server->campaign == x->id) {
        describe_repeated_timeout(t, x);
    } else if (x && !reaches_majority(t, t->now.node) && !step_find(x, "elected") &&
               !step_find(x, "retry") && !r->no_majority) {
        struct incident_step *s = step_add_reaction(x, "minority", t->now);
        s->minor = true;
        step_say(s, "%s timed out and campaigned, but could not reach a majority.",
                 NAMES(t, s->nodes));
    }
    server->campaign = incident_id(x);
    server->timed_out = t->now;
}

static void on_candidacy(struct tracker *t, const void *trace)
{
    const Raft__Candidacy *m = trace;
    struct raft_server_story *server = &((struct raft_story *)t->state)->servers[t->now.node];
    struct incident *x = current_request_incident(t);
    if (m->transfer || (x && x->verb == VERB(DO) && !t->nodes[t->now.node].input_from &&
                        server->timed_out.ordinal < tracker_input(t))) {
        fail_requested_campaign(t, "started another election");
        server->timed_out = t->now;
        server->campaign = incident_id(x);
    }
    if (x && server->timed_out.ordinal == t->now.ordinal) {
        struct incident_step *s = step_add_reaction(x, "timeout", t->now);
        step_say(s, "%s campaigned without waiting for a timeout.", NAMES(t, s->nodes));
        incident_result(x, STATE(UNFOLDING), "%s started an election", NAMES(t, s->nodes));
        x->nodes = node_bit(t->now.node); /* The tracker ends the command if this node goes down. */
    }
    server->campaign_term = m->pre ? 0 : m->term;
    server->term = m->pre ? m->term - 1 : m->term;
    x = incident_get(t, server->campaign);
    struct incident_step *s = x && !m->pre ? step_find_for_update(x, "retry") : NULL;
    /* A candidacy that follows a pre-vote has collected a majority, so it is not a failed one. */
    if (s && s->minor && s->nodes == node_bit(t->now.node) && s->last_ns == server->timed_out.ns &&
        tracker_input(t) < server->timed_out.ordinal)
        step_append(s, "Its term rose to %" PRIu64 ".", m->term);
}

/* A candidate sends its requests only once its own vote is on its disk, and may resend them. The
 * election replaces the sentence about the pre-vote, which begins at the offset `total`. */
static void describe_vote_request(struct incident_step *s, const Raft__RequestVote *m,
                                  uint64_t term)
{
    if (s->count > 1 || s->term || term != (m->pre ? 0 : m->term))
        return;
    s->term = term;
    s->total = s->total ? s->total : strlen(s->sentence);
    s->sentence[s->total] = 0;
    if (term)
        step_append(s, "It asked for votes in term %" PRIu64 ".", term);
    else
        step_append(s, "It became a pre-candidate and started a pre-vote, which tests whether it "
                       "could win an election.");
}

static void on_ballot(struct tracker *t, const void *trace)
{
    const Raft__Ballot *m = trace;
    struct raft_story *r = t->state;
    struct raft_server_story *voter = &r->servers[t->now.node],
                             *candidate = &r->servers[node_bit(m->candidate) ? m->candidate : 0];
    bool behind = m->refusal == RAFT__REFUSAL__LOG_BEHIND,
         loyal = m->refusal == RAFT__REFUSAL__LEADER_KNOWN;
    if (!m->pre && !loyal && m->term > voter->term)
        voter->term = m->term;
    /* The election restriction decides who wins, so it matters in any campaign. */
    bool decisive = behind && r->election;
    struct incident *x = incident_get(t, decisive ? r->election : candidate->campaign);
    if (!x || !(decisive || is_first_campaign(x, candidate)) ||
        m->term < candidate->campaign_term || m->granted || m->refusal == RAFT__REFUSAL__STALE_TERM)
        return;
    const char *key = behind ? "behind" : loyal ? "loyal" : "split";
    if (step_find(x, key) && step_find(x, key)->about != node_bit(m->candidate))
        return;
    struct incident_step *s = step_add_reaction(x, key, t->now);
    s->minor = !decisive || step_find(x, "elected");
    s->about = node_bit(m->candidate);
    s->total += voter->campaign_term == m->term;
    if (behind || loyal)
        step_say(s, "%s refused to vote for n%u, because %s.", NAMES(t, s->nodes), m->candidate,
                 behind ? PHRASE("n%u's log was out of date", m->candidate)
                        : PHRASE("%s believed that there was still a leader",
                                 agree(s->nodes, "it", "they")));
}

static void describe_competing_candidates(struct tracker *t, struct incident *x, uint64_t term)
{
    const struct raft_story *r = t->state;
    uint32_t winner = t->now.node;
    const struct raft_server_story *server = &r->servers[winner];
    bool won_at_once = is_first_campaign(x, server);
    for (size_t i = 0; !won_at_once && i < x->n_arrows; i++)
        if (x->arrows[i].step && strcmp(x->arrows[i].step, "stepped down") != 0) {
            x->arrows[i].step = "timeout";
            x->arrows[i].emphasis = EMPHASIS(FAINT);
        }
    bool retried = step_find(x, "retry") && term > r->term + 1;
    if (retried)
        step_remove(x, "gave up");
    if (!won_at_once && server->timed_out.ordinal > x->root.ordinal)
        step_say(step_replace(x, "retry", server->timed_out),
                 "%sn%u started an election for term %" PRIu64 ".",
                 retried ? "No candidate collected a majority in time. Then " : "", winner, term);
    draw_campaign(t, x, winner, won_at_once ? "timeout" : "retry", EMPHASIS(NORMAL));
    FOR_NODES (node, tracker_reachable(t, winner) & ~node_bit(winner)) {
        const struct raft_server_story *rival = &r->servers[node];
        if (rival->campaign_term != term || is_first_campaign(x, rival) ||
            rival->timed_out.ordinal < x->root.ordinal)
            continue;
        struct incident_step *s = step_add_event(x, "rival", rival->timed_out);
        s->minor = true;
        step_say(s, "%s also campaigned in term %" PRIu64 ", but n%u collected the votes first.",
                 NAMES(t, s->nodes), term, winner);
        draw_campaign(t, x, node, "rival", EMPHASIS(FAINT));
    }
}

static void describe_victory(struct tracker *t, struct incident *x, const Raft__Elected *m)
{
    struct raft_story *r = t->state;
    uint32_t winner = t->now.node;
    if (step_find(x, "elected")) {
        uint64_t more = r->victories - step_find(x, "elected")->total;
        step_say(step_replace(x, "reelected", t->now),
                 "In a later election, n%u won term %" PRIu64 ".", winner, m->term);
        incident_result(x, x->kind == KIND(REQUEST) ? STATE(DONE) : x->outlook.state,
                        "A leader was elected %s, and n%u won the latest election", TIMES(more + 1),
                        winner);
        return;
    }
    node_set granted = set_of(m->granted, m->n_granted), others = granted & ~node_bit(winner);
    struct phrase took = phrase_duration(incident_age(t, x));
    describe_competing_candidates(t, x, m->term);
    struct incident_step *s = step_add_reaction(x, "elected", t->now);
    s->major = true;
    s->total = r->victories;
    if (others && r->servers[winner].timed_out.ordinal < x->root.ordinal)
        step_say(s, "%s voted for n%u, whose campaign for term %" PRIu64 " had begun earlier.",
                 NAMES(t, others), winner, m->term);
    else if (others)
        step_say(s, "%s voted for n%u%s.", NAMES(t, others), winner,
                 r->leader && m->term > r->term + 1 ? PHRASE(" in term %" PRIu64, m->term) : "");
    step_append(s, "%sn%u had a majority and became the leader.",
                others != granted ? "Counting its own vote, " : "", winner);
    if (!r->leader)
        incident_result(x, STATE(DONE), "n%u won the first election in %s", winner, took.text);
    else
        incident_result(x, x->kind == KIND(REQUEST) ? STATE(DONE) : STATE(RECOVERED),
                        "n%u %s after %s", winner,
                        winner == r->leader ? "was reelected" : "became the leader", took.text);
    band_set(x, winner, BAND(LEADING), t->now.ns, 0, PHRASE("leader of term %" PRIu64, m->term));
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("%s after %s", winner == r->leader ? "reelected" : "new leader", took.text));
    r->unaware = tracker_reachable(t, winner) & configured_nodes(r) & ~node_bit(winner);
}

static void on_elected(struct tracker *t, const void *trace)
{
    const Raft__Elected *m = trace;
    struct raft_story *r = t->state;
    uint32_t winner = t->now.node;
    struct incident *own = incident_get(t, r->servers[winner].campaign),
                    *x = r->election ? incident_get(t, r->election) : own;
    r->leading |= node_bit(winner);
    r->servers[winner].campaign = 0;
    r->victories++;
    /* A command that started the campaign reports the victory too. */
    if (own && own->verb == VERB(DO) && is_first_campaign(own, &r->servers[winner]) &&
        (own != x || m->term < r->term))
        describe_victory(t, own, m);
    if (m->term < r->term)
        return;
    raft_report_election(t, raft_group_of(t), m);
    r->unaware = 0;
    r->victory = t->now;
    /* A later fault may have separated the voters from the old leader. */
    if (x && x->outages && !r->election)
        x = incident_later(x, cause_of_no_reply(t, r->leader, set_of(m->granted, m->n_granted),
                                                tracker_ago(t, r->servers[winner].timeout_ns)));
    if (x)
        describe_victory(t, x, m);
    if (unfinished_incident(t, r->unexplained))
        describe_victory(t, incident_get(t, r->unexplained), m);
    raft_abandon_membership_change(t);
    /* The latest action is the one on the screen, so it must account for the new leader too. */
    struct incident *latest = incident_get(t, t->latest);
    if (x && latest && latest->id > x->id) {
        step_say(step_replace(latest, "meanwhile", t->now),
                 "Meanwhile, n%u won the election for term %" PRIu64 " with the votes of %s.",
                 winner, m->term, NAMES(t, set_of(m->granted, m->n_granted)));
        draw_campaign(t, latest, winner, "meanwhile", EMPHASIS(FAINT));
    }
    /* If a repair came too late to save the old leader, that node is the one that must catch up. */
    if (x && r->servers[winner].rejoins > x->id &&
        set_has(r->leading & tracker_reachable(t, winner), r->leader))
        r->servers[r->leader].rejoins = r->servers[winner].rejoins;
    r->leader = winner;
    r->term = m->term;
    r->elected = incident_id(x);
    r->election = r->tolerated = r->servers[winner].rejoins = 0;
    r->absent = (t->members | configured_nodes(r)) & ~tracker_reachable(t, winner);
}

/* A timer that an AppendEntries message starts shows that the node has accepted a leader. */
static void on_timer(struct tracker *t, const void *trace)
{
    struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    struct raft_server_story *server = &r->servers[node];
    struct entry input;
    server->timeout_ns = ((const Raft__Timer *)trace)->timeout_ns;
    if (server->heartbeat.ordinal != tracker_input(t) || server->heartbeat_from != r->leader ||
        !timeline_get(t->timeline, tracker_input(t), &input) || input.cause < r->victory.ordinal)
        return;
    raft_report_contact(t);
    struct incident *campaign = unfinished_incident(t, server->campaign);
    struct incident *x = set_has(r->unaware, node) ? incident_get(t, r->elected) : NULL;
    fail_requested_campaign(t, PHRASE("heard from the leader, n%u,", r->leader));
    r->unaware &= ~node_bit(node);
    server->campaign = 0;
    if (x && x->id != server->rejoins) {
        struct incident_step *s = step_add_event(x, "followed", server->heartbeat);
        s->minor = true;
        step_say(s, "%s heard from the new leader and followed it.", NAMES(t, s->nodes));
        ARROW(t, x, tracker_input(t), .step = "followed", .label = "AppendEntries");
    } else if (campaign && campaign->kind == KIND(PROTOCOL)) {
        incident_result(campaign, STATE(DONE),
                        "n%u campaigned, but then heard from the leader, n%u", node, r->leader);
    }
}

static void on_heartbeat(struct tracker *t, const struct entry *e)
{
    struct raft_story *r = t->state;
    struct raft_server_story *server = &r->servers[e->node];
    /* A sandbox changes the election timeouts, which puts the status in doubt. A heartbeat that
     * arrives well within the timeout settles that doubt. */
    if (t->in_lab_sandbox && e->head.peer == r->leader &&
        tracker_since(t, server->heartbeat.ns) < server->timeout_ns / 2)
        evidence_record(t, OP(REQUEST), e->node, t->now.ns, true);
    server->heartbeat = t->now;
    server->heartbeat_from = e->head.peer;
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct raft_story *r = t->state;
    uint32_t kind = e->head.kind;
    if (r->forwarded)
        raft_end_forwarding(t, MILLISECONDS(FORWARDING_MS));
    if (t->nodes[e->node].serving)
        raft_follow_commands(t, e);
    if (e->head.body == BODY(START) && !r->committed.voters)
        raft_find_founders(t, e);
    if (r->tolerated || r->servers[e->node].rejoins)
        raft_narrate_log(t, e);
    /* An entry that a leader appends without a majority cannot commit. */
    if (e->head.body == BODY(APPEND) && r->no_majority && set_has(r->leading, e->node))
        outcome_explain_event(
            t, raft_causes_of_no_majority(t, raft_group_of(t),
                                          WAIT(e->node, 0, t->now.ns, .endless = true)));
    if (r->n_requests)
        raft_follow_requests(t, e);
    if (e->head.body == BODY(RECEIVE) && kind == RAFT__MESSAGE__KIND_APPEND_ENTRIES)
        on_heartbeat(t, e);
    if (e->head.body == BODY(SEND) && kind == RAFT__MESSAGE__KIND_TIMEOUT_NOW)
        ARROW(t, incident_get(t, r->servers[e->node].transfer), e->ordinal, .step = "transfer");
    if (e->head.body != BODY(SEND) ||
        (kind != RAFT__MESSAGE__KIND_REQUEST_VOTE && kind != RAFT__MESSAGE__KIND_VOTE))
        return;
    const struct raft_server_story *candidate =
        &r->servers[kind == RAFT__MESSAGE__KIND_VOTE ? set_next(send_recipients(e), 0) : e->node];
    struct incident *x = incident_get(t, candidate->campaign);
    const Raft__Message *m = is_first_campaign(x, candidate)
                                 ? tracker_unpack_message(t, &raft__message__descriptor, e)
                                 : NULL;
    if (m && m->kind_case == RAFT__MESSAGE__KIND_REQUEST_VOTE)
        describe_vote_request(step_find_for_update(x, "timeout"), m->request_vote,
                              candidate->campaign_term);
    if (m)
        draw_vote_message(t, x, e->ordinal, m, candidate->campaign_term,
                          (struct arrow_style){.step = "timeout"});
    else if (kind == RAFT__MESSAGE__KIND_VOTE)
        draw_late_vote(t, e);
}

/* Works out whether a fault or repair calls for an election, which servers it cuts off, and which
 * servers it lets rejoin. */
static void update_after_action(struct tracker *t, struct incident *x)
{
    struct raft_story *r = t->state;
    node_set present = tracker_reachable(t, r->leader), electable = raft_electable_nodes(t);
    const struct incident *election = incident_get(t, r->election);
    node_set lost = r->leader ? configured_nodes(r) & ~present & ~r->absent : 0;
    r->leading &= t->all & ~t->down;
    raft_end_forwarding(t, 0);
    if (leader_has_quorum(t))
        r->election = 0;
    else if ((!r->election && lost) || (r->committed.voters && r->no_majority != !electable) ||
             (electable && election && election->delays && election->repaired_by == x->id))
        r->election = x->id;
    FOR_NODES (node, t->members) {
        struct raft_server_story *server = &r->servers[node];
        const struct incident *earlier = incident_get(t, server->stranded_by);
        node_set reachable = tracker_reachable(t, node);
        /* A repair that adds voters to a running election reports how that election ends. */
        if (r->election && x->kind == KIND(REPAIR) && set_has(electable, node) &&
            (earlier || (x->verb == VERB(RESUME) && set_has(x->nodes, node))))
            r->election = server->rejoins = x->id;
        if (!reachable || reaches_majority(t, node))
            server->stranded_by = 0;
        else if (reachable != server->reachable &&
                 (!earlier || earlier->repaired_by || (!electable && r->no_majority)))
            server->stranded_by = x->id;
        server->reachable = reachable;
        if (set_has(r->absent & present, node) && node != r->leader &&
            (set_has(r->leading, r->leader) || set_has(x->nodes, node)))
            server->rejoins = x->id;
        else if (!set_has(present, node) && !r->election)
            server->rejoins = 0;
        server->appended = server->rejoins == x->id ? 0 : server->appended;
    }
    struct incident *overtaken = unfinished_incident(t, r->unexplained);
    if (overtaken && overtaken->id != r->election)
        incident_result(overtaken, STATE(ENDED), "n%u's election timeout ran out",
                        overtaken->root.node);
    r->tolerated = leader_has_quorum(t) && lost ? x->id : 0;
    x->own_steps = r->election == x->id || (r->absent & present) || x->verb == VERB(RESTART) ||
                   x->verb == VERB(ADD);
    r->absent = (t->members | configured_nodes(r)) & ~present;
    r->no_majority = r->committed.voters && !electable;
    r->tolerated_index = 0;
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    if (x->kind != KIND(REQUEST))
        update_after_action(t, x);
    else if (t->now.node)
        raft_narrate_request(t, x);
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    struct raft_server_story *server = &((struct raft_story *)t->state)->servers[node];
    update_after_action(t, x);
    server->rejoins = x->id;
    server->appended = server->campaign = 0;
}

static struct causes find_blockers(const struct tracker *t, node_set nodes)
{
    (void)nodes;
    return raft_causes_of_no_majority(t, raft_group_of(t), WAIT(0, 0, t->now.ns, .endless = true));
}

static bool wants_commit_events(const struct tracker *t)
{
    const struct raft_story *r = t->state;
    return set_has(r->leading, t->now.node);
}

static const struct trace_handler traces[] = {
    {&raft__timer__descriptor, on_timer, NULL},
    {&raft__election_timeout__descriptor, on_timeout, NULL},
    {&raft__candidacy__descriptor, on_candidacy, NULL},
    {&raft__ballot__descriptor, on_ballot, NULL},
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
    .blockers = find_blockers,
    .own_arrows = true,
};
