#include "sim/campaign/probe.h"
#include "subjects/kv/kv.h"

static const struct progress_rules progress = {
    .test = probe_store,
    .types = {&orrery__reply__descriptor},
};

void kv_generate_trial(struct trial *t, struct random *r)
{
    static const char *const syncs[] = {"group", "group", "each"};
    static const uint32_t pages[] = {1, 4, 16, 64};
    static const uint32_t checkpoints[] = {0, 500, 1500, 6000, 40000};
    static const uint32_t segments[] = {4096, 16384, 65536};
    static const uint32_t pipelines[] = {1, 4, 16};
    static const uint32_t values[] = {4, 60, 400, 3000};
    t->nodes = 1;
    trial_set(t, "sync=%s", syncs[random_below(r, 3)]);
    trial_set(t, "pages=%u", pages[random_below(r, 4)]);
    trial_set(t, "checkpoint_bytes=%u", checkpoints[random_below(r, 5)]);
    trial_set(t, "segment_bytes=%u", segments[random_below(r, 3)]);
    t->world.clients = (uint32_t)trial_between(r, 1, 4);
    t->world.pipeline = pipelines[random_below(r, 3)];
    t->world.keys = (uint32_t)trial_between(r, 1, 24);
    t->world.value_max = values[random_below(r, 4)];
    t->world.think_ns = trial_between(r, 5, 60) * NSEC_PER_MS;
    t->world.sync_ns = trial_between(r, 100, 8000) * 1000;
    t->world.sync_spread = t->world.sync_ns / 2;
    t->world.write_ns = trial_between(r, 5, 300) * 1000;
    t->rules = &progress;
    t->calm = trial_between(r, 2, 6) * NSEC_PER_S;
    t->audit = t->calm + NSEC_PER_S;
    t->end = t->calm + 12 * NSEC_PER_S;
    t->world.mortal = random_chance(r, 0.5) ? 0.3 : 0;
}
