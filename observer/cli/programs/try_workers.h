/* Runs the seeds of `orrery try --seeds` on several processes. */
#ifndef ORRERY_CLI_TRY_WORKERS_H
#define ORRERY_CLI_TRY_WORKERS_H

#include "course/try_case.h"
#include "sim/world/program.h"

#include <sched.h>
#include <sys/types.h>

enum { TRY_JOBS_MAX = 64 };

/* A pool of worker processes, which starts out zeroed. The current process acts as the first
 * worker. All tests of one program share a pool, because starting Python or Node.js and warming up
 * its compiler costs as much as several seeds. */
struct try_workers {
    char **argv;
    struct sim_programs *programs; /* The first worker's programs. */
    struct seed_queue *queue;      /* NULL until the other workers have started. */
    struct try_worker {
        pid_t pid;
        int socket;
        bool busy;
    } others[TRY_JOBS_MAX];
    size_t n_others;
    uint64_t jobs, processors;
    cpu_set_t allowed;
    /* The position in `allowed` of the first worker's processor. The other workers take the
     * processors after it, wrapping around. */
    uint64_t first;
};

struct try_tally {
    uint64_t passed, inconclusive;
    uint64_t first_inconclusive; /* The first inconclusive seed, or 0. */
    uint64_t failed;             /* The lowest seed that failed, or 0. */
    uint64_t warned;             /* The lowest seed with a warning, or 0. */
    struct try_warning warning;
    bool crashed; /* True if a worker process died or could not be started. */
    /* True if the user's program crashed or reached a limit, perhaps for lack of resources. */
    bool disturbed;
};

/* Returns whether the first seed runs twice before the pool starts, to check that the program is
 * deterministic. A failing seed always runs twice. */
bool try_workers_skip_first_seed(const struct try_options *o);
/* Prepares the pool for a test, or returns false and sets `why`. It may pin this process to a
 * processor until try_workers_end(). */
bool try_workers_begin(struct try_workers *w, const struct try_options *o, char *why,
                       size_t why_size);
/* Runs every seed that is not skipped, and adds the results to `tally`. After a failure, no new
 * seeds start, but all lower seeds finish. The lowest failing seed is therefore the same for any
 * number of workers. The workers are forked in the first call, so whatever a later `o` points to
 * must already exist then. */
void try_workers_run(struct try_workers *w, const struct try_options *o, struct try_tally *tally);
/* Ends the other workers and all programs, so that the next seed runs alone in new processes. */
void try_workers_restart(struct try_workers *w);
void try_workers_end(struct try_workers *w);

#endif
