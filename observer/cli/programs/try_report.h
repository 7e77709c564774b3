/* Prints the report on a real or simulated run of a user's program. Call check_end() before using
 * these functions. */
#ifndef ORRERY_CLI_TRY_REPORT_H
#define ORRERY_CLI_TRY_REPORT_H

#include "check/report.h"
#include "course/try_options.h"

/* Prints the statistics, the verdict of each property and the explanations to stdout. */
void try_report_print(const struct check *c);
/* Prints the command that opens the recording at the first failure, or at its start if nothing
 * failed. Prints nothing if `recording` is empty. */
void try_report_print_replay(const struct check *c, const char *recording);
/* Prints the introduction and, below it, the command that runs the test `o`. */
void try_report_print_repeat(const char *introduction, const struct try_options *o);
/* Repeats the first failed check in one sentence, so that the verdict is still on the screen after
 * the suggested commands. Prints nothing if no check has failed. */
void try_report_print_verdict(const struct check *c);
/* Says that a fix worked if a shrunk test is inconclusive only for its lack of progress. */
void try_report_print_shrunk_result(const struct check *c, const struct try_options *o);
/* Appends the report as members of a JSON object, without the enclosing braces: "verdict",
 * "findings" (as in `orrery check --json`, plus "explanation") and "statistics". */
void try_report_json(const struct check *c, enum verdict verdict, struct buf *into);

int try_exit_code(enum verdict verdict); /* Returns 0 (passed), 1 (failed) or 3 (inconclusive). */

#endif
