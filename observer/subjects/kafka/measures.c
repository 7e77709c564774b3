/* Measures consumer lag, record order, acknowledgment latency and data loss. */
#include "check/measure_inner.h"

#include "base/hash.h"
#include "base/must.h"
#include "consumer.pb-c.h"
#include "kafka.pb-c.h"
#include "producer.pb-c.h"
#include "subjects/kafka/check_trace.h"
#include "subjects/kafka/kafka.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { PARTITIONS_MAX = 1024, SLOTS = 1 << 13 };

/* --- Consumer lag --- */

/* Measures the largest number of records that were written but not yet read. It scans the whole
 * run, because records from before the measured interval may still be unread. */
static void measure_peak_lag(struct taking *t)
{
    int64_t *ends = must_alloc(PARTITIONS_MAX, sizeof *ends);
    int64_t *read = must_alloc(PARTITIONS_MAX, sizeof *read), now = 0, most = 0;
    uint64_t shown = 0;
    struct entry e;
    for (uint64_t at = timeline_oldest(t->source->timeline); taking_step(t, &at, &e);) {
        Kafka__Appended *a = read_trace(t, &e, "kafka.Appended", &kafka__appended__descriptor);
        Consumer__Read *r = read_trace(t, &e, "consumer.Read", &consumer__read__descriptor);
        bool theirs = a && !a->follower && !is_internal(a->topic);
        int64_t *of = theirs && a->partition < PARTITIONS_MAX ? &ends[a->partition]
                      : r && r->partition < PARTITIONS_MAX    ? &read[r->partition]
                                                              : NULL;
        int64_t to = a ? a->offset + a->count : r ? r->offset + 1 : 0;
        if (of && to > *of) {
            now += a ? to - *of : *of - to;
            *of = to;
        }
        if (now > most && e.ordinal >= t->source->from) {
            most = now;
            shown = e.ordinal;
        }
        free_trace(a);
        free_trace(r);
    }
    taking_shows(t, shown);
    taking_is(t, (double)most, "the consumer lag peaked at %" PRId64 " records", most);
    free(ends);
    free(read);
}

/* --- Order within a key --- */

struct sent {
    uint64_t value;
    uint32_t partition;
    bool read;
};

struct key_history {
    uint64_t hash; /* The hash of the key, or 0 if this slot of the table is unused. */
    uint64_t sent_value, read_value, read_at;
    struct sent *sent; /* The key's records, in the order in which they were sent. */
    uint32_t n, cap;
    uint32_t newest; /* The highest position in `sent` that has been read, counting from 1. */
    bool swapped;
};

static uint64_t nonzero_hash(ProtobufCBinaryData b)
{
    return hash_text(bytes_of(b.data, b.len)) | 1;
}

static struct key_history *find_key_history(struct key_history *keys, ProtobufCBinaryData key)
{
    uint64_t hash = nonzero_hash(key);
    uint32_t at = (uint32_t)(hash % SLOTS), tried = 0;
    while (keys[at].hash && keys[at].hash != hash && tried++ < SLOTS)
        at = (at + 1) % SLOTS;
    keys[at].hash = hash;
    return &keys[at];
}

static void on_record_sent(struct key_history *w, const Producer__Chose *m)
{
    if (w->n == w->cap) {
        uint32_t cap = 2 * w->cap + 8;
        w->sent = must_grow(w->sent, w->cap, cap, sizeof *w->sent);
        w->cap = cap;
    }
    w->sent[w->n++] = (struct sent){nonzero_hash(m->value), m->partition, false};
    w->sent_value = nonzero_hash(m->value);
}

/* Marks a record as read, and notes whether it was read out of order. A partition preserves order,
 * so the record is taken to be the key's first unread one with that value and partition. */
static void on_record_read(struct key_history *w, const Consumer__Read *m, uint64_t ordinal)
{
    uint32_t i = 0;
    while (i < w->n && (w->sent[i].read || w->sent[i].partition != m->partition ||
                        w->sent[i].value != nonzero_hash(m->value)))
        i++;
    if (i == w->n)
        return; /* Ignore a record that was sent before the measured interval. */
    w->sent[i].read = true;
    w->swapped = w->swapped || i + 1 < w->newest;
    /* An older record that is waiting in another partition has been overtaken already. */
    for (uint32_t older = 0; older < i && !w->swapped; older++)
        w->swapped = !w->sent[older].read && w->sent[older].partition != m->partition;
    w->newest = i + 1 > w->newest ? i + 1 : w->newest;
    w->read_value = nonzero_hash(m->value);
    w->read_at = ordinal;
}

/* Returns a hash table of the records that were sent and read for each key. Release it with
 * free_key_histories(). */
static struct key_history *collect_key_histories(struct taking *t)
{
    struct key_history *keys = must_alloc(SLOTS, sizeof *keys);
    struct entry e;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        Producer__Chose *c = read_trace(t, &e, "producer.Chose", &producer__chose__descriptor);
        Consumer__Read *r = read_trace(t, &e, "consumer.Read", &consumer__read__descriptor);
        if (c && !c->no_key)
            on_record_sent(find_key_history(keys, c->key), c);
        if (r && !r->no_key)
            on_record_read(find_key_history(keys, r->key), r, e.ordinal);
        free_trace(c);
        free_trace(r);
    }
    return keys;
}

static void free_key_histories(struct key_history *keys)
{
    for (uint32_t i = 0; i < SLOTS; i++)
        free(keys[i].sent);
    free(keys);
}

static void measure_wrong_final_values(struct taking *t)
{
    struct key_history *keys = collect_key_histories(t);
    uint32_t n = 0, all = 0;
    for (const struct key_history *w = keys; w < keys + SLOTS; w++) {
        bool is = w->n > 0 && w->read_at && w->read_value != w->sent_value;
        all += w->n > 0;
        n += is;
        if (is)
            taking_shows(t, w->read_at);
    }
    taking_is(t, n, "%u of %u keys did not end with the last value that was sent", n, all);
    free_key_histories(keys);
}

static void measure_reordered_keys(struct taking *t)
{
    struct key_history *keys = collect_key_histories(t);
    uint32_t n = 0, all = 0;
    for (const struct key_history *w = keys; w < keys + SLOTS; w++) {
        all += w->n > 0;
        n += w->swapped;
        if (w->swapped)
            taking_shows(t, w->read_at);
    }
    taking_is(t, n, "the records of %u of %u keys were read out of order", n, all);
    free_key_histories(keys);
}

static void measure_unread_records(struct taking *t)
{
    struct key_history *keys = collect_key_histories(t);
    const char *partition = t->args[0];
    uint32_t n = 0;
    for (const struct key_history *w = keys; w < keys + SLOTS; w++)
        for (uint32_t i = 0; i < w->n; i++)
            n += !w->sent[i].read &&
                 (!partition || w->sent[i].partition == strtoul(partition, NULL, 10));
    taking_is(t, n, "%u records were produced but not read", n);
    free_key_histories(keys);
}

/* --- Producers --- */

static void measure_ack_latency(struct taking *t)
{
    const char *acks = t->args[0];
    int wanted = acks && strcmp(acks, "all") != 0 ? atoi(acks) : -1;
    double sum = 0;
    uint32_t n = 0;
    struct entry e;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        Producer__Confirmed *m =
            read_trace(t, &e, "producer.Confirmed", &producer__confirmed__descriptor);
        if (m && (!acks || m->acks == wanted)) {
            sum += (double)m->took_ns / 1e6;
            n++;
            taking_shows(t, e.ordinal);
        }
        free_trace(m);
    }
    if (n == 0)
        taking_unknown(t, "no record was acknowledged");
    else
        taking_is(t, sum / n, "an acknowledgment took %.0f ms on average", sum / n);
}

struct log_end { /* The log end offset of one replica. */
    uint32_t node;
    uint32_t partition;
    int64_t end;
};

struct ends {
    struct log_end *all;
    uint32_t n;
};

/* Returns a pointer to a replica's log end offset, adding an entry if needed. Pass node 0 for the
 * end offset that has been acknowledged to producers. */
static int64_t *log_end_slot(struct ends *ends, uint32_t node, uint32_t partition)
{
    for (uint32_t i = 0; i < ends->n; i++)
        if (ends->all[i].node == node && ends->all[i].partition == partition)
            return &ends->all[i].end;
    ends->all = must_grow(ends->all, ends->n, ends->n + 1, sizeof *ends->all);
    ends->all[ends->n] = (struct log_end){node, partition, 0};
    return &ends->all[ends->n++].end;
}

/* Counts the acknowledged records that a new leader lacks. */
static void measure_lost_records(struct taking *t)
{
    struct ends ends = {0};
    int64_t n = 0;
    struct entry e;
    for (uint64_t at = timeline_oldest(t->source->timeline); taking_step(t, &at, &e);) {
        Kafka__Appended *a = read_trace(t, &e, "kafka.Appended", &kafka__appended__descriptor);
        Kafka__Cut *c = read_trace(t, &e, "kafka.Cut", &kafka__cut__descriptor);
        Kafka__Led *l = read_trace(t, &e, "kafka.Led", &kafka__led__descriptor);
        Producer__Confirmed *p =
            read_trace(t, &e, "producer.Confirmed", &producer__confirmed__descriptor);
        if (a && !is_internal(a->topic))
            *log_end_slot(&ends, e.node, (uint32_t)a->partition) = a->offset + a->count;
        if (c && !is_internal(c->topic))
            *log_end_slot(&ends, e.node, (uint32_t)c->partition) = c->from;
        if (p && p->offset + (int64_t)p->n_numbers > *log_end_slot(&ends, 0, p->partition))
            *log_end_slot(&ends, 0, p->partition) = p->offset + (int64_t)p->n_numbers;
        if (l && l->leader == e.node && !is_internal(l->topic)) {
            int64_t has = *log_end_slot(&ends, e.node, (uint32_t)l->partition);
            int64_t *acked = log_end_slot(&ends, 0, (uint32_t)l->partition);
            if (*acked > has && e.ordinal >= t->source->from) {
                n += *acked - has;
                taking_shows(t, e.ordinal);
            }
            *acked = has < *acked ? has : *acked;
        }
        free_trace(a);
        free_trace(c);
        free_trace(l);
        free_trace(p);
    }
    free(ends.all);
    taking_is(t, (double)n, "%" PRId64 " acknowledged records were lost", n);
}

/* --- Tables --- */

/* Counts the keys for which two consumers last read different values. */
static void measure_differing_keys(struct taking *t)
{
    uint32_t one = taking_node(t->args[0]), other = taking_node(t->args[1]), n = 0;
    struct key_history *keys = must_alloc(SLOTS, sizeof *keys);
    struct entry e;
    for (uint64_t at = timeline_oldest(t->source->timeline); taking_step(t, &at, &e);) {
        Consumer__Read *r = e.node == one || e.node == other
                                ? read_trace(t, &e, "consumer.Read", &consumer__read__descriptor)
                                : NULL;
        if (r) {
            struct key_history *w = find_key_history(keys, r->key);
            *(e.node == one ? &w->sent_value : &w->read_value) =
                r->tombstone ? 0 : nonzero_hash(r->value);
            w->read_at = e.ordinal;
        }
        free_trace(r);
    }
    for (const struct key_history *w = keys; w < keys + SLOTS; w++)
        if (w->sent_value != w->read_value) {
            taking_shows(t, w->read_at);
            n++;
        }
    free(keys);
    taking_is(t, n, "n%u and n%u have different values for %u keys", one, other, n);
}

const struct measure kafka_measures[] = {
    {"waiting",
     "records",
     {{0}},
     measure_peak_lag,
     OF_THE_LIFE,
     "the largest number of records that had been written but not yet read"},
    {"wrong",
     "keys",
     {{0}},
     measure_wrong_final_values,
     OF_THE_SPAN,
     "the number of keys for which the last value read is not the last value sent"},
    {"swapped",
     "keys",
     {{0}},
     measure_reordered_keys,
     OF_THE_SPAN,
     "the number of keys whose records were read out of order"},
    {"unread",
     "",
     {{"partition", 't', false, NULL}},
     measure_unread_records,
     OF_THE_SPAN,
     "the number of keyed records that were produced but not read"},
    {"confirm-time",
     "ms",
     {{"acks", 't', false, NULL}},
     measure_ack_latency,
     OF_THE_SPAN,
     "the average time until a record was acknowledged, optionally for one setting such as "
     "acks=all"},
    {"forgotten",
     "records",
     {{0}},
     measure_lost_records,
     OF_THE_LIFE,
     "the number of acknowledged records that a later leader did not have"},
    {"differ",
     "keys",
     {{"of", 'n', true, NULL}, {"from", 'n', true, NULL}},
     measure_differing_keys,
     OF_THE_LIFE,
     "the number of keys for which two consumers have different values"},
    {"paused",
     "partitions",
     {{"group", 't', true, NULL}},
     kafka_measure_paused_partitions,
     OF_THE_LIFE,
     "the number of partitions from which a group fetched nothing for more than 120 ms although "
     "records were available, during a rebalance or until the end of the run"},
    {"twice",
     "records",
     {{"group", 't', true, NULL}},
     kafka_measure_redelivered,
     OF_THE_LIFE,
     "the number of records that a group received again after a partition moved to another "
     "consumer; a negative value counts skipped records"},
    {"most-partitions",
     "partitions",
     {{"group", 't', true, NULL}},
     kafka_measure_largest_assignment,
     OF_THE_SPAN,
     "the largest number of a topic's partitions that were assigned to one member of a group"},
    {0},
};
