/* The faults that `orrery try` and `orrery maelstrom test` may inject. As in Jepsen, the part of a
 * test that causes faults is called the nemesis. */
#ifndef ORRERY_SIM_NEMESIS_H
#define ORRERY_SIM_NEMESIS_H

#include "sim/trial.h"

enum nemesis_fault {
    NEMESIS_PARTITION = 1 << 0,
    NEMESIS_KILL = 1 << 1, /* Followed by a restart. */
    NEMESIS_PAUSE = 1 << 2,
    NEMESIS_POWER = 1 << 3,
    NEMESIS_LOSS = 1 << 4,
    NEMESIS_DUPLICATION = 1 << 5,
};

struct nemesis_options {
    uint32_t faults; /* A set of enum nemesis_fault. */
    nsec interval;   /* The mean duration of a fault, and of the gap between two faults. */
    bool maelstrom;  /* Follow Maelstrom's schedule, in which a short run may have no fault. */
};

#endif
