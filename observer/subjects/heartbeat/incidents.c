/* Explains to the user how missing heartbeats cause a node to be suspected and declared dead, and
 * how the node is trusted again. */
#include "subjects/heartbeat/heartbeat.h"

#include "heartbeat.pb-c.h"
#include "incidents/detection.h"

#include <string.h>

enum { UNKNOWN, TRUSTED, SUSPECTED, DEAD }; /* The states of the "peer" state machine. */
enum { DRAWN_MAX = 12, SETTLED_MS = 10000, COUNTDOWN_MS = 60000 };

/* One node's latest suspicion of one peer. */
struct suspicion {
    /* The incidents that have described the suspicion, its end, and a true or false death. */
    uint32_t incident, trusted_in, dead_in[2];
    uint64_t silent_since_ns, began_ns;
    uint64_t timeouts_ns[HEARTBEAT__DETECTOR__LINK]; /* The detectors run side by side. */
    bool ever_heard, connection_closed;
    bool by_heartbeat; /* A heartbeat caused the latest change in a detector's verdict. */
};

struct story {
    node_set peers[NODE_SET_SIZE][DEAD + 1];                   /* Indexed by [observer][state]. */
    struct suspicion suspicions[NODE_SET_SIZE][NODE_SET_SIZE]; /* Indexed by [observer][peer]. */
    uint32_t start, false_suspicion;
    uint64_t false_suspicion_ns;
};

static struct causes causes_of_missing_heartbeats(const struct tracker *t, uint32_t peer,
                                                  uint64_t since_ns)
{
    /* TCP needs both directions of a link. */
    bool over_udp = tracker_setting(t, peer, "transport") != HEARTBEAT__TRANSPORT__TCP;
    bool fixed = tracker_setting(t, t->now.node, "detector") == HEARTBEAT__DETECTOR__FIXED;
    return causes_of_wait(t, WAIT(t->now.node, node_bit(peer), since_ns, .one_way = over_udp,
                                  .no_sync = true, .timeout = fixed ? "timeout_ms" : NULL,
                                  .interval = "interval_ms"));
}

static void on_detector_output(struct tracker *t, const void *trace)
{
    const Heartbeat__Opinion *m = trace;
    if (!node_bit(m->peer))
        return;
    struct suspicion *b = &((struct story *)t->state)->suspicions[t->now.node][m->peer];
    b->silent_since_ns = tracker_ago(t, m->silent_ns);
    if (m->suspected)
        outcome_explain_event(t, causes_of_missing_heartbeats(t, m->peer, b->silent_since_ns));
    b->ever_heard = m->last_beat != 0;
    b->by_heartbeat = m->evidence == HEARTBEAT__EVIDENCE__BEAT;
    if ((uint32_t)m->detector < HEARTBEAT__DETECTOR__LINK)
        b->timeouts_ns[m->detector] = m->limit_ns;
    else
        b->connection_closed = m->suspected;
}

/* Adds the peer to the step, and returns the words for all of the step's peers. The step's `total`
 * becomes `value` if all of its events agree on that, and otherwise 0. */
static struct phrase add_peer(const struct tracker *t, struct incident_step *s, uint32_t peer,
                              uint64_t value)
{
    s->about |= node_bit(peer);
    s->total = s->count == 1 || s->total == value ? value : 0;
    uint32_t n = set_size(s->nodes);
    if (!(s->nodes & s->about))
        return step_format_peers(t, s);
    return phrase_of("%s", s->nodes == s->about && s->count >= n * (n - 1) ? "each other"
                                                                           : "some of their peers");
}

/* An isolated node also suspects its peers. Its side of the story gets separate steps. */
static bool is_reverse(const struct tracker *t, const struct incident *x, uint32_t peer)
{
    return x && x->kind != KIND(PROTOCOL) && set_has(x->nodes, t->now.node) &&
           !set_has(x->nodes, peer);
}

static bool input_crossed_degraded_link(const struct tracker *t)
{
    return !t->in_task && t->links[t->nodes[t->now.node].input_from][t->now.node].visible.active;
}

/* Compares the longest harmless gap on a degraded link with the timeout, as the node with the
 * lowest number sees it. */
static void describe_gap(struct tracker *t, const void *trace)
{
    const Heartbeat__Gap *m = trace;
    uint32_t node = t->now.node, peer = t->nodes[node].input_from;
    struct incident *x = incident_get(t, t->links[peer][node].visible.fault);
    if (!x || x->id != t->latest || x->has_result ||
        m->gap_ns < 2 * MILLISECONDS(tracker_setting(t, peer, "interval_ms")) ||
        tracker_setting(t, node, "detector") != HEARTBEAT__DETECTOR__FIXED)
        return;
    uint64_t timeout_ns = MILLISECONDS(tracker_setting(t, node, "timeout_ms"));
    const struct incident_step *known = step_find(x, "gap");
    if (m->gap_ns >= timeout_ns ||
        (known &&
         (known->first.node == node ? m->gap_ns <= known->total : known->first.node < node)))
        return;
    struct incident_step *s = step_replace(x, "gap", t->now);
    s->total = m->gap_ns;
    s->provisional = true;
    step_say(s, "n%u waited %s for a heartbeat from n%u, which was within its timeout of %s.", node,
             DURATION(m->gap_ns), peer, DURATION(timeout_ns));
    ARROW(t, x, tracker_input(t), .step = "gap", .label = "heartbeat");
}

static struct incident *get_false_suspicion_incident(struct tracker *t)
{
    struct story *story = t->state;
    struct incident *x = incident_get(t, story->false_suspicion);
    if (!x || tracker_since(t, story->false_suspicion_ns) > MILLISECONDS(SETTLED_MS))
        x = incident_open(t, KIND(PROTOCOL), "False suspicion");
    story->false_suspicion = x->id;
    story->false_suspicion_ns = t->now.ns;
    return x;
}

/* Returns `x`, or a change to the ring, the peer's heartbeats or the current node's detector. */
static struct incident *find_detector_change(const struct tracker *t, uint32_t peer,
                                             struct incident *x)
{
    static const char *const limits[] = {"timeout_ms", "phi", "margin_ms", "transport"};
    uint32_t node = t->now.node;
    struct incident *changes[] = {
        cause_of_setting(t, node, limits[tracker_setting(t, node, "detector") % 4]),
        cause_of_setting(t, node, "detector"), cause_of_setting(t, peer, "interval_ms"),
        cause_of_setting(t, node, "watch"), cause_of_setting(t, peer, "watch")};
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++)
        x = incident_later(x, changes[i]);
    return x;
}

/* `silenced` means that the fault keeps this one peer's heartbeats from every node. */
static void describe_last_heartbeat(struct tracker *t, struct incident *x, uint32_t peer,
                                    bool silenced)
{
    struct event_ref heard = t->links[peer][t->now.node].heard;
    struct incident_step *s = step_add_event(x, "last heartbeat", heard);
    struct entry e;
    /* The last heartbeat to arrive may not be the last one sent. */
    bool last_sent =
        silenced && !cause_of_setting(t, peer, "interval_ms") &&
        timeline_get(t->timeline, heard.ordinal, &e) && timeline_get(t->timeline, e.cause, &e) &&
        e.head.mono_ns <= x->root.ns &&
        e.head.mono_ns + MILLISECONDS(tracker_setting(t, peer, "interval_ms")) > x->root.ns;
    struct phrase peers = add_peer(t, s, peer, last_sent);
    s->minor = true;
    if (s->total)
        step_say(s, "n%u's last heartbeat reached %s.", peer, NAMES(t, s->nodes));
    else
        step_say(s, "%s heard from %s for the last time%s.", NAMES(t, s->nodes), peers.text,
                 s->about & ~t->down ? " before the gap" : "");
    if (s->count <= DRAWN_MAX)
        ARROW(t, x, heard.ordinal, .step = s->key, .label = "last heartbeat");
}

/* A step can also cover the correct suspicions from before the peer's restart. */
static bool has_crashed_since(const struct tracker *t, uint32_t peer, const struct incident *x)
{
    return t->nodes[peer].down.fault && t->nodes[peer].down.to_ns >= x->root.ns;
}

/* `timeout_ns` is 0 if a closed connection has caused the suspicion. */
static void describe_suspicion(struct tracker *t, struct incident *x, uint32_t peer,
                               const struct suspicion *b, uint64_t timeout_ns)
{
    uint32_t node = t->now.node;
    uint64_t since_ns = b->silent_since_ns;
    bool reverse = is_reverse(t, x, peer);
    bool mistaken = detection_is_false(t, peer, UNTIL_SUSPECTED) && !t->in_task;
    bool silenced = x->nodes == node_bit(peer) && (x->splits || !set_has(tracker_running(t), peer));
    const char *key = !timeout_ns ? "closed" : reverse ? "suspected others" : "suspected";
    struct incident_step *s =
        step_assert(step_add_reaction(x, key, t->now), FACT(SUSPECTED), node_bit(peer));
    struct phrase peers = add_peer(t, s, peer, t->in_task ? 0 : timeout_ns);
    bool by_phi = !t->in_task;
    FOR_NODES (monitor, s->nodes)
        by_phi &= tracker_setting(t, monitor, "detector") == HEARTBEAT__DETECTOR__PHI_ACCRUAL;
    if (!timeout_ns)
        step_say(s, "%s saw the TCP connection close, so %s suspected %s at once.",
                 NAMES(t, s->nodes), agree(s->nodes, "it", "they"), peers.text);
    else
        step_say(s, "%s heard nothing from %s %s, so %s suspected %s.", NAMES(t, s->nodes),
                 peers.text,
                 by_phi     ? "until the phi accrual detector reached its threshold"
                 : s->total ? PHRASE("for a whole timeout of %s", DURATION(s->total))
                            : "for a whole timeout",
                 agree(s->nodes, "it", "they"),
                 s->nodes == s->about ? "a crash" : agree(s->about, peers.text, "those peers"));
    if (mistaken && !reverse && set_size(s->about) == 1 && !has_crashed_since(t, peer, x))
        step_append(s, "This was a false positive, because n%u had not crashed.", peer);
    /* The detector ignores a heartbeat that a newer one has overtaken. */
    if (!reverse && b->ever_heard && t->links[peer][node].heard.ns < since_ns + timeout_ns / 10)
        describe_last_heartbeat(t, x, peer, silenced);
    if (s->count <= DRAWN_MAX) {
        band_set(
            x, node, BAND(WAITING), since_ns, t->now.ns,
            PHRASE("no heartbeat from n%u for %s", peer, DURATION(tracker_since(t, since_ns))));
        const struct story *story = t->state;
        node_set own = node_bit(peer);
        FOR_NODES (other, story->peers[node][SUSPECTED])
            own |= story->suspicions[node][other].incident == x->id ? node_bit(other) : 0;
        band_set(x, node, BAND(SUSPECTING), t->now.ns, 0, PHRASE("suspects %s", NAMES(t, own)));
    }
    if (x->kind == KIND(PROTOCOL)) {
        incident_result(x, STATE(DETECTED), "%s %s suspected while running", NAMES(t, s->about),
                        agree(s->about, "was", "were"));
    } else if (!x->has_result || (s->count == 1 && timeout_ns && silenced && x->splits)) {
        struct phrase took = phrase_duration(incident_age(t, x));
        incident_result(x, STATE(DETECTED), "%s after %s",
                        silenced ? PHRASE("n%u was suspected", peer)
                                 : PHRASE("n%u %ssuspected n%u", node,
                                          mistaken && x->delays ? "wrongly " : "", peer),
                        took.text);
        band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
                 PHRASE("suspected after %s", took.text));
    }
}

/* Describes a suspicion that arose because the node was paused or its timeout fired early. */
static void describe_premature_suspicion(struct tracker *t, struct incident *x, uint32_t peer,
                                         bool woke)
{
    const bool is_false = detection_is_false(t, peer, UNTIL_SUSPECTED) && !t->in_task;
    const char *key = !woke ? "early" : is_false ? "woke" : "woke to a crash";
    struct incident_step *s =
        step_assert(step_add_reaction(x, key, t->now), FACT(SUSPECTED), node_bit(peer));
    step_say(s, "%s %ssuspected %s, %s.", NAMES(t, s->nodes), woke && is_false ? "wrongly " : "",
             add_peer(t, s, peer, 0).text,
             woke ? "because the timeout had run out during the pause"
                  : "although a heartbeat had arrived within the timeout");
    if (!x->has_result)
        incident_result(x, STATE(DETECTED), "n%u suspected n%u %s", t->now.node, peer,
                        woke ? "right after the pause" : "too early");
}

static void on_peer_suspected(struct tracker *t, uint32_t peer, struct suspicion *b)
{
    uint32_t node = t->now.node;
    const struct tracked_node *n = &t->nodes[node];
    const struct outage *down = &t->nodes[peer].down;
    struct event_ref heard = t->links[peer][node].heard;
    uint64_t detector = tracker_setting(t, node, "detector"), since_ns = b->silent_since_ns;
    bool closed = b->connection_closed || detector >= HEARTBEAT__DETECTOR__LINK;
    uint64_t timeout_ns = closed ? 0 : b->timeouts_ns[detector], due_ns = since_ns + timeout_ns;
    /* A detector that reads the wall clock can measure a silence that did not happen. */
    bool early = n->clock.fault && (heard.ordinal == n->input
                                        ? n->clock.from_ns > since_ns && n->paused.to_ns <= since_ns
                                        : tracker_since(t, heard.ns) < timeout_ns / 10 * 9);
    early = early && !cause_of_silence(t, peer, node, heard.ns);
    bool woke = !closed && !early && due_ns >= n->paused.from_ns && due_ns <= n->paused.to_ns;
    struct causes causes = early ? causes_of_action(incident_get(t, n->clock.fault))
                                 : causes_of_missing_heartbeats(t, peer, since_ns);
    outcome_report(t, &outcome_suspected, peer, causes);
    struct incident *x = causes_newest(t, causes);
    /* A node's own pause loses no heartbeats, because they wait in its queue. */
    if (x && x->verb == VERB(PAUSE) && !set_has(x->nodes, peer))
        x = cause_of_silence(t, peer, node, n->paused.to_ns + 1);
    if (woke || early)
        x = incident_get(t, woke ? n->paused.repair : n->clock.fault);
    else if (closed && (down->active || down->to_ns > since_ns))
        x = incident_get(t, down->fault);
    else if (!x || x->delays)
        x = find_detector_change(t, peer, x);
    x = x ? x : get_false_suspicion_incident(t);
    detection_blame(t, peer, woke ? incident_get(t, n->paused.fault) : x);
    if (b->incident == x->id || (!woke && step_find(x, "trusted"))) {
        struct incident_step *s = step_add_reaction(x, "again", t->now);
        step_say(s, "After that, %s suspected a peer %s.", NAMES(t, s->nodes),
                 COUNT(s->count, "more time", "more times"));
    } else if (woke || early) {
        describe_premature_suspicion(t, x, peer, woke);
    } else {
        describe_suspicion(t, x, peer, b, timeout_ns);
    }
    b->incident = x->id;
    b->began_ns = t->now.ns;
}

static void on_peer_dead(struct tracker *t, uint32_t peer, struct suspicion *b)
{
    outcome_report(t, &outcome_declared_dead, peer,
                   causes_of_missing_heartbeats(t, peer, b->silent_since_ns));
    struct incident *x = incident_get(t, b->incident);
    bool wrong = detection_is_false(t, peer, UNTIL_DEAD) && !t->hides_bug,
         reverse = is_reverse(t, x, peer);
    if (!x || b->dead_in[wrong] == x->id)
        return;
    b->dead_in[wrong] = x->id;
    struct incident_step *s =
        wrong ? step_add_harm(t, x, reverse ? "others not dead" : "not dead", FACT(DECLARED_DEAD),
                              node_bit(peer))
              : step_assert(step_add_event(x, "dead", t->now), FACT(DECLARED_DEAD), node_bit(peer));
    /* A pause or a new setting can make a suspicion outlast the limit. */
    uint64_t limit_ns = MILLISECONDS(tracker_setting(t, t->now.node, "dead_after_ms"));
    struct phrase peers = add_peer(
        t, s, peer, tracker_since(t, b->began_ns) < limit_ns + limit_ns / 100 ? limit_ns : 0);
    const char *although = !wrong ? ""
                           : t->nodes[peer].down.fault == x->id
                               ? ", although the outage was over"
                               : detection_although(t, x, s->about);
    step_say(s, "The suspicion lasted %s, so %s declared %s dead%s.",
             s->total ? DURATION(s->total) : "too long", NAMES(t, s->nodes), peers.text, although);
    if (!reverse || !step_find(x, "not dead"))
        incident_harm_headline(x, s, "%s %s declared dead%s", NAMES(t, s->about),
                               agree(s->about, "was", "were"), although);
}

static void describe_trust(struct tracker *t, struct incident *x, struct incident_step *s,
                           uint32_t peer)
{
    const struct tracked_link *l = &t->links[peer][t->now.node];
    struct phrase peers = add_peer(t, s, peer, 0);
    if (s->nodes & s->about)
        step_say(s, "Heartbeats arrived, so %s trusted %s again.", NAMES(t, s->nodes), peers.text);
    else
        step_say(s, "%s received %s from %s and trusted %s again.", NAMES(t, s->nodes),
                 agree(s->about, "a heartbeat", "heartbeats"), peers.text,
                 agree(s->about, "it", "them"));
    s->subjects |= node_bit(peer) & ~tracker_running(t);
    if (s->subjects)
        step_append(s, "The heartbeats from %s were old ones that arrived late.",
                    NAMES(t, s->subjects));
    else if (l->visible.active && l->visible.fault == x->id && l->delay_ns &&
             l->visible.delay_ns == l->delay_ns && !l->reorders && !l->cut.active && !t->in_task)
        step_append(
            s,
            "A constant delay causes only one gap, because later heartbeats are all equally late.");
    if (s->count <= DRAWN_MAX)
        ARROW(t, x, tracker_input(t), .step = s->key, .label = "heartbeat");
}

static void on_peer_trusted(struct tracker *t, uint32_t peer, struct suspicion *b)
{
    uint32_t node = t->now.node;
    struct incident *cause = incident_get(t, b->incident);
    struct incident *repair = find_reconnecting_repair(t, node, node_bit(peer), b->silent_since_ns);
    struct incident *x = repair && repair->id >= b->incident ? repair : cause;
    /* A longer timeout can end a suspicion without a heartbeat. */
    if (!x || !b->by_heartbeat || b->trusted_in == x->id || (x != repair && step_find(x, "again")))
        return;
    b->trusted_in = x->id;
    bool reverse = x == repair && is_reverse(t, cause, peer);
    struct incident_step *s = step_add_event(x, reverse ? "trusted others" : "trusted", t->now);
    describe_trust(t, x, s, peer);
    if (x->kind == KIND(PROTOCOL))
        x->outlook.state = STATE(RECOVERED);
    if (x != repair)
        return;
    band_set(x, node, BAND(SUSPECTING), b->began_ns, t->now.ns, PHRASE("suspects n%u", peer));
    node_set back = s->about & tracker_running(t); /* An old heartbeat is no recovery. */
    if (!set_has(back, peer) || (reverse && step_find(x, "trusted")))
        return;
    struct phrase took = phrase_duration(incident_age(t, x));
    incident_result(x, STATE(RECOVERED), "%s %s trusted again after %s", NAMES(t, back),
                    agree(back, "was", "were"), took.text);
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns, PHRASE("trusted after %s", took.text));
}

static void on_first_heartbeat(struct tracker *t, uint32_t peer)
{
    struct story *story = t->state;
    if (!story->start)
        story->start = incident_open(t, KIND(PROTOCOL), "Start")->id;
    struct incident *x = incident_get(t, story->start);
    if (!x || (t->latest && x->n_steps))
        return;
    struct incident_step *s = step_add_event(x, "first", t->now);
    x->background = true;
    s->about |= node_bit(peer);
    step_say(s, "The first heartbeats from %s arrived.", NAMES(t, s->about));
    incident_result(x, STATE(DONE), "The nodes began to send heartbeats");
    if (s->count <= DRAWN_MAX)
        ARROW(t, x, tracker_input(t), .step = "first", .label = "heartbeat");
}

static void on_event(struct tracker *t, const struct entry *e)
{
    if (e->head.body != BODY(MOVE) || e->head.instance != 1)
        return;
    const Orrery__Move *move = tracker_unpack(t, &orrery__move__descriptor, e->head.payload);
    if (!move || !node_bit(move->of) || move->to > DEAD)
        return;
    struct story *story = t->state;
    struct suspicion *b = &story->suspicions[e->node][move->of];
    for (uint32_t state = TRUSTED; state <= DEAD; state++)
        story->peers[e->node][state] &= ~node_bit(move->of);
    story->peers[e->node][move->to] |= node_bit(move->of);
    if (move->from >= SUSPECTED && move->to < SUSPECTED)
        band_end(incident_get(t, b->incident), e->node, BAND(SUSPECTING), t->now.ns);
    if (move->from >= SUSPECTED)
        outcome_close(t, move->from == DEAD ? &outcome_declared_dead : &outcome_suspected,
                      node_bit(e->node), move->of);
    if (move->to == SUSPECTED)
        on_peer_suspected(t, move->of, b);
    else if (move->to == DEAD)
        on_peer_dead(t, move->of, b);
    else if (move->to == TRUSTED && move->from == UNKNOWN)
        on_first_heartbeat(t, move->of);
    else if (move->to == TRUSTED)
        on_peer_trusted(t, move->of, b);
}

/* What the running nodes believe. The arrays are indexed by state, and cover only the peers whose
 * heartbeats cannot arrive. */
struct census {
    node_set observers[DEAD + 1], peers[DEAD + 1];
    uint32_t pairs[DEAD + 1];
    node_set mistaken;    /* Peers that are suspected although their heartbeats can arrive. */
    uint64_t declared_ns; /* When the next suspect will be declared dead. */
    uint32_t declarer, declared;
};

/* If `fault` is not NULL, the result includes only the heartbeats that it affects. */
static struct census summarize_beliefs(const struct tracker *t, const struct incident *fault)
{
    const struct story *story = t->state;
    struct census c = {.declared_ns = UINT64_MAX};
    FOR_NODES (node, tracker_running(t)) {
        node_set silent = ~tracker_running(t) | t->nodes[node].cut_from;
        uint64_t limit_ms =
            story->peers[node][SUSPECTED] ? tracker_setting(t, node, "dead_after_ms") : 0;
        for (uint32_t state = TRUSTED; state <= DEAD; state++)
            FOR_NODES (peer, story->peers[node][state] & t->members &
                                 (state == TRUSTED ? silent : t->all)) {
                if (fault && !link_changed_by(&t->links[peer][node], fault) &&
                    t->nodes[peer].down.fault != fault->id &&
                    t->nodes[peer].paused.fault != fault->id)
                    continue;
                if (!set_has(silent, peer)) {
                    c.mistaken |= node_bit(peer);
                    continue;
                }
                c.observers[state] |= node_bit(node);
                c.peers[state] |= node_bit(peer);
                c.pairs[state]++;
                uint64_t due_ns = story->suspicions[node][peer].began_ns + MILLISECONDS(limit_ms);
                if (state == SUSPECTED && due_ns < c.declared_ns) {
                    c.declared_ns = due_ns;
                    c.declarer = node;
                    c.declared = peer;
                }
            }
    }
    return c;
}

/* A restarted node has forgotten its suspicions. */
static void append_unheard_peers(const struct tracker *t, uint32_t node, struct outlook *o)
{
    const node_set *peers = ((const struct story *)t->state)->peers[node];
    node_set unheard = t->nodes[node].members & t->members &
                       (~tracker_running(t) | t->nodes[node].cut_from) &
                       ~(peers[TRUSTED] | peers[SUSPECTED] | peers[DEAD]);
    if (unheard && tracker_setting(t, node, "watch") == HEARTBEAT__WATCH__ALL)
        outlook_append(o,
                       "Since its restart, n%u has not heard from %s. It waits %s for a first "
                       "heartbeat before it suspects a peer.",
                       node, ANY_OF(t, unheard),
                       DURATION(MILLISECONDS(tracker_setting(t, node, "dead_after_ms"))));
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    struct census all = summarize_beliefs(t, NULL), c = x->outages ? summarize_beliefs(t, x) : all;
    node_set running = tracker_running(t), unaware = c.observers[TRUSTED],
             suspects = c.peers[SUSPECTED], dead = c.peers[DEAD];
    node_set cut_off =
        dead & running & (x->splits && (dead & running & x->nodes) ? x->nodes : running);
    node_set missed = all.peers[TRUSTED] | all.peers[SUSPECTED] | all.peers[DEAD];
    /* A suspicion that a slow or lossy link causes is a mistake, so it is no detection. */
    Orrery__Incident__State settled = !x->has_result || !x->outages ? state_when_working(x)
                                      : x->delays && !x->harm       ? STATE(DEGRADED)
                                                                    : STATE(DETECTED);
    uint64_t left_ns = c.declared_ns > t->now.ns ? c.declared_ns - t->now.ns : 0;
    if (tracker_setting(t, set_next(unaware, 0), "detector") == HEARTBEAT__DETECTOR__LINK)
        outlook_say(o, STATE(DEGRADED),
                    "The link detector ignores missing heartbeats until a connection closes.");
    else if (unaware)
        outlook_say(o, STATE(UNFOLDING), "%s %s waiting for the next heartbeat from %s.",
                    NAMES(t, unaware), agree(unaware, "is", "are"),
                    c.pairs[TRUSTED] == set_size(unaware) * set_size(c.peers[TRUSTED])
                        ? NAMES(t, c.peers[TRUSTED])
                        : "an unreachable peer");
    else if (c.mistaken && !(x->outages && ((suspects | dead) & x->nodes)))
        outlook_say(
            o, incident_age(t, x) < MILLISECONDS(SETTLED_MS) ? STATE(UNFOLDING) : STATE(DEGRADED),
            "%s %s running, but will be suspected until a heartbeat arrives.", NAMES(t, c.mistaken),
            agree(c.mistaken, "is", "are"));
    else if (suspects && left_ns > MILLISECONDS(COUNTDOWN_MS))
        outlook_say(o, settled, "%s will be suspected until a heartbeat arrives.",
                    NAMES(t, suspects));
    else if (suspects)
        outlook_say(o, x->has_result && x->outages ? STATE(UNFOLDING) : settled,
                    "%s dead in %s unless a heartbeat arrives.",
                    set_size(suspects) == 1 && !(suspects & all.peers[DEAD]) &&
                            c.declared_ns == all.declared_ns
                        ? PHRASE("n%u will be declared", c.declared)
                        : PHRASE("n%u will declare n%u", c.declarer, c.declared),
                    DURATION(left_ns));
    else if (cut_off)
        outlook_say(o, settled,
                    "%s %s still running, but %s been declared dead. A timeout cannot tell a "
                    "broken link from a crash.",
                    NAMES(t, cut_off), agree(cut_off, "is", "are"), agree(cut_off, "has", "have"));
    else if (dead)
        outlook_say(o, settled, "%s will treat %s%s as dead until a heartbeat arrives.",
                    NAMES(t, c.observers[DEAD]),
                    c.pairs[DEAD] == set_size(c.observers[DEAD]) * set_size(dead) ? "" : "some of ",
                    NAMES(t, dead));
    else if (missed)
        outlook_say(o, settled, "Heartbeats from %s are missing because of another fault.",
                    NAMES(t, missed));
    else if (all.mistaken)
        outlook_say(o, settled, "%s %s running, but still suspected.", NAMES(t, all.mistaken),
                    agree(all.mistaken, "is", "are"));
    else
        outlook_say(o, settled, "No node is suspected now.");
    if (x->verb == VERB(RESTART))
        append_unheard_peers(t, set_next(x->nodes & running, 0), o);
    node_set unnoticed = t->members & ~running & ~missed;
    if (unnoticed && tracker_setting(t, set_next(unnoticed, 0), "watch") == HEARTBEAT__WATCH__RING)
        outlook_append(
            o, "No running node suspects %s. On a ring, only a node's successors monitor it.",
            ANY_OF(t, unnoticed));
    else if (x->kind == KIND(FAULT) && o->state == STATE(TOLERATED))
        outlook_explain_silence(t, x, o, NULL);
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    struct census c = summarize_beliefs(t, NULL);
    bool over_udp = true;
    FOR_NODES (node, t->members)
        over_udp &= tracker_setting(t, node, "transport") == HEARTBEAT__TRANSPORT__UDP;
    x->own_steps = x->kind == KIND(REPAIR)
                       ? c.mistaken != 0
                       : x->verb != VERB(LINK) && x->verb != VERB(RESTART) && x->verb != VERB(ADD);
    node_set distrusted = (c.peers[SUSPECTED] | c.peers[DEAD]) & ~c.peers[TRUSTED];
    if ((x->verb == VERB(KILL) || x->verb == VERB(PAUSE)) && !(x->nodes & ~distrusted))
        step_append(x->steps, "The others had already stopped trusting %s.",
                    agree(x->nodes, "it", "them"));
    else if (x->verb == VERB(KILL) && over_udp && tracker_running(t))
        step_append(x->steps, "Nothing tells the others that %s gone.",
                    agree(x->nodes, "it is", "they are"));
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    struct story *story = t->state;
    memset(story->peers[node], 0, sizeof story->peers[node]);
    FOR_NODES (peer, t->all)
        story->suspicions[node][peer].connection_closed = false;
    x->own_steps = (summarize_beliefs(t, NULL).mistaken & x->nodes) != 0;
}

const struct narrator heartbeat_narrator = {
    .state_size = sizeof(struct story),
    .traces =
        (const struct trace_handler[]){
            {&heartbeat__opinion__descriptor, on_detector_output, NULL},
            {&heartbeat__gap__descriptor, describe_gap, input_crossed_degraded_link},
            {0}},
    .event = on_event,
    .opened = on_incident_opened,
    .spawned = on_node_spawned,
    .outlook = describe_status,
};
