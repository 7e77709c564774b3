/* Handles GET and SET requests from Redis clients. A request that cannot reach enough replicas in
 * time fails with a NOTNOW error. */
#include "protocols/cap/state.h"

#include "base/check.h"
#include "codec/resp.h"
#include "core/history.h"
#include "core/old_bugs.h"

#include <stdio.h>
#include <string.h>

enum { REPLY_OVERHEAD = 160 };

#define CALL(name, arity, flags, summary)                                                          \
    {                                                                                              \
        name, arity, flags, NULL, NULL, NULL, 1, 1, 1, summary, NULL                               \
    }

static const struct call_kind own_calls[] = {
    CALL("get", 2, CALL_READ, "Reads the value."),
    CALL("set", 3, CALL_WRITE, "Saves one."),
    {0},
};
const struct call_kind *const cap_calls[] = {own_calls, NULL};

struct text text_from_bytes(struct bytes b)
{
    struct text t = {.len = (uint8_t)b.len};
    CHECK(b.len <= VALUE_MAX);
    if (b.len > 0)
        memcpy(t.bytes, b.base, b.len);
    return t;
}

/* --- Events --- */

static struct history_op to_history_op(const struct client_request *request)
{
    return (struct history_op){.f = request->is_write ? "set" : "get",
                               .key = text_bytes(&request->key),
                               .value = text_bytes(&request->value),
                               .reads = !request->is_write};
}

static void emit_request_received(const struct client_request *request, struct out *out)
{
    const struct history_op op = to_history_op(request);
    const struct history h = {
        .client = request->client, .request = request->client_request_id, .ops = &op, .n = 1};
    Cap__Asked m = CAP__ASKED__INIT;
    history_invoke(out, &h);
    m.call = request->number;
    m.saves = request->is_write;
    m.key = text_to_protobuf(&request->key);
    m.value = text_to_protobuf(&request->value);
    out_trace(out, &m.base);
}

static void emit_complete(const struct client_request *request, const struct history_op *op,
                          struct out *out)
{
    const struct history h = {
        .client = request->client, .request = request->client_request_id, .ops = op, .n = 1};
    history_complete(out, &h, true);
}

static void emit_refused(struct cap *replica, const struct client_request *request, struct out *out)
{
    Cap__Refused m = CAP__REFUSED__INIT;
    m.call = request->number;
    m.saves = request->is_write;
    m.key = text_to_protobuf(&request->key);
    m.perhaps = request->is_write && request->phase == PHASE_PROPAGATE;
    if (replica->mode == &mode_primary) { /* Only the primary had to respond. */
        m.needed = 1;
    } else {
        m.answered = count_voters(replica, request->phase == PHASE_QUERY
                                               ? request->answered
                                               : register_holders(replica, request));
        m.needed = replica->mode == &mode_cp ? replica->n_voters / 2 + 1 : replica->n_members;
    }
    m.took_ns = replica->now - request->started_at;
    out_trace(out, &m.base);
}

/* --- Replies --- */

/* Sends a reply once the log is durable, so that a crash cannot erase a value that a client has
 * seen. */
static void send_reply(const struct client_request *request, const struct resp_writer *w,
                       struct out *out)
{
    CHECK(!w->full);
    out_reply(out, request->client, request->client_request_id,
              out_bytes(out, bytes_of(w->base, w->len)));
}

static void remove_request(struct cap *replica, struct client_request *request)
{
    *request = replica->requests[--replica->n_requests];
}

/* Acknowledges a write, or returns the local value for a read. The store's mode (CP, AP or
 * primary-backup) decides when to call this function, and that choice determines the store's
 * consistency. */
void request_complete(struct cap *replica, struct client_request *request, struct out *out)
{
    uint8_t buffer[VALUE_MAX + REPLY_OVERHEAD];
    struct resp_writer w = {.base = buffer, .cap = sizeof buffer};
    struct history_op op = to_history_op(request);
    Cap__Answered m = CAP__ANSWERED__INIT;
    const struct tagged_value *stored =
        request->is_write ? NULL : register_find(replica, text_bytes(&request->key));
    if (request->is_write)
        resp_simple(&w, "OK");
    else if (stored)
        resp_bulk(&w, text_bytes(&stored->value));
    else if (request->resp3)
        resp_nothing(&w);
    else
        resp_null(&w);
    send_reply(request, &w, out);
    op.absent = !request->is_write && !stored;
    op.value = stored ? text_bytes(&stored->value) : op.value;
    emit_complete(request, &op, out);
    m.call = request->number;
    m.saves = request->is_write;
    m.key = text_to_protobuf(&request->key);
    m.value = stored ? text_to_protobuf(&stored->value) : text_to_protobuf(&request->value);
    m.absent = op.absent;
    m.took_ns = replica->now - request->started_at;
    out_trace_held(out, &m.base);
    remove_request(replica, request);
}

/* Fails a request that could not reach the replicas that it needs, which gives up availability. A
 * write that was already sent may still take effect, so it stays incomplete in the history. */
static void fail_timed_out_request(struct cap *replica, struct client_request *request,
                                   struct out *out)
{
    uint8_t buffer[REPLY_OVERHEAD];
    struct resp_writer w = {.base = buffer, .cap = sizeof buffer};
    struct history_op op = to_history_op(request);
    bool outcome_unknown = request->is_write && request->phase == PHASE_PROPAGATE;
    resp_error(&w, outcome_unknown ? "NOTNOW too few replicas answer; it may be saved all the same"
                                   : "NOTNOW too few replicas answer; nothing has changed");
    emit_refused(replica, request, out);
    send_reply(request, &w, out);
    op.failed = true;
    if (!outcome_unknown)
        emit_complete(request, &op, out);
    remove_request(replica, request);
}

/* --- Requests --- */

static void reply_error(const struct input *in, const char *why, struct out *out)
{
    const struct client_request request = {.client = in->request.client,
                                           .client_request_id = in->request.id};
    uint8_t buffer[REPLY_OVERHEAD];
    struct resp_writer w = {.base = buffer, .cap = sizeof buffer};
    resp_error(&w, why);
    send_reply(&request, &w, out);
}

static const char *validate_request(struct cap *replica, const struct machine_call *call,
                                    bool is_write)
{
    if (call->args[1].len > KEY_MAX || (is_write && call->args[2].len > VALUE_MAX))
        return "ERR a key has at most 32 bytes here, and a value 128";
    if (is_write && !register_can_accept_key(replica, call->args[1]))
        return "ERR there is room for 64 keys";
    uint32_t limit = replays_bug(replica->edition, BUG_REFUSES_PIPELINES) ? 256 : REQUESTS_MAX;
    return replica->n_requests == limit ? "ERR too much is under way, try again" : NULL;
}

/* Queues a client's request. The request starts once the same client's earlier requests have
 * finished. */
void client_handle_request(struct cap *replica, const struct input *in, struct out *out)
{
    const struct key_time any = {0}; /* Keys never expire in this store. */
    struct asked asked;
    if (!connections_request(&replica->connections, NULL, in, any, out, &asked))
        return;
    bool is_write = asked.kind == ASKED_WRITE;
    const char *why = validate_request(replica, &asked.call, is_write);
    if (why) {
        reply_error(in, why, out);
        return;
    }
    struct client_request *request = &replica->requests[replica->n_requests++];
    *request = (struct client_request){.number = ++replica->last_request,
                                       .client = in->request.client,
                                       .client_request_id = in->request.id,
                                       .resp3 = asked.command.resp3,
                                       .is_write = is_write,
                                       .key = text_from_bytes(asked.call.args[1]),
                                       .value = is_write ? text_from_bytes(asked.call.args[2])
                                                         : (struct text){0},
                                       .answered = replica_bit(replica, replica->self),
                                       .started_at = replica->now,
                                       .deadline = NSEC_NEVER};
    emit_request_received(request, out);
}

/* --- Queries --- */

/* Asks every other replica for its value and version of the key. This replica already counts as one
 * response. */
void query_broadcast(const struct cap *replica, const struct client_request *request,
                     struct out *out)
{
    Cap__Ask ask = CAP__ASK__INIT;
    Cap__Message m = CAP__MESSAGE__INIT;
    node_id to[REPLICAS_MAX];
    uint32_t n = 0;
    ask.call = request->number;
    ask.key = text_to_protobuf(&request->key);
    m.kind_case = CAP__MESSAGE__KIND_ASK;
    m.ask = &ask;
    for (uint32_t i = 0; i < replica->n_members; i++)
        if (replica->members[i] != replica->self)
            to[n++] = replica->members[i];
    if (n > 0)
        out_send_many_now(out, to, n, TRANSPORT_DATAGRAM, &m.base);
}

/* Answers a query with the local value and its version, once that value is durable. Version 0 means
 * that this replica has no value. */
void query_respond(struct cap *replica, const Cap__Ask *m, node_id from, struct out *out)
{
    Cap__Copy copy = CAP__COPY__INIT;
    Cap__Found found = CAP__FOUND__INIT;
    Cap__Message answer = CAP__MESSAGE__INIT;
    const struct tagged_value *local = register_find(replica, bytes_of(m->key.data, m->key.len));
    if (local)
        register_to_message(local, &copy);
    found.call = m->call;
    found.copy = &copy;
    answer.kind_case = CAP__MESSAGE__KIND_FOUND;
    answer.found = &found;
    out_send(out, from, TRANSPORT_DATAGRAM, &answer.base);
}

void request_record_response(struct cap *replica, uint64_t request_number, node_id from)
{
    for (uint32_t i = 0; i < replica->n_requests; i++)
        if (replica->requests[i].number == request_number)
            replica->requests[i].answered |= replica_bit(replica, from);
}

/* --- Pending requests --- */

static bool is_clients_oldest_request(const struct cap *replica,
                                      const struct client_request *request)
{
    for (uint32_t i = 0; i < replica->n_requests; i++)
        if (replica->requests[i].client == request->client &&
            replica->requests[i].number < request->number)
            return false;
    return true;
}

static struct client_request *next_startable_request(struct cap *replica)
{
    for (uint32_t i = 0; i < replica->n_requests; i++)
        if (replica->requests[i].phase == PHASE_QUEUED &&
            is_clients_oldest_request(replica, &replica->requests[i]))
            return &replica->requests[i];
    return NULL;
}

static void start_queued_requests(struct cap *replica, struct out *out)
{
    for (struct client_request *request;
         out_has_room(out) && (request = next_startable_request(replica));) {
        request->phase = PHASE_QUERY;
        request->deadline = replica->now + replica->settings->timeout_ms * NSEC_PER_MS;
        replica->mode->start(replica, request, out);
    }
}

/* Expires, starts and advances requests until no more of them complete. The loops run backward,
 * because removing a request moves the last one into its slot. */
void requests_advance(struct cap *replica, struct out *out)
{
    uint32_t before;
    for (uint32_t i = replica->n_requests; i-- > 0 && out_has_room(out);)
        if (replica->now >= replica->requests[i].deadline)
            fail_timed_out_request(replica, &replica->requests[i], out);
    do {
        start_queued_requests(replica, out);
        before = replica->n_requests;
        for (uint32_t i = replica->n_requests; i-- > 0 && out_has_room(out);)
            if (replica->requests[i].phase != PHASE_QUEUED)
                replica->mode->advance(replica, &replica->requests[i], out);
    } while (replica->n_requests < before);
    replica->work_pending = !out_has_room(out);
}
