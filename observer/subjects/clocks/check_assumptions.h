/* Follows the user's clock faults, to tell whether the protocol's assumptions held in a period. */
#ifndef ORRERY_SUBJECTS_CLOCKS_CHECK_ASSUMPTIONS_H
#define ORRERY_SUBJECTS_CLOCKS_CHECK_ASSUMPTIONS_H

#include "check/checker.h"
#include "subjects/clocks/clocks.h"

enum { CLOCKS_SLOTS = CLOCKS_NODES_MAX + 1 };

/* The clock rates from one command until the next. */
struct rates {
    uint64_t from_ns;
    double ppm[CLOCKS_SLOTS];
};

struct assumptions {
    struct check *check;
    struct rates *history; /* Oldest first. It is empty until a clock drifts. */
    size_t n;
    /* The time of each node's latest change of rate, and of the latest jump of its wall clock. */
    uint64_t rate_changed_ns[CLOCKS_SLOTS], jumped_ns[CLOCKS_SLOTS];
};

/* What a client has assumed about its own clock and the server's, from `since_ns` on. */
struct reliance {
    uint32_t client, server;
    uint64_t since_ns;
    double bound_ppm;
};

void assumptions_handle_command(struct assumptions *a, const Orrery__ClockFault *fault);
double assumptions_drift_ppm(const struct assumptions *a, uint32_t node);
/* Returns the highest drift that the node's clock may have had since `since_ns`. */
double assumptions_fastest_ppm(const struct assumptions *a, uint32_t node, uint64_t since_ns);
/* Returns whether the client's drift may have exceeded its bound at any time since it relied on it.
 */
bool assumptions_drift_broken(const struct assumptions *a, struct reliance r);
/* Returns whether a change at `changed_ns`, or none if that is 0, may have reached the node's clock
 * after `since_ns`. */
bool assumptions_changed_since(const struct assumptions *a, uint32_t node, uint64_t changed_ns,
                               uint64_t since_ns);

#endif
