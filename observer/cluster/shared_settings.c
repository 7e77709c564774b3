#include "cluster/shared_settings.h"

#include "base/must.h"

#include <stdlib.h>

struct coverage {
    uint32_t members, named;
};

static void append(struct shared_settings *s, size_t group, const Orrery__Set *set)
{
    s->all = must_grow(s->all, s->n, s->n + set->n_settings + 1, sizeof *s->all);
    for (size_t i = 0; i < set->n_settings; i++)
        s->all[s->n++] = (struct shared_setting){group, set->instance ? set->instance : 1,
                                                 must_copy(set->settings[i])};
}

void shared_settings_note(struct shared_settings *s, const Orrery__Set *set, uint32_t nodes,
                          group_of_node *group_of, const void *cluster)
{
    bool *named = must_alloc(nodes + 1, sizeof *named), names_all = true;
    struct coverage *groups = NULL;
    size_t n_groups = 0, group;
    for (size_t i = 0; i < set->n_nodes; i++)
        named[set->nodes[i] <= nodes ? set->nodes[i] : 0] = true;
    for (uint32_t node = 1; node <= nodes; node++) {
        if (!group_of(cluster, node, &group))
            continue;
        if (group >= n_groups) {
            groups = must_grow(groups, n_groups, group + 1, sizeof *groups);
            n_groups = group + 1;
        }
        groups[group].members++;
        groups[group].named += named[node];
        names_all &= named[node];
    }
    /* A command for a group's only node may be about that node alone, such as its client ID. */
    for (group = 0; group < n_groups; group++)
        if (groups[group].named == groups[group].members &&
            groups[group].members >= (names_all ? 1U : 2U))
            append(s, group, set);
    free(groups);
    free(named);
}

void shared_settings_free(struct shared_settings *s)
{
    for (size_t i = 0; i < s->n; i++)
        free(s->all[i].text);
    free(s->all);
}
