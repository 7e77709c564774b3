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
    {"multiply", "backpropagation.Multiply", RESULT_TREND, RESULT_AT_ONCE},
    {"phase", "backpropagation.Layer", RESULT_TREND, RESULT_AT_ONCE},
    {"example", "backpropagation.Loss", RESULT_TREND, RESULT_AT_ONCE},
    {"step", "backpropagation.Step", RESULT_TREND, RESULT_AT_ONCE},
    {"train", "backpropagation.Step", RESULT_TREND, RESULT_ONGOING},
    {"train", "backpropagation.Trained", RESULT_TREND, RESULT_AT_END},
    {"continue", "backpropagation.Step", RESULT_TREND, RESULT_ONGOING},
    {"continue", "backpropagation.Trained", RESULT_TREND, RESULT_AT_END},
    {"nudge", "backpropagation.Nudge", RESULT_TREND, RESULT_AT_ONCE},
    {"pick", "backpropagation.Example", RESULT_TREND, RESULT_AT_ONCE},
    {"adjust", "backpropagation.Example", RESULT_TREND, RESULT_AT_ONCE},
    {"forward", "backpropagation.Loss", RESULT_TREND, RESULT_ONGOING},
    {"back", "backpropagation.Layer", RESULT_TREND, RESULT_ONGOING},
    {"update", "backpropagation.Step", RESULT_TREND, RESULT_ONGOING},
    {"set", "backpropagation.Step", RESULT_TREND, RESULT_ONGOING},
    {"set", "backpropagation.Network", RESULT_TREND, RESULT_ONGOING},
    {"*", "backpropagation.Broken", RESULT_FAILURE, RESULT_ONGOING},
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
