/* Tests what the CLI reports for rejected commands, finished runs, external labs and odd file
 * names. */
#include "unit/support/unit.h"

#include "lab.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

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
    lab_leave(*state);
    return 0;
}

static void expect_contains(const char *text, const char *part)
{
    if (!strstr(text, part))
        fail_msg("\"%s\" is not in: %s", part, text);
}

static void a_command_reports_its_own_outcome(void **state)
{
    struct lab *l = *state;
    /* Long election timeouts keep the leader stable on a busy machine. */
    static const char *const words[] = {
        "raft", "--nodes", "3", "--set", "election_ms_min=1000", "--set", "election_ms_max=2000",
        NULL};
    char text[32768];
    lab_begin(l, words);
    lab_wait(l, 1, "raft.Committed node=n1", NULL, 0); /* Wait until n1 and n2 know the leader. */
    lab_wait(l, 1, "raft.Committed node=n2", NULL, 0);
    assert_int_equal(LAB_RUN(l, text, "do", "n2", "transfer", "n9"), 1);
    expect_contains(text, "rejected the command: who is to lead does not vote");
    assert_int_equal(LAB_RUN(l, text, "do", "n1", "members", "some"), 1);
    expect_contains(
        text,
        "orrery: n1 rejected the command: expected a list of nodes, such as: n1 n2 n3 learners n4");
    if (LAB_RUN(l, text, "do", "n1", "transfer", "n2") != 0)
        fail_msg("%s", text);
    assert_int_equal(LAB_RUN(l, text, "status"), 0);
    expect_contains(text, "  leader ");
    assert_int_equal(LAB_RUN(l, text, "status", "--json"), 0);
    const char *second = strstr(text, "\"name\":\"n2\"");
    assert_non_null(second);
    expect_contains(second, "\"leads\":true,\"votes\":true,\"learns\":false");
    /* The rejection of another command must not fail a command that is still waiting for its
     * node. */
    struct lab waiting = *l;
    uint64_t paused = LAB_DO(l, "pause", "n3");
    lab_run_begin(&waiting, (const char *const[]){"do", "n3", "snapshot", NULL});
    lab_wait(l, paused + 1, "operator", NULL, 0);
    assert_int_equal(LAB_RUN(l, text, "do", "n1", "transfer", "n9"), 1);
    LAB_DO(l, "resume", "n3");
    if (lab_run_end(&waiting, text, sizeof text) != 0)
        fail_msg("%s", text);
    /* A newly added node can become a voter right away. */
    LAB_DO(l, "add");
    if (LAB_RUN(l, text, "do", "n1", "members", "n1", "n2", "n4", "learners", "n3") != 0)
        fail_msg("%s", text);
    assert_int_equal(LAB_RUN(l, text, "status"), 0);
    expect_contains(strstr(text, "\nn3"), "  learner (no vote)\nn4");
    /* A transfer to a dead node ends when the leader gives up. */
    LAB_DO(l, "kill", "n4");
    assert_int_equal(LAB_RUN(l, text, "do", "n1", "transfer", "n4"), 1);
    expect_contains(text, "gave up on the transfer, because n4");
    assert_int_equal(lab_end(l), 0);
}

/* Without a running cluster, queries use the newest recording. */
static void a_finished_run_can_still_be_queried(void **state)
{
    struct lab *l = *state;
    char text[32768], event[24], name[80];
    assert_int_equal(LAB_RUN(l, text, "run", "wal", "--headless", "--sim", "--seed", "7", "--bug",
                             "ack-before-sync"),
                     1);
    const char *at = strstr(text, "failed       ");
    assert_non_null(at);
    while (*at && (strncmp(at, " e", 2) != 0 || !isdigit((unsigned char)at[2])))
        at++;
    snprintf(event, sizeof event, "%.*s", (int)strspn(at + 1, "e0123456789"), at + 1);
    assert_int_equal(LAB_RUN(l, text, "show", event), 0);
    expect_contains(text, "has ended, so this answer comes from its recording, ");
    expect_contains(text, event);
    assert_int_equal(LAB_RUN(l, text, "show", event, "--causes"), 0);
    expect_contains(text, " events led to this event, and it led to ");
    assert_int_equal(LAB_RUN(l, text, "why", event), 0);
    assert_int_equal(LAB_RUN(l, text, "recordings"), 0);
    snprintf(name, sizeof name, "%.*s", (int)strcspn(text, " "), text);
    assert_int_equal(LAB_RUN(l, text, "show", event, name), 0);
    assert_int_equal(LAB_RUN(l, text, "check", name), 1);
    assert_int_equal(LAB_RUN(l, text, "export", name, "--to", "jepsen", "-o", "/dev/null"), 0);
    assert_int_equal(LAB_RUN(l, text, "status"), 2);
}

static void the_final_shutdown_hides_no_verdict(void **state)
{
    static const char *const cases[][2] = {{"heartbeat", "passed       heartbeat agreement"},
                                           {"gossip", "gossip agreement: this check needs"}};
    struct lab *l = *state;
    char text[32768], path[200];
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        snprintf(path, sizeof path, "%s/%s.orr", l->home, cases[i][0]);
        assert_int_equal(LAB_RUN(l, text, "sandbox", cases[i][0], "--nodes", "3", "--set",
                                 "interval_ms=100", "--headless", "--for", "3s", "--record", path),
                         0);
        (void)LAB_RUN(l, text, "check", path);
        expect_contains(text, cases[i][1]);
    }
}

static void copy_lab(const char *folder, const char *name, const char *from, const char *renamed)
{
    char path[600], line[4096];
    snprintf(path, sizeof path, "%s/labs/%s/lab.yaml", ORRERY_SOURCE, from);
    FILE *in = fopen(path, "r");
    snprintf(path, sizeof path, "%s/%s", folder, name);
    assert_int_equal(mkdir(path, 0700), 0);
    snprintf(path, sizeof path, "%s/%s/lab.yaml", folder, name);
    FILE *out = fopen(path, "w");
    assert_true(in && out);
    while (fgets(line, sizeof line, in))
        if (strncmp(line, "name:", 5) == 0)
            fprintf(out, "name: %s\n", renamed);
        else if (strncmp(line, "group:", 6) == 0)
            fprintf(out, "group: Summer course\n");
        else if (strncmp(line, "chapters:", 9) != 0) /* The chapters' files are not copied. */
            fputs(line, out);
    fclose(in);
    fclose(out);
}

static void labs_run_from_external_folders(void **state)
{
    struct lab *l = *state;
    char text[32768], course[100], other[100], both[220], path[200];
    snprintf(course, sizeof course, "%s/course", l->home);
    snprintf(other, sizeof other, "%s/other", l->home);
    assert_int_equal(mkdir(course, 0700) + mkdir(other, 0700), 0);
    copy_lab(course, "first-week", "backpropagation", "first-week");
    copy_lab(course, "second-week", "backpropagation", "third-week");
    copy_lab(other, "extra", "backpropagation", "extra");
    snprintf(path, sizeof path, "%s/first-week/lab.yaml", course);
    if (LAB_RUN(l, text, "run", path, "--headless") != 0)
        fail_msg("%s", text);
    snprintf(both, sizeof both, "%s:%s", course, other);
    setenv("ORRERY_LABS", both, 1);
    assert_int_equal(LAB_RUN(l, text, "labs"), 1); /* One of the labs is invalid. */
    expect_contains(text, "first-week ");
    expect_contains(text, "extra ");
    expect_contains(text, "heartbeat ");
    expect_contains(text, "second-week has errors; 'orrery labs check ");
    snprintf(path, sizeof path, "%s/second-week/lab.yaml", course);
    assert_int_equal(LAB_RUN(l, text, "labs", "check", path), 1);
    expect_contains(text,
                    "name is 'third-week': expected second-week, the name of the lab's folder");
    assert_int_equal(LAB_RUN(l, text, "run", "second-week", "--headless"), 2);
    expect_contains(text,
                    "name is 'third-week': expected second-week, the name of the lab's folder");
    setenv("ORRERY_LABS", "/nowhere", 1);
    assert_int_equal(LAB_RUN(l, text, "labs"), 2);
    expect_contains(text, "the lab folder /nowhere does not exist");
    unsetenv("ORRERY_LABS");
}

/* A printed command must contain no control characters, and must work when pasted into a shell. */
static void printed_file_names_are_shell_quoted(void **state)
{
    struct lab *l = *state;
    static const char *const names[] = {"two words.orr", "it's.orr", "a\x1b[31m\nb.orr",
                                        "\u202egpj.orr"};
    char text[32768], path[200], line[1400];
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        snprintf(path, sizeof path, "%s/%s", l->home, names[i]);
        assert_int_equal(LAB_RUN(l, text, "sandbox", "heartbeat", "--nodes", "2", "--sim",
                                 "--headless", "--for", "300ms", "--record", path),
                         0);
        assert_null(strchr(text, '\x1b'));
        assert_null(strstr(text, "\u202e"));
        char *replay = strstr(text, "orrery replay ");
        assert_non_null(replay);
        replay[strcspn(replay, "\n")] = 0;
        snprintf(line, sizeof line, "XDG_STATE_HOME='%s' bash -c \"$LINE\" >/dev/null", l->home);
        char typed[600];
        snprintf(typed, sizeof typed, "'%s' %s --all", ORRERY, replay + strlen("orrery "));
        setenv("LINE", typed, 1);
        if (system(line) != 0)
            fail_msg("%s", typed);
    }
    unsetenv("LINE");
}

int main(void)
{
#define AT_HOME(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        AT_HOME(a_command_reports_its_own_outcome),   AT_HOME(a_finished_run_can_still_be_queried),
        AT_HOME(the_final_shutdown_hides_no_verdict), AT_HOME(labs_run_from_external_folders),
        AT_HOME(printed_file_names_are_shell_quoted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
