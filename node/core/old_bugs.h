/* The bugs that old editions keep, so that their recordings and share links still replay exactly.
 * See EDITION in core.h. A guard names the bug, and the code around it is the correct protocol:
 *
 *     if (replays_bug(node->edition, BUG_NAME))
 *         return;
 *
 * Include this header only from the .c files that contain a guard. Editions up to 5 compare the
 * number directly. */
#ifndef ORRERY_CORE_OLD_BUGS_H
#define ORRERY_CORE_OLD_BUGS_H

#include <stdbool.h>
#include <stdint.h>

/* Each value is the edition that fixed the bug. */
enum old_bug {
    /* cap: Every pending request counted as a new key, and only 256 requests could be pending. */
    BUG_REFUSES_PIPELINES = 6,
    /* A store without transactions ran the commands between MULTI and EXEC, and refused EXEC. */
    BUG_RUNS_REFUSED_TRANSACTION = 6,
    /* hashing: The old owners deleted keys whose receiver had been removed during a migration. */
    BUG_DELETES_LAST_COPY = 6,
    /* tokenization: A sum of word vectors did not report how close it stayed to its own terms. */
    BUG_OMITS_NEAREST_TERM = 6,
};

static inline bool replays_bug(uint32_t edition, enum old_bug bug)
{
    return edition < (uint32_t)bug;
}

#endif
