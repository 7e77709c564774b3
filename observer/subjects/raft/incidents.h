/* The state that Raft's narrator keeps. incidents.c describes elections, incidents_log.c describes
 * replication, and incidents_status.c says whether the cluster works. */
#ifndef ORRERY_SUBJECTS_RAFT_INCIDENTS_H
#define ORRERY_SUBJECTS_RAFT_INCIDENTS_H

#include "incidents/narrator.h"
#include "raft.pb-c.h"

enum { RAFT_REQUEST_TIMEOUT_MS }; /* An index into the narrator's settings. */

struct raft_server_story {
    uint64_t timeout_ns;
    struct event_ref heartbeat; /* The latest AppendEntries that the server received. */
    uint32_t heartbeat_from;
    /* The election timeout that started the server's latest campaign. */
    struct event_ref timed_out;
    uint64_t term;        /* The term of the server's latest campaign, or 0 during a pre-vote. */
    uint64_t ballot_term; /* The term of the latest vote request that the server answered. */
    uint32_t campaign; /* The ID of the incident that describes this server's election campaign. */
    bool drawn; /* True if the campaign's messages are added to the diagram when they are sent. */
    uint32_t stranded_by; /* The incident that cut this server off from a majority. */
    /* The ID of the repair incident that will report when this server has caught up. */
    uint32_t rejoins;
    uint64_t appended; /* The number of entries appended since the server rejoined. */
};

struct raft_story {
    struct raft_server_story servers[NODE_SET_SIZE];
    node_set voters;
    node_set leading; /* Nodes that believe that they are the leader. */
    node_set absent;  /* Nodes that the leader could not reach after the latest fault or repair. */
    node_set unaware; /* Nodes that have not heard from the new leader. */
    /* The node that won the election with the highest term, even if it has failed since. */
    uint32_t leader;
    uint64_t term, commit;
    uint64_t victory;  /* The ordinal of the event in which the leader won. */
    uint32_t election; /* The ID of the incident that will report the next elected leader. */
    uint32_t elected;  /* The incident in which the leader was elected. */
    bool had_majority, has_faults;
    /* The fault incident that will report the next commit, to show that writes still work. */
    uint32_t tolerated;
    /* The incident ID of the client request whose messages are being added to the diagram. */
    uint32_t request;
    uint32_t read_arrived; /* Set to the ID in `request` when that request reaches the leader. */
    /* The log indexes whose commits will be reported in the incidents `tolerated` and `request`. */
    uint64_t tolerated_index, request_index;
};

static inline node_set voting_members(const struct tracker *t)
{
    const struct raft_story *r = t->state;
    return r->voters ? r->voters : t->members;
}

static inline uint32_t majority_size(const struct tracker *t)
{
    return set_size(voting_members(t)) / 2 + 1;
}

static inline uint32_t count_reachable_voters(const struct tracker *t, uint32_t node)
{
    return set_size(tracker_reachable(t, node) & voting_members(t));
}

static inline uint32_t max_reachable_voters(const struct tracker *t)
{
    uint32_t largest = 0;
    FOR_NODES (node, voting_members(t))
        largest =
            count_reachable_voters(t, node) > largest ? count_reachable_voters(t, node) : largest;
    return largest;
}

static inline bool leader_has_quorum(const struct tracker *t)
{
    const struct raft_story *r = t->state;
    return set_has(r->leading, r->leader) &&
           count_reachable_voters(t, r->leader) >= majority_size(t);
}

void raft_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o);
void raft_narrate_request(struct tracker *t, struct incident *x);
void raft_narrate_log(struct tracker *t, const struct entry *e);
void raft_narrate_commit(struct tracker *t, const void *trace);
void raft_narrate_snapshot(struct tracker *t, const void *trace);
void raft_narrate_recovery(struct tracker *t, const void *trace);

#endif
