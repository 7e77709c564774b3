/* The requests and user commands that read or change the cluster's metadata. */
#ifndef ORRERY_KAFKA_ADMIN_H
#define ORRERY_KAFKA_ADMIN_H

#include "codec/kafka.h"
#include "codec/kafka_errors.h"
#include "core/core.h"
#include "kafka_metadata.pb-c.h"

struct broker;
struct request_context;

enum { RESOURCE_TOPIC = 2, RESOURCE_BROKER = 4 };

struct change_summary {
    uint32_t n; /* The number of items, such as topics, in the request. */
    int32_t timeout_ms;
    bool validate_only;
};

/* The callbacks through which metadata_changes.c handles one kind of request. */
struct change_api {
    int16_t api;
    struct change_summary (*summarize)(const void *body);
    /* Builds the metadata change for item `i`. It leaves the change empty if none is needed. */
    enum kafka_error (*build)(struct broker *broker, const void *body, uint32_t i,
                              KafkaMetadata__Change *change, struct out *out);
    void (*respond)(struct broker *broker, const struct request_context *context, const void *body,
                    const int16_t *errors, struct out *out);
};
extern const struct change_api create_topics_api, delete_topics_api, create_partitions_api,
    alter_configs_api, incremental_alter_configs_api, elect_leaders_api, metadata_api;

void handle_metadata_change_request(struct broker *broker, const struct request_context *context,
                                    const void *body, struct out *out);
void metadata_changes_handle_result(struct broker *broker, uint64_t proposal_id,
                                    enum kafka_error error);
/* Copies a name into a C string that lasts for the step. A name that contains a zero byte becomes
 * the empty string, which is never valid. */
char *copy_name(struct bytes b, struct out *out);
/* Sets the size of a new topic, and the rules for creating it. A value of -1 selects the broker's
 * default. The default replication factor is limited to the size of the cluster. */
void admin_plan_topic(const struct broker *broker, KafkaMetadata__Topic *t, int32_t partitions,
                      int32_t factor, struct out *out);
/* Validates the settings in a change, and converts their values to canonical form. */
enum kafka_error admin_canonicalize_configs(KafkaMetadata__Change *change, struct out *out);
/* Explains why a change was rejected. The text lasts until the end of the step. */
const char *admin_error_message(const struct broker *broker, const KafkaMetadata__Change *change,
                                int16_t error, struct out *out);
void broker_handle_command(struct broker *broker, const struct input *in, struct out *out);

/* The host and port at which clients can reach a broker. */
struct broker_address {
    struct broker_address *next;
    node_id node;
    int32_t port;
    char host[];
};
/* Returns a broker's address, or NULL if it is not known. */
struct broker_address *find_broker_address(struct broker *broker, node_id node);
void set_broker_address(struct broker *broker, const struct input *in);
void handle_describe_log_dirs(struct broker *broker, const struct request_context *context,
                              const void *body, struct out *out);
void handle_describe_configs(struct broker *broker, const struct request_context *context,
                             const void *body, struct out *out);

#endif
