/* Whether workers of others give each record one result. They tell us nothing, so the logs must: a
 * record in a transaction whose key is "orders/0/7" is the result of record 7 in partition 0 of
 * that topic. Of such results exactly one is to be committed.
 *
 * A worker does one record after another, and writes all of a transaction before it ends it. So
 * once a result is committed, each earlier record has one that is committed, too, or still open. */
#include "subjects/kafka/check_internal.h"

#include "base/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct effect {    /* Of one record. */
    uint32_t open; /* Results whose transaction has not ended. */
    uint64_t done; /* The event that told of the one that is committed; 0: none is. */
};

struct chore { /* The records of a partition, and their results in one topic. */
    struct chore *next;
    const struct section *from;
    char *to;
    struct effect *effects; /* By offset. */
    uint32_t n;
    uint32_t whole; /* Nothing is missing below; at first: the first record that has a result. */
};

struct open_result {
    const struct section *in;
    int64_t offset;
    int64_t producer;
    uint64_t ordinal;
    struct chore *chore;
    uint32_t of; /* The offset of its record. */
};

enum { OPEN_MAX = 1 << 16 }; /* Numbered records outside a transaction stay open for ever. */

void kafka_forget_effects(struct kafka_check *c)
{
    for (struct chore *w = c->chores, *next; w; w = next) {
        next = w->next;
        free(w->to);
        free(w->effects);
        free(w);
    }
    free(c->open);
    c->chores = NULL;
    c->open = NULL;
    c->n_open = 0;
}

/* --- what is written --- */

void kafka_note_batch(struct kafka_check *c, struct section *s, const Kafka__Appended *m)
{
    s->untold += m->sequence < 0 ? 0 : m->count;
    if (m->offset >= s->open_end)
        return;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < c->n_open; i++)
        if (c->open[i].in == s && c->open[i].offset >= m->offset)
            c->open[i].chore->effects[c->open[i].of].open--; /* It takes their place. */
        else
            c->open[kept++] = c->open[i];
    c->n_open = kept;
    s->open_end = m->offset;
}

/* The partition and the offset that a key names; NULL: it names none. */
static const struct section *named_by(const struct kafka_check *c, ProtobufCBinaryData key,
                                      uint32_t *offset)
{
    char text[80] = "", topic[80], index[8], place[8], more;
    if (key.len == 0 || key.len >= sizeof text)
        return NULL;
    memcpy(text, key.data, key.len);
    if (sscanf(text, "%79[^/]/%7[0-9]/%7[0-9]%c", topic, index, place, &more) != 3)
        return NULL;
    *offset = (uint32_t)strtoul(place, NULL, 10);
    uint32_t partition = (uint32_t)strtoul(index, NULL, 10);
    for (uint32_t i = 0; i < c->n_sections && *offset < READS_MAX; i++)
        if (c->sections[i]->index == partition && strcmp(c->sections[i]->topic, topic) == 0)
            return c->sections[i];
    return NULL;
}

static struct chore *chore_of(struct kafka_check *c, const struct section *from, const char *to,
                              uint32_t offset)
{
    struct chore *w = c->chores;
    while (w && (w->from != from || strcmp(w->to, to) != 0))
        w = w->next;
    if (!w) {
        w = must_alloc(1, sizeof *w);
        *w = (struct chore){.next = c->chores, .from = from, .to = must_copy(to), .whole = offset};
        c->chores = w;
    }
    if (offset >= w->n) {
        w->effects = must_grow(w->effects, w->n, 2 * offset + 64, sizeof *w->effects);
        w->n = 2 * offset + 64;
    }
    return w;
}

void kafka_note_effect(struct kafka_check *c, const struct entry *e, const Kafka__Record *m)
{
    struct section *s = kafka_section(c, m->topic, (uint32_t)m->partition);
    const struct sent *batch = s->n_sent > 0 ? &s->sent[s->n_sent - 1] : NULL;
    uint32_t of = 0;
    if (e->node != s->leader || !batch || m->offset < batch->offset ||
        m->offset >= batch->offset + batch->count || c->n_open == OPEN_MAX)
        return;
    s->untold--;
    const struct section *from = named_by(c, m->key, &of);
    if (!from)
        return;
    struct chore *w = chore_of(c, from, m->topic, of);
    w->effects[of].open++;
    s->open_end = m->offset < s->open_end ? s->open_end : m->offset + 1;
    c->open = must_grow(c->open, c->n_open, c->n_open + 1, sizeof *c->open);
    c->open[c->n_open++] = (struct open_result){s, m->offset, batch->producer, e->ordinal, w, of};
}

/* --- what is decided --- */

/* Bookmarks and decisions may be gone with somebody's power. */
static bool any_powerless(const struct kafka_check *c)
{
    for (uint32_t i = 0; i < c->n_sections; i++)
        if (c->sections[i]->powerless)
            return true;
    return false;
}

/* Brokers do not tell each record of a large batch; and a worker is not given each record of a log
 * with transactions, or of one that was cleaned. */
static bool is_all_known(const struct kafka_check *c, const struct chore *w)
{
    for (uint32_t i = 0; i < c->n_sections; i++)
        if (c->sections[i]->untold != 0 && strcmp(c->sections[i]->topic, w->to) == 0)
            return false;
    return w->from->n_marks == 0 && !w->from->compacted;
}

static void judge_committed(struct kafka_check *c, const struct open_result *r)
{
    struct chore *w = r->chore;
    const struct section *from = w->from;
    struct finding *f = kafka_find(c, "results");
    if (w->effects[r->of].done)
        finding_refute(f, (uint64_t[]){w->effects[r->of].done, r->ordinal}, 2,
                       "record %u of %s/%u has two committed results in %s", r->of, from->topic,
                       from->index, w->to);
    w->effects[r->of].done = r->ordinal;
    if (w->whole >= r->of || !is_all_known(c, w))
        return;
    for (uint32_t i = w->whole; i < r->of; i++) {
        if (!w->effects[i].done && !w->effects[i].open)
            finding_refute(
                f, &r->ordinal, 1,
                "record %u of %s/%u has no result in %s, although the result of record %u is "
                "committed",
                i, from->topic, from->index, w->to, r->of);
        w->whole += i == w->whole && (w->effects[i].done || !w->effects[i].open);
    }
}

void kafka_judge_decided(struct kafka_check *c, const struct section *s, const Kafka__Marker *m)
{
    bool counts = m->committed && !any_powerless(c);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < c->n_open; i++) {
        const struct open_result r = c->open[i];
        if (r.in != s || r.producer != m->producer || r.offset > m->offset) {
            c->open[kept++] = r;
            continue;
        }
        r.chore->effects[r.of].open--;
        if (counts)
            judge_committed(c, &r);
    }
    c->n_open = kept;
}
