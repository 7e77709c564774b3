#include "ml/distilbert/engine/simd.h"

#include "base/check.h"

#include <stdbool.h>
#include <string.h>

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

static void multiply_with_simd(struct matrix matrix, const struct quantized *inputs, size_t n,
                               float *out)
{
    matrix_multiply_with(add_tile_with_simd, matrix, inputs, n, out);
}
#endif

/* AVX-512 has enough registers for 12 inputs and a band that is two tiles high. Each load of an
 * input then serves both tiles. */
#ifdef __x86_64__
#define WIDE_INLINE __attribute__((target("avx512bw"), always_inline)) static inline
enum { WIDE_GROUP = 12, BAND_ROWS = 2 * TILE_ROWS };
typedef int32_t wide_ints __attribute__((vector_size(4 * TILE_ROWS)));
_Static_assert(TILE_ROWS == 16, "one AVX-512 register holds the sums of all of a tile's rows");

/* It also fetches the two tiles at `upcoming` into the cache. */
WIDE_INLINE void add_two_tiles(const struct tile *upper, const struct tile *lower,
                               const char *upcoming, size_t column, const struct quantized *inputs,
                               size_t n, __m512 sums[][2])
{
    enum { PAIRS = TILE_COLUMNS / 2 };
    wide_ints dots[WIDE_GROUP][2] = {0};
    for (size_t p = 0; p < PAIRS; p++) {
        __builtin_prefetch(upcoming + p * (2 * sizeof *upper / PAIRS), 0, 2);
        __m512i above = _mm512_cvtepi8_epi16(_mm256_loadu_si256((const void *)upper->weight[p]));
        __m512i below = _mm512_cvtepi8_epi16(_mm256_loadu_si256((const void *)lower->weight[p]));
#pragma GCC unroll 12
        for (size_t i = 0; i < n; i++) {
            int32_t pair;
            memcpy(&pair, &inputs[i].values[column + 2 * p], sizeof pair);
            dots[i][0] += (wide_ints)_mm512_madd_epi16(above, _mm512_set1_epi32(pair));
            dots[i][1] += (wide_ints)_mm512_madd_epi16(below, _mm512_set1_epi32(pair));
        }
    }
#pragma GCC unroll 12
    for (size_t i = 0; i < n; i++) {
        sums[i][0] += _mm512_cvtepi32_ps((__m512i)dots[i][0]) * _mm512_loadu_ps(upper->scale);
        sums[i][1] += _mm512_cvtepi32_ps((__m512i)dots[i][1]) * _mm512_loadu_ps(lower->scale);
    }
}

/* Like add_rows(), this is inlined with a constant n. */
WIDE_INLINE void multiply_band(struct matrix matrix, size_t row, const struct quantized *inputs,
                               size_t n, float *out)
{
    size_t across = matrix.columns / TILE_COLUMNS;
    const struct tile *band = matrix.tiles + row / TILE_ROWS * across;
    const struct tile *next = row + BAND_ROWS < matrix.rows ? band + 2 * across : band;
    __m512 sums[WIDE_GROUP][2] = {0};
    for (size_t t = 0; t < across; t++)
        add_two_tiles(&band[t], &band[across + t], (const char *)&next[2 * t], t * TILE_COLUMNS,
                      inputs, n, sums);
    for (size_t half = 0; half < 2; half++, row += TILE_ROWS) {
        __m512 bias = matrix.bias ? _mm512_loadu_ps(matrix.bias + row) : _mm512_setzero_ps();
        for (size_t i = 0; i < n; i++)
            _mm512_storeu_ps(out + i * matrix.rows + row, sums[i][half] * inputs[i].scale + bias);
    }
}

__attribute__((target("avx512bw"))) static void
multiply_with_avx512(struct matrix matrix, const struct quantized *inputs, size_t n, float *out)
{
    CHECK(matrix.rows % BAND_ROWS == 0);
    for (size_t row = 0; row < matrix.rows; row += BAND_ROWS) {
        size_t i = 0;
        for (; i + WIDE_GROUP <= n; i += WIDE_GROUP)
            multiply_band(matrix, row, inputs + i, WIDE_GROUP, out + i * matrix.rows);
        for (; i + 8 <= n; i += 8)
            multiply_band(matrix, row, inputs + i, 8, out + i * matrix.rows);
        for (; i + 4 <= n; i += 4)
            multiply_band(matrix, row, inputs + i, 4, out + i * matrix.rows);
        for (; i < n; i++)
            multiply_band(matrix, row, inputs + i, 1, out + i * matrix.rows);
    }
}
#endif

multiplier *simd_multiplier(size_t index)
{
    multiplier *supported[2] = {0};
    size_t n = 0;
#ifdef __x86_64__
    if (__builtin_cpu_supports("avx512bw"))
        supported[n++] = multiply_with_avx512;
#endif
#ifdef LANES
    if (HAS_SIMD)
        supported[n++] = multiply_with_simd;
#endif
    return index < n ? supported[index] : NULL;
}
