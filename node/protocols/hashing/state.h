/* The state of a consistent hashing node, and the functions that its source files share.
 *
 * Three rules keep reads correct during a migration. A new owner serves a read only after it has
 * the key's latest value. A previous owner hands a value over only after it has adopted the new
 * ring. A write waits until all previous owners of its key have adopted the new ring.
 *
 * In hashing.proto, `keeper` is the ring coordinator, Here is a status report, and Part is a batch
 * of migrating keys. */
#ifndef ORRERY_HASHING_STATE_H
#define ORRERY_HASHING_STATE_H

#include "base/protobuf_bytes.h"
#include "core/core.h"
#include "core/step_memory.h"
#include "hashing.pb-c.h"
#include "machine/connection.h"
#include "machine/table.h"
#include "modules/placement.h"

enum {
    NODES_MAX = 64,
    REPLICAS_MAX = 3,
    VIRTUAL_NODES_MAX = 512,
    WEIGHT_MAX = 10,
    KEY_MAX = 512,
    VALUE_MAX = 64 << 10,
    /* The store's size is limited because it must fit in one snapshot record. */
    STORE_BYTES_MAX = 24 << 20,
    BATCH_BYTES = 256 << 10,
    BATCH_WINDOW = 8, /* The maximum number of batches in flight in one transfer of keys. */
    REQUESTS_MAX = 4096,
    /* The `fill` and `reads` commands pause at this many pending requests. */
    SERIES_IN_FLIGHT_MAX = 64,
};

/* --- The ring --- */

/* Everything that determines which nodes own a key. */
struct ring_layout {
    Hashing__Way algorithm;
    uint32_t virtual_nodes, replicas, load, first;
    uint32_t n;
    uint32_t nodes[NODES_MAX]; /* The IDs of the nodes on the ring, in ascending order. */
    uint32_t weights[NODES_MAX];
    /* The nodes that were removed while keys were migrating to this layout. A key that has no other
     * owner is an orphan. It stays on its earlier owners until the next migration moves it. */
    uint32_t removed[NODES_MAX];
    uint32_t n_removed;
    struct placement placement;
};

struct ring {
    uint32_t version; /* Zero means that there is no ring yet. */
    node_id coordinator;
    struct ring_layout current;
    /* The layout that keys are moving from. It is valid only while `migrating` is set. */
    struct ring_layout previous;
    bool migrating;
};

/* The nodes that store a key. The first is its primary owner. */
struct preference_list {
    node_id nodes[REPLICAS_MAX];
    uint32_t n;
};

/* One end of a transfer of keys from a previous owner to a new one. */
struct handoff_stream {
    uint32_t id;   /* The stream's ID, or 0 if it has not started. */
    uint32_t page; /* The transfer resumes after this table page and key hash. */
    uint64_t hash;
    uint32_t credits; /* How many more batches the sender may send. */
    uint32_t count;   /* The number of batches sent or received. */
    bool done;
    nsec last_progress;
};

struct peer {
    node_id node;
    bool down;     /* True while the link to the peer is down. */
    bool removed;  /* True if the user removed the peer permanently. */
    bool reported; /* True once a status report has set the next two fields. */
    bool wants_on_ring;
    uint32_t weight;
    uint32_t ring_version;     /* The latest ring that the peer is known to have adopted. */
    uint32_t migrated_version; /* The latest ring for which the peer has received all its keys. */
    struct handoff_stream in, out;
};

/* --- Requests --- */

/* A request as seen by the node that received it from the client. */
struct client_request {
    uint64_t number; /* The request's number, or 0 if this slot is free. */
    client_id client;
    uint64_t client_request_id;
    bool resp3;
    Hashing__Verb verb;
    struct bytes key, value; /* Copies of the key and value, which the request owns. */
    nsec started_at;
    node_id owner; /* The node that the request was forwarded to, or NODE_NONE. */
    nsec forwarded_at;
    uint32_t redirects;
    node_id unresponsive; /* A replica to skip because it did not answer this read. */
};

/* A forwarded request as seen by the key's owner. */
struct owner_request {
    struct owner_request *next;
    node_id from;
    uint64_t number;
    Hashing__Verb verb;
    struct bytes key, value; /* The key and value are copied only if the request has to wait. */
    nsec deadline;
    nsec fetch_sent_at;
    uint32_t fetch_attempts;
    node_id fetched_from;
    /* The version of the write that is waiting for the other replicas, or 0 if there is none. */
    uint64_t written_version;
    bool existed; /* True if the key had a value before the write. */
    bool fetch_answered;
};

/* A write that some replica may still lack. */
struct pending_replication {
    struct pending_replication *next;
    struct bytes key;
    uint64_t version;
    struct preference_list acknowledged;
    nsec sent_at;
};

/* The progress of a `fill` or `reads` command. */
struct series {
    Hashing__Verb verb;
    uint32_t left, next, keys, bytes;
    nsec interval, due;
    uint8_t name[32];
    uint32_t name_len;
};

struct hashing {
    struct memory *memory;
    const Hashing__Settings *settings;
    bool modulo, one_point, ring_before_data, serves_what_it_kept; /* These enable injected bugs. */
    node_id self;
    uint32_t edition; /* See EDITION in core.h. */
    const node_id *members;
    uint32_t n_members;
    bool started;
    nsec now;

    struct ring ring;
    /* The `join` and `leave` commands set `membership_overridden`. From then on, `wants_on_ring`
     * says whether this node should be on the ring. */
    bool membership_overridden, wants_on_ring;
    struct peer peers[NODES_MAX]; /* All known nodes, including this one. */
    uint32_t n_peers;
    uint32_t last_stream_id;
    /* The index of the peer that was last sent a batch of keys, so that the peers can take
     * turns. */
    uint32_t last_served_peer;
    nsec next_batch_at;
    nsec retry_at; /* When unanswered messages are next resent. */
    bool ring_check_needed;

    struct table store;
    uint32_t n_live_keys; /* The number of stored keys, not counting tombstones. */
    /* The highest version of any key. New writes exceed it, because peers may still hold tombstones
     * that were dropped here. */
    uint64_t max_version;
    lsn last_lsn;
    uint64_t log_bytes;

    struct connections connections;
    struct client_request requests[REQUESTS_MAX];
    uint32_t n_requests;
    /* The latest request number. It starts at a random value, so that a response from before a
     * restart is unlikely to match a new request. */
    uint64_t last_request;
    struct owner_request *deferred;
    struct pending_replication *replicating;
    struct series series;
    uint64_t last_user_request;
};

void *hashing_alloc(struct hashing *node, size_t size);
bool hashing_has_memory(const struct hashing *node);
void send_to_peer(node_id to, Hashing__Message *m, struct out *out);

/* Implemented in ring_membership.c. */
struct peer *peer_find_or_add(struct hashing *node, node_id id);
bool peer_is_removed(const struct hashing *node, node_id id);
bool layout_contains(const struct ring_layout *layout, node_id id);
bool layout_has_removed_node(const struct hashing *node, const struct ring_layout *layout);
struct preference_list layout_owners(const struct ring_layout *layout, struct hashed_key key);
bool layout_orphans_key(const struct ring_layout *layout, struct hashed_key key);
struct preference_list current_owners(const struct hashing *node, struct hashed_key key);
struct preference_list previous_owners(const struct hashing *node, struct hashed_key key);
bool owners_contain(const struct preference_list *owners, node_id id);
bool ring_to_message(const struct ring *r, Hashing__Ring *into, struct out *out);
bool ring_handle_announcement(struct hashing *node, const Hashing__Ring *m, struct out *out);
void ring_recover(struct hashing *node, const Hashing__Ring *m, struct out *out);
void ring_send(struct hashing *node, node_id to, struct out *out);
bool ring_check_peer_version(struct hashing *node, node_id from, uint32_t version, struct out *out);
node_id ring_find_outdated_owner(const struct hashing *node, struct hashed_key key);
bool ring_needs_takeover(const struct hashing *node);
void ring_mark_removed(struct hashing *node, node_id id);

/* Implemented in ring_coordinator.c. */
void status_receive(struct hashing *node, const Hashing__Here *m, node_id from, struct out *out);
bool node_wants_on_ring(const struct hashing *node);
void status_send(struct hashing *node, node_id to, struct out *out);
void status_report_to_coordinator(struct hashing *node, struct out *out);
void node_set_wants_on_ring(struct hashing *node, bool on_ring, struct out *out);
void coordinator_update_ring(struct hashing *node, struct out *out);
void ring_change_retry(struct hashing *node, struct out *out);
bool ring_change_is_pending(const struct hashing *node);

/* Implemented in store.c. */
enum { STORED_TOMBSTONE = 1, STORED_REPLICATING = 2, STORED_HANDED_OFF = 4 };
struct stored_value {
    bool found;
    uint8_t flags;
    struct hashed_key placed;
    uint64_t version;
    struct bytes value;
};
struct stored_value stored_value_from_entry(const struct entry *e);
struct stored_value store_find(const struct hashing *node, struct bytes key);
int store_put(struct hashing *node, Hashing__Value *const *all, size_t n, bool replicating,
              Hashing__Why why, node_id from, struct out *out);
void store_mark_replicated(struct hashing *node, struct bytes key, uint64_t version,
                           struct out *out);
void store_append_record(struct hashing *node, const Hashing__Record *r, bool lazy,
                         struct out *out);
void store_drop_unowned_keys(struct hashing *node, const struct ring_layout *layout,
                             struct out *out);
void store_revive_stale_keys(struct hashing *node, struct out *out);
Hashing__Value *stored_value_to_message(struct bytes key, const struct stored_value *stored,
                                        struct out *out);
void store_recover(struct hashing *node, const struct input *in, struct out *out);
void store_snapshot_if_needed(struct hashing *node, struct out *out);

/* Implemented in handoff.c. */
void handoff_reset_incoming(struct hashing *node);
void handoff_mark_stream_for_restart(struct hashing *node, node_id from);
node_id handoff_find_unfinished_source(const struct hashing *node);
bool handoff_is_complete(const struct hashing *node);
bool handoff_key_has_arrived(const struct hashing *node, struct bytes key,
                             struct hashed_key placed);
void handoff_handle_pull(struct hashing *node, const Hashing__Pull *m, node_id from,
                         struct out *out);
void handoff_handle_batch(struct hashing *node, const Hashing__Part *m, node_id from,
                          struct out *out);
void handoff_fetch_key(struct hashing *node, struct bytes key, node_id from, struct out *out);
void handoff_handle_fetch(struct hashing *node, const Hashing__Fetch *m, node_id from,
                          struct out *out);
void handoff_advance(struct hashing *node, struct out *out);
void handoff_retry_stalled(struct hashing *node, struct out *out);
nsec handoff_deadline(const struct hashing *node);

/* Implemented in replication.c. */
void replication_start(struct hashing *node, struct bytes key, uint64_t version);
void replication_restart_all(struct hashing *node);
bool replication_pending_from_old_ring(const struct hashing *node);
node_id replication_find_lagging_node(const struct hashing *node, struct bytes key,
                                      uint64_t version);
void replication_handle_store(struct hashing *node, const Hashing__Store *m, node_id from,
                              struct out *out);
void replication_handle_ack(struct hashing *node, const Hashing__Stored *m, node_id from);
void replication_advance(struct hashing *node, struct out *out);

/* Implemented in owner.c. */
void owner_handle_request(struct hashing *node, const Hashing__Ask *m, node_id from,
                          struct out *out);
void owner_handle_fetched_key(struct hashing *node, const Hashing__Found *m, node_id from,
                              struct out *out);
void owner_retry_deferred(struct hashing *node, struct out *out);

/* Implemented in client_api.c. */
extern const struct call_kind *const hashing_calls[];
void client_handle_request(struct hashing *node, const struct input *in, struct out *out);
const char *client_handle_user_command(struct hashing *node, const struct input *in,
                                       struct out *out);
void client_handle_owner_response(struct hashing *node, const Hashing__Answer *m, node_id from,
                                  struct out *out);
void client_handle_link_down(struct hashing *node, node_id peer, struct out *out);
void client_retry_requests(struct hashing *node, struct out *out);
void series_send_due_requests(struct hashing *node, const struct input *in, struct out *out);
nsec bulk_command_deadline(const struct hashing *node);

/* Implemented in events.c. */
/* Collects keys, so that one Kept or Dropped event can report many of them. */
struct key_event_batch {
    const ProtobufCMessageDescriptor *type;
    Hashing__Why why;
    node_id from;
    bool deleted;
    Hashing__Held **held;
    size_t n;
};
void emit_key_batched(struct hashing *node, struct key_event_batch *batch, struct bytes key,
                      uint32_t position, struct out *out);
void emit_pending_keys(struct hashing *node, struct key_event_batch *batch, struct out *out);
void emit_ring_adopted(struct hashing *node, bool was_on_ring, struct out *out);
void emit_recovered_keys(struct hashing *node, struct out *out);
void emit_key_location(struct hashing *node, struct bytes key, struct out *out);
void hashing_view(const void *core, struct out *out);

#endif
