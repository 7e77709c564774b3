/* Helpers shared by the files that turn events into sentences. */
#ifndef ORRERY_TIMELINE_WORDING_INTERNAL_H
#define ORRERY_TIMELINE_WORDING_INTERNAL_H

#include "timeline/sentence.h"

/* Returns the name of the protocol that emitted the event, or NULL if it is unknown. */
const char *entry_protocol(struct timeline *t, const struct entry *e);
/* Returns whether the node's previous event is a protocol event that matches `of`. */
bool previous_event_matches(struct timeline *t, const struct entry *e, const char *of);
void command_sentence(struct timeline *t, const struct entry *e, struct buf *into);
/* Like timeline_describe(), but uses the display names of messages. */
void describe_for_display(struct timeline *t, const struct entry *e, struct buf *into);

/* Appends a command as it was typed, as in "you: kill n1". With `display`, the text also says who
 * gave an automatic command, and uses the node names of a user's program. */
void command_put_line(struct timeline *t, const Orrery__Operator *o, bool display,
                      struct buf *into);

#endif
