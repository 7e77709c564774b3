/* The merged log of a run of a user's program. It has the lines that the nodes wrote to stderr, the
 * events that they reported, their protocol errors, and the faults. */
#ifndef ORRERY_TIMELINE_MERGED_LOG_H
#define ORRERY_TIMELINE_MERGED_LOG_H

#include "timeline/timeline.h"

enum log_kind { LOG_KIND_NONE, LOG_KIND_STDERR, LOG_KIND_EVENT, LOG_KIND_ERROR, LOG_KIND_COMMAND };

/* Returns LOG_KIND_NONE for an event that does not belong in the log. */
enum log_kind merged_log_kind(struct timeline *t, const struct entry *e);

/* Returns whether a line names a place in the source, as the lines of a stack trace do. */
bool log_line_is_stack_frame(struct bytes line);
bool log_has_stack_trace(struct bytes text);

#endif
