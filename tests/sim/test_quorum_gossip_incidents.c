/* Checks the accounts of overlapping faults and repairs in the quorum, gossip and heartbeat
 * sandboxes. */
#include "sim/narrated_sandbox.h"

#include "lab.h"

enum { COMMANDS_MAX = 5 };

struct timed_command {
    const char *line;
    uint64_t then_ms;
};

/* Runs the commands in a new sandbox, and returns the incident that has the focus at the end. */
static const Orrery__Incident *play(struct scene *s, const char *protocol, uint64_t seed,
                                    const struct timed_command commands[COMMANDS_MAX])
{
    print_message("%s, seed %" PRIu64 ", %s\n", protocol, seed, commands[0].line);
    begin(s, (struct cluster_instance){.protocol = protocol}, 0,
          (struct session_options){.seed = seed, .watchable = true});
    run(s, 4000);
    for (size_t i = 0; i < COMMANDS_MAX && commands[i].line; i++) {
        assert_true(act(s, commands[i].line));
        run(s, commands[i].then_ms);
    }
    end_run(s);
    return focus_of(s->view.incidents);
}

static const struct {
    const char *protocol, *text;
    struct timed_command commands[COMMANDS_MAX];
} cases[] = {
    {"quorum", "n4 is isolated.", {{"isolate n4", 500}, {"kill n2", 2000}}},
    {"quorum", "No node has reacted to this fault", {{"link n1 n2 --cut", 3000}}},
    {"quorum", "No node has reacted to this repair", {{"link n1 n2 --cut", 500}, {"heal", 3000}}},
    {"quorum", "n2 is down. n1 is isolated.", {{"isolate n1", 500}, {"kill n2", 3000}}},
    {"quorum", "heard from only n1", {{"kill n1,n2,n3", 2000}, {"restart n1", 3000}}},
    {"quorum",
     "GET y, which had been waiting on n5, succeeded",
     {{"pause n2,n3", 2000}, {"ask n5 GET y", 300}, {"resume n2", 3000}}},
    {"quorum", "Reads and writes cannot succeed", {{"set all r=3", 500}, {"kill n2", 3000}}},
    {"quorum",
     "GET returns only b",
     {{"set all read_first=false", 100},
      {"ask n4 SET y a", 500},
      {"ask n4 SET y b", 500},
      {"ask n5 SET y c", 500},
      {"ask n5 GET y", 500}}},
    {"quorum",
     "That write used W = 1",
     {{"set all read_first=false w=1 r=1", 100},
      {"ask n4 SET y a W 3", 500},
      {"cut n1,n5/n2,n3,n4", 100},
      {"ask n5 SET y b", 500},
      {"ask n4 GET y", 500}}},
    {"eventual",
     "n2 merged updates from other replicas.",
     {{"isolate n3", 100}, {"kill n2", 100}, {"ask n1 INCR y", 500}, {"restart n2", 3000}}},
    {"gossip", "No node has reacted to this fault", {{"link n1 n2 --delay 10ms", 6000}}},
    {"gossip", "n1, n2 and n3 consider n4, n5, n6, n7 and n8 dead", {{"cut n1-n3/n4-n8", 30000}}},
    {"gossip", "n8 consider n2 dead", {{"link all n2 --cut --one-way", 10000}}},
    {"gossip", "The other nodes considered n2 dead", {{"cut n1,n3,n4/n2", 100}, {"kill n2", 8000}}},
    {"gossip",
     "n2 was declared dead, although it was only paused",
     {{"cut n1,n3,n4/n2", 100}, {"pause n2", 8000}}},
    {"gossip", "n3 cannot rejoin", {{"isolate n3", 500}, {"kill n3", 6000}, {"restart n3", 500}}},
    {"gossip",
     "marked n3 as alive again",
     {{"isolate n3", 500}, {"kill n3", 6000}, {"restart n3", 500}, {"heal", 6000}}},
    {"gossip", "pinged n6 and got no reply", {{"cut n1-n4/n5-n8", 3000}, {"kill n6", 15000}}},
    {"gossip", "n2 is not running", {{"pause n2", 500}, {"isolate n2", 500}, {"heal", 500}}},
    {"gossip", "learned that it had restarted", {{"restart n3", 4000}}},
    {"gossip", "n3 is partitioned", {{"isolate n3", 500}, {"do n1 tell news", 3000}}},
    {"gossip", "n1, n2 and n3 wrongly declared some of n4", {{"cut n1-n3/n4-n8", 20000}}},
    {"gossip", "The update (empty) reached", {{"do n2 tell", 3000}}},
    {"gossip",
     "n4, n5, n6, n7 and n8 caught up on the update",
     {{"cut n1-n3/n4-n8", 20000}, {"do n1 tell news", 3000}, {"heal", 20000}}},
};

static void each_account_states_its_key_fact(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct scene s;
        (void)play(&s, cases[i].protocol, 1, cases[i].commands);
        assert_displayed(&s.view, cases[i].text);
        view_free(&s.view);
    }
}

static void an_example_write_is_drawn_with_its_version_read(void **state)
{
    static const struct timed_command commands[COMMANDS_MAX] = {{"kill n2", 3000}};
    struct scene s;
    size_t requests = 0, replies = 0;
    (void)state;
    const Orrery__Incident *x = play(&s, "quorum", 1, commands);
    for (size_t i = 0; i < x->n_messages; i++) {
        requests += strcmp(x->messages[i]->label, "Read version") == 0;
        replies += strcmp(x->messages[i]->label, "Version") == 0;
    }
    assert_int_equal(requests, 3);
    assert_int_equal(replies, 2);
    view_free(&s.view);
}

static void the_steps_of_a_fault_follow_one_suspicion(void **state)
{
    static const struct timed_command faults[][COMMANDS_MAX] = {
        {{"link all n2 --loss 70%", 15000}},
        {{"link all n2 --delay 500ms", 15000}},
        {{"isolate n2", 15000}}};
    (void)state;
    for (uint64_t seed = 1; seed <= 9; seed++) {
        struct scene s;
        const Orrery__Incident *x = play(&s, "gossip", seed, faults[seed % 3]);
        assert_in_range(x->n_steps, 4, 6);
        const char *probe = x->steps[1]->sentence;
        assert_memory_equal(probe + 2, " pinged ", 8);
        struct phrase suspect = phrase_of("%.2s", probe + 10);
        assert_non_null(
            strstr(x->steps[2]->sentence, PHRASE("%.2s suspected %s", probe, suspect.text)));
        for (size_t i = 3; i < x->n_steps; i++)
            assert_true(strstr(x->steps[i]->sentence, suspect.text) ||
                        strstr(x->steps[i]->sentence, "wrongly declared"));
        view_free(&s.view);
    }
}

static void a_repair_shows_when_the_suspicion_began(void **state)
{
    static const struct timed_command commands[COMMANDS_MAX] = {{"kill n2", 4000},
                                                                {"restart n2", 1000}};
    struct scene s;
    size_t bands = 0;
    (void)state;
    const Orrery__Incident *x = play(&s, "heartbeat", 1, commands);
    for (size_t i = 0; i < x->n_bands; i++) {
        const Orrery__IncidentBand *band = x->bands[i];
        if (band->style != ORRERY__INCIDENT_BAND__STYLE__SUSPECTING || band->node == 2)
            continue;
        bands++;
        assert_true(band->from_ns < x->at_ns - 2e9);
        assert_true(band->from_ns < x->from_ns); /* The band does not stretch the diagram. */
    }
    assert_true(bands > 0);
    view_free(&s.view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_account_states_its_key_fact),
        cmocka_unit_test(an_example_write_is_drawn_with_its_version_read),
        cmocka_unit_test(the_steps_of_a_fault_follow_one_suspicion),
        cmocka_unit_test(a_repair_shows_when_the_suspicion_began),
    };
    struct lab lab = {0};
    lab_home(&lab);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
