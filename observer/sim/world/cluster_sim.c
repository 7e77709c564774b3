/* The simulator behind the face that all clusters share. */
#include "sim/world/inner.h"

#include "base/check.h"
#include "base/errors.h"
#include "sim/world/modules.h"
#include "sim/world/usage.h"

#include <stdlib.h>
#include <string.h>

struct cluster_sim {
    struct cluster face;
    struct world *world;
    bool of_seed; /* Whose commands also go to nodes that are gone by then. */
};

static struct world *world_of(const struct cluster *c)
{
    return ((const struct cluster_sim *)(const void *)c)->world;
}

/* A trial gives its planned commands even if their nodes are down or have been removed by then. */
static bool trial_ignores_error(const struct cluster *c, const Orrery__Command *m, int error)
{
    const uint32_t last = world_nodes(world_of(c));
    if (m->verb_case == ORRERY__COMMAND__VERB_LINK)
        return error == ERROR_NOT_FOUND; /* The world refuses a node that never existed. */
    if (m->verb_case == ORRERY__COMMAND__VERB_HOLD)
        return m->hold->from <= last && m->hold->to <= last;
    return error == ERROR_REFUSED;
}

static int command(struct cluster *c, const Orrery__Command *m, uint64_t because, char *why,
                   size_t why_size)
{
    bool of_seed = ((const struct cluster_sim *)(const void *)c)->of_seed;
    int error = cluster_check(c, m, why, why_size);
    if (of_seed && trial_ignores_error(c, m, error))
        error = 0;
    if (!error && sim_has_modules(world_of(c)->groups.all, world_of(c)->groups.n))
        error = sim_module_refuses(m, why, why_size);
    return error ? error : world_command(world_of(c), m, because, why, why_size);
}

static uint32_t nodes(const struct cluster *c)
{
    return world_nodes(world_of(c));
}

static bool node(const struct cluster *c, uint32_t id, struct cluster_node *into)
{
    return world_node(world_of(c), id, into);
}

static const char *group(const struct cluster *c, size_t i)
{
    const struct groups *g = &world_of(c)->groups;
    return i < g->n ? g->all[i].name : NULL;
}

static void now(const struct cluster *c, uint64_t *mono_ns, int64_t *wall_ns)
{
    *mono_ns = world_now(world_of(c));
    *wall_ns = world_wall(world_of(c));
}

static double pace(const struct cluster *c)
{
    return world_pace(world_of(c));
}

static void end(struct cluster *c, void (*done)(void *ctx), void *ctx)
{
    struct world *w = world_of(c);
    for (uint32_t i = 0; i < w->n_nodes; i++)
        node_stop(w->nodes[i], c->end_because);
    if (done)
        done(ctx);
}

static void free_cluster(struct cluster *c)
{
    world_free(world_of(c));
    free(c);
}

static void faults(const struct cluster *c,
                   void (*each)(void *arg, uint32_t node, const char *words, const char *label),
                   void *arg)
{
    world_faults(world_of(c), each, arg);
}

static uint32_t held(const struct cluster *c)
{
    return world_of(c)->held.n;
}

static void held_at(const struct cluster *c, uint32_t i, struct cluster_held *into)
{
    const struct happening *h = world_of(c)->held.first;
    while (i-- > 0)
        h = h->next;
    *into =
        (struct cluster_held){h->deliver.from, h->deliver.to, h->deliver.event, h->deliver.kind};
}

static bool still(const struct cluster *c)
{
    return world_still(world_of(c));
}

static bool can_corrupt(const struct cluster *c, uint32_t id)
{
    return world_can_corrupt(world_of(c), id);
}

static const struct cluster_ops ops = {
    .command = command,
    .nodes = nodes,
    .node = node,
    .group = group,
    .now = now,
    .pace = pace,
    .end = end,
    .free = free_cluster,
    .faults = faults,
    .held = held,
    .held_at = held_at,
    .still = still,
    .can_corrupt = can_corrupt,
};

struct cluster *cluster_sim_new(const struct cluster_spec *spec, const struct cluster_sink *sink,
                                void *ctx, char *why, size_t why_size)
{
    struct world_options options;
    if (!sim_unmixed(spec->groups, spec->n_groups, why, why_size))
        return NULL;
    if (spec->world)
        options = *spec->world;
    else
        world_defaults(&options);
    options.groups = spec->groups;
    options.n_groups = spec->n_groups;
    options.seed = spec->seed;
    options.level = spec->level;
    options.older = spec->older;
    options.edition = spec->edition;
    options.base_latency = spec->base_latency_ns;
    options.programs = spec->programs;
    if (spec->load) {
        options.clients = spec->load->clients;
        options.pipeline = 1;
        options.scripted = true;
        options.keys = spec->load->keys;
        options.value_max = spec->load->value_bytes;
        memcpy(options.mix, spec->load->mix, sizeof options.mix);
        options.think_ns = spec->load->rate > 0 ? (nsec)(1e9 / spec->load->rate) : NSEC_PER_MS;
    }
    struct cluster_sim *c = calloc(1, sizeof *c);
    if (!c)
        abort();
    c->face = (struct cluster){.ops = &ops, .sink = *sink, .sink_ctx = ctx};
    c->of_seed = spec->world != NULL;
    c->world = world_new(&options, sink, ctx, why, why_size);
    if (!c->world) {
        free(c);
        return NULL;
    }
    return &c->face;
}

void cluster_sim_save_steps(struct cluster *c, struct timeline *t)
{
    CHECK(c->ops == &ops);
    world_of(c)->saves_steps = t;
}

void cluster_sim_run(struct cluster *c, uint64_t until)
{
    CHECK(c->ops == &ops);
    world_run(world_of(c), until);
}

bool cluster_sim_run_unless(struct cluster *c, uint64_t until, bool (*abandons)(void *ctx),
                            void *ctx)
{
    struct world *w = world_of(c);
    w->abandons = abandons;
    w->abandons_ctx = ctx;
    cluster_sim_run(c, until);
    w->abandons = NULL;
    return !w->abandoned;
}

void cluster_sim_report(struct cluster *c)
{
    CHECK(c->ops == &ops);
    const struct world *w = world_of(c);
    for (uint32_t i = 0; i < w->n_nodes; i++)
        if (w->nodes[i]->host && w->nodes[i]->state == NODE_RUNNING)
            host_view(w->nodes[i]->host, sim_moment(w->nodes[i]));
    cluster_sim_run(c, cluster_now(c)); /* The timeline then releases these events. */
}

struct usage {
    const struct disk *disk;
    uint64_t bytes;
};

static void add_file(void *ctx, const char *name)
{
    struct usage *u = ctx;
    u->bytes += u->disk->ops->zeros_from(u->disk->ctx, name);
}

uint64_t cluster_sim_stored_bytes(const struct cluster *c)
{
    const struct world *w = world_of(c);
    struct usage u = {0};
    for (uint32_t i = 0; i < w->n_nodes; i++) {
        u.disk = &w->nodes[i]->disk.disk;
        (void)u.disk->ops->list(u.disk->ctx, add_file, &u);
    }
    return u.bytes;
}
