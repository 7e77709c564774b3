/* Trains token embeddings by skip-gram with negative sampling (Mikolov et al., 2013). Each
 * embedding moves toward the context vectors of nearby tokens and away from those of random tokens.
 * As a result, tokens that occur in similar contexts get similar embeddings. */
#ifndef ORRERY_ML_TOKENIZATION_EMBEDDINGS_H
#define ORRERY_ML_TOKENIZATION_EMBEDDINGS_H

#include "base/memory.h"
#include "base/random.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { EMBEDDING_SIZE = 48, NEGATIVE_TABLE_SIZE = 1 << 18, SIGMOID_TABLE_SIZE = 1024 };

enum embeddings_phase {
    PREPARE_COUNTS,
    PREPARE_RANKS,
    PREPARE_TEXT,
    PREPARE_VECTORS,
    PREPARE_TABLES,
    PREPARE_DONE,
};

struct embeddings {
    struct memory *memory;
    enum embeddings_phase step;
    size_t at;          /* The read position in `text` during preparation. */
    size_t kept;        /* The write position in `text` while rare tokens are removed. */
    uint32_t min_count; /* Tokens that occur fewer times than this get no embedding. */
    uint32_t vocabulary_size;
    /* An array indexed by token ID. At first it holds each token's frequency. After PREPARE_RANKS,
     * it holds the token's row in `vectors` plus 1, or 0 if the token has no embedding. */
    uint32_t *seen;
    /* The training text as token IDs. embeddings_prepare() replaces each ID with the token's row in
     * `vectors`. */
    uint32_t *text;
    size_t n_text;
    /* The number of embeddings. Each is one row of `vectors`, and the most frequent token comes
     * first. */
    uint32_t n;
    uint32_t *ids; /* The token ID of each row. */
    uint32_t *counts;
    float (*vectors)[EMBEDDING_SIZE];
    float (*context)[EMBEDDING_SIZE]; /* Each token's context (output) vector. */
    /* Negative samples are drawn uniformly from this table of rows. Frequent tokens appear in it
     * more often. */
    uint32_t *negative_table;
    /* For each row, the probability that an occurrence is used for training. It is low for frequent
     * tokens (subsampling). */
    float *keep_probability;
    float sigmoid_table[SIGMOID_TABLE_SIZE + 1];
    struct random random;
    uint64_t read; /* The number of tokens processed, which determines the learning rate. */
};

/* Initializes the embeddings and takes ownership of `text`, which must be allocated from `memory`
 * and hold at least one token. All token IDs must be less than `n_tokens`. */
void embeddings_init(struct embeddings *w, struct memory *memory, uint32_t *text, size_t n,
                     uint32_t n_tokens, uint32_t min_count, uint64_t seed);
void embeddings_free(struct embeddings *w); /* Safe to call on a zeroed struct. */
/* Prepares the text and the tables for training, one or two milliseconds of work per call. Returns
 * true while work remains. */
bool embeddings_prepare(struct embeddings *w);
/* Trains on the next `n_tokens` tokens of the text, wrapping around at its end. */
void embeddings_train(struct embeddings *w, uint32_t n_tokens);
/* Moves the embedding of `row` toward the context vector of `neighbor`. Unlike a full training
 * update, it uses no negative samples and leaves the context vector unchanged. */
void embeddings_pull_toward(struct embeddings *w, uint32_t row, uint32_t neighbor, float rate);
/* Returns the token's row, or w->n if the token has no embedding. */
uint32_t embeddings_find_row(const struct embeddings *w, uint32_t id);

/* Copies any token's embedding. A rare token is never trained, so its random initial vector is
 * derived from `seed` instead of being stored. */
void embeddings_look_up(const struct embeddings *w, uint32_t id, uint64_t seed,
                        float into[EMBEDDING_SIZE]);
/* Computes the mean embedding, which is subtracted before two embeddings are compared. */
void embeddings_mean(const struct embeddings *w, float mean[EMBEDDING_SIZE]);
/* Returns the cosine similarity of `a` and `b` after subtracting `mean` from both. */
float embeddings_similarity(const float *a, const float *b, const float *mean);

struct neighbor {
    uint32_t row;
    float similarity;
};
/* Lists up to `most` rows in descending order of similarity to `to`. Returns the number listed. */
uint32_t embeddings_nearest(const struct embeddings *w, const float *to, const uint32_t *excluded,
                            uint32_t n_excluded, struct neighbor *into, uint32_t most);

struct context_word {
    uint32_t row;
    uint32_t times; /* How often the word occurs within the context window. */
    /* How many of these occurrences training is expected to use, given that it skips frequent words
     * at random. */
    float pulls;
};
/* Lists up to `most` words that training most often sees near the token of `row`. This scans the
 * whole text. Returns the number of words listed. */
uint32_t embeddings_top_context_words(const struct embeddings *w, uint32_t row,
                                      struct context_word *into, uint32_t most);

#endif
