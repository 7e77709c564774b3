#include "protocols/worker/worker.h"

#include "base/check.h"
#include "protocols/worker/state.h"
#include "schema_worker.h"

#include <stdio.h>
#include <string.h>

static void apply_settings(struct worker *worker, const ProtobufCMessage *settings)
{
    const Worker__Settings *s = (const Worker__Settings *)settings;
    worker->settings = s;
    worker->stepping = worker->stepping && !s->by_itself;
    /* Point to the new settings' strings, because the old ones are no longer valid. */
    worker->txn.topic = s->results;
    worker->txn.offset.group = s->group_id;
    kafka_client_configure(
        &worker->client, &(struct kafka_client_settings){s->request_timeout_ms, s->retry_backoff_ms,
                                                         s->metadata_max_age_ms});
}

static void init(void *core, const struct core_config *config)
{
    struct worker *worker = core;
    const Worker__Settings *settings = (const Worker__Settings *)config->settings;
    size_t n = strlen(settings->transactional_id);
    uint32_t index = 0;
    while (config->members[index] != config->self)
        index++;
    worker->partition = settings->first_partition ? 0 : index;
    worker->busy_until = NSEC_NEVER;
    kafka_client_init(&worker->client, config, settings->client_id, settings->topic);
    if (settings->transactional_id[n - 1] == '-')
        (void)snprintf(worker->transactional_id, sizeof worker->transactional_id, "%s%u",
                       settings->transactional_id, worker->partition);
    else
        (void)snprintf(worker->transactional_id, sizeof worker->transactional_id, "%s",
                       settings->transactional_id);
    txn_manager_init(&worker->txn, worker->transactional_id, settings->results,
                     settings->transaction_timeout_ms);
    apply_settings(worker, config->settings);
    pipeline_restart(worker, NULL);
}

/* Returns whether the worker is active. A manually driven worker stays inactive until its first
 * command. Initializing earlier would fence any other worker with the same transactional ID. */
static bool has_started(const struct worker *worker)
{
    return worker->settings->by_itself || worker->records_requested > 0 || worker->stepping ||
           worker->txn.state != TXN_UNINITIALIZED || worker->offset >= 0;
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct worker *worker = core;
    struct client_response response;
    worker->now = worker->client.now = in->now;
    worker->wall_ms = in->wall_ns / (int64_t)NSEC_PER_MS;
    if (in->kind == INPUT_SETTINGS)
        apply_settings(worker, in->settings);
    else if (in->kind == INPUT_ORDER)
        worker_handle_command(worker, in, out);
    while (kafka_client_next_response(&worker->client, in, &response, out))
        worker_handle_response(worker, &response, out);
    kafka_client_refresh_if_due(&worker->client, out);
    worker->deadline = NSEC_NEVER;
    if (!has_started(worker))
        return;
    if (worker->partition < worker->client.n_partitions)
        pipeline_advance(worker, out);
    if (worker_is_transactional(worker))
        txn_manager_advance(&worker->txn, &worker->client, out);
}

static nsec deadline(const void *core)
{
    const struct worker *worker = core;
    nsec client = kafka_client_deadline(&worker->client);
    nsec txn = worker_is_transactional(worker) && has_started(worker)
                   ? txn_manager_deadline(&worker->txn)
                   : NSEC_NEVER;
    nsec due = client < txn ? client : txn;
    return worker->deadline < due ? worker->deadline : due;
}

static void view(const void *core, struct out *out)
{
    const struct worker *worker = core;
    Worker__NodeView m = WORKER__NODE_VIEW__INIT;
    Writer__Standing transaction;
    txn_manager_fill_view(&worker->txn, &transaction);
    m.client_id = worker->settings->client_id;
    m.partition = worker->partition;
    m.offset = worker->offset;
    m.done = worker->records_done;
    m.step = (char *)(uintptr_t)step_name(*worker->step);
    m.transaction = worker_is_transactional(worker) ? &transaction : NULL;
    out_view(out, &m.base);
}

static void check(const void *core)
{
    const struct worker *worker = core;
    CHECK(worker->n_inputs <= INPUT_RECORDS_MAX);
    CHECK(*worker->step != STEP_END);
    CHECK(worker->n_inputs == 0 || worker->offset < worker->next_offset);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &worker__took__descriptor,          &worker__sent__descriptor,    &worker__wrote__descriptor,
    &worker__marked__descriptor,        &worker__began__descriptor,   &worker__failed__descriptor,
    &writer__named__descriptor,         &writer__ended__descriptor,   &writer__fenced__descriptor,
    &worker__order_refused__descriptor, &worker__stepped__descriptor, NULL,
};
static const struct fsm_table *const machines[] = {&txn_manager_machine, NULL};
static const char *const orders[] = {"work", "step", NULL};

const struct core_ops worker_ops = {
    .name = "worker",
    .summary = "Kafka workers that process records at most once, at least once, or exactly once",
    .usual_nodes = 1,
    .size = sizeof(struct worker),
    .message = &worker__message__descriptor,
    .settings = &worker__settings__descriptor,
    .view_type = &worker__node_view__descriptor,
    .traces = traces,
    .first_step_trace = &worker__stepped__descriptor,
    .machines = machines,
    .orders = orders,
    .schema = schema_worker,
    .defaults = worker_default_settings,
    .accept = worker_validate_settings,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = view,
    .check = check,
};
