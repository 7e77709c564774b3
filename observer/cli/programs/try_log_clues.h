/* Finds problems that appear only in a program's log, because the process survives them. */
#ifndef ORRERY_CLI_PROGRAMS_TRY_LOG_CLUES_H
#define ORRERY_CLI_PROGRAMS_TRY_LOG_CLUES_H

#include "base/bytes.h"
#include "timeline/timeline.h"

/* Appends a paragraph about the first thread that panicked, unless `explanation` already quotes a
 * panic, and one about the first node that left its input unread. */
void try_log_clues_put(struct timeline *t, const char *explanation, struct buf *into);

#endif
