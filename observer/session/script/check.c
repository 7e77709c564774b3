/* Checks a script against a simulated cluster that has only just started. That cluster knows the
 * protocol's settings, commands and message types, and nobody sees it. */
#include "session/script/plan.h"

#include "base/errors.h"
#include "base/must.h"
#include "cluster/command.h"
#include "registry/subject.h"
#include "session/session_internal.h"
#include "sim/world/settings.h"
#include "timeline/state_meaning.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { START_MS_MAX = 1000 };

/* Stands for the script's cluster, with every node running. */
struct outline {
    struct cluster face;
    uint32_t nodes;
    struct session *session; /* NULL for a user's program. */
    bool named_role;         /* The current command names a node by its role. */
};

static uint32_t count_nodes(const struct cluster *c)
{
    return ((const struct outline *)c)->nodes;
}

static bool describe_node(const struct cluster *c, uint32_t node, struct cluster_node *into)
{
    *into = (struct cluster_node){.node = node, .state = NODE_RUNNING};
    return node >= 1 && node <= count_nodes(c);
}

static const char *name_group(const struct cluster *c, size_t i)
{
    const struct session *s = ((const struct outline *)c)->session;
    return s ? s->cluster->ops->group(s->cluster, i) : i == 0 ? "" : NULL;
}

static const struct cluster_ops outline_ops = {
    .nodes = count_nodes, .node = describe_node, .group = name_group};

static bool names_role(const char *word, const char *role)
{
    if (!role || strncmp(word, role, strlen(role)) != 0)
        return false;
    const char *ending = word + strlen(role);
    return !*ending || strcmp(ending, "s") == 0 || strcmp(ending, "es") == 0;
}

static bool can_have_role(const Orrery__Instance *in, const char *word)
{
    const struct subject *s = subject_find(in->protocol);
    if (s && (s->role_field || names_role(word, s->role) || names_role(word, s->added_role) ||
              names_role(word, s->leader_role) || names_role(word, "non-member")))
        return true;
    for (size_t m = 0; m < in->n_machines; m++)
        for (size_t i = 0; i < in->machines[m]->n_states; i++)
            if (names_role(word, in->machines[m]->states[i]) ||
                (names_role(word, "leader") &&
                 state_meaning(in->machines[m], (uint32_t)i) == ORRERY__MEANS__MEANS_IN_CHARGE))
                return true;
    return false;
}

static bool is_possible_role(const struct outline *o, const char *word)
{
    if (!o->session || strcmp(word, "all") == 0 || strcmp(word, "random") == 0)
        return !strchr(word, ' ');
    for (uint32_t node = 1; node <= o->nodes && !strchr(word, ' '); node++) {
        const Orrery__Start *start = timeline_start(o->session->timeline, node);
        for (size_t i = 0; start && i < start->n_instances; i++)
            if (can_have_role(start->instances[i], word))
                return true;
    }
    return false;
}

/* Only the run can tell which node has a role, so n1 takes its place. */
static bool find_role(void *ctx, const char *role, struct node_list *into, char *why,
                      size_t why_size)
{
    struct outline *o = ctx;
    if (!is_possible_role(o, role)) {
        (void)snprintf(why, why_size,
                       "no node of this cluster can have the role '%.40s'; use a name such as n1",
                       role);
        return false;
    }
    o->named_role = true;
    into->n = strcmp(role, "all") == 0 ? o->nodes : 1;
    into->nodes = must_alloc(into->n, sizeof *into->nodes);
    for (uint32_t i = 0; i < into->n; i++)
        into->nodes[i] = i + 1;
    return true;
}

static bool suits_cluster(struct outline *o, Orrery__Command *c, char *why, size_t why_size)
{
    struct session *s = o->session;
    if (s && s->options.world) /* A trial of `orrery sim` also gives commands that do not apply. */
        return true;
    cluster_expand(&o->face, c);
    const int error = cluster_check(&o->face, c, why, why_size);
    if (error == ERROR_NOT_FOUND || (error < 0 && !o->named_role))
        return false;
    const bool has_grown = s && o->nodes > s->cluster->ops->nodes(s->cluster);
    if (c->verb_case == ORRERY__COMMAND__VERB_ADD && o->nodes < NODE_NUMBER_MAX)
        o->nodes += c->add->has_count ? c->add->count : 1;
    /* A role or an added node may belong to a group whose protocol is not that of n1. */
    if (!s || (o->named_role && s->options.n_groups > 1) ||
        (has_grown && c->verb_case == ORRERY__COMMAND__VERB_BREAK))
        return true;
    return act_suits_protocol(s, c, why, why_size);
}

static bool check_command(struct outline *o, const char *line, char *why, size_t why_size)
{
    const struct role_finder roles = {find_role, o};
    const char *words[RUN_SCRIPT_WORDS_MAX];
    struct buf memory = {0};
    uint64_t duration_ns;
    o->named_role = false;
    const int n = words_split(line, &memory, words, RUN_SCRIPT_WORDS_MAX);
    (void)snprintf(why, why_size, "the command has an unclosed quote or too many arguments");
    Orrery__Command *c =
        n < 0 ? NULL : command_parse_timed(words, (size_t)n, &roles, &duration_ns, why, why_size);
    const bool ok = c && suits_cluster(o, c, why, why_size);
    orrery__command__free_unpacked(c, NULL);
    buf_free(&memory);
    return ok;
}

static bool check_steps(const struct run_script *script, struct session *session, uint32_t nodes,
                        char *why, size_t why_size)
{
    struct outline o = {.face.ops = &outline_ops, .nodes = nodes, .session = session};
    for (size_t i = 0; i < script->n_steps; i++)
        if (!check_command(&o, script->steps[i].command, why, why_size))
            return run_script_blame(script, script->steps[i].line, why, why_size);
    return true;
}

bool run_script_check_for_program(const struct run_script *script, uint32_t nodes, char *why,
                                  size_t why_size)
{
    enum { CLIENTS_AND_SERVICES = 2 };
    return check_steps(script, NULL, nodes + CLIENTS_AND_SERVICES, why, why_size);
}

static void ignore_start(void *ctx, bool up, const char *sentence)
{
    (void)ctx, (void)up, (void)sentence;
}

/* Returns NULL if the header describes no valid cluster. The caller frees the plan. */
static struct session *start_cluster(const struct run_script *script, struct run_script_plan *plan,
                                     char *why, size_t why_size)
{
    struct session_options o = {.simulated = true, .ready = ignore_start};
    if (!run_script_plan(plan, script, &o, why, why_size))
        return NULL;
    if (run_script_is_program(o.groups)) {
        (void)snprintf(why, why_size,
                       "%s is for your own program, which a script cannot name; put its command "
                       "after '--' in a sandbox",
                       script->path);
        return NULL;
    }
    o.seed = 1;
    if (!cluster_fits_memory(o.groups->instances, groups_nodes(o.groups, o.n_groups), false, why,
                             why_size) ||
        !settings_exist(o.groups, o.n_groups, why, why_size) ||
        !settings_suit_groups(o.groups, o.n_groups, why, why_size))
        return NULL;
    return session_detached(&o, why, why_size);
}

/* Returns the line of the first setting or bug with which the cluster fails for this reason. */
static uint32_t find_refused_line(const struct run_script *script, const char *reason, size_t size)
{
    struct run_script fewer = *script;
    char *why = must_alloc(size, 1);
    for (fewer.n_items = 0; fewer.n_items < script->n_items; fewer.n_items++) {
        struct run_script_plan plan;
        struct session *s = start_cluster(&fewer, &plan, why, size);
        const bool fails_alike = !s && strcmp(why, reason) == 0;
        if (s)
            session_discard(s);
        run_script_plan_free(&plan);
        if (fails_alike)
            break;
    }
    free(why);
    return fewer.n_items ? script->items[fewer.n_items - 1].line : 0;
}

bool run_script_check(const struct run_script *script, char *why, size_t why_size)
{
    struct run_script_plan plan;
    struct session *s = start_cluster(script, &plan, why, why_size);
    for (int ms = 0; s && !s->told_ready && ms < START_MS_MAX; ms++)
        session_advance(s, UINT64_MAX);
    const bool ok =
        s ? check_steps(script, s, s->cluster->ops->nodes(s->cluster), why, why_size)
          : run_script_blame(script, find_refused_line(script, why, why_size), why, why_size);
    if (s)
        session_discard(s);
    run_script_plan_free(&plan);
    return ok;
}
