/* Runs one simulated test of the user's program. The test produces the same events as `orrery try
 * --sim` with the same options. */
#ifndef ORRERY_COURSE_TRY_CASE_H
#define ORRERY_COURSE_TRY_CASE_H

#include "check/report.h"
#include "course/try_options.h"
#include "sim/world/program.h"

/* An operation is skipped if every client is busy when it is due. */
enum { TRY_NO_KEY = -1, TRY_SKIPPED = -2 };

/* The part of a failed run that matters. Times count from the start of the clients. */
struct try_extent {
    nsec violation;      /* The last event that the checker cites before the clients stop. */
    nsec last_request;   /* Final reads do not count. */
    uint32_t operations; /* All operations that ran have lower indexes than this. */
    uint64_t messages;   /* Among the nodes and the services, in the whole run. */
    uint32_t cited[FINDING_EVENTS_MAX], n_cited; /* The indexes of the cited operations. */
    int64_t cited_key;                           /* The key of a cited operation, or TRY_NO_KEY. */
};

/* A warning that a passing test reports, as the summary of its property, or "". */
struct try_warning {
    char text[256];
    char place[100];      /* The line of the user's code, such as "raft.go:12". */
    bool breaks_figure_2; /* Such a warning takes precedence, because it must be decided. */
    bool needs_crash;     /* Only a crash can turn the mistake into a failure. */
};

struct try_case {
    struct try_warning warning;
    enum verdict verdict;
    char property[64]; /* The first property that failed, or "". */
    /* Two runs fail in the same way if their signatures are equal. A signature consists of the
     * property, the kind of violation, and the stack trace of a crash. */
    struct buf signature;
    bool has_stack_trace;
    bool started;   /* All nodes answered init, and the clients began their requests. */
    nsec failed_at; /* The time of the last event that the checker cites, or 0. */
    struct try_extent extent;
    struct buf keys; /* In a test with Clerks, the key of each operation by index, as int64_t. */
    struct check *check;
    /* Every line that the programs wrote to stdout, with its time and node. It is filled in only if
     * try_case_options.output is set. */
    struct buf output;
    struct buf faults;   /* The faults that were injected, one per line. */
    struct buf fatal;    /* Why the program could not continue; empty if it could. */
    char refusal[600];   /* Why the simulator could not run the test; "" if it could. */
    enum step_end worst; /* The most severe outcome of any step of the program. */
    uint64_t steps;      /* The work that the test took, as sim_programs.steps counts it. */
};

struct try_case_options {
    const char *recording; /* The path to save a recording to, or NULL. */
    bool explain;          /* Trace failures back to their causes. */
    /* The number of steps after which to stop the test, or 0 for no limit. A test that is stopped
     * early is inconclusive. */
    uint64_t steps_max;
    nsec until;  /* The simulated time at which to stop the test, or 0. It can still fail. */
    bool output; /* Keep what the programs write to stdout. */
    /* Called with the verdict while the timeline is still open. It may be NULL. */
    void (*finished)(void *ctx, const struct try_case *c, struct timeline *t);
    void *ctx;
};

void try_case_run(struct try_case *c, const struct try_options *o, struct sim_programs *programs,
                  const struct try_case_options *options);
void try_case_free(struct try_case *c);

struct runs;

/* Runs a simulated test in real time, so that a page can display it. `o` must stay valid until
 * `finished` is called. Returns the run's name, or NULL with an error message in `why`. */
const char *try_case_watch(struct runs *runs, const struct try_options *o,
                           struct sim_programs *programs,
                           void (*finished)(const struct try_case *c, const char *recording),
                           char *why, size_t why_size);

#endif
