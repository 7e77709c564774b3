/* In the detector workload, each operation asks a node which peers it suspects of having
 * crashed. */
#include "clients.h"

static bool is_string(const struct json *value)
{
    return value->type == JSON_STRING;
}

static const struct shape name = {.kind = SHAPE_CUSTOM, .name = "a node's name", .fits = is_string};
static const struct shape names = {
    .kind = SHAPE_LIST, .name = "a list of node names", .element = &name};
static const struct rpc suspects = {
    .type = "suspects", .fields = {{"suspects", &names}}, .errors = ERRORS_ALL_FAIL};

static const struct rpc *generate_request(struct clients *c, const struct worker *w,
                                          struct random *r, struct buf *fields)
{
    (void)c;
    (void)w;
    (void)r;
    (void)fields;
    return &suspects;
}

/* Use a short timeout, so that a client that was waiting for a crashed node queries it again soon
 * after the restart. */
const struct workload workload_detector = {
    .keeps_client = true, .timeout_ms = 1000, .poll = &suspects, .generate = generate_request};
