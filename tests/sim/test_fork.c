/* A fork has the past of the run that it is of, to the bit, and a future of its own. */
#include "sim/session_run.h"

#include "session/past.h"
#include "sim/campaign/trial.h"
#include "sim/state_folder.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* --- and a fork of it --- */

static struct past *past_of(const struct source *s, uint64_t at_ms)
{
    char why[300];
    struct past *p = past_new(s->view, timeline_view_newest_ns(s->view), "",
                              (struct past_end){at_ms * MS, 0}, why, sizeof why);
    if (!p)
        fail_msg("%s", why);
    return p;
}

static void run_fork(struct run *r, struct past *p, const struct todo *todo, uint64_t until_ms)
{
    struct session_options o = {.past = p};
    *r = (struct run){.todo = todo, .until_ms = until_ms};
    run(r, &o, "fork");
}

static const struct todo quarrels[] = {
    {300, "link n1 n2 --delay 30ms --jitter 10ms --loss 20%"},
    {500, "kill n3"},
    {500, "pause n2"},
    {700, "restart n3"},
    {700, "resume n2"},
    {900, "cut n1/n2,n3"},
    {1200, "power n2 --lose random"},
    {1300, "heal"},
    {1400, "restart n2"},
    {1500, "break n1 --at 'receive from=3' --then kill"},
    {1700, "clock n3 --skew 5s"},
    {0, NULL},
};
static const struct todo stores[] = {
    {300, "kill n1"},
    {400, "restart n1"},
    {600, "disk n1 --slow 20ms"},
    {900, "power n1 --lose random"},
    {1000, "restart n1"},
    {0, NULL},
};
/* Behind the first command time stands still until the last message is let go. */
static const struct todo by_hand[] = {
    {200, "hold"},       {201, "deliver"}, {202, "deliver"},    {202, "deliver"}, {203, "add 1"},
    {203, "hold --off"}, {600, "hold n1"}, {950, "pace 0"},     {950, "deliver"}, {950, "pace 1"},
    {990, "hold --off"}, {1200, "add 1"},  {1300, "remove n2"}, {0, NULL},
};
static const struct setup setups[] = {
    {"heartbeat", 3, quarrels},
    {"kv", 1, stores},
    {"heartbeat", 3, by_hand},
    {"limiter", 3, quarrels},
};
enum { SETUPS = sizeof setups / sizeof setups[0], SEEDS = 3 };

/* Nothing is changed: behind the last command both futures are one, to where the other one ends. */
static void test_same(void **state)
{
    (void)state;
    for (uint32_t i = 0; i < SETUPS; i++)
        for (uint64_t seed = 1; seed <= SEEDS; seed++) {
            struct run first = {0}, fork;
            uint64_t ordinal, ns;
            run_first(&first, &setups[i], seed, "first");
            struct source s = open_source(first.path);
            struct past *p = past_of(&s, 2000);
            run_fork(&fork, p, NULL, 2990);
            if (!fork.up)
                fail_msg("%s, seed %u: %s", setups[i].protocol, (unsigned)seed, fork.sentence);
            /* The order to end is the first that the other run has not, or not then. */
            int parted = past_parted(p, &ordinal, &ns);
            assert_int_not_equal(parted, PAST_SAME);
            assert_in_range(ns, 2990 * MS, 3100 * MS);
            past_free(p);
            close_source(&s);
        }
}

/* At every command's instant, and just beside: its past is lived, and what is done there parts it.
 */
static void test_change(void **state)
{
    (void)state;
    static const uint64_t instants[] = {0, 1, 499, 501, 903, 1299, 1700};
    struct run first = {0}, fork;
    run_first(&first, &setups[0], 7, "first");
    struct source s = open_source(first.path);
    for (size_t i = 0; i < sizeof instants / sizeof instants[0]; i++) {
        const struct todo change[] = {{instants[i], "link n2 n3 --loss 99%"}, {0, NULL}};
        struct past *p = past_of(&s, instants[i]);
        uint64_t ordinal, ns;
        struct entry e;
        run_fork(&fork, p, change, 2000);
        if (!fork.up)
            fail_msg("at %u ms: %s", (unsigned)instants[i], fork.sentence);
        assert_int_equal(past_parted(p, &ordinal, &ns), PAST_PARTED);
        assert_in_range(ns, instants[i] * MS, instants[i] * MS + 6 * MS);
        struct source own = open_source(fork.path);
        assert_true(timeline_get(own.timeline, ordinal, &e));
        assert_int_equal(e.head.body, ORRERY__EVENT__BODY_OPERATOR);
        const Orrery__RunInfo *info = timeline_info(own.timeline);
        assert_non_null(info->forked);
        assert_int_equal(info->forked->at_ns, instants[i] * MS);
        close_source(&own);
        past_free(p);
    }
    close_source(&s);
}

/* What a seed of `orrery sim` drew around its nodes, and did to them, is lived again: before its
 * faults end, at the very instant, while its clients finish, and at its end. */
static void test_of_seeds(void **state)
{
    (void)state;
    static const char *const protocols[] = {"heartbeat", "kv", "limiter", "raft"};
    for (uint32_t i = 0; i < 4 * SEEDS; i++) {
        const struct trial_wish wish = {
            .protocol = protocols[i / SEEDS], .seconds = 20, .edition = EDITION};
        struct trial t;
        struct outcome outcome;
        char path[160], why[300];
        (void)snprintf(path, sizeof path, "%s/seed.orr", getenv("XDG_STATE_HOME"));
        (void)unlink(path);
        assert_true(trial_draw(&t, i % SEEDS + 1, &wish, why, sizeof why));
        const struct trial_watch watch = {.recording = path};
        assert_int_equal(trial_run(&t, &watch, &outcome, why, sizeof why), 0);
        struct source s = open_source(path);
        const uint64_t instants[] = {t.calm / 2, t.calm, t.audit ? t.audit + MS : t.calm + MS,
                                     timeline_view_newest_ns(s.view)};
        for (size_t k = 0; k < 4; k++) {
            struct run fork;
            struct past *p = past_of(&s, instants[k] / MS);
            run_fork(&fork, p, NULL, instants[k] / MS + 5);
            if (!fork.up)
                fail_msg("%s, seed %u, instant %zu: %s", wish.protocol, i % SEEDS + 1, k,
                         fork.sentence);
            past_free(p);
        }
        close_source(&s);
        trial_free(&t);
    }
}

static void test_fork_of_fork(void **state)
{
    (void)state;
    static const struct todo change[] = {{800, "kill n1"}, {0, NULL}};
    struct run first = {0}, fork;
    run_first(&first, &setups[0], 11, "first");
    struct source s = open_source(first.path);
    struct past *p = past_of(&s, 800);
    run_fork(&fork, p, change, 2000);
    assert_true(fork.up);
    past_free(p);
    close_source(&s);
    assert_int_equal(rename(fork.path, first.path), 0);
    s = open_source(first.path);
    p = past_of(&s, 1500);
    run_fork(&fork, p, NULL, 1900);
    if (!fork.up)
        fail_msg("%s", fork.sentence);
    past_free(p);
    close_source(&s);
}

/* The comparison is no formality: a past without one of its commands is another past. */
static void test_forgotten(void **state)
{
    (void)state;
    struct run first = {0}, fork;
    run_first(&first, &setups[0], 5, "first");
    struct source s = open_source(first.path);
    for (uint64_t at_ms = 301; at_ms < 1000; at_ms += 600) { /* Its only one, or its first. */
        struct past *p = past_of(&s, at_ms);
        past_next(p);
        run_fork(&fork, p, NULL, 2000);
        assert_true(fork.told);
        assert_false(fork.up);
        assert_non_null(strstr(fork.sentence, "this run differs from"));
        past_free(p);
    }
    close_source(&s);
}

/* Just before a command the fork may be given another one instead. */
static void test_instead(void **state)
{
    (void)state;
    static const struct todo change[] = {{500, "kill n1"}, {0, NULL}};
    struct run first = {0}, fork;
    struct entry e = {0};
    char why[300];
    uint64_t at = 1, ordinal, ns;
    run_first(&first, &setups[0], 5, "first");
    struct source s = open_source(first.path);
    while (timeline_get(s.timeline, at, &e) &&
           (e.head.body != ORRERY__EVENT__BODY_OPERATOR || e.head.mono_ns < 500 * MS))
        at++;
    assert_in_range(e.head.mono_ns, 500 * MS, 502 * MS);
    struct past *p = past_new(s.view, timeline_view_newest_ns(s.view), "",
                              (struct past_end){e.head.mono_ns, at}, why, sizeof why);
    assert_non_null(p);
    run_fork(&fork, p, change, 2000);
    if (!fork.up)
        fail_msg("%s", fork.sentence);
    assert_int_equal(past_parted(p, &ordinal, &ns), PAST_PARTED);
    assert_int_equal(ordinal, at);
    past_free(p);
    close_source(&s);
}

static void expect_up(void *ctx, bool up, const char *sentence)
{
    (void)ctx;
    if (!up)
        fail_msg("%s", sentence);
}

/* The session has no event loop, so its time passes only in advance(). */
static struct session *start_heartbeats(struct past *past)
{
    static const struct cluster_instance instance = {.protocol = "heartbeat"};
    static const struct cluster_group group = {
        .nodes = 3, .instances = &instance, .n_instances = 1};
    const struct session_options o = {
        .groups = &group, .n_groups = 1, .seed = 5, .past = past, .ready = expect_up};
    char why[300];
    struct session *s = session_detached(&o, why, sizeof why);
    if (!s)
        fail_msg("%s", why);
    return s;
}

static void advance(struct session *s, uint64_t ms)
{
    while (cluster_now(session_cluster(s)) < ms * MS)
        session_advance(s, ms * MS);
}

/* Returns the number of the command's event. */
static uint64_t give_command(struct session *s, const char *line)
{
    char why[300];
    uint64_t seq, ordinal = timeline_newest(session_timeline(s)) + 1;
    if (session_act(s, line, NULL, &seq, why, sizeof why) < 0)
        fail_msg("%s: %s", line, why);
    return ordinal;
}

/* An ordinal of 0 means that the runs have not diverged yet. */
static void expect_divergence(struct session *fork, uint64_t ordinal)
{
    Orrery__Status *status = session_status(fork);
    assert_false(status->alone);
    assert_int_equal(status->parted, ordinal);
    orrery__status__free_unpacked(status, NULL);
}

static void test_ahead_of_a_live_run(void **state)
{
    (void)state;
    for (int variant = 0; variant < 8; variant++) {
        const bool runs_ahead = variant & 1, in_fork = variant & 2, in_original = variant & 4;
        char why[300];
        struct session *original = start_heartbeats(NULL);
        advance(original, 500);
        struct past *p = past_new(session_view(original), 500 * MS, "",
                                  (struct past_end){500 * MS, 0}, why, sizeof why);
        assert_non_null(p);
        past_expect_more(p);
        struct session *fork = start_heartbeats(p);
        advance(fork, runs_ahead ? 3000 : 500);
        expect_divergence(fork, 0);

        uint64_t first_command = in_fork ? give_command(fork, "kill n3") : 0;
        advance(fork, 6000);
        expect_divergence(fork, first_command);

        advance(original, 1500);
        uint64_t other_command = in_original ? give_command(original, "kill n1") : 0;
        if (other_command && (!first_command || other_command < first_command))
            first_command = other_command;
        advance(original, 7000);
        expect_divergence(fork, first_command);
        session_discard(fork);
        session_discard(original);
        past_free(p);
    }
}

static void test_refused(void **state)
{
    (void)state;
    char why[300];
    struct run first = {0};
    run_first(&first, &setups[0], 5, "first");
    struct source s = open_source(first.path);
    assert_null(past_new(s.view, timeline_view_newest_ns(s.view), "",
                         (struct past_end){9000 * MS, 0}, why, sizeof why));
    assert_non_null(strstr(why, "has not reached"));
    close_source(&s);

    struct timeline_options o = {0};
    orrery__run_info__init(&o.info);
    o.info.name = (char *)(uintptr_t) "real-run";
    s.timeline = timeline_new(&o, why, sizeof why);
    s.view = timeline_view_new(s.timeline);
    assert_null(past_new(s.view, MS, "", (struct past_end){0}, why, sizeof why));
    assert_non_null(strstr(why, "real processes"));
    close_source(&s);

    o.info.simulated = true;
    s.timeline = timeline_new(&o, why, sizeof why);
    s.view = timeline_view_new(s.timeline);
    assert_null(past_new(s.view, MS, "", (struct past_end){0}, why, sizeof why));
    assert_non_null(strstr(why, "does not record how"));
    close_source(&s);
}

/* A recording may come from anybody: what says how its cluster began is bounded, then believed. */
static void test_strange(void **state)
{
    (void)state;
    char why[300], *flaws[] = {(char *)(uintptr_t) "no-such"};
    Orrery__ClusterInstance one = ORRERY__CLUSTER_INSTANCE__INIT, *many[9];
    Orrery__ClusterGroup group = ORRERY__CLUSTER_GROUP__INIT, *groups[] = {&group};
    Orrery__ClusterLoad load = ORRERY__CLUSTER_LOAD__INIT;
    Orrery__SimulatedCluster cluster = ORRERY__SIMULATED_CLUSTER__INIT;
    struct timeline_options o = {0};
    for (int i = 0; i < 9; i++)
        many[i] = &one;
    one.protocol = (char *)(uintptr_t) "heartbeat";
    group.instances = many;
    cluster.groups = groups;
    cluster.n_groups = 1;
    cluster.load = &load;
    orrery__run_info__init(&o.info);
    o.info.simulated = true;
    o.info.cluster = &cluster;
    for (int kind = 0; kind < 6; kind++) {
        group.nodes = kind == 0 ? 0 : 3;
        group.n_instances = kind == 1 ? 9 : 1;
        load.clients = kind == 2 ? 1000000 : 1;
        load.keys = kind == 3 ? UINT32_MAX : 1;
        load.value_bytes = kind == 4 ? UINT32_MAX : 1;
        one.flaws = flaws;
        one.n_flaws = kind == 5;
        struct source s = {timeline_new(&o, why, sizeof why), NULL};
        s.view = timeline_view_new(s.timeline);
        struct past *p = past_new(s.view, 0, "", (struct past_end){0}, why, sizeof why);
        if (kind < 5)
            assert_null(p);
        if (kind == 5) { /* The simulator says so. */
            struct session_options options = {.past = p, .no_recording = true};
            assert_non_null(p);
            assert_null(session_new(&loop, &options, why, sizeof why));
            assert_non_null(strstr(why, "no-such"));
            past_free(p);
            uv_run(&loop, UV_RUN_NOWAIT);
        }
        close_source(&s);
    }
}

int main(void)
{
    if (!make_state_folder())
        return 1;
    (void)uv_loop_init(&loop);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_same),
        cmocka_unit_test(test_change),
        cmocka_unit_test(test_fork_of_fork),
        cmocka_unit_test(test_forgotten),
        cmocka_unit_test(test_instead),
        cmocka_unit_test(test_refused),
        cmocka_unit_test(test_strange),
        cmocka_unit_test(test_of_seeds),
        cmocka_unit_test(test_ahead_of_a_live_run),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
