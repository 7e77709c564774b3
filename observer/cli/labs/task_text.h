/* Formats a task as lines of text for a terminal. */
#ifndef ORRERY_CLI_TASK_TEXT_H
#define ORRERY_CLI_TASK_TEXT_H

#include "lab.pb-c.h"

typedef void task_line_fn(void *ctx, const char *line);

/* Prints the goal and the settings. */
void task_text_intro(const Orrery__Lab *lab, task_line_fn *print_line, void *ctx);
/* Prints what has changed since `before`, or everything if `before` is NULL. */
void task_text_changes(const Orrery__TaskState *before, const Orrery__TaskState *state,
                       task_line_fn *print_line, void *ctx);
/* Prints the possible causes, if the learner can pick one now. */
void task_text_causes(const Orrery__Lab *lab, const Orrery__TaskState *state,
                      task_line_fn *print_line, void *ctx);
/* Returns the check box that precedes a condition. */
const char *task_text_mark(const Orrery__CheckState *c);
/* Returns what the learner can do next. */
const char *task_text_prompt(const Orrery__TaskState *state);

#endif
