#include "session/script/plan.h"

#include "base/must.h"
#include "registry/preset.h"
#include "session/past.h"
#include "sim/world/run_setup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char program_protocol[] = "external";

bool run_script_is_program(const struct cluster_group *groups)
{
    return strcmp(groups[0].instances[0].protocol, program_protocol) == 0;
}

Orrery__ClusterInstance *run_script_main_instance(const Orrery__SimulatedCluster *cluster)
{
    for (size_t g = 0; g < cluster->n_groups && cluster->groups[g]->n_instances; g++)
        if (strcmp(cluster->groups[g]->instances[0]->protocol, program_protocol) != 0)
            return cluster->groups[g]->instances[0];
    return NULL;
}

static void append_copy(char ***texts, size_t *n, const char *text)
{
    *texts = must_grow(*texts, *n, *n + 1, sizeof **texts);
    (*texts)[(*n)++] = must_copy(text);
}

/* Combines the setup with the rest of the header. A link's reader checks the bounds. */
static struct past *read_setup(const struct run_script *s, char *why, size_t why_size)
{
    Orrery__SharedRun *run = must_alloc(1, sizeof *run);
    orrery__shared_run__init(run);
    run->cluster = orrery__simulated_cluster__unpack(NULL, s->setup.len, s->setup.base);
    Orrery__ClusterInstance *in = run->cluster ? run_script_main_instance(run->cluster) : NULL;
    if (in && s->nodes)
        run->cluster->groups[0]->nodes = (uint32_t)s->nodes;
    for (size_t i = 0; in && i < s->n_items; i++)
        if (s->items[i].kind == ITEM_SETTING)
            append_copy(&in->settings, &in->n_settings, s->items[i].text);
        else if (s->items[i].kind == ITEM_BUG)
            append_copy(&in->flaws, &in->n_flaws, s->items[i].text);
    struct past *past = past_of_shared(run, why, why_size);
    if (past && in)
        return past;
    past_free(past);
    (void)snprintf(why, why_size, "the setup is damaged; export the script again");
    return NULL;
}

static bool plan_setup(struct run_script_plan *plan, const struct run_script *s,
                       struct session_options *o, char *why, size_t why_size)
{
    plan->setup = read_setup(s, why, why_size);
    if (!plan->setup)
        return run_script_blame(s, s->setup_line, why, why_size);
    const struct past_cluster c = past_cluster(plan->setup);
    const char *protocol = c.groups[0].instances[0].protocol;
    if (!run_script_is_program(c.groups) && strcmp(protocol, s->protocol) != 0) {
        (void)snprintf(why, why_size, "this setup is for %.40s; remove the line to run %.40s",
                       protocol, s->protocol);
        return run_script_blame(s, s->setup_line, why, why_size);
    }
    o->groups = c.groups;
    o->n_groups = c.n_groups;
    o->level = c.level;
    o->base_latency_ns = c.base_latency_ns;
    o->watchable = c.watchable;
    o->load = o->simulated ? c.load : NULL;
    o->world = o->simulated ? c.world : NULL;
    o->older = o->simulated && c.older;
    return true;
}

static void plan_sandbox(struct run_script_plan *plan, const struct run_script *s,
                         struct session_options *o)
{
    plan->settings = must_alloc(s->n_items, sizeof *plan->settings);
    plan->bugs = must_alloc(s->n_items, sizeof *plan->bugs);
    struct cluster_instance in = {s->protocol, plan->settings, 0, plan->bugs, 0};
    for (size_t i = 0; i < s->n_items; i++)
        if (s->items[i].kind == ITEM_SETTING)
            plan->settings[in.n_settings++] = s->items[i].text;
        else if (s->items[i].kind == ITEM_BUG)
            plan->bugs[in.n_flaws++] = s->items[i].text;
    o->watchable = s->slow;
    sandbox_plan(&plan->sandbox, &in, (uint32_t)s->nodes, o);
}

bool run_script_plan(struct run_script_plan *plan, const struct run_script *script,
                     struct session_options *options, char *why, size_t why_size)
{
    Orrery__SimulatedCluster versioned = ORRERY__SIMULATED_CLUSTER__INIT;
    *plan = (struct run_script_plan){0};
    versioned.edition = (uint32_t)script->edition;
    if (!run_setup_knows_edition(&versioned, why, why_size))
        return false;
    if (!preset_allows_nodes(script->protocol, script->nodes, why, why_size))
        return run_script_blame(script, script->nodes_line, why, why_size);
    options->seed = script->seed;
    options->edition = options->simulated ? versioned.edition : 0;
    if (script->setup.len > 0)
        return plan_setup(plan, script, options, why, why_size);
    plan_sandbox(plan, script, options);
    return true;
}

void run_script_plan_free(struct run_script_plan *plan)
{
    free(plan->settings);
    free(plan->bugs);
    sandbox_plan_free(&plan->sandbox);
    past_free(plan->setup);
    *plan = (struct run_script_plan){0};
}
