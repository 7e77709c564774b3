/* The groups of a simulated cluster: what their nodes run, and who is a member with whom. */
#include "sim/world/inner.h"

#include "base/check.h"
#include "base/exhausted.h"
#include "base/must.h"
#include "cluster/aliases.h"
#include "sim/world/modules.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct former {
    node_id *members;
    struct former *next;
};

/* KEY=VALUE become pairs. */
static bool pairs_of(const struct cluster_instance *from, struct host_instance *into, char *why,
                     size_t why_size)
{
    Orrery__KeyValue **pairs = must_alloc(from->n_settings, sizeof *pairs);
    into->settings = (const Orrery__KeyValue *const *)pairs;
    for (size_t k = 0; k < from->n_settings; k++) {
        Orrery__KeyValue *pair = must_alloc(1, sizeof *pair);
        orrery__key_value__init(pair);
        pair->key = must_copy(from->settings[k]); /* Its text holds both. */
        pairs[into->n_settings++] = pair;
        char *equals = strchr(pair->key, '=');
        if (!equals) {
            snprintf(why, why_size, "invalid setting '%s': expected KEY=VALUE", from->settings[k]);
            return false;
        }
        if (!setting_exists(from->protocol, into->ops->settings, from->settings[k], why, why_size))
            return false;
        *equals = 0;
        pair->value = equals + 1;
    }
    return true;
}

static bool role_init(struct role *r, const struct cluster_group *g, char *why, size_t why_size)
{
    CHECK(g->n_instances > 0 && g->n_instances <= INSTANCES_MAX);
    for (size_t i = 0; i < g->n_instances; i++) {
        const struct cluster_instance *from = &g->instances[i];
        struct host_instance *into = &r->instances[r->n_instances++];
        into->number = (uint32_t)i + 1;
        into->ops = sim_find(from->protocol);
        into->flaws = from->flaws;
        into->n_flaws = from->n_flaws;
        if (!into->ops) {
            sim_unknown(from->protocol, why, why_size);
            return false;
        }
        if (!pairs_of(from, into, why, why_size))
            return false;
        /* The first has the client port; who comes there knows how to ask a store. */
        if (into->ops->clients && !r->port) {
            r->port = into->number;
            r->serves = into->ops->store ? into->number : 0;
        }
    }
    return true;
}

/* Of which protocol's nodes there may be the fewest, with these settings. */
static void bound_nodes(struct world *w, const struct host *h)
{
    for (uint32_t i = 1; i <= host_instances(h); i++) {
        const struct core_ops *ops = host_ops(h, i);
        uint32_t most =
            ops->nodes_max ? ops->nodes_max(host_settings_of(h, i)) : (uint32_t)NODES_MAX_USUAL;
        w->nodes_max = most < w->nodes_max ? most : w->nodes_max;
    }
}

/* Settings and flaws that no host takes are refused at once, not at the first spawn. */
static bool try_host(struct world *w, const struct role *r, char *why, size_t why_size)
{
    node_id self = 1;
    struct host_config config = {
        .self = 1,
        .name = "n1",
        .boot = 1,
        .members = &self,
        .n_members = 1,
        .instances = r->instances,
        .n_instances = r->n_instances,
        .level = w->options.level,
        .omits_schemas = true,
        .room = sim_room(),
    };
    const struct host_io io = program_io(w);
    struct host *h = host_new(&config, &io, NULL, why, why_size);
    if (!h)
        return false;
    bound_nodes(w, h);
    host_free(h);
    return true;
}

bool roles_init(struct world *w, char *why, size_t why_size)
{
    groups_copy(&w->groups, w->options.groups, w->options.n_groups);
    w->options.groups = NULL;
    w->roles = must_alloc(w->groups.n, sizeof *w->roles);
    for (size_t i = 0; i < w->groups.n; i++)
        if (!role_init(&w->roles[i], &w->groups.all[i], why, why_size) ||
            !try_host(w, &w->roles[i], why, why_size))
            return false;
    return true;
}

void roles_free(struct world *w)
{
    for (size_t i = 0; w->roles && i < w->groups.n; i++) {
        struct role *r = &w->roles[i];
        for (uint32_t k = 0; k < r->n_instances; k++) {
            for (size_t s = 0; s < r->instances[k].n_settings; s++) {
                free(r->instances[k].settings[s]->key);
                free((void *)(uintptr_t)r->instances[k].settings[s]);
            }
            free((void *)(uintptr_t)r->instances[k].settings);
        }
        free(r->members);
        for (struct former *f; (f = r->former);) {
            r->former = f->next;
            free(f->members);
            free(f);
        }
    }
    free(w->roles);
    groups_free(&w->groups);
}

/* Hosts borrow the list, so it can never move. Its unused part is left untouched. */
static node_id *new_member_list(void)
{
    return memory_required(malloc(WORLD_NODES_MAX * sizeof(node_id)));
}

void roles_join(struct sim_node *n, size_t group)
{
    struct world *w = n->world;
    n->group = group;
    n->role = &w->roles[group];
    n->place = n->role->nodes++;
    for (size_t i = 0; i < w->groups.n; i++) {
        struct role *r = &w->roles[i];
        if (!groups_together(&w->groups, i, group))
            continue;
        if (!r->members)
            r->members = new_member_list();
        r->members[r->n_members++] = n->id;
    }
}

void roles_leave(struct sim_node *n)
{
    struct world *w = n->world;
    for (size_t i = 0; i < w->groups.n; i++) {
        struct role *r = &w->roles[i];
        if (world_edition(w) >= 5 && !groups_omits_removed(&w->groups, i))
            continue;
        uint32_t kept = 0;
        struct former *f = must_alloc(1, sizeof *f);
        *f = (struct former){r->members, r->former};
        r->former = f;
        r->members = new_member_list();
        for (uint32_t k = 0; k < r->n_members; k++)
            if (f->members[k] != n->id)
                r->members[kept++] = f->members[k];
        r->n_members = kept;
    }
}
