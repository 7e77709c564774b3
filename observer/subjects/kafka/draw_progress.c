/* Kafka's progress test follows records from the producers to the replicas and the consumers. */
#include "sim/campaign/probe.h"
#include "subjects/kafka/kafka.h"

#include "consumer.pb-c.h"
#include "kafka.pb-c.h"
#include "producer.pb-c.h"
#include "worker.pb-c.h"
#include "writer.pb-c.h"

#include <string.h>

enum { PARTITIONS_TESTED = 64, DRAIN_MS = 500, CATCH_UP_S = 8 };

static uint64_t partition_bit(int64_t partition)
{
    return partition < PARTITIONS_TESTED ? UINT64_C(1) << partition : 0;
}

static bool same_partition(const Kafka__Led *led, const char *topic, int32_t partition)
{
    return led->partition == partition && strcmp(led->topic, topic) == 0;
}

static uint32_t count_healthy(const struct probe *p, const uint32_t *nodes, size_t n)
{
    uint32_t healthy = 0;
    for (size_t i = 0; i < n; i++)
        healthy += probe_is_healthy(p, nodes[i]);
    return healthy;
}

/* Returns the broker's latest report about the leader of a partition, if it has a replica. */
static const Kafka__Led *latest_report(const struct probe *p, uint32_t broker,
                                       const Kafka__Led *about)
{
    FOR_EVENTS (e, p, &kafka__led__descriptor, broker, 0)
        if (same_partition((const Kafka__Led *)e->message, about->topic, about->partition))
            return (const Kafka__Led *)e->message;
    return NULL;
}

/* Returns whether a partition must wait for a failed broker, because that broker is its last
 * in-sync replica or is needed for min.insync.replicas. */
static bool needs_failed_broker(const struct probe *p, const Kafka__Led *partition)
{
    uint32_t replicas = 0;
    bool any_failed = false;
    for (uint32_t node = 1; node <= p->last_node; node++)
        any_failed |= !probe_is_healthy(p, node);
    FOR_SERVERS (broker, p) {
        const Kafka__Led *led = latest_report(p, broker, partition);
        if (led && !led->leader && !count_healthy(p, led->in_sync, led->n_in_sync))
            return true;
        replicas += led != NULL;
    }
    return any_failed && replicas < trial_number(p->trial, "min_insync_replicas", 1);
}

/* Returns whether the topic cannot be created, because one of the brokers that its replicas need
 * failed before it had registered. */
static bool awaits_first_registration(const struct probe *p)
{
    const struct trial *t = p->trial;
    uint32_t brokers = t->nodes;
    for (size_t i = 0; i < t->n_faults; i++) {
        bool missing = t->faults[i].victim && !probe_is_healthy(p, t->faults[i].victim);
        FOR_EVENTS (e, p, &kafka__broker__descriptor, 0, 0)
            missing &= ((const Kafka__Broker *)e->message)->broker != t->faults[i].victim;
        brokers -= missing;
    }
    return brokers < t->nodes && brokers < trial_number(t, "default_replication_factor", 3);
}

/* Adds the partitions that acknowledged the producer's records to `written`. */
static bool producer_succeeds(struct probe *p, uint32_t node, uint64_t *written)
{
    uint64_t acknowledged = 0;
    FOR_EVENTS (e, p, &producer__confirmed__descriptor, node, p->since)
        acknowledged |= partition_bit(((const Producer__Confirmed *)e->message)->partition);
    *written |= acknowledged;
    /* Every partition that the producer has used in this phase must have answered since. */
    uint64_t answered = 0;
    FOR_EVENTS (e, p, &producer__confirmed__descriptor, node, p->trial->probe)
        answered |= partition_bit(((const Producer__Confirmed *)e->message)->partition);
    const Producer__Failed *failed = probe_latest(p, &producer__failed__descriptor, node, p->since);
    if (failed && !(acknowledged & partition_bit(failed->partition)))
        return probe_fail(p, "the producer n%u could not write to partition %u (%s)", node,
                          failed->partition, failed->why);
    FOR_EVENTS (e, p, &producer__chose__descriptor, node, p->trial->probe) {
        uint32_t partition = ((const Producer__Chose *)e->message)->partition;
        if (partition_bit(partition) & ~answered)
            return probe_fail(p, "the producer n%u got no acknowledgment from partition %u", node,
                              partition);
    }
    return acknowledged || probe_fail(p, "the producer n%u got no acknowledgment", node);
}

static bool has_appended(const struct probe *p, uint32_t broker, const Kafka__Led *partition,
                         nsec since)
{
    FOR_EVENTS (e, p, &kafka__appended__descriptor, broker, since) {
        const Kafka__Appended *batch = (const Kafka__Appended *)e->message;
        if (same_partition(partition, batch->topic, batch->partition))
            return true;
    }
    return false;
}

static bool replicas_follow(struct probe *p)
{
    FOR_EVENTS (e, p, &kafka__led__descriptor, 0, 0) {
        const Kafka__Led *led = (const Kafka__Led *)e->message;
        if (!probe_is_healthy(p, e->node) || led != latest_report(p, e->node, led))
            continue;
        if (!led->leader)
            return probe_fail(p, "n%u knew of no leader for partition %d of %s", e->node,
                              led->partition, led->topic);
        if (has_appended(p, led->leader, led, p->since) && !has_appended(p, e->node, led, p->since))
            return probe_fail(p, "n%u did not replicate partition %d of %s", e->node,
                              led->partition, led->topic);
    }
    return true;
}

static bool consumers_read(struct probe *p, uint64_t written)
{
    bool share = !trial_has(p->trial, "consumer.assignment=all") ||
                 trial_text(p->trial, "consumer.group_id");
    FOR_HEALTHY (node, p, "consumer") {
        uint64_t unread = written;
        FOR_EVENTS (e, p, &consumer__read__descriptor, share ? 0 : node, p->since)
            unread &= ~partition_bit(((const Consumer__Read *)e->message)->partition);
        if (unread && share)
            return probe_fail(p, "no consumer read partition %d", __builtin_ctzll(unread));
        if (unread)
            return probe_fail(p, "the consumer n%u did not read partition %d", node,
                              __builtin_ctzll(unread));
    }
    return true;
}

static bool results_arrive(struct probe *p, uint64_t written)
{
    if (trial_has(p->trial, "worker.first_partition=true") && !(written & partition_bit(0)))
        return true; /* The workers have no input, because every key maps to another partition. */
    if (!probe_latest(p, &worker__wrote__descriptor, 0, p->since))
        return probe_fail(p, "no worker wrote a result");
    FOR_HEALTHY (node, p, "consumer")
        if (!probe_latest(p, &consumer__read__descriptor, node, p->since))
            return probe_fail(p, "the consumer n%u read no result", node);
    return true;
}

/* Returns whether a leader has appended at an offset that had already been committed. */
static bool lost_committed_records(const struct probe *p, const Kafka__Led *partition)
{
    int64_t committed = 0;
    for (const struct probe_event *e = p->events; e < p->events + p->n_events; e++)
        if (e->message->descriptor == &kafka__watermark__descriptor) {
            const Kafka__Watermark *mark = (const Kafka__Watermark *)e->message;
            if (mark->offset > committed && same_partition(partition, mark->topic, mark->partition))
                committed = mark->offset;
        } else if (e->message->descriptor == &kafka__appended__descriptor) {
            const Kafka__Appended *batch = (const Kafka__Appended *)e->message;
            if (!batch->follower && batch->offset < committed &&
                same_partition(partition, batch->topic, batch->partition))
                return true;
        }
    return false;
}

static bool power_failed(const struct trial *t)
{
    bool failed = t->aimed;
    for (size_t i = 0; i < t->n_faults; i++)
        failed |= !t->faults[i].out && strstr(t->faults[i].begin, "power ");
    return failed;
}

/* A transaction hangs if power failures erase its marker or its coordinator's state (KIP-664). */
static bool transaction_may_hang(const struct probe *p)
{
    enum { ATTEMPTS_FIRST = 4 }; /* Most clusters recover from such a loss. */
    if (!power_failed(p->trial) || p->attempt < ATTEMPTS_FIRST ||
        !probe_latest(p, &writer__named__descriptor, 0, 0))
        return false;
    FOR_EVENTS (e, p, &kafka__led__descriptor, 0, 0)
        if (lost_committed_records(p, (const Kafka__Led *)e->message))
            return true;
    return false;
}

/* As in Apache Kafka, the application must replace a client that has been fenced. No other process
 * shares a consumer's instance ID, so only the loss of the group's metadata may fence it. */
static void replace_fenced_clients(struct probe *p)
{
    for (uint32_t node = 1; node <= p->last_node; node++) {
        const struct probe_event *e =
            probe_previous_event(p, NULL, &writer__fenced__descriptor, node, 0);
        FOR_EVENTS (refusal, p, &consumer__refused__descriptor, node, 0)
            if (!e && power_failed(p->trial) &&
                strcmp(((const Consumer__Refused *)refusal->message)->why, "FENCED_INSTANCE_ID") ==
                    0)
                e = refusal;
        if (e && e->boot == p->nodes[node].boot)
            probe_command(p, "restart n%u", node);
    }
}

static bool records_flow(struct probe *p)
{
    uint64_t written = 0;
    if (p->attempt > 1)
        replace_fenced_clients(p);
    probe_wait(p, DRAIN_MS * p->attempt);
    if (awaits_first_registration(p))
        return probe_exempt(p);
    FOR_EVENTS (e, p, &kafka__led__descriptor, 0, 0)
        if (needs_failed_broker(p, (const Kafka__Led *)e->message))
            return probe_exempt(p);
    FOR_HEALTHY (node, p, "producer")
        if (!producer_succeeds(p, node, &written))
            return false;
    if (!replicas_follow(p))
        return false;
    bool read = trial_has(p->trial, "consumer.topic=results") ? results_arrive(p, written)
                                                              : consumers_read(p, written);
    return read || (transaction_may_hang(p) && probe_exempt(p));
}

/* Half of the lasting delays are so long that a metadata commit takes more than a second. The
 * timeouts grow with them, as an operator would configure them for such a network. */
static void lengthen_delay(struct trial *t, struct random *r)
{
    static const char *const timeouts[] = {"raft.election_ms_min=2500",
                                           "raft.election_ms_max=5000",
                                           "session_ms=4000",
                                           "producer.request_timeout_ms=4000",
                                           "consumer.request_timeout_ms=4000",
                                           "consumer.session_timeout_ms=6000"};
    if (!t->delay_ms || trial_has(t, "consumer.topic=results") || random_chance(r, 0.5))
        return;
    t->delay_ms = (uint32_t)trial_between(r, 220, 300);
    for (size_t i = 0; i < sizeof timeouts / sizeof timeouts[0]; i++)
        trial_override(t, timeouts[i]);
}

static bool is_removal(const struct planned *f)
{
    return strncmp(f->begin, "remove ", strlen("remove ")) == 0;
}

/* A broker that fails before the others have caught up is often a partition's last in-sync replica,
 * which exempts the run. So most lasting faults and removals wait until well after the repair. */
static void let_replicas_catch_up(struct trial *t, struct random *r)
{
    const nsec wait = CATCH_UP_S * NSEC_PER_S;
    bool loses_broker = false;
    for (const struct planned *f = t->faults; t->n_faults && f < t->faults + t->n_faults; f++)
        loses_broker |= f->victim || is_removal(f);
    if (!loses_broker || random_chance(r, 0.25))
        return;
    for (struct planned *f = t->faults; f < t->faults + t->n_faults; f++)
        if (is_removal(f)) {
            f->at = f->until = t->calm + wait;
        } else if (f->at >= t->calm) {
            f->at += wait;
            f->until += wait;
        }
    t->probe += wait;
    t->end += wait;
}

static void adapt_trial(struct trial *t, struct random *r)
{
    lengthen_delay(t, r);
    let_replicas_catch_up(t, r);
}

const struct progress_rules kafka_progress = {
    .test = records_flow,
    .types = {&kafka__broker__descriptor, &kafka__led__descriptor, &kafka__appended__descriptor,
              &producer__chose__descriptor, &producer__confirmed__descriptor,
              &producer__failed__descriptor, &consumer__read__descriptor,
              &worker__wrote__descriptor, &writer__fenced__descriptor, &writer__named__descriptor,
              &kafka__watermark__descriptor, &consumer__refused__descriptor},
    .tolerated = tolerates_minority_of_voters,
    .has_leader = true,
    .delay_ms = 100,
    .adapt = adapt_trial,
};
