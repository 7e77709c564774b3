/* Stages the fault aimed-reelection, which tests what a Raft follower says after a long wait for
 * its disk. The adversary runs it, because each step depends on who wins an election.
 *
 * While the follower writes a leader's entries, that leader is deposed, loses the entries, and is
 * elected again. If the old acknowledgments then count in the new term, the leader commits other
 * entries at the same indexes without a majority. The schedule needs at least five nodes. */
#ifndef ORRERY_SIM_REELECTION_H
#define ORRERY_SIM_REELECTION_H

#include "sim/campaign/trial.h"

enum reelection_step {
    REELECTION_IDLE,
    REELECTION_STARTING,    /* No leader is known yet. */
    REELECTION_STALLED,     /* The follower receives entries that the majority never sees. */
    REELECTION_DEPOSING,    /* The majority elects a successor. */
    REELECTION_OVERWRITING, /* The successor replaces those entries in the leader's log. */
    REELECTION_CAMPAIGNING, /* Only the first leader can win. */
    REELECTION_ANNOUNCING,  /* The follower learns the new term. */
    REELECTION_COUNTING,    /* The leader is one acknowledgment short of a majority. */
};

struct reelection {
    enum reelection_step step;
    uint32_t nodes, clients; /* `clients` is the node that runs the clients, or 0. */
    uint32_t leader, follower, successor;
    uint64_t due_ms; /* The current step lasts at least until this time. */
    bool paused;
    /* Receives each command, which is due at once. */
    void (*run)(void *context, const char *command);
    void *context;
};

/* Takes the next step if it is due. `winner` won the latest election, or is 0. */
void reelection_advance(struct reelection *e, uint64_t now_ms, uint32_t winner, struct random *r);
/* Repairs the faults that are in effect. */
void reelection_end(struct reelection *e);

#endif
