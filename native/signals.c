/* The program's signal handlers and masks exist only in the launcher's tables. The kernel knows
 * just the launcher's own handler, so the program cannot block or replace it.
 *
 * A signal comes either from a faulting instruction or from one of the program's own threads, so it
 * arrives at the same point in every run. Java needs the first kind for its null checks, and Go
 * needs the second kind to stop goroutines. */
#include "calls.h"
#include "cpu.h"
#include "steps.h"
#include "threads.h"
#include "world.h"

#include <string.h>
#include <sys/syscall.h>

enum { SIGNAL_MAX = 64, HANDLER_DEFAULT = 0, HANDLER_IGNORE = 1 };

static struct signal_action actions[SIGNAL_MAX + 1];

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

static int take_from(struct thread *t, uint64_t set)
{
    int number = __builtin_ffsll((long long)(t->pending_signals & set));
    if (number)
        t->pending_signals &= ~bit_of(number);
    return number;
}

int signals_take_pending(struct thread *t)
{
    return take_from(t, ~t->signal_mask);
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
    cpu_enter_handler(t, action, info);
    t->signal_mask |= action->mask | (action->flags & SA_NODEFER ? 0 : bit_of(number));
    if (action->flags & SA_RESETHAND)
        action->handler = HANDLER_DEFAULT;
}

static long send_signal(struct thread *to, int number)
{
    if (!to)
        return -ESRCH;
    if (number < 0 || number > SIGNAL_MAX)
        return -EINVAL;
    if (number == 0 || is_ignored(number))
        return 0;
    to->pending_signals |= bit_of(number);
    to->woken = to->woken || (to->state == THREAD_WAITING && to->reason == WAIT_SIGNAL);
    return 0;
}

/* A signal for the whole process goes to a thread that waits for signals or does not block it. */
static struct thread *choose_recipient(struct thread *sender, int number)
{
    for (size_t i = 0; number > 0 && number <= SIGNAL_MAX && i < threads.n; i++) {
        struct thread *t = threads.all[i];
        if (!(t->signal_mask & bit_of(number)) ||
            (t->state == THREAD_WAITING && t->reason == WAIT_SIGNAL))
            return t;
    }
    return sender;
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
    mask &= ~bit_of(SIGKILL);
    return exchange(&t->signal_mask, sizeof mask, &mask, previous);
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
    int number = take_from(t, *set);
    if (!number)
        return thread_wait(t, WAIT_SIGNAL, clocks_duration(timeout), -EAGAIN);
    if (info)
        *info = (siginfo_t){.si_signo = number, .si_code = SI_TKILL};
    return number;
}

long signals_call(struct thread *t, const struct call *c)
{
    const union argument *a = c->arg;
    switch (c->number) {
    case SYS_rt_sigaction:
        if (a[0].integer < 1 || a[0].integer > SIGNAL_MAX)
            return -EINVAL;
        return exchange(&actions[a[0].integer], sizeof *actions, a[1].pointer, a[2].pointer);
    case SYS_rt_sigprocmask:
        return change_mask(t, a[0].integer, a[1].pointer, a[2].pointer);
    case SYS_sigaltstack:
        return change_stack(t, a[0].pointer, a[1].pointer);
    case SYS_rt_sigreturn:
        return cpu_leave_handler(t);
    case SYS_rt_sigtimedwait:
        return wait_for_signal(t, a[0].pointer, a[1].pointer, a[2].pointer);
    case SYS_tgkill:
        return send_signal(thread_find(a[1].integer), a[2].integer);
    case SYS_tkill:
        return send_signal(thread_find(a[0].integer), a[1].integer);
    case SYS_kill:
        if (a[0].integer != world.pid && a[0].integer != 0)
            return -ESRCH;
        return send_signal(choose_recipient(t, a[1].integer), a[1].integer);
    default:
        return CALL_UNKNOWN;
    }
}
