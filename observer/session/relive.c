/* A fork lives its past once more: the commands that the other run was given, at their instants. */
#include "session/past.h"
#include "session/session_internal.h"

#include "base/now.h"
#include "registry/version.h"
#include "sim/world/modules.h"

#include <stdio.h>

void relive_begin(struct session *s)
{
    const struct past_cluster c = past_cluster(s->options.past);
    s->reliving = true;
    s->options.simulated = true;
    s->options.groups = c.groups;
    s->options.n_groups = c.n_groups;
    s->options.load = c.load;
    s->options.world = c.world;
    s->options.level = c.level;
    s->options.older = c.older;
    s->options.edition = c.edition;
    s->options.base_latency_ns = c.base_latency_ns;
    s->options.watchable = c.watchable;
    s->options.seed = c.seed;
}

/* The past has been lived again, and is refused where it was not the same. */
static void relived(struct session *s)
{
    uint64_t ordinal, ns;
    char sentence[300];
    s->reliving = false;
    past_over(s->options.past, timeline_newest(s->timeline));
    int parted = past_parted(s->options.past, &ordinal, &ns);
    if (past_is_acceptable(s->options.past))
        return;
    const char *run = past_forked(s->options.past)->run;
    const Orrery__SharedRun *shared = past_shared(s->options.past);
    char lack[200];
    if (sim_lacks_data(s->options.groups, s->options.n_groups, lack, sizeof lack))
        snprintf(sentence, sizeof sentence, "this run cannot be repeated here: %s", lack);
    else if (shared)
        snprintf(sentence, sizeof sentence,
                 "this run differs from the one in the link: Orrery %.20s created the link, and "
                 "this version, %s, behaves differently at %.3f s",
                 shared->version, version_number, (double)ns / 1e9);
    else if (parted == PAST_ALONE)
        snprintf(sentence, sizeof sentence,
                 "the events of %s cannot be read from e%llu onward, because the run has ended or "
                 "its recording is truncated or damaged",
                 run, (unsigned long long)ordinal);
    else
        snprintf(sentence, sizeof sentence,
                 "this run differs from %s starting at e%llu, because the original ran on another "
                 "version of Orrery or its recording is incomplete",
                 run, (unsigned long long)ordinal);
    tell_ready(s, false, sentence);
}

/* On to the next deed of the past, or to its end; true when it is there. */
static bool relive_step(struct session *s)
{
    struct past *past = s->options.past;
    uint64_t stop = past_forked(past)->at_ns;
    const Orrery__Operator *command = past_command(past, &stop);
    const Orrery__LabTold *told = past_told(past, &stop);
    uint64_t step = s->simulated_ns + STEP_NS;
    s->simulated_ns = step < stop ? step : stop;
    limits_simulate(s, s->simulated_ns);
    if (s->simulated_ns < stop || s->ending)
        return false;
    if (command || told)
        past_next(past);
    if (command)
        act_again(s, command);
    else if (told && s->options.told)
        s->options.told(s->options.ctx, told);
    return !command && !told;
}

bool session_act_again(struct session *s, const char *line)
{
    uint64_t ns;
    const Orrery__Operator *command = s->reliving ? past_command(s->options.past, &ns) : NULL;
    if (!command || ns > s->simulated_ns || (line && !act_has_same_verb(s, line, command->command)))
        return false;
    past_next(s->options.past);
    act_again(s, command);
    return true;
}

void relive(struct session *s)
{
    uint64_t until = now_awake() + RUSH_MS * UINT64_C(1000000);
    bool there = false;
    while (!s->ending && !there && now_awake() < until)
        there = relive_step(s) || !past_is_acceptable(s->options.past);
    if (there)
        relived(s);
}
