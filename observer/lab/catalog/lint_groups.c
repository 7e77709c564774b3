#include "lab/catalog/lint_groups.h"

#include "lab/file/groups.h"

#include <stdio.h>
#include <string.h>

enum { NAME_MAX_LEN = 24 };

/* Names stand on lanes, in patterns and in lines: lower-case letters, digits and hyphens. */
static bool name_ok(const char *name)
{
    size_t n = strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-");
    return n > 0 && n <= NAME_MAX_LEN && !name[n] && *name != '-';
}

static const Orrery__LabGroup *find(const Orrery__Lab *lab, const char *name)
{
    for (size_t i = 0; i < lab->n_groups; i++)
        if (strcmp(lab->groups[i]->name, name) == 0)
            return lab->groups[i];
    return NULL;
}

static void lint_name(struct lab_file *f, const Orrery__LabGroup *g)
{
    const Orrery__Lab *lab = f->lab;
    if (!*g->name && lab->n_groups > 1)
        lab_fault(f, g, "name is missing: when a lab has several groups, each needs a name");
    else if (*g->name && !name_ok(g->name))
        lab_fault(
            f, g->name,
            "'%.40s' is not a valid group name: use 1 to %d lowercase letters, digits and hyphens",
            g->name, NAME_MAX_LEN);
    else if (*g->name && find(lab, g->name) != g)
        lab_fault(f, g->name, "an earlier group is already named '%s'", g->name);
}

static bool has_peer(const Orrery__LabGroup *g, const char *name)
{
    for (size_t i = 0; i < g->n_peers; i++)
        if (strcmp(g->peers[i], name) == 0)
            return true;
    return false;
}

/* Who is a member with whom is said on both sides, so that none hears of one that it cannot name.
 */
static void lint_peers(struct lab_file *f, const Orrery__LabGroup *g)
{
    if (g->n_peers && !has_peer(g, g->name))
        lab_fault(f, g->peers[0], "the group '%s' must list itself among its peers", g->name);
    for (size_t i = 0; i < g->n_peers; i++) {
        const Orrery__LabGroup *peer = find(f->lab, g->peers[i]);
        if (!peer)
            lab_fault(f, g->peers[i],
                      "there is no group '%.40s': peers must name groups of this lab", g->peers[i]);
        else if (!has_peer(peer, g->name))
            lab_fault(f, g->peers[i],
                      "'%s' does not list '%s' among its peers: each of the two groups must list "
                      "the other",
                      peer->name, g->name);
    }
}

static void lint_group(struct lab_file *f, const Orrery__LabGroup *g, bool last)
{
    if (!*g->protocol)
        lab_fault(f, g, "protocol is missing");
    for (size_t i = 0; i < g->n_settings; i++)
        if (!strchr(g->settings[i], '='))
            lab_fault(f, g->settings[i], "invalid setting '%.60s': expected KEY=VALUE",
                      g->settings[i]);
    if (g->grows && !last)
        lab_fault(
            f, &g->grows,
            "only the last group can grow, because the nodes of later groups would be renumbered");
    /* In a task, the count may depend on a dial or on the variant. */
    if (!f->lab->task && g->n_roles > (g->count ? g->count : 1))
        lab_fault(f, g->roles[0], "there are %zu roles, which is more than the group has nodes",
                  g->n_roles);
    for (size_t i = 0; i < g->n_roles; i++)
        if (!*g->roles[i]->name)
            lab_fault(f, g->roles[i], "name is missing");
    lint_name(f, g);
    lint_peers(f, g);
}

static void lint_counts(struct lab_file *f)
{
    uint64_t nodes = 0;
    for (size_t i = 0; i < f->lab->n_groups && nodes <= LAB_NODES_MAX; i++) {
        const Orrery__LabGroup *g = f->lab->groups[i];
        nodes += g->count ? g->count : 1;
        if (g->count > LAB_NODES_MAX)
            lab_fault(f, &g->count, "count is %u: the limit is %d nodes", g->count, LAB_NODES_MAX);
        else if (nodes > LAB_NODES_MAX)
            lab_fault(f, g->count ? (const void *)&g->count : g,
                      "this group brings the total to %llu nodes: the limit is %d",
                      (unsigned long long)nodes, LAB_NODES_MAX);
    }
}

void lint_groups(struct lab_file *f, struct vocabulary *words)
{
    const Orrery__Lab *lab = f->lab;
    char why[400];
    if (lab->n_groups < 1 || lab->n_groups > CLUSTER_GROUPS_MAX) {
        lab_fault(f, lab, "the lab has %zu groups of nodes: expected 1 to %d", lab->n_groups,
                  CLUSTER_GROUPS_MAX);
        return;
    }
    lint_counts(f);
    for (size_t i = 0; i < lab->n_groups; i++)
        lint_group(f, lab->groups[i], i + 1 == lab->n_groups);
    for (size_t i = 0; i < lab->n_groups && !f->n_faults; i++) {
        struct cluster_instance instance;
        struct cluster_group group = lab_group(lab, i, &instance);
        if (!vocabulary_learn(words, &group, why, sizeof why)) {
            lab_fault(f, lab->groups[i], "%s", why);
            return;
        }
    }
}
