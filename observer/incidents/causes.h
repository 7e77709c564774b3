/* Finds the set of faults that made a wait fail. No other code chooses among faults.
 *
 * Each fault in the ledger is charged its share of the wait, and minor shares are ignored. Faults
 * are then removed, newest first, for as long as the rest still explain the failure. A command on
 * several nodes counts as one fault for each node. A changed setting is a cause only if its earlier
 * value would have avoided the failure. */
#ifndef ORRERY_INCIDENTS_CAUSES_H
#define ORRERY_INCIDENTS_CAUSES_H

#include "incidents/ledger.h"

enum { CAUSES_MAX = 16 };

/* A node's unsuccessful wait for its peers. */
struct wait {
    uint32_t waiter;
    node_set peers;
    uint64_t since_ns; /* A wait without a duration asks which faults are in the way now. */
    uint64_t until_ns; /* 0 means the current event. */
    uint32_t spare;    /* The number of `peers` that the waiter could have done without. */
    bool one_way;      /* The peers send without being asked, as with heartbeats. */
    bool no_sync;      /* The awaited message does not wait for a disk. */
    bool endless;      /* There is no timeout, so only crashes, pauses and partitions matter. */
    /* The settings that govern the wait, or NULL: the waiter's timeout, and the interval between
     * the peers' heartbeats. Both are in milliseconds. */
    const char *timeout, *interval;
    bool two_rounds; /* The timeout covers two round trips. */
    /* The message types that the wait depends on, such as "Prepare,Vote", or NULL for any type. */
    const char *types;
};

/* The faults of one command that mattered, or its changed settings. */
struct cause {
    node_set nodes; /* The nodes whose process or disk was impaired. A link's fault has none. */
    uint64_t event; /* The root event of the fault's incident. */
    uint32_t incident;
    uint8_t from; /* With `to`, one of the places in the ledger at which the fault mattered. */
    union {
        uint8_t to;
        uint8_t other_setting; /* With `setting`, a second field that mattered, or 0. */
    };
    bool widespread; /* It mattered at other places too. */
    uint8_t setting; /* The field number of the setting that was changed on `from`, or 0. */
};

/* An empty set means that no recorded fault explains the wait. */
struct causes {
    struct cause all[CAUSES_MAX]; /* Oldest first. */
    /* The incidents of faults that also silenced a peer, but that the failure did not need. */
    uint32_t redundant[CAUSES_MAX];
    uint32_t n, n_redundant;
    bool incomplete; /* There were more than CAUSES_MAX causes. */
};

struct causes causes_of_wait(const struct tracker *t, struct wait wait);
/* Treats the wait for each peer as a failure of its own. */
struct causes causes_of_each_wait(const struct tracker *t, struct wait wait);
/* Returns why none of `wait.peers` could collect a majority of them. */
struct causes causes_of_lost_majority(const struct tracker *t, struct wait wait);
/* Returns only the changed settings among the causes of the wait. */
struct causes causes_of_timing(const struct tracker *t, struct wait wait);
/* Estimates how long the wait would have taken without a timeout. The result may be infinite. */
double wait_estimate_ns(const struct tracker *t, struct wait wait);
#define WAIT(node, awaited, ...)                                                                   \
    ((struct wait){.waiter = (node), .peers = (awaited), .since_ns = __VA_ARGS__})

/* Returns a set with one action whose effect is not a wait, such as a clock jump. `x` may be NULL.
 */
struct causes causes_of_action(const struct incident *x);
/* Returns the fault on a link that dropped a message in the event `drop`. `type` is the name of the
 * message's type, or NULL if it is unknown. */
struct causes causes_of_drop(const struct tracker *t, uint32_t from, uint32_t to, const char *type,
                             uint64_t drop);
/* Returns the change that took a node's setting out of the range from `least` to `most`, which
 * holds the values that would have avoided the outcome. */
struct causes causes_of_setting(const struct tracker *t, uint32_t node, const char *key,
                                uint64_t least, uint64_t most);
/* For an outcome that grows with a setting: half of its value would have avoided most of it. */
struct causes causes_of_increase(const struct tracker *t, uint32_t node, const char *key);
/* Returns the latest fault of the node's clock, if it had begun by `ns` and may have moved the
 * clock in this direction. */
struct causes causes_of_skew(const struct tracker *t, uint32_t node, bool ahead, uint64_t ns);
/* Returns what is still in effect of the fault or change of settings `x`. */
struct causes causes_remaining_of(const struct tracker *t, const struct incident *x);
void causes_merge(struct causes *into, struct causes more);
bool causes_contain(const struct causes *set, uint32_t incident);
bool causes_end_with(const struct causes *set, uint32_t incident); /* It is the newest cause. */
bool causes_cover(const struct causes *set, const struct causes *subset);
/* Returns the cause's latest period on a link or node, even if it has ended, or NULL. */
const struct period *cause_period_at(const struct tracker *t, const struct cause *cause,
                                     uint32_t from, uint32_t to);
/* Returns the period that keeps the cause in effect, or NULL. */
const struct period *cause_period(const struct tracker *t, const struct cause *cause);
/* Returns whether the set has members, and none of them has been repaired. */
bool causes_in_effect(const struct tracker *t, const struct causes *set);
/* Returns whether none of the set's members is in effect. */
bool causes_repaired(const struct tracker *t, const struct causes *set);
/* Returns the incident of the newest fault, under which a narrator lists the effect, or NULL. */
struct incident *causes_newest(const struct tracker *t, struct causes set);

#endif
