#include "sim/campaign/probe.h"
#include "subjects/gossip/gossip.h"

#include "gossip.pb-c.h"

#include <stdio.h>

/* Publishes rumors, renames nodes, and makes nodes leave, rejoin or be forgotten. */
static void plan_user_commands(struct trial *t, struct random *r)
{
    nsec mean = NSEC_PER_S / 4 + trial_between(r, 0, 3 * NSEC_PER_S);
    for (nsec at = NSEC_PER_S; at < t->calm; at += (nsec)random_exponential(r, (double)mean)) {
        struct planned *p = trial_plan(t, at, t->calm);
        unsigned node = (unsigned)trial_between(r, 1, t->nodes);
        uint64_t what = random_below(r, 20);
        if (what == 0) {
            (void)snprintf(p->begin, sizeof p->begin, "do n%u leave", node);
            (void)snprintf(p->end[0], sizeof p->end[0], "do n%u join", node);
        } else if (what == 1) {
            /* Draw the random numbers in separate statements, so that every compiler draws them in
             * the same order. */
            unsigned seconds = (unsigned)trial_between(r, 1, 4);
            unsigned whom = (unsigned)trial_between(r, 1, t->nodes);
            (void)snprintf(p->begin, sizeof p->begin, "do n%u forget n%u %us", node, whom, seconds);
        } else if (what < 5) {
            (void)snprintf(p->begin, sizeof p->begin, "do n%u name a%u", node,
                           (unsigned)random_below(r, 3));
        } else {
            (void)snprintf(p->begin, sizeof p->begin, "do n%u tell %u", node,
                           (unsigned)random_below(r, 1000));
        }
    }
}

/* Sometimes isolates a node long enough for it to be declared dead, and sometimes restarts that
 * node late in the trial. */
static void plan_late_faults(struct trial *t, struct random *r)
{
    unsigned node = (unsigned)trial_between(r, 1, t->nodes);
    nsec rest = t->end - t->calm;
    if (random_chance(r, 0.4)) {
        struct planned *p = trial_plan(t, t->calm + NSEC_PER_S, t->calm + 10 * NSEC_PER_S);
        (void)snprintf(p->begin, sizeof p->begin, "cut n%u/all", node);
        (void)snprintf(p->end[0], sizeof p->end[0], "heal");
    }
    if (random_chance(r, 0.4)) {
        struct planned *p = trial_plan(t, t->calm + rest * 55 / 100, t->end);
        (void)snprintf(p->begin, sizeof p->begin, "restart n%u", node);
    }
}

static bool has_heard(const struct probe *p, uint32_t node, uint32_t origin)
{
    FOR_EVENTS (e, p, &gossip__heard__descriptor, node, p->trial->probe)
        if (((const Gossip__Heard *)e->message)->origin == origin)
            return true;
    return node == origin;
}

/* The seeds are the first nodes that have not been removed, or all nodes if `seeds` is 0. */
static uint32_t find_last_seed(const struct probe *p)
{
    uint32_t left = (uint32_t)trial_number(p->trial, "seeds", 0);
    for (uint32_t node = 1; left > 0 && node <= p->last_node; node++)
        if (!p->nodes[node].removed && --left == 0)
            return node;
    return p->last_node;
}

/* A lasting delay can exceed the probe timeout, but otherwise every probe between healthy nodes
 * must succeed. The wait covers two probes by a node with the worst local health. */
static bool suspicions_stop(struct probe *p)
{
    const struct trial *t = p->trial;
    if (t->delay_ms)
        return true;
    nsec since = world_now(p->world);
    probe_wait(p, (uint32_t)(2 * trial_number(t, "ping_ms", 1000) *
                             (trial_number(t, "health_max", 8) + 1)));
    FOR_EVENTS (e, p, &gossip__belief__descriptor, 0, since) {
        const Gossip__Belief *belief = (const Gossip__Belief *)e->message;
        if (belief->why == GOSSIP__REASON__UNANSWERED && probe_is_healthy(p, e->node) &&
            probe_is_healthy(p, belief->about))
            return probe_fail(p, "n%u still suspected the healthy node n%u", e->node,
                              belief->about);
    }
    return true;
}

static bool rumors_spread(struct probe *p)
{
    enum { UNCHANGED, ALIVE, SUSPECTED };
    uint32_t origin = probe_next_node(p, "gossip", 0);
    uint32_t last_seed = find_last_seed(p);
    if (origin > last_seed) /* A node that starts can find the cluster only through a seed. */
        return probe_exempt(p);
    probe_command(p, "do n%u tell probe", origin);
    FOR_SERVERS (node, p) {
        FOR_SERVERS (peer, p) {
            uint32_t state = probe_peer_state(p, node, peer);
            if (state == UNCHANGED && peer <= last_seed)
                state = ALIVE; /* A node starts with the seeds in its list. */
            if (peer != node && state != ALIVE && state != SUSPECTED)
                return probe_fail(p, "n%u did not list the healthy node n%u as a live member", node,
                                  peer);
        }
        if (!has_heard(p, node, origin))
            return probe_fail(p, "no rumor from n%u had reached n%u", origin, node);
    }
    return suspicions_stop(p);
}

static const struct progress_rules progress = {
    .test = rumors_spread,
    .types = {&orrery__move__descriptor, &gossip__heard__descriptor, &gossip__belief__descriptor},
    .tolerated = tolerates_minority,
    .reconfigures = true,
    .delay_ms = 200,
};

void gossip_generate_trial(struct trial *t, struct random *r)
{
    static const char *const ways[] = {"push", "pull", "push-pull"};
    t->nodes = (uint32_t)trial_between(r, 2, 12);
    trial_set(t, "way=%s", ways[random_below(r, 3)]);
    trial_set(t, "interval_ms=%u", (unsigned)trial_between(r, 100, 200));
    trial_set(t, "fanout=%u", (unsigned)trial_between(r, 1, 3));
    trial_set(t, "calls=%u", (unsigned)trial_between(r, 2, 16));
    trial_set(t, "lose_interest=%u", (unsigned)random_below(r, 3));
    trial_set(t, "exchange_ms=%u", (unsigned)trial_between(r, 300, 1000));
    trial_set(t, "seeds=%u", (unsigned)random_below(r, 4));
    trial_set(t, "ping_ms=%u", (unsigned)trial_between(r, 100, 200));
    trial_set(t, "ping_timeout_ms=%u", 33u);
    trial_set(t, "helpers=%u", (unsigned)random_below(r, 4));
    trial_set(t, "suspicion_max=%u", (unsigned)trial_between(r, 1, 3));
    trial_set(t, "health_max=%u", (unsigned)random_below(r, 9));
    trial_set(t, "call_dead_ms=%u", (unsigned)trial_between(r, 200, 500));
    t->rules = &progress;
    t->calm = trial_between(r, 4, 12) * NSEC_PER_S;
    /* Allow time to converge twice, because a node may restart in between. */
    t->end = t->calm + 56 * NSEC_PER_S;
    plan_user_commands(t, r);
    plan_late_faults(t, r);
}
