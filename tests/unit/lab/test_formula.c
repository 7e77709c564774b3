/* Tests the formulas of design problems. */
#include "unit/support/unit.h"

#include "lab/text/formula.h"

#include <string.h>

static void expect_expanded(const char *text, const char *expected)
{
    struct buf expanded = {0};
    buf_append(&expanded, bytes_of(text, strlen(text) + 1));
    formula_expand(&expanded);
    assert_string_equal((const char *)expanded.base, expected);
    buf_free(&expanded);
}

static void arithmetic_has_the_usual_precedence(void **state)
{
    (void)state;
    expect_expanded("$(2 + 3 * 4) $((2 + 3) * 4) $(8-2-1) $(8 / 2 / 2) $(1 - -2)", "14 20 5 2 3");
    expect_expanded("n$(max(1, 3, 2) + min(4, $(floor(2.9)))).", "n5.");
    expect_expanded("$(ceil(0.1)) $(round(2.5)) $(abs(-0.25)) $(-0)", "1 3 0.25 0");
    expect_expanded("$(ceil(0.07 * 100)) $(floor(0.29 * 100)) $(round(1.005 * 100))", "7 29 101");
}

static void conditions_compare_numbers_and_words(void **state)
{
    (void)state;
    expect_expanded("$(0.1 + 0.2 = 0.3) $(2 < 2) $(2 <= 2) $(2 > 2) $(2 >= 2)", "1 0 1 0 1");
    expect_expanded("$(1 or 1 and 0) $(not 1 = 2 and 3) $(not (1 or 0))", "1 1 0");
    expect_expanded("$(mod-n = mod-n) $(order != or-set) $(all = 0) $(0 != all)", "1 1 0 1");
}

static void malformed_formulas_are_rejected(void **state)
{
    static const char *const malformed[] = {"",      "1 +",   "(1",     "1)",        "1 2",
                                            "1 / 0", "w > 1", "$w = 1", "abs(1, 2)", "1 < 2 < 3"};
    static char nested[100000];
    double value;
    (void)state;
    for (size_t i = 0; i < sizeof malformed / sizeof *malformed; i++)
        assert_false(formula_evaluate(malformed[i], &value));
    memset(nested, '(', sizeof nested - 1);
    assert_false(formula_evaluate(nested, &value));
    expect_expanded("$5 $($w + $(1 + 1)) $(", "$5 $($w + 2) $(");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(arithmetic_has_the_usual_precedence),
        cmocka_unit_test(conditions_compare_numbers_and_words),
        cmocka_unit_test(malformed_formulas_are_rejected),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
