/* Limits the search for an order that explains a run's history. */
#ifndef ORRERY_CHECK_BUDGET_H
#define ORRERY_CHECK_BUDGET_H

#include "history/consistency.h"

struct check;

struct search_budget {
    struct patience patience; /* Pass this to the search. It points back to the budget. */
    uint32_t slices;
    uint64_t deadline_ns;
    char time_limit[48];
};

/* Allows a number of slices of search steps, which gives the same verdict on every machine. If the
 * check has a time limit (check_limit_searches()), its clock starts now. */
void search_budget_start(struct search_budget *b, const struct check *c, struct history *h,
                         uint32_t slices);

#endif
