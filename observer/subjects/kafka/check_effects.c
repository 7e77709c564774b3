/* Checks exactly-once processing by external clients, which emit no events. By convention, a
 * transactional record with the key "orders/0/7" is the result of offset 7 in partition 0 of
 * "orders". Each input must have exactly one committed result.
 *
 * A worker processes records in order, so when a result commits, every earlier input must have a
 * result that is committed or still open. */
#include "subjects/kafka/check_internal.h"

#include "base/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct effect {    /* The output records (results) that were produced from one input record. */
    uint32_t open; /* The number of results in open transactions. */
    uint64_t done; /* The event that reported the committed result, or 0. */
};

/* The output records that external clients produced in one topic from one input partition. */
struct external_pipeline {
    struct external_pipeline *next;
    const struct partition_model *from;
    char *to;
    struct effect *effects; /* The results of each input record, indexed by the input's offset. */
    uint32_t n;
    /* The input offset at which the search for missing results continues. */
    uint32_t checked_below;
};

struct open_result {
    const struct partition_model *in;
    int64_t offset;
    int64_t producer;
    uint64_t ordinal;
    struct external_pipeline *pipeline;
    uint32_t input_offset;
};

/* The maximum number of uncommitted output records to track. A limit is needed, because a record
 * written outside a transaction is never committed or aborted. */
enum { OPEN_MAX = 1 << 16 };

void kafka_forget_external_results(struct kafka_check *c)
{
    for (struct external_pipeline *w = c->external_pipelines, *next; w; w = next) {
        next = w->next;
        free(w->to);
        free(w->effects);
        free(w);
    }
    free(c->open);
    c->external_pipelines = NULL;
    c->open = NULL;
    c->n_open = 0;
}

/* --- Appended results --- */

void kafka_update_results_on_append(struct kafka_check *c, struct partition_model *s,
                                    const Kafka__Appended *m)
{
    s->unreported += m->sequence < 0 ? 0 : m->count;
    if (m->offset >= s->open_end)
        return;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < c->n_open; i++)
        if (c->open[i].in == s && c->open[i].offset >= m->offset)
            /* Forget this uncommitted record, because the new batch overwrites it. */
            c->open[i].pipeline->effects[c->open[i].input_offset].open--;
        else
            c->open[kept++] = c->open[i];
    c->n_open = kept;
    s->open_end = m->offset;
}

/* Parses a key of the form "topic/partition/offset". Returns the partition and sets *offset, or
 * returns NULL if the key names no known partition. */
static const struct partition_model *
parse_input_reference(const struct kafka_check *c, ProtobufCBinaryData key, uint32_t *offset)
{
    char text[80] = "", topic[80], index[8], place[8], more;
    if (key.len == 0 || key.len >= sizeof text)
        return NULL;
    memcpy(text, key.data, key.len);
    if (sscanf(text, "%79[^/]/%7[0-9]/%7[0-9]%c", topic, index, place, &more) != 3)
        return NULL;
    *offset = (uint32_t)strtoul(place, NULL, 10);
    uint32_t partition = (uint32_t)strtoul(index, NULL, 10);
    for (uint32_t i = 0; i < c->n_partitions && *offset < READS_MAX; i++)
        if (c->partitions[i]->index == partition && strcmp(c->partitions[i]->topic, topic) == 0)
            return c->partitions[i];
    return NULL;
}

static struct external_pipeline *find_or_add_pipeline(struct kafka_check *c,
                                                      const struct partition_model *from,
                                                      const char *to, uint32_t offset)
{
    struct external_pipeline *w = c->external_pipelines;
    while (w && (w->from != from || strcmp(w->to, to) != 0))
        w = w->next;
    if (!w) {
        w = must_alloc(1, sizeof *w);
        *w = (struct external_pipeline){.next = c->external_pipelines,
                                        .from = from,
                                        .to = must_copy(to),
                                        .checked_below = offset};
        c->external_pipelines = w;
    }
    if (offset >= w->n) {
        w->effects = must_grow(w->effects, w->n, 2 * offset + 64, sizeof *w->effects);
        w->n = 2 * offset + 64;
    }
    return w;
}

void kafka_track_uncommitted_result(struct kafka_check *c, const struct entry *e,
                                    const Kafka__Record *m)
{
    struct partition_model *s = kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition);
    const struct sequenced_batch *batch = s->n_sent > 0 ? &s->sent[s->n_sent - 1] : NULL;
    uint32_t of = 0;
    if (e->node != s->leader || !batch || m->offset < batch->offset ||
        m->offset >= batch->offset + batch->count || c->n_open == OPEN_MAX)
        return;
    s->unreported--;
    const struct partition_model *from = parse_input_reference(c, m->key, &of);
    if (!from)
        return;
    struct external_pipeline *w = find_or_add_pipeline(c, from, m->topic, of);
    w->effects[of].open++;
    s->open_end = m->offset < s->open_end ? s->open_end : m->offset + 1;
    c->open = must_grow(c->open, c->n_open, c->n_open + 1, sizeof *c->open);
    c->open[c->n_open++] = (struct open_result){s, m->offset, batch->producer, e->ordinal, w, of};
}

/* --- Commits and aborts --- */

bool kafka_any_power_loss(const struct kafka_check *c)
{
    for (uint32_t i = 0; i < c->n_partitions; i++)
        if (c->partitions[i]->power_loss)
            return true;
    return false;
}

/* Returns whether the checker knows enough to detect lost results. Every output record must have
 * appeared in an event, and the input must have no offset gaps from transactions or compaction. */
static bool can_detect_missing_results(const struct kafka_check *c,
                                       const struct external_pipeline *w)
{
    for (uint32_t i = 0; i < c->n_partitions; i++)
        if (c->partitions[i]->unreported != 0 && strcmp(c->partitions[i]->topic, w->to) == 0)
            return false;
    return w->from->n_markers == 0 && !w->from->compacted;
}

static void check_committed_result(struct kafka_check *c, const struct open_result *r)
{
    struct external_pipeline *w = r->pipeline;
    const struct partition_model *from = w->from;
    struct finding *f = kafka_count_check(c, "results");
    if (w->effects[r->input_offset].done)
        finding_refute(f, (uint64_t[]){w->effects[r->input_offset].done, r->ordinal}, 2,
                       "record %u of %s/%u has two committed results in %s", r->input_offset,
                       from->topic, from->index, w->to);
    w->effects[r->input_offset].done = r->ordinal;
    if (w->checked_below >= r->input_offset || !can_detect_missing_results(c, w))
        return;
    for (uint32_t i = w->checked_below; i < r->input_offset; i++) {
        if (!w->effects[i].done && !w->effects[i].open)
            finding_refute(
                f, &r->ordinal, 1,
                "record %u of %s/%u has no result in %s, although the result of record %u is "
                "committed",
                i, from->topic, from->index, w->to, r->input_offset);
        w->checked_below += i == w->checked_below && (w->effects[i].done || !w->effects[i].open);
    }
}

void kafka_resolve_open_results(struct kafka_check *c, const struct partition_model *s,
                                const Kafka__Marker *m)
{
    bool after_loss = kafka_any_power_loss(c);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < c->n_open; i++) {
        const struct open_result r = c->open[i];
        if (r.in != s || r.producer != m->producer || r.offset > m->offset) {
            c->open[kept++] = r;
            continue;
        }
        r.pipeline->effects[r.input_offset].open--;
        if (m->committed && !kafka_skips_check(c, "results", after_loss))
            check_committed_result(c, &r);
    }
    c->n_open = kept;
}
