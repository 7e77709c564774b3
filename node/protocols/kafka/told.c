/* What is told to who watches. */
#include "base/check.h"
#include "core/step_memory.h"
#include "modules/partitioner.h"
#include "protocols/kafka/state.h"

enum { SHOWN_MAX = 64 };

/* Of each message that names a partition. */
#define OF(m, r) ((m).topic = (r)->topic, (m).partition = (r)->index)

static ProtobufCBinaryData binary(struct bytes b)
{
    return (ProtobufCBinaryData){b.len < SHOWN_MAX ? b.len : SHOWN_MAX,
                                 (uint8_t *)(uintptr_t)b.base};
}

char *told_text(struct bytes b, struct out *out)
{
    char *at = step_alloc(out, b.len + 1);
    for (size_t i = 0; i < b.len; i++)
        at[i] = (char)(b.base[i] >= ' ' && b.base[i] < 0x7f ? b.base[i] : '?');
    at[b.len] = 0;
    return at;
}

void told_appended(const struct replica *r, const struct record_batch *b, bool follower,
                   struct out *out)
{
    Kafka__Appended m = KAFKA__APPENDED__INIT;
    OF(m, r);
    m.offset = b->base_offset;
    m.count = (uint32_t)b->last_offset_delta + 1;
    m.producer = b->producer_id;
    m.epoch = b->producer_epoch;
    m.sequence = b->base_sequence;
    m.checksum = b->checksum;
    m.bytes = (uint32_t)b->whole.len;
    m.leader_epoch = b->leader_epoch;
    m.follower = follower;
    m.log_start = r->log.n_places == 1 ? r->log.start : 0;
    out_trace(out, &m.base);
}

static void told_record(const struct replica *r, const struct record *record, struct bytes who,
                        struct out *out)
{
    Kafka__Record m = KAFKA__RECORD__INIT;
    OF(m, r);
    m.offset = record->offset;
    m.key = binary(record->key);
    m.value = binary(record->value);
    m.no_key = !record->key.base;
    m.tombstone = !record->value.base;
    if (record->key.base) {
        m.murmur2 = partitioner_murmur2(record->key, 0);
        m.crc32 = partitioner_crc32(record->key, 0);
    }
    m.client = told_text(who, out);
    if (r->config.deletes && r->config.retention_ms >= 0)
        m.timestamp_ms = record->timestamp;
    out_detail(out, &m.base);
}

void told_records(const struct replica *r, const struct record_batch *b, uint32_t most,
                  struct bytes who, struct out *out)
{
    struct record *records;
    if (b->count > most || b->attributes & RECORD_BATCH_CONTROL)
        return;
    struct arena scratch = scratch_lend(out);
    if (record_batch_unpack(b, &scratch, &records) == 0)
        for (uint32_t i = 0; i < b->count && out_has_room(out); i++)
            told_record(r, &records[i], who, out);
    scratch_return(&scratch, out);
}

void told_confirmed(const struct replica *r, int64_t offset, uint32_t count, int16_t acks,
                    bool again, struct out *out)
{
    Kafka__Confirmed m = KAFKA__CONFIRMED__INIT;
    OF(m, r);
    m.offset = offset;
    m.count = count;
    m.acks = acks;
    m.again = again;
    out_trace(out, &m.base);
}

void told_fetched(const struct replica *r, int64_t offset, int64_t end, struct bytes who,
                  int32_t node, struct out *out)
{
    Kafka__Fetched m = KAFKA__FETCHED__INIT;
    OF(m, r);
    m.offset = offset;
    m.count = (uint32_t)(end - offset);
    m.who = told_text(who, out);
    m.replica = node >= 0;
    m.broker = node >= 0 ? (uint32_t)node : NODE_NONE;
    out_trace(out, &m.base);
}

void told_cleaned(const struct replica *r, int64_t offset, uint32_t count, Kafka__Cleaned__Why why,
                  int64_t stayed_ms, struct out *out)
{
    Kafka__Cleaned m = KAFKA__CLEANED__INIT;
    OF(m, r);
    m.offset = offset;
    m.count = count;
    m.why = why;
    m.stayed_ms = stayed_ms > 0 ? (uint64_t)stayed_ms : 0;
    out_trace(out, &m.base);
}

void told_expired(const struct replica *r, int64_t offset, uint32_t count, int64_t cutoff_ms,
                  struct out *out)
{
    Kafka__Cleaned m = KAFKA__CLEANED__INIT;
    OF(m, r);
    m.offset = offset;
    m.count = count;
    m.why = KAFKA__CLEANED__WHY__TOO_OLD;
    m.cutoff_ms = cutoff_ms;
    out_trace(out, &m.base);
}

void told_noted(const struct replica *r, const struct record *record, struct out *out)
{
    Kafka__Noted m = KAFKA__NOTED__INIT;
    OF(m, r);
    m.offset = record->offset;
    m.key = binary(record->key);
    out_detail(out, &m.base);
}

void told_kept(const struct replica *r, int64_t offset, struct out *out)
{
    Kafka__Kept m = KAFKA__KEPT__INIT;
    OF(m, r);
    m.offset = offset;
    out_detail(out, &m.base);
}

void told_replaced(const struct replica *r, int64_t end, uint32_t kept, uint32_t of,
                   struct out *out)
{
    Kafka__Replaced m = KAFKA__REPLACED__INIT;
    OF(m, r);
    m.end = end;
    m.kept = kept;
    m.of = of;
    out_trace(out, &m.base);
}

void told_rolled(const struct replica *r, int64_t offset, struct out *out)
{
    Kafka__Rolled m = KAFKA__ROLLED__INIT;
    OF(m, r);
    m.offset = offset;
    out_trace(out, &m.base);
}

void told_refused(int api, int error, struct bytes topic, int32_t index, struct out *out)
{
    Kafka__Refused m = KAFKA__REFUSED__INIT;
    m.api = (char *)(uintptr_t)kafka_api_name(api);
    m.error = error;
    m.name = (char *)(uintptr_t)kafka_error_name(error);
    m.topic = told_text(topic, out);
    m.partition = index;
    out_trace(out, &m.base);
}

void told_duplicate_sequence(const struct replica *r, const struct record_batch *b, struct out *out)
{
    Kafka__Refused m = KAFKA__REFUSED__INIT;
    OF(m, r);
    m.api = (char *)(uintptr_t)kafka_api_name(KAFKA_PRODUCE);
    m.error = KAFKA_DUPLICATE_SEQUENCE;
    m.name = (char *)(uintptr_t)kafka_error_name(m.error);
    m.producer = b->producer_id;
    m.epoch = b->producer_epoch;
    m.sequence = b->base_sequence;
    m.count = b->count;
    out_trace(out, &m.base);
}

void told_watermark(const struct replica *r, struct out *out)
{
    Kafka__Watermark m = KAFKA__WATERMARK__INIT;
    OF(m, r);
    m.offset = r->log.watermark;
    out_trace(out, &m.base);
}

void told_cut(const struct replica *r, int64_t end, struct out *out)
{
    Kafka__Cut m = KAFKA__CUT__INIT;
    OF(m, r);
    m.from = r->log.end;
    m.count = (uint32_t)(end - r->log.end);
    out_trace(out, &m.base);
}

void told_transaction(struct bytes id, const struct transaction *t, struct out *out)
{
    Kafka__Transaction m = KAFKA__TRANSACTION__INIT;
    m.id = told_text(id, out);
    m.producer = t->producer;
    m.epoch = t->epoch;
    m.state = t->state;
    out_trace(out, &m.base);
}

void told_marker(const struct replica *r, int64_t offset, const struct record_marker *marker,
                 struct out *out)
{
    Kafka__Marker m = KAFKA__MARKER__INIT;
    OF(m, r);
    m.offset = offset;
    m.producer = marker->producer_id;
    m.epoch = marker->producer_epoch;
    m.committed = marker->committed;
    out_trace(out, &m.base);
}

void told_stable(const struct replica *r, int64_t offset, struct out *out)
{
    Kafka__Stable m = KAFKA__STABLE__INIT;
    OF(m, r);
    m.offset = offset;
    out_trace(out, &m.base);
}

void told_fenced(struct bytes id, int64_t producer, int16_t epoch, int16_t needed, struct out *out)
{
    Kafka__Fenced m = KAFKA__FENCED__INIT;
    m.id = told_text(id, out);
    m.producer = producer;
    m.epoch = epoch;
    m.needed = needed;
    out_trace(out, &m.base);
}

/* Those in sync, as a list for a message. */
static size_t in_sync(const struct metadata_partition *p, uint32_t *nodes)
{
    size_t many = 0;
    for (uint32_t i = 0; i < p->n_replicas; i++)
        if (p->in_sync >> i & 1)
            nodes[many++] = p->replicas[i];
    return many;
}

void told_led(const struct replica *r, const struct metadata_partition *p, struct out *out)
{
    Kafka__Led m = KAFKA__LED__INIT;
    uint32_t nodes[REPLICATION_MAX];
    OF(m, r);
    m.leader = p->leader;
    m.epoch = (int32_t)p->epoch;
    m.in_sync = nodes;
    m.n_in_sync = in_sync(p, nodes);
    m.clean = !p->unclean;
    m.start = r->log.start;
    out_trace(out, &m.base);
}

void told_in_sync(const struct replica *r, const struct metadata_partition *p, const char *why,
                  struct out *out)
{
    Kafka__InSync m = KAFKA__IN_SYNC__INIT;
    uint32_t nodes[REPLICATION_MAX];
    OF(m, r);
    m.in_sync = nodes;
    m.n_in_sync = in_sync(p, nodes);
    m.why = (char *)(uintptr_t)why;
    out_trace(out, &m.base);
}

static void view_replica(const struct kafka *n, const struct replica *r, Kafka__PartitionView *v,
                         struct out *out)
{
    const struct metadata_partition *p = n->metadata.logs[r->number];
    kafka__partition_view__init(v);
    v->topic = r->topic;
    v->partition = r->index;
    v->leader = r->leader;
    v->epoch = r->epoch;
    v->start = r->log.start;
    v->end = r->log.end;
    v->watermark = r->log.watermark;
    v->stable = partition_stable(&r->log);
    v->in_sync = step_alloc(out, REPLICATION_MAX * sizeof *v->in_sync);
    v->n_in_sync = p && p->topic->id == r->id ? in_sync(p, v->in_sync) : 0;
}

void kafka_view(const void *core, struct out *out)
{
    const struct kafka *n = core;
    Kafka__NodeView m = KAFKA__NODE_VIEW__INIT;
    size_t count = 0;
    for (const struct replica *r = n->replicas; r; r = r->next)
        count++;
    Kafka__PartitionView *all = step_alloc(out, count * sizeof *all);
    m.partitions = step_alloc(out, count * sizeof(void *));
    for (const struct replica *r = n->replicas; r; r = r->next) {
        view_replica(n, r, &all[m.n_partitions], out);
        m.partitions[m.n_partitions] = &all[m.n_partitions];
        m.n_partitions++;
    }
    out_view(out, &m.base);
}
