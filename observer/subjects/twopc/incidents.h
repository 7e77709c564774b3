/* The state that the narrator of two-phase commit keeps about recent transactions. */
#ifndef ORRERY_SUBJECTS_TWOPC_INCIDENTS_H
#define ORRERY_SUBJECTS_TWOPC_INCIDENTS_H

#include "incidents/narrator.h"
#include "twopc.pb-c.h"

enum { TRANSACTIONS_MAX = 128, CHANGES_MAX = 3 };

struct change {
    uint32_t node;
    int64_t by;
    char account[24], balance[24];
};

/* The coordinator's situation when it made a decision. The Decided event may come much later,
 * because it waits for the disk. */
struct trigger {
    uint64_t ns;
    node_set sender, connected;
    node_set lost; /* The peer whose connection had just broken. */
};

struct transaction {
    uint32_t id, coordinator, client;
    uint32_t request;   /* The incident that describes this transaction. */
    uint32_t blocked;   /* The fault that keeps the participants from learning the outcome. */
    uint32_t veto;      /* The command that made a participant vote no. */
    uint32_t manual[2]; /* The latest `decide` commands that aborted and committed it. */
    /* The incident that uses this transaction as an example, in the step `example_step`. */
    uint32_t example_in;
    const char *example_step;
    uint64_t operation; /* The event in which the coordinator last sent an operation. */
    struct event_ref began, prepared, first_vote, decided;
    struct trigger trigger;
    uint64_t inquiry; /* The latest decision request that arrived. */
    uint32_t inquirer;
    uint64_t last_vote_ns;
    uint64_t voted_ns[NODE_SET_SIZE]; /* When each yes vote had reached the disk. */
    uint64_t active_ns;               /* When the coordinator's current timeout began. */
    node_set participants, voted_yes, in_doubt, finished, committed;
    node_set workers, latest_worker; /* The participants that have been sent operations. */
    uint32_t behind;   /* The transaction for whose lock the latest operation had to wait, or 0. */
    node_set slow;     /* The participants that had to write their vote to a slow disk. */
    node_set notified; /* The participants to which the decision has been sent. */
    bool voting, one_phase;
    bool single_command; /* The tracker ends `request` when the coordinator replies. */
    Twopc__Outcome outcome;
    struct change changes[CHANGES_MAX];
    uint32_t n_changes;
};

struct node_story {
    uint32_t veto;            /* The pending command that tells a participant to vote no. */
    uint32_t payment;         /* The command that started a client's current transaction. */
    uint32_t transaction;     /* The incident that the coordinator opened for that transaction. */
    size_t n_commands;        /* The length of that transaction. */
    bool interactive;         /* The user has sent BEGIN to this node. */
    uint32_t server;          /* The recipient of a client's latest request. */
    struct event_ref sent[2]; /* A client's last two requests, newest first. */
    uint64_t link_event;      /* The latest event that reported a change to a connection. */
    node_set connected, lost; /* `lost` is the connection that `link_event` ended, if any. */
};

struct story {
    struct transaction transactions[TRANSACTIONS_MAX];
    struct node_story nodes[NODE_SET_SIZE];
    uint32_t next_slot;
    node_set servers;   /* The first members, which are the only ones with accounts. */
    uint32_t newest_id; /* The transaction that the coordinator began last. */
    bool declined;      /* The latest decision was an abort that says nothing about the faults. */
    uint32_t previous_action; /* The incident that the next fault or repair will follow. */
    uint64_t trouble;         /* The latest event that showed a timeout or a failed connection. */
};

static inline struct story *story_of(const struct tracker *t)
{
    return t->state;
}

#define FOR_TRANSACTIONS(txn, t)                                                                   \
    for (struct transaction * (txn) = story_of(t)->transactions;                                   \
         (txn) < story_of(t)->transactions + TRANSACTIONS_MAX; (txn)++)

static inline uint32_t coordinator_of(const struct tracker *t)
{
    return set_next(story_of(t)->servers, 0);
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

/* incidents.c */
struct transaction *twopc_find_transaction(const struct tracker *t, uint64_t id);
/* Draws the Prepare and Vote messages so far, for `step` or else for their usual steps. */
void twopc_draw_voting(struct tracker *t, struct incident *x, const struct transaction *txn,
                       const char *step);
/* Makes `txn` the example that the incident describes in detail, unless it already has one. Returns
 * whether `txn` is the example. */
bool twopc_select_example(struct tracker *t, struct incident *x, const struct transaction *txn);

/* incidents_status.c */
struct scope twopc_scope(const struct tracker *t, const struct incident *x);
void twopc_describe_status(const struct tracker *t, const struct incident *x, struct outlook *o);

/* incidents_clients.c */
void twopc_on_client_request(struct tracker *t, const struct entry *send);
void twopc_on_veto_command(struct tracker *t);
void twopc_on_client_started(struct tracker *t, const void *trace);
void twopc_on_client_ended(struct tracker *t, const void *trace);
bool twopc_serves_user(const struct tracker *t);
void twopc_on_request_invoked(struct tracker *t, const void *trace);
/* Records that the client of `x` got no answer, whether or not the transaction has been decided. */
void twopc_report_unknown_outcome(struct incident *x);

/* incidents_decisions.c */
/* Returns the nodes that the coordinator did not hear from, if that is why it aborted. */
node_set twopc_silent_nodes(const struct transaction *txn, const Twopc__Decided *m);
void twopc_record_evidence(struct tracker *t, const struct transaction *txn,
                           const Twopc__Decided *m);
/* The two functions below add a step to `x`, unless `x` is NULL or already has that step. */
void twopc_describe_no_vote(struct tracker *t, struct incident *x, const struct transaction *txn);
void twopc_describe_decision(struct tracker *t, struct incident *x, const char *key,
                             const struct transaction *txn, const Twopc__Decided *m);

/* incidents_outcomes.c */
void twopc_report_decision(struct tracker *t, const struct transaction *txn,
                           const Twopc__Decided *m);
/* Reports that the transaction waits for the lock of an unreachable client, if it does. */
void twopc_report_lock_wait(struct tracker *t, const struct transaction *txn);
/* Does the same for every transaction. Call it after each fault. */
void twopc_review_lock_waits(struct tracker *t);
void twopc_report_doubt(struct tracker *t, const struct transaction *txn);
void twopc_report_end_of_doubt(struct tracker *t, uint32_t transaction);
void twopc_report_unanswered_client(struct tracker *t, uint32_t server, uint64_t since_ns);
struct causes twopc_find_blockers(const struct tracker *t, node_set participants);

/* incidents_faults.c */
/* Returns the fault that explains why the current node has no connection to `peers`, or NULL. */
struct incident *twopc_cause_of_disconnect(const struct tracker *t, node_set peers);
void twopc_attribute_abort(struct tracker *t, struct transaction *txn, const Twopc__Decided *m);
void twopc_describe_first_commit(struct tracker *t, struct transaction *txn);
void twopc_describe_inquiry(struct tracker *t, struct transaction *txn);
/* Describes a message that was sent before its recipient resumed. */
void twopc_describe_backlog(struct tracker *t, const struct entry *receive);
void twopc_describe_retransmission(struct tracker *t, const struct transaction *txn, node_set to);

#endif
