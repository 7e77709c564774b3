/* Tracks which nodes belong to the Raft group, and describes membership changes. */
#include "subjects/raft/incidents.h"

#include <string.h>

enum { VOTERS_MAX = 16 }; /* MEMBERS_MAX in node/protocols/raft/state.h. */

/* No event reports the first configuration, because every node derives it from its settings. */
static void find_founders(struct tracker *t, const struct entry *e)
{
    struct raft_story *r = t->state;
    const Orrery__Start *start = timeline_start_of(t->timeline, e->node, e->boot);
    uint64_t founders = tracker_setting(t, e->node, "founders");
    if (!start || !start->n_instances || !set_has(t->members, e->node))
        return;
    const Orrery__Instance *own = start->instances[0];
    FOR_NODES (node, own->n_members ? set_of(own->members, own->n_members)
                                    : set_of(start->members, start->n_members))
        if ((!founders || node <= founders) && set_size(r->voters) < VOTERS_MAX)
            r->voters |= node_bit(node);
}

void raft_follow_commands(struct tracker *t, const struct entry *e)
{
    struct raft_story *r = t->state;
    if (e->head.body == BODY(START) && !r->voters)
        find_founders(t, e);
    struct incident *x = current_request_incident(t);
    if (!x || x->verb != VERB(DO) || x->asks)
        return;
    t->nodes[e->node].last_command = x->id;
    if (strcmp(x->order.text, "members") == 0) {
        r->reconfiguration = x->id;
        x->outlives_node = true;
    }

    if (e->head.body == BODY(SEND) && (e->head.kind == RAFT__MESSAGE__KIND_LEADER_ORDER ||
                                       e->head.kind == RAFT__MESSAGE__KIND_TIMEOUT_NOW))
        ARROW(t, x, e->ordinal, .step = "root");
}

static void describe_change(struct tracker *t, struct incident *x, bool committed,
                            node_set new_learners)
{
    const struct raft_story *r = t->state;
    uint32_t leader = t->now.node;
    if (new_learners) {
        step_say(step_replace(x, "learners", t->now),
                 "n%u added %s as %s. A learner receives the log but does not vote.", leader,
                 NAMES(t, new_learners), agree(new_learners, "a learner", "learners"));
    } else if (r->outgoing && !committed) {
        step_say(step_replace(x, "joint", t->now),
                 "n%u entered joint consensus, which needs a majority of both the old and the new "
                 "voters.",
                 leader);
    } else if (!r->outgoing && committed && step_find(x, "joint")) {
        step_say(step_replace(x, "voters", t->now),
                 "n%u committed the new configuration, in which %s %s.", leader,
                 NAMES(t, r->voters), agree(r->voters, "votes", "vote"));
    }
    /* A new voter starts as a learner, which is the goal only if the command says so. */
    if (step_find(x, "voters") ||
        (committed && !r->outgoing &&
         (!step_find(x, "learners") || strstr(x->request.text, " learners"))))
        incident_result(x, STATE(DONE), "The Raft group had %s%s after %s",
                        COUNT(set_size(r->voters), "voter", "voters"),
                        r->learners
                            ? PHRASE(" and %s", COUNT(set_size(r->learners), "learner", "learners"))
                            : "",
                        DURATION(incident_age(t, x)));
    else
        incident_result(x, STATE(UNFOLDING), "The membership change is not complete yet");
}

/* Until joint consensus begins, the requested membership exists only in the leader's memory. */
void raft_abandon_membership_change(struct tracker *t)
{
    struct incident *x = incident_get(t, ((struct raft_story *)t->state)->reconfiguration);
    if (!x || x->outlook.state != STATE(UNFOLDING) || !step_find(x, "learners") ||
        step_find(x, "joint"))
        return;
    step_say(
        step_add_event(x, "interrupted", t->now),
        "n%u won a new election before joint consensus had begun, so no learner became a voter.",
        t->now.node);
    incident_result(x, STATE(FAILED), "An election interrupted the membership change");
    outlook_say(&x->outlook, STATE(FAILED), "Send the command again to finish the change.");
}

void raft_narrate_membership(struct tracker *t, const void *trace)
{
    const Raft__Membership *m = trace;
    struct raft_story *r = t->state;
    if (!m->members || (r->leader && t->now.node != r->leader))
        return;
    node_set learners = r->learners;
    r->voters = set_of(m->members->voters, m->members->n_voters);
    r->outgoing = set_of(m->members->outgoing, m->members->n_outgoing);
    r->learners = set_of(m->members->learners, m->members->n_learners);
    struct incident *x = incident_get(t, r->reconfiguration);
    if (x && set_has(r->leading, t->now.node) && !step_find(x, "voters") &&
        x->outlook.state != STATE(FAILED))
        describe_change(t, x, m->committed, r->learners & ~learners);
}

void raft_describe_outsiders(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    const struct raft_story *r = t->state;
    node_set outsiders = t->members & tracker_running(t) & ~configured_nodes(t);
    node_set removed = r->voters & ~t->all, wanted = (r->voters & t->all) | outsiders;
    CLAIM(t, x, o, OP(WRITE), VERDICT(BLOCKED), outsiders,
          PHRASE("%s of the Raft group",
                 agree(outsiders, "it is not a member", "they are not members")),
          .verb = "commit", .tolerable = true);
    if (removed)
        outlook_append(o, "%s still %s until a membership change removes %s.", NAMES(t, removed),
                       agree(removed, "counts as a voter", "count as voters"),
                       agree(removed, "it", "them"));
    if (set_size(wanted) > VOTERS_MAX) {
        outlook_append(o, "A Raft group in Orrery has at most %d voters.", VOTERS_MAX);
    } else if ((outsiders || removed) && x->kind == KIND(CHANGE)) {
        struct phrase command = phrase_of("do n%u members", r->leader);
        FOR_NODES (node, wanted)
            command = phrase_of("%s n%u", command.text, node);
        outlook_append(o, "To change the membership, run \"%s\".", command.text);
        outlook_suggest(o, "Change the membership", command.text);
    }
}
