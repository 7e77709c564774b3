/* Derives a node's role from its events. Protocols describe these events in their subject tables
 * (registry/subject.h) and state machines. */
#ifndef ORRERY_TIMELINE_ROLES_H
#define ORRERY_TIMELINE_ROLES_H

#include "timeline/timeline.h"

enum { ROLE_SIZE = 24 };

struct roles {             /* The roles of one node. Initialize this to zero. */
    char fixed[ROLE_SIZE]; /* A role that survives a crash, such as "coordinator" or "broker". */
    /* A role that ends with the process, such as "leader" or "follower". */
    char elected[ROLE_SIZE];
    bool leads;
    bool outside;     /* True if the node has left its cluster, or has not joined it. */
    int64_t won_term; /* The latest term that a user's program has reported winning. */
};

/* Updates a node's roles from one of its events, and returns true if they changed. `start` may be
 * NULL. */
bool roles_update(struct roles *r, const struct schema *schema, const Orrery__Start *start,
                  const struct entry *e);
/* Clears the node's elected role. Call this when the node's process ends. */
void roles_clear_elected(struct roles *r);
/* Returns the node's elected role if it has one, and otherwise its `fixed` role, which may be
 * "". */
const char *roles_name(const struct roles *r);

enum election_change { ELECTION_UNCHANGED, ELECTION_STARTED, ELECTION_WON, ELECTION_STEPPED_DOWN };

enum election_change election_change_in_event(const Orrery__Start *start, const struct entry *e);

#endif
