/* Explains the events of a recording or a live run (see incidents/explanations.h). */
#ifndef ORRERY_VIEWERS_REASONS_H
#define ORRERY_VIEWERS_REASONS_H

#include "session.pb-c.h"
#include "timeline/timeline.h"

/* Returns the explanation of an event, or NULL if the event does not exist. Free the result with
 * orrery__why__free_unpacked(). `lab` is the lab that a live run plays, or NULL. */
Orrery__Why *reasons_explain_event(struct timeline *t, const Orrery__Lab *lab, uint64_t ordinal);
/* Explains the most serious outcome that involves the node (0 for any node). Returns NULL if the
 * node has reported nothing. */
Orrery__Why *reasons_explain_latest(struct timeline *t, const Orrery__Lab *lab, uint32_t node);

struct viewers;
/* Answers either question for a viewer, and reads only the events that no earlier question has. */
Orrery__Why *reasons_answer(struct viewers *all, const Orrery__WhyAsk *question);

enum { REASONS_MAX = 2000 };
/* Explains each event up to `until` that a lab's narration links to. The caller frees the array and
 * its elements. */
Orrery__Why **reasons_explain_linked_events(struct timeline *t, Orrery__LabMoment *const *story,
                                            size_t moments, uint64_t until, size_t *n);

#endif
