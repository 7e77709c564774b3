/* Every protocol must pass its checks at every size that the commands accept, and a larger size
 * must be refused. The sizes are the smallest, the largest and those around an internal limit. */
#include "narrated_sandbox.h"

#include "check/check.h"
#include "core/core.h"
#include "registry/preset.h"
#include "registry/subject.h"
#include "sim/campaign/trial.h"

/* The size for a protocol without a limit of its own. It exceeds a set of 64 bits. */
enum { LARGE = 65 };
enum { SANDBOX_MS = 100 }; /* A large cluster is slow to simulate. */

static void expect_trial_passes(struct trial_wish wish, uint64_t seed)
{
    struct trial t;
    struct outcome o;
    char why[300];
    wish.seconds = 2;
    print_message("orrery sim %s --nodes %u --seed %" PRIu64 " --seconds 2%s\n", wish.protocol,
                  wish.nodes, seed, wish.aimed ? " --aimed" : "");
    wish.edition = EDITION;
    if (!trial_draw(&t, seed, &wish, why, sizeof why) ||
        trial_run(&t, NULL, &o, why, sizeof why) != 0)
        fail_msg("%s", why);
    else if (o.failed)
        fail_msg("%s: %s", o.invariant, o.why);
    trial_free(&t);
}

static void the_smallest_clusters_pass(void **state)
{
    (void)state;
    for (const struct subject *const *s = subjects; *s; s++)
        for (uint32_t nodes = 1; nodes <= 2 && (*s)->draw; nodes++)
            for (uint64_t seed = 1; seed <= 3; seed++)
                expect_trial_passes((struct trial_wish){.protocol = (*s)->name, .nodes = nodes},
                                    seed);
}

static void clusters_around_an_internal_limit_pass(void **state)
{
    static const struct trial_wish limits[] = {
        {.protocol = "raft", .nodes = 16},                     /* Voters. */
        {.protocol = "raft", .nodes = 32},                     /* Words in a command. */
        {.protocol = "kafka", .nodes = 16},                    /* Controllers. */
        {.protocol = "twopc", .nodes = 40},                    /* Participants. */
        {.protocol = "lamport", .nodes = 15},                  /* Vector clocks. */
        {.protocol = "gossip", .nodes = 12},                   /* Nodes in a partition. */
        {.protocol = "heartbeat", .nodes = 25, .aimed = true}, /* Shuffled nodes. */
        {.protocol = "paxos", .nodes = 31},                    /* Sets of acceptors. */
    };
    (void)state;
    for (size_t i = 0; i < sizeof limits / sizeof *limits; i++) {
        struct trial_wish wish = limits[i];
        expect_trial_passes(wish, 1);
        wish.nodes++;
        expect_trial_passes(wish, 1);
    }
}

static void sizes_that_worked_in_a_release_are_accepted(void **state)
{
    static const struct trial_wish sizes[] = {
        {.protocol = "twopc", .nodes = 42},     {.protocol = "quorum", .nodes = 80},
        {.protocol = "raft", .nodes = 300},     {.protocol = "kafka", .nodes = 193},
        {.protocol = "limiter", .nodes = 1025}, {.protocol = "eventual", .nodes = 65}};
    (void)state;
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        char why[300];
        if (!preset_allows_nodes(sizes[i].protocol, sizes[i].nodes, why, sizeof why))
            fail_msg("%s", why);
    }
}

static void expect_no_violation(struct scene *s)
{
    const struct finding *all;
    uint64_t entries;
    timeline_flush(session_timeline(s->session));
    struct check *c = check_timeline(session_timeline(s->session), 0, 0, NULL, &entries);
    assert_true(entries > 0);
    for (uint32_t i = 0, n = check_findings(c, &all); i < n; i++)
        if (all[i].verdict == VERDICT_REFUTED)
            fail_msg("%s %s: %s", all[i].checker, all[i].invariant, all[i].sentence);
    check_free(c);
}

static void the_largest_clusters_pass_and_cannot_grow(void **state)
{
    (void)state;
    for (const struct subject *const *each = subjects; *each; each++) {
        const struct subject *subject = *each;
        if (!subject->draw || !subject->preset)
            continue;
        const uint32_t most = subject->preset->nodes_max;
        struct scene s;
        print_message("orrery sandbox %s --nodes %u --sim --seed 1\n", subject->name,
                      most ? most : LARGE);
        begin(&s, (struct cluster_instance){.protocol = subject->name}, most ? most : LARGE,
              (struct session_options){.seed = 1});
        simulate(&s, SANDBOX_MS);
        expect_no_violation(&s);
        assert_int_equal(act(&s, "add 1"), most == 0);
        end_run(&s);
        view_free(&s.view);

        struct trial t;
        char why[300];
        const struct trial_wish wish = {.protocol = subject->name, .nodes = most + 1};
        assert_int_equal(trial_draw(&t, 1, &wish, why, sizeof why), most == 0);
        trial_free(&t);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_smallest_clusters_pass),
        cmocka_unit_test(clusters_around_an_internal_limit_pass),
        cmocka_unit_test(sizes_that_worked_in_a_release_are_accepted),
        cmocka_unit_test(the_largest_clusters_pass_and_cannot_grow),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
