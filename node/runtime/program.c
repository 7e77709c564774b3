#include "base/check.h"
#include "base/lines.h"
#include "core/stop_reason.h"
#include "runtime/node.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
    READ_SIZE = 64 << 10,
    READS_AT_END = 64, /* Enough reads to drain a full pipe after the program exits. */
    QUOTE_MAX = 1024,
    INPUT_MAX = 64 << 20,
    /* Timeouts are counted in timer ticks instead of elapsed time. If the node is paused, only one
     * tick passes, so a long pause does not use up a timeout. */
    TICK_MS = 250,
    UNFINISHED_TICKS = 8,
    PROBE_TICKS = 8,
    /* The program's output is rate limited by credit, which it earns over time and for each line of
     * input. Each line of output costs its length plus LINE_COST. */
    LINE_COST = 128,
    CREDIT_MAX = 32 << 20,
    CREDIT_PER_TICK = 1 << 20,
    CREDIT_FAN_OUT = 64,
};

static void report_output(struct node *n, enum output_kind kind, struct bytes text)
{
    host_program(n->host, node_moment(n), &(struct program_output){.kind = kind, .text = text});
}

static struct bytes truncate_excerpt(struct bytes text)
{
    return bytes_of(text.base, text.len < QUOTE_MAX ? text.len : QUOTE_MAX);
}

/* Exits the node's process when its program ends, so that the node appears as failed and can be
 * restarted. */
static _Noreturn void stop_program_and_exit(struct node *n, const char *why)
{
    streams_flush(&n->streams);
    keeper_stop(&n->program.keeper);
    node_fail(n, 1, why);
}

static _Noreturn void report_and_stop(struct node *n, enum output_kind kind, struct bytes text)
{
    report_output(n, kind, truncate_excerpt(text));
    stop_program_and_exit(n, "the program was stopped because it broke the protocol");
}

static void add_output_credit(struct program *p, size_t more)
{
    p->credit = more < CREDIT_MAX - p->credit ? p->credit + more : CREDIT_MAX;
}

/* --- stdin --- */

void program_feed(void *node, struct bytes line)
{
    struct program *p = &((struct node *)node)->program;
    if (p->deaf)
        return;
    if (p->input.len - p->written + line.len >= INPUT_MAX) {
        p->overflowed = true;
        return;
    }
    buf_append(&p->input, line);
    *buf_extend(&p->input, 1) = '\n';
    add_output_credit(p, (line.len + LINE_COST) * CREDIT_FAN_OUT);
}

static void on_writable(uv_poll_t *poll, int status, int events)
{
    struct node *n = poll->data;
    (void)status;
    (void)events;
    uv_poll_stop(poll);
    n->program.blocked = false;
}

void program_flush(struct node *n)
{
    struct program *p = &n->program;
    if (!p->open || n->phase != NODE_RUNNING)
        return;
    if (p->overflowed)
        report_and_stop(n, OUTPUT_NOT_READING, bytes_of(NULL, 0));
    if (p->blocked || p->deaf || p->input.len == 0)
        return;
    ssize_t took = write(p->keeper.in, p->input.base + p->written, p->input.len - p->written);
    p->deaf = took < 0 && errno == EPIPE;
    p->written += took > 0 ? (size_t)took : 0;
    keeper_note_input(&p->keeper);
    /* Compact the buffer only after half of it is sent, to keep the amortized cost low. */
    if (p->written > p->input.len / 2) {
        buf_consume(&p->input, p->written);
        p->written = 0;
    }
    p->blocked = p->input.len > 0 && !p->deaf;
    if (p->blocked) {
        CHECK(uv_poll_start(&p->in, UV_WRITABLE, on_writable) == 0);
        loop_noticed(&n->loop);
    }
}

/* --- stdout and stderr --- */

static void handle_stdout_line(struct node *n, struct bytes line)
{
    struct program *p = &n->program;
    if (line.len > PROGRAM_LINE_MAX)
        report_and_stop(n, OUTPUT_TOO_LONG, line);
    if (line.len + LINE_COST > p->credit)
        report_and_stop(n, OUTPUT_FLOOD, line);
    p->credit -= line.len + LINE_COST;
    p->wrote_line = true;
    if (p->unfinished_ticks < UNFINISHED_TICKS)
        p->unfinished_ticks = 0;
    report_output(n, OUTPUT_LINE, line);
}

/* Reads from the program's stdout and handles each complete line. Returns the result of read(). */
static ssize_t read_stdout(struct node *n)
{
    struct program *p = &n->program;
    buf_reserve(&p->output, READ_SIZE);
    uint8_t *line = p->output.base, *at = line + p->output.len;
    ssize_t got = read(p->keeper.out, at, READ_SIZE);
    if (got <= 0)
        return got;
    p->spoke = true;
    const uint8_t *end = at + got;
    if (p->probe_ticks > 0) {
        const uint8_t *newline = memchr(at, '\n', (size_t)got);
        report_and_stop(n, OUTPUT_UNFLUSHED,
                        bytes_of(at, (size_t)((newline ? newline : end) - at)));
    }
    for (; (at = memchr(at, '\n', (size_t)(end - at))); line = ++at)
        handle_stdout_line(n, bytes_of(line, (size_t)(at - line)));
    p->output.len += (size_t)got;
    buf_consume(&p->output, (size_t)(line - p->output.base));
    if (p->output.len > PROGRAM_LINE_MAX)
        report_and_stop(n, OUTPUT_TOO_LONG, buf_bytes(&p->output));
    return got;
}

static ssize_t read_stderr(struct node *n)
{
    uint8_t chunk[READ_SIZE];
    ssize_t got = read(n->program.keeper.err, chunk, sizeof chunk);
    if (got <= 0)
        return got;
    host_program_log(n->host, node_moment(n), bytes_of(chunk, (size_t)got));
    struct buf *last = &n->program.last_log;
    buf_append(last, bytes_of(chunk, (size_t)got));
    if (last->len > QUOTE_MAX)
        buf_consume(last, last->len - QUOTE_MAX);
    return got;
}

static void on_readable(uv_poll_t *poll, int status, int events);

static void start_polling_readable(struct node *n, uv_poll_t *poll)
{
    CHECK(uv_poll_start(poll, UV_READABLE, on_readable) == 0);
    loop_noticed(&n->loop);
}

static void resume_reading_output(uv_timer_t *timer)
{
    struct node *n = timer->data;
    start_polling_readable(n, &n->program.out);
    start_polling_readable(n, &n->program.err);
}

/* Reads the program's stdout or stderr. Reading pauses while the observer is behind, because events
 * would otherwise be dropped and the run could not be checked. */
static void on_readable(uv_poll_t *poll, int status, int events)
{
    struct node *n = poll->data;
    struct program *p = &n->program;
    (void)status;
    (void)events;
    bool running = n->phase == NODE_RUNNING, crowded = events_crowded(&n->events);
    if (running && crowded)
        CHECK(uv_timer_start(&p->resume, resume_reading_output, 1, 0) == 0);
    if (!running || crowded || (poll == &p->out ? read_stdout(n) : read_stderr(n)) == 0)
        uv_poll_stop(poll);
}

/* After a limit of Orrery's own, the node stays up without its program, because a node that exits
 * fails the run. */
static void stop_for_files(struct node *n, const char *why, enum stop_reason reason)
{
    struct program *p = &n->program;
    host_program(n->host, node_moment(n),
                 &(struct program_output){
                     .kind = OUTPUT_STOPPED, .text = bytes_str(why), .code = (int)reason});
    if (reason == STOP_FOR_MISTAKE)
        stop_program_and_exit(n, "the program was stopped because of how it used files");
    p->deaf = true;
    uv_timer_stop(&p->tick);
}

/* A call that the filter has suspended can fail with EINTR, even if it otherwise never does. The
 * kernel does not report this, so the program's last words are the only evidence. */
static bool may_have_been_interrupted(const struct program *p, const struct keeper_report *report)
{
    return report->was_watched && report->status != 0 &&
           line_contains(buf_bytes(&p->last_log), strerror(EINTR));
}

static void report_exit(struct node *n, int status)
{
    struct program *p = &n->program;
    if (p->probe_ticks > 0)
        report_and_stop(n, OUTPUT_SILENT, bytes_of(NULL, 0));
    if (p->output.len > 0 && status == 0 && p->unfinished_ticks < UNFINISHED_TICKS)
        report_output(n, OUTPUT_UNFINISHED, truncate_excerpt(buf_bytes(&p->output)));
    bool signaled = WIFSIGNALED(status);
    host_program(n->host, node_moment(n),
                 &(struct program_output){.kind = OUTPUT_EXIT,
                                          .code = signaled ? 0 : WEXITSTATUS(status),
                                          .signal = signaled ? WTERMSIG(status) : 0});
    stop_program_and_exit(n, "the program has exited");
}

static void on_program_exit(uv_poll_t *poll, int status, int events)
{
    struct node *n = poll->data;
    struct program *p = &n->program;
    (void)status;
    (void)events;
    uv_poll_stop(poll);
    if (n->phase != NODE_RUNNING)
        return;
    struct keeper_report report = keeper_report(&p->keeper);
    if (report.error) {
        /* Mention the #! line, because exec() also returns ENOENT if a script's interpreter is
         * missing. */
        report_and_stop(
            n, OUTPUT_NOT_STARTED,
            bytes_str(report.error == ENOENT
                          ? "The program, or the interpreter on its #! line, does not exist."
                          : strerror(report.error)));
    }
    for (int i = 0; i < READS_AT_END && read_stderr(n) > 0; i++)
        ;
    for (int i = 0; i < READS_AT_END && read_stdout(n) > 0; i++)
        ;
    host_program_log_end(n->host, node_moment(n));
    if (*report.why)
        stop_for_files(n, report.why, report.is_mistake ? STOP_FOR_MISTAKE : STOP_AT_LIMIT);
    else if (may_have_been_interrupted(p, &report))
        stop_for_files(n,
                       "exited after a signal had interrupted a system call (EINTR). Orrery may be "
                       "the cause, because file operations can be interrupted while it watches "
                       "them. Install the signal handler with SA_RESTART, or retry the call.",
                       STOP_AT_LIMIT);
    else
        report_exit(n, report.status);
}

/* --- Mistakes detected by timeouts --- */

static ssize_t read_proc(pid_t pid, const char *file, char *text, size_t size)
{
    char path[96];
    snprintf(path, sizeof path, "/proc/%d/task/%d/%s", pid, pid, file);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return -1;
    ssize_t got = read(fd, text, size - 1);
    close(fd);
    text[got > 0 ? got : 0] = '\0';
    return got;
}

static bool is_pipe_empty(int pipe)
{
    int waiting = 0;
    return ioctl(pipe, FIONREAD, &waiting) == 0 && waiting == 0;
}

/* Returns true if the program is certainly idle: it has read all of its input, has one thread and
 * no children, and is blocked reading stdin. */
static bool is_blocked_on_stdin(const struct program *p)
{
    char text[4096], reading[32];
    pid_t pid = p->keeper.program;
    snprintf(reading, sizeof reading, "%d 0x0 ", SYS_read);
    return p->input.len == 0 && is_pipe_empty(p->keeper.in) &&
           read_proc(pid, "syscall", text, sizeof text) > 0 &&
           strncmp(text, reading, strlen(reading)) == 0 &&
           read_proc(pid, "children", text, sizeof text) == 0 &&
           read_proc(pid, "status", text, sizeof text) > 0 && strstr(text, "\nThreads:\t1\n") &&
           is_pipe_empty(p->keeper.out);
}

/* Closes the stdin of an idle program that has not answered `init`. The program then exits and
 * flushes stdout, which reveals whether its reply was stuck in a buffer. */
static void probe_for_unflushed_output(struct program *p)
{
    int null = open("/dev/null", O_WRONLY | O_CLOEXEC);
    if (null < 0)
        return;
    dup2(null, p->keeper.in);
    close(null);
    p->deaf = true;
    p->probe_ticks = 1;
}

static void refill_credit_and_check_timeouts(uv_timer_t *timer)
{
    struct node *n = timer->data;
    struct program *p = &n->program;
    if (n->phase != NODE_RUNNING)
        return;
    add_output_credit(p, CREDIT_PER_TICK);
    if (p->probe_ticks > 0 && p->probe_ticks++ > PROBE_TICKS)
        report_and_stop(n, OUTPUT_SILENT, bytes_of(NULL, 0));
    if (!p->spoke && !p->deaf && !p->blocked && is_blocked_on_stdin(p))
        probe_for_unflushed_output(p);
    if (p->output.len == 0 || !is_pipe_empty(p->keeper.out) ||
        ++p->unfinished_ticks != UNFINISHED_TICKS)
        return;
    /* If the unfinished line is the program's first, stop the program without waiting for `init` to
     * time out. */
    if (!p->wrote_line)
        report_and_stop(n, OUTPUT_UNFINISHED, buf_bytes(&p->output));
    report_output(n, OUTPUT_UNFINISHED, truncate_excerpt(buf_bytes(&p->output)));
}

/* --- the life cycle --- */

void program_open(struct node *n, const char *directory)
{
    struct program *p = &n->program;
    int error = keeper_start(&p->keeper, p->argv, directory);
    if (error) {
        char why[WHY_SIZE];
        snprintf(why, sizeof why, "cannot start the program: %s", strerror(error));
        node_fail(n, 1, why);
    }
    uv_poll_t *polls[] = {&p->in, &p->out, &p->err, &p->end};
    const int fds[] = {p->keeper.in, p->keeper.out, p->keeper.err, p->keeper.socket};
    for (size_t i = 0; i < sizeof fds / sizeof fds[0]; i++) {
        CHECK(uv_poll_init(&n->loop.uv, polls[i], fds[i]) == 0);
        polls[i]->data = n;
    }
    CHECK(uv_timer_init(&n->loop.uv, &p->tick) == 0);
    CHECK(uv_timer_init(&n->loop.uv, &p->resume) == 0);
    p->tick.data = p->resume.data = n;
    p->credit = CREDIT_MAX;
    p->open = true;
}

void program_start(struct node *n)
{
    struct program *p = &n->program;
    if (!p->open)
        return;
    resume_reading_output(&p->resume);
    CHECK(uv_poll_start(&p->end, UV_READABLE, on_program_exit) == 0);
    CHECK(uv_timer_start(&p->tick, refill_credit_and_check_timeouts, TICK_MS, TICK_MS) == 0);
}

void program_close(struct node *n)
{
    struct program *p = &n->program;
    if (!p->open)
        return;
    void *handles[] = {&p->in, &p->out, &p->err, &p->end, &p->tick, &p->resume};
    for (size_t i = 0; i < sizeof handles / sizeof handles[0]; i++)
        uv_close(handles[i], NULL);
    keeper_request_exit(&p->keeper);
    keeper_stop(&p->keeper);
    buf_free(&p->input);
    buf_free(&p->output);
    buf_free(&p->last_log);
}
