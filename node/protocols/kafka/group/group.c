#include "protocols/kafka/group/group.h"

#include "base/check.h"
#include "core/step_memory.h"
#include "protocols/kafka/group/group_coordinator.h"

#include <stdio.h>
#include <string.h>

enum { ID_SIZE = 96, CLIENT_SHOWN = 64, WHY_SIZE = 128 };

#define TO(state) (1U << (state))

static const struct fsm_state states[GROUP_STATES] = {
    [GROUP_EMPTY] = {"empty", TO(GROUP_PREPARING) | TO(GROUP_STABLE) | TO(GROUP_DEAD), STATE_PLAIN},
    [GROUP_PREPARING] = {"preparing", TO(GROUP_COMPLETING) | TO(GROUP_EMPTY), STATE_PLAIN},
    [GROUP_COMPLETING] = {"completing", TO(GROUP_STABLE) | TO(GROUP_PREPARING), STATE_PLAIN},
    [GROUP_STABLE] = {"stable", TO(GROUP_PREPARING), STATE_PLAIN},
    [GROUP_DEAD] = {"dead", 0, STATE_PLAIN},
};
const struct fsm_table group_machine = {"group", states, GROUP_STATES};

static void transition_to(struct group *group, enum group_state next, nsec now, const char *why,
                          struct out *out)
{
    fsm_move(&group->state, (uint8_t)next, &group_machine, group->number, out);
    group->state_since = now;
    emit_group_state(group, why, out);
}

static const char *format_reason(const struct group_member *member, const char *action,
                                 struct out *out)
{
    char *text = step_alloc(out, WHY_SIZE);
    (void)snprintf(text, WHY_SIZE, "%.64s %s", member->client, action);
    return text;
}

/* --- memory --- */

char *group_copy_string(struct memory *memory, struct bytes b)
{
    char *text = memory_alloc(memory, b.len + 1);
    CHECK(text);
    if (b.len > 0)
        memcpy(text, b.base, b.len);
    return text;
}

void group_set_assignment(struct group *group, struct group_member *member, struct bytes assignment)
{
    memory_free(group->memory, (void *)(uintptr_t)member->assignment.base);
    member->assignment = bytes_of(group_copy_string(group->memory, assignment), assignment.len);
}

static struct group_protocols *copy_protocols(struct memory *memory,
                                              struct kafka_join_group_protocol_list from)
{
    size_t size = sizeof(struct group_protocols) + from.n * sizeof *from.at;
    for (uint32_t i = 0; i < from.n; i++)
        size += from.at[i].name.len + from.at[i].metadata.len;
    struct group_protocols *p = memory_alloc(memory, size);
    CHECK(p);
    uint8_t *at = (uint8_t *)&p->all[from.n];
    for (; p->n < from.n; p->n++) {
        const struct kafka_join_group_protocol *protocol = &from.at[p->n];
        memcpy(at, protocol->name.base, protocol->name.len);
        p->all[p->n].name = bytes_of(at, protocol->name.len);
        at += protocol->name.len;
        if (protocol->metadata.len > 0)
            memcpy(at, protocol->metadata.base, protocol->metadata.len);
        p->all[p->n].metadata = bytes_of(at, protocol->metadata.len);
        at += protocol->metadata.len;
    }
    return p;
}

struct group *group_new(struct memory *memory, const char *name)
{
    struct group *group = memory_alloc(memory, sizeof *group);
    CHECK(group);
    group->memory = memory;
    group->name = group_copy_string(memory, bytes_str(name));
    return group;
}

static void free_member(struct group *group, struct group_member *member)
{
    struct group_member **at = &group->members;
    while (*at != member)
        at = &(*at)->next;
    *at = member->next;
    if (group->leader == member)
        group->leader = NULL;
    memory_free(group->memory, member->id);
    memory_free(group->memory, member->instance_id);
    memory_free(group->memory, member->client);
    memory_free(group->memory, member->host);
    memory_free(group->memory, member->protocols);
    memory_free(group->memory, (void *)(uintptr_t)member->assignment.base);
    memory_free(group->memory, member);
}

void group_free(struct group *group)
{
    while (group->members)
        free_member(group, group->members);
    committed_offsets_free(group);
    memory_free(group->memory, group->protocol_type);
    memory_free(group->memory, group->protocol);
    memory_free(group->memory, group->name);
    memory_free(group->memory, group);
}

/* --- selecting a protocol --- */

uint32_t group_count_members(const struct group *group)
{
    uint32_t n = 0;
    for (const struct group_member *member = group->members; member; member = member->next)
        n += !member->pending;
    return n;
}

static const struct kafka_join_group_protocol *find_protocol(const struct group_member *member,
                                                             struct bytes protocol)
{
    for (uint32_t i = 0; i < member->protocols->n; i++)
        if (bytes_equal(member->protocols->all[i].name, protocol))
            return &member->protocols->all[i];
    return NULL;
}

static bool all_members_support(const struct group *group, struct bytes protocol,
                                const struct group_member *except)
{
    for (const struct group_member *member = group->members; member; member = member->next)
        if (member != except && !member->pending && !find_protocol(member, protocol))
            return false;
    return true;
}

static bool has_compatible_protocol(const struct group *group, const struct join_request *join,
                                    const struct group_member *member)
{
    bool others = group_count_members(group) > (member && !member->pending ? 1U : 0U);
    if (join->protocol_type.len == 0 ||
        (others && !bytes_equal(join->protocol_type, bytes_str(group->protocol_type))))
        return false;
    for (uint32_t i = 0; i < join->protocols.n; i++)
        if (all_members_support(group, join->protocols.at[i].name, member))
            return true;
    return false;
}

static struct bytes preferred_protocol(const struct group *group, const struct group_member *member)
{
    for (uint32_t i = 0; !member->pending && i < member->protocols->n; i++)
        if (all_members_support(group, member->protocols->all[i].name, NULL))
            return member->protocols->all[i].name;
    return bytes_of(NULL, 0);
}

/* Returns the protocol (assignor) with the most votes. Each member votes for its favorite among
 * those that all members support. */
static struct bytes select_protocol(const struct group *group)
{
    struct bytes best = bytes_of(NULL, 0);
    uint32_t highest = 0;
    for (uint32_t i = 0; i < group->leader->protocols->n; i++) {
        struct bytes protocol = group->leader->protocols->all[i].name;
        uint32_t votes = 0;
        for (const struct group_member *member = group->members; member; member = member->next)
            votes += bytes_equal(preferred_protocol(group, member), protocol);
        if (votes > highest) {
            highest = votes;
            best = protocol;
        }
    }
    return best;
}

struct bytes group_member_subscription(const struct group *group, const struct group_member *member)
{
    const struct kafka_join_group_protocol *p =
        group->protocol && !member->pending ? find_protocol(member, bytes_str(group->protocol))
                                            : NULL;
    return p ? p->metadata : bytes_of("", 0);
}

static bool has_same_protocols(const struct group_member *member,
                               struct kafka_join_group_protocol_list q)
{
    if (member->protocols->n != q.n)
        return false;
    for (uint32_t i = 0; i < q.n; i++)
        if (!bytes_equal(member->protocols->all[i].name, q.at[i].name) ||
            !bytes_equal(member->protocols->all[i].metadata, q.at[i].metadata))
            return false;
    return true;
}

/* --- rebalancing --- */

static nsec max_rebalance_timeout(const struct group *group)
{
    nsec highest = 0;
    for (const struct group_member *member = group->members; member; member = member->next)
        highest = member->rebalance_timeout > highest ? member->rebalance_timeout : highest;
    return highest;
}

/* Evicts a member that missed the rebalance timeout, so that it cannot block the group. */
static void evict_member(struct group *group, struct group_member *member, nsec now,
                         struct out *out)
{
    if (!member->pending)
        emit_member_change(group, member, KAFKA__MEMBER__WHAT__EXPIRED,
                           now - member->last_heartbeat, out);
    free_member(group, member);
}

/* Evicts the dynamic members that have not rejoined, and makes sure that the group leader is a
 * member that has. Static members stay until their sessions expire. */
static void evict_absent_and_pick_leader(struct group *group, nsec now, struct out *out)
{
    for (struct group_member *member = group->members, *next; member; member = next) {
        next = member->next;
        if (!member->awaiting_join && !member->pending && !member->instance_id)
            evict_member(group, member, now, out);
    }
    if (group->leader && group->leader->awaiting_join)
        return;
    group->leader = group->members;
    while (group->leader && !group->leader->awaiting_join)
        group->leader = group->leader->next;
}

/* Ends the join phase and starts the next generation. Requests from earlier generations are
 * rejected from now on, which fences the members that missed the rebalance. The group then waits
 * for its leader's assignment, or becomes empty if no members remain. */
static void complete_join_phase(struct group *group, nsec now, struct out *out)
{
    evict_absent_and_pick_leader(group, now, out);
    group->initial_rebalance = group->has_assignment = group->stored = false;
    if (group_count_members(group) > 0 && !group->leader) {
        group->state_since = now; /* Only absent static members remain, so keep waiting. */
        return;
    }
    group->generation++;
    memory_free(group->memory, group->protocol);
    group->protocol =
        group->leader ? group_copy_string(group->memory, select_protocol(group)) : NULL;
    for (struct group_member *member = group->members; member; member = member->next) {
        member->last_heartbeat = member->awaiting_join ? now : member->last_heartbeat;
        member->awaiting_join = member->synced = false;
    }
    if (group->leader)
        transition_to(group, GROUP_COMPLETING, now, "all have joined", out);
    else
        transition_to(group, GROUP_EMPTY, now, "nobody is left", out);
}

/* Ends the join phase if all members have rejoined. A group that was empty waits for its initial
 * delay instead, so that consumers that start together cause only one rebalance. */
static void try_complete_join_phase(struct group *group, nsec now, struct out *out)
{
    for (const struct group_member *member = group->members; member; member = member->next)
        if (!member->awaiting_join)
            return;
    if (!group->initial_rebalance || !group->members)
        complete_join_phase(group, now, out);
}

/* Starts a rebalance, because the partitions must be assigned again. The members find out from
 * their next heartbeat, and must then rejoin. */
static void prepare_rebalance(struct group *group, nsec now, const char *reason, struct out *out)
{
    if (group->state != GROUP_PREPARING) {
        group->initial_rebalance = group->state == GROUP_EMPTY;
        transition_to(group, GROUP_PREPARING, now, reason, out);
    }
    try_complete_join_phase(group, now, out);
}

/* Removes a member that has left or whose session has expired. The group then rebalances, so that
 * other members take over its partitions. */
static void remove_member(struct group *group, struct group_member *member, nsec now,
                          const char *action, Kafka__Member__What what, struct out *out)
{
    const char *reason = format_reason(member, action, out);
    bool counted = !member->pending;
    if (counted)
        emit_member_change(group, member, what, now - member->last_heartbeat, out);
    free_member(group, member);
    if (group->state == GROUP_PREPARING)
        try_complete_join_phase(group, now, out);
    else if (counted)
        prepare_rebalance(group, now, reason, out);
}

void group_leave(struct group *group, struct group_member *member, nsec now, struct out *out)
{
    remove_member(group, member, now, "leaves", KAFKA__MEMBER__WHAT__LEFT, out);
}

void group_expire_session(struct group *group, struct group_member *member, nsec now,
                          struct out *out)
{
    remove_member(group, member, now, "is silent", KAFKA__MEMBER__WHAT__EXPIRED, out);
}

/* --- joining --- */

enum kafka_error group_find_member(const struct group *group, struct bytes member_id,
                                   struct bytes instance, struct group_member **member)
{
    for (*member = group->members; *member; *member = (*member)->next) {
        bool same_id = bytes_equal(member_id, bytes_str((*member)->id));
        bool same_instance = instance.base && (*member)->instance_id &&
                             bytes_equal(instance, bytes_str((*member)->instance_id));
        if (same_instance && !same_id)
            return KAFKA_FENCED_INSTANCE_ID;
        if (same_id)
            return KAFKA_NONE;
    }
    return KAFKA_UNKNOWN_MEMBER_ID;
}

struct group_member *group_find_static_member(const struct group *group, struct bytes instance)
{
    struct group_member *member = group->members;
    while (member &&
           !(member->instance_id && bytes_equal(instance, bytes_str(member->instance_id))))
        member = member->next;
    return instance.base ? member : NULL;
}

static void update_member(struct group *group, struct group_member *member,
                          const struct join_request *join, nsec now)
{
    memory_free(group->memory, member->protocols);
    member->protocols = copy_protocols(group->memory, join->protocols);
    memory_free(group->memory, member->host);
    member->host = group_copy_string(group->memory, join->host);
    member->session_timeout = join->session_timeout;
    member->rebalance_timeout = join->rebalance_timeout;
    member->last_heartbeat = now;
    if (!group->protocol_type || group_count_members(group) <= 1) {
        memory_free(group->memory, group->protocol_type);
        group->protocol_type = group_copy_string(group->memory, join->protocol_type);
    }
}

struct group_member *group_add_member(struct group *group, const char *id,
                                      const struct join_request *join, nsec now)
{
    struct group_member *member = memory_alloc(group->memory, sizeof *member),
                        **end = &group->members;
    CHECK(member);
    while (*end)
        end = &(*end)->next;
    *end = member;
    member->number = ++group->last_member_number;
    member->id = group_copy_string(group->memory, bytes_str(id));
    member->client = group_copy_string(group->memory, join->client);
    member->instance_id =
        join->instance_id.base ? group_copy_string(group->memory, join->instance_id) : NULL;
    update_member(group, member, join, now);
    return member;
}

/* Generates a member ID. A random suffix keeps it unique across generations and coordinators. */
static const char *generate_member_id(const struct join_request *join, struct out *out)
{
    char *id = step_alloc(out, ID_SIZE);
    struct bytes prefix = join->instance_id.base ? join->instance_id : join->client;
    int shown = prefix.len < CLIENT_SHOWN ? (int)prefix.len : CLIENT_SHOWN;
    (void)snprintf(id, ID_SIZE, "%.*s-%016llx", shown, (const char *)prefix.base,
                   (unsigned long long)out_random(out, UINT64_MAX));
    return id;
}

/* Gives a restarted static member a new member ID, so that requests from its previous process are
 * rejected (KIP-345). The member keeps its assignment. */
static void replace_static_member(struct group *group, struct group_member *member,
                                  const struct join_request *join, struct out *out)
{
    memory_free(group->memory, member->id);
    member->id = group_copy_string(group->memory, bytes_str(generate_member_id(join, out)));
    member->number = ++group->last_member_number;
    member->awaiting_join = member->synced = false;
    /* Store the group again, so that the next coordinator knows the new ID. */
    group->stored = false;
}

/* Returns whether a JoinGroup request requires a rebalance. In a stable group, the group leader can
 * force a rebalance by rejoining, as it does when a topic grows. */
static bool join_needs_rebalance(const struct group *group, const struct group_member *member,
                                 bool is_new, bool unchanged, bool restarted)
{
    return is_new || !unchanged || group->state == GROUP_PREPARING ||
           (group->state == GROUP_STABLE && member == group->leader && !restarted);
}

/* Handles JoinGroup. A new member or a changed subscription starts a rebalance, and the member
 * waits for the next generation. A static member that restarts with the same subscription resumes
 * without a rebalance if the group is stable. */
enum kafka_error group_join(struct group *group, const struct join_request *join, nsec now,
                            struct group_member **joined, struct out *out)
{
    struct group_member *member = group_find_static_member(group, join->instance_id);
    bool restarted = join->member_id.len == 0 && member;
    enum kafka_error error = join->member_id.len > 0 ? group_find_member(group, join->member_id,
                                                                         join->instance_id, &member)
                                                     : KAFKA_NONE;
    if (error)
        return error;
    if (!has_compatible_protocol(group, join, member))
        return KAFKA_INCONSISTENT_GROUP_PROTOCOL;
    bool is_new = !member || member->pending,
         unchanged = member && has_same_protocols(member, join->protocols);
    if (!member)
        member = group_add_member(group, generate_member_id(join, out), join, now);
    *joined = member;
    if (join->member_id.len == 0 && !join->instance_id.base && join->require_member_id) {
        member->pending = true;
        return KAFKA_MEMBER_ID_REQUIRED;
    }
    if (restarted)
        replace_static_member(group, member, join, out);
    member->pending = false;
    update_member(group, member, join, now);
    /* Rebalance again if a static member restarts while the group leader is computing the
     * assignment. The group leader knows only the old member ID, so the new ID would get no
     * partitions. */
    bool misses_assignment = restarted && group->state == GROUP_COMPLETING && join->edition >= 2;
    if (!misses_assignment && !join_needs_rebalance(group, member, is_new, unchanged, restarted))
        return KAFKA_NONE;
    member->awaiting_join = true;
    emit_member_change(group, member, KAFKA__MEMBER__WHAT__JOINED, 0, out);
    if (group->state == GROUP_EMPTY || group->initial_rebalance) {
        nsec latest =
            (group->state == GROUP_EMPTY ? now : group->state_since) + max_rebalance_timeout(group);
        group->initial_deadline =
            now + join->initial_delay < latest ? now + join->initial_delay : latest;
    }
    prepare_rebalance(group, now, format_reason(member, is_new ? "joins" : "joins again", out),
                      out);
    return KAFKA_NONE;
}

/* --- assignments, heartbeats, and commits --- */

/* Handles SyncGroup. Every member requests its assignment, and the group leader's request supplies
 * all of the assignments. */
enum kafka_error group_sync(struct group *group, struct group_member *member, int32_t generation,
                            struct kafka_sync_group_assignment_list assignments, nsec now)
{
    if (generation != group->generation)
        return KAFKA_ILLEGAL_GENERATION;
    if (group->state == GROUP_PREPARING)
        return KAFKA_REBALANCE_IN_PROGRESS;
    member->last_heartbeat = now;
    member->synced = true;
    if (group->state != GROUP_COMPLETING || member != group->leader || group->has_assignment)
        return KAFKA_NONE;
    group->has_assignment = true;
    for (struct group_member *other = group->members; other; other = other->next) {
        struct bytes assignment = bytes_of("", 0);
        for (uint32_t i = 0; i < assignments.n; i++)
            if (bytes_equal(assignments.at[i].member_id, bytes_str(other->id)))
                assignment = assignments.at[i].assignment;
        group_set_assignment(group, other, assignment);
    }
    return KAFKA_NONE;
}

/* Makes the group stable and releases the group leader's assignment to the members. This happens
 * only after the assignment has been replicated, so a new coordinator knows the same generation. */
void group_complete_rebalance(struct group *group, nsec now, struct out *out)
{
    if (group->state != GROUP_COMPLETING || !group->has_assignment)
        return;
    for (struct group_member *member = group->members; member; member = member->next)
        member->last_heartbeat = member->synced ? now : member->last_heartbeat;
    transition_to(group, GROUP_STABLE, now, "the plan is made", out);
    emit_assignment(group, out);
}

/* Renews a member's session. The result also tells the member whether it must rejoin. */
enum kafka_error group_heartbeat(struct group *group, struct group_member *member,
                                 int32_t generation, nsec now)
{
    if (member->pending)
        return KAFKA_UNKNOWN_MEMBER_ID;
    if (generation != group->generation)
        return KAFKA_ILLEGAL_GENERATION;
    member->last_heartbeat = now;
    return group->state == GROUP_PREPARING ? KAFKA_REBALANCE_IN_PROGRESS : KAFKA_NONE;
}

/* Checks whether a member may commit offsets. It must belong to the current generation. It may
 * still commit during the join phase, to save its progress before it gives up its partitions. After
 * that phase, it must wait for its new assignment. */
enum kafka_error group_validate_commit(struct group *group, struct group_member *member,
                                       int32_t generation, nsec now)
{
    enum kafka_error error = group_heartbeat(group, member, generation, now);
    if (error == KAFKA_REBALANCE_IN_PROGRESS)
        return KAFKA_NONE;
    return !error && group->state == GROUP_COMPLETING ? KAFKA_REBALANCE_IN_PROGRESS : error;
}

/* --- timeouts --- */

/* Returns when the member's session expires. It cannot expire while the member is waiting for a
 * JoinGroup or SyncGroup response. */
static nsec session_deadline(const struct group *group, const struct group_member *member)
{
    bool waits = member->awaiting_join || (group->state == GROUP_COMPLETING && member->synced);
    return waits ? NSEC_NEVER : member->last_heartbeat + member->session_timeout;
}

static nsec rebalance_deadline(const struct group *group)
{
    if (group->state == GROUP_PREPARING)
        return group->initial_rebalance ? group->initial_deadline
                                        : group->state_since + max_rebalance_timeout(group);
    return group->state == GROUP_COMPLETING && !group->has_assignment
               ? group->state_since + max_rebalance_timeout(group)
               : NSEC_NEVER;
}

nsec group_deadline(const struct group *group)
{
    nsec deadline = rebalance_deadline(group);
    for (const struct group_member *member = group->members; member; member = member->next)
        deadline =
            session_deadline(group, member) < deadline ? session_deadline(group, member) : deadline;
    return deadline;
}

/* Handles a group leader's failure to send the assignment in time. Evicts the members that have not
 * sent SyncGroup, and starts another rebalance. */
static void handle_sync_timeout(struct group *group, nsec now, struct out *out)
{
    const char *reason = "a member does not ask for its part of the plan";
    for (struct group_member *member = group->members, *next; member; member = next) {
        next = member->next;
        if (!member->synced && !member->pending)
            evict_member(group, member, now, out);
    }
    prepare_rebalance(group, now, reason, out);
}

void group_handle_timeouts(struct group *group, nsec now, struct out *out)
{
    for (struct group_member *member = group->members; member;)
        if (now >= session_deadline(group, member)) {
            group_expire_session(group, member, now, out);
            /* Start over, because other members may have been removed too. */
            member = group->members;
        } else {
            member = member->next;
        }
    if (now < rebalance_deadline(group))
        return;
    if (group->state == GROUP_PREPARING)
        complete_join_phase(group, now, out);
    else
        handle_sync_timeout(group, now, out);
}

/* --- loading and deleting --- */

/* Activates a group that a new coordinator has loaded from the log. The group keeps its generation
 * and every member gets a fresh session, so a failover does not cause a rebalance. */
void group_finish_loading(struct group *group, nsec now, struct out *out)
{
    group->loading = false;
    group->stored = true;
    for (struct group_member *member = group->members; member; member = member->next)
        member->last_heartbeat = now;
    if (group->members)
        transition_to(group, GROUP_STABLE, now, "another broker coordinates it now", out);
}

/* Marks an empty group as dead after a DeleteGroups request. */
void group_mark_deleted(struct group *group, nsec now, struct out *out)
{
    transition_to(group, GROUP_DEAD, now, "somebody deleted it", out);
}

/* Marks a group as dead because it has neither members nor committed offsets. */
void group_mark_expired(struct group *group, nsec now, struct out *out)
{
    transition_to(group, GROUP_DEAD, now, "it has no members and no committed offsets", out);
}

void group_check(const struct group *group)
{
    bool leads = false, joins = false;
    for (const struct group_member *member = group->members; member; member = member->next) {
        leads = leads || member == group->leader;
        joins = joins || member->awaiting_join;
        CHECK(member->protocols);
        CHECK(!member->awaiting_join || !member->pending);
    }
    CHECK(leads == (group->leader != NULL));
    CHECK(!joins || group->state == GROUP_PREPARING);
    CHECK(group->leader || group->loading ||
          (group->state != GROUP_COMPLETING && group->state != GROUP_STABLE));
}
