#include "kafka/consumer_coordinator.h"

#include "codec/kafka_errors.h"
#include "core/step_memory.h"

#include <stdio.h>
#include <string.h>

#define MAY(state) (1u << (state))
#define TAG_BASE   (UINT64_C(1) << 62) /* This module's request tags are above this value. */

static const struct fsm_state states[] = {
    [MEMBER_OUT] = {"out", MAY(MEMBER_JOINING), STATE_PLAIN},
    [MEMBER_JOINING] = {"joining", MAY(MEMBER_SYNCING) | MAY(MEMBER_OUT), STATE_PLAIN},
    [MEMBER_SYNCING] = {"syncing", MAY(MEMBER_STABLE) | MAY(MEMBER_JOINING) | MAY(MEMBER_OUT),
                        STATE_PLAIN},
    [MEMBER_STABLE] = {"stable", MAY(MEMBER_JOINING) | MAY(MEMBER_OUT), STATE_PLAIN},
};
const struct fsm_table member_machine = {"member", states, sizeof states / sizeof states[0]};

static void transition_to(struct member *member, enum member_state next, struct out *out)
{
    if (member->state != next)
        fsm_move(&member->state, (uint8_t)next, &member_machine, 0, out);
}

/* Starts to join the next generation. Responses to earlier group requests and heartbeats will be
 * ignored, because they describe the old generation. */
static void start_joining(struct member *member, struct out *out)
{
    member->group_request = member->heartbeat_request = 0;
    transition_to(member, MEMBER_JOINING, out);
}

void member_init(struct member *member, struct kafka_client *client, const char *group)
{
    member->client = client;
    member->last_tag = TAG_BASE;
    (void)snprintf(member->group, sizeof member->group, "%s", group);
    member->generation = -1;
    for (uint32_t i = 0; i < CLIENT_PARTITIONS_MAX; i++)
        member->partitions[i].committed = member->partitions[i].position = -1;
}

void member_configure(struct member *member, const struct member_settings *s)
{
    member->settings = *s;
}

void member_join(struct member *member)
{
    member->subscribed = true;
    member->fatal_error = 0;
}

void member_leave(struct member *member)
{
    member->subscribed = false;
}

static nsec time_after(const struct member *member, uint32_t ms)
{
    return kafka_client_time_after(member->client, ms);
}

static bool is_eager(const struct member *member)
{
    return member->strategy != ASSIGNOR_COOPERATIVE_STICKY;
}

static bool settings_changed(const struct member *member)
{
    return member->strategy != member->settings.strategy ||
           strcmp(member->instance_id, member->settings.instance_id) != 0;
}

static bool should_stay_in_group(const struct member *member)
{
    return member->subscribed && !settings_changed(member);
}

static struct bytes nullable_instance_id(const struct member *member)
{
    return member->instance_id[0] ? bytes_str(member->instance_id) : bytes_of(NULL, 0);
}

/* --- partitions --- */

/* Returns whether the member must give up a partition. An eager member revokes every partition
 * before it rejoins. A cooperative member revokes only those that its new assignment lacks. */
static bool must_revoke(const struct member *member, const struct member_partition *partition)
{
    return partition->owned && (!should_stay_in_group(member) || !partition->assigned ||
                                (member->rejoin_needed && is_eager(member)));
}

static bool must_revoke_any(const struct member *member)
{
    uint32_t i = 0;
    while (i < member->client->n_partitions && !must_revoke(member, &member->partitions[i]))
        i++;
    return i < member->client->n_partitions;
}

static bool needs_commit(const struct member_partition *partition)
{
    return partition->owned && partition->position != partition->committed &&
           partition->position >= 0;
}

/* Drops all partitions without committing, because other members may already own them. */
static void lose_all_partitions(struct member *member)
{
    for (uint32_t i = 0; i < CLIENT_PARTITIONS_MAX; i++)
        member->partitions[i].owned = member->partitions[i].assigned = false;
    member->rejoin_needed = member->revoking = false;
    member->group_request = member->heartbeat_request = member->commit_request = 0;
}

bool member_next_change(struct member *member, struct member_change *change)
{
    for (uint32_t i = 0; i < member->client->n_partitions; i++) {
        struct member_partition *partition = &member->partitions[i];
        if (partition->announced ? partition->owned && !partition->reacquired : !partition->owned)
            continue;
        partition->announced = !partition->announced;
        partition->reacquired = false;
        *change = (struct member_change){i, partition->announced, partition->committed};
        return true;
    }
    return false;
}

void member_set_position(struct member *member, uint32_t partition, int64_t next)
{
    struct member_partition *state = &member->partitions[partition];
    if (!state->owned || state->reacquired)
        return; /* The member lost the partition while the record was being processed. */
    state->position = next;
    member->has_uncommitted = true;
}

/* --- requests --- */

static uint64_t send_request(struct member *member, enum kafka_api api, const void *body,
                             uint32_t extra_wait_ms, struct out *out)
{
    node_id to = api == KAFKA_FIND_COORDINATOR ? kafka_client_lookup_broker(member->client)
                                               : member->coordinator;
    return kafka_client_send(member->client, to, api, body, extra_wait_ms, ++member->last_tag, out)
               ? member->last_tag
               : 0;
}

static void send_find_coordinator(struct member *member, struct out *out)
{
    struct kafka_find_coordinator_request request = {.key = bytes_str(member->group)};
    member->group_request = send_request(member, KAFKA_FIND_COORDINATOR, &request, 0, out);
}

/* Sends JoinGroup. The response arrives when all members have joined or the rebalance has timed
 * out. */
static void send_join_group(struct member *member, struct out *out)
{
    static const char *const names[] = {[ASSIGNOR_RANGE] = "range",
                                        [ASSIGNOR_ROUND_ROBIN] = "roundrobin",
                                        [ASSIGNOR_STICKY] = "sticky",
                                        [ASSIGNOR_COOPERATIVE_STICKY] = "cooperative-sticky"};
    const struct member_settings *s = &member->settings;
    struct kafka_join_group_protocol protocol = {bytes_str(names[member->strategy]),
                                                 member_encode_subscription(member, out)};
    struct kafka_join_group_request request = {.group_id = bytes_str(member->group),
                                               .session_timeout_ms = (int32_t)s->session_timeout_ms,
                                               .rebalance_timeout_ms =
                                                   (int32_t)s->max_poll_interval_ms,
                                               .member_id = bytes_str(member->id),
                                               .group_instance_id = nullable_instance_id(member),
                                               .protocol_type = bytes_str("consumer"),
                                               .protocols = {&protocol, 1}};
    member->group_request =
        send_request(member, KAFKA_JOIN_GROUP, &request, s->max_poll_interval_ms, out);
}

/* Sends SyncGroup to get this member's partitions. If the member is the group leader, it first
 * computes the whole group's assignment and includes it in the request. */
static void send_sync_group(struct member *member, const struct kafka_join_group_response *response,
                            struct out *out)
{
    bool is_leader = bytes_equal(response->leader, response->member_id);
    struct kafka_sync_group_request request = {.group_id = bytes_str(member->group),
                                               .generation_id = member->generation,
                                               .member_id = bytes_str(member->id),
                                               .group_instance_id = nullable_instance_id(member)};
    member->partitions_assigned = is_leader ? member->client->n_partitions : 0;
    if (is_leader)
        request.assignments = member_compute_assignment(member, response, out);
    member->group_request = send_request(member, KAFKA_SYNC_GROUP, &request,
                                         member->settings.max_poll_interval_ms, out);
}

/* Requests the committed offsets of newly assigned partitions. require_stable makes the coordinator
 * withhold an offset that an open transaction is about to replace. */
static void send_offset_fetch(struct member *member, struct out *out)
{
    int32_t *partitions = step_alloc(out, member->client->n_partitions * sizeof *partitions);
    struct kafka_topic_partitions topic = {bytes_str(member->client->topic), {partitions, 0}};
    for (uint32_t i = 0; i < member->client->n_partitions; i++)
        if (member->partitions[i].assigned && !member->partitions[i].owned)
            partitions[topic.partitions.n++] = (int32_t)i;
    struct kafka_offset_fetch_request request = {
        .group_id = bytes_str(member->group), .topics = {&topic, 1}, .require_stable = true};
    if (topic.partitions.n > 0)
        member->group_request = send_request(member, KAFKA_OFFSET_FETCH, &request, 0, out);
}

static void send_heartbeat(struct member *member, struct out *out)
{
    struct kafka_heartbeat_request request = {.group_id = bytes_str(member->group),
                                              .generation_id = member->generation,
                                              .member_id = bytes_str(member->id),
                                              .group_instance_id = nullable_instance_id(member)};
    member->heartbeat_request = send_request(member, KAFKA_HEARTBEAT, &request, 0, out);
    member->heartbeat_at = time_after(member, member->settings.heartbeat_interval_ms);
}

static void send_offset_commit(struct member *member, struct out *out)
{
    uint32_t n = member->client->n_partitions;
    struct kafka_offset_commit_partition *partitions = step_alloc(out, n * sizeof *partitions);
    struct kafka_offset_commit_topic topic = {bytes_str(member->client->topic), {partitions, 0}};
    struct kafka_offset_commit_request request = {.group_id = bytes_str(member->group),
                                                  .generation_id = member->generation,
                                                  .member_id = bytes_str(member->id),
                                                  .group_instance_id = nullable_instance_id(member),
                                                  .retention_time_ms = -1,
                                                  .topics = {&topic, 1}};
    for (uint32_t i = 0; i < n; i++) {
        if (!needs_commit(&member->partitions[i]))
            continue;
        member->partitions[i].committing = member->partitions[i].position;
        partitions[topic.partitions.n++] = (struct kafka_offset_commit_partition){
            (int32_t)i, member->partitions[i].position, -1, -1, bytes_str("")};
    }
    member->has_uncommitted = false;
    if (topic.partitions.n > 0)
        member->commit_request = send_request(member, KAFKA_OFFSET_COMMIT, &request, 0, out);
    member->commit_at = time_after(member, member->settings.auto_commit_interval_ms);
}

const char *member_commit(struct member *member, struct out *out)
{
    if (member->state != MEMBER_STABLE)
        return "only a member of a stable consumer group can commit offsets";
    if (!member->coordinator)
        return "the group coordinator is not available";
    if (member->commit_request)
        return "the previous commit is still in progress";
    send_offset_commit(member, out);
    return member->commit_request ? NULL : "there is no new offset to commit";
}

/* Leaves the group. A dynamic member sends LeaveGroup, so that the group need not wait for its
 * session to expire. A static member normally leaves silently, so that it can return without a
 * rebalance (KIP-345). */
static void leave_group(struct member *member, struct out *out)
{
    struct kafka_leaving_member leaving = {bytes_str(member->id), bytes_of(NULL, 0)};
    struct kafka_leave_group_request request = {.group_id = bytes_str(member->group),
                                                .members = {&leaving, 1}};
    member->reconfiguring = settings_changed(member);
    if (member->coordinator && member->id[0] && (!member->instance_id[0] || member->reconfiguring))
        kafka_client_send_untracked(member->client, member->coordinator, KAFKA_LEAVE_GROUP,
                                    &request, out);
    member->id[0] = 0;
    lose_all_partitions(member);
    transition_to(member, MEMBER_OUT, out);
}

/* --- responses --- */

static void mark_coordinator_unknown(struct member *member)
{
    member->coordinator = NODE_NONE;
    member->revoking = false; /* Repeat the final commit with the next coordinator. */
}

/* Returns true for the errors that a retry cannot fix. */
static bool is_fatal_error(const struct member *member, int error)
{
    return error == KAFKA_FENCED_INSTANCE_ID || error == KAFKA_INVALID_GROUP_ID ||
           error == KAFKA_INVALID_SESSION_TIMEOUT ||
           (error == KAFKA_INCONSISTENT_GROUP_PROTOCOL && !member->reconfiguring);
}

/* Handles an error from the group coordinator. REBALANCE_IN_PROGRESS tells the member to rejoin,
 * and it may still commit first. An unknown member ID or an old generation means that the group has
 * moved on, so the member's partitions are lost. Other errors are either fatal or retried after a
 * backoff. */
static void handle_group_error(struct member *member, int error, struct out *out)
{
    if (is_fatal_error(member, error)) {
        member->fatal_error = error;
        member->subscribed = false;
        leave_group(member, out);
    } else if (error == KAFKA_REBALANCE_IN_PROGRESS) {
        member->rejoin_needed = member->state == MEMBER_STABLE;
    } else if (error == KAFKA_UNKNOWN_MEMBER_ID || error == KAFKA_ILLEGAL_GENERATION) {
        lose_all_partitions(member);
        if (error == KAFKA_UNKNOWN_MEMBER_ID)
            member->id[0] = 0;
        start_joining(member, out);
    } else {
        member->retry_at = time_after(member, member->client->settings.retry_backoff_ms);
        member->commit_at =
            member->retry_at > member->commit_at ? member->retry_at : member->commit_at;
        if (error == KAFKA_REQUEST_TIMED_OUT || error == KAFKA_NOT_COORDINATOR ||
            error == KAFKA_COORDINATOR_NOT_AVAILABLE)
            mark_coordinator_unknown(member);
    }
    if (member->state == MEMBER_SYNCING)
        transition_to(member, MEMBER_JOINING, out);
}

static void set_member_id(struct member *member, struct bytes id)
{
    size_t n = id.len < MEMBER_ID_MAX ? id.len : MEMBER_ID_MAX;
    memcpy(member->id, id.base, n);
    member->id[n] = 0;
}

/* Handles a JoinGroup response. On success, the member adopts the new generation and requests its
 * assignment. */
static int handle_join_response(struct member *member,
                                const struct kafka_join_group_response *response, struct out *out)
{
    if (response->error == KAFKA_MEMBER_ID_REQUIRED) {
        /* The next poll repeats the request with this ID. */
        set_member_id(member, response->member_id);
        return 0;
    }
    if (response->error)
        return response->error;
    set_member_id(member, response->member_id);
    member->generation = response->generation_id;
    member->rejoin_needed = member->reconfiguring = false;
    transition_to(member, MEMBER_SYNCING, out);
    send_sync_group(member, response, out);
    return 0;
}

/* Handles a SyncGroup response. On success, the assignment has arrived, so the member becomes
 * stable and starts sending heartbeats. It reads a new partition only after fetching the
 * partition's committed offset. */
static int handle_sync_response(struct member *member,
                                const struct kafka_sync_group_response *response, struct out *out)
{
    if (response->error)
        return response->error;
    member_apply_assignment(member, response->assignment, out);
    member->heartbeat_at = time_after(member, member->settings.heartbeat_interval_ms);
    member->commit_at = time_after(member, member->settings.auto_commit_interval_ms);
    transition_to(member, MEMBER_STABLE, out);
    return 0;
}

static int handle_offset_fetch_response(struct member *member,
                                        const struct kafka_offset_fetch_response *response)
{
    int error = response->error;
    for (uint32_t i = 0; response->topics.n == 1 && i < response->topics.at->partitions.n; i++) {
        const struct kafka_offset_fetched_partition *from = &response->topics.at->partitions.at[i];
        struct member_partition *partition =
            &member->partitions[(uint32_t)from->index % CLIENT_PARTITIONS_MAX];
        error = error ? error : from->error;
        if (error || !partition->assigned || partition->owned)
            continue;
        partition->owned = true;
        partition->reacquired = partition->announced;
        partition->committed = partition->position = from->offset;
    }
    return error;
}

static int handle_offset_commit_response(struct member *member,
                                         const struct kafka_offset_commit_response *response)
{
    int error = 0;
    for (uint32_t i = 0; response->topics.n == 1 && i < response->topics.at->partitions.n; i++) {
        const struct kafka_partition_error *from = &response->topics.at->partitions.at[i];
        struct member_partition *partition =
            &member->partitions[(uint32_t)from->index % CLIENT_PARTITIONS_MAX];
        error = error ? error : from->error;
        if (!from->error)
            partition->committed = partition->committing;
    }
    member->has_uncommitted = member->has_uncommitted || error;
    return error;
}

static int dispatch_response(struct member *member, const struct client_response *response,
                             struct out *out)
{
    const struct kafka_find_coordinator_response *found = response->body;
    if (!response->body)
        return KAFKA_REQUEST_TIMED_OUT;
    if (response->api == KAFKA_JOIN_GROUP)
        return handle_join_response(member, response->body, out);
    if (response->api == KAFKA_SYNC_GROUP)
        return handle_sync_response(member, response->body, out);
    if (response->api == KAFKA_OFFSET_FETCH)
        return handle_offset_fetch_response(member, response->body);
    if (response->api == KAFKA_OFFSET_COMMIT)
        return handle_offset_commit_response(member, response->body);
    if (response->api == KAFKA_HEARTBEAT)
        return ((const struct kafka_heartbeat_response *)response->body)->error;
    member->coordinator = found->error ? NODE_NONE : (node_id)found->node_id;
    return found->error;
}

bool member_handle_response(struct member *member, const struct client_response *response,
                            struct out *out)
{
    uint64_t *expected_tag = response->api == KAFKA_HEARTBEAT       ? &member->heartbeat_request
                             : response->api == KAFKA_OFFSET_COMMIT ? &member->commit_request
                                                                    : &member->group_request;
    if (response->tag <= TAG_BASE)
        return false;
    if (*expected_tag != response->tag)
        return true; /* The member has abandoned this request. */
    *expected_tag = 0;
    int error = dispatch_response(member, response, out);
    if (error)
        handle_group_error(member, error, out);
    return true;
}

/* --- polling and timers --- */

bool member_must_pause(const struct member *member)
{
    return member->state != MEMBER_OUT &&
           (!should_stay_in_group(member) || must_revoke_any(member));
}

/* Revokes partitions, and then rejoins or leaves. The member commits its positions first, so that
 * the next owner does not process the same records again. */
static void commit_and_revoke(struct member *member, struct out *out)
{
    bool must_rejoin = member->rejoin_needed || must_revoke_any(member);
    if (!member->revoking && member->settings.auto_commit && member_must_pause(member)) {
        member->revoking = true;
        send_offset_commit(member, out);
    }
    if (member->commit_request)
        return;
    for (uint32_t i = 0; i < member->client->n_partitions; i++)
        member->partitions[i].owned =
            member->partitions[i].owned && !must_revoke(member, &member->partitions[i]);
    member->revoking = member->rejoin_needed = false;
    if (!should_stay_in_group(member))
        leave_group(member, out);
    else if (must_rejoin)
        start_joining(member, out);
}

/* Joins, leaves or rebalances as needed. The application calls this between records, so a rebalance
 * never takes away a partition in the middle of a record. */
void member_poll(struct member *member, struct out *out)
{
    member->last_poll = member->client->now;
    if (!member->group[0] || !member->client->n_brokers)
        return;
    if (member->state == MEMBER_OUT && member->subscribed) {
        member->strategy = member->settings.strategy;
        memcpy(member->instance_id, member->settings.instance_id, sizeof member->instance_id);
        start_joining(member, out);
    }
    if (member->state == MEMBER_STABLE && member->partitions_assigned &&
        member->partitions_assigned != member->client->n_partitions)
        /* The topic has more partitions now, so the group leader starts a rebalance. */
        member->rejoin_needed = true;
    if (!member->coordinator || member->client->now < member->retry_at)
        return;
    if ((member_must_pause(member) || member->rejoin_needed) && !member->commit_request)
        commit_and_revoke(member, out);
    if (member->state == MEMBER_JOINING && !member->group_request && !member->commit_request &&
        member->client->n_partitions > 0)
        send_join_group(member, out);
}

/* Returns the time at which a busy application exceeds max.poll.interval.ms. */
static nsec poll_deadline(const struct member *member)
{
    return member->busy ? member->last_poll + member->settings.max_poll_interval_ms * NSEC_PER_MS
                        : NSEC_NEVER;
}

/* Sends the requests that are due, and leaves the group if the application has been busy for
 * max.poll.interval.ms (KIP-62). The coordinator cannot detect a stuck application, because
 * heartbeats continue while it is busy. */
void member_advance(struct member *member, bool busy, struct out *out)
{
    nsec now = member->client->now;
    member->busy = busy;
    if (member->state != MEMBER_OUT && now >= poll_deadline(member))
        leave_group(member, out);
    if (member->state == MEMBER_OUT)
        return;
    if (!member->coordinator) {
        if (!member->group_request && now >= member->retry_at)
            send_find_coordinator(member, out);
        return;
    }
    if (member->state != MEMBER_STABLE)
        return;
    if (!member->group_request && now >= member->retry_at)
        send_offset_fetch(member, out);
    if (!member->heartbeat_request && now >= member->heartbeat_at)
        send_heartbeat(member, out);
    if (member->settings.auto_commit && member->has_uncommitted && !member->commit_request &&
        now >= member->commit_at)
        send_offset_commit(member, out);
}

nsec member_deadline(const struct member *member)
{
    nsec deadline = poll_deadline(member);
    if (member->state == MEMBER_OUT)
        return NSEC_NEVER;
    if (member->retry_at > member->client->now && member->retry_at < deadline)
        deadline = member->retry_at;
    if (member->state != MEMBER_STABLE || !member->coordinator)
        return deadline;
    if (!member->heartbeat_request && member->heartbeat_at < deadline)
        deadline = member->heartbeat_at;
    return member->settings.auto_commit && member->has_uncommitted && !member->commit_request &&
                   member->commit_at < deadline
               ? member->commit_at
               : deadline;
}
