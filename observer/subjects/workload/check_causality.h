/* Works out what a node could have known, from Lamport's happened-before relation. A node can have
 * confirmed a request only if one chain of messages leads from the request to that node, and
 * another leads from that node to the reply. The contents of the messages play no part, so a
 * missing chain is a bug in any design, but an existing chain proves nothing. Clients pass on no
 * knowledge.
 *
 * This needs the exact order of each node's events, which only the simulator provides. */
#ifndef ORRERY_SUBJECTS_WORKLOAD_CHECK_CAUSALITY_H
#define ORRERY_SUBJECTS_WORKLOAD_CHECK_CAUSALITY_H

#include "subjects/workload/check_reports.h"

enum { POSITION_SEQ_BITS = 40 };

/* A position orders the events of one node across its incarnations. */
static inline uint64_t causal_position(uint32_t boot, uint64_t seq)
{
    return (uint64_t)boot << POSITION_SEQ_BITS | seq;
}

static inline uint32_t position_boot(uint64_t position)
{
    return (uint32_t)(position >> POSITION_SEQ_BITS);
}

/* One node's part in the way from a request to an outcome. */
struct involvement {
    /* The positions at which the node heard of the request, next appended a record, and synced that
     * record. Each may be NEVER. */
    uint64_t heard, appended, synced;
    uint64_t lsn;
    uint64_t next_sync; /* The position of its first sync of any record after `heard`, or NEVER. */
    /* The position of the node's last send that may have led to the outcome, or 0. */
    uint64_t answered;
};

static inline bool took_part(const struct involvement *n)
{
    return n->heard < n->answered;
}

/* Call this for every event. */
void causality_record(struct run *r, const struct entry *e);

/* The next three functions return an array that is indexed by lane and valid until the next call.
 */
/* Follows the messages from the request of `cause` to the reply of `effect`. */
const struct involvement *causality_of_reply(struct run *r, const struct call *cause,
                                             const struct call *effect);
/* Follows the messages from the request of `cause` to an event that a program reported. */
const struct involvement *causality_of_report(struct run *r, const struct call *cause,
                                              const struct reported *effect);
/* Follows the messages back from `effect` as far as the event `since`, and sets only `answered`. */
const struct involvement *causality_before_report(struct run *r, uint64_t since,
                                                  const struct reported *effect);

/* Applies the workload's rules (see check_causal_rules.c). Call this after the other checks. It
 * reports nothing if one of them has failed, because actual damage is easier to understand. */
void causality_check(struct run *r);

#endif
