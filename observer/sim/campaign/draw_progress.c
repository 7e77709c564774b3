/* Adds membership changes and a progress phase to a trial whose faults have been drawn. */
#include "sim/campaign/probe.h"

#include "registry/preset.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { RANDOM_STREAM = 20, PRESET_SLOWDOWN = 3, LASTING_FAULTS_WITHIN_MS = 1000, SETTLE_MS = 1500 };

static void slow_down(struct trial *t)
{
    for (size_t i = 0; i < t->n_faults; i++) {
        t->faults[i].at *= PRESET_SLOWDOWN;
        t->faults[i].until *= PRESET_SLOWDOWN;
    }
    t->calm *= PRESET_SLOWDOWN;
    t->audit *= PRESET_SLOWDOWN;
    t->end *= PRESET_SLOWDOWN;
    t->world.think_ns *= PRESET_SLOWDOWN;
}

/* Gives the trial the latency and the timeouts of a watchable sandbox. It keeps the drawn settings
 * that are not durations, so that these seeds also cover the protocol's variants. */
static void apply_preset(struct trial *t, const struct preset *preset)
{
    size_t kept = 0;
    for (size_t i = 0; i < t->n_settings; i++)
        if (!strstr(t->settings[i], "_ms"))
            memmove(t->settings[kept++], t->settings[i], sizeof t->settings[i]);
    t->n_settings = kept;
    for (size_t i = 0; i < PRESET_LIST_MAX && preset->settings[i]; i++)
        trial_override(t, preset->settings[i]);
    t->world.base_latency = preset->latency_ms * NSEC_PER_MS;
    slow_down(t);
}

/* Delays the commands that follow the repair, so that the progress phase comes first. */
static void insert_progress_phase(struct trial *t)
{
    nsec gap = SETTLE_MS * NSEC_PER_MS;
    for (struct planned *f = t->faults; t->n_faults && f < t->faults + t->n_faults; f++)
        if (f->at >= t->calm) {
            f->at += gap;
            f->until += gap;
        } else if (f->until > t->calm) {
            f->until = t->calm;
        }
    t->probe = t->calm + gap;
    t->end += gap;
}

nsec trial_time_before_calm(const struct trial *t, struct random *r, nsec after)
{
    return after + random_below(r, t->calm - after);
}

/* Deletes a node from a comma-separated list in a command, unless it is the list's only node. */
static void drop_from_list(char *line, uint32_t node)
{
    for (char *name = line; (name = strchr(name + 1, 'n'));) {
        char *end;
        if (strtoul(name + 1, &end, 10) != node)
            continue;
        if (*end == ',')
            memmove(name, end + 1, strlen(end));
        else if (name[-1] == ',')
            memmove(name - 1, end, strlen(end) + 1);
        return;
    }
}

/* A command that names a removed node is refused, so later partitions leave that node out. */
static void plan_removal(struct trial *t, uint32_t node, nsec at)
{
    FORMAT_LINE(trial_plan(t, at, t->calm)->begin, "remove n%u", node);
    for (struct planned *f = t->faults; f < t->faults + t->n_faults; f++) {
        if (strncmp(f->begin, "cut ", strlen("cut ")) != 0)
            continue;
        if (f->at >= at)
            drop_from_list(f->begin, node);
        if (f->until >= at)
            drop_from_list(f->end[0], node);
    }
}

static void plan_membership_changes(struct trial *t, struct random *r)
{
    enum { ADD, REMOVE, BOTH, KINDS, LARGEST_OUTNUMBERED = 4 };
    uint64_t kind = random_below(r, KINDS);
    t->first_added = trial_initial_nodes(t) + 1;
    t->added_at = trial_time_before_calm(t, r, NSEC_PER_S / 2);
    if (kind != REMOVE) {
        /* Nodes that outnumber the founders could form a majority of their own. */
        bool outnumber = t->nodes <= LARGEST_OUTNUMBERED && random_chance(r, 0.3);
        t->added = outnumber ? t->nodes + 1 : (uint32_t)trial_between(r, 1, 2);
        FORMAT_LINE(trial_plan(t, t->added_at, t->calm)->begin, "add %u", t->added);
    }
    for (uint32_t i = 0; i < t->added && random_chance(r, 0.5); i++) {
        nsec at = trial_time_before_calm(t, r, t->added_at);
        struct planned *f = trial_plan(t, at, trial_time_before_calm(t, r, at));
        FORMAT_LINE(f->begin, "kill n%u", t->first_added + i);
        FORMAT_LINE(f->end[0], "restart n%u", t->first_added + i);
    }
    if (kind != ADD) {
        bool founder = !t->added || random_chance(r, 0.7);
        uint32_t node = founder ? (uint32_t)trial_between(r, 1, t->nodes) : t->first_added;
        nsec at = trial_time_before_calm(t, r, founder ? NSEC_PER_S / 2 : t->added_at);
        plan_removal(t, node, at);
    }
}

static void plan_lasting_fault(struct trial *t, struct random *r, uint32_t victim)
{
    static const struct {
        const char *before, *after;
    } faults[] = {
        {"kill ", ""},
        {"pause ", ""},
        {"link ", " all --cut"},
        {"disk ", " --slow 5s"},
        /* The victim of these last faults stays partly connected. */
        {"link ", " all --loss 50%"},
        {"link ", " all --delay 2s"},
    };
    enum { TOTAL_FAULTS = 4, FAULTS = sizeof faults / sizeof faults[0] };
    struct planned *f =
        trial_plan(t, t->calm + random_below(r, LASTING_FAULTS_WITHIN_MS) * NSEC_PER_MS, t->probe);
    f->victim = victim;
    if (random_chance(r, 0.5)) {
        uint64_t i = random_below(r, t->rules->has_leader ? TOTAL_FAULTS : FAULTS);
        FORMAT_LINE(f->begin, "%sn%u%s", faults[i].before, victim, faults[i].after);
        return;
    }
    /* Cut the victim off from the other servers, while its clients can still reach it. */
    char others[TRIAL_LINE_MAX / 2];
    if (victim == 1 || victim == t->nodes)
        (void)snprintf(others, sizeof others, "n%u-n%u", victim == 1 ? 2U : 1U,
                       t->nodes - (victim != 1));
    else
        (void)snprintf(others, sizeof others, "n1-n%u,n%u-n%u", victim - 1, victim + 1, t->nodes);
    if (random_chance(r, 0.3))
        FORMAT_LINE(f->begin, "cut %s/n%u --one-way", others, victim);
    else
        FORMAT_LINE(f->begin, "cut n%u/%s%s", victim, others,
                    random_chance(r, 0.4) ? " --one-way" : "");
}

static void plan_faulty_minority(struct trial *t, struct random *r, uint32_t tolerated)
{
    uint64_t left = trial_between(r, 1, tolerated);
    for (uint32_t node = t->nodes; left > 0; node--)
        if (random_below(r, node) < left) {
            plan_lasting_fault(t, r, node);
            left--;
        }
}

void progress_draw(struct trial *t, const struct trial_wish *wish)
{
    struct random r = random_split(t->seed, RANDOM_STREAM);
    const struct progress_rules *rules = t->rules;
    const struct preset *preset = subject_find(t->protocol)->preset;
    /* The user's settings, bugs and duration need not suit the preset's slow network. */
    bool watchable = random_chance(&r, 0.3) && preset && rules->delay_ms && !wish->n_settings &&
                     !wish->n_flaws && !wish->seconds;
    if (watchable)
        apply_preset(t, preset);
    insert_progress_phase(t);
    uint32_t tolerated = rules->tolerated ? rules->tolerated(t) : 0;
    if (watchable && random_chance(&r, 0.5))
        t->delay_ms = (uint32_t)trial_between(&r, rules->delay_ms / 2, rules->delay_ms);
    if (!t->delay_ms && tolerated && random_chance(&r, 0.45))
        plan_faulty_minority(t, &r, tolerated);
    else if (t->nodes > 1 && random_chance(&r, 0.5))
        plan_membership_changes(t, &r);
    if (rules->adapt)
        rules->adapt(t, &r);
    if (t->delay_ms)
        FORMAT_LINE(trial_plan(t, t->calm, t->probe)->begin, "link all all --delay %ums",
                    t->delay_ms);
}
