/* Measures pauses and redelivery in consumer groups. It uses only the brokers' events, so it also
 * works for external consumers. */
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

struct partition_delivery {
    int64_t end;    /* The log end offset. */
    int64_t to;     /* The offset up to which the consumer group has fetched. */
    uint64_t since; /* The time since which records have been waiting to be fetched. */
    /* 1 + the index in `clients` of the consumer that last fetched this partition, or 0. */
    uint32_t consumer;
    bool rebalanced; /* True if the group has rebalanced since the last fetch. */
    /* `longest` is the longest time that records waited to be fetched, in nanoseconds. `ends` is
     * the event that ended that wait, or 0 if the wait never ended. */
    uint64_t longest, ends;
    /* The number of records that were delivered again after the partition moved to a new
     * consumer. */
    int64_t redelivered;
    /* The number of records that were skipped when the partition moved to a new consumer. */
    int64_t skipped;
    uint64_t changed; /* The event in which the partition last moved to a new consumer. */
};

struct group_delivery {
    /* The client IDs of all past and present members of the consumer group. */
    char clients[MEMBERS_MAX][CLIENT_MAX];
    uint32_t n;
    struct partition_delivery parts[PARTITIONS_MAX];
    uint64_t from_ns;
};

static uint32_t find_client(const struct group_delivery *r, const char *name)
{
    uint32_t i = 0;
    while (i < r->n && strncmp(r->clients[i], name, CLIENT_MAX - 1) != 0)
        i++;
    return i < r->n ? i + 1 : 0;
}

static void add_member(struct group_delivery *r, const char *group, const Kafka__Member *m)
{
    if (strcmp(m->group, group) == 0 && r->n < MEMBERS_MAX && !find_client(r, m->client))
        (void)snprintf(r->clients[r->n++], CLIENT_MAX, "%s", m->client);
}

static void on_group_state(struct group_delivery *r, const char *group, const Kafka__Group *m)
{
    if (strcmp(m->group, group) == 0 && m->state == KAFKA__GROUP__STATE__COMPLETING)
        for (uint32_t i = 0; i < PARTITIONS_MAX; i++)
            r->parts[i].rebalanced = true;
}

static void update_longest_pause(struct group_delivery *r, struct partition_delivery *p,
                                 uint64_t now, uint64_t ordinal)
{
    uint64_t since = p->since > r->from_ns ? p->since : r->from_ns;
    if (p->end <= p->to || now < since || now - since <= p->longest)
        return;
    p->longest = now - since;
    p->ends = ordinal;
}

static void on_fetched(struct group_delivery *r, const Kafka__Fetched *m, const struct entry *e)
{
    uint32_t consumer = m->replica ? 0 : find_client(r, m->who);
    struct partition_delivery *p = &r->parts[(uint32_t)m->partition % PARTITIONS_MAX];
    int64_t to = m->offset + (int64_t)m->count;
    if (!consumer || m->count == 0)
        return;
    if (p->rebalanced) /* Count a pause in fetching only if the group rebalanced during it. */
        update_longest_pause(r, p, e->head.mono_ns, e->ordinal);
    p->rebalanced = false;
    if (p->consumer && p->consumer != consumer && e->head.mono_ns >= r->from_ns) {
        p->redelivered += p->to > m->offset ? p->to - m->offset : 0;
        p->skipped += p->to < m->offset ? m->offset - p->to : 0;
        p->changed = e->ordinal;
    }
    p->consumer = consumer;
    p->to = to;
    p->since = e->head.mono_ns;
}

static void on_appended(struct partition_delivery *p, const Kafka__Appended *m, uint64_t now)
{
    if (m->follower)
        return;
    if (p->end <= p->to && now > p->since)
        p->since = now;
    p->end = m->offset + m->count;
}

static struct group_delivery *collect_deliveries(struct taking *t)
{
    struct group_delivery *r = must_alloc(1, sizeof *r);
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
            add_member(r, t->args[0], m);
        if (g)
            on_group_state(r, t->args[0], g);
        if (f && !is_internal(f->topic))
            on_fetched(r, f, &e);
        if (a && !is_internal(a->topic))
            on_appended(&r->parts[(uint32_t)a->partition % PARTITIONS_MAX], a, last);
        free_trace(m);
        free_trace(g);
        free_trace(f);
        free_trace(a);
    }
    for (uint32_t i = 0; i < PARTITIONS_MAX; i++)
        update_longest_pause(r, &r->parts[i], last, 0); /* Include pauses that have not ended. */
    return r;
}

void kafka_measure_paused_partitions(struct taking *t)
{
    struct group_delivery *r = collect_deliveries(t);
    uint64_t longest = 0;
    uint32_t n = 0;
    for (uint32_t i = 0; i < PARTITIONS_MAX; i++) {
        const struct partition_delivery *p = &r->parts[i];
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

void kafka_measure_largest_assignment(struct taking *t)
{
    size_t most = 0;
    uint64_t shown = 0;
    struct entry e;
    for (uint64_t at = taking_first(t); taking_step(t, &at, &e);) {
        Kafka__Plan *m = read_trace(t, &e, "kafka.Plan", &kafka__plan__descriptor);
        if (m && strcmp(m->group, t->args[0]) == 0 && m->n_partitions > most) {
            most = m->n_partitions;
            shown = e.ordinal;
        }
        free_trace(m);
    }
    if (most == 0) {
        taking_unknown(t, "group %s was assigned no partitions", t->args[0]);
        return;
    }
    taking_shows(t, shown);
    taking_is(t, (double)most, "one member was assigned %zu of the partitions", most);
}

void kafka_measure_redelivered(struct taking *t)
{
    struct group_delivery *r = collect_deliveries(t);
    int64_t again = 0, skipped = 0;
    for (uint32_t i = 0; i < PARTITIONS_MAX; i++) {
        again += r->parts[i].redelivered;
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
