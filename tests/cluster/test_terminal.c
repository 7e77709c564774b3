/* A newcomer at a real terminal: starts the sandbox, kills n2 with a key, reads who noticed, makes
 * the window larger, quits; and nothing is left behind. tmux is the terminal. What is waited for is
 * the screen: each change of it wakes us. */
#include "unit/support/unit.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <regex.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { DEADLINE_MS = 60000, SCREEN_MAX = 1 << 16 };

struct desk {
    char folder[64];
    int output; /* Becomes readable when the program writes to its terminal. */
    char screen[SCREEN_MAX];
};

static int64_t now_ms(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

/* Runs tmux with these words; what it says goes to d->screen. Its exit code. */
static int tmux(struct desk *d, const char *words)
{
    char line[2000];
    snprintf(line, sizeof line, "tmux -u -S %s/tmux %s 2>&1", d->folder, words);
    FILE *f = popen(line, "r");
    assert_non_null(f);
    size_t n = fread(d->screen, 1, sizeof d->screen - 1, f);
    d->screen[n] = 0;
    return pclose(f);
}

static void drain(struct desk *d)
{
    char some[4096];
    while (read(d->output, some, sizeof some) > 0)
        continue;
}

static bool shows(const struct desk *d, const char *text)
{
    regex_t pattern;
    assert_int_equal(regcomp(&pattern, text, REG_EXTENDED | REG_NEWLINE | REG_NOSUB), 0);
    bool found = regexec(&pattern, d->screen, 0, NULL, 0) == 0;
    regfree(&pattern);
    return found;
}

/* Waits until the screen shows the text, which is a regular expression. */
static void wait_for(struct desk *d, const char *text)
{
    int64_t end = now_ms() + DEADLINE_MS;
    for (;;) {
        drain(d);
        tmux(d, "capture-pane -p");
        if (shows(d, text))
            return;
        struct pollfd p = {.fd = d->output, .events = POLLIN};
        int64_t left = end - now_ms();
        /* The program draws while it runs: silence for ten seconds is an end, too. */
        if (left <= 0 || poll(&p, 1, left < 10000 ? (int)left : 10000) <= 0)
            fail_msg("the screen never showed '%s'; it is now:\n%s", text, d->screen);
    }
}

/* Processes of ours: those that have our folder in their environment, and one of the two names. */
static int left_behind(const struct desk *d)
{
    DIR *all = opendir("/proc");
    int found = 0;
    assert_non_null(all);
    for (struct dirent *e; (e = readdir(all)) != NULL;) {
        char path[300], text[SCREEN_MAX];
        snprintf(path, sizeof path, "/proc/%s/environ", e->d_name);
        FILE *f = e->d_name[0] >= '1' && e->d_name[0] <= '9' ? fopen(path, "r") : NULL;
        if (!f)
            continue;
        size_t n = fread(text, 1, sizeof text, f);
        fclose(f);
        bool ours = memmem(text, n, d->folder, strlen(d->folder)) != NULL;
        snprintf(path, sizeof path, "/proc/%s/comm", e->d_name);
        f = ours ? fopen(path, "r") : NULL;
        if (!f)
            continue;
        found += fgets(text, sizeof text, f) && strncmp(text, "orrery", 6) == 0;
        fclose(f);
    }
    closedir(all);
    return found;
}

static bool sit_down(struct desk *d, const char *words)
{
    char line[1500], fifo[100];
    memset(d, 0, sizeof *d);
    snprintf(d->folder, sizeof d->folder, "/tmp/orrery-desk-XXXXXX");
    assert_non_null(mkdtemp(d->folder));
    if (tmux(d, "-V") != 0) {
        rmdir(d->folder);
        return false;
    }
    snprintf(fifo, sizeof fifo, "%s/output", d->folder);
    assert_int_equal(mkfifo(fifo, 0600), 0);
    d->output = open(fifo, O_RDWR | O_NONBLOCK | O_CLOEXEC);
    assert_true(d->output >= 0);
    snprintf(line, sizeof line,
             "-f /dev/null new-session -d -x 80 -y 24 'LC_ALL=C.UTF-8 XDG_RUNTIME_DIR=%s "
             "XDG_STATE_HOME=%s %s %s; echo ended with $?; exec cat' "
             "\\; pipe-pane 'cat >%s'",
             d->folder, d->folder, ORRERY, words, fifo);
    assert_int_equal(tmux(d, line), 0);
    return true;
}

static void get_up(struct desk *d)
{
    char line[200];
    tmux(d, "kill-server");
    close(d->output);
    snprintf(line, sizeof line, "rm -rf %s", d->folder);
    assert_int_equal(system(line), 0);
}

static void kills_and_reads(void **state)
{
    struct desk d;
    (void)state;
    if (!sit_down(&d, "sandbox heartbeat --nodes 3")) {
        print_message("tmux is missing: this test needs it, and is skipped\n");
        skip();
    }
    wait_for(&d, "3 of 3 alive");
    tmux(&d, "send-keys t");
    wait_for(&d, "received in"); /* The timeline counts heartbeats only after the first rounds. */
    tmux(&d, "send-keys t");
    wait_for(&d, "Routine traffic(.*\n)+.*  Heartbeat");
    wait_for(&d, "Try .kill n2.");
    assert_int_equal(left_behind(&d), 4);
    tmux(&d, "send-keys 2 k");
    wait_for(&d, "You killed n2");
    wait_for(&d, "2 of 3 alive");
    wait_for(&d, "^ [0-9] .*  last heartbeat");
    wait_for(&d, "^ [0-9] .*  suspected n2");
    wait_for(&d, "Crash at");
    wait_for(&d, "n2 was suspected after");
    tmux(&d, "send-keys t");
    wait_for(&d, "received in");
    tmux(&d, "resize-window -x 200 -y 40"); /* So wide that no sentence is broken. */
    wait_for(&d, "event    you");           /* Event numbers have a column now. */
    wait_for(&d, "last heard e");
    tmux(&d, "send-keys '/' 'last heard' Enter");
    wait_for(&d, "behind live");
    wait_for(&d, "because of e");
    tmux(&d, "send-keys c");
    wait_for(&d, "events led to it");
    tmux(&d, "send-keys Escape Escape r");
    wait_for(&d, "n2 restarted");
    wait_for(&d, "n2 was trusted again");
    tmux(&d, "send-keys q");
    wait_for(&d, "ended with 0");
    assert_int_equal(left_behind(&d), 0);
    get_up(&d);
}

static void a_task_keeps_its_goal_and_checklist(void **state)
{
    struct desk d;
    (void)state;
    if (!sit_down(&d, "task heartbeat/mutual-suspicion --terminal"))
        skip();
    wait_for(&d, "Type : and a command");
    assert_false(shows(&d, "Try .kill"));
    tmux(&d, "send-keys :hint Enter");
    wait_for(&d, "Hint 1 of");
    assert_true(shows(&d, "suspect each other"));
    assert_true(shows(&d, "^ \\[ \\] .*\n(.*\n)* \\[.\\] "));
    tmux(&d, "resize-window -x 60 -y 14");
    wait_for(&d, "Tab: read on");
    assert_false(shows(&d, "Hint 1 of"));
    tmux(&d, "send-keys :hint Enter");
    wait_for(&d, "Hint 2 of"); /* The pane scrolls to the new hint. */
    tmux(&d, "send-keys Tab");
    wait_for(&d, "suspect each other");
    tmux(&d, "send-keys q");
    wait_for(&d, "ended with 0");
    get_up(&d);
}

static void a_walkthrough_waits_for_the_learner(void **state)
{
    struct desk d;
    (void)state;
    if (!sit_down(&d, "run raft --terminal --sim --seed 1 --pace 10"))
        skip();
    wait_for(&d, "Press Enter to continue");
    assert_true(
        shows(&d, "^ 1\\. Five servers(.*\n)+ 3\\. Once a majority(.*\n)+.*1/7 Replicating"));
    assert_true(shows(&d, "server A +server B.*\n +leader +follower"));
    tmux(&d, "send-keys t");
    wait_for(&d, "1/7 Replicating a write.*\n 1  Five servers(.*\n)+ 3  Once a majority");
    assert_true(shows(&d, "A +B +C +D +E *\n.* n1 +n2 +n3 +n4 +n5"));
    tmux(&d, "send-keys Enter");
    wait_for(&d, "Followers to crash: 1, 2, 3 or 4\\.(.*\n)+ Type :try");
    tmux(&d, "send-keys ':try 1' Enter");
    wait_for(&d, "Goal not reached with '1'");
    assert_true(shows(&d, "Keep the next write from committing"));
    tmux(&d, "send-keys ':pause B' Enter");
    wait_for(&d, "pause n2");
    tmux(&d, "send-keys ':kill server c' Enter");
    wait_for(&d, "kill n3");
    tmux(&d, "send-keys q");
    wait_for(&d, "ended with 0");
    get_up(&d);
}

static void a_step_draws_its_messages_below_its_captions(void **state)
{
    struct desk d;
    (void)state;
    if (!sit_down(&d, "run quorum --terminal --sim --seed 1 --pace 10"))
        skip();
    tmux(&d, "resize-window -x 80 -y 24");
    wait_for(&d, "^ 3 .*  Read reply, in flight\n(.*\n)+ Press Enter to continue");
    assert_true(shows(&d, "^ +replica A +replica B +replica C +the writer +the reader *$"));
    assert_true(shows(&d, "^ 2\\. The writer sends.*\n.*\n 2 .*  Write\n 2 .*  Write ack\n 3\\. "));
    assert_false(shows(&d, "automatic|hold |n[1-7]"));
    tmux(&d, "send-keys Enter");
    wait_for(&d, "^ 4\\. If B crashes.*\n 4 .*  went down\n 4 .*  Read$");
    tmux(&d, "send-keys q");
    wait_for(&d, "ended with 0");
    get_up(&d);
}

static void a_step_draws_its_partition_and_the_terms_of_two_leaders(void **state)
{
    struct desk d;
    (void)state;
    if (!sit_down(&d, "run raft --terminal --sim --seed 1 --pace 10"))
        skip();
    wait_for(&d, "Press Enter to continue");
    tmux(&d, "send-keys Enter");
    wait_for(&d, "press Enter to see a solution");
    tmux(&d, "send-keys Enter");
    wait_for(&d, "Goal reached with '3'");
    tmux(&d, "send-keys Enter");
    wait_for(&d, "no term has two leaders(.*\n)+ Press Enter to continue");
    assert_true(shows(&d, "server E +\u2503 +server B.*\n +term 1 leader .* term 2 leader"));
    assert_true(shows(&d, "^ 3 .*\u2573.*  RequestVote$"));
    tmux(&d, "send-keys q");
    wait_for(&d, "ended with 0");
    get_up(&d);
}

static void a_step_shows_only_its_own_nodes(void **state)
{
    struct desk d;
    (void)state;
    if (!sit_down(&d, "run rate-limiting --terminal --sim --seed 1 --pace 10"))
        skip();
    wait_for(&d, "Press Enter to continue");
    assert_true(shows(&d, "the client +limiter 1 *\n"));
    assert_false(shows(&d, "n[3-9]"));
    tmux(&d, "send-keys t 5"); /* Choosing another node brings them all back. */
    wait_for(&d, "n8.* n9");
    tmux(&d, "send-keys q");
    wait_for(&d, "ended with 0");
    get_up(&d);
}

static void the_heartbeat_walkthrough_starts_with_one_monitor(void **state)
{
    struct desk d;
    (void)state;
    if (!sit_down(&d, "run heartbeat --terminal --sim --seed 1 --pace 10"))
        skip();
    wait_for(&d, "4 of 4 alive(.*\n)+.*1/6 (.*\n)+ Press Enter to continue");
    tmux(&d, "send-keys Enter");
    wait_for(&d, "2/6 (.*\n)+ Press Enter to continue");
    tmux(&d, "send-keys Enter");
    wait_for(&d, "3 of 4 alive(.*\n)+.*  Heartbeat\n(.*\n)+.*type its letter");
    assert_true(shows(&d, "^ +the monitor +server A +server B +server C *$"));
    assert_false(shows(&d, "\u25b6.*  Heartbeat")); /* Every arrow points left, at the monitor. */
    tmux(&d, "send-keys q");
    wait_for(&d, "ended with 0");
    get_up(&d);
}

static void a_question_accepts_what_it_shows(void **state)
{
    static const char *const answers[] = {"send-keys b Enter", "send-keys :B Enter",
                                          "send-keys 'answer B' Enter"};
    struct desk d;
    (void)state;
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        if (!sit_down(&d, "run quorum --chapter failures --terminal --sim --seed 1 --pace 10"))
            skip();
        wait_for(&d, "Press Enter to continue");
        tmux(&d, "send-keys Enter");
        wait_for(&d, "2/2 (.*\n)+ Press Enter to continue");
        tmux(&d, "send-keys Enter");
        wait_for(&d, "type its letter");
        tmux(&d, answers[i]);
        wait_for(&d, "You predicted B");
        tmux(&d, "send-keys q");
        wait_for(&d, "ended with 0");
        get_up(&d);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(kills_and_reads),
        cmocka_unit_test(a_task_keeps_its_goal_and_checklist),
        cmocka_unit_test(a_walkthrough_waits_for_the_learner),
        cmocka_unit_test(a_step_draws_its_messages_below_its_captions),
        cmocka_unit_test(a_step_draws_its_partition_and_the_terms_of_two_leaders),
        cmocka_unit_test(a_step_shows_only_its_own_nodes),
        cmocka_unit_test(the_heartbeat_walkthrough_starts_with_one_monitor),
        cmocka_unit_test(a_question_accepts_what_it_shows),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
