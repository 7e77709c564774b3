/* Transactions as Elle reads them: [[:r 1 nil] [:append 1 2]], under whatever :f, or none. */
#include "history/history_inner.h"

#include "base/must.h"

#include <stdlib.h>
#include <string.h>

struct bytes part_at(struct bytes text, size_t at)
{
    while (at < text.len && text.base[at] <= ' ')
        at++;
    if (at >= text.len || (text.base[at] != ':' && text.base[at] != '"'))
        return bytes_of("", 0);
    size_t end = ++at;
    while (end < text.len && text.base[end] >= 'a' && text.base[end] <= 'z')
        end++;
    return bytes_of(text.base + at, end - at);
}

/* Seen before it is read, for the first lines may say no more than [[:append 1 1]], which is a
 * store's word too: but that has a :key elsewhere. */
bool transactions_in(struct bytes text)
{
    static const char key[] = "key";
    static const char *const others[] = {"get", "set", "put", "del", "incr", "exists", "length"};
    bool appends = false;
    const uint8_t *at = text.base, *end = text.base + text.len;
    while (at < end && (at = memchr(at, '[', (size_t)(end - at)))) {
        struct bytes part = part_at(text, (size_t)(++at - text.base));
        if (bytes_equal(part, bytes_str("r")) || bytes_equal(part, bytes_str("w")))
            return true;
        appends |= bytes_equal(part, bytes_str("append"));
        for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
            if (bytes_equal(part, bytes_str(others[i])))
                return false;
    }
    return appends && !memmem(text.base, text.len, key, sizeof key - 1);
}

static bool kind_of_part(struct reading *r, uint32_t f, enum action_kind *kind)
{
    static const struct {
        const char *name;
        enum action_kind kind;
    } kinds[] = {{"r", ACTION_READ},
                 {"append", ACTION_APPEND},
                 {"w", ACTION_WRITE},
                 {"read", ACTION_READ},
                 {"write", ACTION_WRITE}};
    struct bytes name = f ? edn_text(&r->edn, f) : bytes_str("");
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
        if (bytes_equal(name, bytes_str(kinds[i].name))) {
            *kind = kinds[i].kind;
            return true;
        }
    return refuse(r, "a transaction is made of [:r key nil], [:append key value] and "
                     "[:w key value]");
}

static bool fits_parts(struct reading *r, enum history_model model)
{
    if (r->model != MODEL_UNKNOWN && r->model != model)
        return refuse(r, "one history is of lists (:append) or of registers (:w), not of both");
    r->model = model;
    return true;
}

static bool take_part(struct reading *r, uint32_t one, struct action *a)
{
    const struct edn *e = &r->edn;
    uint32_t f = edn_child(e, one, 0), key = f ? e->values[f].next : 0;
    uint32_t value = key ? e->values[key].next : 0;
    if (!kind_of_part(r, f, &a->kind))
        return false;
    if (!take_word(r, key, &r->history->keys, &a->key))
        return refuse(r, "a key is a number or a string");
    if (a->kind == ACTION_READ)
        return true;
    return (take_word(r, value, &r->history->datatype.words, &a->value) ||
            refuse(r, "a transaction writes a number or a string")) &&
           fits_parts(r, a->kind == ACTION_APPEND ? MODEL_LIST_APPEND : MODEL_RW_REGISTER);
}

static struct operation *open_transaction(struct reading *r, const struct said *s)
{
    const struct edn *e = &r->edn;
    uint32_t one = s->value ? e->values[s->value].first : 0;
    if (kind_of(r, s->value) != EDN_VECTOR && kind_of(r, s->value) != EDN_NIL) {
        (void)refuse(r, "the :value of a transaction is a vector, like [[:r 1 nil] [:w 2 3]]");
        return NULL;
    }
    struct operation *o = operation_new(one ? e->values[s->value].n : 0);
    for (uint32_t i = 0; i < o->n; i++, one = e->values[one].next)
        if (!take_part(r, one, &o->actions[i])) {
            free(o);
            return NULL;
        }
    return o;
}

static bool take_list(struct reading *r, uint32_t list, struct action *a)
{
    const struct edn *e = &r->edn;
    struct history *h = r->history;
    uint32_t n = e->values[list].n;
    if (h->n_elements + n > h->elements_cap) {
        size_t cap = 2 * (h->n_elements + n);
        h->elements = must_grow(h->elements, h->elements_cap, cap, sizeof *h->elements);
        h->elements_cap = cap;
    }
    a->kind = ACTION_LIST;
    a->number = n;
    a->by = (int64_t)h->n_elements;
    for (uint32_t one = e->values[list].first; one; one = e->values[one].next)
        if (!take_word(r, one, &h->datatype.words, &h->elements[h->n_elements++]))
            return refuse(r, "a list has numbers or strings in it");
    return fits_parts(r, MODEL_LIST_APPEND);
}

/* Nothing is what a key holds before it is written, be it a register or a list. */
static bool take_told(struct reading *r, uint32_t one, struct action *a)
{
    enum action_kind kind = ACTION_READ;
    const struct edn *e = &r->edn;
    uint32_t f = edn_child(e, one, 0), key = f ? e->values[f].next : 0;
    uint32_t value = key ? e->values[key].next : 0;
    if (!kind_of_part(r, f, &kind))
        return false;
    if (kind != a->kind)
        return refuse(r, "the answer is of another kind than the question");
    a->told = kind == ACTION_READ;
    if (kind != ACTION_READ || kind_of(r, value) == EDN_NIL)
        return true;
    if (kind_of(r, value) == EDN_VECTOR)
        return take_list(r, value, a);
    return (take_word(r, value, &r->history->datatype.words, &a->value) ||
            refuse(r, "a read tells a number, a string, a list or nil")) &&
           fits_parts(r, MODEL_RW_REGISTER);
}

static bool answer_transaction(struct reading *r, const struct said *s, struct operation *o)
{
    const struct edn *e = &r->edn;
    uint32_t one = s->value ? e->values[s->value].first : 0;
    if ((one ? e->values[s->value].n : 0) != o->n)
        return refuse(r, "a txn is answered with as many parts as it has");
    for (uint32_t i = 0; i < o->n; i++, one = e->values[one].next)
        if (!take_told(r, one, &o->actions[i]))
            return false;
    return true;
}

/* Empty ones, which some generators make, say nothing. */
void end_operations(struct reading *r)
{
    struct operations *l = &r->history->operations;
    uint32_t n = 0;
    r->history->typed = true;
    for (uint32_t i = 0; i < l->n; i++) {
        struct operation *o = l->all[i];
        if (o->fate == FATE_OPEN)
            o->fate = FATE_UNKNOWN;
        operation_settle(o);
        if (o->n > 0)
            l->all[n++] = o;
        else
            free(o);
    }
    l->n = n;
    if (r->unasked)
        operations_sort(l);
}

bool end_transactions(struct reading *r)
{
    end_operations(r);
    r->history->transactional = true;
    if (r->model == MODEL_UNKNOWN) /* Only reads of nothing. */
        r->model = MODEL_RW_REGISTER;
    return true;
}

const struct form transactions_form = {open_transaction, answer_transaction, end_transactions, true,
                                       false};
