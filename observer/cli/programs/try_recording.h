/* Names the recording of a failed seed. No two tests get the same name, even at the same moment,
 * and the oldest of these recordings are deleted. */
#ifndef ORRERY_CLI_PROGRAMS_TRY_RECORDING_H
#define ORRERY_CLI_PROGRAMS_TRY_RECORDING_H

#include "course/try_options.h"

/* Appends the path and a terminator. The path is empty if nothing is to be recorded. */
void try_recording_choose(const struct try_options *o, struct buf *path);

#endif
