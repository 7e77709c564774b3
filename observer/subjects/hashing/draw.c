#include "sim/campaign/probe.h"
#include "subjects/hashing/hashing.h"

#include "hashing.pb-c.h"

#include <stdio.h>

static void plan_command(struct trial *t, nsec at, unsigned node, const char *text)
{
    struct planned *p = trial_plan(t, at, t->calm);
    (void)snprintf(p->begin, sizeof p->begin, "do n%u %.100s", node, text);
}

static void plan_leaves_and_joins(struct trial *t, struct random *r)
{
    double apart = (double)trial_between(r, 300, 1500) * (double)NSEC_PER_MS;
    for (nsec at = NSEC_PER_S / 2; at < t->calm; at += (nsec)random_exponential(r, apart)) {
        unsigned node = (unsigned)trial_between(r, 1, t->nodes);
        plan_command(t, at, node, "leave");
        plan_command(t, at + trial_between(r, 200, 1500) * NSEC_PER_MS, node, "join");
    }
}

/* Schedules up to two changes to the hashing algorithm, the number of virtual nodes or the number
 * of replicas. Each change moves many keys at once. */
static void plan_layout_changes(struct trial *t, struct random *r)
{
    static const char *const rules[] = {"points=7",      "way=jump", "way=maglev",
                                        "way=remainder", "way=ring", "way=bounded",
                                        "copies=2",      "copies=1", "way=rendezvous"};
    for (uint64_t n = random_below(r, 3); n > 0; n--) {
        nsec at = trial_between(r, 500, t->calm / NSEC_PER_MS) * NSEC_PER_MS;
        struct planned *p = trial_plan(t, at, t->calm);
        (void)snprintf(p->begin, sizeof p->begin, "set all %s",
                       rules[random_below(r, sizeof rules / sizeof rules[0])]);
    }
}

/* Schedules a node to leave and rejoin the ring. Every key is overwritten during its absence, and
 * read back while the node is rejoining. */
static void plan_stale_rejoin(struct trial *t, struct random *r)
{
    unsigned node = (unsigned)trial_between(r, 1, t->nodes), reader = node % t->nodes + 1;
    nsec at = t->calm + NSEC_PER_S;
    plan_command(t, at, reader, "fill key 250");
    plan_command(t, at + NSEC_PER_S, node, "leave");
    plan_command(t, at + 3 * NSEC_PER_S, reader, "fill key 250 20");
    plan_command(t, at + 4 * NSEC_PER_S, node, "join");
    plan_command(t, at + 4 * NSEC_PER_S, reader, "reads key 250 2 1000");
}

static bool ring_serves(struct probe *p)
{
    FOR_SERVERS (node, p) {
        const Hashing__Follows *follows = probe_latest(p, &hashing__follows__descriptor, node, 0);
        if (!follows)
            return probe_fail(p, "n%u had no ring", node);
        const Hashing__Layout *layout = follows->ring->now;
        for (size_t i = 0; i < layout->n_nodes; i++)
            if (!probe_is_healthy(p, layout->nodes[i]))
                return probe_fail(p, "n%u still had the removed node n%u on its ring", node,
                                  layout->nodes[i]);
        bool settled = !follows->ring->before;
        FOR_EVENTS (e, p, &hashing__settled__descriptor, 0, 0)
            settled |= ((const Hashing__Settled *)e->message)->number == follows->ring->number;
        if (!settled)
            return probe_fail(p, "the migration to ring %u had not finished on n%u",
                              follows->ring->number, node);
    }
    return probe_store(p);
}

static const struct progress_rules progress = {
    .test = ring_serves,
    .types = {&orrery__reply__descriptor, &hashing__follows__descriptor,
              &hashing__settled__descriptor},
    .reconfigures = true,
    .delay_ms = 50,
};

/* Generates a random trial with a few busy keys, many idle keys and a changing membership. */
void hashing_generate_trial(struct trial *t, struct random *r)
{
    static const char *const ways[] = {"ring",       "ring", "ring",      "ring",   "ring",
                                       "rendezvous", "jump", "remainder", "maglev", "bounded"};
    bool flawed = t->n_flaws > 0;
    /* Use 12 nodes for the one-point bug, because the uneven load that it causes shows only in a
     * large cluster. */
    bool one_point = trial_flawed(t, "one-point");
    t->nodes = one_point ? 12 : (uint32_t)trial_between(r, 3, 6);
    unsigned copies = random_chance(r, 0.6) ? 1 : (unsigned)trial_between(r, 2, 3);
    const char *way = ways[random_below(r, 10)];
    unsigned points = random_chance(r, 0.7) ? 160 : (unsigned)trial_between(r, 1, 64);
    unsigned pause = random_chance(r, 0.5) ? 0 : (unsigned)trial_between(r, 1, 20);
    trial_set(t, "way=%s", flawed ? "ring" : way);
    trial_set(t, "points=%u", flawed ? 160 : points);
    trial_set(t, "copies=%u", flawed ? 1 : copies);
    trial_set(t, "first=%u", random_chance(r, 0.3) ? t->nodes - 1 : 0);
    trial_set(t, "part_keys=%u", flawed ? 1 : (unsigned)random_below(r, 4));
    trial_set(t, "part_ms=%u", flawed ? 10 : pause);
    trial_set(t, "timeout_ms=%u", (unsigned)trial_between(r, 300, 1500));
    trial_set(t, "again_ms=%u", (unsigned)trial_between(r, 50, 300));
    trial_set(t, "snapshot_bytes=%u", random_chance(r, 0.5) ? 3000 : 0);
    t->world.clients = 1;
    t->world.pipeline = (uint32_t)trial_between(r, 1, 3);
    t->world.keys = (uint32_t)trial_between(r, 3, 12);
    t->world.value_max = 8;
    t->world.think_ns = trial_between(r, 20, 100) * NSEC_PER_MS;
    t->world.sync_ns = trial_between(r, 100, 5000) * 1000;
    t->world.sync_spread = t->world.sync_ns / 2;
    t->world.mix[LOAD_GET] = 60;
    t->world.mix[LOAD_SET] = 35;
    t->world.mix[LOAD_DEL] = 5;
    t->rules = &progress;
    t->calm = trial_between(r, 2, 4) * NSEC_PER_S;
    t->audit = t->calm + 2 * NSEC_PER_S;
    t->end = t->calm + 10 * NSEC_PER_S;
    /* Store the initial keys. Most trials use just 50, because only the load balance check needs
     * more. */
    plan_command(t, NSEC_PER_S / 4, 1,
                 one_point               ? "fill key 1000"
                 : random_chance(r, 0.2) ? "fill key 250"
                                         : "fill key 50");
    if (!flawed) {
        plan_leaves_and_joins(t, r);
        plan_layout_changes(t, r);
    } else if (!one_point) {
        plan_stale_rejoin(t, r);
    }
}
