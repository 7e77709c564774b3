/* Numbers about records on their way: how many wait, what their readers make of them, how long
 * producers wait, and what they lose. */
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

/* --- who waits --- */

/* What came before the span may still wait. */
static void waiting(struct taking *t)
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
        done(a);
        done(r);
    }
    taking_shows(t, shown);
    taking_is(t, (double)most, "the consumer lag peaked at %" PRId64 " records", most);
    free(ends);
    free(read);
}

/* --- what readers make of it --- */

struct sent {
    uint32_t partition;
    bool read;
};

struct word {      /* A key. */
    uint64_t hash; /* 0: there is none. */
    uint64_t sent_value, read_value, read_at;
    struct sent *sent; /* Its records, in their order. */
    uint32_t n, cap;
    uint32_t newest; /* Of those that were read: its place, from 1. */
    bool swapped;
};

static uint64_t hash_of(ProtobufCBinaryData b)
{
    return hash_text(bytes_of(b.data, b.len)) | 1;
}

static struct word *find_word(struct word *words, ProtobufCBinaryData key)
{
    uint64_t hash = hash_of(key);
    uint32_t at = (uint32_t)(hash % SLOTS), tried = 0;
    while (words[at].hash && words[at].hash != hash && tried++ < SLOTS)
        at = (at + 1) % SLOTS;
    words[at].hash = hash;
    return &words[at];
}

static void take_sent(struct word *w, const Producer__Chose *m)
{
    if (w->n == w->cap) {
        uint32_t cap = 2 * w->cap + 8;
        w->sent = must_grow(w->sent, w->cap, cap, sizeof *w->sent);
        w->cap = cap;
    }
    w->sent[w->n++] = (struct sent){m->partition, false};
    w->sent_value = hash_of(m->value);
}

/* Within a partition the order stays, so it is the first of there that was not read yet. */
static void take_read(struct word *w, const Consumer__Read *m, uint64_t ordinal)
{
    uint32_t i = 0;
    while (i < w->n && (w->sent[i].read || w->sent[i].partition != m->partition))
        i++;
    if (i == w->n)
        return; /* It was sent before the span. */
    w->sent[i].read = true;
    w->swapped = w->swapped || i + 1 < w->newest;
    w->newest = i + 1 > w->newest ? i + 1 : w->newest;
    w->read_value = hash_of(m->value);
    w->read_at = ordinal;
}

/* All keys of the span; to be freed by free_words(). */
static struct word *take_words(struct taking *t)
{
    struct word *words = must_alloc(SLOTS, sizeof *words);
    struct entry e;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        Producer__Chose *c = read_trace(t, &e, "producer.Chose", &producer__chose__descriptor);
        Consumer__Read *r = read_trace(t, &e, "consumer.Read", &consumer__read__descriptor);
        if (c && !c->no_key)
            take_sent(find_word(words, c->key), c);
        if (r && !r->no_key)
            take_read(find_word(words, r->key), r, e.ordinal);
        done(c);
        done(r);
    }
    return words;
}

static void free_words(struct word *words)
{
    for (uint32_t i = 0; i < SLOTS; i++)
        free(words[i].sent);
    free(words);
}

static void wrong(struct taking *t)
{
    struct word *words = take_words(t);
    uint32_t n = 0, all = 0;
    for (const struct word *w = words; w < words + SLOTS; w++) {
        bool is = w->n > 0 && w->read_at && w->read_value != w->sent_value;
        all += w->n > 0;
        n += is;
        if (is)
            taking_shows(t, w->read_at);
    }
    taking_is(t, n, "%u of %u keys did not end with the last value that was sent", n, all);
    free_words(words);
}

static void swapped(struct taking *t)
{
    struct word *words = take_words(t);
    uint32_t n = 0, all = 0;
    for (const struct word *w = words; w < words + SLOTS; w++) {
        all += w->n > 0;
        n += w->swapped;
        if (w->swapped)
            taking_shows(t, w->read_at);
    }
    taking_is(t, n, "the records of %u of %u keys were read out of order", n, all);
    free_words(words);
}

/* --- producers --- */

static void confirm_time(struct taking *t)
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
        done(m);
    }
    if (n == 0)
        taking_unknown(t, "no record was acknowledged");
    else
        taking_is(t, sum / n, "an acknowledgment took %.0f ms on average", sum / n);
}

struct log_end { /* Of a partition. */
    uint32_t node;
    uint32_t partition;
    int64_t end;
};

struct ends {
    struct log_end *all;
    uint32_t n;
};

/* That of the log on one broker; node 0: up to where producers were told that it is kept. */
static int64_t *end_of(struct ends *ends, uint32_t node, uint32_t partition)
{
    for (uint32_t i = 0; i < ends->n; i++)
        if (ends->all[i].node == node && ends->all[i].partition == partition)
            return &ends->all[i].end;
    ends->all = must_grow(ends->all, ends->n, ends->n + 1, sizeof *ends->all);
    ends->all[ends->n] = (struct log_end){node, partition, 0};
    return &ends->all[ends->n++].end;
}

/* What the next leader does not have. */
static void lost(struct taking *t)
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
            *end_of(&ends, e.node, (uint32_t)a->partition) = a->offset + a->count;
        if (c && !is_internal(c->topic))
            *end_of(&ends, e.node, (uint32_t)c->partition) = c->from;
        if (p && p->offset + (int64_t)p->n_numbers > *end_of(&ends, 0, p->partition))
            *end_of(&ends, 0, p->partition) = p->offset + (int64_t)p->n_numbers;
        if (l && l->leader == e.node && !is_internal(l->topic)) {
            int64_t has = *end_of(&ends, e.node, (uint32_t)l->partition);
            int64_t *told = end_of(&ends, 0, (uint32_t)l->partition);
            if (*told > has && e.ordinal >= t->source->from) {
                n += *told - has;
                taking_shows(t, e.ordinal);
            }
            *told = has < *told ? has : *told;
        }
        done(a);
        done(c);
        done(l);
        done(p);
    }
    free(ends.all);
    taking_is(t, (double)n, "%" PRId64 " acknowledged records were lost", n);
}

/* --- tables --- */

/* The newest value of each key, as two readers know it. */
static void differ(struct taking *t)
{
    uint32_t one = taking_node(t->args[0]), other = taking_node(t->args[1]), n = 0;
    struct word *words = must_alloc(SLOTS, sizeof *words);
    struct entry e;
    for (uint64_t at = timeline_oldest(t->source->timeline); taking_step(t, &at, &e);) {
        Consumer__Read *r = e.node == one || e.node == other
                                ? read_trace(t, &e, "consumer.Read", &consumer__read__descriptor)
                                : NULL;
        if (r) {
            struct word *w = find_word(words, r->key);
            *(e.node == one ? &w->sent_value : &w->read_value) =
                r->tombstone ? 0 : hash_of(r->value);
            w->read_at = e.ordinal;
        }
        done(r);
    }
    for (const struct word *w = words; w < words + SLOTS; w++)
        if (w->sent_value != w->read_value) {
            taking_shows(t, w->read_at);
            n++;
        }
    free(words);
    taking_is(t, n, "n%u and n%u have different values for %u keys", one, other, n);
}

const struct measure kafka_measures[] = {
    {"waiting",
     "records",
     {{0}},
     waiting,
     OF_THE_LIFE,
     "the largest number of records that had been written but not yet read"},
    {"wrong",
     "keys",
     {{0}},
     wrong,
     OF_THE_SPAN,
     "the number of keys for which the last value read is not the last value sent"},
    {"swapped",
     "keys",
     {{0}},
     swapped,
     OF_THE_SPAN,
     "the number of keys whose records were read out of order"},
    {"confirm-time",
     "ms",
     {{"acks", 't', false, NULL}},
     confirm_time,
     OF_THE_SPAN,
     "the average time until a record was acknowledged, optionally for one setting such as "
     "acks=all"},
    {"forgotten",
     "records",
     {{0}},
     lost,
     OF_THE_LIFE,
     "the number of acknowledged records that a later leader did not have"},
    {"differ",
     "keys",
     {{"of", 'n', true, NULL}, {"from", 'n', true, NULL}},
     differ,
     OF_THE_LIFE,
     "the number of keys for which two consumers have different values"},
    {"paused",
     "partitions",
     {{"group", 't', true, NULL}},
     kafka_measure_paused,
     OF_THE_LIFE,
     "the number of partitions from which a group fetched nothing for more than 120 ms although "
     "records were available, during a rebalance or until the end of the run"},
    {"twice",
     "records",
     {{"group", 't', true, NULL}},
     kafka_measure_twice,
     OF_THE_LIFE,
     "the number of records that a group received again after a partition moved to another "
     "consumer; a negative value counts skipped records"},
    {0},
};
