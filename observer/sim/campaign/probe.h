/* The progress phase of a trial, which tests that a cluster does useful work after its faults.
 *
 * Each protocol supplies a test that sends requests and reads the resulting events. The test is
 * repeated until it passes, and the run is stuck if it still fails after PROBE_TIMEOUT_S. */
#ifndef ORRERY_SIM_PROBE_H
#define ORRERY_SIM_PROBE_H

#include "sim/campaign/trial.h"

enum { PROBE_TIMEOUT_S = 60, PROBE_TYPES_MAX = 12 };

struct probe;

/* What a protocol must survive. Its README states the same limits in words. */
struct progress_rules {
    /* Returns true if the cluster works, and otherwise the result of probe_fail(). */
    bool (*test)(struct probe *p);
    /* The event types that the test reads: traces, orrery.Move or orrery.Reply. */
    const ProtobufCMessageDescriptor *types[PROBE_TYPES_MAX];
    /* How many founding servers may fail for good. NULL means none. */
    uint32_t (*tolerated)(const struct trial *t);
    bool reconfigures; /* A removed server does not count as a failed one. */
    /* A leader that keeps some of its links can stay in office without serving every node, so a
     * lasting network fault must separate its victim from all servers. */
    bool has_leader;
    uint32_t delay_ms; /* The longest lasting delay for which the preset's timeouts suffice. */
    /* Adapts a trial to its ending and its added nodes. May be NULL. */
    void (*adapt)(struct trial *t, struct random *r);
};

struct probe_event {
    uint32_t node, boot;
    nsec at;
    ProtobufCMessage *message;
};

struct probe_node {
    Orrery__Start *start;
    uint32_t boot;
    const ProtobufCMessageDescriptor *
        *traces;          /* By trace type; NULL for those that are not kept. */
    uint32_t written_key; /* The number of the key that probe_store() wrote through it, or 0. */
    bool removed;
    bool healthy; /* The node has neither been removed nor been given a lasting fault. */
};

struct probe {
    const struct trial *trial;
    struct world *world;
    void (*act)(void *ctx, const char *line); /* Gives the cluster a command. */
    void *ctx;
    struct probe_node *nodes; /* Indexed by node ID. */
    uint32_t last_node;
    struct probe_event *events;
    size_t n_events, capacity;
    nsec since;       /* When the current attempt began. */
    uint32_t attempt; /* Counted from 1. */
    bool exempt;
    bool repaired; /* The lasting faults have been repaired too. */
    char why[OUTCOME_WHY_MAX / 4 * 3];
};

void probe_observe(struct probe *p, uint32_t node, uint32_t boot, const struct event_head *head);
/* Returns false, with the reason in p->why, if the cluster is stuck. */
bool probe_run(struct probe *p);
/* Repeats the test once the lasting faults are gone, because they no longer exempt the run. */
bool probe_run_after_repair(struct probe *p);
void probe_free(struct probe *p);

/* The rest of this file is for the protocols' tests. */

/* Returns the next healthy node after `node` that runs `protocol`, or 0. */
uint32_t probe_next_node(const struct probe *p, const char *protocol, uint32_t node);
bool probe_is_healthy(const struct probe *p, uint32_t node);
/* Steps backward from `e`, or from the end if it is NULL. Node 0 stands for any node. The result is
 * valid until the simulation continues. */
const struct probe_event *probe_previous_event(const struct probe *p, const struct probe_event *e,
                                               const ProtobufCMessageDescriptor *type,
                                               uint32_t node, nsec since);
/* Returns the message of the latest such event, or NULL. */
const void *probe_latest(const struct probe *p, const ProtobufCMessageDescriptor *type,
                         uint32_t node, nsec since);
/* Returns the state in which the running process of `node` holds `peer`, or 0 for the first one. */
uint32_t probe_peer_state(const struct probe *p, uint32_t node, uint32_t peer);

#define FOR_HEALTHY(node, p, protocol)                                                             \
    for (uint32_t node = 0; ((node) = probe_next_node((p), (protocol), (node)));)
#define FOR_SERVERS(node, p) FOR_HEALTHY (node, (p), (p)->trial->protocol)
/* Visits the newest event first. */
#define FOR_EVENTS(e, p, type, node, since)                                                        \
    for (const struct probe_event *(e) = NULL;                                                     \
         ((e) = probe_previous_event((p), (e), (type), (node), (since)));)

/* Gives a command, and returns the time. */
nsec probe_command(struct probe *p, const char *format, ...) __attribute__((format(printf, 2, 3)));
void probe_wait(struct probe *p, uint32_t ms);
/* Like probe_latest(), but waits until `timeout_ms` after `since` for an event. */
const void *probe_await(struct probe *p, const ProtobufCMessageDescriptor *type, uint32_t node,
                        nsec since, uint32_t timeout_ms);
/* Notes that the protocol's README expects no progress in this situation, and returns true. */
bool probe_exempt(struct probe *p);
/* Explains what does not work, and returns false. */
bool probe_fail(struct probe *p, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Tests a key-value store. Every server must acknowledge a write, and all must then return
 * these values and agree on the keys of the workload. If each server has a store of its own, it
 * must return only its own write. The rules must list orrery.Reply. */
bool probe_store(struct probe *p);

/* Values for `tolerated`. */
uint32_t tolerates_one(const struct trial *t);
uint32_t tolerates_minority(const struct trial *t);
uint32_t tolerates_minority_of_voters(const struct trial *t); /* At most 16 nodes vote in Raft. */

#endif
