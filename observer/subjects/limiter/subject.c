#include "subjects/limiter/limiter.h"

#include "figure/inner.h"

static const struct figure figures[] = {
    {"rate-limiting",
     "how many requests five rate limiters admit in the worst window, relative to the limit",
     figure_rate_limiting},
    {0}};

const struct subject subject_limiter = {
    .name = "limiter",
    .checker = &limiter_checker,
    .measures = limiter_measures,
    .figures = figures,
    .reasons = limiter_reasons,
    .draw = limiter_draw,
};
