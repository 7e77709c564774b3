/* Names the nodes of a user's program as the program knows them. Internally, a cluster of n0 and n1
 * consists of nodes 2 and 1, and two more nodes run its clients and services (see base/roster.h).
 */
#ifndef ORRERY_TIMELINE_PROGRAM_NAMES_H
#define ORRERY_TIMELINE_PROGRAM_NAMES_H

#include "base/roster.h"
#include "timeline/timeline.h"

/* Returns a name such as "n0" or "clients", or NULL if the node is not part of a program's run. */
const char *program_node_name(const Orrery__Start *start, char room[ROSTER_NAME_SIZE]);

/* Returns how many nodes run a user's program, which is 0 in any other run. */
uint32_t run_program_nodes(const Orrery__RunInfo *run);
/* Returns whether the run is a test of a user's program, as opposed to a sandbox. */
bool run_tests_program(const Orrery__RunInfo *run);

/* Returns the node's internal name, such as "n5", which JSON output uses. */
const char *timeline_internal_name(struct timeline *t, uint32_t node);
/* Appends `text`, with internal names and ranges such as "n3-n5" replaced by the program's names.
 */
void timeline_rename_nodes(struct timeline *t, const char *text, struct buf *into);
/* Does the reverse for the program's names that look like internal ones, as with `--nodes n3,n4`.
 */
void timeline_use_internal_names(struct timeline *t, const char *text, struct buf *into);
/* Returns the node that the program calls `name`, or 0. */
uint32_t timeline_find_program_node(struct timeline *t, const char *name);

#endif
