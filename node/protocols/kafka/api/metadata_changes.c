/* The shared handling of requests that may change the metadata. The broker proposes one record for
 * each item in the request, and responds when all of them have been committed. */
#include "base/check.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

#include <string.h>

enum { TIMEOUT_MIN_MS = 5000, TIMEOUT_MAX_MS = 60000 };

static const struct change_api *const apis[] = {
    &create_topics_api,
    &delete_topics_api,
    &create_partitions_api,
    &alter_configs_api,
    &incremental_alter_configs_api,
    &elect_leaders_api,
    &metadata_api,
    NULL,
};

struct delayed_changes {
    uint32_t n;
    size_t frame_len;
    struct change_result {
        uint64_t proposal_id; /* The ID of the pending proposal, or 0 once its result is known. */
        int16_t error;
    } all[]; /* The encoded request is stored after this array. */
};

static const struct change_api *find_change_api(int16_t api)
{
    const struct change_api *const *kind = apis;
    while (*kind && (*kind)->api != api)
        kind++;
    CHECK(*kind);
    return *kind;
}

static void send_response(struct broker *broker, const struct request_context *context,
                          const void *body, const struct change_result *all, uint32_t count,
                          struct out *out)
{
    int16_t *errors = step_alloc(out, count * sizeof *errors);
    for (uint32_t i = 0; i < count; i++)
        errors[i] = all[i].proposal_id ? KAFKA_REQUEST_TIMED_OUT : all[i].error;
    find_change_api(context->api)->respond(broker, context, body, errors, out);
}

static bool is_ready_to_respond(const struct broker *broker, const struct change_result *all,
                                uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (all[i].proposal_id)
            return false;
    /* Wait until this broker has registered, because it may not know the other brokers before then.
     * Also wait for a controller, because librdkafka does not ask again after a response that names
     * none. */
    return broker->liveness.registered && broker->metadata.controller != NODE_NONE;
}

static bool try_complete_changes(struct broker *broker, struct delayed_operation *op,
                                 struct out *out)
{
    const struct delayed_changes *delayed = (const void *)op->state;
    struct kafka_message message;
    char error[KAFKA_ERROR_MAX];
    if (!is_ready_to_respond(broker, delayed->all, delayed->n) && broker->now < op->deadline)
        return false;
    struct bytes frame = bytes_of(&delayed->all[delayed->n], delayed->frame_len);
    CHECK(kafka_read(KAFKA_REQUEST, frame, out->arena, &message, error) == 0);
    send_response(broker, &op->context, message.body, delayed->all, delayed->n, out);
    return true;
}

void metadata_changes_handle_result(struct broker *broker, uint64_t proposal_id,
                                    enum kafka_error error)
{
    for (struct delayed_operation *op = broker->purgatory; op; op = op->next) {
        struct delayed_changes *delayed = (void *)op->state;
        for (uint32_t i = 0; op->try_complete == try_complete_changes && i < delayed->n; i++)
            if (delayed->all[i].proposal_id == proposal_id) {
                delayed->all[i] = (struct change_result){.error = (int16_t)error};
                broker->state_changed = true;
            }
    }
}

static void delay_response(struct broker *broker, const struct request_context *context,
                           const void *body, int32_t timeout_ms, const struct change_result *all,
                           uint32_t count, struct out *out)
{
    struct kafka_message message = {.api = context->api, .version = context->version, .body = body};
    struct bytes frame = kafka_write(KAFKA_REQUEST, &message, out->arena);
    int32_t ms = timeout_ms < TIMEOUT_MIN_MS ? TIMEOUT_MIN_MS : timeout_ms;
    nsec deadline = broker->now + (nsec)(ms < TIMEOUT_MAX_MS ? ms : TIMEOUT_MAX_MS) * NSEC_PER_MS;
    size_t results = count * sizeof *all;
    struct delayed_changes *delayed =
        frame.base ? purgatory_add(broker, context, deadline, sizeof *delayed + results + frame.len,
                                   try_complete_changes)
                   : NULL;
    if (!delayed) {
        send_response(broker, context, body, all, count, out);
        return;
    }
    delayed->n = count;
    delayed->frame_len = frame.len;
    memcpy(delayed->all, all, results);
    memcpy(&delayed->all[count], frame.base, frame.len);
}

void handle_metadata_change_request(struct broker *broker, const struct request_context *context,
                                    const void *body, struct out *out)
{
    const struct change_api *kind = find_change_api(context->api);
    struct change_summary summary = kind->summarize(body);
    struct change_result *all = step_alloc(out, summary.n * sizeof *all);
    for (uint32_t i = 0; i < summary.n; i++) {
        KafkaMetadata__Change change = KAFKA_METADATA__CHANGE__INIT;
        enum kafka_error error = kind->build(broker, body, i, &change, out);
        bool has_change = !error && change.kind_case != KAFKA_METADATA__CHANGE__KIND__NOT_SET;
        if (has_change && summary.validate_only)
            error = metadata_validate(&broker->metadata, &change);
        all[i] = (struct change_result){.error = (int16_t)error};
        if (has_change && !summary.validate_only) {
            all[i].proposal_id = kind == &metadata_api
                                     ? metadata_log_propose_automatic(broker, &change, out)
                                     : metadata_log_propose(broker, &change, out);
            if (!all[i].proposal_id)
                all[i].error = KAFKA_REQUEST_TIMED_OUT; /* The proposal queue is full. */
        }
    }
    if (is_ready_to_respond(broker, all, summary.n))
        send_response(broker, context, body, all, summary.n, out);
    else
        delay_response(broker, context, body, summary.timeout_ms, all, summary.n, out);
}
