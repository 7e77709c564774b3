/* The state that the files of Raft's narrator share. */
#ifndef ORRERY_SUBJECTS_RAFT_INCIDENTS_H
#define ORRERY_SUBJECTS_RAFT_INCIDENTS_H

#include "incidents/narrator.h"
#include "raft.pb-c.h"

/* The ID of the log that holds Raft entries. A separate log holds the term and vote. */
enum { RAFT_LOG_ENTRIES = 1 };
enum { RAFT_REQUESTS_MAX = 24, RAFT_ENTRIES_MAX = 3 };

struct raft_entry_story {
    node_set holders; /* The nodes whose latest entry at this index has this term. */
    uint64_t index, term;
};

struct raft_request_story {
    uint32_t incident, node;
    uint32_t reached;    /* The leader at which a read has arrived. */
    uint32_t checksum;   /* The checksum of a write's command. */
    bool sent;           /* The write has been forwarded or appended. */
    uint32_t in_transit; /* The number of forwarded copies that no leader has appended. */
    uint64_t session, sequence;
    struct raft_entry_story
        entries[RAFT_ENTRIES_MAX]; /* The entries that may still commit, oldest first. */
    size_t n_entries;
};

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
    uint64_t appended;        /* The number of entries appended since the server rejoined. */
    uint64_t session, opener; /* From the server's latest Forward message. */
};

struct raft_story {
    struct raft_server_story servers[NODE_SET_SIZE];
    node_set voters, learners;
    node_set outgoing;        /* The previous voters, during joint consensus. */
    uint32_t reconfiguration; /* The incident of the latest `members` command. */
    uint32_t transfer;        /* The incident of the latest leadership transfer. */
    uint32_t transfer_from;
    node_set leading; /* Nodes that believe that they are the leader. */
    node_set absent;  /* Nodes that the leader could not reach after the latest fault or repair. */
    node_set unaware; /* Nodes that have not heard from the new leader. */
    /* The node that won the election with the highest term, even if it has failed since. */
    uint32_t leader;
    uint64_t term, commit;
    uint64_t victory; /* The ordinal of the event in which the leader won. */
    uint64_t victory_ns;
    uint32_t election; /* The ID of the incident that will report the next elected leader. */
    uint32_t elected;  /* The incident in which the leader was elected. */
    bool had_majority, has_faults;
    /* The fault incident that will report the next commit, to show that writes still work. */
    uint32_t tolerated;
    uint64_t tolerated_index;                              /* The index of that entry. */
    struct raft_request_story requests[RAFT_REQUESTS_MAX]; /* Oldest first. */
    size_t n_requests;
};

static inline struct incident *newer_incident(struct incident *a, struct incident *b)
{
    return incident_id(b) > incident_id(a) ? b : a;
}

static inline node_set voting_members(const struct tracker *t)
{
    const struct raft_story *r = t->state;
    return r->voters ? r->voters : t->members;
}

static inline node_set configured_nodes(const struct tracker *t)
{
    const struct raft_story *r = t->state;
    return voting_members(t) | r->outgoing | r->learners;
}

static inline uint32_t majority_size(const struct tracker *t)
{
    return set_size(voting_members(t)) / 2 + 1;
}

/* During joint consensus, no voter counts unless a majority of the previous voters is reachable. */
static inline uint32_t count_reachable_voters(const struct tracker *t, uint32_t node)
{
    const struct raft_story *r = t->state;
    node_set reachable = tracker_reachable(t, node);
    if (r->outgoing && 2 * set_size(reachable & r->outgoing) <= set_size(r->outgoing))
        return 0;
    return set_size(reachable & voting_members(t));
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
void raft_explain_split_vote(const struct tracker *t, struct incident_step *refusals);
void raft_record_timely_heartbeat(struct tracker *t, uint32_t sender);
/* Returns the nodes whose link to or from `node` is degraded, apart from a sandbox's usual delay.
 */
node_set raft_degraded_peers(const struct tracker *t, uint32_t node);
void raft_narrate_step_down(struct tracker *t, const void *trace);
void raft_narrate_transfer(struct tracker *t, const void *trace);
/* No event ends a transfer whose leader steps down or goes down, so call this after either. */
void raft_check_transfer(struct tracker *t);
void raft_narrate_request(struct tracker *t, struct incident *x);
void raft_follow_requests(struct tracker *t, const struct entry *e);
void raft_explain_failure(struct tracker *t, struct incident *x);
void raft_settle_writes(struct tracker *t, const Raft__Committed *m);
void raft_follow_commands(struct tracker *t, const struct entry *e);
void raft_abandon_membership_change(struct tracker *t);
void raft_narrate_membership(struct tracker *t, const void *trace);
void raft_describe_outsiders(const struct tracker *t, const struct incident *x, struct outlook *o);
void raft_narrate_log(struct tracker *t, const struct entry *e);
void raft_narrate_commit(struct tracker *t, const void *trace);
void raft_narrate_snapshot(struct tracker *t, const void *trace);
void raft_narrate_recovery(struct tracker *t, const void *trace);

#endif
