/* Finds the nodes that a role stands for, as in `orrery kill leader`. */
#ifndef ORRERY_SESSION_BY_ROLE_H
#define ORRERY_SESSION_BY_ROLE_H

#include "cluster/units.h"
#include "session.pb-c.h"

/* Lists the nodes with a role. A plural ("followers") selects all of them. A singular selects the
 * lowest-numbered one, preferring running nodes. The lab's name for a node also works. Free the
 * list with node_list_free(). Returns false and sets `why` if no node has the role, or if several
 * nodes claim to be the leader. */
bool nodes_by_role(const Orrery__Status *status, const char *role, struct node_list *into,
                   char *why, size_t why_size);

#endif
