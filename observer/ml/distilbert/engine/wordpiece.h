/* WordPiece, the tokenizer of BERT's uncased models. It lowercases the text, removes accents, and
 * splits the text into words at spaces and punctuation. It then spells each word with the longest
 * tokens that it knows. The IDs are the same as those of Hugging Face's `transformers`. */
#ifndef ORRERY_ML_DISTILBERT_WORDPIECE_H
#define ORRERY_ML_DISTILBERT_WORDPIECE_H

#include "ml/distilbert/engine/weights.h"

enum { TOKEN_PADDING = 0, TOKEN_UNKNOWN = 100, TOKEN_START, TOKEN_END, TOKEN_BLANK };

struct sentence {
    size_t n; /* The number of tokens, including the start and end markers. */
    uint32_t ids[TOKENS_MAX];
    struct span {
        size_t start, end;
    } words[TOKENS_MAX]; /* The bytes of the text that each token's whole word came from. */
    size_t blanks;       /* The number of blanks. */
    size_t blank;        /* The position of the last blank, or 0 if there is none. */
};

/* Which underscores are blanks. */
enum underscores {
    UNDERSCORES_LITERAL,  /* None are. */
    UNDERSCORES_EACH,     /* Every underscore is a blank. */
    UNDERSCORES_DETACHED, /* A run of underscores is one blank, unless it touches a word. */
    /* The same, but a run at the edge of a word, as in "walk_", can be a text's only blank. */
    UNDERSCORES_AS_TYPED,
};

/* Tokenizes valid UTF-8, in which "[MASK]" is always a blank. If `n` exceeds TOKENS_MAX afterward,
 * only the first tokens were stored. */
void wordpiece_encode(const struct token_table *table, struct bytes text, enum underscores rule,
                      struct sentence *sentence);

#endif
