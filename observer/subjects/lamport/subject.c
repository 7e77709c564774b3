#include "subjects/lamport/lamport.h"

#include "figure/inner.h"

static const struct figure figures[] = {
    {"lamport-clock",
     "messages that seem to arrive before they were sent, by wall clocks and by logical clocks",
     figure_lamport_clock},
    {0}};

const struct subject subject_lamport = {
    .name = "lamport",
    .checker = &lamport_checker,
    .measures = lamport_measures,
    .figures = figures,
    .reasons = lamport_reasons,
    .draw = lamport_draw,
};
