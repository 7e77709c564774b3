/* Collects what a design problem's evidence panels draw from the events and readings of a run. */
#ifndef ORRERY_LAB_DESIGN_EVIDENCE_H
#define ORRERY_LAB_DESIGN_EVIDENCE_H

#include "design.pb-c.h"
#include "lab/tasks/task_run.h"

/* Names the highest value of each chart that has `as`, so that a condition can check exactly what
 * is drawn. Call this when the workload has ended. */
void evidence_bind_peaks(struct task_run *run);
/* The caller frees the result. If `run` is NULL or never reached the panel, it has no data. */
Orrery__PanelData *evidence_collect(const struct task_run *run, const Orrery__EvidencePanel *panel);
/* Adds the events that the state's pictures need, unless they are too many to send. */
void evidence_add_events(const struct task_run *run, const Orrery__DesignAsk *ask,
                         Orrery__DesignState *state);

#endif
