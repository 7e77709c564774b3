/* Forks among the runs: what one is of, found by name, and kept at hand until its past has
 * been lived and as long as the two may be compared. */
#ifndef ORRERY_RUNS_FORK_H
#define ORRERY_RUNS_FORK_H

#include "runs/runs.h"

struct fork;

/* What `fork` asks for, or (`path`, not NULL, and then `runs` may be NULL) of that recording.
 * Fills in what its session is to be; `options` may point into it until fork_free(). NULL and a
 * sentence. */
struct fork *fork_new(struct runs *runs, const Orrery__Fork *fork, const char *path,
                      struct session_options *options, char *why, size_t why_size);
void fork_free(struct fork *f);
/* That run is going: no fork looks at it any more. */
void fork_let_go(struct run *forked, const struct run *gone);

#endif
