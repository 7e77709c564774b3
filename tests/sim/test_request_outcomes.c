/* Checks that requests end with the right outcome, and that commands are linked to their results.
 */
#include "sim/narrated_sandbox.h"

#include "incidents/incident.h"
#include "lab.h"

enum { COMMANDS_MAX = 5, SEEDS = 6 };

struct timed_command {
    const char *line;
    uint64_t then_ms;
};

static void play(struct scene *s, const char *protocol, uint64_t seed,
                 const struct timed_command *commands)
{
    print_message("%s, %s, seed %" PRIu64 "\n", protocol, commands->line, seed);
    begin(s, (struct cluster_instance){.protocol = protocol}, 0,
          (struct session_options){.seed = seed, .watchable = true});
    simulate(s, 2000);
    for (size_t i = 0; i < COMMANDS_MAX && commands[i].line; i++) {
        assert_true(act(s, commands[i].line));
        simulate(s, commands[i].then_ms);
    }
    update(s);
}

static const Orrery__Incident *find_request(const struct scene *s, const char *text)
{
    for (size_t i = s->view.incidents->n_incidents; i-- > 0;) {
        const Orrery__Incident *x = s->view.incidents->incidents[i];
        if (x->request && strcmp(x->request->text, text) == 0)
            return x;
    }
    fail_msg("no incident describes %s", text);
    abort();
}

static bool asserts(const Orrery__Incident *x, Orrery__IncidentStep__Fact fact)
{
    for (size_t i = 0; i < x->n_steps; i++)
        if (x->steps[i]->fact == fact)
            return true;
    return false;
}

static void an_unacknowledged_write_agrees_with_a_later_read(void **state)
{
    static const struct timed_command cases[][COMMANDS_MAX] = {
        {{"ask leader SET k 1", 500}, {"isolate leader", 10}, {"ask leader SET k 2", 6000}},
        {{"isolate leader", 10}, {"do leader ask SET k 2", 2000}},
        {{"ask leader SET k 1", 500}, {"ask leader SET k 2", 30}, {"kill leader", 2000}},
        {{"ask leader SET k 1", 500},
         {"kill followers", 10},
         {"ask leader SET k 2", 6000},
         {"restart all", 3000}},
    };
    size_t applied = 0, runs = SEEDS * sizeof cases / sizeof *cases;
    (void)state;
    for (size_t i = 0; i < runs; i++) {
        struct scene s;
        play(&s, "raft", 1 + i % SEEDS, cases[i / SEEDS]);
        assert_true(act(&s, "ask leader GET k"));
        simulate(&s, 500);
        end_run(&s);
        const Orrery__Incident *write = find_request(&s, "SET k 2"),
                               *read = find_request(&s, "GET k");
        bool visible = mentions(read, "returned 2");
        assert_int_equal(read->request->outcome, OUTCOME(SUCCEEDED));
        assert_int_equal(write->request->outcome, OUTCOME(UNKNOWN));
        assert_int_equal(write->request->effect, visible ? EFFECT(APPLIED) : EFFECT(NOT_APPLIED));
        assert_int_equal(asserts(write, FACT(COMMITTED)), visible);
        applied += visible;
        view_free(&s.view);
    }
    assert_in_range(applied, 1, runs - 1);
}

static void a_write_that_was_never_synced_is_reported_as_lost(void **state)
{
    static const struct timed_command commands[COMMANDS_MAX] = {{"set n1 sync=never", 100},
                                                                {"restart n1", 500},
                                                                {"ask n1 SET k 2", 100},
                                                                {"power n1", 100},
                                                                {"restart n1", 500}};
    size_t losses = 0;
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct scene s;
        play(&s, "kv", seed, commands);
        bool harmed = focus_of(s.view.incidents)->state == STATE(HARMED);
        assert_true(act(&s, "ask n1 GET k"));
        simulate(&s, 100);
        end_run(&s);
        bool lost = mentions(find_request(&s, "GET k"), "no value");
        assert_false(asserts(find_request(&s, "SET k 2"), FACT(SYNCED)));
        assert_int_equal(asserts(find_request(&s, "SET k 2"), FACT(LOST)), lost);
        assert_int_equal(harmed, lost);
        losses += lost;
        view_free(&s.view);
    }
    assert_true(losses > 0);
}

static void a_value_is_never_replaced_by_a_role_name(void **state)
{
    static const struct timed_command commands[COMMANDS_MAX] = {{"ask n1 SET k n1", 100}};
    struct scene s;
    (void)state;
    play(&s, "kv", 1, commands);
    incidents_name_node(s.tracker, 1, "the store");
    assert_true(act(&s, "ask n1 GET k"));
    run(&s, 100);
    assert_displayed(&s.view, "The store returned \"n1\".");
    end_run(&s);
    view_free(&s.view);
}

static void a_rejected_request_does_not_wait_for_a_paused_node(void **state)
{
    static const struct timed_command commands[COMMANDS_MAX] = {{"pause n1", 100}};
    struct scene s;
    (void)state;
    play(&s, "heartbeat", 1, commands);
    assert_false(act(&s, "ask n1 GET k"));
    end_run(&s);
    assert_false(mentions(focus_of(s.view.incidents), "GET k"));
    view_free(&s.view);
}

static void a_setting_is_validated_with_the_earlier_changes(void **state)
{
    static const struct timed_command commands[COMMANDS_MAX] = {
        {"pause n2", 10},
        {"set all election_ms_max=600", 0},
        {"set all election-ms-max=700", 0},
        {"set all election_ms_max=2000", 0},
        {"set all election_ms_min=1000", 0}};
    struct scene s;
    (void)state;
    play(&s, "raft", 1, commands);
    assert_false(act(&s, "set n2 election_ms_max=300"));
    end_run(&s);
    assert_true(
        mentions(focus_of(s.view.incidents), "n1, n3, n4 and n5 switched to election_ms_min"));
    view_free(&s.view);
}

static void changes_and_commands_show_their_results(void **state)
{
    static const struct {
        const char *protocol, *text;
        struct timed_command commands[COMMANDS_MAX];
    } cases[] = {
        {"raft", "not a member", {{"add", 2000}}},
        {"raft", "change took", {{"add", 100}, {"do n2 members n1 n2 n3 n4 n5 n6", 3000}}},
        {"raft",
         "election interrupted",
         {{"add", 100}, {"do n2 campaign", 1}, {"do n1 members n1 n2 n6", 3000}}},
        {"raft", "at most 16 voters", {{"add 12", 100}}},
        {"raft", "have not been tested", {{"disk all --full", 500}}},
        {"twopc", "did not get the votes", {{"set n1 vote_timeout_ms=100", 6000}}},
        {"twopc", "n3 is no longer in the cluster", {{"remove n3", 100}}},
        {"kv", "after a disk error", {{"disk n1 --full", 3000}, {"restart n1", 2000}}},
        {"kv", "must restart", {{"set n1 sync=never", 100}}},
        {"kv", "finished a checkpoint", {{"do n1 checkpoint", 500}}},
        {"kv",
         "finished a checkpoint", /* The starting node misses the first command. */
         {{"restart n1", 1}, {"do n1 ask GET a", 500}, {"do n1 checkpoint", 500}}},
        {"kv", "nothing to repair", {{"disk n1 --repair", 100}}},
        {"gossip", "All eight nodes switched", {{"set all fanout=1", 100}}},
        {"raft", "n2 has not received GET k", {{"pause n2", 10}, {"ask n2 GET k", 100}}},
        {"kv",
         "You sent GET b to n1. The request waited 1 s",
         {{"traffic off", 10},
          {"pause n1", 10},
          {"ask n1 GET a", 10},
          {"ask n1 GET b", 1000},
          {"resume n1", 100}}},
        {"backpropagation", "Training ended after 3 updates", {{"do n1 train 3", 3000}}},
        {"tokenization", "needs trained embeddings", {{"do n1 like sons son daughter", 100}}},
        {"attention", "at position 11", {{"set n1 learn=0", 10}, {"do n1 write 3", 1000}}},
        {"breaker",
         "n6 and n7 also opened",
         {{"set all breaker=everywhere", 10}, {"kill n9", 6000}}},
        {"limiter", "queued requests", {{"do n1 burst 10", 300}, {"kill n3", 100}}},
        {"lamport", "before n1 sent it", {{"do n1 order", 10}, {"clock n2 --skew -1s", 500}}},
        {"tokenization", "encoded \"strawberry\" as", {{"do n1 encode strawberry", 3000}}},
        {"backpropagation",
         "The network switched to learning_rate=3",
         {{"set n1 learning_rate=3", 100}}},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct scene s;
        play(&s, cases[i].protocol, 1, cases[i].commands);
        assert_displayed(&s.view, cases[i].text);
        end_run(&s);
        view_free(&s.view);
    }
}

static void a_models_result_belongs_to_its_own_command(void **state)
{
    static const struct {
        const char *protocol, *command, *text;
        size_t steps;
        struct timed_command commands[COMMANDS_MAX];
    } cases[] = {
        {"backpropagation", "\"step\"", "updated the weights", 2, {{"do n1 step", 1000}}},
        {"backpropagation",
         "train 9",
         "Training ended after 9 updates",
         3,
         {{"do n1 train 9", 100}, {"set n1 optimizer=adam", 10}, {"do n1 nudge", 3000}}},
        {"attention",
         "\"test\"",
         "On unseen sequences",
         2,
         {{"pause n1", 10}, {"do n1 test", 10}, {"do n1 guess", 10}, {"resume n1", 100}}},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct scene s;
        size_t steps = 0;
        play(&s, cases[i].protocol, 1, cases[i].commands);
        end_run(&s);
        for (size_t k = 0; k < s.view.incidents->n_incidents; k++) {
            const Orrery__Incident *x = s.view.incidents->incidents[k];
            steps += mentions(x, cases[i].command) && mentions(x, cases[i].text) ? x->n_steps : 0;
        }
        assert_int_equal(steps, cases[i].steps);
        view_free(&s.view);
    }
}

static void a_fault_that_a_model_rejects_has_no_incident(void **state)
{
    struct scene s;
    (void)state;
    play(&s, "backpropagation", 1, (struct timed_command[]){{"do n1 step", 10}, {0}});
    assert_false(act(&s, "kill n1"));
    assert_false(act(&s, "disk n1 --full"));
    end_run(&s);
    assert_int_equal(s.view.incidents->n_incidents, 1);
    view_free(&s.view);
}

/* The last case sends more commands than the tracker keeps. */
static void identical_commands_are_told_apart(void **state)
{
    static const struct {
        const char *before, *between;
        int copies;
        const char *first_headline;
    } cases[] = {{"restart n1", "traffic off", 1, "was still starting"},
                 {"pause n1", "resume n1", 20, "was acknowledged"},
                 {"pause n1", "resume n1", 250, "was acknowledged"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct scene s;
        play(&s, "kv", 1,
             (struct timed_command[]){{"traffic off", 100}, {cases[i].before, 1}, {0}});
        for (int k = 0; k < cases[i].copies; k++)
            assert_true(act(&s, "do n1 ask INCR twin"));
        assert_true(act(&s, cases[i].between));
        run(&s, 500);
        assert_true(act(&s, "do n1 ask INCR twin"));
        run(&s, 500);
        const Orrery__Incidents *all = s.view.incidents;
        const Orrery__Incident *first = NULL, *last = focus_of(all);
        for (size_t k = 0; k < all->n_incidents && !first; k++)
            first = mentions(all->incidents[k], "twin") ? all->incidents[k] : NULL;
        assert_true(first && first != last && mentions(first, cases[i].first_headline));
        assert_true(mentions(last, "INCR twin was acknowledged"));
        end_run(&s);
        view_free(&s.view);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_unacknowledged_write_agrees_with_a_later_read),
        cmocka_unit_test(a_write_that_was_never_synced_is_reported_as_lost),
        cmocka_unit_test(a_value_is_never_replaced_by_a_role_name),
        cmocka_unit_test(a_rejected_request_does_not_wait_for_a_paused_node),
        cmocka_unit_test(a_setting_is_validated_with_the_earlier_changes),
        cmocka_unit_test(changes_and_commands_show_their_results),
        cmocka_unit_test(a_models_result_belongs_to_its_own_command),
        cmocka_unit_test(a_fault_that_a_model_rejects_has_no_incident),
        cmocka_unit_test(identical_commands_are_told_apart),
    };
    struct lab lab = {0};
    lab_home(&lab);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
