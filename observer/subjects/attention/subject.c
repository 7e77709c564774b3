#include "subjects/attention/attention.h"

#include "figure/inner.h"
#include "incidents/narrator.h"

static const struct figure figures[] = {
    {"attention", "accuracy and induction score during training, with one and two layers",
     figure_attention},
    {0}};

static const struct setting_alias aliases[] = {
    {"learning_rate", "rate"},
    {0},
};

static const struct model_result results[] = {
    {"read", "attention.Guess", RESULT_TREND, RESULT_ONGOING},
    {"predict", "attention.Guess", RESULT_TREND, RESULT_ONGOING},
    {"explain", "attention.Guess", RESULT_TREND, RESULT_AT_ONCE},
    {"look", "attention.Look", RESULT_TREND, RESULT_ONGOING},
    {"guess", "attention.Guess", RESULT_TREND, RESULT_AT_ONCE},
    {"learn", "attention.Step", RESULT_TREND, RESULT_ONGOING},
    {"write", "attention.Written", RESULT_LIST, RESULT_ONGOING},
    {"test", "attention.Test", RESULT_TREND, RESULT_AT_ONCE},
    {"set", "attention.Step", RESULT_TREND, RESULT_ONGOING},
    {"set", "attention.Guess", RESULT_TREND, RESULT_ONGOING},
    {0},
};

static const struct narrator narrator = {.model = "the model", .results = results};

const struct subject subject_attention = {
    .name = "attention",
    .title = "Attention",
    .wording = &attention_wording,
    .preset = &attention_preset,
    .checker = &attention_checker,
    .narrator = &narrator,
    .figures = NATIVE_ONLY(figures),
    .reasons = attention_reasons,
    .aliases = aliases,
    .first_step = "Try 'do n1 guess' to see which word the model predicts next.",
};
