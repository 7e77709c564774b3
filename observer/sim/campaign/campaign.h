/* Many seeds, on several processes: an assertion that fails ends a worker, not the campaign. */
#ifndef ORRERY_SIM_CAMPAIGN_H
#define ORRERY_SIM_CAMPAIGN_H

#include "sim/campaign/trial.h"

#include <signal.h>

struct campaign {
    struct trial_wish wish;
    uint64_t from;
    uint64_t seeds;
    uint32_t jobs;
    /* If set, a worker calls this instead of drawing a trial from the seed and running it. */
    void (*run)(void *ctx, uint64_t seed, struct buf *result);
    /* If set, the parent calls this before `done`, with what `run` appended to `result`. */
    void (*received)(void *ctx, uint64_t seed, struct bytes result);
    const volatile sig_atomic_t *interrupted; /* If set, a signal handler can end the campaign. */
    /* In the order of the seeds' ends; `o` as in trial_run(), or made up of how the worker died.
     * False: enough is known, the campaign ends. */
    bool (*done)(void *ctx, uint64_t seed, const struct outcome *o);
    void *ctx;
    bool skips_hash; /* As in struct trial_watch. */
};

/* 0; 2 when the cluster could not begin (told on stderr). */
int campaign_run(const struct campaign *c);

/* Runs one trial in a process of its own; the outcome says how that died, if it did. */
int campaign_one(const struct trial *t, const struct trial_watch *watch, struct outcome *o);

#endif
