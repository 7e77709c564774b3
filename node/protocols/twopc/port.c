/* Clients. Each has one request under way, the others wait for it. A command alone is a transaction
 * of its own, MULTI ... EXEC too; BEGIN opens one that goes on until COMMIT or ROLLBACK. Any
 * error aborts the whole transaction, as in PostgreSQL; Redis would commit the other commands. */
#include "protocols/twopc/state.h"

#include "base/check.h"
#include "codec/resp.h"
#include "machine/order.h"

#include <stdio.h>
#include <string.h>

enum { ARGS_MAX = 2 * OPERATIONS_MAX + 1 };
enum { REPLY_EXTRA = 64 }; /* At most, of a result, beside its value. */

struct request {
    struct request *next;
    struct told told;
    enum interruption then; /* Takes effect when this request is done. */
    bool exec;
    bool resp3;
    uint32_t n_calls;
    struct {
        bool answered; /* What stands here is the reply. */
        struct bytes frame;
    } calls[];
};

#define CALL(name, arity, flags, first, last, step, summary)                                       \
    {                                                                                              \
        name, arity, flags, NULL, NULL, NULL, first, last, step, summary, NULL                     \
    }

static const struct call_kind own_calls[] = {
    CALL("get", 2, CALL_READ, 1, 1, 1, "Reads an account."),
    CALL("mget", -2, CALL_READ, 1, -1, 1, "Reads several accounts atomically."),
    CALL("set", -3, CALL_WRITE, 1, 1, 1, "Writes an account."),
    CALL("mset", -3, CALL_WRITE, 1, -1, 2, "Writes several accounts atomically."),
    CALL("incr", 2, CALL_WRITE, 1, 1, 1, "Adds 1."),
    CALL("incrby", 3, CALL_WRITE, 1, 1, 1, "Adds a number."),
    CALL("decr", 2, CALL_WRITE, 1, 1, 1, "Subtracts 1."),
    CALL("decrby", 3, CALL_WRITE, 1, 1, 1, "Subtracts a number."),
    CALL("del", -2, CALL_WRITE, 1, -1, 1, "Deletes accounts."),
    CALL("exists", -2, CALL_READ, 1, -1, 1, "Counts how many of the accounts exist."),
    CALL("begin", 1, CALL_WRITE, 0, 0, 0, "Begins a transaction."),
    CALL("commit", 1, CALL_WRITE, 0, 0, 0,
         "Commits the transaction on all participants or on none."),
    CALL("rollback", 1, CALL_WRITE, 0, 0, 0, "Aborts the transaction."),
    {0},
};
const struct call_kind *const twopc_calls[] = {own_calls, exec_calls, NULL};

static struct client *find_client(const struct twopc *n, client_id client)
{
    struct client *s = n->clients;
    while (s && s->id != client)
        s = s->next;
    return s;
}

static struct client *get_client(struct twopc *n, client_id client)
{
    struct client *s = find_client(n, client);
    if (s)
        return s;
    s = twopc_alloc(n, sizeof *s);
    s->id = client;
    s->next = n->clients;
    return n->clients = s;
}

static void drop_first(struct twopc *n, struct client *s)
{
    struct request *r = s->first;
    s->first = r->next;
    s->last = s->first ? s->last : NULL;
    s->n--;
    s->busy = false;
    s->due = r->then;
    n->turns = true;
    memory_free(n->memory, r);
}

static uint32_t words_of(struct bytes frame, struct bytes args[ARGS_MAX])
{
    int n = resp_parse(frame, args, ARGS_MAX);
    return n > 0 ? (uint32_t)n : 0; /* 0: too many. */
}

static const char *read_call(struct bytes frame, struct operations *into, struct bytes *name)
{
    struct bytes args[ARGS_MAX];
    uint32_t n = words_of(frame, args);
    *name = n ? args[0] : bytes_of(NULL, 0);
    return n ? command_read(args, n, into) : "ERR a request can use at most 128 keys";
}

static void read_calls(const struct request *r, struct operations *into)
{
    struct bytes name;
    into->n = 0;
    for (uint32_t i = 0; i < r->n_calls; i++)
        if (!r->calls[i].answered)
            (void)read_call(r->calls[i].frame, into, &name); /* What is wrong is answered later. */
}

static struct resp_writer writer(size_t cap, struct out *out)
{
    struct resp_writer w = {.base = out_alloc(out, cap), .cap = cap};
    CHECK(w.base);
    return w;
}

static void reply(const struct client *s, const struct resp_writer *w, struct out *out)
{
    CHECK(!w->full);
    struct slice slice = {.kind = SLICE_MEMORY, .memory = bytes_of(w->base, w->len)};
    out_reply(out, s->id, s->first->told.request, (struct body){&slice, 1});
}

static void answer_ok(struct twopc *n, struct client *s, struct out *out)
{
    struct resp_writer w = writer(REPLY_EXTRA, out);
    static const struct operations none;
    resp_simple(&w, "OK");
    reply(s, &w, out);
    told_complete(&s->first->told, &none, NULL, false, out);
    drop_first(n, s);
}

static void answer_error(struct twopc *n, struct client *s, const char *code, const char *text,
                         struct out *out)
{
    char line[2 * WHY_MAX];
    struct resp_writer w = writer(sizeof line + REPLY_EXTRA, out);
    (void)snprintf(line, sizeof line, "%s %s", code, text);
    struct operations ops;
    read_calls(s->first, &ops);
    resp_error(&w, line);
    reply(s, &w, out);
    told_complete(&s->first->told, &ops, NULL, true, out);
    drop_first(n, s);
}

struct results { /* Of each member, in the order of its operations. */
    node_id node;
    Twopc__Done *done;
    size_t next;
};

static struct results *read_results(const struct transaction *t, struct out *out)
{
    struct results *all = out_alloc(out, t->n_members * sizeof *all);
    CHECK(all);
    for (uint32_t i = 0; i < t->n_members; i++) {
        const struct member *m = &t->members[i];
        all[i] = (struct results){.node = m->node};
        if (!m->done)
            continue;
        Twopc__Message *packed = (Twopc__Message *)out_unpack(out, &twopc__message__descriptor,
                                                              bytes_of(m->done, m->done_len));
        CHECK(packed && packed->kind_case == TWOPC__MESSAGE__KIND_DONE);
        all[i].done = packed->done;
    }
    return all;
}

/* A participant that answers less than it was asked is a bad one: the rest reads as absent. */
static Twopc__Result *next_result(const struct twopc *n, const struct transaction *t,
                                  struct results *all, const Twopc__Operation *o)
{
    static Twopc__Result none = TWOPC__RESULT__INIT;
    node_id keeper = twopc_keeper(n, bytes_of(o->key.data, o->key.len));
    for (uint32_t i = 0; i < t->n_members; i++)
        if (all[i].node == keeper && all[i].done && all[i].next < all[i].done->n_results)
            return all[i].done->results[all[i].next++];
    return &none;
}

static size_t reply_size(const struct transaction *t, const struct request *r)
{
    size_t size = (OPERATIONS_MAX + r->n_calls + 1) * (size_t)REPLY_EXTRA;
    for (uint32_t i = 0; i < t->n_members; i++)
        size += t->members[i].done_len;
    for (uint32_t i = 0; i < r->n_calls; i++)
        size += r->calls[i].answered ? r->calls[i].frame.len : 0;
    return size;
}

static void answer_results(struct twopc *n, struct client *s, const struct transaction *t,
                           struct out *out)
{
    const struct request *r = s->first;
    struct results *results = read_results(t, out);
    struct resp_writer w = writer(reply_size(t, r), out);
    struct operations ops = {.n = 0};
    Twopc__Result *of[OPERATIONS_MAX];
    if (r->exec)
        resp_array(&w, r->n_calls);
    for (uint32_t i = 0; i < r->n_calls; i++) {
        struct bytes name;
        uint32_t first = ops.n;
        const char *why = r->calls[i].answered ? NULL : read_call(r->calls[i].frame, &ops, &name);
        for (uint32_t k = first; k < ops.n; k++)
            of[k] = next_result(n, t, results, &ops.all[k]);
        if (r->calls[i].answered)
            resp_raw(&w, r->calls[i].frame);
        else if (why)
            resp_error(&w, why);
        else
            command_reply(name, of + first, ops.n - first, r->resp3, &w);
    }
    reply(s, &w, out);
    told_complete(&r->told, &ops, of, false, out);
    drop_first(n, s);
}

/* --- errors --- */

/* Aborts the open transaction because of `error`, a reply such as "ERR ...". */
static void abort_for(struct twopc *n, struct client *s, const char *error, struct out *out)
{
    char why[WHY_MAX];
    (void)snprintf(why, sizeof why, "a command failed: %s", error);
    if (s->transaction && !n->rules.commit_after_error)
        transaction_abort(n, s->transaction, TWOPC__REASON__WORK_FAILED, NODE_NONE, why, out);
}

/* Answers the request under way with `error`, and aborts its transaction. */
static void fail_request(struct twopc *n, struct client *s, const char *error, struct out *out)
{
    const char *text = strchr(error, ' ');
    char code[WHY_MAX];
    (void)snprintf(code, sizeof code, "%.*s", text ? (int)(text - error) : 0, error);
    if (s->first->exec)
        answer_error(n, s, "EXECABORT Transaction discarded because of:", error, out);
    else
        answer_error(n, s, text ? code : "ERR", text ? text + 1 : error, out);
    abort_for(n, s, error, out);
}

/* The first call that is invalid, or that was already answered with an error; or NULL. */
static const char *invalid_call(const struct request *r, char text[WHY_MAX])
{
    struct operations ops = {.n = 0};
    for (uint32_t i = 0; i < r->n_calls; i++) {
        struct bytes name, frame = r->calls[i].frame;
        const char *why = r->calls[i].answered ? NULL : read_call(frame, &ops, &name);
        if (why)
            return why;
        if (r->calls[i].answered && frame.len > 3 && frame.base[0] == '-') {
            (void)snprintf(text, WHY_MAX, "%.*s", (int)frame.len - 3, frame.base + 1);
            return text;
        }
    }
    return NULL;
}

/* The first error that a participant reported for the request under way; or NULL. Errors of earlier
 * requests need no thought, because they aborted the transaction. */
static const char *failed_operation(const struct transaction *t, struct out *out)
{
    const struct results *all = read_results(t, out);
    for (uint32_t i = 0; i < t->n_members; i++)
        for (size_t k = 0; all[i].done && k < all[i].done->n_results; k++)
            if (all[i].done->results[k]->error[0])
                return all[i].done->results[k]->error;
    return NULL;
}

/* All operations of a request; false: it is invalid here, and was answered. */
static bool read_request(struct twopc *n, struct client *s, struct operations *ops, struct out *out)
{
    char text[WHY_MAX];
    const char *error = n->rules.commit_after_error ? NULL : invalid_call(s->first, text);
    if (error) {
        fail_request(n, s, error, out);
        return false;
    }
    read_calls(s->first, ops);
    bool others = n->place == 0 && !n->rules.standalone;
    for (uint32_t i = 0; i < ops->n && !others; i++) {
        struct bytes key = bytes_of(ops->all[i].key.data, ops->all[i].key.len);
        node_id keeper = twopc_keeper(n, key);
        if (keeper == n->self)
            continue;
        (void)snprintf(text, sizeof text, "ERR n%u keeps this account: ask n%u", keeper,
                       n->rules.standalone ? keeper : n->members[0]);
        fail_request(n, s, text, out);
        return false;
    }
    return true;
}

/* --- requests --- */

static void begin(struct twopc *n, struct client *s, struct out *out)
{
    if (s->explicit) {
        answer_error(n, s, "ERR", "BEGIN within a transaction", out);
        return;
    }
    (void)transaction_begin(n, s, out);
    s->explicit = true;
    answer_ok(n, s, out);
}

static void leave(struct client *s)
{
    s->explicit = s->failed = false;
}

static void end(struct twopc *n, struct client *s, struct out *out)
{
    bool commit = s->first->told.verb == VERB_COMMIT;
    if (!s->explicit) {
        answer_error(n, s, "ERR", "there is no transaction: say BEGIN first", out);
    } else if (s->failed) {
        leave(s);
        if (commit)
            answer_error(n, s, "ABORTED", s->why, out);
        else
            answer_ok(n, s, out);
    } else if (commit) {
        transaction_commit(n, s->transaction, out);
    } else {
        transaction_abort(n, s->transaction, TWOPC__REASON__ROLLED_BACK, NODE_NONE, "", out);
    }
}

static void work(struct twopc *n, struct client *s, struct out *out)
{
    static const struct transaction nothing;
    struct operations ops;
    if (s->failed) {
        answer_error(n, s, "ABORTED", "this transaction is over: say ROLLBACK", out);
    } else if (read_request(n, s, &ops, out)) {
        if (ops.n == 0)
            answer_results(n, s, &nothing, out);
        else
            transaction_work(n, s->transaction ? s->transaction : transaction_begin(n, s, out),
                             &ops, out);
    }
}

static void interrupt(struct twopc *n, struct client *s, struct out *out)
{
    enum interruption due = s->due;
    s->due = INTERRUPT_NONE;
    if (due == INTERRUPT_ERROR) {
        abort_for(n, s, "it was rejected before it could run", out);
        return;
    }
    if (s->transaction)
        transaction_abort(n, s->transaction, TWOPC__REASON__ROLLED_BACK, NODE_NONE, "", out);
    leave(s);
}

/* One more transaction than there may be waits until one is over. */
static bool may_start(const struct twopc *n, const struct client *s)
{
    return s->first && !s->busy && (s->explicit || n->n_transactions < TRANSACTIONS_MAX);
}

void port_go_on(struct twopc *n, struct out *out)
{
    while (n->turns && out_has_room(out)) {
        n->turns = false;
        for (struct client *s = n->clients; s; s = s->next) {
            if (!s->due && !may_start(n, s))
                continue;
            if (!out_has_room(out)) {
                n->turns = true;
                break;
            }
            if (s->due) {
                interrupt(n, s, out);
                n->turns = true;
                continue;
            }
            s->busy = true;
            if (s->first->told.verb == VERB_BEGIN)
                begin(n, s, out);
            else if (s->first->told.verb == VERB_DATA)
                work(n, s, out);
            else
                end(n, s, out);
        }
    }
}

void port_worked(struct twopc *n, struct transaction *t, struct out *out)
{
    const char *error = n->rules.commit_after_error ? NULL : failed_operation(t, out);
    if (error)
        fail_request(n, t->client, error, out);
    else if (t->client->explicit)
        answer_results(n, t->client, t, out);
    else
        transaction_commit(n, t, out);
}

void port_decided(struct twopc *n, struct transaction *t, const char *why, struct out *out)
{
    struct client *s = t->client;
    n->turns = true;
    if (!s)
        return;
    s->transaction = NULL;
    t->client = NULL;
    bool asked = s->busy, ends = asked && s->first->told.verb != VERB_DATA;
    if (s->explicit && !ends) {
        s->failed = true;
        (void)snprintf(s->why, sizeof s->why, "%s", why);
    }
    if (ends)
        leave(s);
    if (ends && (!why || s->first->told.verb == VERB_ROLLBACK))
        answer_ok(n, s, out);
    else if (asked && why)
        answer_error(n, s, "ABORTED", why, out);
    else if (asked)
        answer_results(n, s, t, out);
}

/* --- what comes --- */

static enum verb verb_of(const struct asked *asked)
{
    const char *name = asked->command.exec ? "" : asked->call.kind->name;
    return strcmp(name, "begin") == 0      ? VERB_BEGIN
           : strcmp(name, "commit") == 0   ? VERB_COMMIT
           : strcmp(name, "rollback") == 0 ? VERB_ROLLBACK
                                           : VERB_DATA;
}

/* As its client sees it: what came before and waits yet may begin a transaction, or end it. */
static struct told tell(struct client *s, enum verb verb, uint64_t request)
{
    if (verb == VERB_BEGIN && !s->since)
        s->since = request;
    struct told told = {s->id, request, s->since, verb};
    if (verb == VERB_COMMIT || verb == VERB_ROLLBACK)
        s->since = 0;
    return told;
}

static struct request *copy_request(struct twopc *n, const struct asked *asked)
{
    const struct machine_command *c = &asked->command;
    size_t head = sizeof(struct request) + c->n_calls * sizeof(((struct request *)0)->calls[0]);
    size_t size = head;
    for (uint32_t i = 0; i < c->n_calls; i++)
        size += c->calls[i].reply.len + c->calls[i].frame.len;
    struct request *r = twopc_alloc(n, size);
    uint8_t *at = (uint8_t *)r + head;
    r->exec = c->exec;
    r->resp3 = c->resp3;
    r->n_calls = c->n_calls;
    for (uint32_t i = 0; i < c->n_calls; i++) {
        r->calls[i].answered = c->calls[i].reply.base != NULL;
        struct bytes from = r->calls[i].answered ? c->calls[i].reply : c->calls[i].frame;
        memcpy(at, from.base, from.len);
        r->calls[i].frame = bytes_of(at, from.len);
        at += from.len;
    }
    return r;
}

static void enqueue(struct twopc *n, struct client *s, const struct asked *asked, uint64_t id,
                    struct out *out)
{
    struct operations ops;
    struct request *r = copy_request(n, asked);
    r->told = tell(s, verb_of(asked), id);
    if (r->told.verb == VERB_DATA)
        read_calls(r, &ops);
    else
        ops.n = 0;
    told_invoke(&r->told, &ops, out);
    if (s->last)
        s->last->next = r;
    else
        s->first = r;
    s->last = r;
    s->n++;
    n->turns = true;
}

/* Needs no memory, so it also works when the client's queue is full. */
static void interrupt_in_turn(struct twopc *n, struct client *s, enum interruption how)
{
    enum interruption *at = s->last ? &s->last->then : &s->due;
    *at = how > *at ? how : *at;
    s->since = how == INTERRUPT_RESET ? 0 : s->since;
    n->turns = true;
}

void port_request(struct twopc *n, const struct input *in, struct out *out)
{
    static const char full[] = "-ERR too many requests are waiting, try again\r\n";
    const struct key_time any = {0}; /* There are no keys that end. */
    client_id client = in->request.client;
    struct asked asked;
    if (!connections_request(&n->connections, NULL, in, any, out, &asked)) {
        struct client *known = find_client(n, client);
        if (known && asked.failed)
            interrupt_in_turn(n, known, INTERRUPT_ERROR);
        else if (known && asked.reset && !n->rules.reset_keeps_transaction)
            interrupt_in_turn(n, known, INTERRUPT_RESET);
        return;
    }
    struct client *s = get_client(n, client);
    if (s->n < REQUESTS_MAX && twopc_has_room(n)) {
        enqueue(n, s, &asked, in->request.id, out);
        return;
    }
    out_reply_now(out, client, in->request.id, out_bytes(out, bytes_str(full)));
    interrupt_in_turn(n, s, INTERRUPT_ERROR);
}

void port_disconnect(struct twopc *n, client_id client, struct out *out)
{
    struct client **at = &n->clients;
    connections_close(&n->connections, client);
    while (*at && (*at)->id != client)
        at = &(*at)->next;
    struct client *s = *at;
    if (!s)
        return;
    *at = s->next;
    struct transaction *t = s->transaction;
    if (t)
        t->client = NULL;
    if (t && t->state == TRANSACTION_OPEN) /* Else it ends as it is decided. */
        transaction_abort(n, t, TWOPC__REASON__ROLLED_BACK, NODE_NONE, "", out);
    while (s->first)
        drop_first(n, s);
    memory_free(n->memory, s);
}

const char *port_order(struct twopc *n, const struct input *in, struct out *out)
{
    struct input request;
    if (!order_request(in, n->asked + 1, &request, out))
        return "ask takes a Redis command, for example: ask INCRBY a 7";
    n->asked++;
    port_request(n, &request, out);
    return NULL;
}
