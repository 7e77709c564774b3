/* Every protocol and module refuses a command whose arguments it does not understand. */
#include "unit/support/unit.h"

#include "base/must.h"
#include "cluster/cluster.h"
#include "core/registry.h"
#include "ml/modules.h"
#include "sim/act.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const uint64_t ms = 1000000;

struct watch {
    struct cluster *cluster;
    uint64_t now;
    uint32_t refusal; /* The type of OrderRefused in n1's traces, plus 1. */
    uint32_t refusals;
    uint32_t orders;
};

static void on_event(void *ctx, uint32_t node, uint32_t boot, struct bytes packed)
{
    struct watch *w = ctx;
    Orrery__Event *e = node == 1 ? orrery__event__unpack(NULL, packed.len, packed.base) : NULL;
    (void)boot;
    if (!e)
        return;
    for (size_t i = 0; e->body_case == ORRERY__EVENT__BODY_START && i < e->start->n_types; i++)
        if (!w->refusal && strstr(e->start->types[i], ".OrderRefused"))
            w->refusal = (uint32_t)i + 1;
    w->refusals += e->body_case == ORRERY__EVENT__BODY_TRACE && e->trace->type + 1 == w->refusal;
    w->orders += e->body_case == ORRERY__EVENT__BODY_ORDER;
    orrery__event__free_unpacked(e, NULL);
}

static uint64_t on_outside(void *ctx, Orrery__Event *event)
{
    (void)ctx;
    (void)event;
    return 1;
}

static void begin(struct watch *w, const struct core_ops *ops)
{
    static const struct cluster_sink sink = {.event = on_event, .outside = on_outside};
    const struct cluster_instance instance = {.protocol = ops->name};
    const struct cluster_group group = {
        .nodes = ops->usual_nodes ? ops->usual_nodes : 1, .instances = &instance, .n_instances = 1};
    const struct cluster_spec spec = {.groups = &group, .n_groups = 1, .seed = 1};
    char why[300];
    *w = (struct watch){.now = 20 * ms};
    w->cluster = cluster_sim_new(&spec, &sink, w, why, sizeof why);
    if (!w->cluster)
        fail_msg("%s: %s", ops->name, why);
    cluster_sim_run(w->cluster, w->now);
}

static void end(struct watch *w)
{
    w->cluster->ops->end(w->cluster, NULL, NULL);
    w->cluster->ops->free(w->cluster);
}

static bool is_refused(struct watch *w, const char *verb, const char *arguments)
{
    struct buf line = {0};
    uint32_t refusals = w->refusals, orders = w->orders;
    buf_printf(&line, "do n1 %s %s%c", verb, arguments, 0);
    act(w->cluster, (const char *)line.base);
    buf_free(&line);
    cluster_sim_run(w->cluster, w->now += ms);
    assert_int_equal(w->orders, orders + 1);
    return w->refusals > refusals;
}

/* Its arguments are the user's own text, or a request that is answered as a client's would be. */
static bool takes_any_words(const struct core_ops *ops, const char *verb)
{
    static const char *const verbs[] = {"encode", "read",   "predict",  "tell",
                                        "send",   "delete", "tokenize", "vectors"};
    if (strcmp(ops->name, "attention") == 0 && strcmp(verb, "explain") == 0)
        return true;
    for (size_t i = 0; i < sizeof verbs / sizeof verbs[0]; i++)
        if (strcmp(verb, verbs[i]) == 0 && strcmp(ops->name, "lamport") != 0)
            return true;
    return ops->clients && strcmp(verb, "ask") == 0;
}

static void try_nonsense(const struct core_ops *ops)
{
    enum { LONGEST = 64 << 10 };
    struct watch w;
    if (!ops->orders)
        return;
    char *longest = must_alloc(LONGEST + 1, 1);
    memset(longest, 'x', LONGEST);
    begin(&w, ops);
    for (const char *const *verb = ops->orders; *verb; verb++) {
        if (!takes_any_words(ops, *verb) && !is_refused(&w, *verb, "1 b c d e f g h i j k"))
            fail_msg("%s accepts nonsense after '%s'", ops->name, *verb);
        (void)is_refused(&w, *verb, longest); /* The node must survive it. */
    }
    end(&w);
    free(longest);
}

static void every_verb_refuses_nonsense(void **state)
{
    (void)state;
    for (uint32_t i = 0; registry_at(i); i++)
        try_nonsense(registry_at(i));
    for (uint32_t i = 0; module_at(i); i++)
        try_nonsense(module_at(i));
}

static void numbers_are_not_replaced_silently(void **state)
{
    static const struct {
        const char *protocol, *verb, *good, *bad;
    } cases[] = {
        {"breaker", "buy", "50", "51"},
        {"limiter", "burst", "3 b", "3 bob"},
        {"limiter", "burst", "1", "0"},
        {"tokenization", "LEARN", "20000", "30000"},
        {"tokenization", "pull", "", "silver"},
        {"tokenization", "like", "a b c", "a"},
        {"attention", "look", "1", "999"},
        {"attention", "learn", "0", "-1"},
        {"backpropagation", "step", "2", "2001"},
        {"backpropagation", "nudge", "1", "99"},
        {"kv", "CHECKPOINT", "", "now"},
        {"attention", "predict", "a b", "a"},
        {"attention", "explain", "a b", "a"},
        {"tokenization", "tokenize", "a", ""},
        {"backpropagation", "pick", "200", "201"},
        {"backpropagation", "adjust", "3 1 0 -0.5", "3 1 0 nan"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct watch w;
        const struct core_ops *ops = registry_find(cases[i].protocol);
        begin(&w, ops ? ops : module_find(cases[i].protocol));
        if (is_refused(&w, cases[i].verb, cases[i].good) ||
            !is_refused(&w, cases[i].verb, cases[i].bad))
            fail_msg("%s %s must accept '%s' and refuse '%s'", cases[i].protocol, cases[i].verb,
                     cases[i].good, cases[i].bad);
        end(&w);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_verb_refuses_nonsense),
        cmocka_unit_test(numbers_are_not_replaced_silently),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
