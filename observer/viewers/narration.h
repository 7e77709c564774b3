/* Keeps a run's incidents up to date and sends them to the viewers that have requested them. */
#ifndef ORRERY_VIEWERS_NARRATION_H
#define ORRERY_VIEWERS_NARRATION_H

#include "incidents/checking.h"
#include "viewers/viewer.h"

/* Handles a viewer's request for incidents. Tracking normally starts with the first request and
 * catches up from the recording, so it costs nothing in a headless run. */
void narration_subscribe(struct viewer *v, uint64_t ask, const Orrery__IncidentsAsk *request);
/* Returns incident updates for a terminal in this process. The arguments and result are as in
 * incidents_changes_since(). */
Orrery__Incidents *narration_poll(struct viewers *all, uint64_t *revision);
/* Unless the recording has every event, sends the viewer the violations when the run ends. */
void narration_request_report(struct viewer *v, uint64_t ask);
void narration_send_updates(struct viewers *all);
void narration_end(struct viewers *all); /* Sends the last updates and frees the incidents. */

/* A live run waits while a question is answered, so a question reads at most this many events. */
enum { EVENTS_PER_QUESTION = 2000000 };
/* Returns the tracker that answers questions about the run. It may have events left to read. */
struct tracker *narration_tracker(struct viewers *all);
/* Likewise for a question about the present. This starts live checking, and reads and checks as
 * much as one question may. */
struct tracker *narration_read_present(struct viewers *all);
struct unchecked narration_unchecked(const struct viewers *all);

/* Returns a recording's incidents up to the event `until`, or all of them if `until` is 0. */
Orrery__Incidents *narration_find_recorded_incidents(struct timeline *t, uint64_t until);
/* Returns a tracker that does not look for violations. If `lab` is NULL, the recording supplies
 * it. Free the result with incidents_free(). */
struct tracker *narration_new_unchecked_tracker(struct timeline *t, const Orrery__Lab *lab);
/* Returns one that does. */
struct tracker *narration_new_checked_tracker(struct timeline *t, const Orrery__Lab *lab);

#endif
