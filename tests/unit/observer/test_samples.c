/* Tests the percentiles of a sweep. */
#include "cli/sweep/samples.h"
#include "unit/support/unit.h"

#include <math.h>

static void percentiles_are_samples_and_infinity_ranks_last(void **state)
{
    struct samples s = {0};
    (void)state;
    assert_true(isnan(samples_percentile(&s, 50)));
    samples_add(&s, INFINITY);
    samples_add(&s, INFINITY);
    for (int value = 98; value >= 1; value--)
        samples_add(&s, value);
    assert_int_equal(samples_percentile(&s, 50), 50);
    assert_int_equal(samples_percentile(&s, 95), 95);
    assert_true(isinf(samples_percentile(&s, 99)) && isinf(samples_mean(&s)));
    assert_int_equal(s.never, 2);
    samples_free(&s);
}

static void the_memory_does_not_grow_with_the_samples(void **state)
{
    struct samples s = {0};
    (void)state;
    for (int i = 0; i < 100000; i++)
        samples_add(&s, 1000 + i / 100.0);
    assert_int_equal(s.n_counts, 1001);
    assert_int_equal(samples_percentile(&s, 99), 1990);
    assert_int_equal(samples_mean(&s), 1500);
    samples_free(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(percentiles_are_samples_and_infinity_ranks_last),
        cmocka_unit_test(the_memory_does_not_grow_with_the_samples)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
