/* A timerfd is really an eventfd that the launcher signals at the virtual deadline. The other
 * timers send a signal. */
#include "timers.h"

#include "calls.h"
#include "files.h"
#include "steps.h"
#include "threads.h"
#include "world.h"

#include <fcntl.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>

enum { SIGNAL_TIMERS_MAX = 256, ALARM_TIMER = 0 };

/* The first entry belongs to setitimer(), so a POSIX timer's ID is its index minus one. */
static struct signal_timer {
    struct timer timer;
    bool exists;
    struct sigevent event;
    int overruns;
} signal_timers[SIGNAL_TIMERS_MAX] = {
    [ALARM_TIMER] = {.exists = true, .timer.clock = CLOCK_MONOTONIC, .event.sigev_signo = SIGALRM}};
static int signal_timers_end = 1;
static bool has_timer_files;

/* Returns how often the timer has expired, and lowers `*next` to its new deadline. */
static int64_t expire(struct timer *timer, int64_t *next)
{
    int64_t expirations = 0;
    if (timer->armed && timer->deadline <= world.now) {
        expirations = timer->interval ? 1 + (world.now - timer->deadline) / timer->interval : 1;
        timer->deadline += expirations * timer->interval;
        timer->armed = timer->interval > 0;
    }
    if (timer->armed && timer->deadline < *next)
        *next = timer->deadline;
    return expirations;
}

static void notify(struct signal_timer *s, int64_t expirations)
{
    const bool to_thread = s->event.sigev_notify == SIGEV_THREAD_ID;
    struct thread *to = to_thread ? thread_find(s->event._sigev_un._tid) : NULL;
    const int overruns = expirations > INT_MAX ? INT_MAX : (int)expirations - 1;
    if (s->event.sigev_notify == SIGEV_NONE || (to_thread && !to))
        return;
    if (s == &signal_timers[ALARM_TIMER]) {
        (void)signals_send(NULL, SIGALRM, SI_KERNEL);
        return;
    }
    siginfo_t info = {.si_signo = s->event.sigev_signo, .si_code = SI_TIMER};
    info.si_timerid = (int)(s - signal_timers) - 1;
    info.si_overrun = overruns;
    info.si_value = s->event.sigev_value;
    (void)signals_send_info(to, info);
}

void timers_note_accepted(const siginfo_t *info)
{
    if (info->si_timerid >= 0 && info->si_timerid < SIGNAL_TIMERS_MAX - 1)
        signal_timers[info->si_timerid + 1].overruns = info->si_overrun;
}

int64_t timers_fire(void)
{
    int64_t next = NEVER, expirations;
    for (int fd = 0; has_timer_files && fd < files_end(); fd++)
        if ((expirations = expire(&files_get(fd)->timer, &next))) {
            (void)eventfd_write(fd, (eventfd_t)expirations);
            threads_wake_file_waiters();
        }
    for (int i = 0; i < signal_timers_end; i++)
        if ((expirations = expire(&signal_timers[i].timer, &next)))
            notify(&signal_timers[i], expirations);
    return next;
}

void timers_follow_jump(int64_t jump)
{
    for (int i = 0; i < signal_timers_end; i++)
        signal_timers[i].timer.deadline -= signal_timers[i].timer.on_wall_clock ? jump : 0;
    for (int i = 0; has_timer_files && i < FILES_MAX; i++)
        files_all[i].timer.deadline -= files_all[i].timer.on_wall_clock ? jump : 0;
}

static long read_timer(const struct timer *timer, struct itimerspec *into)
{
    int64_t remaining =
        timer->armed && timer->deadline > world.now ? timer->deadline - world.now : 0;
    if (into)
        *into = (struct itimerspec){clocks_timespec(timer->interval), clocks_timespec(remaining)};
    return 0;
}

static bool is_valid_setting(const struct itimerspec *setting)
{
    return clocks_is_valid_time(&setting->it_value) && clocks_is_valid_time(&setting->it_interval);
}

static long set_timer(struct timer *timer, bool absolute, struct itimerspec next,
                      struct itimerspec *previous)
{
    if (!is_valid_setting(&next))
        return -EINVAL;
    const int64_t timeout = clocks_timeout(&next.it_value, absolute, timer->clock);
    const int64_t interval = clocks_duration(&next.it_interval);
    (void)read_timer(timer, previous);
    timer->armed = clocks_duration(&next.it_value) != 0 && timeout != NEVER;
    timer->on_wall_clock = absolute && clocks_is_wall_clock(timer->clock);
    timer->deadline = world.now + (timer->armed ? timeout : 0);
    timer->interval = interval == NEVER ? 0 : interval;
    return 0;
}

static long create_timer_file(int clock, int flags)
{
    if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC && clock != CLOCK_BOOTTIME)
        return -EINVAL;
    long fd = files_add_stream(kernel_result(eventfd(0, flags & TFD_CLOEXEC)), flags);
    files_get((int)fd)->timer.clock = clock;
    files_get((int)fd)->is_timer = has_timer_files = true;
    return fd;
}

static long use_timer_file(const struct call *c)
{
    const union argument *a = c->arg;
    struct file *f = files_get(a[0].integer);
    const bool sets = c->number == SYS_timerfd_settime;
    const struct itimerspec *next = a[2].pointer;
    if (sets && !is_valid_setting(next))
        return -EINVAL;
    if (!f->is_timer)
        return fcntl(a[0].integer, F_GETFD) >= 0 ? -EINVAL : -EBADF;
    if (!sets)
        return read_timer(&f->timer, a[1].pointer);
    long result = set_timer(&f->timer, a[1].integer & TFD_TIMER_ABSTIME, *next, a[3].pointer);
    if (result == 0) /* Setting a timer discards its expirations. */
        (void)eventfd_read(a[0].integer, &(eventfd_t){0});
    (void)timers_fire();
    return result;
}

static long create_signal_timer(int clock, const struct sigevent *event, int *id)
{
    int i = 0;
    while (i < SIGNAL_TIMERS_MAX && signal_timers[i].exists)
        i++;
    if (i == SIGNAL_TIMERS_MAX)
        steps_refuse("it has more than %d timers", SIGNAL_TIMERS_MAX - 1);
    *id = i - 1;
    const struct sigevent usual = {.sigev_signo = SIGALRM, .sigev_value.sival_int = *id};
    signal_timers[i] = (struct signal_timer){
        .timer.clock = clock, .exists = true, .event = event ? *event : usual};
    signal_timers_end = i < signal_timers_end ? signal_timers_end : i + 1;
    return 0;
}

/* No processor time passes while a thread runs, so a timer that measures it never starts. */
static long skip_processor_timer(bool arms, void *previous, size_t size)
{
    if (arms)
        steps_omit_event("a timer that measures processor time");
    if (previous)
        memset(previous, 0, size);
    return 0;
}

static long use_signal_timer(const struct call *c)
{
    const union argument *a = c->arg;
    if (a[0].word >= SIGNAL_TIMERS_MAX - 1 || !signal_timers[a[0].word + 1].exists)
        return -EINVAL;
    struct signal_timer *s = &signal_timers[a[0].word + 1];
    if (c->number == SYS_timer_settime) {
        const struct itimerspec next = *(struct itimerspec *)a[2].pointer;
        s->overruns = 0;
        if (clocks_is_processor_time(s->timer.clock))
            return skip_processor_timer(clocks_duration(&next.it_value) != 0, a[3].pointer,
                                        sizeof next);
        return set_timer(&s->timer, a[1].integer & TIMER_ABSTIME, next, a[3].pointer);
    }
    if (c->number == SYS_timer_gettime)
        return read_timer(&s->timer, a[1].pointer);
    if (c->number == SYS_timer_delete)
        *s = (struct signal_timer){0};
    return s->overruns;
}

static long exchange_alarm(int which, const struct itimerval *next, struct itimerval *previous)
{
    if (which == ITIMER_VIRTUAL || which == ITIMER_PROF)
        return skip_processor_timer(next && timerisset(&next->it_value), previous, sizeof *next);
    if (which != ITIMER_REAL)
        return -EINVAL;
    struct timer *timer = &signal_timers[ALARM_TIMER].timer;
    struct itimerspec before, after;
    long result = read_timer(timer, &before);
    if (next) {
        TIMEVAL_TO_TIMESPEC(&next->it_interval, &after.it_interval);
        TIMEVAL_TO_TIMESPEC(&next->it_value, &after.it_value);
        result = set_timer(timer, false, after, NULL);
        timer->interval = timer->armed ? timer->interval : 0;
    }
    if (previous && result == 0) {
        TIMESPEC_TO_TIMEVAL(&previous->it_interval, &before.it_interval);
        TIMESPEC_TO_TIMEVAL(&previous->it_value, &before.it_value);
    }
    return result;
}

long timers_call(struct thread *t, const struct call *c)
{
    const union argument *a = c->arg;
    (void)t;
    switch (c->number) {
    case SYS_timerfd_create:
        return create_timer_file(a[0].integer, a[1].integer);
    case SYS_timerfd_settime:
    case SYS_timerfd_gettime:
        return use_timer_file(c);
    case SYS_timer_create:
        return create_signal_timer(a[0].integer, a[1].pointer, a[2].pointer);
    case SYS_timer_settime:
    case SYS_timer_gettime:
    case SYS_timer_getoverrun:
    case SYS_timer_delete:
        return use_signal_timer(c);
    case SYS_setitimer:
        return exchange_alarm(a[0].integer, a[1].pointer ? a[1].pointer : &(struct itimerval){0},
                              a[2].pointer);
    case SYS_getitimer:
        return exchange_alarm(a[0].integer, NULL, a[1].pointer);
    default:
        return CALL_UNKNOWN;
    }
}
