/* Math functions that give identical results on every machine, as deterministic simulation
 * requires. The C library's results vary between libraries and processors. These functions use only
 * operations that IEEE 754 defines exactly, and the build disables fused multiply-add. The
 * library's sqrt, floor, ceil, round and fabs are also safe to use.
 *
 * Error bounds are given in units in the last place (ulp). */
#ifndef ORRERY_BASE_MATHS_H
#define ORRERY_BASE_MATHS_H

#include <stddef.h>
#include <stdint.h>

/* Also compiles a function for AVX2, which is used if the processor has it. The results are
 * identical, because the order of each sum stays the same. */
#if defined(__x86_64__) && defined(__GLIBC__) && !defined(__clang__) &&                            \
    !defined(__SANITIZE_THREAD__) && !defined(__SANITIZE_ADDRESS__)
#define VECTORIZED __attribute__((target_clones("avx2", "default")))
#else
#define VECTORIZED
#endif

double maths_exp(double x);   /* Accurate to 1 ulp. */
double maths_log(double x);   /* The natural logarithm, accurate to 1 ulp. */
double maths_log1p(double x); /* ln(1 + x), accurate to 4 ulp even for small x. */
double maths_log10(double x); /* Accurate to 3 ulp. */
double maths_erfc(double x);  /* The complementary error function, accurate to 8 ulp. */
double maths_tanh(double x);  /* Accurate to 4 ulp. */
double maths_sin(double x);   /* The absolute error is at most 2^-52 for |x| up to 10^5. */
double maths_cos(double x);   /* Has the same error bound as maths_sin(). */
double maths_power(double base, uint64_t exp); /* Accurate to exp + 1 ulp for a base from 0 to 1. */

/* Replaces each of the `n` numbers with exactly what maths_exp() returns for it, but is faster. */
void maths_exp_each(double *x, size_t n);

#endif
