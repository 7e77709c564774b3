/* The forward pass of DistilBERT (Sanh et al., 2019), a transformer that guesses a hidden token.
 * It allocates nothing, and it returns the same bits on every machine.
 *
 * Call transformer_start(), optionally change the pass's `blocked` and `swap`, and then call
 * transformer_run() and transformer_predict(). */
#ifndef ORRERY_ML_DISTILBERT_TRANSFORMER_H
#define ORRERY_ML_DISTILBERT_TRANSFORMER_H

#include "ml/distilbert/engine/weights.h"

/* What one layer computed for each token. A head uses HEAD_WIDTH adjacent numbers of each query,
 * key and value. */
struct activations {
    float queries[TOKENS_MAX][WIDTH], keys[TOKENS_MAX][WIDTH], values[TOKENS_MAX][WIDTH];
    float attention[HEADS][TOKENS_MAX][TOKENS_MAX]; /* Indexed by head, query and key. */
    float gathered[TOKENS_MAX][WIDTH];              /* Each head's weighted sum of the values. */
    float output[TOKENS_MAX][WIDTH];
};

/* An experiment in one head, which exchanges two tokens' keys and two tokens' values. */
struct swap {
    size_t layer, head;
    size_t keys[2], values[2]; /* Two equal positions change nothing. */
};

struct pass {
    const struct weights *weights;
    size_t n; /* The number of tokens. */
    /* The attention mask, indexed by query and key. A token can always attend to itself. */
    bool blocked[TOKENS_MAX][TOKENS_MAX];
    struct swap swap;

    size_t layer, projected, updated; /* The current layer, and its progress in tokens. */
    float embedded[TOKENS_MAX][WIDTH];
    struct activations layers[LAYERS];

    struct quantized inputs[TOKENS_MAX];
    float change[TOKENS_MAX][WIDTH], expanded[TOKENS_MAX][FEED_FORWARD_WIDTH];
};

/* Starts a pass over 1 to TOKENS_MAX token IDs, with full attention and no swap. */
void transformer_start(struct pass *pass, const struct weights *weights, const uint32_t *ids,
                       size_t n);
void transformer_run(struct pass *pass); /* Runs all the layers. */
/* Replaces transformer_run() for a caller that must stay responsive. It does half of a layer's work
 * for at most `tokens` tokens, and returns true once the pass is complete. The size of the steps
 * does not affect the result. */
bool transformer_step(struct pass *pass, size_t tokens);
/* After a complete pass, computes how likely each token of the vocabulary is at `position`. */
void transformer_predict(struct pass *pass, size_t position, double probabilities[VOCABULARY_SIZE]);

#endif
