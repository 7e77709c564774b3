/* Explains why a Raft leader stepped down, or failed to transfer the leadership. */
#include "subjects/raft/incidents.h"

#include "base/wire.h"

enum { RECEIVED_BODY = 6, MESSAGE_TERM = 1 }; /* Field numbers in event.proto and raft.proto. */

/* Returns the term of the message that the current node is handling, or 0 if it is unknown. */
static uint64_t received_term(const struct tracker *t)
{
    struct entry e;
    if (!t->nodes[t->now.node].input_from || !timeline_get(t->timeline, tracker_input(t), &e))
        return 0;
    return wire_number(wire_bytes(wire_bytes(e.head.payload, RECEIVED_BODY), e.head.kind),
                       MESSAGE_TERM);
}

/* Draws the first message that the leader sent to each unreachable follower after the fault. */
static void draw_unanswered_heartbeats(struct tracker *t, struct incident *x)
{
    node_set silent = configured_nodes(t->state) & ~tracker_reachable(t, t->now.node);
    struct past_send s = past_sends_begin(t, x->root.ns, &raft__message__descriptor);
    while (silent && past_sends_next(t, &s))
        if (s.event.node == t->now.node && (s.to & silent)) {
            ARROW(t, x, s.event.ordinal, .step = "stepped down", .only = silent);
            silent &= ~s.to;
        }
}

static struct phrase format_reason(const struct tracker *t, const Raft__SteppedDown *m)
{
    if (m->why == RAFT__RESIGNATION__NO_QUORUM)
        return phrase_of("had not heard from a majority for a whole election timeout");
    if (m->why == RAFT__RESIGNATION__NOT_A_MEMBER)
        return phrase_of("was no longer a voter");
    uint64_t term = received_term(t);
    return phrase_of("learned of a higher term%s from n%u",
                     term > m->term ? PHRASE(", %" PRIu64 ",", term) : "", m->from);
}

static struct incident *find_cause(const struct tracker *t, const Raft__SteppedDown *m,
                                   uint32_t from)
{
    const struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    struct incident *x = incident_get(t, r->servers[node].rejoins);
    if (m->why == RAFT__RESIGNATION__NOT_A_MEMBER)
        return incident_get(t, r->reconfiguration);
    if (m->why == RAFT__RESIGNATION__NO_QUORUM) {
        uint64_t since_ns = tracker_ago(t, r->servers[node].timeout_ns);
        /* An absent minority does not explain why the majority was silent. */
        node_set majority = reaches_majority(t, node) ? tracker_reachable(t, node) : 0;
        x = x ? x : cause_of_no_reply(t, node, configured_nodes(r) & majority, since_ns);
        return x ? x : cause_of_no_reply(t, node, configured_nodes(r), since_ns);
    }
    x = x ? x : incident_get(t, r->servers[from].rejoins);
    /* The leader may have heard of the term secondhand, so look for its candidate. */
    FOR_NODES (candidate, r->servers[from].campaign ? node_bit(from) : t->members)
        if (r->servers[candidate].term > m->term)
            x = incident_later(x, incident_get(t, r->servers[candidate].campaign));
    return incident_later(
        x, incident_get(t, r->election || node == r->leader ? r->election : r->elected));
}

/* Once the target campaigns, the incident is about that node and ends with its election. */
static void fail_transfer(struct tracker *t, const char *reason)
{
    const struct raft_story *r = t->state;
    struct incident *x = unfinished_incident(t, r->servers[t->now.node].transfer);
    if (!x || !set_has(x->nodes, t->now.node))
        return;
    step_say(step_replace(x, "abandoned", t->now), "n%u gave up on the transfer, because %s.",
             t->now.node, reason);
    incident_result(x, STATE(FAILED), "The leadership transfer failed after %s",
                    DURATION(incident_age(t, x)));
}

void raft_narrate_step_down(struct tracker *t, const void *trace)
{
    const Raft__SteppedDown *m = trace;
    struct raft_story *r = t->state;
    uint32_t node = t->now.node, from = node_bit(m->from) ? m->from : 0;
    struct incident *x = find_cause(t, m, from), *latest = incident_get(t, t->latest);
    raft_report_step_down(t, raft_group_of(t), m, r->servers[node].timeout_ns);
    r->leading &= ~node_bit(node);
    fail_transfer(t, "it had to step down first");
    band_end_everywhere(t, node, BAND(LEADING));
    if (node == r->leader && !r->election)
        r->election = incident_id(x);
    struct incident *newest = x && t->in_lab_sandbox ? t->incidents[t->n_incidents - 1] : NULL;
    latest = newest && newest->asks ? newest : latest; /* A request hides the fault's account. */
    if ((node == r->leader || latest == newest) && incident_id(latest) > incident_id(x))
        step_say(step_replace(latest, "deposed meanwhile", t->now),
                 "Meanwhile, n%u stepped down as the leader, because it %s.", node,
                 format_reason(t, m).text);
    const struct incident_step *victory = x ? step_find(x, "elected") : NULL;
    bool had_won = victory && victory->first.node == node && !step_find(x, "reelected");
    const char *key = had_won ? "winner stepped down" : "stepped down";
    if (!x || step_find(x, key))
        return;
    struct incident_step *s = step_add_reaction(x, key, t->now);
    s->major = m->why == RAFT__RESIGNATION__NOT_A_MEMBER;
    step_say(s, "n%u %s, so it stepped down as the leader.", node, format_reason(t, m).text);
    if (r->servers[from].campaign_term > r->term && !step_find(x, "timeout"))
        step_append(s, "n%u had raised its term by campaigning.", from);
    if (from)
        ARROW(t, x, tracker_input(t), .step = key);
    else if (!had_won)
        draw_unanswered_heartbeats(t, x);
    if (had_won)
        outlook_set_headline(&x->outlook, "n%u became the leader after %s, but later stepped down",
                             node, DURATION(victory->first.ns - x->root.ns));
}

void raft_narrate_transfer(struct tracker *t, const void *trace)
{
    const Raft__Transfer *m = trace;
    struct incident *x = m->begun ? current_request_incident(t) : NULL;
    uint32_t *transfer = &((struct raft_story *)t->state)->servers[t->now.node].transfer;
    const struct incident *abandoned = m->begun ? NULL : incident_get(t, *transfer);
    if (abandoned)
        outcome_report(t, &raft_failed_transfer, m->to,
                       causes_of_wait(t, WAIT(t->now.node, node_bit(m->to), abandoned->root.ns)));
    if (!m->begun)
        fail_transfer(t,
                      PHRASE("n%u %s", m->to,
                             set_has(t->down, m->to) ? "was down" : "did not take over in time"));
    else if (incident_id(x) != *transfer)
        fail_transfer(t, "a newer transfer replaced it");
    if (!x)
        return;
    *transfer = x->id;
    x->nodes = node_bit(t->now.node); /* The tracker ends the command if this node goes down. */
    struct incident_step *s = step_replace(x, "transfer", t->now);
    s->minor = true;
    step_say(s, "n%u began to transfer the leadership to n%u.", t->now.node, m->to);
    incident_result(x, STATE(UNFOLDING), "n%u has not taken over from n%u yet", m->to, t->now.node);
}
