/* The state of a quorum node, and the functions that its source files share.
 *
 * Every node coordinates the requests that it receives. N nodes are also replicas, and the others
 * can act as substitutes for them (Riak calls these fallbacks). In quorum.proto, `call` is a
 * request's number and `life` is an incarnation. */
#ifndef ORRERY_QUORUM_STATE_H
#define ORRERY_QUORUM_STATE_H

#include "base/protobuf_bytes.h"
#include "machine/connection.h"
#include "machine/order.h"
#include "machine/table.h"
#include "modules/dvv.h"
#include "protocols/quorum/encode.h"
#include "protocols/quorum/settings.h"

enum {
    KEY_MAX = 512,
    TRIAL_KEY_MAX = 24,
    VALUE_MAX = 64 << 10,
    VERSIONS_BYTES_MAX = 1 << 20, /* The limit on the total size of one key's siblings. */
    MEMBERS_MAX = 64,
    /* The maximum number of nodes that one request contacts: the current and former replicas, and a
     * substitute for each. */
    TARGETS_MAX = 4 * REPLICAS_MAX,
    REQUESTS_MAX = 1 << 16,
    REQUEST_BUCKETS = 1 << 12,
    /* The store's size is limited because it must fit in one snapshot record. */
    STORE_BYTES_MAX = 24 << 20,
    OWN_BYTES_MAX = 4 << 20,
    KEYS_SHOWN = 64,
    CONTEXT_TEXT_MAX = 2048,
};

/* During a reconfiguration, a node can be in the current replica set, the former one, or both. */
enum { SET_CURRENT = 1, SET_FORMER = 2 };

/* A replica or a substitute that the coordinator contacts for one request. */
struct target {
    node_id node;
    node_id owner;        /* The replica that this node stands in for, or the node itself. */
    uint8_t replica_sets; /* A mask of SET_CURRENT and SET_FORMER, or 0 for a substitute. */
    bool answered;        /* True if the node has responded to the read. */
    bool empty;           /* True if the node's read response contained no versions. */
    /* The number of writes to the key that the node has seen, according to its read response. */
    uint64_t writes;
    uint64_t versions_hash; /* A hash of the versions that the node is known to have, or 0. */
    /* The request's `round` when its versions were last sent to this node, or 0 if they never
     * were. */
    uint32_t sent_round;
};

enum phase {
    PHASE_QUEUED, /* Waiting for the same client's earlier request for this key. */
    PHASE_READ,   /* Waiting for R responses. */
    PHASE_REPAIR, /* Writing the result back before returning it. */
    PHASE_WRITE,  /* Waiting for W acknowledgments. */
};

/* A read or write that this node coordinates. */
struct client_request {
    struct client_request *next; /* The next request in the same hash bucket. */
    /* The neighbors in the node's list of unanswered requests or its list of answered ones. */
    struct client_request *newer, *older;
    uint64_t number;
    Quorum__Verb verb;
    enum phase phase;
    bool replied; /* True once the client has its reply. Replication may still continue. */
    client_id client;
    uint64_t client_request_id;
    bool wants_siblings; /* True for the SIBLINGS command. */
    bool resp3;
    struct staleness_trial *trial; /* The trial that made this request, or NULL if a client did. */
    struct quorum_sizes sizes;
    nsec started_at;
    nsec phase_started_at;
    nsec substitute_at;
    nsec deadline;
    struct bytes key;   /* Points into `storage`. */
    struct bytes value; /* Points into `storage`. */
    bool has_context;
    struct bytes context; /* The versions that the client has seen. The request owns these bytes. */
    /* The versions read so far, or being written. The request owns these bytes. */
    struct bytes versions;
    uint64_t versions_hash;
    /* Increases whenever `versions` changes, so that acknowledgments of older versions can be
     * ignored. */
    uint32_t round;
    uint32_t incarnation;
    /* The nodes to contact. The array has space for every replica and a substitute for each. */
    struct target *targets;
    uint32_t n_targets;
    uint8_t storage[];
};

struct delayed_message {
    struct delayed_message *next;
    nsec due;
    nsec received_at;
    node_id peer;
    bool outgoing;
    size_t len;
    uint8_t bytes[];
};

/* A trial that tests for a stale read by writing a key and then reading it. */
struct staleness_trial {
    struct staleness_trial *next;
    uint32_t number; /* Each writer numbers its own trials. */
    node_id writer;
    node_id reader;
    uint8_t key[TRIAL_KEY_MAX];
    uint32_t key_len;
    uint32_t step;
    nsec wait;
    nsec due;
    nsec acknowledged_at;
    nsec read_at;
    uint64_t write_request;
    uint64_t writes; /* The read is stale if it includes fewer writes than this. */
};

/* Trials that run one after another on a single key. */
struct trial_series {
    uint32_t left;
    node_id reader;
    nsec wait;
    uint8_t key[TRIAL_KEY_MAX];
    uint32_t key_len;
    uint64_t write_request; /* The next trial starts when this request has finished replicating. */
    nsec due;
};

struct quorum {
    struct memory *memory;
    struct quorum_settings settings;
    /* The version of the protocol's rules that this run follows. See EDITION in core.h. */
    uint32_t edition;
    node_id self;
    node_id members[MEMBERS_MAX];
    uint32_t n_members;
    bool link_down[MEMBERS_MAX]; /* link_down[i] is true while the link to members[i] is down. */
    bool started;
    nsec now;

    /* This number and the node ID together identify this node as a writer (an actor) in version
     * vectors. */
    uint32_t incarnation;
    /* Maps each key to this node's own entry of its version vector. The LSN field holds the time of
     * the entry's oldest value. */
    struct table own_versions;
    nsec resend_ns; /* How long a value in `own_versions` may be resent with later writes. */
    /* This node's own version vector entry from its latest write, encoded. Only the injected bug
     * shared-context uses it. */
    struct bytes last_written;
    struct connections connections;
    /* The ID of the latest request that the user made with the `ask` command. */
    uint64_t last_user_request;
    struct client_request *requests[REQUEST_BUCKETS];
    struct {
        struct client_request *oldest, *newest;
    } lists[2]; /* lists[0] holds the unanswered requests, and lists[1] the answered ones. */
    uint32_t n_requests;
    uint32_t n_queued;
    uint64_t last_request;
    nsec requests_deadline; /* No request timer expires before this time. */
    /* The trials that are waiting for their next step, sorted by time. */
    struct staleness_trial *trials;
    uint32_t last_trial;
    struct trial_series series;

    struct table store; /* Maps each key to the versions that this replica stores. */
    struct table hints;
    nsec handoff_at;
    /* The messages that are held back to simulate latency, sorted by delivery time. */
    struct delayed_message *delayed;
    lsn last_lsn;
    uint64_t log_bytes;
};

void *quorum_alloc(struct quorum *node, size_t size);
bool quorum_has_memory(const struct quorum *node);
uint32_t quorum_member_index(const struct quorum *node, node_id id);
uint8_t quorum_replica_sets(const struct quorum *node, node_id id, uint32_t n);
/* Implemented in version_vectors.c. */
bool versions_from_message(Quorum__Entry *const *entries, size_t n, struct dvv *into,
                           struct out *out);
size_t versions_to_message(const struct dvv *dvv, Quorum__Entry ***into, struct out *out);
size_t versions_list_siblings(const struct dvv *dvv, Quorum__Version ***into, struct out *out);
struct dvv versions_unpack(struct bytes packed, struct out *out);
struct bytes versions_pack(const struct dvv *dvv, struct out *out);
uint64_t versions_hash(struct bytes packed);
struct dvv versions_merge(const struct dvv *a, const struct dvv *b, struct out *out);
bool versions_have_live_value(const struct dvv *dvv);
struct bytes context_format(struct bytes key, const struct dvv *dvv, struct out *out);
bool context_parse(uint32_t edition, struct bytes key, struct bytes text, struct dvv *into,
                   struct out *out);
uint64_t current_actor_id(const struct quorum *node);

/* Implemented in client_api.c. */
extern const struct call_kind *const quorum_calls[];
void client_handle_request(struct quorum *node, const struct input *in, struct out *out);
const char *client_handle_ask_command(struct quorum *node, const struct input *in, struct out *out);
void client_reply_to_read(struct quorum *node, const struct client_request *request,
                          const struct dvv *found, struct out *out);
void client_acknowledge_write(struct quorum *node, const struct client_request *request,
                              int64_t count, struct out *out);
void client_reply_no_quorum(struct quorum *node, const struct client_request *request,
                            const char *why, struct out *out);

/* Implemented in coordinator_versions.c. */
struct new_version {
    uint64_t actor;
    struct dvv written; /* The versions to send to the replicas. */
    struct dvv context; /* The versions that this write replaces. */
    nsec oldest;        /* When the oldest value in `written` was written. */
};
struct new_version version_create(struct quorum *node, const struct client_request *request,
                                  const struct dvv *context, struct out *out);
void version_remember(struct quorum *node, struct bytes key, const struct new_version *v,
                      struct out *out);

/* Implemented in coordinator.c. */
struct client_request *request_new(struct quorum *node, Quorum__Verb verb, struct bytes key,
                                   struct bytes value);
void request_start_or_queue(struct quorum *node, struct client_request *request, struct out *out);
struct client_request *request_find(const struct quorum *node, uint64_t number);
void request_start_write(struct quorum *node, struct client_request *request,
                         const struct dvv *context, struct out *out);
void request_free(struct quorum *node, struct client_request *request);
void request_mark_replied(struct quorum *node, struct client_request *request, struct out *out);
const char *coordinator_handle_timeout_command(struct quorum *node, const struct input *in);
void coordinator_run_timers(struct quorum *node, struct out *out);
void requests_schedule_wakeup(struct quorum *node, nsec at);
struct target *request_find_target(struct client_request *request, node_id id, node_id owner);
void request_set_versions(struct quorum *node, struct client_request *request,
                          const struct dvv *versions, struct out *out);
void request_send_stores(const struct quorum *node, struct client_request *request,
                         Quorum__Purpose purpose, struct out *out);
typedef bool target_predicate(const struct client_request *request, const struct target *target);
target_predicate target_answered, target_is_current;
bool request_has_quorum(const struct quorum *node, const struct client_request *request,
                        uint32_t needed, target_predicate *test);
bool all_replicas_satisfy(const struct client_request *request, target_predicate *test);
bool target_counts_toward_quorum(const struct quorum *node, const struct client_request *request,
                                 const struct target *target);

/* Implemented in replica_responses.c. */
void coordinator_handle_read_response(struct quorum *node, const Quorum__Found *m, node_id from,
                                      struct out *out);
void coordinator_handle_store_ack(struct quorum *node, const Quorum__Done *m, node_id from,
                                  struct out *out);
void request_advance(struct quorum *node, struct client_request *request, struct out *out);

/* Implemented in events.c. */
void emit_request_started(const struct quorum *node, const struct client_request *request,
                          struct out *out);
void emit_write_sent(const struct client_request *request, uint64_t actor,
                     const struct dvv *written, const struct dvv *context, struct out *out);
void emit_write_acknowledged(const struct quorum *node, const struct client_request *request,
                             struct out *out);
void emit_read_result(const struct quorum *node, const struct client_request *request,
                      const struct dvv *found, bool for_write, struct out *out);
void emit_request_failed(const struct quorum *node, const struct client_request *request,
                         const char *why, struct out *out);

/* Implemented in staleness_trials.c. */
const char *trials_start_concurrent(struct quorum *node, const struct input *in);
const char *trials_start_series(struct quorum *node, const struct input *in);
void trial_handle_result(struct quorum *node, const struct client_request *request,
                         const struct dvv *found, bool ok, struct out *out);
void trial_accept_from_writer(struct quorum *node, const Quorum__Turn *m, node_id from);
nsec trial_read_delay(const struct staleness_trial *trial);
void trial_resume_series_after_write(struct quorum *node, const struct client_request *request);
void trials_run_due(struct quorum *node, struct out *out);
nsec trials_deadline(const struct quorum *node);

/* Implemented in replica.c. */
void replica_handle_store(struct quorum *node, const Quorum__Store *m, node_id from,
                          nsec received_at, struct out *out);
void replica_handle_fetch(struct quorum *node, const Quorum__Fetch *m, node_id from,
                          struct out *out);
void replica_drop_tombstone(struct quorum *node, const Quorum__Forget *m, struct out *out);
void replica_append_record(struct quorum *node, const Quorum__Record *record, struct out *out);
void replica_recover(struct quorum *node, const struct input *in, struct out *out);
void replica_snapshot_if_needed(struct quorum *node, struct out *out);

/* Implemented in hinted_handoff.c. */
void hint_store(struct quorum *node, node_id owner, struct bytes key, const struct dvv *versions,
                nsec since, struct out *out);
struct dvv hint_read_versions(const struct quorum *node, node_id owner, struct bytes key,
                              struct out *out);
void hint_handle_ack(struct quorum *node, const Quorum__Done *m, node_id from, struct out *out);
void hint_apply_record(struct quorum *node, const Quorum__Record *record);
void hints_deliver(struct quorum *node, struct out *out);
nsec hints_deadline(const struct quorum *node);
struct hint {
    node_id owner;
    struct bytes key;
    nsec since;
    struct bytes versions;
};
struct hint hint_from_entry(const struct entry *e);

/* Implemented in injected_latency.c. */
nsec latency_sample(struct quorum *node, bool is_write, struct out *out);
void delayed_enqueue(struct quorum *node, nsec due, node_id peer, bool outgoing,
                     struct bytes packed);
void delayed_deliver_due(struct quorum *node, struct out *out);

/* Implemented in quorum.c. */
uint32_t quorum_new_incarnation(const struct quorum *node, int64_t wall_ns, struct out *out);
void quorum_dispatch_message(struct quorum *node, const Quorum__Message *m, node_id from,
                             nsec received_at, struct out *out);

/* Implemented in view.c. */
void quorum_view(const void *core, struct out *out);

#endif
