/* Formats the merged log (timeline/merged_log.h) for a terminal. */
#ifndef ORRERY_CLI_PROGRAMS_LOG_H
#define ORRERY_CLI_PROGRAMS_LOG_H

#include "timeline/timeline.h"

/* Appends the event's number, time, node and text as one line. A longer text is shortened. */
void log_put_line(struct timeline *t, const struct entry *e, size_t text_max, struct buf *into);
/* Prints the event to stderr if it is a line of a program's stderr, for --log-stderr. */
void log_echo_stderr(struct timeline *t, const struct entry *e);

#endif
