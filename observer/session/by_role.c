#include "session/by_role.h"

#include "base/must.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

static bool has_role(const Orrery__NodeStatus *n, struct bytes role)
{
    bool has = bytes_equal(role, bytes_str("all")) || bytes_equal(role, bytes_str(n->label)) ||
               (n->leads && bytes_equal(role, bytes_str("leader")));
    for (size_t i = 0; i < n->n_roles; i++)
        has = has || bytes_equal(role, bytes_str(n->roles[i]));
    return has && strcmp(n->state, "removed") != 0;
}

/* Returns how many nodes to search for the role. In a test of the user's program, "all" excludes
 * the last two nodes, which run the clients and the services. */
static size_t count_searchable_nodes(const Orrery__Status *s, struct bytes role)
{
    bool tests_program = s->run && strncmp(s->run->protocol, "external+", 9) == 0 && s->n_nodes > 2;
    return tests_program && bytes_equal(role, bytes_str("all")) ? s->n_nodes - 2 : s->n_nodes;
}

static void collect_nodes_with_role(const Orrery__Status *s, struct bytes role,
                                    struct node_list *into)
{
    for (size_t i = 0; i < count_searchable_nodes(s, role); i++)
        if (has_role(s->nodes[i], role))
            into->nodes[into->n++] = s->nodes[i]->node;
}

static bool is_first_with_role(const Orrery__Status *s, size_t index, const char *role)
{
    for (size_t i = 0; i < index; i++)
        if (has_role(s->nodes[i], bytes_str(role)))
            return false;
    return true;
}

static void format_unknown_role(const Orrery__Status *s, const char *role, char *why,
                                size_t why_size)
{
    struct buf known = {0};
    for (size_t i = 0; i < s->n_nodes; i++)
        for (size_t k = 0; k < s->nodes[i]->n_roles; k++)
            if (is_first_with_role(s, i, s->nodes[i]->roles[k]))
                buf_printf(&known, "%s%s",
                           known.len ? ", " : " or a current role: ", s->nodes[i]->roles[k]);
    buf_append(&known, bytes_of("", 1));
    (void)snprintf(why, why_size, "no node has the role '%.40s' right now; use a name such as n1%s",
                   role, (const char *)known.base);
    buf_free(&known);
}

static bool pick_one_node(const Orrery__Status *s, const char *role, struct node_list *list,
                          char *why, size_t why_size)
{
    uint32_t running = 0;
    bool all_lead = true;
    for (size_t i = 0; i < s->n_nodes; i++) {
        const Orrery__NodeStatus *n = s->nodes[i];
        if (!has_role(n, bytes_str(role)))
            continue;
        all_lead = all_lead && n->leads;
        if (!running && strcmp(n->state, "running") == 0)
            running = n->node;
    }
    if (all_lead && list->n > 1) {
        (void)snprintf(why, why_size,
                       "both n%u and n%u claim to be the %.40s; name the one you mean",
                       list->nodes[0], list->nodes[1], role);
        return false;
    }
    list->nodes[0] = running ? running : list->nodes[0];
    list->n = 1;
    return true;
}

/* A node answers to its label, and to the last words of its name. */
static bool has_lab_name(const Orrery__NodeStatus *n, const char *name)
{
    for (const char *at = n->lab_name; *at; at += strspn(at, " ")) {
        if (strcasecmp(at, name) == 0)
            return true;
        at += strcspn(at, " ");
    }
    return strcasecmp(n->lab_label, name) == 0;
}

static bool find_by_lab_name(const Orrery__Status *s, const char *name, struct node_list *into,
                             char *why, size_t why_size)
{
    for (size_t i = 0; i < s->n_nodes; i++)
        if (has_lab_name(s->nodes[i], name))
            into->nodes[into->n++] = s->nodes[i]->node;
    if (into->n == 0)
        format_unknown_role(s, name, why, why_size);
    else if (into->n > 1)
        (void)snprintf(why, why_size, "both n%u and n%u are called '%.40s'; name the one you mean",
                       into->nodes[0], into->nodes[1], name);
    return into->n == 1;
}

bool nodes_by_role(const Orrery__Status *status, const char *role, struct node_list *into,
                   char *why, size_t why_size)
{
    size_t length = strlen(role);
    *into = (struct node_list){must_alloc(status->n_nodes, sizeof *into->nodes), 0};
    collect_nodes_with_role(status, bytes_str(role), into);
    bool singular = into->n > 0 && strcmp(role, "all") != 0;
    if (!into->n && length > 1 && role[length - 1] == 's')
        collect_nodes_with_role(status, bytes_of(role, length - 1), into);
    if (!into->n && length > 2 && strcmp(role + length - 2, "es") == 0)
        collect_nodes_with_role(status, bytes_of(role, length - 2), into);
    if (into->n ? !singular || pick_one_node(status, role, into, why, why_size)
                : find_by_lab_name(status, role, into, why, why_size))
        return true;
    node_list_free(into);
    return false;
}
