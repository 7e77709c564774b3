/* The state that the parts of the gossip narrator share. */
#ifndef ORRERY_SUBJECTS_GOSSIP_INCIDENTS_H
#define ORRERY_SUBJECTS_GOSSIP_INCIDENTS_H

#include "gossip.pb-c.h"
#include "incidents/narrator.h"

enum { UPDATES_MAX = 16, DRAWN_MAX = 16 };

struct belief {
    Gossip__Rank rank;
    bool known;
    uint32_t generation, incarnation;
    uint64_t since_ns; /* When the rank last changed. */
    uint32_t incident; /* The incident that explains the suspicion. */
    /* The number of gossip hops over which this report about the member has traveled. */
    uint32_t hops;
};

/* A node's latest indirect probe. */
struct probe {
    uint32_t incident; /* The incident that shows this probe as an example, or 0. */
    uint32_t target, number;
    struct event_ref asked; /* The first request to a helper. */
    node_set helpers;
};

/* A ping that a helper sent on behalf of another node. */
struct relayed_ping {
    uint64_t ordinal;
    uint32_t target, number;
};

struct update {
    uint32_t incident, origin, generation, number;
};

struct story {
    struct belief beliefs[NODE_SET_SIZE][NODE_SET_SIZE]; /* Indexed by [observer][member]. */
    /* The event in which each node last pinged each other node, indexed by [sender][target]. */
    struct event_ref pings[NODE_SET_SIZE][NODE_SET_SIZE];
    struct relayed_ping relayed[NODE_SET_SIZE][NODE_SET_SIZE]; /* Indexed by [helper][prober]. */
    struct probe probes[NODE_SET_SIZE];
    node_set probing; /* The nodes whose example probes are still in progress. */
    struct update updates[UPDATES_MAX];
    size_t n_updates;
};

/* incidents_updates.c */
void gossip_on_rumor_published(struct tracker *t, const void *trace);
void gossip_on_rumor_received(struct tracker *t, const void *trace);
/* Rewrites the status of each recent update. Call it when nodes or links change. */
void gossip_refresh_updates(const struct tracker *t);
/* Mentions an update that was published before the repair `x` and has not reached all connected
 * nodes yet. */
void gossip_append_pending_update(const struct tracker *t, const struct incident *x,
                                  struct outlook *o);

/* incidents_status.c */
/* Returns the running nodes in `observers` that consider one of `members` to be in a state from
 * `low` to `high`. The states are ordered alive, suspected, dead. */
node_set gossip_believers(const struct tracker *t, node_set observers, node_set members,
                          Gossip__Rank low, Gossip__Rank high);
/* Returns the running members that can reach no peer, or an empty set if all of them are isolated.
 */
node_set gossip_isolated_members(const struct tracker *t);
/* Returns the running nodes that are suspected or considered dead by a peer that can reach them. */
node_set gossip_wrongly_suspected(const struct tracker *t);
/* Returns the running nodes, other than `members`, that still consider one of `members` alive or
 * merely suspected. */
node_set gossip_unaware_of_death(const struct tracker *t, node_set members);
/* Returns the nodes that the fault `x` is keeping stopped or cut off from the rest. */
node_set gossip_lost_members(const struct tracker *t, const struct incident *x);
void gossip_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o);

static inline bool is_network_fault(const struct incident *x)
{
    return x->verb == VERB(CUT) || x->verb == VERB(LINK) || x->verb == VERB(HOLD);
}

#endif
