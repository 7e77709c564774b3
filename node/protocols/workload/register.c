/* In the register workload, all workers read and write one shared register. No value is written
 * twice, so the checker knows which write a read saw. */
#include "clients.h"

#include <inttypes.h>

/* To explain a failure, the checker searches messages for a written value. Values start at a high
 * number so that they are not mistaken for version numbers. */
enum { FIRST_VALUE = 1000 };

static const struct rpc read = {
    .type = "read", .fields = {{"value", &shape_any}}, .errors = ERRORS_ALL_FAIL};
static const struct rpc write = {.type = "write"};

static const struct rpc *generate_request(struct clients *c, const struct worker *w,
                                          struct random *r, struct buf *fields)
{
    (void)w;
    /* A further write would hide any confusion between the two writes of an episode. */
    if (random_below(r, 3) != 0 || c->writer)
        return &read;
    buf_printf(fields, ",\"value\":%" PRIu64, FIRST_VALUE + c->next_index);
    return &write;
}

static const struct rpc *build_rival_write(uint64_t episode, uint64_t value, struct buf *fields)
{
    (void)episode;
    buf_printf(fields, ",\"value\":%" PRIu64, value);
    return &write;
}

const struct workload workload_register = {
    .timeout_ms = 1000, .generate = generate_request, .rival_write = build_rival_write};
