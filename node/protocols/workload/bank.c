/* In the bank workload, each node holds one account. Three quarters of the operations transfer
 * money between two accounts, and the others read all accounts. A transaction that starts later
 * gets a higher ID. */
#include "clients.h"

#include <inttypes.h>

enum { AMOUNT_MAX = 20, FINAL_ATTEMPTS = 3 };

struct bank {
    bool audited; /* A final read has succeeded. */
};

static const struct shape balances = {
    .kind = SHAPE_MAP, .name = "an object with each node's balance", .element = &shape_integer};
static const struct rpc transfer = {.type = "transfer", .arguments = "FROM TO AMOUNT"};
static const struct rpc read = {
    .type = "read", .fields = {{"balances", &balances}}, .errors = ERRORS_ALL_FAIL};

static const struct rpc *generate_request(struct clients *c, const struct worker *w,
                                          struct random *r, struct buf *fields)
{
    char source[ROSTER_NAME_SIZE], target[ROSTER_NAME_SIZE];
    uint32_t n = c->roster.nodes;
    (void)w;
    buf_printf(fields, ",\"txn\":%" PRIu64, c->next_index);
    if (random_below(r, 4) == 0 || n == 1)
        return &read;
    unsigned amount = 1 + (unsigned)random_below(r, AMOUNT_MAX);
    uint32_t from = (uint32_t)random_below(r, n);
    uint32_t to = (from + 1 + (uint32_t)random_below(r, n - 1)) % n;
    buf_printf(fields, ",\"from\":\"%s\",\"to\":\"%s\",\"amount\":%u",
               roster_name(&c->roster, from + 1, source), roster_name(&c->roster, to + 1, target),
               amount);
    return &transfer;
}

static const struct rpc *record_final_read_result(struct clients *c, struct worker *w,
                                                  const struct rpc *rpc, Workload__Type type,
                                                  const struct json *request,
                                                  const struct json *reply, struct buf *fields)
{
    struct bank *s = c->state;
    (void)w;
    (void)rpc;
    (void)request;
    (void)reply;
    (void)fields;
    s->audited = c->phase == WORKLOAD__PHASE__FINAL && type == WORKLOAD__TYPE__OK;
    return NULL;
}

/* Reads all balances at the end of the test. Only one worker does so, because concurrent reads
 * would compete for locks. */
static const struct rpc *final_request(struct clients *c, struct worker *w, struct buf *fields)
{
    const struct bank *s = c->state;
    if (w->number > 0 || s->audited || w->final_requests == FINAL_ATTEMPTS)
        return NULL;
    buf_printf(fields, ",\"txn\":%" PRIu64, c->next_index + 1 + w->final_requests);
    return &read;
}

const struct workload workload_bank = {
    .size = sizeof(struct bank),
    .keeps_client = true,
    .timeout_ms = 1000,
    .generate = generate_request,
    .completed = record_final_read_result,
    .final = final_request,
};
