/* The state that Kafka's narrator keeps. incidents.c describes the brokers, and incidents_clients.c
 * describes producers, consumers and workers. */
#ifndef ORRERY_SUBJECTS_KAFKA_INCIDENTS_H
#define ORRERY_SUBJECTS_KAFKA_INCIDENTS_H

#include "incidents/narrator.h"

enum { NARRATED_PARTITIONS = 32, NARRATED_BATCHES = 64 };

struct partition_story {
    uint32_t leader;
    int32_t epoch;
    node_set in_sync, replicas;
    /* The time of the latest fault that shrank the partition's in-sync replica set. */
    uint64_t shrunk_ns;
    uint32_t failover; /* The incident in which the partition last lost or changed its leader. */
};

struct batch_story {
    /* The ID of the incident that describes this batch, or 0 if there is none. */
    uint32_t incident;
    /* The incident ID of the fault that made an attempt to send this batch fail, or 0. */
    uint32_t stalled;
    uint32_t producer, boot, number, partition, broker;
    int64_t offset;
    struct event_ref sent; /* The latest attempt to send the batch. */
};

struct kafka_client_story {
    uint32_t command; /* The incident of a command that has had no effect yet. */
    struct batch_story *sending;
    /* For each partition, the offset after the last processed record. */
    int64_t processed[NARRATED_PARTITIONS];
    uint64_t joined_ns;
    uint32_t retrying; /* A bit for each partition on which the producer's latest attempt failed. */
    uint32_t stalled;  /* The ID of the fault that explains the producer's latest failure. */
    bool consumes, uses_group, in_group;
};

/* The narrator's state. It tracks partitions only for the first topic that is not internal. */
struct kafka_story {
    struct phrase topic;
    struct partition_story partitions[NARRATED_PARTITIONS];
    struct kafka_client_story clients[NODE_SET_SIZE];
    int64_t group_processed[NARRATED_PARTITIONS];
    uint32_t fenced_by[NODE_SET_SIZE]; /* The incident in which each broker was declared dead. */
    node_set fenced;
    /* The event in which a broker last received a Kafka request, by [sender][receiver]. */
    uint64_t requests[NODE_SET_SIZE][NODE_SET_SIZE];
    /* For each offline broker, the latest event in which any broker reported it as offline. */
    struct event_ref offline[NODE_SET_SIZE];
    /* The event number of the latest vote request in a controller election, indexed by
     * [candidate][voter]. */
    uint64_t vote_requests[NODE_SET_SIZE][NODE_SET_SIZE];
    uint32_t majority_restored_by;
    uint32_t controller, monitor;
    /* The position of the metadata log entry that showed which broker is the `monitor`. The monitor
     * watches the other brokers' heartbeats. */
    uint64_t monitor_position;
    /* Increases whenever another broker takes over as the heartbeat monitor. */
    uint64_t monitor_epoch;
    /* The incidents of the current controller election and group rebalance. */
    uint32_t election, rebalance;
    bool rebalancing, without_majority;
    struct batch_story batches[NARRATED_BATCHES];
    size_t n_batches;
};

void kafka_narrate_client_event(struct tracker *t, const struct entry *e);
void kafka_narrate_sent(struct tracker *t, const void *trace);
void kafka_narrate_appended(struct tracker *t, const void *trace);
void kafka_narrate_acknowledged(struct tracker *t, const void *trace);
void kafka_narrate_failed(struct tracker *t, const void *trace);
void kafka_narrate_gave_up(struct tracker *t, const void *trace);
void kafka_narrate_membership_change(struct tracker *t, const void *trace);
void kafka_narrate_assignment(struct tracker *t, const void *trace);
void kafka_narrate_consumer_read(struct tracker *t, const void *trace);
void kafka_narrate_consumer_began(struct tracker *t, const void *trace);
void kafka_narrate_worker_wrote(struct tracker *t, const void *trace);
void kafka_narrate_worker_began(struct tracker *t, const void *trace);
/* Appends the effects of stopped or unreachable clients to the incident's status. */
void kafka_append_client_status(const struct tracker *t, const struct incident *x,
                                struct outlook *o);

#endif
