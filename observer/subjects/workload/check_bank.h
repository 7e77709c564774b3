/* The parts of the bank checker that check_bank.c and check_bank_order.c share. */
#ifndef ORRERY_SUBJECTS_WORKLOAD_CHECK_BANK_H
#define ORRERY_SUBJECTS_WORKLOAD_CHECK_BANK_H

#include "subjects/workload/check_reports.h"

enum { OPENING_BALANCE = 100 };

struct transaction {
    const struct call *call;
    int64_t id, amount;
    uint32_t from, to; /* The source and destination nodes of a transfer. Both are 0 for a read. */
    /* The first event in which any node reported committing this transaction, or NULL. */
    const struct reported *commit;
    uint64_t last_commit_ns;
    struct selection events; /* What the nodes reported about it, sorted by node and time. */
};

void explain_transaction(const struct run *r, struct property *p, const struct transaction *t);
/* `all` has one transaction for each entry of run.calls. */
void bank_check_order(struct run *r, const struct transaction *all);

#endif
