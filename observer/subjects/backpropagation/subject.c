#include "subjects/backpropagation/backpropagation.h"

#include "figure/inner.h"

static const struct figure figures[] = {
    {"backpropagation", "loss during training, compared with PyTorch", figure_backpropagation},
    {0}};

const struct subject subject_backpropagation = {
    .name = "backpropagation",
    .checker = &backpropagation_checker,
    .figures = figures,
    .reasons = backpropagation_reasons,
};
