/* The detector workload: completeness and accuracy (Chandra and Toueg, 1996), each with a deadline.
 *
 * A node computes its reply at some unknown moment while the request is open. A reply is therefore
 * wrong only if it would have been wrong at every such moment. */
#include "subjects/workload/check_internal.h"

#include "base/must.h"
#include "base/wire.h"
#include "cluster/units.h"

#include <stdlib.h>

/* The packet loss and pause length that a failure detector must tolerate. After a worse fault, the
 * detector gets time to recover. */
static const double tolerated_loss = 0.1;
static const uint64_t tolerated_pause_ns = 500 * NS_PER_MS;

/* The times at which a node died, came up, was paused and was resumed. A time is NS_NEVER if it
 * does not currently apply. */
struct peer {
    uint64_t dead_ns, dead_event;
    /* The time and event at which the node answered `init` or resumed after a long pause. */
    uint64_t up_ns, up_event;
    uint64_t paused_ns, resumed_ns;
};

/* A reply that was wrong about `peer`. The explanation examines the events since `since_ns`. */
struct wrong_reply {
    uint32_t call, peer;
    uint64_t since_ns;
    bool after_outage;
};

struct detector_check {
    uint64_t detection_ns, recovery_ns;
    uint64_t started_event;
    /* The time since which all link faults have been within the tolerated levels. */
    uint64_t links_ns;
    struct peer *peers; /* The actual state of each node, indexed by node number. */
    /* For each pair (node, peer), true if the node may still suspect the peer. It is set when the
     * peer crashes, and cleared when the node reports the restarted peer as alive. */
    bool *excused;
    uint64_t crashes_checked, peers_checked;
    struct wrong_reply missed, suspected;
};

struct detector_check *detector_new(const struct run *r, const Orrery__Instance *x)
{
    size_t lanes = (size_t)r->roster.nodes + 1;
    struct detector_check *d = must_alloc(1, sizeof *d);
    d->detection_ns = (uint64_t)instance_number(x, "max_detection_ms", 1500) * NS_PER_MS;
    d->recovery_ns = (uint64_t)instance_number(x, "max_rejoin_ms", 1000) * NS_PER_MS;
    d->peers = must_alloc(lanes, sizeof *d->peers);
    d->excused = must_alloc(lanes * lanes, sizeof *d->excused);
    for (size_t i = 0; i < lanes; i++)
        d->peers[i] = (struct peer){.dead_ns = NS_NEVER, .up_ns = NS_NEVER, .paused_ns = NS_NEVER};
    return d;
}

void detector_free(struct detector_check *d)
{
    if (!d)
        return;
    free(d->peers);
    free(d->excused);
    free(d);
}

static bool *excused_flag(const struct run *r, uint32_t node, uint32_t peer)
{
    return &r->detector->excused[(size_t)node * (r->roster.nodes + 1) + peer];
}

static bool has_lasted(uint64_t since_ns, uint64_t length_ns, uint64_t now_ns)
{
    return since_ns <= now_ns && now_ns - since_ns >= length_ns;
}

/* --- faults --- */

static bool links_are_tolerable(const struct faults *f)
{
    for (uint32_t i = 0; i < f->nodes; i++)
        for (size_t k = 0; k < f->links[i].n; k++) {
            const Orrery__LinkFault *l = &f->links[i].rules[k];
            if (l->cut || l->loss > tolerated_loss || l->bandwidth ||
                l->delay_ns + l->jitter_ns > tolerated_pause_ns)
                return false;
        }
    return f->n_holds == 0;
}

static void update_peer_state(struct run *r, uint32_t node)
{
    const struct witness *w = check_witness(r->check, node);
    struct peer *p = &r->detector->peers[node];
    uint64_t now = r->check->now;
    bool up = w->alive && (w->boot == 1 || r->members[node].ready_boot == w->boot);
    if (w->alive) {
        p->dead_ns = NS_NEVER;
    } else if (p->dead_ns == NS_NEVER) {
        p->dead_ns = now;
        p->dead_event = r->check->ordinal;
        for (uint32_t other = 1; other <= r->roster.nodes; other++)
            *excused_flag(r, other, node) = true;
    }
    if (!up) {
        p->up_ns = NS_NEVER;
    } else if (p->up_ns == NS_NEVER || has_lasted(p->paused_ns, tolerated_pause_ns, now)) {
        p->up_ns = now;
        p->up_event = r->check->ordinal;
    }
    if (w->paused == (p->paused_ns == NS_NEVER)) {
        p->paused_ns = w->paused ? now : NS_NEVER;
        p->resumed_ns = w->paused ? NS_NEVER : now;
    }
}

void detector_update_faults(struct run *r)
{
    struct detector_check *d = r->detector;
    d->started_event = d->started_event ? d->started_event : r->check->ordinal;
    for (uint32_t node = 1; node <= r->roster.nodes; node++)
        update_peer_state(r, node);
    if (!links_are_tolerable(&r->check->faults))
        d->links_ns = NS_NEVER;
    else if (d->links_ns == NS_NEVER)
        d->links_ns = r->check->now;
}

/* --- explanations --- */

struct moment {
    uint64_t event, ns;
};

/* A period in which no message from the peer reached the node. */
struct silence {
    struct moment from, to;
    uint64_t drops, drop_event, pause_event;
    uint32_t paused;
};

struct hearing_log {
    struct silence last, longest;
    uint64_t received;
    struct moment clock; /* The last relevant jump of the node's or the peer's wall clock. */
    uint32_t clock_node;
};

static void end_silence(struct hearing_log *h, struct moment at)
{
    h->last.to = at;
    if (at.ns - h->last.from.ns >= h->longest.to.ns - h->longest.from.ns)
        h->longest = h->last;
}

static void record_fault_command(const struct entry *e, uint32_t node, const struct wrong_reply *w,
                                 struct hearing_log *h)
{
    Orrery__Operator *m = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (!m)
        return;
    bool recent = e->head.mono_ns >= w->since_ns;
    for (size_t i = 0; m->command && i < m->n_nodes; i++) {
        if (m->nodes[i] != node && m->nodes[i] != w->peer)
            continue;
        if (m->command->verb_case == ORRERY__COMMAND__VERB_PAUSE && recent) {
            h->last.paused = m->nodes[i];
            h->last.pause_event = e->ordinal;
        } else if (m->command->verb_case == ORRERY__COMMAND__VERB_CLOCK) {
            bool matters = recent || m->command->clock->skew_ns != 0;
            bool own_jump = h->clock.event == e->ordinal && h->clock_node == node;
            h->clock = (struct moment){matters ? e->ordinal : 0, e->head.mono_ns};
            h->clock_node = own_jump ? node : m->nodes[i];
        }
    }
    orrery__operator__free_unpacked(m, NULL);
}

/* Finds the periods without messages from the peer. Returns false if any events are missing. */
static bool find_silences(const struct run *r, struct timeline *t, const struct wrong_reply *w,
                          struct hearing_log *h)
{
    enum { DROP_TO = 3 };
    const struct call *c = &r->calls[w->call];
    struct entry e;
    *h = (struct hearing_log){.last.from.ns = w->since_ns};
    for (uint64_t i = r->detector->started_event; i < c->complete_event; i++) {
        if (!timeline_get(t, i, &e))
            return false;
        if (e.head.body == ORRERY__EVENT__BODY_OPERATOR)
            record_fault_command(&e, c->node, w, h);
        if (e.head.mono_ns < h->last.from.ns || e.head.peer != w->peer)
            continue;
        if (e.head.body == ORRERY__EVENT__BODY_RECEIVE && e.node == c->node) {
            end_silence(h, (struct moment){i, e.head.mono_ns});
            h->last = (struct silence){.from = h->last.to};
            h->received++;
        } else if (e.head.body == ORRERY__EVENT__BODY_DROP &&
                   wire_number(e.head.payload, DROP_TO) == c->node) {
            h->last.drops++;
            h->last.drop_event = i;
        }
    }
    if (c->complete_ns >= h->last.from.ns)
        end_silence(h, (struct moment){c->complete_event, c->complete_ns});
    return r->check->holes == 0;
}

static void explain_clock(const struct run *r, struct property *p, const struct hearing_log *h)
{
    if (!h->clock.event)
        return;
    property_explain(p,
                     "The wall clock of %s jumped at %s. If you measure the timeout with the wall "
                     "clock, use the node's own monotonic clock instead, which is now() in the "
                     "starter's library.",
                     phrase_node(r, h->clock_node).text, phrase_time(h->clock.ns).text);
    property_cite_event(p, h->clock.event);
}

static void diagnose_missed_crash(struct run *r, struct property *p, struct timeline *t)
{
    const struct wrong_reply *w = &r->detector->missed;
    const struct call *c = &r->calls[w->call];
    struct phrase node = phrase_node(r, c->node), peer = phrase_node(r, w->peer);
    struct hearing_log h;
    if (!find_silences(r, t, w, &h))
        return;
    if (h.received)
        property_explain(
            p,
            "The last message from %s had arrived at %s about %s earlier. Either the timeout is "
            "longer than that, or it did not expire.",
            peer.text, node.text, phrase_time(c->complete_ns - h.last.from.ns).text);
    else
        property_explain(
            p,
            "%s has received no message from %s since it started at %s. To notice a "
            "crash, a node must expect regular messages from every peer, even from one "
            "that it has not heard from yet.",
            node.text, peer.text, phrase_time(w->since_ns).text);
    property_cite_event(p, h.last.from.event);
    if (h.clock.ns >= h.last.from.ns)
        explain_clock(r, p, &h);
}

static void explain_silence(const struct run *r, struct property *p, const struct wrong_reply *w,
                            const struct hearing_log *h)
{
    const struct silence *s = &h->longest;
    struct phrase node = phrase_node(r, r->calls[w->call].node), peer = phrase_node(r, w->peer);
    property_explain(p, "Since %s, the longest gap between messages from %s to %s had been %s.",
                     phrase_time(w->since_ns).text, peer.text, node.text,
                     phrase_time(s->to.ns - s->from.ns).text);
    if (s->drops)
        property_explain(p, "The network lost %s during that gap.",
                         counted(s->drops, "message").text);
    if (s->paused)
        property_explain(p, "%s was paused during that gap.", phrase_node(r, s->paused).text);
    bool disturbed = s->drops || s->paused;
    if (disturbed)
        property_explain(p, "The timeout must be long enough to cover a pause and several lost "
                            "heartbeats in a row.");
    else if (!h->clock.event)
        property_explain(
            p, "If your timeout is longer than that, check how %s records a message from %s.",
            node.text, peer.text);
    if (!disturbed || (h->clock_node != w->peer && h->clock.ns >= w->since_ns))
        explain_clock(r, p, h);
    property_cite_event(p, disturbed ? s->from.event : h->last.from.event);
    property_cite_event(p, s->drop_event);
    property_cite_event(p, s->pause_event);
}

static void diagnose_false_suspicion(struct run *r, struct property *p, struct timeline *t)
{
    const struct wrong_reply *w = &r->detector->suspected;
    struct phrase node = phrase_node(r, r->calls[w->call].node), peer = phrase_node(r, w->peer);
    struct hearing_log h;
    if (!find_silences(r, t, w, &h))
        return;
    if (h.received == 0) {
        property_explain(p, "%s has received no message from %s since %s.", node.text, peer.text,
                         phrase_time(w->since_ns).text);
        return;
    }
    if (w->after_outage) {
        property_explain(
            p,
            "%s has received %s from %s since the restart. A node must stop suspecting a "
            "peer when it hears from that peer again.",
            node.text, counted(h.received, "message").text, peer.text);
        property_cite_event(p, h.last.from.event);
    }
    if (!w->after_outage || h.longest.paused || h.longest.drops > 1)
        explain_silence(r, p, w, &h);
    else if (h.clock.ns >= w->since_ns)
        explain_clock(r, p, &h);
}

/* --- replies --- */

static void report_missed_crash(struct run *r, uint32_t call, uint32_t peer,
                                const struct json *list)
{
    struct detector_check *d = r->detector;
    const struct call *c = &r->calls[call];
    const struct peer *dead = &d->peers[peer];
    struct phrase node = phrase_node(r, c->node), name = phrase_node(r, peer);
    struct property *p = property_fail(
        r, PROPERTY_COMPLETENESS, "%s did not suspect %s, which had been down for more than %s",
        node.text, name.text, phrase_time(d->detection_ns).text);
    if (!p)
        return;
    property_explain(p, "%s crashed at %s, but at %s, the list of suspects on %s was %s.",
                     name.text, phrase_time(dead->dead_ns).text, phrase_time(c->complete_ns).text,
                     node.text, phrase_json(list).text);
    property_cite_event(p, dead->dead_event);
    property_cite_event(p, c->complete_event);
    d->missed = (struct wrong_reply){call, peer, d->peers[c->node].up_ns, false};
    property_set_tracer(p, diagnose_missed_crash, NULL);
}

static void report_false_suspicion(struct run *r, uint32_t call, uint32_t peer)
{
    struct detector_check *d = r->detector;
    const struct call *c = &r->calls[call];
    const struct peer *live = &d->peers[peer];
    struct phrase node = phrase_node(r, c->node), name = phrase_node(r, peer);
    /* Blame the false suspicion on the peer's restart only if the restart was recent. The excused
     * flag alone is not enough, because it stays set until a client queries the node. */
    bool after_outage = *excused_flag(r, c->node, peer) &&
                        !has_lasted(live->up_ns, d->recovery_ns + d->detection_ns, c->invoke_ns);
    struct property *p =
        after_outage
            ? property_fail(r, PROPERTY_ACCURACY,
                            "%s still suspected %s, which had restarted %s earlier", node.text,
                            name.text, phrase_time(c->invoke_ns - live->up_ns).text)
            : property_fail(r, PROPERTY_ACCURACY, "%s suspected %s, which was running", node.text,
                            name.text);
    if (!p)
        return;
    property_explain(p, "%s listed %s as a suspect at %s, although %s had been running since %s.",
                     node.text, name.text, phrase_time(c->complete_ns).text, name.text,
                     phrase_time(live->up_ns).text);
    property_cite_event(p, c->complete_event);
    property_cite_event(p, after_outage ? live->up_event : 0);
    uint64_t since = live->up_ns > d->peers[c->node].up_ns ? live->up_ns : d->peers[c->node].up_ns;
    if (!after_outage && has_lasted(since, d->detection_ns, c->invoke_ns))
        since = c->invoke_ns - d->detection_ns;
    d->suspected = (struct wrong_reply){call, peer, since, after_outage};
    property_set_tracer(p, diagnose_false_suspicion, NULL);
}

static bool is_steady(const struct run *r, const struct call *c, uint32_t node, uint64_t length_ns)
{
    const struct peer *p = &r->detector->peers[node];
    return has_lasted(p->up_ns, length_ns, c->invoke_ns) &&
           has_lasted(r->detector->links_ns, length_ns, c->invoke_ns) &&
           !has_lasted(p->paused_ns, tolerated_pause_ns, c->complete_ns);
}

static void check_peer(struct run *r, uint32_t call, uint32_t peer, bool listed,
                       const struct json *list)
{
    struct detector_check *d = r->detector;
    const struct call *c = &r->calls[call];
    /* Give a resumed node a full detection period, because it may still read old messages from a
     * dead peer. */
    if (has_lasted(d->peers[peer].dead_ns, d->detection_ns, c->invoke_ns) &&
        is_steady(r, c, c->node, d->detection_ns) &&
        has_lasted(d->peers[c->node].resumed_ns, d->detection_ns, c->invoke_ns)) {
        d->crashes_checked++;
        if (!listed)
            report_missed_crash(r, call, peer, list);
    } else if (is_steady(r, c, peer, d->recovery_ns) && is_steady(r, c, c->node, d->recovery_ns)) {
        d->peers_checked++;
        if (listed)
            report_false_suspicion(r, call, peer);
    }
    if (!listed && d->peers[peer].up_ns != NS_NEVER)
        *excused_flag(r, c->node, peer) = false;
}

void detector_complete(struct run *r, uint32_t call)
{
    const struct call *c = &r->calls[call];
    if (!call_ok(c))
        return;
    const struct json *list = json_get(run_parse(r, c->reply), "suspects");
    bool *listed = must_alloc(r->roster.nodes + 1, sizeof *listed);
    for (const struct json *v = json_is(list, JSON_ARRAY) ? list->first : NULL; v; v = v->next) {
        uint32_t peer = v->type == JSON_STRING ? roster_lane(&r->roster, v->text) : 0;
        if (peer >= 1 && peer <= r->roster.nodes && peer != c->node) {
            listed[peer] = true;
            continue;
        }
        struct property *p =
            property_fail(r, PROPERTY_REPLIES, "%s suspected %s, which is not one of its peers",
                          phrase_node(r, c->node).text, phrase_json(v).text);
        property_explain(p, "The list of suspects may contain only the names of the other nodes.");
        property_cite_event(p, c->complete_event);
    }
    for (uint32_t peer = 1; peer <= r->roster.nodes; peer++)
        if (peer != c->node)
            check_peer(r, call, peer, listed[peer], list);
    free(listed);
}

void detector_check_results(struct run *r)
{
    const struct detector_check *d = r->detector;
    if (r->expect_faults && r->n_crashes && !d->crashes_checked && d->peers_checked)
        (void)property_set_verdict(
            r, PROPERTY_COMPLETENESS, VERDICT_UNKNOWN,
            "no crash lasted long enough while another node was running; try "
            "another seed or a longer run");
    property_pass(r, PROPERTY_COMPLETENESS, d->crashes_checked,
                  "every crashed node was suspected within %s", phrase_time(d->detection_ns).text);
    property_pass(r, PROPERTY_ACCURACY, d->peers_checked,
                  "no node was suspected after it had been running for %s",
                  phrase_time(d->recovery_ns).text);
}
