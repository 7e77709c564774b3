/* Multiplies vectors by a matrix of 8-bit weights, which is nearly all of a transformer's work.
 *
 * The inputs are rounded to 16 bits, so the sums within a tile are exact integers and their order
 * does not matter. Every kernel adds the tiles in the same order, so all kernels return the same
 * bits. */
#ifndef ORRERY_ML_DISTILBERT_MATRIX_H
#define ORRERY_ML_DISTILBERT_MATRIX_H

#include <stddef.h>
#include <stdint.h>

enum { TILE_ROWS = 16, TILE_COLUMNS = 64, MATRIX_COLUMNS_MAX = 3072, MATRIX_INPUTS_MAX = 64 };

/* A rectangle of a matrix. A weight's real value is its integer times the scale of its row. Columns
 * are stored in pairs, because one SIMD instruction multiplies a pair and adds the products. */
struct tile {
    float scale[TILE_ROWS];
    int8_t weight[TILE_COLUMNS / 2][TILE_ROWS][2];
};

struct matrix {
    const struct tile *tiles; /* From left to right, and then from top to bottom. */
    const float *bias;        /* One number for each row, or NULL. */
    size_t rows, columns;     /* The rows fill an even number of tiles. */
};

/* A vector whose real values are its integers times its scale. */
struct quantized {
    float scale;
    int16_t values[MATRIX_COLUMNS_MAX];
    char padding[188]; /* It spreads the vectors of an array over the sets of the L1 cache. */
};

/* Rounds one row of real weights to 8 bits, and stores it in a matrix's tiles. */
void matrix_set_row(struct tile *tiles, size_t columns, size_t row, const float *weights);
void matrix_get_row(struct matrix matrix, size_t row, float *weights);

/* Rounds n vectors, which follow each other in `vectors`, to 16 bits. */
void matrix_quantize(const float *vectors, size_t n, size_t width, struct quantized *into);
/* Computes matrix × input + bias for n inputs, and stores the results one after another. It uses
 * the fastest kernel that the processor supports. */
void matrix_multiply(struct matrix matrix, const struct quantized *inputs, size_t n, float *out);
/* Does the same without SIMD instructions. */
void matrix_multiply_portably(struct matrix matrix, const struct quantized *inputs, size_t n,
                              float *out);

/* A kernel multiplies a tile, which starts at `column`, by n inputs and adds to their sums. */
typedef void kernel(const struct tile *tile, size_t column, const struct quantized *inputs,
                    size_t n, float sums[][TILE_ROWS]);
void matrix_multiply_with(kernel *add_tile, struct matrix matrix, const struct quantized *inputs,
                          size_t n, float *out);

#endif
