#include "workbench/program.h"

#include "base/must.h"
#include "sim/program/program_answer.h"
#include "tab/calls.h"

#include <stdio.h>
#include <stdlib.h>

/* The result of one step, in the layout that observer/ui/src/workbench/programs.ts writes. */
struct reply {
    /* The time at which the program's next timer is due, or a negative value if no timer is set. */
    double wake_us;
    int32_t exit_code; /* The program's exit code, or a negative value if it is still running. */
    uint32_t lines_len, log_len, stopped_len;
    uint8_t bytes[]; /* The output lines, the log and the reason for stopping, concatenated. */
};

/* Runs one step of a node's program. If `seed` is not negative, the program is started afresh
 * first. The caller frees the reply. */
FROM_PAGE("step")
struct reply *workbench_step(uint32_t node, double seed, double now_us, double wall_us,
                             const uint8_t *line, size_t len, double clock_offset_us);

enum { LOG_MAX = 1 << 20 };

struct sim_program {
    struct sim_program *next_idle;
    uint32_t index;
    bool fresh;
    struct reply *reply;
};

static struct sim_program *idle;
static uint32_t count;

/* Returns a program that will start afresh on its next step. If `p` is NULL, it prefers to reuse an
 * idle program's slot, so that the worker can free or reuse that program's interpreter. */
static struct sim_program *start_program(struct sim_programs *all, struct sim_program *p)
{
    (void)all;
    if (!p && idle) {
        p = idle;
        idle = p->next_idle;
    } else if (!p) {
        p = must_alloc(1, sizeof *p);
        p->index = count++;
    }
    p->fresh = true;
    return p;
}

static void step_program(struct sim_program *p, const struct program_input *in,
                         struct program_step *out)
{
    const uint64_t now_us = program_clock_us(in);
    const int64_t wall_us = in->wall_ns / 1000;
    free(p->reply);
    const struct reply *r = p->reply =
        workbench_step(p->index, p->fresh ? (double)in->seed : -1, (double)now_us, (double)wall_us,
                       in->line.base, in->line.len, (double)in->clock_offset_us);
    p->fresh = false;

    const uint8_t *log_end = r->bytes + r->lines_len + r->log_len;
    const size_t log_len = r->log_len < LOG_MAX ? r->log_len : LOG_MAX;
    struct answer answer = {.step = out};
    answer_read(&answer, bytes_of(r->bytes, r->lines_len)); /* Enforces the limits on output. */
    out->lines = bytes_of(r->bytes, answer.line_start);
    out->log = bytes_of(log_end - log_len, log_len);
    out->wake =
        r->wake_us > (double)now_us ? program_wake_time(in, (nsec)r->wake_us * 1000) : NSEC_NEVER;
    if (r->stopped_len > 0) {
        /* If there is no exit code, report that the program reached a sandbox limit. */
        answer_give_up(&answer, r->exit_code < 0 ? STEP_LIMIT : STEP_STOPPED, "%.*s",
                       (int)r->stopped_len, (const char *)log_end);
    } else if (r->exit_code >= 0) {
        out->end = STEP_EXITED;
        out->code = r->exit_code;
    }
}

static void stop_program(struct sim_programs *all, struct sim_program *p)
{
    (void)all;
    p->next_idle = idle;
    idle = p;
}

struct sim_programs workbench_programs = {
    .start = start_program, .step = step_program, .stop = stop_program};
