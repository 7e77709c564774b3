/* The campaign must find the bugs that older editions still have, and the same seeds must pass
 * under the editions that fixed them. */
#include "unit/support/unit.h"

#include "sim/campaign/trial.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <string.h>

enum { SEEDS_MAX = 2000, RUNS_MAX = 12 };

struct known_bug {
    const char *protocol;
    uint32_t last_edition; /* The last edition that has the bug. */
    const char *command;   /* To save time, only the seeds that plan such a command are run. */
    bool lasting;          /* That command begins a lasting fault. */
    const char *invariant, *why;
};

static bool matches(const char *pattern, const char *text)
{
    return fnmatch(pattern, text, 0) == 0;
}

static struct trial draw(struct trial_wish wish, uint64_t seed)
{
    struct trial t;
    char why[300];
    assert_true(trial_draw(&t, seed, &wish, why, sizeof why));
    return t;
}

static struct outcome run(const struct trial *t)
{
    struct outcome o;
    char why[300];
    if (trial_run(t, NULL, &o, why, sizeof why) != 0)
        fail_msg("%s", why);
    print_message("%s, edition %u, seed %" PRIu64 ": %s\n", t->protocol, t->world.edition, t->seed,
                  o.failed ? o.why : "passed");
    return o;
}

static bool plans(const struct trial *t, const char *command, bool lasting)
{
    for (size_t i = 0; i < t->n_faults; i++)
        if (!t->faults[i].out && (t->faults[i].at >= t->calm) == lasting &&
            matches(command, t->faults[i].begin))
            return true;
    return false;
}

static void expect_caught(struct known_bug bug)
{
    bool caught = false;
    for (uint64_t seed = 1, runs = 0; seed <= SEEDS_MAX && runs < RUNS_MAX && !caught; seed++) {
        struct trial t =
            draw((struct trial_wish){.protocol = bug.protocol, .edition = bug.last_edition}, seed);
        if (plans(&t, bug.command, bug.lasting)) {
            struct outcome o = run(&t);
            runs++;
            t.world.edition++;
            caught =
                matches(bug.invariant, o.invariant) && matches(bug.why, o.why) && !run(&t).failed;
        }
        trial_free(&t);
    }
    assert_true(caught);
}

static void stale_metadata_is_caught(void **state)
{
    (void)state;
    expect_caught((struct known_bug){"kafka", 4, "cut n?/*[0-9]", true, "cluster progress",
                                     "*could not write*"});
}

static void a_broker_that_cannot_receive_is_caught(void **state)
{
    (void)state;
    expect_caught((struct known_bug){"kafka", 4, "cut *[-,]*/n[23] --one-way", true,
                                     "cluster progress", "*producer*"});
}

static void the_metadata_livelock_is_caught(void **state)
{
    (void)state;
    expect_caught((struct known_bug){"kafka", 3, "link all all --delay 2??ms", true,
                                     "cluster progress", "*"});
}

static void a_second_raft_cluster_is_caught(void **state)
{
    (void)state;
    expect_caught(
        (struct known_bug){"raft", 4, "add [45]", false, "raft election-safety", "*two leaders*"});
}

/* Every write times out, so the run is stuck without any of its faults. */
static void errors_are_not_progress_and_a_stuck_run_shrinks(void **state)
{
    static const char *const settings[] = {"timeout_ms=1", "store_ms=5000"};
    struct trial t = draw(
        (struct trial_wish){
            .protocol = "quorum", .settings = settings, .n_settings = 2, .edition = EDITION},
        1);
    struct outcome o = run(&t);
    (void)state;
    assert_string_equal(o.invariant, "cluster progress");
    assert_true(matches("*replied to SET*with the error*", o.why));
    assert_true(plans(&t, "*", false));
    (void)trial_shrink(&t, &o);
    assert_false(plans(&t, "*", false));
    assert_int_equal(run(&t).hash, o.hash);
    trial_free(&t);
}

static void a_run_with_too_many_events_is_a_livelock(void **state)
{
    struct trial t = draw((struct trial_wish){.protocol = "raft", .edition = EDITION}, 1);
    (void)state;
    assert_int_equal(t.world.events_max, TRIAL_EVENTS_MAX);
    t.world.events_max = 2000;
    assert_string_equal(run(&t).invariant, "cluster livelock");
    trial_free(&t);
}

static void a_draw_never_replaces_the_users_setting(void **state)
{
    static const char *const settings[] = {"max_wait_duration_in_half_open_state_ms=300"};
    const struct trial_wish wish = {
        .protocol = "breaker", .settings = settings, .n_settings = 1, .edition = EDITION};
    (void)state;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        struct trial t = draw(wish, seed);
        assert_true(trial_has(&t, settings[0]));
        trial_free(&t);
    }
}

/* Only about one seed in 5,000 reaches each of these situations. */
static void rare_situations_pass(void **state)
{
    static const struct {
        const char *protocol;
        uint64_t seed;
    } cases[] = {
        {"kafka", 371968},    /* A cut-off broker names a deposed transaction coordinator. */
        {"kafka", 373738},    /* A replica truncates into a compacted gap, and then leads. */
        {"kafka", 320051},    /* Power failures erase a static member's ID. */
        {"eventual", 324807}, /* A crash undoes a write while no other replica is running. */
        {"hashing", 323879},  /* The number of replicas grows after a key's owner is removed. */
        {"hashing", 352112},  /* A replica loses a key in a crash, and gets it in a migration. */
        {"hashing", 477},     /* A replica of the previous ring serves a read during a migration. */
        {"raft", 320979},     /* A node hits two breakpoints. */
        {"cap", 310115},      /* A node is paused for good while it starts. */
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct trial t = draw(
            (struct trial_wish){.protocol = cases[i].protocol, .edition = EDITION}, cases[i].seed);
        assert_false(run(&t).failed);
        trial_free(&t);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(stale_metadata_is_caught),
        cmocka_unit_test(a_broker_that_cannot_receive_is_caught),
        cmocka_unit_test(the_metadata_livelock_is_caught),
        cmocka_unit_test(a_second_raft_cluster_is_caught),
        cmocka_unit_test(errors_are_not_progress_and_a_stuck_run_shrinks),
        cmocka_unit_test(a_run_with_too_many_events_is_a_livelock),
        cmocka_unit_test(a_draw_never_replaces_the_users_setting),
        cmocka_unit_test(rare_situations_pass),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
