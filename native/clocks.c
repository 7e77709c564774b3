/* Every clock is derived from the virtual time in `world`, and a sleep is a wait with a deadline.
 * The program gets no vDSO, so each reading arrives here as a system call. */
#include "calls.h"
#include "threads.h"
#include "world.h"

#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/times.h>

int64_t clocks_read(int clock)
{
    if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI)
        return world.now + world.wall_offset;
    /* A negative number names the processor time of a particular thread or process. */
    if (clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID)
        return world.now - world.started;
    return world.now;
}

int64_t clocks_duration(const struct timespec *time)
{
    if (!time || time->tv_sec >= NEVER / SECOND / 2)
        return NEVER;
    return time->tv_sec < 0 ? 0 : time->tv_sec * SECOND + time->tv_nsec;
}

int64_t clocks_timeout(const struct timespec *time, bool absolute, int clock)
{
    int64_t duration = clocks_duration(time);
    return absolute && duration != NEVER ? duration - clocks_read(clock) : duration;
}

struct timespec clocks_timespec(int64_t time)
{
    return (struct timespec){time / SECOND, time % SECOND};
}

static long store_time(struct timespec *into, int64_t time)
{
    if (into)
        *into = clocks_timespec(time);
    return 0;
}

static long store_time_of_day(struct timeval *into, struct timezone *zone)
{
    int64_t time = clocks_read(CLOCK_REALTIME);
    if (into)
        *into = (struct timeval){time / SECOND, time % SECOND / MICROSECOND};
    if (zone)
        *zone = (struct timezone){0};
    return 0;
}

/* A signal that interrupts the sleep causes one last attempt, which stores the remaining time. */
static long sleep_for(struct thread *t, int64_t duration, struct timespec *remaining)
{
    long result = thread_wait(t, WAIT_TIME, duration, 0);
    if (result == CALL_BLOCKED && t->pending_signals & ~t->signal_mask && t->deadline != NEVER)
        (void)store_time(remaining, t->deadline - world.now);
    return result;
}

long clocks_call(struct thread *t, const struct call *c)
{
    const union argument *a = c->arg;
    switch (c->number) {
    case SYS_clock_gettime:
        thread_count_poll(t, POLL_CLOCK);
        return store_time(a[1].pointer, clocks_read(a[0].integer));
    case SYS_gettimeofday:
        thread_count_poll(t, POLL_CLOCK);
        return store_time_of_day(a[0].pointer, a[1].pointer);
    case SYS_times:
        thread_count_poll(t, POLL_CLOCK);
        if (a[0].pointer)
            *(struct tms *)a[0].pointer = (struct tms){0};
        return world.now / (10 * MILLISECOND);
    case SYS_clock_getres:
        return store_time(a[1].pointer, 1);
    case SYS_nanosleep:
        return sleep_for(t, clocks_duration(a[0].pointer), a[1].pointer);
    case SYS_clock_nanosleep:
        if (a[1].integer & TIMER_ABSTIME)
            return sleep_for(t, clocks_timeout(a[2].pointer, true, a[0].integer), NULL);
        return sleep_for(t, clocks_duration(a[2].pointer), a[3].pointer);
    default:
        return CALL_UNKNOWN;
    }
}
