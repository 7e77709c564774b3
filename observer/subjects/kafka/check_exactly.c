/* Checks read_committed isolation, producer fencing, deduplication of retries, and the workers'
 * processing guarantees.
 *
 * A result's key, such as "0/7", names the partition and offset of its input. Workers process
 * records in order, so a consumer that reads the results from the start reveals any that are
 * missing. */
#include "subjects/kafka/check_internal.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- Transactions --- */

/* Returns the producer's latest commit or abort marker below offset `before`, or NULL. */
static const struct txn_marker *last_marker_before(const struct partition_model *s,
                                                   int64_t producer, int64_t before)
{
    uint32_t i = s->n_markers;
    while (i > 0 && (s->markers[i - 1].producer != producer || s->markers[i - 1].offset >= before))
        i--;
    return i > 0 ? &s->markers[i - 1] : NULL;
}

void kafka_check_producer_epoch(struct kafka_check *c, const struct entry *e,
                                struct partition_model *s, const Kafka__Appended *m)
{
    while (s->n_markers > 0 && s->markers[s->n_markers - 1].offset >= m->offset)
        s->n_markers--; /* Forget the transaction markers that the new batch overwrites. */
    const struct txn_marker *newest = last_marker_before(s, m->producer, m->offset);
    if (m->sequence < 0 || !newest)
        return;
    /* A power failure can leave a hanging transaction, which the leader aborts just before the
     * first batch of the producer's next epoch. That marker does not end the new transaction. */
    bool aborts_hanging =
        s->power_loss && !newest->committed && m->sequence == 0 && newest->offset == m->offset - 1;
    if (newest->epoch <= m->epoch && !aborts_hanging)
        kafka_check_inside_transaction(c, e, s, m, newest);
    struct finding *f = kafka_count_check(c, "fenced");
    if (newest->epoch > m->epoch)
        finding_refute(f, (uint64_t[]){newest->ordinal, e->ordinal}, 2,
                       "producer %" PRId64 " wrote record %" PRId64
                       " of %s/%u with epoch %d, after epoch %d had fenced it",
                       m->producer, m->offset, s->topic, s->index, m->epoch, newest->epoch);
}

void kafka_on_txn_marker(struct kafka_check *c, const struct entry *e, const Kafka__Marker *m)
{
    struct partition_model *s = kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition);
    if (e->node != s->leader ||
        (s->n_markers > 0 && s->markers[s->n_markers - 1].offset >= m->offset))
        return;
    kafka_resolve_open_results(c, s, m);
    const struct txn_marker *before = last_marker_before(s, m->producer, m->offset);
    int64_t from = before ? before->offset : -1;
    from = from < s->skipped_to ? s->skipped_to - 1 : from;
    for (uint32_t i = s->n_sent; i > 0 && s->sent[i - 1].offset > from; i--)
        if (s->sent[i - 1].producer == m->producer &&
            s->sent[i - 1].offset < s->committed_read_end && !s->power_loss) {
            finding_refute(kafka_count_check(c, "committed"), &e->ordinal, 1,
                           "a read_committed consumer received record %" PRId64
                           " of %s/%u while its "
                           "transaction was still open",
                           s->sent[i - 1].offset, s->topic, s->index);
            break;
        }
    s->markers = must_grow(s->markers, s->n_markers, s->n_markers + 1, sizeof *s->markers);
    s->markers[s->n_markers++] =
        (struct txn_marker){m->offset, m->producer, m->epoch, m->committed, e->ordinal};
}

/* Returns the marker that aborted the record's transaction, or NULL. */
static const struct txn_marker *find_abort_marker(const struct partition_model *s, int64_t offset)
{
    uint32_t low = 0, high = s->n_sent;
    while (low < high) { /* Find the last batch that starts at or before the offset. */
        uint32_t middle = (low + high) / 2;
        if (s->sent[middle].offset <= offset)
            low = middle + 1;
        else
            high = middle;
    }
    const struct sequenced_batch *b = low > 0 ? &s->sent[low - 1] : NULL;
    for (uint32_t i = 0; b && offset < b->offset + b->count && i < s->n_markers; i++)
        if (s->markers[i].producer == b->producer && s->markers[i].offset > offset)
            return s->markers[i].committed ? NULL : &s->markers[i];
    return NULL;
}

static void check_read_committed(struct kafka_check *c, const struct entry *e,
                                 struct partition_model *s, const Consumer__Read *m)
{
    const struct txn_marker *mark = find_abort_marker(s, m->offset);
    struct finding *f = kafka_count_check(c, "committed");
    if (mark)
        finding_refute(f, (uint64_t[]){mark->ordinal, e->ordinal}, 2,
                       "the read_committed consumer n%u received record %" PRId64
                       " of %s/%u, whose transaction was aborted",
                       e->node, m->offset, s->topic, s->index);
    s->committed_read_end =
        m->offset >= s->committed_read_end ? m->offset + 1 : s->committed_read_end;
}

/* --- Retries without sequence numbers --- */

void kafka_record_producer_retry(struct kafka_check *c, const struct entry *e,
                                 const Producer__Sent *m)
{
    const struct client_config *by = e->node < c->n_clients ? &c->clients[e->node] : NULL;
    if (by && by->idempotent && m->attempt > 1)
        kafka_find_or_add_partition(c, by->topic, m->partition)->retry_event = e->ordinal;
}

/* Checks that a retried batch without sequence numbers was not appended twice. Batches are compared
 * by size and checksum. The checksum includes the timestamps, so a new batch with the same data is
 * not mistaken for a retry. */
void kafka_check_duplicate_batch(struct kafka_check *c, const struct entry *e,
                                 struct partition_model *s, const Kafka__Appended *m)
{
    for (uint32_t i = 0; i < PLAIN_BATCHES_MAX; i++) {
        struct plain_batch *b = &s->plain[i];
        if (b->offset >= m->offset) /* Forget a batch that the new batch overwrites. */
            b->ordinal = 0;
        if (m->producer < 0 && b->ordinal && b->ordinal < s->retry_event &&
            b->checksum == m->checksum && b->bytes == m->bytes)
            finding_refute(kafka_count_check(c, "once"), (uint64_t[]){b->ordinal, e->ordinal}, 2,
                           "a retried batch appears twice in %s/%u, at offsets %" PRId64
                           " and %" PRId64,
                           s->topic, s->index, b->offset, m->offset);
    }
    if (m->producer < 0)
        s->plain[s->n_plain++ % PLAIN_BATCHES_MAX] =
            (struct plain_batch){m->offset, m->checksum, m->bytes, e->ordinal};
}

/* --- Workers --- */

struct result {
    uint64_t input_event; /* The event in which a worker first fetched the input, or 0. */
    /* The output record's partition and offset, packed into one number, or 0 if no consumer has
     * read the record. */
    int64_t position;
    uint64_t read;
    bool may_be_lost; /* An at-most-once worker fetched the input, whatever its setting is now. */
    bool may_repeat;  /* An at-least-once worker fetched the input. */
};

struct worker_pipeline { /* The output records that workers produced from one input partition. */
    struct worker_pipeline *next;
    char *topic; /* The output topic. */
    uint32_t partition;
    struct result *results; /* The result of each input record, indexed by the input's offset. */
    uint32_t n;
    /* Input records below this offset have already been checked for a missing output record. */
    uint32_t checked_below;
};

static struct worker_pipeline *find_or_add_pipeline(struct kafka_check *c, const char *topic,
                                                    uint32_t partition)
{
    struct worker_pipeline *w = c->pipelines;
    while (w && (w->partition != partition || strcmp(w->topic, topic) != 0))
        w = w->next;
    if (w)
        return w;
    w = must_alloc(1, sizeof *w);
    *w = (struct worker_pipeline){
        .next = c->pipelines, .topic = must_copy(topic), .partition = partition};
    return c->pipelines = w;
}

void kafka_free_pipelines(struct kafka_check *c)
{
    for (struct worker_pipeline *w = c->pipelines, *next; w; w = next) {
        next = w->next;
        free(w->topic);
        free(w->results);
        free(w);
    }
}

static struct result *find_or_add_result(struct worker_pipeline *w, int64_t offset)
{
    if (offset < 0 || offset >= READS_MAX)
        return NULL;
    if (offset >= w->n) {
        uint32_t n = 2 * (uint32_t)offset + 64;
        w->results = must_grow(w->results, w->n, n, sizeof *w->results);
        w->n = n;
    }
    return &w->results[offset];
}

void kafka_record_worker_input(struct kafka_check *c, const struct entry *e, const Worker__Took *m)
{
    const struct client_config *by = e->node < c->n_clients ? &c->clients[e->node] : NULL;
    for (size_t i = 0; by && by->results && i < m->n_offsets; i++) {
        struct result *r =
            find_or_add_result(find_or_add_pipeline(c, by->results, m->partition), m->offsets[i]);
        if (r && !r->input_event)
            r->input_event = e->ordinal;
        if (r && !by->all)
            r->may_be_lost = true;
        if (r && !by->once)
            r->may_repeat = true;
    }
}

struct processing_guarantee {
    bool once;                 /* True if no output record may be duplicated (at most once). */
    bool all;                  /* True if no output record may be lost (at least once). */
    bool needs_read_committed; /* True if the guarantee applies only to read_committed consumers. */
};

/* Returns the processing guarantee that all workers writing to this topic have in common. */
static struct processing_guarantee combined_guarantee(const struct kafka_check *c,
                                                      const char *topic)
{
    struct processing_guarantee p = {!c->rewound, true, false};
    for (uint32_t i = 0; i < c->n_clients; i++) {
        const struct client_config *by = &c->clients[i];
        if (!by->results || strcmp(by->results, topic) != 0)
            continue;
        p.once = p.once && by->once;
        p.all = p.all && by->all;
        p.needs_read_committed = p.needs_read_committed || (by->once && by->all);
    }
    return p;
}

static void check_lost_results(struct kafka_check *c, const struct entry *e,
                               struct worker_pipeline *w, int64_t offset)
{
    struct finding *f = kafka_count_check(c, "results");
    for (; w->checked_below < offset; w->checked_below++) {
        const struct result *r = &w->results[w->checked_below];
        if (r->input_event && !r->position && !r->may_be_lost)
            finding_refute(
                f, (uint64_t[]){r->input_event, e->ordinal}, 2,
                "a worker read record %u of partition %u, but its result is missing from %s "
                "although later records have results",
                w->checked_below, w->partition, w->topic);
    }
}

static void check_processing_guarantee(struct kafka_check *c, const struct entry *e,
                                       const struct partition_model *s, const Consumer__Read *m)
{
    char key[40] = "";
    uint32_t partition;
    int64_t offset, place = (int64_t)m->partition * READS_MAX + m->offset + 1;
    struct processing_guarantee guarantee = combined_guarantee(c, s->topic);
    const struct client_config *reader = &c->clients[e->node];
    if (m->key.len > 0)
        memcpy(key, m->key.data, m->key.len < sizeof key ? m->key.len : sizeof key - 1);
    if (sscanf(key, "%" SCNu32 "/%" SCNd64, &partition, &offset) != 2 ||
        (guarantee.needs_read_committed && !reader->read_committed))
        return;
    if (kafka_skips_check(c, "results", s->power_loss))
        return;
    struct worker_pipeline *w = find_or_add_pipeline(c, s->topic, partition);
    struct result *r = find_or_add_result(w, offset);
    if (!r)
        return;
    struct finding *f = kafka_count_check(c, "results");
    /* A power failure can also lose committed offsets and transaction outcomes. */
    if (kafka_skips_check(c, "results", kafka_any_power_loss(c)))
        return;
    if (guarantee.once && !r->may_repeat && r->position && r->position != place)
        finding_refute(f, (uint64_t[]){r->read, e->ordinal}, 2,
                       "the result of record %" PRId64 " of partition %u appears twice in %s",
                       offset, partition, s->topic);
    if (!r->position) {
        r->position = place;
        r->read = e->ordinal;
    }
    if (guarantee.all && reader->from_start)
        check_lost_results(c, e, w, offset);
}

/* --- Consumers --- */

void kafka_record_consumer_start_offset(struct kafka_check *c, const struct entry *e,
                                        const Consumer__Began *m)
{
    if (e->node >= c->n_clients || !c->clients[e->node].topic || m->offset <= 0)
        return;
    struct partition_model *s =
        kafka_find_or_add_partition(c, c->clients[e->node].topic, m->partition);
    s->skipped_to = m->offset > s->skipped_to ? m->offset : s->skipped_to;
    c->clients[e->node].from_start = false;
}

void kafka_check_consumed_record(struct kafka_check *c, const struct entry *e,
                                 const Consumer__Read *m)
{
    const struct client_config *reader = e->node < c->n_clients ? &c->clients[e->node] : NULL;
    if (!reader || !reader->topic)
        return;
    struct partition_model *s = kafka_find_or_add_partition(c, reader->topic, m->partition);
    if (s->compacted)
        return;
    if (reader->read_committed && !kafka_skips_check(c, "committed", s->power_loss))
        check_read_committed(c, e, s, m);
    check_processing_guarantee(c, e, s, m);
}
