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
    {"encode", "tokenization.Encoded", RESULT_TREND, RESULT_AT_END},
    {"tokenize", "tokenization.Encoded", RESULT_TREND, RESULT_AT_END},
    {"vectors", "tokenization.WordVectors", RESULT_TREND, RESULT_AT_ONCE},
    {"languages", "tokenization.Encoded", RESULT_LIST, RESULT_ONGOING},
    {"learn", "tokenization.Join", RESULT_TREND, RESULT_ONGOING},
    {"pull", "tokenization.Pull", RESULT_TREND, RESULT_ONGOING},
    {"near", "tokenization.Near", RESULT_TREND, RESULT_ONGOING},
    {"embed", "tokenization.Embedded", RESULT_TREND, RESULT_ONGOING},
    {"explain", "tokenization.Breakdown", RESULT_TREND, RESULT_AT_ONCE},
    {"like", "tokenization.Like", RESULT_TREND, RESULT_ONGOING},
    {"company", "tokenization.Company", RESULT_TREND, RESULT_ONGOING},
    {"set", "tokenization.Encoded", RESULT_TREND, RESULT_ONGOING},
    {"set", "tokenization.Near", RESULT_TREND, RESULT_ONGOING},
    {"set", "tokenization.Text", RESULT_TREND, RESULT_ONGOING},
    {"like", "tokenization.Missing", RESULT_FAILURE, RESULT_AT_ONCE},
    {"set", "tokenization.Missing", RESULT_WARNING, RESULT_ONGOING},
    {"pull", "tokenization.Missing", RESULT_WARNING, RESULT_ONGOING},
    {"near", "tokenization.Missing", RESULT_WARNING, RESULT_ONGOING},
    {"company", "tokenization.Missing", RESULT_WARNING, RESULT_ONGOING},
    {"*", "tokenization.Missing", RESULT_WARNING, RESULT_AT_ONCE},
    {0},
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
