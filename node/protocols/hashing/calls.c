/* Clients. Each speaks RESP, as to a Redis, to any node, which passes what it is asked on to the
 * key's owner. What cannot be done now is an error whose first word is NOTNOW. */
#include "protocols/hashing/state.h"

#include "base/check.h"
#include "codec/resp.h"
#include "core/history.h"
#include "machine/order.h"

#include <stdio.h>
#include <string.h>

enum {
    REPLY_EXTRA = 160,
    NAME_EXTRA = 24,
    SERIES_MAX = 1000000,
    SERIES_BYTES = 32 << 10,
    MINUTE_MS = 60000,
};

#define CALL(name, arity, flags, summary)                                                          \
    {                                                                                              \
        name, arity, flags, NULL, NULL, NULL, 1, 1, 1, summary, NULL                               \
    }

static const struct call_kind own_calls[] = {
    CALL("get", 2, CALL_READ, "Reads a value."),
    CALL("set", 3, CALL_WRITE, "Writes one."),
    CALL("del", 2, CALL_WRITE, "Deletes one."),
    CALL("where", 2, CALL_READ, "Tells which nodes keep a key, or would."),
    {0},
};
const struct call_kind *const hashing_calls[] = {own_calls, NULL};

/* --- replies --- */

static void reply(client_id client, uint64_t request, const struct resp_writer *w, struct out *out)
{
    struct slice slice = {.kind = SLICE_MEMORY, .memory = bytes_of(w->base, w->len)};
    CHECK(!w->full);
    out_reply_now(out, client, request, (struct body){&slice, 1});
}

static struct resp_writer writer(size_t size, struct out *out)
{
    return (struct resp_writer){.base = step_alloc(out, size), .cap = size};
}

static void reply_error(client_id client, uint64_t request, const char *why, struct out *out)
{
    struct resp_writer w = writer(strlen(why) + REPLY_EXTRA, out);
    resp_error(&w, why);
    reply(client, request, &w, out);
}

static struct history_op op_of(const struct call *c, struct out *out)
{
    static const char *const names[] = {
        [HASHING__VERB__GET] = "get", [HASHING__VERB__SET] = "set", [HASHING__VERB__DEL] = "del"};
    return (struct history_op){.f = names[c->verb],
                               .key = history_brief(out, c->key),
                               .value = history_brief(out, c->value),
                               .reads = c->verb == HASHING__VERB__GET};
}

static void complete(const struct call *c, const struct history_op *op, struct out *out)
{
    const struct history h = {.client = c->client, .request = c->request, .ops = op, .n = 1};
    history_complete(out, &h, false);
}

static void over(struct hashing *h, struct call *c)
{
    memory_drop(h->memory, &c->key);
    memory_drop(h->memory, &c->value);
    *c = (struct call){0};
    h->n_calls--;
}

static void answered(struct hashing *h, struct call *c, const Hashing__Answer *m, node_id by,
                     struct out *out)
{
    struct resp_writer w = writer(resp_bulk_size(m->value.len) + REPLY_EXTRA, out);
    struct history_op op = op_of(c, out);
    Hashing__Answered t = HASHING__ANSWERED__INIT;
    if (c->verb == HASHING__VERB__SET)
        resp_simple(&w, "OK");
    else if (c->verb == HASHING__VERB__DEL)
        resp_integer(&w, !m->absent);
    else if (!m->absent)
        resp_bulk(&w, binary_bytes(m->value));
    else if (c->resp3)
        resp_nothing(&w);
    else
        resp_null(&w);
    reply(c->client, c->request, &w, out);
    op.absent = op.reads && m->absent;
    op.value = op.reads ? history_brief(out, binary_bytes(m->value)) : op.value;
    op.result = c->verb == HASHING__VERB__DEL && !m->absent;
    complete(c, &op, out);
    t.call = c->number;
    t.verb = c->verb;
    t.key = binary(history_brief(out, c->key));
    t.value = binary(op.value);
    t.absent = m->absent;
    t.by = by;
    t.from = m->from;
    t.took_ns = h->now - c->began;
    out_trace(out, &t.base);
    over(h, c);
}

/* Of a write that may have happened nothing is known: its history stays open. */
static void refuse(struct hashing *h, struct call *c, Hashing__Outcome outcome, node_id silent,
                   struct out *out)
{
    char why[REPLY_EXTRA];
    Hashing__Refused t = HASHING__REFUSED__INIT;
    struct history_op op = op_of(c, out);
    bool perhaps = outcome == HASHING__OUTCOME__PERHAPS;
    const char *but = perhaps ? "it may be done all the same" : "nothing has changed";
    if (outcome == HASHING__OUTCOME__FULL)
        (void)snprintf(why, sizeof why, "ERR there is no room; %s", but);
    else if (silent)
        (void)snprintf(why, sizeof why, "NOTNOW n%u does not answer; %s", silent, but);
    else
        (void)snprintf(why, sizeof why, "NOTNOW the nodes do not know each other yet; %s", but);
    reply_error(c->client, c->request, why, out);
    op.failed = true;
    if (!perhaps)
        complete(c, &op, out);
    t.call = c->number;
    t.verb = c->verb;
    t.key = binary(history_brief(out, c->key));
    t.perhaps = perhaps;
    t.silent = silent;
    t.took_ns = h->now - c->began;
    out_trace(out, &t.base);
    over(h, c);
}

/* --- passing on --- */

static bool is_down(struct hashing *h, node_id node)
{
    const struct peer *p = peer_find(h, node);
    return p && p->down && node != h->self;
}

/* Any copy answers a read; the first owner alone takes writes. */
static node_id target(struct hashing *h, const struct call *c)
{
    const struct owners now = owners_now(h, placement_of(c->key));
    uint32_t n = c->verb == HASHING__VERB__GET ? now.n : now.n > 0;
    for (uint32_t i = 0; i < n; i++)
        if (!is_down(h, now.nodes[i]) && now.nodes[i] != c->silent)
            return now.nodes[i];
    return NODE_NONE;
}

static void pass_on(struct hashing *h, struct call *c, struct out *out)
{
    Hashing__Ask ask = HASHING__ASK__INIT;
    Hashing__Message m = HASHING__MESSAGE__INIT;
    c->to = target(h, c);
    if (!c->to)
        return;
    ask.number = h->ring.number;
    ask.call = c->number;
    ask.verb = c->verb;
    ask.key = binary(c->key);
    ask.value = binary(c->value);
    m.kind_case = HASHING__MESSAGE__KIND_ASK;
    m.ask = &ask;
    c->asked = h->now;
    send_to(c->to, &m, out);
}

/* Where both go by the same ring, they agree at the second attempt. */
static void elsewhere(struct hashing *h, struct call *c, struct out *out)
{
    c->to = NODE_NONE;
    if (c->tries++ < 3)
        pass_on(h, c, out);
}

void call_answer(struct hashing *h, const Hashing__Answer *m, node_id from, struct out *out)
{
    struct call *c = &h->calls[m->call % CALLS_MAX];
    if (m->call == 0 || c->number != m->call)
        return;
    if (m->outcome == HASHING__OUTCOME__DONE)
        answered(h, c, m, from, out);
    else if (m->outcome == HASHING__OUTCOME__ELSEWHERE)
        elsewhere(h, c, out);
    else
        refuse(h, c, m->outcome, m->silent, out);
}

/* --- requests --- */

static void tell_asked(struct hashing *h, const struct call *c, struct out *out)
{
    const struct history_op op = op_of(c, out);
    const struct history history = {.client = c->client, .request = c->request, .ops = &op, .n = 1};
    const struct placed placed = placement_of(c->key);
    struct owners now = owners_now(h, placed);
    Hashing__Asked t = HASHING__ASKED__INIT;
    history_invoke(out, &history);
    t.call = c->number;
    t.verb = c->verb;
    t.key = binary(op.key);
    t.value = binary(op.value);
    t.place = placed.place;
    t.of = h->ring.now.n;
    t.rest = t.of ? placed.place % t.of : 0;
    t.owners = now.nodes;
    t.n_owners = now.n;
    t.client = c->client;
    out_trace(out, &t.base);
}

static void reply_where(struct hashing *h, client_id client, uint64_t request, struct bytes key,
                        struct out *out)
{
    const struct owners now = owners_now(h, placement_of(key));
    struct resp_writer w = writer(REPLY_EXTRA, out);
    resp_array(&w, now.n);
    for (uint32_t i = 0; i < now.n; i++) {
        char name[NAME_EXTRA];
        (void)snprintf(name, sizeof name, "n%u", now.nodes[i]);
        resp_bulk(&w, bytes_str(name));
    }
    reply(client, request, &w, out);
    told_where(h, key, out);
}

static Hashing__Verb verb_of(const char *name)
{
    return strcmp(name, "get") == 0   ? HASHING__VERB__GET
           : strcmp(name, "set") == 0 ? HASHING__VERB__SET
                                      : HASHING__VERB__DEL;
}

static struct call *free_seat(struct hashing *h)
{
    uint64_t number = h->call;
    do {
        number++;
    } while (number == 0 || h->calls[number % CALLS_MAX].number);
    h->call = number;
    return &h->calls[number % CALLS_MAX];
}

void call_request(struct hashing *h, const struct input *in, struct out *out)
{
    const struct key_time any = {0}; /* There are no keys that end. */
    client_id client = in->request.client;
    struct asked asked;
    if (!connections_request(&h->connections, NULL, in, any, out, &asked))
        return;
    const struct bytes *args = asked.call.args;
    const char *name = asked.call.kind->name;
    bool sets = strcmp(name, "set") == 0;
    if (args[1].len > KEY_MAX || (sets && args[2].len > VALUE_MAX)) {
        reply_error(client, in->request.id, "ERR a key has at most 512 bytes, and a value 65536",
                    out);
    } else if (strcmp(name, "where") == 0) {
        reply_where(h, client, in->request.id, args[1], out);
    } else if (h->n_calls == CALLS_MAX || h->memory->used > h->memory->limit / 2) {
        reply_error(client, in->request.id, "ERR too much is under way, try again", out);
    } else {
        struct call *c = free_seat(h);
        h->n_calls++;
        *c = (struct call){.number = h->call,
                           .client = client,
                           .request = in->request.id,
                           .resp3 = asked.command.resp3,
                           .verb = verb_of(name),
                           .key = memory_keep(h->memory, args[1]),
                           .value = memory_keep(h->memory, sets ? args[2] : bytes_of(NULL, 0)),
                           .began = h->now};
        tell_asked(h, c, out);
        pass_on(h, c, out);
    }
}

/* --- who does not answer --- */

static node_id silent_one(struct hashing *h, const struct call *c)
{
    const struct owners now = owners_now(h, placement_of(c->key));
    return c->to ? c->to : now.n ? now.nodes[0] : NODE_NONE;
}

/* Of a write that was on its way nobody knows whether it arrived. */
void calls_down(struct hashing *h, node_id peer, struct out *out)
{
    for (struct call *c = h->calls; h->n_calls > 0 && c < h->calls + CALLS_MAX; c++) {
        if (!c->number || c->to != peer || peer == h->self)
            continue;
        if (!out_has_room(out))
            return; /* The rest are refused once they waited for too long. */
        if (c->verb == HASHING__VERB__GET)
            pass_on(h, c, out);
        else
            refuse(h, c, HASHING__OUTCOME__PERHAPS, peer, out);
    }
}

/* A read goes to another copy in time, where there is one. */
static void look_after(struct hashing *h, struct call *c, struct out *out)
{
    nsec timeout = h->settings->timeout_ms * NSEC_PER_MS;
    bool reads = c->verb == HASHING__VERB__GET;
    if (h->now >= c->began + timeout) {
        refuse(h, c, c->to && !reads ? HASHING__OUTCOME__PERHAPS : HASHING__OUTCOME__NOT_NOW,
               silent_one(h, c), out);
    } else if (!c->to) {
        pass_on(h, c, out);
    } else if (reads && !c->silent && h->ring.now.copies > 1 && h->now >= c->asked + timeout / 2) {
        c->silent = c->to;
        pass_on(h, c, out);
    }
}

void calls_again(struct hashing *h, struct out *out)
{
    for (struct call *c = h->calls; h->n_calls > 0 && c < h->calls + CALLS_MAX; c++)
        if (c->number && out_has_room(out)) {
            node_id silent = silent_one(h, c);
            if (!c->to && silent && is_down(h, silent))
                keeper_tell(h, silent, out); /* Whether the link comes up. */
            look_after(h, c, out);
        }
}

/* --- orders --- */

static const char *read_fill(struct hashing *h, const struct bytes *words, uint32_t n)
{
    int64_t keys, bytes = 0;
    if (n < 2 || n > 3 || words[0].len > sizeof h->series.name || !resp_number(words[1], &keys) ||
        (n == 3 && !resp_number(words[2], &bytes)) || keys < 1 || keys > SERIES_MAX || bytes < 0 ||
        bytes > SERIES_BYTES)
        return "expected a key prefix, a count and an optional size, such as: fill photo 60, or "
               "fill photo 60 1000 for values of 1000 bytes";
    h->series = (struct series){.verb = HASHING__VERB__SET,
                                .left = (uint32_t)keys,
                                .keys = (uint32_t)keys,
                                .bytes = (uint32_t)bytes};
    return NULL;
}

static const char *read_reads(struct hashing *h, const struct bytes *words, uint32_t n)
{
    int64_t keys, every, times;
    if (n != 4 || words[0].len > sizeof h->series.name || !resp_number(words[1], &keys) ||
        !resp_number(words[2], &every) || !resp_number(words[3], &times) || keys < 1 ||
        keys > SERIES_MAX || every < 0 || every > MINUTE_MS || times < 1 || times > SERIES_MAX)
        return "expected a key prefix, a number of keys, an interval in ms and a number of reads, "
               "such as: reads photo 60 5 400";
    h->series = (struct series){.verb = HASHING__VERB__GET,
                                .left = (uint32_t)times,
                                .keys = (uint32_t)keys,
                                .every = (nsec)every * NSEC_PER_MS};
    return NULL;
}

static const char *read_series(struct hashing *h, const struct input *in)
{
    const struct bytes *words = in->order.words;
    const char *why = resp_word_is(in->order.verb, "fill") ? read_fill(h, words, in->order.n)
                                                           : read_reads(h, words, in->order.n);
    if (why)
        return why;
    h->series.due = h->now;
    h->series.name_len = (uint32_t)words[0].len;
    memcpy(h->series.name, words[0].base, words[0].len);
    return NULL;
}

static const char *ask(struct hashing *h, const struct input *in, struct out *out)
{
    struct input request;
    if (!order_request(in, h->ordered + 1, &request, out))
        return "expected a command, such as: ask GET photo:14";
    h->ordered++;
    call_request(h, &request, out);
    return NULL;
}

const char *call_order(struct hashing *h, const struct input *in, struct out *out)
{
    if (resp_word_is(in->order.verb, "ask"))
        return ask(h, in, out);
    if (!resp_word_is(in->order.verb, "where"))
        return read_series(h, in);
    if (in->order.n != 1 || in->order.words[0].len > KEY_MAX)
        return "expected a key, such as: where photo:14";
    told_where(h, in->order.words[0], out);
    return NULL;
}

static bool is_due(const struct hashing *h)
{
    return h->series.left > 0 && h->n_calls < CALLS_OWN && h->ring.number > 0;
}

/* "photo:14" is set to "photo 14", and so many bytes behind it. */
void calls_series(struct hashing *h, const struct input *in, struct out *out)
{
    struct series *s = &h->series;
    for (; is_due(h) && h->now >= s->due && out_has_room(out); s->left--, s->due += s->every) {
        char key[sizeof s->name + NAME_EXTRA], *value = step_alloc(out, s->bytes + sizeof key);
        bool sets = s->verb == HASHING__VERB__SET;
        s->next = s->next % s->keys + 1;
        int len = snprintf(key, sizeof key, "%.*s:%u", (int)s->name_len, s->name, s->next);
        memset(value, '.', s->bytes + sizeof key);
        memcpy(value, key, (size_t)len);
        value[s->name_len] = ' ';
        size_t size = s->bytes > (uint32_t)len ? s->bytes : (size_t)len;
        const struct bytes words[] = {bytes_str(sets ? "SET" : "GET"), bytes_of(key, (size_t)len),
                                      bytes_of(value, size)};
        struct input order = {.kind = INPUT_ORDER, .now = in->now, .wall_ns = in->wall_ns};
        order.order.words = words;
        order.order.n = sets ? 3 : 2;
        (void)ask(h, &order, out);
    }
}

nsec calls_deadline(const struct hashing *h)
{
    return is_due(h) ? h->series.due : NSEC_NEVER;
}
