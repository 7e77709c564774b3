/* A Produce request appends one batch to each of its partitions. The producer's acks setting
 * decides when the leader responds: never (0), after its own write (1), or after all in-sync
 * replicas have the batch (all). */
#include "base/check.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

#include <string.h>

enum { ACKS_NONE = 0, ACKS_LEADER = 1, ACKS_ALL = -1 };

/* The status of one partition's batch. */
struct produce_status {
    uint32_t topic; /* The topic's index in the request. */
    int32_t index;
    uint32_t log_number;
    uint64_t topic_id;
    uint64_t verification; /* The ID of the pending check with the transaction coordinator, or 0. */
    int32_t leader_epoch;  /* The leader epoch in which the batch was accepted. */
    int16_t error;
    bool duplicate;
    bool acks_pending;
    int64_t offset;
    uint32_t count;
};

struct delayed_produce {
    int16_t acks;
    uint32_t n_topics;
    uint32_t n;
    struct bytes *topics;
    struct produce_status *all;
    nsec deadline; /* When the client's timeout for this request expires. */
    /* The encoded request. It is kept only if a batch must wait for a check with the transaction
     * coordinator. */
    struct bytes frame;
};

/* --- appending --- */

/* Returns whether a timestamp is as close to the current time as the topic requires. As in Kafka, a
 * record without a timestamp (-1) is never out of range. */
static bool is_timestamp_in_range(const struct topic_config *config, int64_t timestamp,
                                  int64_t now_ms)
{
    int64_t limit =
        timestamp < now_ms ? config->timestamp_before_max_ms : config->timestamp_after_max_ms;
    uint64_t distance = timestamp < now_ms ? (uint64_t)now_ms - (uint64_t)timestamp
                                           : (uint64_t)timestamp - (uint64_t)now_ms;
    if (limit == INT64_MAX)
        limit = config->timestamp_difference_max_ms;
    return timestamp == -1 || limit == INT64_MAX || distance <= (uint64_t)limit;
}

/* Parses and checks every record in the batch, as Kafka's LogValidator does. A batch that consumers
 * cannot parse would block its partition. This function also corrects the header's maximum
 * timestamp, because retention and searches by time depend on it. */
static enum kafka_error validate_records(const struct broker *broker, const struct replica *replica,
                                         struct record_batch *batch, struct out *out)
{
    struct record_summary summary;
    struct arena scratch = scratch_acquire(out);
    bool readable = record_batch_summarize(batch, &scratch, &summary);
    scratch_release(&scratch, out);
    if (!readable || (replica->config.compacts && !summary.all_have_keys))
        return KAFKA_INVALID_RECORD;
    if (replica->config.log_append_time) {
        batch->attributes |= RECORD_BATCH_LOG_APPEND_TIME;
        summary.max_timestamp = broker->wall_ms;
    } else if (batch->attributes & RECORD_BATCH_LOG_APPEND_TIME ||
               !is_timestamp_in_range(&replica->config, summary.min_timestamp, broker->wall_ms) ||
               !is_timestamp_in_range(&replica->config, summary.max_timestamp, broker->wall_ms)) {
        return KAFKA_INVALID_TIMESTAMP;
    } else if (batch->max_timestamp == summary.max_timestamp ||
               kafka_has_flaw(broker, KAFKA__FLAW__TRUST_MAX_TIMESTAMP)) {
        return KAFKA_NONE;
    }
    return record_batch_set_max_timestamp(batch, summary.max_timestamp, out->arena)
               ? KAFKA_NONE
               : KAFKA_REQUEST_TIMED_OUT;
}

static enum kafka_error validate_batch(const struct broker *broker, const struct replica *replica,
                                       struct bytes records, struct record_batch *batch,
                                       struct out *out)
{
    int result = records.base ? record_batch_read(records, batch) : ERROR_UNSUPPORTED;
    if (result == ERROR_UNSUPPORTED)
        return KAFKA_INVALID_RECORD;
    if (result != 1 || !record_batch_checksum_ok(batch))
        return KAFKA_CORRUPT_MESSAGE;
    if ((int64_t)batch->whole.len > replica->config.max_message_bytes)
        return KAFKA_MESSAGE_TOO_LARGE;
    if (batch->whole.len != records.len || batch->count != (uint32_t)batch->last_offset_delta + 1 ||
        batch->attributes & RECORD_BATCH_CONTROL ||
        (batch->producer_id >= 0 && batch->base_sequence < 0))
        return KAFKA_INVALID_RECORD;
    return validate_records(broker, replica, batch, out);
}

/* Checks with the transaction coordinator that the batch belongs to an open transaction. A `ticket`
 * of 0 starts the check, and any other value collects the result of an earlier call. */
static enum kafka_error verify_transaction(struct broker *broker, const struct replica *replica,
                                           const struct transactional_producer *producer,
                                           uint64_t ticket, struct produce_status *status,
                                           struct out *out)
{
    enum kafka_error error =
        ticket ? verification_take_result(broker, ticket)
               : verification_begin(broker, replica, producer, &status->verification, out);
    /* Like Kafka, report an unavailable coordinator as NOT_ENOUGH_REPLICAS, because every producer
     * retries after that error. */
    return error == KAFKA_COORDINATOR_NOT_AVAILABLE ? KAFKA_NOT_ENOUGH_REPLICAS : error;
}

/* Assigns offsets to a batch and appends it, if its producer's epoch and sequence number allow
 * that. A retry is not appended again but gets its original offset, which makes the producer
 * idempotent. A gap in the sequence is rejected to preserve order, and an old epoch is rejected to
 * fence a producer that has been replaced. */
static enum kafka_error append_as_leader(struct broker *broker, struct replica *replica,
                                         struct record_batch *batch,
                                         const struct request_context *context,
                                         struct bytes transactional_id, uint64_t ticket,
                                         struct produce_status *status, struct out *out)
{
    bool transactional = batch->attributes & RECORD_BATCH_TRANSACTIONAL;
    if (transactional && !transactional_id.base)
        return KAFKA_INVALID_TXN_STATE; /* No coordinator would ever end this transaction. */
    enum batch_verdict verdict = log_index_validate_batch(&replica->log, batch, &status->offset);
    if (transactional && verdict != BATCH_DUPLICATE && verdict != BATCH_FENCED) {
        struct transactional_producer producer = {transactional_id, batch->producer_id,
                                                  batch->producer_epoch};
        enum kafka_error error =
            verify_transaction(broker, replica, &producer, ticket, status, out);
        if (error || status->verification)
            return error;
    }
    switch (verdict) {
    case BATCH_DUPLICATE:
        status->duplicate = true;
        return KAFKA_NONE;
    case BATCH_OLD_SEQUENCE:
        /* Reject the batch as out of order. Clients would treat DUPLICATE_SEQUENCE as success, but
         * this batch may never have been written, because a producer's first stored batch can have
         * any sequence number. */
        if (!kafka_has_flaw(broker, KAFKA__FLAW__ACKNOWLEDGE_OLD_SEQUENCES))
            return KAFKA_OUT_OF_ORDER_SEQUENCE;
        emit_duplicate_sequence(replica, batch, out);
        return KAFKA_DUPLICATE_SEQUENCE;
    case BATCH_OUT_OF_ORDER:
        return KAFKA_OUT_OF_ORDER_SEQUENCE;
    case BATCH_FENCED:
        emit_producer_fenced(transactional_id, batch->producer_id, batch->producer_epoch,
                             log_index_producer_epoch(&replica->log, batch->producer_id), out);
        return KAFKA_INVALID_PRODUCER_EPOCH;
    case BATCH_OUTSIDE_TRANSACTION:
        return KAFKA_INVALID_TXN_STATE;
    case BATCH_COORDINATOR_FENCED: /* This applies only to transaction markers. */
    case BATCH_NEW:
        break;
    }
    int16_t error =
        abort_hanging_transaction(broker, replica, batch->producer_id, batch->producer_epoch, out);
    if (error)
        return error;
    batch->base_offset = status->offset = replica->log.end;
    batch->leader_epoch = replica->leader_epoch;
    return replica_append(broker, replica, batch, context->client_name, out) ? KAFKA_NONE
                                                                             : KAFKA_STORAGE_ERROR;
}

/* Writes a batch to one partition, which this broker must lead. A write with acks=all is rejected
 * while the ISR is smaller than min.insync.replicas, because too few replicas would hold the
 * batch. */
static enum kafka_error produce_to_partition(struct broker *broker,
                                             const struct request_context *context,
                                             const struct kafka_produce_request *request,
                                             struct bytes topic, struct bytes records,
                                             struct produce_status *status, struct out *out)
{
    int16_t acks = request->acks;
    struct record_batch batch = {0};
    uint64_t ticket = status->verification;
    status->verification = 0;
    struct replica *replica = find_leader_replica(broker, topic, status->index, &status->error);
    if (!replica)
        return status->error;
    if (is_internal_topic(topic))
        return KAFKA_INVALID_TOPIC;
    if (acks < ACKS_ALL || acks > ACKS_LEADER)
        return KAFKA_INVALID_REQUIRED_ACKS;
    if (acks == ACKS_ALL && replica->isr_size < replica->config.min_insync_replicas)
        return KAFKA_NOT_ENOUGH_REPLICAS;
    if (!step_has_capacity(out))
        /* This step has run out of memory or output space, so make the client retry. */
        return KAFKA_REQUEST_TIMED_OUT;
    enum kafka_error error = validate_batch(broker, replica, records, &batch, out);
    if (error)
        return error;
    status->log_number = replica->log_number;
    status->topic_id = replica->topic_id;
    status->leader_epoch = replica->leader_epoch;
    status->count = batch.count;
    /* Keep the request pending until the batch is written, even with acks=0. Otherwise, a fast
     * producer could fill the memory with unwritten batches. */
    status->acks_pending = true;
    return append_as_leader(broker, replica, &batch, context, request->transactional_id, ticket,
                            status, out);
}

/* --- responding --- */

static void emit_produce_result(const struct broker *broker, const struct delayed_produce *produce,
                                const struct produce_status *status, struct out *out)
{
    struct bytes topic = produce->topics[status->topic];
    /* Skip DUPLICATE_SEQUENCE, because append_as_leader() has already emitted its event. */
    if (!out_has_room(out) || status->error == KAFKA_DUPLICATE_SEQUENCE)
        return;
    if (status->error)
        emit_request_error(KAFKA_PRODUCE, status->error, topic, status->index, out);
    else if (produce->acks != ACKS_NONE && broker->replica_by_log[status->log_number])
        emit_acknowledged(broker->replica_by_log[status->log_number], status->offset, status->count,
                          produce->acks, status->duplicate, out);
}

/* Returns the time at which the batch at `offset` was appended, or -1 if that is unknown or the
 * topic does not use LogAppendTime. Reading it from the log gives a retry the same timestamp as the
 * first attempt. */
static int64_t find_log_append_time(const struct replica *replica, int64_t offset)
{
    uint32_t i = replica->config.log_append_time ? log_index_find_batch(&replica->log, offset)
                                                 : replica->log.n_batches;
    return i < replica->log.n_batches && replica->log.batches[i].base_offset == offset
               ? replica->log.batches[i].max_timestamp
               : -1;
}

/* Responds once every batch has failed or met its acks level (see update_ack_status()). With
 * acks=1, only the leader is known to have the batch, so a failover can still lose it. With
 * acks=all, every in-sync replica has it. With acks=0, there is no response. */
static void send_response(struct broker *broker, const struct request_context *context,
                          const struct delayed_produce *produce, struct out *out)
{
    struct kafka_produced_topic *topics = step_alloc(out, produce->n_topics * sizeof *topics);
    struct kafka_produced_partition *all = step_alloc(out, produce->n * sizeof *all);
    struct kafka_produce_response response = {.topics = {topics, produce->n_topics}};
    bool failed = false;
    for (uint32_t i = 0; i < produce->n_topics; i++)
        topics[i] =
            (struct kafka_produced_topic){.name = produce->topics[i], .partitions = {all, 0}};
    for (uint32_t i = 0; i < produce->n; i++) {
        const struct produce_status *status = &produce->all[i];
        const struct replica *replica = broker->replica_by_log[status->log_number];
        emit_produce_result(broker, produce, status, out);
        failed = failed || status->error;
        all[i] = (struct kafka_produced_partition){
            .index = status->index,
            .error = status->error,
            .base_offset = status->error ? -1 : status->offset,
            .log_append_time_ms =
                status->error || !replica ? -1 : find_log_append_time(replica, status->offset),
            .log_start_offset = status->error || !replica ? -1 : replica->log.start,
        };
        if (topics[status->topic].partitions.n++ == 0)
            topics[status->topic].partitions.at = &all[i];
    }
    /* With acks=0, there is no response to carry an error. Disconnect instead, which makes the
     * producer refresh its metadata. */
    if (produce->acks == ACKS_NONE && failed)
        out_hang_up(out, context->client, context->request_id);
    else if (produce->acks == ACKS_NONE)
        api_finish_without_response(context, out);
    else
        api_respond(broker, context, &response, out);
}

/* --- waiting for acknowledgments --- */

/* Checks whether a waiting batch has been acknowledged or has failed. With acks=all, a batch is
 * acknowledged when the high watermark has passed it. Otherwise the leader's own write is enough.
 * If the leader epoch changes first, the request fails, because the batch may be truncated. An
 * error therefore does not mean that the batch was not written. */
static void update_ack_status(const struct broker *broker, struct produce_status *status,
                              int16_t acks, bool expired)
{
    const struct replica *replica = broker->replica_by_log[status->log_number];
    if (!status->acks_pending || status->error)
        return;
    if (!replica || replica->topic_id != status->topic_id || replica->leader != broker->self ||
        replica->leader_epoch != status->leader_epoch)
        status->error = KAFKA_NOT_LEADER;
    else if (status->verification)
        status->error = expired ? KAFKA_NOT_ENOUGH_REPLICAS : KAFKA_NONE;
    else if (acks == ACKS_ALL && replica->isr_size < replica->config.min_insync_replicas)
        /* Fail now, because the high watermark cannot advance with so few in-sync replicas. */
        status->error = KAFKA_NOT_ENOUGH_REPLICAS_AFTER_APPEND;
    else if ((acks == ACKS_ALL ? replica->log.high_watermark : replica->written) <
             status->offset + status->count)
        status->error = expired ? KAFKA_REQUEST_TIMED_OUT : KAFKA_NONE;
    else
        status->acks_pending = false;
}

/* Returns true once every batch has been acknowledged or has failed. */
static bool poll_all_acks(const struct broker *broker, struct delayed_produce *produce,
                          bool expired)
{
    bool done = true;
    for (uint32_t i = 0; i < produce->n; i++) {
        update_ack_status(broker, &produce->all[i], produce->acks, expired);
        done = done && (!produce->all[i].acks_pending || produce->all[i].error);
    }
    return done;
}

static bool awaits_verification(const struct delayed_produce *produce)
{
    for (uint32_t i = 0; i < produce->n; i++)
        if (produce->all[i].verification && !produce->all[i].error)
            return true;
    return false;
}

/* Retries the batches whose transaction verification has finished. */
static void append_verified_batches(struct broker *broker, struct request_context context,
                                    struct delayed_produce *produce, struct out *out)
{
    const struct kafka_produce_request *request = NULL;
    for (uint32_t i = 0, in_topic = 0; i < produce->n; i++, in_topic++) {
        struct produce_status *status = &produce->all[i];
        if (i > 0 && status->topic != status[-1].topic)
            in_topic = 0;
        if (!status->verification || status->error ||
            verification_is_pending(broker, status->verification))
            continue;
        if (!request) {
            char why[KAFKA_ERROR_MAX];
            struct kafka_message message;
            CHECK(kafka_read(KAFKA_REQUEST, produce->frame, out->arena, &message, why) == 0);
            request = message.body;
            context.client_name = message.client;
        }
        const struct kafka_produce_topic *topic = &request->topics.at[status->topic];
        /* The batch is written after this step, and the request may be freed before then. */
        struct bytes records = step_copy(out, topic->partitions.at[in_topic].records);
        status->error = (int16_t)produce_to_partition(broker, &context, request, topic->name,
                                                      records, status, out);
    }
}

static bool try_complete_produce(struct broker *broker, struct delayed_operation *op,
                                 struct out *out)
{
    struct delayed_produce *produce = (struct delayed_produce *)op->state;
    if (produce->frame.base)
        append_verified_batches(broker, op->context, produce, out);
    if (!produce->frame.base || !awaits_verification(produce))
        op->deadline = produce->deadline;
    if (!poll_all_acks(broker, produce, broker->now >= op->deadline))
        return false;
    send_response(broker, &op->context, produce, out);
    return true;
}

static bool delay_response(struct broker *broker, const struct request_context *context,
                           const struct delayed_produce *produce)
{
    bool verifies = awaits_verification(produce);
    nsec deadline =
        verifies ? broker->now + VERIFICATION_TIMEOUT_MS * NSEC_PER_MS : produce->deadline;
    size_t size = sizeof *produce + produce->n * sizeof *produce->all +
                  produce->n_topics * sizeof *produce->topics;
    for (uint32_t i = 0; i < produce->n_topics; i++)
        size += produce->topics[i].len;
    struct delayed_produce *delayed =
        purgatory_add(broker, context, deadline, size + (verifies ? context->frame.len : 0),
                      try_complete_produce);
    if (!delayed)
        return false;
    *delayed = *produce;
    delayed->topics = (struct bytes *)(delayed + 1);
    delayed->all = (struct produce_status *)(delayed->topics + produce->n_topics);
    memcpy(delayed->all, produce->all, produce->n * sizeof *produce->all);
    uint8_t *at = (uint8_t *)(delayed->all + produce->n);
    for (uint32_t i = 0; i < produce->n_topics; at += produce->topics[i++].len) {
        memcpy(at, produce->topics[i].base, produce->topics[i].len);
        delayed->topics[i] = bytes_of(at, produce->topics[i].len);
    }
    if (verifies)
        delayed->frame =
            bytes_of(memcpy(at, context->frame.base, context->frame.len), context->frame.len);
    return true;
}

void handle_produce(struct broker *broker, const struct request_context *context, const void *body,
                    struct out *out)
{
    const struct kafka_produce_request *request = body;
    struct delayed_produce produce = {.acks = request->acks, .n_topics = request->topics.n};
    for (uint32_t t = 0; t < request->topics.n; t++)
        produce.n += request->topics.at[t].partitions.n;
    produce.topics = step_alloc(out, produce.n_topics * sizeof *produce.topics);
    produce.all = step_alloc(out, produce.n * sizeof *produce.all);
    struct produce_status *status = produce.all;
    for (uint32_t t = 0; t < request->topics.n; t++) {
        const struct kafka_produce_topic *topic = &request->topics.at[t];
        produce.topics[t] = topic->name;
        for (uint32_t i = 0; i < topic->partitions.n; i++, status++) {
            const struct kafka_produce_partition *to = &topic->partitions.at[i];
            *status = (struct produce_status){.topic = t, .index = to->index};
            status->error = (int16_t)produce_to_partition(broker, context, request, topic->name,
                                                          to->records, status, out);
        }
    }
    /* Set a deadline only for acks=all. The client's timeout limits the wait for replication, not
     * the wait for the leader's own write. */
    produce.deadline = NSEC_NEVER;
    if (request->acks == ACKS_ALL)
        produce.deadline =
            broker->now + (nsec)(request->timeout_ms > 0 ? request->timeout_ms : 0) * NSEC_PER_MS;
    if (poll_all_acks(broker, &produce, false) || !delay_response(broker, context, &produce)) {
        (void)poll_all_acks(broker, &produce, true);
        send_response(broker, context, &produce, out);
    }
}
