/* Explains SWIM's failed probes, suspicions and refutations to the user.
 *
 * Many suspicions can be in progress at once, so the steps of a fault follow only the first one.
 * The status line lists the others. */
#include "subjects/gossip/gossip.h"

#include "subjects/gossip/incidents.h"

#include <string.h>

enum { SUMMARY_DRAWN_MAX = 3 }; /* The arrows of a step that is not about the followed member. */

/* Returns whether `node` is on the smaller side of the partition `x`. The steps describe a
 * partition as the larger side sees it. */
static bool is_cut_off(const struct incident *x, uint32_t node)
{
    return x->splits && set_has(x->nodes, node);
}

static bool step_mentions(const struct incident *x, const char *key, uint32_t member)
{
    const struct incident_step *s = x ? step_find(x, key) : NULL;
    return s && set_has(s->about, member);
}

/* Returns the fault that keeps `observer` from reaching `member` by any path, or NULL. */
static struct incident *find_blocking_fault(const struct tracker *t, uint32_t observer,
                                            uint32_t member)
{
    const struct tracked_node *n = &t->nodes[member];
    struct incident *latest = incident_get(t, t->latest);
    const struct outage *cut = &t->links[member][observer].cut;
    struct incident *x = cut->active ? incident_get(t, cut->fault) : NULL;
    const struct outage *stop = n->down.active ? &n->down : &n->paused;
    /* A crash or pause during a partition is described from the member's side, if it has peers
     * there. */
    if (x && x->splits && x->id < stop->fault && x->nodes != node_bit(member))
        return x;
    if (stop->active)
        return incident_get(t, stop->fault);
    if (x && x->splits)
        return x;
    /* A partition also explains the silence on a link that had been cut before it. */
    return x && latest && latest->splits &&
                   set_has(latest->nodes, observer) != set_has(latest->nodes, member)
               ? latest
               : NULL;
}

static struct incident *cause_of_failed_ping(const struct tracker *t, uint32_t target)
{
    const struct story *story = t->state;
    struct incident *x = find_blocking_fault(t, t->now.node, target);
    return x ? x
             : cause_of_no_reply(t, t->now.node, node_bit(target),
                                 story->pings[t->now.node][target].ns);
}

/* Returns whether the steps of `x` follow `member`. The first call chooses the member. If a node
 * can refute one suspicion after another, only one incarnation is followed. */
static bool follow_member(struct tracker *t, struct incident *x, uint32_t member,
                          uint32_t incarnation)
{
    if (!step_find(x, "followed")) {
        struct incident_step *s = step_add_event(x, "followed", t->now);
        bool repairs_one = x->kind == KIND(REPAIR) && set_size(x->steps[0].nodes) == 1;
        s->about = repairs_one ? x->steps[0].nodes : node_bit(member);
        s->total = incarnation;
    }
    const struct incident_step *s = step_find(x, "followed");
    return s && set_has(s->about, member) &&
           (s->total == incarnation || x->kind == KIND(REPAIR) || gossip_lost_members(t, x));
}

/* Describes the current node's indirect probe, and draws the messages that it has caused so far. */
static void describe_probe(struct tracker *t, struct incident *x)
{
    const struct story *story = t->state;
    uint32_t node = t->now.node, numbers[NODE_SET_SIZE] = {0};
    const struct probe *p = &story->probes[node];
    struct event_ref ping = story->pings[node][p->target];
    step_say(step_replace(x, "probe", p->asked),
             "n%u pinged n%u and got no reply in %s, so it asked %s to try.", node, p->target,
             DURATION(p->asked.ns - ping.ns), NAMES(t, p->helpers));
    ARROW(t, x, ping.ordinal, .step = "probe");
    numbers[node] = p->number;
    FOR_NODES (helper, p->helpers) {
        const struct relayed_ping *relayed = &story->relayed[helper][node];
        if (relayed->ordinal < p->asked.ordinal || relayed->target != p->target)
            continue;
        numbers[helper] = relayed->number;
        ARROW(t, x, relayed->ordinal, .step = "probe");
    }
    struct past_send s = past_sends_begin(t, ping.ns, &gossip__message__descriptor);
    while (past_sends_next(t, &s)) {
        const Gossip__Message *m = s.message;
        uint32_t to = set_next(s.to, 0);
        if (m->kind_case == GOSSIP__MESSAGE__KIND_PING_REQUEST && s.event.node == node)
            ARROW(t, x, s.event.ordinal, .step = "probe");
        else if (m->kind_case == GOSSIP__MESSAGE__KIND_NACK && to == node &&
                 m->nack->number == p->number)
            ARROW(t, x, s.event.ordinal, .step = "outcome", .emphasis = EMPHASIS(NEGATIVE));
        else if (m->kind_case == GOSSIP__MESSAGE__KIND_ACK && m->ack->number == numbers[to])
            ARROW(t, x, s.event.ordinal, .step = "outcome", .emphasis = EMPHASIS(POSITIVE));
    }
}

static void on_helper_asked(struct tracker *t, const Gossip__PingRequest *m, node_set helper)
{
    struct story *story = t->state;
    uint32_t node = t->now.node;
    struct probe *p = &story->probes[node];
    if (!node_bit(m->about))
        return;
    if (p->number != m->number || p->target != m->about) {
        struct incident *x = cause_of_failed_ping(t, m->about);
        *p = (struct probe){.target = m->about, .number = m->number, .asked = t->now};
        story->probing &= ~node_bit(node);
        if (x)
            (void)step_add_reaction(x, "timeout", t->now);
        if (x && !step_find(x, "followed") && !step_find(x, "probe") && !is_cut_off(x, node)) {
            p->incident = x->id;
            story->probing |= node_bit(node);
        }
    }
    p->helpers |= helper;
    struct incident *example = incident_get(t, p->incident);
    if (example && !step_find(example, "followed"))
        describe_probe(t, example);
}

static void on_ack_received(struct tracker *t, const Gossip__Ack *m)
{
    struct story *story = t->state;
    uint32_t node = t->now.node;
    const struct probe *p = &story->probes[node];
    struct incident *x = incident_get(t, p->incident);
    if (m->number != p->number)
        return;
    story->probing &= ~node_bit(node);
    if (!x || step_find(x, "followed"))
        return;
    describe_probe(t, x);
    step_say(step_add_event(x, "outcome", t->now), "%s, so n%u did not suspect n%u.",
             m->about ? PHRASE("n%u got a reply and passed it on", t->nodes[node].input_from)
                      : "The reply arrived after all",
             node, p->target);
    if (!x->has_result)
        incident_result(x, STATE(TOLERATED), "%s showed that n%u was alive",
                        m->about ? "An indirect probe" : "A late reply", p->target);
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    bool sends = e->head.body == BODY(SEND);
    if (!sends && e->head.body != BODY(RECEIVE))
        return;
    /* A ping that a message has triggered is part of the sender's indirect probe. */
    uint32_t prober = t->nodes[e->node].input_from;
    bool pings = e->head.kind == GOSSIP__MESSAGE__KIND_PING;
    if (sends && pings && !prober) {
        story->pings[e->node][set_next(send_recipients(e), 0)] = t->now;
        return;
    }
    bool wanted = sends ? pings || e->head.kind == GOSSIP__MESSAGE__KIND_PING_REQUEST
                        : set_has(story->probing, e->node);
    const Gossip__Message *m =
        wanted ? tracker_unpack_message(t, &gossip__message__descriptor, e) : NULL;
    if (!m)
        return;
    if (sends && m->kind_case == GOSSIP__MESSAGE__KIND_PING)
        story->relayed[e->node][prober] =
            (struct relayed_ping){e->ordinal, set_next(send_recipients(e), 0), m->ping->number};
    else if (sends && m->kind_case == GOSSIP__MESSAGE__KIND_PING_REQUEST)
        on_helper_asked(t, m->ping_request, send_recipients(e));
    else if (!sends && m->kind_case == GOSSIP__MESSAGE__KIND_ACK)
        on_ack_received(t, m->ack);
}

/* Removes the examples that were shown until a probe failed, so that all steps are about the same
 * suspicion. */
static void remove_examples(struct incident *x)
{
    static const char *const keys[] = {"probe", "outcome", "latency", "lost", "undelivered"};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        step_remove(x, keys[i]);
    x->n_arrows = 0;
    x->own_steps = true;
}

static void describe_first_suspicion(struct tracker *t, struct incident *x,
                                     const Gossip__Unanswered *m)
{
    const struct story *story = t->state;
    uint32_t node = t->now.node;
    const struct probe *p = &story->probes[node];
    bool indirect =
        p->number == m->number && p->target == m->about && p->asked.ordinal > x->root.ordinal;
    remove_examples(x);
    (void)follow_member(t, x, m->about, story->beliefs[node][m->about].incarnation);
    if (indirect)
        describe_probe(t, x);
    else
        ARROW(t, x, story->pings[node][m->about].ordinal, .step = "outcome");
    step_say(
        step_assert(step_add_reaction(x, "outcome", t->now), FACT(SUSPECTED), node_bit(m->about)),
        "%s, so n%u suspected n%u.",
        indirect
            ? "The indirect probes brought no reply in time"
            : PHRASE("A probe that had begun %s earlier went unanswered", DURATION(m->waited_ns)),
        node, m->about);
    incident_result(x, STATE(DETECTED), "n%u %ssuspected n%u %s", node,
                    x->delays && set_has(tracker_running(t), m->about) ? "wrongly " : "", m->about,
                    x->kind == KIND(PROTOCOL) ? "although it was running"
                                              : PHRASE("after %s", DURATION(incident_age(t, x))));
}

static void on_probe_failed(struct tracker *t, const void *trace)
{
    const Gossip__Unanswered *m = trace;
    struct story *story = t->state;
    uint32_t node = t->now.node;
    story->probing &= ~node_bit(node);
    if (!node_bit(m->about) || story->beliefs[node][m->about].rank != GOSSIP__RANK__ALIVE)
        return;
    struct incident *x = cause_of_failed_ping(t, m->about);
    struct incident *change = cause_of_setting(t, node, NULL);
    x = x || incident_id(change) != t->latest ? x : change;
    x = x ? x : incident_open(t, KIND(PROTOCOL), "False suspicion");
    story->beliefs[node][m->about].incident = x->id;
    (void)step_add_event(x, "suspicions", t->now);
    if (!is_cut_off(x, node) && !step_find(x, "followed"))
        describe_first_suspicion(t, x, m);
}

/* Sets the headline once every connected node considers the lost members dead. */
static void conclude_detection(struct tracker *t, struct incident *x, node_set lost)
{
    node_set others = t->members & ~lost;
    if (gossip_unaware_of_death(t, lost) & ~gossip_isolated_members(t))
        return;
    node_set aware = gossip_believers(t, others, lost, GOSSIP__RANK__DEAD, GOSSIP__RANK__DEAD) &
                     ~gossip_unaware_of_death(t, lost);
    if (!aware)
        return;
    struct phrase took = phrase_duration(incident_age(t, x));
    (void)step_add_event(x, "known", t->now);
    incident_result(x, STATE(DETECTED), "%s considered %s dead after %s",
                    aware != (others & tracker_running(t)) || set_size(aware) == 1 ? NAMES(t, aware)
                    : aware == others ? "The other nodes"
                                      : "The other running nodes",
                    NAMES(t, lost), took.text);
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("considered dead after %s", took.text));
}

static bool is_false_death(const struct tracker *t, const Gossip__Belief *m)
{
    return m->rank == GOSSIP__RANK__DEAD && m->why != GOSSIP__REASON__HEARSAY &&
           set_has(tracker_running(t), m->about) && !t->hides_bug;
}

/* Adds a running member that the current node has declared dead to the step `key`. */
static struct incident_step *add_false_death(struct tracker *t, struct incident *x, const char *key,
                                             uint32_t member)
{
    struct incident_step *s = step_add_harm(t, x, key, FACT(DECLARED_DEAD), node_bit(member));
    node_set all = 0;
    s->about |= node_bit(member);
    for (size_t i = 0; i < x->n_steps; i++)
        all |= x->steps[i].harm ? x->steps[i].subjects : 0;
    if (x->splits && (all & x->nodes))
        all &= x->nodes;
    incident_harm_headline(x, s, "%s %s declared dead, although %s running", NAMES(t, all),
                           agree(all, "was", "were"), agree(all, "it was", "they were"));
    return s;
}

/* Summarizes the false deaths that do not belong to the suspicion that the steps follow. */
static void describe_other_false_death(struct tracker *t, struct incident *x, uint32_t member)
{
    struct incident_step *s =
        add_false_death(t, x, is_cut_off(x, t->now.node) ? "others not dead" : "not dead", member);
    step_say(s, "%s%s wrongly declared %s dead.",
             set_size(s->nodes) > 1 && set_size(s->about) > 1 ? "Between them, " : "",
             NAMES(t, s->nodes), NAMES(t, s->about));
}

static void on_member_dead(struct tracker *t, struct incident *x, const Gossip__Belief *m,
                           const struct belief *b)
{
    uint32_t node = t->now.node;
    node_set lost = gossip_lost_members(t, x);
    bool followed = follow_member(t, x, m->about, m->incarnation);
    bool hearsay = m->why == GOSSIP__REASON__HEARSAY;
    bool wrong = is_false_death(t, m);
    if (followed && !hearsay) {
        struct incident_step *s = wrong ? add_false_death(t, x, "dead", m->about)
                                        : step_assert(step_add_event(x, "dead", t->now),
                                                      FACT(DECLARED_DEAD), node_bit(m->about));
        if (step_find(x, "refuted") && step_find(x, "refuted")->first.ordinal < s->first.ordinal)
            step_say(s, "%s did not get the refutation in time and declared n%u dead.",
                     NAMES(t, s->nodes), m->about);
        else if (m->why == GOSSIP__REASON__EXPIRED)
            step_say(s, "n%u did not refute the suspicion %s, so %s declared it dead.", m->about,
                     s->count == 1 ? PHRASE("within %s", DURATION(m->limit_ns))
                                   : "before the timeout",
                     NAMES(t, s->nodes));
        else
            step_say(s, "%s declared n%u dead.", NAMES(t, s->nodes), m->about);
        if (s->count == 1)
            incident_result(x, STATE(DETECTED), "n%u declared n%u dead after %s", node, m->about,
                            DURATION(incident_age(t, x)));
    } else if (followed) {
        struct incident_step *s = step_add_event(x, "spread", t->now);
        s->minor = true;
        s->total = b->hops > s->total ? b->hops : s->total;
        step_say(s, "The report that n%u was dead reached %s in %s%s.", m->about,
                 NAMES(t, s->nodes), s->total > 1 ? "at most " : "",
                 COUNT(s->total, "hop", "hops"));
        if (s->count <= DRAWN_MAX)
            ARROW(t, x, tracker_input(t), .step = "spread",
                  .label = PHRASE("n%u is dead", m->about));
    } else if (wrong) {
        describe_other_false_death(t, x, m->about);
    } else if (set_has(lost, m->about) && !hearsay && !step_mentions(x, "also dead", m->about)) {
        struct incident_step *s = step_add_event(x, "also dead", t->now);
        s->about |= node_bit(m->about);
        step_say(s, "Separately, %s %s declared dead.", NAMES(t, s->about),
                 agree(s->about, "was", "were"));
    }
    if (followed) {
        band_end(x, node, BAND(WAITING), t->now.ns);
        band_set(x, node, BAND(INFORMED), t->now.ns, 0,
                 hearsay ? "" : PHRASE("considers n%u dead", m->about));
    }
    if (set_has(lost, m->about))
        conclude_detection(t, x, lost);
}

/* Returns the incident that should report the end of the suspicion `b`: the last repair that was
 * needed, or else the fault if its steps follow this suspicion. */
static struct incident *find_recovery_incident(struct tracker *t, uint32_t observer,
                                               uint32_t member, const struct belief *b)
{
    struct incident *cause = incident_get(t, b->incident), *latest = incident_get(t, t->latest);
    uint32_t repair =
        incident_id(find_reconnecting_repair(t, observer, node_bit(member), b->since_ns));
    if (cause && cause->repaired_by > repair)
        repair = cause->repaired_by;
    /* Gossip crosses a partition as soon as any one link is restored. */
    if (!repair && cause && cause->splits && latest && latest->kind == KIND(REPAIR))
        return latest;
    if (repair)
        return incident_get(t, repair);
    return cause && step_find(cause, "followed") && follow_member(t, cause, member, b->incarnation)
               ? cause
               : NULL;
}

/* `before` is what the current node had believed about the member until now. */
static void on_member_alive(struct tracker *t, uint32_t member, const struct belief *before)
{
    struct incident *x = find_recovery_incident(t, t->now.node, member, before);
    if (!x)
        return;
    bool followed = follow_member(t, x, member, before->incarnation);
    struct incident_step *s = step_add_event(x, followed ? "alive" : "others alive", t->now);
    s->about |= node_bit(member);
    if (followed)
        s->subjects = s->about; /* The picture follows the same member. */
    else
        s->first = t->now; /* A summary belongs after the refutations that led to it. */
    if (set_size(s->about) == 1 || set_size(s->nodes) == 1)
        step_say(s,
                 followed || s->count == 1 ? "%s marked %s as alive again."
                                           : "By this time, %s had marked %s as alive again.",
                 NAMES(t, s->nodes), NAMES(t, s->about));
    else /* The headline names these nodes, together with the one that the steps follow. */
        step_say(s, "%s", "");
    if (s->count <= (followed ? DRAWN_MAX : SUMMARY_DRAWN_MAX))
        ARROW(t, x, tracker_input(t), .step = s->key, .label = PHRASE("n%u is alive", member));
    /* A node that returns later must not change a recovery time that has been reported. */
    if (x->outages || (x->id != t->latest && x->outlook.state == STATE(RECOVERED)))
        return;
    node_set revived = step_add_event(x, "revived", t->now)->about |= node_bit(member);
    if (revived & gossip_wrongly_suspected(t))
        return;
    incident_result(
        x, STATE(RECOVERED), "%s %s considered alive again%s after %s",
        revived == t->members           ? "All nodes"
        : revived == tracker_running(t) ? "All running nodes"
                                        : NAMES(t, revived),
        agree(revived, "was", "were"),
        gossip_believers(t, t->members, revived, GOSSIP__RANK__SUSPECTED, GOSSIP__RANK__DEAD)
            ? " by the connected nodes"
            : "",
        DURATION(incident_age(t, x)));
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("alive again after %s", DURATION(incident_age(t, x))));
}

/* Describes how the other nodes came to share the first suspicion. The step's `about` holds those
 * that heard of it. */
static void on_member_suspected(struct tracker *t, struct incident *x, const Gossip__Belief *m)
{
    const struct incident_step *first = step_find(x, "outcome");
    bool hearsay = m->why == GOSSIP__REASON__HEARSAY;
    if (!follow_member(t, x, m->about, m->incarnation))
        return;
    band_set(x, t->now.node, BAND(WAITING), t->now.ns, 0, PHRASE("suspects n%u", m->about))->faint =
        hearsay;
    if (first && first->first.node == t->now.node)
        return;
    struct incident_step *s = step_add_event(x, "suspicion spread", t->now);
    s->about |= hearsay ? node_bit(t->now.node) : 0;
    node_set probed = s->nodes & ~s->about;
    s->minor = true;
    step_say(s, "%s", "");
    if (s->about)
        step_append(s, "%s heard through gossip that n%u was suspected.", NAMES(t, s->about),
                    m->about);
    if (probed)
        step_append(s, "%s suspected n%u after %s failed.", NAMES(t, probed), m->about,
                    agree(probed, "its own probe", "their own probes"));
    if (hearsay && set_size(s->about) == 1)
        ARROW(t, x, tracker_input(t), .step = "suspicion spread",
              .label = PHRASE("n%u is suspected", m->about));
}

/* Reports a node that learned of a restart before it had missed the member. */
static void describe_quick_restart(struct tracker *t, uint32_t member)
{
    struct incident *x = incident_get(t, t->nodes[member].down.repair);
    if (!x || x->id != t->latest || x->nodes != node_bit(member))
        return;
    struct incident_step *s = step_add_event(x, "restart known", t->now);
    step_say(s, "%s still considered n%u alive, and learned that it had restarted.",
             NAMES(t, s->nodes), member);
    if (s->count <= DRAWN_MAX)
        ARROW(t, x, tracker_input(t), .step = s->key, .label = PHRASE("n%u is alive", member));
}

/* A node that was cut off suspected healthy peers, and it spreads that belief after the repair. */
static void describe_outdated_report(struct tracker *t, struct incident *repair,
                                     const Gossip__Belief *m)
{
    if (!repair || !set_has(tracker_running(t), m->about) || step_find(repair, "outdated"))
        return;
    step_say(step_add_event(repair, "outdated", t->now),
             "n%u had an outdated membership list, so it wrongly told n%u that n%u %s.", m->from,
             t->now.node, m->about,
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
    b->generation = m->generation;
    b->incarnation = m->incarnation;
    if (before.known && before.rank == GOSSIP__RANK__ALIVE && m->generation > before.generation)
        describe_quick_restart(t, m->about);
    if (m->rank == before.rank)
        return;
    b->since_ns = t->now.ns;
    struct incident *shown = incident_get(t, before.incident);
    if (step_mentions(shown, "followed", m->about)) {
        band_end(shown, node, BAND(WAITING), t->now.ns);
        band_end(shown, node, BAND(INFORMED), t->now.ns);
    }
    if (m->rank == GOSSIP__RANK__ALIVE) {
        on_member_alive(t, m->about, &before);
        return;
    }
    bool hearsay = m->why == GOSSIP__REASON__HEARSAY && node_bit(m->from);
    b->hops = hearsay ? story->beliefs[m->from][m->about].hops + 1 : 0;
    if (hearsay)
        b->incident = story->beliefs[m->from][m->about].incident;
    const struct incident *blocking = find_blocking_fault(t, node, m->about);
    if (blocking)
        b->incident = blocking->id;
    if (m->rank > GOSSIP__RANK__DEAD)
        b->incident = 0;
    struct incident *x = incident_get(t, b->incident);
    if (x && hearsay && x->splits && set_has(x->nodes, m->from) &&
        !(x->nodes & (node_bit(node) | node_bit(m->about))))
        describe_outdated_report(t, incident_get(t, x->repaired_by), m);
    if (!x || is_cut_off(x, node) || step_find(x, "known") ||
        (x->splits && !set_has(x->nodes, m->about))) {
        if (is_false_death(t, m))
            describe_other_false_death(
                t, x ? x : incident_open(t, KIND(PROTOCOL), "False suspicion"), m->about);
        return;
    }
    if (m->rank == GOSSIP__RANK__SUSPECTED)
        on_member_suspected(t, x, m);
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
    struct belief refuted = story->beliefs[m->told_by][node];
    refuted.incarnation = m->against->incarnation;
    x = find_recovery_incident(t, m->told_by, node, &refuted);
    if (!x)
        return;
    bool followed = follow_member(t, x, node, refuted.incarnation),
         dead = m->against->rank == GOSSIP__RANK__DEAD;
    const char *key = followed ? "refuted" : "others refuted";
    if (step_mentions(x, key, node))
        return;
    struct incident_step *s = step_add_event(x, key, t->now);
    s->about |= node_bit(node);
    if (s->count <= SUMMARY_DRAWN_MAX)
        ARROW(t, x, tracker_input(t), .step = key,
              .label = PHRASE("n%u is %s", node, dead ? "dead" : "suspected"));
    if (s->count > 1)
        step_say(s, "%s %srefuted reports that they were suspected or dead.", NAMES(t, s->nodes),
                 !followed && step_find(x, "refuted") ? "also " : "");
    else
        step_say(
            s, "n%u learned that n%u had %s, and refuted this%s.", node, m->told_by,
            dead ? "marked it as dead" : "suspected it",
            followed
                ? PHRASE(" by raising its incarnation number to %u, which overrides older reports",
                         m->incarnation)
                : "");
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    gossip_refresh_updates(t);
    if (!tracker_setting(t, set_next(t->members, 0), "membership"))
        return;
    x->own_steps = x->kind == KIND(REPAIR) && x->verb != VERB(RESTART)
                       ? gossip_wrongly_suspected(t) != 0
                       : x->verb != VERB(LINK) && x->verb != VERB(ADD);
    node_set lost = x->verb == VERB(RESTART) ? 0 : gossip_lost_members(t, x);
    node_set certain = gossip_believers(t, ~lost, lost, GOSSIP__RANK__DEAD, GOSSIP__RANK__DEAD);
    node_set suspicious =
        gossip_believers(t, ~lost, lost, GOSSIP__RANK__SUSPECTED, GOSSIP__RANK__SUSPECTED);
    if (certain && set_size(lost) == 1)
        step_append(x->steps, "%s already considered %s dead.", NAMES(t, certain), NAMES(t, lost));
    if (suspicious && set_size(lost) == 1)
        step_append(x->steps, "%s already suspected %s.", NAMES(t, suspicious), NAMES(t, lost));
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    struct story *story = t->state;
    (void)x;
    story->probes[node] = (struct probe){0};
    memset(story->beliefs[node], 0, sizeof story->beliefs[node]);
    gossip_refresh_updates(t);
}

static const struct trace_handler traces[] = {
    {&gossip__unanswered__descriptor, on_probe_failed, NULL},
    {&gossip__belief__descriptor, on_member_state, NULL},
    {&gossip__said__descriptor, on_self_announcement, NULL},
    {&gossip__told__descriptor, gossip_on_rumor_published, NULL},
    {&gossip__heard__descriptor, gossip_on_rumor_received, NULL},
    {0},
};

const struct narrator gossip_narrator = {
    .state_size = sizeof(struct story),
    .traces = traces,
    .event = on_event,
    .opened = on_incident_opened,
    .spawned = on_node_spawned,
    .outlook = gossip_describe_status,
    .own_arrows = true,
};
