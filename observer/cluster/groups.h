/* The groups of a cluster, as every place where it can live keeps them: which group a node is of,
 * and which groups are members of one another. */
#ifndef ORRERY_CLUSTER_GROUPS_H
#define ORRERY_CLUSTER_GROUPS_H

#include "cluster/cluster.h"

struct groups { /* Owns all that it points to. */
    struct cluster_group *all;
    size_t n;
};

/* What a sandbox or a trial of a protocol is: its nodes, and with them those that ask them, where
 * its subject names some. Points to what `its` does, and into itself. */
enum { CLIENT_KINDS_MAX = 3 };
struct with_clients {
    struct cluster_instance clients[CLIENT_KINDS_MAX];
    struct cluster_group groups[1 + CLIENT_KINDS_MAX];
    size_t n;
    const struct cluster_load *load; /* Of a simulated sandbox; NULL: the usual one. */
};
void groups_with_clients(struct with_clients *c, const struct cluster_group *its);

void groups_copy(struct groups *g, const struct cluster_group *all, size_t n);
void groups_free(struct groups *g);

/* Returns whether the instance was given "KEY=VALUE", under any name of the key. NULL never is. */
bool instance_has_setting(const struct cluster_instance *in, const char *setting);

uint32_t groups_nodes(const struct cluster_group *all, size_t n); /* Of all of them. */
/* Group of a node that is there from the beginning: they are numbered in the order of the groups.
 */
size_t groups_of(const struct groups *g, uint32_t node);
/* Whether nodes of these two are members of one another. */
bool groups_together(const struct groups *g, size_t a, size_t b);
/* Whether instance `number` of the one is the other's, too: then their nodes are its members. */
bool groups_share(const struct groups *g, size_t a, size_t b, uint32_t number);
/* Returns whether the nodes of a group start without the removed nodes in their member list. */
bool groups_omits_removed(const struct groups *g, size_t group);
/* That of this name; NULL: the first. g->n: there is none. */
size_t groups_find(const struct groups *g, const char *name);

#endif
