/* Helpers shared by the task commands. */
#ifndef ORRERY_CLI_TASK_H
#define ORRERY_CLI_TASK_H

#include "cli/labs/design.h"

struct task_launch {
    const struct task_learner *learner;
    const struct task_selection *wish;
    bool terminal, no_open, json, ascii;
    uint64_t port;
    const char *record;
};

/* Lets the learner work on a task, in the page or the terminal. Takes ownership of `file`. Defined
 * in run.c. */
int run_task(struct lab_file *file, const struct task_launch *launch);

/* Returns the tasks whose name or lab is `which`, with the user's progress. NULL selects all tasks.
 * Prints an error and returns NULL if there are none. Free with orrery__labs__free_unpacked(). */
Orrery__Labs *tasks_find(const struct labs *labs, const char *which);
/* Like task_load(), but uses a script's settings instead of those in `wish`. */
bool task_load_with_script_settings(const struct labs *labs, const char *name,
                                    const struct task_selection *wish,
                                    const Orrery__TaskScript *script, struct lab_file *file,
                                    char *why, size_t why_size);

/* These two print fields of a JSON object. The second begins with a comma. */
void task_print_result_fields(const char *name, const Orrery__TaskAttempt *attempt,
                              const Orrery__TaskState *state);
void task_print_list_field(const char *key, char *const *texts, size_t n);

/* Tests the tasks by playing each of their scripts, and returns the exit code. `variants` is the
 * number of variants to test per task. Defined in task_check.c. */
int tasks_check(const struct labs *labs, const Orrery__Labs *tasks, uint32_t variants,
                struct design_sampling sampling);

#endif
