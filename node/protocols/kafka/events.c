/* The events and the view that the broker reports to the observer. Some public event names differ
 * from Kafka's terms: Confirmed is an acknowledgment, Cut a truncation, and Led a leader change. */
#include "base/check.h"
#include "core/step_memory.h"
#include "modules/partitioner.h"
#include "protocols/kafka/state.h"

enum { SHOWN_MAX = 64 };

/* Sets the topic and partition fields of an event. */
#define SET_PARTITION(m, r) ((m).topic = (r)->topic, (m).partition = (r)->partition)

static ProtobufCBinaryData truncate_for_event(struct bytes b)
{
    return (ProtobufCBinaryData){b.len < SHOWN_MAX ? b.len : SHOWN_MAX,
                                 (uint8_t *)(uintptr_t)b.base};
}

char *copy_printable(struct bytes b, struct out *out)
{
    char *at = step_alloc(out, b.len + 1);
    for (size_t i = 0; i < b.len; i++)
        at[i] = (char)(b.base[i] >= ' ' && b.base[i] < 0x7f ? b.base[i] : '?');
    at[b.len] = 0;
    return at;
}

void emit_appended(const struct replica *replica, const struct record_batch *batch, bool follower,
                   struct out *out)
{
    Kafka__Appended event = KAFKA__APPENDED__INIT;
    SET_PARTITION(event, replica);
    event.offset = batch->base_offset;
    event.count = (uint32_t)batch->last_offset_delta + 1;
    event.producer = batch->producer_id;
    event.epoch = batch->producer_epoch;
    event.sequence = batch->base_sequence;
    event.checksum = batch->checksum;
    event.bytes = (uint32_t)batch->whole.len;
    event.leader_epoch = batch->leader_epoch;
    event.follower = follower;
    event.log_start = replica->log.n_batches == 1 ? replica->log.start : 0;
    out_trace(out, &event.base);
}

static void emit_record(const struct replica *replica, const struct record *record,
                        struct bytes client_name, struct out *out)
{
    Kafka__Record event = KAFKA__RECORD__INIT;
    SET_PARTITION(event, replica);
    event.offset = record->offset;
    event.key = truncate_for_event(record->key);
    event.value = truncate_for_event(record->value);
    event.no_key = !record->key.base;
    event.tombstone = !record->value.base;
    if (record->key.base) {
        event.murmur2 = partitioner_murmur2(record->key, 0);
        event.crc32 = partitioner_crc32(record->key, 0);
    }
    event.client = copy_printable(client_name, out);
    if (replica->config.deletes && replica->config.retention_ms >= 0)
        event.timestamp_ms = record->timestamp;
    out_detail(out, &event.base);
}

void emit_records(const struct replica *replica, const struct record_batch *batch, uint32_t limit,
                  struct bytes client_name, struct out *out)
{
    struct record *records;
    if (batch->count > limit || batch->attributes & RECORD_BATCH_CONTROL)
        return;
    struct arena scratch = scratch_acquire(out);
    if (record_batch_unpack(batch, &scratch, &records) == 0)
        for (uint32_t i = 0; i < batch->count && out_has_room(out); i++)
            emit_record(replica, &records[i], client_name, out);
    scratch_release(&scratch, out);
}

void emit_acknowledged(const struct replica *replica, int64_t offset, uint32_t count, int16_t acks,
                       bool duplicate, struct out *out)
{
    Kafka__Confirmed event = KAFKA__CONFIRMED__INIT;
    SET_PARTITION(event, replica);
    event.offset = offset;
    event.count = count;
    event.acks = acks;
    event.again = duplicate;
    out_trace(out, &event.base);
}

void emit_fetched(const struct replica *replica, int64_t offset, int64_t end,
                  struct bytes client_name, int32_t node, struct out *out)
{
    Kafka__Fetched event = KAFKA__FETCHED__INIT;
    SET_PARTITION(event, replica);
    event.offset = offset;
    event.count = (uint32_t)(end - offset);
    event.who = copy_printable(client_name, out);
    event.replica = node >= 0;
    event.broker = node >= 0 ? (uint32_t)node : NODE_NONE;
    out_trace(out, &event.base);
}

void emit_records_removed(const struct replica *replica, int64_t offset, uint32_t count,
                          Kafka__Cleaned__Why why, int64_t stayed_ms, struct out *out)
{
    Kafka__Cleaned event = KAFKA__CLEANED__INIT;
    SET_PARTITION(event, replica);
    event.offset = offset;
    event.count = count;
    event.why = why;
    event.stayed_ms = stayed_ms > 0 ? (uint64_t)stayed_ms : 0;
    out_trace(out, &event.base);
}

void emit_segment_expired(const struct replica *replica, int64_t offset, uint32_t count,
                          int64_t cutoff_ms, struct out *out)
{
    Kafka__Cleaned event = KAFKA__CLEANED__INIT;
    SET_PARTITION(event, replica);
    event.offset = offset;
    event.count = count;
    event.why = KAFKA__CLEANED__WHY__TOO_OLD;
    event.cutoff_ms = cutoff_ms;
    out_trace(out, &event.base);
}

void emit_key_indexed(const struct replica *replica, const struct record *record, struct out *out)
{
    Kafka__Noted event = KAFKA__NOTED__INIT;
    SET_PARTITION(event, replica);
    event.offset = record->offset;
    event.key = truncate_for_event(record->key);
    out_detail(out, &event.base);
}

void emit_record_retained(const struct replica *replica, int64_t offset, int64_t expires_in_ms,
                          struct out *out)
{
    Kafka__Kept event = KAFKA__KEPT__INIT;
    SET_PARTITION(event, replica);
    event.offset = offset;
    event.expires_in_ms = (uint64_t)expires_in_ms;
    out_detail(out, &event.base);
}

void emit_compaction_finished(const struct replica *replica, int64_t end, uint32_t kept,
                              uint32_t total, struct out *out)
{
    Kafka__Replaced event = KAFKA__REPLACED__INIT;
    SET_PARTITION(event, replica);
    event.end = end;
    event.kept = kept;
    event.of = total;
    out_trace(out, &event.base);
}

void emit_caught_up(const struct replica *replica, struct out *out)
{
    Kafka__CaughtUp event = KAFKA__CAUGHT_UP__INIT;
    SET_PARTITION(event, replica);
    event.end = replica->log.end;
    out_trace(out, &event.base);
}

void emit_segment_rolled(const struct replica *replica, int64_t offset, struct out *out)
{
    Kafka__Rolled event = KAFKA__ROLLED__INIT;
    SET_PARTITION(event, replica);
    event.offset = offset;
    out_trace(out, &event.base);
}

void emit_request_error(int api, int error, struct bytes topic, int32_t index, struct out *out)
{
    Kafka__Refused event = KAFKA__REFUSED__INIT;
    event.api = (char *)(uintptr_t)kafka_api_name(api);
    event.error = error;
    event.name = (char *)(uintptr_t)kafka_error_name(error);
    event.topic = copy_printable(topic, out);
    event.partition = index;
    out_trace(out, &event.base);
}

void emit_duplicate_sequence(const struct replica *replica, const struct record_batch *batch,
                             struct out *out)
{
    Kafka__Refused event = KAFKA__REFUSED__INIT;
    SET_PARTITION(event, replica);
    event.api = (char *)(uintptr_t)kafka_api_name(KAFKA_PRODUCE);
    event.error = KAFKA_DUPLICATE_SEQUENCE;
    event.name = (char *)(uintptr_t)kafka_error_name(event.error);
    event.producer = batch->producer_id;
    event.epoch = batch->producer_epoch;
    event.sequence = batch->base_sequence;
    event.count = batch->count;
    out_trace(out, &event.base);
}

void emit_high_watermark(const struct replica *replica, struct out *out)
{
    Kafka__Watermark event = KAFKA__WATERMARK__INIT;
    SET_PARTITION(event, replica);
    event.offset = replica->log.high_watermark;
    out_trace(out, &event.base);
}

void emit_truncated(const struct replica *replica, int64_t old_end, struct out *out)
{
    Kafka__Cut event = KAFKA__CUT__INIT;
    SET_PARTITION(event, replica);
    event.from = replica->log.end;
    event.count = (uint32_t)(old_end - replica->log.end);
    out_trace(out, &event.base);
}

void emit_transaction_state(struct bytes id, const struct transaction_metadata *txn,
                            struct out *out)
{
    Kafka__Transaction event = KAFKA__TRANSACTION__INIT;
    event.id = copy_printable(id, out);
    event.producer = txn->producer;
    event.epoch = txn->epoch;
    event.state = txn->state;
    out_trace(out, &event.base);
}

void emit_marker(const struct replica *replica, int64_t offset, const struct record_marker *marker,
                 struct out *out)
{
    Kafka__Marker event = KAFKA__MARKER__INIT;
    SET_PARTITION(event, replica);
    event.offset = offset;
    event.producer = marker->producer_id;
    event.epoch = marker->producer_epoch;
    event.committed = marker->committed;
    out_trace(out, &event.base);
}

void emit_last_stable_offset(const struct replica *replica, int64_t offset, struct out *out)
{
    Kafka__Stable event = KAFKA__STABLE__INIT;
    SET_PARTITION(event, replica);
    event.offset = offset;
    out_trace(out, &event.base);
}

void emit_producer_fenced(struct bytes id, int64_t producer, int16_t epoch, int16_t needed,
                          struct out *out)
{
    Kafka__Fenced event = KAFKA__FENCED__INIT;
    event.id = copy_printable(id, out);
    event.producer = producer;
    event.epoch = epoch;
    event.needed = needed;
    out_trace(out, &event.base);
}

/* Stores the broker IDs of the in-sync replicas in `nodes`, and returns their number. */
static size_t list_isr(const struct metadata_partition *partition, uint32_t *nodes)
{
    size_t count = 0;
    for (uint32_t i = 0; i < partition->n_replicas; i++)
        if (partition->isr >> i & 1)
            nodes[count++] = partition->replicas[i];
    return count;
}

void emit_leader_changed(const struct replica *replica, const struct metadata_partition *partition,
                         struct out *out)
{
    Kafka__Led event = KAFKA__LED__INIT;
    uint32_t nodes[REPLICATION_MAX];
    SET_PARTITION(event, replica);
    event.leader = partition->leader;
    event.epoch = (int32_t)partition->leader_epoch;
    event.in_sync = nodes;
    event.n_in_sync = list_isr(partition, nodes);
    event.clean = !partition->unclean;
    event.start = replica->log.start;
    out_trace(out, &event.base);
}

void emit_isr_changed(const struct replica *replica, const struct metadata_partition *partition,
                      const char *why, struct out *out)
{
    Kafka__InSync event = KAFKA__IN_SYNC__INIT;
    uint32_t nodes[REPLICATION_MAX];
    SET_PARTITION(event, replica);
    event.in_sync = nodes;
    event.n_in_sync = list_isr(partition, nodes);
    event.why = (char *)(uintptr_t)why;
    out_trace(out, &event.base);
}

static void fill_partition_view(const struct broker *broker, const struct replica *replica,
                                Kafka__PartitionView *v, struct out *out)
{
    const struct metadata_partition *partition = broker->metadata.logs[replica->log_number];
    kafka__partition_view__init(v);
    v->topic = replica->topic;
    v->partition = replica->partition;
    v->leader = replica->leader;
    v->epoch = replica->leader_epoch;
    v->start = replica->log.start;
    v->end = replica->log.end;
    v->watermark = replica->log.high_watermark;
    v->stable = log_index_last_stable_offset(&replica->log);
    v->in_sync = step_alloc(out, REPLICATION_MAX * sizeof *v->in_sync);
    v->n_in_sync = partition && partition->topic->id == replica->topic_id
                       ? list_isr(partition, v->in_sync)
                       : 0;
}

void kafka_emit_view(const void *core, struct out *out)
{
    const struct broker *broker = core;
    Kafka__NodeView m = KAFKA__NODE_VIEW__INIT;
    size_t count = 0;
    for (const struct replica *replica = broker->replicas; replica; replica = replica->next)
        count++;
    Kafka__PartitionView *all = step_alloc(out, count * sizeof *all);
    m.partitions = step_alloc(out, count * sizeof(void *));
    for (const struct replica *replica = broker->replicas; replica; replica = replica->next) {
        fill_partition_view(broker, replica, &all[m.n_partitions], out);
        m.partitions[m.n_partitions] = &all[m.n_partitions];
        m.n_partitions++;
    }
    out_view(out, &m.base);
}
