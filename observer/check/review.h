/* Keeps the linearizability check of a busy run cheap.
 *
 * A check normally searches for an order as each reply arrives, so that it finds a violation at
 * once. With many concurrent clients, that costs a hundred times as much as one search through the
 * whole history, which can use the store's own order. A check that may defer the search therefore
 * keeps the history, and switches to such reviews when the search has become expensive. */
#ifndef ORRERY_CHECK_REVIEW_H
#define ORRERY_CHECK_REVIEW_H

#include "check/check.h"

struct review_backlog {
    uint64_t from;       /* The first event whose reply has not been checked, or 0. */
    bool is_due;         /* A review could check more. */
    const char *problem; /* Why the last review left a backlog, or NULL. It lives with the check. */
};

/* Call this before the first entry. */
void check_allow_reviews(struct check *c);
struct review_backlog check_review_backlog(const struct check *c);
/* Checks the history so far, if that is due. check_end() includes a last review. */
void check_review(struct check *c);

#endif
