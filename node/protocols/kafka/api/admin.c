/* The admin requests that create, delete, extend, and configure topics. Any broker accepts them,
 * because any broker can append to the metadata log. */
#include "core/old_bugs.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

#include <stdio.h>
#include <string.h>

char *copy_name(struct bytes b, struct out *out)
{
    char *at = step_alloc(out, b.len + 1);
    if (b.len > 0)
        memcpy(at, b.base, b.len);
    at[b.len] = '\0';
    if (strlen(at) != b.len)
        at[0] = '\0';
    return at;
}

/* Copies a setting's value. A null value becomes "null" and an unprintable byte becomes '?', so
 * both fail validation later. */
static char *copy_config_value(struct bytes value, struct out *out)
{
    return copy_printable(value.base ? value : bytes_str("null"), out);
}

static bool canonicalize_config(const char *name, char **value, struct out *out)
{
    char text[CONFIG_VALUE_MAX];
    const struct config_definition *definition = config_find_definition(bytes_str(name));
    if (!definition || !config_canonicalize(definition, *value, text))
        return false;
    *value = copy_name(bytes_str(text), out);
    return true;
}

static enum kafka_error canonicalize_configs(KafkaMetadata__Config *const *all, size_t n,
                                             struct out *out)
{
    for (size_t i = 0; i < n; i++) {
        if (!canonicalize_config(all[i]->name, &all[i]->value, out))
            return KAFKA_INVALID_CONFIG;
        all[i]->extended = !config_is_known_to_all_versions(all[i]->name, all[i]->value);
    }
    return KAFKA_NONE;
}

enum kafka_error admin_canonicalize_configs(KafkaMetadata__Change *change, struct out *out)
{
    if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_CREATE)
        return canonicalize_configs(change->create->configs, change->create->n_configs, out);
    if (change->kind_case == KAFKA_METADATA__CHANGE__KIND_CONFIGURE)
        return canonicalize_configs(change->configure->configs, change->configure->n_configs, out);
    return KAFKA_NONE;
}

static KafkaMetadata__Config **convert_configs(struct kafka_config_list from, struct out *out)
{
    KafkaMetadata__Config **all = step_alloc(out, from.n * sizeof(void *));
    for (uint32_t i = 0; i < from.n; i++) {
        all[i] = step_alloc(out, sizeof *all[i]);
        kafka_metadata__config__init(all[i]);
        all[i]->name = copy_printable(from.at[i].name, out);
        all[i]->value = copy_config_value(from.at[i].value, out);
    }
    return all;
}

static KafkaMetadata__Replicas *convert_assignment(struct kafka_i32s from, struct out *out)
{
    KafkaMetadata__Replicas *r = step_alloc(out, sizeof *r);
    kafka_metadata__replicas__init(r);
    r->nodes = step_alloc(out, from.n * sizeof *r->nodes);
    for (uint32_t i = 0; i < from.n; i++)
        r->nodes[r->n_nodes++] = (uint32_t)from.at[i];
    return r;
}

/* Returns the error message for item `i` of a request. The message describes the item's metadata
 * change, which must be rebuilt here because a waiting request does not keep it. */
static struct bytes item_error_message(struct broker *broker, const struct change_api *kind,
                                       const void *body, uint32_t i, int16_t error, struct out *out)
{
    KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
    if (!error || !step_has_capacity(out))
        return bytes_of(NULL, 0);
    (void)kind->build(broker, body, i, &change, out);
    return bytes_str(admin_error_message(broker, &change, error, out));
}

/* --- CreateTopics --- */

static struct change_summary summarize_create_topics(const void *body)
{
    const struct kafka_create_topics_request *request = body;
    return (struct change_summary){request->topics.n, request->timeout_ms, request->validate_only};
}

void admin_plan_topic(const struct broker *broker, KafkaMetadata__Topic *t, int32_t partitions,
                      int32_t factor, struct out *out)
{
    t->n_candidates = liveness_list_candidates(broker, &t->candidates, out);
    t->rejects_collisions = !replays_bug(broker->edition, BUG_ALLOWS_COLLIDING_TOPICS);
    uint32_t brokers =
        t->n_candidates > broker->n_expected ? (uint32_t)t->n_candidates : broker->n_expected;
    if (replays_bug(broker->edition, BUG_PLACES_ON_LIVE_BROKERS_ONLY))
        brokers = metadata_count_alive(&broker->metadata);
    uint32_t default_factor = broker->settings->default_replication_factor;
    t->partitions = partitions == -1 ? broker->settings->num_partitions : (uint32_t)partitions;
    t->replication_factor =
        factor == -1 ? (default_factor < brokers ? default_factor : brokers) : (uint32_t)factor;
}

static enum kafka_error build_create_topic(struct broker *broker, const void *body, uint32_t i,
                                           KafkaMetadata__Change *change, struct out *out)
{
    const struct kafka_create_topics_topic *from =
        &((const struct kafka_create_topics_request *)body)->topics.at[i];
    KafkaMetadata__Topic *t = step_alloc(out, sizeof *t);
    kafka_metadata__topic__init(t);
    t->name = copy_name(from->name, out);
    t->configs = convert_configs(from->configs, out);
    t->n_configs = from->configs.n;
    admin_plan_topic(broker, t, from->partitions, from->replication_factor, out);
    change->kind_case = KAFKA_METADATA__CHANGE__KIND_CREATE;
    change->create = t;
    t->n_places = from->assignments.n;
    t->places = step_alloc(out, t->n_places * sizeof(void *));
    memset(t->places, 0, t->n_places * sizeof(void *));
    for (uint32_t k = 0; k < from->assignments.n; k++) {
        const struct kafka_create_topics_assignment *a = &from->assignments.at[k];
        if (a->index < 0 || (size_t)a->index >= t->n_places || t->places[a->index])
            return KAFKA_INVALID_REPLICA_ASSIGNMENT;
        t->places[a->index] = convert_assignment(a->brokers, out);
    }
    return admin_canonicalize_configs(change, out);
}

static void respond_create_topics(struct broker *broker, const struct request_context *context,
                                  const void *body, const int16_t *errors, struct out *out)
{
    const struct kafka_create_topics_request *request = body;
    struct kafka_created_topic *topics = step_alloc(out, request->topics.n * sizeof *topics);
    struct kafka_create_topics_response response = {.topics = {topics, request->topics.n}};
    for (uint32_t i = 0; i < request->topics.n; i++)
        topics[i] = (struct kafka_created_topic){
            request->topics.at[i].name, errors[i],
            item_error_message(broker, &create_topics_api, request, i, errors[i], out)};
    api_respond(broker, context, &response, out);
}

const struct change_api create_topics_api = {KAFKA_CREATE_TOPICS, summarize_create_topics,
                                             build_create_topic, respond_create_topics};

/* --- DeleteTopics --- */

static struct change_summary summarize_delete_topics(const void *body)
{
    const struct kafka_delete_topics_request *request = body;
    return (struct change_summary){request->topics.n, request->timeout_ms, false};
}

static enum kafka_error build_delete_topic(struct broker *broker, const void *body, uint32_t i,
                                           KafkaMetadata__Change *change, struct out *out)
{
    const struct kafka_delete_topics_request *request = body;
    (void)broker;
    change->kind_case = KAFKA_METADATA__CHANGE__KIND_DELETE;
    change->delete_ = step_alloc(out, sizeof *change->delete_);
    kafka_metadata__delete__init(change->delete_);
    change->delete_->topic = copy_name(request->topics.at[i], out);
    return KAFKA_NONE;
}

static void respond_delete_topics(struct broker *broker, const struct request_context *context,
                                  const void *body, const int16_t *errors, struct out *out)
{
    const struct kafka_delete_topics_request *request = body;
    struct kafka_deleted_topic *topics = step_alloc(out, request->topics.n * sizeof *topics);
    struct kafka_delete_topics_response response = {.topics = {topics, request->topics.n}};
    for (uint32_t i = 0; i < request->topics.n; i++)
        topics[i] = (struct kafka_deleted_topic){request->topics.at[i], errors[i]};
    api_respond(broker, context, &response, out);
}

const struct change_api delete_topics_api = {KAFKA_DELETE_TOPICS, summarize_delete_topics,
                                             build_delete_topic, respond_delete_topics};

/* --- CreatePartitions --- */

static struct change_summary summarize_create_partitions(const void *body)
{
    const struct kafka_create_partitions_request *request = body;
    return (struct change_summary){request->topics.n, request->timeout_ms, request->validate_only};
}

static enum kafka_error build_create_partitions(struct broker *broker, const void *body, uint32_t i,
                                                KafkaMetadata__Change *change, struct out *out)
{
    const struct kafka_create_partitions_topic *from =
        &((const struct kafka_create_partitions_request *)body)->topics.at[i];
    KafkaMetadata__Grow *g = step_alloc(out, sizeof *g);
    kafka_metadata__grow__init(g);
    g->n_candidates = liveness_list_candidates(broker, &g->candidates, out);
    g->topic = copy_name(from->name, out);
    g->partitions = from->count < 0 ? 0 : (uint32_t)from->count;
    g->places = step_alloc(out, from->assignments.n * sizeof(void *));
    for (uint32_t k = 0; k < from->assignments.n; k++)
        g->places[g->n_places++] = convert_assignment(from->assignments.at[k].brokers, out);
    change->kind_case = KAFKA_METADATA__CHANGE__KIND_GROW;
    change->grow = g;
    /* Internal topics cannot grow, because consumer groups would then hash to partitions that do
     * not hold their offsets. */
    return is_internal_topic(from->name) ? KAFKA_INVALID_TOPIC : KAFKA_NONE;
}

static void respond_create_partitions(struct broker *broker, const struct request_context *context,
                                      const void *body, const int16_t *errors, struct out *out)
{
    const struct kafka_create_partitions_request *request = body;
    struct kafka_created_partitions *topics = step_alloc(out, request->topics.n * sizeof *topics);
    struct kafka_create_partitions_response response = {.topics = {topics, request->topics.n}};
    for (uint32_t i = 0; i < request->topics.n; i++)
        topics[i] = (struct kafka_created_partitions){
            request->topics.at[i].name, errors[i],
            item_error_message(broker, &create_partitions_api, request, i, errors[i], out)};
    api_respond(broker, context, &response, out);
}

const struct change_api create_partitions_api = {
    KAFKA_CREATE_PARTITIONS, summarize_create_partitions, build_create_partitions,
    respond_create_partitions};

/* --- AlterConfigs --- */

static struct change_summary summarize_alter_configs(const void *body)
{
    const struct kafka_alter_configs_request *request = body;
    return (struct change_summary){request->resources.n, 0, request->validate_only};
}

static enum kafka_error build_alter_configs(struct broker *broker, const void *body, uint32_t i,
                                            KafkaMetadata__Change *change, struct out *out)
{
    const struct kafka_alter_configs_resource *from =
        &((const struct kafka_alter_configs_request *)body)->resources.at[i];
    (void)broker;
    if (from->type != RESOURCE_TOPIC) /* Clients cannot change a broker's settings. */
        return KAFKA_INVALID_REQUEST;
    change->kind_case = KAFKA_METADATA__CHANGE__KIND_CONFIGURE;
    change->configure = step_alloc(out, sizeof *change->configure);
    kafka_metadata__configure__init(change->configure);
    change->configure->topic = copy_name(from->name, out);
    change->configure->configs = convert_configs(from->configs, out);
    change->configure->n_configs = from->configs.n;
    return admin_canonicalize_configs(change, out);
}

static void respond_alter_configs(struct broker *broker, const struct request_context *context,
                                  const void *body, const int16_t *errors, struct out *out)
{
    const struct kafka_alter_configs_request *request = body;
    struct kafka_altered_configs *all = step_alloc(out, request->resources.n * sizeof *all);
    struct kafka_alter_configs_response response = {.resources = {all, request->resources.n}};
    for (uint32_t i = 0; i < request->resources.n; i++) {
        const struct kafka_alter_configs_resource *r = &request->resources.at[i];
        all[i] = (struct kafka_altered_configs){
            errors[i], item_error_message(broker, &alter_configs_api, request, i, errors[i], out),
            r->type, r->name};
    }
    api_respond(broker, context, &response, out);
}

const struct change_api alter_configs_api = {KAFKA_ALTER_CONFIGS, summarize_alter_configs,
                                             build_alter_configs, respond_alter_configs};

/* --- IncrementalAlterConfigs --- */

static struct change_summary summarize_config_edits(const void *body)
{
    const struct kafka_incremental_alter_configs_request *request = body;
    return (struct change_summary){request->resources.n, 0, request->validate_only};
}

static enum kafka_error canonicalize_config_edit(const struct broker *broker,
                                                 KafkaMetadata__Amend__Edit *edit, struct out *out)
{
    const struct config_definition *definition = config_find_definition(bytes_str(edit->name));
    if (!definition)
        return KAFKA_INVALID_CONFIG;
    if (edit->operation == KAFKA_METADATA__AMEND__OPERATION__DELETE)
        return KAFKA_NONE;
    if (edit->operation != KAFKA_METADATA__AMEND__OPERATION__SET) {
        struct topic_config defaults;
        if (!config_is_list(definition))
            return KAFKA_INVALID_CONFIG;
        config_defaults(broker->settings, &defaults);
        edit->fallback = step_alloc(out, CONFIG_VALUE_MAX);
        config_format(&defaults, definition, edit->fallback);
    }
    return canonicalize_config(edit->name, &edit->value, out) ? KAFKA_NONE : KAFKA_INVALID_CONFIG;
}

/* Adds one edit of a setting to the metadata change. It adds even an invalid edit, so that the
 * error message can describe it. */
static enum kafka_error add_edit(const struct broker *broker, KafkaMetadata__Amend *a,
                                 const struct kafka_config_edit *from, struct out *out)
{
    KafkaMetadata__Amend__Edit *edit = step_alloc(out, sizeof *edit);
    kafka_metadata__amend__edit__init(edit);
    a->edits[a->n_edits++] = edit;
    edit->name = copy_printable(from->name, out);
    if (from->operation < 0 || from->operation > KAFKA_METADATA__AMEND__OPERATION__SUBTRACT)
        return KAFKA_INVALID_REQUEST;
    edit->operation = (KafkaMetadata__Amend__Operation)(uint8_t)from->operation;
    if (edit->operation != KAFKA_METADATA__AMEND__OPERATION__DELETE) {
        if (!from->value.base)
            return KAFKA_INVALID_REQUEST;
        edit->value = copy_printable(from->value, out);
    }
    for (size_t i = 0; i + 1 < a->n_edits; i++)
        if (strcmp(a->edits[i]->name, edit->name) == 0)
            return KAFKA_INVALID_REQUEST;
    return canonicalize_config_edit(broker, edit, out);
}

static enum kafka_error build_config_edits(struct broker *broker, const void *body, uint32_t i,
                                           KafkaMetadata__Change *change, struct out *out)
{
    const struct kafka_config_edits *from =
        &((const struct kafka_incremental_alter_configs_request *)body)->resources.at[i];
    enum kafka_error error = KAFKA_NONE;
    if (from->type != RESOURCE_TOPIC)
        return KAFKA_INVALID_REQUEST;
    change->kind_case = KAFKA_METADATA__CHANGE__KIND_AMEND;
    change->amend = step_alloc(out, sizeof *change->amend);
    kafka_metadata__amend__init(change->amend);
    change->amend->topic = copy_name(from->name, out);
    change->amend->edits = step_alloc(out, from->configs.n * sizeof(void *));
    for (uint32_t k = 0; !error && k < from->configs.n; k++)
        error = add_edit(broker, change->amend, &from->configs.at[k], out);
    return error;
}

static void respond_config_edits(struct broker *broker, const struct request_context *context,
                                 const void *body, const int16_t *errors, struct out *out)
{
    const struct kafka_incremental_alter_configs_request *request = body;
    struct kafka_altered_configs *all = step_alloc(out, request->resources.n * sizeof *all);
    struct kafka_incremental_alter_configs_response response = {
        .resources = {all, request->resources.n}};
    for (uint32_t i = 0; i < request->resources.n; i++) {
        const struct kafka_config_edits *r = &request->resources.at[i];
        all[i] = (struct kafka_altered_configs){
            errors[i],
            item_error_message(broker, &incremental_alter_configs_api, request, i, errors[i], out),
            r->type, r->name};
    }
    api_respond(broker, context, &response, out);
}

const struct change_api incremental_alter_configs_api = {KAFKA_INCREMENTAL_ALTER_CONFIGS,
                                                         summarize_config_edits, build_config_edits,
                                                         respond_config_edits};
