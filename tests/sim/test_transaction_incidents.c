/* Checks what the incidents of two-phase commit say about overlapping faults and their repairs. */
#include "sim/narrated_sandbox.h"

#include "lab.h"

#define KILL_AFTER_VOTES "break n1 --at 'twopc.Logging record=COMMIT'"
#define SLOW_LINK        "link n1 n2 --delay 500ms"

/* The last command's incident must contain `expected`, and no incident may contain `forbidden`. */
static const struct {
    const char *commands[3], *expected, *forbidden;
} cases[] = {
    {{KILL_AFTER_VOTES, "restart n1"}, "To avoid reusing an ID", "can neither"},
    {{KILL_AFTER_VOTES, "kill n6", "restart n1"}, "rolled back T", "can neither"},
    {{"break n1 --at 'twopc.Logged record=COMMIT'", "restart n1"}, "decision in its log"},
    {{"break n2 --at 'receive Commit'"}, "resent its decision to commit"},
    {{KILL_AFTER_VOTES, "restart n1"}, "after up to"},
    {{KILL_AFTER_VOTES, "restart n1"}, "got a decision request from"},
    {{"pause n3", "resume n3"}, "that n1 had sent before the pause ended"},
    {{"pause n1", "ask n1 GET a", "resume n1"}, "your queued request GET a"},
    {{"pause n1", "kill n2"}, "another fault keeps"},
    {{"pause n2", "isolate n2", "resume n2"}, "No other node has reacted to this repair"},
    {{"link n2 n3 --cut"}, "talk only to the coordinator"},
    {{"link n2 n3 --cut", "heal"}, "talk only to the coordinator", "after the repair"},
    {{"pause n6"}, "has not caused a timeout"},
    {{"link n1 n5 --cut --one-way"}, "n5 is cut off from n1 in one direction", "has reacted"},
    {{SLOW_LINK}, "Some recent transactions", "can commit"},
    {{SLOW_LINK, "kill n2"}, "so it aborted T"},
    {{"kill n1", "do n6 pay a b=5"}, "when the connection to n1 failed"},
    {{"pause n1", "do n6 pay a b=5"}, "no reply from n1 arrived in time"},
    {{"kill n5", "do n6 pay a b=999"}, "account a would fall to -"},
    {{"do n1 veto"}, "n1 does not vote", "will vote no"},
    {{"disk n1 --slow 300ms", "do n6 pay a b=1"}, "write the decision to its slow disk"},
    {{"ask n1 GET a"}, "GET a returned"},
    {{"break n2 --at 'twopc.Voted'", "restart n2"}, "found its yes vote", "ms in doubt"},
    {{"set n1 idle_ms=20"}, "after the change", "that needed n5"},
    {{"set n1 idle_ms=20", "disk n3 --slow 50ms"},
     "is slow and the setting idle_ms has been changed"},
    {{"disk n1 --slow 2s"}, "the disk of n1 is slow", "so it resent"},
};

static void check_case(size_t index, uint64_t seed)
{
    struct scene s;
    const char *forbidden = cases[index].forbidden;
    print_message("'%s', seed %" PRIu64 "\n", cases[index].expected, seed);
    begin(&s, (struct cluster_instance){.protocol = "twopc"}, 0,
          (struct session_options){.seed = seed, .watchable = true});
    run(&s, 4000 + seed * 250);
    for (size_t i = 0; i < 3 && cases[index].commands[i]; i++) {
        assert_true(act(&s, cases[index].commands[i]));
        run(&s, 15000);
    }
    assert_displayed(&s.view, cases[index].expected);
    for (size_t i = 0; forbidden && i < s.view.incidents->n_incidents; i++)
        assert_false(mentions(s.view.incidents->incidents[i], forbidden));
    end_run(&s);
    view_free(&s.view);
}

static void accounts_hold_at_any_moment_of_a_transaction(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        for (uint64_t seed = 1; seed <= 6; seed++)
            check_case(i, seed);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(accounts_hold_at_any_moment_of_a_transaction),
    };
    struct lab lab = {0};
    lab_home(&lab);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
