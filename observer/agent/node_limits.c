/* How many nodes this machine allows, how many fit in its memory, and how many real ones it can run
 * without being overloaded. */
#include "agent/agent.h"

#include "agent/capacity.h"
#include "cluster/groups.h"
#include "registry/subject.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>

/* These sizes were measured in the first seconds of sandboxes with hundreds of nodes. */
enum {
    OBSERVER_NODE_BYTES = 256 << 10,
    OBSERVER_PAIR_BYTES = 100,
    PROCESS_BYTES = 3 << 20,
    OBSERVER_BYTES = 64 << 20,
    OBSERVER_ADDRESS_BYTES = 512 << 20, /* Most of it is reserved for threads, and never used. */
    ALWAYS_FITS = 32,                   /* For so few nodes, the estimate is too rough. */
};

/* Returns the user's own limit, which replaces the estimates, or 0. */
static uint32_t overridden_node_count(void)
{
    const char *override = getenv("ORRERY_MAX_NODES");
    if (!override)
        override = getenv("ORRERY_BEARS");
    return override && atoi(override) > 0 ? (uint32_t)atoi(override) : 0;
}

static struct capacity machine_capacity(void)
{
    uint64_t limit = uv_get_constrained_memory(); /* 0 if unknown. */
    uint64_t physical = uv_get_total_memory();
    struct capacity c = {uv_available_parallelism(), uv_get_free_memory(),
                         limit && limit < physical ? limit : physical};
    capacity_apply_cgroup_limits(&c, "/sys/fs/cgroup");
    return c;
}

static uint32_t recommended_node_count(void)
{
    struct capacity c = machine_capacity();
    return overridden_node_count() ? overridden_node_count() : capacity_max_nodes(&c);
}

static uint32_t nodes_within(struct footprint f, uint64_t limit, uint64_t reserved)
{
    uint32_t nodes =
        capacity_nodes_in_memory(f, limit > 2 * reserved ? limit - reserved : limit / 2);
    return nodes > ALWAYS_FITS ? nodes : ALWAYS_FITS;
}

bool cluster_fits_memory(const struct cluster_instance *in, uint64_t nodes, bool local_processes,
                         char *why, size_t why_size)
{
    if (local_processes && nodes > NODES_A_MACHINE)
        return agent_allows_node_count(NODES_A_MACHINE + 1, why, why_size);
    if (nodes <= ALWAYS_FITS || nodes <= overridden_node_count())
        return true;
    const struct subject *subject = subject_find(in->protocol);
    struct footprint observer = {OBSERVER_NODE_BYTES, OBSERVER_PAIR_BYTES};
    if (subject && subject->pair_bytes)
        observer.pair_bytes = subject->pair_bytes;
    if (subject && instance_has_setting(in, subject->sparse_if))
        observer.pair_bytes /= 3;
    struct footprint all = observer;
    all.node_bytes += local_processes ? PROCESS_BYTES : 0;
    uint64_t limit = machine_capacity().limit_bytes;
    uint32_t most = nodes_within(all, limit, OBSERVER_BYTES);
    const char *kind = "memory";
    struct rlimit address_space;
    if (getrlimit(RLIMIT_AS, &address_space) == 0 &&
        nodes_within(observer, address_space.rlim_cur, OBSERVER_ADDRESS_BYTES) < most) {
        limit = address_space.rlim_cur;
        most = nodes_within(observer, limit, OBSERVER_ADDRESS_BYTES);
        kind = "address space (ulimit -v)";
    }
    if (nodes > most)
        snprintf(
            why, why_size,
            "%llu nodes of %s do not fit in the %.1f GB of %s that Orrery can use here; use at "
            "most %u nodes",
            (unsigned long long)nodes, in->protocol, (double)limit / 1e9, kind, most);
    return nodes <= most;
}

bool agent_allows_node_count(uint32_t nodes, char *why, size_t why_size)
{
    if (nodes >= 1 && nodes <= NODES_A_MACHINE)
        return true;
    snprintf(why, why_size, "a cluster on one machine can have 1 to %d nodes: use --sim for more",
             NODES_A_MACHINE);
    return false;
}

bool cluster_fits_machine(uint32_t nodes, char *why, size_t why_size)
{
    uint32_t recommended = recommended_node_count();
    if (!agent_allows_node_count(nodes, why, why_size))
        return false;
    if (nodes > recommended)
        snprintf(why, why_size,
                 "%u real nodes may overload this machine, which can handle about %u if every node "
                 "talks to every other. Start fewer, or simulate them (--sim)",
                 nodes, recommended);
    return nodes <= recommended;
}
