/* Explains Raft elections to the user, including timeouts, votes, competing candidates, and the
 * lack of a majority. */
#include "subjects/raft/incidents.h"
#include "subjects/raft/raft.h"

#include <string.h>

static node_set voting_members(const struct tracker *t)
{
    const struct raft_story *r = t->state;
    return r->voters ? r->voters : t->members;
}

static uint32_t majority_size(const struct tracker *t)
{
    return set_size(voting_members(t)) / 2 + 1;
}

static uint32_t count_reachable_voters(const struct tracker *t, uint32_t node)
{
    return set_size(tracker_reachable(t, node) & voting_members(t));
}

static uint32_t max_reachable_voters(const struct tracker *t)
{
    uint32_t largest = 0;
    FOR_NODES (node, voting_members(t))
        largest =
            count_reachable_voters(t, node) > largest ? count_reachable_voters(t, node) : largest;
    return largest;
}

static bool leader_has_quorum(const struct tracker *t)
{
    const struct raft_story *r = t->state;
    return set_has(r->leading, r->leader) &&
           count_reachable_voters(t, r->leader) >= majority_size(t);
}

static struct incident *newer_incident(struct incident *a, struct incident *b)
{
    return incident_id(b) > incident_id(a) ? b : a;
}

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

static void draw_campaign(struct tracker *t, struct incident *x, uint32_t candidate,
                          const char *step, bool faint)
{
    const struct raft_story *r = t->state;
    struct past_send s =
        past_sends_begin(t, r->servers[candidate].timed_out.ns, &raft__message__descriptor);
    while (past_sends_next(t, &s)) {
        const Raft__Message *m = s.message;
        if (m->kind_case == RAFT__MESSAGE__KIND_VOTE ? set_has(s.to, candidate)
                                                     : s.event.node == candidate)
            draw_vote_message(t, x, s.event.ordinal, m, step, faint);
    }
}

static void record_election_timeout(struct tracker *t, const void *trace)
{
    ((struct raft_story *)t->state)->servers[t->now.node].timeout_ns =
        ((const Raft__Timer *)trace)->timeout_ns;
}

static void on_membership(struct tracker *t, const void *trace)
{
    const Raft__Membership *m = trace;
    struct raft_story *r = t->state;
    if (!m->members || (r->leader && t->now.node != r->leader))
        return;
    node_set before = voting_members(t);
    r->voters = set_of(m->members->voters, m->members->n_voters);
    struct incident *x = incident_get(t, t->latest);
    if (x && r->voters != before && (x->verb == VERB(ADD) || x->verb == VERB(REMOVE)))
        step_say(step_replace(x, "voters", t->now), "n%u changed the voting members to %s.",
                 t->now.node, NAMES(t, r->voters));
}

/* Draws each follower's election timeout, starting at its last message from the leader. */
static void draw_timeouts(struct tracker *t, struct incident *x, uint32_t leader, uint64_t since_ns)
{
    const struct raft_story *r = t->state;
    FOR_NODES (node, x->id == r->election && leader ? tracker_reachable(t, t->now.node)
                                                    : node_bit(t->now.node)) {
        struct event_ref heard = t->links[leader][node].heard;
        uint64_t timeout_ns = r->servers[node].timeout_ns;
        bool own = node == t->now.node;
        if (!own && (node == leader || heard.ns + timeout_ns < t->now.ns))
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
    x = x ? x : incident_get(t, r->servers[node].campaign);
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
    step_say(s, "%s%s could not collect a majority, and timed out in %s.",
             step_find(x, "stranded later") ? "Later, " : "", NAMES(t, s->nodes),
             COUNT(s->count, "election", "elections"));
}

static void on_timeout(struct tracker *t, const void *trace)
{
    const Raft__ElectionTimeout *m = trace;
    struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    struct raft_server_story *server = &r->servers[node];
    struct incident *x = find_or_open_timeout_incident(t, tracker_ago(t, m->waited_ns));
    bool repeats = server->campaign == x->id;
    bool stranded = count_reachable_voters(t, node) < majority_size(t);
    bool first = x->id == r->election;
    FOR_NODES (other, t->members)
        first &= r->servers[other].timed_out.ordinal < x->root.ordinal;
    server->campaign = x->id;
    server->timed_out = t->now;
    server->drawn = !step_find(x, "timeout") && !step_find(x, "elected") &&
                    !(stranded && x->id == r->election && r->had_majority);
    if (server->drawn) {
        struct incident_step *s = step_add_event(x, "timeout", t->now);
        if (x->id != r->election && set_has(r->leading, r->leader) && m->leader != r->leader)
            step_say(s,
                     "n%u had not heard from the current leader, n%u, when its election timeout "
                     "ran out.",
                     node, r->leader);
        else if (x->id == r->election || !m->leader)
            step_say(s, "n%u's election timeout ran out%s.", node, first ? " first" : "");
        else
            step_say(s,
                     "n%u heard nothing from the leader for %s, so its election timeout ran out.",
                     node, DURATION(m->waited_ns));
        draw_timeouts(t, x, node_bit(m->leader) ? m->leader : 0, tracker_ago(t, m->waited_ns));
    } else if (!repeats && stranded && !step_find(x, "timeout") && !step_find(x, "elected")) {
        struct incident_step *s = step_add_event(x, "minority", t->now);
        s->minor = true;
        step_say(s, "%s timed out and campaigned, but could not reach a majority.",
                 NAMES(t, s->nodes));
    } else if (repeats && (stranded || x->id != r->election)) {
        describe_repeated_timeout(t, x, stranded);
    } else if (repeats && !step_find(x, "elected")) {
        struct incident_step *s = step_add_event(x, "retry", t->now);
        step_say(s, "No candidate collected a majority in time, so %s tried again%s.",
                 NAMES(t, s->nodes),
                 s->count > set_size(s->nodes) ? PHRASE(", %s in all", TIMES(s->count)) : "");
    }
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
        step_say(step_add_event(x, "timeout", t->now),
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
        step_append(s, "By then, it had reached term %" PRIu64 ".", m->term);
}

static void describe_denied_vote(struct tracker *t, const void *trace)
{
    const Raft__Ballot *m = trace;
    const struct raft_story *r = t->state;
    bool behind = m->refusal == RAFT__REFUSAL__LOG_BEHIND;
    if (!node_bit(m->candidate) || (!behind && m->refusal != RAFT__REFUSAL__LEADER_KNOWN))
        return;
    struct incident *x = incident_get(t, r->servers[m->candidate].campaign);
    if (!x || !r->servers[m->candidate].drawn)
        return;
    struct incident_step *s = step_add_event(x, behind ? "behind" : "loyal", t->now);
    s->minor = true;
    step_say(s, "%s refused to vote for n%u, because %s.", NAMES(t, s->nodes), m->candidate,
             behind ? "its log was out of date" : "the leader had been active recently");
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
    if (!won_at_once && r->servers[winner].timed_out.ordinal > x->root.ordinal) {
        bool retried = step_find(x, "retry") != NULL;
        step_say(step_replace(x, "retry", r->servers[winner].timed_out),
                 "%sn%u timed out%s and asked for votes in term %" PRIu64 ".",
                 retried ? "No candidate collected a majority in time. Then " : "", winner,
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
    describe_competing_candidates(t, x, m->term);
    struct incident_step *s = step_add_event(x, "elected", t->now);
    if (others && r->servers[winner].timed_out.ordinal < x->root.ordinal)
        step_say(s, "%s voted for n%u, whose campaign for term %" PRIu64 " had begun earlier.",
                 NAMES(t, others), winner, m->term);
    else if (others)
        step_say(s, "%s voted for n%u.", NAMES(t, others), winner);
    step_append(s, "%sn%u had a majority and became the leader.",
                others != granted ? "Counting its own vote, " : "", winner);
    if (!r->leader)
        incident_result(x, STATE(DONE), "n%u won the first election in %s", winner, took.text);
    else
        incident_result(x, x->kind == KIND(REQUEST) ? STATE(DONE) : STATE(RECOVERED),
                        "n%u became the leader after %s", winner, took.text);
    band_set(x, winner, BAND(LEADING), t->now.ns, 0, PHRASE("leader of term %" PRIu64, m->term));
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns, PHRASE("new leader after %s", took.text));
    r->unaware = tracker_reachable(t, winner) & ~node_bit(winner);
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
    } else if (x) {
        describe_victory(t, x, m);
    }
    r->leader = winner;
    r->term = m->term;
    r->elected = incident_id(x);
    r->election = r->tolerated = r->servers[winner].rejoins = 0;
    r->absent = t->members & ~tracker_reachable(t, winner);
}

/* Returns the phrase "a higher term" for a leader that stepped down. The phrase includes the term's
 * number if the message that carried it is known. */
static struct phrase format_higher_term(struct tracker *t, const Raft__SteppedDown *m)
{
    struct entry input;
    const Raft__Message *received = NULL;
    uint64_t term = 0;
    if (m->from && t->nodes[t->now.node].input_from == m->from &&
        timeline_get(t->timeline, tracker_input(t), &input))
        received = tracker_unpack_message(t, &raft__message__descriptor, &input);
    switch (received ? received->kind_case : RAFT__MESSAGE__KIND__NOT_SET) {
    case RAFT__MESSAGE__KIND_REQUEST_VOTE:
        term = received->request_vote->term;
        break;
    case RAFT__MESSAGE__KIND_APPEND_ENTRIES:
        term = received->append_entries->term;
        break;
    case RAFT__MESSAGE__KIND_APPENDED:
        term = received->appended->term;
        break;
    default:
        break;
    }
    return term > m->term ? phrase_of("a higher term, %" PRIu64 ",", term)
                          : phrase_of("a higher term");
}

static void on_stepped_down(struct tracker *t, const void *trace)
{
    const Raft__SteppedDown *m = trace;
    struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    bool lonely = m->why == RAFT__RESIGNATION__NO_QUORUM;
    const struct raft_server_story *from = &r->servers[node_bit(m->from) ? m->from : 0];
    struct incident *x = incident_get(t, r->servers[node].rejoins);
    if (!x && lonely)
        x = cause_of_no_reply(t, node, voting_members(t),
                              tracker_ago(t, r->servers[node].timeout_ns));
    if (!x && !lonely)
        x = incident_get(t, from->rejoins    ? from->rejoins
                            : from->campaign ? from->campaign
                                             : r->election);
    /* The leader heard of the higher term secondhand, so look for the candidate that started that
     * term. */
    if (!x && !lonely)
        FOR_NODES (candidate, t->members)
            x = r->servers[candidate].term > m->term
                    ? incident_get(t, r->servers[candidate].campaign)
                    : x;
    if (!lonely)
        x = newer_incident(x, incident_get(t, r->election         ? r->election
                                              : node != r->leader ? r->elected
                                                                  : 0));
    r->leading &= ~node_bit(node);
    band_end_everywhere(t, node, BAND(LEADING));
    if (node == r->leader && !r->election)
        r->election = incident_id(x);
    if (!x || step_find(x, "stepped down"))
        return;
    step_say(step_add_event(x, "stepped down", t->now), "n%u %s, so it stepped down as the leader.",
             node,
             lonely ? "no longer heard from a majority"
             : m->why == RAFT__RESIGNATION__HIGHER_TERM
                 ? PHRASE("learned of %s from n%u", format_higher_term(t, m).text, m->from)
                 : "was no longer a voter");
    ARROW(t, x, tracker_input(t), .step = "stepped down");
    const struct incident_step *victory = step_find(x, "elected");
    if (victory && victory->first.node == node)
        outlook_set_headline(&x->outlook, "n%u became the leader after %s, but later stepped down",
                             node, DURATION(victory->first.ns - x->root.ns));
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
    raft_narrate_log(t, e);
    if (e->head.body == BODY(RECEIVE) && kind == RAFT__MESSAGE__KIND_APPEND_ENTRIES &&
        e->head.peer == r->leader && (r->servers[e->node].campaign || set_has(r->unaware, e->node)))
        on_leader_heard(t, e->node);
    if (e->head.body != BODY(SEND) ||
        (kind != RAFT__MESSAGE__KIND_REQUEST_VOTE && kind != RAFT__MESSAGE__KIND_VOTE))
        return;
    const struct raft_server_story *candidate =
        &r->servers[kind == RAFT__MESSAGE__KIND_VOTE ? set_next(send_recipients(e), 0) : e->node];
    const Raft__Message *m =
        candidate->drawn ? tracker_unpack_message(t, &raft__message__descriptor, e) : NULL;
    if (m)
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
        else if (!earlier || earlier->repaired_by)
            server->stranded_by = x->id;
        server->drawn &= !r->election || r->election == server->campaign;
        if (set_has(r->absent & present, node) && node != r->leader) {
            server->rejoins = x->id;
            server->appended = 0;
            server->drawn = false;
        } else if (!set_has(present, node) && !r->election) {
            server->rejoins = 0;
        }
    }
    r->tolerated = leader_has_quorum(t) && (t->members & ~present & ~r->absent) ? x->id : 0;
    x->own_steps = r->election == x->id || (r->absent & present) || x->verb == VERB(RESTART);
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
        /* Track a request's messages only if no other request is pending, because messages carry no
         * request ID. */
        r->request = t->pending_requests == 1 ? x->id : 0;
        r->request_index = 0;
        if (!leader_has_quorum(t) || !set_has(tracker_reachable(t, r->leader), t->now.node))
            step_append(x->steps, "At that time, n%u %s.", t->now.node,
                        set_has(r->leading, t->now.node) &&
                                count_reachable_voters(t, t->now.node) < majority_size(t)
                            ? "acted as the leader, but could not reach a majority"
                            : "could not reach a leader that had a majority");
    }
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    struct raft_server_story *server = &((struct raft_story *)t->state)->servers[node];
    update_after_action(t, x);
    *server = (struct raft_server_story){.rejoins = x->id, .stranded_by = server->stranded_by};
}

static void describe_status_with_leader(const struct tracker *t, const struct incident *x,
                                        struct outlook *o)
{
    const struct raft_story *r = t->state;
    node_set present = tracker_reachable(t, r->leader), behind = 0;
    node_set deposed = r->leading & tracker_running(t) & ~node_bit(r->leader);
    node_set apart = t->members & tracker_running(t) & ~present & ~deposed;
    uint32_t reached = count_reachable_voters(t, r->leader), all = set_size(voting_members(t));
    FOR_NODES (node, present & voting_members(t))
        behind |= r->servers[node].rejoins == x->id ? node_bit(node) : 0;
    outlook_say(o, behind ? STATE(UNFOLDING) : state_when_working(x),
                "The leader, n%u, can commit writes because %s.", r->leader,
                reached == all ? "it reaches every node"
                               : PHRASE("%u of the %u nodes are a majority", reached, all));
    if (behind)
        outlook_append(o, "%s %s not caught up yet.", NAMES(t, behind),
                       agree(behind, "has", "have"));
    if (apart)
        outlook_append(o, "%s cannot exchange messages with it.", NAMES(t, apart));
    else if (x->verb == VERB(CUT) && !x->splits && !deposed && x->n_steps == 1 &&
             r->victory < x->root.ordinal)
        outlook_append(o, "No node notices this cut, because followers contact each other only "
                          "during an election.");
    if (x->loses_packets)
        outlook_append(o, "TCP retransmits the lost packets, which delays the messages.");
    if (deposed)
        outlook_append(o, "%s still %s as a leader, but cannot commit anything.", NAMES(t, deposed),
                       agree(deposed, "acts", "act"));
    if (!x->has_result && x->kind == KIND(FAULT) && r->victory < x->root.ordinal)
        outlook_set_headline(o, "%sn%u remained the leader",
                             x->verb == VERB(LINK) ? "" : PHRASE("%s, but ", x->outlook.headline),
                             r->leader);
    if (x->verb == VERB(KILL))
        outlook_suggest(o, PHRASE("Kill n%u as well", r->leader), PHRASE("kill n%u", r->leader));
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    uint32_t group = max_reachable_voters(t);
    if (leader_has_quorum(t)) {
        describe_status_with_leader(t, x, o);
    } else if (group >= majority_size(t)) {
        outlook_say(
            o, STATE(UNFOLDING), "Writes must wait until %s.",
            step_find(x, "timeout")
                ? PHRASE("a candidate collects %s", COUNT(majority_size(t), "vote", "votes"))
                : "a node's election timeout runs out and it wins an election");
        if (x->delays)
            outlook_append(o,
                           "That cannot happen if the votes take longer than an election timeout.");
    } else {
        outlook_say(o, STATE(BLOCKED),
                    "No write can commit until %u of the %u nodes are connected. The largest group "
                    "has only %u.",
                    majority_size(t), set_size(voting_members(t)), group);
        if (!x->has_result)
            outlook_set_headline(o, "%s, %s", x->outlook.headline,
                                 x->id == ((const struct raft_story *)t->state)->election
                                     ? "which left no majority"
                                     : "and there was still no majority");
    }
}

static bool wants_commit_events(const struct tracker *t)
{
    const struct raft_story *r = t->state;
    return t->now.node == r->leader;
}

static const struct trace_handler traces[] = {
    {&raft__timer__descriptor, record_election_timeout, NULL},
    {&raft__election_timeout__descriptor, on_timeout, NULL},
    {&raft__candidacy__descriptor, on_candidacy, NULL},
    {&raft__ballot__descriptor, describe_denied_vote, NULL},
    {&raft__elected__descriptor, on_elected, NULL},
    {&raft__stepped_down__descriptor, on_stepped_down, NULL},
    {&raft__membership__descriptor, on_membership, NULL},
    {&raft__committed__descriptor, raft_narrate_commit, wants_commit_events},
    {&raft__compacted__descriptor, raft_narrate_snapshot, NULL},
    {&raft__recovered__descriptor, raft_narrate_recovery, NULL},
    {0},
};

const struct narrator raft_narrator = {
    .state_size = sizeof(struct raft_story),
    .traces = traces,
    .event = on_event,
    .opened = on_incident_opened,
    .spawned = on_node_spawned,
    .outlook = describe_status,
    .own_arrows = true,
};
