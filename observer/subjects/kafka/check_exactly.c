/* What transactions promise: those who read only what is committed are given nothing else, and no
 * writer goes on that another one has replaced. And what workers promise by them: each record has
 * its result once. Without them, numbers are to keep once what is sent again.
 *
 * A result names its record by its key, "0/7". Readers that began with the first result show what
 * is missing, since a worker does one record after another. */
#include "subjects/kafka/check_internal.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- transactions in a log --- */

/* The newest end of a transaction of this producer below `before`. */
static const struct mark *mark_before(const struct section *s, int64_t producer, int64_t before)
{
    uint32_t i = s->n_marks;
    while (i > 0 && (s->marks[i - 1].producer != producer || s->marks[i - 1].offset >= before))
        i--;
    return i > 0 ? &s->marks[i - 1] : NULL;
}

void kafka_judge_epoch(struct kafka_check *c, const struct entry *e, struct section *s,
                       const Kafka__Appended *m)
{
    while (s->n_marks > 0 && s->marks[s->n_marks - 1].offset >= m->offset)
        s->n_marks--; /* It takes their place. */
    const struct mark *newest = mark_before(s, m->producer, m->offset);
    if (m->sequence < 0 || !newest)
        return;
    if (newest->epoch <= m->epoch)
        kafka_judge_in_transaction(c, e, s, m, newest);
    struct finding *f = kafka_find(c, "fenced");
    if (newest->epoch > m->epoch)
        finding_refute(f, (uint64_t[]){newest->ordinal, e->ordinal}, 2,
                       "producer %" PRId64 " wrote record %" PRId64
                       " of %s/%u with epoch %d, after epoch %d had fenced it",
                       m->producer, m->offset, s->topic, s->index, m->epoch, newest->epoch);
}

void kafka_judge_marker(struct kafka_check *c, const struct entry *e, const Kafka__Marker *m)
{
    struct section *s = kafka_section(c, m->topic, (uint32_t)m->partition);
    if (e->node != s->leader || (s->n_marks > 0 && s->marks[s->n_marks - 1].offset >= m->offset))
        return;
    kafka_judge_decided(c, s, m);
    const struct mark *before = mark_before(s, m->producer, m->offset);
    int64_t from = before ? before->offset : -1;
    from = from < s->skipped_to ? s->skipped_to - 1 : from;
    for (uint32_t i = s->n_sent; i > 0 && s->sent[i - 1].offset > from; i--)
        if (s->sent[i - 1].producer == m->producer && s->sent[i - 1].offset < s->careful &&
            !s->powerless) {
            finding_refute(kafka_find(c, "committed"), &e->ordinal, 1,
                           "a read_committed consumer received record %" PRId64
                           " of %s/%u while its "
                           "transaction was still open",
                           s->sent[i - 1].offset, s->topic, s->index);
            break;
        }
    s->marks = must_grow(s->marks, s->n_marks, s->n_marks + 1, sizeof *s->marks);
    s->marks[s->n_marks++] =
        (struct mark){m->offset, m->producer, m->epoch, m->committed, e->ordinal};
}

/* Whether the transaction that a record belongs to came to nothing. */
static const struct mark *aborted_by(const struct section *s, int64_t offset)
{
    uint32_t low = 0, high = s->n_sent;
    while (low < high) { /* The last batch that does not begin behind it. */
        uint32_t middle = (low + high) / 2;
        if (s->sent[middle].offset <= offset)
            low = middle + 1;
        else
            high = middle;
    }
    const struct sent *b = low > 0 ? &s->sent[low - 1] : NULL;
    for (uint32_t i = 0; b && offset < b->offset + b->count && i < s->n_marks; i++)
        if (s->marks[i].producer == b->producer && s->marks[i].offset > offset)
            return s->marks[i].committed ? NULL : &s->marks[i];
    return NULL;
}

static void judge_careful(struct kafka_check *c, const struct entry *e, struct section *s,
                          const Consumer__Read *m)
{
    const struct mark *mark = aborted_by(s, m->offset);
    struct finding *f = kafka_find(c, "committed");
    if (mark)
        finding_refute(f, (uint64_t[]){mark->ordinal, e->ordinal}, 2,
                       "the read_committed consumer n%u received record %" PRId64
                       " of %s/%u, whose transaction was aborted",
                       e->node, m->offset, s->topic, s->index);
    s->careful = m->offset >= s->careful ? m->offset + 1 : s->careful;
}

/* --- what was sent again without a number --- */

void kafka_take_sent(struct kafka_check *c, const struct entry *e, const Producer__Sent *m)
{
    const struct client_of *by = e->node < c->n_clients ? &c->clients[e->node] : NULL;
    if (by && by->numbers && m->attempt > 1)
        kafka_section(c, by->topic, m->partition)->again = e->ordinal;
}

/* By the same bytes, in which there is the time, too. */
void kafka_judge_bare(struct kafka_check *c, const struct entry *e, struct section *s,
                      const Kafka__Appended *m)
{
    for (uint32_t i = 0; i < BARE_MAX; i++) {
        struct bare *b = &s->bare[i];
        if (b->offset >= m->offset) /* It takes its place. */
            b->ordinal = 0;
        if (m->producer < 0 && b->ordinal && b->ordinal < s->again && b->checksum == m->checksum &&
            b->bytes == m->bytes)
            finding_refute(kafka_find(c, "once"), (uint64_t[]){b->ordinal, e->ordinal}, 2,
                           "a retried batch appears twice in %s/%u, at offsets %" PRId64
                           " and %" PRId64,
                           s->topic, s->index, b->offset, m->offset);
    }
    if (m->producer < 0)
        s->bare[s->n_bare++ % BARE_MAX] =
            (struct bare){m->offset, m->checksum, m->bytes, e->ordinal};
}

/* --- workers --- */

struct result {
    uint64_t taken; /* The event by which somebody began with its record; 0: nobody has. */
    int64_t place;  /* Where it stands among the results, and 1; 0: nobody has read it. */
    uint64_t read;
};

struct work { /* All records of a partition, and their results. */
    struct work *next;
    char *topic; /* Of the results. */
    uint32_t partition;
    struct result *results; /* By the offsets of the records. */
    uint32_t n;
    uint32_t whole; /* All results below are there. */
};

static struct work *find_work(struct kafka_check *c, const char *topic, uint32_t partition)
{
    struct work *w = c->works;
    while (w && (w->partition != partition || strcmp(w->topic, topic) != 0))
        w = w->next;
    if (w)
        return w;
    w = must_alloc(1, sizeof *w);
    *w = (struct work){.next = c->works, .topic = must_copy(topic), .partition = partition};
    return c->works = w;
}

void kafka_free_works(struct kafka_check *c)
{
    for (struct work *w = c->works, *next; w; w = next) {
        next = w->next;
        free(w->topic);
        free(w->results);
        free(w);
    }
}

static struct result *result_of(struct work *w, int64_t offset)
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

void kafka_take_taken(struct kafka_check *c, const struct entry *e, const Worker__Took *m)
{
    const struct client_of *by = e->node < c->n_clients ? &c->clients[e->node] : NULL;
    for (size_t i = 0; by && by->results && i < m->n_offsets; i++) {
        struct result *r = result_of(find_work(c, by->results, m->partition), m->offsets[i]);
        if (r && !r->taken)
            r->taken = e->ordinal;
    }
}

struct promise_of {
    bool once;    /* No result stands twice, */
    bool all;     /* none is missing, */
    bool careful; /* for those who read only what is committed. */
};

/* By what all who write these results were set to. */
static struct promise_of promise_of(const struct kafka_check *c, const char *topic)
{
    struct promise_of p = {!c->rewound, true, false};
    for (uint32_t i = 0; i < c->n_clients; i++) {
        const struct client_of *by = &c->clients[i];
        if (!by->results || strcmp(by->results, topic) != 0)
            continue;
        p.once = p.once && by->once;
        p.all = p.all && by->all;
        p.careful = p.careful || (by->once && by->all);
    }
    for (uint32_t i = 0; i < c->n_sections; i++) /* Bookmarks and decisions may be gone with it. */
        if (c->sections[i]->powerless)
            p.once = p.all = false;
    return p;
}

static void judge_lost(struct kafka_check *c, const struct entry *e, struct work *w, int64_t offset)
{
    struct finding *f = kafka_find(c, "results");
    for (; w->whole < offset; w->whole++) {
        const struct result *r = &w->results[w->whole];
        if (r->taken && !r->place)
            finding_refute(
                f, (uint64_t[]){r->taken, e->ordinal}, 2,
                "a worker read record %u of partition %u, but its result is missing from %s "
                "although later records have results",
                w->whole, w->partition, w->topic);
    }
}

static void judge_result(struct kafka_check *c, const struct entry *e, const struct section *s,
                         const Consumer__Read *m)
{
    char key[40] = "";
    uint32_t partition;
    int64_t offset, place = (int64_t)m->partition * READS_MAX + m->offset + 1;
    struct promise_of promise = promise_of(c, s->topic);
    const struct client_of *reader = &c->clients[e->node];
    if (m->key.len > 0)
        memcpy(key, m->key.data, m->key.len < sizeof key ? m->key.len : sizeof key - 1);
    if (sscanf(key, "%" SCNu32 "/%" SCNd64, &partition, &offset) != 2 ||
        (promise.careful && !reader->careful))
        return;
    struct work *w = find_work(c, s->topic, partition);
    struct result *r = result_of(w, offset);
    if (!r)
        return;
    struct finding *f = kafka_find(c, "results");
    if (promise.once && r->place && r->place != place)
        finding_refute(f, (uint64_t[]){r->read, e->ordinal}, 2,
                       "the result of record %" PRId64 " of partition %u appears twice in %s",
                       offset, partition, s->topic);
    if (!r->place) {
        r->place = place;
        r->read = e->ordinal;
    }
    if (promise.all && reader->whole)
        judge_lost(c, e, w, offset);
}

/* --- readers --- */

void kafka_take_began(struct kafka_check *c, const struct entry *e, const Consumer__Began *m)
{
    if (e->node >= c->n_clients || !c->clients[e->node].topic || m->offset <= 0)
        return;
    struct section *s = kafka_section(c, c->clients[e->node].topic, m->partition);
    s->skipped_to = m->offset > s->skipped_to ? m->offset : s->skipped_to;
    c->clients[e->node].whole = false;
}

void kafka_judge_effects(struct kafka_check *c, const struct entry *e, const Consumer__Read *m)
{
    const struct client_of *reader = e->node < c->n_clients ? &c->clients[e->node] : NULL;
    if (!reader || !reader->topic)
        return;
    struct section *s = kafka_section(c, reader->topic, m->partition);
    if (s->powerless || s->compacted)
        return;
    if (reader->careful)
        judge_careful(c, e, s, m);
    judge_result(c, e, s, m);
}
