/* The messages that explain to a client, or to a user, why a metadata change was rejected. */
#include "core/old_bugs.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

enum { MESSAGE_MAX = 512 };

/* Formats an error message and reduces it to printable ASCII, because it may quote text from a
 * client. */
__attribute__((format(printf, 2, 3))) static const char *format_message(struct out *out,
                                                                        const char *format, ...)
{
    char text[MESSAGE_MAX];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    return copy_printable(bytes_str(text), out);
}

static const char *describe_valid_values(const struct config_definition *definition,
                                         struct out *out)
{
    switch (definition->type) {
    case CONFIG_NUMBER:
        return format_message(out, "an integer from %" PRId64 " to %" PRId64, definition->min,
                              definition->max);
    case CONFIG_BOOLEAN:
        return definition->max ? "true or false" : "false, because this feature is not supported";
    case CONFIG_RATIO:
        return "a number from 0 to 1";
    case CONFIG_CHOICE:
        return format_message(out, "one of %s", definition->choices);
    case CONFIG_POLICY:
        return "delete, compact, or both with a comma between them";
    case CONFIG_REPLICAS:
        return "* or a list of PARTITION:BROKER pairs of at most 254 characters";
    case CONFIG_VERSION:
        break;
    }
    return "a Kafka version such as 3.0-IV1";
}

/* Returns why a setting is invalid, or NULL if it is valid. If `value` is NULL, only the name is
 * checked. */
static const char *explain_invalid_setting(const char *name, const char *value, struct out *out)
{
    char text[CONFIG_VALUE_MAX];
    const struct config_definition *definition = config_find_definition(bytes_str(name));
    if (!definition)
        return format_message(
            out, "Unknown topic setting '%.100s'. See docs/brokers.md for the supported settings.",
            name);
    if (!value || config_canonicalize(definition, value, text))
        return NULL;
    return format_message(out, "Invalid value '%.100s' for %s. Expected %s.", value, name,
                          describe_valid_values(definition, out));
}

static const char *explain_invalid_edit(const KafkaMetadata__Amend__Edit *edit, struct out *out)
{
    const struct config_definition *definition = config_find_definition(bytes_str(edit->name));
    if (definition && edit->operation >= KAFKA_METADATA__AMEND__OPERATION__APPEND &&
        !config_is_list(definition))
        return format_message(
            out, "Cannot append to or subtract from %s, because it is not a list.", edit->name);
    return explain_invalid_setting(
        edit->name,
        edit->operation == KAFKA_METADATA__AMEND__OPERATION__DELETE ? NULL : edit->value, out);
}

static const char *explain_invalid_settings(const KafkaMetadata__Change *change, struct out *out)
{
    const char *why = NULL;
    if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_AMEND) {
        for (size_t i = 0; !why && i < change->amend->n_edits; i++)
            why = explain_invalid_edit(change->amend->edits[i], out);
        return why ? why
                   : "The resulting settings are not valid. Check that min.compaction.lag.ms does "
                     "not "
                     "exceed max.compaction.lag.ms, and that a list of replicas is * alone or at "
                     "most 254 characters long.";
    }
    bool creates = change->kind_case == KAFKA_METADATA__CHANGE__KIND_CREATE;
    KafkaMetadata__Config *const *all =
        creates ? change->create->configs : change->configure->configs;
    size_t count = creates ? change->create->n_configs : change->configure->n_configs;
    for (size_t i = 0; !why && i < count; i++)
        why = explain_invalid_setting(all[i]->name, all[i]->value, out);
    return why ? why : "min.compaction.lag.ms must not exceed max.compaction.lag.ms.";
}

static const char *explain_invalid_partitions(const struct broker *broker,
                                              const KafkaMetadata__Change *change,
                                              const char *topic, struct out *out)
{
    const struct metadata_topic *info = metadata_find_topic(&broker->metadata, bytes_str(topic));
    bool grows = change->kind_case == KAFKA_METADATA__CHANGE__KIND_GROW;
    uint32_t count = grows                      ? change->grow->partitions
                     : change->create->n_places ? (uint32_t)change->create->n_places
                                                : change->create->partitions;
    if (grows && info && count <= info->n_partitions)
        return format_message(
            out, "Topic '%s' already has %u partitions, and their number can only be increased.",
            topic, info->n_partitions);
    return format_message(
        out,
        "Cannot give topic '%s' %d partitions. A topic needs at least one, and the cluster "
        "has room for %u more (%d in total).",
        topic, (int)count, PARTITIONS_MAX - broker->metadata.n_logs, PARTITIONS_MAX);
}

static const char *explain_invalid_replication_factor(const struct broker *broker,
                                                      const KafkaMetadata__Change *change,
                                                      const char *topic, struct out *out)
{
    const struct metadata_topic *info = metadata_find_topic(&broker->metadata, bytes_str(topic));
    struct placement_request request = {0};
    if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_CREATE)
        request = placement_of_topic(change->create);
    else if (info)
        request = placement_of_growth(info, change->grow);
    return format_message(
        out,
        "Replication factor %d is not possible. It must be at least 1, and at most the "
        "number of %s brokers (%u) or %d, whichever is lower.",
        (int)request.factor,
        replays_bug(broker->edition, BUG_PLACES_ON_LIVE_BROKERS_ONLY) ? "live" : "registered",
        metadata_count_placeable(&broker->metadata, &request), REPLICATION_MAX);
}

static const char *explain_invalid_topic(const struct broker *broker, const char *topic,
                                         struct out *out)
{
    const struct metadata_topic *similar = metadata_find_collision(&broker->metadata, topic);
    if (is_internal_topic(bytes_str(topic)))
        return format_message(out, "Cannot add partitions to the internal topic '%s'.", topic);
    if (similar)
        return format_message(out,
                              "Topic '%.200s' collides with the existing topic '%.200s'. Choose a "
                              "name that differs in more than '.' and '_'.",
                              topic, similar->name);
    return format_message(
        out, "Invalid topic name '%.249s'. Use 1 to 249 letters, digits, '.', '_' and '-'.", topic);
}

static const char *changed_topic_name(const KafkaMetadata__Change *change)
{
    switch (change->kind_case) {
    case KAFKA_METADATA__CHANGE__KIND_CREATE:
        return change->create->name;
    case KAFKA_METADATA__CHANGE__KIND_GROW:
        return change->grow->topic;
    case KAFKA_METADATA__CHANGE__KIND_DELETE:
        return change->delete_->topic;
    case KAFKA_METADATA__CHANGE__KIND_CONFIGURE:
        return change->configure->topic;
    case KAFKA_METADATA__CHANGE__KIND_AMEND:
        return change->amend->topic;
    default:
        return NULL;
    }
}

const char *admin_error_message(const struct broker *broker, const KafkaMetadata__Change *change,
                                int16_t error, struct out *out)
{
    const char *topic = changed_topic_name(change);
    if (!topic)
        return "Clients can change only the settings of topics. Use 'orrery set' to change a "
               "broker's settings.";
    switch (error) {
    case KAFKA_UNKNOWN_TOPIC_OR_PARTITION:
        return format_message(out, "Topic '%.249s' does not exist.", topic);
    case KAFKA_TOPIC_ALREADY_EXISTS:
        return format_message(out, "Topic '%s' already exists.", topic);
    case KAFKA_INVALID_TOPIC:
        return explain_invalid_topic(broker, topic, out);
    case KAFKA_INVALID_PARTITIONS:
        return explain_invalid_partitions(broker, change, topic, out);
    case KAFKA_INVALID_REPLICATION_FACTOR:
        return explain_invalid_replication_factor(broker, change, topic, out);
    case KAFKA_INVALID_REPLICA_ASSIGNMENT:
        return "Invalid replica assignment. Give each new partition the same number of distinct, "
               "known "
               "brokers, at least one of which is alive.";
    case KAFKA_INVALID_CONFIG:
        return explain_invalid_settings(change, out);
    case KAFKA_INVALID_REQUEST:
        return "Each setting may appear only once, needs a known operation, and needs a value "
               "unless it is deleted.";
    case KAFKA_REQUEST_TIMED_OUT:
        return "The change was not committed in time, but may still take effect. Check that a "
               "majority of the brokers is running.";
    default:
        return kafka_error_name(error);
    }
}
