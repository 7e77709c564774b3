/* The Redis interface. GET returns a single value, as Redis clients expect. SIBLINGS returns all
 * concurrent values, with a context that lets the next write replace them. */
#include "protocols/quorum/state.h"

#include "base/check.h"
#include "codec/resp.h"
#include "core/history.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { REPLY_OVERHEAD = 64 };

#define CALL(name, arity, flags, summary)                                                          \
    {                                                                                              \
        name, arity, flags, NULL, NULL, NULL, 1, 1, 1, summary, NULL                               \
    }

static const struct call_kind own_calls[] = {
    CALL("get", -2, CALL_READ, "Reads one value. [N n] [R r]"),
    CALL("siblings", -2, CALL_READ, "Reads the context and all values. [N n] [R r]"),
    CALL("set", -3, CALL_WRITE, "Writes a value. [CONTEXT c] [N n] [W w]"),
    CALL("del", -2, CALL_WRITE, "Deletes a key. [CONTEXT c] [N n] [W w]"),
    {0},
};
const struct call_kind *const quorum_calls[] = {own_calls, NULL};

static struct resp_writer allocate_writer(size_t cap, struct out *out)
{
    struct resp_writer w = {.base = out_alloc(out, cap), .cap = cap};
    CHECK(w.base);
    return w;
}

/* Sends a reply without waiting for this node's log. That is safe because each replica responded
 * only after its own log was durable. */
static void send_reply(client_id client, uint64_t request_id, const struct resp_writer *w,
                       struct out *out)
{
    CHECK(!w->full);
    struct slice slice = {.kind = SLICE_MEMORY, .memory = bytes_of(w->base, w->len)};
    out_reply_now(out, client, request_id, (struct body){&slice, 1});
}

static void reply_error(client_id client, uint64_t request_id, const char *code, const char *why,
                        struct out *out)
{
    struct resp_writer w = allocate_writer(strlen(code) + strlen(why) + REPLY_OVERHEAD, out);
    char line[256];
    (void)snprintf(line, sizeof line, "%s %s", code, why);
    resp_error(&w, line);
    send_reply(client, request_id, &w, out);
}

/* --- History events --- */

static struct history_op to_history_op(const struct client_request *request, struct out *out)
{
    static const char *const names[] = {
        [QUORUM__VERB__READ] = "get", [QUORUM__VERB__SET] = "set", [QUORUM__VERB__DELETE] = "del"};
    return (struct history_op){.f = names[request->verb],
                               .key = history_brief(out, request->key),
                               .value = history_brief(out, request->value),
                               .reads = request->verb == QUORUM__VERB__READ};
}

static void emit_complete(const struct client_request *request, const struct history_op *op,
                          struct out *out)
{
    const struct history h = {
        .client = request->client, .request = request->client_request_id, .ops = op, .n = 1};
    history_complete(out, &h, false);
}

/* --- Requests --- */

static const char *validate_quorum_sizes(const struct quorum *node, const struct quorum_sizes *s)
{
    (void)node;
    bool valid =
        s->n >= 1 && s->n <= REPLICAS_MAX && s->r >= 1 && s->r <= s->n && s->w >= 1 && s->w <= s->n;
    return valid ? NULL : "R and W must be between 1 and N, and N can be at most 15";
}

/* Parses options such as "W 2" and "CONTEXT c". Returns an error message or NULL. */
static const char *parse_options(struct quorum *node, struct client_request *request,
                                 const struct bytes *args, uint32_t n, struct out *out)
{
    bool reads = request->verb == QUORUM__VERB__READ;
    for (uint32_t i = 0; i + 1 < n; i += 2) {
        struct dvv context;
        int64_t v = 0;
        if (!reads && resp_word_is(args[i], "context")) {
            if (!context_parse(node->edition, request->key, args[i + 1], &context, out))
                return "invalid context for this key: get one with SIBLINGS";
            memory_drop(node->memory, &request->context);
            request->has_context = true;
            request->context = memory_keep(node->memory, versions_pack(&context, out));
            continue;
        }
        uint32_t *into = resp_word_is(args[i], "n") ? &request->sizes.n
                         : resp_word_is(args[i], reads ? "r" : "w")
                             ? (reads ? &request->sizes.r : &request->sizes.w)
                             : NULL;
        if (!into || !resp_number(args[i + 1], &v) || v < 1 || v > REPLICAS_MAX)
            return "syntax error";
        *into = (uint32_t)v;
    }
    return n % 2 ? "syntax error" : validate_quorum_sizes(node, &request->sizes);
}

static const char *parse_request(struct quorum *node, const struct asked *asked,
                                 struct client_request **into, struct out *out)
{
    const struct machine_call *call = &asked->call;
    const char *name = call->kind->name;
    bool sets = strcmp(name, "set") == 0;
    uint32_t words = sets ? 3 : 2;
    if (call->args[1].len > KEY_MAX || (sets && call->args[2].len > VALUE_MAX))
        return "a key can have at most 512 bytes, and a value at most 65536";
    if (node->n_requests >= REQUESTS_MAX || !quorum_has_memory(node))
        return "too many requests are in progress, try again";
    Quorum__Verb verb = sets                       ? QUORUM__VERB__SET
                        : strcmp(name, "del") == 0 ? QUORUM__VERB__DELETE
                                                   : QUORUM__VERB__READ;
    struct client_request *request = *into =
        request_new(node, verb, call->args[1], sets ? call->args[2] : bytes_of(NULL, 0));
    request->wants_siblings = strcmp(name, "siblings") == 0;
    request->resp3 = asked->command.resp3;
    return parse_options(node, request, call->args + words, call->n - words, out);
}

/* Makes this node the coordinator of a client's request. There is no leader, so any node can accept
 * any request. */
void client_handle_request(struct quorum *node, const struct input *in, struct out *out)
{
    const struct key_time any = {0}; /* Keys never expire in this store. */
    client_id client = in->request.client;
    struct asked asked;
    struct client_request *request = NULL;
    if (!connections_request(&node->connections, NULL, in, any, out, &asked))
        return;
    const char *why = parse_request(node, &asked, &request, out);
    if (why) {
        reply_error(client, in->request.id, "ERR", why, out);
        if (request)
            request_free(node, request);
        return;
    }
    request->client = client;
    request->client_request_id = in->request.id;
    struct history_op op = to_history_op(request, out);
    const struct history h = {
        .client = client, .request = request->client_request_id, .ops = &op, .n = 1};
    history_invoke(out, &h);
    request_start_or_queue(node, request, out);
}

/* Runs the user's `ask` command as a client request. Returns an error message or NULL. */
const char *client_handle_ask_command(struct quorum *node, const struct input *in, struct out *out)
{
    struct input request;
    if (!request_from_user_command(in, node->last_user_request + 1, &request, out))
        return "ask takes a Redis command, for example: ask SET x 1 W 2";
    node->last_user_request++;
    client_handle_request(node, &request, out);
    return NULL;
}

/* --- Replies --- */

/* Chooses among a key's concurrent values (siblings). Returns the undeleted one with the highest
 * counter, or NULL. Every node makes the same choice, but it need not be the most recent write. */
static const struct dvv_value *choose_sibling(const struct dvv *dvv)
{
    const struct dvv_value *best = NULL;
    uint64_t dot = 0;
    for (uint32_t i = 0; i < dvv->n; i++)
        for (uint32_t k = 0; k < dvv->entries[i].n; k++)
            if (!dvv->entries[i].values[k].deleted && dvv_dot(&dvv->entries[i], k) > dot) {
                dot = dvv_dot(&dvv->entries[i], k);
                best = &dvv->entries[i].values[k];
            }
    return best;
}

static void write_siblings(struct bytes key, const struct dvv *dvv, struct resp_writer *w,
                           struct out *out)
{
    uint32_t alive = 0;
    for (int pass = 0; pass < 2; pass++) {
        for (uint32_t i = 0; i < dvv->n; i++)
            for (uint32_t k = 0; k < dvv->entries[i].n; k++) {
                const struct dvv_value *v = &dvv->entries[i].values[k];
                if (pass && !v->deleted)
                    resp_bulk(w, v->bytes);
                alive += !pass && !v->deleted;
            }
        if (!pass) {
            resp_array(w, alive + 1);
            resp_bulk(w, context_format(key, dvv, out));
        }
    }
}

/* Returns all siblings and their context for SIBLINGS, or a single value for GET. */
void client_reply_to_read(struct quorum *node, const struct client_request *request,
                          const struct dvv *found, struct out *out)
{
    const struct dvv_value *v = choose_sibling(found);
    if (request->trial) {
        trial_handle_result(node, request, found, true, out);
        return;
    }
    size_t size =
        request->versions.len + ((size_t)found->n + dvv_sibling_count(found) + 1) * REPLY_OVERHEAD;
    struct resp_writer w = allocate_writer(size, out);
    if (request->wants_siblings)
        write_siblings(request->key, found, &w, out);
    else if (v)
        resp_bulk(&w, v->bytes);
    else if (request->resp3)
        resp_nothing(&w);
    else
        resp_null(&w);
    send_reply(request->client, request->client_request_id, &w, out);
    struct history_op op = to_history_op(request, out);
    op.absent = !v;
    op.value = v ? history_brief(out, v->bytes) : op.value;
    op.version = dvv_write_count(found);
    emit_complete(request, &op, out);
}

/* Acknowledges a SET or a DEL. `count` is the number of deleted keys to report. */
void client_acknowledge_write(struct quorum *node, const struct client_request *request,
                              int64_t count, struct out *out)
{
    if (request->trial) {
        trial_handle_result(node, request, NULL, true, out);
        return;
    }
    struct resp_writer w = allocate_writer(REPLY_OVERHEAD, out);
    if (request->verb == QUORUM__VERB__DELETE)
        resp_integer(&w, count);
    else
        resp_simple(&w, "OK");
    send_reply(request->client, request->client_request_id, &w, out);
    struct history_op op = to_history_op(request, out);
    op.result = request->verb == QUORUM__VERB__DELETE ? count : 0;
    emit_complete(request, &op, out);
}

/* Replies with a NOQUORUM error. A write that fails in its write phase may still take effect, so
 * its operation stays incomplete in the history. */
void client_reply_no_quorum(struct quorum *node, const struct client_request *request,
                            const char *why, struct out *out)
{
    if (request->trial) {
        trial_handle_result(node, request, NULL, false, out);
        return;
    }
    reply_error(request->client, request->client_request_id, "NOQUORUM", why, out);
    if (request->phase == PHASE_WRITE)
        return;
    struct history_op op = to_history_op(request, out);
    op.failed = true;
    emit_complete(request, &op, out);
}
