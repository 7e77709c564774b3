/* The client's side of the consumer group protocol, like Kafka's ConsumerCoordinator. A member
 * finds the group coordinator, joins the group, sends heartbeats, and commits offsets. If it is the
 * group leader, it also computes the assignment.
 *
 * The application calls member_poll() between records. The member revokes partitions and rejoins
 * only there, so a slow application delays a rebalance. A member that does not poll within
 * max.poll.interval.ms leaves the group.
 *
 * In an eager rebalance, a member revokes all of its partitions before it rejoins. In a cooperative
 * rebalance, it keeps reading and revokes only the partitions that must move (KIP-429).
 *
 * To change its assignor or its instance ID, a member leaves the group and joins again. */
#ifndef ORRERY_KAFKA_CONSUMER_COORDINATOR_H
#define ORRERY_KAFKA_CONSUMER_COORDINATOR_H

#include "core/fsm.h"
#include "kafka/assignor.h"
#include "kafka/client.h"

enum { MEMBER_ID_MAX = 255 };

enum member_state { MEMBER_OUT, MEMBER_JOINING, MEMBER_SYNCING, MEMBER_STABLE };
extern const struct fsm_table member_machine;

struct member_settings {
    enum assignor strategy;
    /* The group.instance.id of a static member. It is empty for a dynamic member. */
    char instance_id[MEMBER_ID_MAX + 1];
    uint32_t session_timeout_ms;
    uint32_t heartbeat_interval_ms;
    uint32_t max_poll_interval_ms;
    bool auto_commit; /* If this is false, the application must commit offsets itself. */
    uint32_t auto_commit_interval_ms;
};

struct member_partition {
    bool assigned; /* True if the member's latest assignment includes this partition. */
    /* True once the committed offset has been fetched, so the member may read the partition. */
    bool owned;
    bool announced; /* True once the application has been told that it owns the partition. */
    /* True if the partition was revoked and then assigned to this member again, and the application
     * has not been notified yet. */
    bool reacquired;
    int64_t committed;  /* The committed offset, or -1 if there is none. */
    int64_t committing; /* The offset in the OffsetCommit request that is in flight. */
    int64_t position;   /* The offset of the next record to process. */
};

struct member {
    struct member_settings settings;
    struct kafka_client *client;
    char group[MEMBER_ID_MAX + 1];
    /* The assignor with which the member joined, which may differ from the current setting. */
    enum assignor strategy;
    char instance_id[MEMBER_ID_MAX + 1];
    /* True while the member rejoins with new settings, which other members may not have yet. */
    bool reconfiguring;
    uint8_t state;
    bool subscribed;    /* True if the application wants to be in the group. */
    bool rejoin_needed; /* True if the member must rejoin the group for a rebalance. */
    int fatal_error;    /* The error that ended the membership, or 0. */
    char id[MEMBER_ID_MAX + 1];
    int32_t generation;
    node_id coordinator; /* The group coordinator, or NODE_NONE until FindCoordinator succeeds. */
    /* The topic's partition count when this member computed the assignment, or 0 if it is not the
     * leader. */
    uint32_t partitions_assigned;
    uint64_t last_tag;
    /* The tags of the requests in flight, or 0. A group request is FindCoordinator, JoinGroup,
     * SyncGroup, or OffsetFetch. */
    uint64_t group_request, heartbeat_request, commit_request;
    nsec retry_at, heartbeat_at, commit_at;
    /* True if the position in some partition may have changed since the last offset commit. */
    bool has_uncommitted;
    /* True once the member has sent its final offset commit before giving up partitions. */
    bool revoking;
    bool busy;
    nsec last_poll;
    struct member_partition partitions[CLIENT_PARTITIONS_MAX];
};

/* Initializes the member. An empty `group` disables group membership. */
void member_init(struct member *member, struct kafka_client *client, const char *group);
void member_configure(struct member *member, const struct member_settings *s);
/* These functions request that the member join or leave the group. A later member_poll() carries
 * out the request. */
void member_join(struct member *member);
void member_leave(struct member *member);

/* Handles a response to one of the member's requests. Returns false for any other response. */
bool member_handle_response(struct member *member, const struct client_response *response,
                            struct out *out);
/* Lets the member join, leave or rebalance. Call this in every step in which the application is not
 * processing a record. Then call member_next_change() until it returns false, to learn of assigned
 * and revoked partitions. */
void member_poll(struct member *member, struct out *out);
struct member_change {
    uint32_t partition;
    bool owned;
    int64_t committed; /* The offset to start from, or -1 if the group has none. */
};
bool member_next_change(struct member *member, struct member_change *change);

/* Returns true if the application must not start another record, because a revocation is
 * pending. */
bool member_must_pause(const struct member *member);
/* Marks the records before offset `next` as processed, so that the offset may be committed. */
void member_set_position(struct member *member, uint32_t partition, int64_t next);
/* Commits the member's positions now. Returns the reason if it cannot, and NULL otherwise. */
const char *member_commit(struct member *member, struct out *out);

/* Sends the member's requests that are due, such as heartbeats. Call this at the end of every step.
 * `busy` is true while the application is processing a record. */
void member_advance(struct member *member, bool busy, struct out *out);
nsec member_deadline(const struct member *member);

/* --- consumer_protocol.c --- */
struct bytes member_encode_subscription(const struct member *member, struct out *out);
struct kafka_sync_group_assignment_list
member_compute_assignment(const struct member *member,
                          const struct kafka_join_group_response *response, struct out *out);
void member_apply_assignment(struct member *member, struct bytes assignment, struct out *out);

#endif
