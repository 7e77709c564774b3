/* One order of a history's transactions, as a proof that there is one: each reads what those before
 * it left. Tried is only the order that suggests itself, so not to find one proves nothing. */
#ifndef ORRERY_HISTORY_SERIAL_H
#define ORRERY_HISTORY_SERIAL_H

#include "history/versions.h"

enum serial {
    SERIAL_REALTIME,  /* Who was over before another began comes before it. */
    SERIAL_ANY,       /* Whatever the order. */
    SERIAL_SNAPSHOTS, /* They read at one point and write at a later one, and of two that write the
                         same key one ends before the other begins. */
};

bool serial_find(const struct versions *v, enum serial kind);

#endif
