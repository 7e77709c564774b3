/* Explains why a Raft leader stepped down, or failed to transfer the leadership. */
#include "subjects/raft/incidents.h"

/* Returns the term of the message that made a leader step down, or 0 if it is unknown. */
static uint64_t received_term(struct tracker *t, const Raft__SteppedDown *m)
{
    struct entry input;
    const Raft__Message *received = NULL;
    if (m->from && t->nodes[t->now.node].input_from == m->from &&
        timeline_get(t->timeline, tracker_input(t), &input))
        received = tracker_unpack_message(t, &raft__message__descriptor, &input);
    switch (received ? received->kind_case : RAFT__MESSAGE__KIND__NOT_SET) {
    case RAFT__MESSAGE__KIND_REQUEST_VOTE:
        return received->request_vote->term;
    case RAFT__MESSAGE__KIND_VOTE:
        return received->vote->term;
    case RAFT__MESSAGE__KIND_APPEND_ENTRIES:
        return received->append_entries->term;
    case RAFT__MESSAGE__KIND_APPENDED:
        return received->appended->term;
    default:
        return 0;
    }
}

/* Draws the first message that the leader sent to each unreachable follower after the fault. */
static void draw_unanswered_heartbeats(struct tracker *t, struct incident *x)
{
    node_set silent = voting_members(t) & ~tracker_reachable(t, t->now.node);
    struct past_send s = past_sends_begin(t, x->root.ns, &raft__message__descriptor);
    while (silent && past_sends_next(t, &s))
        if (s.event.node == t->now.node && (s.to & silent)) {
            ARROW(t, x, s.event.ordinal, .step = "stepped down", .only = silent);
            silent &= ~s.to;
        }
}

static void describe_step_down(struct tracker *t, struct incident *x, const Raft__SteppedDown *m,
                               const char *key)
{
    const struct raft_story *r = t->state;
    struct incident_step *s = step_add_reaction(x, key, t->now);
    bool lonely = m->why == RAFT__RESIGNATION__NO_QUORUM;
    uint64_t term = received_term(t, m);
    step_say(s, "n%u %s, so it stepped down as the leader.", t->now.node,
             lonely ? "had not heard from a majority for a whole election timeout"
             : m->why != RAFT__RESIGNATION__HIGHER_TERM ? "was no longer a voter"
             : term > m->term
                 ? PHRASE("learned of a higher term, %" PRIu64 ", from n%u", term, m->from)
                 : PHRASE("learned of a higher term from n%u", m->from));
    if (term > r->term && node_bit(m->from) && r->servers[m->from].term >= term &&
        !step_find(x, "timeout"))
        step_append(s, "n%u had raised its term with every election that it started.", m->from);
    if (!lonely)
        ARROW(t, x, tracker_input(t), .step = key);
    else if (s == step_find(x, "stepped down"))
        draw_unanswered_heartbeats(t, x);
}

void raft_narrate_step_down(struct tracker *t, const void *trace)
{
    const Raft__SteppedDown *m = trace;
    struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    bool lonely = m->why == RAFT__RESIGNATION__NO_QUORUM;
    const struct raft_server_story *from = &r->servers[node_bit(m->from) ? m->from : 0];
    struct incident *x = incident_get(t, r->servers[node].rejoins);
    if (m->why == RAFT__RESIGNATION__NOT_A_MEMBER)
        x = incident_get(t, r->reconfiguration);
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
    raft_check_transfer(t);
    band_end_everywhere(t, node, BAND(LEADING));
    if (node == r->leader && !r->election)
        r->election = incident_id(x);
    if (!x)
        return;
    const struct incident_step *victory = step_find(x, "elected");
    bool had_won = victory && victory->first.node == node && !step_find(x, "reelected");
    if (!step_find(x, "stepped down"))
        describe_step_down(t, x, m, "stepped down");
    else if (had_won && !step_find(x, "winner stepped down"))
        describe_step_down(t, x, m, "winner stepped down");
    struct incident *latest = incident_get(t, t->latest);
    if (node == r->leader && latest && latest->id > x->id)
        step_say(step_replace(latest, "deposed meanwhile", t->now),
                 "n%u stepped down as the leader, because it %s.", node,
                 lonely                                     ? "no longer heard from a majority"
                 : m->why == RAFT__RESIGNATION__HIGHER_TERM ? "learned of a higher term"
                                                            : "was no longer a voter");
    if (had_won)
        outlook_set_headline(&x->outlook, "n%u became the leader after %s, but later stepped down",
                             node, DURATION(victory->first.ns - x->root.ns));
}

static void fail_transfer(struct tracker *t, const char *reason)
{
    struct raft_story *r = t->state;
    struct incident *x = incident_get(t, r->transfer);
    r->transfer = 0;
    if (!x || x->outlook.state != STATE(UNFOLDING))
        return;
    struct incident_step *s = step_replace(x, "abandoned", t->now);
    s->nodes = node_bit(r->transfer_from);
    step_say(s, "n%u did not complete the transfer, because %s.", r->transfer_from, reason);
    incident_result(x, STATE(FAILED), "The leadership transfer failed after %s",
                    DURATION(incident_age(t, x)));
}

void raft_check_transfer(struct tracker *t)
{
    const struct raft_story *r = t->state;
    const struct incident *x = incident_get(t, r->transfer);
    /* Once the target campaigns, the election decides the outcome. */
    if (x && !set_has(r->leading, r->transfer_from) && !step_find(x, "timeout"))
        fail_transfer(t, set_has(t->down, r->transfer_from) ? "it went down"
                                                            : "it had to step down first");
}

void raft_narrate_transfer(struct tracker *t, const void *trace)
{
    const Raft__Transfer *m = trace;
    struct raft_story *r = t->state;
    struct incident *x = current_request_incident(t);
    if (!m->begun) {
        if (t->now.node == r->transfer_from)
            fail_transfer(t, PHRASE("n%u %s", m->to,
                                    set_has(t->down, m->to) ? "was down"
                                    : set_has(configured_nodes(t), m->to)
                                        ? "did not take over within an election timeout"
                                        : "had left the Raft group"));
        return;
    }
    if (incident_id(x) != r->transfer && t->now.node == r->transfer_from)
        fail_transfer(t, "a newer transfer replaced it");
    if (!x || x->verb != VERB(DO))
        return;
    r->transfer = x->id;
    r->transfer_from = t->now.node;
    x->outlives_node = true;
    struct incident_step *s = step_replace(x, "transfer", t->now);
    s->minor = true;
    step_say(s, "n%u began to transfer the leadership to n%u.", t->now.node, m->to);
    incident_result(x, STATE(UNFOLDING), "n%u has not taken over from n%u yet", m->to, t->now.node);
}
