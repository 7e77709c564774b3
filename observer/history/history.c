#include "history/history.h"

#include "base/must.h"
#include "history/transactions/transactions.h"
#include "timeline/schema/text.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

void operations_add(struct operations *l, struct operation *o)
{
    if (l->n == l->cap) {
        uint32_t cap = l->cap ? 2 * l->cap : 16;
        l->all = must_grow(l->all, l->cap, cap, sizeof(struct operation *));
        l->cap = cap;
    }
    l->all[l->n++] = o;
}

void operations_add_copy(struct operations *l, const struct operation *o)
{
    struct operation *copy = operation_new(o->n);
    memcpy(copy, o, sizeof *o + o->n * sizeof o->actions[0]);
    operations_add(l, copy);
}

static int by_invocation(const void *a, const void *b)
{
    const struct operation *x = *(struct operation *const *)a;
    const struct operation *y = *(struct operation *const *)b;
    if (x->invoked != y->invoked)
        return x->invoked < y->invoked ? -1 : 1;
    return x->completed < y->completed ? -1 : x->completed > y->completed;
}

void operations_sort(struct operations *l)
{
    if (l->n > 0)
        qsort(l->all, l->n, sizeof(struct operation *), by_invocation);
}

void operations_free(struct operations *l)
{
    for (uint32_t i = 0; i < l->n; i++)
        free(l->all[i]);
    free(l->all);
    *l = (struct operations){0};
}

void history_init(struct history *h, bool brief)
{
    *h = (struct history){.initial = VALUE_ABSENT};
    datatype_init(&h->datatype, brief);
    words_init(&h->keys);
    words_init(&h->clients);
}

void history_free(struct history *h)
{
    operations_free(&h->operations);
    datatype_free(&h->datatype);
    words_free(&h->keys);
    words_free(&h->clients);
    free(h->first);
    free(h->elements);
    free(h->logged);
    transactions_free(h->judged);
}

uint32_t history_first(const struct history *h, uint32_t key)
{
    return h->first ? h->first[key] : h->initial;
}

uint32_t history_first_state(const struct history *h, uint32_t key)
{
    uint32_t first = history_first(h, key);
    return h->going ? datatype_going(first) : first;
}

void history_count_nil_reads(struct history *h, bool counts)
{
    h->unread = 0;
    for (uint32_t i = 0; i < h->operations.n; i++) {
        struct operation *o = h->operations.all[i];
        for (struct action *a = o->actions; o->fate == FATE_OK && a < o->actions + o->n; a++) {
            if (a->kind != ACTION_READ || a->value != VALUE_ABSENT)
                continue;
            a->told = counts;
            h->unread += !counts;
        }
    }
}

uint32_t history_succeeded(const struct history *h)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < h->operations.n; i++)
        n += h->operations.all[i]->fate == FATE_OK;
    return n;
}

uint32_t *history_predecessors(const struct history *h)
{
    struct operation *const *all = h->operations.all;
    uint32_t *before = must_alloc(h->operations.n, sizeof *before);
    uint32_t *latest = must_alloc(h->clients.n, sizeof *latest); /* + 1 */
    for (uint32_t i = 0; i < h->operations.n; i++) {
        uint32_t other = latest[all[i]->client] - 1;
        while (other != NOBODY && all[other]->completed >= all[i]->invoked) /* It was pipelined. */
            other = before[other];
        before[i] = other;
        if (all[i]->fate == FATE_OK)
            latest[all[i]->client] = i + 1;
    }
    free(latest);
    return before;
}

static void print_word(const struct history *h, const struct words *w, uint32_t word,
                       struct buf *into)
{
    enum { SHOWN_MAX = 40 };
    struct bytes b = w->all[word];
    bool string = h->typed && b.len > 0 && b.base[0] == '"';
    size_t cut = b.len > SHOWN_MAX ? SHOWN_MAX : b.len;
    text_put(bytes_of(b.base, cut), into);
    if (cut < b.len)
        buf_printf(into, "... (%zu bytes)", b.len);
    else if (string)
        buf_printf(into, "\"");
}

void history_print_value(const struct history *h, uint32_t value, struct buf *into)
{
    bool going;
    value = datatype_held(value, &going);
    if (value == VALUE_ABSENT) {
        buf_printf(into, "nothing");
    } else if (value == VALUE_ANY) {
        buf_printf(into, "anything");
    } else {
        buf_printf(into, "'");
        print_word(h, &h->datatype.words, value, into);
        buf_printf(into, "'");
    }
}

void history_print_key(const struct history *h, uint32_t key, struct buf *into)
{
    if (h->keys.all[key].len == 0)
        return; /* The one key of a register. */
    buf_printf(into, " ");
    print_word(h, &h->keys, key, into);
}

static void print_arguments(const struct history *h, const struct action *a, struct buf *into)
{
    static const char *const verbs[] = {"read",   "write",   "compare-and-set", "add",
                                        "append", "delete",  "exists",          "length",
                                        "expire", "enqueue", "dequeue",         "read"};
    buf_printf(into, "%s", verbs[a->kind]);
    if (!h->unordered)
        history_print_key(h, a->key, into);
    if (a->kind == ACTION_CAS) {
        buf_printf(into, " ");
        history_print_value(h, a->expected, into);
        buf_printf(into, " to");
    }
    if (a->kind == ACTION_WRITE || a->kind == ACTION_CAS || a->kind == ACTION_APPEND ||
        a->kind == ACTION_ENQUEUE) {
        buf_printf(into, " ");
        history_print_value(h, a->value, into);
    }
    if (a->kind == ACTION_ADD)
        buf_printf(into, " %" PRId64, a->by);
}

/* Of long ones the end, since there the next is written. */
static void print_list(const struct history *h, const struct action *a, struct buf *into)
{
    enum { SHOWN_MAX = 12 };
    int64_t from = a->number > SHOWN_MAX ? a->number - SHOWN_MAX : 0;
    buf_printf(into, h->sets ? "#{" : "[");
    if (from)
        buf_printf(into, "(%" PRId64 " more)", from);
    for (int64_t i = from; i < a->number; i++) {
        buf_printf(into, i ? " " : "");
        print_word(h, &h->datatype.words, h->elements[a->by + i], into);
    }
    buf_printf(into, h->sets ? "}" : "]");
}

/* "send x '5' at 3", "poll x '5' at 3, '6' at 4" */
static void print_logged(const struct history *h, const struct action *a, struct buf *into)
{
    enum { SHOWN_MAX = 6 };
    static const char *const verbs[] = {"send",      "poll",     "assign", "assign and rewind",
                                        "subscribe", "rebalance"};
    buf_printf(into, "%s", verbs[a->kind - ACTION_SEND]);
    for (int64_t i = 0; i < a->number && i < SHOWN_MAX; i++) {
        const struct logged *l = &h->logged[a->by + i];
        buf_printf(into, i ? "," : "");
        if (i == 0 || l->key != l[-1].key)
            history_print_key(h, l->key, into);
        if (a->kind <= ACTION_POLL) {
            buf_printf(into, " ");
            history_print_value(h, l->value, into);
        }
        if (l->offset != OFFSET_UNKNOWN)
            buf_printf(into, " at %" PRId64, l->offset);
    }
    if (a->number > SHOWN_MAX)
        buf_printf(into, ", ... (%" PRId64 " more)", a->number - SHOWN_MAX);
}

static void print_action(const struct history *h, const struct action *a, struct buf *into)
{
    if (a->kind >= ACTION_SEND) {
        print_logged(h, a, into);
        return;
    }
    if (h->lock) {
        buf_printf(into, a->value ? "acquire" : "release");
        return;
    }
    print_arguments(h, a, into);
    if (a->refused)
        buf_printf(into, ": rejected");
    if (a->refused || !a->told || (a->kind == ACTION_READ && a->value == VALUE_ANY))
        return;
    if (a->kind == ACTION_LIST) {
        buf_printf(into, ": ");
        print_list(h, a, into);
    } else if (a->kind == ACTION_CAS) {
        buf_printf(into, a->number ? ": succeeded" : ": no match");
    } else if (a->kind == ACTION_READ || a->kind == ACTION_DEQUEUE) {
        buf_printf(into, ": ");
        history_print_value(h, a->value, into);
    } else {
        buf_printf(into, ": %" PRId64, a->number);
    }
}

void history_print_operation(const struct history *h, const struct operation *o, struct buf *into)
{
    for (uint32_t i = 0; i < o->n; i++) {
        buf_printf(into, i ? ", " : "");
        print_action(h, &o->actions[i], into);
    }
}
