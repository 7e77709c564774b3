/* Compares our math functions with the C library's, and checks that they are deterministic. */
#include "unit/support/unit.h"

#include "base/hash.h"
#include "base/maths.h"
#include "base/random.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum { TRIED = 40000, LIBRARY_UNITS = 3 };

static const struct function {
    const char *name;
    double (*ours)(double x);
    double (*library)(double x);
    double from;
    double to;
    double units; /* The error bound from maths.h, in ULPs. */
} functions[] = {
    {"exp", maths_exp, exp, -745, 709, 1},      {"exp", maths_exp, exp, -1, 1, 1},
    {"log", maths_log, log, 0, 3, 1},           {"log", maths_log, log, 0, 1e300, 1},
    {"log1p", maths_log1p, log1p, -1, 2, 4},    {"log1p", maths_log1p, log1p, -1e-9, 1e-9, 4},
    {"log10", maths_log10, log10, 0, 1e6, 3},   {"erfc", maths_erfc, erfc, -7, 26, 8},
    {"erfc", maths_erfc, erfc, -0.6, 0.6, 8},   {"tanh", maths_tanh, tanh, -20, 20, 4},
    {"tanh", maths_tanh, tanh, -0.01, 0.01, 4},
};
enum { FUNCTIONS = sizeof functions / sizeof functions[0] };

static double random_argument(const struct function *f, struct random *random)
{
    return f->from + (f->to - f->from) * random_unit(random);
}

/* Returns the unit in the last place (ULP), which is the distance to the next double. */
static double ulp(double x)
{
    x = fabs(x);
    return nextafter(x, INFINITY) - x;
}

static void results_are_close_to_the_c_library(void **state)
{
    (void)state;
    for (const struct function *f = functions; f < functions + FUNCTIONS; f++) {
        struct random random;
        random_seed(&random, 1);
        for (int i = 0; i < TRIED; i++) {
            double x = random_argument(f, &random), got = f->ours(x), want = f->library(x);
            if (!(fabs(got - want) <= (f->units + LIBRARY_UNITS) * ulp(want)))
                fail_msg("%s(%a) is %a, not %a", f->name, x, want, got);
        }
    }
    struct random random;
    random_seed(&random, 2);
    for (int i = 0; i < TRIED; i++) {
        double x = (random_unit(&random) - 0.5) * (i % 2 ? 20 : 2e5);
        assert_true(fabs(maths_sin(x) - sin(x)) <= 0x1p-51);
        assert_true(fabs(maths_cos(x) - cos(x)) <= 0x1p-51);
        double base = random_unit(&random);
        double power = pow(base, i % 100);
        assert_true(fabs(maths_power(base, (uint64_t)i % 100) - power) <= 102 * ulp(power));
    }
}

static void edge_cases_return_the_expected_values(void **state)
{
    (void)state;
    assert_true(maths_exp(0) == 1 && maths_exp(-800) == 0 && isinf(maths_exp(800)));
    assert_true(maths_exp(-744) > 0 && maths_exp(709) < INFINITY && isnan(maths_exp(NAN)));
    assert_true(maths_log(1) == 0 && isinf(maths_log(0)) && isnan(maths_log(-1)));
    assert_true(isinf(maths_log(INFINITY)) && isnan(maths_log(NAN)));
    assert_true(fabs(maths_log(0x1p-1074) + 744.4400719213812) < 1e-12);
    assert_true(maths_log1p(0) == 0 && maths_log1p(1e-300) == 1e-300 && isinf(maths_log1p(-1)));
    assert_true(maths_erfc(0) == 1 && maths_erfc(-40) == 2 && maths_erfc(40) == 0);
    assert_true(maths_tanh(0) == 0 && maths_tanh(1000) == 1 && maths_tanh(-1000) == -1);
    assert_true(maths_sin(0) == 0 && maths_cos(0) == 1 && maths_power(0.5, 0) == 1);
}

/* Seeded simulations are reproducible only if this holds. */
static void results_are_bit_identical_on_every_platform(void **state)
{
    uint64_t hash = 0;
    struct random random;
    (void)state;
    random_seed(&random, 3);
    for (int i = 0; i < TRIED; i++) {
        double results[FUNCTIONS + 4];
        for (int k = 0; k < FUNCTIONS; k++)
            results[k] = functions[k].ours(random_argument(&functions[k], &random));
        results[FUNCTIONS] = maths_sin(100 * random_unit(&random));
        results[FUNCTIONS + 1] = maths_cos(100 * random_unit(&random));
        results[FUNCTIONS + 2] = random_normal(&random, 1, 2);
        results[FUNCTIONS + 3] = random_exponential(&random, 3);
        hash = hash_bytes(hash, bytes_of(results, sizeof results));
    }
    if (hash != UINT64_C(0x70a1278e4117f4ef))
        fail_msg("other bits than elsewhere: %016llx", (unsigned long long)hash);
}

static void exp_of_an_array_has_the_same_bits(void **state)
{
    (void)state;
    enum { LENGTH = 19 };
    static const double specials[] = {0, -0.0, 709, -709, 710, -740, -800, -INFINITY, NAN};
    struct random random;
    random_seed(&random, 1);
    for (size_t i = 0; i < TRIED / LENGTH; i++) {
        double got[LENGTH], want[LENGTH];
        for (size_t k = 0; k < LENGTH; k++)
            got[k] = random_argument(&functions[i % 2], &random);
        got[i % LENGTH] = specials[i % (sizeof specials / sizeof *specials)];
        for (size_t k = 0; k < LENGTH; k++)
            want[k] = maths_exp(got[k]);
        maths_exp_each(got, LENGTH);
        assert_memory_equal(got, want, sizeof got);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(results_are_close_to_the_c_library),
        cmocka_unit_test(edge_cases_return_the_expected_values),
        cmocka_unit_test(results_are_bit_identical_on_every_platform),
        cmocka_unit_test(exp_of_an_array_has_the_same_bits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
