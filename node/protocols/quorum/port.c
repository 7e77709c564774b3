/* Clients. Each speaks RESP; a GET answers one value, as a Redis client expects it, and SIBLINGS
 * all that stand beside each other, with the context by which the next write replaces them. */
#include "protocols/quorum/state.h"

#include "base/check.h"
#include "codec/resp.h"
#include "core/history.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { REPLY_EXTRA = 64 };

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

static struct resp_writer writer(size_t cap, struct out *out)
{
    struct resp_writer w = {.base = out_alloc(out, cap), .cap = cap};
    CHECK(w.base);
    return w;
}

/* What lies on no disk here was told by others, once it lay on theirs. */
static void reply(client_id client, uint64_t request, const struct resp_writer *w, struct out *out)
{
    CHECK(!w->full);
    struct slice slice = {.kind = SLICE_MEMORY, .memory = bytes_of(w->base, w->len)};
    out_reply_now(out, client, request, (struct body){&slice, 1});
}

static void reply_error(client_id client, uint64_t request, const char *code, const char *why,
                        struct out *out)
{
    struct resp_writer w = writer(strlen(code) + strlen(why) + REPLY_EXTRA, out);
    char line[256];
    (void)snprintf(line, sizeof line, "%s %s", code, why);
    resp_error(&w, line);
    reply(client, request, &w, out);
}

/* --- its history --- */

static struct history_op op_of(const struct call *c, struct out *out)
{
    static const char *const names[] = {
        [QUORUM__VERB__READ] = "get", [QUORUM__VERB__SET] = "set", [QUORUM__VERB__DELETE] = "del"};
    return (struct history_op){.f = names[c->verb],
                               .key = history_brief(out, c->key),
                               .value = history_brief(out, c->value),
                               .reads = c->verb == QUORUM__VERB__READ};
}

static void complete(const struct call *c, const struct history_op *op, struct out *out)
{
    const struct history h = {.client = c->client, .request = c->request, .ops = op, .n = 1};
    history_complete(out, &h, false);
}

/* --- requests --- */

static const char *read_sizes(const struct quorum *q, const struct sizes *s)
{
    (void)q;
    bool fit =
        s->n >= 1 && s->n <= REPLICAS_MAX && s->r >= 1 && s->r <= s->n && s->w >= 1 && s->w <= s->n;
    return fit ? NULL : "R and W must be between 1 and N, and N can be at most 15";
}

/* Pairs of a name and a value behind the words that are always there. */
static const char *read_options(struct quorum *q, struct call *c, const struct bytes *args,
                                uint32_t n, struct out *out)
{
    bool reads = c->verb == QUORUM__VERB__READ;
    for (uint32_t i = 0; i + 1 < n; i += 2) {
        struct dvv context;
        int64_t v = 0;
        if (!reads && resp_word_is(args[i], "context")) {
            if (!context_read(c->key, args[i + 1], &context, out))
                return "invalid context for this key: get one with SIBLINGS";
            memory_drop(q->memory, &c->context);
            c->has_context = true;
            c->context = memory_keep(q->memory, versions_pack(&context, out));
            continue;
        }
        uint32_t *into = resp_word_is(args[i], "n") ? &c->sizes.n
                         : resp_word_is(args[i], reads ? "r" : "w")
                             ? (reads ? &c->sizes.r : &c->sizes.w)
                             : NULL;
        if (!into || !resp_number(args[i + 1], &v) || v < 1 || v > REPLICAS_MAX)
            return "syntax error";
        *into = (uint32_t)v;
    }
    return n % 2 ? "syntax error" : read_sizes(q, &c->sizes);
}

static const char *read_call(struct quorum *q, const struct asked *asked, struct call **into,
                             struct out *out)
{
    const struct machine_call *call = &asked->call;
    const char *name = call->kind->name;
    bool sets = strcmp(name, "set") == 0;
    uint32_t words = sets ? 3 : 2;
    if (call->args[1].len > KEY_MAX || (sets && call->args[2].len > VALUE_MAX))
        return "a key can have at most 512 bytes, and a value at most 65536";
    if (q->n_calls >= CALLS_MAX || !quorum_has_room(q))
        return "too many requests are in progress, try again";
    Quorum__Verb verb = sets                       ? QUORUM__VERB__SET
                        : strcmp(name, "del") == 0 ? QUORUM__VERB__DELETE
                                                   : QUORUM__VERB__READ;
    struct call *c = *into =
        call_new(q, verb, call->args[1], sets ? call->args[2] : bytes_of(NULL, 0));
    c->siblings = strcmp(name, "siblings") == 0;
    c->resp3 = asked->command.resp3;
    return read_options(q, c, call->args + words, call->n - words, out);
}

void port_request(struct quorum *q, const struct input *in, struct out *out)
{
    const struct key_time any = {0}; /* There are no keys that end. */
    client_id client = in->request.client;
    struct asked asked;
    struct call *c = NULL;
    if (!connections_request(&q->connections, NULL, in, any, out, &asked))
        return;
    const char *why = read_call(q, &asked, &c, out);
    if (why) {
        reply_error(client, in->request.id, "ERR", why, out);
        if (c)
            call_end(q, c);
        return;
    }
    c->client = client;
    c->request = in->request.id;
    struct history_op op = op_of(c, out);
    const struct history h = {.client = client, .request = c->request, .ops = &op, .n = 1};
    history_invoke(out, &h);
    call_start(q, c, out);
}

const char *port_order(struct quorum *q, const struct input *in, struct out *out)
{
    struct input request;
    if (!order_request(in, q->asked + 1, &request, out))
        return "ask takes a Redis command, for example: ask SET x 1 W 2";
    q->asked++;
    port_request(q, &request, out);
    return NULL;
}

/* --- replies --- */

/* Of several, the one whose writer had counted furthest: alike wherever one asks. */
static const struct dvv_value *pick(const struct dvv *d)
{
    const struct dvv_value *best = NULL;
    uint64_t dot = 0;
    for (uint32_t i = 0; i < d->n; i++)
        for (uint32_t k = 0; k < d->entries[i].n; k++)
            if (!d->entries[i].values[k].deleted && dvv_dot(&d->entries[i], k) > dot) {
                dot = dvv_dot(&d->entries[i], k);
                best = &d->entries[i].values[k];
            }
    return best;
}

static void write_siblings(struct bytes key, const struct dvv *d, struct resp_writer *w,
                           struct out *out)
{
    uint32_t alive = 0;
    for (int pass = 0; pass < 2; pass++) {
        for (uint32_t i = 0; i < d->n; i++)
            for (uint32_t k = 0; k < d->entries[i].n; k++) {
                const struct dvv_value *v = &d->entries[i].values[k];
                if (pass && !v->deleted)
                    resp_bulk(w, v->bytes);
                alive += !pass && !v->deleted;
            }
        if (!pass) {
            resp_array(w, alive + 1);
            resp_bulk(w, context_text(key, d, out));
        }
    }
}

void port_answer(struct quorum *q, const struct call *c, const struct dvv *found, struct out *out)
{
    const struct dvv_value *v = pick(found);
    if (c->pair) {
        race_told(q, c, found, true, out);
        return;
    }
    size_t size = c->versions.len + ((size_t)found->n + dvv_siblings(found) + 1) * REPLY_EXTRA;
    struct resp_writer w = writer(size, out);
    if (c->siblings)
        write_siblings(c->key, found, &w, out);
    else if (v)
        resp_bulk(&w, v->bytes);
    else if (c->resp3)
        resp_nothing(&w);
    else
        resp_null(&w);
    reply(c->client, c->request, &w, out);
    struct history_op op = op_of(c, out);
    op.absent = !v;
    op.value = v ? history_brief(out, v->bytes) : op.value;
    op.version = dvv_writes(found);
    complete(c, &op, out);
}

void port_confirm(struct quorum *q, const struct call *c, int64_t count, struct out *out)
{
    if (c->pair) {
        race_told(q, c, NULL, true, out);
        return;
    }
    struct resp_writer w = writer(REPLY_EXTRA, out);
    if (c->verb == QUORUM__VERB__DELETE)
        resp_integer(&w, count);
    else
        resp_simple(&w, "OK");
    reply(c->client, c->request, &w, out);
    struct history_op op = op_of(c, out);
    op.result = c->verb == QUORUM__VERB__DELETE ? count : 0;
    complete(c, &op, out);
}

/* Of a write that failed nothing is known: its history stays open. */
void port_fail(struct quorum *q, const struct call *c, const char *why, struct out *out)
{
    if (c->pair) {
        race_told(q, c, NULL, false, out);
        return;
    }
    reply_error(c->client, c->request, "NOQUORUM", why, out);
    if (c->phase == PHASE_WRITE)
        return;
    struct history_op op = op_of(c, out);
    op.failed = true;
    complete(c, &op, out);
}
