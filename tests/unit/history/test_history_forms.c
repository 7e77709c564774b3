/* Tests that a history gets the same verdict in every supported file format and encoding. */
#include "unit/support/unit.h"

#include "base/bytes.h"
#include "check/check.h"
#include "history/consistency.h"
#include "history/formats/history_read.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct line {
    const char *process, *type, *f, *value;
};

/* This history is valid. The tests also try it with a stale last read. */
static const struct line sound[] = {
    {"0", ":invoke", ":write", "3"},   {"0", ":ok", ":write", "3"},
    {"1", ":invoke", ":read", "nil"},  {"1", ":ok", ":read", "3"},
    {"2", ":invoke", ":cas", "[3 4]"}, {"2", ":ok", ":cas", "[3 4]"},
    {"1", ":invoke", ":read", "nil"},  {"1", ":ok", ":read", "4"},
};
enum { LINES = sizeof sound / sizeof sound[0] };

/* A similar history, written as transactions. */
static const struct line transactions[LINES] = {
    {"0", ":invoke", ":txn", "[[:w 1 3]]"},   {"0", ":ok", ":txn", "[[:w 1 3]]"},
    {"1", ":invoke", ":txn", "[[:r 1 nil]]"}, {"1", ":ok", ":txn", "[[:r 1 3]]"},
    {"2", ":invoke", ":txn", "[[:w 1 4]]"},   {"2", ":ok", ":txn", "[[:w 1 4]]"},
    {"1", ":invoke", ":txn", "[[:r 1 nil]]"}, {"1", ":ok", ":txn", "[[:r 1 4]]"},
};

/* In `line`, $1 to $4 insert an operation's fields. %2 and %3 omit the leading colon. */
struct form {
    const char *name, *before, *line, *between, *after;
};

static const struct form forms[] = {
    {"maps", "", "{:process $1, :type $2, :f $3, :value $4}", "\n", "\n"},
    {"maps in another order", "", "{:value $4 :f $3 :type $2 :process $1 :time 1}", " ", ""},
    {"one vector", "[", "{:process $1, :type $2, :f $3, :value $4}", "\n ", "]"},
    {"one list", "; as Clojure prints it\n(", "{:process $1, :type $2, :f $3, :value $4}", "\n ",
     ")\n"},
    {"a vector each", "", "[$1 $2 $3 $4]", "\n", ""},
    {"vectors in one", "[", "[$1 $2 $3 $4]", " ", "]"},
    {"records", "#jepsen.history.History [",
     "#jepsen.history.Op{:index 1, :process $1, :type $2, :f $3, :value $4}", " ", "]"},
    {"JSON", "[", "{\"process\": $1, \"type\": \"%2\", \"f\":\"%3\", \"value\":$4, \"error\":null}",
     ",\n", "]"},
    {"JSON with spaces before colons", "[ ",
     "{\n  \"process\" : $1,\n  \"type\" :\"%2\",\n  \"f\"\n: \"%3\",\n  \"value\" : $4\n}", ", ",
     " ]"},
    {"with what only Clojure reads", "#_{:process 0}\n",
     "^{:a 1} {:process $1, :type $2, :f $3, :value $4, :x ##NaN, :c \\{, :s \\newline, "
     ":r #\"\\d+\\\"\", :e #<Timeout java.Timeout: late}>, :o #object[a.B 0x1f \"}\"], #_ :no "
     "#_ #_ a b :when #inst \"2030-01-02\", :set #{1 2}, :n #:a{:b 1}}",
     " #_ (discarded []) ", ""},
    {"history.txt", ":nemesis\t:info\t:start\t[:isolated {\"n1\" #{\"n2\"}}]\n", "$1\t$2\t$3\t$4",
     "\n:nemesis\t:info\t:stop\tnil\n", "\n"},
    {"its tabs made blanks", "", "  $1    $2  $3   $4   :and-an-error", "\n", ""},
    {"the log of 2014", "INFO  jepsen.core - Running test:\n {:nodes [\"n1\"]\n",
     "INFO  jepsen.util - $1\t$2\t$3\t$4", "\n", "\nINFO  jepsen.core - Analyzing\n"},
    {"the log of 2016", "",
     "INFO [2016-08-25 21:00:00,123] jepsen worker 0 - jepsen.util - "
     "$1\t$2\t$3\t$4",
     "\n", "\n"},
    {"the log of today",
     "2030-01-02 03:04:05,001{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:\n"
     "{:generator ({:f :read, :type :invoke} ...)}\n",
     "2030-01-02 03:04:06,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: $1\t$2\t$3\t$4",
     "\njava.lang.Exception: no :ok here\n\tat a.b(c.clj:1)\n", "\n"},
    {"a log in JSON", "{\"message\":\"Running test\",\"level\":\"INFO\"}\n",
     "{\"@timestamp\":\"2030\",\"message\":\"$1\\t$2\\t$3\\t$4\",\"level\":\"INFO\"}", "\n", "\n"},
};

static void format_line(const char *form, const struct line *l, struct buf *into)
{
    const char *parts[] = {l->process, l->type, l->f, l->value};
    for (; *form; form++)
        if (form[0] == '$')
            buf_append(into, bytes_str(parts[*++form - '1']));
        else if (form[0] == '%')
            buf_append(into, bytes_str(parts[*++form - '1'] + 1));
        else
            buf_append(into, bytes_of(form, 1));
}

static void format_history(const struct form *f, const struct line *lines, uint32_t n,
                           struct buf *into)
{
    buf_clear(into);
    buf_append(into, bytes_str(f->before));
    for (uint32_t i = 0; i < n; i++) {
        format_line(f->line, &lines[i], into);
        buf_append(into, bytes_str(i + 1 < n ? f->between : f->after));
    }
}

/* Returns the verdict. `assumed` and `example` (the counterexample's size) may be NULL. */
static enum verdict linearizability_verdict(const char *name, struct bytes file,
                                            enum history_model model,
                                            char assumed[FINDING_SENTENCE_MAX], uint32_t *example)
{
    struct history h;
    struct judgement j;
    char why[300];
    const struct patience patience = {NULL, NULL, NULL};
    history_init(&h, false);
    if (!history_read(&h, file, &model, why, sizeof why))
        fail_msg("%s: %s\n%.*s", name, why, (int)file.len, (const char *)file.base);
    consistency_judge(&h, CONSISTENCY_LINEARIZABLE, &patience, &j);
    enum verdict v = j.verdict;
    if (assumed)
        memcpy(assumed, j.assumed, FINDING_SENTENCE_MAX);
    if (example)
        *example = j.example.n;
    judgement_free(&j);
    history_free(&h);
    return v;
}

static void expect_verdict(const char *name, struct bytes file, enum verdict expected)
{
    enum verdict v = linearizability_verdict(name, file, MODEL_UNKNOWN, NULL, NULL);
    if (v != expected)
        fail_msg("%s: %s, not %s\n%.*s", name, verdict_name(v), verdict_name(expected),
                 (int)file.len, (const char *)file.base);
}

static void encode_utf16(struct bytes text, bool big, struct buf *into)
{
    buf_clear(into);
    buf_append(into, bytes_str(big ? "\xfe\xff" : "\xff\xfe"));
    for (size_t i = 0; i < text.len; i++) {
        const uint8_t two[] = {big ? 0 : text.base[i], big ? text.base[i] : 0};
        buf_append(into, bytes_of(two, 2));
    }
}

static void replace_line_endings(struct bytes text, const char *end, struct buf *into)
{
    buf_clear(into);
    for (size_t i = 0; i < text.len; i++)
        buf_append(into, text.base[i] == '\n' ? bytes_str(end) : bytes_of(text.base + i, 1));
}

static void check_in_all_formats(const struct line *right, const char *wrong)
{
    struct buf text = {0}, saved = {0};
    struct line stale[LINES];
    memcpy(stale, right, sizeof stale);
    stale[LINES - 1].value = wrong;
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++)
        for (int good = 0; good < 2; good++) {
            enum verdict v = good ? VERDICT_PROVEN : VERDICT_REFUTED;
            format_history(&forms[i], good ? right : stale, LINES, &text);
            struct bytes b = buf_bytes(&text);
            expect_verdict(forms[i].name, b, v);
            replace_line_endings(b, "\r\n", &saved);
            expect_verdict("\\r\\n", buf_bytes(&saved), v);
            replace_line_endings(b, "\r", &saved);
            expect_verdict("\\r", buf_bytes(&saved), v);
            for (int big = 0; big < 2; big++) {
                encode_utf16(b, big, &saved);
                expect_verdict("UTF-16", buf_bytes(&saved), v);
            }
            buf_clear(&saved);
            buf_append(&saved, bytes_str("\xef\xbb\xbf"));
            buf_append(&saved, b);
            expect_verdict("a byte-order mark", buf_bytes(&saved), v);
            buf_clear(&saved);
            buf_append(&saved, bytes_str("\x1b[0;32m"));
            buf_append(&saved, b);
            buf_append(&saved, bytes_str("\x1b[0m"));
            expect_verdict("colours", buf_bytes(&saved), v);
        }
    buf_free(&text);
    buf_free(&saved);
}

static void all_formats_give_the_same_verdict(void **state)
{
    (void)state;
    check_in_all_formats(sound, "3");
    check_in_all_formats(transactions, "[[:r 1 3]]");
}

static void other_file_types_are_identified(void **state)
{
    static const struct {
        const char *file;
        size_t len;
        const char *what;
    } others[] = {
#define FILE_OF(text) (text), sizeof(text) - 1
        {FILE_OF(""), "empty"},
        {FILE_OF("\xef\xbb\xbf"), "empty"},
        {FILE_OF("\x89PNG\r\n\x1a\n\0\0\0\rIHDR"), "an image"},
        {FILE_OF("\x1f\x8b\x08\0\0"), "an archive (gzip); extract it first"},
        {FILE_OF("\0\0\0\x18"
                 "ftypmp42"),
         "a video"},
        {FILE_OF("<!DOCTYPE html><title>Orrery"), "an HTML page"},
        {FILE_OF("{\"version\": 2, \"width\": 80}"), "a terminal recording (asciinema)"},
        {FILE_OF("a\0b\0\0\0c"),
         "binary data (it contains NUL bytes); if it is text, save it as UTF-8"},
#undef FILE_OF
    };
    (void)state;
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        struct history h;
        char why[300], expected[200];
        enum history_model model = MODEL_UNKNOWN;
        history_init(&h, false);
        (void)snprintf(expected, sizeof expected,
                       "this file is not a history or a recording: it is %s", others[i].what);
        assert_false(history_read(&h, bytes_of(others[i].file, others[i].len), &model, why, 300));
        assert_string_equal(why, expected);
        history_free(&h);
    }
}

/* --- the semantics of Knossos's models --- */

static const struct form *const plain = &forms[10]; /* history.txt */

static void expect_model_verdict(const char *name, const struct line *lines, uint32_t n,
                                 enum history_model model, enum verdict expected, uint32_t of,
                                 const char *assumes)
{
    struct buf text = {0};
    char assumed[FINDING_SENTENCE_MAX];
    uint32_t example;
    format_history(plain, lines, n, &text);
    enum verdict v = linearizability_verdict(name, buf_bytes(&text), model, assumed, &example);
    if (v != expected || strcmp(assumed, assumes) != 0 || (of && example != of))
        fail_msg("%s: %s by %u, assuming '%s'", name, verdict_name(v), example, assumed);
    buf_free(&text);
}

#define EXPECT_HISTORY(name, model, verdict, of, assumes, ...)                                     \
    do {                                                                                           \
        const struct line said[] = {__VA_ARGS__};                                                  \
        expect_model_verdict(name, said, sizeof said / sizeof said[0], model, verdict, of,         \
                             assumes);                                                             \
    } while (0)
static const char in_order[] = "the queue is first in, first out";

#define DID(p, f, asked, told)                                                                     \
    {p, ":invoke", f, asked},                                                                      \
    {                                                                                              \
        p, ":ok", f, told                                                                          \
    }

static void values_are_compared_by_edn_rules(void **state)
{
    (void)state;
    EXPECT_HISTORY("a string", MODEL_UNKNOWN, VERDICT_REFUTED, 1, "", DID("0", ":write", "3", "3"),
                   DID("1", ":read", "nil", "\"3\""));
    EXPECT_HISTORY("a keyword", MODEL_UNKNOWN, VERDICT_REFUTED, 1, "", DID("0", ":write", "a", "a"),
                   DID("1", ":read", "nil", ":a"));
    EXPECT_HISTORY("a sign", MODEL_UNKNOWN, VERDICT_PROVEN, 0, "", DID("0", ":write", "+3", "+3"),
                   DID("1", ":read", "nil", "3N"));
    EXPECT_HISTORY("keys", MODEL_UNKNOWN, VERDICT_REFUTED, 1,
                   "every key starts empty (see --first)", DID("0", ":write", "[1 3]", "[1 3]"),
                   DID("1", ":read", "[\"1\" nil]", "[\"1\" 3]"));
}

static void a_read_of_nil_alone_is_no_violation(void **state)
{
    (void)state;
    EXPECT_HISTORY("nil", MODEL_UNKNOWN, VERDICT_UNKNOWN, 0, "", DID("0", ":write", "3", "3"),
                   DID("1", ":read", "nil", "nil"));
    EXPECT_HISTORY("nil was written", MODEL_UNKNOWN, VERDICT_REFUTED, 0, "",
                   DID("0", ":write", "3", "3"), DID("0", ":write", "nil", "nil"),
                   DID("1", ":read", "nil", "3"));
}

static void the_initial_value_is_inferred_from_the_first_read(void **state)
{
    (void)state;
    EXPECT_HISTORY("read", MODEL_UNKNOWN, VERDICT_UNKNOWN, 0, "the register initially held '0'",
                   DID("0", ":read", "nil", "0"), DID("1", ":cas", "[0 7]", "[0 7]"),
                   DID("0", ":read", "nil", "7"));
    EXPECT_HISTORY("two", MODEL_UNKNOWN, VERDICT_REFUTED, 1, "the register initially held '0'",
                   DID("0", ":read", "nil", "0"), DID("0", ":read", "nil", "1"));
    EXPECT_HISTORY("compared", MODEL_UNKNOWN, VERDICT_REFUTED, 1, "the register initially held '0'",
                   DID("1", ":cas", "[0 7]", "[0 7]"), DID("1", ":cas", "[5 7]", "[5 7]"));
    EXPECT_HISTORY("covered", MODEL_UNKNOWN, VERDICT_REFUTED, 1, "", DID("0", ":write", "2", "2"),
                   DID("0", ":read", "nil", "0"));
    EXPECT_HISTORY("written meanwhile", MODEL_UNKNOWN, VERDICT_PROVEN, 0,
                   "1 register may have started with any value", {"0", ":invoke", ":write", "3"},
                   DID("1", ":read", "nil", "3"), DID("1", ":read", "nil", "3"),
                   {"0", ":ok", ":write", "3"});
}

/* A search would not finish, because 400 writes have an unknown outcome. */
static void an_unwritten_value_is_detected_without_a_search(void **state)
{
    enum { WRITES = 400 };
    static struct line lines[2 * WRITES + 2 * WRITES + 2];
    static char values[WRITES][8], clients[WRITES][8];
    uint32_t n = 0;
    (void)state;
    for (uint32_t i = 0; i < WRITES; i++) {
        (void)snprintf(values[i], sizeof values[i], "%u", i % 40);
        (void)snprintf(clients[i], sizeof clients[i], "%u", i + 10);
        lines[n++] = (struct line){clients[i], ":invoke", ":write", values[i]};
        lines[n++] = (struct line){clients[i], ":info", ":write", values[i]};
    }
    for (uint32_t i = 0; i < 40; i++) {
        lines[n++] = (struct line){"0", ":invoke", ":read", "nil"};
        lines[n++] = (struct line){"0", ":ok", ":read", values[(7 * i) % 40]};
    }
    lines[n++] = (struct line){"0", ":invoke", ":read", "nil"};
    lines[n++] = (struct line){"0", ":ok", ":read", "77"};
    expect_model_verdict("77", lines, n, MODEL_UNKNOWN, VERDICT_REFUTED, 1,
                         "1 register may have started with any value");
    EXPECT_HISTORY("a queue", MODEL_UNKNOWN, VERDICT_REFUTED, 1, in_order,
                   DID("0", ":enqueue", "1", "1"), DID("0", ":dequeue", "nil", "2"));
}

static void a_lock_has_at_most_one_holder(void **state)
{
    (void)state;
    EXPECT_HISTORY("one", MODEL_UNKNOWN, VERDICT_PROVEN, 0, "", DID("0", ":acquire", "nil", "nil"),
                   DID("0", ":release", "nil", "nil"), DID("1", ":acquire", "nil", "nil"));
    EXPECT_HISTORY("two", MODEL_MUTEX, VERDICT_REFUTED, 2, "", DID("0", ":acquire", "nil", "nil"),
                   DID("1", ":acquire", "nil", "nil"));
    EXPECT_HISTORY("nobody", MODEL_UNKNOWN, VERDICT_REFUTED, 0, "",
                   DID("0", ":release", "nil", "nil"));
}

static void drain_is_checked_against_the_queue_model(void **state)
{
    (void)state;
    EXPECT_HISTORY("in order", MODEL_UNKNOWN, VERDICT_PROVEN, 0, in_order,
                   DID("0", ":enqueue", "1", "1"), DID("0", ":enqueue", "2", "2"),
                   DID("0", ":drain", "nil", "[1 2]"), DID("0", ":drain", "nil", "nil"));
    EXPECT_HISTORY("out of order", MODEL_UNKNOWN, VERDICT_REFUTED, 0, in_order,
                   DID("0", ":enqueue", "1", "1"), DID("0", ":enqueue", "2", "2"),
                   DID("0", ":drain", "nil", "(2 1)"));
    EXPECT_HISTORY("by two at once", MODEL_UNKNOWN, VERDICT_PROVEN, 0, in_order,
                   DID("0", ":enqueue", "1", "1"), DID("0", ":enqueue", "2", "2"),
                   DID("0", ":enqueue", "3", "3"), {"0", ":invoke", ":drain", "nil"},
                   {"1", ":invoke", ":drain", "nil"}, {"0", ":ok", ":drain", "[1 3]"},
                   {"1", ":ok", ":drain", "[2]"});
    EXPECT_HISTORY("an unordered one", MODEL_UNORDERED_QUEUE, VERDICT_PROVEN, 0, "",
                   DID("0", ":enqueue", "1", "1"), DID("0", ":enqueue", "2", "2"),
                   DID("0", ":drain", "nil", "(2 1)"));
    EXPECT_HISTORY("twice", MODEL_UNORDERED_QUEUE, VERDICT_REFUTED, 0, "",
                   DID("0", ":enqueue", "1", "1"), DID("0", ":drain", "nil", "(1 1)"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_formats_give_the_same_verdict),
        cmocka_unit_test(other_file_types_are_identified),
        cmocka_unit_test(values_are_compared_by_edn_rules),
        cmocka_unit_test(a_read_of_nil_alone_is_no_violation),
        cmocka_unit_test(the_initial_value_is_inferred_from_the_first_read),
        cmocka_unit_test(an_unwritten_value_is_detected_without_a_search),
        cmocka_unit_test(a_lock_has_at_most_one_holder),
        cmocka_unit_test(drain_is_checked_against_the_queue_model),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
