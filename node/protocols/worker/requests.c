/* The worker's requests to the brokers. One request is in flight at a time, and it is retried until
 * it succeeds or the pipeline has to restart. */
#include "codec/kafka_errors.h"
#include "codec/record_batch.h"
#include "core/step_memory.h"
#include "kafka/fetch_filter.h"
#include "protocols/worker/state.h"

#include <inttypes.h>
#include <stdio.h>

enum { EARLIEST = -2, READ_COMMITTED = 1, ACKS_ALL = -1, FETCH_BYTES = 1 << 20 };

static void send_request(struct worker *worker, node_id to, enum kafka_api api, const void *body,
                         uint32_t extra_wait_ms, struct out *out)
{
    bool sent = to && kafka_client_send(&worker->client, to, api, body, extra_wait_ms,
                                        worker->last_tag + 1, out);
    worker->request_tag = sent ? ++worker->last_tag : 0;
    /* Try again later if the destination is unknown or too many requests are in flight. */
    if (!sent) {
        worker->retry_at =
            kafka_client_time_after(&worker->client, worker->settings->retry_backoff_ms);
        worker->deadline =
            worker->retry_at < worker->deadline ? worker->retry_at : worker->deadline;
    }
}

/* --- requests --- */

void request_producer_id(struct worker *worker, struct out *out)
{
    struct kafka_init_producer_id_request request = {
        .transaction_timeout_ms = INT32_MAX, .producer_id = -1, .producer_epoch = -1};
    worker->step_done = worker_is_transactional(worker) ? worker->txn.state == TXN_READY
                                                        : !worker->settings->enable_idempotence;
    /* A transactional worker resets its sequence only for a new producer ID or epoch. Reusing
     * numbers within an epoch would make new results look like duplicates. */
    if (!worker_is_transactional(worker) || worker->sequence_owner != worker->txn.producer ||
        worker->epoch != worker->txn.epoch)
        worker->sequence = 0;
    if (worker->step_done) {
        worker->sequence_owner = worker->txn.producer;
        worker->producer = worker_is_transactional(worker) ? worker->txn.producer : -1;
        worker->epoch = worker->txn.epoch;
    } else if (!worker_is_transactional(worker)) {
        send_request(worker, kafka_client_any_broker(&worker->client), KAFKA_INIT_PRODUCER_ID,
                     &request, 0, out);
    }
}

static void send_find_coordinator(struct worker *worker, struct out *out)
{
    struct kafka_find_coordinator_request request = {.key = bytes_str(worker->settings->group_id)};
    send_request(worker, kafka_client_lookup_broker(&worker->client), KAFKA_FIND_COORDINATOR,
                 &request, 0, out);
}

static void send_list_offsets(struct worker *worker, struct out *out)
{
    struct kafka_list_offsets_partition partition = {
        .index = (int32_t)worker->partition, .current_leader_epoch = -1, .timestamp = EARLIEST};
    struct kafka_list_offsets_topic topic = {bytes_str(worker->client.topic), {&partition, 1}};
    struct kafka_list_offsets_request request = {.replica_id = -1, .topics = {&topic, 1}};
    send_request(worker, worker->client.leaders[worker->partition], KAFKA_LIST_OFFSETS, &request, 0,
                 out);
}

void request_start_offset(struct worker *worker, struct out *out)
{
    int32_t partition = (int32_t)worker->partition;
    struct kafka_topic_partitions topic = {bytes_str(worker->client.topic), {&partition, 1}};
    struct kafka_offset_fetch_request request = {
        bytes_str(worker->settings->group_id), {&topic, 1}, .require_stable = true};
    if (worker->reset_to_earliest)
        send_list_offsets(worker, out);
    else if (!worker->coordinator)
        send_find_coordinator(worker, out);
    else
        send_request(worker, worker->coordinator, KAFKA_OFFSET_FETCH, &request, 0, out);
}

void send_fetch(struct worker *worker, struct out *out)
{
    uint32_t wait_ms = worker->settings->fetch_max_wait_ms;
    struct kafka_fetch_partition partition = {.index = (int32_t)worker->partition,
                                              .current_leader_epoch = -1,
                                              .fetch_offset = worker->offset,
                                              .log_start_offset = -1,
                                              .max_bytes = FETCH_BYTES};
    struct kafka_fetch_topic topic = {bytes_str(worker->client.topic), {&partition, 1}};
    struct kafka_fetch_request request = {.replica_id = -1,
                                          .max_wait_ms = (int32_t)wait_ms,
                                          .min_bytes = 1,
                                          .max_bytes = FETCH_BYTES,
                                          .isolation_level = READ_COMMITTED,
                                          .session_epoch = -1,
                                          .topics = {&topic, 1},
                                          .rack = bytes_str("")};
    send_request(worker, worker->client.leaders[worker->partition], KAFKA_FETCH, &request, wait_ms,
                 out);
}

void send_offset_commit(struct worker *worker, struct out *out)
{
    struct kafka_offset_commit_partition partition = {.index = (int32_t)worker->partition,
                                                      .offset = worker->next_offset,
                                                      .leader_epoch = -1,
                                                      .timestamp = -1};
    struct kafka_offset_commit_topic topic = {bytes_str(worker->client.topic), {&partition, 1}};
    struct kafka_offset_commit_request request = {.group_id = bytes_str(worker->settings->group_id),
                                                  .generation_id = -1,
                                                  .member_id = bytes_str(""),
                                                  .retention_time_ms = -1,
                                                  .topics = {&topic, 1}};
    if (worker->coordinator)
        send_request(worker, worker->coordinator, KAFKA_OFFSET_COMMIT, &request, 0, out);
    else
        send_find_coordinator(worker, out);
}

/* --- producing results --- */

static int64_t *list_input_offsets(const struct worker *worker, struct out *out)
{
    int64_t *offsets = step_alloc(out, worker->n_inputs * sizeof *offsets);
    for (uint32_t i = 0; i < worker->n_inputs; i++)
        offsets[i] = worker->inputs[i].offset;
    return offsets;
}

/* Sets the fields that all events about the input records share. */
#define SET_INPUT_FIELDS(m)                                                                        \
    ((m).partition = worker->partition, (m).n_offsets = worker->n_inputs,                          \
     (m).offsets = list_input_offsets(worker, out))

/* Encodes one result per input record as a batch. Each result's key is the partition and offset of
 * its input record, so that a checker can find lost and duplicated results. */
static struct bytes encode_results(const struct worker *worker, struct out *out)
{
    enum { KEY_MAX = 40 };
    struct record *records = step_alloc(out, worker->n_inputs * sizeof *records);
    struct record_batch header = {
        .attributes = worker_is_transactional(worker) ? RECORD_BATCH_TRANSACTIONAL : 0,
        .base_timestamp = worker->timestamp_ms,
        .max_timestamp = worker->timestamp_ms,
        .leader_epoch = -1,
        .producer_id = worker->producer,
        .producer_epoch = worker->producer < 0 ? -1 : worker->epoch,
        .base_sequence = worker->producer < 0 ? -1 : worker->sequence,
        .last_offset_delta = (int32_t)worker->n_inputs - 1,
        .count = worker->n_inputs};
    for (uint32_t i = 0; i < worker->n_inputs; i++) {
        char *key = step_alloc(out, KEY_MAX);
        (void)snprintf(key, KEY_MAX, "%u/%" PRId64, worker->partition, worker->inputs[i].offset);
        records[i] = (struct record){.offset = i,
                                     .timestamp = worker->timestamp_ms,
                                     .key = bytes_str(key),
                                     .value = text_to_bytes(&worker->inputs[i].value)};
    }
    return record_batch_write(&header, records, out->arena);
}

static void emit_results_sent(const struct worker *worker, struct out *out)
{
    Worker__Sent event = WORKER__SENT__INIT;
    SET_INPUT_FIELDS(event);
    event.to = worker->output_partition;
    event.attempt = worker->attempts;
    event.producer = worker->producer;
    event.epoch = worker->epoch;
    event.sequence = worker->producer < 0 ? -1 : worker->sequence;
    out_trace(out, &event.base);
}

static void request_output_leader(struct worker *worker, struct out *out)
{
    struct kafka_metadata_wanted topic = {.name = bytes_str(worker->settings->results)};
    struct kafka_metadata_request request = {.topics = {&topic, 1},
                                             .allow_auto_topic_creation = true};
    send_request(worker, kafka_client_any_broker(&worker->client), KAFKA_METADATA, &request, 0,
                 out);
}

/* Sends the results with acks=all. With idempotence, a retry reuses its sequence numbers and is not
 * appended twice. That protection ends at a restart, because the worker gets a new producer ID or
 * epoch; only a transaction prevents duplicates then. */
void send_results(struct worker *worker, struct out *out)
{
    if (!worker->output_leader) {
        request_output_leader(worker, out);
        return;
    }
    if (worker_is_transactional(worker) &&
        !txn_manager_ensure_partition(&worker->txn, worker->output_partition))
        return;
    worker->timestamp_ms = worker->attempts++ ? worker->timestamp_ms : worker->wall_ms;
    struct kafka_produce_partition partition = {(int32_t)worker->output_partition,
                                                encode_results(worker, out)};
    struct kafka_produce_topic topic = {bytes_str(worker->settings->results), {&partition, 1}};
    struct kafka_produce_request request = {
        .transactional_id = worker_is_transactional(worker) ? bytes_str(worker->transactional_id)
                                                            : bytes_of(NULL, 0),
        .acks = ACKS_ALL,
        .timeout_ms = (int32_t)worker->settings->request_timeout_ms,
        .topics = {&topic, 1}};
    emit_results_sent(worker, out);
    send_request(worker, worker->output_leader, KAFKA_PRODUCE, &request, 0, out);
}

/* --- response handlers, which return an error code or 0 --- */

static int handle_init_producer_id_response(struct worker *worker,
                                            const struct kafka_init_producer_id_response *response)
{
    worker->producer = response->producer_id;
    worker->epoch = response->producer_epoch;
    worker->step_done = !response->error;
    return response->error;
}

static int handle_find_coordinator_response(struct worker *worker,
                                            const struct kafka_find_coordinator_response *response)
{
    worker->coordinator =
        response->error || response->node_id <= 0 ? NODE_NONE : (node_id)response->node_id;
    return worker->coordinator ? 0 : KAFKA_COORDINATOR_NOT_AVAILABLE;
}

/* Starts at the committed offset, or at the start of the log if there is no valid one. The worker
 * keeps nothing on disk, so this offset alone decides which records are repeated or skipped. */
static void start_at_offset(struct worker *worker, int64_t offset, struct out *out)
{
    Worker__Began event = WORKER__BEGAN__INIT;
    event.partition = worker->partition;
    event.offset = worker->offset = offset;
    event.bookmark = !worker->reset_to_earliest;
    out_trace(out, &event.base);
    worker->step_done = true;
}

static int handle_offset_fetch_response(struct worker *worker,
                                        const struct kafka_offset_fetch_response *response,
                                        struct out *out)
{
    const struct kafka_offset_fetched_partition *p =
        response->topics.n == 1 && response->topics.at->partitions.n == 1
            ? response->topics.at->partitions.at
            : NULL;
    int error = response->error || !p ? response->error : p->error;
    if (error || !p)
        return error ? error : KAFKA_UNKNOWN_SERVER_ERROR;
    worker->reset_to_earliest = p->offset < 0;
    if (!worker->reset_to_earliest)
        start_at_offset(worker, p->offset, out);
    return 0;
}

static int handle_list_offsets_response(struct worker *worker,
                                        const struct kafka_list_offsets_response *response,
                                        struct out *out)
{
    const struct kafka_listed_offset *p =
        response->topics.n == 1 && response->topics.at->partitions.n == 1
            ? response->topics.at->partitions.at
            : NULL;
    if (p && !p->error && p->offset >= 0)
        start_at_offset(worker, p->offset, out);
    return p ? p->error : KAFKA_UNKNOWN_SERVER_ERROR;
}

/* Adds a batch's records to the current inputs. Returns false if it reaches the limit first. */
static bool collect_inputs(struct worker *worker, const struct record_batch *batch,
                           const struct record *records)
{
    uint32_t limit = worker->settings->max_poll_records;
    if (!worker->settings->by_itself && worker->records_requested < limit)
        limit = worker->stepping ? 1 : worker->records_requested;
    for (uint32_t i = 0; i < batch->count; i++) {
        if (records[i].offset < worker->next_offset)
            continue; /* Skip earlier records, which arrive because batches are sent whole. */
        if (worker->n_inputs >= limit)
            return false;
        worker->inputs[worker->n_inputs++] =
            (struct input_record){records[i].offset, text_from_bytes(records[i].value)};
        worker->next_offset = records[i].offset + 1;
    }
    worker->next_offset = batch->base_offset + batch->last_offset_delta + 1;
    return true;
}

static void emit_records_fetched(const struct worker *worker, struct out *out)
{
    Worker__Took event = WORKER__TOOK__INIT;
    SET_INPUT_FIELDS(event);
    out_trace(out, &event.base);
}

/* Collects up to max_poll_records input records. Records of aborted transactions are skipped, so
 * the worker never produces a result from input that was rolled back. */
static int handle_fetch_response(struct worker *worker, const struct kafka_fetch_response *response,
                                 struct out *out)
{
    const struct kafka_fetched_partition *fetched =
        response->topics.n == 1 && response->topics.at->partitions.n == 1
            ? response->topics.at->partitions.at
            : NULL;
    int error = response->error || !fetched ? response->error : fetched->error;
    if (error || !fetched)
        return error ? error : KAFKA_UNKNOWN_SERVER_ERROR;
    struct fetch_filter filter = fetch_filter_create(fetched, out);
    struct bytes remaining = fetched->records;
    struct record_batch batch;
    struct record *records = NULL;
    worker->next_offset = worker->offset;
    for (bool more = true; more && record_batch_read(remaining, &batch) == 1;
         remaining = bytes_of(remaining.base + batch.whole.len, remaining.len - batch.whole.len)) {
        bool visible = fetch_filter_accepts(&filter, &batch);
        if (!record_batch_checksum_ok(&batch) ||
            (visible && record_batch_unpack(&batch, out->arena, &records)))
            break; /* The corrupt batch will be fetched again. */
        if (visible)
            more = collect_inputs(worker, &batch, records);
        else
            worker->next_offset = batch.base_offset + batch.last_offset_delta + 1;
    }
    worker->step_done = worker->n_inputs > 0;
    worker->attempts = 0;
    if (worker->step_done)
        emit_records_fetched(worker, out);
    else
        worker->offset = worker->next_offset;
    if (worker->stepping && worker->steps_requested > 0 && fetched->records.len == 0) {
        worker->steps_requested = 0;
        worker_reject_command(worker->step_command, "there is no new record to process", out);
    }
    return 0;
}

static int handle_metadata_response(struct worker *worker,
                                    const struct kafka_metadata_response *response)
{
    const struct kafka_metadata_topic *t = response->topics.n == 1 ? response->topics.at : NULL;
    if (!t || t->error || t->partitions.n == 0)
        return t && t->error ? t->error : KAFKA_LEADER_NOT_AVAILABLE;
    worker->output_partition = worker->partition % t->partitions.n;
    for (uint32_t i = 0; i < t->partitions.n; i++)
        if (t->partitions.at[i].index == (int32_t)worker->output_partition &&
            t->partitions.at[i].leader_id > 0)
            worker->output_leader = (node_id)t->partitions.at[i].leader_id;
    return worker->output_leader ? 0 : KAFKA_LEADER_NOT_AVAILABLE;
}

/* Handles a Produce response. On success, all in-sync replicas have the results. Inside a
 * transaction, they stay hidden from read_committed consumers until the commit. Otherwise they are
 * visible now, whether or not the input offset is ever committed. */
static int handle_produce_response(struct worker *worker,
                                   const struct kafka_produce_response *response, struct out *out)
{
    const struct kafka_produced_partition *p =
        response->topics.n == 1 && response->topics.at->partitions.n == 1
            ? response->topics.at->partitions.at
            : NULL;
    if (!p || (p->error && p->error != KAFKA_DUPLICATE_SEQUENCE))
        return p ? p->error : KAFKA_UNKNOWN_SERVER_ERROR;
    Worker__Wrote event = WORKER__WROTE__INIT;
    SET_INPUT_FIELDS(event);
    event.to = worker->output_partition;
    event.offset = p->base_offset;
    out_trace(out, &event.base);
    worker->sequence += (int32_t)worker->n_inputs;
    worker->step_done = true;
    return 0;
}

void emit_offset_committed(const struct worker *worker, struct out *out)
{
    Worker__Marked event = WORKER__MARKED__INIT;
    event.partition = worker->partition;
    event.offset = worker->next_offset;
    out_trace(out, &event.base);
}

/* Handles an OffsetCommit response. After a successful commit, a restarted worker will not fetch
 * these records again, so a crash loses any results that are not yet written. */
static int handle_offset_commit_response(struct worker *worker,
                                         const struct kafka_offset_commit_response *response,
                                         struct out *out)
{
    const struct kafka_partition_error *p =
        response->topics.n == 1 && response->topics.at->partitions.n == 1
            ? response->topics.at->partitions.at
            : NULL;
    if (!p || p->error)
        return p ? p->error : KAFKA_UNKNOWN_SERVER_ERROR;
    emit_offset_committed(worker, out);
    worker->step_done = true;
    return 0;
}

static int dispatch_response(struct worker *worker, const struct client_response *response,
                             struct out *out)
{
    const void *body = response->body;
    switch (response->api) {
    case KAFKA_INIT_PRODUCER_ID:
        return handle_init_producer_id_response(worker, body);
    case KAFKA_FIND_COORDINATOR:
        return handle_find_coordinator_response(worker, body);
    case KAFKA_OFFSET_FETCH:
        return handle_offset_fetch_response(worker, body, out);
    case KAFKA_LIST_OFFSETS:
        return handle_list_offsets_response(worker, body, out);
    case KAFKA_FETCH:
        return handle_fetch_response(worker, body, out);
    case KAFKA_METADATA:
        return handle_metadata_response(worker, body);
    case KAFKA_PRODUCE:
        return handle_produce_response(worker, body, out);
    default:
        return handle_offset_commit_response(worker, body, out);
    }
}

static bool is_position_out_of_range(const struct client_response *response, int error)
{
    return response->api == KAFKA_FETCH && error == KAFKA_OFFSET_OUT_OF_RANGE;
}

/* Returns true for errors that a retry cannot fix, after which the worker must start over. */
static bool requires_restart(const struct client_response *response, int error)
{
    return error == KAFKA_OUT_OF_ORDER_SEQUENCE || error == KAFKA_UNKNOWN_PRODUCER_ID ||
           error == KAFKA_INVALID_TXN_STATE || error == KAFKA_INVALID_PRODUCER_ID_MAPPING ||
           is_position_out_of_range(response, error);
}

/* Retries a failed request after a backoff, and looks up its leader or coordinator again. A fenced
 * worker stops, because another worker may have taken over its input. Errors in the sequence, the
 * transaction, or the position restart the pipeline. */
static void handle_failure(struct worker *worker, const struct client_response *response, int error,
                           struct out *out)
{
    Worker__Failed event = WORKER__FAILED__INIT;
    const char *why = response->body ? kafka_error_name(error) : "no answer came";
    event.what = (char *)(uintptr_t)kafka_api_name((int)response->api);
    event.why = (char *)(uintptr_t)why;
    out_trace(out, &event.base);
    worker->retry_at = kafka_client_time_after(&worker->client, worker->settings->retry_backoff_ms);
    kafka_client_schedule_refresh(&worker->client);
    if (response->api == KAFKA_PRODUCE)
        worker->output_leader = NODE_NONE;
    else if (response->api == KAFKA_OFFSET_FETCH || response->api == KAFKA_OFFSET_COMMIT)
        worker->coordinator = NODE_NONE;
    if (worker_is_transactional(worker) && is_producer_fenced_error(error))
        txn_manager_fence(&worker->txn, why, out);
    else if (requires_restart(response, error))
        pipeline_restart(worker, out);
    worker->reset_to_earliest =
        worker->reset_to_earliest || is_position_out_of_range(response, error);
}

void worker_handle_response(struct worker *worker, const struct client_response *response,
                            struct out *out)
{
    if (response->tag == 0 && response->api != KAFKA_METADATA)
        txn_manager_handle_response(&worker->txn, &worker->client, response, out);
    if (response->tag == 0 || response->tag != worker->request_tag)
        return;
    worker->request_tag = 0;
    int error = response->body ? dispatch_response(worker, response, out) : KAFKA_REQUEST_TIMED_OUT;
    if (error)
        handle_failure(worker, response, error, out);
}
