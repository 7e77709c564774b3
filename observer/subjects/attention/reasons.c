/* The rules that `orrery why` uses for attention. See timeline/why/reason.h. */
#include "subjects/attention/attention.h"

#include <stddef.h>

const struct reason attention_reasons[] = {
    {.of = "order | setting"}, /* Skip this event, and show the user's command that caused it. */
    {.of = "attention.Word",
     .because = "order node=$node",
     .mark = "token",
     .say = "The tokens of the text were fed in one by one"},
    {.of = "attention.Match",
     .because = "order node=$node",
     .mark = "scores",
     .say = "The token's query was compared with the key of each earlier token"},
    {.of = "attention.Look layer=1",
     .because = "attention.Match node=$node",
     .mark = "layer 1",
     .say = "In layer 1, {word} attended most to {most_word}, so it now carries information about "
            "that token"},
    {.of = "attention.Look",
     .because = "attention.Look node=$node layer=1 from=$most | attention.Match node=$node",
     .mark = "weights",
     .say = "The query of {word} matched the key of {most_word} best, so that token got the "
            "largest attention weight"},
    {.of = "attention.Attended",
     .because = "order node=$node",
     .mark = "weights",
     .say = "The chosen query was compared with each key in the window"},
    {.of = "attention.Guess",
     .because = "attention.Step node=$node | attention.Word node=$node",
     .mark = "prediction",
     .say = "The output for the last token matched {word} best, so the model predicted it"},
    {.of = "attention.Written",
     .because = "attention.Guess node=$node",
     .mark = "appended",
     .say = "The most likely token was appended to the text"},
    {.of = "attention.Step",
     .because = "order node=$node",
     .mark = "step",
     .say = "Each training step adjusted all the weights slightly to improve the predictions",
     .detail = "this was step {step}"},
    {.of = "attention.Test",
     .because = "setting node=$node | attention.Step node=$node",
     .mark = "test",
     .say = "The model was tested on new texts, and its correct predictions were counted"},
    {.of = NULL},
};
