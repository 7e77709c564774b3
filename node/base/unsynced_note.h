/* Orrery adds this line to the log of a user's program, where the checker looks for it. */
#ifndef ORRERY_BASE_UNSYNCED_NOTE_H
#define ORRERY_BASE_UNSYNCED_NOTE_H

#define PROGRAM_LOST_UNSYNCED                                                                      \
    "orrery: the power failure undid any unsynced changes to this node's files"

#endif
