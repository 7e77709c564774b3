/* The transactions of an editable run, as story.c draws them and story_verdict.c judges them. */
#ifndef ORRERY_TWOPC_STORY_INTERNAL_H
#define ORRERY_TWOPC_STORY_INTERNAL_H

#include "history.pb-c.h"
#include "sim/edit/story.h"
#include "twopc.pb-c.h"

enum { NODES = FIGURE_LANES_MAX + 1 };

enum part_state {
    PART_NONE = 0,
    PART_ACTIVE = 1 << 0,
    PART_IN_DOUBT = 1 << 1,
    PART_COMMITTED = 1 << 2,
    PART_ABORTED = 1 << 3,
    PART_LOST = 1 << 4, /* A crash has erased its update. */
    PART_OPEN = PART_ACTIVE | PART_IN_DOUBT,
    PART_UNDONE = PART_ABORTED | PART_LOST,
};

struct part { /* What one bank does in one transaction. */
    enum part_state state;
    bool has_locked, writes, is_durable;
    bool is_negative;               /* Its update would leave a negative balance. */
    const Twopc__Changed **changes; /* The latest one for each account. */
    size_t n_changes;
    int64_t by;
    double timer_from, doubt_from, doubt_to, wait_from, wait_ms;
    Edit__Mark *lock;
};

struct txn {
    uint32_t id, coordinator;
    const History__Invoke *request; /* It is NULL if several requests make up the transaction. */
    const char *noun, *client, *answer;
    bool is_local, one_phase, has_ended, has_end_record, is_forgotten, was_found_in_log;
    bool is_resumed;    /* The restarted coordinator has found it in its log, and must act on it. */
    bool was_undecided; /* That log had only the list of banks, which presumed commit writes. */
    bool is_split;      /* At some moment, it was committed at one node and undone at another. */
    /* These are sets of nodes. A bank gives up before its vote, and guesses after it. */
    uint32_t ever_committed, ever_undone, overdrawn, gave_up, guessed, asked, recovered, waited;
    uint32_t gave_up_first;         /* The banks that gave up before there was a decision. */
    const Twopc__Decided *decision; /* The first one. */
    double decided_at, timer_from, first_commit_left;
    struct part parts[NODES];
};

struct bank {
    bool has_accounts, is_down;
    const char *owner;
    int64_t balance;
    double crashes_at;
    uint64_t last_request; /* The latest request that this node has started or refused. */
};

struct ledger {
    struct story_run *run;
    struct txn **txns;
    size_t n_txns;
    struct bank banks[NODES];
    Edit__Mark *total;
};

/* Returns the set of nodes whose part is in one of these states. */
uint32_t twopc_nodes_in(const struct txn *txn, unsigned states);
const char *twopc_dollars(const struct story_run *run, int64_t amount);
void twopc_conclude(const struct ledger *l);

#endif
