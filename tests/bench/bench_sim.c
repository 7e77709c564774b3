/* Simulated events a second: real protocols, hosts, codecs, every event packed, on one core. */
#include "bench.h"

#include "sim/campaign/trial.h"
#include "sim/world/world.h"

#include "base/check.h"

#include <inttypes.h>
#include <stdio.h>
#include <time.h>

static double cpu_s(void)
{
    struct timespec t;
    (void)clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
    return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

static void count(void *ctx, uint32_t node, uint32_t boot, struct bytes event)
{
    uint64_t *bytes = ctx;
    (void)node;
    (void)boot;
    *bytes += event.len;
}

static void say(const char *name, double value, const char *unit)
{
    (void)printf("{\"name\":\"%s\",\"value\":%.0f,\"unit\":\"%s\"}\n", name, value, unit);
}

static void measure_world(const char *name, const char *protocol, uint32_t nodes,
                          const char *const *settings, size_t n_settings, Orrery__Level level)
{
    struct cluster_instance instance = {protocol, settings, n_settings, NULL, 0};
    struct cluster_group group = {.nodes = nodes, .instances = &instance, .n_instances = 1};
    struct cluster_sink sink = {.event = count};
    struct world_options options;
    char why[256];
    uint64_t bytes = 0;
    world_defaults(&options);
    options.groups = &group;
    options.n_groups = 1;
    options.level = level;
    options.clients = 8;
    options.think_ns = NSEC_PER_MS;
    struct world *w = world_new(&options, &sink, &bytes, why, sizeof why);
    CHECK(w);
    world_run(w, NSEC_PER_S); /* Warm. */
    uint64_t before = world_events(w);
    double began = cpu_s();
    double took = 0;
    while ((took = cpu_s() - began) < 2)
        world_run(w, world_now(w) + NSEC_PER_S);
    say(name, (double)(world_events(w) - before) / took, "events/s");
    world_free(w);
}

/* A campaign includes the faults, the checkers and the hash. */
struct campaign_cost {
    const char *protocol;
    double cpu_s;
    uint64_t events, seeds;
};

static void run_next_seed(struct campaign_cost *c)
{
    struct trial_wish wish = {.protocol = c->protocol};
    struct trial t;
    struct outcome o;
    char why[256];
    double began = cpu_s();
    CHECK(trial_draw(&t, 1000 + c->seeds++, &wish, why, sizeof why));
    CHECK(trial_run(&t, NULL, &o, why, sizeof why) == 0);
    trial_free(&t);
    c->events += o.events;
    c->cpu_s += cpu_s() - began;
}

static double event_rate(const struct campaign_cost *c)
{
    return (double)c->events / c->cpu_s;
}

static double seed_rate(const struct campaign_cost *c)
{
    return (double)c->seeds / c->cpu_s;
}

/* The protocols take turns, so that a change in the machine's speed affects them all alike. */
static void measure_campaigns(struct campaign_cost *all, size_t n)
{
    for (int tenths = 1; tenths <= 30; tenths++)
        for (size_t i = 0; i < n; i++)
            while (all[i].cpu_s < tenths / 10.0)
                run_next_seed(&all[i]);
    for (size_t i = 0; i < n; i++) {
        char full[96];
        (void)snprintf(full, sizeof full, "sim campaign %s events", all[i].protocol);
        say(full, event_rate(&all[i]), "events/s");
        (void)snprintf(full, sizeof full, "sim campaign %s seeds", all[i].protocol);
        say(full, seed_rate(&all[i]) * 60, "seeds/min");
    }
}

/* The seeds of different protocols differ in length, so events are the measure of equal work. */
static void compare_with_raft(const struct campaign_cost *own, const struct campaign_cost *raft)
{
    double ratio = event_rate(own) / event_rate(raft);
    (void)printf("{\"name\":\"%s beside raft, events\",\"value\":%.2f,\"unit\":\"x\","
                 "\"aim\":\">= 1\",\"met\":%s}\n",
                 own->protocol, ratio, ratio >= 1 ? "true" : "false");
    (void)printf("{\"name\":\"%s beside raft, seeds\",\"value\":%.2f,\"unit\":\"x\"}\n",
                 own->protocol, seed_rate(own) / seed_rate(raft));
}

int main(void)
{
    bench_start();
    measure_world("sim heartbeat 10 nodes full", "heartbeat", 10, NULL, 0,
                  ORRERY__LEVEL__LEVEL_FULL);
    measure_world("sim heartbeat 50 nodes full", "heartbeat", 50, NULL, 0,
                  ORRERY__LEVEL__LEVEL_FULL);
    measure_world("sim heartbeat 50 nodes summary", "heartbeat", 50, NULL, 0,
                  ORRERY__LEVEL__LEVEL_SUMMARY);
    measure_world("sim kv 1 node 8 clients full", "kv", 1, NULL, 0, ORRERY__LEVEL__LEVEL_FULL);
    enum { HEARTBEAT, KV, RAFT, TWOPC, KAFKA, CAMPAIGNS };
    struct campaign_cost costs[CAMPAIGNS] = {
        [HEARTBEAT].protocol = "heartbeat", [KV].protocol = "kv",       [RAFT].protocol = "raft",
        [TWOPC].protocol = "twopc",         [KAFKA].protocol = "kafka",
    };
    measure_campaigns(costs, CAMPAIGNS);
    compare_with_raft(&costs[TWOPC], &costs[RAFT]);
    compare_with_raft(&costs[KAFKA], &costs[RAFT]);
    return 0;
}
