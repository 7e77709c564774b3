/* Labs as files: what is right is taken, and each fault is named with its line and column. */
#include "unit/support/unit.h"

#include "lab/catalog/labs.h"
#include "lab/catalog/lint.h"
#include "lab/file/groups.h"
#include "lab/file/read.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char good[] = "name: toy\n"
                           "title: A toy\n"
                           "group: distributed-systems\n"
                           "promise: Shows that it can be read.\n"
                           "groups:\n"
                           "  - protocol: heartbeat\n"
                           "    count: 3\n"
                           "    settings: interval_ms=100\n"
                           "beats:\n"
                           "  - title: One\n"
                           "    say: >\n"
                           "      It is {heard},\n"
                           "      and **nothing** else.\n"
                           "    do: kill n2\n"
                           "    until:\n"
                           "      - event: receive Beat node=n1\n"
                           "        as: heard\n"
                           "        catch: [\"who = from\"]\n"
                           "invariants:\n"
                           "  - text: It holds\n"
                           "    checker: heartbeat\n"
                           "    invariant: accuracy\n";

static void read_linted(struct lab_file *f, const char *text)
{
    lab_read(f, "toy.yaml", bytes_str(text));
    if (f->n_faults == 0)
        lab_lint(f);
}

/* The text with one line of `good` replaced, and what must be said of it. */
static void faulty(const char *line, const char *instead, const char *said)
{
    struct lab_file f;
    struct buf text = {0};
    const char *at = strstr(good, line);
    assert_non_null(at);
    buf_append(&text, bytes_of(good, (size_t)(at - good)));
    buf_append(&text, bytes_str(instead));
    buf_append(&text, bytes_str(at + strlen(line)));
    buf_append(&text, bytes_of("", 1));
    read_linted(&f, (const char *)text.base);
    buf_append(&f.faults, bytes_of("", 1));
    if (f.n_faults == 0 || !strstr((const char *)f.faults.base, said))
        fail_msg("instead of \"%s\" it was said: %s", said, (const char *)f.faults.base);
    lab_file_free(&f);
    buf_free(&text);
}

static void what_is_right_is_taken(void **state)
{
    (void)state;
    struct lab_file f;
    read_linted(&f, good);
    assert_int_equal(f.n_faults, 0);
    assert_string_equal(f.lab->name, "toy");
    assert_int_equal(f.lab->groups[0]->count, 3);
    assert_int_equal(f.lab->groups[0]->n_settings, 1);
    assert_string_equal(f.lab->beats[0]->say, "It is {heard}, and **nothing** else.");
    assert_string_equal(f.lab->beats[0]->do_[0], "kill n2");
    assert_int_equal(lab_nodes(f.lab), 3);
    lab_file_free(&f);
}

static void faults_of_the_file_have_their_place(void **state)
{
    (void)state;
    faulty("title: A toy", "titel: A toy",
           "toy.yaml:2:1: there is no key 'titel' here: did you mean title?");
    faulty("    count: 3", "    count: three",
           "toy.yaml:7:12: count is 'three': expected a whole number");
    faulty("    count: 3", "    count: 99999999999", "toy.yaml:7:12:");
    faulty("    count: 3", "    count: [3]", "toy.yaml:7:12: count cannot be a list");
    faulty("title: A toy", "name: other", "toy.yaml:2:1: name appears twice");
    faulty("title: A toy", "title: \"a\\e[31mb\"",
           "toy.yaml:2:8: title contains control characters");
    faulty("title: A toy", "title: &x A toy",
           "toy.yaml:2:8: labs do not support YAML anchors, aliases or tags");
    faulty("title: A toy", "title: [", "invalid YAML");
    faulty("title: A toy", "title:", "title is empty");
    faulty("groups:\n", "groups: none\nflaws:\n", "groups must be a list");
    faulty("name: toy\n", "name: toy\n---\n", "toy.yaml:2:1: a second YAML document begins here");
}

static void faults_of_the_words_have_their_place(void **state)
{
    (void)state;
    faulty("kill n2", "kil n2", "toy.yaml:14:9:");
    faulty("kill n2", "kill n7", "toy.yaml:14:9: 'kill n7' refers to n7, but the lab has 3 nodes");
    faulty("kill n2", "add 100", "toy.yaml:14:9: a lab cannot use 'add'");
    faulty("kill n2", "kill n$who", "toy.yaml:14:9: $who is not defined yet");
    faulty("kill n2", "sh -c true", "toy.yaml:14:9:");
    faulty("receive Beat", "receive Bea", "toy.yaml:16:16:");
    faulty("receive Beat", "heartbeat.Opinio", "toy.yaml:16:16: there is no kind of event");
    faulty("{heard}", "{herd}", "toy.yaml:11:10: {herd} is not defined yet");
    faulty("**nothing**", "**nothing", "toy.yaml:11:10: a ** has no closing **");
    faulty("who = from", "who from", "toy.yaml:18:17:");
    faulty("protocol: heartbeat", "protocol: hartbeat", "toy.yaml:6:5: ");
    faulty("interval_ms=100", "interval=100", "toy.yaml:6:5: ");
    faulty("count: 3", "count: 129", "toy.yaml:7:12: count is 129: the limit is 128 nodes");
    faulty("invariant: accuracy", "invariant: perfection", "toy.yaml:20:5: there is no invariant");
    faulty("name: toy", "name: A toy", "toy.yaml:1:7: 'A toy' is not a valid lab name");
}

/* --- as people save it --- */

static void same_lab(const char *what, struct bytes saved)
{
    struct lab_file f, other;
    read_linted(&f, good);
    lab_read(&other, "toy.yaml", saved);
    size_t n = orrery__lab__get_packed_size(f.lab), m = orrery__lab__get_packed_size(other.lab);
    uint8_t *a = malloc(n), *b = malloc(m);
    assert_true(a && b);
    orrery__lab__pack(f.lab, a);
    orrery__lab__pack(other.lab, b);
    if (other.n_faults || n != m || memcmp(a, b, n) != 0)
        fail_msg("%s is another lab: %.*s", what, (int)other.faults.len,
                 other.faults.len ? (const char *)other.faults.base : "");
    free(a);
    free(b);
    lab_file_free(&f);
    lab_file_free(&other);
}

/* With each `letter` of it as `instead`. */
static void same_with(const char *what, const char *letter, const char *instead)
{
    struct buf text = {0};
    const char *at = good;
    for (const char *next; (next = strstr(at, letter)); at = next + strlen(letter)) {
        buf_append(&text, bytes_of(at, (size_t)(next - at)));
        buf_append(&text, bytes_str(instead));
    }
    buf_append(&text, bytes_str(at));
    same_lab(what, buf_bytes(&text));
    buf_free(&text);
}

static void same_as_utf16(bool big)
{
    struct buf text = {0};
    const uint8_t bom[] = {big ? 0xfe : 0xff, big ? 0xff : 0xfe};
    buf_append(&text, bytes_of(bom, 2));
    for (const char *at = good; *at; at++) {
        const uint8_t unit[] = {big ? 0 : (uint8_t)*at, big ? (uint8_t)*at : 0};
        buf_append(&text, bytes_of(unit, 2));
    }
    same_lab("UTF-16", buf_bytes(&text));
    buf_free(&text);
}

static void editors_save_the_same_lab(void **state)
{
    (void)state;
    same_as_utf16(true);
    same_as_utf16(false);
    same_with("a byte-order mark", "name: toy", "\xef\xbb\xbfname: toy");
    same_with("CRLF", "\n", "\r\n");
    same_with("CR", "\n", "\r");
    same_with("spaces at ends", "\n", "  \n");
    same_with("no-break spaces", " ", "\u00a0");
    same_with("narrow ones", "title: ", "title:\u202f");
    same_with("a tab behind a key", "title: ", "title:\t");
    same_with("curly quotes", "\"who = from\"", "\u201cwho = from\u201d");
    same_with("a comment", "count: 3", "count: 3 # nodes");
    same_with("a number as text", "count: 3", "count: \"3\"");
}

static void what_yaml_cannot_read_has_its_cause(void **state)
{
    (void)state;
    static const char quotes[] = "put the text in quotes, because it begins with one of {";
    static const char *const begins[] = {"{who} is gone", "[beat] is gone", "**Gone** it is",
                                         "@n2 is gone",   "%n2 is gone",    "`n2` is gone",
                                         "'n2' is gone",  "\"n2\" is gone", "> 3 are gone"};
    for (size_t i = 0; i < sizeof begins / sizeof begins[0]; i++) {
        char line[80], said[200];
        snprintf(line, sizeof line, "title: %s", begins[i]);
        snprintf(said, sizeof said, "toy.yaml:2:8: %s", quotes);
        faulty("title: A toy", line, said);
    }
    faulty("title: A toy", "title: {who}",
           "2:8: title cannot be a list or a mapping: expected one value; put text that begins "
           "with { or [ in quotes");
    faulty("title: A toy", "title: Gone: n2",
           "2:8: put the text in quotes, because it contains a colon");
    faulty("title: A toy", "title: \u201cGone: n2\u201d",
           "2:8: YAML does not recognize typographic quotes");
    faulty("title: A toy", "title: \"A toy", "2:8: this quote is not closed");
    faulty("title: A toy", "title: n2 \x92 gone", "2:11: the byte 0x92 is not valid UTF-8");
    faulty("title: A toy", "title: A\atoy", "2:9: the control character U+0007 is not allowed");
    faulty("    count: 3", "\tcount: 3", "7:1: this line contains a tab: indent with spaces");
    faulty("name: toy", "```yaml\nname: toy", "1:1: ``` is Markdown");
}

static void names_are_written_as_where_they_stand(void **state)
{
    (void)state;
    struct lab_file f;
    struct buf text = {0};
    faulty("        catch: [\"who = from\"]",
           "        catch: [\"who = from\"]\n        then: kill n{who}",
           "toy.yaml:19:15: {who} works only in captions: in commands and patterns, write $who");
    buf_append(&text, bytes_str(good));
    char *braces = memmem(text.base, text.len, "{heard},", 8);
    assert_non_null(braces);
    memcpy(braces, "$heard ,", 8);
    lab_read(&f, "toy.yaml", buf_bytes(&text));
    lab_lint(&f);
    buf_append(&f.warnings, bytes_of("", 1));
    assert_non_null(strstr(
        (const char *)f.warnings.base,
        "toy.yaml:11:10: warning: $heard will be shown literally: in a caption, write {heard}"));
    lab_file_free(&f);
    buf_free(&text);
}

static void sizes_are_bounded(void **state)
{
    (void)state;
    struct lab_file f;
    struct buf text = {0};
    for (int i = 0; i < LAB_FILE_MAX / 4; i++)
        buf_printf(&text, "[[[[[");
    lab_read(&f, "deep.yaml", buf_bytes(&text));
    assert_true(f.n_faults > 0);
    lab_file_free(&f);
    text.len = LAB_FILE_MAX / 2;
    lab_read(&f, "deep.yaml", buf_bytes(&text));
    assert_true(f.n_faults > 0);
    lab_file_free(&f);
    buf_clear(&text);
    buf_printf(&text, "name: ");
    for (int i = 0; i <= LAB_TEXT_MAX; i++)
        buf_printf(&text, "x");
    lab_read(&f, "long.yaml", buf_bytes(&text));
    assert_int_equal(f.n_faults, 1);
    lab_file_free(&f);
    buf_clear(&text);
    buf_printf(&text, "beats:\n");
    for (int i = 0; i <= LAB_STEPS_MAX; i++)
        buf_printf(&text, "  - title: x\n");
    buf_printf(&text, "terms:\n");
    for (int i = 0; i <= LAB_LIST_MAX; i++)
        buf_printf(&text, "  - name: x\n");
    lab_read(&f, "many.yaml", buf_bytes(&text));
    assert_int_equal(f.n_faults, 2);
    assert_int_equal(f.lab->n_beats, LAB_STEPS_MAX);
    assert_int_equal(f.lab->n_terms, LAB_LIST_MAX);
    lab_file_free(&f);
    buf_free(&text);
}

static void the_labs_that_there_are_are_right(void **state)
{
    (void)state;
    static const char *const names[] = {"heartbeat", "wal", "backpropagation"};
    char path[600], why[700];
    struct lab_file f;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        snprintf(path, sizeof path, "%s/labs/%s/lab.yaml", ORRERY_SOURCE, names[i]);
        assert_true(lab_file_load(path, NULL, &f, why, sizeof why));
        if (f.n_faults)
            fail_msg("%.*s", (int)f.faults.len, (const char *)f.faults.base);
        assert_true(f.lab->n_beats >= 4 && f.lab->n_beats <= 10);
        assert_true(f.lab->n_exercises >= 1);
        assert_true(f.lab->n_flaws >= 2);
        lab_file_free(&f);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_right_is_taken),
        cmocka_unit_test(faults_of_the_file_have_their_place),
        cmocka_unit_test(faults_of_the_words_have_their_place),
        cmocka_unit_test(sizes_are_bounded),
        cmocka_unit_test(editors_save_the_same_lab),
        cmocka_unit_test(what_yaml_cannot_read_has_its_cause),
        cmocka_unit_test(names_are_written_as_where_they_stand),
        cmocka_unit_test(the_labs_that_there_are_are_right),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
