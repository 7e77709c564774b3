/* Describes a recording's cluster in the terms of a script's header. */
#ifndef ORRERY_SESSION_SCRIPT_EXPORT_HEADER_H
#define ORRERY_SESSION_SCRIPT_EXPORT_HEADER_H

#include "timeline/timeline.h"

/* Returns false if the recording ends before its nodes have started. */
bool run_script_write_header(struct timeline *t, uint64_t duration_ns, struct buf *into);

#endif
