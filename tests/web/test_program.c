/* `orrery` as a user starts it. */
#include "unit/support/unit.h"

#include "cluster/frame.h"
#include "lab.h"
#include "page.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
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

/* Starts it; its first line. */
static pid_t start(const struct lab *l, const char *const *words, char *line, size_t size)
{
    int ends[2];
    char *argv[16] = {(char *)(uintptr_t) "orrery"};
    for (size_t i = 0; words[i] && i < 14; i++)
        argv[i + 1] = (char *)(uintptr_t)words[i];
    assert_int_equal(pipe2(ends, O_CLOEXEC), 0);
    pid_t pid = fork();
    assert_true(pid >= 0);
    if (pid == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        setenv("XDG_STATE_HOME", l->home, 1);
        unsetenv("XDG_RUNTIME_DIR");
        unsetenv("DISPLAY");
        unsetenv("WAYLAND_DISPLAY");
        dup2(ends[1], STDOUT_FILENO);
        execv(ORRERY, argv);
        _exit(127);
    }
    close(ends[1]);
    FILE *in = fdopen(ends[0], "r");
    assert_non_null(in);
    assert_non_null(fgets(line, (int)size, in));
    fclose(in);
    return pid;
}
#define START(l, line, ...) start(l, (const char *const[]){__VA_ARGS__, NULL}, line, sizeof(line))

static int ended(pid_t pid, int signal)
{
    int status;
    kill(pid, signal);
    assert_int_equal(waitpid(pid, &status, 0), pid);
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

static struct observed read_line(const char *line)
{
    struct observed o = {0};
    const char *token = strstr(line, "\"token\":\"");
    o.port = (uint16_t)json_number(line, "port");
    assert_non_null(token);
    snprintf(o.token, sizeof o.token, "%.32s", token + 9);
    return o;
}

static void the_page_is_there_and_ctrl_c_ends_it_all(void **state)
{
    struct lab *l = *state;
    char line[400], answer[16384], run[64], request[100], text[4096];
    pid_t pid = START(l, line, "--no-open", "--json", "--port", "0");
    struct observed o = read_line(line);
    snprintf(request, sizeof request, "GET / HTTP/1.1\r\nHost: 127.0.0.1:%u\r\n\r\n", o.port);
    assert_int_equal(page_http(o.port, request, answer, sizeof answer), 200);
    struct page_client c;
    page_enter(&c, &o, "");
    page_sandbox(&c, "heartbeat", 3, false, run);
    assert_int_equal(LAB_RUN(l, text, "status", "--json"), 0);
    assert_non_null(strstr(text, run)); /* The command line sees the same run. */
    pid_t node = (pid_t)json_number(text, "pid");
    assert_true(node > 0);
    assert_int_equal(ended(pid, SIGINT), 0);
    assert_true(gone_in_time(node));
    while (!c.closed_with) {
        Orrery__Tell *tell = page_hear(&c);
        if (tell)
            orrery__tell__free_unpacked(tell, NULL);
    }
    page_leave(&c);
    assert_int_equal(LAB_RUN(l, text, "runs"), 0);
    assert_non_null(strstr(text, "Nothing is running."));
}

static void killing_it_leaves_no_process(void **state)
{
    struct lab *l = *state;
    char line[400], run[64], text[4096];
    pid_t pid = START(l, line, "--no-open", "--json", "--port", "0");
    struct observed o = read_line(line);
    struct page_client c;
    page_enter(&c, &o, "");
    page_sandbox(&c, "heartbeat", 3, false, run);
    assert_int_equal(LAB_RUN(l, text, "status", "--json"), 0);
    pid_t node = (pid_t)json_number(text, "pid");
    assert_int_equal(ended(pid, SIGKILL), 128 + SIGKILL);
    assert_true(gone_in_time(node));
    page_leave(&c);
}

static void ports_that_are_taken(void **state)
{
    struct lab *l = *state;
    char first[400], second[400], port[16], text[1000], expected[200];
    pid_t one = START(l, first, "--no-open", "--json");
    pid_t two = START(l, second, "--no-open", "--json");
    unsigned taken = read_line(first).port;
    assert_true(taken >= 7400 && taken < 7500);
    assert_int_not_equal(read_line(second).port, taken);
    assert_string_not_equal(read_line(first).token, read_line(second).token);
    snprintf(port, sizeof port, "%u", taken);
    assert_int_equal(LAB_RUN(l, text, "--no-open", "--json", "--port", port), 2);
    snprintf(expected, sizeof expected,
             "orrery: cannot listen on 127.0.0.1, port %u: Address already in use. Omit "
             "--port to use a free port\n",
             taken);
    assert_string_equal(text, expected);
    assert_int_equal(ended(one, SIGTERM), 0);
    assert_int_equal(ended(two, SIGINT), 0);
}

static void misuse_is_told(void **state)
{
    struct lab *l = *state;
    char text[1000];
    assert_int_equal(LAB_RUN(l, text, "--port", "65536"), 2);
    assert_string_equal(text, "orrery: --port must be between 0 and 65535\n");
    assert_int_equal(LAB_RUN(l, text, "--prt", "1"), 2);
    assert_string_equal(text, "orrery: orrery has no flag --prt; did you mean --port?\n");
    assert_int_equal(LAB_RUN(l, text, "--no-open", "--host", "example.org"), 2);
    assert_string_equal(
        text,
        "orrery: --host or ORRERY_HOST must be an address of this machine, not 'example.org'\n");
    assert_int_equal(LAB_RUN(l, text, "--no-open", "--url", "lab.example.org"), 2);
    assert_non_null(strstr(text, "https://lab.example.org, not 'lab.ex"));
}

static void people_are_told_where_it_is(void **state)
{
    struct lab *l = *state;
    char line[400];
    pid_t pid = START(l, line, "--no-open", "--url", "https://lab.example.org");
    unsigned port;
    char token[64] = "", here[40];
    struct page_client c;
    assert_int_equal(
        sscanf(line, "Orrery is at http://127.0.0.1:%u/#token=%63[0-9a-f]\n", &port, token), 2);
    assert_int_equal(strlen(token), 32);
    /* Through what is in front of it, whichever Host that tells; by no other name. */
    static const char name[] = "lab.example.org", page[] = "https://lab.example.org";
    snprintf(here, sizeof here, "127.0.0.1:%u", port);
    assert_int_equal(page_shake(&c, (uint16_t)port, "/ws", name, page), 101);
    page_leave(&c);
    assert_int_equal(page_shake(&c, (uint16_t)port, "/ws", here, page), 101);
    page_leave(&c);
    assert_int_equal(page_shake(&c, (uint16_t)port, "/ws", "evil.example", page), 403);
    page_leave(&c);
    assert_int_equal(page_shake(&c, (uint16_t)port, "/ws", name, "http://evil.example"), 403);
    page_leave(&c);
    assert_int_equal(ended(pid, SIGTERM), 0);
}

/* The next of this kind; what comes between is passed over. */
static Orrery__Tell *hear(struct page_client *c, Orrery__Tell__KindCase kind)
{
    for (;;) {
        Orrery__Tell *tell = page_hear(c);
        assert_non_null(tell);
        if (tell->kind_case == kind)
            return tell;
        orrery__tell__free_unpacked(tell, NULL);
    }
}

static void run_of(const char *line, char run[64])
{
    const char *at = strstr(line, "\"run\":\"");
    assert_non_null(at);
    assert_int_equal(sscanf(at, "\"run\":\"%63[a-z-]", run), 1);
}

/* As the page does that finds the name in its address. */
static void open_run(struct page_client *c, char *run)
{
    Orrery__Open open = ORRERY__OPEN__INIT;
    Orrery__Ask ask = ORRERY__ASK__INIT;
    open.run = run;
    ask.kind_case = ORRERY__ASK__KIND_OPEN;
    ask.open = &open;
    page_ask(c, &ask);
}

static uint64_t play_again(struct page_client *c)
{
    Orrery__LabDo verb = ORRERY__LAB_DO__INIT;
    Orrery__Ask ask = ORRERY__ASK__INIT;
    verb.verb_case = ORRERY__LAB_DO__VERB_AGAIN;
    verb.again = true;
    ask.kind_case = ORRERY__ASK__KIND_LAB;
    ask.lab = &verb;
    return page_ask(c, &ask);
}

static void a_lab_is_opened_on_the_page_and_played_again(void **state)
{
    struct lab *l = *state;
    char line[500], run[64], url[80], recording[100], text[4096];
    snprintf(recording, sizeof recording, "%s/mine.orr", l->home);
    pid_t pid = START(l, line, "run", "heartbeat", "--sim", "--seed", "9", "--pace", "2",
                      "--record", recording, "--no-open", "--json", "--port", "0");
    struct observed o = read_line(line);
    struct page_client c;
    run_of(line, run);
    snprintf(url, sizeof url, "&run=%s\"", run);
    assert_non_null(strstr(line, url));
    page_enter(&c, &o, "");
    open_run(&c, run);
    Orrery__Tell *tell = hear(&c, ORRERY__TELL__KIND_OPENED);
    assert_string_equal(tell->opened->run->name, run);
    assert_string_equal(tell->opened->lab->name, "heartbeat");
    assert_int_equal(tell->opened->run->seed, 9);
    assert_non_null(strstr(tell->opened->run->line, "--pace 2"));
    orrery__tell__free_unpacked(tell, NULL);
    orrery__tell__free_unpacked(hear(&c, ORRERY__TELL__KIND_LAB), NULL);
    assert_int_equal(LAB_RUN(l, text, "kill", "n3"), 0);

    uint64_t asked = play_again(&c);
    tell = page_answer(&c, asked);
    assert_int_equal(tell->kind_case, ORRERY__TELL__KIND_DONE);
    orrery__tell__free_unpacked(tell, NULL);
    tell = hear(&c, ORRERY__TELL__KIND_OPENED);
    assert_string_not_equal(tell->opened->run->name, run);
    assert_string_equal(tell->opened->lab->name, "heartbeat");
    snprintf(run, sizeof run, "%s", tell->opened->run->name);
    orrery__tell__free_unpacked(tell, NULL);
    tell = hear(&c, ORRERY__TELL__KIND_LAB); /* From its start. */
    assert_true(tell->lab->beat <= 1);
    assert_false(tell->lab->beats[0]->done);
    orrery__tell__free_unpacked(tell, NULL);
    assert_int_equal(LAB_RUN(l, text, "status", "--run", run), 0);
    assert_null(strstr(text, "killed")); /* A fresh cluster. */
    assert_int_equal(access(recording, R_OK), 0);
    assert_int_equal(ended(pid, SIGINT), 0);
    page_leave(&c);
}

static void a_lab_whose_port_is_taken_starts_no_node(void **state)
{
    struct lab *l = *state;
    char line[500], text[1000], port[16];
    pid_t pid = START(l, line, "--no-open", "--json", "--port", "0");
    snprintf(port, sizeof port, "%u", read_line(line).port);
    assert_int_equal(LAB_RUN(l, text, "run", "heartbeat", "--no-open", "--port", port), 2);
    assert_non_null(strstr(text, "Address already in use. Omit --port to use a free port"));
    assert_int_equal(LAB_RUN(l, text, "run", "heartbeat", "--port", "70000"), 2);
    assert_non_null(strstr(text, "--port must be between 0 and 65535"));
    assert_int_equal(LAB_RUN(l, text, "runs"), 0);
    assert_non_null(strstr(text, "Nothing is running."));
    assert_int_equal(ended(pid, SIGINT), 0);
}

/* --- runs that were begun elsewhere --- */

/* Until just that run is told of, or (NULL) none. */
static void told_of(struct page_client *c, const char *run)
{
    for (bool found = false; !found;) {
        Orrery__Tell *tell = hear(c, ORRERY__TELL__KIND_RUNS);
        found = run ? tell->runs->n_runs == 1 && strcmp(tell->runs->runs[0]->name, run) == 0
                    : tell->runs->n_runs == 0;
        orrery__tell__free_unpacked(tell, NULL);
    }
}

static void looking(struct observed *o, const char *line)
{
    const char *watch = strstr(line, "\"watch\":\"");
    assert_non_null(watch);
    snprintf(o->token, sizeof o->token, "%.32s", strstr(watch, "token=") + 6);
}

/* How much is in the file; or what it was refused with. */
static size_t export_to(struct page_client *c, const char *to, char why[200])
{
    Orrery__ExportAsk wanted = ORRERY__EXPORT_ASK__INIT;
    Orrery__Ask ask = ORRERY__ASK__INIT;
    size_t size = 0;
    wanted.to = (char *)(uintptr_t)to;
    ask.kind_case = ORRERY__ASK__KIND_EXPORT;
    ask.export = &wanted;
    uint64_t id = page_ask(c, &ask);
    for (bool last = false; !last;) {
        Orrery__Tell *tell = page_answer(c, id);
        bool refused = tell->kind_case == ORRERY__TELL__KIND_REFUSED;
        last = refused || tell->exported->last;
        size += refused ? 0 : tell->exported->part.len;
        snprintf(why, 200, "%s", refused ? tell->refused->sentence : tell->exported->sentence);
        orrery__tell__free_unpacked(tell, NULL);
    }
    return size;
}

static void a_run_of_a_terminal_is_shown(void **state)
{
    struct lab *l = *state;
    char line[600], text[4096], why[200];
    pid_t pid = START(l, line, "--no-open", "--json", "--watch", "--port", "0");
    struct observed o = read_line(line);
    struct page_client teacher, student, idle;
    page_enter(&teacher, &o, "");
    lab_begin(l, (const char *const[]){"heartbeat", "--sim", "--nodes", "3", NULL});
    told_of(&teacher, l->run);
    open_run(&teacher, l->run);
    Orrery__Tell *tell = hear(&teacher, ORRERY__TELL__KIND_OPENED);
    assert_string_equal(tell->opened->run->name, l->run);
    assert_true(tell->opened->n_schemas > 0);
    orrery__tell__free_unpacked(tell, NULL);
    uint64_t killed = 0;
    lab_wait(l, 30, "send", NULL, 0); /* There is something to export. */
    assert_true(page_act(&teacher, "kill n2", &killed));
    assert_true(export_to(&teacher, "shiviz", why) > 1000);
    assert_non_null(strstr(why, "events for bestchai"));
    assert_true(strtoull(why + strlen("Exported "), NULL, 10) >=
                killed); /* It has all that the page saw. */
    assert_int_equal(LAB_RUN(l, text, "status"), 0);
    assert_non_null(strstr(text, "killed"));
    assert_int_equal(export_to(&teacher, "jepsen", why), 0);
    assert_non_null(strstr(why, "cannot export a history"));

    looking(&o, line); /* Joins it by name, as after a broken line. */
    page_enter(&student, &o, l->run);
    orrery__tell__free_unpacked(hear(&student, ORRERY__TELL__KIND_OPENED), NULL);
    assert_false(page_act(&student, "kill n3", NULL));
    assert_int_equal(export_to(&student, "html", why), 0);

    /* One that asks for all, and takes nothing, holds up nobody. */
    page_enter(&idle, &o, l->run);
    assert_int_equal(LAB_RUN(l, text, "pace", "100"), 0);
    Orrery__Follow follow = ORRERY__FOLLOW__INIT;
    Orrery__Ask ask = ORRERY__ASK__INIT;
    follow.from = 1;
    ask.kind_case = ORRERY__ASK__KIND_FOLLOW;
    ask.follow = &follow;
    for (int i = 0; i < 8; i++)
        page_ask(&idle, &ask);
    lab_wait(l, 20000, "send", NULL, 0);
    assert_true(page_act(&teacher, "restart n2", NULL));

    lab_killed(l);
    tell = hear(&teacher, ORRERY__TELL__KIND_ENDED);
    assert_string_equal(tell->ended->run, l->run);
    assert_non_null(strstr(tell->ended->sentence, "was killed"));
    orrery__tell__free_unpacked(tell, NULL);
    told_of(&teacher, NULL);
    page_leave(&teacher);
    page_leave(&student);
    page_leave(&idle);
    assert_int_equal(ended(pid, SIGINT), 0);
}

/* The next question to such a run, and its answer. */
static void answer_as_of_old(int run, Orrery__Tell *answer)
{
    struct pollfd p = {.fd = run, .events = POLLIN};
    uint8_t question[4096];
    struct buf frame = {0};
    struct bytes body;
    size_t size;
    assert_int_equal(poll(&p, 1, PAGE_DEADLINE_MS), 1);
    ssize_t n = recv(run, question, sizeof question, 0);
    assert_true(n > 0);
    assert_int_equal(frame_next(bytes_of(question, (size_t)n), sizeof question, &body, &size), 1);
    Orrery__Ask *ask = orrery__ask__unpack(NULL, body.len, body.base);
    assert_non_null(ask);
    answer->id = ask->id;
    orrery__ask__free_unpacked(ask, NULL);
    frame_put(&frame, &answer->base);
    assert_int_equal(send(run, frame.base, frame.len, MSG_NOSIGNAL), frame.len);
    buf_free(&frame);
}

static void a_run_of_another_version_is_told_to_be_one(void **state)
{
    struct lab *l = *state;
    char line[600], name[] = "calm-otter", sentence[] = "this run does not support that request";
    struct sockaddr_un at = {.sun_family = AF_UNIX};
    pid_t pid = START(l, line, "--no-open", "--json", "--port", "0");
    struct observed o = read_line(line);
    struct page_client c;
    snprintf(at.sun_path, sizeof at.sun_path, "%s/orrery/run/%s.sock", l->home, name);
    int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(listener, (struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(listen(listener, 4), 0);
    page_enter(&c, &o, "");

    Orrery__Status status = ORRERY__STATUS__INIT;
    Orrery__RunInfo info = ORRERY__RUN_INFO__INIT;
    Orrery__Tell told = ORRERY__TELL__INIT, refused = ORRERY__TELL__INIT;
    Orrery__Refused why = ORRERY__REFUSED__INIT;
    info.name = name;
    status.run = &info;
    told.kind_case = ORRERY__TELL__KIND_STATUS;
    told.status = &status;
    int first = accept(listener, NULL, NULL);
    answer_as_of_old(first, &told);
    told_of(&c, name);
    open_run(&c, name);
    why.sentence = sentence;
    refused.kind_case = ORRERY__TELL__KIND_REFUSED;
    refused.refused = &why;
    int second = accept(listener, NULL, NULL);
    answer_as_of_old(second, &refused);
    Orrery__Tell *tell = hear(&c, ORRERY__TELL__KIND_REFUSED);
    assert_non_null(
        strstr(tell->refused->sentence, "calm-otter was started by a different version of Orrery"));
    orrery__tell__free_unpacked(tell, NULL);
    close(first);
    close(second);
    close(listener);
    page_leave(&c);
    assert_int_equal(ended(pid, SIGINT), 0);
}

/* The file was written by an earlier version, whose labs asked other questions. */
static void an_old_notebook_stays_readable_and_counts_as_no_progress(void **state)
{
    struct lab *l = *state;
    char line[400], text[4096];
    const char *old = ORRERY_SOURCE "/tests/recordings/notebook";
    assert_int_equal(LAB_RUN(l, text, "notebook", "--add", old), 0);
    assert_int_equal(LAB_RUN(l, text, "notebook"), 0);
    assert_non_null(strstr(text, "Who leads next?"));
    assert_non_null(strstr(text, "Nobody, until a third is back"));

    pid_t pid = START(l, line, "--no-open", "--json", "--port", "0");
    struct observed o = read_line(line);
    struct page_client c;
    page_enter(&c, &o, "");
    Orrery__NotebookAsk notebook = ORRERY__NOTEBOOK_ASK__INIT;
    Orrery__Ask ask = ORRERY__ASK__INIT;
    ask.kind_case = ORRERY__ASK__KIND_NOTEBOOK;
    ask.notebook = &notebook;
    Orrery__Tell *tell = page_answer(&c, page_ask(&c, &ask));
    assert_true(tell && tell->kind_case == ORRERY__TELL__KIND_NOTEBOOK);
    assert_int_equal(tell->notebook->n_entries, 3);
    assert_string_equal(tell->notebook->entries[0]->ask, "Who leads next?");
    orrery__tell__free_unpacked(tell, NULL);

    Orrery__LabsAsk labs = ORRERY__LABS_ASK__INIT;
    ask.kind_case = ORRERY__ASK__KIND_LABS;
    ask.labs = &labs;
    tell = page_answer(&c, page_ask(&c, &ask));
    assert_true(tell && tell->kind_case == ORRERY__TELL__KIND_LABS);
    assert_true(tell->labs->n_labs > 0);
    assert_int_equal(tell->labs->n_trouble, 0);
    for (size_t i = 0; i < tell->labs->n_progress; i++)
        assert_int_equal(tell->labs->progress[i]->exercises, 0);
    orrery__tell__free_unpacked(tell, NULL);
    page_leave(&c);
    assert_int_equal(ended(pid, SIGINT), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_page_is_there_and_ctrl_c_ends_it_all, home, leave),
        cmocka_unit_test_setup_teardown(killing_it_leaves_no_process, home, leave),
        cmocka_unit_test_setup_teardown(ports_that_are_taken, home, leave),
        cmocka_unit_test_setup_teardown(a_lab_is_opened_on_the_page_and_played_again, home, leave),
        cmocka_unit_test_setup_teardown(a_lab_whose_port_is_taken_starts_no_node, home, leave),
        cmocka_unit_test_setup_teardown(misuse_is_told, home, leave),
        cmocka_unit_test_setup_teardown(people_are_told_where_it_is, home, leave),
        cmocka_unit_test_setup_teardown(a_run_of_a_terminal_is_shown, home, leave),
        cmocka_unit_test_setup_teardown(a_run_of_another_version_is_told_to_be_one, home, leave),
        cmocka_unit_test_setup_teardown(an_old_notebook_stays_readable_and_counts_as_no_progress,
                                        home, leave),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
