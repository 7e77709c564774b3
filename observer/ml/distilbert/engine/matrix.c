#include "ml/distilbert/engine/matrix.h"

#include "base/maths.h"
#include "ml/distilbert/engine/simd.h"

#include <math.h>
#include <string.h>

_Static_assert(TILE_COLUMNS * 128LL * INT16_MAX <= INT32_MAX, "a tile's sum must not overflow");

/* The result is never 0, so that it is safe to divide by it. Magnitudes are ordered like their bit
 * patterns, and the compiler can vectorize a maximum only if it is of integers. */
static inline float largest_magnitude(const float *x, size_t n)
{
    union {
        float real;
        int32_t bits;
    } largest = {1e-20f}, each;
    for (size_t i = 0; i < n; i++) {
        each.real = fabsf(x[i]);
        largest.bits = each.bits > largest.bits ? each.bits : largest.bits;
    }
    return largest.real;
}

void matrix_set_row(struct tile *tiles, size_t columns, size_t row, const float *weights)
{
    struct tile *tile = tiles + row / TILE_ROWS * (columns / TILE_COLUMNS);
    size_t r = row % TILE_ROWS;
    for (const float *x = weights; x < weights + columns; x += TILE_COLUMNS, tile++) {
        tile->scale[r] = largest_magnitude(x, TILE_COLUMNS) / INT8_MAX;
        for (size_t c = 0; c < TILE_COLUMNS; c++)
            tile->weight[c / 2][r][c % 2] = (int8_t)rintf(x[c] / tile->scale[r]);
    }
}

void matrix_get_row(struct matrix matrix, size_t row, float *weights)
{
    const struct tile *tile = matrix.tiles + row / TILE_ROWS * (matrix.columns / TILE_COLUMNS);
    size_t r = row % TILE_ROWS;
    for (float *x = weights; x < weights + matrix.columns; x += TILE_COLUMNS, tile++)
        for (size_t c = 0; c < TILE_COLUMNS; c++) {
            int8_t weight = tile->weight[c / 2][r][c % 2];
            x[c] = (float)weight * tile->scale[r];
        }
}

VECTORIZED static void quantize_vector(const float *x, size_t width, struct quantized *into)
{
    float largest = largest_magnitude(x, width), factor = INT16_MAX / largest;
    into->scale = largest / INT16_MAX;
    for (size_t i = 0; i < width; i++)
        into->values[i] = (int16_t)(x[i] * factor + copysignf(0.5f, x[i]));
}

void matrix_quantize(const float *vectors, size_t n, size_t width, struct quantized *into)
{
    for (size_t i = 0; i < n; i++)
        quantize_vector(vectors + i * width, width, &into[i]);
}

void matrix_multiply_with(kernel *add_tile, struct matrix matrix, const struct quantized *inputs,
                          size_t n, float *out)
{
    const struct tile *tile = matrix.tiles;
    for (size_t row = 0; row < matrix.rows; row += TILE_ROWS) {
        float sums[MATRIX_INPUTS_MAX][TILE_ROWS], bias[TILE_ROWS] = {0};
        memset(sums, 0, n * sizeof *sums);
        if (matrix.bias)
            memcpy(bias, matrix.bias + row, sizeof bias);
        for (size_t column = 0; column < matrix.columns; column += TILE_COLUMNS)
            add_tile(tile++, column, inputs, n, sums);
        for (size_t i = 0; i < n; i++) {
            float scale = inputs[i].scale;
            for (size_t r = 0; r < TILE_ROWS; r++)
                out[i * matrix.rows + row + r] = sums[i][r] * scale + bias[r];
        }
    }
}

static void add_tile_portably(const struct tile *tile, size_t column,
                              const struct quantized *inputs, size_t n, float sums[][TILE_ROWS])
{
    for (size_t r = 0; r < TILE_ROWS; r++) {
        /* The compiler can vectorize the dot product once the row's weights are adjacent. */
        int8_t row[TILE_COLUMNS];
        for (size_t c = 0; c < TILE_COLUMNS; c += 2)
            memcpy(&row[c], tile->weight[c / 2][r], 2);
        for (size_t i = 0; i < n; i++) {
            int32_t dot = 0;
            for (size_t c = 0; c < TILE_COLUMNS; c++)
                dot += row[c] * inputs[i].values[column + c];
            sums[i][r] += (float)dot * tile->scale[r];
        }
    }
}

void matrix_multiply_portably(struct matrix matrix, const struct quantized *inputs, size_t n,
                              float *out)
{
    matrix_multiply_with(add_tile_portably, matrix, inputs, n, out);
}

void matrix_multiply(struct matrix matrix, const struct quantized *inputs, size_t n, float *out)
{
    multiplier *fastest = simd_multiplier(0);
    (fastest ? fastest : matrix_multiply_portably)(matrix, inputs, n, out);
}
