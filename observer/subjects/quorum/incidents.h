/* What the parts of the quorum narrator share. */
#ifndef ORRERY_SUBJECTS_QUORUM_INCIDENTS_H
#define ORRERY_SUBJECTS_QUORUM_INCIDENTS_H

#include "incidents/narrator.h"

/* Claims which coordinators can reach a quorum, and returns whether all of them can. `in_use` holds
 * the coordinators of the background traffic. */
bool quorum_claim_availability(const struct tracker *t, const struct incident *x, struct outlook *o,
                               node_set replicas, node_set in_use);
/* Says whether `node` can coordinate one operation, and which replicas it can reach. */
void quorum_claim_coordinator(const struct tracker *t, const struct incident *x, struct outlook *o,
                              node_set replicas, uint32_t node, unsigned operation);

#endif
