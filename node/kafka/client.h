/* The network client that the producer, consumer, and worker share. It tracks the requests in
 * flight, and caches the partition leaders of one topic.
 *
 * A request ends with a response, a broken connection, or a timeout, and
 * kafka_client_next_response() reports all three. The cache is refreshed periodically and after
 * errors. The brokers take turns to answer, because a broker that is cut off from the others keeps
 * serving stale metadata. */
#ifndef ORRERY_KAFKA_CLIENT_H
#define ORRERY_KAFKA_CLIENT_H

#include "codec/kafka.h"
#include "core/core.h"

enum {
    CLIENT_PARTITIONS_MAX = 1024,
    CLIENT_INFLIGHT_MAX = 1024,
    CLIENT_NAME_MAX = 32,
    CLIENT_BACKOFF_SLOTS = 64,
};

struct kafka_client_settings {
    uint32_t request_timeout_ms;
    uint32_t retry_backoff_ms;
    uint32_t metadata_max_age_ms;
};

struct client_request {
    uint64_t id;
    uint64_t tag;
    enum kafka_api api;
    node_id to;
    nsec deadline;
};

struct kafka_client {
    struct kafka_client_settings settings;
    char name[CLIENT_NAME_MAX]; /* The name sent as client.id in each request. */
    char topic[TOPIC_NAME_MAX + 1];
    /* The bootstrap brokers, which the client asks for the cluster's metadata. */
    const node_id *brokers;
    uint32_t n_brokers;
    /* The version of the protocol's rules that this run follows. See EDITION in core.h. */
    uint32_t edition;
    nsec now;
    uint64_t last_request_id;
    struct client_request inflight[CLIENT_INFLIGHT_MAX]; /* The requests in flight, oldest first. */
    uint32_t n_inflight;

    /* The topic's partition count, or 0 until the first Metadata response arrives. */
    uint32_t n_partitions;
    /* The leader of each partition, or NODE_NONE if it has none. */
    node_id leaders[CLIENT_PARTITIONS_MAX];
    /* The highest leader epoch seen for each partition of the topic with this ID. */
    int32_t leader_epochs[CLIENT_PARTITIONS_MAX];
    struct kafka_uuid topic_id;
    /* Until when a broker that did not respond is skipped, by its ID modulo the array's size. */
    nsec skip_until[CLIENT_BACKOFF_SLOTS];
    uint32_t bootstrap_index; /* Selects the broker that gets Metadata requests. */
    uint32_t lookup_index;    /* Its value at the last coordinator lookup, if `has_looked_up`. */
    bool has_looked_up;
    bool refreshing; /* True while a Metadata request is in flight. */
    nsec refresh_at; /* When to send the next Metadata request. */
};

/* The outcome of a request. */
struct client_response {
    uint64_t tag;
    enum kafka_api api;
    node_id from;
    /* The API's response struct, valid during this step. It is NULL if the request failed. */
    const void *body;
    bool metadata_changed; /* True if the response changed a leader or added partitions. */
};

/* Initializes the client with `name` as its client.id. If `name` is empty, the node's name is used,
 * such as "n4". */
void kafka_client_init(struct kafka_client *client, const struct core_config *config,
                       const char *name, const char *topic);
void kafka_client_configure(struct kafka_client *client, const struct kafka_client_settings *s);

/* Sends a request whose outcome will carry `tag`. `extra_wait_ms` extends the timeout for a request
 * that the broker may delay. Returns false if too many requests are in flight. */
bool kafka_client_send(struct kafka_client *client, node_id to, enum kafka_api api,
                       const void *body, uint32_t extra_wait_ms, uint64_t tag, struct out *out);
/* Sends a request and ignores any response. */
void kafka_client_send_untracked(struct kafka_client *client, node_id to, enum kafka_api api,
                                 const void *body, struct out *out);

/* Reports the next request that this input has completed or failed. Call it until it returns false.
 * A Metadata response updates the leader cache before it is reported. */
bool kafka_client_next_response(struct kafka_client *client, const struct input *in,
                                struct client_response *response, struct out *out);

/* Refreshes the metadata after the retry backoff, because a leader may have changed. */
void kafka_client_schedule_refresh(struct kafka_client *client);
/* Refreshes the metadata when that is due. Call it in every step. */
void kafka_client_refresh_if_due(struct kafka_client *client, struct out *out);
nsec kafka_client_deadline(const struct kafka_client *client);

/* Picks a broker for a request that any broker can serve. Returns NODE_NONE if there is none. */
node_id kafka_client_any_broker(const struct kafka_client *client);
/* Likewise, but for FindCoordinator. The brokers take turns, because one that is cut off from the
 * others keeps naming a former coordinator. */
node_id kafka_client_lookup_broker(struct kafka_client *client);
nsec kafka_client_time_after(const struct kafka_client *client, uint32_t ms);

#endif
