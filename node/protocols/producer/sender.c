/* The sender collects records into batches, sends each partition's batches in order, and retries
 * them until delivery.timeout.ms has passed.
 *
 * An idempotent producer gives its records sequence numbers in each partition, so the broker can
 * discard retries and reject batches that are out of order. An abandoned batch may leave a gap that
 * blocks all later batches. The producer then gets a new ID or epoch and starts again at 0. */
#include "codec/kafka_errors.h"
#include "codec/record_batch.h"
#include "core/step_memory.h"
#include "protocols/producer/state.h"

#include <string.h>

enum {
    RECORD_OVERHEAD = 20, /* The approximate size of a record without its key and value. */
    WINDOW = 5, /* A broker recognizes a retry only among a producer's latest five batches. */
};

/* --- batches --- */

static uint32_t estimate_record_size(const struct queued_action *item)
{
    return (uint32_t)RECORD_OVERHEAD + item->key.len + item->value.len;
}

static bool is_batch_open(const struct producer *producer, const struct producer_batch *batch)
{
    return !batch->next && batch->attempts == 0 && batch->bytes < producer->settings->batch_size;
}

bool sender_has_open_batch(const struct producer *producer, uint32_t partition)
{
    const struct producer_batch *batch = producer->queues[partition].last;
    return batch && is_batch_open(producer, batch);
}

/* Adds a record to its partition's open batch, or starts a new batch if the record does not fit. */
void sender_append_record(struct producer *producer, struct queued_action *item, struct out *out)
{
    struct partition_queue *queue = &producer->queues[choose_partition(producer, item, out)];
    struct producer_batch *batch = queue->last;
    if (!batch || !is_batch_open(producer, batch) ||
        batch->bytes + estimate_record_size(item) > producer->settings->batch_size) {
        batch = memory_alloc(producer->memory, sizeof *batch);
        if (!batch) { /* The node has reached its memory limit, so the record is dropped. */
            memory_free(producer->memory, item);
            return;
        }
        *(queue->last ? &queue->last->next : &queue->first) = batch;
        queue->last = batch;
        batch->created_at = producer->now;
        batch->sequence = -1;
        batch->tag = ++producer->last_tag;
    }
    *(batch->last ? &batch->last->next : &batch->first) = item;
    batch->last = item;
    batch->bytes += estimate_record_size(item);
    batch->n++;
    producer->waiting++;
}

static uint32_t *list_record_numbers(const struct producer_batch *batch, struct out *out)
{
    uint32_t *numbers = step_alloc(out, batch->n * sizeof *numbers), n = 0;
    for (const struct queued_action *item = batch->first; item; item = item->next)
        numbers[n++] = item->number;
    return numbers;
}

static void remove_batch(struct producer *producer, struct partition_queue *queue,
                         struct producer_batch **at)
{
    struct producer_batch *batch = *at;
    *at = batch->next;
    /* Find the new tail. This is quick, because only batches that were sent can precede a batch
     * that is removed. */
    if (queue->last == batch)
        for (queue->last = queue->first; queue->last && queue->last->next;)
            queue->last = queue->last->next;
    producer->waiting -= batch->n;
    for (struct queued_action *item = batch->first, *next; item; item = next) {
        next = item->next;
        memory_free(producer->memory, item);
    }
    memory_free(producer->memory, batch);
}

/* Sets the fields that all events about a batch share. */
#define SET_BATCH_FIELDS(m, b, in)                                                                 \
    ((m).n_numbers = (b)->n, (m).numbers = list_record_numbers(b, out), (m).partition = (in))

/* Gives up on a batch after its delivery timeout, a fatal error, or the failure of its transaction.
 * The broker may still have written it. If the batch had sequence numbers, the producer no longer
 * knows which number the broker expects, so it needs a new ID or epoch. */
static void abandon_batch(struct producer *producer, uint32_t partition, struct producer_batch **at,
                          struct out *out)
{
    Producer__GaveUp event = PRODUCER__GAVE_UP__INIT;
    SET_BATCH_FIELDS(event, *at, partition);
    event.why =
        (char *)(uintptr_t)((*at)->last_error ? (*at)->last_error : "nobody leads the partition");
    out_trace(out, &event.base);
    producer->needs_new_id = producer->needs_new_id || (*at)->sequence >= 0;
    /* A transaction must also abort if it loses a batch that was never sent. */
    if (producer_is_transactional(producer) && producer->client.edition >= 2)
        producer->needs_new_id = true;
    producer->abandoned += (*at)->n;
    remove_batch(producer, &producer->queues[partition], at);
}

bool sender_has_sent_all(const struct producer *producer)
{
    for (uint32_t i = 0; i < producer->client.n_partitions; i++)
        for (const struct producer_batch *batch = producer->queues[i].first; batch;
             batch = batch->next)
            if (!batch->in_flight)
                return false;
    return true;
}

/* Abandons all batches, so that the transaction can abort without waiting for their
 * acknowledgments. The producer keeps its epoch, so only transaction verification can stop a late
 * batch. */
void sender_abandon_all(struct producer *producer, struct out *out)
{
    bool needed_new_id = producer->needs_new_id;
    for (uint32_t i = 0; i < producer->client.n_partitions; i++)
        while (producer->queues[i].first) {
            producer->queues[i].first->last_error = "its transaction was aborted";
            abandon_batch(producer, i, &producer->queues[i].first, out);
        }
    producer->needs_new_id = needed_new_id;
}

/* --- sending --- */

static struct bytes encode_batch(const struct producer *producer,
                                 const struct producer_batch *batch, struct out *out)
{
    struct record *records = step_alloc(out, batch->n * sizeof *records);
    bool transactional = producer_is_transactional(producer);
    struct record_batch header = {
        .attributes = transactional ? RECORD_BATCH_TRANSACTIONAL : 0,
        .base_timestamp = batch->first->timestamp_ms,
        .max_timestamp = producer->settings->omit_max_timestamp ? -1 : batch->last->timestamp_ms,
        .leader_epoch = -1,
        .producer_id = batch->sequence < 0 ? -1 : producer->id,
        .producer_epoch = batch->sequence < 0 ? -1 : producer->epoch,
        .base_sequence = batch->sequence,
        .last_offset_delta = (int32_t)batch->n - 1,
        .count = batch->n};
    uint32_t n = 0;
    for (const struct queued_action *item = batch->first; item; item = item->next, n++)
        records[n] = (struct record){
            .offset = n,
            .timestamp = item->timestamp_ms,
            .key = item->no_key ? bytes_of(NULL, 0) : text_to_bytes(&item->key),
            .value = item->tombstone ? bytes_of(NULL, 0) : text_to_bytes(&item->value)};
    return record_batch_write(&header, records, out->arena);
}

static void emit_batch_sent(const struct producer *producer, uint32_t partition,
                            const struct producer_batch *batch, struct out *out)
{
    Producer__Sent event = PRODUCER__SENT__INIT;
    SET_BATCH_FIELDS(event, batch, partition);
    event.broker = producer->client.leaders[partition];
    event.acks = producer->acks;
    event.attempt = batch->attempts;
    event.producer = batch->sequence < 0 ? -1 : producer->id;
    event.epoch = producer->epoch;
    event.sequence = batch->sequence;
    out_trace(out, &event.base);
}

/* Sends a batch to the partition's leader. An idempotent retry carries the same sequence numbers,
 * so the broker can recognize it. With acks=0, no response comes, so the batch is never retried. */
static void send_batch(struct producer *producer, uint32_t partition, struct producer_batch *batch,
                       struct out *out)
{
    struct kafka_produce_partition entry = {(int32_t)partition, encode_batch(producer, batch, out)};
    struct kafka_produce_topic topic = {bytes_str(producer->client.topic), {&entry, 1}};
    bool downgrade_acks =
        producer->acks == ACKS_ALL && producer_has_flaw(producer, PRODUCER__FLAW__TRUST_LEADER);
    struct bytes name = producer_is_transactional(producer) ? bytes_str(producer->transactional_id)
                                                            : bytes_of(NULL, 0);
    struct kafka_produce_request request = {.transactional_id = name,
                                            .acks = downgrade_acks ? 1 : producer->acks,
                                            .timeout_ms =
                                                (int32_t)producer->settings->request_timeout_ms,
                                            .topics = {&topic, 1}};
    node_id leader = producer->client.leaders[partition];
    batch->attempts++;
    batch->last_error = "no answer came";
    emit_batch_sent(producer, partition, batch, out);
    if (producer->acks == 0)
        kafka_client_send_untracked(&producer->client, leader, KAFKA_PRODUCE, &request, out);
    else
        batch->in_flight = kafka_client_send(&producer->client, leader, KAFKA_PRODUCE, &request, 0,
                                             batch->tag, out);
    batch->retry_at =
        batch->in_flight
            ? 0
            : kafka_client_time_after(&producer->client, producer->settings->retry_backoff_ms);
}

static bool is_idempotent(const struct producer *producer)
{
    return producer->settings->enable_idempotence && producer->acks == ACKS_ALL &&
           (producer_is_transactional(producer) ||
            !producer_has_flaw(producer, PRODUCER__FLAW__NO_IDEMPOTENCE));
}

/* Assigns sequence numbers if the batch needs them, and returns false if the batch must wait. It
 * waits for a producer ID, for its partition to join the transaction, and for a free slot in the
 * broker's window of five batches. */
static bool try_assign_sequence(struct producer *producer, uint32_t partition,
                                struct producer_batch *batch)
{
    struct partition_queue *queue = &producer->queues[partition];
    if (!is_idempotent(producer) || batch->sequence >= 0)
        return true;
    if (producer->id < 0 || producer->needs_new_id ||
        (producer_is_transactional(producer) &&
         !txn_manager_ensure_partition(&producer->txn, partition)))
        return false;
    if (queue->first->sequence >= 0 && queue->batches_sequenced - queue->first->ordinal >= WINDOW)
        return false;
    batch->ordinal = queue->batches_sequenced++;
    batch->sequence = queue->next_sequence;
    queue->next_sequence += (int32_t)batch->n;
    return true;
}

/* Returns when the batch may be sent. An open batch waits for linger.ms to collect more records,
 * and a retry waits for its backoff. */
static nsec batch_ready_at(const struct producer *producer, const struct producer_batch *batch)
{
    nsec linger = producer->settings->linger_ms * NSEC_PER_MS;
    return batch->attempts > 0              ? batch->retry_at
           : is_batch_open(producer, batch) ? batch->created_at + linger
                                            : batch->created_at;
}

static void wake_at(struct producer *producer, nsec deadline)
{
    producer->deadline = deadline < producer->deadline ? deadline : producer->deadline;
}

/* Returns true if a batch is not worth sending, because its transaction can no longer commit. */
static bool is_unsent_in_failed_transaction(const struct producer *producer,
                                            const struct producer_batch *batch)
{
    return producer_is_transactional(producer) && !batch->in_flight &&
           (producer->needs_new_id || producer->txn.state == TXN_FENCED);
}

/* Sends a partition's ready batches in order, up to the limit on requests in flight, and abandons
 * those that have expired. A retry waits until no earlier batch is in flight. A batch may overtake
 * only a batch that is waiting for a new producer ID. */
static void send_ready_batches(struct producer *producer, uint32_t partition, struct out *out)
{
    struct partition_queue *queue = &producer->queues[partition];
    uint32_t in_flight = 0,
             max_in_flight = producer->settings->max_in_flight_requests_per_connection;
    for (struct producer_batch **at = &queue->first, *batch; (batch = *at);) {
        nsec expires_at = batch->created_at + producer->settings->delivery_timeout_ms * NSEC_PER_MS;
        wake_at(producer, out_has_room(out) ? expires_at : producer->now);
        if (!out_has_room(out))
            return;
        if (producer->now >= expires_at || is_unsent_in_failed_transaction(producer, batch)) {
            abandon_batch(producer, partition, at, out);
            continue;
        }
        at = &batch->next;
        if (batch->in_flight) {
            in_flight++;
            continue;
        }
        if (producer->now < batch_ready_at(producer, batch)) {
            wake_at(producer, batch_ready_at(producer, batch));
            return;
        }
        if (producer->client.leaders[partition] == NODE_NONE || in_flight >= max_in_flight ||
            (batch->attempts > 0 && in_flight > 0))
            return;
        if (try_assign_sequence(producer, partition, batch)) {
            send_batch(producer, partition, batch, out);
            in_flight += batch->in_flight;
        } else if (batch->attempts == 0) {
            /* Stop here, because later batches must wait too. If the last batch is still collecting
             * records, wake up when its linger.ms ends. */
            if (producer->now < batch_ready_at(producer, queue->last))
                wake_at(producer, batch_ready_at(producer, queue->last));
            return;
        }
    }
}

/* --- the producer ID --- */

/* Returns whether any sent batch with sequence numbers is still unacknowledged. The producer must
 * then keep its ID, because resending the batch under a new ID could duplicate it. */
static bool has_unresolved_sequences(const struct producer *producer)
{
    for (uint32_t i = 0; i < producer->client.n_partitions; i++)
        for (const struct producer_batch *batch = producer->queues[i].first;
             batch && batch->attempts > 0; batch = batch->next)
            if (batch->sequence >= 0)
                return true;
    return false;
}

static void request_producer_id_if_needed(struct producer *producer, struct out *out)
{
    struct kafka_init_producer_id_request request = {
        .transaction_timeout_ms = INT32_MAX, .producer_id = -1, .producer_epoch = -1};
    bool needs_id = is_idempotent(producer) && (producer->id < 0 || producer->needs_new_id) &&
                    !producer_is_transactional(producer);
    if (!needs_id || producer->init_in_flight ||
        kafka_client_any_broker(&producer->client) == NODE_NONE ||
        has_unresolved_sequences(producer))
        return;
    if (producer->now >= producer->init_retry_at)
        producer->init_in_flight =
            kafka_client_send(&producer->client, kafka_client_any_broker(&producer->client),
                              KAFKA_INIT_PRODUCER_ID, &request, 0, 0, out);
    else
        wake_at(producer, producer->init_retry_at);
}

static void reset_sequences(struct producer *producer, int64_t id, int16_t epoch)
{
    producer->id = id;
    producer->epoch = epoch;
    producer->needs_new_id = false;
    for (uint32_t i = 0; i < CLIENT_PARTITIONS_MAX; i++)
        producer->queues[i].next_sequence = 0;
}

static void handle_init_producer_id_response(struct producer *producer,
                                             const struct kafka_init_producer_id_response *response)
{
    producer->init_in_flight = false;
    producer->init_retry_at =
        kafka_client_time_after(&producer->client, producer->settings->retry_backoff_ms);
    if (response && !response->error)
        reset_sequences(producer, response->producer_id, response->producer_epoch);
}

static void handle_transaction_response(struct producer *producer,
                                        const struct client_response *response, struct out *out)
{
    const struct txn_manager *txn = &producer->txn;
    bool was_initialized = txn->state != TXN_UNINITIALIZED;
    txn_manager_handle_response(&producer->txn, &producer->client, response, out);
    if (!was_initialized && txn->state == TXN_READY)
        reset_sequences(producer, txn->producer, txn->epoch);
}

/* --- responses --- */

static struct producer_batch **find_sent_batch(struct producer *producer, uint64_t tag,
                                               uint32_t *partition)
{
    for (*partition = 0; *partition < producer->client.n_partitions; ++*partition)
        for (struct producer_batch **at = &producer->queues[*partition].first;
             *at && (*at)->attempts > 0; at = &(*at)->next)
            if ((*at)->tag == tag)
                return at;
    return NULL;
}

/* Frees a batch that the broker has acknowledged, so the producer will never resend it. From now
 * on, the records are only as safe as the acks setting made them. */
static void complete_batch(struct producer *producer, uint32_t partition,
                           struct producer_batch **at, int64_t offset, struct out *out)
{
    Producer__Confirmed event = PRODUCER__CONFIRMED__INIT;
    SET_BATCH_FIELDS(event, *at, partition);
    event.offset = offset;
    event.acks = producer->acks;
    event.took_ns = producer->now - (*at)->created_at;
    out_trace(out, &event.base);
    producer->acknowledged += (*at)->n;
    if (offset >= 0)
        producer->queues[partition].acknowledged = offset + (*at)->n;
    remove_batch(producer, &producer->queues[partition], at);
}

/* Returns true for the errors that a retry cannot fix. */
static bool is_fatal_error(int error)
{
    return error == KAFKA_MESSAGE_TOO_LARGE || error == KAFKA_INVALID_RECORD ||
           error == KAFKA_INVALID_TOPIC || error == KAFKA_INVALID_REQUIRED_ACKS ||
           error == KAFKA_INVALID_TXN_STATE || error == KAFKA_INVALID_PRODUCER_ID_MAPPING;
}

/* Returns true if the broker has rejected the batch's producer ID, epoch, or sequence number. */
static bool is_sequence_error(int error)
{
    return error == KAFKA_OUT_OF_ORDER_SEQUENCE || error == KAFKA_UNKNOWN_PRODUCER_ID ||
           error == KAFKA_INVALID_PRODUCER_EPOCH;
}

/* Schedules a retry unless the error is fatal, and refreshes the metadata in case the leader has
 * changed. After a timeout, the batch may already be in the log, so without idempotence the retry
 * can create duplicates. */
static void handle_batch_failure(struct producer *producer, uint32_t partition,
                                 struct producer_batch **at, int error, struct out *out)
{
    struct producer_batch *batch = *at;
    Producer__Failed event = PRODUCER__FAILED__INIT;
    SET_BATCH_FIELDS(event, batch, partition);
    batch->last_error = error ? kafka_error_name(error) : "no answer came";
    event.why = (char *)(uintptr_t)batch->last_error;
    out_trace(out, &event.base);
    batch->in_flight = false;
    batch->retry_at =
        kafka_client_time_after(&producer->client, producer->settings->retry_backoff_ms);
    kafka_client_schedule_refresh(&producer->client);
    bool first = at == &producer->queues[partition].first;
    if (producer_is_transactional(producer) && is_producer_fenced_error(error))
        txn_manager_fence(&producer->txn, batch->last_error, out);
    if (is_sequence_error(error) && (first || producer->needs_new_id)) {
        /* Give this batch new sequence numbers under a new producer ID or epoch, because no retry
         * of an earlier batch will fill the gap before it. */
        batch->sequence = -1;
        producer->needs_new_id = true;
    }
    if (is_fatal_error(error) || batch->attempts > producer->settings->retries)
        abandon_batch(producer, partition, at, out);
}

static void handle_produce_response(struct producer *producer,
                                    const struct client_response *response, struct out *out)
{
    const struct kafka_produce_response *body = response->body;
    bool valid = body && body->topics.n == 1 && body->topics.at[0].partitions.n == 1;
    const struct kafka_produced_partition *result = valid ? body->topics.at[0].partitions.at : NULL;
    uint32_t partition;
    struct producer_batch **at = find_sent_batch(producer, response->tag, &partition);
    if (!at) /* The batch has been abandoned. */
        return;
    if (result && (!result->error || result->error == KAFKA_DUPLICATE_SEQUENCE))
        complete_batch(producer, partition, at, result->base_offset, out);
    else
        handle_batch_failure(producer, partition, at, result ? result->error : 0, out);
}

void sender_handle_response(struct producer *producer, const struct client_response *response,
                            struct out *out)
{
    if (response->api == KAFKA_PRODUCE)
        handle_produce_response(producer, response, out);
    else if (producer_is_transactional(producer) && response->api != KAFKA_METADATA)
        handle_transaction_response(producer, response, out);
    else if (response->api == KAFKA_INIT_PRODUCER_ID)
        handle_init_producer_id_response(producer, response->body);
}

static void remove_sent_batches(struct producer *producer, uint32_t partition)
{
    struct partition_queue *queue = &producer->queues[partition];
    while (queue->first && queue->first->attempts > 0)
        remove_batch(producer, queue, &queue->first);
}

/* Sends DeleteRecords for acknowledged records and ignores the responses. Kafka Streams trims its
 * repartition topics in the same way. */
static void send_delete_records_if_due(struct producer *producer, struct out *out)
{
    uint32_t interval_ms = producer->settings->delete_records_interval_ms;
    if (interval_ms == 0)
        return;
    for (uint32_t i = 0; producer->now >= producer->delete_at && i < producer->client.n_partitions;
         i++) {
        struct kafka_delete_records_partition partition = {(int32_t)i,
                                                           producer->queues[i].acknowledged};
        struct kafka_delete_records_topic topic = {bytes_str(producer->client.topic),
                                                   {&partition, 1}};
        struct kafka_delete_records_request request = {
            {&topic, 1}, (int32_t)producer->settings->request_timeout_ms};
        if (partition.offset > 0 && producer->client.leaders[i] != NODE_NONE && out_has_room(out))
            kafka_client_send_untracked(&producer->client, producer->client.leaders[i],
                                        KAFKA_DELETE_RECORDS, &request, out);
    }
    if (producer->now >= producer->delete_at)
        producer->delete_at = kafka_client_time_after(&producer->client, interval_ms);
    wake_at(producer, producer->delete_at);
}

void sender_advance(struct producer *producer, struct out *out)
{
    producer->deadline = NSEC_NEVER;
    for (uint32_t i = 0; i < producer->client.n_partitions; i++) {
        send_ready_batches(producer, i, out);
        if (producer->acks == 0) /* No acknowledgments will arrive. */
            remove_sent_batches(producer, i);
    }
    request_producer_id_if_needed(producer, out);
    send_delete_records_if_due(producer, out);
}
