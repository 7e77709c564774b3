/* Builds a solution of one of MIT's labs together with the adapter in adapters/mit. */
#ifndef ORRERY_CLI_PROGRAMS_ROUTES_MIT_RAFT_H
#define ORRERY_CLI_PROGRAMS_ROUTES_MIT_RAFT_H

#include "check/try_traits.h"
#include "cli/programs/routes/route.h"

extern const struct route route_mit_raft;

/* Returns the adapter for the solution in a folder, or NULL if the folder holds none. */
const struct try_adapter *mit_raft_find_adapter(const char *folder);

/* The numbers are indexes into try_adapter.parts, at which the parts begin or end. */
struct mit_raft_progress {
    size_t first_part, parts_written, parts_in_edition;
    bool has_versions;   /* Put takes a version, as it has since 2025. */
    bool has_speed_test; /* The course has timed kvraft since 2021. */
    char advice[800];    /* Names misuses of gob and a line that makes tests slow, or is empty. */
};

/* Builds the solution and watches a trial run of it (see adapters/mit/adapter/trial.go).
 * Returns false and sets `why` if the build fails. */
bool mit_raft_try_out(const char *folder, struct mit_raft_progress *progress, char *why,
                      size_t why_size);

#endif
