#include "subjects/kafka/check_internal.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* --- the logs as events tell them --- */

static struct copy *copy_of(struct section *s, uint32_t node)
{
    struct copy **at = &s->copies;
    while (*at && (*at)->node != node)
        at = &(*at)->next;
    if (!*at) {
        *at = must_alloc(1, sizeof **at);
        (*at)->node = node;
    }
    return *at;
}

/* Its log goes on at an offset: what it had from there on is gone, also where no event said so, as
 * after a crash. After a gap, it has none of the earlier records either. */
static void go_on_at(struct section *s, struct copy *log, uint64_t offset, bool after_gap)
{
    const struct copy *leader = copy_of(s, s->leader);
    if (!log->lost && !after_gap && offset <= chain_last(&log->chain) &&
        offset >= log->chain.base) {
        chain_cut(&log->chain, offset + 1);
        return;
    }
    const struct chain_link *known =
        leader != log && !leader->lost ? chain_at(&leader->chain, offset) : NULL;
    log->lost = !known && offset > 0; /* All that follows cannot be compared. */
    chain_reset(&log->chain, offset, known ? *known : (struct chain_link){0}, 0);
}

/* Entries of one leader at one place: then all before them are the same. */
static void judge_matching(struct kafka_check *c, const struct entry *e, struct section *s,
                           const struct copy *log)
{
    if (s->trimmed && (s->powerless || s->forked))
        return; /* The replicas may have deleted different records at the same offsets. */
    uint64_t last = chain_last(&log->chain);
    const struct chain_link *ours = chain_at(&log->chain, last);
    for (const struct copy *other = s->copies; other && !s->compacted && !log->lost;
         other = other->next) {
        const struct chain_link *theirs = chain_at(&other->chain, last);
        if (other == log || other->lost || !theirs || theirs->term != ours->term || !ours->term)
            continue;
        if (s->recreated && !(log->announced && other->announced))
            continue; /* A slow broker may still be writing to the deleted topic. */
        struct finding *f = kafka_find(c, "log-matching");
        if (theirs->value != ours->value)
            finding_refute(f, &e->ordinal, 1,
                           "n%u and n%u both have offset %" PRIu64 " of %s/%u from the same leader "
                           "epoch, but their logs differ at or before that offset",
                           log->node, other->node, last - 1, s->topic, s->index);
    }
}

/* --- what was promised --- */

/* `anew`: from here on its leader has just written other records. */
static void judge_promise(struct kafka_check *c, const struct entry *e, struct section *s,
                          int64_t anew)
{
    const struct copy *leader = copy_of(s, s->leader);
    const struct vow p = s->vow;
    if (p.end <= s->elected_start || s->leader == 0 || leader->lost)
        return;
    struct finding *f = kafka_find(c, "confirmed");
    const struct chain_link *there = chain_at(&leader->chain, (uint64_t)p.end);
    bool has = chain_last(&leader->chain) >= (uint64_t)p.end &&
               (s->compacted || !there || there->value == p.value);
    if (has)
        return;
    char which[80];
    int64_t ends = (int64_t)chain_last(&leader->chain), first = anew < ends ? anew : ends;
    if (first < p.end - 1)
        (void)snprintf(which, sizeof which, "records %" PRId64 " to %" PRId64, first, p.end - 1);
    else
        (void)snprintf(which, sizeof which, "record %" PRId64, p.end - 1);
    finding_refute(f, (uint64_t[]){p.ordinal, e->ordinal}, 2,
                   "n%u leads %s/%u but lacks %s, which had been acknowledged with acks=all",
                   s->leader, s->topic, s->index, which);
    s->vow = (struct vow){0};
    s->forked = true;
}

void kafka_judge_told(struct kafka_check *c, const struct entry *e, const Kafka__Confirmed *m)
{
    struct section *s = kafka_section(c, m->topic, (uint32_t)m->partition);
    const struct copy *log = copy_of(s, e->node);
    int64_t end = m->offset + m->count;
    const struct chain_link *link = end > 0 ? chain_at(&log->chain, (uint64_t)end) : NULL;
    if (!link || log->lost)
        return;
    s->ticks[end % TICKS_MAX] = (struct vow){end, link->value, e->ordinal, c->check->now};
    if (m->acks == -1)
        kafka_judge_promised(c, e, s, end);
}

void kafka_judge_promised(struct kafka_check *c, const struct entry *e, struct section *s,
                          int64_t end)
{
    const struct vow *tick = &s->ticks[end % TICKS_MAX];
    if (tick->end != end || end <= s->vow.end)
        return;
    s->vow = *tick;
    judge_promise(c, e, s, INT64_MAX);
}

/* --- who lost what it had --- */

static bool is_listed(const struct section *s, uint32_t node)
{
    for (size_t i = 0; i < s->n_in_sync; i++)
        if (s->in_sync[i] == node)
            return true;
    return false;
}

/* Kafka waits for no disk: who was without power, or ended on a bad disk, may lack what it had. */
static bool lacks(const struct kafka_check *c, struct copy *log)
{
    const struct witness *w = check_witness(c->check, log->node);
    if (w && ((w->power_at > 0 && w->power_at >= log->whole_at) || (!w->alive && w->disk_faulty)))
        log->lacks = true;
    return log->lacks;
}

static void make_whole(const struct kafka_check *c, struct copy *log)
{
    log->lacks = false;
    log->whole_at = c->check->now;
}

void kafka_judge_deaths(struct kafka_check *c)
{
    for (uint32_t i = 0; i < c->n_sections; i++)
        for (struct copy *log = c->sections[i]->copies; log; log = log->next)
            (void)lacks(c, log);
}

/* When this life of its was taken among the brokers; 0: it was not. */
static uint64_t joined_at(const struct kafka_check *c, uint32_t node)
{
    const struct witness *w = check_witness(c->check, node);
    uint64_t joined = node < c->n_joined ? c->joined[node] : 0;
    return w && w->alive && joined >= w->up_at ? joined : 0;
}

static bool was_back_before(const struct kafka_check *c, uint32_t node, uint32_t other)
{
    const struct witness *w = check_witness(c->check, other);
    uint64_t joined = joined_at(c, node);
    return w && joined > 0 && joined <= w->up_at;
}

/* The last one on the list leads whatever it has, in Kafka too, if nobody else is back who was on
 * it: what it lost with its power is lost to all. In no other case may anything be. */
static bool led_alone(const struct kafka_check *c, struct section *s)
{
    if (!lacks(c, copy_of(s, s->leader)))
        return false;
    for (size_t i = 0; i < s->n_in_sync; i++)
        if (s->in_sync[i] != s->leader && !lacks(c, copy_of(s, s->in_sync[i])) &&
            was_back_before(c, s->in_sync[i], s->leader))
            return false;
    return true;
}

static void release(struct section *s)
{
    s->vow = (struct vow){0};
    memset(s->ticks, 0, sizeof s->ticks); /* Producers may hear of them later. */
    s->n_sent = 0;
    s->powerless = true;
}

void kafka_take_in_sync(struct kafka_check *c, struct section *s, const uint32_t *nodes, size_t n,
                        bool caught_up)
{
    n = n < IN_SYNC_MAX ? n : IN_SYNC_MAX;
    for (size_t i = 0; i < n; i++) /* It may have died since it caught up. */
        if (caught_up && !is_listed(s, nodes[i]) && joined_at(c, nodes[i]))
            make_whole(c, copy_of(s, nodes[i]));
    if (n > 0)
        memcpy(s->in_sync, nodes, n * sizeof *nodes);
    s->n_in_sync = n;
}

void kafka_take_broker(struct kafka_check *c, uint32_t node, const Kafka__Broker *m)
{
    if (!check_witness(c->check, m->broker) || (m->alive && m->broker != node))
        return; /* Others may tell late of a life that is over. */
    if (m->broker >= c->n_joined) {
        c->joined = must_grow(c->joined, c->n_joined, m->broker + 1, sizeof *c->joined);
        c->n_joined = m->broker + 1;
    }
    c->joined[m->broker] = m->alive ? c->check->now : 0;
}

/* --- what a producer numbered --- */

static void judge_once(struct kafka_check *c, const struct entry *e, struct section *s,
                       const Kafka__Appended *m)
{
    while (s->n_sent > 0 && s->sent[s->n_sent - 1].offset >= m->offset)
        s->n_sent--; /* It takes their place. */
    if (m->sequence < 0)
        return; /* It has no number, as markers of transactions. */
    uint32_t i = s->n_sent;
    while (i > 0 && (s->sent[i - 1].producer != m->producer || s->sent[i - 1].epoch != m->epoch))
        i--;
    const struct sent *last = i > 0 ? &s->sent[i - 1] : NULL;
    /* A leader that was elected after the batch had been deleted may never have seen it. */
    if (last && m->producer >= 0 && last->offset >= s->elected_start) {
        struct finding *f = kafka_find(c, "once");
        int64_t next = ((int64_t)last->sequence + last->count) & INT32_MAX; /* They wrap around. */
        if (m->sequence != next)
            finding_refute(f, (uint64_t[]){last->ordinal, e->ordinal}, 2,
                           "sequence number %d of producer %" PRId64 " is at offset %" PRId64
                           " of %s/%u, where sequence number %" PRId64 " was expected",
                           m->sequence, m->producer, m->offset, s->topic, s->index, next);
    }
    if (s->n_sent == s->sent_cap) {
        uint32_t cap = 2 * s->sent_cap + 64;
        s->sent = must_grow(s->sent, s->sent_cap, cap, sizeof *s->sent);
        s->sent_cap = cap;
    }
    s->sent[s->n_sent++] =
        (struct sent){m->offset, m->producer, m->epoch, m->sequence, m->count, e->ordinal};
}

/* --- events --- */

void kafka_judge_appended(struct kafka_check *c, const struct entry *e, const Kafka__Appended *m)
{
    struct section *s = kafka_section(c, m->topic, (uint32_t)m->partition);
    uint64_t offset = (uint64_t)m->offset;
    struct copy *log = copy_of(s, e->node);
    if (log->lost || m->log_start > 0 || offset != chain_last(&log->chain))
        go_on_at(s, log, offset, m->log_start > 0);
    for (uint32_t i = 0; i < m->count; i++)
        chain_push(&log->chain, (uint64_t)m->leader_epoch + 1, m->checksum);
    judge_matching(c, e, s, log);
    if (m->follower || m->leader_epoch < s->epoch)
        return;
    s->seen_from_start = s->seen_from_start || m->offset == 0;
    kafka_table_appended(s, e->node, m);
    judge_once(c, e, s, m);
    kafka_judge_epoch(c, e, s, m);
    kafka_judge_bare(c, e, s, m);
    kafka_note_batch(c, s, m);
    if (m->offset < s->vow.end)
        judge_promise(c, e, s, m->offset);
}

void kafka_judge_cut(struct kafka_check *c, const struct entry *e, const Kafka__Cut *m)
{
    struct section *s = kafka_section(c, m->topic, (uint32_t)m->partition);
    struct copy *log = copy_of(s, e->node);
    if (!log->lost && (uint64_t)m->from >= log->chain.base)
        chain_cut(&log->chain, (uint64_t)m->from + 1);
}

/* Each broker tells who leads; the one that does knows it, and who is in sync with it. */
void kafka_judge_led(struct kafka_check *c, const struct entry *e, const Kafka__Led *m)
{
    struct section *s = kafka_section(c, m->topic, (uint32_t)m->partition);
    struct copy *log = copy_of(s, e->node);
    log->announced = true;
    s->trimmed = s->trimmed || m->start > 0;
    log->leads = m->leader == e->node;
    if (m->epoch < s->epoch || m->leader != e->node)
        return;
    s->elected_start = m->start;
    bool first = s->leader == 0;
    s->epoch = m->epoch;
    s->leader = m->leader;
    s->forked = s->forked || !m->clean;
    if (led_alone(c, s))
        release(s);
    kafka_judge_elected(c, e, s, lacks(c, log));
    judge_promise(c, e, s, INT64_MAX);
    kafka_take_in_sync(c, s, m->in_sync, m->n_in_sync, first);
    make_whole(c, log); /* From now on, what it has is all there is. */
}
