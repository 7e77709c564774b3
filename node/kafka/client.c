#include "kafka/client.h"

#include "base/check.h"
#include "core/old_bugs.h"
#include "core/step_memory.h"

#include <stdio.h>
#include <string.h>

enum { BROKER_INSTANCE = 1 /* The broker's protocol instance on its node. */ };
enum { UNRESPONSIVE_BACKOFF_MS = 5000 };

/* The highest version of each API that the codec supports. */
static const struct {
    enum kafka_api api;
    int16_t version;
} versions[] = {
#define API(key, NAME, name, min, max, flexible) {KAFKA_##NAME, max},
#include "codec/kafka.def"
#undef API
};

static int16_t request_version(const struct kafka_client *client, enum kafka_api api)
{
    enum { METADATA_VERSION = 8, TOPIC_IDS_VERSION = 10, LIST_OFFSETS_VERSION = 5 };
    /* Pin these API versions, so that a seed produces the same bytes even when the codec gains
     * newer versions. */
    if (api == KAFKA_METADATA)
        return client->edition >= 5 ? TOPIC_IDS_VERSION : METADATA_VERSION;
    if (api == KAFKA_LIST_OFFSETS)
        return LIST_OFFSETS_VERSION;
    size_t i = 0;
    while (versions[i].api != api)
        i++;
    return versions[i].version;
}

void kafka_client_init(struct kafka_client *client, const struct core_config *config,
                       const char *name, const char *topic)
{
    client->edition = config->edition;
    client->brokers = config->others;
    client->n_brokers = config->n_others;
    if (name[0])
        (void)snprintf(client->name, sizeof client->name, "%s", name);
    else
        (void)snprintf(client->name, sizeof client->name, "n%u", config->self);
    (void)snprintf(client->topic, sizeof client->topic, "%s", topic);
}

void kafka_client_configure(struct kafka_client *client, const struct kafka_client_settings *s)
{
    client->settings = *s;
    client->refresh_at = client->n_brokers ? client->now : NSEC_NEVER;
}

nsec kafka_client_time_after(const struct kafka_client *client, uint32_t ms)
{
    return client->now + ms * NSEC_PER_MS;
}

node_id kafka_client_any_broker(const struct kafka_client *client)
{
    return client->n_brokers ? client->brokers[client->bootstrap_index % client->n_brokers]
                             : NODE_NONE;
}

void kafka_client_send_untracked(struct kafka_client *client, node_id to, enum kafka_api api,
                                 const void *body, struct out *out)
{
    struct kafka_message message = {.api = (int16_t)api,
                                    .version = request_version(client, api),
                                    .correlation = (int32_t)(++client->last_request_id & INT32_MAX),
                                    .client = bytes_str(client->name),
                                    .body = body};
    struct bytes frame = kafka_write(KAFKA_REQUEST, &message, out->arena);
    struct slice slice = {.kind = SLICE_MEMORY, .memory = frame};
    CHECK(frame.base);
    out_ask(out, to, BROKER_INSTANCE, client->last_request_id, (struct body){&slice, 1});
}

bool kafka_client_send(struct kafka_client *client, node_id to, enum kafka_api api,
                       const void *body, uint32_t extra_wait_ms, uint64_t tag, struct out *out)
{
    if (client->n_inflight == CLIENT_INFLIGHT_MAX)
        return false;
    kafka_client_send_untracked(client, to, api, body, out);
    client->inflight[client->n_inflight++] =
        (struct client_request){.id = client->last_request_id,
                                .tag = tag,
                                .api = api,
                                .to = to,
                                .deadline = kafka_client_time_after(
                                    client, client->settings.request_timeout_ms + extra_wait_ms)};
    return true;
}

/* --- metadata --- */

void kafka_client_schedule_refresh(struct kafka_client *client)
{
    nsec soon = kafka_client_time_after(client, client->settings.retry_backoff_ms);
    client->refresh_at = soon < client->refresh_at ? soon : client->refresh_at;
}

void kafka_client_refresh_if_due(struct kafka_client *client, struct out *out)
{
    if (client->refreshing || client->now < client->refresh_at)
        return;
    struct kafka_metadata_wanted topic = {.name = bytes_str(client->topic)};
    struct kafka_metadata_request request = {.topics = {&topic, 1},
                                             .allow_auto_topic_creation = true};
    client->refreshing = kafka_client_send(client, kafka_client_any_broker(client), KAFKA_METADATA,
                                           &request, 0, 0, out);
    client->refresh_at = kafka_client_time_after(client, client->settings.metadata_max_age_ms);
}

/* Selects the next broker for requests that any broker can serve. It skips the brokers that have
 * recently failed to respond, unless all of them have. */
static void rotate_broker(struct kafka_client *client)
{
    client->bootstrap_index++;
    for (uint32_t i = 0;
         i < client->n_brokers &&
         client->now < client->skip_until[kafka_client_any_broker(client) % CLIENT_BACKOFF_SLOTS];
         i++)
        client->bootstrap_index++;
}

node_id kafka_client_lookup_broker(struct kafka_client *client)
{
    if (client->edition >= 5 && client->has_looked_up) {
        client->bootstrap_index = client->lookup_index;
        rotate_broker(client);
    }
    client->has_looked_up = true;
    client->lookup_index = client->bootstrap_index;
    return kafka_client_any_broker(client);
}

static void track_responsiveness(struct kafka_client *client, node_id broker,
                                 enum link_reason state)
{
    if (client->edition < 5)
        return;
    /* Trying a dead broker again can cost a whole request timeout, so wait at least that long. */
    uint32_t backoff_ms = UNRESPONSIVE_BACKOFF_MS;
    if (client->settings.request_timeout_ms > backoff_ms &&
        !replays_bug(client->edition, BUG_RETRIES_DEAD_BROKER_EARLY))
        backoff_ms = client->settings.request_timeout_ms;
    client->skip_until[broker % CLIENT_BACKOFF_SLOTS] =
        state == LINK_OK        ? 0
        : state == LINK_REMOVED ? NSEC_NEVER
                                : kafka_client_time_after(client, backoff_ms);
    if (state != LINK_OK && broker == kafka_client_any_broker(client))
        rotate_broker(client);
}

/* Returns false if the client already knows a later leader of the partition (KIP-320). The epochs
 * start again when a topic is deleted and created under the same name. */
static bool accept_leader_epoch(struct kafka_client *client, struct kafka_uuid topic_id,
                                const struct kafka_metadata_partition *partition)
{
    if (topic_id.high != client->topic_id.high || topic_id.low != client->topic_id.low) {
        client->topic_id = topic_id;
        memset(client->leader_epochs, 0, sizeof client->leader_epochs);
    }
    if (partition->leader_epoch < client->leader_epochs[partition->index])
        return false;
    client->leader_epochs[partition->index] = partition->leader_epoch;
    return true;
}

/* Updates the cached partition leaders and returns true if they changed. If a partition has no
 * leader, it schedules another Metadata request. */
static bool update_metadata(struct kafka_client *client,
                            const struct kafka_metadata_response *response)
{
    const struct kafka_metadata_topic *t =
        response && response->topics.n == 1 ? response->topics.at : NULL;
    bool valid = t && !t->error && t->partitions.n > 0, changed = false, all_have_leaders = true;
    client->refreshing = false;
    if (!response || client->edition >= 5)
        rotate_broker(client);
    for (uint32_t i = 0; valid && i < t->partitions.n; i++) {
        const struct kafka_metadata_partition *p = &t->partitions.at[i];
        if (p->index < 0 || p->index >= CLIENT_PARTITIONS_MAX)
            continue;
        uint32_t index = (uint32_t)p->index;
        node_id leader = p->leader_id > 0 ? (node_id)p->leader_id : NODE_NONE;
        if (client->edition >= 5 && !accept_leader_epoch(client, t->topic_id, p))
            leader = client->leaders[index];
        changed = changed || index >= client->n_partitions || client->leaders[index] != leader;
        client->n_partitions = index >= client->n_partitions ? index + 1 : client->n_partitions;
        client->leaders[index] = leader;
        all_have_leaders = all_have_leaders && leader;
    }
    if (!valid || !all_have_leaders)
        kafka_client_schedule_refresh(client);
    return changed;
}

/* --- responses --- */

static const void *decode_response(const struct kafka_client *client,
                                   const struct client_request *request, struct bytes body,
                                   struct out *out)
{
    struct kafka_message message = {.api = (int16_t)request->api,
                                    .version = request_version(client, request->api)};
    char *error = step_alloc(out, KAFKA_ERROR_MAX);
    if (body.len == 0) /* The broker closed the connection. */
        return NULL;
    if (kafka_read(KAFKA_RESPONSE, body, out->arena, &message, error) == 0)
        return message.body;
    out_violation(out, request->to, error, body);
    return NULL;
}

static bool is_request_finished(const struct kafka_client *client,
                                const struct client_request *request, const struct input *in)
{
    return client->now >= request->deadline ||
           (in->kind == INPUT_ANSWER && in->answer.id == request->id) ||
           (in->kind == INPUT_LINK && !in->link.up && in->link.peer == request->to);
}

bool kafka_client_next_response(struct kafka_client *client, const struct input *in,
                                struct client_response *response, struct out *out)
{
    uint32_t i = 0;
    client->now = in->now;
    while (i < client->n_inflight && !is_request_finished(client, &client->inflight[i], in))
        i++;
    if (i == client->n_inflight) {
        if (in->kind == INPUT_LINK)
            track_responsiveness(client, in->link.peer, in->link.reason);
        return false;
    }
    const struct client_request request = client->inflight[i];
    bool answered = in->kind == INPUT_ANSWER && in->answer.id == request.id;
    client->n_inflight--;
    memmove(client->inflight + i, client->inflight + i + 1,
            (client->n_inflight - i) * sizeof request);
    *response = (struct client_response){
        request.tag, request.api, request.to,
        answered ? decode_response(client, &request, in->answer.body, out) : NULL, false};
    /* Update the leader cache only from untagged Metadata requests. A tagged request was sent by
     * the caller and is about another topic. */
    if (request.api == KAFKA_METADATA && !request.tag)
        response->metadata_changed = update_metadata(client, response->body);
    else if (!response->body)
        kafka_client_schedule_refresh(client);
    track_responsiveness(client, request.to, response->body ? LINK_OK : LINK_SILENT);
    return true;
}

nsec kafka_client_deadline(const struct kafka_client *client)
{
    nsec deadline = client->refreshing ? NSEC_NEVER : client->refresh_at;
    for (uint32_t i = 0; i < client->n_inflight; i++)
        deadline =
            client->inflight[i].deadline < deadline ? client->inflight[i].deadline : deadline;
    return deadline;
}
