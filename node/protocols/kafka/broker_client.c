#include "base/check.h"
#include "codec/resp.h"
#include "core/step_memory.h"
#include "protocols/kafka/state.h"

#include <stdio.h>

#define REQUEST_TIMEOUT                                                                            \
    (2 * NSEC_PER_S) /* A request times out after this long plus replica_fetch_wait_max_ms. */

uint64_t broker_client_send_raft(struct broker *broker, node_id node, const struct bytes *words,
                                 size_t n_words, struct out *out)
{
    size_t size = RESP_HEADER_MAX;
    for (size_t i = 0; i < n_words; i++)
        size += resp_bulk_size(words[i].len);
    struct resp_writer w = {.base = step_alloc(out, size), .cap = size};
    resp_array(&w, n_words);
    for (size_t i = 0; i < n_words; i++)
        resp_bulk(&w, words[i]);
    struct slice slice = {.kind = SLICE_MEMORY, .memory = bytes_of(w.base, w.len)};
    out_ask(out, node, RAFT_INSTANCE, ++broker->last_request_id, (struct body){&slice, 1});
    return broker->last_request_id;
}

uint64_t broker_client_send(struct broker *broker, node_id to, enum kafka_api api, int16_t version,
                            const void *body, response_handler *handler, struct out *out)
{
    enum { CLIENT_MAX = sizeof "broker 4294967295" };
    char *client = step_alloc(out, CLIENT_MAX);
    int len = snprintf(client, CLIENT_MAX, "broker %u", (unsigned)broker->self);
    struct kafka_message message = {.api = (int16_t)api,
                                    .version = version,
                                    .client = bytes_of(client, (size_t)len),
                                    .body = body};
    struct slice slice = {.kind = SLICE_MEMORY,
                          .memory = kafka_write(KAFKA_REQUEST, &message, out->arena)};
    struct inflight_request *inflight = memory_alloc(broker->memory, sizeof *inflight);
    CHECK(inflight && slice.memory.base);
    nsec deadline =
        broker->now + broker->settings->replica_fetch_wait_max_ms * NSEC_PER_MS + REQUEST_TIMEOUT;
    *inflight = (struct inflight_request){
        broker->inflight, ++broker->last_request_id, to, deadline, (int16_t)api, version, handler};
    broker->inflight = inflight;
    out_ask(out, to, BROKER_INSTANCE, inflight->id, (struct body){&slice, 1});
    return inflight->id;
}

void broker_client_handle_response(struct broker *broker, const struct input *in, struct out *out)
{
    struct inflight_request **at = &broker->inflight;
    while (*at && (*at)->id != in->answer.id)
        at = &(*at)->next;
    if (!*at) {
        metadata_log_handle_raft_reply(broker, in, out);
        return;
    }
    struct inflight_request inflight = **at;
    memory_free(broker->memory, *at);
    *at = inflight.next;

    char *error = step_alloc(out, KAFKA_ERROR_MAX);
    struct kafka_message message = {.api = inflight.api, .version = inflight.version};
    int result = kafka_read(KAFKA_RESPONSE, in->answer.body, out->arena, &message, error);
    if (result)
        out_violation(out, inflight.to, error, in->answer.body);
    inflight.handler(broker, inflight.id, result ? NULL : message.body, out);
}

/* Fails all requests to `peer`. If `peer` is NODE_NONE, it fails the requests that have timed
 * out. */
static void fail_requests(struct broker *broker, node_id peer, struct out *out)
{
    for (struct inflight_request **at = &broker->inflight; *at;) {
        struct inflight_request inflight = **at;
        if (peer == NODE_NONE ? broker->now < inflight.deadline : inflight.to != peer) {
            at = &(*at)->next;
            continue;
        }
        memory_free(broker->memory, *at);
        *at = inflight.next;
        inflight.handler(broker, inflight.id, NULL, out);
    }
}

void broker_client_fail_peer(struct broker *broker, node_id peer, struct out *out)
{
    fail_requests(broker, peer, out);
}

void broker_client_expire_requests(struct broker *broker, struct out *out)
{
    fail_requests(broker, NODE_NONE, out);
}

nsec broker_client_deadline(const struct broker *broker)
{
    nsec deadline = NSEC_NEVER;
    for (const struct inflight_request *inflight = broker->inflight; inflight;
         inflight = inflight->next)
        deadline = inflight->deadline < deadline ? inflight->deadline : deadline;
    return deadline;
}
