/* The limits that a run reaches if it is left running, and what the user is told about them. */
#ifndef ORRERY_SESSION_LIMITS_H
#define ORRERY_SESSION_LIMITS_H

#include "session/session.h"

/* Pauses a simulation whose disks, which are in memory, have reached their limit. */
void limits_tick(struct session *s);
/* Returns what has stopped or fallen behind, or NULL. The text is valid until the next call. */
const char *limits_notice(struct session *s);

#endif
