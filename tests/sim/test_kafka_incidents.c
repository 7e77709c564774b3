/* Checks Kafka's incidents over several seeds, because they depend on which broker is the
 * controller and which one monitors the heartbeats. */
#include "sim/narrated_sandbox.h"

#include "base/random.h"
#include "incidents/narrator.h"
#include "lab.h"
#include "subjects/kafka/incidents.h"

enum { SEEDS = 6, ACTIONS_MAX = 3 };

static const struct story {
    struct {
        const char *command;
        uint64_t wait_ms;
    } actions[ACTIONS_MAX];
    const char *expected, *forbidden;
} stories[] = {
    /* Detection names the timeout, and a proposal is not presented as a decision. */
    {{{"pause n1", 100}}, "must wait until a new leader", "can succeed"},
    {{{"kill n1", 6000}}, "from n1 within the 800 ms session timeout, so it marked", "proposed"},
    {{{"kill n1,n2", 6000}}, "Until two brokers can reach each other", "so it marked"},
    {{{"kill n2", 6000}, {"pause n3", 6000}, {"restart n2", 9000}},
     "so it marked n3 offline",
     "must wait"},
    {{{"link n1 n2 --cut", 20000}}, "every partition has a leader", "No node has reacted"},
    /* A repair lets a stalled failover finish. */
    {{{"link n1 n2 --delay 540ms", 3000}, {"kill n3", 4000}, {"heal", 9000}},
     "n3 is still offline",
     "must first elect"},
    {{{"kill n3", 6000}, {"kill n1", 6000}, {"restart n3", 9000}}, "moved to n2", "proposed"},
    /* A broker that is elected while it is down does not take over. */
    {{{"kill n1,n2,n3", 3000}, {"restart n2,n3", 7000}}, "registered with", "n1 took over"},
    /* A restarted leader cannot serve requests until it has registered. */
    {{{"kill n1", 50}, {"restart n1", 50}}, "n1 has not registered", "every partition has"},
    /* Only the brokers that lead a partition are said to do so. */
    {{{"cut n1,n4/n2,n3,n5,n6,n7", 6000}}, "n1 led partition 0", "n4 led"},
    /* A consumer depends only on the leaders of its own partitions. */
    {{{"link n6 n1 --cut", 500}}, "n6 is waiting to reach n1", "n2, the leader"},
    {{{"link n6 n2 --cut", 500}}, "can succeed", "is waiting"},
    /* A repair says which node noticed it, or why none did. */
    {{{"pause n4", 2000}, {"resume n4", 2000}}, "heard from n4 again", "No node"},
    {{{"kill n3", 6000}, {"isolate n3", 500}, {"heal", 500}}, "because n3 is not running", "again"},
    /* The user's record is not confused with the producer's other batches. */
    {{{"link n4 n2 --cut", 4000}, {"do n4 send hall 1", 3000}}, "partition 1", "wrote"},
    /* A topic's own setting overrides that of the brokers. */
    {{{"do n1 config lamps min.insync.replicas=3", 2000}, {"kill n3", 2500}},
     "than min.insync.replicas requires",
     "can succeed"},
    /* A minimum above the replication factor requires all replicas, and no more. */
    {{{"do n1 config lamps min.insync.replicas=4", 2000}, {"set n4 rate=2", 2000}},
     "can succeed",
     "cannot"},
    /* The status names its topic if there is another one, which may have no leader. */
    {{{"do n1 topic notes 3 1", 1000}, {"kill n3", 6000}},
     "Writes to the topic lamps can succeed",
     "every partition"},
    {{{"do n1 topic notes 3 1", 1000}, {"kill n3", 6000}},
     "of the topic notes has no running in-sync replica",
     "every partition"},
    {{{"do n1 topic notes 3 1", 1000}, {"do n1 forget notes", 1000}, {"kill n3", 6000}},
     "can succeed",
     "notes"},
    {{{"do n1 topic __notes 3 1", 1000}, {"kill n3", 6000}}, "the topic lamps", "every partition"},
    {{{"do n1 topic notes 3 1", 1000}, {"pause n1", 100}},
     "to partition 0 of the topic lamps must wait",
     "every partition"},
    /* Retention removes records that a consumer has not read. */
    {{{"do n1 config lamps retention.ms=2000 segment.bytes=200", 1000},
      {"set n6 paused=true", 12000},
      {"set n6 paused=false", 3000}},
     "although processing had stopped",
     "exactly where"},
    /* A rejected command was never queued. */
    {{{"do n1 partitions lamps 2", 1000}}, "rejected the command", ".."},
    {{{"do n4 send hall on porch", 100}}, "rejected the command", "queued"},
    /* A repair does not hide the records that the producer has abandoned. */
    {{{"isolate n4", 14000}}, "n4 gave up on", "No node"},
};

static void check_story(const struct story *story, uint64_t seed)
{
    struct scene s;
    print_message("%s, seed %" PRIu64 "\n", story->actions[0].command, seed);
    begin(&s, (struct cluster_instance){.protocol = "kafka"}, 0,
          (struct session_options){.seed = seed, .watchable = true});
    run(&s, 6000);
    for (size_t i = 0; i < ACTIONS_MAX && story->actions[i].command; i++) {
        assert_true(act(&s, story->actions[i].command));
        run(&s, story->actions[i].wait_ms);
    }
    const Orrery__Incident *x = focus_of(s.view.incidents);
    assert_displayed(&s.view, story->expected);
    assert_false(mentions(x, story->forbidden));
    for (size_t i = 0; i < x->n_messages; i++)
        assert_string_not_equal(x->messages[i]->label, "SET");
    end_run(&s);
    view_free(&s.view);
}

static void the_accounts_hold_for_any_controller(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof stories / sizeof *stories; i++)
        for (uint64_t seed = 1; seed <= SEEDS; seed++)
            check_story(&stories[i], seed);
}

static void a_failover_is_explained_without_message_bodies(void **state)
{
    struct scene s;
    (void)state;
    begin(&s, (struct cluster_instance){.protocol = "kafka"}, 0,
          (struct session_options){
              .seed = 1, .watchable = true, .level = ORRERY__LEVEL__LEVEL_SUMMARY});
    run(&s, 6000);
    assert_true(act(&s, "kill n1"));
    run(&s, 4000);
    assert_displayed(&s.view, "marked n1 offline");
    end_run(&s);
    view_free(&s.view);
}

/* Every commit needs the slow broker, so each reply comes after its request has timed out. */
static void a_failover_finishes_although_commits_are_slow(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct scene s;
        print_message("slow commits, seed %" PRIu64 "\n", seed);
        begin(&s, (struct cluster_instance){.protocol = "kafka"}, 5,
              (struct session_options){.seed = seed, .watchable = true});
        run(&s, 6000);
        /* The controller must stay in office, because slow votes would stall an election. A sudden
         * delay would start one. */
        assert_true(act(&s, "do n1-n4 transfer n5 --instance 2"));
        for (int delay_ms = 100; delay_ms <= 500; delay_ms += 100) {
            run(&s, 1000);
            assert_true(act(&s, PHRASE("link n3 all --delay %dms", delay_ms)));
        }
        run(&s, 1000);
        assert_true(act(&s, "kill n1,n2"));
        run(&s, 20000);
        const struct kafka_story *k = s.tracker->state;
        assert_true(set_has(k->fenced, 1) && set_has(k->fenced, 2));
        end_run(&s);
        view_free(&s.view);
    }
}

/* n5 leads Raft, so its backlog of changes would win every race for the metadata log. */
static void a_busy_broker_does_not_starve_a_registration(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct scene s;
        print_message("busy broker, seed %" PRIu64 "\n", seed);
        begin(&s, (struct cluster_instance){.protocol = "kafka"}, 5,
              (struct session_options){.seed = seed, .watchable = true});
        run(&s, 6000);
        assert_true(act(&s, "do n1-n4 transfer n5 --instance 2"));
        run(&s, 1000);
        assert_true(act(&s, "link all all --delay 100ms"));
        for (int i = 0; i < 80; i++) /* These take at least 16 s. */
            assert_true(act(&s, PHRASE("do n5 config lamps retention.ms=%d", 1000000 + i)));
        assert_true(act(&s, "restart n2,n3"));
        run(&s, 10000);
        const struct kafka_story *k = s.tracker->state;
        assert_false(k->unregistered);
        end_run(&s);
        view_free(&s.view);
    }
}

/* Runs a command, checks the headline of the latest rebalance, and returns that incident. */
static const Orrery__Incident *expect_rebalance(struct scene *s, const char *command,
                                                const char *headline)
{
    assert_true(act(s, command));
    run(s, 4000);
    const Orrery__Incidents *all = s->view.incidents;
    size_t i = all->n_incidents - 1;
    while (i > 0 && strcmp(all->incidents[i]->label, "Rebalance") != 0)
        i--;
    assert_string_equal(all->incidents[i]->headline, headline);
    return all->incidents[i];
}

/* A consumer whose client ID is not its node's name looks like an external client. */
static void rebalances_name_the_right_member_and_group(void **state)
{
    static const char *const settings[] = {"consumer.group_id=billing", "consumer.autostart=false"};
    struct scene s;
    (void)state;
    begin(&s, (struct cluster_instance){.protocol = "kafka", .settings = settings, .n_settings = 2},
          0, (struct session_options){.seed = 1, .watchable = true});
    run(&s, 4000);
    assert_true(act(&s, "set n6 client_id=ann") && act(&s, "set n7 client_id=bob") &&
                act(&s, "restart n6,n7"));
    run(&s, 1000);
    expect_rebalance(&s, "do n6,n7 join", "Multiple consumers joined the consumer group billing");
    expect_rebalance(&s, "do n6,n7 leave", "Multiple consumers left the consumer group billing");
    expect_rebalance(&s, "do n6 join", "ann joined the consumer group billing");
    expect_rebalance(&s, "do n7 join", "bob joined the consumer group billing");
    expect_rebalance(&s, "do n7 leave", "bob left the consumer group billing");
    expect_rebalance(&s, "do n6 leave", "ann left the consumer group billing");
    assert_false(mentions(
        expect_rebalance(&s, "do n7 join", "bob joined the consumer group billing"), "ann"));

    assert_true(act(&s, "set n6 group_id=archive") && act(&s, "restart n6"));
    expect_rebalance(&s, "do n7 leave", "bob left the consumer group billing");
    assert_true(act(&s, "do n7 join"));
    run(&s, 150); /* The first group is still rebalancing. */
    const Orrery__Incident *x =
        expect_rebalance(&s, "do n6 join", "ann joined the consumer group archive");
    assert_true(mentions(x, "The group rebalanced.") && !mentions(x, "bob"));

    /* A built-in member's incident must not overlook the partitions of an external one. */
    assert_true(act(&s, "set n6 group_id=billing client_id=n6") && act(&s, "restart n6"));
    run(&s, 4000);
    assert_true(act(&s, "do n6 join"));
    run(&s, 4000);
    x = focus_of(s.view.incidents);
    assert_true(mentions(x, "The group rebalanced.") && !mentions(x, "processing had stopped"));
    assert_true(act(&s, "kill n6"));
    run(&s, 5000);
    assert_false(mentions(focus_of(s.view.incidents), "no working consumer"));

    /* A client that has a broker's name is not that broker. */
    assert_true(act(&s, "set n6 client_id=n1") && act(&s, "restart n6"));
    run(&s, 4000);
    expect_rebalance(&s, "do n6 join", "n1 joined the consumer group billing");
    end_run(&s);
    view_free(&s.view);
}

static void no_wait_is_reported_after_everything_is_repaired(void **state)
{
    static const char *const verbs[] = {"kill",    "restart", "pause", "resume",
                                        "isolate", "heal",    "cut n1"};
    (void)state;
    for (uint64_t seed = 1; seed <= 12; seed++) {
        struct scene s;
        struct random r;
        print_message("random faults, seed %" PRIu64 "\n", seed);
        random_seed(&r, seed);
        begin(&s, (struct cluster_instance){.protocol = "kafka"}, 0,
              (struct session_options){.seed = seed, .watchable = true});
        run(&s, 4000);
        for (int i = 0; i < 6; i++) {
            const char *verb = verbs[random_below(&r, sizeof verbs / sizeof *verbs)];
            (void)act(&s, PHRASE("%s n%u", verb, 1 + (uint32_t)random_below(&r, 4)));
            run(&s, 100 + random_below(&r, 2500));
        }
        (void)act(&s, "heal");
        (void)act(&s, "resume all");
        node_set down = s.tracker->down;
        FOR_NODES (node, down | node_bit(6))
            assert_true(act(&s, PHRASE("restart n%u", node)));
        run(&s, 15000);
        assert_string_equal(focus_of(s.view.incidents)->waiting,
                            "Writes can succeed, because every partition has a leader.");
        end_run(&s);
        view_free(&s.view);
    }
}

/* An isolated broker believes that the others have failed, and must not act on that after its
 * return. The partitions last from just under one session timeout to several. */
static void healing_a_partition_fences_no_healthy_broker(void **state)
{
    (void)state;
    for (uint64_t ms = 700; ms < 4000; ms += ms / 6)
        for (uint32_t broker = 1; broker <= 3; broker++) {
            struct scene s;
            begin(&s, (struct cluster_instance){.protocol = "kafka"}, 0,
                  (struct session_options){.watchable = true, .seed = ms});
            simulate(&s, 4000);
            assert_true(act(&s, PHRASE("isolate n%u", broker)));
            simulate(&s, ms);
            assert_true(act(&s, "heal"));
            for (int i = 0; i < 300; i++) {
                simulate(&s, 10);
                (void)incidents_read(s.tracker, UINT64_MAX);
                if (((const struct kafka_story *)s.tracker->state)->fenced & ~node_bit(broker))
                    fail_msg("isolating n%u for %" PRIu64 " ms fenced another broker", broker, ms);
            }
            end_run(&s);
            view_free(&s.view);
        }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_accounts_hold_for_any_controller),
        cmocka_unit_test(healing_a_partition_fences_no_healthy_broker),
        cmocka_unit_test(a_failover_is_explained_without_message_bodies),
        cmocka_unit_test(a_failover_finishes_although_commits_are_slow),
        cmocka_unit_test(a_busy_broker_does_not_starve_a_registration),
        cmocka_unit_test(rebalances_name_the_right_member_and_group),
        cmocka_unit_test(no_wait_is_reported_after_everything_is_repaired)};
    struct lab lab = {0};
    lab_home(&lab);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
