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
    {"encode", "tokenization.Encoded", RESULT_TREND},
    {"languages", "tokenization.Encoded", RESULT_LIST},
    {"learn", "tokenization.Join", RESULT_TREND},
    {"pull", "tokenization.Pull", RESULT_TREND},
    {"near", "tokenization.Near", RESULT_TREND},
    {"embed", "tokenization.Embedded", RESULT_TREND},
    {"explain", "tokenization.Breakdown", RESULT_TREND},
    {"like", "tokenization.Like", RESULT_TREND},
    {"company", "tokenization.Company", RESULT_TREND},
    {"set", "tokenization.Encoded", RESULT_TREND},
    {"set", "tokenization.Near", RESULT_TREND},
    {"set", "tokenization.Text", RESULT_TREND},
    {"like", "tokenization.Missing", RESULT_FAILURE},
    {"*", "tokenization.Missing", RESULT_WARNING},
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
