#include "ml/distilbert/engine/transformer.h"

#include "base/check.h"
#include "base/maths.h"
#include "ml/distilbert/engine/vectors.h"

#include <math.h>
#include <string.h>

/* A token's first vector is its row of the embedding table plus the vector of its position. */
void transformer_start(struct pass *pass, const struct weights *weights, const uint32_t *ids,
                       size_t n)
{
    CHECK(n >= 1 && n <= TOKENS_MAX);
    pass->weights = weights;
    pass->n = n;
    pass->layer = pass->projected = pass->updated = 0;
    pass->swap = (struct swap){0};
    memset(pass->blocked, 0, sizeof pass->blocked);
    for (size_t t = 0; t < n; t++) {
        CHECK(ids[t] < VOCABULARY_SIZE);
        matrix_get_row(MATRIX(weights->tokens->embeddings), ids[t], pass->embedded[t]);
        vector_add(pass->embedded[t], weights->positions[t], pass->embedded[t], WIDTH);
        vector_normalize(pass->embedded[t], weights->after_embedding);
    }
}

/* Returns the vector with which a token enters the current layer. */
static const float *layer_input(const struct pass *pass, size_t token)
{
    return pass->layer == 0 ? pass->embedded[token] : pass->layers[pass->layer - 1].output[token];
}

/* Applies a linear layer to n vectors. */
static void linear(struct pass *pass, struct matrix matrix, const float *in, size_t n, float *out)
{
    matrix_quantize(in, n, matrix.columns, pass->inputs);
    matrix_multiply(matrix, pass->inputs, n, out);
}

/* Gives n tokens, starting at `first`, a query (what it looks for), a key (what it offers)
 * and a value (what it passes on). */
static void project(struct pass *pass, size_t first, size_t n)
{
    const struct layer_weights *weights = pass->weights->layers[pass->layer];
    struct activations *layer = &pass->layers[pass->layer];
    matrix_quantize(layer_input(pass, first), n, WIDTH, pass->inputs);
    matrix_multiply(MATRIX(weights->query), pass->inputs, n, layer->queries[first]);
    matrix_multiply(MATRIX(weights->key), pass->inputs, n, layer->keys[first]);
    matrix_multiply(MATRIX(weights->value), pass->inputs, n, layer->values[first]);
}

/* Scaled dot-product attention for one token in one head (Vaswani et al., 2017, equation 1). This
 * is the only place where information moves between tokens. */
VECTORIZED static void attend(struct pass *pass, size_t head, size_t token)
{
    struct activations *layer = &pass->layers[pass->layer];
    size_t part = head * HEAD_WIDTH;
    const float *query = &layer->queries[token][part];

    double scores[TOKENS_MAX];
    for (size_t other = 0; other < pass->n; other++) {
        float score = vector_dot(query, &layer->keys[other][part], HEAD_WIDTH) / sqrtf(HEAD_WIDTH);
        scores[other] = pass->blocked[token][other] && other != token ? -INFINITY : score;
    }
    vector_softmax(scores, pass->n);

    float sum[HEAD_WIDTH] = {0};
    for (size_t other = 0; other < pass->n; other++) {
        float weight = layer->attention[head][token][other] = (float)scores[other];
        for (size_t i = 0; i < HEAD_WIDTH; i++)
            sum[i] += weight * layer->values[other][part + i];
    }
    memcpy(&layer->gathered[token][part], sum, sizeof sum);
}

/* Changes each token's vector by what its heads gather from the other tokens. The change is added
 * to the vector instead of replacing it, which is called a residual connection. */
static void self_attention(struct pass *pass, size_t first, size_t n)
{
    const struct layer_weights *weights = pass->weights->layers[pass->layer];
    struct activations *layer = &pass->layers[pass->layer];

    for (size_t head = 0; head < HEADS; head++)
        for (size_t t = first; t < first + n; t++)
            attend(pass, head, t);
    linear(pass, MATRIX(weights->output), layer->gathered[first], n, pass->change[first]);
    for (size_t t = first; t < first + n; t++) {
        vector_add(layer_input(pass, t), pass->change[t], layer->output[t], WIDTH);
        vector_normalize(layer->output[t], &weights->after_attention);
    }
}

/* Changes each token's vector again, with a two-layer network that sees only this token. */
static void feed_forward(struct pass *pass, size_t first, size_t n)
{
    const struct layer_weights *weights = pass->weights->layers[pass->layer];
    struct activations *layer = &pass->layers[pass->layer];

    linear(pass, MATRIX(weights->expand), layer->output[first], n, pass->expanded[0]);
    for (size_t i = 0; i < n; i++)
        vector_gelu(pass->expanded[i], FEED_FORWARD_WIDTH);
    linear(pass, MATRIX(weights->contract), pass->expanded[0], n, pass->change[first]);
    for (size_t t = first; t < first + n; t++) {
        vector_add(layer->output[t], pass->change[t], layer->output[t], WIDTH);
        vector_normalize(layer->output[t], &weights->after_feed_forward);
    }
}

static void exchange(float vectors[][WIDTH], size_t head, const size_t tokens[2])
{
    for (size_t i = head * HEAD_WIDTH; i < (head + 1) * HEAD_WIDTH; i++) {
        float first = vectors[tokens[0]][i];
        vectors[tokens[0]][i] = vectors[tokens[1]][i];
        vectors[tokens[1]][i] = first;
    }
}

/* The learner's experiment, which is not part of the original model. */
static void apply_swap(struct pass *pass)
{
    if (pass->layer == pass->swap.layer) {
        exchange(pass->layers[pass->layer].keys, pass->swap.head, pass->swap.keys);
        exchange(pass->layers[pass->layer].values, pass->swap.head, pass->swap.values);
    }
}

/* The forward pass. Each layer refines the vectors that the previous layer produced. */
void transformer_run(struct pass *pass)
{
    for (pass->layer = 0; pass->layer < LAYERS; pass->layer++) {
        project(pass, 0, pass->n);
        apply_swap(pass);
        self_attention(pass, 0, pass->n);
        feed_forward(pass, 0, pass->n);
    }
}

/* A token is likely if its row of the embedding table resembles the transformed final vector. */
void transformer_predict(struct pass *pass, size_t position, double probabilities[VOCABULARY_SIZE])
{
    CHECK(pass->layer == LAYERS);
    const struct weights *weights = pass->weights;
    float vector[WIDTH], logits[VOCABULARY_ROWS];
    linear(pass, weights->transform, pass->layers[LAYERS - 1].output[position], 1, vector);
    vector_gelu(vector, WIDTH);
    vector_normalize(vector, weights->after_transform);
    linear(pass, MATRIX(weights->tokens->embeddings), vector, 1, logits);
    for (size_t id = 0; id < VOCABULARY_SIZE; id++)
        probabilities[id] = logits[id];
    vector_softmax(probabilities, VOCABULARY_SIZE);
}

/* The loop of transformer_run(), cut into short steps. A token attends to all the keys, so every
 * token is projected before any token is updated. */
bool transformer_step(struct pass *pass, size_t tokens)
{
    CHECK(pass->layer < LAYERS);
    bool projecting = pass->projected < pass->n;
    size_t first = projecting ? pass->projected : pass->updated;
    size_t n = pass->n - first < tokens ? pass->n - first : tokens;
    if (projecting) {
        project(pass, first, n);
        pass->projected += n;
        return false;
    }
    if (first == 0)
        apply_swap(pass);
    self_attention(pass, first, n);
    feed_forward(pass, first, n);
    pass->updated += n;
    if (pass->updated == pass->n) {
        pass->layer++;
        pass->projected = pass->updated = 0;
    }
    return pass->layer == LAYERS;
}
