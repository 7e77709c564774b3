/* Histories that invite a wrong verdict, written out by hand: each names the mistake it guards
 * against. Random histories are in test_history_oracle.c. */
#include "unit/support/unit.h"

#include "history/consistency.h"
#include "history/formats/history_read.h"

#include <string.h>

#define ROW(p, type, f, v)        "{:process " #p ", :type :" type ", :f :" f ", :value " v "}\n"
#define NEMESIS(f, v)             "{:process :nemesis, :type :info, :f :" f ", :value " v "}\n"
#define OP(p, f, asked, answered) ROW(p, "invoke", f, asked) ROW(p, "ok", f, answered)
#define TXN(p, ops)               OP(p, "txn", "[" ops "]", "[" ops "]")
#define ENDS(p, type, ops)        ROW(p, "invoke", "txn", "[" ops "]") ROW(p, type, "txn", "[" ops "]")
#define WRITE(p, v)               OP(p, "write", v, v)
#define READ(p, v)                OP(p, "read", "nil", v)
#define STALE_TXN                 TXN(0, "[:w :k 4]") TXN(1, "[:r :k nil]")
#define STALE_REGISTER            WRITE(0, "1") WRITE(0, "2") READ(1, "1")

#define PASSES   VERDICT_PROVEN
#define FAILS    VERDICT_REFUTED
#define UNTESTED VERDICT_NOTHING

struct example {
    const char *name, *text;
    enum verdict verdict;
    const char *consistency, *first, *model; /* As on the command line; NULL: not given. */
    const char *says;                        /* Part of the sentence or of the assumptions. */
};

static void check_example(const struct example *e)
{
    const struct patience unlimited = {0};
    enum history_model model = MODEL_UNKNOWN;
    enum consistency c = CONSISTENCY_LINEARIZABLE;
    struct history h;
    struct judgement j;
    char why[300];
    assert_true(!e->model || history_model_parse(e->model, &model));
    assert_true(!e->consistency || consistency_parse(e->consistency, &c));
    history_init(&h, false);
    if (!history_read(&h, bytes_str(e->text), &model, why, sizeof why))
        fail_msg("%s: %s", e->name, why);
    assert_true(!e->first || history_set_initial_value(&h, e->first));
    consistency_judge(&h, c, &unlimited, &j);
    if (j.verdict != e->verdict ||
        (e->says && !strstr(j.sentence, e->says) && !strstr(j.assumed, e->says)))
        fail_msg("%s: %s (assumed: %s)", e->name, j.sentence, j.assumed);
    judgement_free(&j);
    history_free(&h);
}

#define CHECK_ALL(examples)                                                                        \
    for (size_t i = 0; i < sizeof(examples) / sizeof(examples)[0]; i++)                            \
    check_example(&(examples)[i])

static void repeated_values_weaken_nothing(void **state)
{
    static const struct example examples[] = {
        {"a stale read on another key", TXN(2, "[:w :j 1]") TXN(2, "[:w :j 1]") STALE_TXN, FAILS},
        {"a stale nil on the same key", TXN(2, "[:w :k 4]") STALE_TXN, FAILS},
        {"a value that nobody wrote", TXN(0, "[:r :k 8]") TXN(0, "[:w :k 1]") TXN(0, "[:w :k 1]"),
         FAILS, "read-committed"},
        {"write skew with equal values",
         TXN(0, "[:r :a nil] [:w :b 1]") TXN(1, "[:r :b nil] [:w :a 1]") TXN(2, "[:w :a 1]"), FAILS,
         "serializable"},
        {"a retried append that landed twice",
         ENDS(0, "info", "[:append :k 1]") TXN(1, "[:append :k 1]") TXN(1, "[:r :k [1 1]]"),
         PASSES},
        {"a failed attempt hides no intermediate read",
         ENDS(0, "fail", "[:w :k 3]") TXN(0, "[:w :k 3] [:w :k 4]") TXN(1, "[:r :k 3]"), FAILS,
         "read-committed", .says = "G1b"},
        {"the initial value is written again",
         TXN(0, "[:r :k 100] [:w :k 70]") TXN(0, "[:r :k 70] [:w :k 100]")
             TXN(0, "[:r :k 100] [:w :k 20]"),
         PASSES, .first = "100"},
        {"nil is written", TXN(0, "[:w :k 1]") TXN(0, "[:w :k nil]") TXN(1, "[:r :k nil]"), PASSES},
        {"a session guarantee", WRITE(0, "1") WRITE(0, "1") WRITE(0, "2") READ(0, "1"), FAILS,
         "read-your-writes"},
    };
    (void)state;
    CHECK_ALL(examples);
}

static void a_history_without_results_tests_nothing(void **state)
{
    static const struct example examples[] = {
        {"transactions", ENDS(0, "fail", "[:w 1 1]") ENDS(1, "info", "[:w 1 2]"), UNTESTED},
        {"a register", ROW(0, "invoke", "write", "1") ROW(0, "info", "write", "1"), UNTESTED},
        {"only reads of nil", READ(0, "nil"), UNTESTED, "sequential"},
        {"a queue", ROW(0, "invoke", "enqueue", "1"), UNTESTED},
        {"a bank", ROW(0, "invoke", "read", "nil"), UNTESTED, .model = "bank"},
    };
    (void)state;
    CHECK_ALL(examples);
}

static void only_client_operations_decide_the_model(void **state)
{
    static const struct example examples[] = {
        {"a nemesis value", NEMESIS("clock", "[[:set 1 2]]") STALE_TXN, FAILS},
        {"a nemesis function", NEMESIS("transfer", "nil") STALE_REGISTER, FAILS},
        {"node names", NEMESIS("kill", "[\"r1\" \"w\"]") STALE_REGISTER, FAILS},
        {"a comment", "; 0 :invoke :send [[:send 1 2]]\n" STALE_REGISTER, FAILS},
        {"an error",
         "[" ROW(3, "invoke", "read", "nil") ROW(
             3, "fail", "read", "nil, :error [[:poll] \"got 3 :ok :read 9\"]") STALE_REGISTER "]",
         FAILS},
        {"a field named key",
         OP(0, "txn", "[[:append :key 1]]", "[[:append :key 1]]")
             OP(0, "txn", "[[:read :key nil]]", "[[:read :key []]]"),
         FAILS},
        {"other lines of a log",
         ":nemesis :info :start {:nodes 3 :ok :yes}\n0 :invoke :write 1\n0 :ok :write 1\n"
         "{:count 1 :ok 1 :fail 0}\n",
         PASSES},
        {"a bank that is only read",
         "0 :invoke :read nil\n0 :ok :read {0 1}\n"
         "0 :invoke :read nil\n0 :ok :read {0 2}\n",
         FAILS, .says = "read skew"},
        {"--model bank", READ(0, "[1 2]") READ(0, "[2 2]"), FAILS, .model = "bank"},
        {"--model rw-register", TXN(0, "[:write :k 1]") TXN(1, "[:read :k nil]"), FAILS,
         .model = "rw-register"},
        {"--model list-append", TXN(0, "[:r :k nil]"), PASSES, .model = "list-append"},
    };
    (void)state;
    CHECK_ALL(examples);
}

static void the_completion_says_what_happened(void **state)
{
    static const struct example examples[] = {
        {"keys in another order",
         TXN(0, "[:w 1 5]") OP(1, "txn", "[[:r 1 nil] [:r 2 nil]]", "[[:r 2 nil] [:r 1 5]]"),
         PASSES},
        {"the same, with a wrong result",
         TXN(0, "[:w 1 5]") OP(1, "txn", "[[:r 1 nil] [:r 2 nil]]", "[[:r 2 5] [:r 1 nil]]"),
         FAILS},
        {"in Knossos's words",
         TXN(0, "[:write 1 5] [:write 2 6]")
             OP(1, "txn", "[[:read 1 nil] [:write 3 7]]", "[[:write 3 7] [:read 2 5]]"),
         FAILS},
        {"another value in a transaction",
         OP(0, "txn", "[[:w 1 5]]", "[[:w 1 6]]") TXN(0, "[:r 1 5]"), FAILS},
        {"another value in a register", OP(0, "write", "5", "6") READ(0, "5"), FAILS},
        {"another key", OP(0, "write", "[1 5]", "[2 5]") READ(0, "[1 5]"), FAILS},
        {"a plain acknowledgment", OP(0, "write", "5", ":ok") READ(0, "5"), PASSES},
    };
    (void)state;
    CHECK_ALL(examples);
}

static void a_timeout_keeps_the_order_around_it(void **state)
{
    static const struct example examples[] = {
        {"transactions before and after it",
         TXN(0, "[:w :a 1]") ENDS(0, "info", "[:w :b 1]") TXN(0, "[:r :a nil]") TXN(1, "[:r :b 1]"),
         FAILS, "sequential"},
        {"it may take effect after its client's next write",
         ROW(0, "invoke", "write", "1") ROW(0, "info", "write", "1") WRITE(0, "2") READ(0, "2")
             READ(0, "1") READ(1, "2"),
         PASSES, "sequential"},
    };
    (void)state;
    CHECK_ALL(examples);
}

static void a_guess_never_passes_a_history(void **state)
{
    static const struct example examples[] = {
        {"Maelstrom's keys start empty", READ(0, "[0 3]"), FAILS, .says = "starts empty"},
        {"unless the user knows better", READ(0, "[0 3]"), PASSES, .first = "unknown"},
        {"an exported run may not", READ(0, "[\"k\" \"old\"]"), VERDICT_UNKNOWN, .says = "--first"},
        {"a lone register", READ(0, "3"), VERDICT_UNKNOWN, .says = "did not start empty"},
        {"its value is given", READ(0, "3"), PASSES, .first = "3"},
        {"any value is allowed", READ(0, "3"), PASSES, .first = "unknown"},
        {"a read from the future", READ(0, "7") WRITE(0, "7"), VERDICT_UNKNOWN},
        {"a write that timed out",
         ROW(0, "invoke", "cas", "[5 6]") ROW(0, "info", "cas", "[5 6]") READ(1, "6"),
         VERDICT_UNKNOWN, .says = "did not start empty"},
        {"nil before the first write", READ(0, "nil") WRITE(0, "1") READ(0, "1"), PASSES},
        {"a lost write", WRITE(0, "1") READ(0, "nil"), VERDICT_UNKNOWN, .says = "--first nil"},
        {"nil is known to mean empty", WRITE(0, "1") READ(0, "nil"), FAILS, .first = "nil"},
        {"a lost write of Maelstrom", WRITE(0, "[0 1]") READ(0, "[0 nil]"), VERDICT_UNKNOWN},
        {"a lost initial value", READ(0, "0") READ(0, "nil"), VERDICT_UNKNOWN, .first = "0"},
        {"regular reads need a writer", WRITE(0, "1") READ(0, "9"), FAILS, "regular"},
    };
    (void)state;
    CHECK_ALL(examples);
}

static void odd_reads_of_a_bank_fail(void **state)
{
    static const struct example examples[] = {
        {"no accounts", READ(0, "{0 5}") READ(0, "{}"), FAILS, .says = "no accounts"},
        {"nil", READ(0, "{0 5}") READ(0, "nil"), FAILS, .says = "no accounts"},
        {"a nil balance", READ(0, "{0 5, 1 nil}"), FAILS, .says = "nil balance"},
        {"different totals at a weak level", READ(0, "{0 5}") READ(0, "{0 6}"), VERDICT_UNKNOWN,
         "read-committed", .says = "allows reads with a wrong total"},
    };
    (void)state;
    CHECK_ALL(examples);
}

static void elles_levels_are_checked(void **state)
{
    static const struct example examples[] = {
        {"strong-serializable", STALE_TXN, FAILS, "strong-serializable"},
        {"strong-snapshot-isolation", STALE_TXN, FAILS, "strong-snapshot-isolation"},
        {"strong-session-serializable", STALE_TXN, PASSES, ":strong-session-serializable"},
        {"repeatable-read", TXN(0, "[:r 1 nil] [:w 2 1]") TXN(1, "[:r 2 nil] [:w 1 1]"), FAILS,
         "repeatable-read"},
        {"a dirty read", ENDS(0, "fail", "[:append 1 1]") TXN(1, "[:r 1 [1]]"), PASSES,
         "read-uncommitted"},
        {"a dirty write",
         TXN(0, "[:append 1 1] [:append 2 1]") TXN(1, "[:append 1 2] [:append 2 2]")
             TXN(2, "[:r 1 [1 2]] [:r 2 [2 1]]"),
         FAILS, "PL-1"},
        {"reordered appends", TXN(0, "[:append 1 1] [:append 1 2]") TXN(1, "[:r 1 [2 1]]"), FAILS,
         "read-uncommitted"},
    };
    (void)state;
    CHECK_ALL(examples);
}

static void other_shapes_of_keys_and_values_are_read(void **state)
{
    static const struct example examples[] = {
        {"independent keys are separate",
         OP(0, "txn", "[1 [[:w :k 4]]]", "[1 [[:w :k 4]]]")
             OP(1, "txn", "[2 [[:r :k nil]]]", "[2 [[:r :k nil]]]"),
         PASSES},
        {"one independent key",
         OP(0, "txn", "[1 [[:w :k 4]]]", "[1 [[:w :k 4]]]") OP(0, "txn", "[1 []]", "[1 []]")
             OP(1, "txn", "[1 [[:r :k nil]]]", "[1 [[:r :k nil]]]"),
         FAILS},
        {"vectors as keys", TXN(0, "[:w [:t 1] 4]") TXN(1, "[:r (:t, 1) nil]"), FAILS},
        {"different vectors", TXN(0, "[:w [1 2] 4]") TXN(1, "[:r [\"1 2\"] nil]"), PASSES},
        {"a vector as a register's key", WRITE(0, "[[:t 1] 4]") READ(1, "[[:t 2] 4]"), FAILS},
        {"a set has no order",
         TXN(0, "[:append 1 1]") TXN(0, "[:append 1 2]") TXN(1, "[:r 1 #{2 1}]"), PASSES},
        {"a set with a gap", TXN(0, "[:append 1 1]") TXN(0, "[:append 1 2]") TXN(1, "[:r 1 #{2}]"),
         FAILS},
        {"a keyword after a string is not JSON", NEMESIS("x", "{\"n1\" :ok}") STALE_TXN, FAILS},
    };
    (void)state;
    CHECK_ALL(examples);
}

/* Wherever the last operation is cut off, the ones before it are read and the cut is reported. */
static void a_truncated_file_is_read_up_to_the_cut(void **state)
{
    static const struct {
        const char *whole, *last;
    } files[] = {
        {WRITE(0, "1"), "#jepsen.history.Op{:process 1, :type :invoke, :f :write, :value \"a b\"}"},
        {"[{\"process\": 0, \"type\": \"invoke\", \"f\": \"write\", \"value\": 1},\n",
         "{\n \"process\" : 0,\n \"type\" : \"ok\",\n \"f\" : \"write\",\n \"value\" : 1\n}"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++)
        for (size_t kept = 1; kept < strlen(files[i].last); kept++) {
            struct buf text = {0};
            struct history h;
            enum history_model model = MODEL_UNKNOWN;
            char why[300];
            buf_printf(&text, "%s%.*s", files[i].whole, (int)kept, files[i].last);
            history_init(&h, false);
            if (!history_read(&h, buf_bytes(&text), &model, why, sizeof why))
                fail_msg("%s\n%.*s", why, (int)text.len, (const char *)text.base);
            assert_int_equal(h.operations.n, 1);
            assert_int_equal(h.cut, 3 - i);
            history_free(&h);
            buf_free(&text);
        }
}

static void an_operation_names_its_queue(void **state)
{
    static const char text[] =
        ROW(0, "invoke", "enqueue, :key :left", "1") ROW(0, "ok", "enqueue, :key :left", "1");
    enum history_model model = MODEL_UNKNOWN;
    struct history h;
    struct buf printed = {0};
    char why[300];
    (void)state;
    history_init(&h, false);
    assert_true(history_read(&h, bytes_str(text), &model, why, sizeof why));
    history_print_operation(&h, h.operations.all[0], &printed);
    buf_append(&printed, bytes_of("", 1));
    assert_non_null(strstr((const char *)printed.base, "enqueue :left '1'"));
    buf_free(&printed);
    history_free(&h);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_operation_names_its_queue),
        cmocka_unit_test(repeated_values_weaken_nothing),
        cmocka_unit_test(a_history_without_results_tests_nothing),
        cmocka_unit_test(only_client_operations_decide_the_model),
        cmocka_unit_test(the_completion_says_what_happened),
        cmocka_unit_test(a_timeout_keeps_the_order_around_it),
        cmocka_unit_test(a_guess_never_passes_a_history),
        cmocka_unit_test(odd_reads_of_a_bank_fail),
        cmocka_unit_test(elles_levels_are_checked),
        cmocka_unit_test(other_shapes_of_keys_and_values_are_read),
        cmocka_unit_test(a_truncated_file_is_read_up_to_the_cut),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
