/* Checks a store whose clients retry (see node/protocols/workload/retry.h). The verdicts use only
 * requests, replies, faults and the sizes of the disks, so they do not depend on how the program
 * replicates or moves its data. Raft's events only add to the explanations. */
#ifndef ORRERY_SUBJECTS_WORKLOAD_CHECK_RETRY_H
#define ORRERY_SUBJECTS_WORKLOAD_CHECK_RETRY_H

#include "subjects/workload/check_account.h"
#include "subjects/workload/check_reports.h"

static inline uint32_t run_group_of(const struct run *r, uint32_t node)
{
    return roster_group(&r->roster, node, r->groups);
}

static inline int64_t call_shard(const struct call *c)
{
    return c->key % ROSTER_SHARDS;
}

static inline bool call_moves_shard_of(const struct call *move, const struct call *c)
{
    return move->f == F_MOVE && call_shard(move) == call_shard(c);
}

/* The functions below are defined in check_retry.c. */
void retry_record(struct run *r, const struct entry *e, struct bytes body);
/* Checks the values in the replies. This also fills in each call's numbers, so it must come before
 * the checks below. */
void retry_check_results(struct run *r);

/* The functions below are defined in check_retry_progress.c. */
void retry_record_disk(struct run *r, const struct entry *e, struct bytes body);
/* Reports a request that ended with an error. This explains any later lack of progress, so it
 * must come before the other liveness checks. */
void retry_check_errors(struct run *r);
void retry_check_progress(struct run *r);

/* The functions below are defined in check_retry_cause.c. */
/* Lists what may have taken the call's shard from the node `first` to the call's replier, or back,
 * since the event `after`. Returns whether there was any such move. */
bool retry_explain_moves(struct run *r, struct property *p, const struct call *c, uint32_t first,
                         uint64_t after);
/* Lists the other shards that moved to the replier's group since the event `after`. Returns whether
 * there were any. */
bool retry_explain_arrivals(struct run *r, struct property *p, const struct call *c,
                            uint64_t after);
/* Returns the last move of the call's shard that succeeded before the call began, or NULL. */
const struct call *retry_find_last_move(const struct run *r, const struct call *c);
/* Names the last snapshot and the last move that reached a node of the failure before it failed,
 * unless the explanation already cites them. */
void retry_explain_last_transfers(struct run *r, struct property *p, struct timeline *t);
/* Says so if the replier restarted or installed a snapshot between the event `after` and its
 * reply. Returns whether it did. */
bool retry_explain_reload(struct run *r, struct property *p, const struct call *c, uint64_t after);
/* Says so if the replier was a leader that had been replaced. Returns whether it was. */
bool retry_explain_replaced_leader(struct run *r, struct property *p, const struct call *c);
/* Looks for messages from earlier moves that arrived between p->other and p->subject. */
void retry_diagnose_lost_add(struct run *r, struct property *p, struct timeline *t);
/* Says how the nodes answered the attempts of p->subject during r->stall. */
void retry_diagnose_stall(struct run *r, struct property *p, struct timeline *t);

/* The functions below are defined in check_retry_attempts.c. */
/* A call's request, or a reply to it. */
struct exchange {
    uint64_t event, ns; /* The send event. */
    uint32_t node;
    bool is_request, is_error;
    struct bytes body; /* This is valid until the timeline is read again. */
};

struct exchanges {
    struct run *run;
    struct timeline *timeline;
    struct phrase client;
    int64_t msg_id;
    uint64_t next, end;
};

/* Iterates over a call's attempts and their replies, up to the event `end`. */
struct exchanges exchanges_begin(struct run *r, struct timeline *t, const struct call *c,
                                 uint64_t end);
bool exchanges_next(struct exchanges *all, struct exchange *into);
/* Draws the attempts of a call that was repeated, and adds their steps. */
void account_add_attempts(struct account *a, struct run *r, const struct call *c, uint32_t lane,
                          bool wrong);
void account_add_late_copy(struct account *a, struct run *r, const struct call *c, uint32_t lane);

#endif
