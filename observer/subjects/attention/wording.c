#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Text", "Input text", 0, "The model received a text of {words token/tokens}"},
    {"Word", "Token", 0, "The model read \"{word}\" at position {place}"},
    {"Match", "Attention score", 0,
     "Head {head} of layer {layer} gave the query at position {from} and the key at position {to} "
     "a score of {match}"},
    {"Look", "Attention weights", 0,
     "In head {head} of layer {layer}, \"{word}\" attends most to \"{most_word}\" at position "
     "{most}, with a weight of {most_share as percent}"},
    {"Guess", "Prediction", 0,
     "The model predicted \"{word}\" as the next token, with a probability of {share as percent}"},
    {"Copy", "Copy analysis", 0, "The probability of a correct copy was {probability as percent}"},
    {"Head", "Head vectors", 0, "The model reported the queries, keys and values of layer {layer}"},
    {"Attended", "Chosen query", 0,
     "The model compared the chosen query with the keys in a window of {window token/tokens}"},
    {"Written", "Token generated", 0, "The model generated \"{word}\" at position {place}"},
    {"Step", "Training step", 0,
     "In training step {step}, the model predicted {again as percent} of repeated tokens and "
     "{first as percent} of new tokens"},
    {"Test", "Evaluation", 0,
     "On unseen sequences, the model predicted {again as percent} of repeated tokens and {first as "
     "percent} of new tokens"},
    {"Gradient", "Gradient sample", 0,
     "The model reported {gradient gradient/gradients} of step {step} for the gradient check"},
    {0},
};

static const struct command_wording commands[] = {
    {"read [WORDS]", "steps through the words, or through the configured text"},
    {"look [WORD [LAYER [HEAD]]]", "shows one attention head at one word; all three are numbers"},
    {"guess", "predicts the next word"},
    {"learn [STEPS]", "trains the model; 0 stops the training"},
    {"write [WORDS]", "generates this many words"},
    {"test", "measures the accuracy on the test set"},
    {"predict [WORDS]", "works like `read`, but rejects a text that is too short"},
    {"explain [WORDS]", "works like `predict`, but reports the whole pass at once"},
    {"attend WINDOW QUERY [POSITION KEY]...",
     "computes one head by hand; each vector is two numbers"},
    {"load", "loads trained weights"},
    {0},
};

const struct wording attention_wording = {.events = events, .commands = commands};
