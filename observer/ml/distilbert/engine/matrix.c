#include "ml/distilbert/engine/matrix.h"

#include "base/maths.h"

#include <math.h>
#include <stdbool.h>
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

/* A kernel multiplies a tile, which starts at `column`, by n inputs and adds to their sums. */
typedef void kernel(const struct tile *tile, size_t column, const struct quantized *inputs,
                    size_t n, float sums[][TILE_ROWS]);

static void multiply_with(kernel *add_tile, struct matrix matrix, const struct quantized *inputs,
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
    multiply_with(add_tile_portably, matrix, inputs, n, out);
}

/* The SIMD kernel needs two operations. WIDEN loads a pair of weights for each of LANES rows.
 * DOT_PAIRS multiplies each of those pairs by one pair of inputs, and adds the two products. */
#if defined(__wasm_simd128__)
#include <wasm_simd128.h>
#define LANES 4
#define SIMD_FUNCTION
#define HAS_SIMD               true
#define WIDEN(weights)         wasm_i16x8_load8x8(weights)
#define DOT_PAIRS(weights, in) wasm_i32x4_dot_i16x8((weights), wasm_i32x4_splat(in))
#elif defined(__x86_64__)
#include <immintrin.h>
#define LANES                  8
#define SIMD_FUNCTION          __attribute__((target("avx2")))
#define HAS_SIMD               __builtin_cpu_supports("avx2")
#define WIDEN(weights)         _mm256_cvtepi8_epi16(_mm_loadu_si128((const void *)(weights)))
#define DOT_PAIRS(weights, in) _mm256_madd_epi16((__m256i)(weights), _mm256_set1_epi32(in))
#endif

#ifdef LANES
enum { GROUP = 4 }; /* The number of inputs that share one load of the weights. */
typedef int32_t ints __attribute__((vector_size(4 * LANES)));
typedef float floats __attribute__((vector_size(4 * LANES), aligned(4), may_alias));

/* Handles 2 × LANES rows of a tile. It is inlined with a constant n, so that the dot products stay
 * in registers. */
SIMD_FUNCTION __attribute__((always_inline)) static inline void
add_rows(const struct tile *tile, size_t row, size_t column, const struct quantized *inputs,
         size_t n, float sums[][TILE_ROWS])
{
    const int8_t *weights = tile->weight[0][row];
    const char *values = (const char *)&inputs->values[column];
    ints dots[GROUP][2] = {0};
    for (size_t c = 0; c < TILE_COLUMNS; c += 2) {
        /* This hides the pointers' origin, so that Clang folds constant offsets into the loads. */
        __asm__("" : "+r"(weights), "+r"(values));
        __builtin_prefetch(weights + 2 * sizeof *tile);
        ints low = (ints)WIDEN(weights);
        ints high = (ints)WIDEN(weights + sizeof(int8_t[LANES][2]));
        for (size_t i = 0; i < n; i++) {
            int32_t pair;
            memcpy(&pair, values + i * sizeof *inputs, sizeof pair);
            dots[i][0] += (ints)DOT_PAIRS(low, pair);
            dots[i][1] += (ints)DOT_PAIRS(high, pair);
        }
        weights += sizeof tile->weight[0];
        values += sizeof(int16_t[2]);
    }
    const floats *scales = (const floats *)&tile->scale[row];
    for (size_t i = 0; i < n; i++) {
        floats *sum = (floats *)&sums[i][row];
        sum[0] += __builtin_convertvector(dots[i][0], floats) * scales[0];
        sum[1] += __builtin_convertvector(dots[i][1], floats) * scales[1];
    }
}

SIMD_FUNCTION static void add_tile_with_simd(const struct tile *tile, size_t column,
                                             const struct quantized *inputs, size_t n,
                                             float sums[][TILE_ROWS])
{
    for (size_t row = 0; row < TILE_ROWS; row += 2 * (size_t)LANES) {
        size_t i = 0;
        for (; i + GROUP <= n; i += GROUP)
            add_rows(tile, row, column, inputs + i, GROUP, sums + i);
        for (; i < n; i++)
            add_rows(tile, row, column, inputs + i, 1, sums + i);
    }
}
#endif

#ifdef __x86_64__
enum { WIDE_GROUP = 8 };
_Static_assert(TILE_ROWS == 16, "one AVX-512 register holds the sums of all of a tile's rows");

/* Handles whole groups of inputs, and leaves the remaining inputs to the AVX2 kernel. */
__attribute__((target("avx512bw"))) static void
add_tile_with_avx512(const struct tile *tile, size_t column, const struct quantized *inputs,
                     size_t n, float sums[][TILE_ROWS])
{
    for (; n >= WIDE_GROUP; n -= WIDE_GROUP, inputs += WIDE_GROUP, sums += WIDE_GROUP) {
        typedef int32_t wide_ints __attribute__((vector_size(4 * TILE_ROWS)));
        wide_ints dots[WIDE_GROUP] = {0};
        for (size_t c = 0; c < TILE_COLUMNS; c += 2) {
            const int8_t *weights = tile->weight[c / 2][0];
            __builtin_prefetch(weights + 2 * sizeof *tile);
            __m512i widened = _mm512_cvtepi8_epi16(_mm256_loadu_si256((const void *)weights));
            for (size_t i = 0; i < WIDE_GROUP; i++) {
                int32_t pair;
                memcpy(&pair, &inputs[i].values[column + c], sizeof pair);
                dots[i] += (wide_ints)_mm512_madd_epi16(widened, _mm512_set1_epi32(pair));
            }
        }
        for (size_t i = 0; i < WIDE_GROUP; i++) {
            __m512 scaled = _mm512_cvtepi32_ps((__m512i)dots[i]) * _mm512_loadu_ps(tile->scale);
            _mm512_storeu_ps(sums[i], _mm512_loadu_ps(sums[i]) + scaled);
        }
    }
    add_tile_with_simd(tile, column, inputs, n, sums);
}
#endif

void matrix_multiply(struct matrix matrix, const struct quantized *inputs, size_t n, float *out)
{
#ifdef __x86_64__
    if (__builtin_cpu_supports("avx512bw")) {
        multiply_with(add_tile_with_avx512, matrix, inputs, n, out);
        return;
    }
#endif
#ifdef LANES
    if (HAS_SIMD) {
        multiply_with(add_tile_with_simd, matrix, inputs, n, out);
        return;
    }
#endif
    matrix_multiply_portably(matrix, inputs, n, out);
}
