/* What the files of `orrery sweep` share. A sweep has one row for each combination of the varied
 * values, and each row has one cell for each measure. */
#ifndef ORRERY_CLI_SWEEP_SWEEP_H
#define ORRERY_CLI_SWEEP_SWEEP_H

#include "check/measure.h"
#include "cli/classroom/string_list.h"
#include "cli/sweep/samples.h"
#include "session/script/script.h"

enum { SWEEP_AXES_MAX = 8, SWEEP_MEASURES_MAX = 8, SWEEP_ROWS_MAX = 1000, SWEEP_TEXT_SIZE = 600 };

struct sweep_axis { /* One --vary. */
    char *name;
    struct strings values;
};

struct sweep_measure {
    const char *text, *unit;
    uint64_t runs_without_value;
    char reason[SWEEP_TEXT_SIZE]; /* Why the first of these runs had no value. */
};

struct sweep_cell {
    struct samples samples;
    double worst; /* The highest sample. */
    uint64_t worst_seed;
    char *worst_recording; /* Only real runs are recorded. */
};

struct sweep_row {
    const char *values[SWEEP_AXES_MAX];
    struct run_script script;
    struct sweep_cell cells[SWEEP_MEASURES_MAX];
};

/* The runs that had one kind of problem, and the first of them. */
struct sweep_problem {
    uint64_t runs, seed;
    const struct sweep_row *row;
    char sentence[SWEEP_TEXT_SIZE];
};

struct sweep {
    const struct run_script_flags *flags; /* Without the varied values. */
    struct sweep_axis axes[SWEEP_AXES_MAX];
    struct sweep_measure measures[SWEEP_MEASURES_MAX];
    struct sweep_row *rows; /* The last axis changes fastest. */
    size_t n_axes, n_measures, n_rows;
    uint64_t first_seed, seeds;
    bool real, summarizes;
    bool varies_duration; /* The script's own header gives the rows different durations. */

    uint64_t finished_runs;
    bool interrupted;
    struct sweep_problem failed, refused;
    uint64_t stalled_runs, longest_stall_ns;
};

/* On real processes, the machine has stalled if the observer could not run for this long. */
enum { SWEEP_STALL_MS = 100 };

/* run.c: a result is passed from a worker to its parent, which is the same program. */
struct sweep_result {
    char failure[SWEEP_TEXT_SIZE], refusal[SWEEP_TEXT_SIZE];
    struct measured measured[SWEEP_MEASURES_MAX];
    uint64_t longest_stall_ns;
};
struct sweep_sample {
    uint64_t measure;
    double value;
};
/* Plays one run, and appends a sweep_result and its sweep_samples. A real run also appends the path
 * of its recording to `recording`, and it returns false if the user interrupts it. */
void sweep_simulate(const struct sweep *s, const struct sweep_row *row, uint64_t seed,
                    struct buf *result);
bool sweep_run_real(const struct sweep *s, const struct sweep_row *row, uint64_t seed,
                    struct buf *result, struct buf *recording);

/* schedule.c: plays all runs and fills in the cells. */
void sweep_play(struct sweep *s, uint32_t jobs);

/* report.c */
void sweep_print_text(const struct sweep *s);
void sweep_print_json(const struct sweep *s);
void sweep_put_csv(const struct sweep *s, struct buf *into);
bool sweep_is_csv(struct bytes file);
/* Reports on stderr the runs that failed, had a command refused or gave no value. */
void sweep_print_problems(const struct sweep *s);

/* chart.c */
bool sweep_fits_chart(const struct sweep *s, char *why, size_t why_size);
void sweep_put_chart(const struct sweep *s, struct buf *into);

#endif
