/* The names that people try: roles, aliases, and labs in place of protocols. Runs are simulated. */
#include "unit/support/unit.h"

#include "lab.h"
#include "registry/subject.h"
#include "sim/world/modules.h"

#include <stdio.h>
#include <string.h>

static char text[32768];

static int set_up(void **state)
{
    static struct lab lab;
    lab = (struct lab){0};
    lab_home(&lab);
    *state = &lab;
    return 0;
}

static int tear_down(void **state)
{
    struct lab *l = *state;
    if (l->pid)
        lab_killed(l);
    lab_leave(l);
    return 0;
}

static void expect(struct lab *l, int code, const char *part, const char *const *words)
{
    int got = lab_run(l, text, sizeof text, words);
    if (got != code || !strstr(text, part))
        fail_msg("%s: expected exit code %d and '%s', got %d and:\n%s", words[0], code, part, got,
                 text);
}
#define EXPECT(l, code, part, ...) expect(l, code, part, (const char *const[]){__VA_ARGS__, NULL})
#define BEGIN(l, ...)              lab_begin(l, (const char *const[]){__VA_ARGS__, "--sim", "--seed", "3", NULL})

static void a_role_is_recorded_as_its_node(void **state)
{
    struct lab *l = *state;
    char line[1024], kill[40], link[2048];
    BEGIN(l, "raft", "--nodes", "3");
    lab_wait(l, 1, "raft.Elected", line, sizeof line);
    int leader = (int)json_number(line, "node");
    (void)snprintf(kill, sizeof kill, "kill n%d", leader);
    EXPECT(l, 0, "\"roles\":[\"leader\"]", "ps", "--json");
    EXPECT(l, 2, "no node has the role 'coordinator'", "kill", "coordinator");
    uint64_t killed = LAB_DO(l, "kill", "leader");
    lab_wait(l, killed, "operator", line, sizeof line);
    assert_non_null(strstr(line, kill));
    lab_wait(l, killed, "raft.Elected", NULL, 0);
    EXPECT(l, 0, "became the leader", "why");
    EXPECT(l, 0, "became the leader", "why", "leader");
    EXPECT(l, 0, "You killed", "why", kill + 5);
    EXPECT(l, 1, "no events to explain", "why", "n9");
    EXPECT(l, 0, "has printed nothing", "logs", "leader");
    EXPECT(l, 0, "set all patience_ms=900", "set", "all", "timeout-ms=900");
    EXPECT(l, 0, "restart n", "start", kill + 5);
    EXPECT(l, 0, "", "share");
    (void)snprintf(link, sizeof link, "%.*s", (int)strcspn(text, "\n"), text);
    EXPECT(l, 0, "exactly", "open", link, "--headless", "--no-record");
}

static void a_fixed_role_outlasts_a_crash(void **state)
{
    struct lab *l = *state;
    BEGIN(l, "2pc", "--set", "variant=basic", "--set", "teller.timeout_ms=700");
    lab_wait(l, 1, "twopc.Began", NULL, 0);
    EXPECT(l, 0, "\"way=basic\"", "status", "--json");
    EXPECT(l, 0, "\"patience_ms=700\"", "status", "--json");
    EXPECT(l, 0, "partition n1/n2-n4", "partition", "coordinator", "participants");
    EXPECT(l, 0, "pause n2", "pause", "participant");
    EXPECT(l, 0, "pause n3", "pause", "participant");
    EXPECT(l, 0, "kill n1", "kill", "coordinator");
    EXPECT(l, 0, "restart n1", "restart", "coordinator");
}

static void one_side_is_cut_off_from_all_others(void **state)
{
    struct lab *l = *state;
    EXPECT(l, 2, "", "isolate", "n1");
    BEGIN(l, "2pc");
    lab_wait(l, 1, "twopc.Began", NULL, 0);
    EXPECT(l, 0, "partition n1/n2-n6", "partition", "coordinator");
    EXPECT(l, 0, "partition n1/n2-n6", "isolate", "coordinator");
    EXPECT(l, 0, "partition n2/n1,n3-n6", "partition", "n2", "others");
    EXPECT(l, 0, "cut n2/n1,n3-n6 --one-way", "cut", "n2/rest", "--one-way");
    EXPECT(l, 0, "partition n1,n3/n2,n4-n6", "isolate", "n1", "n3");
    EXPECT(l, 2, "no node is left", "isolate", "all");
    EXPECT(l, 1, "no node n9", "isolate", "n9");
}

static void random_nodes_follow_the_seed(void **state)
{
    struct lab *l = *state;
    char first[40] = "", line[1024];
    for (int run = 0; run < 2; run++) {
        BEGIN(l, "2pc");
        uint64_t before = LAB_DO(l, "heal");
        EXPECT(l, 1, "no node is paused", "resume", "random");
        EXPECT(l, 0, run ? first : "kill n", "kill", "random");
        (void)snprintf(first, sizeof first, "%.7s", strstr(text, "kill n"));
        lab_wait(l, before, "operator command.kill.nodes>0", line, sizeof line);
        assert_non_null(strstr(line, first));
        EXPECT(l, 0, first + strlen("kill"), "restart", "random");
        EXPECT(l, 0, "partition n1-n3/n4", "partition", "n1-n3", "random");
        EXPECT(l, 1, "no other node is running", "partition", "n1-n4", "random");
        lab_killed(l);
    }
}

static void a_timed_pause_ends_unless_it_is_replaced(void **state)
{
    struct lab *l = *state;
    char line[1024];
    BEGIN(l, "heartbeat");
    EXPECT(l, 2, "positive duration", "pause", "n2", "--for", "2");
    uint64_t frozen = LAB_DO(l, "pace", "0");
    EXPECT(l, 0, "pause n1-n3 --for 100ms", "pause", "n1,n2,n3", "--for", "100ms");
    LAB_DO(l, "remove", "n1");
    LAB_DO(l, "resume", "n2");
    uint64_t paused = LAB_DO(l, "pause", "n2");
    assert_true(paused > frozen);
    LAB_DO(l, "pace", "1");
    lab_wait(l, paused, "operator command.resume.nodes>0", line, sizeof line);
    assert_non_null(strstr(line, "resume n3"));
}

static void status_shows_incarnations_on_request(void **state)
{
    struct lab *l = *state;
    BEGIN(l, "heartbeat");
    EXPECT(l, 0, "pid  role", "status");
    EXPECT(l, 0, "pid incarnation  role", "status", "--all");
}

static void guesses_lead_to_harmless_commands(void **state)
{
    struct lab *l = *state;
    static const char *const near_misses[] = {"fill", "lower", "shop", "remote", "and", "shutdown"};
    EXPECT(l, 2, "did you mean restart?", "revive", "n2");
    EXPECT(l, 2, "did you mean partition?", "help", "disconnect");
    EXPECT(l, 2, "its flags are", "disk", "n1", "--correct");
    for (size_t i = 0; i < sizeof near_misses / sizeof near_misses[0]; i++) {
        EXPECT(l, 2, "there is no command", near_misses[i], "n2");
        const char *hint = strstr(text, "did you mean");
        assert_false(hint &&
                     (strstr(hint, "kill") || strstr(hint, "power") || strstr(hint, "stop") ||
                      strstr(hint, "remove") || strstr(hint, "end")));
    }
}

static void a_choice_answers_to_its_label(void **state)
{
    EXPECT(*state, 0, "", "run", "raft", "--headless", "--sim", "--seed", "3", "--no-record",
           "--try", "3");
    EXPECT(*state, 2, "cannot try '5'", "run", "raft", "--headless", "--sim", "--try", "5");
}

static void an_unknown_setting_lists_the_standard_names(void **state)
{
    struct lab *l = *state;
    EXPECT(l, 2, " request_timeout_ms,", "sandbox", "raft", "--set", "colour=red");
    EXPECT(l, 2, " initial_voters,", "sandbox", "raft", "--sim", "--set", "colour=red");
    BEGIN(l, "raft", "--nodes", "3");
    lab_wait(l, 1, "raft.Elected", NULL, 0);
    EXPECT(l, 1, " request_timeout_ms,", "set", "all", "colour=red");
    assert_null(strstr(text, "patience_ms"));
}

static void labs_and_protocols_stand_for_each_other(void **state)
{
    struct lab *l = *state;
    EXPECT(l, 0, "\ntwopc: ", "start", "two-phase-commit", "--help");
    EXPECT(l, 0, "\nkafka: ", "sandbox", "consumer-groups", "--help");
    EXPECT(l, 0, "\"protocol\":\"kv\"", "sim", "wal", "--seed", "1", "--json");
    EXPECT(l, 1, "\"lab\":\"wal\"", "run", "kv", "--sim", "--headless", "--json", "--bug",
           "ack-before-sync");
    EXPECT(l, 2, "consumer-groups, exactly-once", "run", "kafka");
    EXPECT(l, 0, "coordinator", "guide", "2pc");
    EXPECT(l, 2, "chord", "guide", "chord");
}

static void every_alias_names_a_setting_and_hides_none(void **state)
{
    (void)state;
    for (size_t i = 0; subjects[i]; i++) {
        const ProtobufCMessageDescriptor *settings = sim_find(subjects[i]->name)->settings;
        for (const struct setting_alias *a = subjects[i]->aliases; a && a->standard; a++) {
            assert_non_null(protobuf_c_message_descriptor_get_field_by_name(settings, a->original));
            assert_null(protobuf_c_message_descriptor_get_field_by_name(settings, a->standard));
        }
    }
}

static void help_shows_the_standard_name_first(void **state)
{
    struct lab *l = *state;
    EXPECT(l, 0, "  --repair ", "disk", "--help");
    assert_non_null(strstr(text, "--well)"));
    EXPECT(l, 0, "  virtual_nodes=160 (alias: points)", "sandbox", "hashing", "--help");
}

int main(void)
{
#define AT_HOME(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        AT_HOME(a_role_is_recorded_as_its_node),
        AT_HOME(a_fixed_role_outlasts_a_crash),
        AT_HOME(one_side_is_cut_off_from_all_others),
        AT_HOME(random_nodes_follow_the_seed),
        AT_HOME(a_timed_pause_ends_unless_it_is_replaced),
        AT_HOME(status_shows_incarnations_on_request),
        AT_HOME(guesses_lead_to_harmless_commands),
        AT_HOME(a_choice_answers_to_its_label),
        AT_HOME(an_unknown_setting_lists_the_standard_names),
        AT_HOME(labs_and_protocols_stand_for_each_other),
        AT_HOME(help_shows_the_standard_name_first),
        cmocka_unit_test(every_alias_names_a_setting_and_hides_none),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
