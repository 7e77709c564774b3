/* In the durable-kv workload, half of the workers write and the others read, so reads continue
 * while the writers wait for a slow disk. No value is written twice, so the checker knows which
 * write a read saw. */
#include "clients.h"

#include <inttypes.h>

/* To explain a failure, the checker searches the disk for a written value. Values start at a high
 * number so that they are not mistaken for keys or counters. */
enum { FIRST_VALUE = 10000 };

static const struct rpc read = {.type = "read",
                                .arguments = "KEY",
                                .fields = {{"value", &shape_any}},
                                .errors = ERRORS_ALL_FAIL};
static const struct rpc write = {.type = "write", .arguments = "KEY"};

static const struct rpc *generate_request(struct clients *c, const struct worker *w,
                                          struct random *r, struct buf *fields)
{
    buf_printf(fields, ",\"key\":%u", (unsigned)random_below(r, c->settings.key_count));
    if (w->number / c->roster.nodes % 2 == 1)
        return &read;
    buf_printf(fields, ",\"value\":%" PRIu64, FIRST_VALUE + c->next_index);
    return &write;
}

static const struct rpc *next_final_read_request(struct clients *c, struct worker *w,
                                                 struct buf *fields)
{
    if (w->number >= c->roster.nodes || w->final_requests >= c->settings.key_count)
        return NULL;
    buf_printf(fields, ",\"key\":%u", w->final_requests);
    return &read;
}

const struct workload workload_durable_kv = {.per_node = 2,
                                             .timeout_ms = 1000,
                                             .generate = generate_request,
                                             .final = next_final_read_request};
