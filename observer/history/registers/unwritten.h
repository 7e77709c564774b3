/* Finds reads of values that were never written, which is much faster than a full search. It also
 * infers a key's unknown initial value when a read returns a value before any write could have
 * stored it. */
#ifndef ORRERY_HISTORY_UNWRITTEN_H
#define ORRERY_HISTORY_UNWRITTEN_H

#include "history/consistency.h"

struct unwritten {
    /* A copy of the operation, reduced to the read that returned an unwritten value. It is NULL if
     * there is no such read. */
    struct operation *operation;
    uint32_t before; /* A value that the key held before that read. */
};

/* Looks for a read of a value that had not been written. With `real_time`, writes that began after
 * the read do not count, and unknown initial values are inferred and stored in h->first. Without
 * it, only the order of each client's own operations matters. */
struct unwritten unwritten_find(struct history *h, bool real_time);
/* Adds a note to the verdict about what the checker assumed for initial values. Set `stale_reads`
 * if the model allows reading an initial value long after it was overwritten. */
void unwritten_add_assumptions(const struct history *h, bool stale_reads, struct judgement *j);

#endif
