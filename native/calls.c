/* Decides what happens to each system call. A call is emulated, answered with a constant, or
 * forwarded to the kernel if its result depends only on the program's files.
 *
 * Every other call ends the test with a refusal. Guessing an error code instead could make a
 * correct program fail, so ENOSYS is returned only where runtimes are known to have a fallback. */
#include "calls.h"

#include "options.h"
#include "steps.h"
#include "threads.h"
#include "world.h"

#include <string.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>
#include <unistd.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))

static const short forwarded[] = {SYS_pread64,
                                  SYS_pwrite64,
                                  SYS_preadv,
                                  SYS_pwritev,
                                  SYS_lseek,
                                  SYS_fstat,
                                  SYS_newfstatat,
                                  SYS_statx,
                                  SYS_statfs,
                                  SYS_fstatfs,
                                  SYS_faccessat,
                                  SYS_faccessat2,
                                  SYS_getdents64,
                                  SYS_getcwd,
                                  SYS_chdir,
                                  SYS_fchdir,
                                  SYS_truncate,
                                  SYS_ftruncate,
                                  SYS_fallocate,
                                  SYS_mkdirat,
                                  SYS_unlinkat,
                                  SYS_renameat,
                                  SYS_renameat2,
                                  SYS_linkat,
                                  SYS_symlinkat,
                                  SYS_fchmod,
                                  SYS_fchmodat,
                                  SYS_fchown,
                                  SYS_fchownat,
                                  SYS_getxattr,
                                  SYS_lgetxattr,
                                  SYS_fgetxattr,
                                  SYS_listxattr,
                                  SYS_llistxattr,
                                  SYS_flistxattr,
                                  SYS_setxattr,
                                  SYS_lsetxattr,
                                  SYS_fsetxattr,
                                  SYS_removexattr,
                                  SYS_lremovexattr,
                                  SYS_fremovexattr,
                                  SYS_utimensat,
                                  SYS_umask,
                                  SYS_mincore,
                                  SYS_getuid,
                                  SYS_geteuid,
                                  SYS_getgid,
                                  SYS_getegid,
                                  SYS_getresuid,
                                  SYS_getresgid,
                                  SYS_getgroups,
                                  SYS_getsockname,
                                  SYS_getpeername,
                                  SYS_getsockopt,
                                  SYS_sched_get_priority_min,
                                  SYS_sched_get_priority_max};

/* These calls affect only speed or other processes. */
static const short ignored[] = {
    SYS_sched_setscheduler, SYS_sched_getscheduler, SYS_sched_setparam, SYS_sched_setattr,
    SYS_setpriority,        SYS_ioprio_get,         SYS_ioprio_set,     SYS_setpgid,
    SYS_personality,        SYS_sync_file_range,    SYS_readahead,      SYS_mlockall,
    SYS_munlockall,         SYS_fadvise64,          SYS_mlock,          SYS_munlock};

/* Older kernels lack these calls, or containers forbid them, so their callers have a fallback. */
static const short optional[] = {
    SYS_clone3,          SYS_rseq,        SYS_membarrier,     SYS_epoll_pwait2,  SYS_pidfd_open,
    SYS_close_range,     SYS_capget,      SYS_pkey_alloc,     SYS_get_mempolicy, SYS_mbind,
    SYS_copy_file_range, SYS_sendfile,    SYS_io_uring_setup, SYS_io_setup,      SYS_openat2,
    SYS_preadv2,         SYS_pwritev2,    SYS_splice,         SYS_set_mempolicy, SYS_sched_getattr,
    SYS_perf_event_open, SYS_userfaultfd, SYS_mlock2};
/* The same holds for every call that was added after Linux 5.9, up to some future number. */
enum { FIRST_RECENT_CALL = SYS_faccessat2 + 1, RECENT_CALLS_END = 512 };

long calls_forward(const struct call *c)
{
    const union argument *a = c->arg;
    return kernel_result(syscall(c->number, a[0].number, a[1].number, a[2].number, a[3].number,
                                 a[4].number, a[5].number));
}

bool calls_list_has(const short *numbers, size_t n, const struct call *c)
{
    for (size_t i = 0; i < n; i++)
        if (numbers[i] == c->number)
            return true;
    return false;
}

static long store_zeros(void *into, size_t size)
{
    if (into)
        memset(into, 0, size);
    return 0;
}

/* A limit is remembered, but not enforced. */
static long exchange_limit(unsigned resource, const struct rlimit *next, struct rlimit *previous)
{
    static struct rlimit chosen[RLIM_NLIMITS];
    static bool is_chosen[RLIM_NLIMITS];
    const rlim_t usual = resource == RLIMIT_STACK    ? MAIN_STACK_SIZE
                         : resource == RLIMIT_NOFILE ? FILES_MAX
                                                     : RLIM_INFINITY;
    struct rlimit before = {usual, usual};
    if (resource >= RLIM_NLIMITS || (next && next->rlim_cur > next->rlim_max))
        return -EINVAL;
    if (is_chosen[resource])
        before = chosen[resource];
    if (next) {
        if (next->rlim_cur < usual && resource != RLIMIT_CORE && resource != RLIMIT_STACK)
            steps_warn("a lower limit on resource %u in setrlimit()", resource);
        chosen[resource] = *next;
        is_chosen[resource] = true;
    }
    if (previous)
        *previous = before;
    return 0;
}

static long exchange_affinity(struct thread *t, const struct call *c)
{
    const long all = (1L << NATIVE_PROCESSORS) - 1;
    long *mask = c->arg[2].pointer;
    const bool sets = c->number == SYS_sched_setaffinity;
    t = thread_find(c->arg[0].integer) ? thread_find(c->arg[0].integer) : t;
    if (!mask || c->arg[1].size < sizeof *mask || (sets && !(*mask & all)))
        return -EINVAL;
    if (sets)
        t->affinity = *mask & all;
    else
        *mask = t->affinity ? t->affinity : all;
    return sets ? 0 : (long)sizeof *mask;
}

/* Answers the questions about the process and the imaginary machine. */
static long machine_call(struct thread *t, const struct call *c)
{
    enum { MEMORY_SIZE = 1 << 30, DEFAULT_PRIORITY = 20 };
    const union argument *a = c->arg;
    switch (c->number) {
    case SYS_getrandom:
        world_fill_random(a[0].pointer, a[1].size);
        return a[1].number;
    case SYS_getpid:
    case SYS_getpgid:
    case SYS_getsid:
    case SYS_setsid:
        return world.pid;
    case SYS_getppid:
        return 1;
    case SYS_getpriority:
        return DEFAULT_PRIORITY;
    case SYS_sched_getaffinity:
    case SYS_sched_setaffinity:
        return exchange_affinity(t, c);
    case SYS_sched_getparam:
        return store_zeros(a[1].pointer, sizeof(int));
    case SYS_getcpu:
        (void)store_zeros(a[0].pointer, sizeof(int));
        return store_zeros(a[1].pointer, sizeof(int));
    case SYS_getrusage:
        return store_zeros(a[1].pointer, sizeof(struct rusage));
    case SYS_sysinfo:
        *(struct sysinfo *)a[0].pointer =
            (struct sysinfo){.totalram = MEMORY_SIZE, .freeram = MEMORY_SIZE, .mem_unit = 1};
        return 0;
    case SYS_uname:
        *(struct utsname *)a[0].pointer =
            (struct utsname){"Linux", "node", "6.1.0", "1", CPU_NAME, ""};
        return 0;
    case SYS_getrlimit:
        return exchange_limit(a[0].word, NULL, a[1].pointer);
    case SYS_setrlimit:
        return exchange_limit(a[0].word, a[1].pointer, NULL);
    case SYS_prlimit64:
        return exchange_limit(a[1].word, a[2].pointer, a[3].pointer);
    default:
        return CALL_UNKNOWN;
    }
}

/* The simulator intercepts a sync, to learn what survives a power failure (see watch/watch.h). It
 * takes syncfs() for a sync of all files. Under a debugger, the invalid descriptor does nothing. */
static long sync_call(struct thread *t, const struct call *c)
{
    (void)t;
    if (c->number == SYS_fsync || c->number == SYS_fdatasync || c->number == SYS_msync)
        (void)calls_forward(c);
    else if (c->number == SYS_sync || c->number == SYS_syncfs)
        (void)syncfs(-1);
    else
        return CALL_UNKNOWN;
    return 0;
}

static _Noreturn void refuse_call(long number)
{
    static const char *const names[] = {
#include "call_names.inc"
    };
    if (number >= 0 && (size_t)number < COUNT(names) && names[number])
        steps_refuse("it makes the system call %s(), which is not simulated", names[number]);
    steps_refuse("it makes the unknown system call %ld", number);
}

long calls_attempt(struct thread *t, const struct call *c)
{
    static long (*const groups[])(struct thread *, const struct call *) = {
        futex_call,     clocks_call, transfers_call,   locks_call,   files_call,
        readiness_call, timers_call, threads_call,     signals_call, memory_call,
        machine_call,   sync_call,   cpu_specific_call};
    long result = options_call(c);
    for (size_t i = 0; result == CALL_UNKNOWN && i < COUNT(groups); i++)
        result = groups[i](t, c);
    if (result != CALL_UNKNOWN)
        return result;
    if (calls_list_has(forwarded, COUNT(forwarded), c))
        return calls_forward(c);
    if (calls_list_has(ignored, COUNT(ignored), c))
        return 0;
    if (calls_list_has(optional, COUNT(optional), c) ||
        (c->number >= FIRST_RECENT_CALL && c->number < RECENT_CALLS_END))
        return -ENOSYS;
    refuse_call(c->number);
}
