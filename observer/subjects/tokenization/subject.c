#include "subjects/tokenization/tokenization.h"

#include "figure/inner.h"
#include "incidents/narrator.h"

static const struct figure figures[] = {
    {"tokenization", "bytes per token, by language and vocabulary", figure_tokens}, {0}};

static const struct setting_alias aliases[] = {
    {"vocabulary", "list"},
    {0},
};

static const struct model_result results[] = {
    {"encode", "tokenization.Encoded"},    {"languages", "tokenization.Encoded"},
    {"learn", "tokenization.Join"},        {"pull", "tokenization.Pull"},
    {"near", "tokenization.Near"},         {"embed", "tokenization.Embedded"},
    {"explain", "tokenization.Breakdown"}, {"like", "tokenization.Like"},
    {"company", "tokenization.Company"},   {"set", "tokenization.Encoded"},
    {"set", "tokenization.Near"},          {"set", "tokenization.Text"},
    {"*", "tokenization.Missing"},         {0},
};

static const struct narrator narrator = {.model = "the tokenizer", .results = results};

const struct subject subject_tokenization = {
    .name = "tokenization",
    .title = "Tokenization",
    .wording = &tokenization_wording,
    .preset = &tokenization_preset,
    .checker = &tokenization_checker,
    .narrator = &narrator,
    .figures = NATIVE_ONLY(figures),
    .reasons = tokenization_reasons,
    .aliases = aliases,
    .first_step = "Try 'do n1 encode strawberry' to split a word into tokens.",
};
