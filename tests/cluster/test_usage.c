/* What the command line says when it is misused, and what a run bears on its socket. */
#include "unit/support/speed.h"
#include "unit/support/unit.h"

#include "lab.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static int home(void **state)
{
    static struct lab lab;
    lab = (struct lab){0};
    lab_home(&lab);
    *state = &lab;
    return 0;
}

static int leave(void **state)
{
    lab_leave(*state);
    return 0;
}

static void says(struct lab *l, const char *sentence, const char *const *words)
{
    char text[8192], expected[1024];
    int code = lab_run(l, text, sizeof text, words);
    snprintf(expected, sizeof expected, "orrery: %s\n", sentence);
    assert_string_equal(text, expected);
    assert_int_equal(code, 2);
}
#define SAYS(l, sentence, ...) says(l, sentence, (const char *const[]){__VA_ARGS__, NULL})

static void misuse_is_told_in_a_sentence(void **state)
{
    struct lab *l = *state;
    SAYS(l, "there is no command 'kil'; did you mean kill?", "kil", "n2");
    SAYS(l,
         "there is no command 'tutorial'; read docs/tutorial.md, or start its first lab with "
         "'orrery run heartbeat'",
         "tutorial");
    SAYS(l, "there is no command 'frobnicate'; 'orrery --help' lists the commands", "frobnicate");
    SAYS(l,
         "the site is built from Orrery's source code, so run './orrery site FOLDER' in the source "
         "folder; to publish recorded pages instead, use 'orrery gallery FOLDER'",
         "site", "lab");
    SAYS(l, "kill needs NODES, as in 'orrery kill n2'", "kill");
    SAYS(l, "nothing is running; start a cluster with 'orrery sandbox heartbeat'", "kill", "n2");
    SAYS(l, "nothing is running; start a cluster with 'orrery sandbox heartbeat'", "status");
    SAYS(l, "there is no active run named calm-otter; 'orrery runs' lists the active runs",
         "status", "--run", "calm-otter");
    SAYS(l,
         "--run needs the name of a run, such as calm-otter; 'orrery runs' lists the active runs",
         "status", "--run", "../x");
    SAYS(l, "status has no flag --jsn; did you mean --json?", "status", "--jsn");
    SAYS(l,
         "sandbox needs a protocol, as in 'orrery sandbox heartbeat'; 'orrery sandbox --help' "
         "lists them",
         "sandbox");
    SAYS(l, "there is no protocol 'hartbeat'; did you mean heartbeat?", "sandbox", "hartbeat");
    SAYS(l, "--nodes needs a whole number, not 'many'", "sandbox", "heartbeat", "--nodes", "many");
    SAYS(l, "a cluster on one machine can have 1 to 4096 nodes: use --sim for more", "sandbox",
         "heartbeat", "--nodes", "5000");
    SAYS(l, "--level takes full, summary or off, not 'loud'", "sandbox", "heartbeat", "--level",
         "loud");
    SAYS(l, "show needs an event, as in 'orrery show e1323'; 'orrery timeline --all' lists events",
         "show");
    SAYS(l, "nothing is running; start a cluster with 'orrery sandbox heartbeat'", "why");
    SAYS(l, "nothing is running; start a cluster with 'orrery sandbox heartbeat'", "open");
    SAYS(l,
         "--port is the port of the web page, so add --page; for Redis and Kafka clients, use "
         "--client-port",
         "sandbox", "raft", "--port", "6379");
    SAYS(l, "heartbeat serves no Redis or Kafka clients, so remove --client-port", "sandbox",
         "heartbeat", "--client-port", "6379", "--json");
    SAYS(l, "--terminal cannot be combined with --page, --headless or --json", "sandbox", "raft",
         "--terminal", "--page");
    SAYS(l, "there is no command 'get'; did you mean ask?", "get", "x");
    SAYS(l, "there is no command 'quit'; did you mean end?", "quit");
    SAYS(l, "there is no command 'raft'; did you mean 'orrery run raft' or 'orrery sandbox raft'?",
         "raft");
    SAYS(l, "'n2' is not an event; events are written like e1323", "show", "n2");
    SAYS(l, "give either a recording or --run, not both", "why", "e1", "calm-otter.orr", "--run",
         "calm-otter");
    SAYS(l, "completion needs the name of a shell: bash, zsh or fish", "completion", "ksh");
}

static void what_a_node_refuses_is_told(void **state)
{
    struct lab *l = *state;
    char text[8192];
    assert_int_equal(LAB_RUN(l, text, "sandbox", "heartbeat", "--set", "nonsense=1", "--json"), 2);
    assert_non_null(strstr(text, "there is no setting 'nonsense'"));
    assert_non_null(strstr(text, ", neighbors,"));
    assert_int_equal(LAB_RUN(l, text, "sandbox", "heartbeat", "--set", "phi=nonsense", "--json"),
                     2);
    assert_non_null(strstr(text, "orrery: n1 did not start: "));
    assert_non_null(strstr(text, "nonsense"));
    assert_null(strstr(text, "level=error"));
    assert_int_equal(LAB_RUN(l, text, "sandbox", "heartbeat", "--bug", "nonsense", "--json"), 2);
    assert_non_null(strstr(text, "nonsense"));
    assert_int_equal(LAB_RUN(l, text, "sandbox", "heartbeat", "--record", "/nowhere/x.orr"), 2);
    assert_non_null(strstr(text, "/nowhere/x.orr"));
    assert_int_equal(LAB_RUN(l, text, "runs"), 0);
    assert_non_null(strstr(text, "Nothing is running."));
}

/* In a process of its own, since such a limit is for good. Its answer is the exit code. */
static int run_with_few_files(struct lab *l, char *text, size_t size)
{
    int ends[2], status;
    assert_int_equal(pipe(ends), 0);
    pid_t pid = fork();
    assert_true(pid >= 0);
    if (pid == 0) {
        const struct rlimit few = {40, 40};
        const char *const words[] = {"sandbox", "heartbeat", "--nodes", "20", "--headless", NULL};
        setrlimit(RLIMIT_NOFILE, &few);
        int code = lab_run(l, text, size, words);
        _exit(write(ends[1], text, strlen(text)) < 0 ? 127 : code);
    }
    close(ends[1]);
    ssize_t n = read(ends[0], text, size - 1);
    text[n > 0 ? n : 0] = '\0';
    close(ends[0]);
    assert_int_equal(waitpid(pid, &status, 0), pid);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static void a_cluster_starts_whole_or_not_at_all(void **state)
{
    struct lab *l = *state;
    char text[8192];
    unsigned started = 0;
    assert_int_equal(run_with_few_files(l, text, sizeof text), 2);
    assert_int_equal(sscanf(text, "orrery: %u of 20 nodes started; ", &started), 1);
    assert_in_range(started, 1, 19);
    assert_non_null(strstr(text, "raise the limit (ulimit -n), or start fewer"));
    assert_int_equal(LAB_RUN(l, text, "runs"), 0);
    assert_non_null(strstr(text, "Nothing is running."));
    assert_int_equal(LAB_RUN(l, text, "recordings", "--json"), 0);
    assert_null(strstr(text, ".orr"));
}

static void everything_has_help(void **state)
{
    struct lab *l = *state;
    static const char *const commands[] = {"sandbox", "kill",   "power",    "partition",
                                           "link",    "break",  "status",   "show",
                                           "why",     "replay", "timeline", "log"};
    char text[32768];
    assert_int_equal(LAB_RUN(l, text, "--help"), 0);
    size_t lines = 0;
    for (const char *at = text; *at; at += strcspn(at, "\n") + 1, lines++)
        assert_in_range(strcspn(at, "\n"), 0, 79);
    assert_in_range(lines, 1, 22); /* That leaves room for the launcher's line and the prompt. */
    assert_non_null(strstr(text, "orrery partition"));
    assert_non_null(strstr(text, "orrery ask"));
    assert_int_equal(LAB_RUN(l, text, "help", "--all"), 0);
    assert_non_null(strstr(text, "Freeze nodes"));
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        char own[8192], heading[40];
        assert_non_null(strstr(text, commands[i]));
        assert_int_equal(LAB_RUN(l, own, commands[i], "--help"), 0);
        snprintf(heading, sizeof heading, "orrery %s", commands[i]);
        assert_int_equal(strncmp(own, heading, strlen(heading)), 0);
        assert_non_null(strstr(own, "Examples:"));
    }
    assert_int_equal(LAB_RUN(l, text, "cut", "--help"), 0);
    assert_non_null(strstr(text, "'cut' instead of 'partition'"));
    assert_int_equal(LAB_RUN(l, text, "--version"), 0);
}

/* Runs a shell command in which $0 is the program, and returns what it prints. */
static void in_shell(const struct lab *l, const char *command, char *text, size_t size)
{
    char line[2000];
    snprintf(line, sizeof line, "XDG_STATE_HOME=%s XDG_RUNTIME_DIR=%s bash -c '%s' '%s' 2>&1",
             l->home, l->home, command, ORRERY);
    FILE *shell = popen(line, "r");
    assert_non_null(shell);
    text[fread(text, 1, size - 1, shell)] = 0;
    pclose(shell);
}

static void a_newcomer_is_told_what_to_do_instead(void **state)
{
    char text[4096];
    in_shell(*state, "\"$0\" sandbox heartbeat --sim --for 10ms <<<\"kill n2\"", text, sizeof text);
    assert_non_null(strstr(text, "does not read commands from standard input"));
    in_shell(*state,
             "exec 3< <(exec env -i XDG_STATE_HOME=$XDG_STATE_HOME \"$0\" --port 0); "
             "timeout 60 grep -m 2 -e ssh.-L -e --terminal <&3; kill $!; wait $!",
             text, sizeof text);
    assert_non_null(strstr(text, "ssh -L"));
    assert_non_null(strstr(text, "--terminal"));
}

static int connect_to(const struct lab *l)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int length = snprintf(address.sun_path, sizeof address.sun_path, "%s/orrery/run/%s.sock",
                          l->home, l->run);
    assert_in_range(length, 1, sizeof address.sun_path - 1);
    int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    assert_int_equal(connect(fd, (const struct sockaddr *)&address, sizeof address), 0);
    return fd;
}

static bool hangs_up(int fd)
{
    char bytes[4096];
    for (;;) {
        struct pollfd p = {.fd = fd, .events = POLLIN};
        if (poll(&p, 1, LAB_DEADLINE_MS) != 1)
            return false;
        if (recv(fd, bytes, sizeof bytes, 0) <= 0)
            return true;
    }
}

static void strangers_cost_only_their_connection(void **state)
{
    struct lab *l = *state;
    static const char *const words[] = {"heartbeat", "--nodes", "2", NULL};
    static const struct {
        const char *bytes;
        size_t n;
    } bad[] = {{"GET / HTTP/1.1\r\n\r\n", 18},     /* A length of 542393671. */
               {"\xff\xff\xff\xff", 4},            /* The longest there is. */
               {"\x04\0\0\0\xff\xff\xff\xff", 8}}; /* No message. */
    char text[8192], path[200];
    struct stat st;
    lab_begin(l, words);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        int fd = connect_to(l);
        assert_int_equal(send(fd, bad[i].bytes, bad[i].n, MSG_NOSIGNAL), bad[i].n);
        assert_true(hangs_up(fd));
        close(fd);
    }
    int idle = connect_to(l); /* Half a frame, and nothing more. */
    assert_int_equal(send(idle, "\x40\0\0\0\x08", 5, MSG_NOSIGNAL), 5);
    assert_int_equal(LAB_RUN(l, text, "status"), 0);
    assert_non_null(strstr(text, "n2     running"));
    snprintf(path, sizeof path, "%s/orrery/run/%s.sock", l->home, l->run);
    assert_int_equal(stat(path, &st), 0);
    assert_int_equal(st.st_mode & 077, 0);
    snprintf(path, sizeof path, "%s/orrery/run", l->home);
    assert_int_equal(stat(path, &st), 0);
    assert_int_equal(st.st_mode & 077, 0);
    assert_int_equal(lab_end(l), 0);
    close(idle);
}

/* A module that computes for ten times as long as its time lasts: only its time goes slowly. */
static void a_run_that_computes_still_answers(void **state)
{
    struct lab *l = *state;
    static const char *const words[] = {"backpropagation", "--set", "data=digits",  "--set",
                                        "batch=64",        "--set", "hidden=32,32", "--set",
                                        "every_ms=1",      "--set", "burst=10",     NULL};
    char text[8192];
    struct timespec asked, answered;
    lab_begin(l, words);
    lab_wait(l, 1, "backpropagation.Step", NULL, 0);
    clock_gettime(CLOCK_MONOTONIC, &asked);
    for (int i = 0; i < 3; i++)
        assert_int_equal(LAB_RUN(l, text, "status"), 0);
    clock_gettime(CLOCK_MONOTONIC, &answered);
    report_speed("three status requests to a run that computes",
                 (double)(answered.tv_sec - asked.tv_sec) * 1e3 +
                     (double)(answered.tv_nsec - asked.tv_nsec) / 1e6,
                 10000);
    assert_int_equal(lab_end(l), 0);
}

/* A reader that goes away is no failure. */
static void a_closed_pipe_is_no_crash(void **state)
{
    struct lab *l = *state;
    static const char *const words[] = {"heartbeat", "--nodes", "3", NULL};
    char command[600 + sizeof ORRERY];
    lab_begin(l, words);
    lab_wait(l, 1, "heartbeat.Gap number=4", NULL, 0);
    snprintf(command, sizeof command,
             "XDG_STATE_HOME=%s XDG_RUNTIME_DIR= bash -c 'for what in \"timeline --all --from 1\" "
             "\"timeline --follow --json --from 1\" \"timeline --from 1\" \"replay %s --all\"; do "
             "\"%s\" $what | head -n 1 >/dev/null; code=${PIPESTATUS[0]}; "
             "[ \"$code\" -eq 0 ] || exit 1; done'",
             l->home, l->recording, ORRERY);
    assert_int_equal(system(command), 0);
    assert_int_equal(lab_end(l), 0);
}

static void an_event_can_be_shown_with_its_causes(void **state)
{
    struct lab *l = *state;
    static const char *const words[] = {"heartbeat", "--nodes", "3", NULL};
    char line[8192], text[LAB_LINE_MAX], event[32];
    lab_begin(l, words);
    uint64_t received = lab_wait(l, 1, "receive node=n2", line, sizeof line);
    uint64_t sent = (uint64_t)json_number(line, "cause");
    assert_true(sent > 0 && sent < received);
    snprintf(event, sizeof event, "e%llu", (unsigned long long)received);
    assert_int_equal(LAB_RUN(l, text, "show", event), 0);
    assert_non_null(strstr(text, "n2 received "));
    snprintf(line, sizeof line, "caused by e%llu", (unsigned long long)sent);
    assert_non_null(strstr(text, line));
    assert_int_equal(LAB_RUN(l, text, "show", event, "--causes"), 0);
    assert_non_null(strstr(text, " events led to this event, and it led to "));
    assert_int_equal(LAB_RUN(l, text, "show", event, "--causes", "--json"), 0);
    snprintf(line, sizeof line, "{\"ordinal\":%llu,", (unsigned long long)sent);
    assert_non_null(strstr(text, line));
    assert_int_equal(LAB_RUN(l, text, "show", "e99999999"), 1);
    assert_non_null(strstr(text, "orrery: there is no e99999999: the timeline has e1 to e"));
    assert_int_equal(lab_end(l), 0);
}

static void an_event_says_why_it_happened(void **state)
{
    struct lab *l = *state;
    static const char *const words[] = {"heartbeat", "--nodes", "3", NULL};
    char text[LAB_LINE_MAX], again[LAB_LINE_MAX], event[32];
    lab_begin(l, words);
    lab_wait(l, 1, "move node=n1 of=3 to=trusted", NULL, 0);
    uint64_t killed = LAB_DO(l, "kill", "n3");
    uint64_t suspected = lab_wait(l, killed, "move node=n1 of=3 to=suspected", NULL, 0);
    snprintf(event, sizeof event, "e%llu", (unsigned long long)suspected);
    assert_int_equal(LAB_RUN(l, text, "why", event), 0);
    assert_non_null(strstr(text, "n3 was killed"));
    assert_non_null(strstr(text, "n1 heard nothing from n3 for "));
    assert_non_null(strstr(text, "n1 suspects n3"));
    assert_int_equal(LAB_RUN(l, text, "why", event, "--json"), 0);
    assert_non_null(strstr(text, "\"mark\":\"killed\""));
    assert_int_equal(json_number(text, "node"), 3);
    assert_int_equal(LAB_RUN(l, again, "why", "e99999999"), 1);
    assert_non_null(strstr(again, "orrery: there is no e99999999: the timeline has e1 to e"));
    /* Its recording says the same. */
    assert_int_equal(LAB_RUN(l, again, "end"), 0);
    assert_int_equal(LAB_RUN(l, again, "why", event, l->recording, "--json"), 0);
    assert_string_equal(again, text);
    lab_killed(l);
}

int main(void)
{
#define AT_HOME(test) cmocka_unit_test_setup_teardown(test, home, leave)
    const struct CMUnitTest tests[] = {
        AT_HOME(misuse_is_told_in_a_sentence),
        AT_HOME(what_a_node_refuses_is_told),
        AT_HOME(everything_has_help),
        AT_HOME(a_newcomer_is_told_what_to_do_instead),
        AT_HOME(strangers_cost_only_their_connection),
        AT_HOME(a_closed_pipe_is_no_crash),
        AT_HOME(an_event_can_be_shown_with_its_causes),
        AT_HOME(an_event_says_why_it_happened),
        AT_HOME(a_cluster_starts_whole_or_not_at_all),
        AT_HOME(a_run_that_computes_still_answers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
