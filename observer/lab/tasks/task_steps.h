/* Plays a list of task steps over a simulated run: the preparation, a workload or a solution. */
#ifndef ORRERY_LAB_TASK_STEPS_H
#define ORRERY_LAB_TASK_STEPS_H

#include "lab/engine/expected_events.h"
#include "lab/text/readings.h"

struct session;

enum steps_status { STEPS_RUNNING, STEPS_DONE, STEPS_LATE, STEPS_BROKEN };

struct task_steps {
    struct session *session;
    struct readings *readings;
    /* The correct answer of a diagnosis task. A step that has an `only` key is skipped unless the
     * key's value equals this answer. */
    const char *answer;
    Orrery__TaskStep *const *all;
    size_t n, at;
    bool begun; /* The commands of step `at` have run. */
    uint64_t began_ns, first_ordinal;
    bool as_learner; /* Record the steps' commands as if the learner had typed them. */
    struct expected_events clues;
    char why[600]; /* The error message for STEPS_LATE or STEPS_BROKEN. */
};

void task_steps_begin(struct task_steps *s, Orrery__TaskStep *const *all, size_t n);
void task_steps_end(struct task_steps *s);
void task_steps_entry(struct task_steps *s, const struct entry *e);
/* Advances the steps and returns their status. Call this only on whole milliseconds of cluster
 * time, so that the timing of commands does not depend on the pace. */
enum steps_status task_steps_tick(struct task_steps *s, uint64_t now_ns);

#endif
