/* Builds the answer to `orrery why`, which consists of turns and notes. */
#ifndef ORRERY_INCIDENTS_ANSWER_H
#define ORRERY_INCIDENTS_ANSWER_H

#include "incidents/incident.h"
#include "session.pb-c.h"

Orrery__Why *answer_new(void);
/* Takes ownership of the sentence. */
void answer_add_note(Orrery__Why *why, char *sentence);
/* Sets the direct answer that precedes the turns. Call this at most once. */
void answer_set_lead(Orrery__Why *why, const char *sentence);
/* Inserts a turn in the order of the events. */
void answer_add_turn(Orrery__Why *why, struct event_ref event, const char *head, const char *detail,
                     const char *mark);
/* Adds the turns that the recorded links lead through on the way to an event. */
void answer_add_chain(const struct tracker *t, Orrery__Why *why, uint64_t ordinal);
/* Notes what could not be examined. Frees an answer without turns, and returns NULL for it. */
Orrery__Why *answer_finish(const struct tracker *t, Orrery__Why *why, uint64_t ordinal);

#endif
