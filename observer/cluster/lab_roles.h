/* The names that a lab gives its nodes. Both captions and commands use them. */
#ifndef ORRERY_CLUSTER_LAB_ROLES_H
#define ORRERY_CLUSTER_LAB_ROLES_H

#include "lab.pb-c.h"

uint32_t lab_group_size(const Orrery__LabGroup *g);
/* What the walkthrough calls a node, such as "server A". NULL if the node has no role. */
const char *lab_role(const Orrery__Lab *lab, uint32_t node);
/* The short form of that name, such as "A". */
const char *lab_role_label(const Orrery__Lab *lab, uint32_t node);

#endif
