/* The state that Kafka's narrator keeps. incidents.c describes partitions, incidents_brokers.c
 * describes elections and broker sessions, incidents_clients.c describes producers,
 * incidents_consumers.c describes consumers, incidents_losses.c finds lost records, and
 * incidents_status.c says what the cluster is waiting for. */
#ifndef ORRERY_SUBJECTS_KAFKA_INCIDENTS_H
#define ORRERY_SUBJECTS_KAFKA_INCIDENTS_H

#include "incidents/narrator.h"

enum { NARRATED_PARTITIONS = 32, NARRATED_BATCHES = 64, NARRATED_COMMANDS = 8 };
enum { NARRATED_RANGES = 16 };
/* For this long after a fault is repaired, the brokers may still react to it. */
enum { AFTERMATH_MS = 5000 };

/* Consecutive offsets that one broker has acknowledged. */
struct acknowledged_range {
    int64_t from, to;
    uint32_t broker;
    bool lost;
};

struct partition_story {
    struct acknowledged_range ranges[NARRATED_RANGES];
    struct acknowledged_range in_flight[NARRATED_RANGES]; /* No producer has received these yet. */
    size_t n_ranges, n_in_flight;
    int64_t ends[NODE_SET_SIZE]; /* Each broker's log end offset. */
    uint32_t acting_leader;      /* The latest leader that knows of its election. */
    int64_t takeover;            /* Where that leader's log ended at the time. */
    uint32_t leader;
    int32_t epoch;
    node_set in_sync, replicas;
    node_set claimants;   /* The brokers that consider themselves the leader. */
    uint32_t failover;    /* The incident in which the partition last lost or changed its leader. */
    const char *handover; /* That incident's step, until the new leader learns of its election. */
};

/* A metadata record that a broker has tried to append. */
struct proposal_story {
    uint64_t id;
    struct event_ref sent;
    bool pending;
};

struct broker_story {
    struct proposal_story fencing, registration;
    struct event_ref last_heartbeat; /* The last one that arrived before `fencing` was proposed. */
    uint32_t silenced_by;            /* The fault that explains `fencing`. */
    uint32_t changed_by; /* The incident in which the broker last went offline or registered. */
    uint64_t registered_ns;
    uint64_t absent_ns; /* The time of the latest fault that took the broker out of service. */
};

struct batch_story {
    /* The ID of the incident that describes this batch, or 0 if there is none. */
    uint32_t incident;
    /* The incident ID of the fault that made an attempt to send this batch fail, or 0. */
    uint32_t stalled;
    uint32_t producer, boot, number, partition, broker;
    int64_t offset;
    uint32_t checksum, appended_by;
    int32_t epoch; /* The leader epoch in which the batch was appended. */
    bool consumed;
    uint32_t unresolved;   /* The number of attempts that the broker may have appended. */
    struct event_ref sent; /* The latest attempt to send the batch. */
};

struct kafka_client_story {
    uint32_t command; /* The incident of a command that has had no effect yet. */
    uint32_t joining; /* The incident of a command to join the group that is still waiting. */
    struct batch_story *sending;
    /* The user's records that the producer has not sent yet. `number` is 0 until the producer has
     * chosen a partition. */
    struct {
        uint32_t incident, number;
    } queued[NARRATED_COMMANDS];
    uint32_t n_queued;
    uint32_t uses; /* A bit for each partition that the client reads or may write to. */
    uint32_t leaders[NARRATED_PARTITIONS]; /* The client's cached metadata. */
    /* For each partition, the offset after the last processed record. */
    int64_t processed[NARRATED_PARTITIONS];
    uint64_t joined_ns;
    uint32_t retrying; /* A bit for each partition on which the producer's latest attempt failed. */
    uint32_t stalled;  /* The ID of the fault that explains the producer's latest failure. */
    bool skips_followers; /* The producer's latest batch did not use acks=all. */
    bool overran; /* The consumer last left its group because it exceeded its poll interval. */
    bool revoked; /* The consumer has given up a partition since its latest assignment. */
    bool produces, consumes, uses_group, in_group;
};

/* The narrator's state. It tracks partitions only for the first topic that is not internal. */
struct kafka_story {
    struct phrase topic;
    bool configured; /* A command may have overridden min_insync_replicas for this topic. */
    struct partition_story partitions[NARRATED_PARTITIONS];
    struct kafka_client_story clients[NODE_SET_SIZE];
    int64_t group_processed[NARRATED_PARTITIONS];
    struct broker_story brokers[NODE_SET_SIZE];
    node_set fenced;
    node_set unregistered; /* The brokers that have restarted and cannot serve requests yet. */
    /* The event in which a broker last received a Kafka request, by [sender][receiver]. */
    uint64_t requests[NODE_SET_SIZE][NODE_SET_SIZE];
    /* The latest broker heartbeat that has arrived, by [sender][receiver]. */
    struct event_ref heartbeats[NODE_SET_SIZE][NODE_SET_SIZE];
    /* The event number of the latest vote request in a controller election, indexed by
     * [candidate][voter]. */
    uint64_t vote_requests[NODE_SET_SIZE][NODE_SET_SIZE];
    uint32_t majority_lost_by, majority_restored_by;
    uint32_t unblocked_by;   /* The latest repair that allowed a stalled failover to finish. */
    uint32_t broker_action;  /* The latest action on a broker or on a link between brokers. */
    uint32_t awaits_contact; /* A repair after which no message has got through yet. */
    uint32_t controller, monitor;
    /* The position of the metadata log entry that showed which broker is the `monitor`. The monitor
     * watches the other brokers' heartbeats. */
    uint64_t monitor_position;
    /* Increases whenever another broker takes over as the heartbeat monitor. */
    uint64_t monitor_epoch;
    /* The incidents of the current controller election and group rebalance. */
    uint32_t election, rebalance;
    uint32_t overruns; /* The incident about consumers that exceed their poll interval. */
    bool has_external_clients, rebalancing, without_majority, controller_resigned;
    struct batch_story batches[NARRATED_BATCHES];
    size_t n_batches;
};

/* Recordings are untrusted, so check that adding a count to an offset cannot overflow. */
static inline bool is_offset(int64_t offset)
{
    return offset >= 0 && offset < INT64_MAX / 2;
}

static inline struct kafka_client_story *current_client(const struct tracker *t)
{
    return &((struct kafka_story *)t->state)->clients[t->now.node];
}

static inline uint32_t partition_bit(uint32_t partition)
{
    return partition < NARRATED_PARTITIONS ? UINT32_C(1) << partition : 0;
}

static inline bool is_group_member(const struct tracker *t, uint32_t node)
{
    const struct kafka_client_story *c = &((const struct kafka_story *)t->state)->clients[node];
    return node && c->in_group && c->joined_ns > t->nodes[node].started_ns;
}

/* Formats a bit mask as "partition 0", "partitions 0 and 2" or "five partitions". */
struct phrase kafka_format_partitions(uint64_t mask);
#define PARTITIONS(mask) (kafka_format_partitions(mask).text)
uint64_t kafka_partitions_led_by(const struct kafka_story *k, node_set brokers);
/* Returns the nodes whose links from `node` were damaged or repaired by `x`. */
node_set kafka_changed_links(const struct tracker *t, const struct incident *x, uint32_t node);
/* Hides a step and its messages. `x` may be NULL. */
void kafka_withdraw_step(struct incident *x, const char *key);
/* Returns NULL for a partition that is not narrated. */
struct partition_story *kafka_find_partition(struct tracker *t, const char *topic,
                                             int32_t partition);

/* Reports the acknowledged records from `offset` on as lost, because the current node leads the
 * partition and its log ends there. */
void kafka_check_leader_log(struct tracker *t, struct partition_story *p, int64_t offset);
void kafka_track_acknowledgment(struct tracker *t, const void *trace);
void kafka_deliver_acknowledgment(struct tracker *t, uint32_t partition, uint32_t broker,
                                  int64_t offset);
void kafka_track_log_ends(struct tracker *t, const struct entry *view);
void kafka_track_topic(struct tracker *t, const void *trace);
void kafka_narrate_truncation(struct tracker *t, const void *trace);

uint64_t kafka_session_timeout(const struct tracker *t);
bool kafka_reaches_majority(const struct tracker *t, uint32_t broker);
/* Returns the incident that describes a late effect of `fault`. This is a repair if one has ended
 * the fault, or has given the brokers the majority that they needed to react. */
struct incident *kafka_incident_for_effect(const struct tracker *t, struct incident *fault);
/* Returns the action that allowed a broker to return to service. */
struct incident *kafka_cause_of_return(const struct tracker *t, uint32_t broker);
/* Call this when a broker has lost a leadership. A restarted broker replays the metadata log
 * silently, so a new leader can be the first sign that a broker has been marked offline. */
void kafka_infer_fencing(struct tracker *t, uint32_t broker);
/* Returns the brokers that the monitor has proposed marking offline. */
node_set kafka_awaiting_fencing(const struct tracker *t);
void kafka_track_majority(struct tracker *t, const struct incident *x);
void kafka_narrate_broker_event(struct tracker *t, const struct entry *e);
void kafka_narrate_elected(struct tracker *t, const void *trace);
void kafka_narrate_election_timeout(struct tracker *t, const void *trace);
void kafka_narrate_stepped_down(struct tracker *t, const void *trace);
void kafka_narrate_liveness(struct tracker *t, const void *trace);

void kafka_narrate_queued(struct tracker *t, const void *trace);
void kafka_track_producer_metadata(struct tracker *t, const void *trace);
void kafka_track_consumer_metadata(struct tracker *t, const void *trace);
void kafka_narrate_client_event(struct tracker *t, const struct entry *e);
void kafka_narrate_sent(struct tracker *t, const void *trace);
void kafka_narrate_appended(struct tracker *t, const void *trace);
void kafka_narrate_acknowledged(struct tracker *t, const void *trace);
void kafka_narrate_failed(struct tracker *t, const void *trace);
void kafka_narrate_gave_up(struct tracker *t, const void *trace);
/* Reports that an unacknowledged batch took effect, if a consumer has read it. `b` may be NULL. */
void kafka_resolve_unknown_outcome(struct tracker *t, const struct batch_story *b);

void kafka_narrate_membership_change(struct tracker *t, const void *trace);
void kafka_narrate_assignment(struct tracker *t, const void *trace);
void kafka_narrate_consumer_read(struct tracker *t, const void *trace);
void kafka_narrate_cleaned(struct tracker *t, const void *trace);
void kafka_track_revoked_partition(struct tracker *t, const void *trace);
void kafka_narrate_consumer_began(struct tracker *t, const void *trace);
void kafka_narrate_worker_wrote(struct tracker *t, const void *trace);
void kafka_narrate_worker_began(struct tracker *t, const void *trace);

void kafka_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o);

#endif
