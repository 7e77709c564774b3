/* The state that the narrator of two-phase commit keeps about recent transactions. */
#ifndef ORRERY_SUBJECTS_TWOPC_INCIDENTS_H
#define ORRERY_SUBJECTS_TWOPC_INCIDENTS_H

#include "incidents/narrator.h"
#include "twopc.pb-c.h"

enum { KEEPER }; /* The position of this setting in the narrator's `settings` array. */
enum { TRANSACTIONS_MAX = 128, CHANGES_MAX = 2 };

struct change {
    uint32_t node;
    int64_t by;
    char account[16];
};

struct transaction {
    uint32_t id, coordinator, client;
    uint32_t request; /* The incident that describes this transaction. */
    uint32_t blocked; /* The fault that keeps the participants from learning the outcome. */
    /* The incident that uses this transaction as an example, in the step `example_step`. */
    uint32_t example_in;
    const char *example_step;
    uint64_t operation; /* The event in which the coordinator last sent an operation. */
    struct event_ref began, prepared, first_vote, decided;
    uint64_t active_ns; /* When the coordinator last sent a request for this transaction. */
    node_set participants, voted_yes, in_doubt;
    node_set disconnected; /* The peers that had no connection when `operation` was sent. */
    Twopc__Outcome outcome;
    struct change changes[CHANGES_MAX];
    uint32_t n_changes;
};

struct story {
    struct transaction transactions[TRANSACTIONS_MAX];
    uint32_t next_slot;
    /* For each client, the incident of the user command that started its transaction. */
    uint32_t commands[NODE_SET_SIZE];
    /* For each participant, the incident of a pending command to vote no. */
    uint32_t vetoes[NODE_SET_SIZE];
    /* The last two messages that each client sent, newest first. */
    struct event_ref requests[NODE_SET_SIZE][2];
    node_set disconnected[NODE_SET_SIZE]; /* For each node, the peers whose connection is down. */
};

void twopc_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o);

#endif
