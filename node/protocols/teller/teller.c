/* A teller has one transaction under way: a few commands, each asked once the one before it is
 * answered and some time has passed. What is refused it rolls back; what is not answered it gives
 * up, and then nobody here knows whether it happened. */
#include "base/check.h"
#include "codec/resp.h"
#include "core/core.h"
#include "core/settings.h"
#include "schema_teller.h"
#include "teller.pb-c.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum {
    COMMANDS_MAX = 12,
    TEXT_MAX = 96,
    ACCOUNTS_MAX = 64,
    SERVICE = 1, /* The instance that is asked. */
};

struct text {
    char of[TEXT_MAX];
};

struct teller {
    const Teller__Settings *settings;
    node_id first; /* Whom it asks, if nobody else is named. */
    nsec now;
    nsec next; /* When it begins by itself. */

    uint32_t number;
    uint32_t ended[3]; /* By outcome. */
    node_id asks;
    struct text commands[COMMANDS_MAX], answers[COMMANDS_MAX];
    uint32_t n; /* 0: it does nothing. */
    uint32_t at;
    bool waits; /* For the answer to command `at`. */
    nsec due;   /* When it asks, or gives up. */
    nsec since;
    uint64_t asked;
};

static void defaults(ProtobufCMessage *settings)
{
    Teller__Settings *s = (Teller__Settings *)settings;
    s->every_ms = 300;
    s->think_ms = 30;
    s->accounts = (char *)(uintptr_t) "a b c";
    s->most = 20;
    s->looks = 20;
    s->patience_ms = 5000;
}

/* Accounts as the setting has them, between blanks. */
static uint32_t split(const char *text, struct bytes all[ACCOUNTS_MAX])
{
    uint32_t n = 0;
    for (text += strspn(text, " "); *text && n < ACCOUNTS_MAX; text += strspn(text, " ")) {
        all[n++] = bytes_of(text, strcspn(text, " "));
        text += all[n - 1].len;
    }
    return n;
}

static bool accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    enum { HOUR_MS = 3600 * 1000 };
    struct bytes all[ACCOUNTS_MAX];
    const Teller__Settings *s = (const Teller__Settings *)settings;
    uint32_t n = split(s->accounts, all);
    bool fits = n >= 2;
    for (uint32_t i = 0; i < n; i++)
        fits = fits && all[i].len <= TEXT_MAX / 2;
    if (!fits)
        (void)snprintf(why, size, "accounts must list at least two short names, such as 'a b c'");
    return fits && settings_within("every_ms", s->every_ms, 0, HOUR_MS, why, size) &&
           settings_within("think_ms", s->think_ms, 0, HOUR_MS, why, size) &&
           settings_within("most", s->most, 1, 1000000, why, size) &&
           settings_within("looks", s->looks, 0, 100, why, size) &&
           settings_within("patience_ms", s->patience_ms, 1, HOUR_MS, why, size);
}

/* --- a transaction --- */

__attribute__((format(printf, 2, 3))) static void add(struct teller *t, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    CHECK(t->n < COMMANDS_MAX);
    (void)vsnprintf(t->commands[t->n++].of, TEXT_MAX, format, args);
    va_end(args);
}

static ProtobufCBinaryData *texts(const struct text *all, uint32_t n, struct out *out)
{
    ProtobufCBinaryData *into = out_alloc(out, n * sizeof *into);
    CHECK(into);
    for (uint32_t i = 0; i < n; i++)
        into[i] = (ProtobufCBinaryData){strlen(all[i].of), (uint8_t *)(uintptr_t)all[i].of};
    return into;
}

static nsec about(uint32_t ms, struct out *out)
{
    return ms ? out_random(out, (nsec)2 * ms * NSEC_PER_MS) : 0;
}

static void begin(struct teller *t, node_id asks, struct out *out)
{
    Teller__Begins m = TELLER__BEGINS__INIT;
    t->asks = asks;
    t->at = 0;
    t->waits = false;
    t->since = t->due = t->now;
    m.number = ++t->number;
    m.n_commands = t->n;
    m.commands = texts(t->commands, t->n, out);
    out_trace(out, &m.base);
}

static void ask(struct teller *t, const char *line, struct out *out)
{
    uint8_t room[4 * TEXT_MAX + 64];
    struct resp_writer w = {.base = room, .cap = sizeof room};
    CHECK(resp_inline_size(strlen(line)) <= sizeof room);
    if (resp_inline(bytes_str(line), &w) > 0)
        out_ask(out, t->asks, SERVICE, ++t->asked, out_bytes(out, bytes_of(w.base, w.len)));
}

static void end(struct teller *t, Teller__Outcome outcome, struct out *out)
{
    Teller__Ends m = TELLER__ENDS__INIT;
    m.number = t->number;
    m.outcome = outcome;
    m.took_ns = t->now - t->since;
    m.n_answers = t->at;
    m.answers = texts(t->answers, t->at, out);
    out_trace(out, &m.base);
    t->ended[outcome]++;
    t->n = 0;
    t->next = t->settings->every_ms ? t->now + about(t->settings->every_ms, out) : NSEC_NEVER;
}

static bool is_last(const struct teller *t)
{
    return t->at + 1 == t->n;
}

/* Whoever is asked has what was begun here: the rest of it must not be taken for something new. */
static void give_up(struct teller *t, Teller__Outcome outcome, struct out *out)
{
    if (t->n > 1)
        ask(t, "ROLLBACK", out);
    end(t, outcome, out);
}

static void on_answer(struct teller *t, const struct input *in, struct out *out)
{
    if (!t->waits || in->answer.id != t->asked)
        return;
    struct bytes body = in->answer.body;
    while (body.len > 0 && (body.base[body.len - 1] == '\n' || body.base[body.len - 1] == '\r'))
        body.len--;
    (void)snprintf(t->answers[t->at].of, TEXT_MAX, "%.*s", (int)body.len, (const char *)body.base);
    bool refused = body.len > 0 && body.base[0] == '-', last = is_last(t);
    t->waits = false;
    t->at++;
    if (refused && !last)
        give_up(t, TELLER__OUTCOME__ABORTED, out);
    else if (last)
        end(t, refused ? TELLER__OUTCOME__ABORTED : TELLER__OUTCOME__COMMITTED, out);
    else
        t->due = t->now + about(t->settings->think_ms, out);
}

/* --- by itself --- */

static void draw(struct teller *t, struct out *out)
{
    struct bytes all[ACCOUNTS_MAX];
    uint32_t n = split(t->settings->accounts, all);
    uint32_t from = (uint32_t)out_random(out, n), to = (uint32_t)out_random(out, n - 1);
    to += to >= from;
    int from_len = (int)all[from].len, to_len = (int)all[to].len;
    const char *a = (const char *)all[from].base, *b = (const char *)all[to].base;
    add(t, "BEGIN");
    if (out_random(out, 100) < t->settings->looks) {
        add(t, "GET %.*s", from_len, a);
        add(t, "GET %.*s", to_len, b);
    } else {
        unsigned amount = 1 + (unsigned)out_random(out, t->settings->most);
        add(t, "DECRBY %.*s %u", from_len, a, amount);
        add(t, "INCRBY %.*s %u", to_len, b, amount);
    }
    add(t, "COMMIT");
    begin(t, t->first, out);
}

/* --- by order --- */

/* "b=20" */
static bool read_part(struct bytes word, struct bytes *to, int64_t *amount)
{
    const uint8_t *equals = memchr(word.base, '=', word.len);
    if (!equals || equals == word.base || equals - word.base > TEXT_MAX / 2)
        return false;
    *to = bytes_of(word.base, (size_t)(equals - word.base));
    return resp_number(bytes_of(equals + 1, word.len - to->len - 1), amount) && *amount > 0 &&
           *amount <= INT32_MAX;
}

/* "pay a b=20 c=10": a pays 30. */
static const char *pay(struct teller *t, const struct input *in, struct out *out)
{
    const struct bytes *words = in->order.words;
    struct bytes to;
    int64_t amount, sum = 0;
    bool fits = in->order.n > 1 && in->order.n + 2 <= COMMANDS_MAX && words[0].len <= TEXT_MAX / 2;
    for (uint32_t i = 1; fits && i < in->order.n; i++, sum += amount)
        if (!(fits = read_part(words[i], &to, &amount)))
            break;
    if (!fits)
        return "expected a payer and the amount for each payee, such as: pay a b=20 c=10";
    add(t, "BEGIN");
    add(t, "DECRBY %.*s %" PRId64, (int)words[0].len, (const char *)words[0].base, sum);
    for (uint32_t i = 1; i < in->order.n && read_part(words[i], &to, &amount); i++)
        add(t, "INCRBY %.*s %" PRId64, (int)to.len, (const char *)to.base, amount);
    add(t, "COMMIT");
    begin(t, t->first, out);
    return NULL;
}

/* "ask n2 GET a" */
static const char *ask_one(struct teller *t, const struct input *in, struct out *out)
{
    const struct bytes *words = in->order.words;
    int64_t node = 0;
    char line[TEXT_MAX] = "";
    size_t len = 0;
    bool named = in->order.n > 1 && words[0].len > 1 && words[0].base[0] == 'n' &&
                 resp_number(bytes_of(words[0].base + 1, words[0].len - 1), &node);
    for (uint32_t i = 1; i < in->order.n && len < sizeof line; i++)
        len += (size_t)snprintf(line + len, sizeof line - len, "%s%.*s", i > 1 ? " " : "",
                                (int)words[i].len, (const char *)words[i].base);
    if (!named || node < 1 || node > UINT32_MAX || len >= sizeof line)
        return "expected a node and a command, such as: ask n2 GET a";
    add(t, "%s", line);
    begin(t, (node_id)node, out);
    return NULL;
}

static void on_order(struct teller *t, const struct input *in, struct out *out)
{
    const char *why = t->n > 0                              ? "it has a transaction under way"
                      : !t->first                           ? "there is nobody to ask"
                      : resp_word_is(in->order.verb, "ask") ? ask_one(t, in, out)
                                                            : pay(t, in, out);
    if (!why)
        return;
    Teller__OrderRefused m = TELLER__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}

/* --- the step --- */

static void wake(struct teller *t, struct out *out)
{
    if (t->n == 0) {
        if (t->now >= t->next)
            draw(t, out);
    } else if (t->now >= t->due && t->waits) {
        give_up(t, TELLER__OUTCOME__UNKNOWN, out);
    } else if (t->now >= t->due) {
        t->waits = true;
        t->due = t->now + t->settings->patience_ms * NSEC_PER_MS;
        ask(t, t->commands[t->at].of, out);
    }
}

static void use_settings(struct teller *t, const ProtobufCMessage *settings, struct out *out)
{
    t->settings = (const Teller__Settings *)settings;
    t->next =
        t->settings->every_ms && t->first ? t->now + about(t->settings->every_ms, out) : NSEC_NEVER;
}

static void init(void *core, const struct core_config *config)
{
    struct teller *t = core;
    t->settings = (const Teller__Settings *)config->settings;
    t->first = config->n_others ? config->others[0] : NODE_NONE;
    t->next = NSEC_NEVER;
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct teller *t = core;
    t->now = in->now;
    if (in->kind == INPUT_START)
        use_settings(t, (const ProtobufCMessage *)t->settings, out);
    else if (in->kind == INPUT_SETTINGS)
        use_settings(t, in->settings, out);
    else if (in->kind == INPUT_ANSWER)
        on_answer(t, in, out);
    else if (in->kind == INPUT_ORDER)
        on_order(t, in, out);
    else if (in->kind == INPUT_LINK && !in->link.up && t->n > 0 && in->link.peer == t->asks)
        end(t, t->waits && is_last(t) ? TELLER__OUTCOME__UNKNOWN : TELLER__OUTCOME__ABORTED, out);
    wake(t, out);
}

static nsec deadline(const void *core)
{
    const struct teller *t = core;
    return t->n > 0 ? t->due : t->next;
}

static void view(const void *core, struct out *out)
{
    const struct teller *t = core;
    Teller__NodeView m = TELLER__NODE_VIEW__INIT;
    m.number = t->number;
    if (t->waits && t->n > 0)
        m.waits_for = texts(&t->commands[t->at], 1, out)[0];
    m.committed = t->ended[TELLER__OUTCOME__COMMITTED];
    m.aborted = t->ended[TELLER__OUTCOME__ABORTED];
    m.unknown = t->ended[TELLER__OUTCOME__UNKNOWN];
    out_view(out, &m.base);
}

static void check(const void *core)
{
    const struct teller *t = core;
    CHECK(t->n <= COMMANDS_MAX);
    CHECK(t->n == 0 || t->at < t->n);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &teller__begins__descriptor,
    &teller__ends__descriptor,
    &teller__order_refused__descriptor,
    NULL,
};
static const char *const orders[] = {"pay", "ask", NULL};

const struct core_ops teller_ops = {
    .name = "teller",
    .summary = "bank clients that run interactive transactions, pausing between BEGIN and COMMIT",
    .usual_nodes = 1,
    .size = sizeof(struct teller),
    .message = &teller__message__descriptor,
    .settings = &teller__settings__descriptor,
    .view_type = &teller__node_view__descriptor,
    .traces = traces,
    .orders = orders,
    .schema = schema_teller,
    .defaults = defaults,
    .accept = accept,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = view,
    .check = check,
};
