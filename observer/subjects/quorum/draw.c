#include "sim/campaign/probe.h"
#include "subjects/quorum/quorum.h"

#include <stdio.h>

/* Schedules bursts of three writes to one key. Two of them have an empty causal context, so they
 * create concurrent versions (siblings). */
static void plan_concurrent_writes(struct trial *t, struct random *r)
{
    static const char *const contexts[] = {" CONTEXT 0", "", " CONTEXT 0"};
    unsigned value = 0;
    nsec mean = trial_between(r, 100, 1000) * NSEC_PER_MS;
    for (nsec at = NSEC_PER_S / 4; at < t->calm; at += (nsec)random_exponential(r, (double)mean)) {
        unsigned node = (unsigned)trial_between(r, 1, t->nodes);
        unsigned key = (unsigned)random_below(r, t->world.keys);
        for (nsec i = 0; i < 3; i++) {
            struct planned *p = trial_plan(t, at + i * NSEC_PER_MS, t->calm);
            (void)snprintf(p->begin, sizeof p->begin, "do n%u ask SET k%u u%u%s", node, key,
                           ++value, contexts[i]);
        }
    }
}

/* Deletes a key, waits for its tombstone to expire, and writes the key again from the original
 * node. It then sends a delete with an empty causal context, which must neither remove the new
 * value nor bring back the old one. */
static void plan_expired_tombstone(struct trial *t, struct random *r)
{
    static const struct {
        nsec ms;
        bool by_writer;
        const char *request;
    } steps[] = {{500, true, "SET rested old"},         {1500, false, "DEL rested"},
                 {4500, true, "SET rested new"},        {5500, false, "SIBLINGS rested"},
                 {6000, false, "DEL rested CONTEXT 0"}, {6500, false, "GET rested"}};
    unsigned writer = (unsigned)trial_between(r, 1, t->nodes), other = writer % t->nodes + 1;
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        struct planned *p = trial_plan(t, t->calm + steps[i].ms * NSEC_PER_MS, t->end);
        (void)snprintf(p->begin, sizeof p->begin, "do n%u ask %s",
                       steps[i].by_writer ? writer : other, steps[i].request);
    }
}

static uint32_t spare_replicas(const struct trial *t)
{
    double n = trial_number(t, "n", 3), r = trial_number(t, "r", 2), w = trial_number(t, "w", 2);
    n = n < t->nodes ? n : t->nodes;
    r = r + w > n ? r : n - w + 1; /* A read of a missing key waits for this many replicas. */
    double needed = r > w ? r : w;
    return needed >= 1 && needed < n ? (uint32_t)(n - needed) : 0;
}

static bool can_form_quorums(const struct trial *t)
{
    double n = trial_number(t, "n", 3), r = trial_number(t, "r", 2), w = trial_number(t, "w", 2);
    return r <= t->nodes && w <= t->nodes && n - w + 1 <= t->nodes;
}

/* The user may ask for fewer nodes than the drawn quorums need. Other quorums could contradict the
 * user's own settings, so a run with any is exempt instead. */
static void fit_quorums(struct trial *t, struct random *r)
{
    (void)r;
    char setting[32];
    if (can_form_quorums(t) || t->n_user_settings > 0)
        return;
    for (const char *key = "nrw"; *key; key++) {
        (void)snprintf(setting, sizeof setting, "%c=%u", *key,
                       *key == 'n' ? t->nodes : t->nodes / 2 + 1);
        trial_override(t, setting);
    }
}

static bool quorums_serve(struct probe *p)
{
    return can_form_quorums(p->trial) ? probe_store(p) : probe_exempt(p);
}

static const struct progress_rules progress = {
    .test = quorums_serve,
    .adapt = fit_quorums,
    .types = {&orrery__reply__descriptor},
    .tolerated = spare_replicas,
    .delay_ms = 100,
};

/* Generates a random trial with contended keys, slow replicas and quorums that usually overlap. */
void quorum_generate_trial(struct trial *t, struct random *r)
{
    uint32_t n = random_chance(r, 0.6) ? 3 : (uint32_t)trial_between(r, 2, 5);
    uint32_t reads = random_chance(r, 0.5) ? n / 2 + 1 : (uint32_t)trial_between(r, 1, n);
    uint32_t writes = random_chance(r, 0.85) ? n - reads + 1 : (uint32_t)trial_between(r, 1, n);
    t->nodes = n + (uint32_t)trial_between(r, 0, 2);
    bool expiring = t->seed % 10 == 0 || trial_flawed(t, "resend-old-values");
    if (expiring)
        trial_set(t, "hint_window_ms=1000");
    trial_set(t, "n=%u", n);
    trial_set(t, "r=%u", reads);
    trial_set(t, "w=%u", writes);
    trial_set(t, "sloppy=%s", random_chance(r, 0.15) ? "true" : "false");
    trial_set(t, "timeout_ms=%u", (unsigned)trial_between(r, 300, 1000));
    trial_set(t, "missing_ms=%u", (unsigned)trial_between(r, 50, 250));
    trial_set(t, "handoff_ms=%u", (unsigned)trial_between(r, 100, 1000));
    trial_set(t, "hint_window_ms=%u", (unsigned)trial_between(r, 1000, 20000));
    trial_set(t, "store_ms=%u", (unsigned)random_below(r, 150));
    trial_set(t, "snapshot_bytes=%u", random_chance(r, 0.5) ? 2000 : 0);
    t->world.clients = (uint32_t)trial_between(r, 1, 2);
    t->world.pipeline = (uint32_t)trial_between(r, 1, 3);
    t->world.keys = (uint32_t)trial_between(r, 1, 2);
    t->world.value_max = 8;
    t->world.think_ns = trial_between(r, 20, 200) * NSEC_PER_MS;
    t->world.sync_ns = trial_between(r, 100, 5000) * 1000;
    t->world.sync_spread = t->world.sync_ns / 2;
    t->world.mix[LOAD_GET] = 70;
    t->world.mix[LOAD_SET] = 25;
    t->world.mix[LOAD_DEL] = 5;
    t->rules = &progress;
    t->calm = trial_between(r, 1, 3) * NSEC_PER_S;
    t->audit = t->calm + NSEC_PER_S / 4;
    t->end = t->calm + 8 * NSEC_PER_S;
    plan_concurrent_writes(t, r);
    if (expiring)
        plan_expired_tombstone(t, r);
}
