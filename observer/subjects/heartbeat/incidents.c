/* Explains to the user how missing heartbeats cause a node to be suspected and declared dead, and
 * how the node is trusted again. */
#include "subjects/heartbeat/heartbeat.h"

#include "heartbeat.pb-c.h"
#include "incidents/narrator.h"

enum { UNKNOWN, TRUSTED, SUSPECTED, DEAD }; /* The states of the "peer" state machine. */
enum { DRAWN_MAX = 12, REPEAT_WINDOW_MS = 10000, COUNTDOWN_MS = 60000 };

/* What one node believes about one peer. */
struct belief {
    uint32_t state;
    uint32_t incident; /* The incident that explains the latest suspicion of this peer. */
    uint64_t suspected_ns, timeout_ns;
    bool connection_closed;
};

struct story {
    struct belief beliefs[NODE_SET_SIZE][NODE_SET_SIZE]; /* Indexed by [observer][peer]. */
    node_set ever_suspected[NODE_SET_SIZE]; /* The peers that each node has suspected so far. */
    node_set ever_monitored[NODE_SET_SIZE]; /* This also survives a restart of the node. */
    uint32_t start, false_suspicion;
    uint64_t false_suspicion_ns;
};

/* Records why a failure detector suspects a peer: either the connection closed or a timeout
 * expired. Several detectors run side by side, but only the configured detector's timeout is
 * recorded. */
static void on_detector_output(struct tracker *t, const void *trace)
{
    const Heartbeat__Opinion *m = trace;
    struct story *story = t->state;
    if (!m->suspected || !node_bit(m->peer))
        return;
    struct belief *b = &story->beliefs[t->now.node][m->peer];
    if (m->detector == HEARTBEAT__DETECTOR__LINK) {
        b->connection_closed = true;
    } else if (tracker_setting(t, t->now.node, "detector") == (uint64_t)m->detector) {
        b->connection_closed = false;
        b->timeout_ns = m->limit_ns;
    }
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
    if (!x || tracker_since(t, story->false_suspicion_ns) > MILLISECONDS(REPEAT_WINDOW_MS))
        x = incident_open(t, KIND(PROTOCOL), "False suspicion");
    story->false_suspicion = x->id;
    story->false_suspicion_ns = t->now.ns;
    return x;
}

/* Returns the latest change to the peer's heartbeats or to the current node's detector, or NULL. */
static struct incident *find_detector_change(const struct tracker *t, uint32_t peer)
{
    static const char *const keys[] = {"timeout_ms", "detector",         "phi",
                                       "margin_ms",  "min_deviation_ms", "interval_ms",
                                       "watch",      "neighbours",       "transport"};
    struct incident *latest = NULL;
    FOR_NODES (node, node_bit(t->now.node) | node_bit(peer))
        for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
            struct incident *x = cause_of_setting(t, node, keys[i]);
            latest = incident_id(x) > incident_id(latest) ? x : latest;
        }
    return latest;
}

static void show_last_heartbeat(struct tracker *t, struct incident *x, uint32_t peer)
{
    struct event_ref heard = t->links[peer][t->now.node].heard;
    struct incident_step *s = step_add_event(x, "last heartbeat", heard);
    s->about |= node_bit(peer);
    s->minor = true;
    /* Over a slow or lossy link, the last heartbeat to arrive may not be the last one sent. */
    s->total |= !x->delays && t->links[peer][t->now.node].visible.active;
    const char *when = x->delays || x->kind != KIND(FAULT) ? " before the gap" : "";
    if (set_size(s->about) == 1 && s->total)
        step_say(s, "%s heard from n%u for the last time.", NAMES(t, s->nodes), peer);
    else if (set_size(s->about) == 1)
        step_say(s, "n%u's last heartbeat%s reached %s.", peer, when, NAMES(t, s->nodes));
    else
        step_say(s, "The last heartbeats from %s arrived%s.", NAMES(t, s->about), when);
    if (s->count <= DRAWN_MAX)
        ARROW(t, x, heard.ordinal, .step = "last heartbeat", .label = "last heartbeat");
}

static void write_suspicion_sentence(struct tracker *t, struct incident_step *s,
                                     const struct belief *b)
{
    const char *they = agree(s->nodes, "it", "they");
    /* Keep the timeout for the sentence only if all nodes used the same value. With an adaptive
     * detector, each node has its own timeout. */
    s->total = s->count == 1 || s->total == b->timeout_ns ? b->timeout_ns : 0;
    s->total = t->in_task ? 0 : s->total;
    bool mutual = (s->nodes & s->about) != 0;
    if (b->connection_closed)
        step_say(s, "%s saw the TCP connection close, so %s suspected %s at once.",
                 NAMES(t, s->nodes), they, mutual ? "a peer" : step_format_peers(t, s).text);
    else
        step_say(s, "%s heard nothing from %s for a whole timeout%s, so %s suspected %s.",
                 NAMES(t, s->nodes), mutual ? "some peers" : step_format_peers(t, s).text,
                 s->total ? PHRASE(" of %s", DURATION(s->total)) : "", they,
                 set_size(s->about) == 1 ? NAMES(t, s->about) : "them");
}

static void describe_first_suspicion(struct tracker *t, struct incident *x, uint32_t peer,
                                     uint64_t since_ns)
{
    const struct belief *b = &((struct story *)t->state)->beliefs[t->now.node][peer];
    /* An isolated node also suspects its peers. Report that in a separate step. */
    bool reverse =
        x->kind == KIND(FAULT) && set_has(x->nodes, t->now.node) && !set_has(x->nodes, peer);
    bool heard = t->links[peer][t->now.node].heard.ns == since_ns &&
                 (!b->connection_closed || x->kind == KIND(FAULT));
    struct incident_step *s =
        step_assert(step_add_reaction(x, reverse ? "suspected others" : "suspected", t->now),
                    FACT(SUSPECTED), node_bit(peer));
    s->about |= node_bit(peer);
    write_suspicion_sentence(t, s, b);
    bool mistaken = !set_has(t->down, peer) && !t->in_task;
    if (mistaken && !reverse && set_size(s->about) == 1)
        step_append(s, "This was a false positive, because n%u had not crashed.", peer);
    if (!reverse && heard && (s->count == set_size(s->nodes) || x->splits))
        show_last_heartbeat(t, x, peer);
    if (s->count <= DRAWN_MAX) {
        band_set(
            x, t->now.node, BAND(WAITING), since_ns, t->now.ns,
            PHRASE("no heartbeat from n%u for %s", peer, DURATION(tracker_since(t, since_ns))));
        band_set(x, t->now.node, BAND(SUSPECTING), t->now.ns, 0,
                 PHRASE("suspects %s", step_format_peers(t, s).text));
    }
    if (x->kind == KIND(PROTOCOL)) {
        incident_result(x, STATE(DETECTED), "%s %s suspected while running", NAMES(t, s->about),
                        agree(s->about, "was", "were"));
    } else if (s->count == 1 &&
               (!x->has_result || (!reverse && x->splits && set_size(x->nodes) == 1))) {
        bool by_all =
            x->nodes == node_bit(peer) && (x->splits || !set_has(tracker_running(t), peer));
        incident_result(x, STATE(DETECTED), "%s after %s",
                        by_all ? PHRASE("n%u was suspected", peer)
                               : PHRASE("n%u %ssuspected n%u", t->now.node,
                                        mistaken && x->delays ? "wrongly " : "", peer),
                        DURATION(incident_age(t, x)));
        band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
                 PHRASE("suspected after %s", DURATION(incident_age(t, x))));
    }
}

/* Describes a suspicion that arose because the suspecting node was paused or its timeout fired
 * early. */
static void describe_premature_suspicion(struct tracker *t, struct incident *x, uint32_t peer,
                                         bool woke)
{
    struct incident_step *s = step_assert(step_add_reaction(x, woke ? "woke" : "early", t->now),
                                          FACT(SUSPECTED), node_bit(peer));
    s->about |= node_bit(peer);
    step_say(s, "%s suspected %s%s.", NAMES(t, s->nodes), step_format_peers(t, s).text,
             woke ? ", because the timeout had run out during the pause"
                  : ", although a heartbeat had arrived within the timeout");
    if (!x->has_result)
        incident_result(x, STATE(DETECTED), "n%u suspected n%u too early", t->now.node, peer);
}

static void on_peer_suspected(struct tracker *t, uint32_t peer, struct belief *b)
{
    const struct tracked_node *n = &t->nodes[t->now.node];
    uint64_t heard_ns = t->links[peer][t->now.node].heard.ns;
    uint64_t since_ns = heard_ns > n->started_ns ? heard_ns : n->started_ns;
    bool early = !b->connection_closed && tracker_since(t, since_ns) < b->timeout_ns / 10 * 9;
    uint64_t window_ns = early ? tracker_ago(t, b->timeout_ns) : since_ns;
    struct incident *x =
        cause_of_silence(t, peer, t->now.node, b->connection_closed ? t->now.ns : window_ns);
    const struct outage *down = &t->nodes[peer].down;
    if (b->connection_closed && (down->active || down->to_ns > heard_ns))
        x = incident_get(t, down->fault);
    if (early && n->clock.fault && n->clock.from_ns >= since_ns)
        x = incident_get(t, n->clock.fault);
    struct incident *change = !x || x->delays ? find_detector_change(t, peer) : NULL;
    x = incident_id(change) > incident_id(x) ? change : x;
    bool woke = x && x->id == n->paused.fault && incident_get(t, n->paused.repair);
    x = woke ? incident_get(t, n->paused.repair) : x ? x : get_false_suspicion_incident(t);
    if (b->incident == x->id || (!woke && step_find(x, "trusted"))) {
        struct incident_step *s = step_add_reaction(x, "again", t->now);
        step_say(s, "After that, %s suspected a peer %s.", NAMES(t, s->nodes),
                 COUNT(s->count, "more time", "more times"));
    } else if (woke || early) {
        describe_premature_suspicion(t, x, peer, woke);
    } else {
        describe_first_suspicion(t, x, peer, since_ns);
    }
    b->incident = x->id;
    b->suspected_ns = t->now.ns;
}

static void on_peer_dead(struct tracker *t, uint32_t peer, const struct belief *b)
{
    struct incident *x = incident_get(t, b->incident);
    if (!x)
        return;
    bool reverse = set_has(x->nodes, t->now.node) && !set_has(x->nodes, peer);
    bool wrong = set_has(tracker_running(t), peer) && !t->hides_bug;
    struct incident_step *s =
        wrong ? step_add_harm(t, x, reverse ? "others not dead" : "not dead", FACT(DECLARED_DEAD),
                              node_bit(peer))
              : step_assert(step_add_event(x, "dead", t->now), FACT(DECLARED_DEAD), node_bit(peer));
    s->about |= node_bit(peer);
    struct phrase although =
        phrase_of(", although %s running", agree(s->about, "it was", "they were"));
    /* The nodes may have different settings. `total` holds their common wait, or 0. */
    uint64_t wait_ms = tracker_setting(t, t->now.node, "dead_after_ms");
    s->total = s->count == 1 || s->total == wait_ms ? wait_ms : 0;
    step_say(s, "The suspicion lasted %s, so %s declared %s dead%s.",
             s->total ? DURATION(tracker_since(t, b->suspected_ns)) : "too long",
             NAMES(t, s->nodes), step_format_peers(t, s).text, wrong ? although.text : "");
    if (!reverse || !step_find(x, "not dead"))
        incident_harm_headline(x, s, "%s %s declared dead%s", NAMES(t, s->about),
                               agree(s->about, "was", "were"), although.text);
}

/* A real process applies a link's delay itself, so a pause also stops its messages in transit. */
static bool input_was_held_by_pause(struct tracker *t, uint32_t sender)
{
    struct entry e;
    return timeline_get(t->timeline, tracker_input(t), &e) &&
           timeline_get(t->timeline, e.cause, &e) && e.node == sender &&
           e.head.mono_ns < t->nodes[sender].paused.from_ns &&
           tracker_since(t, e.head.mono_ns) > 2 * t->links[sender][t->now.node].delay_ns;
}

static void write_trust_sentence(struct tracker *t, const struct incident *x,
                                 struct incident_step *s, uint32_t peer)
{
    const struct tracked_link *l = &t->links[peer][t->now.node];
    if (s->nodes == s->about && set_size(s->nodes) == 2)
        step_say(s, "%s heard from each other and trusted each other again.", NAMES(t, s->nodes));
    else
        step_say(s, "%s received %s from %s and trusted %s again.", NAMES(t, s->nodes),
                 agree(s->about, "a heartbeat", "heartbeats"),
                 s->nodes & s->about ? "suspected peers" : step_format_peers(t, s).text,
                 agree(s->about, "it", "them"));
    if (x->verb == VERB(RESUME) && (s->about & ~tracker_running(t)))
        step_append(s, "The heartbeats from %s were old ones that had been waiting in a queue.",
                    NAMES(t, s->about & ~tracker_running(t)));
    else if (x->verb == VERB(RESUME) && x->nodes == s->about && input_was_held_by_pause(t, peer))
        step_append(s, "The pause had held up a heartbeat that was already on its way.");
    else if (l->visible.active && l->visible.fault == x->id && l->delay_ns && !t->in_task &&
             !(l->jitter_ns || l->loses || l->throttles || l->holds || l->reorders))
        step_append(s, "A constant delay causes only one gap, because later heartbeats are all "
                       "equally late.");
}

/* Draws the period in which the current node suspected all the peers that it can hear again. */
static void show_repaired_suspicions(struct tracker *t, struct incident *repair, uint32_t trusted)
{
    uint32_t node = t->now.node;
    const struct belief *beliefs = ((struct story *)t->state)->beliefs[node];
    const struct incident_step *drawn = step_find(repair, "suspicions drawn");
    if (drawn && set_has(drawn->nodes, node))
        return;
    (void)step_add_event(repair, "suspicions drawn", t->now);
    node_set peers = node_bit(trusted);
    uint64_t since_ns = beliefs[trusted].suspected_ns;
    FOR_NODES (peer, tracker_running(t) & ~t->nodes[node].cut_from) {
        if (beliefs[peer].state < SUSPECTED)
            continue;
        peers |= node_bit(peer);
        since_ns = beliefs[peer].suspected_ns > since_ns ? beliefs[peer].suspected_ns : since_ns;
    }
    band_set(repair, node, BAND(SUSPECTING), since_ns, t->now.ns,
             PHRASE("suspects %s", NAMES(t, peers)));
}

static void on_peer_trusted(struct tracker *t, uint32_t peer, const struct belief *b)
{
    struct incident *cause = incident_get(t, b->incident);
    struct incident *repair =
        find_reconnecting_repair(t, t->now.node, node_bit(peer),
                                 tracker_ago(t, tracker_since(t, b->suspected_ns) + b->timeout_ns));
    struct incident *x = repair && repair->id >= b->incident ? repair : cause;
    band_end(cause, t->now.node, BAND(SUSPECTING), t->now.ns);
    if (!x || (x != repair && step_find(x, "again")))
        return;
    const struct incident *fault = cause ? cause : x;
    bool reverse =
        x == repair && set_has(fault->nodes, t->now.node) && !set_has(fault->nodes, peer);
    const char *key = reverse ? "trusted others" : "trusted";
    struct incident_step *s = step_add_event(x, key, t->now);
    s->about |= node_bit(peer);
    write_trust_sentence(t, x, s, peer);
    if (s->count <= DRAWN_MAX)
        ARROW(t, x, tracker_input(t), .step = key, .label = "heartbeat");
    if (x->kind == KIND(PROTOCOL))
        x->outlook.state = STATE(RECOVERED);
    if (x == repair)
        show_repaired_suspicions(t, x, peer);
    node_set back = s->about & tracker_running(t); /* An old heartbeat is no recovery. */
    if (x != repair || !back || (reverse && step_find(x, "trusted")))
        return;
    incident_result(x, STATE(RECOVERED), "%s %s trusted again after %s", NAMES(t, back),
                    agree(back, "was", "were"), DURATION(incident_age(t, x)));
    band_set(x, 0, BAND(MEASURE), x->root.ns, t->now.ns,
             PHRASE("trusted after %s", DURATION(incident_age(t, x))));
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
    incident_result(x, STATE(DONE), "%s began to send heartbeats", NAMES(t, s->about));
    if (s->count <= DRAWN_MAX)
        ARROW(t, x, tracker_input(t), .step = "first", .label = "heartbeat");
}

static void on_event(struct tracker *t, const struct entry *e)
{
    if (e->head.body != BODY(MOVE) || e->head.instance != 1)
        return;
    const Orrery__Move *move = tracker_unpack(t, &orrery__move__descriptor, e->head.payload);
    if (!move || !node_bit(move->of))
        return;
    struct story *story = t->state;
    struct belief *b = &story->beliefs[e->node][move->of];
    b->state = move->to;
    story->ever_monitored[e->node] |= node_bit(move->of);
    story->ever_suspected[e->node] |= move->to >= SUSPECTED ? node_bit(move->of) : 0;
    if (move->to == SUSPECTED)
        on_peer_suspected(t, move->of, b);
    else if (move->to == DEAD)
        on_peer_dead(t, move->of, b);
    else if (move->to == TRUSTED && move->from == UNKNOWN)
        on_first_heartbeat(t, move->of);
    else if (move->to == TRUSTED)
        on_peer_trusted(t, move->of, b);
}

/* A summary of which peers the running nodes trust, suspect or consider dead. */
struct census {
    /* `silent` holds the peers that are still trusted although their heartbeats cannot arrive.
     * `unaware` holds the nodes that trust them. */
    node_set unaware, silent;
    /* An unreachable peer is in `suspects` if a node suspects it, and in `dead` if a node has
     * declared it dead. */
    node_set suspects, dead;
    node_set convinced;   /* The nodes that have declared a stopped peer dead. */
    uint32_t deaths;      /* The number of those declarations. */
    node_set mistaken;    /* Peers that are suspected although their heartbeats can arrive. */
    uint64_t declared_ns; /* When the next suspect will be declared dead. */
    uint32_t declarer, declared;
};

static bool fault_affects_heartbeats(const struct tracker *t, const struct incident *x,
                                     uint32_t from, uint32_t to)
{
    const struct outage *outages[] = {&t->nodes[from].down, &t->nodes[from].paused,
                                      &t->nodes[to].clock, &t->links[from][to].cut,
                                      &t->links[from][to].degraded};
    for (size_t i = 0; i < sizeof outages / sizeof *outages; i++)
        if (outages[i]->active && outages[i]->fault == x->id)
            return true;
    return false;
}

/* Summarizes which peers the running nodes trust or suspect. If `fault` is not NULL, only the pairs
 * of nodes whose heartbeats it affects are included. */
static struct census summarize_beliefs(const struct tracker *t, const struct incident *fault)
{
    const struct story *story = t->state;
    struct census c = {.declared_ns = UINT64_MAX};
    node_set running = tracker_running(t);
    /* Skip the healthy pairs, because this runs for every update and most pairs are healthy. */
    FOR_NODES (node, running)
        FOR_NODES (peer, t->members &
                             (story->ever_suspected[node] | t->nodes[node].cut_from | ~running)) {
            const struct belief *b = &story->beliefs[node][peer];
            if (fault && !fault_affects_heartbeats(t, fault, peer, node))
                continue;
            if (set_has(running, peer) && !set_has(t->nodes[node].cut_from, peer)) {
                c.mistaken |= b->state >= SUSPECTED ? node_bit(peer) : 0;
            } else if (b->state == TRUSTED) {
                c.unaware |= node_bit(node);
                c.silent |= node_bit(peer);
            } else if (b->state == SUSPECTED) {
                uint64_t due =
                    b->suspected_ns + MILLISECONDS(tracker_setting(t, node, "dead_after_ms"));
                c.suspects |= node_bit(peer);
                if (due >= c.declared_ns)
                    continue;
                c.declared_ns = due;
                c.declarer = node;
                c.declared = peer;
            } else if (b->state == DEAD) {
                c.dead |= node_bit(peer);
                c.deaths += !set_has(running, peer);
                c.convinced |= set_has(running, peer) ? 0 : node_bit(node);
            }
        }
    return c;
}

/* A restarted node has forgotten its suspicions, and waits `dead_after_ms` for a first heartbeat.
 */
static void append_unheard_peers(const struct tracker *t, const struct incident *x,
                                 struct outlook *o)
{
    const struct story *story = t->state;
    uint32_t node = set_next(x->nodes & tracker_running(t), 0);
    node_set unheard = 0;
    if (x->verb != VERB(RESTART) || !node_bit(node) ||
        tracker_setting(t, node, "watch") == HEARTBEAT__WATCH__RING)
        return;
    FOR_NODES (peer, story->ever_monitored[node] & t->members &
                         (~tracker_running(t) | t->nodes[node].cut_from))
        unheard |= story->beliefs[node][peer].state == UNKNOWN ? node_bit(peer) : 0;
    if (unheard)
        outlook_append(o,
                       "Since its restart, n%u has not heard from %s. It waits %s for a first "
                       "heartbeat before it suspects a peer.",
                       node, NAMES(t, unheard),
                       DURATION(MILLISECONDS(tracker_setting(t, node, "dead_after_ms"))));
}

static void describe_status(const struct tracker *t, const struct incident *x, struct outlook *o)
{
    struct census all = summarize_beliefs(t, NULL), c = x->outages ? summarize_beliefs(t, x) : all;
    node_set running = tracker_running(t);
    /* A suspicion that a slow or lossy link causes is a mistake, so it is no detection. */
    Orrery__Incident__State settled = !x->has_result || !x->outages ? state_when_working(x)
                                      : x->delays                   ? STATE(DEGRADED)
                                                                    : STATE(DETECTED);
    node_set cut_off = c.dead & running & (x->splits ? x->nodes : running);
    uint64_t left_ns = c.declared_ns > t->now.ns ? c.declared_ns - t->now.ns : 0;
    if (c.unaware &&
        tracker_setting(t, set_next(c.unaware, 0), "detector") == HEARTBEAT__DETECTOR__LINK)
        outlook_say(o, STATE(DEGRADED),
                    "The link detector ignores missing heartbeats until a connection closes.");
    else if (c.unaware)
        outlook_say(o, STATE(UNFOLDING), "%s %s waiting for the next heartbeat from %s.",
                    NAMES(t, c.unaware), agree(c.unaware, "is", "are"),
                    c.unaware & c.silent ? "across the partition" : NAMES(t, c.silent));
    else if (c.mistaken && !(x->outages && ((c.suspects | c.dead) & x->nodes)))
        outlook_say(o, STATE(UNFOLDING),
                    "%s %s running, but will be suspected until a heartbeat arrives.",
                    NAMES(t, c.mistaken), agree(c.mistaken, "is", "are"));
    else if (c.suspects && left_ns > MILLISECONDS(COUNTDOWN_MS))
        outlook_say(o, settled, "%s will be suspected until a heartbeat arrives.",
                    NAMES(t, c.suspects));
    else if (c.suspects)
        outlook_say(o, x->has_result && x->outages ? STATE(UNFOLDING) : settled,
                    "%s dead in %s unless a heartbeat arrives.",
                    set_size(c.suspects) == 1 && !(c.suspects & c.dead)
                        ? PHRASE("%s will be declared", NAMES(t, c.suspects))
                        : PHRASE("n%u will declare n%u", c.declarer, c.declared),
                    DURATION(left_ns));
    else if (cut_off)
        outlook_say(o, settled,
                    "%s %s still running, but the other side of the partition considers %s dead. A "
                    "timeout cannot tell a broken link from a crash.",
                    NAMES(t, cut_off), agree(cut_off, "is", "are"), agree(cut_off, "it", "them"));
    else if (c.dead & ~running)
        outlook_say(o, settled, "%s will treat %s%s as dead until a heartbeat arrives.",
                    NAMES(t, c.convinced),
                    c.deaths == set_size(c.convinced) * set_size(c.dead & ~running)
                        ? ""
                        : "one or more of ",
                    NAMES(t, c.dead & ~running));
    else if (all.silent | all.suspects | all.dead)
        outlook_say(o, settled, "Heartbeats from %s are missing because of another fault.",
                    NAMES(t, all.silent | all.suspects | all.dead));
    else if (all.mistaken)
        outlook_say(o, settled, "%s %s running, but still suspected.", NAMES(t, all.mistaken),
                    agree(all.mistaken, "is", "are"));
    else
        outlook_say(o, settled, "No node is suspected now.");
    append_unheard_peers(t, x, o);
    node_set unnoticed = t->members & ~running & ~(all.silent | all.suspects | all.dead);
    if (unnoticed && tracker_setting(t, set_next(running, 0), "watch") == HEARTBEAT__WATCH__RING)
        outlook_append(
            o,
            "No running node suspects %s, because only a node's successors on the ring monitor it.",
            NAMES(t, unnoticed));
    else if (x->kind == KIND(FAULT) && o->state == STATE(TOLERATED))
        outlook_explain_silence(t, x, o, NULL);
}

static void on_incident_opened(struct tracker *t, struct incident *x)
{
    bool over_udp =
        tracker_setting(t, set_next(t->members, 0), "transport") == HEARTBEAT__TRANSPORT__UDP;
    x->own_steps = x->kind == KIND(REPAIR)
                       ? summarize_beliefs(t, NULL).mistaken != 0
                       : x->verb != VERB(LINK) && x->verb != VERB(RESTART) && x->verb != VERB(ADD);
    struct census c = summarize_beliefs(t, x);
    if ((x->verb == VERB(KILL) || x->verb == VERB(PAUSE)) && !c.unaware &&
        (c.suspects | c.dead | c.mistaken))
        step_append(x->steps, "The others had already stopped trusting %s.",
                    agree(x->nodes, "it", "them"));
    else if (x->verb == VERB(KILL) && over_udp && tracker_running(t))
        step_append(x->steps, "Nothing tells the others that %s gone.",
                    agree(x->nodes, "it is", "they are"));
}

static void on_node_spawned(struct tracker *t, struct incident *x, uint32_t node)
{
    struct story *story = t->state;
    FOR_NODES (peer, t->all)
        story->beliefs[node][peer] =
            (struct belief){.incident = story->beliefs[node][peer].incident};
    x->own_steps = set_has(summarize_beliefs(t, NULL).mistaken, node);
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
