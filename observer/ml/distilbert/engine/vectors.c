#include "ml/distilbert/engine/vectors.h"

#include "base/maths.h"

#include <math.h>

void vector_add(const float *a, const float *b, float *sum, size_t n)
{
    for (size_t i = 0; i < n; i++)
        sum[i] = a[i] + b[i];
}

void vector_normalize(float x[WIDTH], const struct layer_norm *norm)
{
    float sum = 0;
    for (size_t i = 0; i < WIDTH; i++)
        sum += x[i];
    for (size_t i = 0; i < WIDTH; i++)
        x[i] -= sum / WIDTH;
    float factor = 1 / sqrtf(vector_dot(x, x, WIDTH) / WIDTH + 1e-12f);
    for (size_t i = 0; i < WIDTH; i++)
        x[i] = x[i] * factor * norm->gain[i] + norm->bias[i];
}

/* Formula 7.1.28 of Abramowitz and Stegun. Unlike the C library's erff(), it vectorizes and is the
 * same everywhere. */
static inline float error_function(float x)
{
    static const float coefficients[] = {0.0000430638f,
                                         0.0002765672f,
                                         0.0001520143f,
                                         0.0092705272f,
                                         0.0422820123f,
                                         0.0705230784f,
                                         1};
    float polynomial = 0;
    for (size_t i = 0; i < sizeof coefficients / sizeof *coefficients; i++)
        polynomial = polynomial * fabsf(x) + coefficients[i];
    for (int i = 0; i < 4; i++) /* Raises it to the 16th power. */
        polynomial *= polynomial;
    return copysignf(1 - 1 / polynomial, x);
}

VECTORIZED void vector_gelu(float *x, size_t n)
{
    for (size_t i = 0; i < n; i++)
        x[i] *= 0.5f * (1 + error_function(x[i] * (float)M_SQRT1_2));
}

void vector_softmax(double *x, size_t n)
{
    double largest = -INFINITY, sum = 0;
    for (size_t i = 0; i < n; i++)
        largest = x[i] > largest ? x[i] : largest;
    /* Subtracting the largest score leaves the result unchanged, but prevents an overflow. */
    for (size_t i = 0; i < n; i++)
        x[i] -= largest;
    maths_exp_each(x, n);
    for (size_t i = 0; i < n; i++)
        sum += x[i];
    for (size_t i = 0; i < n; i++)
        x[i] /= sum;
}

void vector_top(const double *x, size_t n, uint32_t *top, size_t k)
{
    for (uint32_t i = 0; i < n; i++) {
        size_t rank = i < k ? i : k;
        for (; rank > 0 && x[i] > x[top[rank - 1]]; rank--)
            if (rank < k)
                top[rank] = top[rank - 1];
        if (rank < k)
            top[rank] = i;
    }
}
