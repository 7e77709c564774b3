/* A follower replicates a partition by sending Fetch requests to the leader, much like a consumer.
 *
 * After a leader change, the follower first compares leader epochs with the leader to find where
 * their logs diverge, and truncates its own log there (KIP-101, KIP-279). */
#include "base/check.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

enum {
    FETCH_VERSION = 11,
    EPOCH_VERSION = 2,
    RESPONSE_BYTES_MAX = 1 << 20,
    PARTITION_BYTES_MAX = 1 << 20,
    REQUEST_PARTITIONS_MAX = 64,
    RETRY_BACKOFF_MS = 20,
};

/* Makes the replica a follower. It keeps its whole log until it has compared epochs with the
 * leader. Truncating to its own high watermark, as the injected bug does, can lose acknowledged
 * records, because a follower's high watermark lags behind the leader's. */
void replica_become_follower(struct broker *broker, struct replica *replica, struct out *out)
{
    struct replication *replication = &replica->replication;
    replication->retry_at = broker->now;
    replication->fetch_requested = false;
    replication->truncating = log_index_latest_epoch(&replica->log) >= 0;
    if (replication->truncating && kafka_has_flaw(broker, KAFKA__FLAW__TRUNCATE_TO_WATERMARK)) {
        replica_truncate(broker, replica, replica->log.high_watermark, out);
        replication->truncating = false;
    }
}

/* Returns whether this follower can send its next request to the leader. The leader treats the
 * fetch offset as an acknowledgment of all earlier records, so a follower fetches only after it has
 * written its whole log. */
static bool is_ready_to_send(const struct broker *broker, const struct replica *replica)
{
    return replica->leader != NODE_NONE && replica->leader != broker->self &&
           replica->replication.request_id == 0 &&
           (broker->settings->replica_fetcher_enable || replica->replication.fetch_requested) &&
           (replica->replication.truncating || replica->written == replica->log.end);
}

const char *replica_fetch_once(const struct broker *broker, struct replica *replica)
{
    if (broker->settings->replica_fetcher_enable)
        return "this broker already fetches continuously; set replica_fetcher_enable=false first";
    if (replica->leader == broker->self)
        return "this broker is the partition's leader";
    if (replica->leader == NODE_NONE)
        return "the partition has no leader";
    replica->replication.fetch_requested = true;
    return NULL;
}

static void schedule_retry(const struct broker *broker, struct replica *replica)
{
    replica->replication.retry_at = broker->now + RETRY_BACKOFF_MS * NSEC_PER_MS;
}

/* Returns the replica that is waiting for this response, or NULL if its leader has since
 * changed. */
static struct replica *find_requesting_replica(struct broker *broker, uint64_t request_id,
                                               struct bytes topic, int32_t index)
{
    const struct metadata_partition *partition =
        metadata_find_partition(&broker->metadata, topic, index);
    struct replica *replica = partition ? broker->replica_by_log[partition->log] : NULL;
    return replica && replica->topic_id == partition->topic->id &&
                   replica->replication.request_id == request_id
               ? replica
               : NULL;
}

static void finish_request(struct broker *broker, uint64_t request_id, bool answered)
{
    for (struct replica *replica = broker->replicas; replica; replica = replica->next)
        if (replica->replication.request_id == request_id) {
            replica->replication.request_id = 0;
            if (!answered)
                schedule_retry(broker, replica);
        }
}

/* --- truncation --- */

/* Returns the end of the last batch below `offset`. A log must not end in a gap that compaction has
 * left, because a follower that fetches it could never reach that end. */
static int64_t end_of_batch_before(const struct log_index *log, int64_t offset)
{
    uint32_t next = log_index_find_batch(log, offset);
    return next > 0 ? batch_end_offset(&log->batches[next - 1]) : log->start;
}

/* Truncates the records that the leader does not have. `epoch` is the leader's latest epoch that is
 * not above the follower's, and `end` is where that epoch ends in the leader's log. Only one broker
 * writes in each epoch, so two logs that share an epoch agree up to its end in the shorter log. */
static void truncate_to_leader(struct broker *broker, struct replica *replica, int32_t epoch,
                               int64_t end, struct out *out)
{
    int64_t own_end = replica->log.start;
    int32_t own_epoch = epoch < 0 ? -1 : log_index_epoch_end(&replica->log, epoch, &own_end);
    if (own_epoch < 0)
        own_end = replica->log.start;
    else if (own_epoch == epoch && end < own_end)
        own_end = end;
    if (broker->edition >= 5 && own_end < replica->log.end)
        own_end = end_of_batch_before(&replica->log, own_end);
    replica_truncate(broker, replica, own_end, out);
    /* If the leader's epoch ends before this log starts, start an empty log at `end`. The leader
     * has lost records that were already deleted here, and it will reuse their offsets. */
    if (epoch >= 0 && end < replica->log.start) {
        replica_reset_to(broker, replica, end, out);
        own_epoch = -1;
    }
    /* If this log lacks the leader's epoch, the logs may diverge even earlier, so compare again. */
    replica->replication.truncating = own_epoch >= 0 && own_epoch != epoch;
    replica->replication.just_truncated = true;
}

static void handle_epoch_response(struct broker *broker, uint64_t request_id, const void *body,
                                  struct out *out)
{
    const struct kafka_offset_for_leader_epoch_response *response = body;
    for (uint32_t i = 0; response && i < response->topics.n; i++)
        for (uint32_t k = 0; k < response->topics.at[i].partitions.n; k++) {
            const struct kafka_epoch_end *result = &response->topics.at[i].partitions.at[k];
            struct replica *replica = find_requesting_replica(
                broker, request_id, response->topics.at[i].name, result->index);
            if (replica && result->error)
                schedule_retry(broker, replica);
            else if (replica)
                truncate_to_leader(broker, replica, result->leader_epoch, result->end_offset, out);
        }
    finish_request(broker, request_id, response != NULL);
}

static uint64_t send_epoch_request(struct broker *broker, node_id leader,
                                   struct replica *const *replicas, uint32_t count, struct out *out)
{
    struct kafka_offset_for_leader_epoch_topic topics[REQUEST_PARTITIONS_MAX];
    struct kafka_offset_for_leader_epoch_partition partitions[REQUEST_PARTITIONS_MAX];
    struct kafka_offset_for_leader_epoch_request request = {.topics = {topics, count}};
    for (uint32_t i = 0; i < count; i++) {
        partitions[i] = (struct kafka_offset_for_leader_epoch_partition){
            .index = replicas[i]->partition,
            .current_leader_epoch = replicas[i]->leader_epoch,
            .leader_epoch = log_index_latest_epoch(&replicas[i]->log)};
        topics[i] = (struct kafka_offset_for_leader_epoch_topic){bytes_str(replicas[i]->topic),
                                                                 {&partitions[i], 1}};
    }
    return broker_client_send(broker, leader, KAFKA_OFFSET_FOR_LEADER_EPOCH, EPOCH_VERSION,
                              &request, handle_epoch_response, out);
}

/* --- fetching --- */

/* Appends the leader's batches unchanged, and adopts the leader's high watermark and log start
 * offset. If the leader has already deleted the records that this follower needs next, the follower
 * starts over at the leader's log start offset. */
static void append_fetched_batches(struct broker *broker, struct replica *replica,
                                   const struct kafka_fetched_partition *fetched, struct out *out)
{
    struct bytes remaining = fetched->records;
    struct record_batch batch;
    bool out_of_range = fetched->error == KAFKA_OFFSET_OUT_OF_RANGE;
    /* Discard the local batches and their producer state if the leader has already deleted all of
     * their offsets. There is then no way to check that they match the leader's log. */
    bool unproven = replica->replication.just_truncated &&
                    fetched->log_start_offset >= replica->log.end &&
                    fetched->log_start_offset > replica->log.start;
    if (unproven)
        replica_truncate(broker, replica, replica->log.start, out);
    /* An empty log has no epoch to compare. It is ahead if the leader has lost deleted records. */
    bool is_empty = broker->edition >= 5 && log_index_latest_epoch(&replica->log) < 0;
    if (unproven || (out_of_range && (is_empty || fetched->log_start_offset > replica->log.end)))
        replica_reset_to(broker, replica, fetched->log_start_offset, out);
    else if (out_of_range)
        replica->replication.truncating = true;
    if (fetched->error) {
        schedule_retry(broker, replica);
        return;
    }
    replica->replication.just_truncated = false;
    if (replica->replication.fetch_requested && remaining.len == 0) {
        replica->replication.fetch_requested = false;
        emit_caught_up(replica, out);
    }
    while (remaining.base && out_has_room(out) && record_batch_read(remaining, &batch) == 1) {
        if (!record_batch_checksum_ok(&batch) ||
            !replica_append(broker, replica, &batch, bytes_of(NULL, 0), out)) {
            replica->replication.truncating = true;
            schedule_retry(broker, replica);
            return;
        }
        remaining = bytes_of(remaining.base + batch.whole.len, remaining.len - batch.whole.len);
    }
    replica_raise_high_watermark(broker, replica, fetched->high_watermark, out);
    if (fetched->log_start_offset > replica->log.start) /* Delete what the leader has deleted. */
        replica_delete_before(broker, replica, fetched->log_start_offset, out);
}

static void handle_fetch_response(struct broker *broker, uint64_t request_id, const void *body,
                                  struct out *out)
{
    const struct kafka_fetch_response *response = body;
    for (uint32_t i = 0; response && i < response->topics.n; i++)
        for (uint32_t k = 0; k < response->topics.at[i].partitions.n; k++) {
            const struct kafka_fetched_partition *fetched =
                &response->topics.at[i].partitions.at[k];
            struct replica *replica = find_requesting_replica(
                broker, request_id, response->topics.at[i].name, fetched->index);
            if (replica)
                append_fetched_batches(broker, replica, fetched, out);
        }
    finish_request(broker, request_id, response != NULL);
}

/* Sends one Fetch request for these replicas. The session_id field carries this broker's epoch,
 * which is possible because these brokers do not use fetch sessions. */
static uint64_t send_fetch_request(struct broker *broker, node_id leader,
                                   struct replica *const *replicas, uint32_t count, struct out *out)
{
    struct kafka_fetch_topic topics[REQUEST_PARTITIONS_MAX];
    struct kafka_fetch_partition partitions[REQUEST_PARTITIONS_MAX];
    struct kafka_fetch_request request = {
        .replica_id = (int32_t)broker->self,
        .max_wait_ms = (int32_t)broker->settings->replica_fetch_wait_max_ms,
        .min_bytes = 1,
        .max_bytes = RESPONSE_BYTES_MAX,
        .session_id = (int32_t)metadata_find_broker(&broker->metadata, broker->self)->broker_epoch,
        .session_epoch = -1,
        .topics = {topics, count},
    };
    for (uint32_t i = 0; i < count; i++) {
        partitions[i] =
            (struct kafka_fetch_partition){.index = replicas[i]->partition,
                                           .current_leader_epoch = replicas[i]->leader_epoch,
                                           .fetch_offset = replicas[i]->log.end,
                                           .log_start_offset = replicas[i]->saved_start,
                                           .max_bytes = PARTITION_BYTES_MAX};
        topics[i] = (struct kafka_fetch_topic){bytes_str(replicas[i]->topic), {&partitions[i], 1}};
    }
    return broker_client_send(broker, leader, KAFKA_FETCH, FETCH_VERSION, &request,
                              handle_fetch_response, out);
}

/* Sends one request for all ready replicas that have the same leader as `first` and need the same
 * kind of request (an epoch comparison or a fetch). */
static void send_combined_request(struct broker *broker, struct replica *first, struct out *out)
{
    struct replica *replicas[REQUEST_PARTITIONS_MAX] = {first};
    uint32_t count = 1;
    for (struct replica *replica = first->next; replica && count < REQUEST_PARTITIONS_MAX;
         replica = replica->next)
        if (is_ready_to_send(broker, replica) && broker->now >= replica->replication.retry_at &&
            replica->leader == first->leader &&
            replica->replication.truncating == first->replication.truncating)
            replicas[count++] = replica;
    uint64_t request_id = first->replication.truncating
                              ? send_epoch_request(broker, first->leader, replicas, count, out)
                              : send_fetch_request(broker, first->leader, replicas, count, out);
    for (uint32_t i = 0; i < count; i++)
        replicas[i]->replication.request_id = request_id;
}

void replica_fetcher_advance(struct broker *broker, struct out *out)
{
    for (struct replica *replica = broker->replicas; replica && out_has_room(out);
         replica = replica->next)
        if (is_ready_to_send(broker, replica) && broker->now >= replica->replication.retry_at)
            send_combined_request(broker, replica, out);
}

nsec replica_fetcher_deadline(const struct broker *broker)
{
    nsec deadline = NSEC_NEVER;
    for (const struct replica *replica = broker->replicas; replica; replica = replica->next)
        if (is_ready_to_send(broker, replica) && replica->replication.retry_at < deadline)
            deadline = replica->replication.retry_at;
    return deadline;
}

/* --- the leader's side of OffsetForLeaderEpoch --- */

/* Returns the offset at which the requested leader epoch ends, like Kafka's
 * LeaderEpochFileCache.endOffsetFor. The current epoch counts even before it has any records. The
 * result is never -1 for an epoch that has begun, because clients would reset their position. */
static struct kafka_epoch_end
end_offset_for_epoch(struct broker *broker, struct bytes topic,
                     const struct kafka_offset_for_leader_epoch_partition *requested)
{
    struct kafka_epoch_end result = {
        .index = requested->index, .leader_epoch = -1, .end_offset = -1};
    const struct replica *replica =
        find_leader_replica(broker, topic, requested->index, &result.error);
    if (replica)
        result.error = (int16_t)replica_check_epoch(replica, requested->current_leader_epoch);
    if (!replica || result.error || requested->leader_epoch < 0 ||
        requested->leader_epoch > replica->leader_epoch)
        return result;
    result.leader_epoch =
        log_index_epoch_end(&replica->log, requested->leader_epoch, &result.end_offset);
    if (requested->leader_epoch == replica->leader_epoch)
        result.end_offset = replica->log.end;
    if (requested->leader_epoch == replica->leader_epoch || result.leader_epoch < 0)
        result.leader_epoch = requested->leader_epoch;
    return result;
}

void handle_offset_for_leader_epoch(struct broker *broker, const struct request_context *context,
                                    const void *body, struct out *out)
{
    const struct kafka_offset_for_leader_epoch_request *request = body;
    struct kafka_epoch_ends *topics = step_alloc(out, request->topics.n * sizeof *topics);
    struct kafka_offset_for_leader_epoch_response response = {
        .topics = {topics, request->topics.n}};
    for (uint32_t i = 0; i < request->topics.n; i++) {
        const struct kafka_offset_for_leader_epoch_topic *t = &request->topics.at[i];
        struct kafka_epoch_end *ends = step_alloc(out, t->partitions.n * sizeof *ends);
        for (uint32_t k = 0; k < t->partitions.n; k++)
            ends[k] = end_offset_for_epoch(broker, t->name, &t->partitions.at[k]);
        topics[i] = (struct kafka_epoch_ends){t->name, {ends, t->partitions.n}};
    }
    api_respond(broker, context, &response, out);
}
