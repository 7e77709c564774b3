/* A caller asks replicas to read or to save a value. Where it is to ask several, it asks all of
 * them at the same moment, so that one sees how differently they answer. */
#include "protocols/caller/caller.h"

#include "base/check.h"
#include "caller.pb-c.h"
#include "codec/resp.h"
#include "core/settings.h"
#include "schema_caller.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum {
    TEXT_MAX = 64,
    NODES_MAX = 16,
    WAITING_MAX = 256,
    SERVICE = 1, /* The instance that is asked. */
};

struct words {
    char of[TEXT_MAX];
};

struct waiting { /* For one answer. */
    uint64_t id;
    uint32_t number;
    node_id node;
    bool saves;
    struct words key, value;
    nsec since;
};

struct caller {
    const Caller__Settings *settings;
    const node_id *others;
    uint32_t n_others;
    node_id self;
    nsec now;
    nsec next; /* When it asks by itself. */
    uint32_t number;
    uint64_t id;
    struct waiting waiting[WAITING_MAX]; /* The oldest first. */
    uint32_t n;
    uint32_t asked;
    uint32_t ended[3]; /* By outcome. */
};

struct nodes {
    node_id all[NODES_MAX];
    uint32_t n;
};

/* --- settings --- */

static void defaults(ProtobufCMessage *settings)
{
    Caller__Settings *s = (Caller__Settings *)settings;
    s->every_ms = 300;
    s->saves = 40;
    s->patience_ms = 3000;
}

/* "n5,n10" */
static bool read_nodes(struct bytes text, struct nodes *into)
{
    const uint8_t *at = text.base, *end = text.base + text.len;
    into->n = 0;
    while (at < end) {
        const uint8_t *comma = memchr(at, ',', (size_t)(end - at));
        const uint8_t *stop = comma ? comma : end;
        int64_t id;
        if (*at != 'n' || into->n == NODES_MAX ||
            !resp_number(bytes_of(at + 1, (size_t)(stop - at) - 1), &id) || id < 1 ||
            id > UINT32_MAX)
            return false;
        into->all[into->n++] = (node_id)id;
        at = comma ? comma + 1 : end;
    }
    return true;
}

static bool accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    enum { HOUR_MS = 3600 * 1000 };
    const Caller__Settings *s = (const Caller__Settings *)settings;
    struct nodes nodes;
    if (!read_nodes(bytes_str(s->nodes), &nodes)) {
        (void)snprintf(why, size, "nodes must list at most 16 nodes, such as 'n5,n10', not '%.40s'",
                       s->nodes);
        return false;
    }
    return settings_within("every_ms", s->every_ms, 0, HOUR_MS, why, size) &&
           settings_within("saves", s->saves, 0, 100, why, size) &&
           settings_within("patience_ms", s->patience_ms, 1, HOUR_MS, why, size);
}

/* --- questions --- */

static ProtobufCBinaryData binary(const struct words *w)
{
    return (ProtobufCBinaryData){strlen(w->of), (uint8_t *)(uintptr_t)w->of};
}

static void tell(struct caller *c, uint32_t i, Caller__Outcome outcome, struct out *out)
{
    const struct waiting *w = &c->waiting[i];
    Caller__Told m = CALLER__TOLD__INIT;
    m.number = w->number;
    m.replica = w->node;
    m.saves = w->saves;
    m.key = binary(&w->key);
    m.value = binary(&w->value);
    m.outcome = outcome;
    m.took_ns = c->now - w->since;
    out_trace(out, &m.base);
    c->ended[outcome]++;
    c->n--;
    memmove(c->waiting + i, c->waiting + i + 1, (c->n - i) * sizeof *c->waiting);
}

static void ask_one(struct caller *c, const struct waiting *question, struct out *out)
{
    uint8_t room[3 * (TEXT_MAX + RESP_HEADER_MAX)];
    struct resp_writer w = {.base = room, .cap = sizeof room};
    if (c->n == WAITING_MAX)
        tell(c, 0, CALLER__OUTCOME__SILENT, out);
    resp_array(&w, question->saves ? 3 : 2);
    resp_bulk(&w, bytes_str(question->saves ? "SET" : "GET"));
    resp_bulk(&w, bytes_str(question->key.of));
    if (question->saves)
        resp_bulk(&w, bytes_str(question->value.of));
    CHECK(!w.full);
    c->waiting[c->n] = *question;
    c->waiting[c->n++].id = ++c->id;
    c->asked++;
    out_ask(out, question->node, SERVICE, c->id, out_bytes(out, bytes_of(w.base, w.len)));
}

static void ask(struct caller *c, const struct nodes *nodes, struct waiting question,
                struct out *out)
{
    Caller__Asks m = CALLER__ASKS__INIT;
    question.number = m.number = ++c->number;
    question.since = c->now;
    m.n_replicas = nodes->n;
    m.replicas = (uint32_t *)(uintptr_t)nodes->all;
    m.saves = question.saves;
    m.key = binary(&question.key);
    m.value = binary(&question.value);
    out_trace(out, &m.base);
    for (uint32_t i = 0; i < nodes->n; i++) {
        question.node = nodes->all[i];
        ask_one(c, &question, out);
    }
}

/* A place to meet, that nobody saves twice: of four callers in a row each has its own. */
static void invent(const struct caller *c, struct words *into)
{
    enum { APART = 4, PLACES = 40 };
    static const char *const places[PLACES] = {
        "pier", "park", "mill", "dock", "inn",  "cafe", "lake", "port", "hill",  "farm",
        "gate", "well", "quay", "cove", "bay",  "barn", "camp", "cave", "dam",   "pool",
        "spa",  "gym",  "pub",  "shop", "yard", "hall", "arch", "dune", "ford",  "glen",
        "hut",  "isle", "mall", "moor", "nook", "oak",  "pond", "reef", "tower", "wharf"};
    uint32_t i = c->number * APART + c->self % APART, round = i / PLACES;
    if (round == 0)
        (void)snprintf(into->of, TEXT_MAX, "%s", places[i]);
    else
        (void)snprintf(into->of, TEXT_MAX, "%s%" PRIu32, places[i % PLACES], round + 1);
}

static void ask_by_itself(struct caller *c, struct out *out)
{
    struct waiting question = {.saves = out_random(out, 100) < c->settings->saves, .key = {"x"}};
    struct nodes nodes;
    (void)read_nodes(bytes_str(c->settings->nodes), &nodes);
    if (nodes.n == 0)
        nodes = (struct nodes){{c->others[out_random(out, c->n_others)]}, 1};
    if (question.saves)
        invent(c, &question.value);
    ask(c, &nodes, question, out);
}

/* --- answers --- */

static void on_answer(struct caller *c, const struct input *in, struct out *out)
{
    struct bytes body = in->answer.body;
    uint32_t i = 0;
    while (i < c->n && c->waiting[i].id != in->answer.id)
        i++;
    if (i == c->n || body.len == 0)
        return;
    struct waiting *w = &c->waiting[i];
    if (!w->saves && body.base[0] == '$') { /* "$1", a line end, and the value */
        const uint8_t *line = memchr(body.base, '\n', body.len);
        size_t left = line ? body.len - (size_t)(line + 1 - body.base) : 0;
        int len = left > 2 ? (int)left - 2 : 0;
        (void)snprintf(w->value.of, TEXT_MAX, "%.*s", len, (const char *)(line ? line + 1 : line));
    }
    tell(c, i, body.base[0] == '-' ? CALLER__OUTCOME__REFUSED : CALLER__OUTCOME__ANSWERED, out);
}

/* --- orders --- */

static bool read_text(struct bytes word, struct words *into)
{
    if (word.len == 0 || word.len >= TEXT_MAX)
        return false;
    (void)snprintf(into->of, TEXT_MAX, "%.*s", (int)word.len, (const char *)word.base);
    return true;
}

/* "ask n3,n8 SET x 2" */
static void on_order(struct caller *c, const struct input *in, struct out *out)
{
    const struct bytes *words = in->order.words;
    uint32_t n = in->order.n;
    struct waiting question = {.saves = n == 4};
    struct nodes nodes;
    bool fits = (n == 3 || n == 4) && read_nodes(words[0], &nodes) && nodes.n > 0 &&
                resp_word_is(words[1], n == 4 ? "SET" : "GET") &&
                read_text(words[2], &question.key) &&
                (n == 3 || read_text(words[3], &question.value));
    if (fits) {
        ask(c, &nodes, question, out);
        return;
    }
    Caller__OrderRefused m = CALLER__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t) "expected nodes and a command, such as: ask n3,n8 SET x 2";
    m.number = in->order.number;
    out_trace(out, &m.base);
}

/* --- the step --- */

static void plan(struct caller *c, struct out *out)
{
    nsec mean = c->settings->every_ms * NSEC_PER_MS;
    c->next = mean && c->n_others ? c->now + mean / 2 + out_random(out, mean) : NSEC_NEVER;
}

static void init(void *core, const struct core_config *config)
{
    struct caller *c = core;
    c->settings = (const Caller__Settings *)config->settings;
    c->others = config->others;
    c->n_others = config->n_others;
    c->self = config->self;
    c->next = NSEC_NEVER;
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct caller *c = core;
    c->now = in->now;
    if (in->kind == INPUT_SETTINGS)
        c->settings = (const Caller__Settings *)in->settings;
    if (in->kind == INPUT_START || in->kind == INPUT_SETTINGS)
        plan(c, out);
    else if (in->kind == INPUT_ANSWER)
        on_answer(c, in, out);
    else if (in->kind == INPUT_ORDER)
        on_order(c, in, out);
    while (c->n > 0 && c->now >= c->waiting[0].since + c->settings->patience_ms * NSEC_PER_MS)
        tell(c, 0, CALLER__OUTCOME__SILENT, out);
    if (c->now >= c->next) {
        ask_by_itself(c, out);
        plan(c, out);
    }
}

static nsec deadline(const void *core)
{
    const struct caller *c = core;
    nsec patience = c->settings->patience_ms * NSEC_PER_MS;
    nsec gives_up = c->n > 0 ? c->waiting[0].since + patience : NSEC_NEVER;
    return gives_up < c->next ? gives_up : c->next;
}

static void view(const void *core, struct out *out)
{
    const struct caller *c = core;
    Caller__NodeView m = CALLER__NODE_VIEW__INIT;
    m.name = c->settings->name;
    m.asked = c->asked;
    m.answered = c->ended[CALLER__OUTCOME__ANSWERED];
    m.refused = c->ended[CALLER__OUTCOME__REFUSED];
    m.silent = c->ended[CALLER__OUTCOME__SILENT];
    out_view(out, &m.base);
}

static void check(const void *core)
{
    const struct caller *c = core;
    CHECK(c->n <= WAITING_MAX);
    for (uint32_t i = 1; i < c->n; i++)
        CHECK(c->waiting[i - 1].since <= c->waiting[i].since);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &caller__asks__descriptor,
    &caller__told__descriptor,
    &caller__order_refused__descriptor,
    NULL,
};
static const char *const orders[] = {"ask", NULL};

const struct core_ops caller_ops = {
    .name = "caller",
    .summary = "clients that send each request to several replicas of a register",
    .usual_nodes = 1,
    .size = sizeof(struct caller),
    .message = &caller__message__descriptor,
    .settings = &caller__settings__descriptor,
    .view_type = &caller__node_view__descriptor,
    .traces = traces,
    .orders = orders,
    .schema = schema_caller,
    .defaults = defaults,
    .accept = accept,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = view,
    .check = check,
};
