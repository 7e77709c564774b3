/* The consistent hashing checker's record of which nodes store each key. */
#ifndef ORRERY_SUBJECTS_HASHING_CHECK_INTERNAL_H
#define ORRERY_SUBJECTS_HASHING_CHECK_INTERNAL_H

#include "check/checker.h"
#include "history/words.h"
#include "subjects/hashing/check_reads.h"

enum { HASHING_NODES_TRACKED = 256, HASHING_STORE_NODES = 64 };

typedef uint64_t nodes; /* A bit set of nodes, in which bit 0 is the cluster's first node. */

struct key_model {
    nodes holders;   /* The nodes that store the key. */
    nodes had;       /* The nodes that store the key, or that stored it when they last went down. */
    uint32_t copies; /* The number of replicas per key when this key was last stored. */
    bool deleted;
    bool forfeited;        /* The user removed all of its owners. */
    bool rewritten;        /* A remaining node has executed a write since then. */
    uint64_t restored;     /* The acknowledgment that last ended a forfeit. */
    uint32_t written_ring; /* The version of the ring under which it was last written. */
    bool counted_lost;     /* The verdict has reported that the key is gone. */
    nodes servers;         /* The nodes that have answered a request for the key. */
    /* Answers up to this event may have come from owners that were removed during a migration. The
     * key then returned to the value that its previous owners had. */
    uint64_t reverted;
    nodes asked;   /* The owners at the time of the latest request. */
    nodes writers; /* The owners that stored the latest acknowledged write, until it migrates. */
    bool unacknowledged; /* No client knows of the write that created the key. */
    uint64_t event;      /* The latest event about the key. */
    uint64_t at;         /* When the key was last stored or deleted. */
};

struct store_model { /* One cluster, identified by its first node. */
    uint32_t first;
    struct words names; /* Maps each key to its index in `keys`. */
    struct key_model *keys;
    uint32_t keys_cap;
    struct hashing_reads reads;
    nodes abandoned; /* The nodes that were removed while keys were migrating to them. */
};

struct node_model {
    uint64_t settled_event;
    bool started;    /* True once the node's Start event has been seen. */
    uint32_t store;  /* An index into hashing_check.stores. */
    uint32_t number; /* The version of the ring that the node uses. */
    /* The latest ring version for which the node knows that rebalancing has finished. */
    uint32_t settled;
    nodes now, before; /* The members of the current ring and the previous one. */
    /* True if the latest ring change may move keys only to joining nodes or from leaving nodes. */
    bool same_rule;
    bool was_replicated;    /* The previous ring has several replicas of each key. */
    bool drops_last_copies; /* The node runs an edition with BUG_DELETES_LAST_COPY. */
    uint32_t copies;
    /* The number of virtual nodes per node if the layout is a ring with equal weights, and
     * otherwise 0. */
    uint32_t points;
};

struct hashing_check {
    struct check *check;
    struct node_model nodes[HASHING_NODES_TRACKED + 1];
    struct store_model *stores;
    uint32_t n_stores;
    uint64_t quiet_at; /* The time of the latest fault. */
    char blind[96];
};

nodes hashing_node_bit(const struct hashing_check *c, uint32_t node);

/* The functions below are defined in check_keys.c. */
void hashing_on_ring_change(struct hashing_check *c, uint32_t node, const Hashing__Follows *m);
void hashing_on_keys_stored(struct hashing_check *c, const struct entry *e, const Hashing__Kept *m);
void hashing_on_keys_dropped(struct hashing_check *c, const struct entry *e,
                             const Hashing__Dropped *m);
void hashing_on_request(struct hashing_check *c, uint32_t node, const Hashing__Asked *m);
void hashing_on_reply(struct hashing_check *c, const struct entry *e, const Hashing__Answered *m);
/* Records that a restarted node holds no keys until it recovers them from disk. */
void hashing_forget_node_keys(struct hashing_check *c, uint32_t node);
/* Returns whether the user has removed every node that stored the key after event `written`. */
bool hashing_all_holders_removed(struct hashing_check *c, uint32_t node, ProtobufCBinaryData key,
                                 uint64_t written);
/* Returns whether a migration that lost its receivers may have undone the answer in `event`. */
bool hashing_was_reverted(struct hashing_check *c, uint32_t node, ProtobufCBinaryData key,
                          uint64_t event);
/* Reports the keys that only removed nodes still store. */
void hashing_count_lost_keys(struct hashing_check *c, uint32_t store);
void hashing_check_placement(struct hashing_check *c, uint32_t store);

#endif
