#include "subjects/heartbeat/heartbeat.h"

#include "figure/inner.h"

static const struct figure figures[] = {
    {"heartbeat", "detection time versus false suspicions, for three failure detectors",
     figure_heartbeat},
    {0}};

static const char *const small[] = {"heartbeat.Gap", NULL};

const struct subject subject_heartbeat = {
    .name = "heartbeat",
    .checker = &heartbeat_checker,
    .measures = heartbeat_measures,
    .figures = figures,
    .reasons = heartbeat_reasons,
    .small = small,
    .draw = heartbeat_draw,
};
