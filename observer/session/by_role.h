/* Finds the nodes that a role stands for, as in `orrery kill leader`. */
#ifndef ORRERY_SESSION_BY_ROLE_H
#define ORRERY_SESSION_BY_ROLE_H

#include "cluster/units.h"
#include "session.pb-c.h"

/* A plural ("followers") stands for every node with that role. A singular stands for the one with
 * the lowest number, preferring running nodes. Free the list with node_list_free(). Returns false
 * and an error message if no node has the role, or if several nodes claim to be the leader. */
bool nodes_by_role(const Orrery__Status *status, const char *role, struct node_list *into,
                   char *why, size_t why_size);

#endif
