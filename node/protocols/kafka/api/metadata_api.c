/* The Metadata and DescribeLogDirs requests. Any broker answers Metadata from its own copy of the
 * cluster metadata, so a client may briefly be directed to a partition's former leader. */
#include "base/check.h"
#include "core/old_bugs.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

#include <string.h>

/* --- addresses --- */

struct broker_address *find_broker_address(struct broker *broker, node_id node)
{
    struct broker_address *address = broker->addresses;
    while (address && address->node != node)
        address = address->next;
    return address;
}

void set_broker_address(struct broker *broker, const struct input *in)
{
    struct broker_address **at = &broker->addresses;
    while (*at && (*at)->node != in->address.node)
        at = &(*at)->next;
    struct broker_address *next = *at ? (*at)->next : NULL;
    memory_free(broker->memory, *at);
    *at = memory_alloc(broker->memory, sizeof **at + in->address.host.len + 1);
    CHECK(*at);
    (*at)->next = next;
    (*at)->node = in->address.node;
    (*at)->port = in->address.port;
    memcpy((*at)->host, in->address.host.base, in->address.host.len);
}

/* --- Metadata --- */

/* The high half of every topic id: "orrery" in ASCII. The low half is the topic's own id. */
static const int64_t TOPIC_ID_HIGH = INT64_C(0x6f72726572790000);

static bool is_requested_by_id(const struct kafka_metadata_wanted *w)
{
    return w->topic_id.high != 0 || w->topic_id.low != 0;
}

static const struct metadata_topic *find_requested_topic(const struct broker *broker,
                                                         const struct kafka_metadata_wanted *w)
{
    if (!is_requested_by_id(w))
        return metadata_find_topic(&broker->metadata, w->name);
    return w->topic_id.high == TOPIC_ID_HIGH
               ? metadata_find_topic_by_id(&broker->metadata, (uint64_t)w->topic_id.low)
               : NULL;
}

static struct kafka_i32s list_replicas(const struct broker *broker,
                                       const struct metadata_partition *partition, uint32_t mask,
                                       bool offline_only, struct out *out)
{
    int32_t *all = step_alloc(out, partition->n_replicas * sizeof *all);
    uint32_t count = 0;
    for (uint32_t i = 0; i < partition->n_replicas; i++)
        if (mask >> i & 1 &&
            !(offline_only && metadata_is_alive(&broker->metadata, partition->replicas[i])))
            all[count++] = (int32_t)partition->replicas[i];
    return (struct kafka_i32s){all, count};
}

static struct kafka_metadata_topic
describe_topic(const struct broker *broker, const struct metadata_topic *topic, struct out *out)
{
    struct kafka_metadata_partition *all = step_alloc(out, topic->n_partitions * sizeof *all);
    for (uint32_t i = 0; i < topic->n_partitions; i++) {
        const struct metadata_partition *partition = &topic->partitions[i];
        bool has_leader = partition->leader != NODE_NONE;
        all[i] = (struct kafka_metadata_partition){
            .error = has_leader ? KAFKA_NONE : KAFKA_LEADER_NOT_AVAILABLE,
            .index = (int32_t)i,
            .leader_id = has_leader ? (int32_t)partition->leader : -1,
            .leader_epoch = (int32_t)partition->leader_epoch,
            .replicas = list_replicas(broker, partition, UINT32_MAX, false, out),
            .isr = list_replicas(broker, partition, partition->isr, false, out),
            .offline = list_replicas(broker, partition, UINT32_MAX, true, out)};
    }
    return (struct kafka_metadata_topic){.name = bytes_str(topic->name),
                                         .topic_id = {TOPIC_ID_HIGH, (int64_t)topic->id},
                                         .is_internal = is_internal_topic(bytes_str(topic->name)),
                                         .partitions = {all, topic->n_partitions},
                                         .authorized_operations = INT32_MIN};
}

static struct kafka_metadata_topic_list describe_all_topics(const struct broker *broker,
                                                            struct out *out)
{
    uint32_t count = 0;
    for (const struct metadata_topic *topic = broker->metadata.topics; topic; topic = topic->next)
        count++;
    struct kafka_metadata_topic *all = step_alloc(out, count * sizeof *all);
    count = 0;
    for (const struct metadata_topic *topic = broker->metadata.topics; topic; topic = topic->next)
        all[count++] = describe_topic(broker, topic, out);
    return (struct kafka_metadata_topic_list){all, count};
}

/* Returns the error code for a topic that was not found. If the topic may exist soon, or this
 * broker's metadata is incomplete, it returns LEADER_NOT_AVAILABLE so that the client retries. */
static int16_t missing_topic_error(const struct broker *broker, int16_t error)
{
    return broker->liveness.registered && (error == KAFKA_NONE || error == KAFKA_INVALID_TOPIC)
               ? (int16_t)(error ? error : KAFKA_UNKNOWN_TOPIC_OR_PARTITION)
               : (int16_t)KAFKA_LEADER_NOT_AVAILABLE;
}

static struct kafka_metadata_topic describe_unknown_topic(const struct broker *broker,
                                                          int16_t version,
                                                          const struct kafka_metadata_wanted *w,
                                                          int16_t error)
{
    enum { NULL_NAMES_FROM = 12 };
    struct kafka_metadata_topic t = {.error = missing_topic_error(broker, error),
                                     .name = w->name,
                                     .topic_id = w->topic_id,
                                     .authorized_operations = INT32_MIN};
    if (is_requested_by_id(w) && t.error == KAFKA_UNKNOWN_TOPIC_OR_PARTITION)
        t.error = KAFKA_UNKNOWN_TOPIC_ID;
    if (!t.name.base && version < NULL_NAMES_FROM)
        t.name = bytes_str("");
    return t;
}

static struct kafka_metadata_topic_list
describe_requested_topics(const struct broker *broker, int16_t version,
                          const struct kafka_metadata_request *request, const int16_t *errors,
                          struct out *out)
{
    struct kafka_metadata_topic *all = step_alloc(out, request->topics.n * sizeof *all);
    /* Count the partitions to limit the response's size, because a request can name the same topic
     * many times. */
    uint32_t partitions = 0;
    for (uint32_t i = 0; i < request->topics.n; i++) {
        const struct metadata_topic *topic =
            partitions <= PARTITIONS_MAX ? find_requested_topic(broker, &request->topics.at[i])
                                         : NULL;
        partitions += topic ? topic->n_partitions : 0;
        all[i] = topic ? describe_topic(broker, topic, out)
                       : describe_unknown_topic(broker, version, &request->topics.at[i], errors[i]);
    }
    return (struct kafka_metadata_topic_list){all, request->topics.n};
}

static struct kafka_metadata_broker_list describe_live_brokers(struct broker *broker,
                                                               struct out *out)
{
    struct kafka_metadata_broker *all = step_alloc(out, broker->metadata.n_brokers * sizeof *all);
    uint32_t count = 0;
    for (uint32_t i = 0; i < broker->metadata.n_brokers; i++) {
        const struct broker_address *address =
            find_broker_address(broker, broker->metadata.brokers[i].node);
        if (broker->metadata.brokers[i].alive && address)
            all[count++] = (struct kafka_metadata_broker){.node_id = (int32_t)address->node,
                                                          .host = bytes_str(address->host),
                                                          .port = address->port};
    }
    return (struct kafka_metadata_broker_list){all, count};
}

static struct change_summary summarize_metadata_request(const void *body)
{
    const struct kafka_metadata_request *request = body;
    return (struct change_summary){request->topics.n, 0, false};
}

/* Returns whether the topic must wait for a broker that has never registered. A partition cannot
 * gain replicas later. */
static bool awaits_brokers(const struct broker *broker, const KafkaMetadata__Topic *topic)
{
    if (!replays_bug(broker->edition, BUG_PLACES_ON_LIVE_BROKERS_ONLY))
        return topic->n_candidates < topic->replication_factor;
    uint32_t registered = broker->metadata.n_brokers;
    uint32_t live = metadata_count_alive(&broker->metadata);
    if (registered < broker->n_expected &&
        registered < broker->settings->default_replication_factor)
        return true;
    return broker->edition >= 5 && live < broker->n_expected &&
           live < broker->settings->min_insync_replicas;
}

/* Builds the metadata change that creates a missing topic, if both the client and
 * auto.create.topics.enable allow it. */
static enum kafka_error build_auto_create(struct broker *broker, const void *body, uint32_t i,
                                          KafkaMetadata__Change *change, struct out *out)
{
    const struct kafka_metadata_request *request = body;
    struct bytes name = request->topics.at[i].name;
    if (!request->allow_auto_topic_creation || !broker->settings->auto_create_topics_enable ||
        is_requested_by_id(&request->topics.at[i]) ||
        metadata_find_topic(&broker->metadata, name) || is_internal_topic(name))
        return KAFKA_NONE;
    change->kind_case = KAFKA_METADATA__CHANGE__KIND_CREATE;
    change->create = step_alloc(out, sizeof *change->create);
    kafka_metadata__topic__init(change->create);
    change->create->name = copy_name(name, out);
    admin_plan_topic(broker, change->create, -1, -1, out);
    return awaits_brokers(broker, change->create) ? KAFKA_LEADER_NOT_AVAILABLE : KAFKA_NONE;
}

static void respond_metadata(struct broker *broker, const struct request_context *context,
                             const void *body, const int16_t *errors, struct out *out)
{
    const struct kafka_metadata_request *request = body;
    bool all = context->version == 0 ? request->topics.n == 0 : !request->topics.at;
    struct kafka_metadata_response response = {
        .brokers = describe_live_brokers(broker, out),
        .cluster_id = bytes_str("orrery"),
        .controller_id = broker->metadata.controller ? (int32_t)broker->metadata.controller : -1,
        .topics = all ? describe_all_topics(broker, out)
                      : describe_requested_topics(broker, context->version, request, errors, out),
        .authorized_operations = INT32_MIN};
    api_respond(broker, context, &response, out);
}

const struct change_api metadata_api = {KAFKA_METADATA, summarize_metadata_request,
                                        build_auto_create, respond_metadata};

/* --- DescribeLogDirs --- */

static bool is_replica_requested(struct kafka_topic_partitions_list topics,
                                 const struct replica *replica)
{
    for (uint32_t t = 0; t < topics.n; t++) {
        if (!bytes_equal(topics.at[t].name, bytes_str(replica->topic)))
            continue;
        for (uint32_t i = 0; i < topics.at[t].partitions.n; i++)
            if (topics.at[t].partitions.at[i] == replica->partition)
                return true;
    }
    return !topics.at;
}

/* Reports a single log directory. Its real path and the size of the disk are not known here. */
void handle_describe_log_dirs(struct broker *broker, const struct request_context *context,
                              const void *body, struct out *out)
{
    const struct kafka_describe_log_dirs_request *request = body;
    struct kafka_log_dir_topic *topics = step_alloc(out, broker->metadata.n_logs * sizeof *topics);
    struct kafka_log_dir dir = {
        .path = bytes_str("data"), .topics = {topics, 0}, .total_bytes = -1, .usable_bytes = -1};
    struct kafka_describe_log_dirs_response response = {.dirs = {&dir, 1}};
    for (const struct metadata_topic *topic = broker->metadata.topics; topic; topic = topic->next) {
        struct kafka_log_dir_partition *all = step_alloc(out, topic->n_partitions * sizeof *all);
        uint32_t count = 0;
        for (uint32_t i = 0; i < topic->n_partitions; i++) {
            const struct replica *replica = broker->replica_by_log[topic->partitions[i].log];
            if (replica && replica->topic_id == topic->id &&
                is_replica_requested(request->topics, replica))
                all[count++] = (struct kafka_log_dir_partition){
                    .index = replica->partition, .size = (int64_t)replica->log.bytes};
        }
        if (count > 0)
            topics[dir.topics.n++] =
                (struct kafka_log_dir_topic){bytes_str(topic->name), {all, count}};
    }
    api_respond(broker, context, &response, out);
}
