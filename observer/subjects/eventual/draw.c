#include "sim/campaign/probe.h"
#include "subjects/eventual/eventual.h"

#include <stdio.h>
#include <string.h>

static void plan_request(struct trial *t, nsec at, unsigned node, const char *text)
{
    struct planned *p = trial_plan(t, at, t->calm);
    (void)snprintf(p->begin, sizeof p->begin, "do n%u ask %.100s", node, text);
}

/* Writes a random update command to `into`. The commands use only a few keys, so that conflicts are
 * frequent. */
static void format_random_update(struct random *r, char *into, size_t size)
{
    static const char *const words[] = {"INCR likes", "INCRBY likes 3", "DECR likes", "SADD tags ",
                                        "SREM tags ", "SREM tags ",     "SET title ", "SET title ",
                                        "DEL title",  "HSET card ",     "HDEL card ", "SET both ",
                                        "INCR votes", "INCR votes",     "DEL votes"};
    size_t which = (size_t)random_below(r, sizeof words / sizeof words[0]);
    unsigned letter = 'a' + (unsigned)random_below(r, which < 6 ? 2 : 6),
             value = (unsigned)random_below(r, 1000);
    const char *word = words[which];
    if (which < 3 || which == 8 || which > 11)
        (void)snprintf(into, size, "%s", word);
    else if (which < 6 || which == 10)
        (void)snprintf(into, size, "%s%c", word, letter);
    else if (which == 9)
        (void)snprintf(into, size, "%s%c v%u", word, letter, value);
    else
        (void)snprintf(into, size, "%sv%u%s", word, value, which == 11 ? " CONTEXT 0" : "");
}

/* Schedules random updates. To provoke conflicts, it sends some of them to two replicas at once,
 * and often adds a set element again just after removing it. */
static void plan_conflicting_updates(struct trial *t, struct random *r)
{
    nsec mean = trial_between(r, 15, 60) * NSEC_PER_MS;
    for (nsec at = NSEC_PER_S / 4; at < t->calm; at += (nsec)random_exponential(r, (double)mean)) {
        char text[64];
        unsigned node = (unsigned)trial_between(r, 1, t->nodes);
        format_random_update(r, text, sizeof text);
        plan_request(t, at, node, text);
        if (random_chance(r, 0.5))
            plan_request(t, at, node % t->nodes + 1, text);
        if (strncmp(text, "SREM", 4) == 0 && random_chance(r, 0.5)) {
            memcpy(text, "SADD", 4);
            plan_request(t, at + NSEC_PER_MS, node, text);
        }
    }
}

/* Schedules a clock skew on one node. It also isolates one replica while a second replica deletes a
 * value that the first one wrote. */
static void plan_skew_and_partition(struct trial *t, struct random *r)
{
    nsec from = trial_between(r, 800, 1000) * NSEC_PER_MS;
    unsigned lone = (unsigned)trial_between(r, 1, t->nodes);
    struct planned *p;
    /* Skew a clock, unless the forget-by-age bug is injected. That bug relies on the clocks to
     * measure age. */
    if (!trial_flawed(t, "forget-by-age")) {
        int skew = (int)trial_between(r, 500, 5000);
        unsigned node = (unsigned)trial_between(r, 1, t->nodes);
        p = trial_plan(t, NSEC_PER_S / 5, t->calm);
        (void)snprintf(p->begin, sizeof p->begin, "clock n%u --skew %dms", node, skew);
    }
    plan_request(t, NSEC_PER_S / 5, lone, "SET note old");
    plan_request(t, from + 10 * NSEC_PER_MS, lone % t->nodes + 1, "DEL note");
    p = trial_plan(t, from, t->calm);
    (void)snprintf(p->end[0], sizeof p->end[0], "heal n%u", lone);
    int at = snprintf(p->begin, sizeof p->begin, "cut n%u/", lone);
    for (unsigned i = 1; i <= t->nodes; i++)
        if (i != lone)
            at += snprintf(p->begin + at, sizeof p->begin - (size_t)at, "%sn%u",
                           p->begin[at - 1] == '/' ? "" : ",", i);
}

/* Schedules conflicts for the time after the last fault. n1 and n2 write the same key at once, and
 * n2 removes a set element and adds it again. */
static void plan_final_conflicts(struct trial *t)
{
    nsec at = t->calm + 2 * NSEC_PER_S;
    plan_request(t, t->calm + NSEC_PER_S / 2, 1, "SADD tags z");
    plan_request(t, at, 2, "SREM tags z");
    plan_request(t, at, 2, "SADD tags z");
    plan_request(t, at, 1, "SET last one");
    plan_request(t, at, 2, "SET last two");
}

static const struct progress_rules progress = {
    .test = probe_store,
    .types = {&orrery__reply__descriptor},
    .tolerated = tolerates_minority,
    .reconfigures = true,
    .delay_ms = 500,
};

/* Generates a random trial with many conflicting updates. */
void eventual_generate_trial(struct trial *t, struct random *r)
{
    static const char *const clocks[] = {"hybrid", "lamport", "lamport", "wall"};
    t->nodes = (uint32_t)trial_between(r, 2, 4);
    /* Some injected bugs appear only with particular settings. */
    if (trial_flawed(t, "ties-keep-mine"))
        trial_set(t, "clock=lamport");
    if (trial_flawed(t, "keep-if-on-both-sides"))
        trial_set(t, "changes=false");
    trial_set(t, "board_ms=%u", (unsigned)trial_between(r, 100, 500));
    trial_set(t, "changes=%s", random_chance(r, 0.6) ? "true" : "false");
    trial_set(t, "exchange=%s", random_chance(r, 0.3) ? "tree" : "whole");
    trial_set(t, "clock=%s", clocks[random_below(r, 4)]);
    trial_set(t, "forget_ms=%u", (unsigned)trial_between(r, 100, 500));
    trial_set(t, "snapshot_bytes=%u", random_chance(r, 0.5) ? 2000 : 0);
    t->world.clients = 1;
    t->world.keys = 2;
    t->world.value_max = 8;
    t->world.think_ns = trial_between(r, 50, 300) * NSEC_PER_MS;
    t->world.sync_ns = trial_between(r, 100, 5000) * 1000;
    t->world.sync_spread = t->world.sync_ns / 2;
    t->world.mix[LOAD_GET] = 40;
    t->world.mix[LOAD_SET] = 30;
    t->world.mix[LOAD_INCR] = 20;
    t->world.mix[LOAD_DEL] = 10;
    t->rules = &progress;
    t->calm = trial_between(r, 2, 3) * NSEC_PER_S;
    t->audit = t->calm + NSEC_PER_S / 4;
    t->end = t->calm + 12 * NSEC_PER_S;
    plan_conflicting_updates(t, r);
    plan_skew_and_partition(t, r);
    plan_final_conflicts(t);
}
