/* Estimates which fault explains a false suspicion, in a cluster of any size. Where a narrator
 * follows the run, it replaces this estimate with the result of incidents/causes.h. */
#ifndef ORRERY_CHECK_SUSPICION_CAUSES_H
#define ORRERY_CHECK_SUSPICION_CAUSES_H

#include "check/suspicions.h"

enum { RECENT_FAULTS = 256 }; /* Searches go back no further, so that their cost is bounded. */

/* Returns whether such a command can cause a suspicion of a running node, or remove a cause. */
bool suspicion_may_follow(Orrery__Command__VerbCase verb);
/* Returns the newest pause or link fault that concerns the two nodes, or 0. */
uint32_t suspicion_estimate_cause(const struct suspicions *m, uint32_t observer, uint32_t peer);

#endif
