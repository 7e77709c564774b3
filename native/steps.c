/* A step lasts until no thread can run. The program's output is buffered until then, so a step
 * usually costs one read and one write.
 *
 * The simulator receives only whole lines of stdout, because the line that ends a step must not
 * land in the middle of a message. The clock never runs backward, and it is never more than LEAD
 * ahead of the simulator's clock.
 *
 * Most programs only read() their input, so it is copied straight to them. It goes through a real
 * pipe from the moment that the program does anything else with it, such as polling. */
#include "steps.h"

#include "calls.h"
#include "threads.h"
#include "world.h"

#include <inttypes.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The monotonic clock starts here, because Go aborts if it reads zero. */
#define ORIGIN (3600 * SECOND)
/* A deadline within LEAD is reached in the same step, and no step asks to be woken sooner than
 * SLACK. Otherwise, each of the 20 us sleeps of Go's runtime would cost a step. */
#define LEAD  (50 * MICROSECOND)
#define SLACK MILLISECOND
/* A timer fires up to this much too late, as it does on Linux. */
#define LATENESS (50 * MICROSECOND)
/* NATIVE_UNREAD_INPUT and NATIVE_BLOCKED_WORKERS quote this duration. */
#define UNREAD_WARNING (500 * MILLISECOND)

/* The launcher's own descriptors lie above those of the program. */
enum { STEPS_FD = FILES_MAX, OUTPUT_FD, LOG_FD, FEED_FD };
enum { BUFFERED_MAX = 1 << 20, TEXT_MAX = 400 };

struct buffer {
    char *base;
    size_t size, capacity;
};

static struct buffer input, output, errors; /* `input` holds what has not entered the pipe. */
static bool input_uses_pipe, log_line_is_open;
static FILE *steps;
static bool *reset_flag;
static int64_t step_time;
static size_t unread;
static const char *omitted_event;
static int64_t warn_at = NEVER;
static int64_t silent_since = NEVER; /* When the first message after the last output arrived. */

static void append(struct buffer *b, const void *data, size_t size)
{
    if (size == 0)
        return;
    if (b->size + size > b->capacity) {
        b->capacity = 2 * (b->size + size);
        char *grown = realloc(b->base, b->capacity);
        if (!grown)
            steps_die(SIGKILL);
        b->base = grown;
    }
    memcpy(b->base + b->size, data, size);
    b->size += size;
}

/* Writes as much of the first `size` bytes as the descriptor takes, and returns that amount. */
static size_t drain(struct buffer *b, size_t size, int fd)
{
    size_t done = 0;
    for (ssize_t n; done < size && (n = write(fd, b->base + done, size - done)) > 0;)
        done += (size_t)n;
    b->size -= done;
    if (done > 0)
        memmove(b->base, b->base + done, b->size);
    return done;
}

static size_t size_of_whole_lines(void)
{
    const char *last = output.size ? memrchr(output.base, '\n', output.size) : NULL;
    return last ? (size_t)(last + 1 - output.base) : 0;
}

void steps_flush(void)
{
    (void)drain(&errors, errors.size, LOG_FD);
    (void)drain(&output, size_of_whole_lines(), OUTPUT_FD);
}

/* Sends a line of the protocol after the program's whole lines, and before an unfinished one. */
static void send_line(const char *line)
{
    size_t whole = size_of_whole_lines(), unfinished = output.size - whole, size = strlen(line);
    append(&output, line, size);
    memmove(output.base + whole + size, output.base + whole, unfinished);
    memcpy(output.base + whole, line, size);
    steps_flush();
}

void steps_write(int stream, const void *data, size_t size)
{
    struct buffer *b = stream == STDOUT_FILENO ? &output : &errors;
    append(b, data, size);
    if (b == &output)
        silent_since = NEVER;
    if (b == &errors && size > 0)
        log_line_is_open = errors.base[errors.size - 1] != '\n';
    /* An endless line is passed on too, so that the simulator can enforce its limit. */
    if (b->size > 8 * (size_t)BUFFERED_MAX)
        (void)drain(b, b->size, b == &output ? OUTPUT_FD : LOG_FD);
    else if (world.debugging || (b->size > BUFFERED_MAX && memchr(data, '\n', size)))
        steps_flush();
}

void steps_end_log_line(void)
{
    if (log_line_is_open)
        steps_write(STDERR_FILENO, "\n", 1);
}

void steps_log(const char *format, ...)
{
    char text[TEXT_MAX];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    steps_write(STDERR_FILENO, text, strlen(text));
}

void steps_warn(const char *format, ...)
{
    static struct buffer given;
    char feature[TEXT_MAX / 2];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(feature, sizeof feature, format, arguments);
    va_end(arguments);
    const size_t size = strlen(feature) + 1;
    if (given.size > 0 && memmem(given.base, given.size, feature, size))
        return;
    append(&given, feature, size);
    steps_end_log_line();
    steps_log(NATIVE_WARNING "%s has no effect in the simulator\n", feature);
}

void steps_omit_event(const char *feature)
{
    omitted_event = feature;
    steps_warn("%s", feature);
}

void steps_refuse_if_event_omitted(void)
{
    if (omitted_event)
        steps_refuse("it may be waiting for an event from %s, which is not simulated",
                     omitted_event);
}

void steps_exit(int code)
{
    steps_flush();
    _exit(code);
}

void steps_die(int signal_number)
{
    sigset_t others;
    steps_flush();
    (void)signal(signal_number, SIG_DFL);
    (void)sigfillset(&others);
    (void)sigdelset(&others, signal_number);
    (void)sigprocmask(SIG_SETMASK, &others, NULL);
    (void)raise(signal_number);
    _exit(128 + signal_number);
}

void steps_refuse(const char *format, ...)
{
    char reason[TEXT_MAX], line[TEXT_MAX + 20];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(reason, sizeof reason, format, arguments);
    va_end(arguments);
    (void)snprintf(line, sizeof line, "{\"unsupported\":\"%s\"}\n", reason);
    send_line(line);
    _exit(2);
}

/* The assembler comments keep the compiler from merging these functions or dropping their calls. */
__attribute__((noinline)) void orrery_step(void)
{
    __asm__ volatile("# step" ::: "memory");
}

__attribute__((noinline)) void orrery_thread_failed(void)
{
    __asm__ volatile("# failed" ::: "memory");
}

size_t steps_unread_input(void)
{
    return unread;
}

static bool fill_pipe(void)
{
    return input_uses_pipe && drain(&input, input.size, FEED_FD) > 0;
}

void steps_use_pipe(void)
{
    input_uses_pipe = true;
    (void)fill_pipe();
}

size_t steps_copy_input(void *into, size_t size)
{
    if (input_uses_pipe || size < input.size || input.size == 0)
        return 0;
    size = input.size;
    memcpy(into, input.base, size);
    input.size = 0;
    return size;
}

bool steps_input_was_read(size_t size)
{
    unread -= size < unread ? size : unread;
    warn_at = unread ? world.now + UNREAD_WARNING : NEVER;
    return fill_pipe();
}

/* Parses a number and moves past it, if the text at `*at` starts with `prefix`. */
static bool parse_field(char **at, const char *prefix, int64_t *value)
{
    if (strncmp(*at, prefix, strlen(prefix)) != 0)
        return false;
    *value = strtoll(*at + strlen(prefix), at, 10);
    return true;
}

static void seed_world(uint64_t seed, bool fresh_boot)
{
    enum { FIRST_PID = 1000, PIDS = 2000000 };
    world.data_random = random_next(&seed);
    world.order_random = random_next(&seed);
    world.pid = FIRST_PID + (int)(random_next(&seed) % PIDS);
    world.time_random = random_next(&seed);
    world.started = world.now;
    if (fresh_boot) {
        world.pid = FIRST_PID;
        world.time_random = 0; /* The clock's last digits must repeat too. */
    }
}

/* Programs use the clock's last digits as a random source, so they must vary. Steps have whole
 * microseconds, so the added nanoseconds cannot change the order of two nodes' timestamps. */
static int64_t draw_delay(int64_t limit)
{
    return (int64_t)(random_next(&world.time_random) % (uint64_t)limit);
}

/* Returns whether the step has a message. */
static bool read_step(void)
{
    static char *line;
    static size_t capacity;
    int64_t now_us, wall_us, seed;
    ssize_t size = getline(&line, &capacity, steps);
    char *at = line;
    if (size <= 0 || !parse_field(&at, "{\"now\":", &now_us) ||
        !parse_field(&at, ",\"wall\":", &wall_us)) {
        *reset_flag = size > 0;
        _exit(0);
    }
    step_time = ORIGIN + now_us * MICROSECOND;
    const int64_t wall_jump = wall_us * MICROSECOND - step_time - world.wall_offset;
    world.wall_offset += wall_jump;
    world.now = step_time > world.now ? step_time : world.now;
    if (parse_field(&at, ",\"seed\":", &seed))
        seed_world((uint64_t)seed, now_us == FRESH_BOOT_US);
    const int64_t now = step_time + draw_delay(MICROSECOND);
    world.now = now > world.now ? now : world.now + 1;
    if (wall_jump)
        clocks_follow_jump(wall_jump);
    if (*at != ',')
        return false;
    *at = '{';
    silent_since = silent_since == NEVER ? world.now : silent_since;
    warn_at = unread ? warn_at : world.now + UNREAD_WARNING;
    unread += (size_t)(line + size - at);
    append(&input, at, (size_t)(line + size - at));
    (void)fill_pipe();
    return true;
}

void steps_open(bool *wants_reset)
{
    reset_flag = wants_reset;
    closefrom(STDERR_FILENO + 1);
    if (dup2(STDIN_FILENO, STEPS_FD) < 0 || dup2(STDOUT_FILENO, OUTPUT_FD) < 0 ||
        dup2(STDERR_FILENO, LOG_FD) < 0 || dup2(STDERR_FILENO, FEED_FD) < 0 ||
        !(steps = fdopen(STEPS_FD, "r"))) {
        (void)puts("{\"unsupported\":\"the limit on open files (ulimit -n) is below 1024\"}");
        exit(2);
    }
}

void steps_greet(int feed)
{
    char greeting[TEXT_MAX];
    (void)dup2(feed, FEED_FD);
    close(feed);
    (void)snprintf(greeting, sizeof greeting, "{\"step\":1,\"reset\":true,\"rules\":%d}\n",
                   SCHEDULING_RULES);
    send_line(greeting);
    (void)read_step();
}

/* Returns when the workers must be looked at again. The warning appears once in an incarnation. */
static int64_t watch_workers(void)
{
    static bool warned;
    if (warned || silent_since == NEVER || !deadlock_pool_is_blocked())
        return NEVER;
    if (world.now < silent_since + UNREAD_WARNING)
        return silent_since + UNREAD_WARNING;
    steps_end_log_line();
    steps_log(NATIVE_BLOCKED_WORKERS "\n");
    warned = true;
    return NEVER;
}

bool steps_wait(int64_t deadline)
{
    char done[64] = "{\"done\":true}\n";
    if (deadline <= step_time + LEAD) {
        world.now = deadline;
        return false;
    }
    if (warn_at <= world.now) {
        steps_refuse_if_event_omitted();
        steps_log(NATIVE_UNREAD_INPUT "\n");
        warn_at = NEVER;
    }
    const int64_t next_look = watch_workers();
    deadline = next_look < deadline ? next_look : deadline;
    deadline = warn_at < deadline ? warn_at : deadline;
    deadline = deadline < step_time + SLACK ? step_time + SLACK : deadline;
    if (deadline != NEVER)
        (void)snprintf(done, sizeof done, "{\"done\":true,\"wake\":%" PRId64 "}\n",
                       (deadline + draw_delay(LATENESS) - ORIGIN + MICROSECOND - 1) / MICROSECOND);
    send_line(done);
    bool has_message = read_step();
    orrery_step();
    return has_message;
}
