/* The lin-kv workload tests a linearizable key-value store. With N nodes, each group of 2N workers
 * shares one key. Half of the workers read it, and the others do one write for every two
 * compare-and-sets.
 *
 * An operation with an unknown outcome stays concurrent with all later ones, which makes
 * linearizability slower to check. A group therefore moves to a new key once it has at least two
 * unknown outcomes, and their number plus 2N exceeds 20. */
#include "clients.h"

enum { VALUES = 5, PROCESSES_MAX = 20, INFOS_LEAST = 2 };

struct group {
    uint32_t key;
    uint32_t infos;
};

struct registers {
    struct group *groups;
    uint32_t next_key;
    int64_t acknowledged; /* The value of the last successful write or compare-and-set. */
};

static const struct rpc read = {.type = "read",
                                .arguments = "KEY",
                                .fields = {{"value", &shape_any}},
                                .errors = ERRORS_ALL_FAIL};
static const struct rpc write = {.type = "write", .arguments = "KEY VALUE"};
static const struct rpc cas = {.type = "cas", .arguments = "KEY FROM TO"};

static void init(struct clients *c)
{
    struct registers *s = c->state;
    s->groups = clients_realloc(c, NULL, c->n_workers * sizeof *s->groups);
    for (; 2 * c->roster.nodes * s->next_key < c->n_workers; s->next_key++)
        s->groups[s->next_key].key = s->next_key;
}

static struct group *worker_group(const struct clients *c, const struct worker *w)
{
    const struct registers *s = c->state;
    return &s->groups[c->settings.unique_values ? 0 : w->number / (2 * c->roster.nodes)];
}

/* Generates an operation whose written value is unique, so that a stale read cannot look correct by
 * chance. */
static const struct rpc *generate_unique_value_request(const struct clients *c, struct random *r,
                                                       struct buf *fields)
{
    const struct registers *s = c->state;
    uint64_t percent = random_below(r, 100);
    if (percent < 45)
        return &read;
    if (percent < 85) {
        buf_printf(fields, ",\"value\":%llu", (unsigned long long)c->next_index);
        return &write;
    }
    buf_printf(fields, ",\"from\":%lld,\"to\":%llu", (long long)s->acknowledged,
               (unsigned long long)c->next_index);
    return &cas;
}

static const struct rpc *generate_request(struct clients *c, const struct worker *w,
                                          struct random *r, struct buf *fields)
{
    buf_printf(fields, ",\"key\":%u", worker_group(c, w)->key);
    if (c->settings.unique_values)
        return generate_unique_value_request(c, r, fields);
    if (w->number / c->roster.nodes % 2 == 0)
        return &read;
    unsigned value = (unsigned)random_below(r, VALUES);
    if (random_below(r, 3) == 0) {
        buf_printf(fields, ",\"value\":%u", value);
        return &write;
    }
    buf_printf(fields, ",\"from\":%u,\"to\":%u", value, (unsigned)random_below(r, VALUES));
    return &cas;
}

static const struct rpc *record_result_and_rotate_key(struct clients *c, struct worker *w,
                                                      const struct rpc *rpc, Workload__Type type,
                                                      const struct json *request,
                                                      const struct json *reply, struct buf *fields)
{
    struct registers *s = c->state;
    struct group *g = worker_group(c, w);
    (void)fields;
    if (reply && rpc != &read)
        (void)json_int(json_get(request, rpc == &cas ? "to" : "value"), &s->acknowledged);
    g->infos += type == WORKLOAD__TYPE__INFO;
    if (g->infos >= INFOS_LEAST && 2 * c->roster.nodes + g->infos > PROCESSES_MAX)
        *g = (struct group){.key = s->next_key++};
    return NULL;
}

const struct workload workload_lin_kv = {
    .size = sizeof(struct registers),
    .keeps_client = true,
    .per_node = 2,
    .timeout_ms = 1000,
    .init = init,
    .generate = generate_request,
    .completed = record_result_and_rotate_key,
};

static const struct rpc *final_request(struct clients *c, struct worker *w, struct buf *fields)
{
    if (w->final_requests > 0 || w->number / c->roster.nodes % 2 != 0)
        return NULL;
    buf_printf(fields, ",\"key\":%u", worker_group(c, w)->key);
    return &read;
}

/* The raft-kv workload extends lin-kv with reads at the end of the test. They show whether the
 * cluster has a working leader once the faults have ended. */
const struct workload workload_raft_kv = {
    .size = sizeof(struct registers),
    .keeps_client = true,
    .per_node = 2,
    .timeout_ms = 1000,
    .init = init,
    .generate = generate_request,
    .completed = record_result_and_rotate_key,
    .final = final_request,
};
