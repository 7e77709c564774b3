/* Describes one situation of a design problem, before and after a test. */
#ifndef ORRERY_LAB_DESIGN_STATE_H
#define ORRERY_LAB_DESIGN_STATE_H

#include "design.pb-c.h"
#include "lab/tasks/task_trial.h"

/* Returns the statement of the situation that `options->lab` was read for. With `tests`, it also
 * runs the test and adds the verdicts, the evidence and the hint. Returns NULL and sets `why` if
 * the cluster cannot start. The caller frees the result. */
Orrery__DesignState *design_describe(const struct task_trial_options *options, uint32_t situation,
                                     bool tests, const Orrery__DesignAsk *ask, char *why,
                                     size_t why_size);
/* Returns a text such as "Interval: 200 ms, Timeout: 900 ms", which the caller frees. */
char *design_summarize_settings(const Orrery__Task *task);

#endif
