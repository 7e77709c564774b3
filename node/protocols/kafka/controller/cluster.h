/* The control plane: the metadata log, broker liveness, and the controller's duties. */
#ifndef ORRERY_KAFKA_CLUSTER_H
#define ORRERY_KAFKA_CLUSTER_H

#include "codec/kafka.h"
#include "core/core.h"
#include "kafka.pb-c.h"
#include "protocols/kafka/controller/metadata_image.h"

struct broker;

/* --- cluster.c --- */
void cluster_handle_message(struct broker *broker, const struct input *in, struct out *out);
void cluster_handle_proposal_result(struct broker *broker, uint64_t proposal_id,
                                    enum kafka_error error);
/* Called at the end of every step. */
void cluster_advance(struct broker *broker, struct out *out);
nsec cluster_deadline(const struct broker *broker);

/* --- metadata_log.c --- */

/* An encoded metadata record that this broker wants to append. */
struct proposal {
    struct proposal *next;
    uint64_t id;
    bool automatic;
    uint32_t len;
    uint8_t bytes[];
};

struct metadata_log {
    struct proposal *proposals; /* Pending proposals, oldest first. */
    uint64_t request_id;        /* The ID of the Raft request in flight, or 0 if there is none. */
    /* The ID of the first request for `request_record` since the last successful reply, or 0. */
    uint64_t first_request_id;
    /* Selects the Raft node that gets the requests. 0 is this broker's own node (or the first
     * member's, for an added broker), 1 is the next member's, and so on. */
    uint32_t raft_target;
    nsec request_deadline;   /* When to give up on the request and try the next Raft node. */
    uint64_t request_record; /* The number of the first record that the request reads or writes. */
    /* The record number of a snapshot that has replaced the earlier records. The broker skips
     * ahead to this snapshot. */
    uint64_t skip_to;
    uint64_t highest_known;     /* The highest record number that another broker has reported. */
    uint64_t last_snapshot;     /* The record number of the latest snapshot. */
    uint64_t snapshot_proposal; /* The ID of a pending snapshot proposal, or 0. */
    /* True once the broker has read to the end of the metadata log since it started. */
    bool caught_up;
    /* True if the metadata has changed and the local replicas do not reflect the change yet. */
    bool replicas_stale;
    nsec retry_at; /* The earliest time for the next request. */
    /* The position and time of the first attempt to append the oldest proposal, or 0. */
    uint64_t first_attempt;
    nsec first_attempt_at;
    uint64_t complained_after; /* The last applied record when this broker last sent Starving. */
    /* The broker that has been starving longest. This broker lets it append first. */
    struct starving_broker {
        node_id node;
        uint64_t first_attempt;
        nsec until;
    } starving;
};

/* Queues a metadata change and returns its proposal ID, or 0 if the queue is full. The result is
 * later passed to cluster_handle_proposal_result(). */
uint64_t metadata_log_propose(struct broker *broker, KafkaMetadata__Change *change,
                              struct out *out);
/* Likewise, for a change that no user asked for. It is dropped once the local metadata makes it
 * invalid. A user's change always goes through the log, because the local metadata may be stale. */
uint64_t metadata_log_propose_automatic(struct broker *broker, KafkaMetadata__Change *change,
                                        struct out *out);
void metadata_log_raise_highest_known(struct broker *broker, uint64_t known);
void metadata_log_handle_committed(struct broker *broker, const Kafka__Placed *committed,
                                   struct out *out);
void metadata_log_handle_forwarded(struct broker *broker, node_id from,
                                   const Kafka__Wanted *forwarded, struct out *out);
void metadata_log_handle_starving(struct broker *broker, node_id from,
                                  const Kafka__Starving *starving);
void metadata_log_handle_raft_reply(struct broker *broker, const struct input *in, struct out *out);
void metadata_log_recover(struct broker *broker, const struct input *in, struct out *out);
void metadata_log_advance(struct broker *broker, struct out *out);
nsec metadata_log_deadline(const struct broker *broker);

/* --- broker_heartbeats.c --- */

struct broker_session {
    node_id node;
    nsec last_heartbeat;
    /* Since when the broker has reported that its heartbeats get no reply, or 0. */
    nsec unanswered_since;
    /* The ID of the pending proposal to fence this broker (declare it dead), or 0. */
    uint64_t fence_proposal;
    bool removed; /* The user has removed this broker, so it will never return. */
};

struct broker_liveness {
    struct broker_session *sessions; /* One session for each known peer. */
    uint32_t n;
    node_id controller;
    /* The controller epoch for which the session timers were last reset. */
    uint64_t controller_epoch;
    nsec controller_heard_at;   /* When the controller's last heartbeat arrived. */
    nsec controller_vouched_at; /* When a peer last reported that it can reach the controller. */
    uint64_t register_proposal; /* The ID of the pending proposal to register this broker, or 0. */
    /* The ID of this broker's pending proposal to become the controller, or 0. */
    uint64_t takeover_proposal;
    bool registered; /* True if this broker has registered with the cluster since it started. */
    nsec registered_at;
    nsec majority_heard_at; /* When this controller last had heartbeats from a majority. */
    nsec fence_after;       /* Until then, this controller suspects that it is the isolated one. */
    nsec next_heartbeat;
    nsec balance_at; /* When the controller next tries to restore the preferred leaders. */
    nsec grow_at;    /* When the injected bug GROW_UNDER_KEYS next adds partitions to topics. */
};

void liveness_handle_heartbeat(struct broker *broker, node_id from, const Kafka__Alive *heartbeat,
                               struct out *out);
void liveness_handle_proposal_result(struct broker *broker, uint64_t proposal_id);
/* Fences a broker as if its session had expired. Returns the reason if it cannot, or NULL. */
const char *liveness_fence(struct broker *broker, node_id node, struct out *out);
void liveness_mark_removed(struct broker *broker, node_id node);
/* Lists the brokers that may get new replicas even if they are offline, and returns their number.
 * These are the brokers that have registered and have not been removed. */
size_t liveness_list_candidates(const struct broker *broker, node_id **candidates, struct out *out);
void liveness_advance(struct broker *broker, struct out *out);
nsec liveness_deadline(const struct broker *broker);

/* --- elect_leaders.c --- */

void restore_preferred_leaders(struct broker *broker, struct out *out);

#endif
