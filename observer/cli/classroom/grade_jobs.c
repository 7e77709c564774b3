/* Grades each submission in a process of its own, so that a bad file cannot stop the rest of the
 * grading. */
#include "cli/classroom/grade.h"

#include "cli/common/child.h"
#include "cluster/progress.h"

#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

enum { JOBS_MAX = 64, SECONDS_PER_SUBMISSION = 300, SUBMISSIONS_PER_LOG_LINE = 100 };

struct job {
    struct child child; /* The grading process. Its pid is 0 if this job slot is free. */
    struct grades *grades;
    struct submission *submission;
};

/* Grades one submission in the child process, and writes its serialized row of grades to stdout. */
static int run_job(void *ctx)
{
    const struct job *job = ctx;
    struct buf packed = {0};
    progress_end();
    alarm(SECONDS_PER_SUBMISSION);
    grade_submission(job->grades, job->submission);
    const Orrery__GradeRow *row = job->submission->row;
    orrery__grade_row__pack(row, buf_extend(&packed, orrery__grade_row__get_packed_size(row)));
    bool written = fwrite(packed.base, 1, packed.len, stdout) == packed.len && fflush(stdout) == 0;
    buf_free(&packed);
    return written ? 0 : 1;
}

static void collect_job(struct job *job)
{
    struct buf packed = {0};
    Orrery__GradeRow *row = NULL;
    if (child_finish(&job->child, &packed, NULL) == 0 && packed.len > 0)
        row = orrery__grade_row__unpack(NULL, packed.len, packed.base);
    if (row) {
        orrery__grade_row__free_unpacked(job->submission->row, NULL);
        job->submission->row = row;
    } else {
        grade_add_note(job->submission->row,
                       "grading this submission failed or took more than five minutes");
    }
    buf_free(&packed);
}

/* Returns a job that has ended or failed to start. At least one slot must be in use. */
static struct job *wait_for_job(struct job *jobs, size_t slots)
{
    siginfo_t ended = {0};
    struct job *found = jobs;
    (void)waitid(P_ALL, 0, &ended, WEXITED | WNOWAIT); /* child_finish() reaps the process. */
    for (size_t i = 0; i < slots; i++)
        if (jobs[i].child.pid && (!found->child.pid || jobs[i].child.pid == ended.si_pid))
            found = &jobs[i];
    return found;
}

void grade_all(struct grades *g)
{
    struct job jobs[JOBS_MAX] = {0};
    long processors = sysconf(_SC_NPROCESSORS_ONLN);
    size_t slots = processors < 1 ? 1 : processors > JOBS_MAX ? JOBS_MAX : (size_t)processors;
    for (size_t started = 0, done = 0; done < g->students.n; done++) {
        for (size_t i = 0; i < slots && started < g->students.n; i++) {
            if (jobs[i].child.pid)
                continue;
            jobs[i] = (struct job){.grades = g, .submission = &g->students.all[started++]};
            (void)child_start(&jobs[i].child, false, run_job, &jobs[i]);
        }
        progress("%zu of %zu submissions graded", done, g->students.n);
        if (done > 0 && done % SUBMISSIONS_PER_LOG_LINE == 0 && !isatty(STDERR_FILENO))
            (void)fprintf(stderr, "%zu of %zu submissions graded\n", done, g->students.n);
        collect_job(wait_for_job(jobs, slots));
    }
    progress_end();
}
