/* Design problems on the command line. */
#ifndef ORRERY_CLI_DESIGN_H
#define ORRERY_CLI_DESIGN_H

#include "lab/catalog/labs.h"
#include "lab/tasks/design_play.h"

/* These two are defined in design.c, and return the exit code. The first carries out one action.
 * The second then reads further actions from standard input. `recording` may be NULL. */
int design_run_once(const Orrery__DesignAsk *ask, const char *recording, bool json);
int design_run_in_terminal(const Orrery__DesignAsk *first, const char *recording);

/* These two are defined in design_text.c. */
void design_print_statement(const Orrery__DesignState *state);
void design_print_result(const Orrery__DesignState *state);

struct design_sampling {
    uint64_t count; /* The number of random designs to test in each situation. */
    uint64_t seed;
};

/* Checks a situation's lesson links, that its solution does not carry over to situations with
 * another answer, and that its rules predict the verdicts. Defined in design_check.c. */
bool design_check(const struct labs *labs, const Orrery__Lab *lab, uint32_t situation,
                  struct design_sampling sampling, char *why, size_t why_size);

#endif
