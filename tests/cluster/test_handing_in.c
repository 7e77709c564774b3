/* Tests how students submit notebooks and how teachers check and display the submissions, including
 * damaged ones. Also tests progress output. The runs come from tests/recordings. */
#include "unit/support/unit.h"

#include "lab.h"

#include "base/bytes.h"
#include "storage/notebook.h"
#include "web/single.h"

#include <poll.h>
#include <pty.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define OLD ORRERY_SOURCE "/tests/recordings/"

static struct lab student;
static char text[1 << 16];

static char *home_path(const char *name)
{
    static char paths[8][300];
    static size_t next;
    char *path = paths[next++ % 8];
    snprintf(path, sizeof paths[0], "%s/%s", student.home, name);
    return path;
}

static struct buf read_file(const char *path)
{
    struct buf b = {0};
    FILE *f = fopen(path, "rb");
    assert_non_null(f);
    for (size_t n = 1; n > 0; b.len -= (1 << 16) - n)
        n = fread(buf_extend(&b, 1 << 16), 1, 1 << 16, f);
    fclose(f);
    return b;
}

/* Copies at most `most` bytes. */
static void copy_file(const char *from, const char *to, size_t most)
{
    struct buf b = read_file(from);
    FILE *f = fopen(to, "wb");
    assert_non_null(f);
    size_t n = b.len < most ? b.len : most;
    assert_int_equal(fwrite(b.base, 1, n, f), n);
    assert_int_equal(fclose(f), 0);
    buf_free(&b);
}

static void expect_output(const char *sentence)
{
    if (!strstr(text, sentence))
        fail_msg("it does not say '%s':\n%.3000s", sentence, text);
}

static void add_prediction(const char *exercise, const char *recording)
{
    char why[300];
    Orrery__NotebookEntry e = ORRERY__NOTEBOOK_ENTRY__INIT;
    e.lab = (char *)(uintptr_t) "heartbeat";
    e.exercise = (char *)(uintptr_t)exercise;
    e.ask = (char *)(uintptr_t) "Is 3 < 4?</script>";
    e.mine = (char *)(uintptr_t) "yes";
    e.recording = (char *)(uintptr_t)recording;
    if (!notebook_add(home_path("orrery/notebook"), &e, why, sizeof why))
        fail_msg("%s", why);
}

static const uint8_t *find_embedded_run(const struct buf *page)
{
    const uint8_t *run = memmem(page->base, page->len, "<script id=\"run\"", 16);
    assert_non_null(run);
    return run;
}

static void a_notebook_is_handed_in_as_one_page(void **state)
{
    char why[300];
    struct buf carried = {0};
    (void)state;
    assert_int_equal(LAB_RUN(&student, text, "notebook"), 0);
    expect_output("Your notebook is empty.");
    assert_int_equal(LAB_RUN(&student, text, "notebook", "--export", home_path("anna.html")), 2);
    expect_output("orrery: there is no recording to include with your notebook");
    assert_int_equal(LAB_RUN(&student, text, "notebook", "--name", "Anna"), 2);

    copy_file(OLD "heartbeat.orr", home_path("calm.orr"), SIZE_MAX);
    add_prediction("first", home_path("calm.orr"));
    add_prediction("second", home_path("gone.orr"));
    assert_int_equal(LAB_RUN(&student, text, "notebook"), 0);
    expect_output("Is 3 < 4?");
    assert_int_equal(LAB_RUN(&student, text, "notebook", "--export", home_path("anna.html"),
                             "--name", "Anna </title>"),
                     0);
    expect_output("your notebook (2 predictions) and the run calm.orr");

    struct buf page = read_file(home_path("anna.html"));
    assert_true(single_page_is(buf_bytes(&page)));
    assert_true(single_page_read(buf_bytes(&page), &carried, why, sizeof why));
    assert_null(memmem(carried.base, carried.len, student.home, strlen(student.home)));
    Orrery__Carried *c = orrery__carried__unpack(NULL, carried.len, carried.base);
    assert_non_null(c);
    assert_true(c->n_entries > 0 && c->opened && c->judgement);
    assert_int_equal(c->notebook->n_entries, 2);
    assert_string_equal(c->notebook->by, "Anna </title>");
    assert_string_equal(c->notebook->entries[1]->exercise, "second");
    orrery__carried__free_unpacked(c, NULL);
    const uint8_t *run = find_embedded_run(&page);
    size_t end = (size_t)((uint8_t *)memmem(run, (size_t)(page.base + page.len - run), "</s", 3) -
                          page.base);
    for (size_t cut = 0; cut < page.len; cut += page.len / 50) {
        buf_clear(&carried);
        bool whole = single_page_read(bytes_of(page.base, cut), &carried, why, sizeof why);
        assert_int_equal(whole, cut >= end);
    }
    buf_free(&page);
    buf_free(&carried);
}

static void a_notebook_can_be_saved_and_merged(void **state)
{
    (void)state;
    assert_int_equal(LAB_RUN(&student, text, "notebook", "--save", home_path("mine.notebook")), 0);
    expect_output(" (2 predictions)");
    struct buf saved = read_file(home_path("mine.notebook"));
    assert_int_equal(unlink(home_path("orrery/notebook")), 0);
    add_prediction("second", "");
    assert_int_equal(LAB_RUN(&student, text, "notebook", "--add", home_path("mine.notebook")), 0);
    expect_output("1 of 2 predictions");
    assert_int_equal(LAB_RUN(&student, text, "notebook", "--add", home_path("mine.notebook")), 0);
    expect_output("0 of 2 predictions");
    Orrery__Notebook *book = notebook_read(home_path("orrery/notebook"));
    assert_int_equal(book->n_entries, 2);
    assert_string_equal(book->entries[1]->recording, "calm.orr");
    orrery__notebook__free_unpacked(book, NULL);
    assert_int_equal(LAB_RUN(&student, text, "notebook", "--save", home_path("mine.notebook")), 0);
    struct buf again = read_file(home_path("mine.notebook"));
    assert_int_equal(again.len, saved.len);
    FILE *mailed = fopen(home_path("mailed.notebook"), "w");
    assert_non_null(mailed);
    for (size_t i = 0; i < saved.len; i++)
        fprintf(mailed, saved.base[i] == '\n' ? "\r%c" : "%c", saved.base[i]);
    fclose(mailed);
    assert_int_equal(LAB_RUN(&student, text, "notebook", "--add", home_path("mailed.notebook")), 0);
    expect_output("0 of 2 predictions");
    buf_free(&saved);
    buf_free(&again);

    assert_int_equal(LAB_RUN(&student, text, "notebook", "--add", home_path("calm.orr")), 2);
    expect_output("contains no predictions");
    assert_int_equal(LAB_RUN(&student, text, "notebook", "--add", home_path("none")), 2);
    expect_output("cannot read");
    assert_int_equal(LAB_RUN(&student, text, "notebook", "--save", home_path("calm.orr")), 2);
    expect_output("is not a notebook");
}

/* The gallery must list the files in this order. */
static const char *const files[][2] = {
    {"handed/anna.html", ">anna.html</a></th><td>Anna &lt;/title&gt;</td>"},
    {"handed/Ben/raft.orr", "href=\"ben-raft.html\">Ben/raft.orr</a>"},
    {"handed/Cleo/raft.orr", "href=\"cleo-raft.html\">Cleo/raft.orr</a>"},
    {"handed/student 9 \"\u00e9\" <b>.orr", ">student 9 &quot;\u00e9&quot; &lt;b&gt;.orr</a>"},
    {"handed/student 10\n.orr", ">student 10\\n.orr</a>"},
    {"handed/torn.html", "<th scope=\"row\">torn.html</th>"},
    {"handed/torn.orr", "cut short"},
    {"handed/word.orr", "<th scope=\"row\">word.orr</th>"},
    {"handed/zoe.orr", "<th scope=\"row\">zoe.orr</th>"},
};
enum { FILES = sizeof files / sizeof files[0] };

static void the_gallery_lists_every_submission(void **state)
{
    char site[100], paths[FILES][300];
    const char *words[FILES + 3] = {"gallery", site};
    (void)state;
    snprintf(site, sizeof site, "%s/site", student.home);
    assert_int_equal(mkdir(home_path("handed"), 0700), 0);
    assert_int_equal(mkdir(home_path("handed/Ben"), 0700), 0);
    assert_int_equal(mkdir(home_path("handed/Cleo"), 0700), 0);
    copy_file(home_path("anna.html"), home_path(files[0][0]), SIZE_MAX);
    copy_file(OLD "raft.orr", home_path(files[1][0]), SIZE_MAX);
    copy_file(OLD "raft.orr", home_path(files[2][0]), SIZE_MAX);
    copy_file(OLD "kv.orr", home_path(files[3][0]), SIZE_MAX);
    copy_file(OLD "kv.orr", home_path(files[4][0]), SIZE_MAX);
    struct buf page = read_file(home_path("anna.html"));
    copy_file(home_path("anna.html"), home_path(files[5][0]),
              (size_t)(find_embedded_run(&page) - page.base) + 2000);
    buf_free(&page);
    copy_file(OLD "raft.orr", home_path(files[6][0]), 60000);
    copy_file(ORRERY_SOURCE "/README.md", home_path(files[7][0]), 3000);
    /* Pass the files in reverse order. zoe.orr does not exist. */
    for (size_t i = 0; i < FILES; i++) {
        snprintf(paths[i], sizeof paths[i], "%s/%s", student.home, files[FILES - 1 - i][0]);
        words[i + 2] = paths[i];
    }
    assert_int_equal(lab_run(&student, text, sizeof text, words), 1);
    expect_output("3 of 9 files could not be read; the index page gives the reasons");

    struct buf index = read_file(home_path("site/index.html"));
    buf_append(&index, bytes_of("", 1));
    const char *at = strstr((const char *)index.base, "<tbody>");
    assert_non_null(at);
    for (size_t i = 0; i < FILES; i++) {
        const char *found = strstr(at, files[i][1]);
        if (!found)
            fail_msg("'%s' is not there, or not in its place:\n%.3000s", files[i][1], at);
        at = found;
    }
    assert_null(strstr((const char *)index.base, student.home));
    buf_free(&index);
    assert_int_equal(access(home_path("site/student-9-b.html"), R_OK), 0);
}

static void checking_many_files_returns_the_worst_result(void **state)
{
    (void)state;
    copy_file(OLD "heartbeat.orr", home_path("orrery/recordings/calm-otter.orr"), SIZE_MAX);
    assert_int_equal(LAB_RUN(&student, text, "check", "calm-otter.orr", OLD "kv.orr"), 0);
    expect_output("passed       calm-otter.orr\npassed       ");
    expect_output("\n2 files: 2 proven, 0 refuted, 0 unknown, 0 not read\n");

    assert_int_equal(LAB_RUN(&student, text, "check", home_path("gone.orr"), OLD "kv.orr"), 2);
    expect_output("gone.orr: No such file");
    expect_output("2 files: 1 proven, 0 refuted, 0 unknown, 1 not read");
    FILE *f = fopen(home_path("bad.txt"), "w");
    assert_non_null(f);
    fputs("0\t:invoke\t:read\tnil\n0\t:ok\t:read\t5\n", f);
    fclose(f);
    assert_int_equal(LAB_RUN(&student, text, "check", home_path("gone.orr"), home_path("bad.txt"),
                             (OLD "kv.orr"), "--json", "--seconds", "20"),
                     2);
    expect_output("gone.orr\",\"code\":2,\"trouble\":\"No such file or directory\"}\n{\"file\":");
    expect_output("bad.txt\",\"code\":3,\"result\":{\"model\":");
    assert_int_equal(LAB_RUN(&student, text, "check", home_path("gone.orr"), home_path("bad.txt"),
                             "--first", "0"),
                     1);
    expect_output("failed       ");
    expect_output("no operation had written");
    assert_int_equal(LAB_RUN(&student, text, "check", "a", "b", "--seconds", "x"), 2);
    assert_int_equal(strncmp(text, "usage:", 6), 0);
}

/* --- on a terminal --- */

/* Appends the terminal's output to `shown` until it contains `sentence`. */
static void wait_for(int terminal, char *shown, size_t size, const char *sentence)
{
    size_t n = strlen(shown);
    while (!strstr(shown, sentence)) {
        struct pollfd p = {.fd = terminal, .events = POLLIN};
        ssize_t more = poll(&p, 1, LAB_DEADLINE_MS) == 1 && n + 1 < size
                           ? read(terminal, shown + n, size - 1 - n)
                           : 0;
        if (more <= 0)
            fail_msg("the terminal never showed '%s', but:\n%s", sentence, shown);
        n += (size_t)more;
        shown[n] = 0;
    }
}

static void long_commands_report_progress(void **state)
{
    static const struct {
        const char *words[8], *progress;
    } lines[] = {
        {{"sim", "heartbeat", "--seeds", "1000000000"}, " of 1000000000 seeds"},
        {{"figure", "raft", "--simulated", "--trials", "1000"}, " of 1000 simulated crashes"},
        {{"check", OLD "raft.orr", OLD "raft.orr", "/dev/stdin"}, " of 3 files"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        int terminal, status;
        char *argv[10] = {(char *)(uintptr_t) "orrery"};
        memcpy(argv + 1, lines[i].words, sizeof lines[i].words);
        text[0] = 0;
        pid_t pid = forkpty(&terminal, NULL, NULL, NULL);
        assert_true(pid >= 0);
        if (pid == 0) {
            setenv("XDG_STATE_HOME", student.home, 1);
            execv(ORRERY, argv);
            _exit(127);
        }
        wait_for(terminal, text, sizeof text, lines[i].progress);
        assert_int_equal(write(terminal, "\x03", 1), 1); /* Ctrl-C */
        text[0] = 0;
        wait_for(terminal, text, sizeof text, "orrery: interrupted: ");
        wait_for(terminal, text, sizeof text, "\n");
        assert_non_null(strstr(strstr(text, "interrupted: "), lines[i].progress));
        assert_int_equal(waitpid(pid, &status, 0), pid);
        assert_true(WIFSIGNALED(status) && WTERMSIG(status) == SIGINT);
        close(terminal);
    }
}

static int set_up(void **state)
{
    (void)state;
    lab_home(&student);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    lab_leave(&student);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_notebook_is_handed_in_as_one_page),
        cmocka_unit_test(a_notebook_can_be_saved_and_merged),
        cmocka_unit_test(the_gallery_lists_every_submission),
        cmocka_unit_test(checking_many_files_returns_the_worst_result),
        cmocka_unit_test(long_commands_report_progress),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
