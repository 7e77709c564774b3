/* Random weights in the shape of DistilBERT, and a pass whose result is pinned for all platforms.
 */
#ifndef ORRERY_TESTS_GENERATED_WEIGHTS_H
#define ORRERY_TESTS_GENERATED_WEIGHTS_H

#include "base/crc32c.h"
#include "ml/distilbert/engine/transformer.h"

#include <math.h>

#define PINNED_CHECKSUM 0x0303c107U
enum { WHOLE_PASS = 0 };

/* Returns a number from -1 to 1. */
static inline float next_random(void)
{
    static uint32_t state = 1;
    state = state * 1664525 + 1013904223;
    return (float)(state >> 8) / (1 << 23) - 1;
}

static inline void fill_randomly(float *x, size_t n, float center, float spread)
{
    for (size_t i = 0; i < n; i++)
        x[i] = center + spread * next_random();
}

/* The scales make the outputs about as large as the inputs. */
static inline void generate_matrix(struct matrix m)
{
    struct tile *tiles = (struct tile *)(uintptr_t)m.tiles;
    float scale = 2 / sqrtf((float)m.columns) / INT8_MAX;
    uint32_t state = (uint32_t)(1e6f * (next_random() + 1));
    for (size_t i = 0; i < m.rows / TILE_ROWS * (m.columns / TILE_COLUMNS); i++) {
        uint8_t *bytes = (uint8_t *)tiles[i].weight;
        fill_randomly(tiles[i].scale, TILE_ROWS, scale, scale / 2);
        for (size_t k = 0; k < sizeof tiles[i].weight; k++) {
            state = state * 1664525 + 1013904223;
            bytes[k] = (uint8_t)(state >> 24);
        }
    }
    fill_randomly((float *)(uintptr_t)m.bias, m.rows, 0, 0.2f);
}

static inline void generate_norm(struct layer_norm *norm)
{
    fill_randomly(norm->gain, WIDTH, 1, 0.2f);
    fill_randomly(norm->bias, WIDTH, 0, 0.2f);
}

static inline const struct weights *generate_weights(void)
{
    static struct token_table tokens;
    static struct lower_weights lower;
    static struct upper_weights upper;
    static struct weights weights;
    weights = weights_join(&tokens, &lower, &upper);
    generate_matrix(MATRIX(tokens.embeddings));
    for (size_t t = 0; t < TOKENS_MAX; t++)
        fill_randomly(lower.positions[t], WIDTH, 0, 0.05f);
    generate_norm(&lower.after_embedding);
    for (size_t i = 0; i < LAYERS; i++) {
        struct layer_weights *l = i < LAYERS / 2 ? &lower.layers[i] : &upper.layers[i - LAYERS / 2];
        generate_matrix(MATRIX(l->query));
        generate_matrix(MATRIX(l->key));
        generate_matrix(MATRIX(l->value));
        generate_matrix(MATRIX(l->output));
        generate_matrix(MATRIX(l->expand));
        generate_matrix(MATRIX(l->contract));
        generate_norm(&l->after_attention);
        generate_norm(&l->after_feed_forward);
    }
    generate_matrix(MATRIX(upper.transform));
    generate_norm(&upper.after_transform);
    return &weights;
}

/* Runs five tokens with a mask and a swap. Returns a checksum of the probabilities for token 3. */
static inline uint32_t run_pinned_pass(struct pass *pass, const struct weights *weights,
                                       size_t tokens_per_step, double *probabilities)
{
    transformer_start(pass, weights, (const uint32_t[]){101, 7, VOCABULARY_SIZE - 1, 103, 102}, 5);
    pass->blocked[3][1] = pass->blocked[0][2] = true;
    pass->swap = (struct swap){.layer = 4, .head = 7, .keys = {1, 2}, .values = {0, 2}};
    if (tokens_per_step == WHOLE_PASS)
        transformer_run(pass);
    while (pass->layer < LAYERS)
        (void)transformer_step(pass, tokens_per_step);
    transformer_predict(pass, 3, probabilities);
    return crc32c(0, probabilities, VOCABULARY_SIZE * sizeof *probabilities);
}

#endif
