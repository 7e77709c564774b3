#include "subjects/backpropagation/backpropagation.h"

#include "figure/inner.h"
#include "incidents/narrator.h"

static const struct figure figures[] = {
    {"backpropagation", "loss during training, compared with PyTorch", figure_backpropagation},
    {0}};

static const struct setting_alias aliases[] = {
    {"learning_rate", "rate"},
    {0},
};

static const struct model_result results[] = {
    {"multiply", "backpropagation.Multiply", RESULT_TREND},
    {"phase", "backpropagation.Layer", RESULT_TREND},
    {"example", "backpropagation.Loss", RESULT_TREND},
    {"step", "backpropagation.Step", RESULT_TREND},
    {"train", "backpropagation.Step", RESULT_TREND},
    {"train", "backpropagation.Trained", RESULT_TREND},
    {"nudge", "backpropagation.Nudge", RESULT_TREND},
    {"forward", "backpropagation.Loss", RESULT_TREND},
    {"back", "backpropagation.Layer", RESULT_TREND},
    {"update", "backpropagation.Step", RESULT_TREND},
    {"set", "backpropagation.Step", RESULT_TREND},
    {"set", "backpropagation.Network", RESULT_TREND},
    {"*", "backpropagation.Broken", RESULT_FAILURE},
    {0},
};

static const struct narrator narrator = {.model = "the network", .results = results};

const struct subject subject_backpropagation = {
    .name = "backpropagation",
    .title = "Backpropagation",
    .wording = &backpropagation_wording,
    .preset = &backpropagation_preset,
    .checker = &backpropagation_checker,
    .narrator = &narrator,
    .figures = NATIVE_ONLY(figures),
    .reasons = backpropagation_reasons,
    .aliases = aliases,
    .first_step = "Try 'set n1 learning_rate=3' and watch what happens to the loss.",
};
