/* Detects four violations that comparing the replicas' logs would miss, listed by invariant:
 *
 * - confirmed: a broker calls a batch a duplicate, which clients treat as success, but the batch
 *   was never written
 * - transactions: a record is appended after the marker that ended its transaction
 * - retention: a record is deleted before its retention time has passed
 * - delete-records: a new leader still has records that DeleteRecords had removed */
#include "subjects/kafka/check_internal.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum {
    DUPLICATE_SEQUENCE = 46,
    /* The number of recent batches per producer that a broker remembers for deduplication. */
    REMEMBERED_BATCHES = 5,
};

static bool may_have_lost_records(const struct partition_model *s)
{
    return s->power_loss || s->forked;
}

/* --- Batches that were acknowledged as duplicates --- */

static bool was_sequence_written(const struct partition_model *s, const Kafka__Refused *m,
                                 int64_t sequence)
{
    for (uint32_t i = s->n_sent; i > 0; i--) {
        const struct sequenced_batch *b = &s->sent[i - 1];
        if (b->producer == m->producer && b->epoch == m->epoch && b->sequence <= sequence &&
            sequence < (int64_t)b->sequence + b->count)
            return true;
    }
    return false;
}

/* Checks a DUPLICATE_SEQUENCE error from an older recording, which does not say which batch was
 * rejected. If the broker still remembers every batch, the error cannot be about a real duplicate.
 * A producer whose first records are missing has then lost them. */
static void check_legacy_duplicate_error(struct finding *f, const struct entry *e,
                                         const struct partition_model *s)
{
    const struct sequenced_batch *late_start = NULL;
    bool forgot = false;
    for (uint32_t i = 0; i < s->n_sent && !(late_start && forgot); i++) {
        const struct sequenced_batch *b = &s->sent[i];
        uint32_t earlier = 0;
        for (uint32_t k = i; k > 0 && earlier < REMEMBERED_BATCHES; k--)
            earlier += s->sent[k - 1].producer == b->producer && s->sent[k - 1].epoch == b->epoch;
        if (earlier == 0 && b->sequence > 0)
            late_start = b;
        forgot = forgot || earlier == REMEMBERED_BATCHES;
    }
    if (late_start && forgot)
        finding_unknown(f,
                        "n%u acknowledged a batch for %s/%u as a duplicate, but the recording does "
                        "not show whether that batch was ever written",
                        e->node, s->topic, s->index);
    else if (late_start)
        finding_refute(f, (uint64_t[]){late_start->ordinal, e->ordinal}, 2,
                       "n%u acknowledged a batch for %s/%u as a duplicate, but the first %d "
                       "records of producer %" PRId64 " were never written",
                       e->node, s->topic, s->index, late_start->sequence, late_start->producer);
}

void kafka_check_duplicate_error(struct kafka_check *c, const struct entry *e,
                                 const Kafka__Refused *m)
{
    if (m->error != DUPLICATE_SEQUENCE)
        return;
    const struct partition_model *s =
        kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition);
    if (e->node != s->leader || !s->seen_from_start || may_have_lost_records(s))
        return;
    struct finding *f = kafka_count_check(c, "confirmed");
    if (m->count == 0)
        check_legacy_duplicate_error(f, e, s);
    else if (!was_sequence_written(s, m, m->sequence))
        finding_refute(f, &e->ordinal, 1,
                       "n%u acknowledged the batch with sequence number %d of producer %" PRId64
                       " as a duplicate, but it was never written to %s/%u",
                       e->node, m->sequence, m->producer, s->topic, s->index);
}

/* --- Records outside their transaction --- */

/* A producer whose latest transaction has been decided (commit or abort) and that has not begun a
 * new one. */
struct ending {
    int64_t producer;
    uint64_t decided; /* The event that reported the decision. */
};

static bool is_transaction_log(const struct partition_model *s)
{
    return strcmp(s->topic, "__transaction_state") == 0;
}

/* Returns whether the broker is a replaced transaction coordinator, whose reports may be stale. */
static bool is_replaced_coordinator(const struct kafka_check *c, uint32_t node)
{
    for (uint32_t i = 0; i < c->n_partitions; i++) {
        const struct partition_model *s = c->partitions[i];
        for (const struct replica_model *log = s->replicas; log; log = log->next)
            if (log->node == node && log->leads && s->leader != node && is_transaction_log(s))
                return true;
    }
    return false;
}

static struct ending *find_decided_transaction(const struct kafka_check *c, int64_t producer)
{
    for (uint32_t i = 0; i < c->n_endings; i++)
        if (c->endings[i].producer == producer)
            return &c->endings[i];
    return NULL;
}

void kafka_update_decided_transactions(struct kafka_check *c, const struct entry *e,
                                       const Kafka__Transaction *m)
{
    struct ending *known = find_decided_transaction(c, m->producer);
    bool decided = m->state == KAFKA__TRANSACTION__STATE__PREPARE_COMMIT ||
                   m->state == KAFKA__TRANSACTION__STATE__PREPARE_ABORT;
    if (known && m->state == KAFKA__TRANSACTION__STATE__ONGOING)
        *known = c->endings[--c->n_endings];
    if (known || !decided || is_replaced_coordinator(c, e->node))
        return;
    c->endings = must_grow(c->endings, c->n_endings, c->n_endings + 1, sizeof *c->endings);
    c->endings[c->n_endings++] = (struct ending){m->producer, e->ordinal};
}

void kafka_check_inside_transaction(struct kafka_check *c, const struct entry *e,
                                    const struct partition_model *s, const Kafka__Appended *m,
                                    const struct txn_marker *marker)
{
    const struct ending *ending = find_decided_transaction(c, m->producer);
    struct finding *f = kafka_count_check(c, "transactions");
    if (ending && marker->ordinal > ending->decided)
        finding_refute(f, (uint64_t[]){marker->ordinal, e->ordinal}, 2,
                       "n%u appended record %" PRId64 " to %s/%u after the transaction of producer "
                       "%" PRId64 " had been %s, and before another one began",
                       e->node, m->offset, s->topic, s->index, m->producer,
                       marker->committed ? "committed" : "aborted");
}

/* --- Deleted records --- */

void kafka_check_retention(struct kafka_check *c, const struct entry *e, const Kafka__Cleaned *m)
{
    const struct partition_model *s =
        kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition);
    if (m->cutoff_ms == 0 || m->offset < 0 ||
        kafka_skips_check(c, "retention", may_have_lost_records(s)))
        return;
    for (int64_t i = m->offset; i < s->table.cap && i - m->offset < m->count; i++) {
        const struct table_record *record = &s->table.rows[i];
        if (record->timestamp_ms <= 0)
            continue;
        struct finding *f = kafka_count_check(c, "retention");
        if (record->timestamp_ms >= m->cutoff_ms)
            finding_refute(f, (uint64_t[]){record->ordinal, e->ordinal}, 2,
                           "n%u deleted record %" PRId64 " of %s/%u %" PRIu64
                           " ms before its retention time had passed",
                           e->node, i, s->topic, s->index,
                           (uint64_t)record->timestamp_ms - (uint64_t)m->cutoff_ms);
    }
}

void kafka_advance_deleted_offset(struct kafka_check *c, const struct entry *e,
                                  const Kafka__Cleaned *m)
{
    struct partition_model *s = kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition);
    if (m->offset > INT64_MAX - m->count || m->offset + m->count <= s->deleted_below)
        return;
    s->deleted_below = m->offset + m->count;
    s->deleted = e->ordinal;
}

void kafka_check_leader_log_start(struct kafka_check *c, const struct entry *e,
                                  const struct partition_model *s, bool lost_power)
{
    /* If the transaction coordinator has changed, forget the decided transactions. The new
     * coordinator does not report the states that it loads. */
    if (is_transaction_log(s))
        c->n_endings = 0;
    if (!s->deleted ||
        kafka_skips_check(c, "delete-records", lost_power || may_have_lost_records(s)))
        return;
    struct finding *f = kafka_count_check(c, "delete-records");
    if (s->elected_start < s->deleted_below)
        finding_refute(f, (uint64_t[]){s->deleted, e->ordinal}, 2,
                       "n%u became the leader of %s/%u with a log that starts at offset %" PRId64
                       ", although the records below offset %" PRId64 " had been deleted",
                       e->node, s->topic, s->index, s->elected_start, s->deleted_below);
}
