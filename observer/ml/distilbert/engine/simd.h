/* Faster versions of matrix_multiply_portably() that use SIMD instructions and return the same
 * bits. */
#ifndef ORRERY_ML_DISTILBERT_SIMD_H
#define ORRERY_ML_DISTILBERT_SIMD_H

#include "ml/distilbert/engine/matrix.h"

typedef void multiplier(struct matrix matrix, const struct quantized *inputs, size_t n, float *out);

/* Lists the versions that this processor supports, fastest first. Returns NULL after the last. */
multiplier *simd_multiplier(size_t index);

#endif
