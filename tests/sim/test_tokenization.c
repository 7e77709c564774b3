/* Tests the tokenization module in the simulator: checkers, re-execution and training. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "check/check.h"
#include "cluster/cluster.h"
#include "cluster/command.h"
#include "core/rerun.h"
#include "event.pb-c.h"
#include "figure/figure.h"
#include "figure/give.h"
#include "ml/modules.h"
#include "sim/world/files.h"
#include "tokenization.pb-c.h"

#include <stdlib.h>
#include <string.h>

enum { EVENTS_MAX = 20000 };
static const uint64_t ms = 1000000;

struct seen {
    struct cluster *cluster;
    struct check *check;
    bool judged;
    struct buf events[EVENTS_MAX]; /* Indexed by sequence number minus one. */
    size_t n;
    uint64_t now;
    uint64_t outsides;
};

static void on_event(void *ctx, uint32_t node, uint32_t boot, struct bytes packed)
{
    struct seen *s = ctx;
    struct entry entry = {.ordinal = s->n + 1, .node = node, .boot = boot, .event = packed};
    assert_int_equal(event_head_read(packed, &entry.head), 0);
    if (!s->judged)
        check_entry(s->check, &entry);
    assert_true(s->n < EVENTS_MAX);
    buf_append(&s->events[s->n++], packed);
}

static uint64_t on_outside(void *ctx, Orrery__Event *event)
{
    (void)event;
    return ++((struct seen *)ctx)->outsides;
}

static struct seen *start_module(const char *flaw)
{
    static const struct cluster_sink sink = {.event = on_event, .outside = on_outside};
    static const char *const settings[] = {"every_ms=10"};
    struct cluster_instance instance = {.protocol = "tokenization",
                                        .settings = settings,
                                        .n_settings = 1,
                                        .flaws = flaw ? &flaw : NULL,
                                        .n_flaws = flaw != NULL};
    struct cluster_group group = {.nodes = 1, .instances = &instance, .n_instances = 1};
    struct cluster_spec spec = {.groups = &group, .n_groups = 1, .seed = 4};
    char why[300];
    struct seen *s = calloc(1, sizeof *s);
    assert_non_null(s);
    s->check = check_new();
    s->cluster = cluster_sim_new(&spec, &sink, s, why, sizeof why);
    if (!s->cluster)
        fail_msg("%s", why);
    cluster_sim_run(s->cluster, s->now = 50 * ms);
    return s;
}

/* Runs a command and then three simulated seconds. */
static void run_command(struct seen *s, const char *verb, const char *word)
{
    char why[300];
    const char *words[] = {"do", "n1", verb, word};
    Orrery__Command *c = command_parse(words, word ? 4 : 3, why, sizeof why);
    if (!c)
        fail_msg("%s", why);
    cluster_expand(s->cluster, c);
    assert_int_equal(s->cluster->ops->command(s->cluster, c, 0, why, sizeof why), 0);
    orrery__command__free_unpacked(c, NULL);
    cluster_sim_run(s->cluster, s->now += 3000 * ms);
}

static void stop_module(struct seen *s)
{
    s->cluster->ops->end(s->cluster, NULL, NULL);
    s->cluster->ops->free(s->cluster);
    check_free(s->check);
    for (size_t i = 0; i < s->n; i++)
        buf_free(&s->events[i]);
    free(s);
}

static enum verdict find_verdict(struct seen *s, const char *invariant)
{
    const struct finding *f;
    for (uint32_t i = 0, n = check_findings(s->check, &f); i < n; i++)
        if (strcmp(f[i].checker, "tokenization") == 0 && strcmp(f[i].invariant, invariant) == 0)
            return f[i].verdict;
    return VERDICT_NOTHING;
}

static void only_injected_bugs_cause_violations(void **state)
{
    (void)state;
    static const struct {
        const char *flaw, *text;
        enum verdict whole;
    } tries[] = {
        {NULL, "strawberries, please: 👍 ευχαριστώ", VERDICT_PROVEN},
        {"spaces-only", "two gooseberries", VERDICT_REFUTED},
        {"no-bytes", "please 👍", VERDICT_REFUTED},
    };
    for (size_t i = 0; i < sizeof tries / sizeof tries[0]; i++) {
        struct seen *s = start_module(tries[i].flaw);
        run_command(s, "learn", "20");
        run_command(s, "encode", tries[i].text);
        check_end(s->check, 0);
        s->judged = true;
        assert_int_equal(find_verdict(s, "whole"), tries[i].whole);
        assert_int_equal(find_verdict(s, "frequent"), VERDICT_PROVEN);
        stop_module(s);
    }
}

static struct bytes event_at(void *ctx, uint64_t seq)
{
    const struct seen *s = ctx;
    return seq <= s->n ? buf_bytes(&s->events[seq - 1]) : (struct bytes){0};
}

static const struct core_ops *find_protocol(void *ctx, const char *name)
{
    (void)ctx;
    return module_find(name);
}

static const struct core_file *file_with_wrong_checksum(const char *name)
{
    static struct core_file other;
    const struct core_file *file = sim_file(name);
    other = file ? *file : (struct core_file){.name = name};
    other.checksum++;
    return &other;
}

static void a_rerun_is_identical_and_needs_the_same_files(void **state)
{
    (void)state;
    char why[300] = "";
    struct seen *s = start_module(NULL);
    run_command(s, "learn", "20");
    run_command(s, "languages", NULL);
    struct rerun_life life = {
        .event = event_at, .protocol = find_protocol, .ctx = s, .file = sim_file};
    struct rerun *r = rerun_new(&life, why, sizeof why);
    if (!r || rerun_run(r, 0, why, sizeof why) != 0)
        fail_msg("%s", why);
    assert_true(rerun_at(r) + 1 >= s->n);
    rerun_free(r);
    if (sim_file("king-james.txt")) {
        life.file = file_with_wrong_checksum;
        assert_null(rerun_new(&life, why, sizeof why));
        assert_non_null(strstr(why, "different here"));
    }
    stop_module(s);
}

/* Runs a command and returns the last resulting trace event of `type`. The caller frees it. */
static void *run_and_get_trace(struct seen *s, const char *line, uint64_t within_ms,
                               const ProtobufCMessageDescriptor *type)
{
    size_t before = s->n;
    Orrery__Start *start = NULL;
    ProtobufCMessage *told = NULL;
    figure_give(s->cluster, line);
    cluster_sim_run(s->cluster, s->now += within_ms * ms);
    for (size_t i = 0; i < s->n; i++) {
        Orrery__Event *e = orrery__event__unpack(NULL, s->events[i].len, s->events[i].base);
        if (e->body_case == ORRERY__EVENT__BODY_START) {
            start = e->start;
            e->body_case = ORRERY__EVENT__BODY__NOT_SET;
        } else if (start && i >= before && e->body_case == ORRERY__EVENT__BODY_TRACE &&
                   strcmp(start->types[e->trace->type], type->name) == 0) {
            protobuf_c_message_free_unpacked(told, NULL);
            told = protobuf_c_message_unpack(type, NULL, e->trace->body.len, e->trace->body.data);
        }
        orrery__event__free_unpacked(e, NULL);
    }
    orrery__start__free_unpacked(start, NULL);
    if (!told)
        fail_msg("%s: no %s", line, type->name);
    return told;
}

static void expect_token_count(struct seen *s, const char *line, Tokenization__List list,
                               uint32_t count)
{
    Tokenization__Encoded *e = run_and_get_trace(s, line, 500, &tokenization__encoded__descriptor);
    assert_int_equal(e->list, list);
    assert_int_equal(e->count, count);
    tokenization__encoded__free_unpacked(e, NULL);
}

static void expect_hint(struct seen *s, const char *line, const char *words)
{
    Tokenization__Missing *m = run_and_get_trace(s, line, 20, &tokenization__missing__descriptor);
    assert_non_null(strstr(m->instead, words));
    tokenization__missing__free_unpacked(m, NULL);
}

static void training_works_on_a_custom_text(void **state)
{
    (void)state;
    char why[300] = "";
    struct seen *s = start_module(NULL);
    expect_hint(s, "do n1 like a b c", "read=true");
    Tokenization__Text *text =
        run_and_get_trace(s, "set n1 'text=la la la la land' list=own beside=la,sea", 20,
                          &tokenization__text__descriptor);
    assert_int_equal(text->n_beside, 2);
    assert_int_equal(text->beside[0], 3); /* The first "la" has no leading space. */
    assert_int_equal(text->beside[1], 0);
    assert_string_equal(text->line, "la la la la land");
    tokenization__text__free_unpacked(text, NULL);
    run_command(s, "learn", "1");
    expect_token_count(s, "do n1 encode 'x lala'", TOKENIZATION__LIST__OWN, 4);
    run_command(s, "learn", "1");
    expect_token_count(s, "do n1 encode 'x lala'", TOKENIZATION__LIST__OWN, 3);
    Tokenization__Near *near =
        run_and_get_trace(s, "set n1 read=true watch=la", 70, &tokenization__near__descriptor);
    assert_int_equal(near->read, 50000);
    assert_int_equal(near->n_rows, 2); /* "sea" has no embedding. */
    assert_int_equal(near->rows[1]->n_values, 48);
    tokenization__near__free_unpacked(near, NULL);
    Tokenization__Company *company =
        run_and_get_trace(s, "do n1 company", 20, &tokenization__company__descriptor);
    assert_string_equal(company->word, "la");
    /* These include the first "la" and the rest of "land". */
    assert_int_equal(company->n_words, 3);
    tokenization__company__free_unpacked(company, NULL);
    expect_hint(s, "set n1 read=false watch=sea", "try another");
    Tokenization__Embedded *embedded =
        run_and_get_trace(s, "do n1 embed", 20, &tokenization__embedded__descriptor);
    assert_int_equal(embedded->n_tokens, 3);
    assert_int_equal(embedded->rare, 1); /* The training text has no "x". */
    assert_int_equal(embedded->tokens[0]->n_values, 48);
    assert_int_equal(embedded->tokens[0]->n_neighbors, 0);
    assert_int_equal(embedded->tokens[1]->n_neighbors, 3);
    tokenization__embedded__free_unpacked(embedded, NULL);
    if (sim_file("r50k_base.json"))
        /* This encodes the last text again. */
        expect_token_count(s, "set n1 list=r50k", TOKENIZATION__LIST__R50K, 3);

    struct rerun_life life = {
        .event = event_at, .protocol = find_protocol, .ctx = s, .file = sim_file};
    struct rerun *r = rerun_new(&life, why, sizeof why);
    if (!r || rerun_run(r, 0, why, sizeof why) != 0)
        fail_msg("%s", why);
    rerun_free(r);
    stop_module(s);
}

static void pretrained_vectors_solve_analogies(void **state)
{
    static const struct {
        const char *line, *nearest;
        uint32_t terms, missing;
    } cases[] = {
        {"do n1 vectors King-man+woman", "queen", 3, 0},
        {"do n1 vectors paris − france + italy = ?", "rome", 3, 0},
        {"do n1 vectors the-cat", "dog", 0, 0},
        {"do n1 vectors “cat” naïve 👍", "dog", 0, 1},
        {"do n1 vectors cat - xyzzy", "dog", 0, 1},
        {"do n1 vectors cat - cat", "", 2, 0},
        {"do n1 vectors cat+an+an+an+an+an+an+an+an+an+an+an+an", "dog", 0, 0},
    };
    (void)state;
    struct seen *s = start_module(NULL);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        Tokenization__WordVectors *v =
            run_and_get_trace(s, cases[i].line, 1, &tokenization__word_vectors__descriptor);
        assert_string_equal(v->nearest, cases[i].nearest);
        assert_int_equal(v->terms, cases[i].terms);
        assert_int_equal(v->missing, cases[i].missing);
        if (i == 0) /* The unrounded vectors give the same similarity. */
            assert_float_equal(v->similarity, 0.77, 0.001);
        tokenization__word_vectors__free_unpacked(v, NULL);
    }
    stop_module(s);
}

static void token_counts_match_tiktoken(void **state)
{
    (void)state;
    char figure[] = "figure", name[] = "tokenization", *argv[] = {figure, name, NULL};
    if (sim_file("cl100k_base.json")) /* The vocabulary exists only in builds with the page. */
        assert_int_equal(figure_command(2, argv), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_injected_bugs_cause_violations),
        cmocka_unit_test(a_rerun_is_identical_and_needs_the_same_files),
        cmocka_unit_test(training_works_on_a_custom_text),
        cmocka_unit_test(pretrained_vectors_solve_analogies),
        cmocka_unit_test(token_counts_match_tiktoken),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
