/* The ways in which a test depends on its workload, apart from the requests and the checks. */
#ifndef ORRERY_COURSE_TRY_TRAITS_H
#define ORRERY_COURSE_TRY_TRAITS_H

#include <stdbool.h>

struct try_traits {
    const char *workload;
    bool directs_clients; /* The test tells the clients about each new leader. */
    /* The recovery period serves only to check liveness. In other workloads, a correct program
     * needs it to pass the final reads. */
    bool recovery_is_optional;
    /* The user's code is a library inside Orrery's adapter, which answers the clients, drops
     * duplicate messages, hides the disk's delays and may give warnings. */
    bool has_adapter;
    /* The scenarios are many and short, so only a failing seed is worth a determinism check. */
    bool repeats_only_failures;
    bool needs_three_nodes; /* A correct program need not work in a smaller cluster. */
};

const struct try_traits *try_traits(const char *workload);

#endif
