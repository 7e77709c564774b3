/* What the files of two-phase commit share. Every node has both halves, and talks to itself as to
 * others: the first member coordinates and keeps nothing, the others keep accounts, and coordinate
 * what they are asked for these alone.
 *
 *   twopc.c        the step: which input goes where
 *   rules.c        settings
 *   journal.c      the log: records written, read back, and replaced by a snapshot
 *   view.c         the visible state
 * the coordinator:
 *   port.c         clients: requests, replies, and what each is at
 *   commands.c     what Redis commands mean here
 *   told.c         the history of all that clients asked
 *   transaction.c  both phases
 *   deadlock.c     who waits for whom
 *   keeper.c       Raft beside every node, where that keeps the decisions
 * a participant:
 *   participant.c  votes, and what follows from a decision
 *   work.c         operations, under locks
 *   accounts.c     what is kept, and changes that stand beside it
 *   locks.c        the lock table */
#ifndef ORRERY_TWOPC_STATE_H
#define ORRERY_TWOPC_STATE_H

#include "core/fsm.h"
#include "machine/connection.h"
#include "machine/table.h"
#include "protocols/twopc/rules.h"

enum {
    KEY_MAX = 64,
    VALUE_MAX = 1024,
    OPERATIONS_MAX = 128, /* Of one request: effects of a step are bounded. */
    ACCOUNTS_OPENED_MAX = 256,
    CHANGES_MAX = 1024,     /* Of one transaction at one participant. */
    TRANSACTIONS_MAX = 100, /* At a time: when one ends, all others may be told. */
    REQUESTS_MAX = 1024,    /* Of one client, that wait for their turn. */
    LOCK_BUCKETS = 1024,
    MEMBERS_MAX = 40,
    NUMBERS_EACH = 100000000, /* Transactions of each member have numbers of their own. */
    WHY_MAX = 160,
    LINES_SHOWN = 8,
    ACCOUNTS_SHOWN = 64,
};

struct request;
struct resp_writer;

/* --- the coordinator --- */

enum transaction_state {
    TRANSACTION_OVER,
    TRANSACTION_OPEN,       /* Its client works. */
    TRANSACTION_VOTING,     /* The first phase. */
    TRANSACTION_COMMITTING, /* The second: it is decided, and not acknowledged by all. */
    TRANSACTION_ABORTING,
};
extern const struct fsm_table twopc_transaction_machine;

struct member { /* A participant, as the coordinator knows it. */
    node_id node;
    uint32_t pieces; /* Of work, sent to it. */
    bool working;    /* The last of them is not answered. */
    bool voted;
    bool yes;
    bool hears;    /* It must be told what was decided, */
    bool owes;     /* and acknowledge it. */
    bool differ;   /* It did otherwise. */
    uint8_t *done; /* Its newest Done, packed. */
    size_t done_len;
    uint32_t *waits_for; /* Transactions. */
    uint32_t n_waits_for;
    uint8_t waits_at[KEY_MAX];
    uint8_t waits_at_len;
};

struct transaction {
    struct transaction *next;
    uint32_t number;
    uint8_t state;
    bool one_phase;
    uint64_t question; /* To Raft, about its commit; 0: none. */
    bool collecting;   /* Whom it asks stands in the log. */
    bool logged;       /* Its decision does, */
    bool commits;      /* and is this one; while a life begins. */
    Twopc__Way way;
    struct client *client;        /* NULL: its client is gone. */
    nsec due;                     /* Of its time-out, or to tell again. */
    node_id lost;                 /* The link to this participant broke: it is aborted. */
    struct {                      /* The search for a circle: */
        uint32_t number;          /* this one came here, */
        struct transaction *from; /* from one that waits for it, */
        const struct member *at;  /* there. */
    } search;
    uint32_t n_members;
    struct member *members; /* As many as there are participants. */
};

/* What a request that was answered on arrival does to the transaction, once the requests that came
 * before it are done. A later value includes the earlier ones. */
enum interruption { INTERRUPT_NONE, INTERRUPT_ERROR, INTERRUPT_RESET };

struct client {
    struct client *next;
    client_id id;
    struct transaction *transaction;
    bool explicit;  /* It said BEGIN. */
    uint64_t since; /* The request by which it did, among those that wait; 0: none. */
    bool failed;    /* What it began is over, and it was not told yet, or did not say ROLLBACK. */
    char why[WHY_MAX];     /* It failed. */
    struct request *first; /* Under way, if `busy`; the others wait. */
    struct request *last;
    uint32_t n;
    bool busy;
    enum interruption due; /* Takes effect before `first` starts. */
};

/* --- a participant --- */

enum part_state {
    PART_OVER,
    PART_ACTIVE,   /* It may still be aborted here. */
    PART_PREPARED, /* In doubt: it said yes. */
};
extern const struct fsm_table twopc_part_machine;

struct write { /* Seen by its transaction only. */
    struct write *next;
    uint32_t version;
    bool absent; /* Deleted. */
    uint32_t key_len;
    uint32_t value_len;
    uint8_t bytes[]; /* The key, then the value. */
};

struct lock;

struct hold {
    struct hold *next; /* Of the lock. */
    struct hold *more; /* Of the transaction. */
    struct lock *lock;
    struct part *part;
    bool exclusive;
};

struct part { /* Of a transaction, here. */
    struct part *next;
    uint32_t transaction;
    uint8_t state;
    Twopc__Way way;
    uint32_t pieces;
    nsec since;        /* Its first lock. */
    nsec yes_at;       /* PART_PREPARED */
    nsec ask_at;       /* Then: when it asks what was decided. */
    uint64_t question; /* To Raft. */
    struct write *changes;
    uint32_t n_changes;
    struct hold *holds;
    struct lock *waits; /* For this one. */
    bool waits_exclusive;
    nsec waits_since;
    uint64_t waits_told;       /* A hash of those it waits for, as the coordinator knows them. */
    struct part *next_waiting; /* In the lock's queue. */
    struct part *next_ready;   /* It got its lock, and goes on. */
    bool ready;
    bool orphan;   /* The link to the coordinator broke: it is given up, unless it said yes. */
    uint8_t *work; /* A piece that is not done, packed. */
    size_t work_len;
};

struct lock {
    struct lock *next; /* In its bucket. */
    struct hold *holds;
    struct part *queue;
    nsec since;
    uint32_t key_len;
    uint8_t key[];
};

struct over { /* What was done here, until nobody can ask for it. */
    uint32_t transaction;
    bool committed;
    lsn lazy;  /* Its record, if no sync was asked for that. */
    bool owes; /* It is acknowledged once that is on the disk. */
};

struct twopc {
    struct memory *memory;
    struct twopc_rules rules;
    node_id self;
    const node_id *members;
    uint32_t n_members;
    uint32_t place;            /* Of this one among them. */
    uint32_t n_instances;      /* On each node. */
    bool cut_off[MEMBERS_MAX]; /* By place: the link to it broke, and did not come back. */
    bool started;
    nsec now;

    struct connections connections;
    struct client *clients;
    bool turns;                       /* One of them may have a request to begin with. */
    uint64_t asked;                   /* By orders. */
    uint64_t kept;                    /* Questions to Raft. */
    struct transaction *transactions; /* Ascending. */
    uint32_t n_transactions;
    uint32_t number;   /* Of the newest, counted from 1, */
    uint32_t reserved; /* and how far numbers may be used, */
    uint32_t first;    /* in this life from here on. */
    uint32_t searches;
    uint32_t committed;
    uint32_t aborted;

    struct table accounts; /* The lsn of an entry says how often it was written. */
    struct lock *locks[LOCK_BUCKETS];
    struct part *parts;
    struct part *ready;
    struct over *over;
    uint32_t n_over;
    uint32_t over_room;
    bool veto; /* The next vote is no: a user wants it. */

    lsn last;                       /* Record, */
    lsn durable;                    /* the newest on the disk, */
    uint64_t log_bytes;             /* and bytes since the snapshot. */
    Twopc__Line lines[LINES_SHOWN]; /* Its newest lines, a ring. */
    uint32_t n_lines;
};

/* A message to another half, with what all of them say. */
Twopc__Message twopc_message(const struct twopc *n);
void *twopc_alloc(struct twopc *n, size_t size); /* Never NULL: what is asked for is bounded. */
bool twopc_has_room(const struct twopc *n);      /* For more that clients want kept. */
node_id twopc_keeper(const struct twopc *n, struct bytes key); /* Of an account. */
node_id twopc_coordinator(const struct twopc *n, uint32_t transaction);
static inline ProtobufCBinaryData twopc_binary(struct bytes b)
{
    return (ProtobufCBinaryData){b.len, (uint8_t *)(uintptr_t)b.base};
}

/* journal.c */
/* Sends and replies that follow wait for a forced record, and Logged tells when it is there. */
void journal_write(struct twopc *n, const Twopc__Record *r, bool forced, struct out *out);
void journal_recover(struct twopc *n, const struct input *in, struct out *out);
void journal_open(struct twopc *n, struct out *out); /* The first life: accounts are opened. */
void journal_tidy(struct twopc *n, struct out *out); /* A snapshot, where the log has grown. */

/* port.c */
extern const struct call_kind *const twopc_calls[];
void port_request(struct twopc *n, const struct input *in, struct out *out);
const char *port_order(struct twopc *n, const struct input *in, struct out *out); /* Or why not. */
void port_disconnect(struct twopc *n, client_id client, struct out *out);
void port_worked(struct twopc *n, struct transaction *t, struct out *out);
/* `why` is NULL where it committed. */
void port_decided(struct twopc *n, struct transaction *t, const char *why, struct out *out);
void port_go_on(struct twopc *n, struct out *out); /* With requests that waited for their turn. */

/* commands.c */
struct operations {
    Twopc__Operation all[OPERATIONS_MAX];
    uint32_t n;
};
/* Adds those of a call. NULL, or what is wrong with it: then none. */
const char *command_read(const struct bytes *args, uint32_t n, struct operations *into);
/* The reply to the command of this name, from the results of its `n` operations. */
void command_reply(struct bytes name, Twopc__Result *const *results, uint32_t n, bool resp3,
                   struct resp_writer *w);

/* told.c */
enum verb { VERB_DATA, VERB_BEGIN, VERB_COMMIT, VERB_ROLLBACK };
struct told {
    client_id client;
    uint64_t request;
    uint64_t since; /* See core/history.h. */
    enum verb verb;
};
void told_invoke(const struct told *t, const struct operations *ops, struct out *out);
/* With the reply. `failed`: nothing of it happened; then there are no results. */
void told_complete(const struct told *t, const struct operations *ops,
                   Twopc__Result *const *results, bool failed, struct out *out);

/* transaction.c */
struct transaction *transaction_find(const struct twopc *n, uint32_t number);
struct transaction *transaction_begin(struct twopc *n, struct client *s, struct out *out);
void transaction_work(struct twopc *n, struct transaction *t, const struct operations *ops,
                      struct out *out);
void transaction_commit(struct twopc *n, struct transaction *t, struct out *out);
/* Before it is decided. `by`: who is the cause, or NODE_NONE; `text` is for its client. */
void transaction_abort(struct twopc *n, struct transaction *t, Twopc__Reason why, node_id by,
                       const char *text, struct out *out);
void transaction_done(struct twopc *n, const Twopc__Done *m, node_id from, struct bytes packed,
                      struct out *out);
void transaction_vote(struct twopc *n, const Twopc__Vote *m, node_id from, struct out *out);
void transaction_ack(struct twopc *n, const Twopc__Ack *m, node_id from, struct out *out);
void transaction_question(struct twopc *n, const Twopc__Question *m, node_id from, struct out *out);
void transaction_kept(struct twopc *n, struct transaction *t, bool commit, struct out *out);
void transactions_link(struct twopc *n, node_id peer, bool up);
void transaction_recover(struct twopc *n, const Twopc__Record *r);
Twopc__Record *transaction_record(const struct transaction *t, struct out *out); /* Or NULL. */
void transactions_wake(struct twopc *n, struct out *out);
nsec transactions_deadline(const struct twopc *n);
uint32_t transactions_ended(const struct twopc *n); /* All below this number are. */

/* deadlock.c */
void deadlock_waiting(struct twopc *n, const Twopc__Waiting *m, node_id from, struct out *out);

/* keeper.c */
bool keeper_there(const struct twopc *n);
/* What is proposed first for a transaction stands. Returns the number of the question. */
uint64_t keeper_propose(struct twopc *n, uint32_t transaction, bool commit, struct out *out);
void keeper_forget(struct twopc *n, uint32_t transaction, struct out *out);
void keeper_answer(struct twopc *n, const struct input *in, struct out *out);

/* participant.c */
struct part *part_find(const struct twopc *n, uint32_t transaction);
uint32_t parts_count(const struct twopc *n);
void part_prepare(struct twopc *n, const Twopc__Prepare *m, struct out *out);
/* `owed`: it must be acknowledged. */
void part_decision(struct twopc *n, uint32_t transaction, bool commit, bool owed, struct out *out);
void part_kept(struct twopc *n, struct part *p, bool commit, struct out *out);
const char *part_order(struct twopc *n, const struct input *in, struct out *out); /* Or why not. */
void part_recover(struct twopc *n, const Twopc__Record *r);
void parts_start(struct twopc *n, struct out *out);
void parts_durable(struct twopc *n, lsn upto, struct out *out);
void parts_link_down(struct twopc *n, node_id peer);
/* Nobody will ask for transactions of this coordinator below the number. */
void parts_ended(struct twopc *n, node_id coordinator, uint32_t below);
void parts_wake(struct twopc *n, struct out *out);
nsec parts_deadline(const struct twopc *n);

/* work.c */
void work_take(struct twopc *n, const Twopc__Work *w, node_id from, struct bytes packed,
               struct out *out);
void work_go_on(struct twopc *n, struct out *out); /* Those that got their locks meanwhile. */

/* accounts.c */
struct seen {
    struct bytes value; /* base NULL: there is none. */
    uint32_t version;
};
/* As a transaction sees it; NULL: as all others do. Good until it is changed. */
struct seen account_look(const struct twopc *n, const struct part *p, struct bytes key);
void account_put(struct twopc *n, const Twopc__Account *a);
/* All of them, for a snapshot; up to `max`. */
size_t accounts_all(const struct twopc *n, size_t max, Twopc__Account ***into, struct out *out);

/* Returns by how much it differs from what all others see. */
int64_t change_put(struct twopc *n, struct part *p, const Twopc__Account *a);
void changes_apply(struct twopc *n, const struct part *p);
void changes_free(struct twopc *n, struct part *p);
size_t changes_all(const struct twopc *n, const struct part *p, Twopc__Account ***into,
                   struct out *out);
static inline struct bytes change_key(const struct write *c)
{
    return bytes_of(c->bytes, c->key_len);
}
static inline struct bytes change_value(const struct write *c)
{
    return bytes_of(c->bytes + c->key_len, c->value_len);
}

/* locks.c */
/* True: it holds it. False: it waits, and is ready later. */
bool lock_take(struct twopc *n, struct part *p, struct bytes key, bool exclusive, struct out *out);
void locks_open(struct twopc *n, struct part *p, struct out *out); /* All of a transaction's. */
/* Whom it waits for; up to `max` into `all`. */
uint32_t lock_holders(const struct part *p, uint32_t *all, uint32_t max);
static inline struct bytes lock_key(const struct lock *l)
{
    return bytes_of(l->key, l->key_len);
}

/* view.c */
void twopc_view(const void *core, struct out *out);

#endif
