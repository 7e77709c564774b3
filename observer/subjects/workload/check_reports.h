/* Collects the extra data that the Raft and bank checkers need: the `@event` lines that the program
 * prints, and the periods in which connectivity did not change. With real processes, an `@event`
 * line may arrive after a message that the program sent later. The checkers therefore run at the
 * end, and allow each line to be up to REPORT_DELAY_NS late. */
#ifndef ORRERY_SUBJECTS_WORKLOAD_CHECK_REPORTS_H
#define ORRERY_SUBJECTS_WORKLOAD_CHECK_REPORTS_H

#include "subjects/workload/check_internal.h"

#define REPORT_DELAY_NS (100 * NS_PER_MS)

enum report_kind {
    RAFT_VOTED,
    RAFT_ELECTED,
    RAFT_RECOVERED,
    RAFT_COMMITTED,
    RAFT_APPLIED,
    RAFT_STORED,
    RAFT_INSTALLED,
    RAFT_NOT_LEADER,
    TXN_PREPARED,
    TXN_COMMITTED,
    TXN_ABORTED,
};

/* One `@event` line from the program. Fields that do not apply to this kind of event are 0. */
struct reported {
    enum report_kind kind;
    uint32_t node, boot;
    uint32_t vote; /* The ID of the candidate that the node voted for, or 0 if it reported null. */
    uint32_t command; /* An index into reports.commands. */
    uint64_t event, ns;
    uint64_t position; /* See causal_position(). */
    int64_t term, index, entry_term, txn;
    int64_t may_differ; /* If not 0, other nodes may report another text for the same command. */
};

struct selection {
    struct reported *all;
    size_t n;
};

/* A period in which connectivity does not change. A group is a set of live nodes with fast disks,
 * perfect links to each other and no links to other live nodes. A group is identified by its lowest
 * node ID. */
struct period {
    uint64_t event, begin_ns, end_ns;
    uint32_t *group;   /* Each node's group, or 0 if the node is down or belongs to no group. */
    uint32_t majority; /* The group that has a majority of all nodes, or 0. */
    /* True if all nodes are up, have fast disks and are connected by perfect links. */
    bool healthy;
};

/* The candidate with the most votes in one term. */
struct election {
    const struct reported *first; /* The term's first vote. */
    uint64_t end_event;           /* The first vote in a later term, or UINT64_MAX. */
    uint32_t candidate, votes;
};

struct reports {
    struct selection events; /* All `@event` lines, in timeline order. */
    size_t events_cap;
    struct words commands;
    struct installation *installations; /* See check_raft_snapshot.c. */
    size_t n_installations;
    /* The abort event that violated atomicity, saved for the explanation. */
    struct reported wrong_abort;
    struct election lost_election; /* The example in the explanation of a liveness failure. */
    /* True if the nodes report `stored` events that check_raft_stored.c can check. */
    bool has_stored_logs;
    struct period *periods;
    size_t n_periods, periods_cap;
    uint64_t liveness_ns; /* How long a group of connected nodes may take to make progress. */
};

/* These workloads use only the periods, and only if the test sets liveness_ms. */
static inline bool reports_are_optional(Workload__Workload workload)
{
    return workload == WORKLOAD__WORKLOAD__WRITE_ONCE || workload == WORKLOAD__WORKLOAD__KAFKA;
}

/* Returns a copy of the events whose kind is in the bit set `kinds`. The caller frees the result's
 * `all` array. */
struct selection reports_select(const struct run *r, uint32_t kinds,
                                int (*compare)(const void *, const void *));
/* Returns whether all events are present. If any are missing, marks the property as
 * inconclusive. */
bool reports_complete(struct run *r, enum property_id id);
/* Returns the node's last event of one of the `kinds` between two events, or NULL. */
const struct reported *reports_find_last(const struct run *r, uint32_t kinds, uint32_t node,
                                         uint64_t after, uint64_t before);
struct phrase phrase_group(const struct run *r, const struct period *p, uint32_t group);

/* Returns whether a member of the period's majority had the request, and only during the period. */
static inline bool is_in_majority(const struct period *period, const struct call *c)
{
    return period->group[c->node] == period->majority && c->invoke_ns >= period->begin_ns &&
           c->complete_event && c->complete_ns <= period->end_ns;
}

static inline int compare_numbers(int64_t a, int64_t b)
{
    return (a > b) - (a < b);
}

/* The functions below are defined in check_raft_quorum.c, check_raft_stored.c,
 * check_raft_snapshot.c and check_raft_liveness.c. */
void raft_check_quorums(struct run *r);
void raft_check_stored_logs(struct run *r);
void raft_check_snapshots(struct run *r);
/* Matches names of unfinished work, such as "pending", "SnapshotReceived" and "syncing". */
bool raft_names_receipt(struct bytes name);
void raft_check_liveness(struct run *r);

/* The functions below are defined in check_raft_cause.c. */
/* Explains the most common way in which the period's elections failed. Returns whether it cited an
 * example. */
bool raft_explain_lost_elections(struct run *r, struct property *p, const struct period *period,
                                 uint64_t until_ns);
void raft_diagnose_silent_leader(struct run *r, struct property *p, struct timeline *t);

#endif
