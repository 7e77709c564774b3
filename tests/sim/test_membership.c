/* Checks that the protocols stay safe and make progress when nodes are added, removed or late. */
#include "sim/story.h"

#define COUNT_OF(array) (sizeof(array) / sizeof *(array))

static void keys_survive_any_mix_of_changes_and_restarts(void **state)
{
    (void)state;
    const char *const stores[] = {"raft", "cap", "quorum", "eventual", "hashing", "twopc"};
    const char *const changes[] = {"add", "add 6", "remove n3"};
    const char *const restarts[] = {"restart n1", "restart n2,n4"};
    for (size_t i = 0; i < COUNT_OF(stores); i++)
        for (size_t k = 0; k < COUNT_OF(changes) * COUNT_OF(restarts); k++)
            STORY(stores[i], {strcmp(stores[i], "hashing") == 0 ? "copies=2" : NULL},
                  {{"ask n1 SET x 41", 3000},
                   {changes[k / COUNT_OF(restarts)], 5000},
                   {restarts[k % COUNT_OF(restarts)], 5000},
                   {"ask n1 GET x", 3000}},
                  "GET x", "41", .nodes = 4, .valid = true);
}

static void an_added_raft_node_waits_for_a_membership_change(void **state)
{
    (void)state;
    STORY("raft", {0}, {{"add 2", 4000}}, "added", .forbidden = "campaigned", .nodes = 1,
          .valid = true);
    STORY("raft", {0},
          {{"add", 2000}, {"do leader members n1 n2 n6", 3000}, {"ask n6 GET x", 2000}}, "GET x",
          "7", .valid = true);
}

static void a_partition_can_interrupt_a_removal_at_any_time(void **state)
{
    (void)state;
    for (uint64_t ms = 10; ms < 140; ms += 20) {
        STORY("raft", {0},
              {{"do leader transfer n1", 1000},
               {"do n1 members n2", ms},
               {"cut n1/n2", 1000},
               {"heal", 5000},
               {"ask n2 GET x", 3000}},
              "GET x", "7", .nodes = 2, .valid = true);
        /* The next coordinator has not seen the ring that the other nodes use. */
        STORY("hashing", {"copies=2"},
              {{"cut n2/others", 10},
               {"do n3 leave", 10 * ms},
               {"remove n1", 500},
               {"heal", 15000},
               {"ask n2 GET photo:1", 2000}},
              "GET photo:1", "returned", .harmless = true, .valid = true);
    }
}

static void a_restarted_node_learns_of_a_removal(void **state)
{
    (void)state;
    STORY("hashing", {0},
          {{"kill n1", 1000},
           {"remove n3", 1000},
           {"restart n1", 9000},
           {"ask n2 SET photo:1 a", 3000}},
          "SET photo:1 a", .reply = "OK");
    STORY("gossip", {"seeds=1"}, {{"remove n1,n2", 1000}, {"add", 9000}}, "added",
          .forbidden = "No other running node", .valid = true);
}

static void a_removal_never_leaves_the_ring_empty(void **state)
{
    (void)state;
    const char *const changes[][2] = {{"do n1 leave", "remove n2"}, {"do n2 leave", "remove n1"}};
    for (size_t i = 0; i < COUNT_OF(changes); i++)
        for (uint64_t ms = 10; ms <= 10000; ms *= 10)
            STORY("hashing", {0},
                  {{changes[i][0], ms},
                   {changes[i][1], 9000},
                   {i == 0 ? "ask n1 SET x 41" : "ask n2 SET x 41", 3000}},
                  "SET x 41", .reply = "OK", .nodes = 2, .valid = true);
}

/* The previous owner still stores the old values when the new owner is removed. */
static void a_removal_reports_the_writes_that_it_loses(void **state)
{
    (void)state;
    STORY("hashing", {"first=1", "part_keys=1", "part_ms=500"},
          {{"do n2 join", 500},
           {"do n1 fill photo 24 20", 2000},
           {"remove n2", 5000},
           {"do n1 reads photo 24 2 100", 5000}},
          "removed", "lost the latest write to", .nodes = 2, .valid = true);
}

static void an_added_replica_serves_clients_but_does_not_vote(void **state)
{
    (void)state;
    const char *const modes[] = {"way=sure", "way=always", "way=primary"};
    for (size_t i = 0; i < COUNT_OF(modes); i++)
        STORY("cap", {modes[i]}, {{"add", 1000}, {"ask n8 SET x 41", 2000}, {"ask n2 GET x", 1000}},
              "GET x", "41", .valid = true);
    STORY("cap", {0}, {{"add 6", 1000}, {"cut n1-n3/others", 10}, {"ask n8 SET x 1", 3000}},
          "SET x 1", "failed");
    STORY("quorum", {0},
          {{"add", 100},
           {"set all replicas=n1,n2,n6", 100},
           {"kill n1", 100},
           {"ask n4 SET x 1", 2000}},
          "SET x 1", .reply = "OK");
}

static void an_added_process_waits_for_the_lock(void **state)
{
    (void)state;
    const char *const locks[] = {"lock=lamport", "lock=ricart-agrawala"};
    for (size_t i = 0; i < COUNT_OF(locks); i++)
        STORY("lamport", {locks[i], "inside_ms=4000"},
              {{"do n1 request", 1000}, {"add", 100}, {"do n4 request", 6000}}, "n4", "n4 acquired",
              .valid = true);
}

static void a_ring_of_monitors_follows_the_membership(void **state)
{
    (void)state;
    STORY("heartbeat", {"watch=ring", "neighbours=1"},
          {{"add 2", 12000}, {"remove n1", 100}, {"restart n2", 25000}}, "added",
          .forbidden = "suspected", .harmless = true, .valid = true);
}

static void timers_measure_the_right_period(void **state)
{
    (void)state;
    STORY("heartbeat", {"detector=phi-accrual"},
          {{"pause n2", 20000}, {"resume n2", 3000}, {"kill n2", 1500}}, "killed",
          "n2 was suspected", "phi accrual");
    STORY("twopc", {0}, {{"link n1 n2 --delay 500ms", 2000}, {"do n6 pay a b=5", 8000}}, "n6",
          .forbidden = "sent nothing");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_survive_any_mix_of_changes_and_restarts),
        cmocka_unit_test(an_added_raft_node_waits_for_a_membership_change),
        cmocka_unit_test(a_partition_can_interrupt_a_removal_at_any_time),
        cmocka_unit_test(a_restarted_node_learns_of_a_removal),
        cmocka_unit_test(a_removal_never_leaves_the_ring_empty),
        cmocka_unit_test(a_removal_reports_the_writes_that_it_loses),
        cmocka_unit_test(an_added_replica_serves_clients_but_does_not_vote),
        cmocka_unit_test(an_added_process_waits_for_the_lock),
        cmocka_unit_test(a_ring_of_monitors_follows_the_membership),
        cmocka_unit_test(timers_measure_the_right_period),
    };
    struct lab lab = {0};
    lab_home(&lab);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
