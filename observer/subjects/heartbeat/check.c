/* What failure detectors promise, judged from events (Chandra, Toueg, "Unreliable failure detectors
 * for reliable distributed systems", 1996, gave the properties their names; here with bounds):
 *
 *   completeness  a crashed node is suspected by every live watcher within the silence that its
 *                 detector allows, computed here anew from the beats that it received
 *   accuracy      while nothing was wrong with two nodes and the path between them for long enough,
 *                 neither suspects the other
 *   agreement     in the end nobody suspects a node that lives and can be heard */
#include "subjects/heartbeat/check.h"

#include "base/check.h"
#include "base/must.h"
#include "subjects/heartbeat/check_internal.h"
#include "timeline/landmarks.h"

#include <stdlib.h>
#include <string.h>

static void take_opinion(struct heartbeat_check *h, const struct entry *e)
{
    struct bytes body = trace_body(e->head.payload);
    Heartbeat__Opinion *o = heartbeat__opinion__unpack(NULL, body.len, body.base);
    if (o)
        heartbeat_measure_opinion(h, e->node, o);
    if (o)
        heartbeat__opinion__free_unpacked(o, NULL);
}

static void take_gap(struct heartbeat_check *h, const struct entry *e)
{
    struct bytes body = trace_body(e->head.payload);
    Heartbeat__Gap *g = heartbeat__gap__unpack(NULL, body.len, body.base);
    struct pair *p = g ? heartbeat_pair(h, e->node, g->peer) : NULL;
    if (p) {
        if (p->n_beats == p->beats_cap && p->beats_cap < RING_MAX) {
            p->beats_cap = p->beats_cap ? 2 * p->beats_cap : 4;
            p->beats = must_grow(p->beats, p->n_beats, p->beats_cap, sizeof *p->beats);
        }
        if (p->n_beats && g->number <= heartbeat_beat_ago(p, 0)->number)
            p->n_beats = 0; /* Another life of it. */
        p->beats[p->n_beats++ % RING_MAX] = (struct beat){h->check->now, g->number};
        p->last_beat = e->ordinal;
        p->heard = true;
        if (!check_witness(h->check, g->peer)->alive)
            heartbeat_expect(h, e->node, g->peer);
        else if (heartbeat_quiet_since(h, e->node, g->peer) != NS_NEVER)
            check_find(h->check, "heartbeat", "accuracy")->judged++;
    }
    if (g)
        heartbeat__gap__free_unpacked(g, NULL);
}

static void take_rebirth(struct heartbeat_check *h, const struct entry *e)
{
    struct bytes body = trace_body(e->head.payload);
    Heartbeat__Rebirth *r = heartbeat__rebirth__unpack(NULL, body.len, body.base);
    struct pair *p = r ? heartbeat_pair(h, e->node, r->peer) : NULL;
    if (p)
        p->n_beats = 0;
    if (r)
        heartbeat__rebirth__free_unpacked(r, NULL);
}

static void take_move(struct heartbeat_check *h, const struct entry *e)
{
    const struct rules *r = &heartbeat_watcher(h, e->node)->rules;
    if (!r->told || e->head.instance != r->instance)
        return;
    Orrery__Move *m = orrery__move__unpack(NULL, e->head.payload.len, e->head.payload.base);
    struct pair *p = m && m->machine == r->machine ? heartbeat_pair(h, e->node, m->of) : NULL;
    if (p) {
        bool suspected = m->to < 32 && (r->bad >> m->to & 1);
        if (suspected && !p->suspected) {
            p->since = h->check->now;
            p->suspected_by = e->ordinal;
            heartbeat_judge_suspicion(h, e->node, m->of, e->ordinal);
        }
        /* State 0 means that the node has stopped monitoring the peer, which it had suspected in
         * time. */
        if (p->suspected && m->to == 0)
            p->due = 0;
        p->suspected = suspected;
        p->heard = p->heard || !suspected;
    }
    if (m)
        orrery__move__free_unpacked(m, NULL);
}

static void take_start(struct heartbeat_check *h, const struct entry *e)
{
    const struct witness *s = check_witness(h->check, e->node);
    const Orrery__Instance *i = witness_instance(s, "heartbeat");
    struct watcher *w = heartbeat_watcher(h, e->node);
    if (!i)
        return;
    h->seen = true;
    w->started_at = h->check->now;
    w->is_doomed = false;
    heartbeat_read_rules(&w->rules, i);
    for (uint32_t peer = 1; peer <= h->check->n; peer++)
        if (peer != e->node && !h->check->witnesses[peer - 1].alive &&
            h->check->witnesses[peer - 1].boot)
            heartbeat_expect(h, e->node, peer);
}

/* New settings: what was learnt is forgotten, and judged anew from here on. */
static void take_setting(struct heartbeat_check *h, const struct entry *e)
{
    struct witness *s = check_witness(h->check, e->node);
    Orrery__Instance *i = (Orrery__Instance *)(uintptr_t)witness_instance(s, "heartbeat");
    Orrery__Setting *m = orrery__setting__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (m && i && e->head.instance == i->number) {
        /* The newest of a key counts: they are moved behind those of the start. */
        size_t n = i->n_settings + m->n_settings;
        i->settings = realloc(i->settings, (n ? n : 1) * sizeof(Orrery__KeyValue *));
        CHECK(i->settings);
        memcpy(i->settings + i->n_settings, m->settings,
               m->n_settings * sizeof(Orrery__KeyValue *));
        i->n_settings = n;
        m->n_settings = 0;
        struct watcher *w = heartbeat_watcher(h, e->node);
        heartbeat_read_rules(&w->rules, i);
        s->disturbed_at = h->check->now;
        for (uint32_t k = 0; k < w->n; k++) {
            w->pairs[k].due = 0;
            w->pairs[k].n_beats = 0;
        }
    }
    if (m)
        orrery__setting__free_unpacked(m, NULL);
}

static void take_send(struct heartbeat_check *h, const struct entry *e)
{
    struct watcher *w = heartbeat_watcher(h, e->node);
    if (!w->rules.told || e->head.instance != w->rules.instance)
        return;
    uint64_t now = h->check->now;
    if (w->sent_at && now - w->sent_at > w->rules.interval_ns + w->rules.interval_ns / 2)
        w->held_up_at = now;
    w->sent_at = now;
}

static void take_receive(struct heartbeat_check *h, const struct entry *e)
{
    struct pair *p = e->head.peer_boot > 1 ? heartbeat_pair(h, e->node, e->head.peer) : NULL;
    if (p && e->head.peer_boot > p->boot) {
        p->boot = e->head.peer_boot;
        p->boot_at = h->check->now;
    }
}

static void take_kill(struct heartbeat_check *h, const struct entry *e)
{
    Orrery__Operator *o = orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
    const bool kills = o && o->command &&
                       (o->command->verb_case == ORRERY__COMMAND__VERB_KILL ||
                        o->command->verb_case == ORRERY__COMMAND__VERB_POWER ||
                        o->command->verb_case == ORRERY__COMMAND__VERB_RESTART);
    for (size_t i = 0; kills && i < o->n_nodes; i++)
        if (o->nodes[i] >= 1 && o->nodes[i] <= h->n)
            heartbeat_watcher(h, o->nodes[i])->is_doomed = true;
    orrery__operator__free_unpacked(o, NULL);
}

static void keep_paths(struct watcher *w)
{
    /* A new life: its paths' faults stay as they are. */
    for (uint32_t i = 0; i < w->n; i++) {
        struct pair *p = &w->pairs[i];
        free(p->beats);
        *p = (struct pair){.dirty = p->dirty,
                           .dirty_at = p->dirty_at,
                           .delay_ns = p->delay_ns,
                           .spread_ns = p->spread_ns};
    }
}

static void take_process(struct heartbeat_check *h, const struct entry *e)
{
    uint32_t node = landmarks_lane(e);
    bool spawned = e->head.body == ORRERY__EVENT__BODY_SPAWN;
    /* Every run's spawns and exits come here, so a run without heartbeats must not create pairs. */
    if (!h->seen || node < 1 || node > h->check->n)
        return;
    struct watcher *w = heartbeat_watcher(h, node);
    keep_paths(w);
    w->sent_at = 0;
    if (spawned)
        w->rules = (struct rules){0};
    for (uint32_t i = 1; i <= h->n; i++) {
        struct pair *p = heartbeat_pair(h, i, node);
        if (!p)
            continue;
        const struct witness *s = check_witness(h->check, i);
        if (spawned && s->alive && check_witness(h->check, node)->down_at)
            heartbeat_measure_crash(h, i, node);
        if (spawned) {
            p->due = 0;
        } else {
            p->known = p->opinions;
            heartbeat_expect(h, i, node);
        }
    }
}

/* The user paused or resumed nodes: nothing is due of who sleeps, and all anew of who wakes. Of who
 * was removed nothing is expected any more. */
static void take_operator(struct heartbeat_check *h, const struct entry *e)
{
    take_kill(h, e);
    for (uint32_t i = 1; i <= h->n; i++) {
        const struct witness *s = check_witness(h->check, i);
        for (uint32_t k = 1; s->removed && k <= h->n; k++)
            if (k != i)
                heartbeat_pair(h, k, i)->due = 0;
        if (s->disturbed_at != h->check->now)
            continue;
        for (uint32_t k = 1; k <= h->check->n; k++)
            if (k != i && h->check->witnesses[k - 1].boot && !h->check->witnesses[k - 1].alive)
                heartbeat_expect(h, i, k);
    }
}

enum { OPINION, GAP, REBIRTH };
static const char *const traces[] = {[OPINION] = "heartbeat.Opinion",
                                     [GAP] = "heartbeat.Gap",
                                     [REBIRTH] = "heartbeat.Rebirth",
                                     NULL};

static void take_entry(void *judge, const struct entry *e, int trace)
{
    struct heartbeat_check *h = judge;
    if (h->check->n) /* Grown here, so that nothing moves while an entry is looked at. */
        (void)heartbeat_watcher(h, h->check->n);
    if (h->check->now > h->next_due)
        heartbeat_judge_due(h);
    if (h->check->shutting_down) /* Afterward, no node is left to agree. */
        heartbeat_judge_agreement(h);
    switch (e->head.body) {
    case ORRERY__EVENT__BODY_TRACE:
        if (trace == GAP)
            take_gap(h, e);
        else if (trace == OPINION)
            take_opinion(h, e);
        else if (trace == REBIRTH)
            take_rebirth(h, e);
        break;
    case ORRERY__EVENT__BODY_MOVE:
        take_move(h, e);
        break;
    case ORRERY__EVENT__BODY_SEND:
        take_send(h, e);
        break;
    case ORRERY__EVENT__BODY_RECEIVE:
        take_receive(h, e);
        break;
    case ORRERY__EVENT__BODY_START:
        take_start(h, e);
        break;
    case ORRERY__EVENT__BODY_SETTING:
        take_setting(h, e);
        break;
    case ORRERY__EVENT__BODY_SPAWN:
    case ORRERY__EVENT__BODY_EXIT:
        if (e->node == 0)
            take_process(h, e);
        break;
    case ORRERY__EVENT__BODY_OPERATOR:
        if (e->node == 0)
            take_operator(h, e);
        break;
    default:
        break;
    }
}

static const struct invariant invariants[] = {
    {.name = "completeness",
     .holds = "every crashed node was suspected in time by every node that monitored it",
     .by_absence = true},
    {.name = "accuracy",
     .holds = "no node was suspected unless a fault explained it",
     .by_absence = true},
    {.name = "agreement",
     .holds = "in the end, no running and reachable node was still suspected",
     .by_absence = true},
    {0},
};

static void judge_rest(void *judge)
{
    struct heartbeat_check *h = judge;
    if (!h->seen)
        return;
    if (h->check->now > h->next_due)
        heartbeat_judge_due(h);
    heartbeat_judge_agreement(h);
    for (uint32_t i = 1; i <= h->n; i++)
        for (uint32_t k = 1; k <= h->check->n; k++) {
            const struct witness *dead = check_witness(h->check, k);
            if (i != k && check_witness(h->check, i)->alive && dead->boot && !dead->alive)
                heartbeat_measure_crash(h, i, k);
        }
    for (int i = 0; invariants[i].name; i++)
        (void)check_find(h->check, "heartbeat", invariants[i].name);
}

const struct checker heartbeat_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = heartbeat_check_new,
    .entry = take_entry,
    .path = heartbeat_check_path,
    .end = judge_rest,
    .free = heartbeat_check_free,
};
