/* Connects the incidents to the model of suspicions (check/suspicions.h). */
#ifndef ORRERY_INCIDENTS_DETECTION_H
#define ORRERY_INCIDENTS_DETECTION_H

#include "check/suspicions.h"
#include "incidents/narrator.h"

/* Returns whether the current node's suspicion of the peer, or its declaration of death, is false.
 */
bool detection_is_false(const struct tracker *t, uint32_t peer, enum detection_stage stage);
/* Makes `x` the explanation of that suspicion, if it is false. `x` may be NULL. */
void detection_blame(struct tracker *t, uint32_t peer, const struct incident *x);
/* Returns the number of false suspicions that `x` explains. */
uint64_t detection_count_mistakes(const struct tracker *t, const struct incident *x);
/* Says what is wrong with the deaths in a step, as in ", although it was only paused". Call it for
 * each death, because it remembers in the incident which nodes were paused. */
const char *detection_although(const struct tracker *t, struct incident *x, node_set peers);

/* Describes the current event's suspicion in a run that has no narrator. */
void detection_narrate(struct tracker *t);
/* Returns the model's result for viewers in the tracker's arena, or NULL if nothing detects. */
Orrery__Suspicions *detection_report(struct tracker *t);

#endif
