#include "lab/file/groups.h"

#include "base/check.h"
#include "cluster/aliases.h"
#include "cluster/mix.h"
#include "lab/catalog/lint.h"
#include "lab/file/sandbox_plan.h"
#include "lab/file/vocabulary.h"
#include "registry/preset.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

uint32_t lab_nodes(const Orrery__Lab *lab)
{
    uint64_t n = 0;
    for (size_t i = 0; i < lab->n_groups; i++)
        n += lab_group_size(lab->groups[i]);
    return n < UINT32_MAX ? (uint32_t)n : UINT32_MAX;
}

/* The last one, so that the others keep their numbers; n_groups: none. */
static size_t growing(const Orrery__Lab *lab)
{
    size_t n = lab->n_groups;
    return n == 1 || lab->groups[n - 1]->grows ? n - 1 : n;
}

/* Steps, actions and roles refer to particular nodes. A lab that has none of them may shrink. */
static uint32_t fewest_nodes(const Orrery__Lab *lab)
{
    const Orrery__Sandbox *sandbox = sandbox_of_lab(lab);
    bool may_shrink = sandbox && sandbox->n_actions == 0 && sandbox->n_prepare == 0 &&
                      lab->n_groups == 1 && lab->groups[0]->n_roles == 0;
    return may_shrink && lab_nodes(lab) > 2 ? 2 : lab_nodes(lab);
}

static bool protocol_allows(const Orrery__Lab *lab, uint32_t nodes, char *why, size_t why_size)
{
    const char *protocol = lab->groups[growing(lab)]->protocol;
    for (size_t i = 0; i < lab->n_groups; i++)
        if (strcmp(lab->groups[i]->protocol, protocol) != 0)
            nodes -= lab_group_size(lab->groups[i]);
    return preset_allows_nodes(protocol, nodes, why, why_size);
}

bool lab_nodes_allowed(const Orrery__Lab *lab, uint32_t nodes, char *why, size_t why_size)
{
    uint32_t least = fewest_nodes(lab);
    if (!nodes || nodes == lab_nodes(lab))
        return true;
    if (growing(lab) == lab->n_groups)
        snprintf(
            why, why_size,
            "the number of nodes cannot be changed: each of the %u nodes of %s has a fixed role",
            least, lab->name);
    else if (nodes < least || nodes > LAB_NODES_MAX)
        snprintf(why, why_size, "%s needs at least %u nodes and supports at most %d", lab->name,
                 least, LAB_NODES_MAX);
    else
        return protocol_allows(lab, nodes, why, why_size);
    return false;
}

struct cluster_group lab_group(const Orrery__Lab *lab, size_t i, struct cluster_instance *instance)
{
    const Orrery__LabGroup *g = lab->groups[i];
    *instance = (struct cluster_instance){g->protocol, (const char *const *)g->settings,
                                          g->n_settings, (const char *const *)g->flaws, g->n_flaws};
    return (struct cluster_group){.name = lab->n_groups > 1 ? g->name : NULL,
                                  .nodes = lab_group_size(g),
                                  .instances = instance,
                                  .n_instances = 1};
}

static uint32_t peers_of(const Orrery__Lab *lab, const Orrery__LabGroup *g)
{
    uint32_t peers = 0;
    for (size_t i = 0; i < lab->n_groups; i++)
        for (size_t k = 0; k < g->n_peers; k++)
            if (strcmp(lab->groups[i]->name, g->peers[k]) == 0)
                peers |= UINT32_C(1) << i;
    return peers;
}

static void *copy_list(const char *const *from, size_t n, size_t more)
{
    const char **copy = calloc(n + more + 1, sizeof *copy);
    CHECK(copy);
    if (n)
        memcpy(copy, from, n * sizeof *copy);
    return copy;
}

static void take(const char *const *list, size_t *n, const char *text)
{
    ((const char **)(uintptr_t)list)[(*n)++] = text;
}

/* What the protocol of a group says of itself, or its refusal. */
static bool learn(struct vocabulary *v, const struct cluster_group *g, char *why, size_t why_size)
{
    *v = (struct vocabulary){0};
    if (vocabulary_learn(v, g, why, why_size))
        return true;
    vocabulary_free(v);
    return false;
}

static bool fits(const struct cluster_group *g, char *why, size_t why_size)
{
    struct vocabulary v;
    bool ok = learn(&v, g, why, why_size);
    vocabulary_free(&v);
    return ok;
}

/* Whether a group takes this flaw alone, beside what the lab gave it. */
static bool knows_flaw(const Orrery__Lab *lab, size_t i, const char *flaw, char *why,
                       size_t why_size)
{
    struct cluster_instance instance;
    struct cluster_group group = lab_group(lab, i, &instance);
    instance.flaws = &flaw;
    instance.n_flaws = 1;
    return fits(&group, why, why_size);
}

static bool knows_setting(const Orrery__Lab *lab, size_t i, const char *setting, char *why,
                          size_t why_size)
{
    struct cluster_instance instance;
    struct cluster_group group = lab_group(lab, i, &instance);
    struct vocabulary v;
    char *original = setting_original(instance.protocol, setting);
    bool known = learn(&v, &group, why, why_size) &&
                 vocabulary_has_setting(&v, 0, original, strcspn(original, "="));
    free(original);
    vocabulary_free(&v);
    if (known)
        return true;
    instance.settings = &setting; /* Its refusal says what there is. */
    instance.n_settings = 1;
    (void)fits(&group, why, why_size);
    return false;
}

static bool add_settings(struct lab_groups *g, const Orrery__Lab *lab, const struct lab_wish *wish,
                         char *why, size_t why_size)
{
    for (size_t k = 0; k < wish->n_settings; k++) {
        bool known = false;
        for (size_t i = g->n; i-- > 0;)
            if (knows_setting(lab, i, wish->settings[k], why, why_size)) {
                take(g->instances[i].settings, &g->instances[i].n_settings, wish->settings[k]);
                known = true;
            }
        if (!known)
            return false;
    }
    return true;
}

static void note_flaw(struct lab_groups *g, const char *flaw)
{
    for (size_t i = 0; i < g->n_flaws; i++)
        if (strcmp(g->flaws[i], flaw) == 0)
            return;
    g->flaws[g->n_flaws++] = flaw;
}

static bool add_flaws(struct lab_groups *g, const Orrery__Lab *lab, const struct lab_wish *wish,
                      char *why, size_t why_size)
{
    for (size_t k = 0; k < wish->n_flaws; k++) {
        bool known = false;
        for (size_t i = g->n; i-- > 0;)
            if (knows_flaw(lab, i, wish->flaws[k], why, why_size)) {
                take(g->instances[i].flaws, &g->instances[i].n_flaws, wish->flaws[k]);
                known = true;
            }
        if (!known)
            return false;
        note_flaw(g, wish->flaws[k]);
    }
    return true;
}

static void copy_groups(struct lab_groups *g, const Orrery__Lab *lab, const struct lab_wish *wish)
{
    size_t flaws = wish->n_flaws;
    for (size_t i = 0; i < lab->n_groups; i++) {
        const Orrery__LabGroup *from = lab->groups[i];
        struct cluster_instance *in = &g->instances[i];
        g->all[i] = lab_group(lab, i, in);
        g->all[i].peers = peers_of(lab, from);
        in->settings = copy_list(in->settings, in->n_settings, wish->n_settings);
        in->flaws = copy_list(in->flaws, in->n_flaws, wish->n_flaws);
        flaws += from->n_flaws;
        g->n++;
    }
    g->flaws = copy_list(NULL, 0, flaws);
    for (size_t i = 0; i < lab->n_groups; i++)
        for (size_t k = 0; k < lab->groups[i]->n_flaws; k++)
            note_flaw(g, lab->groups[i]->flaws[k]);
}

static struct cluster_load simulated_load(const Orrery__LabLoad *wanted)
{
    if (!wanted)
        return (struct cluster_load){0};
    struct cluster_load load = {.clients = wanted->clients,
                                .rate = wanted->rate,
                                .keys = wanted->keys,
                                .value_bytes = wanted->value_bytes};
    for (size_t i = 0; i < wanted->n_mix; i++)
        load_mix_parse(load.mix, wanted->mix[i]);
    return load;
}

bool lab_groups_make(struct lab_groups *into, const Orrery__Lab *lab, const struct lab_wish *wish,
                     char *why, size_t why_size)
{
    *into = (struct lab_groups){0};
    CHECK(lab->n_groups >= 1 && lab->n_groups <= CLUSTER_GROUPS_MAX);
    if (!lab_nodes_allowed(lab, wish->nodes, why, why_size))
        return false;
    copy_groups(into, lab, wish);
    into->load = simulated_load(lab->load);
    if (wish->nodes && growing(lab) < lab->n_groups)
        into->all[growing(lab)].nodes += wish->nodes - lab_nodes(lab);
    bool ok =
        add_settings(into, lab, wish, why, why_size) && add_flaws(into, lab, wish, why, why_size);
    for (size_t i = 0; ok && i < into->n; i++)
        ok = fits(&into->all[i], why, why_size);
    if (!ok)
        lab_groups_free(into);
    return ok;
}

void lab_groups_free(struct lab_groups *g)
{
    for (size_t i = 0; i < g->n; i++) {
        free((void *)(uintptr_t)g->instances[i].settings);
        free((void *)(uintptr_t)g->instances[i].flaws);
    }
    free(g->flaws);
    *g = (struct lab_groups){0};
}
