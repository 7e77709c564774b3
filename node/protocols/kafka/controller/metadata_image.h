/* The metadata image is a broker's copy of the cluster's state: the brokers, the topics, and each
 * partition's leader and in-sync replicas (ISR).
 *
 * The image is a deterministic state machine that only metadata records can change (see
 * kafka_metadata.proto). Every broker applies the same records in the same order. A record that was
 * based on outdated state fails validation everywhere, so proposers need no locks.
 *
 * Pointers into the image are valid only until the next record is applied. */
#ifndef ORRERY_KAFKA_METADATA_IMAGE_H
#define ORRERY_KAFKA_METADATA_IMAGE_H

#include "codec/kafka_errors.h"
#include "core/core.h"
#include "kafka_metadata.pb-c.h"
#include "protocols/kafka/controller/configs.h"

enum {
    REPLICATION_MAX = 16, /* The maximum replication factor. */
    /* The maximum number of partitions across all topics. Each partition needs its own log
     * number. */
    PARTITIONS_MAX = 1024,
};

struct metadata_broker {
    node_id node;
    uint64_t broker_epoch; /* The number of the metadata record that registered the broker. */
    bool alive;
};

struct log_position {
    int32_t epoch; /* The leader epoch of the last batch, or -1 if there is none. */
    int64_t end;
};

struct metadata_partition {
    struct metadata_topic *topic;
    uint32_t index;
    uint32_t log; /* The partition's log number, which is the same on all brokers. */
    uint32_t n_replicas;
    node_id replicas[REPLICATION_MAX]; /* The replicas, in order of preference for leadership. */
    uint32_t isr; /* The in-sync replicas, as a bit mask of indexes into `replicas`. */
    /* A bit mask of the replicas that were dropped from the ISR because they were fenced or
     * restarted. They remain eligible to lead until the leader confirms the smaller ISR, because
     * the high watermark cannot advance before then. Compare the eligible leader replicas of
     * KIP-966. */
    uint32_t eligible;
    /* Where each replica's log ended when its broker registered. */
    struct log_position reported_logs[REPLICATION_MAX];
    node_id leader;        /* The partition's leader, or NODE_NONE if the partition is offline. */
    bool unclean;          /* True if the leader was not an in-sync replica when it was elected. */
    uint32_t leader_epoch; /* Increases with every leader change. */
    uint32_t partition_epoch; /* Increases with every leader or ISR change. */
};

struct metadata_config {
    char *name;
    char *value;
};

struct metadata_topic {
    struct metadata_topic *next; /* Topics are listed in order of creation. */
    uint64_t id; /* The number of the record that created the topic, so IDs are never reused. */
    char *name;
    struct metadata_partition *partitions;
    uint32_t n_partitions;
    struct metadata_config *configs;
    uint32_t n_configs;
};

struct metadata_image {
    struct memory *memory;
    uint64_t last_applied; /* The number of the last record that was applied. */
    node_id controller;
    /* The number of the metadata record that appointed the current controller. */
    uint64_t controller_epoch;
    struct metadata_broker *brokers;
    uint32_t n_brokers;
    struct metadata_topic *topics;
    struct metadata_partition *logs[PARTITIONS_MAX]; /* All partitions, indexed by log number. */
    uint32_t n_logs;
};

/* Where a record wants the replicas of new partitions to go. */
struct placement_request {
    uint32_t factor;
    KafkaMetadata__Replicas *const *assignments; /* The client's own choice, if it made one. */
    size_t n_assignments;
    const node_id *candidates; /* The brokers that may get replicas even if they are offline. */
    size_t n_candidates;
};

static inline struct placement_request placement_of_topic(const KafkaMetadata__Topic *c)
{
    return (struct placement_request){c->replication_factor, c->places, c->n_places, c->candidates,
                                      c->n_candidates};
}

static inline struct placement_request placement_of_growth(const struct metadata_topic *topic,
                                                           const KafkaMetadata__Grow *c)
{
    return (struct placement_request){topic->partitions[0].n_replicas, c->places, c->n_places,
                                      c->candidates, c->n_candidates};
}

void metadata_init(struct metadata_image *image, struct memory *memory);
void metadata_free(struct metadata_image *image);

/* Applies the next metadata record, or a snapshot with any later number. If the record is invalid,
 * only `last_applied` advances, and the function returns the reason for rejecting it. */
enum kafka_error metadata_apply(struct metadata_image *image, uint64_t number,
                                const KafkaMetadata__Change *change);
/* Returns the error that applying this change now would cause, or KAFKA_NONE. */
enum kafka_error metadata_validate(const struct metadata_image *image,
                                   const KafkaMetadata__Change *change);
/* Computes a topic's overrides after these edits. Returns false if the result is not valid. */
bool metadata_apply_config_edits(const struct metadata_topic *topic, const KafkaMetadata__Amend *c,
                                 struct config_overrides *overrides);

/* Builds a snapshot of the whole image in the arena, which must be large enough. */
KafkaMetadata__Snapshot *metadata_build_snapshot(const struct metadata_image *image,
                                                 struct arena *arena);
/* Replaces the image with a snapshot. Returns false, and changes nothing, if it is malformed. */
bool metadata_load_snapshot(struct metadata_image *image, const KafkaMetadata__Snapshot *snapshot);

struct metadata_topic *metadata_find_topic(const struct metadata_image *image, struct bytes name);
struct metadata_topic *metadata_find_topic_by_id(const struct metadata_image *image, uint64_t id);
struct metadata_partition *metadata_find_partition(const struct metadata_image *image,
                                                   struct bytes name, int32_t index);
const struct metadata_broker *metadata_find_broker(const struct metadata_image *image,
                                                   node_id node);
bool metadata_is_alive(const struct metadata_image *image, node_id node);
uint32_t metadata_count_alive(const struct metadata_image *image);
/* Returns the number of brokers that can get replicas, whether they are alive or offline. */
uint32_t metadata_count_placeable(const struct metadata_image *image,
                                  const struct placement_request *request);
/* Returns a topic whose name is the same if '.' and '_' count as equal, or NULL. Kafka forbids such
 * pairs, because their metrics would have the same names. */
const struct metadata_topic *metadata_find_collision(const struct metadata_image *image,
                                                     const char *name);
bool metadata_is_in_isr(const struct metadata_partition *partition, node_id node);
/* Returns the broker's index in the partition's replica list, or -1 if it is not a replica. */
int metadata_replica_index(const struct metadata_partition *partition, node_id node);

void metadata_check(const struct metadata_image *image);

#endif
