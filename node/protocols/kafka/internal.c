#include "protocols/kafka/internal.h"

#include "base/check.h"
#include "core/stored.h"
#include "modules/partitioner.h"
#include "protocols/kafka/state.h"

#include <string.h>

enum {
    PARTITIONS = 4, /* Of each such topic. */
    COPIES = 3,
    AGAIN_MS = 500,
    PIECE = 256 << 10, /* Bytes that are read at once. */
};

const struct internal_topic *const internal_topics[] = {&groups_topic, &transactions_topic, NULL};

bool internal_is(struct bytes topic)
{
    for (const struct internal_topic *const *t = internal_topics; *t; t++)
        if (bytes_equal(topic, bytes_str((*t)->name)))
            return true;
    return false;
}

/* --- where things belong --- */

/* As many copies as there can be: one that was made too early would be lost with its broker. */
static void create(struct kafka *n, const struct internal_topic *t, struct out *out)
{
    static const char *const configs[][2] = {{"cleanup.policy", "compact"},
                                             {"segment.bytes", "1048576"}};
    enum { CONFIGS = sizeof configs / sizeof configs[0] };
    KafkaMetadata__Config all[CONFIGS], *list[CONFIGS];
    KafkaMetadata__Topic topic = KAFKA_METADATA__TOPIC__INIT;
    KafkaMetadata__Change c = KAFKA_METADATA__CHANGE__INIT;
    uint32_t alive = metadata_count_alive(&n->metadata);
    uint32_t copies = n->n_members < COPIES ? n->n_members : COPIES;
    if ((n->now < n->internals.again && n->internals.wished == t) ||
        n->metadata.n_brokers < copies || alive == 0)
        return;
    for (size_t i = 0; i < CONFIGS; i++) {
        kafka_metadata__config__init(&all[i]);
        all[i].name = (char *)(uintptr_t)configs[i][0];
        all[i].value = (char *)(uintptr_t)configs[i][1];
        list[i] = &all[i];
    }
    topic.name = (char *)(uintptr_t)t->name;
    topic.partitions = PARTITIONS;
    topic.replication_factor = copies < alive ? copies : alive;
    topic.configs = list;
    topic.n_configs = CONFIGS;
    c.kind_case = KAFKA_METADATA__CHANGE__KIND_CREATE;
    c.create = &topic;
    (void)agree_wish(n, &c, out);
    n->internals.wished = t;
    n->internals.again = n->now + AGAIN_MS * NSEC_PER_MS;
}

node_id internal_leader(struct kafka *n, const struct internal_topic *t, struct bytes key,
                        int32_t *partition, struct out *out)
{
    const struct metadata_topic *topic = metadata_topic(&n->metadata, bytes_str(t->name));
    *partition = -1;
    if (!topic) {
        create(n, t, out);
        return NODE_NONE;
    }
    *partition = (int32_t)partitioner_murmur2(key, topic->n_partitions);
    return topic->partitions[*partition].leader;
}

static bool holds(const struct kafka *n, const struct internal *i)
{
    const struct replica *r = n->by_number[i->number];
    return r && r->id == i->id && r->leader == n->self && r->epoch == i->epoch;
}

static struct internal *led(const struct kafka *n, const struct internal_topic *t,
                            int32_t partition)
{
    struct internal *i = n->internals.all;
    while (i && (i->topic != t || i->partition != partition || !holds(n, i)))
        i = i->next;
    return i;
}

enum kafka_error internal_judge(struct kafka *n, const struct internal_topic *t, struct bytes key,
                                int32_t *partition, struct out *out)
{
    node_id leader = internal_leader(n, t, key, partition, out);
    const struct internal *i = led(n, t, *partition);
    if (leader == NODE_NONE)
        return KAFKA_COORDINATOR_NOT_AVAILABLE;
    if (leader != n->self || !i)
        return KAFKA_NOT_COORDINATOR;
    return i->learnt < i->began ? KAFKA_COORDINATOR_LOADING : KAFKA_NONE;
}

bool internal_is_loading(const struct kafka *n, const struct internal_topic *t)
{
    for (const struct internal *i = n->internals.all; i; i = i->next)
        if (i->topic == t && i->learnt < i->began)
            return true;
    return false;
}

bool internal_is_caught_up(const struct kafka *n, const struct internal *i)
{
    return holds(n, i) && i->learnt >= n->by_number[i->number]->log.end;
}

/* --- writing --- */

enum kafka_error internal_append(struct kafka *n, const struct internal_topic *t, int32_t partition,
                                 const struct record_batch *as, struct record *records,
                                 uint32_t count, struct internal_mark *mark, struct out *out)
{
    static const struct record_batch nobody = {
        .producer_id = -1, .producer_epoch = -1, .base_sequence = -1};
    const struct internal *i = led(n, t, partition);
    struct replica *r = i ? n->by_number[i->number] : NULL;
    if (!r || r->in_sync < r->config.min_insync_replicas)
        return KAFKA_COORDINATOR_NOT_AVAILABLE;
    struct record_batch b = as ? *as : nobody;
    b.base_offset = r->log.end;
    b.leader_epoch = r->epoch;
    b.base_timestamp = b.max_timestamp = n->wall_ms;
    b.count = count;
    b.last_offset_delta = (int32_t)count - 1;
    for (uint32_t k = 0; k < count; k++) {
        records[k].offset = b.base_offset + k;
        records[k].timestamp = n->wall_ms;
    }
    struct bytes written = record_batch_write(&b, records, out->arena);
    if (!written.base || record_batch_read(written, &b) != 1 ||
        !replica_append(n, r, &b, bytes_str("coordinator"), out))
        return KAFKA_COORDINATOR_NOT_AVAILABLE;
    *mark = (struct internal_mark){i->number, i->epoch, r->log.end};
    return KAFKA_NONE;
}

bool internal_settled(const struct kafka *n, const struct internal_mark *mark, int16_t *error)
{
    const struct internal *i = n->internals.all;
    while (i && (i->number != mark->number || i->epoch != mark->epoch))
        i = i->next;
    *error = i ? KAFKA_NONE : KAFKA_NOT_COORDINATOR;
    return !i || i->learnt >= mark->end;
}

bool internal_settled_by(const struct kafka *n, const struct internal_mark *mark, nsec due,
                         int16_t *error)
{
    if (internal_settled(n, mark, error))
        return true;
    *error = KAFKA_COORDINATOR_NOT_AVAILABLE;
    return n->now >= due;
}

/* --- leading --- */

static void begin(struct kafka *n, const struct internal_topic *t, const struct replica *r)
{
    struct internal *i = memory_alloc(n->memory, sizeof *i);
    CHECK(i);
    *i = (struct internal){.next = n->internals.all,
                           .topic = t,
                           .id = r->id,
                           .partition = r->index,
                           .number = r->number,
                           .epoch = r->epoch,
                           .began = r->log.end,
                           .learnt = r->log.start,
                           .checked_at = n->now};
    n->internals.all = i;
}

/* As the metadata has it now. */
static void look(struct kafka *n, struct out *out)
{
    for (struct internal **at = &n->internals.all; *at;) {
        struct internal *i = *at;
        if (holds(n, i)) {
            at = &i->next;
            continue;
        }
        *at = i->next;
        i->topic->forget(n, i->partition, out);
        undecided_forget(n, i->number);
        memory_free(n->memory, i);
        n->stirred = true;
    }
    for (const struct internal_topic *const *t = internal_topics; *t; t++) {
        const struct metadata_topic *topic = metadata_topic(&n->metadata, bytes_str((*t)->name));
        for (uint32_t p = 0; topic && p < topic->n_partitions; p++) {
            const struct replica *r = n->by_number[topic->partitions[p].log];
            if (r && r->id == topic->id && r->leader == n->self && !led(n, *t, r->index))
                begin(n, *t, r);
        }
    }
}

/* --- reading --- */

static bool is_behind(const struct kafka *n, const struct internal *i)
{
    return holds(n, i) && i->tag == 0 && i->learnt < n->by_number[i->number]->log.watermark;
}

static void ask(struct kafka *n, struct internal *i, struct out *out)
{
    const struct replica *r = n->by_number[i->number];
    uint32_t first = partition_find(&r->log, i->learnt), count = 0;
    uint64_t bytes = 0;
    if (first == r->log.n_places) { /* What was there is superseded. */
        i->learnt = r->log.watermark;
        return;
    }
    struct slice at = replica_batch(r, first);
    for (uint32_t k = first; k < r->log.n_places && bytes < PIECE; k++, count++) {
        if (batch_end(&r->log.places[k]) > r->log.watermark || replica_batch(r, k).log != at.log)
            break;
        bytes += r->log.places[k].bytes;
    }
    if (count == 0) {
        i->learnt = r->log.watermark;
        return;
    }
    i->tag = ++n->reads;
    out_read(out, at.log, at.at, count, i->tag);
}

void internal_data(struct kafka *n, const struct input *in, struct out *out)
{
    struct bytes data = in->data.body, stored;
    struct record_batch b;
    struct record *records;
    struct internal *i = n->internals.all;
    while (i && i->tag != in->data.tag)
        i = i->next;
    if (!i)
        return;
    i->tag = 0;
    while (port_has_room(out) && stored_next(&data, &stored)) {
        CHECK(record_batch_read(stored, &b) == 1);
        struct arena scratch = scratch_lend(out);
        if (b.base_offset >= i->learnt && record_batch_unpack(&b, &scratch, &records) == 0)
            undecided_learn(n, i, &b, records, out);
        scratch_return(&scratch, out);
        if (b.base_offset + b.last_offset_delta >= i->learnt)
            i->learnt = b.base_offset + b.last_offset_delta + 1;
    }
    n->stirred = true;
}

void internal_go_on(struct kafka *n, struct out *out)
{
    if (n->agree.learnt || !n->lives.joined)
        return;
    if (n->internals.seen != n->metadata.number) {
        look(n, out);
        n->internals.seen = n->metadata.number;
    }
    for (struct internal *i = n->internals.all; i && out_has_room(out); i = i->next)
        if (is_behind(n, i))
            ask(n, i, out);
}

nsec internal_deadline(const struct kafka *n)
{
    for (const struct internal *i = n->internals.all; i; i = i->next)
        if (is_behind(n, i))
            return n->now;
    return NSEC_NEVER;
}
