/* A word-level vocabulary and a text encoded with it. The model learns to copy tokens regardless of
 * their meaning, so an unknown word can take the ID of any word that the text does not use. */
#ifndef ORRERY_ML_ATTENTION_WORDS_H
#define ORRERY_ML_ATTENTION_WORDS_H

#include "base/bytes.h"
#include "ml/attention/transformer.h"

enum { WORD_BYTES = 24 };

struct text {
    bool letters; /* True if the tokens are characters. See alphabet.h. */
    /* True if START_TOKEN precedes the words. Without it, the first word can attend only to itself,
     * so it looks like its own successor. Set this before encoding. */
    bool start_token;
    char known[WORDS][WORD_BYTES];
    uint32_t n;
    uint32_t dropped; /* The number of words that did not fit. */
    uint32_t words[TEXT_MAX];
};

/* Stores the last words of `from` that fit in `t`, in lowercase and without punctuation.
 * Returns the number of tokens in the whole text. If that is less than two, `t` is unchanged. */
uint32_t text_encode_words(struct text *t, struct bytes from);
/* Returns the latest earlier position of the same token, or `position` if there is none. */
uint32_t text_previous_occurrence(const struct text *t, uint32_t position);

#endif
