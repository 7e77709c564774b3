/* The replica manager makes each local replica a leader or a follower, as the metadata requires. A
 * leader tracks its followers' progress, maintains the set of in-sync replicas (ISR), and advances
 * the high watermark. */
#include "base/check.h"
#include "base/isr_reasons.h"
#include "core/old_bugs.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

#include <string.h>

static nsec max_lag_time(const struct broker *broker)
{
    return broker->settings->replica_lag_time_max_ms * NSEC_PER_MS;
}

static struct metadata_partition *partition_metadata(const struct broker *broker,
                                                     const struct replica *replica)
{
    return broker->metadata.logs[replica->log_number];
}

struct replica *find_leader_replica(struct broker *broker, struct bytes topic, int32_t index,
                                    int16_t *error)
{
    const struct metadata_partition *partition =
        metadata_find_partition(&broker->metadata, topic, index);
    struct replica *replica = partition ? broker->replica_by_log[partition->log] : NULL;
    *error = KAFKA_NONE;
    /* Report an unknown partition only after registering, because this broker's metadata may be
     * incomplete until then. */
    if (!partition && broker->liveness.registered)
        *error = KAFKA_UNKNOWN_TOPIC_OR_PARTITION;
    else if (!replica || replica->topic_id != partition->topic->id ||
             replica->leader != broker->self)
        *error = KAFKA_NOT_LEADER;
    return *error ? NULL : replica;
}

enum kafka_error replica_check_epoch(const struct replica *replica, int32_t epoch)
{
    if (epoch < 0 || epoch == replica->leader_epoch)
        return KAFKA_NONE;
    return epoch < replica->leader_epoch ? KAFKA_FENCED_LEADER_EPOCH : KAFKA_UNKNOWN_LEADER_EPOCH;
}

/* --- the ISR and the high watermark --- */

static bool may_join_isr(const struct broker *broker, const struct replica_progress *follower)
{
    return follower->log_end >= 0 && broker->now < follower->caught_up_at + max_lag_time(broker) &&
           metadata_is_alive(&broker->metadata, follower->node);
}

/* Advances the high watermark to the smallest log end offset among the in-sync replicas (ISR). Any
 * of them can become the leader, so only the records that they all have are committed. The high
 * watermark stands still while the ISR is smaller than min.insync.replicas.
 *
 * While an ISR change is pending, the replicas of both the old and the new ISR count. The leader
 * also waits for a follower that is about to rejoin. Otherwise a steady stream of writes would keep
 * that follower behind the high watermark forever. */
void isr_advance_high_watermark(struct broker *broker, struct replica *replica, struct out *out)
{
    const struct replication *replication = &replica->replication;
    int64_t high_watermark = replica->written;
    if (replica->leader != broker->self ||
        replica->isr_size < replica->config.min_insync_replicas || replication->shrink_pending)
        return;
    for (uint32_t i = 0; i < replication->n; i++)
        if (replication->replicas[i].node != broker->self &&
            replication->replicas[i].log_end < high_watermark &&
            ((replication->isr | replication->proposed_isr) >> i & 1 ||
             may_join_isr(broker, &replication->replicas[i])))
            high_watermark = replication->replicas[i].log_end;
    replica_raise_high_watermark(broker, replica, high_watermark, out);
}

/* Proposes a new ISR, like Kafka's AlterPartition request. Elections use the ISR in the metadata,
 * so a leader cannot change it on its own. */
static void isr_propose(struct broker *broker, struct replica *replica, uint32_t isr,
                        struct out *out)
{
    const struct metadata_partition *partition = partition_metadata(broker, replica);
    struct replication *replication = &replica->replication;
    KafkaMetadata__InSync record = KAFKA_METADATA__IN_SYNC__INIT;
    KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
    uint32_t nodes[REPLICATION_MAX];
    record.nodes = nodes;
    for (uint32_t i = 0; i < replication->n; i++)
        if (isr >> i & 1)
            nodes[record.n_nodes++] = replication->replicas[i].node;
    record.topic = partition->topic->id;
    record.partition = partition->index;
    record.version = partition->partition_epoch;
    record.known = broker->metadata.last_applied;
    change.kind_case = KAFKA_METADATA__CHANGE__KIND_IN_SYNC;
    change.in_sync = &record;
    replication->isr_proposal = metadata_log_propose_automatic(broker, &change, out);
    replication->proposed_isr = replication->isr_proposal ? isr : 0;
}

void isr_handle_proposal_result(struct broker *broker, uint64_t proposal_id)
{
    const nsec retry_at = broker->now + 50 * NSEC_PER_MS;
    for (struct replica *replica = broker->replicas; replica; replica = replica->next)
        if (replica->replication.isr_proposal == proposal_id) {
            replica->replication.isr_proposal = 0;
            replica->replication.proposed_isr = 0;
            /* Writes wait for a pending shrink, which this proposal may have held up. */
            if (broker->edition >= 3 && replica->replication.shrink_pending &&
                broker->isr_check_at > retry_at)
                broker->isr_check_at = retry_at;
        }
}

/* Records a follower's progress from its Fetch request. The follower may rejoin the ISR once it has
 * reached both the high watermark and the start of the current leader epoch, because it then has
 * every committed record.
 *
 * A fetch with an outdated broker epoch is ignored, since the follower may have lost records when
 * it restarted (KIP-903). */
void isr_update_follower(struct broker *broker, struct replica *replica, node_id node,
                         uint64_t broker_epoch, const struct kafka_fetch_partition *fetch,
                         struct out *out)
{
    int64_t offset = fetch->fetch_offset;
    const struct metadata_broker *registration = metadata_find_broker(&broker->metadata, node);
    struct replication *replication = &replica->replication;
    struct replica_progress *follower = replication->replicas;
    while (follower < replication->replicas + replication->n && follower->node != node)
        follower++;
    if (follower == replication->replicas + replication->n || !registration ||
        registration->broker_epoch != broker_epoch || replica->leader != broker->self)
        return;
    follower->log_end = offset;
    broker->state_changed = broker->state_changed || fetch->log_start_offset > follower->log_start;
    follower->log_start = fetch->log_start_offset;
    if (offset >= replica->log.end)
        follower->caught_up_at = broker->now;
    else if (offset >= follower->leader_end_at_last_fetch &&
             follower->last_fetch_at > follower->caught_up_at)
        follower->caught_up_at = follower->last_fetch_at;
    follower->leader_end_at_last_fetch = replica->log.end;
    follower->last_fetch_at = broker->now;
    uint32_t bit = 1U << (follower - replication->replicas);
    if (!(replication->isr & bit) && !replication->isr_proposal && registration->alive &&
        offset >= replica->log.high_watermark && offset >= replication->epoch_start_offset &&
        follower->log_start >= replication->required_start)
        isr_propose(broker, replica, replication->isr | bit, out);
    isr_advance_high_watermark(broker, replica, out);
}

/* Proposes to remove the followers that have not caught up within replica.lag.time.max.ms, so that
 * a slow follower cannot block writes forever. A follower that has the whole log is never lagging.
 * If its broker has failed, the controller removes it instead. */
static void isr_propose_shrink(struct broker *broker, struct replica *replica, struct out *out)
{
    const struct replication *replication = &replica->replication;
    uint32_t new_isr = replication->isr;
    for (uint32_t i = 0; i < replication->n; i++) {
        const struct replica_progress *follower = &replication->replicas[i];
        if (follower->node != broker->self && follower->log_end != replica->log.end &&
            broker->now >= follower->caught_up_at + max_lag_time(broker))
            new_isr &= ~(1U << i);
    }
    if ((new_isr != replication->isr || replication->shrink_pending) && !replication->isr_proposal)
        isr_propose(broker, replica, new_isr, out);
    isr_advance_high_watermark(broker, replica, out);
}

/* --- applying metadata --- */

void resolve_topic_config(const struct broker *broker, const struct metadata_topic *topic,
                          struct topic_config *config)
{
    config_defaults(broker->settings, config);
    for (uint32_t i = 0; topic && i < topic->n_configs; i++)
        (void)config_parse(config, bytes_str(topic->configs[i].name),
                           bytes_str(topic->configs[i].value));
}

/* Makes the replica the leader. It does not yet know its followers' progress, so it gives each of
 * them replica.lag.time.max.ms to fetch. */
static void become_leader(struct broker *broker, struct replica *replica)
{
    struct replication *replication = &replica->replication;
    replication->epoch_start_offset = replica->log.end;
    replication->required_start = replica->log.start;
    for (uint32_t i = 0; i < replication->n; i++) {
        node_id node = partition_metadata(broker, replica)->replicas[i];
        replication->replicas[i] =
            (struct replica_progress){.node = node, .log_end = -1, .caught_up_at = broker->now};
    }
}

static const char *isr_change_reason(const struct broker *broker,
                                     const struct replication *replication, uint32_t old_isr)
{
    if (replication->isr & ~old_isr)
        return ISR_REASON_CAUGHT_UP;
    for (uint32_t i = 0; i < replication->n; i++)
        if (old_isr & ~replication->isr & 1U << i &&
            metadata_is_alive(&broker->metadata, replication->replicas[i].node))
            return ISR_REASON_LAGGING;
    return ISR_REASON_OFFLINE;
}

/* Applies a partition's committed metadata to the local replica. A new leader epoch makes the
 * replica the leader or a follower; elect_leader() made that choice. A smaller ISR may let the high
 * watermark advance. Leaders propose ISR changes in isr_propose_shrink() and isr_update_follower().
 */
static void apply_partition_change(struct broker *broker, struct replica *replica,
                                   const struct metadata_partition *partition, struct out *out)
{
    struct replication *replication = &replica->replication;
    bool new_epoch = replica->leader_epoch != (int32_t)partition->leader_epoch;
    uint32_t old_isr = replication->isr;
    resolve_topic_config(broker, partition->topic, &replica->config);
    /* As in Kafka, a partition never needs more in-sync replicas than it has replicas. */
    if (replica->config.min_insync_replicas > partition->n_replicas &&
        !replays_bug(broker->edition, BUG_UNREACHABLE_MIN_ISR))
        replica->config.min_insync_replicas = partition->n_replicas;
    schedule_log_cleanup(broker);
    if (!new_epoch && replication->partition_epoch == partition->partition_epoch)
        return;
    replica->leader = partition->leader;
    replica->leader_epoch = (int32_t)partition->leader_epoch;
    replica->isr_size = 0;
    for (uint32_t bits = partition->isr; bits; bits &= bits - 1)
        replica->isr_size++;
    replication->isr = partition->isr;
    replication->partition_epoch = partition->partition_epoch;
    replication->shrink_pending = replica->leader == broker->self && partition->eligible;
    if (replication->shrink_pending)
        broker->isr_check_at = broker->now;
    replication->n = partition->n_replicas;
    if (new_epoch) {
        replication->isr_proposal = replication->proposed_isr = 0;
        replication->request_id = 0; /* Ignore any response from the previous leader. */
        if (replica->leader == broker->self)
            become_leader(broker, replica);
        else
            replica_become_follower(broker, replica, out);
        emit_leader_changed(replica, partition, out);
    } else if (replication->isr != old_isr &&
               (replica->leader == broker->self || !broker->settings->replica_fetcher_enable)) {
        /* Followers that are stepped by hand report this too, because their leader may be dead for
         * a long time before a user fences it. */
        emit_isr_changed(replica, partition, isr_change_reason(broker, replication, old_isr), out);
    }
    isr_advance_high_watermark(broker, replica, out);
    broker->state_changed = true;
}

/* Creates, updates, and deletes local replicas to match the metadata. A restarted broker must
 * register first. Until then, the metadata may still name it as the leader of a partition whose
 * records it lost in the crash. */
bool replica_manager_apply_metadata(struct broker *broker, struct out *out)
{
    for (uint32_t log = 0; broker->liveness.registered && log < PARTITIONS_MAX; log++) {
        if (!out_has_room(out))
            return false;
        const struct metadata_partition *partition = broker->metadata.logs[log];
        struct replica *replica = broker->replica_by_log[log];
        if (partition && metadata_replica_index(partition, broker->self) >= 0) {
            replica = replica_open(broker, log, partition->topic->id, partition->topic->name,
                                   (int32_t)partition->index, out);
            apply_partition_change(broker, replica, partition, out);
        } else if (replica) {
            replica_delete(broker, replica, out);
        }
    }
    return true;
}

void replica_manager_advance(struct broker *broker, struct out *out)
{
    if (!broker->liveness.registered)
        return;
    if (broker->now >= broker->isr_check_at) {
        broker->isr_check_at = broker->now + max_lag_time(broker) / 4;
        for (struct replica *replica = broker->replicas; replica && out_has_room(out);
             replica = replica->next)
            if (replica->leader == broker->self)
                isr_propose_shrink(broker, replica, out);
    }
    replica_fetcher_advance(broker, out);
}

nsec replica_manager_deadline(const struct broker *broker)
{
    nsec deadline = replica_fetcher_deadline(broker);
    if (!broker->liveness.registered)
        return NSEC_NEVER;
    for (const struct replica *replica = broker->replicas; replica; replica = replica->next)
        if (replica->leader == broker->self && replica->replication.n > 1)
            return deadline < broker->isr_check_at ? deadline : broker->isr_check_at;
    return deadline;
}

/* Asserts that every in-sync replica has all records below the high watermark. */
void replica_manager_check(const struct broker *broker)
{
    bool has_truncation_bug = kafka_has_flaw(broker, KAFKA__FLAW__TRUNCATE_TO_WATERMARK);
    for (const struct replica *replica = broker->replicas; replica; replica = replica->next) {
        const struct replication *replication = &replica->replication;
        CHECK(replica->written <= replica->log.end);
        CHECK(replica->log.high_watermark <= replica->log.end);
        for (uint32_t i = 0; replica->leader == broker->self && i < replication->n; i++)
            CHECK(has_truncation_bug || !(replication->isr >> i & 1) ||
                  replication->replicas[i].log_end < 0 ||
                  replication->replicas[i].log_end >= replica->log.high_watermark);
    }
}
