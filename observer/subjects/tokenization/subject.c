#include "subjects/tokenization/tokenization.h"

#include "figure/inner.h"

static const struct figure figures[] = {
    {"tokenization", "bytes per token, by language and vocabulary", figure_tokens}, {0}};

const struct subject subject_tokenization = {
    .name = "tokenization",
    .checker = &tokenization_checker,
    .figures = figures,
    .reasons = tokenization_reasons,
};
