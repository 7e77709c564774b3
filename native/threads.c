/* The scheduler. Only one thread runs at a time, and it is never preempted. It loses the processor
 * when it blocks, and may lose it at a call that can wake another thread. The seed then chooses
 * among the threads that can run. When there are none, the step ends and time passes.
 *
 * A blocked call keeps no state outside its thread's registers and wait fields, so the scheduler
 * resumes it by attempting the whole call again. Waking a thread needlessly is therefore harmless,
 * but every event that could end a wait must set `woken`. */
#include "threads.h"

#include "calls.h"
#include "cpu.h"
#include "files.h"
#include "options.h"
#include "steps.h"
#include "timers.h"
#include "world.h"

#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

enum {
    POLLS_BEFORE_PAUSE = 2000,
    POLLS_BETWEEN_PAUSES = 200,
    PAUSES_PER_EXTRA_MS = 16,
    PAUSE_MS_MAX = 10,
};

static struct thread *all_threads[THREADS_MAX];
struct threads threads = {.all = all_threads};

struct thread *thread_new(void)
{
    static int created;
    if (threads.n == THREADS_MAX)
        steps_refuse("it has more than %d threads at once", THREADS_MAX);
    struct thread *t = aligned_alloc(_Alignof(struct thread), sizeof *t);
    if (!t)
        steps_die(SIGKILL);
    *t = (struct thread){.id = world.pid + created++, .signal_stack.ss_flags = SS_DISABLE};
    if (created == 1)
        (void)snprintf(t->name, sizeof t->name, "%.15s", basename(world.executable));
    threads.all[threads.n++] = t;
    return t;
}

struct thread *thread_find(int id)
{
    for (size_t i = 0; i < threads.n; i++)
        if (threads.all[i]->id == id)
            return threads.all[i];
    return NULL;
}

/* Finds a cycle with Brent's algorithm, which saves a state at doubling intervals. */
static bool repeats_poll(struct thread *t, int polls_before)
{
    const uint64_t hash = cpu_hash_state(t);
    if (polls_before > 0 && hash == t->poll_hash)
        return true;
    if ((polls_before ^ t->polls) > polls_before) /* The count has passed a power of two. */
        t->poll_hash = hash;
    return false;
}

/* A thread that keeps polling may be waiting for the clock, which stands still while it runs. After
 * its first pause, it is paused again as soon as it only repeats itself. The pauses grow longer,
 * because each of them costs a step. */
void thread_count_poll(struct thread *t, enum poll_weight weight)
{
    const int before = t->polls;
    t->polls += (int)weight;
    if (t->pauses == 0 ? t->polls < POLLS_BEFORE_PAUSE
                       : t->polls < POLLS_BETWEEN_PAUSES && !repeats_poll(t, before))
        return;
    int pause_ms = 1 + t->pauses / PAUSES_PER_EXTRA_MS;
    t->pauses += pause_ms < PAUSE_MS_MAX;
    t->polls = 0;
    t->state = THREAD_POLLING;
    t->woken = false;
    t->deadline = world.now + pause_ms * MILLISECOND;
}

long thread_wait(struct thread *t, enum wait_reason reason, int64_t timeout, long timeout_result)
{
    t->reason = reason;
    if (t->state == THREAD_WAITING)
        return t->deadline <= world.now ? timeout_result : CALL_BLOCKED;
    if (timeout <= 0) {
        thread_count_poll(t, POLL_FAILED_CALL);
        return timeout_result;
    }
    t->state = THREAD_WAITING;
    t->polls = t->pauses = 0;
    t->deadline = timeout > NEVER / 4 ? NEVER : world.now + timeout;
    return CALL_BLOCKED;
}

long thread_wait_until(struct thread *t, enum wait_reason reason, const struct timespec *time,
                       bool absolute, int clock, long timeout_result)
{
    if (t->state != THREAD_WAITING && !clocks_is_valid_time(time))
        return -EINVAL;
    t->on_wall_clock = absolute && clocks_is_wall_clock(clock);
    return thread_wait(t, reason, clocks_timeout(time, absolute, clock), timeout_result);
}

void threads_wake_file_waiters(void)
{
    for (size_t i = 0; i < threads.n; i++) {
        struct thread *t = threads.all[i];
        if (t->state == THREAD_WAITING && (t->reason == WAIT_FILE || t->reason == WAIT_INPUT))
            t->woken = true;
    }
}

void threads_wake_lock_waiters(void)
{
    for (size_t i = 0; i < threads.n; i++) {
        struct thread *t = threads.all[i];
        t->woken |= t->state == THREAD_WAITING && t->reason == WAIT_LOCK;
    }
}

static long start_thread(const struct thread *parent, const struct call *c)
{
    const long flags = c->arg[0].number;
    if (!(flags & CLONE_THREAD))
        steps_refuse("it starts another process");
    struct thread *t = thread_new();
    t->signal_mask = parent->signal_mask;
    t->affinity = parent->affinity;
    t->in_pool = t->id - world.pid <= NATIVE_PROCESSORS;
    memcpy(t->name, parent->name, sizeof t->name);
    uint32_t *child_id = cpu_clone(t, parent, c);
    if (flags & CLONE_PARENT_SETTID)
        *(int *)c->arg[2].pointer = t->id;
    if (flags & CLONE_CHILD_SETTID)
        *child_id = (uint32_t)t->id;
    if (flags & CLONE_CHILD_CLEARTID)
        t->clear_on_exit = child_id;
    return t->id;
}

static void end_thread(struct thread *t, int code)
{
    futex_abandon_mutexes(t);
    signals_discard_pending(t);
    if (t->clear_on_exit) {
        *t->clear_on_exit = 0;
        (void)futex_wake(t->clear_on_exit, 1);
    }
    size_t kept = 0;
    for (size_t i = 0; i < threads.n; i++)
        if (threads.all[i] != t)
            threads.all[kept++] = threads.all[i];
    threads.n = kept;
    if (kept == 0)
        steps_exit(code);
    free(t);
}

static long control_thread(struct thread *t, const struct call *c)
{
    const int option = c->arg[0].integer;
    char *name = c->arg[1].pointer;
    if (option == PR_SET_NAME)
        (void)snprintf(t->name, sizeof t->name, "%.15s", name);
    else if (option == PR_GET_NAME)
        memcpy(name, t->name, sizeof t->name);
    else
        return options_control_process(c);
    return 0;
}

long threads_call(struct thread *t, const struct call *c)
{
    switch (c->number) {
    case SYS_clone:
        return start_thread(t, c);
    case SYS_execve:
    case SYS_execveat:
        steps_refuse("it starts another process");
    case SYS_wait4:
    case SYS_waitid:
        return -ECHILD;
    case SYS_exit_group:
        steps_exit(c->arg[0].integer);
    case SYS_set_tid_address:
        t->clear_on_exit = c->arg[0].pointer;
        return t->id;
    case SYS_set_robust_list:
        t->robust_list = c->arg[0].pointer;
        return 0;
    case SYS_gettid:
        return t->id;
    case SYS_sched_yield:
        return thread_wait(t, WAIT_TIME, 0, 0);
    case SYS_prctl:
        return control_thread(t, c);
    default:
        return CALL_UNKNOWN;
    }
}

static void stop_waiting(struct thread *t)
{
    if (t->state == THREAD_WAITING)
        t->state = THREAD_READY;
    t->futex = NULL;
    t->on_wall_clock = t->in_transfer = false;
    t->transferred = 0;
}

/* Attempts the call in the thread's registers, and returns whether it has finished. */
static bool attempt_call(struct thread *t)
{
    const struct call c = cpu_read_call(t);
    long result = calls_attempt(t, &c);
    t->woken = false;
    if (result == CALL_BLOCKED)
        return false;
    if (result != -EINTR || !signals_are_pending(t))
        signals_end_call_mask(t);
    stop_waiting(t);
    cpu_set_result(t, result);
    return true;
}

/* SA_RESTART never applies to a wait with a timeout. */
static bool is_restartable(const struct thread *t)
{
    const long number = cpu_read_call(t).number;
    return t->deadline == NEVER && (number == SYS_futex || t->in_transfer);
}

/* Interrupts the thread's wait if it has a signal, and returns whether it had one. */
static bool deliver_pending_signal(struct thread *t)
{
    if (!signals_are_pending(t))
        return false;
    bool interrupted = t->state == THREAD_WAITING && !attempt_call(t);
    const siginfo_t info = signals_take_pending(t);
    if (interrupted) {
        if (t->transferred > 0)
            cpu_set_result(t, (long)t->transferred);
        else if (is_restartable(t) && signals_restart_calls(info.si_signo))
            cpu_repeat_call(t);
        else
            cpu_set_result(t, -EINTR);
        stop_waiting(t);
    }
    t->state = THREAD_READY;
    if (info.si_signo)
        signals_deliver(t, &info);
    return true;
}

static bool can_run(const struct thread *t)
{
    if (t->state == THREAD_READY || signals_are_pending(t))
        return true;
    if (t->state == THREAD_SPINNING)
        return t->spin.epoch != threads.epoch;
    return t->deadline <= world.now || (t->state == THREAD_WAITING && t->woken);
}

/* A polling thread looks again once the other threads have dealt with a new message, so its pause
 * does not delay the reply. Returns whether there was such a thread. */
static bool resume_pollers(void)
{
    bool resumed = false;
    for (size_t i = 0; i < threads.n; i++) {
        struct thread *t = threads.all[i];
        if (t->state == THREAD_POLLING && t->woken) {
            t->state = THREAD_READY;
            resumed = true;
        }
    }
    return resumed;
}

/* Lets time pass until a thread's or a timer's deadline, or until the next message. */
static void wait_for_event(int64_t deadline)
{
    bool awaits_input = false;
    for (size_t i = 0; i < threads.n; i++) {
        const struct thread *t = threads.all[i];
        awaits_input = awaits_input || (t->state == THREAD_WAITING && t->reason == WAIT_INPUT);
        if (t->state != THREAD_SPINNING && t->deadline < deadline)
            deadline = t->deadline;
    }
    if (deadline == NEVER && !awaits_input)
        deadlock_report();
    if (!steps_wait(deadline))
        return;
    for (size_t i = 0; i < threads.n; i++) {
        struct thread *t = threads.all[i];
        if (t->state == THREAD_POLLING || (t->state == THREAD_WAITING && t->reason == WAIT_INPUT))
            t->woken = true;
    }
}

struct thread *threads_choose(void)
{
    static struct thread *candidates[THREADS_MAX];
    for (;;) {
        int64_t next_timer = timers_fire();
        size_t n = 0;
        for (size_t i = 0; i < threads.n; i++)
            if (can_run(threads.all[i]))
                candidates[n++] = threads.all[i];
        if (n == 0) {
            if (!resume_pollers())
                wait_for_event(next_timer);
            continue;
        }
        struct thread *t = candidates[n > 1 ? random_next(&world.order_random) % n : 0];
        if (t->state == THREAD_POLLING)
            t->state = THREAD_READY;
        if (deliver_pending_signal(t) || t->state != THREAD_WAITING || attempt_call(t))
            return t;
    }
}

/* Writing to stderr is no occasion for a switch, so adding a log line does not change a run. */
static bool may_switch_after(const struct call *c)
{
    if (c->number == SYS_write || c->number == SYS_writev)
        return !files_is_log(c->arg[0].integer);
    return c->number == SYS_futex || c->number == SYS_clone || c->number == SYS_sched_yield;
}

struct thread *threads_handle_call(struct thread *t)
{
    const struct call c = cpu_read_call(t);
    if (c.number == SYS_exit) {
        end_thread(t, c.arg[0].integer);
        return threads_choose();
    }
    if (!attempt_call(t) || t->state != THREAD_READY || may_switch_after(&c))
        return threads_choose();
    (void)deliver_pending_signal(t);
    return t;
}
