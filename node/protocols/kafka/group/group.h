/* The state machine of one consumer group, as its coordinator sees it (Kafka's classic protocol).
 *
 * When a member joins or leaves, the group rebalances. All members rejoin, which starts a new
 * generation, and one of them, the group leader, assigns the partitions. The coordinator only
 * passes the assignment on. Cooperative rebalancing (KIP-429) therefore needs no support here: it
 * consists of two ordinary rebalances.
 *
 * Source: KIP-62 (rebalance timeout), KIP-345 (static membership), KIP-394 (required member IDs) */
#ifndef ORRERY_KAFKA_GROUP_H
#define ORRERY_KAFKA_GROUP_H

#include "codec/kafka.h"
#include "codec/kafka_errors.h"
#include "core/fsm.h"

enum group_state {
    GROUP_EMPTY,
    GROUP_PREPARING,  /* PreparingRebalance: waiting for all members to join. */
    GROUP_COMPLETING, /* CompletingRebalance: waiting for the leader's assignment. */
    GROUP_STABLE,
    GROUP_DEAD, /* The group was deleted or has expired. */
    GROUP_STATES,
};
extern const struct fsm_table group_machine;

/* A member's supported protocols. Their names and metadata follow in the same allocation. */
struct group_protocols {
    uint32_t n;
    struct kafka_join_group_protocol all[];
};

struct group_member {
    struct group_member *next; /* Members are listed in the order in which they joined. */
    /* Identifies the member within its group. A static member gets a new number when it
     * restarts. */
    uint64_t number;
    char *id;
    char *instance_id; /* The group.instance.id of a static member, or NULL. */
    char *client;
    char *host; /* The member's network address, or an empty string if it is not known. */
    struct group_protocols *protocols; /* The member's assignors, in order of preference. */
    struct bytes assignment; /* The member's partitions, as encoded by the group leader. */
    nsec session_timeout;    /* The longest allowed time between heartbeats. */
    nsec rebalance_timeout;  /* How long the member may take to rejoin in a rebalance. */
    nsec last_heartbeat;
    bool pending; /* True if the member has been given an ID but has not yet joined with it. */
    /* True while the member's JoinGroup request waits for the next generation to start. */
    bool awaiting_join;
    bool synced; /* True if the member has sent SyncGroup in this generation. */
};

struct committed_offset {
    struct committed_offset *next; /* The list is sorted by topic and partition. */
    int64_t offset;
    int32_t partition;
    int32_t leader_epoch;
    uint64_t topic_id;    /* Distinguishes the topic from a later one with the same name. */
    int64_t committed_ms; /* The time of the commit, on the coordinator's wall clock. */
    struct bytes metadata;
    char topic[];
};

struct group {
    struct group *next;
    struct memory *memory;
    uint32_t number;   /* Identifies the group until this broker restarts. */
    int32_t partition; /* The partition of __consumer_offsets that stores the group. */
    uint8_t state;
    int32_t generation;
    char *protocol_type; /* The kind of group that the members asked for, usually "consumer". */
    char *protocol;
    struct group_member *members;
    struct group_member *leader;
    /* True if the group was empty before this rebalance, so it waits for more members to arrive. */
    bool initial_rebalance;
    /* True once the group leader has sent the assignment for this generation. */
    bool has_assignment;
    /* True once the current membership has been appended to the log, even if it is not replicated
     * yet. */
    bool stored;
    nsec state_since;      /* When the group entered its current state. */
    nsec initial_deadline; /* When an initial rebalance stops waiting for more members. */
    /* True while the group is being rebuilt from the log, so later records may still change it. */
    bool loading;
    int64_t empty_since_ms; /* When the last member left, on the wall clock. */
    uint64_t last_member_number;
    struct committed_offset *offsets;
    char *name;
};

/* Returns a zero-terminated copy that the caller must free. */
char *group_copy_string(struct memory *memory, struct bytes b);
struct group *group_new(struct memory *memory, const char *name);
void group_free(struct group *group);

/* The parameters of a JoinGroup request. */
struct join_request {
    struct bytes member_id; /* Empty if the member has no ID yet. */
    /* The group.instance.id of a static member. For other members, instance_id.base is NULL. */
    struct bytes instance_id;
    struct bytes client;
    struct bytes host;
    struct bytes protocol_type;
    struct kafka_join_group_protocol_list protocols;
    nsec session_timeout;
    nsec rebalance_timeout;
    /* How long a previously empty group waits for more members
     * (group.initial.rebalance.delay.ms). */
    nsec initial_delay;
    /* If true, a new dynamic member is first given an ID, and must then repeat the request with
     * that ID. */
    bool require_member_id;
    /* The version of the protocol's rules that this run follows. See EDITION in core.h. */
    uint32_t edition;
};

/* Looks up a member. Fails with UNKNOWN_MEMBER_ID, or with FENCED_INSTANCE_ID if a newer member has
 * taken over the instance ID. */
enum kafka_error group_find_member(const struct group *group, struct bytes member_id,
                                   struct bytes instance, struct group_member **member);

/* Returns the member with this instance ID, or NULL if there is none. */
struct group_member *group_find_static_member(const struct group *group, struct bytes instance);

/* The next four functions return the error code for the member's response, or KAFKA_NONE. */
enum kafka_error group_join(struct group *group, const struct join_request *join, nsec now,
                            struct group_member **joined, struct out *out);
enum kafka_error group_sync(struct group *group, struct group_member *member, int32_t generation,
                            struct kafka_sync_group_assignment_list assignments, nsec now);
enum kafka_error group_heartbeat(struct group *group, struct group_member *member,
                                 int32_t generation, nsec now);
enum kafka_error group_validate_commit(struct group *group, struct group_member *member,
                                       int32_t generation, nsec now);
void group_leave(struct group *group, struct group_member *member, nsec now, struct out *out);

void group_complete_rebalance(struct group *group, nsec now, struct out *out);
void group_mark_deleted(struct group *group, nsec now, struct out *out);
void group_mark_expired(struct group *group, nsec now, struct out *out);
void group_expire_session(struct group *group, struct group_member *member, nsec now,
                          struct out *out);
void group_handle_timeouts(struct group *group, nsec now, struct out *out);
nsec group_deadline(const struct group *group);

/* Returns the metadata that the member sent for the group's selected protocol. */
struct bytes group_member_subscription(const struct group *group,
                                       const struct group_member *member);
/* Counts the members, except pending ones, which have an ID but have not yet joined with it. */
uint32_t group_count_members(const struct group *group);

/* Adds a member without starting a rebalance. */
struct group_member *group_add_member(struct group *group, const char *id,
                                      const struct join_request *join, nsec now);
void group_set_assignment(struct group *group, struct group_member *member,
                          struct bytes assignment);
void group_finish_loading(struct group *group, nsec now, struct out *out);

void group_check(const struct group *group);

#endif
