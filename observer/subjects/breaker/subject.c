#include "subjects/breaker/breaker.h"

#include "figure/inner.h"

static const struct figure figures[] = {{"circuit-breaker",
                                         "the cost of a ten-second stall with and without a "
                                         "breaker, and when the breaker changes state",
                                         figure_breaker},
                                        {0}};

const struct subject subject_breaker = {
    .name = "breaker",
    .checker = &breaker_checker,
    .measures = breaker_measures,
    .figures = figures,
    .reasons = breaker_reasons,
    .called = "role",
    .draw = breaker_draw,
};
