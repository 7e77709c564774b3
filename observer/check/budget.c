#include "check/budget.h"

#include "base/now.h"
#include "check/checker.h"

#include <stdio.h>

void check_limit_searches(struct check *c, double seconds, bool unlimited_steps)
{
    c->search_seconds = seconds;
    c->unlimited_steps = unlimited_steps;
}

static bool is_spent(void *ctx)
{
    struct search_budget *b = ctx;
    if (b->deadline_ns && now_awake() >= b->deadline_ns) {
        b->patience.what = b->time_limit;
        return true;
    }
    b->slices -= b->slices > 0;
    return b->slices == 0;
}

void search_budget_start(struct search_budget *b, const struct check *c, struct history *h,
                         uint32_t slices)
{
    *b = (struct search_budget){.patience = {is_spent, b, NULL},
                                .slices = c->unlimited_steps ? UINT32_MAX : slices};
    if (c->search_seconds > 0) {
        b->deadline_ns = now_awake() + (uint64_t)(c->search_seconds * 1e9);
        (void)snprintf(b->time_limit, sizeof b->time_limit, "%g seconds (see --seconds)",
                       c->search_seconds);
    }
    h->deadline_ns = b->deadline_ns;
}
