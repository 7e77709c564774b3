/* Checks that harmful effects lead an account, that steps belong to the right request, and that
 * changed settings are linked to their results. */
#include "sim/story.h"

static void a_timeout_is_evidence_for_any_kind_of_write(void **state)
{
    (void)state;
    const char *const protocols[] = {"raft", "quorum"};
    for (size_t i = 0; i < sizeof protocols / sizeof *protocols; i++)
        STORY(protocols[i], {0},
              {{"traffic off", 1000},
               {"ask n1 SET x 1", 1000},
               {"disk n2-n5 --slow 9s", 100},
               {"ask n1 DEL x", 7000}},
              "every sync", .expected = "Some recent writes", .nodes = 5);
}

static void a_discarded_message_is_reported(void **state)
{
    (void)state;
    STORY("heartbeat", {0}, {{"hold n1 n2", 1500}, {"deliver --drop", 100}}, "held back",
          .expected = "A held message from n1 to n2 was discarded");
}

static void a_lost_write_sets_the_headline(void **state)
{
    (void)state;
    STORY("kafka", {"producer.acks=1"}, {{"cut n1,n4/others", 5000}, {"heal", 5000}}, "healed",
          "acknowledged record", "n1 truncated");
    STORY("kafka", {"producer.acks=1"}, {{"cut n1,n4/others", 5000}}, "n1 led", "The cluster lost");
    STORY("kafka", {"default_replication_factor=2", "unclean_leader_election_enable=true"},
          {{"kill n2", 5000}, {"kill n1", 3000}, {"restart n2", 6000}}, "restarted",
          "The cluster lost", "moved to n2, which was not in sync", .forbidden = "of partitions 0",
          .nodes = 5);
    STORY("cap", {"mode=always"},
          {{"cut n1,n2/n3,n4,n5", 100},
           {"ask n1 SET x 1", 500},
           {"ask n3 SET x 2", 500},
           {"heal", 3000}},
          "healed", "overwritten", "n1 had acknowledged x = 1");
    STORY("eventual", {0},
          {{"isolate n3", 100}, {"ask n3 SET x a", 500}, {"ask n1 SET x b", 500}, {"heal", 3000}},
          "SET x a", "a concurrent write overwrote it");
    STORY("cap", {"mode=always"},
          {{"cut n1,n2/n3,n4,n5", 100}, {"ask n1 SET y 1", 500}, {"ask n3 SET y 2", 500}},
          "SET y 2", .expected = "conflicts with “1” on n1");
    STORY("kv", {0},
          {{"ask n1 SET x 1", 500},
           {"do n1 checkpoint", 500},
           {"set n1 sync=never", 20},
           {"restart n1", 500},
           {"ask n1 SET x 2", 100},
           {"do n1 checkpoint", 100},
           {"power n1", 100},
           {"restart n1", 500}},
          "cut the power", "lost one acknowledged write");
    STORY("hashing", {0}, {{"remove n3", 3000}}, "removed", "Removing n3 lost");
    STORY("hashing", {"copies=2"}, {{"remove n2,n3", 4000}}, "removed", "Removing n2 and n3 lost",
          .valid = true);
    STORY("hashing", {0}, {{"do n3 leave", 150}, {"remove n3", 4000}}, "removed", "lost two keys");
    STORY("eventual", {0}, {{"isolate n2", 200}, {"ask n2 SET y b", 500}, {"remove n2", 500}},
          "removed", "Removing n2 lost");
    STORY("cap", {"mode=always"},
          {{"isolate n2", 200}, {"ask n2 SET y b", 500}, {"remove n2", 500}}, "removed",
          "Removing n2 lost");
    STORY("quorum", {"sloppy=true"},
          {{"cut n1,n2,n3/others", 10}, {"ask n4 SET y 1", 1500}, {"remove n4,n5", 500}}, "removed",
          "Removing n4 and n5 lost");
    STORY("quorum", {"sloppy=true"},
          {{"kill n1,n2,n3", 10}, {"ask n4 SET y 1", 1500}, {"remove n4", 10}, {"remove n5", 500}},
          "removed n5", "Removing n5 lost");
    STORY("quorum", {"sloppy=true", "hint_window_ms=2000"},
          {{"cut n2,n3/others", 10}, {"ask n4 SET y 1", 6000}, {"remove n1", 500}}, "removed",
          "Removing n1 lost");
}

static void a_safe_run_reports_no_harm(void **state)
{
    (void)state;
    STORY("kafka", {0}, {{"cut n1,n4/others", 5000}, {"heal", 5000}}, "healed", .harmless = true,
          .false_positive = true);
    STORY("eventual", {0},
          {{"ask n3 SET x a", 500}, {"isolate n3", 100}, {"ask n1 SET x b", 500}, {"heal", 3000}},
          "healed", .harmless = true);
    STORY("cap", {0}, {{"cut n1,n2/n3,n4,n5", 4000}, {"heal", 3000}}, "healed", .harmless = true);
    STORY("eventual", {0},
          {{"isolate n3", 10},
           {"pause n3", 10},
           {"ask n3 GET y", 100},
           {"ask n1 SET y 1", 100},
           {"resume n3", 100}},
          "GET y", .harmless = true);
    STORY("eventual", {"clock=lamport"},
          {{"isolate n3", 100},
           {"ask n1 SET x a", 10},
           {"ask n1 SET x b", 10},
           {"ask n3 SET x c", 10},
           {"ask n3 GET x", 10}},
          "GET x", "returned c", .harmless = true);
    STORY("eventual", {0},
          {{"ask n1 SADD s a", 500},
           {"isolate n3", 100},
           {"ask n1 SADD s a", 100},
           {"ask n3 SMEMBERS s", 100},
           {"ask n1 SADD s b", 100},
           {"ask n3 SISMEMBER s a", 100}},
          "SISMEMBER s a", "returned 1", .harmless = true);
    STORY("hashing", {"copies=2"}, {{"remove n3", 3000}}, "removed", .harmless = true);
    STORY("eventual", {0}, {{"ask n2 SET y b", 500}, {"remove n2", 500}}, "removed",
          .harmless = true);
    STORY("quorum", {"sloppy=true"},
          {{"cut n1,n2,n3/others", 10}, {"ask n4 SET y 1", 1500}, {"remove n4", 500}}, "removed",
          .forbidden = "had acknowledged a write");
    STORY("quorum", {"sloppy=true"},
          {{"cut n1,n2,n3/others", 10},
           {"ask n4 SET y 1", 1500},
           {"heal", 4000},
           {"remove n4,n5", 500}},
          "removed", .forbidden = "had acknowledged a write");
    STORY("kafka", {0}, {{"pause n1", 3000}, {"resume n1", 3000}}, "paused", .harmless = true);
    STORY("heartbeat", {0}, {{"kill n2", 6000}}, "killed", .harmless = true);
}

static void a_stale_read_sets_the_headline(void **state)
{
    (void)state;
    STORY("cap", {"mode=primary"},
          {{"isolate n1", 100}, {"ask n2 SET y 1", 500}, {"ask n1 GET y", 500}}, "GET y",
          "which was stale");
    STORY("cap", {0},
          {{"set n1 mode=always", 100},
           {"isolate n1", 100},
           {"restart n1", 500},
           {"ask n1 SET y 1", 500},
           {"ask n2 GET y", 1000}},
          "GET y", "which was stale");
    STORY("eventual", {0}, {{"isolate n3", 3000}, {"ask n3 GET views", 500}}, "isolated",
          "n3 served a stale read");
    STORY("eventual", {0},
          {{"ask n1 SADD s a", 500},
           {"isolate n3", 100},
           {"ask n1 SADD s b", 500},
           {"ask n3 SMEMBERS s", 500}},
          "SMEMBERS s", "returned [a], which was stale");
    STORY("eventual", {0},
          {{"ask n1 SADD s a", 500},
           {"isolate n3", 100},
           {"do n1 ask SREM s a", 500},
           {"do n3 ask SISMEMBER s a", 500}},
          "SISMEMBER s a", "returned 1, which was stale");
    STORY("quorum", {"r=1"},
          {{"ask n1 SET y 1 N 2", 1000}, {"set all replicas=n3,n4,n5", 500}, {"ask n4 GET y", 500}},
          "replicas=n3,n4,n5", "stale read");
    STORY("quorum", {"r=1", "w=1"}, {{"isolate n1", 3000}, {"ask n1 GET bg", 500}}, "isolated",
          "stale read");
    STORY("quorum", {"r=1", "w=1"},
          {{"ask n1 SET y 1", 1000},
           {"isolate n3", 100},
           {"ask n1 DEL y", 1000},
           {"ask n3 GET y", 500}},
          "GET y", "which was stale");
    STORY("quorum", {"r=1", "w=1"},
          {{"ask n1 SET y 0", 1000},
           {"cut n1,n2/others", 100},
           {"ask n1 SET y 1", 500},
           {"ask n3 SET y 2", 500},
           {"ask n1 GET y", 500}},
          "GET y", "which was stale");
}

static void a_fault_ends_with_its_node(void **state)
{
    (void)state;
    STORY("hashing", {0}, {{"kill n2", 2000}, {"remove n2", 2000}}, "killed", .expected = "ended",
          .forbidden = "still in effect");
    STORY("eventual", {0}, {{"kill n2", 500}, {"disk n2 --full", 500}, {"restart n2", 2000}},
          "restarted", "but then shut down", "ended");
}

static void a_false_death_sets_the_headline(void **state)
{
    (void)state;
    STORY("gossip", {0}, {{"link all all --loss 30%", 30000}}, "30%", "declared dead, although",
          .nodes = 12);
    STORY("gossip", {0}, {{"isolate n2", 9000}}, "isolated", "n2 was declared dead, although");
    STORY("kafka", {0}, {{"isolate n2", 6000}}, "isolated", "n2 was marked offline, although");
    STORY("heartbeat", {0}, {{"isolate n2", 6000}}, "isolated", "n2 was declared dead, although");
}

static void a_status_promises_only_what_can_happen(void **state)
{
    (void)state;
    STORY("gossip", {0}, {{"kill n1,n2,n3", 500}}, "killed", .expected = "n4 has no peer left",
          .nodes = 4);
    STORY("heartbeat", {0}, {{"pause all", 5000}, {"resume n1", 2000}}, "resumed", "the pause");
    STORY("heartbeat", {0}, {{"pause all", 5000}, {"resume n1", 5000}}, "resumed", "only paused");
    STORY("heartbeat", {0}, {{"pause all", 5000}, {"resume n1", 5000}}, "paused",
          .forbidden = "recovered later");
    STORY("raft", {0},
          {{"kill n1,n2,n3", 3000}, {"clock n4 --skew 1s", 1000}, {"restart n1,n2,n3", 9000}},
          "wall clock", .forbidden = "recovered later", .nodes = 5);
    STORY("heartbeat", {0}, {{"set n1 dead_after_ms=9000", 100}, {"kill n2", 6000}}, "killed",
          .expected = "n1 will declare n2 dead");
}

static void a_burst_counts_only_its_own_requests(void **state)
{
    (void)state;
    STORY("limiter", {0}, {{"do n1 burst 14", 20}, {"do n1 burst 3", 2000}}, "burst of three",
          "of 3 requests");
    STORY("limiter", {"shape=silent", "gap_ms=100"}, {{"do n1 burst 3", 2000}}, "one every 100 ms",
          .nodes = 2);
    STORY("limiter", {"gap_ms=200"}, {{"do n1 burst 14", 2000}, {"pause n4", 4000}}, "one every",
          "n5 and n6 each accepted 14 of 14", "The token bucket on n2 admitted 14 and rejected 0");
    STORY("limiter", {"gap_ms=100"}, {{"do n1 burst 20", 450}, {"kill n1", 1000}}, "sent five",
          "4 of 4 requests");
}

static void a_request_gets_its_own_steps_and_ends(void **state)
{
    (void)state;
    STORY("eventual", {0}, {{"ask n2 INCR likes", 10}, {"ask n1 SET x a", 1000}}, "SET x a",
          .expected = "The update reached n2 and n3.");
    STORY("eventual", {0}, {{"do n1 ask SADD s a", 1000}}, "SADD s a", "was acknowledged",
          "The update reached n2 and n3.");
    STORY("eventual", {0}, {{"ask n1 SADD views a", 500}}, "SADD views a", "failed", "WRONGTYPE");
    STORY("eventual", {0}, {{"disk n1 --full", 10}, {"ask n1 SADD s a", 500}}, "SADD s a",
          "got no answer", "cannot tell");
    STORY("eventual", {0}, {{"cut n1/n2 --one-way", 10}, {"ask n2 SET x a", 500}}, "SET x a",
          .forbidden = "unreachable");
    STORY("hashing", {"first=2"}, {{"do n4 join", 100}, {"do n3 join", 3000}}, "\"join\" to n3",
          "of 24 keys");
    STORY("hashing", {0}, {{"cut n2/others", 20}, {"do n3 leave", 3000}}, "leave",
          .expected = "coordinator cannot reach n2");
    STORY("hashing", {0}, {{"pause n2", 20}, {"do n3 leave", 3000}, {"resume n2", 3000}}, "resumed",
          .expected = "pending handoff finished");
    STORY("limiter", {"shape=silent"}, {{"cut n1/n2", 20}, {"do n1 burst 1", 5000}},
          "sent one request", "never received the request", .nodes = 2);
    STORY("limiter", {0}, {{"isolate n1", 20}, {"do n1 burst 14", 5000}}, "burst",
          "never received");
    STORY("lamport", {0}, {{"kill n1", 500}, {"do n2 order", 2000}}, "\"order\" to n2", "was lost");
    STORY("breaker", {"breaker=everywhere"}, {{"kill n5", 6000}}, "killed",
          .expected = "breakers on n2, n3 and n4 opened again");
    STORY("breaker", {0}, {{"do n1 buy 3", 3000}}, "buy 3", "Of the purchases");
    STORY("limiter", {"shape=silent"},
          {{"pause n2", 20}, {"do n1 burst 20", 500}, {"resume n2", 500}}, "resumed n2",
          .expected = "20 requests that had been sent before", .nodes = 2);
    STORY("kv", {0}, {{"ask n1 SET x 1", 500}, {"do n1 checkpoint", 1000}}, "checkpoint",
          .expected = "two dirty pages");
    STORY("breaker", {0}, {{"link n2 n3 --delay 20ms", 1000}, {"pause n5", 3000}}, "paused n5",
          "n2 ran out of threads");
    STORY("hashing", {0}, {{"do n1 ask GET", 500}}, "ask GET", "n1 rejected", "wrong number");
    STORY("hashing", {"way=remainder"},
          {{"do n3 leave", 1000}, {"do n3 join", 1000}, {"do n2 join", 500}}, "\"join\" to n2",
          "n2 rejected", "already a member");
    STORY("breaker", {0}, {{"link n4 n5 --delay 2s", 4000}}, "delay",
          .expected = "cannot succeed, because a round trip");
    STORY("breaker", {0}, {{"do n1 buy 1", 50}, {"do n1 look 1", 3000}}, "buy 1", "The purchase");
    STORY("kv", {0}, {{"ask n1 SET bg 1 NX", 100}}, "SET bg 1 NX", "failed", .forbidden = "error",
          .reply = "no value");
    STORY("eventual", {0}, {{"ask n1 SET x b NX", 100}}, "SET x b NX", "failed", .reply = "error");
    STORY("eventual", {0}, {{"do n1 ask SET x b NX", 100}}, "SET x b NX", "SET x b NX failed");
    STORY("raft", {0}, {{"kill n3", 3000}, {"do n2 transfer n3", 4000}}, "transfer n3",
          "transfer failed", "because n3 was down");
    STORY("raft", {0}, {{"kill n3", 3000}, {"do n2 transfer n3", 100}, {"kill n1", 4000}},
          "transfer n3", "because n1 went down");
    STORY("raft", {0}, {{"do n1 transfer n3", 4000}}, "transfer n3", "n3 became the leader");
    STORY("cap", {"mode=always"}, {{"link n1 n3 --cut --one-way", 100}, {"ask n3 SET y 2", 500}},
          "SET y 2", .forbidden = "from sending");
    STORY("quorum", {0}, {{"ask n4 DEL y", 1000}}, "DEL y", .expected = "found nothing to delete");
    STORY("cap", {"mode=primary"}, {{"kill n3", 500}, {"ask n1 SET y 1", 2000}}, "SET y 1",
          "no known outcome", "the primary did not respond within 800 ms");
    STORY("cap", {"mode=primary"},
          {{"pause n3", 500}, {"ask n1 SET y 1", 2000}, {"resume n3", 1000}}, "SET y 1",
          "took effect");
    STORY("cap", {0}, {{"disk n1,n2,n3 --full", 100}, {"ask n4 SET y 1", 2000}}, "SET y 1",
          "no known outcome", "or faulty disk", "a majority had stored");
    STORY("quorum", {0}, {{"disk n2,n3,n4 --full", 100}, {"ask n1 SET x 1", 4000}}, "filled",
          .forbidden = "connections to n2, n3 and n4");
    STORY("quorum", {"w=3"}, {{"kill n3", 500}, {"ask n4 SET y 1", 3000}, {"ask n5 GET y", 1000}},
          "SET y 1", "took effect");
    STORY("lamport", {0}, {{"do n1 order", 100}, {"do n2 order", 3000}}, "\"order\" to n2",
          "with timestamp", "n1 sent \"shipped\"");
    STORY("lamport", {0}, {{"do n1,n2 request", 3000}}, "request",
          .expected = "lower timestamp wins");
}

static void sentences_use_the_settings_in_effect(void **state)
{
    (void)state;
    STORY("quorum", {"r=1", "w=1"}, {{"isolate n1", 1000}, {"ask n2 GET y", 3000}}, "GET y",
          .expected = "N - W + 1 = 3 replies");
    STORY("raft", {0}, {{"kill n3", 1000}, {"do n1 members n1 n3", 3000}}, "killed",
          .forbidden = "left no majority", .nodes = 3);
    STORY("cap", {"mode=primary"}, {{"set n3 primary=1", 100}, {"restart n3", 500}}, "restarted",
          .expected = "replicas disagree", .forbidden = "Writes can succeed");
    STORY("heartbeat", {"watch=ring"}, {{"kill n2,n3,n4", 6000}}, "killed",
          .expected = "No running node suspects n2", .forbidden = "n1", .nodes = 6);
    STORY("heartbeat", {"watch=ring", "neighbours=1"}, {{"kill n2", 200}, {"pause n3", 3000}},
          "killed", .expected = "still in effect:", .nodes = 3);
    STORY("breaker", {0}, {{"do n1 buy 3", 60}, {"restart n9", 5000}}, "n9",
          .expected = "degraded:");
    STORY("heartbeat", {"transport=tcp", "detector=link"}, {{"pause n2", 5000}}, "paused",
          .expected = "ignores missing heartbeats");
    STORY("heartbeat", {"transport=tcp", "detector=link"},
          {{"kill n2", 1000}, {"restart n2", 3000}, {"isolate n2", 8000}, {"heal", 3000}}, "killed",
          .forbidden = "more times");
    STORY("hashing", {0}, {{"set n2 way=jump", 1000}, {"kill n3", 500}}, "=jump", "only from n1");
    STORY("limiter", {0}, {{"set n2 algorithm=fixed-window", 2000}}, "algorithm=", "affects only");
    STORY("gossip", {0}, {{"do n3 leave", 5000}, {"kill n3", 5000}}, "killed",
          .expected = "tolerated");
    STORY("eventual", {"board_ms=0"},
          {{"kill n3", 100}, {"ask n1 SET y 1", 500}, {"restart n3", 2000}}, "restarted",
          .expected = "anti-entropy is off");
    STORY("kafka", {"default_replication_factor=2", "unclean_leader_election_enable=true"},
          {{"kill n2", 5000}, {"kill n1", 3000}}, "killed n1",
          .expected = "only n1 and n2 may become the leader", .nodes = 5);
    STORY("kafka", {"consumer.group_id=g"}, {{"kill n7", 5000}}, "killed n7",
          .expected = "n6 resumed partition 1");
    STORY("kafka", {"producer.transactional_id=t-", "producer.transaction_records=100"},
          {{"kill n4", 1000}, {"restart n4", 3000}}, "restarted n4",
          .expected = "aborted n4's open transaction");
    STORY("kafka", {"producer.acks=0"}, {{"kill n1", 4000}}, "killed n1",
          .forbidden = "timing settings differ");
}

static void a_changed_setting_is_linked_to_its_result(void **state)
{
    (void)state;
    STORY("lamport", {"inside_ms=0"}, {{"do n1 request", 1000}, {"set all inside_ms=300", 2000}},
          "=300", .expected = "must wait until n1 releases");
    STORY("breaker", {0}, {{"do n8 breaker forced-open", 500}, {"kill n5", 2000}}, "killed",
          .forbidden = "through n6 can succeed");
    STORY("limiter", {0}, {{"link n7 n8 --delay 600ms", 3000}}, "delayed", .expected = "degraded",
          .nodes = 8);
    STORY("breaker", {0}, {{"set all database_errors=100", 8000}}, "errors=100", "breaker opened");
    STORY("breaker", {0},
          {{"set all database_errors=100", 8000}, {"set all database_errors=0", 12000}}, "errors=0",
          "breaker closed");
    STORY("limiter", {0}, {{"cut n7/n8", 5000}, {"set all fail_open=true", 4000}}, "fail_open",
          .expected = "admitted three requests without", .nodes = 8);
    STORY("quorum", {0}, {{"kill n2", 500}, {"set all w=3", 4000}}, "w=3", "lack of a quorum");
    STORY("heartbeat", {0},
          {{"link all all --delay 100ms --jitter 100ms", 2000}, {"set all timeout_ms=260", 2000}},
          "=260", "suspected");
    STORY("cap", {0}, {{"kill n2,n3", 500}, {"pause n4", 100}, {"ask n1 SET y 1", 4000}}, "paused",
          .expected = "rejected");
    STORY("cap", {0}, {{"set n1-n5 timeout_ms=150", 5000}}, "150", .expected = "in time");
    STORY("kafka", {0}, {{"kill n3", 4000}, {"set n1,n2 min_insync_replicas=3", 4000}}, "=3",
          .expected = "NOT_ENOUGH_REPLICAS");
    STORY("kafka", {"consumer.group_id=g"},
          {{"set n6,n7 record_ms_max=900 record_ms_min=900 max_poll_interval_ms=400", 9000}},
          "You set", "exceeded the poll interval");
}

/* Some of these instants leave a participant in doubt, and it rightly keeps its locks. */
static void a_lasting_partition_leaks_no_lock(void **state)
{
    (void)state;
    for (uint64_t ms = 50; ms <= 550; ms += 100)
        STORY("twopc", {0}, {{"do n6 pay a b=5", ms}, {"isolate n2", 20000}}, "isolated",
              .valid = true);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_timeout_is_evidence_for_any_kind_of_write),
        cmocka_unit_test(a_discarded_message_is_reported),
        cmocka_unit_test(a_lost_write_sets_the_headline),
        cmocka_unit_test(a_safe_run_reports_no_harm),
        cmocka_unit_test(a_stale_read_sets_the_headline),
        cmocka_unit_test(a_fault_ends_with_its_node),
        cmocka_unit_test(a_false_death_sets_the_headline),
        cmocka_unit_test(a_status_promises_only_what_can_happen),
        cmocka_unit_test(a_burst_counts_only_its_own_requests),
        cmocka_unit_test(a_request_gets_its_own_steps_and_ends),
        cmocka_unit_test(sentences_use_the_settings_in_effect),
        cmocka_unit_test(a_changed_setting_is_linked_to_its_result),
        cmocka_unit_test(a_lasting_partition_leaks_no_lock),
    };
    struct lab lab = {0};
    lab_home(&lab);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
