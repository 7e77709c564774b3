/* Tests the attention module in the simulator: commands, determinism, checkers and training. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "attention.pb-c.h"
#include "base/check.h"
#include "check/check.h"
#include "cluster/cluster.h"
#include "cluster/command.h"
#include "figure/figure.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KINDS = 10 };
static const char *const kinds[KINDS] = {"Text",    "Word", "Match",    "Look", "Guess",
                                         "Written", "Step", "Gradient", "Test", "OrderRefused"};
enum { TEXT, WORD, MATCH, LOOK, GUESS, WRITTEN, STEP, GRADIENT, TEST, REFUSED };
static const uint64_t ms = 1000000;

static struct seen {
    struct cluster *cluster;
    struct check *check;
    bool judged;
    uint64_t ordinal, outsides, now;
    Orrery__Start *start;
    uint32_t count[KINDS];
    uint64_t print;       /* A hash of all trace events. */
    char word[32];        /* The last predicted word. */
    double after;         /* The attention paid to the word after the previous occurrence. */
    uint32_t words;       /* The length of the text. */
    bool off;             /* True if the inspected head is ablated. */
    double again, source; /* Accuracy on repeats and on the source text in the last step. */
    double weights[3];    /* The first weights of the last `attend` command. */
} seen;

/* Recomputes the reported query and output from the inputs in the same event. */
static void check_look_arithmetic(const Attention__Look *l)
{
    double query = 0, mixture = 0;
    assert_int_equal(l->n_values, l->n_keys);
    for (size_t i = 0; i < l->n_numbers; i++)
        query += (double)l->numbers[i] * (double)l->weights[i];
    for (size_t i = 0; i < l->n_shares; i++)
        mixture += l->shares[i] * (double)l->values[i * l->n_query];
    assert_true(fabs(query - l->query[0]) < 1e-5);
    assert_true(fabs((seen.off ? 0 : mixture) - (double)l->mixture) < 1e-5);
}

static void record_trace(const Orrery__Trace *t)
{
    const char *type = strchr(seen.start->types[t->type], '.') + 1;
    for (size_t i = 0; i < t->body.len; i++)
        seen.print = (seen.print ^ t->body.data[i]) * UINT64_C(0x100000001b3);
    for (int k = 0; k < KINDS; k++)
        seen.count[k] += strcmp(type, kinds[k]) == 0;
    if (strcmp(type, "Step") == 0) {
        Attention__Step *s = attention__step__unpack(NULL, t->body.len, t->body.data);
        seen.again = s->again;
        seen.source = s->source;
        attention__step__free_unpacked(s, NULL);
    }
    if (strcmp(type, "Look") == 0) {
        Attention__Look *l = attention__look__unpack(NULL, t->body.len, t->body.data);
        check_look_arithmetic(l);
        attention__look__free_unpacked(l, NULL);
    }
    if (strcmp(type, "Attended") == 0) {
        Attention__Attended *a = attention__attended__unpack(NULL, t->body.len, t->body.data);
        memcpy(seen.weights, a->weights, sizeof seen.weights);
        attention__attended__free_unpacked(a, NULL);
    }
    if (strcmp(type, "Guess") == 0) {
        Attention__Guess *g = attention__guess__unpack(NULL, t->body.len, t->body.data);
        (void)snprintf(seen.word, sizeof seen.word, "%s", g->word);
        seen.after = g->after_share;
        seen.words = g->place;
        attention__guess__free_unpacked(g, NULL);
    }
}

static void on_event(void *ctx, uint32_t node, uint32_t boot, struct bytes packed)
{
    struct entry entry = {.ordinal = ++seen.ordinal, .node = node, .boot = boot, .event = packed};
    (void)ctx;
    if (!seen.judged && event_head_read(packed, &entry.head) == 0)
        check_entry(seen.check, &entry);
    Orrery__Event *e = orrery__event__unpack(NULL, packed.len, packed.base);
    assert_non_null(e);
    if (e->body_case == ORRERY__EVENT__BODY_START && !seen.start) {
        seen.start = e->start;
        e->body_case = ORRERY__EVENT__BODY__NOT_SET;
    } else if (e->body_case == ORRERY__EVENT__BODY_TRACE) {
        record_trace(e->trace);
    }
    orrery__event__free_unpacked(e, NULL);
}

static uint64_t on_outside(void *ctx, Orrery__Event *event)
{
    (void)ctx, (void)event;
    return ++seen.outsides;
}

static void start_module(const char *const *settings, const char *flaw)
{
    static const struct cluster_sink sink = {.event = on_event, .outside = on_outside};
    struct cluster_instance instance = {.protocol = "attention",
                                        .settings = settings,
                                        .flaws = flaw ? &flaw : NULL,
                                        .n_flaws = flaw != NULL};
    while (settings[instance.n_settings])
        instance.n_settings++;
    struct cluster_group group = {.nodes = 1, .instances = &instance, .n_instances = 1};
    struct cluster_spec spec = {.groups = &group, .n_groups = 1, .seed = 4};
    char why[300];
    memset(&seen, 0, sizeof seen);
    seen.check = check_new();
    seen.cluster = cluster_sim_new(&spec, &sink, NULL, why, sizeof why);
    if (!seen.cluster)
        fail_msg("%s", why);
}

static void run_for_ns(uint64_t ns)
{
    cluster_sim_run(seen.cluster, seen.now += ns);
}

/* Runs a command and then two simulated seconds. */
static int try_command(const char *line, char *why, size_t why_size)
{
    const char *list[32];
    struct buf memory = {0};
    int n = words_split(line, &memory, list, 32);
    assert_true(n > 0);
    Orrery__Command *c = command_parse(list, (size_t)n, why, why_size);
    if (!c)
        fail_msg("%s", why);
    cluster_expand(seen.cluster, c);
    int error = seen.cluster->ops->command(seen.cluster, c, 0, why, why_size);
    orrery__command__free_unpacked(c, NULL);
    buf_free(&memory);
    run_for_ns(2000 * ms);
    return error;
}

static void run_command(const char *line)
{
    char why[300];
    if (try_command(line, why, sizeof why) != 0)
        fail_msg("%s: %s", line, why);
}

static void stop_module(void)
{
    seen.cluster->ops->end(seen.cluster, NULL, NULL);
    seen.cluster->ops->free(seen.cluster);
    check_free(seen.check);
    orrery__start__free_unpacked(seen.start, NULL);
}

static void commands_emit_the_expected_events(void **state)
{
    (void)state;
    static const char *const settings[] = {"learn=0", NULL};
    char why[300];
    start_module(settings, NULL);
    run_for_ns(100 * ms);
    assert_int_equal(seen.count[TEXT], 1);
    run_command("do n1 read");
    assert_int_equal(seen.count[WORD], 9);
    assert_int_equal(seen.count[GUESS], 1);
    run_command("do n1 look 4");
    assert_int_equal(seen.count[MATCH], 4);
    run_command("do n1 look 9 1");
    assert_int_equal(seen.count[MATCH], 13);
    assert_int_equal(seen.count[LOOK], 2);
    run_command("do n1 look 10"); /* There is no such word. */
    assert_int_equal(seen.count[LOOK], 2);
    run_command("do n1 learn 3");
    assert_int_equal(seen.count[STEP], 3);
    run_command("do n1 test");
    assert_int_equal(seen.count[TEST], 1);
    assert_int_equal(seen.count[STEP], 3);
    run_command("do n1 read The cat sat. The");
    assert_int_equal(seen.words, 4);
    char wide[1100];
    (void)snprintf(wide, sizeof wide, "do n1 read a %01010d b", 0);
    run_command(wide); /* The word after a very long one is still read. */
    assert_int_equal(seen.words, 3);
    run_command("do n1 write 25"); /* The context overflows, so its first words are dropped. */
    assert_int_equal(seen.count[WRITTEN], 25);
    assert_int_equal(seen.words, 24);
    run_command("set n1 heads=2");
    run_command("do n1 look 2 2 2");
    assert_int_equal(seen.count[LOOK], 3);
    assert_true(try_command("set n1 text=alone", why, sizeof why) < 0);
    assert_non_null(strstr(why, "two words"));
    assert_true(try_command("set n1 heads=3", why, sizeof why) < 0);
    assert_true(try_command("set n1 source=short", why, sizeof why) < 0);
    assert_non_null(strstr(why, "source must be empty or have 100"));
    run_command(
        "set n1 'source=In the beginning was a text that somebody wanted to be read letter by "
        "letter, and it was long enough for that.'");
    run_command("do n1 read the end");
    assert_int_equal(seen.words, 7);
    stop_module();
}

static void a_chosen_query_attends_only_within_its_window(void **state)
{
    (void)state;
    static const char *const settings[] = {"learn=0", "text=a b c", NULL};
    static const char *const invalid[] = {
        "do n1 attend",         "do n1 attend 0 1 1",       "do n1 attend 4 1 1",
        "do n1 attend 2 nan 1", "do n1 attend 2 1 1 4 1 1", "do n1 attend 2 1 1 1 1"};
    start_module(settings, NULL);
    run_for_ns(100 * ms);
    run_command("do n1 attend 2 3 -1 1 9 0 2 1 0.5");
    assert_true(seen.weights[0] == 0);
    assert_true(fabs(seen.weights[1] - 1 / (1 + exp(-2.5 / sqrt(2)))) < 1e-9);
    for (size_t i = 0; i < sizeof invalid / sizeof invalid[0]; i++) {
        run_command(invalid[i]);
        assert_int_equal(seen.count[REFUSED], i + 1);
    }
    stop_module();
}

static enum verdict final_verdict(const char *invariant, bool all_well)
{
    const struct finding *f;
    enum verdict v = VERDICT_NOTHING;
    check_end(seen.check, 0);
    seen.judged = true;
    uint32_t n = check_findings(seen.check, &f);
    for (uint32_t i = 0; i < n; i++) {
        if (strcmp(f[i].invariant, invariant) == 0)
            v = f[i].verdict;
        if (all_well && f[i].verdict == VERDICT_REFUTED)
            fail_msg("%s: %s", f[i].invariant, f[i].sentence);
    }
    return v;
}

static enum verdict run_and_check(const char *const *settings, const char *flaw,
                                  const char *invariant)
{
    start_module(settings, flaw);
    for (size_t i = 0; settings[i]; i++)
        seen.off = seen.off || strcmp(settings[i], "cut=2") == 0;
    run_for_ns(100 * ms);
    run_command("do n1 look 4");
    enum verdict v = final_verdict(invariant, !flaw);
    stop_module();
    return v;
}

static void only_injected_bugs_cause_violations(void **state)
{
    (void)state;
    static const char *const settings[][6] = {
        {"learn=3", "check_every=1", NULL},
        {"learn=3", "check_every=1", "heads=2", "positions=false", NULL},
        {"learn=3", "check_every=1", "layers=1", "mask=false", "scale=0.5", NULL},
        {"learn=3", "check_every=1", "heads=4", "cut=2", "cut_head=1", NULL},
    };
    for (size_t i = 0; i < sizeof settings / sizeof settings[0]; i++) {
        assert_int_equal(run_and_check(settings[i], NULL, "formula"), VERDICT_PROVEN);
        assert_int_equal(run_and_check(settings[i], NULL, "gradient"), VERDICT_PROVEN);
    }
    assert_int_equal(run_and_check(settings[0], NULL, "mask"), VERDICT_PROVEN);
    assert_int_equal(run_and_check(settings[0], "no-mask", "mask"), VERDICT_REFUTED);
    assert_int_equal(run_and_check(settings[0], "no-scaling", "formula"), VERDICT_REFUTED);
    assert_int_equal(run_and_check(settings[0], "no-positions", "formula"), VERDICT_REFUTED);
}

static void the_same_seed_gives_the_same_events(void **state)
{
    (void)state;
    static const char *const settings[] = {"learn=40", "every_ms=2", NULL};
    uint64_t prints[2];
    for (int i = 0; i < 2; i++) {
        start_module(settings, NULL);
        run_for_ns(20 * ms);
        run_command("do n1 look");
        prints[i] = seen.print;
        stop_module();
    }
    assert_int_equal(prints[0], prints[1]);
}

static void training_learns_both_the_text_and_repetition(void **state)
{
    (void)state;
    static const char source[] = "source=It was the best of times, it was the worst of times, it "
                                 "was the age of wisdom, it was the age of foolishness.";
    static const char *const settings[] = {"seed=3",           "learn=800", "every_ms=2",
                                           "check_every=1000", source,      NULL};
    if (SLOWNESS > 1)
        skip();
    start_module(settings, NULL);
    run_for_ns(2000 * ms);
    assert_int_equal(seen.count[STEP], 800);
    assert_true(seen.again > 0.75 && seen.source > 0.6); /* Guessing would score 0.03. */
    stop_module();
}

static void training_matches_an_independent_library(void **state)
{
    (void)state;
    char figure[] = "figure", name[] = "attention", *argv[] = {figure, name, NULL};
    if (SLOWNESS > 1)
        skip(); /* The other tests cover this code under the sanitizers. */
    assert_int_equal(figure_command(2, argv), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(commands_emit_the_expected_events),
        cmocka_unit_test(a_chosen_query_attends_only_within_its_window),
        cmocka_unit_test(only_injected_bugs_cause_violations),
        cmocka_unit_test(the_same_seed_gives_the_same_events),
        cmocka_unit_test(training_learns_both_the_text_and_repetition),
        cmocka_unit_test(training_matches_an_independent_library),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
