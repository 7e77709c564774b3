/* A large cluster must be as easy to check as a small one, and its simulation must be able to stop
 * in the middle of a long step. Searches have a budget of steps, so no verdict depends on speed. */
#include "narrated_sandbox.h"

#include "check/check.h"
#include "unit/support/speed.h"

#include <time.h>

static void begin_sandbox(struct scene *s, const char *protocol, uint32_t nodes, uint64_t seed)
{
    print_message("orrery sandbox %s --nodes %u --sim --seed %" PRIu64 "\n", protocol, nodes, seed);
    begin(s, (struct cluster_instance){.protocol = protocol}, nodes,
          (struct session_options){.seed = seed});
}

static void discard(struct scene *s)
{
    incidents_free(s->tracker);
    session_discard(s->session);
    sandbox_plan_free(&s->plan);
    view_free(&s->view);
}

/* Returns the number of events. `live` selects the checker that `why` uses. */
static uint64_t expect_pass(struct scene *s, bool live)
{
    const struct finding *all;
    uint64_t events;
    struct check *c = check_new();
    if (!live)
        check_at_the_end(c);
    timeline_flush(session_timeline(s->session));
    assert_true(check_feed_timeline(c, session_timeline(s->session), 0, 0, NULL, &events));
    for (uint32_t i = 0, n = check_findings(c, &all); i < n; i++) {
        if (all[i].verdict == VERDICT_REFUTED || all[i].verdict == VERDICT_UNKNOWN)
            fail_msg("%s %s: %s", all[i].checker, all[i].invariant, all[i].sentence);
        if (finding_is_about(&all[i], "raft/log-matching"))
            assert_in_range(all[i].judged, 1, events / 4); /* One comparison for each append. */
    }
    assert_int_equal(check_verdict(c), VERDICT_PROVEN);
    check_free(c);
    return events;
}

/* Only 16 nodes become members, so the clients of the others wait until the run ends. */
static void a_healthy_large_raft_passes(void **state)
{
    struct scene s;
    (void)state;
    begin_sandbox(&s, "raft", 64, 2);
    simulate(&s, 700);
    expect_pass(&s, false);
    expect_pass(&s, true);
    discard(&s);
}

/* Every client's requests pile up during an election, and then they are all concurrent. */
static void a_large_raft_passes_after_failovers(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 3; seed++) {
        struct scene s;
        begin_sandbox(&s, "raft", 20, seed);
        simulate(&s, 300);
        assert_true(act(&s, "kill leader"));
        simulate(&s, 700);
        assert_true(act(&s, "partition n1,n2,n3,n4,n5,n6,n7"));
        simulate(&s, 700);
        assert_true(act(&s, "heal"));
        simulate(&s, 700);
        expect_pass(&s, false);
        discard(&s);
    }
}

static void large_clusters_are_checked_quickly(void **state)
{
    static const char *const protocols[] = {"gossip", "heartbeat", "raft"};
    (void)state;
    for (size_t i = 0; i < sizeof protocols / sizeof *protocols; i++) {
        struct scene s;
        char what[96];
        begin_sandbox(&s, protocols[i], 150, 1);
        simulate(&s, 600);
        clock_t before = clock();
        uint64_t events = expect_pass(&s, false);
        double ms = (double)(clock() - before) * 1000 / CLOCKS_PER_SEC;
        (void)snprintf(what, sizeof what, "checking 100,000 events of %s on 150 nodes",
                       protocols[i]);
        report_speed(what, ms * 100000 / (double)events, 100);
        discard(&s);
    }
}

static bool at_once(void *ctx)
{
    (void)ctx;
    return true;
}

/* All nodes start at the same instant, so the simulator must be able to stop within an instant. */
static void a_long_step_can_be_abandoned(void **state)
{
    enum { NODES = 300 };
    struct scene s;
    struct cluster_node n;
    uint32_t running = 0;
    (void)state;
    begin_sandbox(&s, "raft", NODES, 1);
    struct cluster *c = session_cluster(s.session);
    assert_false(cluster_sim_run_unless(c, 1000 * MS, at_once, NULL));
    for (uint32_t node = 1; c->ops->node(c, node, &n); node++)
        running += n.state == NODE_RUNNING;
    assert_in_range(running, 1, NODES / 3);
    c->ops->end(c, NULL, NULL);
    discard(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_healthy_large_raft_passes),
        cmocka_unit_test(a_large_raft_passes_after_failovers),
        cmocka_unit_test(large_clusters_are_checked_quickly),
        cmocka_unit_test(a_long_step_can_be_abandoned),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
