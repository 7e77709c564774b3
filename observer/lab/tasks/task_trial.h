/* Headless attempts at a task: a tuning task's test runs, a script, or the replay of a learner's
 * commands. They run as fast as possible and need no event loop. */
#ifndef ORRERY_LAB_TASK_TRIAL_H
#define ORRERY_LAB_TASK_TRIAL_H

#include "lab/tasks/task_run.h"

/* Returns the edition under which to replay or continue an attempt. For a new attempt (NULL), it
 * returns 0, which selects the current edition. */
static inline uint32_t task_edition(const Orrery__TaskAttempt *attempt)
{
    return !attempt ? 0 : attempt->edition ? attempt->edition : 1;
}

struct task_trial;

struct task_trial_options {
    const Orrery__Lab *lab; /* `lab`, `script` and `replay` are not owned by this struct. */
    const Orrery__TaskScript *script;  /* The script to play, or NULL. */
    const Orrery__TaskAttempt *replay; /* The learner's attempt to replay, or NULL. */
    const char *recording;             /* Where to record the last run. May be NULL. */
};

struct task_trial *task_trial_new(const struct task_trial_options *options);
void task_trial_free(struct task_trial *t);
/* Advances the simulation by about one millisecond. Returns false once there is a result. A tuning
 * task runs once per seed, and stops at the first seed that fails. */
bool task_trial_advance(struct task_trial *t);
void task_trial_finish(struct task_trial *t);

/* The following functions describe the last run. If it could not start, only the error is
 * available. */
/* Returns why the run could not start or why one of its steps failed, or NULL if there was no
 * error. */
const char *task_trial_error(const struct task_trial *t);
const struct task_run *task_trial_run(const struct task_trial *t);
struct session *task_trial_session(const struct task_trial *t);
bool task_trial_passed(const struct task_trial *t);

/* Issues the attempt's next command if it is due, and otherwise advances the simulation. `given`
 * counts the issued commands. Returns false if nothing is left to replay or time is frozen. */
bool task_replay_step(struct session *s, const Orrery__TaskAttempt *attempt, size_t *given);

#endif
