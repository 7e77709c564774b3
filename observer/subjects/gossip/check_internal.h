/* The state that the gossip checker's files share. */
#ifndef ORRERY_GOSSIP_CHECK_INTERNAL_H
#define ORRERY_GOSSIP_CHECK_INTERNAL_H

#include "check/checker.h"
#include "gossip.pb-c.h"
#include "subjects/gossip/gossip.h"

enum {
    /* The maximum number of nodes that the checker tracks. Its memory use grows with the square of
     * this number. */
    NODES_TRACKED = 1024,
    /* The number of recent rumors that the checker tracks. Older rumors are not checked. */
    RUMORS_TRACKED = 256,
    NAME_PREFIX_SIZE = 8,
    RANK_UNKNOWN = -1,
};

/* A member's state, as announced by the member or believed by another node. */
struct member_record {
    uint32_t generation;
    uint32_t incarnation;
    int rank; /* A Gossip__Rank, such as alive or suspected, or RANK_UNKNOWN. */
    char name[NAME_PREFIX_SIZE];
    /* If the member is suspected, the minimum number of seconds before it may be declared dead. */
    float min_timeout;
    uint64_t ordinal; /* The event that reported this state. */
    uint64_t since;   /* When this state was reported. */
};

struct gossip_rules {
    double interval;
    double exchange; /* Intervals and timeouts are in seconds. */
    double ping;
    double ping_timeout;
    double suspicion;
    double suspicion_max;
    double call_dead;
    bool membership;
    bool all_known;
};

struct gossip_node {
    bool started; /* True once the current process's Start event has been seen. */
    uint32_t instance;
    uint32_t group; /* Identifies the node's cluster by the ID of the cluster's first member. */
    struct gossip_rules rules;
    /* This node's view of each member, indexed by node ID minus 1. */
    struct member_record *members;
    struct member_record own;        /* The node's latest announcement about itself. */
    struct member_record *announced; /* Every announcement by this node, across restarts. */
    uint32_t n_announced;
};

struct tracked_rumor {
    uint32_t origin;
    uint32_t generation;
    uint32_t number;
    uint64_t ordinal;
    uint64_t published_at;
    bool excused; /* True once the rumor has been reported as lost. */
    /* One bit per node, set if the node has received this rumor since its latest start. */
    uint8_t heard[NODES_TRACKED / 8];
};

struct gossip_check {
    struct check *check;
    struct gossip_node nodes[NODES_TRACKED + 1];
    bool seen;
    bool too_many;
    bool has_ended;    /* The run is shutting down, so the exits that follow lose nothing. */
    uint64_t quiet_at; /* The time of the latest fault or other disturbance. */
    /* The value of `quiet_at` at the last convergence check, so that each quiet period is checked
     * only once. */
    uint64_t checked_at;
    uint64_t next_poll_at; /* When to look again at whether the cluster has had time to settle. */
    struct tracked_rumor rumors[RUMORS_TRACKED];
    uint32_t n_rumors; /* The total number of rumors published, which may exceed RUMORS_TRACKED. */
};

bool rumor_has_reached(const struct tracked_rumor *p, uint32_t node);
void gossip_check_announcement(struct gossip_check *g, uint32_t node, const struct member_record *w,
                               bool began);
void gossip_check_belief(struct gossip_check *g, uint32_t node, const Gossip__Belief *b,
                         const struct member_record *now);
/* Checks that the nodes agree on the membership and have received every rumor. It does nothing
 * until the cluster has had time to settle. */
void gossip_check_convergence(struct gossip_check *g);
/* Says how long the run would have had to continue. Call this before the nodes are shut down. */
void gossip_explain_untested_agreement(struct gossip_check *g);

#endif
