/* What the files of eventual consistency share. Every node is a replica of all keys.
 *
 *   eventual.c   the step: which input goes where
 *   rules.c      settings
 *   copies.c     copies and dots, as messages and as they lie in the table
 *   store.c      what is held, what was seen, and the log
 *   changes.c    a client's change: its places, its time, and who is told
 *   merges.c     what others hold or changed, and what may be forgotten
 *   boards.c     all that is held, sent every so often
 *   tree.c       the same for large copies: only what differs
 *   told.c       what it tells of a key
 *   port.c       clients: requests, replies, and their history
 *   values.c     the commands on numbers and values, and on any key
 *   lists.c      those on sets, fields and siblings
 *   waits.c      requests that wait for what their session has seen
 *   series.c     a request several times
 *   deal.c       merges once more, in other orders
 *   view.c       the visible state */
#ifndef ORRERY_EVENTUAL_STATE_H
#define ORRERY_EVENTUAL_STATE_H

#include "codec/resp.h"
#include "core/history.h"
#include "core/step_memory.h"
#include "machine/connection.h"
#include "machine/order.h"
#include "machine/table.h"
#include "modules/crdt.h"
#include "modules/merkle.h"
#include "protocols/eventual/rules.h"

enum {
    KEY_MAX = 512,
    VALUE_MAX = 64 << 10,
    COPY_MAX = 512 << 10,        /* Of one key, before it grows. */
    KEPT_BYTES_MAX = 24 << 20,   /* A snapshot is one record. */
    WHOLE_BYTES_MAX = 32 << 10,  /* More is compared by hash trees first, */
    BOARD_BYTES_MAX = 256 << 10, /* and sent in such parts. */
    PEERS_MAX = 64,
    KEPT_MAX = 64, /* Keys of which it is kept what was merged. */
    DEAL_INPUTS_MAX = 16,
    DEAL_OUTCOMES_MAX = 8,
    HEIGHT = 3,     /* Of the hash tree. */
    PAGES = 256,    /* Of the table; each has the keys of 16 leaves. */
    SHOWN_MAX = 64, /* Keys in a view, places of a key. */
};

struct peer {
    node_id node;
    bool down;         /* The link to it is. */
    bool removed;      /* It is a member no more. */
    struct dots known; /* What it said that it has seen: owned. */
};

struct held { /* A key, and what is held of it, or is to be. */
    struct bytes key;
    struct copy copy;
};

struct kept { /* What was merged. */
    uint64_t number;
    node_id from;      /* This node: a change of its own. */
    struct bytes copy; /* Packed and owned, */
    struct bytes seen; /* as this is. */
};

struct kept_key {     /* The newest of it stays for a while. */
    struct bytes key; /* Owned. */
    uint64_t newest;
    struct kept all[DEAL_INPUTS_MAX];
    uint32_t n; /* Ever. */
};

struct deal_order {
    uint64_t inputs[2 * DEAL_INPUTS_MAX]; /* Numbers of what is kept. */
    uint32_t n;
};

struct deal_outcome {
    uint64_t digest;
    struct deal_order order; /* The first that ended so. */
};

struct dealing {
    struct bytes key; /* Owned. */
    uint32_t left;
    uint32_t done;
    uint64_t upto; /* The newest input when it began. */
    nsec due;
    struct deal_outcome outcomes[DEAL_OUTCOMES_MAX];
    uint32_t n_outcomes;
};

struct series {
    uint32_t left;
    nsec every;
    nsec due;
    uint8_t verb[16];
    uint32_t verb_len;
    uint8_t keys[128]; /* "likes,plain" */
    uint32_t keys_len;
};

struct round { /* A comparison of hash trees that this node began. */
    uint64_t number;
    node_id peer; /* NODE_NONE: there is none. */
    nsec until;
    uint32_t level;
    uint32_t *nodes; /* Owned: those that were asked for, or the leaves that are left. */
    uint32_t n_nodes;
    struct dots seen; /* By the other, when it began: owned. */
    bool crossed;     /* A change of that time came meanwhile: whether it stands is not known. */
    uint64_t hashes;
    uint64_t bytes;
};

struct waiting;

struct eventual {
    struct memory *memory;
    struct eventual_rules rules;
    node_id self;
    bool started;
    nsec now;
    int64_t epoch_ns;
    uint64_t clock; /* This node's, in cluster time: it may be wrong. */

    uint32_t life;          /* With the node, the actor of its changes, */
    uint64_t count;         /* and so many there were. */
    struct dots seen;       /* Owned. */
    uint64_t time;          /* The greatest of any value that was seen, */
    uint64_t deleted;       /* and of any deletion: it may be forgotten here, and not elsewhere. */
    struct table copies;    /* By key. */
    struct table deletions; /* Keys in which some are remembered. */
    struct merkle tree;

    struct peer peers[PEERS_MAX]; /* Without this node. */
    uint32_t n_peers;
    uint64_t boards; /* Sent. */
    nsec board_at;
    struct round round;
    uint32_t next_peer; /* To begin one with. */
    uint64_t inputs;    /* Merged. */
    struct kept_key kept[KEPT_MAX];
    struct dealing deal;
    struct series series;

    struct connections connections;
    struct table sessions;   /* By client: what each has seen. */
    struct waiting *waiting; /* Requests, the oldest first. */
    uint64_t asked;          /* By orders. */
    lsn last;
    uint64_t log_bytes;
};

void *eventual_alloc(struct eventual *e,
                     size_t size); /* Never NULL: what is asked for is bounded. */
bool eventual_has_room(const struct eventual *e);
struct peer *eventual_peer(struct eventual *e, node_id node); /* NULL: there are too many. */
/* To all that can be reached. */
void eventual_send_all(const struct eventual *e, const Eventual__Message *m, struct out *out);
static inline ProtobufCBinaryData binary(struct bytes b)
{
    return (ProtobufCBinaryData){b.len, (uint8_t *)(uintptr_t)b.base};
}

static inline struct bytes binary_bytes(ProtobufCBinaryData b)
{
    return bytes_of(b.data, b.len);
}

/* copies.c: what is read may make no sense; then it is false. */
uint64_t actor_of(node_id node, uint32_t life);
Eventual__Dot *wire_dot(struct dot dot, struct out *out);
size_t wire_dots(const struct dot *all, uint32_t n, Eventual__Dot ***into, struct out *out);
bool read_dots(Eventual__Dot *const *all, size_t n, struct dot **into, struct out *out);
Eventual__Seen *wire_seen(const struct dots *s, struct out *out);
bool read_seen(const Eventual__Seen *m, struct dots *into, struct out *out);
size_t wire_places(const struct place *all, size_t n, Eventual__Place ***into, struct out *out);
Eventual__State *wire_state(const struct held *h, struct out *out);
bool read_state(const Eventual__State *m, struct held *into, struct out *out);
/* "1.450b00f4.3,2.6f1ee776.1": as clients are told of dots; "0": there are none. */
struct bytes text_of_dots(const struct dot *all, uint32_t n, struct out *out);
bool read_dots_text(struct bytes text, struct dot **into, uint32_t *n, struct out *out);
struct bytes text_of_seen(const struct dots *s, struct out *out);
bool read_text(struct bytes text, struct dots *into, struct out *out);
struct bytes pack_copy(const struct copy *c, struct out *out);
struct copy unpack_copy(struct bytes packed, struct out *out); /* Our own. */

/* store.c */
struct copy store_look(const struct eventual *e, struct bytes key, struct out *out);
void store_own_dots(struct eventual *e, struct dots *at, const struct dots *s);
/* What is held of these keys from now on, once `seen` was seen, too: one record. */
void store_commit(struct eventual *e, const struct held *all, uint32_t n, const struct dots *seen,
                  struct out *out);
void store_recover(struct eventual *e, const struct input *in, struct out *out);
void store_tidy(struct eventual *e, struct out *out); /* A snapshot, where the log has grown. */
uint64_t store_digest(const struct eventual *e, struct bytes key); /* 0: nothing is held of it. */
/* Every key, or only those of some leaves, without their copies: `into` lies in the arena. */
uint32_t store_keys(const struct eventual *e, const uint32_t *leaves, size_t n_leaves,
                    struct bytes **into, struct out *out);

/* changes.c */
struct ask;
struct edit { /* What one request does to a key. */
    struct bytes key;
    struct copy before;
    struct place *added; /* Without their dots. */
    uint32_t n_added;
    struct dot *taken;
    uint32_t n_taken;
};
struct edit edit_begin(const struct eventual *e, struct bytes key, uint32_t adds, struct out *out);
void edit_add(struct edit *edit, struct place place); /* In place of one that says the same. */
void edit_take(struct edit *edit, const struct place *p);
void edit_clear(const struct eventual *e, struct edit *edit,
                struct out *out); /* All that stands. */
uint64_t edit_time(const struct eventual *e, const struct edit *edit, enum crdt_kind kind,
                   struct bytes field);
void change(struct ask *a, struct edit *edits, uint32_t n, int64_t by);

/* merges.c */
struct merging {
    node_id from;
    uint64_t board;
    struct held *changed; /* Room for all that come. */
    uint32_t n;
    uint32_t untold;
};
/* One key of somebody who has seen `seen`. */
void merge_key(struct eventual *e, struct merging *m, const struct held *theirs,
               const struct dots *seen, struct out *out);
/* After all keys: what was seen with them. */
void merge_end(struct eventual *e, const struct merging *m, const struct dots *seen,
               struct out *out);
void merge_change(struct eventual *e, const Eventual__Change *m, node_id from, struct out *out);
void merges_known(struct eventual *e, node_id from, const struct dots *seen);
void merges_forget(struct eventual *e, struct out *out); /* What all are known to have. */

/* boards.c */
void boards_wake(struct eventual *e, struct out *out);
nsec boards_deadline(const struct eventual *e);
void boards_take(struct eventual *e, const Eventual__Board *m, node_id from, struct out *out);

/* tree.c: `bytes` is the size of the message. */
void tree_begin(struct eventual *e, struct out *out);
void tree_look(struct eventual *e, const Eventual__Look *m, node_id from, struct out *out);
void tree_sums(struct eventual *e, const Eventual__Sums *m, node_id from, size_t bytes,
               struct out *out);
void tree_fetch(struct eventual *e, const Eventual__Fetch *m, node_id from, struct out *out);
void tree_went_on(struct eventual *e, const Eventual__Board *m, node_id from, size_t bytes,
                  struct out *out);
bool tree_is_listed(const uint64_t *sorted, size_t n, uint64_t hash);

/* told.c */
Eventual__Holds *holds_of(const struct held *h, struct out *out);
bool copy_stands(const struct copy *c,
                 enum crdt_kind *kind); /* What readers get; false: nothing. */
/* Places of `a` that `b` has not. */
size_t places_without(const struct copy *a, const struct copy *b, Eventual__Place ***into,
                      struct out *out);
void told_kind(Eventual__Holds *now, Eventual__Place *const *taken, size_t n);
void told_heard(const struct eventual *e, const struct merging *m, struct out *out);
size_t told_holds(const struct eventual *e, Eventual__Holds ***into, struct out *out);
void told_began(const struct eventual *e, struct out *out);

/* port.c */
struct ask { /* One request, as its command sees it. */
    struct eventual *e;
    struct out *out;
    client_id client;
    uint64_t request;
    const struct bytes *args;
    uint32_t n;
    bool resp3;
    bool counts; /* INCR and its like. */
    nsec waited;
    struct history_op op; /* f NULL: it has no history. */
};
extern const struct call_kind *const eventual_calls[];
void port_request(struct eventual *e, const struct input *in, struct out *out);
/* One that had to wait; `late`: for too long. */
void port_go_on(struct eventual *e, const struct input *in, nsec waited, bool late,
                struct out *out);
const char *port_order(struct eventual *e, const struct input *in, struct out *out);
struct resp_writer ask_writer(const struct ask *a, size_t bytes, size_t parts);
void ask_reply(struct ask *a, const struct resp_writer *w);
void reply_error(struct ask *a, const char *text);
void reply_integer(struct ask *a, int64_t n);
void reply_value(struct ask *a, const struct bytes *value); /* NULL: there is none. */
void reply_ok(struct ask *a);
void reply_wrong_type(struct ask *a);
void ask_told(struct ask *a, const struct held *h); /* Its client has read that. */
bool ask_stands(struct ask *a, const struct copy *c, enum crdt_kind kind, bool *wrong);

/* values.c and lists.c: a function for each command. */
typedef void command(struct ask *a);
command run_get, run_set, run_incr, run_decr, run_incrby, run_decrby, run_del, run_exists, run_type;
command run_sadd, run_srem, run_smembers, run_sismember, run_scard;
command run_hset, run_hget, run_hdel, run_hgetall, run_hlen, run_siblings;
command run_set_beside;

/* waits.c */
command run_session;
bool sessions_has(const struct ask *a);
void sessions_saw(const struct ask *a, const struct dots *seen); /* If it has a session. */
bool sessions_wait(const struct ask *a, struct bytes frame);     /* False: it need not. */
void sessions_tell_late(const struct ask *a);
void sessions_wake(struct eventual *e, struct out *out);
nsec sessions_deadline(const struct eventual *e);
void sessions_reset(struct eventual *e, client_id client);
void sessions_close(struct eventual *e, client_id client);

/* series.c */
const char *series_order(struct eventual *e, const struct input *in);
void series_wake(struct eventual *e, const struct input *in, struct out *out);
nsec series_deadline(const struct eventual *e);

/* deal.c */
void deal_keep(struct eventual *e, node_id from, const struct held *h, const struct dots *seen,
               struct out *out); /* Numbered e->inputs from now on. */
const char *deal_order(struct eventual *e, const struct input *in);
void deal_wake(struct eventual *e, struct out *out);
nsec deal_deadline(const struct eventual *e);

/* view.c */
void eventual_view(const void *core, struct out *out);

#endif
