#include "protocols/kafka/internal_topics.h"

#include "base/check.h"
#include "core/old_bugs.h"
#include "core/stored.h"
#include "modules/partitioner.h"
#include "protocols/kafka/state.h"

#include <string.h>

enum {
    PARTITIONS = 4, /* Partitions per internal topic. Kafka's default is 50. */
    REPLICATION_FACTOR = 3,
    RETRY_BACKOFF_MS = 500,
    READ_CHUNK_BYTES = 256 << 10,
};

const struct internal_topic *const internal_topics[] = {&consumer_offsets_topic,
                                                        &transaction_state_topic, NULL};

bool is_internal_topic(struct bytes topic)
{
    for (const struct internal_topic *const *internal = internal_topics; *internal; internal++)
        if (bytes_equal(topic, bytes_str((*internal)->name)))
            return true;
    return false;
}

/* --- finding the coordinator --- */

/* Proposes to create an internal topic, but only after enough brokers have registered. The
 * replication factor is fixed at creation, so a topic created too early would have too few
 * replicas. */
static void propose_internal_topic(struct broker *broker, const struct internal_topic *internal,
                                   struct out *out)
{
    static const char *const configs[][2] = {{"cleanup.policy", "compact"},
                                             {"segment.bytes", "1048576"}};
    enum { CONFIGS = sizeof configs / sizeof configs[0] };
    KafkaMetadata__Config all[CONFIGS], *list[CONFIGS];
    KafkaMetadata__Topic topic = KAFKA_METADATA__TOPIC__INIT;
    KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
    uint32_t alive = metadata_count_alive(&broker->metadata);
    uint32_t factor =
        broker->n_expected < REPLICATION_FACTOR ? broker->n_expected : REPLICATION_FACTOR;
    if ((broker->now < broker->coordinators.retry_at &&
         broker->coordinators.last_proposed == internal) ||
        broker->metadata.n_brokers < factor || alive == 0)
        return;
    for (size_t i = 0; i < CONFIGS; i++) {
        kafka_metadata__config__init(&all[i]);
        all[i].name = (char *)(uintptr_t)configs[i][0];
        all[i].value = (char *)(uintptr_t)configs[i][1];
        list[i] = &all[i];
    }
    topic.name = (char *)(uintptr_t)internal->name;
    topic.partitions = PARTITIONS;
    topic.replication_factor = factor;
    topic.n_candidates = liveness_list_candidates(broker, &topic.candidates, out);
    if (replays_bug(broker->edition, BUG_PLACES_ON_LIVE_BROKERS_ONLY))
        topic.replication_factor = factor < alive ? factor : alive;
    else if (topic.n_candidates < factor)
        return;
    topic.configs = list;
    topic.n_configs = CONFIGS;
    change.kind_case = KAFKA_METADATA__CHANGE__KIND_CREATE;
    change.create = &topic;
    (void)metadata_log_propose_automatic(broker, &change, out);
    broker->coordinators.last_proposed = internal;
    broker->coordinators.retry_at = broker->now + RETRY_BACKOFF_MS * NSEC_PER_MS;
}

node_id coordinator_for_key(struct broker *broker, const struct internal_topic *internal,
                            struct bytes key, int32_t *partition, struct out *out)
{
    const struct metadata_topic *topic =
        metadata_find_topic(&broker->metadata, bytes_str(internal->name));
    *partition = -1;
    if (!topic) {
        propose_internal_topic(broker, internal, out);
        return NODE_NONE;
    }
    *partition = (int32_t)partitioner_murmur2(key, topic->n_partitions);
    return topic->partitions[*partition].leader;
}

static bool is_still_leader(const struct broker *broker,
                            const struct coordinator_partition *coordinator)
{
    const struct replica *replica = broker->replica_by_log[coordinator->log_number];
    return replica && replica->topic_id == coordinator->topic_id &&
           replica->leader == broker->self && replica->leader_epoch == coordinator->epoch;
}

static struct coordinator_partition *find_led_partition(const struct broker *broker,
                                                        const struct internal_topic *internal,
                                                        int32_t partition)
{
    struct coordinator_partition *coordinator = broker->coordinators.all;
    while (coordinator && (coordinator->topic != internal || coordinator->partition != partition ||
                           !is_still_leader(broker, coordinator)))
        coordinator = coordinator->next;
    return coordinator;
}

enum kafka_error coordinator_check_ready(struct broker *broker,
                                         const struct internal_topic *internal, struct bytes key,
                                         int32_t *partition, struct out *out)
{
    node_id leader = coordinator_for_key(broker, internal, key, partition, out);
    const struct coordinator_partition *coordinator =
        find_led_partition(broker, internal, *partition);
    if (leader == NODE_NONE)
        return KAFKA_COORDINATOR_NOT_AVAILABLE;
    if (leader != broker->self || !coordinator)
        return KAFKA_NOT_COORDINATOR;
    return coordinator->applied < coordinator->load_end ? KAFKA_COORDINATOR_LOADING : KAFKA_NONE;
}

bool coordinator_is_loading(const struct broker *broker, const struct internal_topic *internal)
{
    for (const struct coordinator_partition *coordinator = broker->coordinators.all; coordinator;
         coordinator = coordinator->next)
        if (coordinator->topic == internal && coordinator->applied < coordinator->load_end)
            return true;
    return false;
}

bool coordinator_is_caught_up(const struct broker *broker,
                              const struct coordinator_partition *coordinator)
{
    return is_still_leader(broker, coordinator) &&
           coordinator->applied >= broker->replica_by_log[coordinator->log_number]->log.end;
}

/* --- writing --- */

enum kafka_error coordinator_append(struct broker *broker, const struct internal_topic *internal,
                                    int32_t partition, const struct record_batch *header,
                                    struct record *records, uint32_t count,
                                    struct pending_append *append, struct out *out)
{
    static const struct record_batch no_producer = {
        .producer_id = -1, .producer_epoch = -1, .base_sequence = -1};
    const struct coordinator_partition *coordinator =
        find_led_partition(broker, internal, partition);
    struct replica *replica = coordinator ? broker->replica_by_log[coordinator->log_number] : NULL;
    if (!replica || replica->isr_size < replica->config.min_insync_replicas)
        return KAFKA_COORDINATOR_NOT_AVAILABLE;
    struct record_batch batch = header ? *header : no_producer;
    batch.base_offset = replica->log.end;
    batch.leader_epoch = replica->leader_epoch;
    batch.base_timestamp = batch.max_timestamp = broker->wall_ms;
    batch.count = count;
    batch.last_offset_delta = (int32_t)count - 1;
    for (uint32_t k = 0; k < count; k++) {
        records[k].offset = batch.base_offset + k;
        records[k].timestamp = broker->wall_ms;
    }
    struct bytes written = record_batch_write(&batch, records, out->arena);
    if (!written.base || record_batch_read(written, &batch) != 1 ||
        !replica_append(broker, replica, &batch, bytes_str("coordinator"), out))
        return KAFKA_COORDINATOR_NOT_AVAILABLE;
    *append =
        (struct pending_append){coordinator->log_number, coordinator->epoch, replica->log.end};
    return KAFKA_NONE;
}

bool coordinator_append_done(const struct broker *broker, const struct pending_append *append,
                             int16_t *error)
{
    const struct coordinator_partition *coordinator = broker->coordinators.all;
    while (coordinator &&
           (coordinator->log_number != append->log_number || coordinator->epoch != append->epoch))
        coordinator = coordinator->next;
    *error = coordinator ? KAFKA_NONE : KAFKA_NOT_COORDINATOR;
    return !coordinator || coordinator->applied >= append->end;
}

bool coordinator_append_done_or_expired(const struct broker *broker,
                                        const struct pending_append *append, nsec deadline,
                                        int16_t *error)
{
    if (coordinator_append_done(broker, append, error))
        return true;
    *error = KAFKA_COORDINATOR_NOT_AVAILABLE;
    return broker->now >= deadline;
}

/* --- leadership changes --- */

/* Starts loading an internal partition that this broker now leads. A new coordinator must apply its
 * whole log before it serves requests, because its predecessor may have acknowledged any of those
 * records. */
static void start_loading(struct broker *broker, const struct internal_topic *internal,
                          const struct replica *replica)
{
    struct coordinator_partition *coordinator = memory_alloc(broker->memory, sizeof *coordinator);
    CHECK(coordinator);
    *coordinator = (struct coordinator_partition){.next = broker->coordinators.all,
                                                  .topic = internal,
                                                  .topic_id = replica->topic_id,
                                                  .partition = replica->partition,
                                                  .log_number = replica->log_number,
                                                  .epoch = replica->leader_epoch,
                                                  .load_end = replica->log.end,
                                                  .applied = replica->log.start,
                                                  .checked_at = broker->now};
    broker->coordinators.all = coordinator;
}

/* Unloads the partitions whose leader epoch has ended, and starts loading the internal partitions
 * that this broker now leads. */
static void update_led_partitions(struct broker *broker, struct out *out)
{
    for (struct coordinator_partition **at = &broker->coordinators.all; *at;) {
        struct coordinator_partition *coordinator = *at;
        if (is_still_leader(broker, coordinator)) {
            at = &coordinator->next;
            continue;
        }
        *at = coordinator->next;
        coordinator->topic->unload(broker, coordinator->partition, out);
        pending_offsets_unload(broker, coordinator->log_number);
        memory_free(broker->memory, coordinator);
        broker->state_changed = true;
    }
    for (const struct internal_topic *const *internal = internal_topics; *internal; internal++) {
        const struct metadata_topic *topic =
            metadata_find_topic(&broker->metadata, bytes_str((*internal)->name));
        for (uint32_t p = 0; topic && p < topic->n_partitions; p++) {
            const struct replica *replica = broker->replica_by_log[topic->partitions[p].log];
            if (replica && replica->topic_id == topic->id && replica->leader == broker->self &&
                !find_led_partition(broker, *internal, replica->partition))
                start_loading(broker, *internal, replica);
        }
    }
}

/* --- reading --- */

static bool has_records_to_read(const struct broker *broker,
                                const struct coordinator_partition *coordinator)
{
    return is_still_leader(broker, coordinator) && coordinator->read_tag == 0 &&
           coordinator->applied <
               broker->replica_by_log[coordinator->log_number]->log.high_watermark;
}

/* Starts a disk read of the next batches below the high watermark. */
static void read_committed_batches(struct broker *broker, struct coordinator_partition *coordinator,
                                   struct out *out)
{
    const struct replica *replica = broker->replica_by_log[coordinator->log_number];
    uint32_t first = log_index_find_batch(&replica->log, coordinator->applied), count = 0;
    uint64_t bytes = 0;
    /* If compaction has removed the remaining records, skip to the high watermark. */
    if (first == replica->log.n_batches) {
        coordinator->applied = replica->log.high_watermark;
        return;
    }
    struct slice at = replica_batch_slice(replica, first);
    for (uint32_t k = first; k < replica->log.n_batches && bytes < READ_CHUNK_BYTES; k++, count++) {
        if (batch_end_offset(&replica->log.batches[k]) > replica->log.high_watermark ||
            replica_batch_slice(replica, k).log != at.log)
            break;
        bytes += replica->log.batches[k].bytes;
    }
    if (count == 0) {
        coordinator->applied = replica->log.high_watermark;
        return;
    }
    coordinator->read_tag = ++broker->last_read_tag;
    out_read(out, at.log, at.at, count, coordinator->read_tag);
}

void coordinator_handle_read(struct broker *broker, const struct input *in, struct out *out)
{
    struct bytes data = in->data.body, stored;
    struct record_batch batch;
    struct record *records;
    struct coordinator_partition *coordinator = broker->coordinators.all;
    while (coordinator && coordinator->read_tag != in->data.tag)
        coordinator = coordinator->next;
    if (!coordinator)
        return;
    coordinator->read_tag = 0;
    while (step_has_capacity(out) && stored_next_record(&data, &stored)) {
        CHECK(record_batch_read(stored, &batch) == 1);
        struct arena scratch = scratch_acquire(out);
        if (batch.base_offset >= coordinator->applied &&
            record_batch_unpack(&batch, &scratch, &records) == 0)
            pending_offsets_apply_batch(broker, coordinator, &batch, records, out);
        scratch_release(&scratch, out);
        if (batch.base_offset + batch.last_offset_delta >= coordinator->applied)
            coordinator->applied = batch.base_offset + batch.last_offset_delta + 1;
    }
    broker->state_changed = true;
}

void coordinator_partitions_advance(struct broker *broker, struct out *out)
{
    if (broker->metadata_log.replicas_stale || !broker->liveness.registered)
        return;
    if (broker->coordinators.metadata_seen != broker->metadata.last_applied) {
        update_led_partitions(broker, out);
        broker->coordinators.metadata_seen = broker->metadata.last_applied;
    }
    for (struct coordinator_partition *coordinator = broker->coordinators.all;
         coordinator && out_has_room(out); coordinator = coordinator->next)
        if (has_records_to_read(broker, coordinator))
            read_committed_batches(broker, coordinator, out);
}

nsec coordinator_partitions_deadline(const struct broker *broker)
{
    for (const struct coordinator_partition *coordinator = broker->coordinators.all; coordinator;
         coordinator = coordinator->next)
        if (has_records_to_read(broker, coordinator))
            return broker->now;
    return NSEC_NEVER;
}
