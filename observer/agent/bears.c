#include "agent/agent.h"

#include <stdio.h>
#include <stdlib.h>

/* What all tell all grows by the square of their number. At ten beats a second a processor carries
 * some 50, and the events of it. */
enum { SQUARE_A_PROCESSOR = 50 * 50, NODE_BYTES = 10 << 20, A_FEW = 10 };

static uint32_t bears(void)
{
    const char *told = getenv("ORRERY_BEARS");
    if (told && atoi(told) > 0)
        return (uint32_t)atoi(told);
    uint32_t nodes = 1, carried = uv_available_parallelism() * SQUARE_A_PROCESSOR;
    while ((nodes + 1) * (nodes + 1) <= carried)
        nodes++;
    uint64_t fit = uv_get_free_memory() / NODE_BYTES;
    fit = fit < A_FEW ? A_FEW : fit;
    return fit < nodes ? (uint32_t)fit : nodes;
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
