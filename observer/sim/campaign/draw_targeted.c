/* Adds the faults that affect single message types, messages, records or clients.
 * tests/sim/test_fault_coverage.c fails if a command accepts a fault that no trial contains. */
#include "sim/campaign/trial.h"

#include "core/registry.h"

#include <stdio.h>

enum { RANDOM_STREAM = 30, EPISODES_MAX = 8, TYPES_MAX = 64, LINK_SIZE = 32 };

#define PICK(r, array) (array)[random_below(r, sizeof(array) / sizeof *(array))]

struct episode {
    struct trial *t;
    struct random *r;
    nsec at, until;
    uint32_t node, peer; /* They differ, unless the cluster has only one node. */
    const char *types[TYPES_MAX];
    size_t n_types;
};

static void collect_types(struct episode *e, const struct core_ops *ops)
{
    for (unsigned i = 0; ops && ops->message && i < ops->message->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &ops->message->fields[i];
        const ProtobufCMessageDescriptor *type = field->descriptor;
        if (field->type == PROTOBUF_C_TYPE_MESSAGE && e->n_types < TYPES_MAX)
            e->types[e->n_types++] = type->short_name;
    }
}

static const char *any_type(const struct episode *e)
{
    return e->types[random_below(e->r, e->n_types)];
}

/* Plans a command for a random part of the episode. */
static struct planned *plan_within(const struct episode *e)
{
    nsec at = e->at + random_below(e->r, e->until - e->at);
    return trial_plan(e->t, at, at + random_below(e->r, e->until - at) + 1);
}

static void add_typed_fault(const struct episode *e, struct planned *p, const char *link)
{
    static const char *const faults[] = {
        "--cut",
        "--loss 30%",
        "--delay 300ms",
        "--jitter 200ms",
        "--duplicate 100%",
        "--duplicate 100% --delay 300ms --jitter 300ms",
        "--duplicate 50% --reorder 100% --delay 1s", /* Only the copy is late. */
        "--delay 100ms --reorder 50% --loss 10%",
    };
    const char *type = any_type(e), *fault = PICK(e->r, faults);
    FORMAT_LINE(p->begin, "link %s %s --only %s", link, fault, type);
    FORMAT_LINE(
        p->end[0],
        "link %s --no-cut --loss 0 --delay 0 --jitter 0 --duplicate 0 --reorder 0 --only %s", link,
        type);
}

/* Up to three faults overlap on the same link. */
static void add_typed_faults(const struct episode *e)
{
    char link[LINK_SIZE] = "all all";
    if (random_chance(e->r, 0.3))
        (void)snprintf(link, sizeof link, "n%u n%u%s", e->node, e->peer,
                       random_chance(e->r, 0.5) ? " --one-way" : "");
    else if (random_chance(e->r, 0.3))
        (void)snprintf(link, sizeof link, "n%u all", e->node);
    add_typed_fault(e, trial_plan(e->t, e->at, e->until), link);
    if (random_chance(e->r, 0.7))
        add_typed_fault(e, plan_within(e), link);
    if (random_chance(e->r, 0.3)) {
        struct planned *p = plan_within(e);
        FORMAT_LINE(p->begin, "link %s --cut", link);
        FORMAT_LINE(p->end[0], "link %s --no-cut", link);
    }
}

static void add_held_messages(const struct episode *e)
{
    static const char *const deliveries[] = {"", " --drop", " --duplicate"};
    struct planned *p = trial_plan(e->t, e->at, e->until);
    if (random_chance(e->r, 0.5))
        FORMAT_LINE(p->begin, "hold n%u --only %s", e->node, any_type(e));
    else
        FORMAT_LINE(p->begin, "hold n%u", e->node);
    FORMAT_LINE(p->end[0], "hold n%u --off", e->node);
    for (uint64_t n = random_below(e->r, 6); n > 0; n--) {
        const char *how = PICK(e->r, deliveries);
        FORMAT_LINE(plan_within(e)->begin, "deliver n%u%s", e->node, how);
    }
}

static void add_client_fault(const struct episode *e)
{
    static const char *const faults[] = {"--cut", "--delay 200ms", "--loss 30%"};
    struct planned *p = trial_plan(e->t, e->at, e->until);
    FORMAT_LINE(p->begin, "link n%u clients %s", e->node, PICK(e->r, faults));
    FORMAT_LINE(p->end[0], "link n%u clients --no-cut --delay 0 --loss 0", e->node);
}

static const char *any_data_loss(const struct episode *e)
{
    static const char *const losses[] = {"all", "half", "random"};
    return PICK(e->r, losses);
}

static void add_power_failure_at_append(const struct episode *e)
{
    struct planned *p = trial_plan(e->t, e->at, e->until);
    FORMAT_LINE(p->begin, "break n%u --at append --then power --lose %s", e->node,
                any_data_loss(e));
    FORMAT_LINE(p->end[0], "break n%u --clear", e->node);
    FORMAT_LINE(p->end[1], "restart n%u", e->node);
}

/* The node restarts with a corrupt record, sometimes after a second fault of the same disk. */
static void add_corruption(const struct episode *e)
{
    static const char *const others[] = {"--slow 20ms", "--full", "--fail-sync"};
    struct planned *p = trial_plan(e->t, e->at, e->until);
    FORMAT_LINE(p->begin, "disk n%u --corrupt", e->node);
    FORMAT_LINE(p->end[0], "disk n%u --well", e->node);
    FORMAT_LINE(p->end[1], "restart n%u", e->node);
    if (random_chance(e->r, 0.3)) {
        const char *other = PICK(e->r, others);
        FORMAT_LINE(plan_within(e)->begin, "disk n%u %s", e->node, other);
    }
    const char *loss = any_data_loss(e);
    p = plan_within(e);
    if (random_chance(e->r, 0.5))
        FORMAT_LINE(p->begin, "power n%u --lose %s", e->node, loss);
    else
        FORMAT_LINE(p->begin, "kill n%u", e->node);
    FORMAT_LINE(p->end[0], "restart n%u", e->node);
}

static void add_episodes(struct episode *e, void (*add)(const struct episode *e))
{
    const struct trial *t = e->t;
    for (uint64_t n = trial_between(e->r, 1, EPISODES_MAX); n > 0; n--) {
        nsec length = trial_between(e->r, t->calm / 40, t->calm / 4);
        e->at = trial_between(e->r, t->calm / 20, t->calm - length - 1);
        e->until = e->at + length;
        e->node = (uint32_t)trial_between(e->r, 1, t->nodes);
        e->peer =
            1 + (e->node + (uint32_t)random_below(e->r, t->nodes - (t->nodes > 1))) % t->nodes;
        add(e);
    }
}

void targeted_faults_draw(struct trial *t)
{
    /* The search for an injected bug keeps the faults that its subject has chosen for it. */
    if (t->n_flaws)
        return;
    const struct core_ops *ops = registry_find(t->protocol);
    struct random r = random_split(t->seed, RANDOM_STREAM);
    struct episode e = {.t = t, .r = &r};
    const struct subject *subject = subject_find(t->protocol);
    collect_types(&e, ops);
    if (subject && subject->beside && (!subject->beside_if || trial_has(t, subject->beside_if)))
        for (const char *const *helper = subject->beside; *helper; helper++)
            collect_types(&e, registry_find(*helper));
    bool has_links = t->nodes > 1 && e.n_types > 0;
    if (random_chance(&r, 0.4) && has_links)
        add_episodes(&e, add_typed_faults);
    if (random_chance(&r, 0.15) && has_links)
        add_episodes(&e, add_held_messages);
    if (random_chance(&r, 0.2) && ops->logs)
        add_episodes(&e, add_corruption);
    if (random_chance(&r, 0.05) && ops->logs)
        add_episodes(&e, add_power_failure_at_append);
    if (random_chance(&r, 0.05) && ops->clients)
        add_episodes(&e, add_client_fault);
}
