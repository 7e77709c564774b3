#include "history/registers/unwritten.h"

#include "base/must.h"

#include <stdlib.h>
#include <string.h>

/* A value that an operation wrote to a key or observed in it. */
struct value {
    uint32_t key;
    uint32_t value;
    /* The operation's client, or 0 when the operations of all clients are ordered by real time. */
    uint64_t client;
    uint64_t at;
    const struct operation *operation;
    const struct action *action;
};

struct values {
    struct value *all;
    uint32_t n;
};

struct value_index {
    struct history *history;
    /* The writes that may have taken effect, sorted by key, value and invocation time. */
    struct values written;
    /* The values that successful operations read or wrote, sorted by key, client and completion
     * time. */
    struct values held;
    /* For each key, true if it may hold a value that no write names, such as the result of an
     * increment. */
    bool *derived;
    bool real_time;
};

static bool writes_derived_value(const struct action *a)
{
    return a->kind == ACTION_ADD || a->kind == ACTION_APPEND ||
           (a->kind == ACTION_WRITE && a->value == VALUE_ANY);
}

static bool observes_value(const struct action *a)
{
    if (a->kind == ACTION_CAS)
        return a->told && a->number;
    return a->told &&
           (a->kind == ACTION_READ || (a->kind == ACTION_DEQUEUE && a->value != VALUE_ABSENT));
}

static uint32_t observed_value(const struct action *a)
{
    return a->kind == ACTION_CAS ? a->expected : a->value;
}

static bool may_write_value(const struct action *a, uint32_t *value)
{
    *value = a->kind == ACTION_DELETE || a->kind == ACTION_EXPIRE ? VALUE_ABSENT : a->value;
    return a->kind == ACTION_WRITE || a->kind == ACTION_DELETE || a->kind == ACTION_EXPIRE ||
           a->kind == ACTION_ENQUEUE || (a->kind == ACTION_CAS && !(a->told && !a->number));
}

static int compare_by_client(const void *a, const void *b)
{
    const struct value *x = a;
    const struct value *y = b;
    if (x->key != y->key)
        return x->key < y->key ? -1 : 1;
    if (x->client != y->client)
        return x->client < y->client ? -1 : 1;
    return x->at < y->at ? -1 : x->at > y->at;
}

static int compare_by_value(const void *a, const void *b)
{
    const struct value *x = a;
    const struct value *y = b;
    if (x->key != y->key)
        return x->key < y->key ? -1 : 1;
    if (x->value != y->value)
        return x->value < y->value ? -1 : 1;
    return x->at < y->at ? -1 : x->at > y->at;
}

static void index_action(struct value_index *l, const struct operation *o, const struct action *a)
{
    uint32_t value;
    bool wrote = may_write_value(a, &value);
    if (wrote)
        l->written.all[l->written.n++] = (struct value){a->key, value, 0, o->invoked, o, a};
    if (o->fate != FATE_OK || a->kind == ACTION_EXPIRE || (!wrote && !observes_value(a)))
        return;
    l->held.all[l->held.n++] = (struct value){
        a->key, wrote ? value : observed_value(a), l->real_time ? 0 : o->client, o->completed, o,
        a};
}

static void build_value_index(struct value_index *l)
{
    const struct operations *all = &l->history->operations;
    size_t n = 0;
    for (uint32_t i = 0; i < all->n; i++)
        n += all->all[i]->n;
    l->derived = must_alloc(l->history->keys.n, sizeof *l->derived);
    l->written.all = must_alloc(n, sizeof *l->written.all);
    l->held.all = must_alloc(n, sizeof *l->held.all);
    for (uint32_t i = 0; i < all->n; i++)
        for (uint32_t k = 0; all->all[i]->fate != FATE_DROPPED && k < all->all[i]->n; k++) {
            const struct action *a = &all->all[i]->actions[k];
            l->derived[a->key] |= writes_derived_value(a);
            if (!a->refused)
                index_action(l, all->all[i], a);
        }
    qsort(l->written.all, l->written.n, sizeof *l->written.all, compare_by_value);
    qsort(l->held.all, l->held.n, sizeof *l->held.all, compare_by_client);
}

/* Returns the earliest invocation of a write of this value, or NEVER. */
static uint64_t first_write_time(const struct value_index *l, uint32_t key, uint32_t value)
{
    const struct value sought = {.key = key, .value = value};
    uint32_t from = 0;
    for (uint32_t n = l->written.n; n > 0; n /= 2)
        while (from + n <= l->written.n &&
               compare_by_value(&l->written.all[from + n - 1], &sought) < 0)
            from += n;
    const struct value *w = &l->written.all[from];
    return from < l->written.n && w->key == key && w->value == value ? w->at : NEVER;
}

/* The observations of one key, by one client or by all clients. */
struct group {
    const struct value *first; /* The earliest observation. */
    /* The earliest observation whose value differs from that of `first`, or NULL. */
    const struct value *other;
};

/* Returns a different value that the key held before `v` was invoked, or NULL. */
static const struct value *find_earlier_different_value(const struct group *g,
                                                        const struct value *v)
{
    const struct value *p = g->first->value == observed_value(v->action) ? g->other : g->first;
    return p && p->at < v->operation->invoked ? p : NULL;
}

static bool is_unwritten(const struct value_index *l, const struct value *v)
{
    uint64_t at = first_write_time(l, v->key, observed_value(v->action));
    return observes_value(v->action) && !l->derived[v->key] &&
           (l->real_time ? at > v->operation->completed : at == NEVER);
}

static struct unwritten build_counterexample(const struct value *v, uint32_t before)
{
    struct operation *o = operation_new(1);
    *o = *v->operation;
    o->n = 1;
    o->actions[0] = *v->action;
    operation_settle(o);
    return (struct unwritten){o, before};
}

static struct unwritten find_unwritten_in_group(const struct value_index *l,
                                                const struct value *all, uint32_t n)
{
    struct group g = {.first = all};
    uint32_t *first = l->history->first ? &l->history->first[all->key] : NULL;
    for (uint32_t i = 1; i < n && !g.other; i++)
        g.other = all[i].value != all->value ? &all[i] : NULL;
    for (uint32_t i = 0; i < n; i++) {
        if (!is_unwritten(l, &all[i]))
            continue;
        uint32_t value = observed_value(all[i].action);
        const struct value *p = all[i].action->kind == ACTION_DEQUEUE
                                    ? NULL
                                    : find_earlier_different_value(&g, &all[i]);
        if (!p && first && *first == VALUE_ANY && l->real_time)
            *first = value;
        uint32_t before = p ? p->value : history_first(l->history, all->key);
        /* Do not report a read that found the key absent. The full consistency check gives a better
         * counterexample for it. */
        if (value != VALUE_ABSENT && before != value && before != VALUE_ANY)
            return build_counterexample(&all[i], before);
    }
    return (struct unwritten){0};
}

/* Returns true if the key was never read, or if a write completed before the first read began. */
static bool initial_value_is_unobserved(const struct value *all, uint32_t n)
{
    uint64_t asked = NEVER;
    uint64_t covered = NEVER;
    uint32_t value;
    for (uint32_t i = 0; i < n; i++) {
        if (observes_value(all[i].action) && all[i].operation->invoked < asked)
            asked = all[i].operation->invoked;
        if (may_write_value(all[i].action, &value) && all[i].at < covered)
            covered = all[i].at;
    }
    return covered < asked || asked == NEVER;
}

struct unwritten unwritten_find(struct history *h, bool real_time)
{
    struct value_index l = {.history = h, .real_time = real_time};
    struct unwritten found = {0};
    build_value_index(&l);
    if (h->initial == VALUE_ANY && real_time) {
        free(h->first);
        h->first = must_alloc(h->keys.n, sizeof *h->first);
        for (uint32_t key = 0; key < h->keys.n && !h->typed; key++)
            h->first[key] = VALUE_ANY;
    }
    for (uint32_t i = 0, n; i < l.held.n; i += n) {
        const struct value *all = &l.held.all[i];
        for (n = 1; i + n < l.held.n && all[n].key == all->key && all[n].client == all->client;)
            n++;
        bool covered = h->typed && initial_value_is_unobserved(all, n);
        if (h->first && real_time)
            h->first[all->key] = VALUE_ANY;
        if (!found.operation)
            found = find_unwritten_in_group(&l, all, n);
        if (h->first && real_time && covered)
            h->first[all->key] = VALUE_ABSENT;
    }
    free(l.written.all);
    free(l.held.all);
    free(l.derived);
    return found;
}

static void assume_initial_values(const struct history *h, bool stale_reads, struct judgement *j)
{
    uint32_t unknown = 0, guessed = 0, empty = 0, one = 0;
    for (uint32_t key = 1; key < h->keys.n; key++) {
        bool is_guess = h->first[key] != VALUE_ANY && h->first[key] != VALUE_ABSENT;
        unknown += h->first[key] == VALUE_ANY;
        empty += h->first[key] == VALUE_ABSENT;
        guessed += is_guess;
        one = is_guess ? key : one;
    }
    if (guessed == 1) {
        struct buf text = {0};
        history_print_key(h, one, &text);
        buf_printf(&text, " initially held ");
        history_print_value(h, h->first[one], &text);
        judgement_add_assumption(j, "the register%.*s", (int)text.len, (const char *)text.base);
        buf_free(&text);
    } else if (guessed) {
        judgement_add_assumption(j, "%u registers initially held the first value read from them",
                                 guessed);
    }
    if (unknown)
        judgement_add_assumption(j, "%s may have started with any value",
                                 counted(unknown, "register").text);
    if (empty && stale_reads)
        judgement_add_assumption(
            j, "registers that were written before any read started empty (see --first)");
}

void unwritten_add_assumptions(const struct history *h, bool stale_reads, struct judgement *j)
{
    const struct action *any = h->operations.n ? &h->operations.all[0]->actions[0] : NULL;
    if (h->typed && h->first)
        assume_initial_values(h, stale_reads, j);
    if (h->empty_start)
        judgement_add_assumption(j, "every key starts empty (see --first)");
    if (any && any->kind >= ACTION_ENQUEUE && h->keys.n == 2 && h->keys.all[any->key].len == 0)
        judgement_add_assumption(j, "the queue is first in, first out");
}
