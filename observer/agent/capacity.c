#include "agent/capacity.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

/* Limits for estimating how many nodes a machine can run. All-to-all traffic grows with the square
 * of the node count, and one processor can handle about 50 nodes that each send ten heartbeats a
 * second. */
enum { SQUARE_A_PROCESSOR = 50 * 50, NODE_BYTES = 10 << 20, A_FEW = 10 };

/* Reads a number from the file's first line: the first number if `place` is 0, or else the second.
 * Returns 0 or less if the value is missing, "max" or -1. */
static double read_number_from_file(const char *folder, const char *name, int place)
{
    char path[PATH_MAX], line[64] = "";
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen(path, "re");
    if (!file)
        return 0;
    if (!fgets(line, sizeof line, file))
        line[0] = 0;
    (void)fclose(file);
    char *rest;
    double first = strtod(line, &rest);
    return place == 0 ? first : strtod(rest, NULL);
}

static void limit_processors(struct capacity *c, double quota, double period)
{
    if (quota > 0 && period > 0 && quota / period < c->processors)
        c->processors = quota / period;
}

static void limit_memory(struct capacity *c, double bytes)
{
    if (bytes > 0 && bytes < (double)c->limit_bytes)
        c->limit_bytes = (uint64_t)bytes;
}

void capacity_apply_cgroup_limits(struct capacity *c, const char *folder)
{
    limit_processors(c, read_number_from_file(folder, "cpu.max", 0),
                     read_number_from_file(folder, "cpu.max", 1));
    limit_processors(c, read_number_from_file(folder, "cpu/cpu.cfs_quota_us", 0),
                     read_number_from_file(folder, "cpu/cpu.cfs_period_us", 0));
    limit_memory(c, read_number_from_file(folder, "memory.max", 0));
    limit_memory(c, read_number_from_file(folder, "memory/memory.limit_in_bytes", 0));
}

uint32_t capacity_max_nodes(const struct capacity *c)
{
    uint64_t nodes = 1, fit = c->free_bytes / NODE_BYTES;
    while ((double)((nodes + 1) * (nodes + 1)) <= c->processors * SQUARE_A_PROCESSOR)
        nodes++;
    /* Allow a few nodes even if free memory is low, because the kernel can reclaim memory. The
     * container's memory limit still applies. */
    fit = fit < A_FEW ? A_FEW : fit;
    fit = c->limit_bytes / NODE_BYTES < fit ? c->limit_bytes / NODE_BYTES : fit;
    nodes = fit < nodes ? fit : nodes;
    return nodes > 0 ? (uint32_t)nodes : 1;
}

uint32_t capacity_nodes_in_memory(struct footprint f, uint64_t bytes)
{
    uint64_t n = 1;
    while (n <= UINT16_MAX && n * (f.node_bytes + n * f.pair_bytes) <= bytes)
        n++;
    return (uint32_t)(n - 1);
}
