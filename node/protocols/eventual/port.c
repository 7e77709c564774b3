/* Clients. Each speaks RESP, with the commands and the refusals that a Redis client expects. */
#include "protocols/eventual/state.h"

#include "base/check.h"

#include <stdio.h>
#include <string.h>

enum { REPLY_EXTRA = 64, ARGS_MAX = 1024 };

#define CALL(name, arity, flags, last, summary)                                                    \
    {                                                                                              \
        name, arity, flags, NULL, NULL, NULL, 1, last, 1, summary, NULL                            \
    }

static const struct call_kind own_calls[] = {
    CALL("get", 2, CALL_READ, 1, "Reads a number or a value."),
    CALL("set", -3, CALL_WRITE | CALL_GROWS, 1,
         "Writes a value: the last writer wins. [CONTEXT c]: keep both."),
    CALL("incr", 2, CALL_WRITE | CALL_GROWS, 1, "Counts one more. A new key is a counter."),
    CALL("decr", 2, CALL_WRITE | CALL_GROWS, 1, "Counts one less."),
    CALL("incrby", 3, CALL_WRITE | CALL_GROWS, 1, "Counts so many more."),
    CALL("decrby", 3, CALL_WRITE | CALL_GROWS, 1, "Counts so many less."),
    CALL("del", -2, CALL_WRITE, -1, "Deletes what is known here."),
    CALL("exists", -2, CALL_READ, -1, "Tells how many of the keys hold something."),
    CALL("type", 2, CALL_READ, 1, "Tells string, set, hash or none."),
    CALL("sadd", -3, CALL_WRITE | CALL_GROWS, 1, "Adds to a set."),
    CALL("srem", -3, CALL_WRITE, 1, "Removes from a set what is known here."),
    CALL("smembers", 2, CALL_READ, 1, "Reads a set."),
    CALL("sismember", 3, CALL_READ, 1, "Tells whether it is in the set."),
    CALL("scard", 2, CALL_READ, 1, "Tells how many are in the set."),
    CALL("hset", -4, CALL_WRITE | CALL_GROWS, 1, "Writes fields: the last writer wins, for each."),
    CALL("hget", 3, CALL_READ, 1, "Reads a field."),
    CALL("hdel", -3, CALL_WRITE, 1, "Deletes fields."),
    CALL("hgetall", 2, CALL_READ, 1, "Reads all fields."),
    CALL("hlen", 2, CALL_READ, 1, "Tells how many fields there are."),
    CALL("session", -1, CALL_READ, 0,
         "Tells what this client has seen, or goes on with that of another connection."),
    CALL("siblings", 2, CALL_READ, 1, "Reads all values, and the context that replaces them."),
    {0},
};
const struct call_kind *const eventual_calls[] = {own_calls, NULL};

/* In the order of own_calls. */
static command *const commands[] = {
    run_get,    run_set,  run_incr, run_decr,    run_incrby,   run_decrby,    run_del,
    run_exists, run_type, run_sadd, run_srem,    run_smembers, run_sismember, run_scard,
    run_hset,   run_hget, run_hdel, run_hgetall, run_hlen,     run_session,   run_siblings,
};

/* --- replies --- */

struct resp_writer ask_writer(const struct ask *a, size_t bytes, size_t parts)
{
    size_t cap = bytes + (parts + 1) * REPLY_EXTRA;
    return (struct resp_writer){.base = step_alloc(a->out, cap), .cap = cap};
}

static struct history history_of(const struct ask *a)
{
    return (struct history){
        .client = a->client, .request = a->request, .ops = &a->op, .n = a->op.f != NULL};
}

void ask_reply(struct ask *a, const struct resp_writer *w)
{
    CHECK(!w->full);
    struct slice slice = {.kind = SLICE_MEMORY, .memory = bytes_of(w->base, w->len)};
    out_reply(a->out, a->client, a->request, (struct body){&slice, 1});
    const struct history h = history_of(a);
    if (h.n > 0)
        history_complete(a->out, &h, true);
}

void reply_error(struct ask *a, const char *text)
{
    struct resp_writer w = ask_writer(a, strlen(text), 0);
    resp_error(&w, text);
    a->op.failed = true;
    ask_reply(a, &w);
}

void reply_wrong_type(struct ask *a)
{
    reply_error(a, "WRONGTYPE Operation against a key holding the wrong kind of value");
}

void reply_integer(struct ask *a, int64_t n)
{
    struct resp_writer w = ask_writer(a, 0, 0);
    resp_integer(&w, n);
    a->op.result = n;
    ask_reply(a, &w);
}

void reply_ok(struct ask *a)
{
    struct resp_writer w = ask_writer(a, 0, 0);
    resp_simple(&w, "OK");
    ask_reply(a, &w);
}

void reply_value(struct ask *a, const struct bytes *value)
{
    struct resp_writer w = ask_writer(a, value ? value->len : 0, 1);
    if (value)
        resp_bulk(&w, *value);
    else if (a->resp3)
        resp_nothing(&w);
    else
        resp_null(&w);
    a->op.absent = !value;
    a->op.value = value ? history_brief(a->out, *value) : a->op.value;
    ask_reply(a, &w);
}

void ask_told(struct ask *a, const struct held *h)
{
    Eventual__Told t = EVENTUAL__TOLD__INIT;
    t.now = holds_of(h, a->out);
    t.client = a->client;
    t.waited_ns = a->waited;
    t.seen = sessions_has(a) ? wire_seen(&a->e->seen, a->out) : NULL;
    out_trace_held(a->out, &t.base);
    sessions_saw(a, &a->e->seen);
}

bool ask_stands(struct ask *a, const struct copy *c, enum crdt_kind kind, bool *wrong)
{
    enum crdt_kind is;
    bool stands = copy_stands(c, &is);
    *wrong = stands && is != kind;
    if (*wrong)
        reply_wrong_type(a);
    return stands && !*wrong;
}

/* --- requests --- */

static struct history_op op_of(const struct ask *a, const char *name)
{
    static const char *const told[] = {"get", "set", "incr", "decr", "incrby", "decrby", "del"};
    struct history_op op = {.key = history_brief(a->out, a->args[1])};
    size_t i = 0;
    while (i < sizeof told / sizeof told[0] && strcmp(told[i], name) != 0)
        i++;
    if (i == sizeof told / sizeof told[0] || (i == 6 && a->n > 2))
        return op;
    op.f = i >= 2 && i < 6 ? "incr" : told[i];
    op.reads = i == 0;
    op.by = i == 2 ? 1 : -1;
    if (i == 4 || i == 5)
        (void)resp_number(a->args[2], &op.by);
    op.by = i == 5 ? (int64_t) - (uint64_t)op.by : op.by;
    if (i == 1)
        op.value = history_brief(a->out, a->args[2]);
    return op;
}

static const char *too_large(const struct ask *a)
{
    if (a->n > 1 && a->args[1].len > KEY_MAX)
        return "ERR a key has at most 512 bytes";
    if (a->n > ARGS_MAX)
        return "ERR a request has at most 1024 words";
    for (uint32_t i = 2; i < a->n; i++)
        if (a->args[i].len > VALUE_MAX)
            return "ERR a value has at most 65536 bytes";
    return NULL;
}

/* False: it was answered here. */
static bool begin(struct eventual *e, const struct input *in, struct asked *asked, struct ask *a,
                  struct out *out)
{
    const struct key_time any = {0}; /* There are no keys that end. */
    if (!connections_request(&e->connections, NULL, in, any, out, asked)) {
        if (asked->reset)
            sessions_reset(e, in->request.client);
        return false;
    }
    *a = (struct ask){.e = e,
                      .out = out,
                      .client = in->request.client,
                      .request = in->request.id,
                      .args = asked->call.args,
                      .n = asked->call.n,
                      .resp3 = asked->command.resp3};
    if (a->n > 1)
        a->op = op_of(a, asked->call.kind->name);
    return true;
}

/* Whoever takes something away may always do so. */
static const char *no_room(const struct ask *a)
{
    const struct entry *held = table_find(&a->e->copies, a->args[1]);
    if (held && held->value_len > COPY_MAX)
        return "ERR a key holds at most 512 KB";
    return eventual_has_room(a->e) ? NULL : "OOM this replica has no room left";
}

static void run(struct ask *a, const struct asked *asked)
{
    const char *why = too_large(a);
    if (!why && asked->call.kind->flags & CALL_GROWS)
        why = no_room(a);
    if (why)
        reply_error(a, why);
    else
        commands[asked->call.kind - own_calls](a);
}

void port_request(struct eventual *e, const struct input *in, struct out *out)
{
    struct asked asked;
    struct ask a;
    if (!begin(e, in, &asked, &a, out))
        return;
    const struct history h = history_of(&a);
    if (h.n > 0)
        history_invoke(out, &h);
    if (commands[asked.call.kind - own_calls] == run_session ||
        !sessions_wait(&a, in->request.body))
        run(&a, &asked);
}

void port_go_on(struct eventual *e, const struct input *in, nsec waited, bool late, struct out *out)
{
    struct asked asked;
    struct ask a;
    if (!begin(e, in, &asked, &a, out))
        return;
    a.waited = waited;
    if (!late) {
        run(&a, &asked);
        return;
    }
    sessions_tell_late(&a);
    reply_error(&a, "TRYAGAIN this replica has not heard of all that your session has seen");
}

const char *port_order(struct eventual *e, const struct input *in, struct out *out)
{
    struct input request;
    if (!order_request(in, e->asked + 1, &request, out))
        return "expected a command, such as: ask INCR likes";
    e->asked++;
    port_request(e, &request, out);
    return NULL;
}
