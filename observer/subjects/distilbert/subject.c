#include "subjects/distilbert/distilbert.h"

#include "incidents/narrator.h"
#include "registry/preset.h"
#include "registry/wording.h"
#include "timeline/why/reason.h"

static const struct event_wording events[] = {
    {"Prediction blank", "Prediction", 0,
     "The model read \"{text}\"[ and guessed \"{guesses.0.text}\"]"},
    {"Prediction", "Sentence read", 0, "The model read \"{text}\", which has no blank"},
    {"Head head", "Attention head", 0,
     "Head {head} of layer {layer} weighed {tokens token/tokens} against each other"},
    {"Head", "Average attention", 0, "The attention weights of all 72 heads were averaged"},
    {"IfHidden", "If hidden", 0,
     "With \"{word}\" hidden, the top guess has a probability of {probability as percent}"},
    {"Comparison", "Embeddings compared", 0,
     "The model compared the vectors of one token from each of three texts"},
    {"Rejected", "Text rejected", SHOWN_NEGATIVE, "The model cannot answer: {why}"},
    {0},
};

static const struct wording wording = {.events = events};

static const struct reason reasons[] = {
    {.of = "distilbert.Prediction",
     .because = "setting node=$node",
     .mark = "read",
     .say = "The sentence passed through the model's six layers"},
    {.of = "distilbert.IfHidden",
     .because = "distilbert.Prediction node=$node",
     .mark = "hidden",
     .say = "The model read the sentence again with one more word hidden"},
    {.of = NULL},
};

static const struct model_result results[] = {
    {"set", "distilbert.Prediction", RESULT_TREND, RESULT_ONGOING},
    {"set", "distilbert.Comparison", RESULT_TREND, RESULT_ONGOING},
    {"set", "distilbert.Rejected", RESULT_FAILURE, RESULT_ONGOING},
    {0},
};

static const struct narrator narrator = {.model = "the model", .results = results};

static const struct preset preset = {
    .pace = 1,
    .actions = {{ACTION_FIRST_STEP, "Fill in a blank", "", "set n1 text='Cats chase _.'"}},
};

const struct subject subject_distilbert = {
    .name = "distilbert",
    .title = "DistilBERT",
    .wording = &wording,
    .preset = &preset,
    .checker = &distilbert_checker,
    .narrator = &narrator,
    .reasons = reasons,
    .first_step = "Try 'set n1 text=\"Cats chase _.\"' to make the model guess a word.",
};
