/* Encodes a text in small steps, prepares its embeddings for training, and reports on them. */
#ifndef ORRERY_ML_TOKENIZATION_READER_H
#define ORRERY_ML_TOKENIZATION_READER_H

#include "core/core.h"
#include "ml/tokenization/embeddings.h"
#include "ml/tokenization/events.h"
#include "ml/tokenization/tokenizer.h"

struct reader {
    struct tokenizer *tokenizer;
    struct bytes text;
    size_t at;
    uint32_t *ids; /* The tokens of the text before offset `at`. */
    size_t n;
    enum { READER_NONE, READER_ENCODING, READER_PREPARING, READER_READY } step;
    struct embeddings embeddings;
};

void reader_init(struct reader *r, struct memory *memory, struct tokenizer *list,
                 struct bytes text);
void reader_free(struct reader *r); /* Safe to call on a zeroed reader. */
/* Encodes the text and prepares the embeddings for training, a few milliseconds of work per call.
 * Returns true while work remains. */
bool reader_prepare_embeddings(struct reader *r, uint64_t seed);

/* Returns the row of a word's embedding, or embeddings.n if it has none. If both " word" and "word"
 * have an embedding, the one with the leading space is used. */
uint32_t reader_find_embedding_row(const struct reader *r, struct bytes word);

/* Emits the word's embedding and its similarity to `other`. Returns false if either has no
 * embedding. */
bool reader_emit_embedding(const struct reader *r, struct bytes word, struct bytes other,
                           struct out *out);
/* Moves the embedding of words[0] toward the context word words[2] by an exaggerated step, and
 * emits its new similarity to words[1]. `times` is the update's sequence number in the event. */
bool reader_demonstrate_update(struct reader *r, const struct bytes words[3], uint32_t times,
                               struct out *out);
void reader_emit_neighbors(const struct reader *r, struct bytes word, const struct named *beside,
                           struct out *out);
void reader_emit_context_words(const struct reader *r, struct bytes word, struct out *out);
/* Encodes `text` and emits the embedding of each token. `seed` determines those of rare tokens. */
void reader_emit_text_embeddings(const struct reader *r, struct bytes text, uint64_t seed,
                                 struct out *out);
/* Emits the words that are closest to words[0] - words[1] + words[2]. */
void reader_emit_analogy(const struct reader *r, const struct bytes words[3], struct out *out);

#endif
