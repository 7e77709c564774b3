#include "protocols/worker/worker.h"

#include "base/check.h"
#include "protocols/worker/state.h"
#include "schema_worker.h"

#include <stdio.h>
#include <string.h>

static void use_settings(struct worker *w, const ProtobufCMessage *settings)
{
    const Worker__Settings *s = (const Worker__Settings *)settings;
    w->settings = s;
    w->writer.topic = s->results; /* The texts of earlier settings do not stay. */
    w->writer.bookmark.group = s->group_id;
    kafka_client_use(&w->client,
                     &(struct kafka_client_settings){s->request_timeout_ms, s->retry_backoff_ms,
                                                     s->metadata_max_age_ms});
}

static void init(void *core, const struct core_config *config)
{
    struct worker *w = core;
    const Worker__Settings *s = (const Worker__Settings *)config->settings;
    size_t n = strlen(s->transactional_id);
    uint32_t place = 0;
    while (config->members[place] != config->self)
        place++;
    w->partition = s->first_partition ? 0 : place;
    w->until = NSEC_NEVER;
    kafka_client_init(&w->client, config, s->client_id, s->topic);
    if (s->transactional_id[n - 1] == '-')
        (void)snprintf(w->name, sizeof w->name, "%s%u", s->transactional_id, w->partition);
    else
        (void)snprintf(w->name, sizeof w->name, "%s", s->transactional_id);
    kafka_writer_init(&w->writer, w->name, s->results, s->transaction_timeout_ms);
    use_settings(w, config->settings);
    steps_begin(w, NULL);
}

/* Who works by order takes its name, and from others who have it, with the first one. */
static bool has_begun(const struct worker *w)
{
    return w->settings->by_itself || w->to_do > 0 || w->writer.state != WRITER_NONE ||
           w->offset >= 0;
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct worker *w = core;
    struct kafka_told told;
    w->now = w->client.now = in->now;
    w->wall_ms = in->wall_ns / (int64_t)NSEC_PER_MS;
    if (in->kind == INPUT_SETTINGS)
        use_settings(w, in->settings);
    else if (in->kind == INPUT_ORDER)
        worker_order(w, in, out);
    while (kafka_client_told(&w->client, in, &told, out))
        questions_told(w, &told, out);
    kafka_client_go_on(&w->client, out);
    w->due = NSEC_NEVER;
    if (!has_begun(w))
        return;
    if (w->partition < w->client.n_partitions)
        steps_go_on(w, out);
    if (worker_transacts(w))
        kafka_writer_go_on(&w->writer, &w->client, out);
}

static nsec deadline(const void *core)
{
    const struct worker *w = core;
    nsec client = kafka_client_deadline(&w->client);
    nsec writer =
        worker_transacts(w) && has_begun(w) ? kafka_writer_deadline(&w->writer) : NSEC_NEVER;
    nsec due = client < writer ? client : writer;
    return w->due < due ? w->due : due;
}

static void view(const void *core, struct out *out)
{
    const struct worker *w = core;
    Worker__NodeView m = WORKER__NODE_VIEW__INIT;
    Writer__Standing transaction;
    kafka_writer_view(&w->writer, &transaction);
    m.client_id = w->settings->client_id;
    m.partition = w->partition;
    m.offset = w->offset;
    m.done = w->done;
    m.step = (char *)(uintptr_t)step_name(*w->at);
    m.transaction = worker_transacts(w) ? &transaction : NULL;
    out_view(out, &m.base);
}

static void check(const void *core)
{
    const struct worker *w = core;
    CHECK(w->n_taken <= TAKEN_MAX);
    CHECK(*w->at != STEP_END);
    CHECK(w->n_taken == 0 || w->offset < w->behind);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &worker__took__descriptor,
    &worker__sent__descriptor,
    &worker__wrote__descriptor,
    &worker__marked__descriptor,
    &worker__began__descriptor,
    &worker__failed__descriptor,
    &writer__named__descriptor,
    &writer__ended__descriptor,
    &writer__fenced__descriptor,
    &worker__order_refused__descriptor,
    NULL,
};
static const struct fsm_table *const machines[] = {&kafka_writer_table, NULL};
static const char *const orders[] = {"work", NULL};

const struct core_ops worker_ops = {
    .name = "worker",
    .summary = "Kafka workers that process records at most once, at least once, or exactly once",
    .usual_nodes = 1,
    .size = sizeof(struct worker),
    .message = &worker__message__descriptor,
    .settings = &worker__settings__descriptor,
    .view_type = &worker__node_view__descriptor,
    .traces = traces,
    .machines = machines,
    .orders = orders,
    .schema = schema_worker,
    .defaults = worker_defaults,
    .accept = worker_accept,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = view,
    .check = check,
};
