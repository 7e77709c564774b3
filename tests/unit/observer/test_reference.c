/* docs/reference holds what `orrery labs reference` prints: a page for each protocol and one for
 * the common events. Run this test with REWRITE=1 to regenerate the pages. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "core/registry.h"
#include "ml/modules.h"
#include "sim/commands/protocol_reference.h"

/* Prints and counts the list items that have no description. State machines are listed by name
 * only. */
static int count_undescribed(const char *name, struct bytes page)
{
    char *text = strndup((const char *)page.base, page.len);
    char *rest = NULL;
    bool names_only = false;
    int count = 0;
    assert_non_null(text);
    for (char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        if (*line == '#')
            names_only = strstr(line, "## State machines");
        if (names_only || line[strspn(line, " ")] != '-')
            continue;
        if (!strstr(line, "`: ") && !strstr(line, "`): ") && !strstr(line, "`**: ")) {
            print_message("%s: no description: %s\n", name, line);
            count++;
        }
    }
    free(text);
    return count;
}

static void expect_page_is_current(const char *name, const struct buf *page)
{
    char path[400];
    snprintf(path, sizeof path, ORRERY_SOURCE "/docs/reference/%s.md", name);
    FILE *file = fopen(path, getenv("REWRITE") ? "w+" : "r");
    if (!file)
        fail_msg("%s is missing; run this test with REWRITE=1 to create it", path);
    if (getenv("REWRITE"))
        assert_int_equal(fwrite(page->base, 1, page->len, file), page->len);
    rewind(file);
    char *text = calloc(1, page->len + 1);
    assert_non_null(text);
    size_t len = fread(text, 1, page->len + 1, file);
    if (len != page->len || memcmp(text, page->base, len) != 0)
        fail_msg("%s is out of date; run this test with REWRITE=1 to regenerate it", path);
    free(text);
    assert_int_equal(fclose(file), 0);
    if (count_undescribed(name, buf_bytes(page)) > 0)
        fail_msg("%s lists items without a description; add comments in the .proto file, or "
                 "commands in wording.c",
                 path);
}

static void check_protocol_page(const char *name)
{
    struct buf page = {0};
    assert_true(reference_write_protocol(name, &page));
    expect_page_is_current(name, &page);
    buf_free(&page);
}

static void reference_pages_are_up_to_date(void **state)
{
    struct buf page = {0};
    const struct core_ops *ops;
    (void)state;
    reference_write_events(&page);
    expect_page_is_current("events", &page);
    for (uint32_t i = 0; (ops = registry_at(i)); i++)
        check_protocol_page(ops->name);
    for (uint32_t i = 0; (ops = module_at(i)); i++)
        check_protocol_page(ops->name);
    buf_free(&page);
}

static void a_missing_description_is_found(void **state)
{
    const char *page = "## Settings\n- `a=1`\n- `b=2` (alias: `c`)\n  - `value`\n- `d=3`: text\n"
                       "## Commands\n- `ask`\n"
                       "## Events\n- **`Event`**\n  - `field`\n  - `other`: text\n";
    (void)state;
    assert_int_equal(count_undescribed("example", bytes_str(page)), 6);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reference_pages_are_up_to_date),
        cmocka_unit_test(a_missing_description_is_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
