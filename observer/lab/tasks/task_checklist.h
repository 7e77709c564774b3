/* Tracks whether a task's conditions are met. The result depends only on the sequence of events, so
 * replaying the same commands gives the same result. */
#ifndef ORRERY_LAB_TASK_CHECKLIST_H
#define ORRERY_LAB_TASK_CHECKLIST_H

#include "lab/text/readings.h"

struct checklist;

struct checklist *checklist_new(const Orrery__Lab *lab, struct readings *readings);
void checklist_free(struct checklist *c);

/* Starts counting events toward the task's conditions. */
void checklist_open(struct checklist *c, uint64_t now_ns);
/* Call checklist_event() for every event of the run. Both it and checklist_tick() return true if a
 * condition has changed. */
bool checklist_event(struct checklist *c, uint64_t ordinal);
bool checklist_tick(struct checklist *c);
/* Marks every condition of a tuning task as met or failed. Call this when the task's workload has
 * ended. */
void checklist_conclude(struct checklist *c, uint64_t now_ns);
/* Handles a workload that stopped early. Only the conditions whose values were already measured are
 * decided. */
void checklist_conclude_early(struct checklist *c);

uint64_t checklist_now(const struct checklist *c); /* The time of the latest event. */
bool checklist_is_met(const struct checklist *c);
/* Returns true if some condition can no longer be met. */
bool checklist_has_failed(const struct checklist *c);
/* Returns the event that decided the first failed condition of a test, or else its last event. */
uint64_t checklist_failing_event(const struct checklist *c);
/* Sets `into->conditions`, which `into` then owns. */
void checklist_describe(const struct checklist *c, Orrery__TaskState *into);

#endif
