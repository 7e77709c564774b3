/* Histories as files: the formats, what is wrong with some, the tree's own with their verdicts, and
 * those of the folder that ORRERY_HISTORIES names. REWRITE=1 makes the tree's own anew. */
#include "unit/support/unit.h"

#include "base/bytes.h"
#include "check/check.h"
#include "history/combined.h"
#include "history/formats/history_read.h"
#include "toy/histories.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { VERDICT_LINE_MAX = 256 };

static bool reads(const char *text, enum history_model *model, struct history *h, char why[300])
{
    history_init(h, false);
    why[0] = 0;
    return history_read(h, bytes_str(text), model, why, 300);
}

static void refused(const char *text, const char *because)
{
    char why[300];
    struct history h;
    enum history_model model = MODEL_UNKNOWN;
    if (reads(text, &model, &h, why) || strncmp(why, because, strlen(because)) != 0)
        fail_msg("'%s' was read with '%s', not '%s'", text, why, because);
    history_free(&h);
}

static void what_is_malformed_is_named_with_its_line(void **state)
{
    (void)state;
    refused("\n\n; nothing\n", "the file contains no client operations");
    refused("hello", "line 1: expected an operation such as");
    refused("{:process 0 :type :invoke :f :read :value nil}\n\n{:process 0 :type :ok\n{:process 1}",
            "line 3: a bracket is not closed");
    refused("{:process 0 :type :invoke :f :read :value}",
            "line 1: a map has a key without a value");
    refused("{:process 0 :type :invoke :f :read :value \"abc",
            "line 1: a string is missing its closing quote");
    refused("{:process 0 :type :invoke :f :write :value \"\\q\"}",
            "line 1: a string contains an invalid escape");
    refused("[", "line 1: a bracket is not closed");
    refused("{:process 0 #_", "line 1: #_ is not followed by a value");
    refused("#_ #_ {:process 0}", "line 1: #_ is not followed by a value");
    refused("#jepsen.history.Op", "line 1: a tag is not followed by a value");
    refused("}", "line 1: a closing bracket has no matching");
    refused("{:process 0 :type :invoke :value 1}", "line 1: this operation has no :f");
    refused("{:process 0 :type :maybe :f :read :value 1}",
            "line 1: the :type must be :invoke, :ok, :fail or :info, not 'maybe'");
    refused("\n{:process 0 :type :ok :f :read :value 1}",
            "line 2: this completion has no invocation");
    refused("{:process 0 :type :invoke :f :read :value nil}\n"
            "{:process 0 :type :invoke :f :read :value nil}",
            "line 2: this process invokes an operation before its operation on line 1");
    refused("{:process 0 :type :invoke :f :read :value nil}\n"
            "{:process 0 :type :ok :f :write :value 1}",
            "line 2: this completion does not match its invocation on line 1");
    refused("{:process 0 :type :invoke :f :get :value nil}", "line 1: :get needs a :key");
    refused("{:process 0 :type :invoke :f :cas :value 3}", "line 1: :cas needs a pair [old new]");
    refused("{:process 0 :type :invoke :f :write :value {}}", "line 1: a value must be a number");
    refused("{:process 0 :type :invoke :f :write :value [1 2 3]}",
            "line 1: expected a single value or a pair");
    refused("{:process 0 :type :invoke :f :incr :key 1 :value \"x\"}",
            "line 1: expected a 64-bit integer, but found 'x'");
    refused("{:process 0 :type :invoke :f :txn :value [[:look 1 nil]]}",
            "line 1: unknown micro-operation 'look'");
    refused("{:process 0 :type :invoke :f :enqueue :value 1}\n"
            "{:process 1 :type :invoke :f :read :value nil}",
            "line 2: a history cannot mix queue operations with register operations");
    refused("{:process 0 :type :invoke :f :broadcast :value nil}",
            "line 1: unknown operation ':broadcast'");
    refused("INFO  jepsen.core - hello\nINFO  jepsen.util - 0\t:invoke\t:read\n\n",
            "line 2: a value is missing");
    refused("{:process 0 :type :invoke :f :enqueue :value 1}\n"
            "{:process 0 :type :ok :f :enqueue :value 1}\n"
            "{:process 0 :type :invoke :f :drain :value nil}",
            "line 3: the outcome of this :drain is unknown");
}

static void malformed_transactions_are_named_too(void **state)
{
    (void)state;
    refused("{:process 0 :type :invoke :value [[:r 1 nil] [:look 1 nil]]}",
            "line 1: a transaction may only contain");
    refused("{:process 0 :type :invoke :value [[:append 1 1]]}\n"
            "{:process 1 :type :invoke :value [[:w 1 1]]}",
            "line 2: a history cannot mix lists");
    refused("{:process 0 :type :invoke :value [[:append 1 nil]]}",
            "line 1: a transaction must write");
    refused("{:process 0 :type :invoke :value [[:r {} nil]]}", "line 1: a key must be");
    refused("{:process 0 :type :invoke :value [[:r 1 nil]]}\n"
            "{:process 0 :type :ok :value [[:r 1 nil] [:r 2 nil]]}",
            "line 2: this completion does not match its invocation on line 1");
}

static void brackets_are_not_followed_forever(void **state)
{
    char text[2000];
    (void)state;
    memset(text, '[', sizeof text);
    memcpy(text, "{:a ", 4);
    text[sizeof text - 1] = 0;
    refused(text, "line 1: brackets are nested too deeply");
}

static enum verdict judged(struct history *h, enum consistency c)
{
    struct judgement j;
    const struct patience patience = {NULL, NULL, NULL};
    consistency_judge(h, c, &patience, &j);
    enum verdict v = j.verdict;
    assert_int_equal(v == VERDICT_REFUTED, j.example.n > 0);
    judgement_free(&j);
    return v;
}

static void expect(const char *text, enum consistency c, enum verdict expected)
{
    char why[300];
    struct history h;
    enum history_model model = MODEL_UNKNOWN;
    if (!reads(text, &model, &h, why))
        fail_msg("%s\n%s", why, text);
    enum verdict v = judged(&h, c);
    if (v != expected)
        fail_msg("%s: %s, not %s\n%s", consistency_name(c), verdict_name(v), verdict_name(expected),
                 text);
    history_free(&h);
}

#define ASK(p, f, v) "{:process " p " :type :invoke :f " f " :value " v "}\n"
#define OK(p, f, v)  "{:process " p " :type :ok :f " f " :value " v "}\n"
#define DID(p, f, v) ASK(p, f, v) OK(p, f, v)
#define READ(p, v)   ASK(p, ":read", "nil") OK(p, ":read", v)

static void shapes_of_values_are_understood(void **state)
{
    static const enum consistency l = CONSISTENCY_LINEARIZABLE;
    (void)state;
    expect("[" DID("0", ":write", "1") READ("0", "1") "]", l, VERDICT_PROVEN);
    expect(DID("0", ":write", "[a 1]") READ("1", "[a 1]") READ("1", "[b nil]"), l, VERDICT_PROVEN);
    expect(DID("0", ":write", "[1 1]") DID("0", ":write", "[2 2]") READ("1", "[2 1]"), l,
           VERDICT_REFUTED);
    expect(DID("0", ":write", "1") DID("0", ":cas", "[1 2]") READ("0", "2"), l, VERDICT_PROVEN);
    expect(DID("0", ":write", "1") DID("0", ":cas", "[2 3]"), l, VERDICT_REFUTED);
    expect(DID("0", ":write", "[7 1]") DID("0", ":cas", "[7 [1 2]]") READ("0", "[7 2]"), l,
           VERDICT_PROVEN);
    expect("#jepsen.history.Op" DID(":nemesis", ":kill", "nil") DID("0", ":write", "-1"), l,
           VERDICT_PROVEN);
    expect(DID("0", ":write", "2")
               ASK("0", ":write", "1") "{:process 0 :type :fail :f :write :value 1}" READ("0", "1"),
           l, VERDICT_REFUTED);
    expect(ASK("0", ":write", "1") "{:process 0 :type :info :f :write :value 1}" READ("1", "1"), l,
           VERDICT_PROVEN);
    expect(DID("0", ":enqueue", "1") DID("0", ":enqueue", "2") ASK("1", ":dequeue", "nil")
               OK("1", ":dequeue", "2"),
           l, VERDICT_REFUTED);
    expect(ASK("0", ":txn", "[[:write :x 1] [:read :y nil]]")
               OK("0", ":txn", "[[:write :x 1] [:read :y 2]]") DID("1", ":txn", "[[:write :y 3]]")
                   ASK("1", ":txn", "[[:read :x nil]]") OK("1", ":txn", "[[:read :x 2]]"),
           l, VERDICT_REFUTED);
    /* A string that nobody wrote: nothing. */
    expect("{:process 0 :type :invoke :f :get :key 1 :value nil}"
           "{:process 0 :type :ok :f :get :key 1 :value \"\"}",
           l, VERDICT_PROVEN);
}

/* Somebody saw one write of a transaction that nobody knows the fate of: then all of it happened,
 * and its other write must fit in, too. */
#define ENTRY(p, type, f, v, time)                                                                 \
    "{:process " p " :type :" type " :f :" f " :key \"x\" :value " v " :time " time "}\n"
#define TIMED(p, f, v, from, to) ENTRY(p, "invoke", f, v, from) ENTRY(p, "ok", f, v, to)

static void times_that_contradict_the_lines_are_reported(void **state)
{
    static const struct {
        const char *text, *note;
        enum verdict verdict;
    } cases[] = {
        {TIMED("0", "put", "1", "10", "20") TIMED("1", "get", "nil", "70", "80"), "",
         VERDICT_REFUTED},
        {TIMED("1", "get", "nil", "70", "80") TIMED("0", "put", "1", "10", "20"), "was sorted",
         VERDICT_REFUTED},
        {TIMED("0", "put", "1", "0.1", "0.2") TIMED("0", "put", "2", "0.5", "0.6")
             TIMED("1", "get", "1", "0.3", "0.4"),
         "was sorted", VERDICT_PROVEN},
        {TIMED("1", "get", "1", "\"2024-02-01T00:00:00Z\"", "\"2024-02-01T00:00:01Z\"")
             TIMED("0", "put", "1", "\"2024-01-31T23:59:58Z\"", "\"2024-01-31T23:59:59.5Z\""),
         "was sorted", VERDICT_PROVEN},
        /* Operations that meet at one instant may have overlapped. */
        {TIMED("1", "get", "nil", "20", "30") TIMED("0", "put", "1", "10", "20"), "was sorted",
         VERDICT_PROVEN},
        /* Process 0 appears again, so these are not two logs. */
        {TIMED("0", "put", "1", "10", "20") TIMED("0", "put", "2", "30", "40")
             TIMED("1", "get", "1", "39", "50") TIMED("0", "get", "2", "60", "70"),
         "both orders", VERDICT_REFUTED},
        /* This process's own clock goes back, so its times cannot be trusted. */
        {TIMED("0", "put", "1", "50", "60") TIMED("0", "get", "1", "10", "20"), "both orders",
         VERDICT_PROVEN},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char why[300];
        struct history h;
        enum history_model model = MODEL_UNKNOWN;
        assert_true(reads(cases[i].text, &model, &h, why));
        if (!strstr(h.order_note, cases[i].note) || !*h.order_note != !*cases[i].note)
            fail_msg("case %zu has the note '%s'", i, h.order_note);
        assert_int_equal(judged(&h, CONSISTENCY_LINEARIZABLE), cases[i].verdict);
        history_free(&h);
    }
}

static void a_model_fails_if_a_weaker_one_does(void **state)
{
    static const struct {
        const char *second_read;
        enum consistency model;
        enum verdict verdict;
    } cases[] = {{"1", CONSISTENCY_LINEARIZABLE, VERDICT_REFUTED},
                 {"1", CONSISTENCY_SEQUENTIAL, VERDICT_REFUTED},
                 {"1", CONSISTENCY_READ_YOUR_WRITES, VERDICT_UNKNOWN},
                 {"1", CONSISTENCY_SERIALIZABLE, VERDICT_UNKNOWN},
                 {"2", CONSISTENCY_SEQUENTIAL, VERDICT_UNKNOWN}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char text[1000], why[300];
        struct history h;
        enum history_model model = MODEL_UNKNOWN;
        struct judgement j = {.verdict = VERDICT_UNKNOWN};
        (void)snprintf(text, sizeof text,
                       TIMED("0", "put", "1", "1", "2") TIMED("0", "put", "2", "3", "4")
                           TIMED("1", "get", "2", "5", "6") TIMED("1", "get", "%s", "7", "8"),
                       cases[i].second_read, cases[i].second_read);
        assert_true(reads(text, &model, &h, why));
        judgement_try_weaker_models(&j, &h, cases[i].model, NULL);
        assert_int_equal(j.verdict, cases[i].verdict);
        judgement_free(&j);
        history_free(&h);
    }
}

static void what_was_seen_happened_as_a_whole(void **state)
{
    (void)state;
    expect(ASK("1", ":txn", "[[:set 0 1] [:get 1 nil]]") ASK("2", ":txn", "[[:set 0 2] [:set 1 3]]")
               ASK("3", ":txn", "[[:get 0 nil] [:get 1 nil]]")
                   OK("1", ":txn", "[[:set 0 1] [:get 1 nil]]")
                       OK("3", ":txn", "[[:get 0 1] [:get 1 3]]"),
           CONSISTENCY_LINEARIZABLE, VERDICT_REFUTED);
}

static void what_is_weaker_is_judged_too(void **state)
{
    (void)state;
    const char *stale = DID("0", ":write", "1") DID("0", ":write", "2") READ("1", "1");
    expect(stale, CONSISTENCY_LINEARIZABLE, VERDICT_REFUTED);
    expect(stale, CONSISTENCY_SEQUENTIAL, VERDICT_PROVEN);
    const char *back =
        DID("0", ":write", "1") DID("0", ":write", "2") READ("1", "2") READ("1", "1");
    expect(back, CONSISTENCY_SEQUENTIAL, VERDICT_REFUTED);
    expect(back, CONSISTENCY_MONOTONIC_READS, VERDICT_REFUTED);
    expect(back, CONSISTENCY_READ_YOUR_WRITES, VERDICT_NOTHING);
    const char *own = DID("0", ":write", "1") DID("0", ":write", "2") READ("0", "1");
    expect(own, CONSISTENCY_READ_YOUR_WRITES, VERDICT_REFUTED);
    expect(own, CONSISTENCY_MONOTONIC_READS, VERDICT_NOTHING);
    const char *lost = READ("0", "0") DID("0", ":write", "1") READ("0", "0");
    expect(lost, CONSISTENCY_READ_YOUR_WRITES, VERDICT_REFUTED);
    /* 0 made 5 into 1 and then wrote 2, but 5 was made of 2. */
    const char *order = DID("2", ":write", "9") DID("0", ":cas", "[5 1]") DID("0", ":cas", "[0 2]")
        DID("1", ":cas", "[2 5]");
    expect(order, CONSISTENCY_MONOTONIC_WRITES, VERDICT_REFUTED);
    const char *kept = DID("0", ":write", "0") DID("0", ":cas", "[0 1]") DID("0", ":cas", "[1 2]")
        DID("1", ":cas", "[2 3]");
    expect(kept, CONSISTENCY_MONOTONIC_WRITES, VERDICT_PROVEN);
    /* 1 read 3 and wrote 4, but 3 was made of 4. */
    const char *follows =
        DID("0", ":write", "2") READ("1", "3") DID("1", ":write", "4") DID("2", ":cas", "[4 3]");
    expect(follows, CONSISTENCY_WRITES_FOLLOW_READS, VERDICT_REFUTED);
}

/* Without an order of all operations. */
static void answers_are_judged_one_by_one(void **state)
{
    (void)state;
    const char *stale = DID("0", ":write", "1") DID("0", ":write", "2") READ("1", "1");
    expect(stale, CONSISTENCY_REGULAR, VERDICT_REFUTED);
    /* While a write goes on one may find it, and the next one not yet. */
    const char *back = DID("0", ":write", "1") ASK("0", ":write", "2") READ("1", "2") READ("1", "1")
        OK("0", ":write", "2");
    expect(back, CONSISTENCY_LINEARIZABLE, VERDICT_REFUTED);
    expect(back, CONSISTENCY_REGULAR, VERDICT_PROVEN);

    const char *apart = DID("0", ":write", "1") READ("1", "1") READ("2", "1") READ("1", "0");
    expect(apart, CONSISTENCY_CONVERGED, VERDICT_REFUTED);
    expect(DID("0", ":write", "1") READ("1", "0") DID(":nemesis", ":heal", "nil") READ("1", "1")
               READ("2", "1"),
           CONSISTENCY_CONVERGED, VERDICT_PROVEN);
#define AT(p, type, v, s)                                                                          \
    "{:process " p " :type " type " :f :read :value " v " :time " s "000000000}\n"
    const char *late = "{:process 0 :type :invoke :f :write :value 1 :time 1}\n"
                       "{:process 0 :type :ok :f :write :value 1 :time 2}\n";
    char text[600];
    (void)snprintf(text, sizeof text, "%s%s", late,
                   AT("1", ":invoke", "nil", "9") AT("1", ":ok", "0", "9")
                       AT("1", ":invoke", "nil", "11") AT("1", ":ok", "1", "11")
                           AT("1", ":invoke", "nil", "12") AT("1", ":ok", "1", "12"));
    expect(text, CONSISTENCY_CONVERGED, VERDICT_PROVEN);

    expect(DID("0", ":write", "1") READ("1", "0"), CONSISTENCY_AVAILABLE, VERDICT_PROVEN);
    expect(DID("0", ":write", "1")
               ASK("1", ":read", "nil") "{:process 1 :type :fail :f :read :value nil}",
           CONSISTENCY_AVAILABLE, VERDICT_REFUTED);
    expect(ASK("1", ":write", "1") "{:process 1 :type :info :f :write :value 1}",
           CONSISTENCY_AVAILABLE, VERDICT_REFUTED);
    expect(ASK("1", ":cas", "[1 2]") "{:process 1 :type :fail :f :cas :value [1 2]}",
           CONSISTENCY_AVAILABLE, VERDICT_PROVEN);
}

/* Two keys, each sequential by itself, and not together (Attiya and Welch). */
static void sequential_is_not_local(void **state)
{
    (void)state;
    const char *both = READ("0", "[x 0]") READ("1", "[y 0]") DID("2", ":write", "[x 0]")
        DID("2", ":write", "[y 0]") DID("0", ":write", "[x 1]") DID("1", ":write", "[y 1]")
            READ("0", "[y 0]") READ("1", "[x 0]");
    expect(both, CONSISTENCY_SEQUENTIAL, VERDICT_REFUTED);
    const char *one = DID("2", ":write", "[x 0]") DID("0", ":write", "[x 1]") READ("1", "[x 0]");
    expect(one, CONSISTENCY_SEQUENTIAL, VERDICT_PROVEN);
}

static void models_are_found_and_held(void **state)
{
    char why[300];
    struct history h;
    (void)state;
    enum history_model model = MODEL_UNKNOWN;
    assert_true(reads(READ("0", "nil"), &model, &h, why));
    assert_int_equal(model, MODEL_REGISTER);
    history_free(&h);
    model = MODEL_REGISTER;
    assert_false(reads(DID("0", ":cas", "[1 2]"), &model, &h, why));
    assert_string_equal(why,
                        "the register model does not support these operations; try --model cas");
    history_free(&h);
}

static void what_is_written_is_read(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 60; seed++) {
        struct toy_history t = {.seed = seed,
                                .kind = (enum toy_kind)(seed % TOY_KINDS),
                                .mutant = (enum toy_mutant)(seed % TOY_MUTANTS),
                                .operations = 120,
                                .clients = 3,
                                .unknown = 0.02,
                                .several = 0.2};
        t.keys = t.kind == TOY_KV ? 5 : 0;
        struct buf text = {0}, once = {0}, twice = {0};
        struct history h, again;
        char why[300];
        enum history_model model = MODEL_UNKNOWN, same = MODEL_UNKNOWN;
        (void)toy_history(&t, &text);
        history_init(&h, false);
        history_init(&again, false);
        assert_true(history_read(&h, buf_bytes(&text), &model, why, sizeof why));
        (void)history_write(&h, &once);
        if (!history_read(&again, buf_bytes(&once), &same, why, sizeof why))
            fail_msg("%s\n%.*s", why, (int)once.len, (const char *)once.base);
        (void)history_write(&again, &twice);
        assert_int_equal(model, same);
        assert_int_equal(once.len, twice.len);
        assert_memory_equal(once.base, twice.base, once.len);
        assert_int_equal(judged(&h, CONSISTENCY_LINEARIZABLE),
                         judged(&again, CONSISTENCY_LINEARIZABLE));
        history_free(&h);
        history_free(&again);
        buf_free(&text);
        buf_free(&once);
        buf_free(&twice);
    }
}

/* Bytes that are no text, and what would end a string. */
static void any_bytes_come_back(void **state)
{
    static const char odd[] = "a\"\\\n\t\x01\xff\xc3\xa4\xf0\x9f\x98\x80";
    struct history h, again;
    struct buf text = {0};
    char why[300];
    enum history_model model = MODEL_UNKNOWN;
    (void)state;
    history_init(&h, false);
    history_init(&again, false);
    struct operation *o = operation_new(1);
    o->client = words_add(&h.clients, bytes_str("c"));
    o->invoked = 1;
    o->fate = FATE_OK;
    o->completed = 2;
    o->actions[0] =
        (struct action){.kind = ACTION_WRITE,
                        .key = words_add(&h.keys, bytes_str("k")),
                        .value = words_add(&h.datatype.words, bytes_of(odd, sizeof odd - 1))};
    operations_add(&h.operations, o);
    assert_int_equal(history_write(&h, &text), 1);
    assert_true(history_read(&again, buf_bytes(&text), &model, why, sizeof why));
    struct bytes back = again.datatype.words.all[again.operations.all[0]->actions[0].value];
    struct bytes mine = bytes_str("a\"\\\n\t\x01\xef\x9f\xbf\xc3\xa4\xf0\x9f\x98\x80");
    assert_true(bytes_equal(back, mine));
    history_free(&h);
    history_free(&again);
    buf_free(&text);
}

/* --- files with verdicts --- */

static bool load(const char *path, struct buf *into)
{
    FILE *f = fopen(path, "rb");
    size_t n = 1;
    while (f && n > 0) {
        n = fread(buf_extend(into, 65536), 1, 65536, f);
        into->len -= 65536 - n;
    }
    if (f)
        (void)fclose(f);
    return f != NULL;
}

/* Each line of expected.tsv: a file, "linearizable" or else, and what nobody here needs. */
static uint32_t agrees_with(const char *folder)
{
    char path[600], line[VERDICT_LINE_MAX], name[120], verdict[40];
    (void)snprintf(path, sizeof path, "%s/expected.tsv", folder);
    FILE *list = fopen(path, "r");
    if (!list)
        fail_msg("there is no %s", path);
    uint32_t n = 0;
    while (fgets(line, sizeof line, list)) {
        struct buf text = {0};
        struct history h;
        char why[300];
        enum history_model model = MODEL_UNKNOWN;
        if (sscanf(line, "%119s %39s", name, verdict) != 2 || strcmp(name, "file") == 0)
            continue;
        (void)snprintf(path, sizeof path, "%s/%s", folder, name);
        history_init(&h, false);
        if (!load(path, &text) || !history_read(&h, buf_bytes(&text), &model, why, sizeof why))
            fail_msg("%s: %s", path, why);
        enum verdict expected =
            strcmp(verdict, "linearizable") == 0 ? VERDICT_PROVEN : VERDICT_REFUTED;
        enum verdict v = judged(&h, CONSISTENCY_LINEARIZABLE);
        if (v != expected)
            fail_msg("%s: %s, not %s", path, verdict_name(v), verdict_name(expected));
        n++;
        history_free(&h);
        buf_free(&text);
    }
    (void)fclose(list);
    return n;
}

static const struct tale {
    const char *file;
    struct toy_history toy;
    bool linearizable;
} tales[] = {
    {"register.log", {.kind = TOY_REGISTER, .log = true}, true},
    {"register-stale.log", {.kind = TOY_REGISTER, .log = true, .mutant = TOY_STALE_READ}, false},
    {"cas.log", {.kind = TOY_CAS, .log = true, .values = 5, .unknown = 0.1}, true},
    {"cas-lost.log", {.kind = TOY_CAS, .log = true, .mutant = TOY_LOST_WRITE}, false},
    {"cas.edn", {.kind = TOY_CAS, .values = 5, .unknown = 0.1}, true},
    {"kv.edn", {.kind = TOY_KV, .keys = 6, .several = 0.05, .unknown = 0.02}, true},
    {"kv-dirty.edn", {.kind = TOY_KV, .keys = 4, .mutant = TOY_DIRTY_READ}, false},
    {"kv-lost.edn", {.kind = TOY_KV, .keys = 4, .several = 0.05, .mutant = TOY_LOST_WRITE}, false},
    {"kv-stale.edn", {.kind = TOY_KV, .keys = 4, .mutant = TOY_STALE_READ}, false},
    {"queue.edn", {.kind = TOY_QUEUE}, true},
    {"queue-twice.edn", {.kind = TOY_QUEUE, .mutant = TOY_STALE_READ}, false},
};
enum { TALES = sizeof tales / sizeof tales[0] };

static void rewrite(const char *folder)
{
    char path[600];
    (void)mkdir(folder, 0777);
    (void)snprintf(path, sizeof path, "%s/expected.tsv", folder);
    FILE *list = fopen(path, "w");
    assert_non_null(list);
    for (size_t i = 0; i < TALES; i++) {
        struct toy_history t = tales[i].toy;
        struct buf text = {0};
        t.seed = 1000 + i;
        t.operations = 150;
        t.clients = t.kind == TOY_QUEUE ? 3 : 5;
        (void)toy_history(&t, &text);
        (void)snprintf(path, sizeof path, "%s/%s", folder, tales[i].file);
        FILE *f = fopen(path, "w");
        assert_non_null(f);
        assert_int_equal(fwrite(text.base, 1, text.len, f), text.len);
        (void)fclose(f);
        (void)fprintf(list, "%s\t%s\n", tales[i].file,
                      tales[i].linearizable ? "linearizable" : "NOT-linearizable");
        buf_free(&text);
    }
    (void)fclose(list);
}

static void stored_histories_get_their_known_verdicts(void **state)
{
    const char *folder = ORRERY_SOURCE "/tests/histories";
    (void)state;
    if (getenv("REWRITE"))
        rewrite(folder);
    assert_int_equal(agrees_with(folder), TALES);
}

static void public_histories_get_their_known_verdicts(void **state)
{
    const char *folder = getenv("ORRERY_HISTORIES");
    (void)state;
    if (folder)
        assert_true(agrees_with(folder) > 0);
    else
        skip();
}

static void comments_do_not_say_what_it_is(void **state)
{
    static const char *const comments[] = {"; no :transfer", " ;; [:r 1 nil]", "; [:send 1 2]"};
    (void)state;
    for (size_t i = 0; i < sizeof comments / sizeof comments[0]; i++) {
        char text[200], why[300];
        struct history h;
        enum history_model model = MODEL_UNKNOWN;
        (void)snprintf(text, sizeof text, "%s\n{:process 0 :type :invoke :f :write :value 1}",
                       comments[i]);
        if (!reads(text, &model, &h, why))
            fail_msg("%s: %s", comments[i], why);
        assert_int_equal(model, MODEL_REGISTER);
        history_free(&h);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_malformed_is_named_with_its_line),
        cmocka_unit_test(malformed_transactions_are_named_too),
        cmocka_unit_test(brackets_are_not_followed_forever),
        cmocka_unit_test(shapes_of_values_are_understood),
        cmocka_unit_test(times_that_contradict_the_lines_are_reported),
        cmocka_unit_test(a_model_fails_if_a_weaker_one_does),
        cmocka_unit_test(what_was_seen_happened_as_a_whole),
        cmocka_unit_test(what_is_weaker_is_judged_too),
        cmocka_unit_test(answers_are_judged_one_by_one),
        cmocka_unit_test(sequential_is_not_local),
        cmocka_unit_test(models_are_found_and_held),
        cmocka_unit_test(public_histories_get_their_known_verdicts),
        cmocka_unit_test(comments_do_not_say_what_it_is),
        cmocka_unit_test(what_is_written_is_read),
        cmocka_unit_test(any_bytes_come_back),
        cmocka_unit_test(stored_histories_get_their_known_verdicts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
