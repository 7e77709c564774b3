/* The operations on single vectors that a transformer needs. Every sum has a fixed order, so the
 * results are the same on every machine. */
#ifndef ORRERY_ML_DISTILBERT_VECTORS_H
#define ORRERY_ML_DISTILBERT_VECTORS_H

#include "ml/distilbert/engine/weights.h"

/* n must be a multiple of 8. Eight partial sums let the compiler use SIMD instructions without
 * changing the order of the additions. */
static inline float vector_dot(const float *a, const float *b, size_t n)
{
    float s[8] = {0};
    for (size_t i = 0; i < n; i += 8)
        for (size_t j = 0; j < 8; j++)
            s[j] += a[i + j] * b[i + j];
    return ((s[0] + s[4]) + (s[1] + s[5])) + ((s[2] + s[6]) + (s[3] + s[7]));
}

void vector_add(const float *a, const float *b, float *sum, size_t n);
/* Layer normalization shifts and scales the numbers to a mean of 0 and a variance of 1. It then
 * applies a learned gain and bias. */
void vector_normalize(float x[WIDTH], const struct layer_norm *norm);
/* GELU is the activation function. It keeps large numbers and turns negative ones into almost 0. */
void vector_gelu(float *x, size_t n);
/* Turns scores into positive weights that add up to 1. A score of -INFINITY gets a weight of 0. */
void vector_softmax(double *x, size_t n);
/* Stores the indexes of the k largest of n numbers, largest first. A tie goes to the lower index.
 */
void vector_top(const double *x, size_t n, uint32_t *top, size_t k);

#endif
