/* Guesses the blank in a sentence, reports the inspected head, and then measures how much each word
 * mattered. The work is done in short steps, and new settings cancel it. */
#ifndef ORRERY_ML_DISTILBERT_GUESSER_H
#define ORRERY_ML_DISTILBERT_GUESSER_H

#include "ml/distilbert/engine/transformer.h"
#include "ml/distilbert/engine/wordpiece.h"
#include "ml/distilbert/settings.h"

struct guesser {
    const struct weights *weights;
    const struct settings *settings;
    enum underscores underscores;
    enum { GUESSER_IDLE, GUESSER_READING, GUESSER_ANSWERED } state;
    struct experiment experiment; /* The one that `pass` runs. */
    struct sentence sentence;
    struct pass pass;
    uint32_t top_guess;
    /* The position of the word that `trial` hides, or 0 once every word has been tried. */
    size_t tried_word;
    struct pass trial;
    double probabilities[VOCABULARY_SIZE];
};

/* Call this whenever the settings change. */
void guesser_apply_settings(struct guesser *g, struct out *out);
bool guesser_is_busy(const struct guesser *g);
/* Does half of a layer's work for at most `tokens` tokens, or scores the vocabulary once. */
void guesser_step(struct guesser *g, size_t tokens, struct out *out);

#endif
