#include "sim/world/run_setup.h"

#include "base/must.h"
#include "cluster/groups.h"
#include "core/core.h"

#include <stdio.h>
#include <string.h>

static char **copy_strings(const char *const *texts, size_t n)
{
    char **copy = must_alloc(n, sizeof *copy);
    for (size_t i = 0; i < n; i++)
        copy[i] = must_copy(texts[i]);
    return copy;
}

static Orrery__ClusterInstance *instance_to_proto(const struct cluster_instance *i)
{
    Orrery__ClusterInstance *m = must_alloc(1, sizeof *m);
    orrery__cluster_instance__init(m);
    m->protocol = must_copy(i->protocol);
    m->settings = copy_strings(i->settings, i->n_settings);
    m->n_settings = i->n_settings;
    m->flaws = copy_strings(i->flaws, i->n_flaws);
    m->n_flaws = i->n_flaws;
    return m;
}

static Orrery__ClusterGroup *group_to_proto(const struct cluster_group *g)
{
    Orrery__ClusterGroup *m = must_alloc(1, sizeof *m);
    orrery__cluster_group__init(m);
    m->name = must_copy(g->name ? g->name : "");
    m->nodes = g->nodes;
    m->peers = g->peers;
    m->instances = must_alloc(g->n_instances, sizeof(Orrery__ClusterInstance *));
    for (; m->n_instances < g->n_instances; m->n_instances++)
        m->instances[m->n_instances] = instance_to_proto(&g->instances[m->n_instances]);
    return m;
}

static Orrery__ClusterLoad *load_to_proto(const struct cluster_load *load)
{
    Orrery__ClusterLoad *m = must_alloc(1, sizeof *m);
    orrery__cluster_load__init(m);
    m->clients = load->clients;
    m->rate = load->rate;
    m->keys = load->keys;
    m->value_bytes = load->value_bytes;
    m->mix = must_alloc(LOAD_KINDS, sizeof *m->mix);
    m->n_mix = LOAD_KINDS;
    memcpy(m->mix, load->mix, sizeof load->mix);
    return m;
}

static Orrery__SimulatedWorld *world_to_proto(const struct world_options *o)
{
    Orrery__SimulatedWorld *m = must_alloc(1, sizeof *m);
    orrery__simulated_world__init(m);
    m->latency = o->latency;
    m->latency_spread = o->latency_spread;
    m->write = o->write_ns;
    m->sync = o->sync_ns;
    m->sync_spread = o->sync_spread;
    m->boot = o->boot_ns;
    m->wake_late = o->wake_late;
    m->clients = o->clients;
    m->pipeline = o->pipeline;
    m->keys = o->keys;
    m->value_max = o->value_max;
    m->conditional = o->conditional;
    m->mortal = o->mortal;
    m->think = o->think_ns;
    m->finish = o->finish;
    m->mix = must_alloc(LOAD_KINDS, sizeof *m->mix);
    memcpy(m->mix, o->mix, sizeof o->mix);
    for (m->n_mix = LOAD_KINDS; m->n_mix > 0 && !m->mix[m->n_mix - 1];)
        m->n_mix--;
    return m;
}

Orrery__SimulatedCluster *run_setup_describe(const struct cluster_group *groups, size_t n_groups,
                                             Orrery__Level level, const struct cluster_load *load,
                                             const struct world_options *world, bool older)
{
    Orrery__SimulatedCluster *m = must_alloc(1, sizeof *m);
    orrery__simulated_cluster__init(m);
    m->level = level;
    m->epoch = !older;
    run_setup_set_edition(m, EDITION);
    m->groups = must_alloc(n_groups, sizeof(Orrery__ClusterGroup *));
    /* Describe a copy of the groups, because groups_copy() gives each instance only the settings
     * that apply to it. */
    struct groups own;
    groups_copy(&own, groups, n_groups);
    for (; m->n_groups < n_groups; m->n_groups++)
        m->groups[m->n_groups] = group_to_proto(&own.all[m->n_groups]);
    groups_free(&own);
    m->load = load ? load_to_proto(load) : NULL;
    m->world = world ? world_to_proto(world) : NULL;
    return m;
}

void run_setup_set_edition(Orrery__SimulatedCluster *m, uint32_t edition)
{
    m->edition = edition > 1 ? edition : 0;
}

bool run_setup_knows_edition(const Orrery__SimulatedCluster *m, char *why, size_t why_size)
{
    if (!m || m->edition <= EDITION)
        return true;
    (void)snprintf(why, why_size,
                   "this run uses edition %u of the protocols, but this version of Orrery supports "
                   "editions up to %d; upgrade to repeat it",
                   m->edition, EDITION);
    return false;
}

static bool is_valid_duration(uint64_t ns)
{
    return ns <= 3600 * UINT64_C(1000000000);
}

bool run_setup_read_world(const Orrery__SimulatedWorld *m, struct world_options *into)
{
    bool times = is_valid_duration(m->latency) && is_valid_duration(m->latency_spread) &&
                 is_valid_duration(m->write) && is_valid_duration(m->sync) &&
                 is_valid_duration(m->sync_spread) && is_valid_duration(m->boot) &&
                 is_valid_duration(m->wake_late) && is_valid_duration(m->think);
    if (!times || m->clients > RUN_SETUP_CLIENTS_MAX || m->pipeline > 1000 ||
        m->keys > RUN_SETUP_KEYS_MAX || m->value_max > RUN_SETUP_VALUE_MAX ||
        !(m->conditional >= 0 && m->conditional <= 1) || !(m->mortal >= 0 && m->mortal <= 1))
        return false;
    world_defaults(into);
    into->latency = m->latency;
    into->latency_spread = m->latency_spread;
    into->write_ns = m->write;
    into->sync_ns = m->sync;
    into->sync_spread = m->sync_spread;
    into->boot_ns = m->boot;
    into->wake_late = m->wake_late;
    into->clients = m->clients;
    into->pipeline = m->pipeline;
    into->keys = m->keys;
    into->value_max = m->value_max;
    into->conditional = m->conditional;
    into->mortal = m->mortal;
    into->think_ns = m->think;
    into->finish = m->finish;
    for (size_t i = 0; i < m->n_mix && i < LOAD_KINDS; i++)
        into->mix[i] = m->mix[i];
    return true;
}
