/* Every clock is derived from the virtual time in `world`, and a sleep is a wait with a deadline.
 * The program gets no vDSO, so each reading arrives here as a system call. */
#include "calls.h"
#include "threads.h"
#include "timers.h"
#include "world.h"

#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/times.h>

bool clocks_is_wall_clock(int clock)
{
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI ||
           clock == CLOCK_REALTIME_ALARM;
}

/* A negative number names the processor time of a particular thread or process. */
bool clocks_is_processor_time(int clock)
{
    return clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
}

bool clocks_is_valid_time(const struct timespec *time)
{
    return !time || (time->tv_sec >= 0 && time->tv_nsec >= 0 && time->tv_nsec < SECOND);
}

void clocks_follow_jump(int64_t jump)
{
    for (size_t i = 0; i < threads.n; i++) {
        struct thread *t = threads.all[i];
        if (t->state == THREAD_WAITING && t->on_wall_clock && t->deadline != NEVER)
            t->deadline -= jump;
    }
    timers_follow_jump(jump);
}

int64_t clocks_read(int clock)
{
    if (clocks_is_wall_clock(clock))
        return world.now + world.wall_offset;
    if (clocks_is_processor_time(clock))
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
static long sleep_for(struct thread *t, const struct timespec *duration, struct timespec *remaining)
{
    long result = thread_wait_until(t, WAIT_TIME, duration, false, CLOCK_MONOTONIC, 0);
    if (result == CALL_BLOCKED && signals_are_pending(t) && t->deadline != NEVER)
        (void)store_time(remaining, t->deadline - world.now);
    return result;
}

static bool is_unknown_clock(int clock)
{
    return clock > CLOCK_TAI || clock == CLOCK_TAI - 1;
}

long clocks_call(struct thread *t, const struct call *c)
{
    const union argument *a = c->arg;
    switch (c->number) {
    case SYS_clock_gettime:
        thread_count_poll(t, POLL_CLOCK);
        return is_unknown_clock(a[0].integer) ? -EINVAL
                                              : store_time(a[1].pointer, clocks_read(a[0].integer));
    case SYS_gettimeofday:
        thread_count_poll(t, POLL_CLOCK);
        return store_time_of_day(a[0].pointer, a[1].pointer);
    case SYS_times:
        thread_count_poll(t, POLL_CLOCK);
        if (a[0].pointer)
            *(struct tms *)a[0].pointer = (struct tms){0};
        return world.now / (10 * MILLISECOND);
    case SYS_clock_getres:
        return is_unknown_clock(a[0].integer) ? -EINVAL : store_time(a[1].pointer, 1);
    case SYS_nanosleep:
        return sleep_for(t, a[0].pointer, a[1].pointer);
    case SYS_clock_nanosleep:
        if (is_unknown_clock(a[0].integer))
            return -EINVAL;
        if (a[1].integer & TIMER_ABSTIME)
            return thread_wait_until(t, WAIT_TIME, a[2].pointer, true, a[0].integer, 0);
        return sleep_for(t, a[2].pointer, a[3].pointer);
    default:
        return CALL_UNKNOWN;
    }
}
