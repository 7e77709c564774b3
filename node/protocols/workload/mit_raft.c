/* The mit-raft workload drives the adapter in adapters/mit. Each request makes the adapter
 * call a method of the lab's interface. In the end, the clients keep asking every server whether it
 * has applied a new command, for as long as the lab's handout allows. In a staged test, the same
 * request starts the schedules and asks whether they have ended. */
#include "clients.h"

#include "core/old_bugs.h"

enum { FIRST_COMMAND = 101, AGREEMENT_MS = 10000, POLL_MS = 250 };

static bool is_boolean(const struct json *value)
{
    return json_is(value, JSON_TRUE) || json_is(value, JSON_FALSE);
}

static const struct shape boolean = {
    .kind = SHAPE_CUSTOM, .name = "true or false", .fits = is_boolean};
static const struct rpc configure = {.type = "configure"};
static const struct rpc get_state = {.type = "get_state",
                                     .fields = {{"term", &shape_integer}, {"leader", &boolean}},
                                     .errors = ERRORS_ALL_FAIL};
static const struct rpc start = {
    .type = "start",
    .fields = {{"index", &shape_integer}, {"term", &shape_integer}, {"leader", &boolean}}};
static const struct rpc agree = {
    .type = "agree", .fields = {{"done", &boolean}}, .auxiliary = true, .delay_ms = POLL_MS};
static const struct rpc agree_after_staging = {
    .type = "agree",
    .fields = {{"done", &boolean}, {"played", &shape_integer}, {"unstaged", &shape_any}},
    .auxiliary = true,
    .delay_ms = POLL_MS};

static const struct rpc *setup_request(struct clients *c, struct buf *fields)
{
    buf_printf(fields, ",\"part\":%d", (int)c->settings.lab_part);
    /* The adapter ignores this field, but a fork must repeat the messages of its recording. */
    buf_printf(fields, ",\"delays_channels\":true");
    if (c->settings.lab_staging == WORKLOAD__LAB_STAGING__WITH_CRASHES)
        buf_printf(fields, ",\"crashes\":true");
    if (c->settings.lab_staging != WORKLOAD__LAB_STAGING__UNSTAGED &&
        !replays_bug(c->edition, BUG_INFORMED_VOTER_ALWAYS_CRASHES))
        buf_printf(fields, ",\"informed_voter\":true");
    return &configure;
}

static const struct rpc *generate_request(struct clients *c, const struct worker *w,
                                          struct random *r, struct buf *fields)
{
    (void)w;
    (void)r;
    if (c->settings.lab_part == WORKLOAD__LAB_PART__ELECTIONS)
        return &get_state;
    buf_printf(fields, ",\"command\":%llu", (unsigned long long)c->invoked + FIRST_COMMAND);
    return &start;
}

static const struct rpc *final_request(struct clients *c, struct worker *w, struct buf *fields)
{
    (void)fields;
    if (w->final_requests > 0 || w->number >= c->roster.nodes)
        return NULL;
    w->node = w->number + 1;
    return c->settings.lab_staging == WORKLOAD__LAB_STAGING__UNSTAGED ? &agree
                                                                      : &agree_after_staging;
}

static const struct rpc *repeat_until_agreed(struct clients *c, struct worker *w,
                                             const struct rpc *rpc, Workload__Type type,
                                             const struct json *request, const struct json *reply,
                                             struct buf *fields)
{
    (void)w;
    (void)type;
    (void)request;
    (void)fields;
    /* The adapter limits the time of each schedule itself. */
    if (rpc == &agree_after_staging)
        return json_is(json_get(reply, "done"), JSON_FALSE) ? rpc : NULL;
    bool waits = rpc == &agree && !json_is(json_get(reply, "done"), JSON_TRUE);
    return waits && c->now <= c->phase_began + (AGREEMENT_MS + POLL_MS) * NSEC_PER_MS ? rpc : NULL;
}

const struct workload workload_mit_raft = {
    .keeps_client = true,
    .per_node = 1,
    .timeout_ms = 1000,
    .setup = setup_request,
    .generate = generate_request,
    .completed = repeat_until_agreed,
    .final = final_request,
};
