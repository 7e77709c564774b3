/* The part of a failure's report that names the message behind each step of its account. */
#ifndef ORRERY_COURSE_TRY_TRIGGERS_H
#define ORRERY_COURSE_TRY_TRIGGERS_H

#include "incident.pb-c.h"
#include "timeline/timeline.h"

/* Appends the input that the program was handling in each step. It reads the recording's saved
 * steps, so it appends nothing for a run that has none. */
void try_triggers_put(struct timeline *t, const Orrery__Incident *account, struct buf *into);

#endif
