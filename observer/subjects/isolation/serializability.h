/* Answers whether a schedule is serializable, both as it was written and as the database ran it.
 * The two can differ, because the database delays and aborts transactions, and buffers writes. */
#ifndef ORRERY_SUBJECTS_ISOLATION_SERIALIZABILITY_H
#define ORRERY_SUBJECTS_ISOLATION_SERIALIZABILITY_H

#include "incidents/phrase.h"
#include "isolation.pb-c.h"

/* These are the protocol's limits. Transactions are numbered from 1. */
enum { TXN_SLOTS = 7, SCHEDULE_KEYS = 8, SCHEDULE_OPERATIONS = 32, SCHEDULE_TEXT_SIZE = 24 };

struct schedule_key {
    char name[SCHEDULE_TEXT_SIZE], initial[SCHEDULE_TEXT_SIZE], committed[SCHEDULE_TEXT_SIZE];
    /* For each transaction, the version that it committed, or 0, and the set of those it read. */
    uint64_t wrote[TXN_SLOTS];
    unsigned read[TXN_SLOTS];
};

struct schedule_operation {
    uint32_t txn, key;
    Isolation__Action action;
    char value[SCHEDULE_TEXT_SIZE];
    int32_t amount;
};

/* A set of transactions has bit i for Ti. */
struct schedule_record {
    struct schedule_key keys[SCHEDULE_KEYS];
    struct schedule_operation operations[SCHEDULE_OPERATIONS];
    uint32_t n_keys, n_operations;
    unsigned committed;
    bool has_dirty_read; /* The versions then do not describe the run. */
};

void record_scheduled(struct schedule_record *s, const Isolation__Scheduled *m);
void record_read(struct schedule_record *s, const Isolation__Read *m);
void record_commit(struct schedule_record *s, const Isolation__Committed *m);

/* Each function appends complete sentences, each of which starts with a space. */
void describe_as_written(const struct schedule_record *s, struct buf *into);
/* Gives the values that would result if every operation took effect at once and none waited. */
void describe_values_as_written(const struct schedule_record *s, struct buf *into);
void describe_final_values(const struct schedule_record *s, struct buf *into);
/* Returns false if the committed transactions were not serializable. */
bool describe_as_run(const struct schedule_record *s, struct buf *into);

#endif
