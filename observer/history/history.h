/* A whole history of clients, however it was told: in a file, or by the events of a run. */
#ifndef ORRERY_HISTORY_HISTORY_H
#define ORRERY_HISTORY_HISTORY_H

#include "history/datatype.h"
#include "history/operation.h"

#define NOBODY UINT32_MAX /* In place of the index of an operation. */

struct operations {
    struct operation **all;
    uint32_t n;
    uint32_t cap;
};

void operations_add(struct operations *l, struct operation *o);
void operations_add_copy(struct operations *l, const struct operation *o);
void operations_sort(struct operations *l); /* In the order of their invocations. */
void operations_free(struct operations *l); /* And what is in it. */

struct transactions; /* history/transactions/transactions.h */

/* A record of a partition, as it was sent or polled. */
struct logged {
    uint32_t key; /* Its partition. */
    uint32_t value;
    int64_t offset;
};
#define OFFSET_UNKNOWN INT64_MIN

/* What the user knows about a bank that its history does not say. */
struct bank_rules {
    bool has_total;
    int64_t total;
    bool no_overdraft, allow_overdraft;
};

struct history {
    struct datatype datatype;
    struct words keys;
    struct words clients;         /* Their names; operation.client is a word of them. */
    struct operations operations; /* In the order of their invocations. Owned. */
    uint32_t *elements;           /* Of all lists that were read; owned. */
    size_t n_elements, elements_cap;
    struct logged *logged; /* All that were sent or polled; owned. */
    size_t n_logged, logged_cap;
    bool log;         /* Of partitions: what was sent there, and polled. */
    bool keyed_log;   /* Its partitions are called keys, as in Maelstrom. */
    uint32_t initial; /* Of each key; VALUE_ANY: not known. */
    uint32_t *first;  /* By key, where more is known (unwritten.h); may be NULL. */
    bool going;       /* What was there at first may go by itself (datatype.h). */
    uint64_t untold;  /* The first event of an operation on more keys than are told; 0: none. */
    uint32_t cut;     /* The line at which the file ends in mid-operation; 0: it is complete. */
    /* Says how a file's times contradict the order of its lines. It is empty if they agree. */
    char order_note[320];
    bool has_two_orders; /* They contradict it, and either of the two may be right. */
    bool unasked;        /* Some operations have a completion but no invocation. */
    bool empty_start;    /* Keys are assumed to start empty because of the file's format. */
    bool initial_given;  /* The user has stated `initial`, so it is no guess. */
    uint32_t unread;     /* So many reads told nothing. */
    bool typed; /* Words of keys and values are EDN: a string begins with ", a keyword with :. */
    /* Its queue is checked as a separate queue for each value, so the keys are not names. */
    bool unordered;
    bool lock; /* Its register is one: compare-and-set acquires or releases it. */
    /* A write may have had a condition that is told with its answer alone, by its being refused. */
    bool conditional;
    /* From here on nobody did anything to the system, and asked no more than clients do; 0: nobody
     * ever did, or it is not told. */
    uint64_t calm, calm_ns;
    uint64_t deadline_ns; /* Searches stop at this time of now_awake(); 0: never. */
    bool numbered;        /* Versions are told: action.number is which it read or made. */
    bool bank;            /* Transfers between accounts, and what there is in all of them. */
    struct bank_rules bank_rules;
    bool sets;                   /* Transactions read sets, so h->elements are in no order. */
    bool transactional;          /* Its operations are transactions; */
    struct transactions *judged; /* what is known of them. NULL: nothing yet. */
};

void history_init(struct history *h, bool brief);
void history_free(struct history *h);
uint32_t history_first(const struct history *h, uint32_t key);       /* Its value before it all. */
uint32_t history_first_state(const struct history *h, uint32_t key); /* The same of a datatype. */

/* Chooses whether a read of nil found its register empty, or has no result, as in Knossos. */
void history_count_nil_reads(struct history *h, bool counts);

uint32_t history_succeeded(const struct history *h); /* How many operations were acknowledged. */
/* By operation: the latest one of its client that was acknowledged before it was invoked, or
 * NOBODY. One that timed out precedes nothing, since it may take effect at any time. To be freed.
 */
uint32_t *history_predecessors(const struct history *h);

/* "write k0 '5'", "read k0: '5'": fit for terminals, and short. */
void history_print_operation(const struct history *h, const struct operation *o, struct buf *into);
void history_print_key(const struct history *h, uint32_t key, struct buf *into); /* " k0" */
void history_print_value(const struct history *h, uint32_t value, struct buf *into);

#endif
