/* The timing of the TCP connections between nodes. The runtime and the simulator share these
 * values, so that a protocol sees a connection break and return at the same times in both. */
#ifndef ORRERY_CORE_STREAM_TIMING_H
#define ORRERY_CORE_STREAM_TIMING_H

#include "core/core.h"

/* A connection breaks when an injected fault has blocked it for this long. */
#define STREAM_TIMEOUT (3 * NSEC_PER_S)

/* The backoff between attempts to connect. */
#define STREAM_RETRY_MIN       (20 * NSEC_PER_MS)
#define STREAM_RETRY_QUICK_MAX (100 * NSEC_PER_MS)
#define STREAM_RETRY_MAX       NSEC_PER_S

/* Clusters with fewer nodes retry quickly, so that a restarted peer is found before its election
 * timeout expires. In a larger cluster, so many attempts would overload the machine. */
enum { STREAM_LARGE_CLUSTER = 16 };

static inline nsec stream_next_backoff(nsec backoff, bool quick)
{
    nsec longest = quick ? STREAM_RETRY_QUICK_MAX : STREAM_RETRY_MAX;
    return 2 * backoff < longest ? 2 * backoff : longest;
}

#endif
