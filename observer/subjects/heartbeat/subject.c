#include "subjects/heartbeat/heartbeat.h"

#include "figure/inner.h"

static const struct figure figures[] = {
    {"heartbeat", "detection time versus false suspicions, for three failure detectors",
     figure_heartbeat},
    {0}};

static const char *const small[] = {"heartbeat.Gap", NULL};

static const struct setting_alias aliases[] = {
    {"neighbors", "neighbours"},
    {0},
};

const struct subject subject_heartbeat = {
    .name = "heartbeat",
    .title = "Heartbeat",
    .wording = &heartbeat_wording,
    .preset = &heartbeat_preset,
    .narrator = &heartbeat_narrator,
    .story = &heartbeat_story,
    .checker = &heartbeat_checker,
    .detector = &heartbeat_detector,
    .measures = heartbeat_measures,
    .figures = NATIVE_ONLY(figures),
    .reasons = heartbeat_reasons,
    .small = small,
    .draw = heartbeat_generate_trial,
    .role = "peer",
    .aliases = aliases,
    .first_step = "Try 'kill n2' and see which nodes notice, and how long they take.",
    .pair_bytes = 1500,
    .sparse_if = "watch=ring",
};
