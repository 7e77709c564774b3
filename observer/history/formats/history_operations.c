/* Builds operations from history entries in the formats of Jepsen, Knossos, Maelstrom and
 * Porcupine. */
#include "history/formats/history_inner.h"

#include "base/must.h"
#include "timeline/schema/text.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DRAINED_MAX = 1 << 20 };

enum shape {
    SHAPE_REGISTER, /* :value holds a value or a [key value] pair. */
    SHAPE_KEYED,    /* :key names the key, and values are strings. */
    SHAPE_QUEUE,
    SHAPE_LOCK, /* A lock is modeled as a register whose value is either "held" or absent. */
};

struct verb {
    const char *name;
    enum action_kind kind;
    enum shape shape;
    enum history_model model; /* The simplest model that supports this operation. */
};

static const struct verb verbs[] = {
    {"read", ACTION_READ, SHAPE_REGISTER, MODEL_REGISTER},
    {"write", ACTION_WRITE, SHAPE_REGISTER, MODEL_REGISTER},
    {"cas", ACTION_CAS, SHAPE_REGISTER, MODEL_CAS},
    {"r", ACTION_READ, SHAPE_REGISTER, MODEL_REGISTER},
    {"w", ACTION_WRITE, SHAPE_REGISTER, MODEL_REGISTER},
    {"get", ACTION_READ, SHAPE_KEYED, MODEL_KV},
    {"put", ACTION_WRITE, SHAPE_KEYED, MODEL_KV},
    {"set", ACTION_WRITE, SHAPE_KEYED, MODEL_KV},
    {"append", ACTION_APPEND, SHAPE_KEYED, MODEL_KV},
    {"del", ACTION_DELETE, SHAPE_KEYED, MODEL_KV},
    {"incr", ACTION_ADD, SHAPE_KEYED, MODEL_KV},
    {"exists", ACTION_EXISTS, SHAPE_KEYED, MODEL_KV},
    {"length", ACTION_LENGTH, SHAPE_KEYED, MODEL_KV},
    {"expire", ACTION_EXPIRE, SHAPE_KEYED, MODEL_KV},
    {"enqueue", ACTION_ENQUEUE, SHAPE_QUEUE, MODEL_QUEUE},
    {"dequeue", ACTION_DEQUEUE, SHAPE_QUEUE, MODEL_QUEUE},
    {"drain", ACTION_DEQUEUE, SHAPE_QUEUE, MODEL_QUEUE},
    {"acquire", ACTION_CAS, SHAPE_LOCK, MODEL_MUTEX},
    {"release", ACTION_CAS, SHAPE_LOCK, MODEL_MUTEX},
};
enum { VERBS = sizeof verbs / sizeof verbs[0] };

const char *excerpt_for_error(const struct history_reader *r, uint32_t value, char into[64])
{
    struct buf b = {0};
    struct bytes text = value ? edn_text(&r->edn, value) : bytes_str("nil");
    text_put(bytes_of(text.base, text.len < 40 ? text.len : 40), &b);
    (void)snprintf(into, 64, "%.*s", (int)(b.len < 60 ? b.len : 60), (const char *)b.base);
    buf_free(&b);
    return into;
}

static bool is_scalar(const struct history_reader *r, uint32_t value)
{
    enum edn_kind k = entry_value_kind(r, value);
    return k == EDN_NUMBER || k == EDN_STRING || k == EDN_KEYWORD || k == EDN_SYMBOL;
}

/* Interns a value with a prefix that marks its type, because "1", :1 and 1 are different values in
 * EDN. */
static uint32_t intern_typed_value(const struct history_reader *r, struct words *w, uint32_t value)
{
    struct buf b = {0};
    enum edn_kind k = entry_value_kind(r, value);
    if (k != EDN_STRING && k != EDN_KEYWORD)
        return words_add(w, edn_text(&r->edn, value));
    buf_append(&b, bytes_str(k == EDN_STRING ? "\"" : ":"));
    buf_append(&b, edn_text(&r->edn, value));
    uint32_t word = words_add(w, buf_bytes(&b));
    buf_free(&b);
    return word;
}

bool parse_entry_key(struct history_reader *r, uint32_t value, uint32_t *key)
{
    struct words *keys = &r->history->keys;
    if (!r->scope && is_scalar(r, value)) {
        *key = intern_typed_value(r, keys, value);
        return true;
    }
    struct buf b = {0};
    bool good = entry_value_kind(r, value) != EDN_NIL;
    if (r->scope) {
        buf_printf(&b, "[");
        good = good && edn_print(&r->edn, r->scope, &b);
        buf_printf(&b, " ");
    }
    good = good && edn_print(&r->edn, value, &b);
    buf_printf(&b, r->scope ? "]" : "");
    *key = good ? words_add(keys, buf_bytes(&b)) : 0;
    buf_free(&b);
    return good ||
           history_parse_error(r, "a key must be a number, a string, a keyword or a vector");
}

/* Parses a key. If there is none, as in a history of a single register or queue, uses the empty
 * string. */
static bool parse_optional_key(struct history_reader *r, uint32_t value, uint32_t *key)
{
    if (value)
        return parse_entry_key(r, value, key);
    *key = words_add(&r->history->keys, bytes_str(""));
    return true;
}

bool report_completion_mismatch(struct history_reader *r, const struct operation *invoked)
{
    return history_parse_error(r, "this completion does not match its invocation on line %llu",
                               (unsigned long long)invoked->invoke_event);
}

bool intern_scalar(const struct history_reader *r, uint32_t value, struct words *words,
                   uint32_t *word)
{
    if (!is_scalar(r, value))
        return false;
    *word = intern_typed_value(r, words, value);
    return true;
}

static bool parse_stored_value(struct history_reader *r, uint32_t value, uint32_t *word)
{
    *word = VALUE_ABSENT;
    if (entry_value_kind(r, value) == EDN_NIL)
        return true;
    return intern_scalar(r, value, &r->history->datatype.words, word) ||
           history_parse_error(r, "a value must be a number, a string, a keyword or nil");
}

bool parse_entry_integer(struct history_reader *r, uint32_t value, int64_t *number)
{
    char text[64];
    char *end;
    struct bytes b = value ? edn_text(&r->edn, value) : bytes_str("");
    (void)snprintf(text, sizeof text, "%.*s", (int)(b.len < 31 ? b.len : 31),
                   b.len ? (const char *)b.base : "");
    errno = 0;
    *number = strtoll(text, &end, 10);
    if (entry_value_kind(r, value) != EDN_NUMBER || *end || errno || b.len > 31)
        return history_parse_error(r, "expected a 64-bit integer, but found '%s'",
                                   excerpt_for_error(r, value, text));
    return true;
}

static const struct verb *find_verb(const struct history_reader *r, uint32_t f)
{
    for (size_t i = 0; i < VERBS; i++)
        if (edn_says(&r->edn, f, verbs[i].name))
            return &verbs[i];
    return NULL;
}

/* --- Invocations --- */

/* Takes the key from either :key or a [key value] pair. */
static bool locate_key_and_value(struct history_reader *r, const struct verb *v, uint32_t *key,
                                 uint32_t *value)
{
    const struct edn *e = &r->edn;
    if (v->shape == SHAPE_KEYED && !*key)
        return history_parse_error(r, ":%s needs a :key", v->name);
    if (v->shape != SHAPE_REGISTER || *key || entry_value_kind(r, *value) != EDN_VECTOR)
        return true;
    uint32_t second = edn_child(e, *value, 1);
    if (v->kind == ACTION_CAS && e->values[*value].n != 2)
        return history_parse_error(
            r, "this form of :cas is not supported; write [old new] or [key [old new]]");
    if (e->values[*value].n != 2 || e->values[*value].is_set)
        return history_parse_error(
            r, "expected a single value or a pair [key value]; lists of values, as in a "
               "broadcast history, are not supported here");
    if (v->kind == ACTION_CAS && entry_value_kind(r, second) != EDN_VECTOR)
        /* The pair is the [old new] argument of a cas, so there is no key to extract. */
        return true;
    *key = edn_child(e, *value, 0);
    *value = second;
    r->tuples = true;
    return true;
}

static bool parse_cas(struct history_reader *r, const struct verb *v, struct action *a,
                      uint32_t value)
{
    const struct edn *e = &r->edn;
    if (v->shape == SHAPE_LOCK) {
        uint32_t held = words_add(&r->history->datatype.words, bytes_str("held"));
        bool acquires = strcmp(v->name, "acquire") == 0;
        a->expected = acquires ? VALUE_ABSENT : held;
        a->value = acquires ? held : VALUE_ABSENT;
        return true;
    }
    if (entry_value_kind(r, value) != EDN_VECTOR || e->values[value].n != 2 ||
        e->values[value].is_set)
        return history_parse_error(r, ":cas needs a pair [old new]");
    return parse_stored_value(r, edn_child(e, value, 0), &a->expected) &&
           parse_stored_value(r, edn_child(e, value, 1), &a->value);
}

static bool parse_written_value(struct history_reader *r, const struct verb *v, uint32_t value,
                                struct action *a)
{
    if (!parse_stored_value(r, value, &a->value))
        return false;
    bool put = strcmp(v->name, "put") == 0; /* For :put, an empty string is the same as no value. */
    if (entry_value_kind(r, value) == EDN_STRING && edn_text(&r->edn, value).len == 0) {
        r->wrote_empty |= !put && v->kind == ACTION_WRITE;
        a->value = put || v->kind == ACTION_APPEND ? VALUE_ABSENT : a->value;
    }
    return true;
}

static bool parse_arguments(struct history_reader *r, const struct verb *v, uint32_t key,
                            uint32_t value, struct action *a)
{
    if (!locate_key_and_value(r, v, &key, &value))
        return false;
    r->bytes |= v->shape == SHAPE_KEYED;
    *a = (struct action){.kind = v->kind};
    /* An unordered queue is checked as a separate queue for each value, so use the enqueued value
     * as the key. */
    if (!parse_optional_key(r, v->kind == ACTION_ENQUEUE && r->unordered ? value : key, &a->key))
        return false;
    switch (v->kind) {
    case ACTION_ENQUEUE:
    case ACTION_WRITE:
    case ACTION_APPEND:
        return parse_written_value(r, v, value, a);
    case ACTION_CAS:
        return parse_cas(r, v, a, value);
    case ACTION_ADD:
        a->by = 1;
        return entry_value_kind(r, value) == EDN_NIL || parse_entry_integer(r, value, &a->by);
    case ACTION_DEQUEUE:
        a->value = strcmp(v->name, "drain") == 0 ? VALUE_ANY : VALUE_ABSENT;
        return true;
    default:
        return true;
    }
}

/* --- Completions --- */

static bool parse_read_result(struct history_reader *r, const struct verb *v, uint32_t key,
                              uint32_t value, struct action *a)
{
    if (v->shape == SHAPE_QUEUE && r->unordered && entry_value_kind(r, value) != EDN_NIL)
        key = value;
    if (key && !parse_entry_key(r, key, &a->key))
        return false;
    a->told = v->shape != SHAPE_REGISTER || entry_value_kind(r, value) != EDN_NIL;
    /* Some tests record a read without a result as nil, so that read alone cannot fail a history.
     */
    r->history->unread += !a->told;
    return parse_stored_value(r, value, &a->value);
}

/* Parses the arguments that a completion repeats. As in Knossos, they override the invocation's
 * arguments. For :put and :set, a mismatch is an error instead, because the store may have returned
 * the old value. */
static bool parse_repeated_arguments(struct history_reader *r, const struct verb *v, uint32_t value,
                                     struct action *a)
{
    static const char *const acknowledgments[] = {"ok", "OK", NULL};
    if (v->kind == ACTION_CAS)
        return entry_value_kind(r, value) != EDN_VECTOR || parse_cas(r, v, a, value);
    if (!is_scalar(r, value) || matches_any_name(r, value, acknowledgments) ||
        edn_is(&r->edn, value, EDN_SYMBOL, "true"))
        return true;
    uint32_t invoked = a->value;
    if ((r->unordered && !parse_entry_key(r, value, &a->key)) ||
        !parse_written_value(r, v, value, a))
        return false;
    return v->shape != SHAPE_KEYED || a->value == invoked ||
           history_parse_error(
               r, "this :%s completes with a different value than it was invoked with", v->name);
}

static bool parse_result(struct history_reader *r, const struct verb *v, uint32_t key,
                         uint32_t value, struct action *a)
{
    if (v->shape == SHAPE_REGISTER && !locate_key_and_value(r, v, &key, &value))
        return false;
    if (v->kind == ACTION_READ || v->kind == ACTION_DEQUEUE)
        return parse_read_result(r, v, key, value, a);
    if (key && !parse_entry_key(r, key, &a->key))
        return false;
    if (v->kind == ACTION_CAS) {
        a->told = true;
        a->number = 1;
    }
    if (v->kind == ACTION_CAS || v->kind == ACTION_WRITE || v->kind == ACTION_ENQUEUE)
        return parse_repeated_arguments(r, v, value, a);
    a->told = v->kind != ACTION_EXPIRE && entry_value_kind(r, value) == EDN_NUMBER;
    return !a->told || parse_entry_integer(r, value, &a->number);
}

/* Splits one step of a transaction, such as [:set "k" "v"], into its verb, key and value. Returns
 * NULL on a parse error. */
static const struct verb *split_micro_operation(struct history_reader *r, uint32_t one,
                                                uint32_t *key, uint32_t *value)
{
    char text[64];
    const struct edn *e = &r->edn;
    *key = edn_child(e, one, 1);
    *value = edn_child(e, one, 2);
    const struct verb *v = find_verb(r, edn_child(e, one, 0));
    if (entry_value_kind(r, one) == EDN_VECTOR && v && *key &&
        (v->shape == SHAPE_KEYED || v->shape == SHAPE_REGISTER))
        return v;
    (void)history_parse_error(
        r, "unknown micro-operation '%s'; expected one like [:get \"k\" nil] or [:set \"k\" \"v\"]",
        excerpt_for_error(r, entry_value_kind(r, one) == EDN_VECTOR ? edn_child(e, one, 0) : one,
                          text));
    return NULL;
}

/* Parses a transaction's invocation, or its completion if `answer` is set. A completion may reorder
 * plain reads and writes. Other steps must keep their positions, because the completion does not
 * repeat their arguments. */
static bool parse_transaction(struct history_reader *r, const struct history_entry *s,
                              struct operation *o, bool answer)
{
    const struct edn *e = &r->edn;
    uint32_t one =
        entry_value_kind(r, s->value) == EDN_VECTOR ? e->values[s->value].first : s->value;
    if (!one)
        return history_parse_error(r, "a :txn needs a :value");
    for (uint32_t i = 0; i < o->n; i++, one = e->values[one].next) {
        uint32_t key, value;
        struct action *a = &o->actions[i];
        const struct action asked = *a;
        const struct verb *v = split_micro_operation(r, one, &key, &value);
        if (!v)
            return false;
        bool plain = v->kind <= ACTION_WRITE && asked.kind <= ACTION_WRITE;
        uint32_t named = 0;
        if (answer && !parse_entry_key(r, key, &named))
            return false;
        bool moved = answer && (v->kind != asked.kind || named != asked.key);
        if (moved && !plain)
            return report_completion_mismatch(r, o);
        if ((!answer || moved) && !parse_arguments(r, v, key, value, a))
            return false;
        if (answer && !parse_result(r, v, key, value, a))
            return false;
    }
    return true;
}

/* --- Operations --- */

static bool widen_model(struct history_reader *r, enum history_model least)
{
    enum history_model now = r->model;
    if (now != MODEL_UNKNOWN && !history_model_has(least, now) && !history_model_has(now, least))
        return history_parse_error(r, "a history cannot mix %s operations with %s operations",
                                   history_model_name(now), history_model_name(least));
    r->model = least > now ? least : now;
    return true;
}

static struct operation *parse_invocation(struct history_reader *r, const struct history_entry *s)
{
    char text[64];
    if (r->format)
        return r->format->parse_invocation(r, s);
    bool txn = edn_says(&r->edn, s->f, "txn") || is_transaction(r, s->value);
    const struct verb *v = txn ? NULL : find_verb(r, s->f);
    uint32_t n = txn && entry_value_kind(r, s->value) == EDN_VECTOR ? r->edn.values[s->value].n : 1;
    if (!v && !txn) {
        (void)history_parse_error(
            r,
            "unknown operation ':%s'; expected read, write, cas, get, put, set, append, del, "
            "incr, exists, length, enqueue, dequeue, drain, acquire, release or txn",
            excerpt_for_error(r, s->f, text));
        return NULL;
    }
    if (!widen_model(r, txn ? MODEL_KV : v->model))
        return NULL;
    struct operation *o = operation_new(n);
    if (n > 0 && (txn ? parse_transaction(r, s, o, false)
                      : parse_arguments(r, v, s->key, s->value, &o->actions[0])))
        return o;
    if (n == 0)
        (void)history_parse_error(r, "a :txn needs at least one micro-operation");
    free(o);
    return NULL;
}

static bool add_operation(struct history_reader *r, struct operation *o)
{
    operations_add(&r->history->operations, o);
    r->any = true;
    return r->history->operations.n <= HISTORY_OPERATIONS_MAX ||
           history_parse_error(r, "the history exceeds the limit of %d operations",
                               HISTORY_OPERATIONS_MAX);
}

/* Returns the entry's :time, or 0 if it has none. */
static uint64_t entry_time_ns(const struct history_reader *r, const struct history_entry *s)
{
    struct bytes b =
        entry_value_kind(r, s->time) == EDN_NUMBER ? edn_text(&r->edn, s->time) : bytes_str("");
    char text[24];
    (void)snprintf(text, sizeof text, "%.*s", (int)(b.len < 23 ? b.len : 23),
                   b.len ? (const char *)b.base : "");
    return strtoull(text, NULL, 10);
}

static bool handle_invocation(struct history_reader *r, const struct history_entry *s,
                              uint32_t client, uint64_t at)
{
    if (r->open[client])
        return history_parse_error(
            r, "this process invokes an operation before its operation on line %llu has completed",
            (unsigned long long)r->open[client]->invoke_event);
    struct operation *o = parse_invocation(r, s);
    if (!o)
        return false;
    o->client = client;
    o->invoked = at;
    o->invoke_event = r->line;
    o->invoke_ns = entry_time_ns(r, s);
    r->open[client] = o;
    if (edn_says(&r->edn, s->f, "drain"))
        r->stride = DRAINED_MAX;
    return add_operation(r, o);
}

/* Replaces a :drain with one dequeue for each element that it returned. */
static bool expand_drain(struct history_reader *r, const struct verb *v,
                         const struct history_entry *s, struct operation *o)
{
    const struct edn *e = &r->edn;
    uint32_t one = s->value ? e->values[s->value].first : 0;
    /* The dequeues replace the drain, so drop it without counting it as a failure. */
    o->fate = FATE_DROPPED;
    o->complete_event = 0;
    if (entry_value_kind(r, s->value) != EDN_NIL && entry_value_kind(r, s->value) != EDN_VECTOR)
        return history_parse_error(r,
                                   "a :drain must return a list of the elements that it removed");
    if (one && e->values[s->value].is_set && e->values[s->value].n > 1 && !r->unordered)
        return history_parse_error(r, "this :drain returns a set, which has no order; use --model "
                                      "unordered-queue");
    for (uint32_t i = 0; one; one = e->values[one].next, i++) {
        struct operation *taken = operation_new(1);
        *taken = *o;
        taken->fate = FATE_OK;
        taken->invoked = o->invoked + i;
        taken->completed = r->moment + i;
        taken->complete_event = r->line;
        taken->actions[0] = (struct action){.kind = ACTION_DEQUEUE, .key = o->actions[0].key};
        if (!add_operation(r, taken) || !parse_read_result(r, v, 0, one, &taken->actions[0]))
            return false;
        if (i == DRAINED_MAX - 1)
            return history_parse_error(r, "a :drain exceeds the limit of %d elements", DRAINED_MAX);
    }
    return true;
}

static bool parse_completion(struct history_reader *r, const struct history_entry *s,
                             struct operation *o)
{
    if (r->format)
        return r->format->parse_completion(r, s, o);
    bool txn = edn_says(&r->edn, s->f, "txn") || is_transaction(r, s->value);
    const struct verb *v = txn ? NULL : find_verb(r, s->f);
    bool same =
        txn ? entry_value_kind(r, s->value) == EDN_VECTOR && r->edn.values[s->value].n == o->n
            : v && o->n == 1 && o->actions[0].kind == v->kind;
    if (!same)
        return report_completion_mismatch(r, o);
    if (v && strcmp(v->name, "drain") == 0)
        return expand_drain(r, v, s, o);
    return v ? parse_result(r, v, s->key, s->value, &o->actions[0])
             : parse_transaction(r, s, o, true);
}

static bool handle_completion(struct history_reader *r, const struct history_entry *s,
                              uint32_t client)
{
    bool info = edn_says(&r->edn, s->type, "info");
    /* If a completion has no invocation, create one, because some histories contain only
     * completions. Assume that it came right after the same process's previous completion. */
    if (!r->open[client] && r->format && r->format->invocation_optional &&
        entry_value_kind(r, s->value) == EDN_VECTOR) {
        r->history->unasked = true;
        if (!handle_invocation(r, s, client, s->process ? r->last_completion[client] + 1 : 0))
            return false;
    }
    struct operation *o = r->open[client];
    if (!o) /* Ignore an :info entry without an invocation, because it is only a log message. */
        return info ||
               history_parse_error(r, "this completion has no invocation by the same process");
    o->fate = info ? FATE_UNKNOWN : edn_says(&r->edn, s->type, "ok") ? FATE_OK : FATE_DROPPED;
    o->completed = info ? NEVER : r->moment;
    o->complete_event = r->line;
    o->complete_ns = entry_time_ns(r, s);
    r->open[client] = NULL;
    r->last_completion[client] = r->moment;
    return (o->fate != FATE_OK && !(r->format && r->format->parses_failures)) ||
           parse_completion(r, s, o);
}

bool is_client_entry(const struct history_reader *r, const struct history_entry *s)
{
    return entry_value_kind(r, s->process) != EDN_KEYWORD &&
           entry_value_kind(r, s->process) != EDN_SYMBOL &&
           !edn_says(&r->edn, s->process, "nemesis") && !edn_says(&r->edn, s->process, ":nemesis");
}

bool history_add_entry(struct history_reader *r, const struct history_entry *line)
{
    char text[64];
    const struct edn *e = &r->edn;
    struct history_entry row = *line;
    const struct history_entry *s = &row;
    /* For an entry from Jepsen's nemesis, which injects and heals faults, record only the time. */
    if (!is_client_entry(r, s)) {
        r->history->calm = r->moment + 1;
        r->history->calm_ns = entry_time_ns(r, s);
        return true;
    }
    r->scope = r->format == &log_format ? 0 : unwrap_independent_key(r, &row.value);
    /* Elle's format makes :process optional, so assign all entries that lack it to a single
     * client. */
    bool elle = r->format == &transactions_format;
    const char *missing = (s->process ? !is_scalar(r, s->process) : !elle) ? "process"
                          : !s->type                                       ? "type"
                          : !s->f && !elle && !is_transaction(r, s->value) ? "f"
                                                                           : NULL;
    if (missing)
        return history_parse_error(r, "this operation has no :%s", missing);
    uint32_t client =
        words_add(&r->history->clients, s->process ? edn_text(e, s->process) : bytes_str("-"));
    if (client >= r->n_open) {
        r->open = must_grow(r->open, r->n_open, 2 * (size_t)client, sizeof(struct operation *));
        r->last_completion = must_grow(r->last_completion, r->n_open, 2 * (size_t)client,
                                       sizeof *r->last_completion);
        r->n_open = 2 * client;
    }
    r->client = client;
    r->moment += r->stride;
    if (edn_says(e, s->type, "invoke"))
        return handle_invocation(r, s, client, r->moment);
    if (edn_says(e, s->type, "ok") || edn_says(e, s->type, "fail") || edn_says(e, s->type, "info"))
        return handle_completion(r, s, client);
    return history_parse_error(r, "the :type must be :invoke, :ok, :fail or :info, not '%s'",
                               excerpt_for_error(r, s->type, text));
}

/* --- After the last entry --- */

/* Removes the type prefix from each interned string, so that 1 equals "1" as it does in Redis.
 * Returns an array that maps old indexes to new ones. */
static uint32_t *strip_type_prefixes(struct words *w)
{
    struct words stripped;
    uint32_t *as = must_alloc(w->n, sizeof *as);
    words_init(&stripped);
    for (uint32_t i = 1; i < w->n; i++) {
        struct bytes b = w->all[i];
        bool marked = b.len > 0 && (b.base[0] == '"' || b.base[0] == ':');
        as[i] = words_add(&stripped, bytes_of(b.base + marked, b.len - marked));
    }
    words_free(w);
    *w = stripped;
    return as;
}

static void convert_to_plain_strings(struct history_reader *r)
{
    struct history *h = r->history;
    uint32_t *keys = strip_type_prefixes(&h->keys);
    uint32_t *values = strip_type_prefixes(&h->datatype.words);
    for (uint32_t i = 0; i < h->operations.n; i++)
        for (uint32_t k = 0; k < h->operations.all[i]->n; k++) {
            struct action *a = &h->operations.all[i]->actions[k];
            a->key = keys[a->key];
            a->value = values[a->value];
            a->expected = values[a->expected];
            /* If no client wrote "", treat a read of "" as a missing key, because some stores
             * report missing keys that way. */
            if (a->kind == ACTION_READ && a->value && !r->wrote_empty &&
                h->datatype.words.all[a->value].len == 0)
                a->value = VALUE_ABSENT;
        }
    free(keys);
    free(values);
}

/* Returns true for a dequeue from an unordered queue that returned no value. It cannot be checked,
 * because such a queue is checked separately for each value. */
static bool is_uncheckable_dequeue(const struct history_reader *r, const struct operation *o)
{
    const struct action *a = &o->actions[0];
    return r->unordered && a->kind == ACTION_DEQUEUE && (!a->told || a->value == VALUE_ABSENT);
}

/* Returns whether every interned value is a string or :absent. This identifies a history that
 * Orrery exported, whose keys may not have started empty. */
static bool has_only_strings(const struct words *w)
{
    for (uint32_t i = 1; i < w->n; i++)
        if (w->all[i].len && *w->all[i].base != '"' &&
            !bytes_equal(w->all[i], bytes_str(":absent")))
            return false;
    return true;
}

bool history_finish_parsing(struct history_reader *r)
{
    struct history *h = r->history;
    if (r->format)
        return r->format->finish(r);
    h->typed = !r->bytes;
    h->lock = r->model == MODEL_MUTEX;
    if (r->bytes)
        convert_to_plain_strings(r);
    /* The file does not state the initial values. Assume that keys start empty if the history looks
     * like Maelstrom's, and otherwise allow any initial value. */
    h->empty_start = h->typed && r->tuples &&
                     !(has_only_strings(&h->keys) && has_only_strings(&h->datatype.words));
    if (h->typed && r->model <= MODEL_KV && !h->empty_start)
        h->initial = VALUE_ANY;
    for (uint32_t i = 0; i < h->operations.n; i++) {
        struct operation *o = h->operations.all[i];
        if (o->fate == FATE_OPEN)
            o->fate = FATE_UNKNOWN;
        if (o->fate != FATE_DROPPED && is_uncheckable_dequeue(r, o)) {
            h->unread += o->fate == FATE_OK;
            o->actions[0].refused = true;
        } else if (o->fate == FATE_UNKNOWN && o->actions[0].kind == ACTION_DEQUEUE &&
                   o->actions[0].value == VALUE_ANY) {
            r->line = (uint32_t)o->invoke_event;
            return history_parse_error(
                r, "the outcome of this :drain is unknown, so the history can only be checked "
                   "with --model unordered-queue");
        }
        operation_settle(o);
    }
    return true;
}

static bool has_registers(const struct history *h)
{
    for (uint32_t i = 0; i < h->operations.n; i++)
        for (uint32_t k = 0; k < h->operations.all[i]->n; k++) {
            enum action_kind kind = h->operations.all[i]->actions[k].kind;
            if (kind >= ACTION_ENQUEUE || (h->transactional && kind == ACTION_APPEND))
                return false;
        }
    return !h->lock && !h->bank;
}

bool history_set_initial_value(struct history *h, const char *value)
{
    struct history_reader r = {.history = h};
    edn_init(&r.edn, bytes_str(value));
    uint32_t read = edn_read(&r.edn);
    bool one =
        read && !edn_more(&r.edn) && (is_scalar(&r, read) || entry_value_kind(&r, read) == EDN_NIL);
    bool unknown = edn_is(&r.edn, read, EDN_SYMBOL, "unknown") && !h->transactional;
    if (one && has_registers(h)) {
        h->empty_start = false;
        h->initial_given = true;
        h->initial = entry_value_kind(&r, read) == EDN_NIL ? VALUE_ABSENT
                     : unknown                             ? VALUE_ANY
                     : h->typed ? intern_typed_value(&r, &h->datatype.words, read)
                                : words_add(&h->datatype.words, edn_text(&r.edn, read));
        if (h->initial == VALUE_ABSENT && h->unread)
            history_count_nil_reads(h, true);
    }
    edn_free(&r.edn);
    return one;
}
