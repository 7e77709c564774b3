/* Explains SWIM's failed probes, suspicions and refutations to the user.
 *
 * Many suspicions can be in progress at once, so the steps of a fault follow only the first one.
 * The status line lists the others. */
#include "subjects/gossip/gossip.h"

#include "base/wire.h"
#include "subjects/gossip/incidents.h"

/* The most arrows for a step about the followed member, and for any other step. */
enum { DRAWN_MAX = 16, SUMMARY_DRAWN_MAX = 3 };
enum { MEMBER_LEFT = 4 }; /* In the "member" state machine, only "forgotten" follows this state. */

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
    uint64_t sent_ns = ((const struct story *)t->state)->pings[t->now.node][target].ns;
    const struct outage *cut = &t->links[t->now.node][target].cut;
    struct incident *x = find_blocking_fault(t, t->now.node, target);
    x = x ? x : cause_of_no_reply(t, t->now.node, node_bit(target), sent_ns);
    /* A ping is never resent, so even the last moment of a partition is enough to lose it. */
    x = x || cut->to_ns < sent_ns ? x : incident_get(t, cut->fault);
    return x ? x : cause_of_setting(t, t->now.node, "ping_timeout_ms");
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
    struct past_send s = past_sends_begin(t, ping.ns, &gossip__message__descriptor);
    while (past_sends_next(t, &s)) {
        const Gossip__Message *m = s.message;
        uint32_t to = set_next(s.to, 0);
        bool relays = m->kind_case == GOSSIP__MESSAGE__KIND_PING && to == p->target &&
                      s.event.ordinal == p->relayed[s.event.node];
        if (relays)
            numbers[s.event.node] = m->ping->number;
        if (relays || (m->kind_case == GOSSIP__MESSAGE__KIND_PING_REQUEST && s.event.node == node))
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
    /* A slow sync can hold back a ping until its timeout has passed. */
    if (!node_bit(m->about) || tracker_since(t, story->pings[node][m->about].ns) < MILLISECONDS(1))
        return;
    if (p->number != m->number || p->target != m->about) {
        struct incident *x = cause_of_failed_ping(t, m->about);
        *p = (struct probe){.target = m->about, .number = m->number, .asked = t->now};
        if (x)
            (void)step_add_reaction(x, "timeout", t->now);
        if (x && !step_find(x, "probe") && !is_cut_off(x, node) &&
            set_has(story->believers[m->about][RANK(ALIVE)], node))
            p->example = x->id;
    }
    p->helpers |= helper;
    struct incident *example = incident_get(t, p->example);
    if (example && !step_find(example, "followed"))
        describe_probe(t, example);
}

static void on_ack_received(struct tracker *t, const Gossip__Ack *m)
{
    struct story *story = t->state;
    uint32_t node = t->now.node;
    struct probe *p = &story->probes[node];
    struct incident *x = incident_get(t, p->example);
    if (m->number != p->number)
        return;
    p->example = 0;
    if (!x || story->pings[node][p->target].ordinal > p->asked.ordinal || step_find(x, "followed"))
        return;
    describe_probe(t, x);
    step_say(step_add_event(x, "outcome", t->now), "%s, so n%u did not suspect n%u.",
             m->about ? PHRASE("n%u got a reply and passed it on", t->nodes[node].input_from)
                      : "The reply arrived after all",
             node, p->target);
    if (!x->has_result)
        incident_result(x, state_when_working(x), "%s showed that n%u was alive",
                        m->about ? "An indirect probe" : "A late reply", p->target);
}

static void on_settings(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    story->detecting &= ~node_bit(e->node);
    story->detecting |= tracker_setting(t, e->node, "membership") ? node_bit(e->node) : 0;
    story->probes[e->node].example = 0;
    /* With seeds=0, a node starts with every member marked as alive, and no event says so. */
    if (e->head.body == BODY(START) && !tracker_setting(t, e->node, "seeds"))
        FOR_NODES (member, t->nodes[e->node].members & ~node_bit(e->node)) {
            story->believers[member][RANK(ALIVE)] |= node_bit(e->node);
            story->beliefs[e->node][member].generation = 1;
        }
    gossip_refresh_updates(t);
}

static void on_event(struct tracker *t, const struct entry *e)
{
    struct story *story = t->state;
    bool sends = e->head.body == BODY(SEND);
    if (e->head.body == BODY(START) || e->head.body == BODY(SETTING)) {
        on_settings(t, e);
    } else if (e->head.body == BODY(MOVE) && wire_number(e->head.payload, MOVE_OF) == e->node) {
        story->departed &= ~node_bit(e->node);
        if (wire_number(e->head.payload, MOVE_TO) >= MEMBER_LEFT)
            story->departed |= node_bit(e->node);
        gossip_refresh_updates(t);
    } else if (sends && e->head.kind == GOSSIP__MESSAGE__KIND_PING) {
        /* A ping that a message has triggered is part of the sender's indirect probe. */
        if (t->nodes[e->node].input_from)
            story->probes[t->nodes[e->node].input_from].relayed[e->node] = e->ordinal;
        else
            story->pings[e->node][set_next(send_recipients(e), 0)] = t->now;
    } else if (sends ? e->head.kind == GOSSIP__MESSAGE__KIND_PING_REQUEST
                     : e->head.body == BODY(RECEIVE) && story->probes[e->node].example) {
        const Gossip__Message *m = tracker_unpack_message(t, &gossip__message__descriptor, e);
        if (m && sends && m->kind_case == GOSSIP__MESSAGE__KIND_PING_REQUEST)
            on_helper_asked(t, m->ping_request, send_recipients(e));
        else if (m && m->kind_case == GOSSIP__MESSAGE__KIND_ACK)
            on_ack_received(t, m->ack);
    }
}

static void describe_first_suspicion(struct tracker *t, struct incident *x, const Gossip__Belief *m)
{
    static const char *const examples[] = {"probe", "outcome", "latency", "lost", "undelivered"};
    const struct story *story = t->state;
    uint32_t node = t->now.node;
    const struct probe *p = &story->probes[node];
    uint64_t ping = story->pings[node][m->about].ordinal;
    bool indirect =
        p->target == m->about && p->asked.ordinal > ping && p->asked.ordinal > x->root.ordinal;
    /* Remove the examples that were shown so far, so that all steps are about one suspicion. */
    for (size_t i = 0; i < sizeof examples / sizeof *examples; i++)
        step_remove(x, examples[i]);
    x->n_arrows = 0;
    x->own_steps = true;
    (void)follow_member(t, x, m->about, m->incarnation);
    if (indirect)
        describe_probe(t, x);
    else
        ARROW(t, x, ping, .step = "outcome");
    if (m->rank != RANK(SUSPECTED))
        return;
    const bool is_false = detection_is_false(t, m->about, UNTIL_SUSPECTED) && !t->in_task;
    struct incident_step *s =
        step_assert(step_add_event(x, "outcome", t->now), FACT(SUSPECTED), node_bit(m->about));
    step_say(s, "%s got no reply in time, so n%u suspected n%u.",
             indirect ? "The indirect probes" : "A probe", node, m->about);
    if (is_false)
        step_append(s, "This was a false positive, because n%u had not crashed.", m->about);
    incident_result(x, STATE(DETECTED), "n%u %ssuspected n%u %s", node,
                    is_false && x->delays ? "wrongly " : "", m->about,
                    x->kind == KIND(PROTOCOL) ? "although it was running"
                                              : PHRASE("after %s", DURATION(incident_age(t, x))));
}

/* The latest ping may not be the probe's, because a node also pings members that seem dead. */
static void on_unanswered(struct tracker *t, const void *trace)
{
    const Gossip__Unanswered *m = trace;
    if (node_bit(m->about))
        ((struct story *)t->state)->pings[t->now.node][m->about].ns = tracker_ago(t, m->waited_ns);
}

/* Returns the ID of the incident that explains the failure. */
static uint32_t on_probe_failed(struct tracker *t, const Gossip__Belief *m)
{
    struct incident *x = cause_of_failed_ping(t, m->about);
    x = x ? x : incident_open(t, KIND(PROTOCOL), "False suspicion");
    (void)step_add_reaction(x,
                            detection_is_false(t, m->about, UNTIL_SUSPECTED) &&
                                    m->rank == RANK(SUSPECTED)
                                ? "suspicions"
                                : "timeout",
                            t->now);
    if (!is_cut_off(x, t->now.node) && !step_find(x, "followed"))
        describe_first_suspicion(t, x, m);
    return x->id;
}

/* Sets the headline once every connected node considers the lost members dead. */
static void conclude_detection(struct tracker *t, struct incident *x, node_set lost)
{
    node_set others = t->members & ~lost, aware = others;
    FOR_NODES (member, lost)
        aware &= gossip_believers(t, node_bit(member), DEAD);
    if (!set_has(aware, t->now.node) ||
        (gossip_believers(t, lost, ALIVE | SUSPECTED) & gossip_witnesses(t, lost)))
        return;
    struct phrase took = phrase_duration(incident_age(t, x));
    (void)step_add_event(x, "known", t->now);
    incident_result(x, STATE(DETECTED), "%s considered %s dead after %s",
                    aware == others && set_size(aware) > 1 ? "The other nodes" : NAMES(t, aware),
                    NAMES(t, lost), took.text);
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("considered dead after %s", took.text));
}

/* Adds a member that the current node has wrongly declared dead to the step `key`. */
static struct incident_step *add_false_death(struct tracker *t, struct incident *x, const char *key,
                                             uint32_t member)
{
    struct incident_step *s = step_add_harm(t, x, key, FACT(DECLARED_DEAD), node_bit(member));
    node_set all = 0;
    for (size_t i = 0; i < x->n_steps; i++)
        all |= x->steps[i].harm ? x->steps[i].subjects : 0;
    if (x->splits && (all & x->nodes))
        all &= x->nodes;
    incident_harm_headline(x, s, "%s %s declared dead%s", NAMES(t, all), agree(all, "was", "were"),
                           detection_although(t, x, all));
    return s;
}

/* Describes how the current node came to consider the followed member dead. */
static void describe_death(struct tracker *t, struct incident *x, const Gossip__Belief *m,
                           uint32_t hops, bool wrong)
{
    band_set(x, t->now.node, BAND(INFORMED), t->now.ns, 0,
             hops ? "" : PHRASE("considers n%u dead", m->about));
    if (hops) {
        struct incident_step *s = step_add_event(x, "spread", t->now);
        s->minor = true;
        s->total = hops > s->total ? hops : s->total;
        step_say(s, "The report that n%u was dead reached %s in %s%s.", m->about,
                 NAMES(t, s->nodes), s->total > 1 ? "at most " : "",
                 COUNT(s->total, "hop", "hops"));
        if (s->count <= DRAWN_MAX)
            ARROW(t, x, tracker_input(t), .step = s->key, .label = PHRASE("n%u is dead", m->about));
        return;
    }
    struct incident_step *s = wrong ? add_false_death(t, x, "dead", m->about)
                                    : step_assert(step_add_event(x, "dead", t->now),
                                                  FACT(DECLARED_DEAD), node_bit(m->about));
    if (m->why == GOSSIP__REASON__EXPIRED)
        step_say(s, "%s got no refutation from n%u %s, and therefore declared it dead.",
                 NAMES(t, s->nodes), m->about,
                 s->count == 1 ? PHRASE("within %s", DURATION(m->limit_ns)) : "before the timeout");
    else
        step_say(s, "%s declared n%u dead.", NAMES(t, s->nodes), m->about);
    if (s->count == 1)
        incident_result(x, STATE(DETECTED), "n%u declared n%u dead after %s", t->now.node, m->about,
                        DURATION(incident_age(t, x)));
}

/* Summarizes the deaths that do not belong to the suspicion that the steps follow. */
static void describe_other_death(struct tracker *t, struct incident *x, uint32_t member, bool wrong)
{
    struct incident_step *s =
        wrong ? add_false_death(t, x, is_cut_off(x, t->now.node) ? "others not dead" : "not dead",
                                member)
              : step_add_event(x, "also dead", t->now);
    s->about |= node_bit(member);
    if (s->nodes == s->about && set_size(s->nodes) == 2)
        step_say(s, "%s %sdeclared each other dead.", NAMES(t, s->nodes), wrong ? "wrongly " : "");
    else
        step_say(s, "%s %sdeclared %s dead.", NAMES(t, s->nodes), wrong ? "wrongly " : "",
                 step_format_peers(t, s).text);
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
    if (!repair && cause && cause->splits && latest && latest->kind == KIND(REPAIR) &&
        (latest->verb == VERB(HEAL) || latest->verb == VERB(LINK)))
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
    s->subjects = followed ? node_bit(member) : 0; /* The picture follows the same member. */
    if (followed)                                  /* The headline names the other members. */
        step_say(s, "%s marked n%u as alive again.", NAMES(t, s->nodes), member);
    if (s->count <= (followed ? DRAWN_MAX : SUMMARY_DRAWN_MAX))
        ARROW(t, x, tracker_input(t), .step = s->key, .label = PHRASE("n%u is alive", member));
    /* A node that returns later must not change a recovery time that has been reported. */
    if (x->outages || (x->id != t->latest && x->outlook.state == STATE(RECOVERED)))
        return;
    node_set revived = step_add_event(x, "revived", t->now)->about |= node_bit(member);
    revived &= tracker_running(t) & (x->verb == VERB(RESUME) ? x->nodes : t->all);
    if (!set_has(revived, member) || (revived & gossip_wrongly_suspected(t)))
        return;
    struct phrase took = phrase_duration(incident_age(t, x));
    incident_result(
        x, STATE(RECOVERED), "%s %s considered alive again%s after %s",
        revived == t->members ? "All nodes" : NAMES(t, revived), agree(revived, "was", "were"),
        gossip_believers(t, revived, SUSPECTED | DEAD) ? " by the connected nodes" : "", took.text);
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns, PHRASE("alive again after %s", took.text));
}

/* Describes how the other nodes came to share the first suspicion. */
static void on_member_suspected(struct tracker *t, struct incident *x, const Gossip__Belief *m)
{
    bool hearsay = m->why == GOSSIP__REASON__HEARSAY;
    band_set(x, t->now.node, BAND(WAITING), t->now.ns, 0, PHRASE("suspects n%u", m->about))->faint =
        hearsay;
    const struct incident_step *first = step_find(x, "outcome");
    if (!hearsay &&
        (m->why != GOSSIP__REASON__UNANSWERED || !first || set_has(first->nodes, t->now.node)))
        return;
    struct incident_step *s =
        step_add_event(x, hearsay ? "suspicion spread" : "own suspicion", t->now);
    s->minor = true;
    if (!hearsay) {
        step_say(s, "%s also probed n%u without a reply, and suspected it.", NAMES(t, s->nodes),
                 m->about);
        return;
    }
    step_say(s, "%s heard through gossip that n%u was suspected.", NAMES(t, s->nodes), m->about);
    if (s->count == 1)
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

/* Describes a new suspicion or death under the incident `b->incident`. */
static void on_member_doubted(struct tracker *t, const Gossip__Belief *m, const struct belief *b)
{
    struct incident *x = incident_get(t, b->incident);
    bool dead = m->rank == RANK(DEAD), hearsay = m->why == GOSSIP__REASON__HEARSAY;
    bool wrong = dead && !hearsay && detection_is_false(t, m->about, UNTIL_DEAD) && !t->hides_bug;
    if (!x && !wrong)
        return;
    x = x ? x : incident_open(t, KIND(PROTOCOL), "False suspicion");
    bool detects = !is_cut_off(x, t->now.node) && (!x->splits || is_cut_off(x, m->about)) &&
                   !step_find(x, "known");
    bool followed = detects && follow_member(t, x, m->about, m->incarnation);
    node_set lost = detects && dead ? gossip_lost_members(t, x) : 0;
    if (followed && dead)
        describe_death(t, x, m, b->hops, wrong);
    else if (followed)
        on_member_suspected(t, x, m);
    else if (wrong || (set_has(lost, m->about) && !hearsay))
        describe_other_death(t, x, m->about, wrong);
    if (set_has(lost, m->about))
        conclude_detection(t, x, lost);
}

/* Records what `node` thinks of `member`, and returns its previous rank, or LEFT if it had none. */
static Gossip__Rank set_rank(struct tracker *t, uint32_t node, uint32_t member, Gossip__Rank rank)
{
    node_set *believers = ((struct story *)t->state)->believers[member];
    Gossip__Rank before = RANK(LEFT);
    for (Gossip__Rank r = RANK(ALIVE); r <= RANK(DEAD); r++) {
        before = set_has(believers[r], node) ? r : before;
        believers[r] = r == rank ? believers[r] | node_bit(node) : believers[r] & ~node_bit(node);
    }
    return before;
}

static void describe_departure(struct tracker *t, const Gossip__Belief *m)
{
    uint32_t *command = &((struct story *)t->state)->commands[m->about];
    struct incident *x = incident_get(t, *command);
    bool left = m->rank == RANK(LEFT);
    if (m->why == GOSSIP__REASON__ORDERED) {
        *command = t->nodes[t->now.node].serving;
    } else if (x && m->about != t->now.node && left == set_has(x->nodes, m->about)) {
        struct incident_step *s = step_add_event(x, step_key_of_node(m->about), t->now);
        step_say(s, "%s learned that n%u had %s.", NAMES(t, s->nodes), m->about,
                 left ? "left" : "been removed");
    }
}

static void on_member_state(struct tracker *t, const void *trace)
{
    const Gossip__Belief *m = trace;
    struct story *story = t->state;
    uint32_t node = t->now.node;
    if (!node_bit(m->about))
        return;
    struct belief *b = &story->beliefs[node][m->about], before = *b;
    const struct belief *source = m->why == GOSSIP__REASON__HEARSAY && node_bit(m->from)
                                      ? &story->beliefs[m->from][m->about]
                                      : NULL;
    Gossip__Rank was = set_rank(t, node, m->about, m->rank);
    b->generation = m->generation;
    b->incarnation = m->incarnation;
    b->incident = source && m->rank != RANK(ALIVE) ? source->incident : b->incident;
    if (m->rank == RANK(DEAD))
        b->hops = source ? source->hops + 1 : 0;
    if (was == RANK(ALIVE) && m->rank == was && m->generation > before.generation &&
        m->generation == t->nodes[m->about].boot)
        describe_quick_restart(t, m->about);
    if (m->rank == was)
        return;
    gossip_report_belief(t, m);
    if (m->rank > RANK(DEAD))
        describe_departure(t, m);
    b->since_ns = t->now.ns;
    if (story->probes[node].target == m->about)
        story->probes[node].example = 0;
    struct incident *shown = incident_get(t, b->shown_in);
    if (step_mentions(shown, "followed", m->about)) {
        band_end(shown, node, BAND(WAITING), t->now.ns);
        band_end(shown, node, BAND(INFORMED), t->now.ns);
    }
    if (m->rank == RANK(ALIVE) && was != RANK(LEFT))
        on_member_alive(t, m->about, &before);
    if (m->rank != RANK(SUSPECTED) && m->rank != RANK(DEAD))
        return;
    const struct incident *blocking = find_blocking_fault(t, node, m->about);
    b->shown_in = b->incident = m->why == GOSSIP__REASON__UNANSWERED ? on_probe_failed(t, m)
                                : blocking                           ? blocking->id
                                                                     : b->incident;
    if (was != RANK(SUSPECTED))
        detection_blame(t, m->about, incident_get(t, b->incident));
    on_member_doubted(t, m, b);
}

static void on_self_announcement(struct tracker *t, const void *trace)
{
    const Gossip__Said *m = trace;
    struct story *story = t->state;
    uint32_t node = t->now.node;
    struct incident *x = incident_get(t, t->nodes[node].down.repair);
    if (m->cause == GOSSIP__CAUSE__STARTED && x)
        gossip_report_unreachable_seeds(t);
    if (m->cause == GOSSIP__CAUSE__GONE)
        story->commands[node] = t->nodes[node].serving;
    if (m->cause == GOSSIP__CAUSE__STARTED &&
        incident_id(x) > incident_id(cause_of_setting(t, node, "membership"))) {
        struct incident_step *s = step_add_event(x, "announced", t->now);
        step_say(s, "%s announced that %s alive.", NAMES(t, s->nodes),
                 agree(s->nodes, "it was", "they were"));
    }
    if (m->cause != GOSSIP__CAUSE__REFUTED || !node_bit(m->told_by) || !m->against ||
        m->against->rank > RANK(DEAD))
        return;
    struct belief refuted = story->beliefs[m->told_by][node];
    refuted.incarnation = m->against->incarnation;
    x = find_recovery_incident(t, m->told_by, node, &refuted);
    if (!x)
        return;
    bool followed = follow_member(t, x, node, refuted.incarnation),
         dead = m->against->rank == RANK(DEAD);
    const char *key = followed ? "refuted" : "others refuted";
    if (step_mentions(x, key, node))
        return;
    struct incident_step *s = step_add_event(x, key, t->now);
    s->about |= node_bit(node);
    if (s->count <= SUMMARY_DRAWN_MAX)
        ARROW(t, x, tracker_input(t), .step = key,
              .label = PHRASE("n%u is %s", node, dead ? "dead" : "suspected"));
    if (s->count > 1)
        step_say(s, "%s refuted reports that they were suspected or dead.", NAMES(t, s->nodes));
    else
        step_say(
            s, "n%u learned from n%u that it was %s, and refuted this%s.", node, m->told_by,
            dead ? "considered dead" : "suspected",
            followed
                ? PHRASE(" by raising its incarnation number to %u, which overrides older reports",
                         m->incarnation)
                : "");
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    gossip_refresh_updates(t);
    if (!((struct story *)t->state)->detecting)
        return;
    x->own_steps = x->kind == KIND(REPAIR) && x->verb != VERB(RESTART)
                       ? gossip_wrongly_suspected(t) != 0
                       : x->verb != VERB(LINK) && x->verb != VERB(ADD);
    node_set lost =
        x->verb == VERB(RESTART) || set_size(x->nodes) > 1 ? 0 : gossip_lost_members(t, x);
    node_set certain = gossip_believers(t, lost, DEAD);
    if (certain)
        step_append(x->steps, "%s already considered %s dead.", NAMES(t, certain), NAMES(t, lost));
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    (void)x;
    ((struct story *)t->state)->probes[node] = (struct probe){0};
    FOR_NODES (member, t->all)
        (void)set_rank(t, node, member, RANK(LEFT));
    ((struct story *)t->state)->departed &= ~node_bit(node);
    gossip_refresh_updates(t);
}

static const struct trace_handler traces[] = {
    {&gossip__belief__descriptor, on_member_state, NULL},
    {&gossip__unanswered__descriptor, on_unanswered, NULL},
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
