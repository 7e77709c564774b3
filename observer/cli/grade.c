/* orrery grade FILE...: replays the tasks in students' notebooks, on all processors. */
#include "cli/grade.h"

#include "base/must.h"
#include "cli/cli.h"
#include "cli/page.h"
#include "cli/task.h"
#include "cluster/progress.h"
#include "lab/message.h"
#include "storage/files.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { JOBS_MAX = 64, SECONDS_PER_FILE = 300 };

static struct {
    bool csv;
    const char *assignment, *page, *site;
} given = {.page = "grades.html", .site = PAGE_USUAL_URL};

const struct opt grade_opts[] = {
    {"--assignment", OPT_TEXT, &given.assignment, "FILE",
     "The assignment to grade (default: every task that appears in the files, each worth one "
     "point)"},
    {"--csv", OPT_FLAG, &given.csv, NULL,
     "Print a CSV table with one row per file and one column per task or lab"},
    {"--page", OPT_TEXT, &given.page, "FILE",
     "Write the results to this HTML file (default: grades.html)"},
    {"--site", OPT_TEXT, &given.site, "URL",
     "Base URL for the links in the HTML file (default: http://127.0.0.1:7400/)"},
    {NULL, 0, NULL, NULL, NULL}};

/* --- the columns --- */

static void mark_started(const Orrery__Labs *tasks, const char *path, bool *started)
{
    char why[600];
    Orrery__Notebook *book = grade_read(path, why, sizeof why);
    for (size_t i = 0; book && i < tasks->n_tasks; i++)
        for (size_t k = 0; k < book->n_attempts; k++)
            started[i] |= strcmp(book->attempts[k]->lab, tasks->tasks[i]->name) == 0;
    orrery__notebook__free_unpacked(book, NULL);
}

static Orrery__Assignment *tasks_started(const struct labs *labs, const struct opt_words *files)
{
    Orrery__Labs *tasks = tasks_find(labs, NULL);
    bool *started = must_alloc(tasks->n_tasks, sizeof *started);
    Orrery__Assignment *a = must_alloc(1, sizeof *a);
    orrery__assignment__init(a);
    a->items = must_alloc(tasks->n_tasks, sizeof(void *));
    for (size_t i = 0; i < files->n; i++)
        mark_started(tasks, files->words[i], started);
    for (size_t i = 0; i < tasks->n_tasks; i++) {
        Orrery__AssignmentItem item = ORRERY__ASSIGNMENT_ITEM__INIT;
        item.task = tasks->tasks[i]->name;
        item.points = 1;
        if (started[i])
            a->items[a->n_items++] = message_copy(&item.base);
    }
    free(started);
    orrery__labs__free_unpacked(tasks, NULL);
    return a;
}

/* --- the rows --- */

/* Each file is graded in a process of its own, so that no file can stop the others. */
struct job {
    pid_t pid; /* 0 if the slot is free. */
    size_t row;
    FILE *result;
};

static void start_job(struct job *job, const struct labs *labs, const Orrery__Assignment *a,
                      const char *path)
{
    job->result = tmpfile();
    job->pid = job->result ? fork() : -1;
    if (job->pid != 0)
        return;
    progress_end();
    alarm(SECONDS_PER_FILE);
    struct buf packed = {0};
    const Orrery__GradeRow *row = grade_file(labs, a, path);
    orrery__grade_row__pack(row, buf_extend(&packed, orrery__grade_row__get_packed_size(row)));
    bool written = fwrite(packed.base, 1, packed.len, job->result) == packed.len;
    _exit(written && fflush(job->result) == 0 ? 0 : 1);
}

static Orrery__GradeRow *collect_job(struct job *job, bool succeeded, const char *path)
{
    struct buf packed = {0};
    Orrery__GradeRow *row = NULL;
    long size = succeeded && fseek(job->result, 0, SEEK_END) == 0 ? ftell(job->result) : 0;
    if (size > 0 &&
        pread(fileno(job->result), buf_extend(&packed, (size_t)size), (size_t)size, 0) == size)
        row = orrery__grade_row__unpack(NULL, packed.len, packed.base);
    if (!row) {
        row = must_alloc(1, sizeof *row);
        orrery__grade_row__init(row);
        message_set_text(&row->file, cli_clean(path));
        grade_note(row, "grading this file failed or took more than five minutes");
    }
    if (job->result)
        (void)fclose(job->result);
    buf_free(&packed);
    job->pid = 0;
    return row;
}

static void grade_all(struct grades *g, const struct labs *labs, const struct opt_words *files)
{
    struct job jobs[JOBS_MAX] = {0};
    long processors = sysconf(_SC_NPROCESSORS_ONLN);
    size_t slots = processors < 1 ? 1 : processors > JOBS_MAX ? JOBS_MAX : (size_t)processors;
    for (size_t started = 0; g->n < files->n;) {
        int status = 0;
        bool refused = false;
        for (size_t i = 0; i < slots && started < files->n; i++) {
            if (jobs[i].pid)
                continue;
            jobs[i].row = started++;
            start_job(&jobs[i], labs, g->assignment, files->words[jobs[i].row]);
            refused |= jobs[i].pid < 0;
        }
        progress("%zu of %zu files graded", g->n, files->n);
        pid_t ended = refused ? -1 : wait(&status);
        for (size_t i = 0; i < slots; i++)
            if (jobs[i].pid == ended) {
                size_t row = jobs[i].row;
                g->rows[row] = collect_job(&jobs[i], !refused && status == 0, files->words[row]);
                g->n++;
            }
    }
    progress_end();
}

static void note_duplicates(const struct grades *g)
{
    uint64_t *keys = must_alloc(g->n, sizeof *keys);
    for (size_t i = 0; i < g->n; i++)
        keys[i] = task_student_key(g->rows[i]->student);
    for (size_t i = 0; i < g->n; i++) {
        size_t other = 0;
        while (other < g->n && (other == i || keys[other] != keys[i]))
            other++;
        if (other < g->n && *g->rows[i]->student)
            grade_note(g->rows[i], "duplicate: %s has the same student name", g->rows[other]->file);
    }
    free(keys);
}

/* --- the output --- */

static bool may_replace(const char *path)
{
    struct buf start = {0};
    char why[200];
    size_t n = strlen(grade_page_start);
    bool ours = !file_read(path, n, &start, why, sizeof why) || start.len == 0 ||
                (start.len >= n && memcmp(start.base, grade_page_start, n) == 0);
    buf_free(&start);
    return ours;
}

static int write_results(const struct grades *g)
{
    struct buf table = {0}, page = {0};
    int code = EXIT_DONE;
    (given.csv ? grades_csv : grades_text)(g, &table);
    (void)fwrite(table.base, 1, table.len, stdout);
    grades_page(g, given.site, &page);
    if (!cli_write_file(given.page, buf_bytes(&page)))
        code = cli_fail(EXIT_RUN_FAILED, "cannot write %s: %s", given.page, strerror(errno));
    else if (!given.csv)
        printf("\nThe full table is in %s.\n", cli_clean(given.page));
    size_t unread = 0;
    for (size_t i = 0; i < g->n; i++)
        unread += g->rows[i]->n_cells == 0 && g->rows[i]->n_notes > 0;
    if (unread)
        code = cli_fail(EXIT_RUN_FAILED, "%zu of %zu files could not be graded; their rows say why",
                        unread, g->n);
    buf_free(&table);
    buf_free(&page);
    return code;
}

int grade_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words files;
    struct labs labs;
    char why[1600];
    if (!options_parse(grade_opts, argc, argv, OPT_WORDS_MAX, &files, why, sizeof why))
        return cli_bad_usage(c, why);
    if (files.n == 0)
        return cli_bad_usage(c, "grade needs the files that students handed in");
    if (strncmp(given.site, "http", 4) != 0 || strchr(given.site, '#'))
        return cli_bad_usage(
            c, "--site takes a URL without a fragment, such as https://example.org/lab/");
    if (!may_replace(given.page))
        return cli_fail(EXIT_BAD_USAGE,
                        "%s exists and is not a page of grades; choose another file with --page",
                        given.page);
    if (!labs_open(&labs, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    Orrery__Assignment *assignment =
        given.assignment ? homework_read(&labs, given.assignment) : tasks_started(&labs, &files);
    if (!assignment)
        return EXIT_BAD_USAGE;
    struct grades g = {.assignment = assignment, .rows = must_alloc(files.n, sizeof(void *))};
    grade_all(&g, &labs, &files);
    note_duplicates(&g);
    int code = write_results(&g);
    for (size_t i = 0; i < g.n; i++)
        orrery__grade_row__free_unpacked(g.rows[i], NULL);
    free(g.rows);
    orrery__assignment__free_unpacked(assignment, NULL);
    return code;
}
