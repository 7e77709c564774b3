/* Reconstructs each node's membership view and rumors from its events. The `invariants` table lists
 * the properties, and check_invariants.c verifies them. */
#include "subjects/gossip/check_internal.h"

#include "base/must.h"

#include <stdlib.h>
#include <string.h>

static void *create_checker(struct check *c)
{
    struct gossip_check *g = must_alloc(1, sizeof *g);
    g->check = c;
    return g;
}

static void free_checker(void *checker)
{
    struct gossip_check *g = checker;
    for (uint32_t i = 0; i <= g->check->n && i <= NODES_TRACKED; i++) {
        free(g->nodes[i].members);
        free(g->nodes[i].announced);
    }
    free(g);
}

bool rumor_has_reached(const struct tracked_rumor *p, uint32_t node)
{
    return p->heard[(node - 1) / 8] >> (node - 1) % 8 & 1;
}

static void set_rumor_received(struct tracked_rumor *p, uint32_t node, bool heard)
{
    uint8_t bit = (uint8_t)(1u << (node - 1) % 8), *at = &p->heard[(node - 1) / 8];
    *at = (uint8_t)(heard ? *at | bit : *at & ~bit);
}

static const struct gossip_rules default_settings = {
    .interval = 0.1,
    .exchange = 30,
    .ping = 1,
    .ping_timeout = 0.15,
    .suspicion = 1,
    .suspicion_max = 6,
    .call_dead = 1,
    .membership = true,
};

/* Copies the instance's settings into `r`. Settings that the instance omits are left unchanged. */
static void read_settings(struct gossip_rules *r, const Orrery__Instance *i)
{
    const char *membership = instance_setting(i, "membership");
    r->interval = instance_number(i, "interval_ms", r->interval * 1e3) / 1e3;
    r->exchange = instance_number(i, "exchange_ms", r->exchange * 1e3) / 1e3;
    r->ping = instance_number(i, "ping_ms", r->ping * 1e3) / 1e3;
    r->ping_timeout = instance_number(i, "ping_timeout_ms", r->ping_timeout * 1e3) / 1e3;
    r->suspicion = instance_number(i, "suspicion", r->suspicion);
    r->suspicion_max = instance_number(i, "suspicion_max", r->suspicion_max);
    r->call_dead = instance_number(i, "call_dead_ms", r->call_dead * 1e3) / 1e3;
    r->membership = membership ? strcmp(membership, "true") == 0 : r->membership;
    r->all_known = instance_number(i, "seeds", r->all_known ? 0 : 3) == 0;
}

static void reset_node(struct gossip_check *g, uint32_t node)
{
    struct gossip_node *n = &g->nodes[node];
    n->started = false;
    n->own.rank = RANK_UNKNOWN;
    for (uint32_t i = 0; n->members && i < NODES_TRACKED; i++)
        n->members[i] = (struct member_record){.rank = RANK_UNKNOWN};
    for (uint32_t i = 0; i < RUMORS_TRACKED; i++)
        set_rumor_received(&g->rumors[i], node, false);
}

/* If the node is configured to know all members from the start, adds them to its membership
 * view. */
static void add_initial_members(struct gossip_check *g, uint32_t node, const Orrery__Start *s)
{
    struct gossip_node *n = &g->nodes[node];
    for (size_t i = 0; n->rules.all_known && i < s->n_members; i++)
        if (s->members[i] >= 1 && s->members[i] <= NODES_TRACKED)
            n->members[s->members[i] - 1] =
                (struct member_record){.generation = 1, .incarnation = 1};
}

static void on_node_start(struct gossip_check *g, uint32_t node)
{
    const struct witness *w = check_witness(g->check, node);
    const Orrery__Instance *i = witness_instance(w, "gossip");
    struct gossip_node *n = &g->nodes[node];
    if (!i)
        return;
    g->seen = true;
    if (!n->members)
        n->members = must_alloc(NODES_TRACKED, sizeof *n->members);
    reset_node(g, node);
    n->started = true;
    n->instance = i->number;
    n->group = w->start->n_members > 0 ? w->start->members[0] : 0;
    n->rules = default_settings;
    read_settings(&n->rules, i);
    add_initial_members(g, node, w->start);
}

static float min_suspicion_timeout(const struct gossip_rules *r)
{
    return (float)(r->suspicion * r->ping);
}

/* Lowers the minimum duration of each ongoing suspicion to match the node's new settings. */
static void lower_suspicion_timeouts(struct gossip_node *n)
{
    float least = min_suspicion_timeout(&n->rules);
    for (uint32_t i = 0; i < NODES_TRACKED; i++)
        if (n->members[i].min_timeout > least)
            n->members[i].min_timeout = least;
}

static void on_settings_change(struct gossip_check *g, const struct entry *e)
{
    Orrery__Setting *m = orrery__setting__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (m) {
        Orrery__Instance named = ORRERY__INSTANCE__INIT;
        named.n_settings = m->n_settings;
        named.settings = m->settings;
        read_settings(&g->nodes[e->node].rules, &named);
        lower_suspicion_timeouts(&g->nodes[e->node]);
        orrery__setting__free_unpacked(m, NULL);
    }
    g->quiet_at = g->check->now;
}

static struct member_record make_member_record(uint32_t generation, uint32_t incarnation, int rank,
                                               ProtobufCBinaryData name, const struct entry *e)
{
    struct member_record w = {generation, incarnation, rank, {0}, 0, e->ordinal, e->head.mono_ns};
    if (name.len > 0)
        memcpy(w.name, name.data, name.len < NAME_PREFIX_SIZE ? name.len : NAME_PREFIX_SIZE);
    return w;
}

static void on_announcement(struct gossip_check *g, const struct entry *e, struct bytes body)
{
    Gossip__Said *m = gossip__said__unpack(NULL, body.len, body.base);
    struct gossip_node *n = &g->nodes[e->node];
    if (m) {
        struct member_record w =
            make_member_record(m->generation, m->incarnation, (int)m->rank, m->name, e);
        gossip_check_announcement(g, e->node, &w, m->cause == GOSSIP__CAUSE__STARTED);
        n->announced =
            must_grow(n->announced, n->n_announced, n->n_announced + 1, sizeof *n->announced);
        n->announced[n->n_announced++] = n->own = w;
        if (m->cause != GOSSIP__CAUSE__REFUTED && m->cause != GOSSIP__CAUSE__OUTBID)
            g->quiet_at = g->check->now;
        gossip__said__free_unpacked(m, NULL);
    }
}

static void on_belief_changed(struct gossip_check *g, const struct entry *e, struct bytes body)
{
    Gossip__Belief *m = gossip__belief__unpack(NULL, body.len, body.base);
    struct gossip_node *n = &g->nodes[e->node];
    if (m && m->about >= 1 && m->about <= NODES_TRACKED) {
        struct member_record w =
            make_member_record(m->generation, m->incarnation, (int)m->rank, m->name, e);
        struct member_record *held = m->about == e->node ? &n->own : &n->members[m->about - 1];
        gossip_check_belief(g, e->node, m, &w);
        *held = w;
        held->min_timeout =
            m->rank == GOSSIP__RANK__SUSPECTED ? min_suspicion_timeout(&n->rules) : 0;
        if (m->why == GOSSIP__REASON__ORDERED)
            g->quiet_at = g->check->now;
    }
    if (m)
        gossip__belief__free_unpacked(m, NULL);
}

static struct tracked_rumor *find_rumor(struct gossip_check *g, uint32_t origin,
                                        uint32_t generation, uint32_t number)
{
    for (uint32_t i = g->n_rumors; i > 0 && i + RUMORS_TRACKED > g->n_rumors; i--) {
        struct tracked_rumor *p = &g->rumors[(i - 1) % RUMORS_TRACKED];
        if (p->origin == origin && p->generation == generation && p->number == number)
            return p;
    }
    return NULL;
}

/* Starts tracking a newly published rumor. If an earlier rumor had the same origin, generation and
 * number, the new rumor replaces it. */
static void on_rumor_published(struct gossip_check *g, const struct entry *e, struct bytes body)
{
    Gossip__Told *m = gossip__told__unpack(NULL, body.len, body.base);
    if (m) {
        struct tracked_rumor *p = find_rumor(g, e->node, m->generation, m->number);
        if (!p)
            p = &g->rumors[g->n_rumors++ % RUMORS_TRACKED];
        *p = (struct tracked_rumor){.origin = e->node,
                                    .generation = m->generation,
                                    .number = m->number,
                                    .ordinal = e->ordinal,
                                    .published_at = g->check->now};
        set_rumor_received(p, e->node, true);
        gossip__told__free_unpacked(m, NULL);
    }
}

static void on_rumor_received(struct gossip_check *g, const struct entry *e, struct bytes body)
{
    Gossip__Heard *m = gossip__heard__unpack(NULL, body.len, body.base);
    struct tracked_rumor *p = m ? find_rumor(g, m->origin, m->generation, m->number) : NULL;
    if (p)
        set_rumor_received(p, e->node, true);
    if (m)
        gossip__heard__free_unpacked(m, NULL);
}

static void on_spawn_or_exit(struct gossip_check *g, const struct entry *e)
{
    g->quiet_at = g->check->now;
    for (uint32_t i = 1; i <= g->check->n && i <= NODES_TRACKED; i++) {
        const struct witness *w = &g->check->witnesses[i - 1];
        if (e->head.body == ORRERY__EVENT__BODY_EXIT && !w->alive && g->nodes[i].started)
            reset_node(g, i);
    }
}

/* Restarts the wait for convergence if the user's command paused, resumed or removed a node. */
static void on_user_command(struct gossip_check *g)
{
    for (uint32_t i = 0; i < g->check->n; i++)
        if (g->check->witnesses[i].disturbed_at == g->check->now)
            g->quiet_at = g->check->now;
}

enum { TOLD, HEARD, BELIEF, SAID, HEALTH };
static const char *const traces[] = {
    [TOLD] = "gossip.Told", [HEARD] = "gossip.Heard",   [BELIEF] = "gossip.Belief",
    [SAID] = "gossip.Said", [HEALTH] = "gossip.Health", NULL};

static void on_trace(struct gossip_check *g, const struct entry *e, int trace)
{
    struct bytes body = trace_body(e->head.payload);
    if (!g->nodes[e->node].started)
        return;
    if (trace == TOLD)
        on_rumor_published(g, e, body);
    else if (trace == HEARD)
        on_rumor_received(g, e, body);
    else if (trace == BELIEF)
        on_belief_changed(g, e, body);
    else if (trace == SAID)
        on_announcement(g, e, body);
    else if (trace == HEALTH) /* A new local health score changes the node's timeouts. */
        g->quiet_at = g->check->now;
}

static const struct invariant invariants[] = {
    {.name = "own-word",
     .holds = "every incarnation number attributed to a member was issued by that member"},
    {.name = "new-numbers",
     .holds = "no restarted node reused an earlier generation and incarnation number"},
    {.name = "time-to-answer",
     .holds = "no running node was declared dead before it had time to refute the suspicion"},
    {.name = "agreement",
     .holds = "all nodes eventually agreed on the correct state of every member",
     .by_absence = true},
    {.name = "news",
     .holds = "every update that reached one node eventually reached all nodes",
     .by_absence = true},
    {0},
};

/* This visits every node, so it runs at intervals and before each fault, and not for every event.
 */
static void poll_convergence(struct gossip_check *g)
{
    g->next_poll_at = g->check->now + 50 * NS_PER_MS;
    if (g->checked_at != g->quiet_at && !g->has_ended)
        gossip_check_convergence(g);
    if (g->check->shutting_down)
        gossip_explain_untested_agreement(g);
    g->has_ended = g->check->shutting_down;
}

static void on_event(void *checker, const struct entry *e, int trace)
{
    struct gossip_check *g = checker;
    if (e->node > NODES_TRACKED) {
        g->too_many = true;
        return;
    }
    if (g->seen && (e->node == 0 || g->check->now >= g->next_poll_at))
        poll_convergence(g);
    if (trace >= 0)
        on_trace(g, e, trace);
    else if (e->head.body == ORRERY__EVENT__BODY_START && e->node)
        on_node_start(g, e->node);
    else if (e->head.body == ORRERY__EVENT__BODY_SETTING && e->node && g->nodes[e->node].started)
        on_settings_change(g, e);
    else if (e->node == 0 && (e->head.body == ORRERY__EVENT__BODY_SPAWN ||
                              e->head.body == ORRERY__EVENT__BODY_EXIT))
        on_spawn_or_exit(g, e);
    else if (e->node == 0 && e->head.body == ORRERY__EVENT__BODY_OPERATOR)
        on_user_command(g);
}

static void on_link_change(void *checker, uint32_t from, uint32_t to)
{
    struct gossip_check *g = checker;
    (void)from;
    (void)to;
    g->quiet_at = g->check->now;
}

static void finish_checks(void *checker)
{
    struct gossip_check *g = checker;
    if (!g->seen)
        return;
    if (!g->has_ended)
        gossip_check_convergence(g);
    gossip_explain_untested_agreement(g);
    for (int i = 0; invariants[i].name; i++) {
        struct finding *f = check_find(g->check, "gossip", invariants[i].name);
        if (g->too_many)
            finding_unknown(f, "the checker supports at most %d nodes", NODES_TRACKED);
    }
}

const struct checker gossip_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = create_checker,
    .entry = on_event,
    .path = on_link_change,
    .end = finish_checks,
    .free = free_checker,
};
