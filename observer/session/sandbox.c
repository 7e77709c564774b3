#include "session/sandbox.h"

#include "base/must.h"
#include "registry/preset.h"
#include "registry/subject.h"
#include "sim/commands/catalogue.h"

#include <stdlib.h>

void sandbox_plan(struct sandbox_plan *plan, const struct cluster_instance *wanted, uint32_t nodes,
                  struct session_options *options)
{
    static const struct preset no_preset;
    static const struct cluster_load no_clients;
    const struct subject *subject = subject_find(wanted->protocol);
    options->watchable = options->watchable && subject && subject->preset;
    const struct preset *preset = options->watchable ? subject->preset : &no_preset;
    bool busy = options->simulated && !options->watchable && subject && subject->preset;
    const char *const *settings = busy ? subject->preset->busy_settings : preset->settings;

    size_t n = 0;
    plan->settings = must_alloc(PRESET_LIST_MAX + wanted->n_settings, sizeof *plan->settings);
    for (; n < PRESET_LIST_MAX && settings[n]; n++)
        plan->settings[n] = settings[n];
    for (size_t i = 0; i < wanted->n_settings; i++)
        plan->settings[n++] = wanted->settings[i];
    plan->instance = *wanted;
    plan->instance.settings = plan->settings;
    plan->instance.n_settings = n;

    if (nodes == 0)
        nodes = preset->nodes ? preset->nodes : catalogue_usual_nodes(wanted->protocol);
    const struct cluster_group servers = {
        .nodes = nodes, .instances = &plan->instance, .n_instances = 1};
    groups_with_clients(&plan->cluster, &servers);
    options->groups = plan->cluster.groups;
    options->n_groups = plan->cluster.n;
    options->base_latency_ns = preset->latency_ms * UINT64_C(1000000);
    /* Turn off the simulator's clients if the run uses the protocol's preset, because automatic.c
     * then sends the client requests. */
    if (options->simulated)
        options->load = options->watchable ? &no_clients : plan->cluster.load;
}

void sandbox_plan_free(struct sandbox_plan *plan)
{
    free(plan->settings);
}
