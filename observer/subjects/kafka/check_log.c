/* Checks that replicas match, that acknowledged records survive, and that an idempotent producer's
 * records are written once and in order. */
#include "subjects/kafka/check_internal.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* --- Reconstructing the logs --- */

static struct replica_model *find_or_add_replica(struct partition_model *s, uint32_t node)
{
    struct replica_model **at = &s->replicas;
    while (*at && (*at)->node != node)
        at = &(*at)->next;
    if (!*at) {
        *at = must_alloc(1, sizeof **at);
        (*at)->node = node;
    }
    return *at;
}

/* Makes the model of a replica's log end at `offset`, where the broker is appending. This is needed
 * because a crash can truncate a log without an event. If `after_gap` is set, the records before
 * `offset` are discarded too. */
static void align_log_model_to_offset(struct partition_model *s, struct replica_model *log,
                                      uint64_t offset, bool after_gap)
{
    const struct replica_model *leader = find_or_add_replica(s, s->leader);
    if (!log->unknown && !after_gap && offset <= chain_last(&log->chain) &&
        offset >= log->chain.base) {
        chain_cut(&log->chain, offset + 1);
        return;
    }
    const struct chain_link *known =
        leader != log && !leader->unknown ? chain_at(&leader->chain, offset) : NULL;
    /* If the earlier records are unknown, this log cannot be compared with the others. */
    log->unknown = !known && offset > 0;
    chain_reset(&log->chain, offset, known ? *known : (struct chain_link){0}, 0);
}

/* Checks the log matching property. If two replicas have a record with the same offset and leader
 * epoch, their logs must be identical up to that record. */
static void check_log_matching(struct kafka_check *c, const struct entry *e,
                               struct partition_model *s, const struct replica_model *log)
{
    if (kafka_skips_check(c, "log-matching", s->trimmed && (s->power_loss || s->forked)))
        return; /* Skip the check, because the replicas may have deleted different records. */
    uint64_t last = chain_last(&log->chain);
    const struct chain_link *ours = chain_at(&log->chain, last);
    for (const struct replica_model *other = s->replicas; other && !s->compacted && !log->unknown;
         other = other->next) {
        const struct chain_link *theirs = chain_at(&other->chain, last);
        if (other == log || other->unknown || !theirs || theirs->term != ours->term || !ours->term)
            continue;
        if (s->recreated && !(log->announced && other->announced))
            continue; /* Skip this pair, since one log may belong to the deleted topic. */
        struct finding *f = kafka_count_check(c, "log-matching");
        if (theirs->value != ours->value)
            finding_refute(f, &e->ordinal, 1,
                           "n%u and n%u both have offset %" PRIu64 " of %s/%u from the same leader "
                           "epoch, but their logs differ at or before that offset",
                           log->node, other->node, last - 1, s->topic, s->index);
    }
}

/* --- Acknowledged records --- */

/* Checks that the leader has every record that was acknowledged with acks=all. `overwritten_from`
 * is the offset at which the leader has just appended, or INT64_MAX if it has not. */
static void check_leader_has_acked_records(struct kafka_check *c, const struct entry *e,
                                           struct partition_model *s, int64_t overwritten_from)
{
    const struct replica_model *leader = find_or_add_replica(s, s->leader);
    const struct acked_prefix p = s->acked;
    if (p.end <= s->elected_start || s->leader == 0 || leader->unknown)
        return;
    struct finding *f = kafka_count_check(c, "confirmed");
    const struct chain_link *there = chain_at(&leader->chain, (uint64_t)p.end);
    bool has = chain_last(&leader->chain) >= (uint64_t)p.end &&
               (s->compacted || !there || there->value == p.value);
    if (has)
        return;
    char which[80];
    int64_t ends = (int64_t)chain_last(&leader->chain),
            first = overwritten_from < ends ? overwritten_from : ends;
    if (first < p.end - 1)
        (void)snprintf(which, sizeof which, "records %" PRId64 " to %" PRId64, first, p.end - 1);
    else
        (void)snprintf(which, sizeof which, "record %" PRId64, p.end - 1);
    finding_refute(f, (uint64_t[]){p.ordinal, e->ordinal}, 2,
                   "n%u leads %s/%u but lacks %s, which had been acknowledged with acks=all",
                   s->leader, s->topic, s->index, which);
    s->acked = (struct acked_prefix){0};
    s->forked = true;
}

void kafka_on_produce_ack(struct kafka_check *c, const struct entry *e, const Kafka__Confirmed *m)
{
    struct partition_model *s = kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition);
    const struct replica_model *log = find_or_add_replica(s, e->node);
    int64_t end = m->offset + m->count;
    const struct chain_link *link = end > 0 ? chain_at(&log->chain, (uint64_t)end) : NULL;
    if (!link || log->unknown)
        return;
    s->acks[end % ACKS_MAX] = (struct acked_prefix){end, link->value, e->ordinal, c->check->now};
    if (m->acks == -1)
        kafka_on_acked_by_all(c, e, s, m->offset, end);
}

void kafka_on_acked_by_all(struct kafka_check *c, const struct entry *e, struct partition_model *s,
                           int64_t from, int64_t end)
{
    const struct acked_prefix *ack = &s->acks[end % ACKS_MAX];
    if (ack->end != end || end <= s->acked.end)
        return;
    s->acked = *ack;
    kafka_remember_acked_range(s, from, end);
    check_leader_has_acked_records(c, e, s, INT64_MAX);
}

/* --- Power and disk failures --- */

static bool is_in_isr(const struct partition_model *s, uint32_t node)
{
    for (size_t i = 0; i < s->n_in_sync; i++)
        if (s->in_sync[i] == node)
            return true;
    return false;
}

/* Returns whether the replica may have lost records through a power failure or a crash with a
 * faulty disk. This can happen because Kafka acknowledges records before syncing them. */
static bool may_have_lost_data(const struct kafka_check *c, struct replica_model *log)
{
    const struct witness *w = check_witness(c->check, log->node);
    if (w &&
        ((w->power_at > 0 && w->power_at >= log->complete_at) || (!w->alive && w->disk_faulty)))
        log->may_lack_data = true;
    return log->may_lack_data;
}

static void mark_replica_intact(const struct kafka_check *c, struct replica_model *log)
{
    log->may_lack_data = false;
    log->complete_at = c->check->now;
}

void kafka_flag_possible_data_loss(struct kafka_check *c)
{
    for (uint32_t i = 0; i < c->n_partitions; i++)
        for (struct replica_model *log = c->partitions[i]->replicas; log; log = log->next)
            (void)may_have_lost_data(c, log);
}

/* Returns when the broker's current process registered with the cluster, or 0 if it has not. */
static uint64_t broker_registration_time(const struct kafka_check *c, uint32_t node)
{
    const struct witness *w = check_witness(c->check, node);
    uint64_t joined = node < c->n_joined ? c->joined[node] : 0;
    return w && w->alive && joined >= w->up_at ? joined : 0;
}

static bool rejoined_before(const struct kafka_check *c, uint32_t node, uint32_t other)
{
    const struct witness *w = check_witness(c->check, other);
    uint64_t joined = broker_registration_time(c, node);
    return w && joined > 0 && joined <= w->up_at;
}

/* Returns whether Kafka's design allows the new leader to lack acknowledged records. That is the
 * case if the leader lost data and no intact in-sync replica came back online before it did. */
static bool is_unavoidable_loss(const struct kafka_check *c, struct partition_model *s)
{
    if (!may_have_lost_data(c, find_or_add_replica(s, s->leader)))
        return false;
    for (size_t i = 0; i < s->n_in_sync; i++)
        if (s->in_sync[i] != s->leader &&
            !may_have_lost_data(c, find_or_add_replica(s, s->in_sync[i])) &&
            rejoined_before(c, s->in_sync[i], s->leader))
            return false;
    return true;
}

void kafka_update_isr(struct kafka_check *c, struct partition_model *s, const uint32_t *nodes,
                      size_t n, bool caught_up)
{
    n = n < IN_SYNC_MAX ? n : IN_SYNC_MAX;
    /* Mark each new in-sync replica as having every record. Skip offline brokers, which may have
     * crashed after catching up. */
    for (size_t i = 0; i < n; i++)
        if (caught_up && !is_in_isr(s, nodes[i]) && broker_registration_time(c, nodes[i]))
            mark_replica_intact(c, find_or_add_replica(s, nodes[i]));
    if (n > 0)
        memcpy(s->in_sync, nodes, n * sizeof *nodes);
    s->n_in_sync = n;
}

void kafka_on_broker_status(struct kafka_check *c, uint32_t node, const Kafka__Broker *m)
{
    if (!check_witness(c->check, m->broker) || (m->alive && m->broker != node))
        return; /* Trust only a broker's own report that it is online. Others may be out of date. */
    if (m->broker >= c->n_joined) {
        c->joined = must_grow(c->joined, c->n_joined, m->broker + 1, sizeof *c->joined);
        c->n_joined = m->broker + 1;
    }
    c->joined[m->broker] = m->alive ? c->check->now : 0;
}

/* --- Idempotent producers --- */

static void check_sequence_numbers(struct kafka_check *c, const struct entry *e,
                                   struct partition_model *s, const Kafka__Appended *m)
{
    /* Forget the batches that the new batch overwrites. */
    while (s->n_sent > 0 && s->sent[s->n_sent - 1].offset >= m->offset)
        s->n_sent--;
    if (m->sequence < 0)
        return; /* Transaction markers and non-idempotent batches have no sequence number. */
    uint32_t i = s->n_sent;
    while (i > 0 && (s->sent[i - 1].producer != m->producer || s->sent[i - 1].epoch != m->epoch))
        i--;
    const struct sequenced_batch *last = i > 0 ? &s->sent[i - 1] : NULL;
    /* Check that this batch continues the producer's sequence numbers. Skip the check if the
     * previous batch was deleted before the partition leader was elected, since that leader may
     * never have seen it. */
    if (last && m->producer >= 0 && last->offset >= s->elected_start) {
        struct finding *f = kafka_count_check(c, "once");
        /* Sequence numbers wrap around. */
        int64_t next = ((int64_t)last->sequence + last->count) & INT32_MAX;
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
    s->sent[s->n_sent++] = (struct sequenced_batch){m->offset,   m->producer, m->epoch,
                                                    m->sequence, m->count,    e->ordinal};
}

/* --- Events --- */

void kafka_on_append(struct kafka_check *c, const struct entry *e, const Kafka__Appended *m)
{
    struct partition_model *s = kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition);
    uint64_t offset = (uint64_t)m->offset;
    struct replica_model *log = find_or_add_replica(s, e->node);
    if (log->unknown || m->log_start > 0 || offset != chain_last(&log->chain))
        align_log_model_to_offset(s, log, offset, m->log_start > 0);
    for (uint32_t i = 0; i < m->count; i++)
        chain_push(&log->chain, (uint64_t)m->leader_epoch + 1, m->checksum);
    check_log_matching(c, e, s, log);
    if (m->follower || m->leader_epoch < s->epoch)
        return;
    kafka_count_lost_records(c, s, m->offset);
    s->seen_from_start = s->seen_from_start || m->offset == 0;
    kafka_table_begin_batch(s, e->node, m);
    check_sequence_numbers(c, e, s, m);
    kafka_check_producer_epoch(c, e, s, m);
    kafka_check_duplicate_batch(c, e, s, m);
    kafka_update_results_on_append(c, s, m);
    if (m->offset < s->acked.end)
        check_leader_has_acked_records(c, e, s, m->offset);
}

void kafka_on_truncate(struct kafka_check *c, const struct entry *e, const Kafka__Cut *m)
{
    struct partition_model *s = kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition);
    struct replica_model *log = find_or_add_replica(s, e->node);
    if (!log->unknown && (uint64_t)m->from >= log->chain.base)
        chain_cut(&log->chain, (uint64_t)m->from + 1);
}

/* Records a new partition leader and checks its log. Every broker reports the change, but only the
 * new leader's own report triggers the checks. */
void kafka_on_leader_change(struct kafka_check *c, const struct entry *e, const Kafka__Led *m)
{
    struct partition_model *s = kafka_find_or_add_partition(c, m->topic, (uint32_t)m->partition);
    struct replica_model *log = find_or_add_replica(s, e->node);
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
    const bool by_election = !m->clean && (c->missed_inputs || kafka_allows_unclean(c, s));
    if (by_election || is_unavoidable_loss(c, s))
        kafka_forget_acks(s, by_election);
    kafka_check_leader_log_start(c, e, s, may_have_lost_data(c, log));
    check_leader_has_acked_records(c, e, s, INT64_MAX);
    kafka_update_isr(c, s, m->in_sync, m->n_in_sync, first);
    mark_replica_intact(c, log); /* The leader's log now defines the partition's contents. */
}
