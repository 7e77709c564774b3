/* Partition replication. replica_manager.c has the leader's side, with the in-sync replicas (ISR)
 * and the high watermark. replica_fetcher.c has the follower's side. */
#ifndef ORRERY_KAFKA_REPLICATION_H
#define ORRERY_KAFKA_REPLICATION_H

#include "codec/kafka.h"
#include "codec/kafka_errors.h"
#include "core/core.h"
#include "protocols/kafka/controller/configs.h"
#include "protocols/kafka/controller/metadata_image.h"

struct broker;
struct replica;
struct request_context;

/* What a leader knows about one replica. It learns all of this from Fetch requests. */
struct replica_progress {
    node_id node;
    int64_t log_end;   /* The follower's log end offset, or -1 before its first fetch. */
    int64_t log_start; /* The log start offset on the follower's disk. */
    int64_t leader_end_at_last_fetch;
    nsec last_fetch_at;
    nsec caught_up_at; /* The last time at which the follower had all of the leader's records. */
};

/* The replication state of a partition that is stored on this broker. */
struct replication {
    /* The version of the partition's metadata that this state reflects. */
    uint32_t partition_epoch;
    uint32_t isr; /* The in-sync replicas, as a bit mask of indexes into `replicas`. */
    /* True if a fenced or restarted replica was removed from the ISR, and this leader has not yet
     * confirmed the smaller ISR. The high watermark cannot advance until it does. */
    bool shrink_pending;
    /* The in-sync replicas that the leader has proposed, as a bit mask, or 0 if there is no
     * proposal. */
    uint32_t proposed_isr;
    uint64_t isr_proposal; /* The ID of the pending ISR proposal, or 0. */
    struct replica_progress replicas[REPLICATION_MAX];
    uint32_t n;
    int64_t epoch_start_offset; /* The log end offset when this broker became the leader. */
    /* A follower's log start offset must reach this value before it can join the ISR. */
    int64_t required_start;
    /* The remaining fields are used only on a follower. */
    /* True if the follower must compare leader epochs with the leader before it fetches, to find
     * where their logs diverge. */
    bool truncating;
    uint64_t request_id; /* The ID of the request in flight to the leader, or 0 if there is none. */
    nsec retry_at;       /* The earliest time for the next request. */
    /* True if the follower has checked its log against the leader's epochs and has not fetched
     * since. */
    bool just_truncated;
    bool fetch_requested; /* True while the follower carries out the user's `fetch` command. */
};

/* Returns the local replica if this broker leads the partition. Otherwise returns NULL and sets
 * *error to the error code for the client. */
struct replica *find_leader_replica(struct broker *broker, struct bytes topic, int32_t index,
                                    int16_t *error);
/* Checks the leader epoch that a request names. A request with -1 accepts any epoch. */
enum kafka_error replica_check_epoch(const struct replica *replica, int32_t epoch);
/* Applies a topic's overrides to the broker's defaults. A NULL topic yields just the defaults. */
void resolve_topic_config(const struct broker *broker, const struct metadata_topic *topic,
                          struct topic_config *config);
void isr_advance_high_watermark(struct broker *broker, struct replica *replica, struct out *out);
void isr_update_follower(struct broker *broker, struct replica *replica, node_id node,
                         uint64_t broker_epoch, const struct kafka_fetch_partition *fetch,
                         struct out *out);
void isr_handle_proposal_result(struct broker *broker, uint64_t proposal_id);
/* Updates the local replicas to match the cluster's metadata. Returns false if this step ran out of
 * capacity, in which case the next step must call it again. */
bool replica_manager_apply_metadata(struct broker *broker, struct out *out);
void replica_manager_advance(struct broker *broker, struct out *out);
nsec replica_manager_deadline(const struct broker *broker);
void replica_manager_check(const struct broker *broker);

void replica_become_follower(struct broker *broker, struct replica *replica, struct out *out);
/* Makes a follower fetch until it has caught up or the leader changes. Returns the reason if it
 * cannot, and NULL otherwise. */
const char *replica_fetch_once(const struct broker *broker, struct replica *replica);
void replica_fetcher_advance(struct broker *broker, struct out *out);
nsec replica_fetcher_deadline(const struct broker *broker);
void handle_offset_for_leader_epoch(struct broker *broker, const struct request_context *context,
                                    const void *body, struct out *out);

#endif
