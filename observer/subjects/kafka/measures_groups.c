/* Numbers about groups of readers, by what brokers gave their members: so programs of others count
 * as our own do. */
#include "subjects/kafka/check_trace.h"
#include "subjects/kafka/kafka.h"

#include "base/must.h"
#include "kafka.pb-c.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PARTITIONS_MAX = 64, MEMBERS_MAX = 64, CLIENT_MAX = 64, PAUSE_MS = 120 };
#define MS UINT64_C(1000000)

struct given {              /* A partition. */
    int64_t end;            /* Of its log. */
    int64_t to;             /* Up to where the group was given it. */
    uint64_t since;         /* When the first came that it was not given, or the last delivery. */
    uint32_t reader;        /* Its place in `clients`, from 1. */
    bool planned;           /* The group has made a plan since the last delivery. */
    uint64_t longest, ends; /* Pause, and the event that ended it. */
    int64_t again;          /* Records given to the next reader, too; */
    int64_t skipped;        /* or to none. */
    uint64_t changed;       /* When the reader was another one for the last time. */
};

struct reading {
    char clients[MEMBERS_MAX][CLIENT_MAX]; /* Whoever was a member. */
    uint32_t n;
    struct given parts[PARTITIONS_MAX];
    uint64_t from_ns;
};

static uint32_t find_client(const struct reading *r, const char *name)
{
    uint32_t i = 0;
    while (i < r->n && strncmp(r->clients[i], name, CLIENT_MAX - 1) != 0)
        i++;
    return i < r->n ? i + 1 : 0;
}

static void take_member(struct reading *r, const char *group, const Kafka__Member *m)
{
    if (strcmp(m->group, group) == 0 && r->n < MEMBERS_MAX && !find_client(r, m->client))
        (void)snprintf(r->clients[r->n++], CLIENT_MAX, "%s", m->client);
}

static void take_group(struct reading *r, const char *group, const Kafka__Group *m)
{
    if (strcmp(m->group, group) == 0 && m->state == KAFKA__GROUP__STATE__COMPLETING)
        for (uint32_t i = 0; i < PARTITIONS_MAX; i++)
            r->parts[i].planned = true;
}

static void end_pause(struct reading *r, struct given *p, uint64_t now, uint64_t ordinal)
{
    uint64_t since = p->since > r->from_ns ? p->since : r->from_ns;
    if (p->end <= p->to || now < since || now - since <= p->longest)
        return;
    p->longest = now - since;
    p->ends = ordinal;
}

static void take_fetched(struct reading *r, const Kafka__Fetched *m, const struct entry *e)
{
    uint32_t reader = m->replica ? 0 : find_client(r, m->who);
    struct given *p = &r->parts[(uint32_t)m->partition % PARTITIONS_MAX];
    int64_t to = m->offset + (int64_t)m->count;
    if (!reader || m->count == 0)
        return;
    if (p->planned) /* Else it was a busy machine, and not the group. */
        end_pause(r, p, e->head.mono_ns, e->ordinal);
    p->planned = false;
    if (p->reader && p->reader != reader && e->head.mono_ns >= r->from_ns) {
        p->again += p->to > m->offset ? p->to - m->offset : 0;
        p->skipped += p->to < m->offset ? m->offset - p->to : 0;
        p->changed = e->ordinal;
    }
    p->reader = reader;
    p->to = to;
    p->since = e->head.mono_ns;
}

static void take_appended(struct given *p, const Kafka__Appended *m, uint64_t now)
{
    if (m->follower)
        return;
    if (p->end <= p->to && now > p->since)
        p->since = now;
    p->end = m->offset + m->count;
}

static struct reading *read_all(struct taking *t)
{
    struct reading *r = must_alloc(1, sizeof *r);
    struct entry e;
    uint64_t last = 0;
    r->from_ns = UINT64_MAX;
    for (uint64_t at = timeline_oldest(t->source->timeline); taking_step(t, &at, &e);) {
        if (e.ordinal >= t->source->from && r->from_ns == UINT64_MAX)
            r->from_ns = e.head.mono_ns;
        last = e.head.mono_ns;
        Kafka__Member *m = read_trace(t, &e, "kafka.Member", &kafka__member__descriptor);
        Kafka__Group *g = read_trace(t, &e, "kafka.Group", &kafka__group__descriptor);
        Kafka__Fetched *f = read_trace(t, &e, "kafka.Fetched", &kafka__fetched__descriptor);
        Kafka__Appended *a = read_trace(t, &e, "kafka.Appended", &kafka__appended__descriptor);
        if (m)
            take_member(r, t->args[0], m);
        if (g)
            take_group(r, t->args[0], g);
        if (f && !is_internal(f->topic))
            take_fetched(r, f, &e);
        if (a && !is_internal(a->topic))
            take_appended(&r->parts[(uint32_t)a->partition % PARTITIONS_MAX], a, last);
        done(m);
        done(g);
        done(f);
        done(a);
    }
    for (uint32_t i = 0; i < PARTITIONS_MAX; i++)
        end_pause(r, &r->parts[i], last, 0); /* Those that go on. */
    return r;
}

void kafka_measure_paused(struct taking *t)
{
    struct reading *r = read_all(t);
    uint64_t longest = 0;
    uint32_t n = 0;
    for (uint32_t i = 0; i < PARTITIONS_MAX; i++) {
        const struct given *p = &r->parts[i];
        longest = p->longest > longest ? p->longest : longest;
        if (p->longest <= PAUSE_MS * MS)
            continue;
        n++;
        if (p->ends)
            taking_shows(t, p->ends);
    }
    if (r->n == 0)
        taking_unknown(t, "group %s had no members", t->args[0]);
    else
        taking_is(t, n, "%u partitions of group %s paused for up to %.0f ms", n, t->args[0],
                  (double)longest / (double)MS);
    free(r);
}

void kafka_measure_twice(struct taking *t)
{
    struct reading *r = read_all(t);
    int64_t again = 0, skipped = 0;
    for (uint32_t i = 0; i < PARTITIONS_MAX; i++) {
        again += r->parts[i].again;
        skipped += r->parts[i].skipped;
        if (r->parts[i].changed)
            taking_shows(t, r->parts[i].changed);
    }
    if (skipped > 0)
        taking_is(t, -(double)skipped, "%" PRId64 " records were skipped by group %s", skipped,
                  t->args[0]);
    else
        taking_is(t, (double)again, "%" PRId64 " records were delivered twice to group %s", again,
                  t->args[0]);
    free(r);
}
