/* Manages one attempt at a task in a simulated run. It prepares the cluster, tracks the task's
 * conditions and records the learner's commands, so that the attempt can be replayed. */
#ifndef ORRERY_LAB_TASK_RUN_H
#define ORRERY_LAB_TASK_RUN_H

#include "lab/tasks/task_checklist.h"
#include "lab/tasks/task_steps.h"

enum { TASK_COMMANDS_MAX = 1000, TASK_SECONDS_MAX = 1800 };

struct task_run {
    const Orrery__Lab *lab;
    /* A script that issues commands instead of the learner, or NULL. */
    const Orrery__TaskScript *script;
    Orrery__TaskPhase phase;
    char message[700];
    bool broken;      /* True if one of the steps defined by the task or by `script` failed. */
    uint64_t turn;    /* Incremented whenever the state changes. */
    uint64_t idle_ns; /* When the script finished, or 0 if it is still running. */
    bool reproduced;  /* In a diagnosis task, the learner has reproduced the problem. */
    Orrery__TaskAttempt *attempt;

    struct bindings bindings;
    struct readings readings;
    struct task_steps steps;
    struct checklist *checklist;
    uint64_t met_ns; /* The time since which all conditions have held, or 0. */
    uint64_t next_ordinal;
    uint64_t stepped_ns;
    uint64_t workload_ordinal, workload_ns; /* Where the workload began, or 0 if it has not. */
};

/* Starts an attempt at the task. The session's cluster must already be running. */
struct task_run *task_run_new(const Orrery__Lab *lab, struct session *session,
                              const Orrery__TaskScript *script);
void task_run_free(struct task_run *r);

void task_run_tick(struct task_run *r);
bool task_run_is_over(const struct task_run *r);
/* Submits a diagnosis. Returns false and sets `why` if the task cannot accept one now. */
bool task_run_diagnose(struct task_run *r, const char *cause, char *why, size_t why_size);
/* Fills in a text's placeholders, or returns "" if one has no value. The caller frees it. */
char *task_run_caption(const struct task_run *r, const char *text);
/* Returns the state without hints. Free it with orrery__task_state__free_unpacked(). */
Orrery__TaskState *task_run_state(const struct task_run *r);

#endif
