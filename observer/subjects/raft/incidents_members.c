/* Tracks which nodes belong to the Raft group, and describes membership changes. */
#include "subjects/raft/incidents.h"

#include <stdlib.h>
#include <string.h>

/* No event reports the first configuration, because every node derives it from its settings. */
void raft_find_founders(struct tracker *t, const struct entry *e)
{
    struct raft_story *r = t->state;
    uint64_t founders = tracker_setting(t, e->node, "founders");
    if (!set_has(t->members, e->node))
        return;
    FOR_NODES (node, t->nodes[e->node].founders)
        if ((!founders || node <= founders) && set_size(r->committed.voters) < RAFT_VOTERS_MAX)
            r->committed.voters |= node_bit(node);
}

/* Reads the arguments of a command such as "members n1 n2 n3 learners n4". */
static struct raft_configuration parse_command(struct tracker *t, const struct incident *x)
{
    struct entry e;
    struct raft_configuration c = {0};
    const Orrery__Operator *o =
        timeline_get(t->timeline, x->root.ordinal, &e)
            ? tracker_unpack(t, &orrery__operator__descriptor, e.head.payload)
            : NULL;
    node_set *list = &c.voters;
    for (size_t i = 0; o && i < o->command->do_->n_words; i++) {
        const char *word = o->command->do_->words[i];
        list = strcmp(word, "learners") == 0 ? &c.learners : list;
        *list |= node_bit(strtoull(word + (*word == 'n'), NULL, 10));
    }
    return c;
}

static bool has_requested_members(const struct raft_story *r, uint32_t node)
{
    const struct raft_configuration *c = configuration_of(r, node);
    return c->voters == r->requested.voters && c->learners == r->requested.learners;
}

static void begin_change(struct tracker *t, struct incident *x)
{
    struct raft_story *r = t->state;
    struct incident *earlier = unfinished_incident(t, r->reconfiguration);
    if (t->now.node != r->leader) {
        incident_result(x, STATE(FAILED), "n%u did not know that a new leader had replaced it",
                        t->now.node);
        return;
    }
    if (earlier)
        incident_result(earlier, STATE(ENDED), "Another membership command followed this one");
    r->reconfiguration = x->id;
    r->requested = parse_command(t, x);
    x->outlives_node = true;
    if (has_requested_members(r, r->leader) && configuration_of(r, r->leader) == &r->committed &&
        !r->committed.outgoing)
        incident_result(x, STATE(DONE), "The Raft group already had those members");
    else
        incident_result(x, STATE(UNFOLDING), "The membership change is not complete yet");
}

/* A follower never resends a command, and a lost one may leave no event. */
void raft_end_forwarding(struct tracker *t, uint64_t min_age_ns)
{
    struct raft_story *r = t->state;
    struct incident *x = unfinished_incident(t, r->forwarded);
    if (x && incident_age(t, x) < min_age_ns)
        return;
    if (x)
        incident_result(x, STATE(ENDED), "%s", PHRASE("%s", x->outlook.headline));
    r->forwarded = 0;
}

static void describe_forwarding(struct tracker *t, struct incident *x, node_set leader)
{
    bool reachable = (tracker_reachable(t, t->now.node) & leader) != 0;
    struct incident_step *s = step_replace(x, "forwarded", t->now);
    s->minor = true;
    step_say(s, "n%u forwarded the command to %s, its last known leader.", t->now.node,
             NAMES(t, leader));
    ARROW(t, x, t->now.ordinal, .step = "forwarded");
    if (x->has_result)
        return;
    raft_end_forwarding(t, 0);
    ((struct raft_story *)t->state)->forwarded = x->id;
    incident_result(x, reachable ? STATE(UNFOLDING) : STATE(FAILED),
                    "%s has not received the command that n%u forwarded", NAMES(t, leader),
                    t->now.node);
}

void raft_follow_commands(struct tracker *t, const struct entry *e)
{
    struct raft_story *r = t->state;
    bool forwarded = (e->head.body == BODY(SEND) || e->head.body == BODY(RECEIVE)) &&
                     e->head.kind == RAFT__MESSAGE__KIND_LEADER_ORDER;
    struct incident *x =
        forwarded || e->head.body == BODY(ORDER) ? current_request_incident(t) : NULL;
    if (!x)
        return;
    if (x->id == r->forwarded && set_has(r->leading, e->node))
        r->forwarded = 0;
    if (e->head.body == BODY(SEND))
        describe_forwarding(t, x, send_recipients(e));
    else if (strcmp(x->order.text, "snapshot") == 0)
        r->snapshot = x->id;
    else if (strcmp(x->order.text, "members") == 0 && set_has(r->leading, e->node))
        begin_change(t, x);
    /* Only a membership change can be rejected some time after its arrival. */
    t->nodes[e->node].last_command = e->node == r->leader ? r->reconfiguration : 0;
}

/* Until it is in the log, the requested membership exists only in the leader's memory. */
void raft_abandon_membership_change(struct tracker *t)
{
    const struct raft_story *r = t->state;
    struct incident *x = unfinished_incident(t, r->reconfiguration);
    if (!x || has_requested_members(r, t->now.node))
        return;
    step_say(step_add_event(x, "interrupted", t->now),
             "n%u won an election before the requested configuration was in its log. Send the "
             "command again to finish the change.",
             t->now.node);
    incident_result(x, STATE(FAILED), "An election interrupted the membership change");
}

void raft_narrate_membership(struct tracker *t, const void *trace)
{
    const Raft__Membership *m = trace;
    struct raft_story *r = t->state;
    uint32_t node = t->now.node;
    if (!m->members)
        return;
    struct raft_configuration c = {.voters = set_of(m->members->voters, m->members->n_voters),
                                   .learners = set_of(m->members->learners, m->members->n_learners),
                                   .outgoing = set_of(m->members->outgoing, m->members->n_outgoing),
                                   .index = m->index};
    node_set added = c.learners & ~configured_nodes(r);
    r->servers[node].configuration = c;
    r->committed = m->committed && c.index > r->committed.index ? c : r->committed;
    r->no_majority = !raft_electable_nodes(t);
    outcome_close(t, &raft_not_a_member, configured_nodes(r), 0);
    struct incident *x = unfinished_incident(t, r->reconfiguration);
    if (!x || node != r->leader || !set_has(r->leading, node))
        return;
    if (added)
        step_say(step_replace(x, "learners", t->now),
                 "n%u added %s as %s. A learner receives the log but does not vote.", node,
                 NAMES(t, added), agree(added, "a learner", "learners"));
    if (c.outgoing && !m->committed) {
        step_say(step_replace(x, "joint", t->now),
                 "n%u entered joint consensus, which needs a majority of both the old and the new "
                 "voters.",
                 node);
    } else if (!c.outgoing && m->committed && has_requested_members(r, node)) {
        struct incident_step *s = step_replace(x, "voters", t->now);
        s->major = true;
        step_say(s, "n%u committed the new configuration, in which %s %s.", node,
                 NAMES(t, c.voters), agree(c.voters, "is the only voter", "are the voters"));
        incident_result(x, STATE(DONE), "The membership change took %s",
                        DURATION(incident_age(t, x)));
    }
}
