/* Waiting for several descriptors, with epoll, poll() or select(). The launcher asks the kernel
 * with a timeout of zero, and lets the thread wait in the scheduler if nothing is ready.
 *
 * A timerfd is really an eventfd, so the kernel must not be asked whether it is writable. A wait
 * must have the reason WAIT_INPUT if a message could end it, or the scheduler would report a false
 * deadlock. */
#include "calls.h"
#include "files.h"
#include "steps.h"
#include "threads.h"
#include "world.h"

#include <poll.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/syscall.h>

static bool input_is_in_epoll;

/* Returns whether a message could make the descriptor ready, and lets the kernel see that. */
static bool watch_for_input(int fd)
{
    enum file_kind kind = files_get(fd)->kind;
    if (kind == FILE_INPUT)
        steps_use_pipe();
    return kind == FILE_INPUT || (kind == FILE_EPOLL && input_is_in_epoll);
}

static bool is_never_writable(int fd)
{
    return files_get(fd)->is_timer;
}

/* Linux stores the remaining time in the timeout. Later attempts ignore that value. */
static long wait_unless_ready(struct thread *t, long ready, bool for_input,
                              struct timespec *timeout)
{
    long result = kernel_result(ready);
    if (ready == 0)
        result = thread_wait(t, for_input ? WAIT_INPUT : WAIT_FILE, clocks_duration(timeout), 0);
    if (timeout && t->state == THREAD_WAITING && t->deadline != NEVER)
        *timeout = clocks_timespec(t->deadline > world.now ? t->deadline - world.now : 0);
    return result;
}

/* Unlike epoll_pwait(), ppoll() and pselect() notice a signal even if their timeout is zero. */
static long notice_signal(struct thread *t, long result)
{
    if (result == 0 || result == CALL_BLOCKED)
        (void)signals_drop_ignored(t);
    return result == 0 && t->has_call_mask && signals_are_pending(t) ? -EINTR : result;
}

static long wait_in_epoll(struct thread *t, const union argument *a)
{
    struct timespec timeout = clocks_timespec(a[3].integer * MILLISECOND);
    signals_set_call_mask(t, a[4].pointer);
    long ready = epoll_wait(a[0].integer, a[1].pointer, a[2].integer, 0);
    if (ready == 0 && a[3].integer != 0 && signals_drop_ignored(t))
        return -EINTR;
    return wait_unless_ready(t, ready, watch_for_input(a[0].integer),
                             a[3].integer < 0 ? NULL : &timeout);
}

static long control_epoll(const struct call *c)
{
    struct call changed = *c;
    struct epoll_event event;
    input_is_in_epoll |= watch_for_input(c->arg[2].integer);
    threads_wake_file_waiters();
    if (is_never_writable(c->arg[2].integer) && c->arg[3].pointer) {
        event = *(struct epoll_event *)c->arg[3].pointer;
        event.events &= ~(uint32_t)EPOLLOUT;
        changed.arg[3].pointer = &event;
    }
    return calls_forward(&changed);
}

static long wait_in_poll(struct thread *t, const union argument *a)
{
    struct pollfd *fds = a[0].pointer;
    bool for_input = false;
    if (!clocks_is_valid_time(a[2].pointer))
        return -EINVAL;
    signals_set_call_mask(t, a[3].pointer);
    for (size_t i = 0; fds && i < a[1].size; i++)
        for_input |= fds[i].events && watch_for_input(fds[i].fd);
    long ready = poll(fds, a[1].size, 0);
    for (size_t i = 0; fds && ready > 0 && i < a[1].size; i++)
        if (fds[i].revents & POLLOUT && is_never_writable(fds[i].fd)) {
            fds[i].revents &= ~POLLOUT;
            ready -= fds[i].revents == 0;
        }
    return notice_signal(t, wait_unless_ready(t, ready, for_input, a[2].pointer));
}

/* The kernel overwrites the sets, so it gets copies until the call has finished. */
static long wait_in_select(struct thread *t, const union argument *a)
{
    enum { SETS = 3 };
    fd_set sets[SETS] = {0};
    const int n = a[0].integer < FILES_MAX ? a[0].integer : FILES_MAX;
    const size_t size = n < 0 ? 0 : ((size_t)n + 7) / 8;
    const uint64_t *const *mask = a[5].pointer; /* A pointer to the mask comes before its size. */
    bool for_input = false;
    if (!clocks_is_valid_time(a[4].pointer))
        return -EINVAL;
    signals_set_call_mask(t, mask ? *mask : NULL);
    for (int i = 0; i < SETS; i++)
        if (a[i + 1].pointer)
            memcpy(&sets[i], a[i + 1].pointer, size);
    for (int fd = 0; fd < n; fd++) {
        for_input |= FD_ISSET(fd, &sets[0]) && watch_for_input(fd);
        if (is_never_writable(fd))
            FD_CLR(fd, &sets[1]);
    }
    long ready = select(n, &sets[0], &sets[1], &sets[2], &(struct timeval){0});
    long result = notice_signal(t, wait_unless_ready(t, ready, for_input, a[4].pointer));
    for (int i = 0; i < SETS && result >= 0; i++)
        if (a[i + 1].pointer)
            memcpy(a[i + 1].pointer, &sets[i], size);
    return result;
}

long readiness_call(struct thread *t, const struct call *c)
{
    const union argument *a = c->arg;
    switch (c->number) {
    case SYS_epoll_create1:
        return files_add(calls_forward(c), (struct file){.kind = FILE_EPOLL});
    case SYS_epoll_ctl:
        return control_epoll(c);
    case SYS_epoll_pwait:
        return wait_in_epoll(t, a);
    case SYS_ppoll:
        return wait_in_poll(t, a);
    case SYS_pselect6:
        return wait_in_select(t, a);
    default:
        return CALL_UNKNOWN;
    }
}
