/* Each line of tests/sim/PROTOCOL.txt pins one property of that protocol's simulations:
 *   flaw short-timeout heartbeat/accuracy 10  A listed invariant catches this injected bug in at
 *                                             least two of this many seeds.
 *   seeds 1000                                `./orrery test sim` runs this many, not 500.
 *   figure raft --simulated --trials 60       This experiment matches the published result. */
#ifndef ORRERY_TESTS_PINNED_H
#define ORRERY_TESTS_PINNED_H

#include <stdio.h>

enum { PINNED_LINE_MAX = 200 };

static inline const char *pinned_path(const char *protocol)
{
    static char path[600];
    (void)snprintf(path, sizeof path, "%s/tests/sim/%s.txt", ORRERY_SOURCE, protocol);
    return path;
}

#endif
