/* Reports the outcomes of Raft's elections. Kafka's brokers elect their controller in the same way.
 */
#ifndef ORRERY_SUBJECTS_RAFT_INCIDENTS_OUTCOMES_H
#define ORRERY_SUBJECTS_RAFT_INCIDENTS_OUTCOMES_H

#include "incidents/narrator.h"
#include "raft.pb-c.h"

/* The Raft group as it was just before the current event. */
struct raft_group {
    node_set voters, outgoing;
    uint32_t leader; /* The latest winner, or 0 if it has stepped down or restarted. */
    const struct outcome_type *leaderless, *elected;
};

extern const struct outcome_type raft_no_leader, raft_not_a_member, raft_failed_transfer;

/* Returns why the waiter has not heard from a majority, or why no voter has if the waiter is 0. */
struct causes raft_causes_of_no_majority(const struct tracker *t, struct raft_group group,
                                         struct wait wait);
void raft_report_timeout(struct tracker *t, struct raft_group group,
                         const Raft__ElectionTimeout *m);
void raft_report_step_down(struct tracker *t, struct raft_group group, const Raft__SteppedDown *m,
                           uint64_t timeout_ns);
void raft_report_election(struct tracker *t, struct raft_group group, const Raft__Elected *m);
/* Call this when the current node has accepted a message from the leader. */
void raft_report_contact(struct tracker *t);

#endif
