#include "cluster/lab_roles.h"

#include <string.h>

uint32_t lab_group_size(const Orrery__LabGroup *g)
{
    return g->count ? g->count : 1;
}

static const Orrery__Role *find_role(const Orrery__Lab *lab, uint32_t node)
{
    for (size_t i = 0; i < lab->n_groups && node > 0; i++) {
        const Orrery__LabGroup *g = lab->groups[i];
        if (node <= lab_group_size(g))
            return node <= g->n_roles ? g->roles[node - 1] : NULL;
        node -= lab_group_size(g);
    }
    return NULL;
}

const char *lab_role(const Orrery__Lab *lab, uint32_t node)
{
    const Orrery__Role *role = find_role(lab, node);
    return role ? role->name : NULL;
}

const char *lab_role_label(const Orrery__Lab *lab, uint32_t node)
{
    const Orrery__Role *role = find_role(lab, node);
    if (!role)
        return NULL;
    const char *space = strrchr(role->name, ' ');
    return *role->label ? role->label : space ? space + 1 : role->name;
}
