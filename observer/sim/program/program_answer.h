/* Parses what a simulated program writes to stdout (see docs/simulator.md). An answer is either the
 * program's initial greeting, or the messages of one step followed by a "done" line. The bytes are
 * untrusted. */
#ifndef ORRERY_SIM_PROGRAM_ANSWER_H
#define ORRERY_SIM_PROGRAM_ANSWER_H

#include "sim/world/program.h"

enum { PYTHON_VERSION_MAX = 16 };

/* The parser's state for one answer. The caller sets `step` and `greeting`, and zeroes the other
 * fields. */
struct answer {
    struct program_step *step; /* The parser sets this step's outcome, but not its output. */
    /* True if the parser expects the program's initial greeting rather than the output of a
     * step. */
    bool greeting;
    bool over;
    bool resets; /* The greeting says that the program supports the reset request. */
    bool silent; /* The program does not speak the step protocol. */
    char python[PYTHON_VERSION_MAX]; /* The version of Python that the greeting names, or empty. */
    /* The offset in the output at which the current line starts. All earlier lines are complete
     * messages. */
    size_t line_start;
    size_t scanned, lines;
};

/* Parses the new lines in `output`, which holds everything received so far. Call this whenever more
 * output arrives, until a->over is set. */
void answer_read(struct answer *a, struct bytes output);

/* These functions stop waiting for the program's answer and record why, for example after a
 * timeout. */
void answer_give_up(struct answer *a, enum step_end end, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void answer_refuse_silence(struct answer *a);

#endif
