#include "sim/campaign/probe.h"
#include "subjects/cap/cap.h"

#include <stdio.h>

/* Isolates one node at a time. During each partition, a fresh key is written once, so that later
 * writes cannot hide a missed update. */
static void plan_partitions(struct trial *t, struct random *r)
{
    nsec at = trial_between(r, 200, 1000) * NSEC_PER_MS;
    unsigned once = 0;
    while (at < t->calm) {
        nsec until = at + trial_between(r, 300, 2000) * NSEC_PER_MS;
        struct planned *p = trial_plan(t, at, until < t->calm ? until : t->calm);
        unsigned alone = (unsigned)trial_between(r, 1, t->nodes);
        int n = snprintf(p->begin, sizeof p->begin, "cut n%u/", alone);
        for (unsigned i = 1; i <= t->nodes; i++)
            if (i != alone)
                n += snprintf(p->begin + n, sizeof p->begin - (size_t)n, "n%u,", i);
        p->begin[n - 1] = 0; /* Remove the trailing comma. */
        (void)snprintf(p->end[0], sizeof p->end[0], "heal n%u", alone);
        p = trial_plan(t, at + 50 * NSEC_PER_MS, t->calm);
        (void)snprintf(p->begin, sizeof p->begin, "do n%u ask SET once%u y", alone % t->nodes + 1,
                       ++once);
        at = until + trial_between(r, 100, 1000) * NSEC_PER_MS;
    }
}

static bool replicas_serve(struct probe *p)
{
    double primary = trial_number(p->trial, "primary", 3);
    uint32_t node = primary < p->trial->nodes ? (uint32_t)primary : p->trial->nodes;
    if (trial_has(p->trial, "way=primary") && !probe_is_healthy(p, node))
        return probe_exempt(p); /* Primary-backup replication has no failover. */
    return probe_store(p);
}

static const struct progress_rules progress = {
    .test = replicas_serve,
    .types = {&orrery__reply__descriptor},
    .tolerated = tolerates_minority,
    .delay_ms = 50,
};

void cap_generate_trial(struct trial *t, struct random *r)
{
    static const char *const ways[] = {"sure", "sure", "always", "primary"};
    bool sure = trial_flawed(t, "local-reads") || trial_flawed(t, "write-first");
    /* Use at least three nodes for these injected bugs, so that one side of a partition still has a
     * majority. */
    t->nodes = (uint32_t)trial_between(r, sure || trial_flawed(t, "tell-once") ? 3 : 2, 5);
    if (sure)
        trial_set(t, "way=sure");
    if (trial_flawed(t, "wait-for-all"))
        trial_set(t, "way=always");
    trial_set(t, "way=%s", ways[random_below(r, 4)]);
    trial_set(t, "timeout_ms=%u", (unsigned)trial_between(r, 50, 600));
    trial_set(t, "again_ms=%u", (unsigned)trial_between(r, 50, 600));
    t->world.clients = (uint32_t)trial_between(r, 1, 2);
    t->world.pipeline = (uint32_t)trial_between(r, 1, 3);
    t->world.keys = (uint32_t)trial_between(r, 1, 3);
    t->world.value_max = 8;
    t->world.think_ns = trial_between(r, 20, 100) * NSEC_PER_MS;
    t->world.sync_ns = trial_between(r, 100, 5000) * 1000;
    t->world.sync_spread = t->world.sync_ns / 2;
    t->world.mix[LOAD_GET] = 60;
    t->world.mix[LOAD_SET] = 40;
    t->rules = &progress;
    t->calm = trial_between(r, 3, 6) * NSEC_PER_S;
    t->audit = t->calm + NSEC_PER_S / 4;
    t->end = t->calm + 8 * NSEC_PER_S;
    plan_partitions(t, r);
}
