#include "subjects/cap/cap.h"

#include "figure/inner.h"

static const struct figure figures[] = {
    {"cap",
     "how three stores respond on both sides of a partition, and the latency cost of consistency",
     figure_cap},
    {0}};

static const char *const clients[] = {"caller", NULL};

const struct subject subject_cap = {
    .name = "cap",
    .promise = PROMISE_LINEARIZABLE,
    .promise_where = "way=sure",
    .clients = clients,
    .checker = &cap_checker,
    .figures = figures,
    .reasons = cap_reasons,
    .draw = cap_draw,
};
