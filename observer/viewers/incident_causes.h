/* Completes an explanation from timeline/why with the fault that the run's incidents blame.
 *
 * That search follows messages and timeouts, so it misses a cause that acts through an absence,
 * such as a lost majority. The incidents know the state of the whole cluster. An explanation that
 * already leads back to the fault is left alone. */
#ifndef ORRERY_VIEWERS_INCIDENT_CAUSES_H
#define ORRERY_VIEWERS_INCIDENT_CAUSES_H

#include "incident.pb-c.h"
#include "session.pb-c.h"
#include "timeline/timeline.h"

/* `why` explains one event, and `all` holds the incidents as of that event. */
void incident_causes_complete(Orrery__Why *why, struct timeline *t, const Orrery__Incidents *all);
/* `why` explains the latest notable event of `node`, or of any node if that is 0. It is replaced if
 * it ignores the latest fault or repair that involves the node. */
void incident_causes_prefer_latest(Orrery__Why *why, struct timeline *t,
                                   const Orrery__Incidents *all, uint32_t node);

#endif
