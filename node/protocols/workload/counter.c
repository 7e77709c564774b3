/* In the pn-counter workload, half of the operations add a number from -5 to 4, and the others read
 * the sum. The g-counter workload skips the additions of negative numbers, so two thirds of its
 * operations are reads. */
#include "clients.h"

static const struct rpc add = {.type = "add", .arguments = "DELTA", .errors = ERRORS_ALL_INFO};
static const struct rpc read = {
    .type = "read", .fields = {{"value", &shape_integer}}, .errors = ERRORS_ALL_INFO};

static const struct rpc *generate_request(struct clients *c, const struct worker *w,
                                          struct random *r, struct buf *fields)
{
    (void)w;
    int delta;
    do {
        if (random_below(r, 2))
            return &read;
        delta = (int)random_below(r, 10) - 5;
    } while (delta < 0 && c->workload == &workload_g_counter);
    buf_printf(fields, ",\"delta\":%d", delta);
    return &add;
}

static const struct rpc *final_read_request(struct clients *c, struct worker *w, struct buf *fields)
{
    (void)c;
    (void)fields;
    return w->final_requests == 0 ? &read : NULL;
}

const struct workload workload_g_counter = {.generate = generate_request,
                                            .final = final_read_request};
const struct workload workload_pn_counter = {.generate = generate_request,
                                             .final = final_read_request};
