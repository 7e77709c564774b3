/* The parts of the bank checker that the check_bank*.c files share. */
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

/* A period in which a participant had voted yes but did not know the outcome. */
struct doubt {
    uint32_t node;
    uint64_t begin_ns, end_ns;
};

/* Returns the first event of this kind that the node reported about the transaction, or NULL. */
const struct reported *transaction_find_event(const struct transaction *t, enum report_kind kind,
                                              uint32_t node);
void explain_transaction(const struct run *r, struct property *p, const struct transaction *t);
/* `all` has one transaction for each entry of run.calls. */
void bank_check_order(struct run *r, const struct transaction *all);
/* Checks that transfers and reads succeed when nothing obstructs them. This sorts `doubts`. */
void bank_check_liveness(struct run *r, const struct transaction *all, struct doubt *doubts,
                         size_t n_doubts);

#endif
