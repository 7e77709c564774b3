/* Estimates how many real nodes this machine or container can run. */
#ifndef ORRERY_AGENT_CAPACITY_H
#define ORRERY_AGENT_CAPACITY_H

#include <stdint.h>

struct capacity {
    double processors;
    uint64_t free_bytes;
    uint64_t limit_bytes; /* The memory limit, or UINT64_MAX if there is none. */
};

/* Lowers `c` to the limits of the cgroup (v1 or v2) mounted at `folder`. We read these limits
 * ourselves, because libuv ignores the v2 memory limit before version 1.45, and CPU quotas before
 * 1.49. */
void capacity_apply_cgroup_limits(struct capacity *c, const char *folder);

/* Returns how many nodes fit within `c`. The result is at least 1. */
uint32_t capacity_max_nodes(const struct capacity *c);

/* A cluster of n nodes needs n * node_bytes + n * n * pair_bytes of memory. */
struct footprint {
    uint64_t node_bytes, pair_bytes;
};
/* Returns how many nodes fit in `bytes`. */
uint32_t capacity_nodes_in_memory(struct footprint f, uint64_t bytes);

#endif
