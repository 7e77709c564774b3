/* Failure detection for brokers. Each broker registers and then sends heartbeats to the controller.
 * The controller fences a broker whose session expires, which moves its partitions to other
 * leaders. If the controller itself fails, another broker takes over by appending a metadata
 * record.
 *
 * In the protobuf files, Alive is a heartbeat, Joins is a registration, and Leaves fences a
 * broker. */
#include "base/check.h"
#include "core/old_bugs.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

static nsec session_timeout(const struct broker *broker)
{
    return broker->settings->session_ms * NSEC_PER_MS;
}

static nsec heartbeat_interval(const struct broker *broker)
{
    return broker->settings->alive_ms * NSEC_PER_MS;
}

static bool is_controller(const struct broker *broker)
{
    return broker->metadata.controller == broker->self;
}

static struct broker_session *find_or_add_session(struct broker *broker, node_id node)
{
    struct broker_liveness *liveness = &broker->liveness;
    for (uint32_t i = 0; i < liveness->n; i++)
        if (liveness->sessions[i].node == node)
            return &liveness->sessions[i];
    liveness->sessions = memory_resize(broker->memory, liveness->sessions,
                                       (liveness->n + 1) * sizeof *liveness->sessions);
    CHECK(liveness->sessions);
    liveness->sessions[liveness->n] =
        (struct broker_session){.node = node, .last_heartbeat = broker->now};
    return &liveness->sessions[liveness->n++];
}

void liveness_mark_removed(struct broker *broker, node_id node)
{
    for (uint32_t i = 0; i < broker->n_members; i++)
        broker->n_expected -= broker->members[i] == node;
    if (!replays_bug(broker->edition, BUG_PLACES_ON_LIVE_BROKERS_ONLY))
        find_or_add_session(broker, node)->removed = true;
}

static bool is_removed(const struct broker_liveness *liveness, node_id node)
{
    for (uint32_t i = 0; i < liveness->n; i++)
        if (liveness->sessions[i].node == node)
            return liveness->sessions[i].removed;
    return false;
}

size_t liveness_list_candidates(const struct broker *broker, node_id **candidates, struct out *out)
{
    size_t n = 0;
    if (replays_bug(broker->edition, BUG_PLACES_ON_LIVE_BROKERS_ONLY))
        return 0;
    *candidates = step_alloc(out, broker->metadata.n_brokers * sizeof **candidates);
    for (uint32_t i = 0; i < broker->metadata.n_brokers; i++)
        if (!is_removed(&broker->liveness, broker->metadata.brokers[i].node))
            (*candidates)[n++] = broker->metadata.brokers[i].node;
    return n;
}

/* Sends a heartbeat, which also reports this broker's last applied metadata record and whether it
 * can reach the controller. */
static void send_heartbeat(struct broker *broker, node_id to, bool wants_reply, struct out *out)
{
    Kafka__Alive alive = KAFKA__ALIVE__INIT;
    Kafka__Message message = KAFKA__MESSAGE__INIT;
    alive.known = broker->metadata.last_applied;
    alive.asks = wants_reply;
    alive.hears = is_controller(broker) || broker->now < broker->liveness.controller_heard_at +
                                                             2 * heartbeat_interval(broker);
    message.kind_case = KAFKA__MESSAGE__KIND_ALIVE;
    message.alive = &alive;
    out_send_now(out, to, TRANSPORT_DATAGRAM, &message.base);
}

static void renew_session(struct broker *broker, node_id from, bool hears_controller)
{
    struct broker_session *session = find_or_add_session(broker, from);
    if (hears_controller || broker->edition < 5)
        session->unanswered_since = 0;
    else if (!session->unanswered_since)
        session->unanswered_since = broker->now;
    session->last_heartbeat = broker->now;
}

/* A broker that can send but not receive must lose its session too, because it cannot serve its
 * followers. Apache Kafka needs no such rule, since its heartbeats use TCP. */
static bool session_expired(const struct broker *broker, const struct broker_session *session)
{
    return broker->now >= session->last_heartbeat + session_timeout(broker) ||
           (session->unanswered_since &&
            session->last_heartbeat >= session->unanswered_since + session_timeout(broker));
}

/* Renews the sender's session. If the sender can reach the controller, this broker postpones any
 * takeover, so that one broken link does not replace a healthy controller. */
void liveness_handle_heartbeat(struct broker *broker, node_id from, const Kafka__Alive *heartbeat,
                               struct out *out)
{
    metadata_log_raise_highest_known(broker, heartbeat->known);
    renew_session(broker, from, heartbeat->hears);
    if (from == broker->metadata.controller)
        broker->liveness.controller_heard_at = broker->now;
    if (heartbeat->hears)
        broker->liveness.controller_vouched_at = broker->now;
    if (heartbeat->asks)
        send_heartbeat(broker, from, false, out);
}

void liveness_handle_proposal_result(struct broker *broker, uint64_t proposal_id)
{
    struct broker_liveness *liveness = &broker->liveness;
    if (proposal_id == liveness->register_proposal) {
        liveness->register_proposal = 0;
        liveness->registered_at = liveness->registered ? liveness->registered_at : broker->now;
        liveness->registered = true;
    }
    if (proposal_id == liveness->takeover_proposal)
        liveness->takeover_proposal = 0;
    for (uint32_t i = 0; i < liveness->n; i++)
        if (liveness->sessions[i].fence_proposal == proposal_id)
            liveness->sessions[i].fence_proposal = 0;
}

static bool allows_unclean_election(const struct broker *broker)
{
    return broker->settings->unclean_leader_election_enable ||
           kafka_has_flaw(broker, KAFKA__FLAW__UNCLEAN_ELECTION);
}

static void add_log_positions(const struct broker *broker, KafkaMetadata__Joins *joins,
                              struct out *out)
{
    for (const struct replica *replica = broker->replicas; replica; replica = replica->next)
        joins->n_logs++;
    KafkaMetadata__Joins__Log *logs = step_alloc(out, joins->n_logs * sizeof *logs);
    joins->logs = step_alloc(out, joins->n_logs * sizeof(void *));
    size_t i = 0;
    for (const struct replica *replica = broker->replicas; replica; replica = replica->next, i++) {
        kafka_metadata__joins__log__init(&logs[i]);
        logs[i].number = replica->log_number;
        logs[i].topic = replica->topic_id;
        logs[i].epoch = log_index_latest_epoch(&replica->log);
        logs[i].end = replica->log.end;
        joins->logs[i] = &logs[i];
    }
}

/* Registers this broker when it starts, and again after it has been fenced (declared dead). A
 * fenced broker waits until it can reach the controller, because it would otherwise just be fenced
 * again. */
static void register_if_needed(struct broker *broker, struct out *out)
{
    struct broker_liveness *liveness = &broker->liveness;
    bool controller_reachable =
        is_controller(broker) ||
        broker->now < liveness->controller_heard_at + session_timeout(broker);
    if (liveness->register_proposal ||
        (liveness->registered &&
         (metadata_is_alive(&broker->metadata, broker->self) || !controller_reachable)))
        return;
    KafkaMetadata__Joins joins = KAFKA_METADATA__JOINS__INIT;
    KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
    joins.node = broker->self;
    joins.unclean = allows_unclean_election(broker);
    add_log_positions(broker, &joins, out);
    change.kind_case = KAFKA_METADATA__CHANGE__KIND_JOINS;
    change.joins = &joins;
    liveness->register_proposal = metadata_log_propose(broker, &change, out);
}

/* --- the controller --- */

/* Proposes to fence a broker. The record names the broker epoch and the
 * controller epoch, so it has no effect if either has changed by the time it is committed. */
static uint64_t propose_fence(struct broker *broker, const struct metadata_broker *registration,
                              struct out *out)
{
    KafkaMetadata__Leaves leaves = KAFKA_METADATA__LEAVES__INIT;
    KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
    leaves.node = registration->node;
    leaves.joined = registration->broker_epoch;
    leaves.controls = broker->metadata.controller_epoch;
    leaves.unclean = allows_unclean_election(broker);
    change.kind_case = KAFKA_METADATA__CHANGE__KIND_LEAVES;
    change.leaves = &leaves;
    return metadata_log_propose(broker, &change, out);
}

/* A controller that hears from no majority is probably isolated, and a proposal to fence the others
 * would commit after its return. It therefore gives them two sessions in which to replace it. */
static void postpone_fencing_if_isolated(struct broker *broker)
{
    struct broker_liveness *liveness = &broker->liveness;
    nsec grace = 2 * heartbeat_interval(broker);
    uint32_t heard = 0;
    bool needs_majority = broker->n_instances >= RAFT_INSTANCE;
    if (!needs_majority || replays_bug(broker->edition, BUG_FENCES_AFTER_OWN_ISOLATION))
        return;
    for (uint32_t i = 0; i < broker->n_founders; i++)
        heard +=
            broker->members[i] == broker->self ||
            broker->now <= find_or_add_session(broker, broker->members[i])->last_heartbeat + grace;
    if (2 * heard > broker->n_founders)
        liveness->majority_heard_at = broker->now;
    else if (broker->now < liveness->majority_heard_at + 2 * session_timeout(broker))
        liveness->fence_after = broker->now + grace;
}

static void fence_if_expired(struct broker *broker, const struct metadata_broker *registration,
                             struct out *out)
{
    struct broker_session *session = find_or_add_session(broker, registration->node);
    if (!session->fence_proposal && registration->alive && session_expired(broker, session) &&
        broker->now >= broker->liveness.fence_after)
        session->fence_proposal = propose_fence(broker, registration, out);
}

const char *liveness_fence(struct broker *broker, node_id node, struct out *out)
{
    const struct metadata_broker *registration = metadata_find_broker(&broker->metadata, node);
    if (!registration)
        return "no broker with that number has registered";
    if (!registration->alive)
        return "that broker is already fenced";
    return propose_fence(broker, registration, out)
               ? NULL
               : "too many metadata changes are pending; try again later";
}

/* Returns whether the controller has been silent long enough for this broker to take over. The
 * brokers' timeouts are staggered so that they do not all try to take over at once. The highest ID
 * goes first, because brokers with low IDs tend to lead more partitions. */
static bool controller_timed_out(const struct broker *broker)
{
    const struct broker_liveness *liveness = &broker->liveness;
    uint32_t rank = 0;
    while (rank < broker->n_members && broker->members[broker->n_members - 1 - rank] > broker->self)
        rank++;
    if (broker->metadata.controller == NODE_NONE)
        return broker->now >= liveness->registered_at + rank * heartbeat_interval(broker);
    return broker->now >= liveness->controller_heard_at + session_timeout(broker) +
                              rank * heartbeat_interval(broker) &&
           broker->now >= liveness->controller_vouched_at + 2 * heartbeat_interval(broker);
}

/* Proposes this broker as the controller if the current one has timed out. The proposal names the
 * controller epoch that it replaces, so only one of several candidates wins. */
static void try_become_controller(struct broker *broker, struct out *out)
{
    struct broker_liveness *liveness = &broker->liveness;
    if (liveness->takeover_proposal || !liveness->registered || !controller_timed_out(broker))
        return;
    KafkaMetadata__Controls takeover = KAFKA_METADATA__CONTROLS__INIT;
    KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
    takeover.node = broker->self;
    takeover.after = broker->metadata.controller_epoch;
    change.kind_case = KAFKA_METADATA__CHANGE__KIND_CONTROLS;
    change.controls = &takeover;
    liveness->takeover_proposal = metadata_log_propose(broker, &change, out);
}

/* Returns whether most brokers have lost the controller. Otherwise, the silence may have been due
 * to this broker's own isolation. */
static bool majority_lost_controller(const struct broker *broker)
{
    const struct broker_liveness *liveness = &broker->liveness;
    uint32_t witnesses = 1;
    if (replays_bug(broker->edition, BUG_FENCES_AFTER_OWN_ISOLATION))
        return true;
    for (uint32_t i = 0; i < liveness->n; i++) {
        const struct broker_session *s = &liveness->sessions[i];
        witnesses += s->node != liveness->controller && s->unanswered_since &&
                     broker->now < s->last_heartbeat + session_timeout(broker) / 2;
    }
    return 2 * witnesses > broker->metadata.n_brokers;
}

/* Restarts the session timers after a controller change, because the new controller has not been
 * receiving heartbeats. The old controller's timer keeps running if its failure is confirmed. */
static void reset_sessions(struct broker *broker)
{
    struct broker_liveness *liveness = &broker->liveness;
    node_id failed = majority_lost_controller(broker) ? liveness->controller : NODE_NONE;
    for (uint32_t i = 0; i < liveness->n; i++) {
        liveness->sessions[i].unanswered_since = 0;
        liveness->sessions[i].last_heartbeat =
            liveness->sessions[i].node == failed ? liveness->controller_heard_at : broker->now;
    }
    liveness->controller = broker->metadata.controller;
    liveness->controller_epoch = broker->metadata.controller_epoch;
    liveness->controller_heard_at = broker->now;
}

/* The injected bug GROW_UNDER_KEYS adds a partition to each topic of the default size, which
 * changes the partition that a key hashes to. */
static void inject_partition_growth(struct broker *broker, struct out *out)
{
    enum { INTERVAL_S = 2 };
    for (const struct metadata_topic *topic = broker->metadata.topics; topic; topic = topic->next) {
        KafkaMetadata__Grow grow = KAFKA_METADATA__GROW__INIT;
        KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
        grow.topic = topic->name;
        grow.partitions = topic->n_partitions + 1;
        change.kind_case = KAFKA_METADATA__CHANGE__KIND_GROW;
        change.grow = &grow;
        if (topic->n_partitions == broker->settings->num_partitions &&
            !is_internal_topic(bytes_str(topic->name)))
            (void)metadata_log_propose(broker, &change, out);
    }
    broker->liveness.grow_at = broker->now + INTERVAL_S * NSEC_PER_S;
}

/* Once per heartbeat interval, the controller checks the sessions and every other broker sends it a
 * heartbeat. A broker that gets no reply for half a session contacts all brokers, to find out
 * whether the controller has failed. */
void liveness_advance(struct broker *broker, struct out *out)
{
    struct broker_liveness *liveness = &broker->liveness;
    if (!broker->metadata_log.caught_up)
        return;
    if (liveness->controller_epoch != broker->metadata.controller_epoch)
        reset_sessions(broker);
    if (broker->now < liveness->next_heartbeat)
        return;
    if (broker->now > liveness->next_heartbeat + session_timeout(broker) / 2) {
        /* Restart all session timers. This broker was paused, so the missing heartbeats say nothing
         * about the other brokers. */
        for (uint32_t i = 0; i < liveness->n; i++)
            liveness->sessions[i].last_heartbeat = broker->now;
        liveness->controller_heard_at = broker->now;
    }
    liveness->next_heartbeat = broker->now + heartbeat_interval(broker);
    register_if_needed(broker, out);
    if (is_controller(broker)) {
        postpone_fencing_if_isolated(broker);
        for (uint32_t i = 0; i < broker->metadata.n_brokers; i++)
            if (broker->metadata.brokers[i].node != broker->self)
                fence_if_expired(broker, &broker->metadata.brokers[i], out);
        if (kafka_has_flaw(broker, KAFKA__FLAW__GROW_UNDER_KEYS) &&
            broker->now >= liveness->grow_at)
            inject_partition_growth(broker, out);
    } else if (broker->now < liveness->controller_heard_at + session_timeout(broker) / 2 &&
               broker->metadata.controller != NODE_NONE) {
        send_heartbeat(broker, broker->metadata.controller, true, out);
    } else {
        for (uint32_t i = 0; i < broker->metadata.n_brokers; i++)
            if (broker->metadata.brokers[i].node != broker->self)
                send_heartbeat(broker, broker->metadata.brokers[i].node, true, out);
        try_become_controller(broker, out);
    }
}

nsec liveness_deadline(const struct broker *broker)
{
    return broker->metadata_log.caught_up ? broker->liveness.next_heartbeat : NSEC_NEVER;
}
