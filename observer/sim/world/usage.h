/* How much data a simulated cluster keeps in the observer's memory. */
#ifndef ORRERY_SIM_USAGE_H
#define ORRERY_SIM_USAGE_H

#include "cluster/cluster.h"

/* Returns the total size of what has been written to the files on the nodes' disks. */
uint64_t cluster_sim_stored_bytes(const struct cluster *c);

#endif
