/* Every protocol that a node can run: each folder of node/protocols is one. */
#ifndef ORRERY_CORE_REGISTRY_H
#define ORRERY_CORE_REGISTRY_H

#include "core/core.h"

const struct core_ops *registry_find(const char *name); /* NULL when there is none. */
/* NULL past the last. The protocols that test a user's program (core_ops.routed) are left out. */
const struct core_ops *registry_at(uint32_t i);

#define REGISTRY_NEEDS_PROGRAM                                                                     \
    "this protocol tests your own program, which only the command line can name. Run: orrery try " \
    "WORKLOAD -- COMMAND"

#endif
