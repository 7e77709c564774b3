#include "base/maths.h"

#include <float.h>
#include <math.h>
#include <string.h>

static const double pi = 3.14159265358979323846;
static const double ln_10 = 2.30258509299404568402;

/* ln 2 and pi / 2 are each stored as the sum of two parts. The first part ends in zero bits, so
 * multiplying it by a small integer is exact. */
static const double ln_2[] = {0x1.62e42feep-1, 0x1.a39ef35793c76p-33};
static const double half_pi[] = {0x1.921fb544p0, 0x1.0b4611a626331p-34};

/* Evaluates c[0] + c[1] x + c[2] x^2 + ... by Horner's method. */
static double evaluate_polynomial(double x, const double *c, int n)
{
    double sum = c[--n];
    while (n-- > 0)
        sum = sum * x + c[n];
    return sum;
}

/* Returns 2^n by setting the exponent bits directly. `n` must be from -1022 to 1023. */
static double power_of_2(int n)
{
    uint64_t bits = (uint64_t)(1023 + n) << 52;
    double x;
    memcpy(&x, &bits, sizeof x);
    return x;
}

static int round_to_int(double x)
{
    return (int)(x + copysign(0.5, x));
}

/* Computes e^x as 2^k * e^r. The integer k is chosen so that |r| <= ln(2) / 2, which makes the
 * Taylor series for e^r converge quickly. It has no branches, so that loops can be vectorized. */
static inline double exp_in_range(double x)
{
    static const double c[] = {1.0 / 2,        1.0 / 6,         1.0 / 24,        1.0 / 120,
                               1.0 / 720,      1.0 / 5040,      1.0 / 40320,     1.0 / 362880,
                               1.0 / 3628800., 1.0 / 39916800., 1.0 / 479001600, 1.0 / 6227020800.};
    int k = round_to_int(x / ln_2[0]);
    double high = x - k * ln_2[0], low = k * ln_2[1], r = high - low;
    double y = 1 + (high + (r * r * evaluate_polynomial(r, c, sizeof c / sizeof *c) - low));
    /* Scale in two steps, because 2^k alone could overflow or underflow. */
    return y * power_of_2(k / 2) * power_of_2(k - k / 2);
}

double maths_exp(double x)
{
    if (x != x)
        return x;
    if (x > 709.8)
        return INFINITY;
    if (x < -745.2)
        return 0;
    return exp_in_range(x);
}

VECTORIZED void maths_exp_each(double *x, size_t n)
{
    size_t in_range = 0;
    for (size_t i = 0; i < n; i++)
        in_range += fabs(x[i]) <= 709;
    if (in_range == n)
        for (size_t i = 0; i < n; i++)
            x[i] = exp_in_range(x[i]);
    else
        for (size_t i = 0; i < n; i++)
            x[i] = maths_exp(x[i]);
}

/* Computes the natural logarithm as ln x = k ln 2 + ln(1 + f). With s = f / (2 + f), the last term
 * is 2 (s + s^3 / 3 + ...). Writing 2 s as f - f^2 / 2 + s f^2 / 2 avoids rounding the dominant
 * term, f. */
double maths_log(double x)
{
    static const double c[] = {0,        2.0 / 3,  2.0 / 5,  2.0 / 7,  2.0 / 9, 2.0 / 11,
                               2.0 / 13, 2.0 / 15, 2.0 / 17, 2.0 / 19, 2.0 / 21};
    if (!(x > 0))
        return x < 0 ? NAN : x == 0 ? -INFINITY : x;
    if (x > DBL_MAX)
        return x;
    int k = 0;
    if (x < DBL_MIN) {
        x *= 0x1p54;
        k = -54;
    }
    uint64_t bits;
    memcpy(&bits, &x, sizeof bits);
    k += (int)(bits >> 52) - 1023;
    bits = (bits & (UINT64_MAX >> 12)) | UINT64_C(1023) << 52;
    memcpy(&x, &bits, sizeof x);
    if (x > 1.41421356) {
        x /= 2;
        k++;
    }
    double f = x - 1, s = f / (2 + f), half = f * f / 2;
    double rest = evaluate_polynomial(s * s, c, sizeof c / sizeof *c);
    return k * ln_2[0] - ((half - (s * (half + rest) + k * ln_2[1])) - f);
}

/* Computes ln(1 + x) accurately for small x. Multiplying by x / (sum - 1) cancels the rounding
 * error in `sum` (Goldberg, "What Every Computer Scientist Should Know About Floating-Point
 * Arithmetic", theorem 4). */
double maths_log1p(double x)
{
    double sum = 1 + x;
    if (sum - 1 == 0)
        return x;
    return sum > DBL_MAX ? sum : maths_log(sum) * (x / (sum - 1));
}

double maths_log10(double x)
{
    return maths_log(x) / ln_10;
}

/* Computes e^(-x^2). It splits off a single-precision part of x, whose square is exact. */
static double exp_neg_square(double x)
{
    double near = (float)x;
    return maths_exp(-near * near) * maths_exp((near - x) * (near + x));
}

/* Computes the complementary error function, using its Taylor series near zero. Elsewhere it
 * integrates e^(-t^2) / (t^2 + x^2) by the trapezoidal rule with a step of 1/2, and subtracts a
 * correction term (Chiarella and Reichel, "On the Evaluation of Integrals Related to the Error
 * Function", 1968). */
double maths_erfc(double x)
{
    static const double c[] = {1,
                               -1.0 / 3,
                               1.0 / 10,
                               -1.0 / 42,
                               1.0 / 216,
                               -1.0 / 1320,
                               1.0 / 9360,
                               -1.0 / 75600,
                               1.0 / 685440,
                               -1.0 / 6894720,
                               1.0 / 76204800,
                               -1.0 / 918086400,
                               1.0 / 11975040000.};
    /* The values of e^(-t^2) at t = 0.5, 1, 1.5 and so on. */
    static const double bells[] = {
        0.77880078307140486825,    0.36787944117144232160,    0.10539922456186433678,
        0.018315638888734180294,   0.0019304541362277093022,  0.00012340980408667954950,
        4.7851173921290091e-6,     1.1253517471925911451e-7,  1.6052280551856116087e-9,
        1.3887943864964020595e-11, 7.2877240958197692489e-14, 2.3195228302435693883e-16,
        4.4777324417183015194e-19};
    if (x < 0)
        return 2 - maths_erfc(-x);
    if (x < 0.5)
        return 1 - 2 / sqrt(pi) * x * evaluate_polynomial(x * x, c, sizeof c / sizeof *c);
    if (x > 28)
        return 0;
    double sum = 0, square = x * x;
    for (int n = sizeof bells / sizeof *bells; n > 0; n--)
        sum += bells[n - 1] / (square + 0.25 * n * n);
    double y = exp_neg_square(x) * x / pi * (0.5 / square + sum);
    return x < 6 ? y - 2 / (maths_exp(4 * pi * x) - 1) : y;
}

/* Computes the hyperbolic tangent. Near zero, it uses Lambert's continued fraction x / (1 + x^2 /
 * (3 + x^2 / (5 + ...))). */
double maths_tanh(double x)
{
    if (x < 0)
        return -maths_tanh(-x);
    if (x > 0.5)
        return 1 - 2 / (maths_exp(2 * x) + 1);
    double below = 17;
    for (int k = 15; k > 0; k -= 2)
        below = k + x * x / below;
    return x / below;
}

/* Returns sin(x + quarters * pi / 2). */
static double shifted_sine(double x, int quarters)
{
    static const double sine[] = {
        -1.0 / 6,        1.0 / 120,         -1.0 / 5040,           1.0 / 362880,
        -1.0 / 39916800, 1.0 / 6227020800., -1.0 / 1307674368000., 1.0 / 355687428096000.};
    static const double cosine[] = {
        -1.0 / 2,       1.0 / 24,        -1.0 / 720,          1.0 / 40320,
        -1.0 / 3628800, 1.0 / 479001600, -1.0 / 87178291200., 1.0 / 20922789888000.};
    int n = round_to_int(x / half_pi[0]);
    double r = x - n * half_pi[0] - n * half_pi[1], square = r * r;
    unsigned part = (unsigned)(n + quarters) % 4;
    double y = part % 2 ? 1 + square * evaluate_polynomial(square, cosine, 8)
                        : r + r * square * evaluate_polynomial(square, sine, 8);
    return part < 2 ? y : -y;
}

double maths_sin(double x)
{
    return shifted_sine(x, 0);
}

double maths_cos(double x)
{
    return shifted_sine(x, 1);
}

double maths_power(double base, uint64_t exp)
{
    double y = 1;
    for (; exp > 0; exp /= 2, base *= base)
        y *= exp % 2 ? base : 1;
    return y;
}
