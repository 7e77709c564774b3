/* Describes the learner's faults, each with the command that repairs it. */
#include "lab/sandbox/sandbox_internal.h"

#include "base/must.h"
#include "cluster/command.h"
#include "incidents/phrase.h"
#include "lab/file/groups.h"

enum { LINKS_NAMED_MAX = 2, NODES_NAMED_MAX = 4 };

static struct phrase name_of(const struct lab_engine *e, uint32_t node)
{
    const char *role = node ? lab_role(e->lab, node) : "its clients";
    return role ? phrase_of("%s", role) : phrase_of("n%u", node);
}

static void add_fault(struct lab_engine *e, struct clause text, const char *repair)
{
    Orrery__SandboxState *state = e->sandbox->state;
    Orrery__OwnFault *fault = must_alloc(1, sizeof *fault);
    orrery__own_fault__init(fault);
    fault->text = must_copy(text.text);
    fault->repair = must_copy(repair);
    state->faults =
        must_grow(state->faults, state->n_faults, state->n_faults + 1, sizeof(Orrery__OwnFault *));
    state->faults[state->n_faults++] = fault;
}

static void list_node_faults(struct lab_engine *e, uint32_t node)
{
    static const struct {
        unsigned kinds;
        const char *state, *verb, *flags;
    } table[] = {
        {OWN_DOWN, "is down", "restart", ""},
        {OWN_PAUSED, "is paused", "resume", ""},
        {OWN_BREAKPOINT, "has a breakpoint", "break", " --clear"},
        {OWN_BAD_DISK, "has a faulty disk", "disk", " --repair"},
        {OWN_SLOW_DISK, "has a slow disk", "disk", " --repair"},
        {OWN_SKEW | OWN_DRIFT, "has a wrong clock", "clock", " --skew 0s --drift 0"},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++)
        if (e->sandbox->faults.nodes[node] & table[i].kinds)
            add_fault(e, clause_of("%s %s", name_of(e, node).text, table[i].state),
                      PHRASE("%s n%u%s", table[i].verb, node, table[i].flags));
}

static void add_link_fault(struct lab_engine *e, struct clause text, Orrery__LinkFault repair)
{
    struct buf line = {0};
    sandbox_print_link(&repair, &line);
    add_fault(e, text, (const char *)line.base);
    buf_free(&line);
}

static bool is_faulty(const struct link_layers *l, uint32_t a, uint32_t b, enum link_property p)
{
    return link_layers_at(l, a, b)->own[p] > 0;
}

static bool surrounds(const struct link_layers *l, uint32_t node, enum link_property p)
{
    for (uint32_t peer = 1; peer <= l->nodes; peer++)
        if (peer != node && !(is_faulty(l, node, peer, p) && is_faulty(l, peer, node, p)))
            return false;
    return node && l->nodes > 2;
}

/* Returns whether no other entry covers this link. A two-way fault is listed once. */
static bool stands_alone(const struct link_layers *l, const struct layered_link *link,
                         enum link_property p)
{
    uint32_t a = link->a, b = link->b;
    return a && is_faulty(l, a, b, p) &&
           (!b ||
            ((a < b || !is_faulty(l, b, a, p)) && !surrounds(l, a, p) && !surrounds(l, b, p)));
}

/* Returns whether the cut links are exactly those between two groups, and describes them if so. */
static bool list_partition(struct lab_engine *e)
{
    const struct link_layers *l = &e->sandbox->faults.links;
    uint32_t far = 0, named = 0;
    for (const struct layered_link *k = l->all; k < l->all + l->n; k++) {
        if (!k->a || !k->b)
            continue;
        bool crosses = is_faulty(l, 1, k->a, PROPERTY_CUT) != is_faulty(l, 1, k->b, PROPERTY_CUT);
        if (crosses != is_faulty(l, k->a, k->b, PROPERTY_CUT))
            return false;
        far += k->a == 1 && crosses;
    }
    bool names_far = 2 * far < l->nodes;
    uint32_t count = names_far ? far : l->nodes - far;
    if (count < 2 || count > NODES_NAMED_MAX)
        return false;
    struct phrase names = {""};
    for (uint32_t node = 1; node <= l->nodes; node++)
        if (is_faulty(l, 1, node, PROPERTY_CUT) == names_far) {
            const char *separator = ++named == 1 ? "" : named < count ? ", " : " and ";
            names = phrase_of("%s%s%s", names.text, separator, name_of(e, node).text);
        }
    add_link_fault(e, clause_of("%s are partitioned from the other nodes", names.text),
                   link_fault_of(0, 0, PROPERTY_CUT, 0));
    return true;
}

static void list_link_faults(struct lab_engine *e, enum link_property p)
{
    static const char *const states[] = {
        "cut",      "slow", "jittery", "lossy", "duplicating packets", "reordering packets",
        "throttled"};
    const struct link_layers *l = &e->sandbox->faults.links;
    uint32_t surrounded = 0, single = 0;
    for (uint32_t node = 1; node <= l->nodes; node++)
        surrounded += surrounds(l, node, p);
    for (size_t i = 0; i < l->n; i++)
        single += l->all[i].b && stands_alone(l, &l->all[i], p);
    if (surrounded == l->nodes)
        add_link_fault(e, clause_of("every link is %s", states[p]), link_fault_of(0, 0, p, 0));
    for (uint32_t node = 1; node <= l->nodes && surrounded < l->nodes; node++)
        if (surrounds(l, node, p))
            add_link_fault(e,
                           p == PROPERTY_CUT
                               ? clause_of("%s is isolated", name_of(e, node).text)
                               : clause_of("%s's links are %s", name_of(e, node).text, states[p]),
                           link_fault_of(node, 0, p, 0));
    if (single > LINKS_NAMED_MAX)
        add_link_fault(e,
                       clause_of("%s links are %s", surrounded ? "further" : "several", states[p]),
                       link_fault_of(0, 0, p, 0));
    for (const struct layered_link *k = l->all; k < l->all + l->n; k++) {
        if (!stands_alone(l, k, p) || (k->b && single > LINKS_NAMED_MAX))
            continue;
        bool both = is_faulty(l, k->b, k->a, p);
        add_link_fault(e,
                       clause_of("the link %s %s %s %s is %s", both ? "between" : "from",
                                 name_of(e, k->a).text, both ? "and" : "to", name_of(e, k->b).text,
                                 states[p]),
                       link_fault_of(k->a, k->b ? k->b : ORRERY__LINK_END__CLIENTS, p, 0));
    }
}

void sandbox_publish_faults(struct lab_engine *e)
{
    const struct own_faults *f = &e->sandbox->faults;
    Orrery__SandboxState *state = e->sandbox->state;
    while (state->n_faults > 0)
        orrery__own_fault__free_unpacked(state->faults[--state->n_faults], NULL);
    for (uint32_t node = 1; node <= f->links.nodes; node++)
        list_node_faults(e, node);
    for (int p = 0; p < LINK_PROPERTIES; p++)
        if (p != PROPERTY_CUT || !list_partition(e))
            list_link_faults(e, (enum link_property)p);
    if (f->holding)
        add_fault(e, clause_of("messages are being held"), "hold --off");
    if (f->reconfigured)
        add_fault(e, clause_of("you changed the configuration"), "");
    state->faulty = state->n_faults > 0;
}
