#include "agent/agent.h"

#include "agent/capacity.h"

#include <stdio.h>
#include <stdlib.h>

static uint32_t bears(void)
{
    const char *told = getenv("ORRERY_MAX_NODES");
    if (!told)
        told = getenv("ORRERY_BEARS");
    if (told && atoi(told) > 0)
        return (uint32_t)atoi(told);
    uint64_t limit = uv_get_constrained_memory(); /* 0 if unknown. */
    struct capacity c = {uv_available_parallelism(), uv_get_free_memory(),
                         limit ? limit : UINT64_MAX};
    capacity_limit(&c, "/sys/fs/cgroup");
    return capacity_nodes(&c);
}

bool agent_takes(uint32_t nodes, char *why, size_t why_size)
{
    if (nodes >= 1 && nodes <= NODES_A_MACHINE)
        return true;
    snprintf(why, why_size, "a cluster on one machine can have 1 to %d nodes: use --sim for more",
             NODES_A_MACHINE);
    return false;
}

bool cluster_agent_bears(uint32_t nodes, char *why, size_t why_size)
{
    uint32_t borne = bears();
    if (!agent_takes(nodes, why, why_size))
        return false;
    if (nodes > borne)
        snprintf(why, why_size,
                 "%u real nodes may overload this machine, which can handle about %u if every node "
                 "talks to every other. Start fewer, or simulate them (--sim)",
                 nodes, borne);
    return nodes <= borne;
}
