/* The module where clusters live: its orders, that its bits repeat, that checkers see each flaw and
 * nothing else, and that it learns as an independent library does. */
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

enum { KINDS = 9 };
static const char *const kinds[KINDS] = {"Text",    "Word", "Match",    "Look", "Guess",
                                         "Written", "Step", "Gradient", "Test"};
enum { TEXT, WORD, MATCH, LOOK, GUESS, WRITTEN, STEP, GRADIENT, TEST };
static const uint64_t ms = 1000000;

static struct seen {
    struct cluster *cluster;
    struct check *check;
    bool judged;
    uint64_t ordinal, outsides, now;
    Orrery__Start *start;
    uint32_t count[KINDS];
    uint64_t print;       /* Of all that it told. */
    char word[32];        /* Guessed last, */
    double after;         /* and the share of what followed before. */
    uint32_t words;       /* Of the text. */
    bool off;             /* The head that is looked at. */
    double again, source; /* Right in the newest step. */
} seen;

/* The numbers by which one share is followed through are those that it was made from. */
static void assert_thread(const Attention__Look *l)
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

static void take_trace(const Orrery__Trace *t)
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
        assert_thread(l);
        attention__look__free_unpacked(l, NULL);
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
        take_trace(e->trace);
    }
    orrery__event__free_unpacked(e, NULL);
}

static uint64_t on_outside(void *ctx, Orrery__Event *event)
{
    (void)ctx, (void)event;
    return ++seen.outsides;
}

static void begin(const char *const *settings, const char *flaw)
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

static void run(uint64_t ns)
{
    cluster_sim_run(seen.cluster, seen.now += ns);
}

/* Gives an order, and time enough for it. */
static int act(const char *line, char *why, size_t why_size)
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
    run(2000 * ms);
    return error;
}

static void order(const char *line)
{
    char why[300];
    if (act(line, why, sizeof why) != 0)
        fail_msg("%s: %s", line, why);
}

static void end(void)
{
    seen.cluster->ops->end(seen.cluster, NULL, NULL);
    seen.cluster->ops->free(seen.cluster);
    check_free(seen.check);
    orrery__start__free_unpacked(seen.start, NULL);
}

static void orders_do_what_they_say(void **state)
{
    (void)state;
    static const char *const settings[] = {"learn=0", NULL};
    char why[300];
    begin(settings, NULL);
    run(100 * ms);
    assert_int_equal(seen.count[TEXT], 1);
    order("do n1 read");
    assert_int_equal(seen.count[WORD], 9);
    assert_int_equal(seen.count[GUESS], 1);
    order("do n1 look 4");
    assert_int_equal(seen.count[MATCH], 4);
    order("do n1 look 9 1");
    assert_int_equal(seen.count[MATCH], 13);
    assert_int_equal(seen.count[LOOK], 2);
    order("do n1 look 10"); /* There is no such word. */
    assert_int_equal(seen.count[LOOK], 2);
    order("do n1 learn 3");
    assert_int_equal(seen.count[STEP], 3);
    order("do n1 test");
    assert_int_equal(seen.count[TEST], 1);
    assert_int_equal(seen.count[STEP], 3);
    order("do n1 read The cat sat. The");
    assert_int_equal(seen.words, 4);
    char wide[1100];
    (void)snprintf(wide, sizeof wide, "do n1 read a %01010d b", 0);
    order(wide); /* Its end is read, however long it is. */
    assert_int_equal(seen.words, 3);
    order("do n1 write 25"); /* More than a text has room for: its first words go. */
    assert_int_equal(seen.count[WRITTEN], 25);
    assert_int_equal(seen.words, 24);
    order("set n1 heads=2");
    order("do n1 look 2 2 2");
    assert_int_equal(seen.count[LOOK], 3);
    assert_true(act("set n1 text=alone", why, sizeof why) < 0);
    assert_non_null(strstr(why, "two words"));
    assert_true(act("set n1 heads=3", why, sizeof why) < 0);
    assert_true(act("set n1 source=short", why, sizeof why) < 0);
    assert_non_null(strstr(why, "source must be empty or have 100"));
    order("set n1 'source=In the beginning was a text that somebody wanted to be read letter by "
          "letter, and it was long enough for that.'");
    order("do n1 read the end");
    assert_int_equal(seen.words, 7);
    end();
}

static enum verdict verdict_of(const char *invariant, bool all_well)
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

static enum verdict judged(const char *const *settings, const char *flaw, const char *invariant)
{
    begin(settings, flaw);
    for (size_t i = 0; settings[i]; i++)
        seen.off = seen.off || strcmp(settings[i], "cut=2") == 0;
    run(100 * ms);
    order("do n1 look 4");
    enum verdict v = verdict_of(invariant, !flaw);
    end();
    return v;
}

static void each_flaw_is_seen_and_nothing_else(void **state)
{
    (void)state;
    static const char *const settings[][6] = {
        {"learn=3", "check_every=1", NULL},
        {"learn=3", "check_every=1", "heads=2", "positions=false", NULL},
        {"learn=3", "check_every=1", "layers=1", "mask=false", "scale=0.5", NULL},
        {"learn=3", "check_every=1", "heads=4", "cut=2", "cut_head=1", NULL},
    };
    for (size_t i = 0; i < sizeof settings / sizeof settings[0]; i++) {
        assert_int_equal(judged(settings[i], NULL, "formula"), VERDICT_PROVEN);
        assert_int_equal(judged(settings[i], NULL, "gradient"), VERDICT_PROVEN);
    }
    assert_int_equal(judged(settings[0], NULL, "mask"), VERDICT_PROVEN);
    assert_int_equal(judged(settings[0], "no-mask", "mask"), VERDICT_REFUTED);
    assert_int_equal(judged(settings[0], "no-scaling", "formula"), VERDICT_REFUTED);
    assert_int_equal(judged(settings[0], "no-positions", "formula"), VERDICT_REFUTED);
}

/* What is asked in between changes nothing of what is learnt, and all of it comes again. */
static void a_seed_is_one_run(void **state)
{
    (void)state;
    static const char *const settings[] = {"learn=40", "every_ms=2", NULL};
    uint64_t prints[2];
    for (int i = 0; i < 2; i++) {
        begin(settings, NULL);
        run(20 * ms);
        order("do n1 look");
        prints[i] = seen.print;
        end();
    }
    assert_int_equal(prints[0], prints[1]);
}

static void it_learns_a_text_and_still_looks_back(void **state)
{
    (void)state;
    static const char source[] = "source=It was the best of times, it was the worst of times, it "
                                 "was the age of wisdom, it was the age of foolishness.";
    static const char *const settings[] = {"seed=3",           "learn=800", "every_ms=2",
                                           "check_every=1000", source,      NULL};
    if (SLOWNESS > 1)
        skip();
    begin(settings, NULL);
    run(2000 * ms);
    assert_int_equal(seen.count[STEP], 800);
    assert_true(seen.again > 0.75 && seen.source > 0.6); /* By chance: 0.03. */
    end();
}

static void it_learns_as_an_independent_library_does(void **state)
{
    (void)state;
    char figure[] = "figure", name[] = "attention", *argv[] = {figure, name, NULL};
    if (SLOWNESS > 1)
        skip(); /* A sanitizer has seen all of it above. */
    assert_int_equal(figure_command(2, argv), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(orders_do_what_they_say),
        cmocka_unit_test(each_flaw_is_seen_and_nothing_else),
        cmocka_unit_test(a_seed_is_one_run),
        cmocka_unit_test(it_learns_a_text_and_still_looks_back),
        cmocka_unit_test(it_learns_as_an_independent_library_does),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
