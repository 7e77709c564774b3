/* Explanations that come from the protocols' own tables of reasons. Each case runs its own cluster,
 * so it does not depend on which events the labs choose to explain. */
#include "unit/support/unit.h"

#include "unit/support/why_scene.h"

/* Runs a command and lets time pass. Returns the command's event. */
static uint64_t act_and_run(struct scene *s, const char *line, uint64_t ms)
{
    uint64_t at = act(s, line);
    run(s, ms);
    return at;
}

/* Checks the chain of the first event from `from` on that is described with these words. */
static struct why explained(struct scene *s, uint64_t from, const char *words, const char *marks)
{
    struct why why = explain_event(s, find(s, from, words, NULL));
    expect_chain(&why, marks);
    return why;
}

/* --- heartbeats --- */

static void a_heartbeat_goes_back_to_its_sender(void **state)
{
    (void)state;
    struct scene *s = begin("heartbeat", 2, NULL);
    run(s, 1000);
    explained(s, timeline_newest(s->timeline) / 2, "heartbeat.Gap", "sent, heard");
    end(s);
}

static void each_failed_peer_is_explained_by_its_own_crash(void **state)
{
    (void)state;
    struct scene *s = begin("heartbeat", 4, NULL);
    run(s, 2000);
    uint64_t at = act_and_run(s, "kill n2,n3", 15000);
    for (unsigned node = 2; node <= 3; node++) {
        char words[60];
        (void)snprintf(words, sizeof words, "n1: peer n%u trusted -> suspected", node);
        struct why why = explained(s, at, words, "killed, silence, suspected");
        assert_int_equal(why.turns[0].node, node);
        (void)snprintf(words, sizeof words, "n1: peer n%u suspected -> dead", node);
        why = explained(s, at, words, "killed, silence, suspected, dead");
        assert_int_equal(why.turns[0].node, node);
    }
    end(s);
}

/* --- Kafka --- */

/* n1 is the broker, and n2, n3 and n4 are the members of one consumer group. */
static struct scene *begin_consumer_group(void)
{
    static const char *const of_broker[] = {"num_partitions=3", "default_replication_factor=1",
                                            "group_initial_rebalance_delay_ms=300",
                                            "group_min_session_timeout_ms=1000"};
    static const char *const of_consumer[] = {"group_id=readers", "session_timeout_ms=2000",
                                              "heartbeat_interval_ms=300"};
    static const struct cluster_instance broker = {"kafka", of_broker, 4, NULL, 0};
    static const struct cluster_instance consumer = {"consumer", of_consumer, 3, NULL, 0};
    static const struct cluster_instance producer = {.protocol = "producer"};
    static const struct cluster_group groups[] = {
        {.name = "broker", .nodes = 1, .instances = &broker, .n_instances = 1, .peers = 7},
        {.name = "consumers", .nodes = 3, .instances = &consumer, .n_instances = 1, .peers = 7},
        {.name = "producer", .nodes = 1, .instances = &producer, .n_instances = 1, .peers = 7}};
    struct scene *s = begin_groups(groups, 3, 20);
    run(s, 5000);
    return s;
}

static void next_fetch_goes(struct scene *s, const char *marks)
{
    uint64_t from = timeline_newest(s->timeline);
    run(s, 2000);
    explained(s, from, "kafka.Fetched", marks);
}

static void a_rebalance_goes_back_to_the_member_that_is_gone(void **state)
{
    (void)state;
    struct scene *s = begin_consumer_group();
    act_and_run(s, "do n4 leave", 2000);
    next_fetch_goes(s, "left, rebalance, assignment, fetched");
    act_and_run(s, "kill n3", 4000);
    next_fetch_goes(s, "killed, removed, rebalance, assignment, fetched");
    end(s);
}

static void each_expired_member_is_explained_by_its_own_crash(void **state)
{
    (void)state;
    struct scene *s = begin_consumer_group();
    uint64_t at = act_and_run(s, "kill n2,n3", 6000);
    struct why why = explained(s, at, "client=n2 what=EXPIRED", "killed, removed");
    expect_turn_text(&why, 0, "n2 was killed");
    why = explained(s, at, "client=n3 what=EXPIRED", "killed, removed");
    expect_turn_text(&why, 0, "n3 was killed");
    end(s);
}

/* --- circuit breakers --- */

/* n1 sends the requests, and the chain is edge (n2), orders, stock (n4) and the database (n5). */
static struct scene *begin_chain(void)
{
    struct scene *s = begin("breaker", 5, "breaker=in-stock");
    run(s, 2000);
    return s;
}

static void an_open_breaker_goes_back_to_the_fault(void **state)
{
    (void)state;
    struct scene *s = begin_chain();
    uint64_t at = act_and_run(s, "set n5 database_errors=100", 3000);
    explained(s, at, "breaker.Stopped", "command, error, failure, opened, rejected");
    end(s);

    s = begin_chain();
    at = act_and_run(s, "pause n5", 5000);
    explained(s, find(s, at, "outcome=STOPPED", NULL), "outcome=ANSWERED",
              "paused, timed out, opened, failed fast, answered");
    end(s);
}

/* The request never got as far as the second crashed service. */
static void a_timeout_is_explained_by_the_nearest_crash(void **state)
{
    (void)state;
    struct scene *s = begin_chain();
    uint64_t at = act_and_run(s, "kill n2,n3", 2000);
    struct why why = explained(s, find(s, at, "exited", NULL), "outcome=LATE", "killed, timed out");
    expect_turn_text(&why, 0, "Edge was killed");
    end(s);
}

/* --- others --- */

static void a_prediction_and_its_weights_go_back_to_the_command(void **state)
{
    (void)state;
    struct scene *s = begin("attention", 1, "learn=0");
    run(s, 1000);
    uint64_t at = act_and_run(s, "do n1 read", 5000);
    explained(s, at, "attention.Guess", "command, token, prediction");
    /* Layer 2 is explained through layer 1 only if layer 1 was shown for the word it attends to. */
    act_and_run(s, "do n1 look 1 1", 1000);
    at = act_and_run(s, "do n1 look 4", 5000);
    explained(s, at, "attention.Look layer=2", "command, scores, layer 1, weights");
    end(s);
}

static void a_timestamp_goes_back_along_its_messages(void **state)
{
    (void)state;
    struct scene *s = begin("lamport", 3, NULL);
    run(s, 1000);
    uint64_t at = act_and_run(s, "do n1 order", 3000);
    explained(s, at, "n3: lamport.Happened what=SEND",
              "command, received, recorded, received, recorded");
    end(s);
}

static void quorum_failures_and_hints_go_back_to_the_crash(void **state)
{
    (void)state;
    struct scene *s = begin("quorum", 5, NULL);
    run(s, 500);
    uint64_t at = act_and_run(s, "kill n2", 500);
    act_and_run(s, "kill n3", 900);
    act_and_run(s, "restart n2,n3", 2500); /* The waiting requests fail only after this. */
    struct why why = explained(s, at, "quorum.Failed", "killed, killed, gave up");
    expect_turn_text(&why, 0, "n2 was killed");
    expect_turn_text(&why, 1, "n3 was killed");
    why = explained(s, at, "quorum.HandedOff owner=2", "killed, handoff");
    expect_turn_text(&why, 0, "n2 was killed");
    end(s);
}

static void a_participant_in_doubt_goes_back_to_the_crash(void **state)
{
    (void)state;
    struct scene *s = begin("twopc", 3, "one_phase=false");
    run(s, 500);
    act_and_run(s, "link all all --delay 100ms", 100);
    act_and_run(s, "do n1 ask SET a 1", 350);
    uint64_t at = act_and_run(s, "kill n1", 2000);
    explained(s, at, "sent Question", "killed, in doubt");
    end(s);
}

static void a_torn_record_goes_back_to_its_write(void **state)
{
    (void)state;
    const struct cluster_instance kv = {.protocol = "kv"};
    const struct cluster_group group = {.nodes = 1, .instances = &kv, .n_instances = 1};
    struct scene *s = begin_groups(&group, 1, 8000); /* Only a record of several blocks can tear. */
    run(s, 500);
    act_and_run(s, "disk n1 --slow 200ms",
                700); /* With this seed, a large write is then waiting. */
    uint64_t at = act_and_run(s, "power n1 --lose half", 100);
    act_and_run(s, "restart n1", 500);
    explained(s, at, "torn", "asked, wrote, power cut, started, torn");
    end(s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_heartbeat_goes_back_to_its_sender),
        cmocka_unit_test(each_failed_peer_is_explained_by_its_own_crash),
        cmocka_unit_test(a_rebalance_goes_back_to_the_member_that_is_gone),
        cmocka_unit_test(each_expired_member_is_explained_by_its_own_crash),
        cmocka_unit_test(an_open_breaker_goes_back_to_the_fault),
        cmocka_unit_test(a_timeout_is_explained_by_the_nearest_crash),
        cmocka_unit_test(a_prediction_and_its_weights_go_back_to_the_command),
        cmocka_unit_test(a_timestamp_goes_back_along_its_messages),
        cmocka_unit_test(a_torn_record_goes_back_to_its_write),
        cmocka_unit_test(quorum_failures_and_hints_go_back_to_the_crash),
        cmocka_unit_test(a_participant_in_doubt_goes_back_to_the_crash),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
