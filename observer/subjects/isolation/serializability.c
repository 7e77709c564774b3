#include "subjects/isolation/serializability.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ACTION(name) ISOLATION__ACTION__##name
#define FOR_TXNS(txn, set)                                                                         \
    for (uint32_t txn = next_txn((set), 0); (txn) < TXN_SLOTS; (txn) = next_txn((set), (txn)))

struct graph {
    unsigned txns;
    unsigned before[TXN_SLOTS]; /* For each transaction, those that must precede it. */
};

struct sequence {
    uint32_t txns[TXN_SLOTS];
    uint32_t n;
};

/* --- Recording --- */

static void copy_text(char into[SCHEDULE_TEXT_SIZE], ProtobufCBinaryData text)
{
    (void)snprintf(into, SCHEDULE_TEXT_SIZE, "%.*s", SCHEDULE_TEXT_SIZE - 1, DATA(text));
}

/* Returns `n_keys` if the schedule has no such key. */
static uint32_t find_key(const struct schedule_record *s, ProtobufCBinaryData name)
{
    uint32_t i = 0;
    while (i < s->n_keys && strcmp(s->keys[i].name, DATA(name)) != 0)
        i++;
    return i;
}

void record_scheduled(struct schedule_record *s, const Isolation__Scheduled *m)
{
    if (!m->continued)
        *s = (struct schedule_record){0};
    for (; s->n_keys < m->n_initial && s->n_keys < SCHEDULE_KEYS; s->n_keys++) {
        struct schedule_key *key = &s->keys[s->n_keys];
        copy_text(key->name, m->initial[s->n_keys]->key);
        copy_text(key->initial, m->initial[s->n_keys]->value);
        copy_text(key->committed, m->initial[s->n_keys]->value);
    }
    s->n_operations = 0;
    for (size_t i = 0; i < m->n_operations && i < SCHEDULE_OPERATIONS; i++) {
        const Isolation__Operation *given = m->operations[i];
        struct schedule_operation *op = &s->operations[s->n_operations];
        *op = (struct schedule_operation){given->transaction, find_key(s, given->key),
                                          given->action, .amount = given->amount};
        copy_text(op->value, given->value);
        s->n_operations += op->txn > 0 && op->txn < TXN_SLOTS &&
                           (op->key < s->n_keys || op->action >= ACTION(COMMIT));
    }
}

void record_read(struct schedule_record *s, const Isolation__Read *m)
{
    const uint32_t key = find_key(s, m->key);
    if (key == s->n_keys || m->transaction >= TXN_SLOTS || m->version >= TXN_SLOTS ||
        m->writer == m->transaction)
        return;
    s->keys[key].read[m->transaction] |= 1U << m->version;
    s->has_dirty_read |= m->writer && !m->version;
}

void record_commit(struct schedule_record *s, const Isolation__Committed *m)
{
    if (m->transaction >= TXN_SLOTS)
        return;
    s->committed |= 1U << m->transaction;
    for (size_t i = 0; i < m->n_writes; i++) {
        const uint32_t key = find_key(s, m->writes[i]->key);
        if (key == s->n_keys || m->writes[i]->number >= TXN_SLOTS)
            continue;
        s->keys[key].wrote[m->transaction] = m->writes[i]->number;
        copy_text(s->keys[key].committed, m->writes[i]->value);
    }
}

/* --- Orders and cycles --- */

/* Returns the lowest member above `after`, or TXN_SLOTS. */
static uint32_t next_txn(unsigned txns, uint32_t after)
{
    return (uint32_t)__builtin_ctz((txns | 1U << TXN_SLOTS) & ~((2U << after) - 1));
}

static uint32_t lowest(unsigned txns)
{
    return next_txn(txns, 0);
}

/* Returns true and a serial order, or false and a cycle whose last element repeats its first. */
static bool sort_graph(const struct graph *g, struct sequence *into)
{
    unsigned left = g->txns, ready = left;
    into->n = 0;
    while (ready) {
        ready = 0;
        FOR_TXNS (txn, left)
            ready |= g->before[txn] & left & ~(1U << txn) ? 0 : 1U << txn;
        if (ready) {
            into->txns[into->n++] = lowest(ready);
            left &= ~(1U << lowest(ready));
        }
    }
    if (!left)
        return true;
    /* Each remaining transaction has a predecessor, so a walk backward must end in a cycle. */
    uint32_t next[TXN_SLOTS] = {0}, at = lowest(left);
    for (unsigned seen = 0; !(seen >> at & 1);) {
        const unsigned choices = g->before[at] & left & ~(1U << at);
        const uint32_t previous = lowest(choices & seen ? choices & seen : choices);
        seen |= 1U << at;
        next[previous] = at;
        at = previous;
    }
    into->n = 0;
    for (uint32_t txn = at; into->n == 0 || txn != at; txn = next[txn])
        into->txns[into->n++] = txn;
    into->txns[into->n++] = at;
    return false;
}

static void put_sequence(const struct sequence *order, const char *separator, struct buf *into)
{
    for (uint32_t i = 0; i < order->n; i++)
        buf_printf(into, "%sT%u", i ? separator : "", order->txns[i]);
}

/* --- The schedule as written --- */

/* Returns the transactions that the schedule does not abort. */
static unsigned find_surviving(const struct schedule_record *s)
{
    unsigned txns = 0, aborted = 0;
    for (const struct schedule_operation *op = s->operations; op < s->operations + s->n_operations;
         op++)
        *(op->action == ACTION(ABORT) ? &aborted : &txns) |= 1U << op->txn;
    return txns & ~aborted;
}

static bool accesses(const struct schedule_operation *op, unsigned txns)
{
    return op->action < ACTION(COMMIT) && txns >> op->txn & 1;
}

/* The write that each read sees, and each key's last write. A write is given by its position, and 0
 * stands for the initial value. */
struct view {
    uint32_t sources[SCHEDULE_OPERATIONS], last_writes[SCHEDULE_KEYS];
};

static void extend_view(const struct schedule_record *s, unsigned txns, struct view *view)
{
    for (uint32_t i = 0; i < s->n_operations; i++) {
        const struct schedule_operation *op = &s->operations[i];
        if (accesses(op, txns) && op->action == ACTION(READ))
            view->sources[i] = view->last_writes[op->key];
        else if (accesses(op, txns))
            view->last_writes[op->key] = i + 1;
    }
}

/* Tries every order of `left` after the transactions that have produced `view`. */
static bool find_view_order(const struct schedule_record *s, const struct view *wanted,
                            const struct view *view, unsigned left, struct sequence *order)
{
    if (!left)
        return memcmp(view, wanted, sizeof *view) == 0;
    FOR_TXNS (txn, left) {
        struct view next = *view;
        extend_view(s, 1U << txn, &next);
        order->txns[order->n++] = txn;
        if (find_view_order(s, wanted, &next, left & ~(1U << txn), order))
            return true;
        order->n--;
    }
    return false;
}

void describe_as_written(const struct schedule_record *s, struct buf *into)
{
    struct graph g = {.txns = find_surviving(s)};
    struct sequence order, view_order = {0};
    struct view wanted = {0};
    if (!g.txns)
        return;
    for (const struct schedule_operation *b = s->operations; b < s->operations + s->n_operations;
         b++)
        for (const struct schedule_operation *a = s->operations; a < b; a++)
            if (accesses(a, g.txns) && accesses(b, g.txns) && a->key == b->key &&
                (a->action != ACTION(READ) || b->action != ACTION(READ)))
                g.before[b->txn] |= 1U << a->txn;
    const bool is_serializable = sort_graph(&g, &order);
    buf_printf(into, " As written, the schedule is %s ",
               is_serializable ? "conflict serializable in the order"
                               : "not conflict serializable, because its conflicts form the cycle");
    put_sequence(&order, is_serializable ? ", " : " → ", into);
    buf_printf(into, ".");
    extend_view(s, g.txns, &wanted);
    if (is_serializable || !find_view_order(s, &wanted, &(struct view){0}, g.txns, &view_order))
        return;
    buf_printf(into, " It is view serializable in the order ");
    put_sequence(&view_order, ", ", into);
    buf_printf(into, ".");
}

static void put_value(const struct schedule_record *s, uint32_t key, const char *value,
                      struct buf *into)
{
    buf_printf(into, "%s %s = %s%s",
               key == 0              ? ""
               : key + 1 < s->n_keys ? ","
                                     : " and",
               s->keys[key].name, value, key + 1 < s->n_keys ? "" : ".");
}

void describe_values_as_written(const struct schedule_record *s, struct buf *into)
{
    const unsigned txns = find_surviving(s);
    if (s->n_keys > 0)
        buf_printf(into,
                   " If it ran as written and all open transactions committed, it would end with");
    for (uint32_t key = 0; key < s->n_keys; key++) {
        struct phrase value = phrase_of("%s", s->keys[key].initial);
        int64_t seen[TXN_SLOTS] = {0};
        for (const struct schedule_operation *op = s->operations;
             op < s->operations + s->n_operations; op++) {
            if (!accesses(op, txns) || op->key != key)
                continue;
            if (op->action == ACTION(WRITE))
                value = phrase_of("%s", op->value);
            else if (op->action == ACTION(ADD))
                value = phrase_of("%" PRId64, seen[op->txn] + op->amount);
            /* Only a damaged recording has a number that could overflow. */
            seen[op->txn] = strtoll(value.text, NULL, 10) % (INT64_MAX / 2);
        }
        put_value(s, key, value.text, into);
    }
}

/* --- The schedule as it ran --- */

void describe_final_values(const struct schedule_record *s, struct buf *into)
{
    if (s->n_keys > 0)
        buf_printf(into, " The final %s", s->n_keys == 1 ? "value is" : "values are");
    for (uint32_t key = 0; key < s->n_keys; key++)
        put_value(s, key, s->keys[key].committed, into);
}

/* Returns whether `a` must precede `b` because of this key, as in Adya's serialization graph. */
static bool depends(const struct schedule_key *key, uint32_t a, uint32_t b)
{
    const bool overwrote = key->wrote[a] && key->wrote[a] < key->wrote[b];
    const bool saw = key->wrote[a] && key->read[b] >> key->wrote[a];
    const bool missed = key->read[a] & ((1U << key->wrote[b]) - 1);
    return overwrote || saw || missed;
}

bool describe_as_run(const struct schedule_record *s, struct buf *into)
{
    struct graph g = {.txns = s->committed & ~1U};
    struct sequence order;
    if (!g.txns || s->has_dirty_read)
        return true;
    for (uint32_t key = 0; key < s->n_keys; key++)
        FOR_TXNS (a, g.txns)
            FOR_TXNS (b, g.txns)
                g.before[b] |= depends(&s->keys[key], a, b) ? 1U << a : 0;
    const bool is_serializable = sort_graph(&g, &order);
    buf_printf(into, " As the database ran them, the committed transactions were %s ",
               is_serializable ? "serializable in the order"
                               : "not serializable, because their dependencies form the cycle");
    put_sequence(&order, is_serializable ? ", " : " → ", into);
    buf_printf(into, ".");
    return is_serializable;
}
