/* What the parts of the quorum narrator share. */
#ifndef ORRERY_SUBJECTS_QUORUM_INCIDENTS_H
#define ORRERY_SUBJECTS_QUORUM_INCIDENTS_H

#include "incidents/narrator.h"
#include "quorum.pb-c.h"

/* Claims which coordinators can reach a quorum, and returns whether all of them can. `in_use` holds
 * the coordinators of the background traffic. */
bool quorum_claim_availability(const struct tracker *t, const struct incident *x, struct outlook *o,
                               node_set replicas, node_set in_use);
/* Says whether `node` can coordinate one operation, and which replicas it can reach. */
void quorum_claim_coordinator(const struct tracker *t, const struct incident *x, struct outlook *o,
                              node_set replicas, uint32_t node, unsigned operation);
/* Returns whether it is certain that nothing that the `removed` nodes sent since `since_ns` has
 * reached a remaining node, or still can. */
bool quorum_were_cut_off(const struct tracker *t, node_set removed, uint64_t since_ns);

/* Returns what a GET returned, with its version or the number of its siblings. */
struct phrase quorum_format_result(const Quorum__Answered *m);
/* Completes the incident `x` of a read, to which the nodes in `answered` replied. */
void quorum_describe_read(struct tracker *t, struct incident *x, const Quorum__Answered *m,
                          node_set answered, bool from_failed_write);

#endif
