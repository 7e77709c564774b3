#include "sim/campaign/probe.h"
#include "subjects/lamport/lamport.h"

#include "lamport.pb-c.h"

#include <stdio.h>

/* Plans a random mix of lock requests, messages and local events. */
static void plan_user_commands(struct trial *t, struct random *r)
{
    nsec mean = trial_between(r, 20, 200) * NSEC_PER_MS;
    for (nsec at = NSEC_PER_S / 4; at < t->calm; at += (nsec)random_exponential(r, (double)mean)) {
        struct planned *p = trial_plan(t, at, t->calm);
        unsigned node = (unsigned)trial_between(r, 1, t->nodes);
        unsigned other = (unsigned)trial_between(r, 1, t->nodes);
        uint64_t what = random_below(r, 10);
        if (what < 5)
            (void)snprintf(p->begin, sizeof p->begin, "do n%u request", node);
        else if (what < 7)
            (void)snprintf(p->begin, sizeof p->begin, "do n%u send n%u hello", node, other);
        else if (what == 7)
            (void)snprintf(p->begin, sizeof p->begin, "do n%u call n%u price", node, other);
        else
            (void)snprintf(p->begin, sizeof p->begin, "do n%u %s", node,
                           what == 8 ? "order" : "note price");
    }
}

/* Adds jitter so that messages overtake each other while several processes compete for the lock. */
static void plan_reordering(struct trial *t, struct random *r)
{
    nsec from = t->calm + NSEC_PER_S / 4, to = t->calm + 5 * NSEC_PER_S;
    struct planned *p = trial_plan(t, from, to);
    (void)snprintf(p->begin, sizeof p->begin, "link all all --delay 100ms --jitter 100ms");
    (void)snprintf(p->end[0], sizeof p->end[0], "heal");
    for (nsec at = from; at < to; at += (nsec)random_exponential(r, 40.0 * NSEC_PER_MS)) {
        p = trial_plan(t, at, to);
        (void)snprintf(p->begin, sizeof p->begin, "do n%u request",
                       (unsigned)trial_between(r, 1, t->nodes));
    }
}

/* Each injected bug in broadcast needs the order that it breaks. Without an injected bug, half of
 * the trials broadcast. */
static void choose_delivery(struct trial *t, struct random *r)
{
    static const char *const orders[] = {"arrival", "fifo", "causal", "total"};
    if (!t->n_flaws && random_chance(r, 0.5))
        trial_set(t, "delivery=%s", orders[random_below(r, 4)]);
    if (trial_flawed(t, "deliver-past-gap"))
        trial_set(t, "delivery=fifo");
    if (trial_flawed(t, "ignore-dependencies"))
        trial_set(t, "delivery=causal");
    if (trial_flawed(t, "deliver-own-post-early"))
        trial_set(t, "delivery=total");
}

/* Plans posts that overtake each other. They begin before most faults, because a lost post blocks
 * the later ones. */
static void plan_broadcasts(struct trial *t, struct random *r)
{
    const nsec from = NSEC_PER_S / 10, to = t->calm / 2;
    struct planned *p = trial_plan(t, from, to);
    (void)snprintf(p->begin, sizeof p->begin, "link all all --delay 100ms --jitter 100ms");
    (void)snprintf(p->end[0], sizeof p->end[0], "link all all --delay 0 --jitter 0");
    for (nsec at = from; at < to; at += (nsec)random_exponential(r, 40.0 * NSEC_PER_MS)) {
        p = trial_plan(t, at, to);
        (void)snprintf(p->begin, sizeof p->begin, "do n%u broadcast hello",
                       (unsigned)trial_between(r, 1, t->nodes));
    }
}

static bool every_process_gets_the_lock(struct probe *p)
{
    enum { TIMEOUT_MS = 30000 };
    nsec since = probe_command(p, "do all request");
    FOR_SERVERS (node, p)
        if (!probe_await(p, &lamport__entered__descriptor, node, since, TIMEOUT_MS))
            return probe_fail(p, "n%u did not get the lock", node);
    return true;
}

static const struct progress_rules progress = {
    .test = every_process_gets_the_lock,
    .types = {&lamport__entered__descriptor},
    .reconfigures = true,
    .delay_ms = 500,
};

void lamport_generate_trial(struct trial *t, struct random *r)
{
    static const char *const locks[] = {"lamport", "ricart-agrawala"};
    bool reordering = trial_flawed(t, "reordering-links");
    t->nodes = (uint32_t)trial_between(r, 3, 6);
    trial_set(t, "lock=%s", locks[reordering ? 0 : random_below(r, 2)]);
    trial_set(t, "inside_ms=%u", (unsigned)trial_between(r, 5, 100));
    trial_set(t, "work_ms=%u", (unsigned)trial_between(r, 0, 100));
    trial_set(t, "again_ms=%u", (unsigned)trial_between(r, 100, 1000));
    trial_set(t, "ahead_ms_max=%u", (unsigned)trial_between(r, 0, 2000));
    trial_set(t, "adds=%u", (unsigned)trial_between(r, 1, 2));
    t->rules = &progress;
    t->calm = trial_between(r, 3, 6) * NSEC_PER_S;
    /* Leave time for waiting processes to get the lock and for the liveness check. */
    t->end = t->calm + 16 * NSEC_PER_S;
    plan_user_commands(t, r);
    if (reordering)
        plan_reordering(t, r);
    choose_delivery(t, r);
    if (trial_text(t, "delivery"))
        plan_broadcasts(t, r);
}
