/* Checks that compaction preserves the latest value of each key. The cleaner may remove only
 * tombstones and records that a later record supersedes. The expected log comes from the leaders'
 * appends, independently of the cleaner. */
#include "subjects/kafka/check_internal.h"

#include "base/hash.h"
#include "base/must.h"

#include <inttypes.h>
#include <string.h>

/* How many records to search ahead for a newer record with the same key. The limit keeps the check
 * fast on large logs. */
enum { AHEAD_MAX = 4096 };

void kafka_table_begin_batch(struct partition_model *s, uint32_t node, const Kafka__Appended *m)
{
    struct table_log *t = &s->table;
    if (m->offset < 0)
        return;
    for (int64_t i = m->offset; i < t->end && i < t->cap; i++)
        /* Forget the records that the new batch overwrites. */
        t->rows[i] = (struct table_record){0};
    t->end = m->offset + m->count;
    t->writer = node;
}

void kafka_table_store_record(struct kafka_check *c, const struct entry *e, const Kafka__Record *m)
{
    struct table_log *t = &kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition)->table;
    if (e->node != t->writer || m->offset < 0 || m->offset >= t->end || m->offset >= READS_MAX)
        return;
    uint32_t offset = (uint32_t)m->offset;
    if (offset >= t->cap) {
        t->rows = must_grow(t->rows, t->cap, 2 * offset + 64, sizeof *t->rows);
        t->cap = 2 * offset + 64;
    }
    /* The event may hold only the start of a long key, so mix in the murmur2 and CRC32 hashes of
     * the whole key. */
    uint64_t key =
        hash_bytes((uint64_t)m->murmur2 << 32 | m->crc32, bytes_of(m->key.data, m->key.len));
    t->rows[offset] =
        (struct table_record){key, e->ordinal, m->no_key, m->tombstone, m->timestamp_ms};
}

enum later { LATER_NONE, LATER_THERE, LATER_UNKNOWN };

static enum later find_superseding_record(const struct table_log *t, int64_t offset)
{
    enum later found = t->end - offset > AHEAD_MAX ? LATER_UNKNOWN : LATER_NONE;
    for (int64_t i = offset + 1; i < t->end && i <= offset + AHEAD_MAX; i++) {
        if (i >= t->cap || !t->rows[i].ordinal)
            found = LATER_UNKNOWN; /* No event reported this record, so its key is unknown. */
        else if (!t->rows[i].no_key && t->rows[i].key == t->rows[offset].key)
            return LATER_THERE;
    }
    return found;
}

void kafka_check_compaction(struct kafka_check *c, const struct entry *e,
                            const struct partition_model *s, const Kafka__Cleaned *m)
{
    const struct table_log *t = &s->table;
    if (kafka_skips_check(c, "table", s->power_loss || s->forked) || m->offset < 0 ||
        m->offset >= t->cap)
        return; /* Skip the check, because the record at this offset is not known for certain. */
    const struct table_record *gone = &t->rows[m->offset];
    if (!gone->ordinal || gone->no_key)
        return;
    bool deletion = m->why == KAFKA__CLEANED__WHY__DELETED && gone->tombstone;
    enum later later = deletion ? LATER_THERE : find_superseding_record(t, m->offset);
    if (later == LATER_UNKNOWN)
        return;
    struct finding *f = kafka_count_check(c, "table");
    if (later == LATER_NONE)
        finding_refute(f, (uint64_t[]){gone->ordinal, e->ordinal}, 2,
                       "compaction on n%u removed record %" PRId64
                       " of %s/%u, the latest one for its key",
                       e->node, m->offset, s->topic, s->index);
}
