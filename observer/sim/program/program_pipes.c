#include "sim/program/program_pipes.h"

#include "base/must.h"
#include "base/now.h"
#include "sim/program/program_answer.h"
#include "sim/program/program_process.h"
#include "watch/folder.h"
#include "watch/watch.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* Limits on the time and log output of one step of a user's program. The first step gets more
 * processor time, because it includes loading the program's code. */
enum {
    PROCESSOR_MS_MAX = 2000,
    FIRST_PROCESSOR_MS_MAX = 5000,
    IDLE_MS_MAX = 2000,
    LOG_MAX = 4 << 20,
    SAMPLE_MS = 100,
    FIRST_WAIT_MS = 10,
    CHUNK = 64 << 10,
};

static const char no_room[] =
    "could not run, because the machine has reached its limit on processes, threads, open files or "
    "memory. Use fewer --jobs, or raise the limit.";

struct pipes {
    struct sim_programs interface;
    const char *const *argv;
    char **environment;
    struct sim_program *idle;
    size_t n_busy;
    char writers[PATH_MAX]; /* The folder of watch/writers.h, which is emptied after each run. */
    const char *obstacle;   /* As in struct file_use. */
    char python[PYTHON_VERSION_MAX];
};

struct sim_program {
    struct pipes *all;
    struct sim_program *next; /* The next program in the idle list. */
    struct program_process process;
    char folder[PATH_MAX];
    struct file_use files; /* It is valid once `folder` is set. */
    /* True if the program can reset its state, which is cheaper than starting a new process. */
    bool resets;
    bool fresh; /* True if the next step is the first since the node started or restarted. */
    bool untimed;
    bool silent; /* True if the program has turned out not to speak the step protocol. */
    struct buf input, output, log;
};

/* The state of one request to the program while its answer is pending. */
struct exchange {
    struct sim_program *p;
    struct answer answer;
    uint64_t processor_ms_max;
    size_t written;
    bool waited, out_closed, err_closed;
    bool listener_closed; /* Every process that had the filter has ended. */
    uint64_t next_sample_ns, samples, first_processor_ms, last_processor_ms, idle_ms;
};

/* Returns the number of bytes read, 0 at the end of the stream, or -1 if there are none yet. */
static ssize_t read_into(int fd, struct buf *into)
{
    buf_reserve(into, CHUNK);
    ssize_t n = read(fd, into->base + into->len, CHUNK);
    into->len += n > 0 ? (size_t)n : 0;
    return n;
}

static bool read_output(struct exchange *x)
{
    struct buf *output = &x->p->output;
    ssize_t n = read_into(x->p->process.out, output);
    x->out_closed = n == 0;
    answer_read(&x->answer, buf_bytes(output));
    return n > 0;
}

/* Reads a chunk of the program's stderr. Returns whether there may be more to read. */
static bool read_stderr_chunk(struct exchange *x)
{
    struct buf *log = &x->p->log;
    ssize_t n = read_into(x->p->process.err, log);
    x->err_closed = n == 0;
    if (log->len <= LOG_MAX)
        return n == CHUNK;
    log->len = LOG_MAX;
    log->base[LOG_MAX - 1] = '\n';
    return false;
}

static void write_input(struct exchange *x)
{
    const struct buf *input = &x->p->input;
    ssize_t n = write(x->p->process.in, input->base + x->written, input->len - x->written);
    if (n > 0)
        x->written += (size_t)n;
    else if (errno != EAGAIN && errno != EINTR)
        /* Discard the remaining input, because the program has closed its stdin or exited. */
        x->written = input->len;
}

/* Enforces the step's time limits. Time spent waiting for a processor does not count, so that a
 * busy machine does not fail the program. */
static void check_time_limits(struct exchange *x)
{
    struct program_usage usage = program_process_usage(&x->p->process);
    if (x->samples++ == 0)
        x->first_processor_ms = usage.processor_ms;
    if (!usage.runnable && usage.processor_ms <= x->last_processor_ms)
        x->idle_ms += SAMPLE_MS;
    x->last_processor_ms = usage.processor_ms;
    bool loops = usage.processor_ms > x->first_processor_ms + x->processor_ms_max;
    if (!loops && x->idle_ms < IDLE_MS_MAX)
        return;
    if (x->answer.greeting)
        answer_refuse_silence(&x->answer);
    else if (loops)
        answer_give_up(
            &x->answer, STEP_LIMIT,
            "reached the simulator's limit of %" PRIu64
            " s of processor time on one input. Look for an endless "
            "loop. The simulator does not preempt a program, so a loop that polls without sleeping "
            "keeps other goroutines, threads and timers from running. Make such a loop sleep, or "
            "test on real processes with --real.",
            x->processor_ms_max / 1000);
    else
        answer_give_up(
            &x->answer, STEP_LIMIT,
            "blocked for %d s in a call that the simulator does not control. It may be waiting for "
            "a pipe, a socket, a lock or the real clock. Use a queue or a timer instead, or test "
            "on real processes with --real.",
            IDLE_MS_MAX / 1000);
}

static void handle_exit(struct exchange *x)
{
    while (!x->answer.over && read_output(x)) {
    }
    if (!x->answer.over)
        x->answer.step->end = STEP_EXITED;
    x->answer.over = true;
}

static void handle_file_call(struct exchange *x)
{
    struct file_use *files = &x->p->files;
    files->started = !x->answer.greeting;
    watch_handle_call(x->p->process.listener, files, true);
}

static void stop_for_files(struct file_use *files, struct answer *answer)
{
    if (*files->why)
        answer_give_up(answer, files->is_mistake ? STEP_STOPPED : STEP_LIMIT, "%s", files->why);
    files->why[0] = 0;
    files->is_mistake = false;
}

static void poll_and_service_program(struct exchange *x)
{
    const struct program_process *process = &x->p->process;
    /* The first wait ignores stderr, because waking up for each log line costs two context
     * switches. That wait is short, in case the log fills its pipe. */
    struct pollfd fds[] = {{x->out_closed ? -1 : process->out, POLLIN, 0},
                           {x->err_closed || !x->waited ? -1 : process->err, POLLIN, 0},
                           {x->written < x->p->input.len ? process->in : -1, POLLOUT, 0},
                           {x->listener_closed ? -1 : process->listener, POLLIN, 0}};
    /* Poll only briefly once stdout has closed, because the program is about to exit. */
    (void)poll(fds, 4, x->out_closed ? 1 : x->waited ? SAMPLE_MS : FIRST_WAIT_MS);
    x->waited = true;
    if (fds[2].revents)
        write_input(x);
    if (fds[1].revents)
        (void)read_stderr_chunk(x);
    if (fds[0].revents)
        (void)read_output(x);
    if (fds[3].revents & POLLIN)
        handle_file_call(x);
    x->listener_closed |= fds[3].revents & POLLHUP;
    if (x->p->files.obstacle && x->answer.over && !x->answer.greeting)
        file_use_check_unwatched(&x->p->files, process->pid);
    stop_for_files(&x->p->files, &x->answer);
    bool due = !x->answer.over && now_awake() >= x->next_sample_ns;
    if (!x->answer.over && (due || x->out_closed) && program_process_has_exited(process)) {
        handle_exit(x);
    } else if (due) {
        if (x->answer.greeting || !x->p->untimed)
            check_time_limits(x);
        x->next_sample_ns = now_awake() + SAMPLE_MS * NSEC_PER_MS;
    }
}

/* Blames a failed step on the machine if it seems to have run out of processes or memory. A runtime
 * that cannot start its threads crashes or hangs even if the program is correct. */
static void detect_resource_exhaustion(struct exchange *x)
{
    if (x->p->fresh && !program_process_has_room())
        answer_give_up(&x->answer, STEP_LIMIT, "%s", no_room);
    else if (x->answer.step->signal == SIGKILL)
        answer_give_up(&x->answer, STEP_LIMIT,
                       "was ended by SIGKILL, perhaps because the machine ran out of memory. Use "
                       "fewer --jobs, or check how much memory the program needs.");
}

/* Sends p->input to the program and waits for its answer. Kills the process if the step does not
 * end normally. */
static void send_input_and_await_reply(struct sim_program *p, bool greeting,
                                       struct program_step *step)
{
    struct exchange x = {.p = p,
                         .answer = {.step = step, .greeting = greeting},
                         .processor_ms_max = p->fresh ? FIRST_PROCESSOR_MS_MAX : PROCESSOR_MS_MAX,
                         .next_sample_ns = now_awake() + SAMPLE_MS * NSEC_PER_MS};
    *step = (struct program_step){.wake = NSEC_NEVER};
    buf_clear(&p->output);
    if (p->input.len > 0)
        write_input(&x);
    while (!x.answer.over)
        poll_and_service_program(&x);
    while (read_stderr_chunk(&x)) {
    }
    buf_clear(&p->input);
    p->resets = greeting ? x.answer.resets : p->resets;
    p->silent = x.answer.silent;
    if (*x.answer.python)
        memcpy(p->all->python, x.answer.python, PYTHON_VERSION_MAX);
    step->lines = bytes_of(p->output.base, x.answer.line_start);
    step->log = buf_bytes(&p->log);
    if (step->end == STEP_DONE)
        return;
    int status = program_process_end(&p->process);
    if (step->end == STEP_EXITED && WIFSIGNALED(status))
        step->signal = WTERMSIG(status);
    else if (step->end == STEP_EXITED)
        step->code = WEXITSTATUS(status);
    detect_resource_exhaustion(&x);
}

static bool make_temporary_folder(char path[PATH_MAX])
{
    const char *temporary = getenv("TMPDIR");
    (void)snprintf(path, PATH_MAX, "%s/orrery-node-XXXXXX",
                   temporary && *temporary == '/' ? temporary : "/tmp");
    if (!mkdtemp(path))
        path[0] = 0;
    return path[0] != 0;
}

static void remove_folders(struct sim_program *p)
{
    char logs[PATH_MAX + sizeof SYNCED_SUFFIX];
    (void)snprintf(logs, sizeof logs, "%s" SYNCED_SUFFIX, p->folder);
    synced_files_close(&p->files.synced);
    folder_empty(logs);
    (void)rmdir(logs);
    (void)rmdir(p->folder);
    p->folder[0] = 0;
}

static int make_folders(struct sim_program *p)
{
    if ((!p->all->writers[0] && !make_temporary_folder(p->all->writers)) ||
        !make_temporary_folder(p->folder))
        return errno;
    p->files.writers = (struct writers){p->all->writers, p->folder};
    if (synced_files_open(&p->files.synced, p->folder))
        return 0;
    const int error = errno;
    remove_folders(p);
    return error;
}

static void start_process(struct sim_program *p, struct program_step *step)
{
    int error = p->folder[0] ? 0 : make_folders(p);
    p->files.obstacle = p->all->obstacle;
    p->files.started = false;
    if (!error)
        error = program_process_start(&p->process, p->all->argv, p->all->environment, p->folder,
                                      &p->files);
    if (!error) {
        send_input_and_await_reply(p, true, step);
        return;
    }
    bool exhausted = error == EAGAIN || error == ENOMEM || error == EMFILE || error == ENFILE;
    *step = (struct program_step){.end = exhausted ? STEP_LIMIT : STEP_UNSUPPORTED};
    if (exhausted)
        (void)snprintf(step->why, sizeof step->why, "%s", no_room);
    else
        (void)snprintf(step->why, sizeof step->why, "could not be started: %s.", strerror(error));
}

/* Resets the program and waits for the line in which it announces that it is ready. Starts a new
 * process if a reset is not possible. */
static void reset_or_start_process(struct sim_program *p, struct program_step *step)
{
    if (p->process.pid && p->resets) {
        buf_printf(&p->input, "{\"reset\":true}\n");
        send_input_and_await_reply(p, true, step);
        buf_clear(&p->log); /* Discard any log output from before the reset. */
        if (step->end == STEP_DONE)
            return;
    }
    if (p->process.pid)
        (void)program_process_end(&p->process);
    start_process(p, step);
    if (p->files.obstacle && !p->all->obstacle) { /* The program cannot run under the filter. */
        p->all->obstacle = p->files.obstacle;
        buf_clear(&p->log);
        start_process(p, step);
    }
}

/* Every step needs two numbers, and printf() would take ten times as long to format them. */
static void put_decimal(uint64_t number, struct buf *into)
{
    char digits[20];
    size_t at = sizeof digits;
    do {
        digits[--at] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    buf_append(into, bytes_of(digits + at, sizeof digits - at));
}

void program_input_print(const struct program_input *in, bool first, struct buf *into)
{
    const int64_t wall_us = in->wall_ns / 1000;
    buf_append(into, bytes_str("{\"now\":"));
    put_decimal(program_clock_us(in), into);
    buf_append(into, bytes_str(wall_us < 0 ? ",\"wall\":-" : ",\"wall\":"));
    put_decimal((uint64_t)(wall_us < 0 ? -wall_us : wall_us), into);
    if (first)
        buf_printf(into, ",\"seed\":%" PRIu64, in->seed);
    buf_append(into, bytes_str(in->line.len ? "," : "}"));
    if (in->line.len)
        buf_append(into, bytes_of(in->line.base + 1, in->line.len - 1));
    buf_append(into, bytes_str("\n"));
}

static void run_program_step(struct sim_program *p, const struct program_input *in,
                             struct program_step *out)
{
    uint32_t scheduling_rules = 0;
    buf_clear(&p->log);
    if (*p->files.why) { /* A power failure could not be carried out. */
        *out = (struct program_step){0};
        stop_for_files(&p->files, &(struct answer){.step = out});
        return;
    }
    if (p->fresh) {
        reset_or_start_process(p, out);
        if (out->end != STEP_DONE)
            return;
        if (p->files.obstacle)
            file_use_start_unwatched(&p->files);
        scheduling_rules = out->scheduling_rules;
    }
    program_input_print(in, p->fresh, &p->input);
    p->untimed = in->untimed;
    send_input_and_await_reply(p, false, out);
    p->fresh = false;
    out->scheduling_rules = scheduling_rules;
    out->wake = program_wake_time(in, out->wake);
}

static struct sim_program *acquire_program(struct sim_programs *interface, struct sim_program *p)
{
    struct pipes *all = (struct pipes *)(void *)interface;
    all->n_busy += !p;
    if (!p && all->idle) {
        p = all->idle;
        all->idle = p->next;
    }
    if (!p)
        p = must_alloc(1, sizeof *p);
    p->all = all;
    p->fresh = true;
    return p;
}

static void return_program_to_pool(struct sim_programs *interface, struct sim_program *p)
{
    struct pipes *all = (struct pipes *)(void *)interface;
    if (p->folder[0])
        synced_files_clear(&p->files.synced);
    p->files.why[0] = 0;
    if (--all->n_busy == 0 && all->writers[0])
        folder_empty(all->writers);
    p->next = all->idle;
    all->idle = p;
}

static bool has_files(const struct sim_program *p)
{
    return p->folder[0] && folder_has_files(p->folder);
}

static bool lose_power(struct sim_program *p, bool keeps_synced)
{
    const bool had_files = has_files(p);
    if (p->folder[0])
        file_use_lose_power(&p->files, keeps_synced);
    /* A reset may flush old buffers into the restored files. It may also skip the start of main(),
     * where the program could have opened them. */
    p->resets &= !(keeps_synced && (had_files || has_files(p)));
    return had_files && !*p->files.why;
}

static struct sim_programs *new_pipes(const char *const *argv, bool replay)
{
    struct pipes *all = must_alloc(1, sizeof *all);
    (void)signal(SIGPIPE, SIG_IGN); /* Survive a write to a program that has exited. */
    all->interface = (struct sim_programs){.start = acquire_program,
                                           .step = run_program_step,
                                           .stop = return_program_to_pool,
                                           .has_files = has_files,
                                           .lose_power = lose_power};
    all->argv = argv;
    all->obstacle = watch_find_obstacle();
    all->environment = program_environment(replay);
    return &all->interface;
}

struct sim_programs *program_pipes_new(const char *const *argv)
{
    return new_pipes(argv, false);
}

struct sim_programs *program_pipes_for_replay(const char *const *argv)
{
    return new_pipes(argv, true);
}

enum greeting program_pipes_greet(const char *const *argv, char why[STEP_WHY_MAX])
{
    struct program_step step;
    struct sim_programs *programs = program_pipes_new(argv);
    struct sim_program *p = acquire_program(programs, NULL);
    reset_or_start_process(p, &step);
    enum greeting greeting = step.end == STEP_DONE ? GREETING_RECEIVED
                             : p->silent           ? GREETING_MISSING
                                                   : GREETING_FAILED;
    memcpy(why, step.why, STEP_WHY_MAX);
    return_program_to_pool(programs, p);
    program_pipes_free(programs);
    return greeting;
}

const char *program_pipes_folder(const struct sim_program *p)
{
    return p->folder;
}

const char *program_pipes_python(const struct sim_programs *programs)
{
    return ((const struct pipes *)(const void *)programs)->python;
}

void program_pipes_free(struct sim_programs *programs)
{
    struct pipes *all = (struct pipes *)(void *)programs;
    for (struct sim_program *p; (p = all->idle);) {
        all->idle = p->next;
        if (p->process.pid)
            (void)program_process_end(&p->process);
        if (p->folder[0])
            remove_folders(p);
        buf_free(&p->input);
        buf_free(&p->output);
        buf_free(&p->log);
        free(p);
    }
    if (all->writers[0])
        (void)rmdir(all->writers);
    for (char **variable = all->environment; *variable; variable++)
        free(*variable);
    free(all->environment);
    free(all);
}
