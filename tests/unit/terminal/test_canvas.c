/* Text in any script must keep its letters and take the columns that a terminal gives it. */
#include "unit/support/unit.h"

#include "terminal/canvas.h"

enum { WIDTH = 12 };

static void expect_line(const struct canvas *c, const char *expected)
{
    struct buf line = {0};
    canvas_line(c, 0, &line);
    assert_string_equal((const char *)line.base, expected);
    buf_free(&line);
}

static void text_keeps_its_letters_and_width(void **state)
{
    static const struct {
        const char *text, *shown;
        int room, columns;
    } cases[] = {
        {"\u4e2d\u6587 ok", "\u4e2d\u6587 ok", WIDTH, 7},
        {"Vi\u1ec7t", "Vi\u1ec7t", WIDTH, 4},
        {"Vie\u0323\u0302t", "Vi\u1ec7t", WIDTH, 4},
        {"\U0001f30d!", "\U0001f30d!", WIDTH, 3},
        {"a\x1b[2Jb", "a?[2Jb", WIDTH, 6},
        {"a\xff", "a\ufffd", WIDTH, 2},
        {"\u4e2d\u6587\u5b57", "\u4e2d\u2026", 4, 3},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct canvas c;
        canvas_init(&c, WIDTH, 1, false);
        assert_int_equal(canvas_text(&c, 0, 0, cases[i].room, cases[i].text, STYLE_INK),
                         cases[i].columns);
        expect_line(&c, cases[i].shown);
        canvas_free(&c);
    }
}

static void overwriting_half_a_character_keeps_the_columns(void **state)
{
    struct canvas c;
    (void)state;
    canvas_init(&c, WIDTH, 1, false);
    (void)canvas_text(&c, 0, 0, WIDTH, "\u4e2d\u6587|", STYLE_INK);
    canvas_put(&c, 1, 0, 'a', STYLE_INK);
    canvas_put(&c, 2, 0, 'b', STYLE_INK);
    expect_line(&c, " ab |");
    canvas_free(&c);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(text_keeps_its_letters_and_width),
        cmocka_unit_test(overwriting_half_a_character_keeps_the_columns),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
