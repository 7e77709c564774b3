/* The state that the Raft checker's files share. Each log is modeled as a chain of hashes. */
#ifndef ORRERY_RAFT_CHECK_INTERNAL_H
#define ORRERY_RAFT_CHECK_INTERNAL_H

#include "check/chain.h"
#include "check/checker.h"

enum { TERMS_MAX = 4096, DIGESTS_MAX = 1024, MEMBERS_SHOWN_MAX = 64, CLUSTERS_MAX = 64 };

struct raft_leader {
    uint64_t term;
    uint32_t node;
    uint64_t ordinal;
};

struct raft_saved { /* The digest of a snapshot. */
    uint64_t index;
    uint64_t digest;
    uint32_t node;
    uint64_t ordinal;
};

struct raft_cluster {
    /* The committed log. The checker may not have seen its first entries. */
    struct chain committed;
    uint32_t by;                           /* The node that reported the latest commit. */
    uint64_t told;                         /* The event that reported the latest commit. */
    struct raft_leader leaders[TERMS_MAX]; /* A ring buffer with the leaders of recent terms. */
    uint64_t n_leaders;
    struct raft_saved saved[DIGESTS_MAX];
    uint64_t n_saved;
};

/* What check_order.c needs to match a node's replies to its log entries. */
struct raft_replies {
    uint64_t session;   /* The session in which the node proposes its clients' commands. */
    uint64_t sequence;  /* The latest sequence number of that session that the node has applied. */
    uint64_t forwarded; /* The session of the Forward message that this step handles, or 0. */
    uint64_t applied;
    struct buf proposals;   /* A struct proposal for each of its entries that is not applied yet. */
    struct buf completions; /* The ordinals of this step's history.Complete events. */
    /* The indexes of applied entries whose replies wait until the node's vote is durable. */
    struct buf held;
    bool releases_held; /* This step handles the end of that wait. */
};

struct raft_node {
    bool ours;
    bool told; /* True if the node's events include its log entries. */
    /* True if the checker does not know where the node's log ends, because events are missing. */
    bool lost;
    /* True if the checker does not know how much of the node's log is on disk, because events are
     * missing. */
    bool unsynced;
    /* True if the checker does not know the node's set of voters, because events are missing. */
    bool unled;
    uint32_t cluster;
    uint32_t instance;
    uint32_t log;
    struct chain chain;
    uint64_t term; /* The term in which the node is leader, or 0. */
    uint64_t elected;
    uint64_t durable;
    uint64_t durable_told;
    uint64_t voted_term;
    uint32_t voted_for;
    uint64_t voted_told;
    uint64_t campaign_term; /* The latest term in which the node was granted a vote. */
    uint32_t supporters[MEMBERS_SHOWN_MAX]; /* The nodes that voted for it in that term. */
    uint32_t n_supporters;
    uint32_t voters[MEMBERS_SHOWN_MAX];
    uint32_t outgoing[MEMBERS_SHOWN_MAX];
    uint32_t n_voters;
    uint32_t n_outgoing;
    struct raft_replies replies;
};

struct raft_check {
    struct check *check;
    /* A counter that gives a unique ID to each log whose first entries the checker has not seen. */
    uint32_t origins;
    bool untold;             /* True if the events omit the contents of at least one log entry. */
    struct raft_node *nodes; /* The checker's model of each node, indexed by node ID minus 1. */
    uint32_t n;
    struct raft_cluster *clusters[CLUSTERS_MAX];
    uint32_t n_clusters;
};

/* Returns the checker's model of a node, or NULL if the node does not run Raft. */
struct raft_node *raft_node_of(struct raft_check *r, uint32_t node);
struct finding *raft_finding(struct raft_check *r, const char *invariant);

/* check_log.c reconstructs each node's log from its disk events. */

/* Returns whether the end of the node's log is known. */
static inline bool raft_log_known(const struct raft_node *n)
{
    return n->told && !n->lost;
}
/* Resets the model of the node's log so that it ends at index `base`. The contents of the entries
 * up to `base` are treated as unknown. */
void raft_log_reset(struct raft_check *r, struct raft_node *n, uint64_t base);
/* Resets the model of the node's log to a snapshot that covers the committed entries up to
 * `index`. */
void raft_log_reset_to_snapshot(struct raft_check *r, struct raft_node *n, uint64_t index);
/* Returns whether two logs differ at or before `index`. If a log's beginning is unknown, the first
 * comparison checks only the terms at `index`, and assumes that the earlier entries match. */
bool raft_logs_differ(struct raft_check *r, uint32_t cluster, const struct chain *a,
                      const struct chain *b, uint64_t index);
void raft_log_append(struct raft_check *r, struct raft_node *n, const struct entry *e);
void raft_log_truncate(struct raft_check *r, struct raft_node *n, const struct entry *e);
/* Handles a recovered entry or snapshot. At the end of recovery, it checks that no durable entry
 * was lost. */
void raft_log_recovered(struct raft_check *r, struct raft_node *n, const struct entry *e);
void raft_on_missing_events(void *checker, uint32_t node);

/* check_order.c tells the history checker where each request belongs in the log. */

void raft_order_event(struct raft_check *r, struct raft_node *n, const struct entry *e);
void raft_order_completed(struct raft_check *r, struct raft_node *n, const struct entry *e);
void raft_order_applied(struct raft_check *r, struct raft_node *n, uint64_t index);
void raft_order_reset(struct raft_node *n); /* It also frees the memory. */

#endif
