/* The state that the parts of the gossip narrator share. */
#ifndef ORRERY_SUBJECTS_GOSSIP_INCIDENTS_H
#define ORRERY_SUBJECTS_GOSSIP_INCIDENTS_H

#include "gossip.pb-c.h"
#include "incidents/detection.h"

#define RANK(name) GOSSIP__RANK__##name

enum { UPDATES_MAX = 16 };
/* Sets of ranks. */
enum { ALIVE = 1 << RANK(ALIVE), SUSPECTED = 1 << RANK(SUSPECTED), DEAD = 1 << RANK(DEAD) };

struct belief {
    uint32_t generation, incarnation;
    uint64_t since_ns; /* When the rank last changed. */
    uint32_t incident; /* The incident that explains the suspicion. */
    uint32_t shown_in; /* The incident that has drawn the current rank. */
    uint32_t hops;     /* How far the latest report of the member's death had traveled. */
};

/* A node's latest indirect probe. */
struct probe {
    uint32_t example; /* The incident that shows this probe while it is in progress, or 0. */
    uint32_t target, number;
    struct event_ref asked; /* The first request to a helper. */
    node_set helpers;
    uint64_t relayed[NODE_SET_SIZE]; /* The event in which each helper pinged the target. */
};

struct update {
    uint32_t incident, origin, generation, number;
};

struct story {
    node_set believers[NODE_SET_SIZE][RANK(DEAD) + 1];    /* Indexed by [member][rank]. */
    struct belief beliefs[NODE_SET_SIZE][NODE_SET_SIZE];  /* Indexed by [observer][member]. */
    struct event_ref pings[NODE_SET_SIZE][NODE_SET_SIZE]; /* The latest, by [sender][target]. */
    struct probe probes[NODE_SET_SIZE];
    uint32_t commands[NODE_SET_SIZE]; /* The latest `leave` or `forget` for each member. */
    node_set detecting;               /* The nodes on which `membership` is turned on. */
    node_set departed;                /* The nodes that have left, or know that they are banned. */
    struct update updates[UPDATES_MAX];
    size_t n_updates;
};

/* incidents_updates.c */
void gossip_on_rumor_published(struct tracker *t, const void *trace);
void gossip_on_rumor_received(struct tracker *t, const void *trace);
/* Rewrites the status of each recent update. Call it when nodes, links or settings change. */
void gossip_refresh_updates(const struct tracker *t);
/* Names the connected nodes that still lack the newest update, if it precedes the repair `x`. */
void gossip_append_pending_update(const struct tracker *t, const struct incident *x,
                                  struct outlook *o);

/* incidents_outcomes.c */
void gossip_report_belief(struct tracker *t, const Gossip__Belief *m);
void gossip_report_unreachable_seeds(struct tracker *t);
bool gossip_cannot_join(const struct tracker *t, node_set nodes);

/* incidents_status.c */
/* Returns the running nodes that give one of `ranks` to one of `members`. */
node_set gossip_believers(const struct tracker *t, node_set members, unsigned ranks);
/* Returns the running nodes that are suspected or considered dead by a peer that can reach them. */
node_set gossip_wrongly_suspected(const struct tracker *t);
/* Returns the nodes that the fault `x` is keeping stopped or cut off from the rest. */
node_set gossip_lost_members(const struct tracker *t, const struct incident *x);
/* Returns the nodes that must consider the `lost` members dead before the detection is complete. */
node_set gossip_witnesses(const struct tracker *t, node_set lost);
void gossip_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o);

/* Returns the members that have not left the group. */
static inline node_set gossip_group(const struct tracker *t)
{
    const struct story *story = t->state;
    return t->all & ~(story->departed & story->detecting);
}

#endif
