/* The system calls that exist on x86-64, but not on newer architectures. Most of them are older
 * forms of a general call, so they are translated into that call. */
#include "cpu.h"
#include "world.h"

#include <asm/prctl.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/time.h>

static const short forwarded[] = {SYS_stat,    SYS_lstat,  SYS_access,    SYS_mkdir,
                                  SYS_rmdir,   SYS_unlink, SYS_rename,    SYS_link,
                                  SYS_symlink, SYS_chmod,  SYS_chown,     SYS_lchown,
                                  SYS_utime,   SYS_utimes, SYS_futimesat, SYS_getdents};

static long translate(struct thread *t, long number, long first, long second, long third,
                      long fourth)
{
    return calls_attempt(t, &(struct call){number, {{first}, {second}, {third}, {fourth}}});
}

static long translate_poll(struct thread *t, long fds, long n, int timeout_ms)
{
    struct timespec timeout = clocks_timespec(timeout_ms * MILLISECOND);
    return translate(t, SYS_ppoll, fds, n, timeout_ms < 0 ? 0 : (long)&timeout, 0);
}

static long translate_select(struct thread *t, struct call c)
{
    struct timeval *given = c.arg[4].pointer;
    struct timespec timeout;
    if (given) {
        const long carry = given->tv_usec / (SECOND / MICROSECOND);
        timeout =
            (struct timespec){given->tv_sec + carry, given->tv_usec * MICROSECOND - carry * SECOND};
        c.arg[4].pointer = &timeout;
    }
    c.number = SYS_pselect6;
    c.arg[5].pointer = NULL;
    long result = calls_attempt(t, &c);
    if (given)
        TIMESPEC_TO_TIMEVAL(given, &timeout);
    return result;
}

/* The result is rounded to the nearest second, but an alarm that is still set never gives 0. */
static long translate_alarm(struct thread *t, unsigned seconds)
{
    struct itimerval next = {.it_value.tv_sec = seconds}, previous = {0};
    (void)translate(t, SYS_setitimer, ITIMER_REAL, (long)&next, (long)&previous, 0);
    const struct timeval left = previous.it_value;
    return left.tv_sec +
           (left.tv_usec * MICROSECOND >= SECOND / 2 || (!left.tv_sec && left.tv_usec));
}

static long translate_dup2(struct thread *t, int from, int to)
{
    if (from != to)
        return translate(t, SYS_dup3, from, to, 0, 0);
    return fcntl(from, F_GETFD) >= 0 ? to : -EBADF;
}

static long read_seconds(struct thread *t, time_t *into)
{
    time_t seconds = clocks_read(CLOCK_REALTIME) / SECOND;
    thread_count_poll(t, POLL_CLOCK);
    if (into)
        *into = seconds;
    return seconds;
}

static long control_segment(struct thread *t, int operation, union argument value)
{
    if (operation == ARCH_SET_FS)
        t->registers.thread_pointer = value.size;
    else if (operation == ARCH_GET_FS)
        *(uint64_t *)value.pointer = t->registers.thread_pointer;
    else
        return -EINVAL;
    return 0;
}

long cpu_specific_call(struct thread *t, const struct call *c)
{
    const long first = c->arg[0].number, second = c->arg[1].number, third = c->arg[2].number;
    switch (c->number) {
    case SYS_epoll_wait:
        return translate(t, SYS_epoll_pwait, first, second, third, c->arg[3].number);
    case SYS_epoll_create:
        return translate(t, SYS_epoll_create1, 0, 0, 0, 0);
    case SYS_poll:
        return translate_poll(t, first, second, c->arg[2].integer);
    case SYS_select:
        return translate_select(t, *c);
    case SYS_pause:
        return thread_wait(t, WAIT_TIME, NEVER, 0);
    case SYS_open:
        return translate(t, SYS_openat, AT_FDCWD, first, second, third);
    case SYS_creat:
        return translate(t, SYS_openat, AT_FDCWD, first, O_CREAT | O_WRONLY | O_TRUNC, second);
    case SYS_readlink:
        return translate(t, SYS_readlinkat, AT_FDCWD, first, second, third);
    case SYS_pipe:
        return translate(t, SYS_pipe2, first, 0, 0, 0);
    case SYS_eventfd:
        return translate(t, SYS_eventfd2, first, 0, 0, 0);
    case SYS_dup2:
        return translate_dup2(t, c->arg[0].integer, c->arg[1].integer);
    case SYS_alarm:
        return translate_alarm(t, c->arg[0].word);
    case SYS_fork:
    case SYS_vfork:
        return translate(t, SYS_clone, SIGCHLD, 0, 0, 0);
    case SYS_getpgrp:
        return world.pid;
    case SYS_time:
        return read_seconds(t, c->arg[0].pointer);
    case SYS_arch_prctl:
        return control_segment(t, c->arg[0].integer, c->arg[1]);
    default:
        return calls_list_has(forwarded, sizeof forwarded / sizeof *forwarded, c) ? calls_forward(c)
                                                                                  : CALL_UNKNOWN;
    }
}
