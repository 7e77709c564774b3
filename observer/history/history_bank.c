/* Jepsen's bank: transfers between accounts, and reads of all of them at once:
 *     {:type :invoke, :f :transfer, :value {:from 0, :to 1, :amount 5}}
 *     {:type :ok, :f :read, :value {0 95, 1 105}}
 * Whatever is moved, what there is in all stays the same: a read that finds another sum has seen a
 * part of a transfer. */
#include "history/consistency.h"
#include "history/history_inner.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Where nothing was moved, a read tells: no register holds a map. */
bool bank_in(struct bytes text)
{
    static const char *const words[] = {":transfer", "\"transfer\"", ":f :read, :value {"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        if (memmem(text.base, text.len, words[i], strlen(words[i])))
            return true;
    return false;
}

static struct action moved(struct reading *r, uint32_t account, int64_t by)
{
    struct action a = {.kind = ACTION_ADD, .by = by};
    (void)take_word(r, account, &r->history->keys, &a.key);
    return a;
}

static struct operation *open_bank(struct reading *r, const struct said *s)
{
    const struct edn *e = &r->edn;
    r->model = MODEL_BANK;
    if (edn_says(e, s->f, "read"))
        return operation_new(0);
    int64_t amount;
    bool map = edn_says(e, s->f, "transfer") && kind_of(r, s->value) == EDN_MAP;
    uint32_t from = map ? edn_get(e, s->value, "from") : 0,
             to = map ? edn_get(e, s->value, "to") : 0;
    if (!from || !to) {
        (void)refuse(r, "a bank has :read and :transfer {:from 0, :to 1, :amount 5}");
        return NULL;
    }
    if (!take_number(r, edn_get(e, s->value, "amount"), &amount))
        return NULL;
    struct operation *o = operation_new(2);
    o->actions[0] = moved(r, from, -amount);
    o->actions[1] = moved(r, to, amount);
    return o;
}

/* A map of accounts, or a vector of what is in them. */
static bool answer_bank(struct reading *r, const struct said *s, struct operation *o)
{
    const struct edn *e = &r->edn;
    struct operations *l = &r->history->operations;
    enum edn_kind kind = kind_of(r, s->value);
    uint32_t one = s->value ? e->values[s->value].first : 0, at = l->n;
    bool read = edn_says(e, s->f, "read");
    if (read != (o->n == 0))
        return refuse(r, "the answer is of another kind than the question");
    if (!read)
        return true;
    if (kind != EDN_MAP && kind != EDN_VECTOR)
        return refuse(r, "a bank is read as a map of its accounts: {0 95, 1 105}");
    while (l->all[--at] != o)
        ;
    uint32_t n = e->values[s->value].n / (kind == EDN_MAP ? 2 : 1);
    l->all[at] = o = operation_grow(o, n);
    for (o->n = 0; o->n < n; o->n++, one = e->values[one].next) {
        struct action *a = &o->actions[o->n];
        char name[16];
        (void)snprintf(name, sizeof name, "%u", o->n);
        *a = (struct action){.kind = ACTION_READ, .told = true};
        if (kind == EDN_VECTOR)
            a->key = words_add(&r->history->keys, bytes_str(name));
        else if (!take_word(r, one, &r->history->keys, &a->key))
            return refuse(r, "an account is a number or a string");
        one = kind == EDN_MAP ? e->values[one].next : one;
        if (kind_of(r, one) != EDN_NIL && !take_number(r, one, &a->number))
            return false;
        (void)take_word(r, one, &r->history->datatype.words, &a->value);
    }
    return true;
}

static bool end_bank(struct reading *r)
{
    r->history->bank = true;
    return end_transactions(r);
}

const struct form bank_form = {open_bank, answer_bank, end_bank, false, false};

static int64_t total(const struct operation *o)
{
    uint64_t sum = 0; /* Whatever a file says, it wraps. */
    for (uint32_t i = 0; i < o->n; i++)
        sum += (uint64_t)o->actions[i].number;
    return (int64_t)sum;
}

static void show(struct judgement *j, const struct operation *o)
{
    struct operation *copy = operation_new(o->n);
    memcpy(copy, o, sizeof *o + o->n * sizeof o->actions[0]);
    operations_add(&j->example, copy);
}

void bank_judge(const struct history *h, enum consistency c, struct judgement *j)
{
    const struct operation *first = NULL;
    uint32_t reads = 0;
    (void)snprintf(j->assumed, sizeof j->assumed, "accounts may be overdrawn");
    for (uint32_t i = 0; i < h->operations.n; i++) {
        const struct operation *o = h->operations.all[i];
        if (o->fate != FATE_OK || o->n == 0 || o->actions[0].kind != ACTION_READ)
            continue;
        reads++;
        first = first ? first : o;
        if (total(o) == total(first) || c == CONSISTENCY_READ_COMMITTED)
            continue;
        j->verdict = VERDICT_REFUTED;
        j->anomaly = "G-single";
        (void)snprintf(j->sentence, sizeof j->sentence,
                       "read skew (G-single): T1 found %" PRId64 " in all, and T2 %" PRId64,
                       total(first), total(o));
        show(j, first);
        show(j, o);
        return;
    }
    j->judged = reads;
    j->verdict = reads == 0                            ? VERDICT_NOTHING
                 : c == CONSISTENCY_SNAPSHOT_ISOLATION ? VERDICT_PROVEN
                                                       : VERDICT_UNKNOWN;
    (void)snprintf(j->sentence, sizeof j->sentence,
                   j->verdict == VERDICT_UNKNOWN
                       ? "each of %u reads found the same sum, which says no more than that it is "
                         "snapshot isolation"
                       : "as far as sums tell, each of %u reads found all accounts at one point",
                   reads);
}
