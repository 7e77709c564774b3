/* Writes a recording's cluster and commands as a script. */
#ifndef ORRERY_SESSION_SCRIPT_EXPORT_H
#define ORRERY_SESSION_SCRIPT_EXPORT_H

#include "timeline/timeline.h"

#define RUN_SCRIPT_FIRST_WORDS "# An Orrery script"

/* Appends the script. Returns false and sets `why` if the recording does not describe its cluster.
 */
bool run_script_export(struct timeline *t, struct buf *into, char *why, size_t why_size);

#endif
