/* The program's signal handlers and masks exist only in the launcher's tables. The kernel knows
 * just the launcher's own handler, so the program cannot block or replace it.
 *
 * A signal comes from a faulting instruction, or from the program's own threads or timers, so it
 * arrives at the same point in every run. Java needs the first kind for its null checks, and Go
 * needs the second kind to stop goroutines. */
#include "calls.h"
#include "cpu.h"
#include "steps.h"
#include "threads.h"
#include "timers.h"
#include "world.h"

#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>

enum { SIGNAL_MAX = 64, HANDLER_DEFAULT = 0, HANDLER_IGNORE = 1 };

static struct signal_action actions[SIGNAL_MAX + 1];
static uint64_t pending_for_process; /* Every thread blocked these signals when they were sent. */

/* All pending signals, oldest first. A bit in a set of pending signals means that the queue has at
 * least one entry for that set and number. */
static struct queued_signal {
    const uint64_t *set;
    siginfo_t info;
} * queue;
static size_t queue_length;

static uint64_t bit_of(int signal_number)
{
    return UINT64_C(1) << (signal_number - 1);
}

static bool is_ignored(int number)
{
    if (actions[number].handler == HANDLER_DEFAULT)
        return number == SIGURG || number == SIGCHLD || number == SIGWINCH || number == SIGCONT;
    return actions[number].handler == HANDLER_IGNORE;
}

/* Returns the position of the oldest such signal, or the queue's length if there is none. */
static size_t find_queued(const uint64_t *set, int number)
{
    size_t i = 0;
    while (i < queue_length && (queue[i].set != set || queue[i].info.si_signo != number))
        i++;
    return i;
}

static void enqueue(uint64_t *set, const siginfo_t *info)
{
    struct queued_signal *grown = realloc(queue, (queue_length + 1) * sizeof *queue);
    if (!grown)
        steps_die(SIGKILL);
    queue = grown;
    queue[queue_length++] = (struct queued_signal){set, *info};
    *set |= bit_of(info->si_signo);
}

static siginfo_t take_from(struct thread *t, uint64_t set)
{
    uint64_t *pending = t->pending_signals & set ? &t->pending_signals : &pending_for_process;
    const int number = __builtin_ffsll((long long)(*pending & set));
    if (!number)
        return (siginfo_t){0};
    const size_t i = find_queued(pending, number);
    const siginfo_t info = queue[i].info;
    queue_length--;
    for (size_t k = i; k < queue_length; k++)
        queue[k] = queue[k + 1];
    if (find_queued(pending, number) == queue_length)
        *pending &= ~bit_of(number);
    if (info.si_code == SI_TIMER)
        timers_note_accepted(&info);
    return info;
}

void signals_discard_pending(struct thread *t)
{
    while (t->pending_signals)
        (void)take_from(t, t->pending_signals);
}

siginfo_t signals_take_pending(struct thread *t)
{
    return take_from(t, ~t->signal_mask);
}

bool signals_are_pending(const struct thread *t)
{
    return (t->pending_signals | pending_for_process) & ~t->signal_mask;
}

/* An ignored signal stays pending only while it is blocked, because sigwait() may want it. */
bool signals_drop_ignored(struct thread *t)
{
    bool dropped = false;
    for (int number = 1; number <= SIGNAL_MAX && signals_are_pending(t); number++)
        while (is_ignored(number) && take_from(t, bit_of(number) & ~t->signal_mask).si_signo)
            dropped = true;
    return dropped;
}

static uint64_t without_unblockable(uint64_t mask)
{
    return mask & ~(bit_of(SIGKILL) | bit_of(SIGSTOP));
}

static void set_mask(struct thread *t, uint64_t mask)
{
    t->signal_mask = without_unblockable(mask);
    (void)signals_drop_ignored(t);
}

void signals_set_call_mask(struct thread *t, const uint64_t *mask)
{
    if (!mask || t->has_call_mask)
        return;
    t->usual_mask = t->signal_mask;
    t->has_call_mask = true;
    t->signal_mask = without_unblockable(*mask);
}

void signals_end_call_mask(struct thread *t)
{
    if (t->has_call_mask)
        set_mask(t, t->usual_mask);
    t->has_call_mask = false;
}

bool signals_restart_calls(int signal_number)
{
    return actions[signal_number].flags & SA_RESTART;
}

void signals_deliver(struct thread *t, const siginfo_t *info)
{
    const int number = info->si_signo;
    struct signal_action *action = &actions[number];
    /* Only a fault can arrive while it is blocked, and the kernel would end the program too. */
    if (action->handler <= HANDLER_IGNORE || t->signal_mask & bit_of(number)) {
        cpu_show_failed_thread(t);
        steps_die(number);
    }
    /* The handler runs with the mask of an interrupted ppoll(), but returns to the usual one. */
    const uint64_t mask = t->signal_mask;
    signals_end_call_mask(t);
    cpu_enter_handler(t, action, info);
    t->signal_mask = mask | action->mask | (action->flags & SA_NODEFER ? 0 : bit_of(number));
    if (action->flags & SA_RESETHAND)
        action->handler = HANDLER_DEFAULT;
}

static bool waits_for_signal(const struct thread *t)
{
    return t->state == THREAD_WAITING && t->reason == WAIT_SIGNAL;
}

/* Returns the first thread that does not block the signal, or NULL. */
static struct thread *choose_recipient(int number)
{
    for (size_t i = 0; i < threads.n; i++) {
        struct thread *t = threads.all[i];
        if (!(t->signal_mask & bit_of(number)))
            return t;
    }
    return NULL;
}

/* Returns whether a pending signal stands for the new one too. Linux queues every real-time signal,
 * but a timer has at most one signal pending, which counts the further expirations. */
static bool merge(const uint64_t *set, const siginfo_t *info)
{
    if (info->si_code != SI_TIMER)
        return info->si_signo < __SIGRTMIN && *set & bit_of(info->si_signo);
    for (size_t i = 0; i < queue_length; i++) {
        siginfo_t *pending = &queue[i].info;
        if (pending->si_code == SI_TIMER && pending->si_timerid == info->si_timerid &&
            pending->si_signo == info->si_signo && pending->si_ptr == info->si_ptr) {
            const int64_t overruns = (int64_t)pending->si_overrun + 1 + info->si_overrun;
            pending->si_overrun = overruns < INT_MAX ? (int)overruns : INT_MAX;
            return true;
        }
    }
    return false;
}

long signals_send_info(struct thread *to, siginfo_t info)
{
    const int number = info.si_signo;
    if (number <= 0 || number > SIGNAL_MAX)
        return number ? -EINVAL : 0;
    to = to ? to : choose_recipient(number);
    if (is_ignored(number) && to && !(to->signal_mask & bit_of(number)))
        return 0;
    uint64_t *pending = to ? &to->pending_signals : &pending_for_process;
    if (!merge(pending, &info))
        enqueue(pending, &info);
    for (size_t i = 0; i < threads.n; i++)
        threads.all[i]->woken |= (!to || threads.all[i] == to) && waits_for_signal(threads.all[i]);
    return 0;
}

long signals_send(struct thread *to, int number, int code)
{
    siginfo_t info = {.si_signo = number, .si_code = code};
    info.si_pid = world.pid;
    return signals_send_info(to, info);
}

/* Carries out sigqueue(), or pthread_sigqueue() if there is a thread ID. */
static long send_with_value(int process, int thread_id, int number, siginfo_t info)
{
    struct thread *to = thread_id ? thread_find(thread_id) : NULL;
    info.si_signo = number;
    return process != world.pid || (thread_id && !to) ? -ESRCH : signals_send_info(to, info);
}

static long send_to_thread(int id, int number)
{
    struct thread *to = thread_find(id);
    return to ? signals_send(to, number, SI_TKILL) : -ESRCH;
}

/* Stores `*value` in `*previous`, and replaces it with `*next`. Both pointers may be NULL or equal.
 */
static long exchange(void *value, size_t size, const void *next, void *previous)
{
    union {
        struct signal_action action;
        stack_t stack;
    } before;
    memcpy(&before, value, size);
    if (next)
        memcpy(value, next, size);
    if (previous)
        memcpy(previous, &before, size);
    return 0;
}

static long change_mask(struct thread *t, int how, const uint64_t *set, uint64_t *previous)
{
    uint64_t mask = !set                 ? t->signal_mask
                    : how == SIG_BLOCK   ? t->signal_mask | *set
                    : how == SIG_UNBLOCK ? t->signal_mask & ~*set
                                         : *set;
    if (set && how != SIG_BLOCK && how != SIG_UNBLOCK && how != SIG_SETMASK)
        return -EINVAL;
    if (previous)
        *previous = t->signal_mask;
    set_mask(t, mask);
    return 0;
}

/* Ignoring a signal discards it even where it is blocked. */
static long change_action(int number, const struct signal_action *next, void *previous)
{
    const bool is_fixed = next && (number == SIGKILL || number == SIGSTOP);
    if (number < 1 || number > SIGNAL_MAX || is_fixed)
        return -EINVAL;
    (void)exchange(&actions[number], sizeof *actions, next, previous);
    for (size_t i = 0; next && is_ignored(number) && i < threads.n; i++)
        while (take_from(threads.all[i], bit_of(number)).si_signo) {
        }
    return 0;
}

static long leave_handler(struct thread *t)
{
    long result = cpu_leave_handler(t);
    set_mask(t, t->signal_mask);
    return result;
}

static long change_stack(struct thread *t, const stack_t *next, stack_t *previous)
{
    bool in_use = cpu_is_on_signal_stack(t);
    (void)exchange(&t->signal_stack, sizeof(stack_t), next, previous);
    if (previous && in_use)
        previous->ss_flags = SS_ONSTACK;
    return 0;
}

static long wait_for_signal(struct thread *t, const uint64_t *set, siginfo_t *info,
                            const struct timespec *timeout)
{
    if (!clocks_is_valid_time(timeout))
        return -EINVAL;
    const siginfo_t taken = take_from(t, *set);
    if (!taken.si_signo)
        return thread_wait(t, WAIT_SIGNAL, clocks_duration(timeout), -EAGAIN);
    if (info)
        *info = taken;
    return taken.si_signo;
}

long signals_call(struct thread *t, const struct call *c)
{
    const union argument *a = c->arg;
    switch (c->number) {
    case SYS_rt_sigaction:
        return change_action(a[0].integer, a[1].pointer, a[2].pointer);
    case SYS_rt_sigprocmask:
        return change_mask(t, a[0].integer, a[1].pointer, a[2].pointer);
    case SYS_sigaltstack:
        return change_stack(t, a[0].pointer, a[1].pointer);
    case SYS_rt_sigreturn:
        return leave_handler(t);
    case SYS_rt_sigpending:
        *(uint64_t *)a[0].pointer = (t->pending_signals | pending_for_process) & t->signal_mask;
        return 0;
    case SYS_rt_sigsuspend:
        signals_set_call_mask(t, a[0].pointer);
        (void)signals_drop_ignored(t);
        return thread_wait(t, WAIT_SIGNAL, NEVER, 0);
    case SYS_rt_sigtimedwait:
        return wait_for_signal(t, a[0].pointer, a[1].pointer, a[2].pointer);
    case SYS_tgkill:
        return send_to_thread(a[1].integer, a[2].integer);
    case SYS_tkill:
        return send_to_thread(a[0].integer, a[1].integer);
    case SYS_rt_sigqueueinfo:
        return send_with_value(a[0].integer, 0, a[1].integer, *(siginfo_t *)a[2].pointer);
    case SYS_rt_tgsigqueueinfo:
        return send_with_value(a[0].integer, a[1].integer, a[2].integer,
                               *(siginfo_t *)a[3].pointer);
    case SYS_kill:
        if (a[0].integer != world.pid && a[0].integer != 0)
            return -ESRCH;
        return signals_send(NULL, a[1].integer, SI_USER);
    default:
        return CALL_UNKNOWN;
    }
}
