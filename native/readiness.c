/* Waiting for several descriptors, with epoll, poll() or select(). The launcher asks the kernel
 * with a timeout of zero, and lets the thread wait in the scheduler if nothing is ready.
 *
 * A timerfd is really an eventfd that the launcher signals at the virtual deadline. A wait must
 * have the reason WAIT_INPUT if a message could end it, or the scheduler would report a false
 * deadlock. */
#include "calls.h"
#include "files.h"
#include "steps.h"
#include "threads.h"
#include "world.h"

#include <poll.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>

static bool input_is_in_epoll;
static int timers_end; /* Every timerfd is below this descriptor. */

/* Returns whether a message could make the descriptor ready, and lets the kernel see that. */
static bool watch_for_input(int fd)
{
    enum file_kind kind = files_get(fd)->kind;
    if (kind == FILE_INPUT)
        steps_use_pipe();
    return kind == FILE_INPUT || (kind == FILE_EPOLL && input_is_in_epoll);
}

static long wait_unless_ready(struct thread *t, long ready, bool for_input, int64_t timeout)
{
    if (ready != 0)
        return kernel_result(ready);
    return thread_wait(t, for_input ? WAIT_INPUT : WAIT_FILE, timeout, 0);
}

static long wait_in_epoll(struct thread *t, const union argument *a, int64_t timeout)
{
    long ready = epoll_wait(a[0].integer, a[1].pointer, a[2].integer, 0);
    return wait_unless_ready(t, ready, watch_for_input(a[0].integer), timeout);
}

static long wait_in_poll(struct thread *t, struct pollfd *fds, size_t n, int64_t timeout)
{
    bool for_input = false;
    for (size_t i = 0; fds && i < n; i++)
        for_input |= fds[i].events && watch_for_input(fds[i].fd);
    return wait_unless_ready(t, poll(fds, n, 0), for_input, timeout);
}

/* The kernel overwrites the sets, so it gets copies until the call has finished. */
static long wait_in_select(struct thread *t, const union argument *a)
{
    enum { SETS = 3 };
    fd_set sets[SETS] = {0};
    const int n = a[0].integer < FILES_MAX ? a[0].integer : FILES_MAX;
    const size_t size = n < 0 ? 0 : ((size_t)n + 7) / 8;
    bool for_input = false;
    for (int i = 0; i < SETS; i++)
        if (a[i + 1].pointer)
            memcpy(&sets[i], a[i + 1].pointer, size);
    for (int fd = 0; fd < n; fd++)
        for_input |= FD_ISSET(fd, &sets[0]) && watch_for_input(fd);
    long ready = select(n, &sets[0], &sets[1], &sets[2], &(struct timeval){0});
    long result = wait_unless_ready(t, ready, for_input, clocks_duration(a[4].pointer));
    for (int i = 0; i < SETS && result >= 0; i++)
        if (a[i + 1].pointer)
            memcpy(a[i + 1].pointer, &sets[i], size);
    return result;
}

int64_t readiness_fire_timers(void)
{
    int64_t next = NEVER;
    for (int fd = 0; fd < timers_end; fd++) {
        struct file *f = files_get(fd);
        if (f->deadline && f->deadline <= world.now) {
            int64_t expirations = f->interval ? 1 + (world.now - f->deadline) / f->interval : 1;
            f->deadline = f->interval ? f->deadline + expirations * f->interval : 0;
            (void)eventfd_write(fd, (eventfd_t)expirations);
            threads_wake_file_waiters();
        }
        if (f->deadline && f->deadline < next)
            next = f->deadline;
    }
    return next;
}

static long create_timer(int clock, int flags)
{
    long fd = files_add_stream(kernel_result(eventfd(0, 0)), flags);
    files_get((int)fd)->clock = clock;
    timers_end = fd < timers_end ? timers_end : (int)fd + 1;
    return fd;
}

static long read_timer(const struct file *f, struct itimerspec *into)
{
    int64_t remaining = f->deadline > world.now ? f->deadline - world.now : 0;
    if (into)
        *into = (struct itimerspec){clocks_timespec(f->interval), clocks_timespec(remaining)};
    return 0;
}

static long set_timer(int fd, int flags, struct itimerspec next, struct itimerspec *previous)
{
    struct file *f = files_get(fd);
    if (f->kind != FILE_STREAM)
        return -EINVAL;
    int64_t timeout = clocks_timeout(&next.it_value, flags & TFD_TIMER_ABSTIME, f->clock);
    int64_t interval = clocks_duration(&next.it_interval);
    (void)read_timer(f, previous);
    (void)eventfd_read(fd, &(eventfd_t){0}); /* Setting a timer discards its expirations. */
    bool disarms = clocks_duration(&next.it_value) == 0 || timeout == NEVER;
    f->deadline = disarms ? 0 : world.now + (timeout > 0 ? timeout : 0);
    f->interval = interval == NEVER ? 0 : interval;
    return 0;
}

long readiness_call(struct thread *t, const struct call *c)
{
    const union argument *a = c->arg;
    switch (c->number) {
    case SYS_epoll_create1:
        return files_add(calls_forward(c), (struct file){.kind = FILE_EPOLL});
    case SYS_epoll_ctl:
        input_is_in_epoll |= watch_for_input(a[2].integer);
        threads_wake_file_waiters();
        return calls_forward(c);
    case SYS_epoll_pwait:
        return wait_in_epoll(t, a, a[3].integer < 0 ? NEVER : a[3].integer * MILLISECOND);
    case SYS_ppoll:
        return wait_in_poll(t, a[0].pointer, a[1].size, clocks_duration(a[2].pointer));
    case SYS_pselect6:
        return wait_in_select(t, a);
    case SYS_timerfd_create:
        return create_timer(a[0].integer, a[1].integer);
    case SYS_timerfd_settime:
        return set_timer(a[0].integer, a[1].integer, *(struct itimerspec *)a[2].pointer,
                         a[3].pointer);
    case SYS_timerfd_gettime:
        return read_timer(files_get(a[0].integer), a[1].pointer);
    default:
        return CALL_UNKNOWN;
    }
}
