#include "core/registry.h"

#include <string.h>

extern const struct core_ops *const protocols_all[]; /* By CMake, from node/protocols. */

const struct core_ops *registry_find(const char *name)
{
    for (uint32_t i = 0; protocols_all[i]; i++)
        if (strcmp(protocols_all[i]->name, name) == 0)
            return protocols_all[i];
    return NULL;
}

const struct core_ops *registry_at(uint32_t i)
{
    for (uint32_t n = 0; protocols_all[n]; n++)
        if (!protocols_all[n]->routed && i-- == 0)
            return protocols_all[n];
    return NULL;
}
