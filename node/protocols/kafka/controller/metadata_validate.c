/* Validates metadata records. The result depends only on the record and the current cluster
 * metadata, so all brokers reach the same result. */
#include "codec/kafka.h"
#include "protocols/kafka/controller/configs.h"
#include "protocols/kafka/controller/metadata_image.h"

#include <string.h>

static bool is_valid_topic_name(const char *name)
{
    size_t n = strlen(name);
    return n > 0 && n <= TOPIC_NAME_MAX && strcmp(name, ".") != 0 && strcmp(name, "..") != 0 &&
           strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-") == n;
}

static bool are_valid_configs(KafkaMetadata__Config *const *all, size_t n)
{
    struct topic_config config = {.max_compaction_lag_ms = INT64_MAX};
    for (size_t i = 0; i < n; i++)
        if (!(all[i]->extended || config_is_known_to_all_versions(all[i]->name, all[i]->value)) ||
            !config_parse(&config, bytes_str(all[i]->name), bytes_str(all[i]->value)))
            return false;
    return config.min_compaction_lag_ms <= config.max_compaction_lag_ms;
}

static bool apply_edit(struct config_overrides *overrides, const KafkaMetadata__Amend__Edit *edit)
{
    const struct config_definition *definition = config_find_definition(bytes_str(edit->name));
    if (!definition)
        return false;
    size_t i = (size_t)(definition - config_definitions);
    if (edit->operation == KAFKA_METADATA__AMEND__OPERATION__SET)
        return config_override(overrides, edit->name, edit->value);
    if (edit->operation == KAFKA_METADATA__AMEND__OPERATION__DELETE) {
        overrides->has[i] = false;
        return true;
    }
    return (overrides->has[i] || config_override(overrides, edit->name, edit->fallback)) &&
           config_edit_list(overrides->value[i], edit->value,
                            edit->operation == KAFKA_METADATA__AMEND__OPERATION__APPEND);
}

bool metadata_apply_config_edits(const struct metadata_topic *topic, const KafkaMetadata__Amend *c,
                                 struct config_overrides *overrides)
{
    struct topic_config all = {.max_compaction_lag_ms = INT64_MAX};
    memset(overrides->has, 0, sizeof overrides->has);
    for (uint32_t i = 0; i < topic->n_configs; i++)
        (void)config_override(overrides, topic->configs[i].name, topic->configs[i].value);
    for (size_t i = 0; i < c->n_edits; i++)
        if (!apply_edit(overrides, c->edits[i]))
            return false;
    for (size_t i = 0; i < CONFIG_COUNT; i++)
        if (overrides->has[i] && !config_parse(&all, bytes_str(config_definitions[i].name),
                                               bytes_str(overrides->value[i])))
            return false;
    return all.min_compaction_lag_ms <= all.max_compaction_lag_ms;
}

/* Returns true if the replicas are distinct registered brokers, at least one is alive, and there
 * are at most REPLICATION_MAX of them. */
static bool is_valid_assignment(const struct metadata_image *image,
                                const KafkaMetadata__Replicas *r)
{
    bool alive = false;
    for (size_t i = 0; i < r->n_nodes; i++) {
        if (!metadata_find_broker(image, r->nodes[i]))
            return false;
        for (size_t k = 0; k < i; k++)
            if (r->nodes[k] == r->nodes[i])
                return false;
        alive |= metadata_is_alive(image, r->nodes[i]);
    }
    return alive && r->n_nodes <= REPLICATION_MAX;
}

static enum kafka_error validate_placement(const struct metadata_image *image, uint32_t partitions,
                                           struct placement_request request)
{
    KafkaMetadata__Replicas *const *all = request.assignments;
    size_t n = request.n_assignments;
    if (partitions == 0 || partitions > PARTITIONS_MAX - image->n_logs)
        return KAFKA_INVALID_PARTITIONS;
    if (n == 0)
        return request.factor > 0 && request.factor <= REPLICATION_MAX &&
                       metadata_count_alive(image) > 0 &&
                       request.factor <= metadata_count_placeable(image, &request)
                   ? KAFKA_NONE
                   : KAFKA_INVALID_REPLICATION_FACTOR;
    for (size_t i = 0; i < n; i++)
        if (!is_valid_assignment(image, all[i]) || all[i]->n_nodes != all[0]->n_nodes)
            return KAFKA_INVALID_REPLICA_ASSIGNMENT;
    return n == partitions ? KAFKA_NONE : KAFKA_INVALID_REPLICA_ASSIGNMENT;
}

static enum kafka_error validate_create_topic(const struct metadata_image *image,
                                              const KafkaMetadata__Topic *c)
{
    if (!is_valid_topic_name(c->name))
        return KAFKA_INVALID_TOPIC;
    if (metadata_find_topic(image, bytes_str(c->name)))
        return KAFKA_TOPIC_ALREADY_EXISTS;
    if (c->rejects_collisions && metadata_find_collision(image, c->name))
        return KAFKA_INVALID_TOPIC;
    if (!are_valid_configs(c->configs, c->n_configs))
        return KAFKA_INVALID_CONFIG;
    uint32_t partitions = c->n_places ? (uint32_t)c->n_places : c->partitions;
    return validate_placement(image, partitions, placement_of_topic(c));
}

static enum kafka_error validate_create_partitions(const struct metadata_image *image,
                                                   const KafkaMetadata__Grow *c)
{
    const struct metadata_topic *topic = metadata_find_topic(image, bytes_str(c->topic));
    if (!topic)
        return KAFKA_UNKNOWN_TOPIC_OR_PARTITION;
    if (c->partitions <= topic->n_partitions)
        return KAFKA_INVALID_PARTITIONS;
    return validate_placement(image, c->partitions - topic->n_partitions,
                              placement_of_growth(topic, c));
}

static enum kafka_error validate_alter_configs(const struct metadata_image *image,
                                               const KafkaMetadata__Configure *c)
{
    if (!metadata_find_topic(image, bytes_str(c->topic)))
        return KAFKA_UNKNOWN_TOPIC_OR_PARTITION;
    return are_valid_configs(c->configs, c->n_configs) ? KAFKA_NONE : KAFKA_INVALID_CONFIG;
}

static enum kafka_error validate_config_edits(const struct metadata_image *image,
                                              const KafkaMetadata__Amend *c)
{
    struct config_overrides overrides;
    const struct metadata_topic *topic = metadata_find_topic(image, bytes_str(c->topic));
    if (!topic)
        return KAFKA_UNKNOWN_TOPIC_OR_PARTITION;
    return metadata_apply_config_edits(topic, c, &overrides) ? KAFKA_NONE : KAFKA_INVALID_CONFIG;
}

static enum kafka_error validate_election(const struct metadata_image *image,
                                          const KafkaMetadata__Elect *election)
{
    const struct metadata_topic *topic = metadata_find_topic_by_id(image, election->topic);
    if (!topic || election->partition >= topic->n_partitions)
        return KAFKA_UNKNOWN_TOPIC_OR_PARTITION;
    const struct metadata_partition *partition = &topic->partitions[election->partition];
    if (election->unclean ? partition->leader != NODE_NONE
                          : partition->leader == partition->replicas[0])
        return KAFKA_ELECTION_NOT_NEEDED;
    if (!election->unclean)
        return metadata_is_in_isr(partition, partition->replicas[0]) &&
                       metadata_is_alive(image, partition->replicas[0])
                   ? KAFKA_NONE
                   : KAFKA_PREFERRED_LEADER_NOT_AVAILABLE;
    for (uint32_t i = 0; i < partition->n_replicas; i++)
        if (metadata_is_alive(image, partition->replicas[i]))
            return KAFKA_NONE;
    return KAFKA_ELIGIBLE_LEADERS_NOT_AVAILABLE;
}

/* Validates a change to the in-sync replicas (ISR). It must come from the current leader and name
 * the current partition epoch. It is also rejected if a member has been fenced or has registered
 * again since the proposal, because that member may have lost records (KIP-903). */
static enum kafka_error validate_isr_change(const struct metadata_image *image, node_id proposer,
                                            const KafkaMetadata__InSync *change)
{
    const struct metadata_topic *topic = metadata_find_topic_by_id(image, change->topic);
    if (!topic || change->partition >= topic->n_partitions)
        return KAFKA_UNKNOWN_TOPIC_OR_PARTITION;
    const struct metadata_partition *partition = &topic->partitions[change->partition];
    if (partition->leader != proposer)
        return KAFKA_NOT_LEADER;
    bool includes_leader = false;
    for (size_t i = 0; i < change->n_nodes; i++) {
        const struct metadata_broker *registration = metadata_find_broker(image, change->nodes[i]);
        if (metadata_replica_index(partition, change->nodes[i]) < 0 || !registration ||
            !registration->alive || registration->broker_epoch > change->known)
            return KAFKA_INVALID_UPDATE_VERSION;
        includes_leader |= registration->node == proposer;
    }
    return includes_leader && change->version == partition->partition_epoch
               ? KAFKA_NONE
               : KAFKA_INVALID_UPDATE_VERSION;
}

/* Rejects a request to fence a broker if the controller has been replaced or the broker has
 * registered again. */
static enum kafka_error validate_fencing(const struct metadata_image *image,
                                         const KafkaMetadata__Leaves *change)
{
    const struct metadata_broker *registration = metadata_find_broker(image, change->node);
    return registration && registration->alive && registration->broker_epoch == change->joined &&
                   image->controller_epoch == change->controls
               ? KAFKA_NONE
               : KAFKA_INVALID_UPDATE_VERSION;
}

enum kafka_error metadata_validate(const struct metadata_image *image,
                                   const KafkaMetadata__Change *change)
{
    switch (change->kind_case) {
    case KAFKA_METADATA__CHANGE__KIND_CONTROLS:
        return change->controls->after == image->controller_epoch ? KAFKA_NONE
                                                                  : KAFKA_INVALID_UPDATE_VERSION;
    case KAFKA_METADATA__CHANGE__KIND_JOINS:
        return change->joins->node != NODE_NONE ? KAFKA_NONE : KAFKA_INVALID_REQUEST;
    case KAFKA_METADATA__CHANGE__KIND_LEAVES:
        return validate_fencing(image, change->leaves);
    case KAFKA_METADATA__CHANGE__KIND_CREATE:
        return validate_create_topic(image, change->create);
    case KAFKA_METADATA__CHANGE__KIND_GROW:
        return validate_create_partitions(image, change->grow);
    case KAFKA_METADATA__CHANGE__KIND_DELETE:
        return metadata_find_topic(image, bytes_str(change->delete_->topic))
                   ? KAFKA_NONE
                   : KAFKA_UNKNOWN_TOPIC_OR_PARTITION;
    case KAFKA_METADATA__CHANGE__KIND_CONFIGURE:
        return validate_alter_configs(image, change->configure);
    case KAFKA_METADATA__CHANGE__KIND_AMEND:
        return validate_config_edits(image, change->amend);
    case KAFKA_METADATA__CHANGE__KIND_ELECT:
        return validate_election(image, change->elect);
    case KAFKA_METADATA__CHANGE__KIND_IN_SYNC:
        return validate_isr_change(image, change->by, change->in_sync);
    case KAFKA_METADATA__CHANGE__KIND_SNAPSHOT:
        return KAFKA_NONE;
    default:
        return KAFKA_INVALID_REQUEST;
    }
}
