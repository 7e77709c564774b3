/* Remembers the settings that were changed on all nodes of a group, so that a node that is added to
 * the group starts with them too. Real and simulated clusters follow the same rule. */
#ifndef ORRERY_CLUSTER_SHARED_SETTINGS_H
#define ORRERY_CLUSTER_SHARED_SETTINGS_H

#include "command.pb-c.h"

#include <stdbool.h>

struct shared_setting {
    size_t group;
    uint32_t instance;
    char *text; /* "KEY=VALUE" */
};

struct shared_settings { /* Oldest first. */
    struct shared_setting *all;
    size_t n;
};

/* Returns false if the node has been removed, and otherwise sets its group. */
typedef bool group_of_node(const void *cluster, uint32_t node, size_t *group);

/* Call this for every `set` command that a cluster of `nodes` nodes has accepted. */
void shared_settings_note(struct shared_settings *s, const Orrery__Set *set, uint32_t nodes,
                          group_of_node *group_of, const void *cluster);
void shared_settings_free(struct shared_settings *s);

#endif
