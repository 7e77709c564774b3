#include "subjects/hashing/hashing.h"

#include "figure/inner.h"

static const struct figure figures[] = {
    {"consistent-hashing",
     "how many keys move when a node joins, and how evenly virtual nodes spread the load",
     figure_hashing},
    {0}};

const struct subject subject_hashing = {
    .name = "hashing",
    .called = "name",
    .checker = &hashing_checker,
    .measures = hashing_measures,
    .figures = figures,
    .reasons = hashing_reasons,
    .draw = hashing_draw,
};
