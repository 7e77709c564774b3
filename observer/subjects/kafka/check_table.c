/* A compacted log is the same table as the whole one if the cleaner takes nothing but records that
 * a later one of their key has replaced, and deletions. What was where is known from the leaders
 * that wrote it, not from the cleaner. */
#include "subjects/kafka/check_internal.h"

#include "base/hash.h"
#include "base/must.h"

#include <inttypes.h>
#include <string.h>

enum { AHEAD_MAX = 4096 }; /* So far a later record is looked for: a log may have a million keys. */

void kafka_table_appended(struct section *s, uint32_t node, const Kafka__Appended *m)
{
    struct table_log *t = &s->table;
    if (m->offset < 0)
        return;
    for (int64_t i = m->offset; i < t->end && i < t->cap; i++)
        t->rows[i] = (struct table_record){0}; /* It takes their place. */
    t->end = m->offset + m->count;
    t->writer = node;
}

void kafka_table_record(struct kafka_check *c, const struct entry *e, const Kafka__Record *m)
{
    struct table_log *t = &kafka_section(c, m->topic, (uint32_t)m->partition)->table;
    if (e->node != t->writer || m->offset < 0 || m->offset >= t->end || m->offset >= READS_MAX)
        return;
    uint32_t offset = (uint32_t)m->offset;
    if (offset >= t->cap) {
        t->rows = must_grow(t->rows, t->cap, 2 * offset + 64, sizeof *t->rows);
        t->cap = 2 * offset + 64;
    }
    /* Only the beginning of a key is told, but its two hashes are of all of it. */
    uint64_t key =
        hash_bytes((uint64_t)m->murmur2 << 32 | m->crc32, bytes_of(m->key.data, m->key.len));
    t->rows[offset] =
        (struct table_record){key, e->ordinal, m->no_key, m->tombstone, m->timestamp_ms};
}

enum later { LATER_NONE, LATER_THERE, LATER_UNKNOWN };

static enum later find_later(const struct table_log *t, int64_t offset)
{
    enum later found = t->end - offset > AHEAD_MAX ? LATER_UNKNOWN : LATER_NONE;
    for (int64_t i = offset + 1; i < t->end && i <= offset + AHEAD_MAX; i++) {
        if (i >= t->cap || !t->rows[i].ordinal)
            found = LATER_UNKNOWN; /* Of a large batch, whose records are not told. */
        else if (!t->rows[i].no_key && t->rows[i].key == t->rows[offset].key)
            return LATER_THERE;
    }
    return found;
}

void kafka_judge_table(struct kafka_check *c, const struct entry *e, const struct section *s,
                       const Kafka__Cleaned *m)
{
    const struct table_log *t = &s->table;
    if (s->powerless || s->forked || m->offset < 0 || m->offset >= t->cap)
        return; /* Where confirmed records were lost, this copy may have others at their places. */
    const struct table_record *gone = &t->rows[m->offset];
    if (!gone->ordinal || gone->no_key)
        return;
    bool deletion = m->why == KAFKA__CLEANED__WHY__DELETED && gone->tombstone;
    enum later later = deletion ? LATER_THERE : find_later(t, m->offset);
    if (later == LATER_UNKNOWN)
        return;
    struct finding *f = kafka_find(c, "table");
    if (later == LATER_NONE)
        finding_refute(f, (uint64_t[]){gone->ordinal, e->ordinal}, 2,
                       "compaction on n%u removed record %" PRId64
                       " of %s/%u, the latest one for its key",
                       e->node, m->offset, s->topic, s->index);
}
