#include "cli/programs/try_workers.h"

#include "cli/programs/node_command.h"
#include "course/try_case.h"

#include "base/check.h"
#include "base/now.h"
#include "check/try_traits.h"
#include "cluster/program.h"
#include "cluster/progress.h"
#include "course/assignment.h"
#include "sim/program/program_file.h"
#include "sim/program/program_pipes.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#include <uv.h>

/* The queue of seeds, which lives in memory shared by all workers. */
struct seed_queue {
    _Atomic uint64_t taken;
    atomic_bool stop;
};

/* The result of one seed. A worker sends a single byte instead when no seed is left. */
struct finished {
    uint64_t seed;
    uint64_t verdict;
    uint64_t worst_step;
    struct try_warning warning;
};

bool try_workers_skip_first_seed(const struct try_options *o)
{
    return !try_traits(o->workload)->repeats_only_failures;
}

/* Takes the next seed from the queue and runs it. Returns false if no seed is left. */
static bool run_next_seed(const struct try_options *o, struct sim_programs *programs,
                          struct seed_queue *queue, struct finished *result)
{
    const uint64_t index = queue->stop ? o->seeds : queue->taken++;
    if (index >= o->seeds)
        return false;
    struct try_options one = *o;
    struct try_case c;
    one.seed = o->seed + index;
    try_case_run(&c, &one, programs, &(struct try_case_options){0});
    *result =
        (struct finished){one.seed, c.refusal[0] ? VERDICT_REFUTED : c.verdict, c.worst, c.warning};
    if (result->verdict == VERDICT_REFUTED)
        queue->stop = true;
    try_case_free(&c);
    return true;
}

static ssize_t receive_packet(int socket, void *into, size_t size, int flags)
{
    ssize_t n;
    while ((n = recv(socket, into, size, flags)) < 0 && errno == EINTR) {
    }
    return n;
}

static struct sim_programs *new_programs(const struct try_workers *w)
{
    return program_pipes_new((const char *const *)w->argv);
}

static _Noreturn void run_worker(const struct try_workers *w, int socket)
{
    struct sim_programs *programs = new_programs(w);
    for (struct try_options o; receive_packet(socket, &o, sizeof o, 0) == sizeof o;) {
        for (struct finished f; run_next_seed(&o, programs, w->queue, &f);)
            CHECK(write(socket, &f, sizeof f) == sizeof f);
        CHECK(write(socket, "", 1) == 1);
    }
    program_pipes_free(programs);
    _exit(0);
}

/* Pins a worker to one processor. A worker and its programs take turns, and switching between them
 * on one processor costs much less than waking another processor. The programs inherit the worker's
 * affinity. If there are more processors than workers, the kernel is left to find the idle ones. */
static void pin_worker(const struct try_workers *w, uint64_t worker)
{
    cpu_set_t own;
    if (w->jobs != (uint64_t)CPU_COUNT(&w->allowed))
        return;
    CPU_ZERO(&own);
    for (size_t cpu = 0, seen = 0; cpu < CPU_SETSIZE; cpu++)
        if (CPU_ISSET(cpu, &w->allowed) && seen++ == (w->first + worker) % w->jobs)
            CPU_SET(cpu, &own);
    (void)sched_setaffinity(0, sizeof own, &own);
}

bool try_workers_begin(struct try_workers *w, const struct try_options *o, char *why,
                       size_t why_size)
{
    /* A pinned process sees only one processor, so count them only once. */
    const uint64_t processors = w->argv ? w->processors : uv_available_parallelism();
    uint64_t jobs = o->jobs ? o->jobs : processors;
    jobs = jobs < TRY_JOBS_MAX ? jobs : TRY_JOBS_MAX;
    if (try_workers_skip_first_seed(o))
        jobs = jobs < o->seeds - 1 ? jobs : o->seeds - 1;
    if (w->argv && jobs <= w->jobs)
        return true;
    try_workers_end(w);
    w->argv = node_command_prepare(o->program, true, why, why_size);
    if (!w->argv)
        return false;
    w->programs = new_programs(w);
    w->processors = processors;
    w->jobs = jobs;
    /* Start from the current processor, so that concurrent tests spread out over the machine. */
    w->first = (uint64_t)sched_getcpu();
    if (sched_getaffinity(0, sizeof w->allowed, &w->allowed) == 0)
        pin_worker(w, 0);
    return true;
}

static void end_processes(struct try_workers *w)
{
    /* Closing a socket is not enough, because later workers have inherited it. */
    for (size_t i = 0; i < w->n_others; i++)
        (void)shutdown(w->others[i].socket, SHUT_WR);
    program_pipes_free(w->programs);
    for (size_t i = 0; i < w->n_others; i++) {
        while (waitpid(w->others[i].pid, NULL, 0) < 0 && errno == EINTR) {
        }
        close(w->others[i].socket);
    }
    if (w->queue)
        (void)munmap(w->queue, sizeof *w->queue);
    w->queue = NULL;
    w->n_others = 0;
}

void try_workers_restart(struct try_workers *w)
{
    end_processes(w);
    w->programs = new_programs(w);
}

void try_workers_end(struct try_workers *w)
{
    if (!w->argv)
        return;
    end_processes(w);
    program_argv_free(w->argv);
    (void)sched_setaffinity(0, sizeof w->allowed, &w->allowed);
    *w = (struct try_workers){0};
}

/* Forks a worker that dies with its parent. The result is the same as for fork(). */
static pid_t fork_worker(void)
{
    pid_t parent = getpid(), pid = fork();
    if (pid != 0)
        return pid;
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    (void)signal(SIGINT, SIG_IGN); /* Ignore Ctrl-C, which the parent process handles. */
    if (getppid() != parent)
        _exit(1);
    return 0;
}

/* Returns false if the machine has no room for all workers. */
static bool start_workers(struct try_workers *w)
{
    w->queue =
        mmap(NULL, sizeof *w->queue, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    CHECK(w->queue != MAP_FAILED);
    (void)fflush(NULL);
    for (uint64_t i = 1; i < w->jobs; i++) {
        int ends[2];
        if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0)
            return false;
        pid_t pid = fork_worker();
        if (pid == 0) {
            close(ends[0]);
            pin_worker(w, i);
            run_worker(w, ends[1]);
        }
        close(ends[1]);
        if (pid < 0) {
            close(ends[0]);
            return false;
        }
        w->others[w->n_others++] = (struct try_worker){.pid = pid, .socket = ends[0]};
    }
    return true;
}

static uint64_t lowest_seed(uint64_t known, uint64_t seed)
{
    return known && known < seed ? known : seed;
}

static void count_result(const struct finished *f, struct try_tally *t)
{
    const bool comes_first = f->warning.breaks_figure_2 == t->warning.breaks_figure_2
                                 ? lowest_seed(t->warned, f->seed) == f->seed
                                 : f->warning.breaks_figure_2;
    if (*f->warning.text && comes_first) {
        t->warned = f->seed;
        t->warning = f->warning;
    }
    if (f->verdict == VERDICT_REFUTED) {
        t->failed = lowest_seed(t->failed, f->seed);
        t->disturbed = t->disturbed || f->worst_step != STEP_DONE;
    } else if (f->verdict == VERDICT_PROVEN) {
        t->passed++;
    } else {
        t->inconclusive++;
        t->first_inconclusive = lowest_seed(t->first_inconclusive, f->seed);
    }
}

/* Adds the workers' results to the tally. If `flags` is 0, this blocks until all workers have
 * finished the test. */
static void collect_results(struct try_workers *w, int flags, struct try_tally *t)
{
    for (struct try_worker *other = w->others; other < w->others + w->n_others; other++) {
        while (other->busy) {
            struct finished f;
            ssize_t n = receive_packet(other->socket, &f, sizeof f, flags);
            if (n < 0 && errno == EAGAIN)
                break;
            other->busy = n == sizeof f;
            t->crashed = t->crashed || n <= 0;
            if (other->busy)
                count_result(&f, t);
        }
    }
}

static void show_progress(const struct try_options *o, const struct try_tally *t, nsec elapsed)
{
    char scenario[64] = "", remaining[40] = "";
    const uint64_t done = t->passed + t->inconclusive;
    if (o->assignment)
        (void)snprintf(scenario, sizeof scenario, "Scenario %zu of %zu: ", (size_t)o->scenario + 1,
                       o->assignment->file->n_scenarios);
    /* Estimate the remaining time. Leave out a seed that ran before timing began. */
    const uint64_t skipped = try_workers_skip_first_seed(o);
    if (done > skipped && elapsed > 2 * NSEC_PER_S)
        (void)snprintf(remaining, sizeof remaining, ", about %.0f s left",
                       (double)elapsed / 1e9 * (double)(o->seeds - done) /
                           (double)(done - skipped));
    progress("%s%" PRIu64 " of %" PRIu64 " seed%s%s", scenario, done, o->seeds,
             o->seeds == 1 ? "" : "s", remaining);
}

void try_workers_run(struct try_workers *w, const struct try_options *o, struct try_tally *tally)
{
    const nsec began = now_awake();
    tally->crashed = !w->queue && !start_workers(w);
    w->queue->taken = try_workers_skip_first_seed(o);
    w->queue->stop = false;
    for (size_t i = 0; i < w->n_others; i++) {
        w->others[i].busy = send(w->others[i].socket, o, sizeof *o, MSG_NOSIGNAL) == sizeof *o;
        tally->crashed = tally->crashed || !w->others[i].busy;
    }
    show_progress(o, tally, 0);
    for (struct finished f; run_next_seed(o, w->programs, w->queue, &f);) {
        count_result(&f, tally);
        collect_results(w, MSG_DONTWAIT, tally);
        show_progress(o, tally, now_awake() - began);
    }
    collect_results(w, 0, tally);
}
