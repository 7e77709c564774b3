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
    {"multiply", "backpropagation.Multiply"}, {"phase", "backpropagation.Layer"},
    {"example", "backpropagation.Loss"},      {"step", "backpropagation.Step"},
    {"train", "backpropagation.Step"},        {"train", "backpropagation.Trained"},
    {"nudge", "backpropagation.Nudge"},       {"forward", "backpropagation.Loss"},
    {"back", "backpropagation.Layer"},        {"update", "backpropagation.Step"},
    {"set", "backpropagation.Step"},          {"set", "backpropagation.Network"},
    {"*", "backpropagation.Broken"},          {0},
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
