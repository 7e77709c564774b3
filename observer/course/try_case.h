/* One simulated test of the user's program that nobody watches. It has the same events as
 * `orrery try --sim` with the same options. */
#ifndef ORRERY_COURSE_TRY_CASE_H
#define ORRERY_COURSE_TRY_CASE_H

#include "check/report.h"
#include "course/try_options.h"
#include "sim/program.h"

struct try_case {
    enum verdict verdict;
    char property[64]; /* The first one that failed, or "". */
    struct check *check;
    struct buf output;   /* If requested: every line of stdout, with its time and node. */
    struct buf faults;   /* The faults that were played, one per line. */
    struct buf fatal;    /* Why the program could not continue; empty if it could. */
    char refusal[600];   /* Why the test could not start; "" if it could. */
    enum step_end worst; /* Of all steps. */
};

struct try_case_wish {
    const char *recording; /* A path, or NULL. */
    bool explain;          /* Trace failures back to their causes. */
    uint64_t give_up_ns;   /* By now_awake(), or 0. A test that is cut short is inconclusive. */
    bool output;           /* Keep what the programs write to stdout. */
};

void try_case_run(struct try_case *c, const struct try_options *o, struct sim_programs *programs,
                  const struct try_case_wish *wish);
void try_case_free(struct try_case *c);

/* A smaller test that fails in the same way. Its options point into it, so it must not be moved. */
struct try_shrunk {
    struct try_options options;
    struct buf operations, faults;
    uint32_t runs;
    bool out_of_time;
};

/* Removes faults, operations and nodes for as long as the same property fails. */
void try_shrink(struct try_shrunk *s, const struct try_options *o, struct sim_programs *programs,
                const char *property);
void try_shrunk_free(struct try_shrunk *s);

#endif
