/* The state that the narrator of two-phase commit keeps about recent transactions. */
#ifndef ORRERY_SUBJECTS_TWOPC_INCIDENTS_H
#define ORRERY_SUBJECTS_TWOPC_INCIDENTS_H

#include "incidents/narrator.h"
#include "twopc.pb-c.h"

enum { TRANSACTIONS_MAX = 128, CHANGES_MAX = 3 };

struct change {
    uint32_t node;
    int64_t by;
    char account[16];
};

struct transaction {
    uint32_t id, coordinator, client;
    uint32_t request; /* The incident that describes this transaction. */
    uint32_t blocked; /* The fault that keeps the participants from learning the outcome. */
    uint32_t veto;    /* The command that made a participant vote no. */
    /* The incident that uses this transaction as an example, in the step `example_step`. */
    uint32_t example_in;
    const char *example_step;
    uint64_t operation; /* The event in which the coordinator last sent an operation. */
    struct event_ref began, prepared, first_vote, decided;
    uint32_t lock_holder; /* The transaction whose lock that operation is waiting for. */
    /* The latest decision request that arrived. Its answer may have to wait for a disk sync. */
    uint64_t inquiry;
    uint32_t inquirer;
    uint64_t last_vote_ns;
    uint64_t voted_ns[NODE_SET_SIZE]; /* When each yes vote had reached the disk. */
    uint64_t active_ns; /* When the coordinator last sent a request for this transaction. */
    node_set participants, voted_yes, in_doubt;
    node_set finished;     /* A vote that waits for a slow disk may be reported after its node has
                              finished. */
    node_set disconnected; /* The peers that had no connection when `operation` was sent. */
    node_set notified;     /* The participants to which the decision has been sent. */
    Twopc__Outcome outcome;
    struct change changes[CHANGES_MAX];
    uint32_t n_changes;
};

struct client_story {
    uint32_t command; /* The incident of the user command that started the current transaction. */
    struct event_ref sent[2]; /* The last two requests, newest first. */
    uint64_t delivered;       /* The send event of the latest request that a server has received. */
    uint64_t link_event;      /* The latest event that reported a change to a connection. */
};

struct story {
    struct transaction transactions[TRANSACTIONS_MAX];
    uint32_t next_slot;
    /* The first members. An added node gets no accounts, and a removed node takes its own with it.
     */
    node_set servers;
    uint32_t newest_id; /* The transaction that the coordinator began last. */
    bool declined;      /* The latest decision was an abort that says nothing about the faults. */
    uint32_t previous_action; /* The incident that the next fault or repair will follow. */
    struct client_story clients[NODE_SET_SIZE];
    /* The text, incident and connection of the user's latest read. */
    struct phrase read_text;
    uint32_t read;
    uint64_t reader;
    /* For each participant, the incident of a pending command to vote no. */
    uint32_t vetoes[NODE_SET_SIZE];
    node_set refused[NODE_SET_SIZE]; /* For each node, the peers that refused its last attempt. */
    node_set disconnected[NODE_SET_SIZE]; /* For each node, the peers whose connection is down. */
};

static inline uint32_t coordinator_of(const struct tracker *t)
{
    return set_next(((const struct story *)t->state)->servers, 0);
}

/* Names participants at the start of a sentence. The lab's three long names would fill the page. */
static inline struct phrase subject_of(const struct tracker *t, node_set participants)
{
    return phrase_of("%s", t->in_lab_sandbox && set_size(participants) == 3
                               ? "All three databases"
                               : NAMES(t, participants));
}

/* The nodes whose communication with the coordinator a fault or repair has changed. */
struct scope {
    node_set affected;
    node_set unmasked; /* The affected nodes that no other fault separates from the coordinator. */
};

/* incidents_status.c */
struct scope twopc_scope(const struct tracker *t, const struct incident *x);
void twopc_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o);

/* incidents_clients.c */
void twopc_on_client_event(struct tracker *t, const struct entry *e);
void twopc_on_veto_command(struct tracker *t);
void twopc_on_client_started(struct tracker *t, const void *trace);
void twopc_on_client_ended(struct tracker *t, const void *trace);
bool twopc_user_has_connected(const struct tracker *t);
void twopc_on_request_invoked(struct tracker *t, const void *trace);
bool twopc_awaits_read(const struct tracker *t);
void twopc_on_request_completed(struct tracker *t, const void *trace);

/* incidents_decisions.c */
/* Returns the incident that resumed the current node a moment ago, or NULL. */
struct incident *twopc_just_resumed(const struct tracker *t);
bool twopc_aborted_by_disconnect(const struct tracker *t, const Twopc__Decided *m);
void twopc_record_evidence(struct tracker *t, const struct transaction *txn,
                           const Twopc__Decided *m);
/* Adds the current node's no vote to `x`, unless `x` is NULL or already has one. */
void twopc_describe_no_vote(struct tracker *t, struct incident *x, const Twopc__Voted *m);
/* Records that the client of `x` got no answer, whether or not the transaction has been decided. */
void twopc_report_unknown_outcome(struct incident *x);
/* Adds the step `key` to `x`, unless `x` is NULL or already has that step. */
void twopc_describe_decision(struct tracker *t, struct incident *x, const char *key,
                             const struct transaction *txn, const Twopc__Decided *m);

/* incidents_links.c */
/* Returns the fault that explains why the current node has no connection to `peers`, or NULL. */
struct incident *twopc_cause_of_disconnect(const struct tracker *t, node_set peers);
/* Returns the latest action if it reconnected one of `peers` with the coordinator, or NULL. */
struct incident *twopc_latest_repair(const struct tracker *t, node_set peers);
void twopc_on_connection_changed(struct tracker *t, const struct entry *e);
/* Describes a message that was sent before its recipient resumed. */
void twopc_describe_backlog(struct tracker *t, const struct entry *receive);
/* Describes a Commit or Abort message if it repeats an earlier one. */
void twopc_describe_retransmission(struct tracker *t, struct transaction *txn,
                                   const struct entry *send);

#endif
