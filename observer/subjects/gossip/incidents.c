/* Explains gossip and SWIM incidents to the user, such as failed probes, suspicions and their
 * refutation, and the spread of rumors. */
#include "subjects/gossip/gossip.h"

#include "gossip.pb-c.h"
#include "incidents/narrator.h"

#include <string.h>

enum { MEMBERSHIP, EXCHANGE_MS }; /* Positions in the narrator's `settings` array. */
enum { UPDATES_MAX = 16, DRAWN_MAX = 16 };

struct belief {
    Gossip__Rank rank;
    bool known;
    uint32_t incident; /* The incident that explains the suspicion. */
    /* The number of gossip hops over which this report about the member has traveled. */
    uint32_t hops;
};

/* The probe that an incident describes in detail as an example. */
struct probe {
    uint32_t incident, target, number;
    node_set helpers;
};

struct update {
    uint32_t incident, origin, generation, number;
};

struct story {
    struct belief beliefs[NODE_SET_SIZE][NODE_SET_SIZE]; /* Indexed by [observer][member]. */
    /* The event in which each node last pinged each other node, indexed by [sender][target]. */
    struct event_ref pings[NODE_SET_SIZE][NODE_SET_SIZE];
    struct probe probes[NODE_SET_SIZE];
    node_set probing;
    struct update updates[UPDATES_MAX];
    size_t n_updates;
};

/* Returns whether the fault isolates, slows or pauses the suspecting node (`observer`) rather than
 * the suspected node (`member`). */
static bool fault_affects_observer(const struct incident *x, uint32_t observer, uint32_t member)
{
    return (x->splits || x->verb == VERB(PAUSE) || (x->delays && x->outages > 2)) &&
           set_has(x->nodes, observer) && !set_has(x->nodes, member);
}

static void describe_indirect_probe_start(struct tracker *t, const Gossip__PingRequest *m,
                                          node_set helper)
{
    struct story *story = t->state;
    uint32_t node = t->now.node;
    struct probe *p = &story->probes[node];
    if (!node_bit(m->about))
        return;
    struct event_ref ping = story->pings[node][m->about];
    if (!set_has(story->probing, node) || p->number != m->number) {
        struct incident *cause = cause_of_no_reply(t, node, node_bit(m->about), ping.ns);
        story->probing &= ~node_bit(node);
        if (cause && step_find(cause, "relayed") && !step_find(cause, "suspected") &&
            !set_has(step_find(cause, "relayed")->nodes, node)) {
            struct incident_step *s = step_add_event(cause, "other probes", t->now);
            s->minor = true;
            step_say(s, "%s also missed a reply and tried an indirect probe.", NAMES(t, s->nodes));
        }
        if (!cause || step_find(cause, "probe") || step_find(cause, "suspected") ||
            fault_affects_observer(cause, node, m->about))
            return;
        *p = (struct probe){cause->id, m->about, m->number, 0};
        story->probing |= node_bit(node);
        ARROW(t, cause, ping.ordinal, .step = "probe");
    }
    struct incident *x = incident_get(t, p->incident);
    if (!x)
        return;
    p->helpers |= helper;
    step_say(step_add_event(x, "probe", t->now),
             "n%u pinged n%u and got no reply in %s, so it asked %s to try.", node, m->about,
             DURATION(tracker_since(t, ping.ns)), NAMES(t, p->helpers));
    ARROW(t, x, t->now.ordinal, .step = "probe");
}

static void describe_indirect_probe_message(struct tracker *t, const struct entry *e,
                                            const Gossip__Message *m, uint32_t prober)
{
    struct story *story = t->state;
    const struct probe *p = &story->probes[prober];
    struct incident *x = incident_get(t, p->incident);
    bool helps = e->head.body == BODY(SEND) && set_has(p->helpers, e->node);
    bool returns = e->head.body == BODY(RECEIVE) && e->node == prober;
    uint32_t from = t->nodes[e->node].input_from;
    if (!x)
        return;
    if (helps && m->kind_case == GOSSIP__MESSAGE__KIND_PING && from == prober)
        ARROW(t, x, e->ordinal, .step = "probe", .only = node_bit(p->target));
    if (helps && m->kind_case == GOSSIP__MESSAGE__KIND_ACK && m->ack->about == p->target &&
        m->ack->number == p->number)
        ARROW(t, x, tracker_input(t), .step = "relayed", .emphasis = EMPHASIS(POSITIVE));
    if (returns && m->kind_case == GOSSIP__MESSAGE__KIND_NACK && m->nack->number == p->number)
        ARROW(t, x, e->ordinal, .step = "suspected", .emphasis = EMPHASIS(NEGATIVE));
    if (!returns || m->kind_case != GOSSIP__MESSAGE__KIND_ACK || m->ack->number != p->number)
        return;
    story->probing &= ~node_bit(prober);
    if (step_find(x, "suspected"))
        return; /* The incident already reports a suspicion, so leave out this successful probe. */
    step_say(step_add_event(x, "relayed", t->now), "%s, so n%u did not suspect n%u.",
             m->ack->about ? PHRASE("n%u got a reply and passed it on", from)
                           : "The reply arrived after all",
             prober, p->target);
    ARROW(t, x, e->ordinal, .step = "relayed", .emphasis = EMPHASIS(POSITIVE));
    if (!x->has_result)
        incident_result(x, STATE(TOLERATED), "%s showed that n%u was alive",
                        m->ack->about ? "An indirect probe" : "A late reply", p->target);
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    bool sends = e->head.body == BODY(SEND);
    if (!sends && e->head.body != BODY(RECEIVE))
        return;
    /* Record only direct pings. A ping triggered by a message is an indirect probe for another
     * node. */
    if (sends && e->head.kind == GOSSIP__MESSAGE__KIND_PING && !t->nodes[e->node].input_from)
        story->pings[e->node][set_next(send_recipients(e), 0)] = t->now;
    story->probing &= ~t->down;
    if (!story->probing && e->head.kind != GOSSIP__MESSAGE__KIND_PING_REQUEST)
        return;
    const Gossip__Message *m = tracker_unpack_message(t, &gossip__message__descriptor, e);
    if (m && sends && m->kind_case == GOSSIP__MESSAGE__KIND_PING_REQUEST)
        describe_indirect_probe_start(t, m->ping_request, send_recipients(e));
    FOR_NODES (prober, m ? story->probing : 0)
        describe_indirect_probe_message(t, e, m, prober);
}

static void on_probe_failed(struct tracker *t, const void *trace)
{
    const Gossip__Unanswered *m = trace;
    struct story *story = t->state;
    uint32_t node = t->now.node;
    bool described = set_has(story->probing, node) && story->probes[node].number == m->number;
    story->probing &= ~node_bit(node);
    if (!node_bit(m->about) || story->beliefs[node][m->about].rank != GOSSIP__RANK__ALIVE)
        return;
    struct incident *x =
        described ? incident_get(t, story->probes[node].incident)
                  : cause_of_no_reply(t, node, node_bit(m->about), tracker_ago(t, m->waited_ns));
    if (t->nodes[m->about].down.active && t->nodes[m->about].down.fault != incident_id(x)) {
        x = incident_get(t, t->nodes[m->about].down.fault);
        described = false;
    }
    x = x ? x : incident_open(t, KIND(PROTOCOL), "False suspicion");
    story->beliefs[node][m->about].incident = x->id;
    if (fault_affects_observer(x, node, m->about)) {
        struct incident_step *s = step_add_event(x, "suspected others", t->now);
        s->about |= node_bit(m->about);
        s->minor = true;
        step_say(s, "%s got no replies from %s and suspected %s.", NAMES(t, s->nodes),
                 step_format_peers(t, s).text, agree(s->about, "it", "them"));
    } else if (!step_find(x, "suspected")) {
        struct incident_step *s = step_add_event(x, "suspected", t->now);
        s->about = node_bit(m->about);
        step_say(s, "%s, so n%u suspected n%u.",
                 described ? "The indirect probes brought no reply either"
                           : PHRASE("A %sprobe by n%u went unanswered",
                                    step_find(x, "probe") ? "separate " : "", node),
                 node, m->about);
        if (!described)
            ARROW(t, x, story->pings[node][m->about].ordinal, .step = "suspected");
        incident_result(x, STATE(DETECTED), "n%u suspected n%u %s", node, m->about,
                        x->kind == KIND(PROTOCOL)
                            ? "although it was running"
                            : PHRASE("after %s", DURATION(incident_age(t, x))));
    } else if (x->delays && !set_has(step_find(x, "suspected")->about, m->about)) {
        struct incident_step *s = step_add_event(x, "also suspected", t->now);
        s->about |= node_bit(m->about);
        step_say(s, "More probes timed out, so %s %s suspected too.", NAMES(t, s->about),
                 agree(s->about, "was", "were"));
    }
}

/* Returns the running nodes in `observers` that consider one of `members` to be in a state from
 * `low` to `high`. The states are ordered alive, suspected, dead. */
static node_set observers_with_belief(const struct tracker *t, node_set observers, node_set members,
                                      Gossip__Rank low, Gossip__Rank high)
{
    const struct story *story = t->state;
    node_set found = 0;
    FOR_NODES (node, observers & tracker_running(t))
        FOR_NODES (member, members & ~node_bit(node)) {
            const struct belief *b = &story->beliefs[node][member];
            found |= b->known && b->rank >= low && b->rank <= high ? node_bit(node) : 0;
        }
    return found;
}

/* Returns the running members that can reach no peer, or an empty set if all of them are
 * isolated. */
static node_set isolated_members(const struct tracker *t)
{
    node_set running = t->members & tracker_running(t), alone = 0;
    FOR_NODES (node, running)
        alone |= tracker_reachable(t, node) == node_bit(node) ? node_bit(node) : 0;
    return alone == running ? 0 : alone;
}

/* Returns the running nodes that are suspected or considered dead by a peer that can reach them. */
static node_set find_wrongly_suspected(const struct tracker *t)
{
    node_set found = 0;
    FOR_NODES (node, tracker_running(t))
        if (observers_with_belief(t, tracker_reachable(t, node), node_bit(node),
                                  GOSSIP__RANK__SUSPECTED, GOSSIP__RANK__DEAD))
            found |= node_bit(node);
    return found;
}

/* Returns the running nodes, other than `members`, that still consider one of `members` alive or
 * merely suspected. */
static node_set nodes_unaware_of_death(const struct tracker *t, node_set members)
{
    return observers_with_belief(t, ~members, members, GOSSIP__RANK__ALIVE,
                                 GOSSIP__RANK__SUSPECTED);
}

/* Updates the incident when a node marks a member as dead. The first suspected member is described
 * in detail, and any others are summarized in one sentence. */
static void on_member_dead(struct tracker *t, struct incident *x, const Gossip__Belief *m,
                           const struct belief *b)
{
    uint32_t node = t->now.node;
    const struct incident_step *suspected = step_find(x, "suspected");
    bool followed = !suspected || set_has(suspected->about, m->about);
    bool hearsay = m->why == GOSSIP__REASON__HEARSAY;
    if (followed && !hearsay) {
        struct incident_step *s = step_add_event(x, "dead", t->now);
        if (m->why == GOSSIP__REASON__EXPIRED)
            step_say(s, "No refutation from n%u arrived %s, so %s declared it dead.", m->about,
                     s->count == 1 ? PHRASE("within %s", DURATION(m->limit_ns)) : "in time",
                     NAMES(t, s->nodes));
        else
            step_say(s, "%s declared n%u dead.", NAMES(t, s->nodes), m->about);
    } else if (followed) {
        struct incident_step *s = step_add_event(x, "spread", t->now);
        s->minor = true;
        s->total = b->hops > s->total ? b->hops : s->total;
        step_say(s, "The news reached %s in %s%s.", NAMES(t, s->nodes),
                 s->total > 1 ? "at most " : "", COUNT(s->total, "hop", "hops"));
        if (s->count <= DRAWN_MAX)
            ARROW(t, x, tracker_input(t), .step = "spread",
                  .label = PHRASE("n%u is dead", m->about));
    } else {
        struct incident_step *s = step_add_event(x, "also dead", t->now);
        s->about |= node_bit(m->about);
        step_say(s, "%s, which %s also suspected, %s declared dead.", NAMES(t, s->about),
                 agree(s->about, "was", "were"), agree(s->about, "was", "were"));
    }
    band_end(x, node, BAND(WAITING), t->now.ns);
    band_set(x, node, BAND(INFORMED), t->now.ns, 0,
             hearsay ? "" : PHRASE("considers n%u dead", m->about));
    node_set others = t->members & ~x->nodes, unaware = nodes_unaware_of_death(t, x->nodes);
    if (!set_has(x->nodes, m->about) || !others || step_find(x, "known") ||
        (unaware & ~isolated_members(t)))
        return;
    struct phrase took = phrase_duration(incident_age(t, x));
    (void)step_add_event(x, "known", t->now);
    if (unaware)
        incident_result(x, STATE(DETECTED), "The connected nodes considered %s dead after %s",
                        NAMES(t, x->nodes), took.text);
    else if (x->nodes == node_bit(m->about) && x->verb == VERB(KILL))
        incident_result(x, STATE(DETECTED), "Every running node knew of n%u's crash after %s",
                        m->about, took.text);
    else
        incident_result(x, STATE(DETECTED), "The other %snodes considered %s dead after %s",
                        others & ~tracker_running(t) ? "running " : "", NAMES(t, x->nodes),
                        took.text);
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("%s after %s",
                    unaware || (x->nodes & ~t->down) ? "considered dead" : "everyone knew",
                    took.text));
}

/* Returns the incident that should report the end of a suspicion: the repair if there is one, and
 * otherwise the original cause. */
static struct incident *find_recovery_incident(const struct tracker *t, uint32_t observer,
                                               uint32_t member, uint32_t cause_id)
{
    struct incident *cause = incident_get(t, cause_id);
    struct incident *repair = cause ? incident_get(t, cause->repaired_by) : NULL;
    /* Look for a partial repair that reconnected the two nodes. */
    if (!repair && cause && !cause->delays)
        repair = find_reconnecting_repair(t, observer, node_bit(member), cause->root.ns);
    return repair ? repair : cause;
}

static void on_member_alive(struct tracker *t, uint32_t member, const struct belief *b)
{
    struct incident *x = find_recovery_incident(t, t->now.node, member, b->incident);
    band_end(incident_get(t, b->incident), t->now.node, BAND(WAITING), t->now.ns);
    band_end(incident_get(t, b->incident), t->now.node, BAND(INFORMED), t->now.ns);
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, "alive", t->now);
    s->about |= node_bit(member);
    s->minor = x->outages && set_size(s->about) > 1;
    if (set_size(s->about) == 1)
        step_say(s, "%s marked n%u as alive again.", NAMES(t, s->nodes), member);
    else
        step_say(s, "As the news spread, %s were marked as alive again.", NAMES(t, s->about));
    if (s->count <= DRAWN_MAX)
        ARROW(t, x, tracker_input(t), .step = "alive", .label = PHRASE("n%u is alive", member));
    if (x->outages || observers_with_belief(t, tracker_reachable(t, member), s->about,
                                            GOSSIP__RANK__SUSPECTED, GOSSIP__RANK__DEAD))
        return;
    incident_result(x, STATE(RECOVERED), "%s %s considered alive again after %s",
                    NAMES(t, s->about), agree(s->about, "was", "were"),
                    DURATION(incident_age(t, x)));
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("alive again after %s", DURATION(incident_age(t, x))));
}

/* Describes how the first suspicion of an incident reaches the nodes that did not probe. */
static void describe_suspicion_spread(struct tracker *t, struct incident *x, uint32_t member)
{
    const struct incident_step *suspected = step_find(x, "suspected");
    if (!suspected || !set_has(suspected->about, member) || step_find(x, "alive") ||
        step_find(x, "dead"))
        return;
    struct incident_step *s = step_add_event(x, "suspicion spread", t->now);
    s->minor = true;
    step_say(s, "Gossip carried the suspicion to %s.", NAMES(t, s->nodes));
    if (s->count == 1)
        ARROW(t, x, tracker_input(t), .step = "suspicion spread",
              .label = PHRASE("n%u is suspected", member));
}

/* A node that was cut off suspected healthy peers, and it spreads that belief after the repair. */
static void describe_outdated_report(struct tracker *t, struct incident *repair,
                                     const Gossip__Belief *m)
{
    if (!repair || !set_has(tracker_running(t), m->about) || step_find(repair, "outdated"))
        return;
    step_say(
        step_add_event(repair, "outdated", t->now),
        "n%u had lost contact with n%u during the partition, so it wrongly told n%u that n%u %s.",
        m->from, m->about, t->now.node, m->about,
        m->rank == GOSSIP__RANK__DEAD ? "was dead" : "might have failed");
    ARROW(t, repair, tracker_input(t), .step = "outdated");
}

static void on_member_state(struct tracker *t, const void *trace)
{
    const Gossip__Belief *m = trace;
    struct story *story = t->state;
    uint32_t node = t->now.node;
    if (!node_bit(m->about))
        return;
    struct belief *b = &story->beliefs[node][m->about], before = *b;
    b->known = true;
    b->rank = m->rank;
    if (m->rank == before.rank)
        return;
    if (m->rank == GOSSIP__RANK__ALIVE) {
        on_member_alive(t, m->about, b);
        return;
    }
    bool hearsay = m->why == GOSSIP__REASON__HEARSAY && node_bit(m->from);
    b->hops = hearsay ? story->beliefs[m->from][m->about].hops + 1 : 0;
    if (hearsay)
        b->incident = story->beliefs[m->from][m->about].incident;
    if (m->rank > GOSSIP__RANK__DEAD)
        b->incident = 0;
    struct incident *x = incident_get(t, b->incident);
    if (x && hearsay && x->splits && set_has(x->nodes, m->from) &&
        !(x->nodes & (node_bit(node) | node_bit(m->about))))
        describe_outdated_report(t, incident_get(t, x->repaired_by), m);
    if (!x || fault_affects_observer(x, node, m->about) || step_find(x, "known") ||
        (x->splits && !set_has(x->nodes, m->about)))
        return;
    if (m->rank == GOSSIP__RANK__SUSPECTED && hearsay)
        describe_suspicion_spread(t, x, m->about);
    if (m->rank == GOSSIP__RANK__SUSPECTED && !step_find(x, "alive"))
        band_set(x, node, BAND(WAITING), t->now.ns, 0, PHRASE("suspects n%u", m->about))->faint =
            hearsay;
    else if (m->rank == GOSSIP__RANK__DEAD)
        on_member_dead(t, x, m, b);
}

static void on_self_announcement(struct tracker *t, const void *trace)
{
    const Gossip__Said *m = trace;
    const struct story *story = t->state;
    uint32_t node = t->now.node;
    struct incident *x = incident_get(t, t->nodes[node].down.repair);
    if (x && m->cause == GOSSIP__CAUSE__STARTED) {
        struct incident_step *s = step_add_event(x, "announced", t->now);
        step_say(s, "%s announced that %s alive.", NAMES(t, s->nodes),
                 agree(s->nodes, "it was", "they were"));
    }
    if (m->cause != GOSSIP__CAUSE__REFUTED || !node_bit(m->told_by) || !m->against)
        return;
    x = find_recovery_incident(t, m->told_by, node, story->beliefs[m->told_by][node].incident);
    if (!x)
        return;
    struct incident_step *s = step_add_event(x, "refuted", t->now);
    const char *claim = m->against->rank == GOSSIP__RANK__DEAD ? "considered dead" : "suspected";
    s->about |= node_bit(m->told_by);
    if (s->count <= DRAWN_MAX / 2)
        ARROW(t, x, tracker_input(t), .step = "refuted", .label = PHRASE("n%u is %s", node, claim));
    if (s->count > 1) {
        step_say(s, "%s refuted the claims that %s had failed, which came from %s.",
                 NAMES(t, s->nodes), agree(s->nodes, "it", "they"), NAMES(t, s->about));
        return;
    }
    step_say(s, "n%u learned from n%u that it was %s, and refuted this with incarnation number %u.",
             node, m->told_by, claim, m->incarnation);
}

/* If a rumor has not spread beyond `origin`, the node that published it, sets the status of the
 * rumor's incident to say why. */
static void describe_unshared_update(const struct tracker *t, struct incident *x, uint32_t origin)
{
    if (!x || x->steps[0].about || set_size(t->members) < 2 || x->outlook.state == STATE(FAILED))
        return;
    x->changed = true;
    if (!set_has(t->members & ~t->down, origin))
        outlook_say(&x->outlook, STATE(FAILED), "It had reached no other node when n%u stopped.",
                    origin);
    else if (tracker_reachable(t, origin) == node_bit(origin))
        outlook_say(
            &x->outlook, STATE(BLOCKED),
            "It has reached no other node, because n%u cannot exchange messages with any of them.",
            origin);
    else
        outlook_say(&x->outlook, STATE(UNFOLDING), "It has not reached any other node yet.");
}

static void describe_unshared_updates(const struct tracker *t)
{
    const struct story *story = t->state;
    for (const struct update *u = story->updates; u < story->updates + UPDATES_MAX; u++)
        describe_unshared_update(t, incident_get(t, u->incident), u->origin);
}

static void on_rumor_published(struct tracker *t, const void *trace)
{
    const Gossip__Told *m = trace;
    struct story *story = t->state;
    struct incident *x = current_request_incident(t);
    if (!x)
        return;
    x->label = "Update";
    x->request = phrase_of("\"%s\"", DATA(m->text));
    step_say(x->steps, "%s published the update %s.", NAMES(t, x->nodes), x->request.text);
    incident_result(x, STATE(DONE), "%s published the update %s", NAMES(t, x->nodes),
                    x->request.text);
    band_set(x, t->now.node, BAND(INFORMED), t->now.ns, 0, "has the update");
    struct update *slot = &story->updates[story->n_updates++ % UPDATES_MAX];
    struct incident *untracked = incident_get(t, slot->incident);
    if (untracked) { /* Close the incident of the old rumor whose slot is being reused. */
        outlook_say(&untracked->outlook, STATE(DONE), "%s", "");
        untracked->changed = true;
    }
    *slot = (struct update){x->id, t->now.node, m->generation, m->number};
    describe_unshared_update(t, x, t->now.node);
}

static void on_rumor_received(struct tracker *t, const void *trace)
{
    const Gossip__Heard *m = trace;
    const struct story *story = t->state;
    struct incident *x = NULL;
    for (const struct update *u = story->updates; u < story->updates + UPDATES_MAX; u++)
        if (u->origin == m->origin && u->generation == m->generation && u->number == m->number)
            x = incident_get(t, u->incident);
    if (!x || set_has(x->steps[0].about | x->nodes, t->now.node))
        return;
    const char *key = m->hops <= 1 ? "direct" : "indirect";
    struct incident_step *s = step_add_event(x, key, t->now);
    node_set informed = x->steps[0].about |= x->nodes | node_bit(t->now.node);
    node_set missing = t->members & ~informed;
    x->outlives_node = true;
    s->total = m->hops > s->total ? m->hops : s->total;
    if (m->hops <= 1)
        step_say(s, "%s received it directly from %s.", NAMES(t, s->nodes), NAMES(t, x->nodes));
    else
        step_say(s, "%s received it from other nodes, in at most %s.", NAMES(t, s->nodes),
                 COUNT(s->total, "hop", "hops"));
    ARROW(t, x, tracker_input(t), .step = key, .label = x->request.text);
    band_set(x, t->now.node, BAND(INFORMED), t->now.ns, 0, "");
    incident_result(x, STATE(DONE), "The update %s reached %u of %u nodes in %s", x->request.text,
                    set_size(informed), set_size(informed | missing), DURATION(incident_age(t, x)));
    outlook_say(&x->outlook, missing & ~t->down ? STATE(UNFOLDING) : STATE(DONE), "%s",
                missing ? PHRASE("It has yet to reach %s.", NAMES(t, missing)) : "");
    if (missing && tracker_numeric_setting(t, t->now.node, EXCHANGE_MS))
        outlook_append(&x->outlook, "Gossip can miss a node, which must then wait for a periodic "
                                    "state sync with an informed peer.");
}

/* Adds a sentence to the status if a rumor that was published before the repair `x` has not reached
 * all connected nodes yet. */
static void append_pending_update(const struct tracker *t, const struct incident *x,
                                  struct outlook *o)
{
    const struct story *story = t->state;
    for (const struct update *u = story->updates; u < story->updates + UPDATES_MAX; u++) {
        const struct incident *update = u->incident < x->id ? incident_get(t, u->incident) : NULL;
        if (!update || update->outlook.state == STATE(FAILED))
            continue;
        node_set missing = tracker_reachable(t, u->origin) & t->members &
                           ~(update->nodes | update->steps[0].about);
        if (missing) {
            outlook_append(o, "The update %s has yet to spread to %s.", update->request.text,
                           NAMES(t, missing));
            return;
        }
    }
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    node_set running = tracker_running(t), alone = isolated_members(t);
    node_set mistaken = x->id == t->latest || x->delays ? find_wrongly_suspected(t) : 0;
    bool on_links = x->verb == VERB(CUT) || x->verb == VERB(LINK) || x->verb == VERB(HOLD);
    node_set lost = x->splits && x->outages               ? x->nodes
                    : x->kind == KIND(FAULT) && !on_links ? x->nodes & ~running
                                                          : 0;
    node_set unaware = nodes_unaware_of_death(t, lost) & ~alone;
    if (!tracker_numeric_setting(t, set_next(running, 0), MEMBERSHIP))
        outlook_say(
            o, state_when_working(x),
            "Failure detection is turned off. Updates spread among the nodes that are connected.");
    else if (unaware &&
             observers_with_belief(t, ~lost, lost, GOSSIP__RANK__DEAD, GOSSIP__RANK__DEAD))
        outlook_say(o, STATE(UNFOLDING), "The news has not reached %s yet.", NAMES(t, unaware));
    else if (unaware && observers_with_belief(t, ~lost, lost, GOSSIP__RANK__SUSPECTED,
                                              GOSSIP__RANK__SUSPECTED))
        outlook_say(o, STATE(UNFOLDING),
                    "%s will be declared dead unless it refutes the suspicion in time.",
                    set_size(lost) == 1 ? NAMES(t, lost) : "A suspect");
    else if (unaware)
        outlook_say(o, STATE(UNFOLDING), "No node will suspect %s until a probe fails.",
                    NAMES(t, lost));
    else if (lost)
        outlook_say(o, STATE(DETECTED), "The remaining nodes keep gossiping without %s%s.",
                    NAMES(t, lost),
                    !(lost & ~running)
                        ? PHRASE(", although %s still running", agree(lost, "it is", "they are"))
                        : "");
    else if (mistaken && x->delays)
        outlook_say(o, STATE(UNFOLDING),
                    "Gossip continues, but a late or lost reply looks like a crash. At the moment, "
                    "%s %s wrongly suspected or considered dead.",
                    NAMES(t, mistaken), agree(mistaken, "is", "are"));
    else if (mistaken)
        outlook_say(o, STATE(UNFOLDING), "Some nodes have not heard yet that %s %s alive.",
                    NAMES(t, mistaken), agree(mistaken, "is", "are"));
    else
        outlook_say(o, state_when_working(x),
                    "Gossip continues, and no node suspects a peer that it can reach.");
    if (alone & ~lost)
        outlook_append(o, "%s %s still isolated and cannot hear any news.", NAMES(t, alone & ~lost),
                       agree(alone & ~lost, "is", "are"));
    if (x->kind == KIND(REPAIR))
        append_pending_update(t, x, o);
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    describe_unshared_updates(t);
    if (!tracker_numeric_setting(t, set_next(t->members, 0), MEMBERSHIP))
        return;
    x->own_steps = x->kind == KIND(REPAIR) && x->verb != VERB(RESTART)
                       ? find_wrongly_suspected(t) != 0
                       : x->verb != VERB(LINK) && x->verb != VERB(ADD);
    if (x->kind == KIND(FAULT) && (x->splits || x->verb == VERB(KILL) || x->verb == VERB(PAUSE)) &&
        !nodes_unaware_of_death(t, x->nodes) &&
        observers_with_belief(t, ~x->nodes, x->nodes, GOSSIP__RANK__DEAD, GOSSIP__RANK__DEAD))
        step_append(x->steps, "The running nodes already considered %s dead.", NAMES(t, x->nodes));
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    struct story *story = t->state;
    (void)x;
    memset(story->beliefs[node], 0, sizeof story->beliefs[node]);
    describe_unshared_updates(t);
}

static const struct trace_handler traces[] = {
    {&gossip__unanswered__descriptor, on_probe_failed, NULL},
    {&gossip__belief__descriptor, on_member_state, NULL},
    {&gossip__said__descriptor, on_self_announcement, NULL},
    {&gossip__told__descriptor, on_rumor_published, NULL},
    {&gossip__heard__descriptor, on_rumor_received, NULL},
    {0},
};

const struct narrator gossip_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .settings = {{"membership", "true"}, {"exchange_ms", "30000"}},
    .event = on_event,
    .opened = on_incident_opened,
    .spawned = on_node_spawned,
    .outlook = describe_status,
    .own_arrows = true,
};
