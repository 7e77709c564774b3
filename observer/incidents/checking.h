/* Lets the checks of a live run fall behind its narration, and says how far they have come.
 *
 * The checks normally see each event together with the narration. While the run is busy, they wait
 * and later read the same events from the timeline, which has the older ones in its recording. */
#ifndef ORRERY_INCIDENTS_CHECKING_H
#define ORRERY_INCIDENTS_CHECKING_H

#include "incidents/incidents.h"

enum { BUSY_EVENTS_PER_SECOND = 30000 };

struct unchecked {
    uint64_t from; /* The first event that has not been checked in full, or 0. */
    bool is_brief; /* The checks are only a moment behind, as they often are. */
    /* Names the span and the reason, in lowercase and without a period. Empty if `from` is 0. */
    char notice[400];
};

/* While this is set, checking a busy second of cluster time is left to incidents_catch_up(). */
void incidents_set_busy(struct tracker *t, bool busy);
/* Checks up to `limit` events that have only been narrated. Returns true if none are left. */
bool incidents_catch_up(struct tracker *t, uint64_t limit);
/* Runs the checks that need the whole run so far (check/review.h). */
void incidents_review(struct tracker *t);
/* Likewise for the sandbox of a user's program, which is otherwise checked only now and then. */
void incidents_check_program(struct tracker *t);
struct unchecked incidents_unchecked(const struct tracker *t);

#endif
