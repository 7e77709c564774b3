/* Maps the names in a user's messages, such as "n1" or "lin-kv", to Orrery's node numbers, which
 * are called lanes.
 *
 * With N programs, lanes 1 to N are the programs, lane N + 1 holds all clients (c0, c1, ...), and
 * lane N + 2 holds the services (lin-kv, seq-kv, lww-kv and lin-tso). */
#ifndef ORRERY_BASE_ROSTER_H
#define ORRERY_BASE_ROSTER_H

#include "base/bytes.h"

/* The size of a buffer for one name, including the terminating NUL. */
enum { ROSTER_NAME_SIZE = 32 };
/* The programs may form replica groups, which share the keys. Key k is in shard k % ROSTER_SHARDS.
 */
enum { ROSTER_GROUPS_MAX = 4, ROSTER_SHARDS = 4 };

/* The client that sends `init`. The workload's clients start at c1. */
#define ROSTER_INIT_CLIENT "c0"
#define ROSTER_DISK        "disk" /* The disk service, which is local to each node. */

/* The simulator adds this line to a program's log, where the checker looks for it. */
#define PROGRAM_LOST_FILES "orrery: the power failure deleted this node's ordinary files"
/* The same for a restart after a crash, in runs with causal checks. */
#define PROGRAM_KEPT_FILES "orrery: this node's ordinary files survived the crash"

struct roster {
    uint32_t nodes;
    /* True if the names start at n0. The last node is then named n0, and the others keep their
     * usual names. */
    bool from_zero;
    /* The user's node names, separated by commas, or NULL for the defaults. The roster does not own
     * this string. */
    const char *custom;
};

/* Parses the `names` setting, which is "" for n1 to nN, "n0" for n0 to n(N-1), or a list such as
 * "a,b,c". The list must outlive the roster. Nodes beyond the end of the list keep their default
 * names. */
struct roster roster_parse(uint32_t nodes, const char *names);
/* Validates the `names` setting. On failure, it writes an error message to `why` and returns
 * false. */
bool roster_accept(const char *names, char *why, size_t why_size);

static inline uint32_t roster_clients(const struct roster *r)
{
    return r->nodes + 1;
}

static inline uint32_t roster_services(const struct roster *r)
{
    return r->nodes + 2;
}

/* Returns `wanted` if the programs can form that many equally large groups, and otherwise 1. */
static inline uint32_t roster_group_count(const struct roster *r, uint32_t wanted)
{
    return wanted >= 1 && wanted <= ROSTER_GROUPS_MAX && r->nodes % wanted == 0 ? wanted : 1;
}

/* Returns the group of the program on node `lane`. Groups consist of consecutive nodes. */
static inline uint32_t roster_group(const struct roster *r, uint32_t lane, uint32_t groups)
{
    return (lane - 1) * groups / r->nodes;
}

/* Returns the node number for a name, or 0 if the name is unknown. */
uint32_t roster_lane(const struct roster *r, struct bytes name);
/* Writes the name of the program on node `lane` (1 to N) to `into`, and returns `into`. */
const char *roster_name(const struct roster *r, uint32_t lane, char into[ROSTER_NAME_SIZE]);
/* Returns the node number of node_ids[i] in the `init` message. */
uint32_t roster_node_at_index(const struct roster *r, uint32_t i);

#endif
