/* The linearizability violations that check_register.c finds and check_quorum.c explains. */
#ifndef ORRERY_SUBJECTS_WORKLOAD_CHECK_REGISTER_H
#define ORRERY_SUBJECTS_WORKLOAD_CHECK_REGISTER_H

#include "subjects/workload/check_internal.h"

/* The operations that wrote or returned one value. For the register's initial value (null), only
 * `latest` is set. */
struct register_value {
    const struct call *write;
    const struct call *first;  /* The successful operation that completed first. */
    const struct call *latest; /* The operation that started last, among those checked so far. */
};

/* Formats the value that the operation wrote or read. This clears the run's arena. */
struct phrase phrase_register_value(struct run *r, const struct call *c);

/* Returns whether another request was open on the same node at the same time. */
bool register_shares_node(const struct run *r, const struct call *c);

/* Explains why a read returned the stale value r->conflict[0] instead of the newer
 * r->conflict[1]. */
void diagnose_register_conflict(struct run *r, struct property *p, struct timeline *t);
/* Explains why a read returned the value of p->other, a write that had failed. */
void diagnose_failed_write(struct run *r, struct property *p, struct timeline *t);

#endif
