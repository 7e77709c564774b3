/* The quantities that labs and sweeps can measure in a run of Raft. */
#ifndef ORRERY_SUBJECTS_RAFT_MEASURES_H
#define ORRERY_SUBJECTS_RAFT_MEASURES_H

#include "check/measure_inner.h"

extern const struct measure raft_measures[];

#endif
