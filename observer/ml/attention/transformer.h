/* A small attention-only transformer (Vaswani et al., 2017, section 3.2), with its backward pass.
 * It uses rotary position embeddings (Su et al., 2021) and RMSNorm without a learned gain (Zhang
 * and Sennrich, 2019).
 *
 * Each token is a vector of WIDTH numbers. In each layer, its query is compared with the keys of
 * the tokens it may attend to. Softmax turns these scores into weights, which are used to average
 * the values. The last layer's output gives the probability of each next token.
 *
 * Sums are computed in a fixed order, so the results do not depend on the compiler. */
#ifndef ORRERY_ML_ATTENTION_TRANSFORMER_H
#define ORRERY_ML_ATTENTION_TRANSFORMER_H

#include "base/random.h"

#include <stdint.h>

enum { WIDTH = 32, WORDS = 32, TEXT_MAX = 24, LAYERS_MAX = 2, HEADS_MAX = 4 };
enum { START_TOKEN = WORDS - 1 }; /* In a model without a start token, this is an ordinary word. */

struct row {
    double at[WIDTH];
};

/* Matrices multiply row vectors, so y[j] is the sum over i of x[i] * m[i][j]. */
struct weights {
    struct row embed[WORDS];
    /* Maps the last layer's output to a score for each token. It has one column per token in the
     * vocabulary. */
    struct row unembed[WIDTH];
    struct {
        struct row query[WIDTH], key[WIDTH], value[WIDTH], out[WIDTH];
    } layers[LAYERS_MAX];
};
enum {
    LAYER_WEIGHTS = 4 * WIDTH * WIDTH,
    WEIGHTS_MAX = (2 + 4 * LAYERS_MAX) * WIDTH * WIDTH,
};

struct transformer {
    uint32_t layers;
    uint32_t heads;
    bool masked;    /* Enables the causal mask, which hides later tokens. */
    bool positions; /* Enables rotary position embeddings. */
    /* The factor by which attention scores are multiplied before softmax. See
     * transformer_default_scale(). */
    double scale;
    bool ablated[LAYERS_MAX][HEADS_MAX]; /* True for a head whose output is set to zero. */
    /* Lookup tables for the rotary position embeddings, indexed by position and by pair of
     * components. */
    double cosine[TEXT_MAX][WIDTH / 2];
    double sine[TEXT_MAX][WIDTH / 2];
    struct weights weights;
};

/* Holds one vector per position in the text. */
typedef struct row rows[TEXT_MAX];
/* The activations of one forward pass, which the backward pass reuses. */
struct pass {
    uint32_t n;
    uint32_t words[TEXT_MAX];
    rows residual[LAYERS_MAX + 1];   /* The residual stream before each layer and after the last. */
    rows normalized[LAYERS_MAX + 1]; /* The residual stream after RMSNorm. */
    double norm_scale[LAYERS_MAX + 1][TEXT_MAX]; /* The factor that RMSNorm applied to each row. */
    rows query[LAYERS_MAX], key[LAYERS_MAX], value[LAYERS_MAX], mixed[LAYERS_MAX];
    /* The attention scores before and after softmax, indexed by layer, head, query position and key
     * position. */
    double score[LAYERS_MAX][HEADS_MAX][TEXT_MAX][TEXT_MAX];
    double attention[LAYERS_MAX][HEADS_MAX][TEXT_MAX][TEXT_MAX];
    rows next; /* The next-token probabilities at each position. */
};

/* Sets up a model with zero weights, the causal mask, position embeddings and the default scale. */
void transformer_init(struct transformer *t, uint32_t layers, uint32_t heads);
/* Sets random initial weights. They are rounded to single precision so that events can report them
 * exactly. */
void transformer_randomize_weights(struct transformer *t, struct random *random);
/* Returns the number of weights in use, which are at the start of struct weights. */
uint32_t transformer_weight_count(const struct transformer *t);
double transformer_default_scale(const struct transformer *t);

/* Computes one query's scores and attention weights. Each of the `n` keys is a column of `keys`,
 * which has `width` rows. */
void transformer_attend(const double *query, const struct row *keys, uint32_t width, uint32_t n,
                        double scale, double *scores, double *weights);
void transformer_forward(const struct transformer *t, const uint32_t *words, uint32_t n,
                         struct pass *p);
/* Returns the cross-entropy loss, which is -ln of the probability given to the actual next
 * token. */
double transformer_token_loss(const struct pass *p, uint32_t position);
/* Adds the gradient of the text's total loss, multiplied by `loss_scale`, to `gradient`. */
void transformer_backward(const struct transformer *t, const struct pass *p, double loss_scale,
                          struct weights *gradient);

#endif
