/* Operations of a transaction at a participant. A piece of work takes all its locks, then it is
 * done at once; until then it waits as it came. What it changes stands beside the accounts. */
#include "protocols/twopc/state.h"

#include "base/check.h"
#include "codec/resp.h"

#include <inttypes.h>
#include <stdio.h>

static bool writes(const Twopc__Operation *o)
{
    return o->verb != TWOPC__VERB__GET && o->verb != TWOPC__VERB__EXISTS;
}

static void change(struct twopc *n, struct part *p, const Twopc__Account *a, struct out *out)
{
    Twopc__Changed m = TWOPC__CHANGED__INIT;
    m.transaction = p->transaction;
    m.key = a->key;
    m.value = a->value;
    m.absent = a->absent;
    m.was = twopc_binary(account_look(n, NULL, bytes_of(a->key.data, a->key.len)).value);
    m.by = change_put(n, p, a);
    out_trace(out, &m.base);
}

static const char *add(struct bytes value, int64_t by, char text[24], int64_t *sum)
{
    *sum = 0;
    if (value.base && !resp_number(value, sum))
        return "ERR value is not an integer or out of range";
    if (__builtin_add_overflow(*sum, by, sum))
        return "ERR increment or decrement would overflow";
    (void)snprintf(text, 24, "%" PRId64, *sum);
    return "";
}

static void write(struct twopc *n, struct part *p, const Twopc__Operation *o, struct seen seen,
                  Twopc__Result *r, struct out *out)
{
    char sum[24];
    Twopc__Account a = TWOPC__ACCOUNT__INIT;
    a.key = o->key;
    a.value = o->value;
    a.absent = o->verb == TWOPC__VERB__DELETE;
    a.version = r->version = seen.version + 1;
    if (!twopc_has_room(n) || p->n_changes == CHANGES_MAX)
        r->error = (char *)(uintptr_t) "ERR the transaction has too many changes, or the "
                                       "participant is out of memory";
    else if (o->verb == TWOPC__VERB__ADD)
        r->error = (char *)(uintptr_t)add(seen.value, o->number, sum, &r->number);
    if (r->error[0])
        return;
    if (o->verb == TWOPC__VERB__ADD)
        a.value = twopc_binary(bytes_str(sum));
    change(n, p, &a, out);
}

static void operate(struct twopc *n, struct part *p, const Twopc__Operation *o, Twopc__Result *r,
                    struct out *out)
{
    struct seen seen = account_look(n, p, bytes_of(o->key.data, o->key.len));
    twopc__result__init(r);
    r->absent = !seen.value.base;
    r->number = seen.value.base != NULL;
    r->version = seen.version;
    if (o->verb == TWOPC__VERB__GET && seen.value.len > 0) /* It may change before this leaves. */
        r->value = twopc_binary(arena_copy(out->arena, seen.value));
    else if (writes(o) && (o->verb != TWOPC__VERB__DELETE || seen.value.base))
        write(n, p, o, seen, r, out);
}

static void send_done(struct twopc *n, const Twopc__Done *done, struct out *out)
{
    Twopc__Message m = twopc_message(n);
    m.kind_case = TWOPC__MESSAGE__KIND_DONE;
    m.done = (Twopc__Done *)(uintptr_t)done;
    out_send(out, twopc_coordinator(n, done->transaction), TRANSPORT_STREAM, &m.base);
}

static void operate_all(struct twopc *n, struct part *p, const Twopc__Work *w, struct out *out)
{
    Twopc__Done done = TWOPC__DONE__INIT;
    Twopc__Result *results = out_alloc(out, w->n_operations * sizeof *results);
    done.results = out_alloc(out, w->n_operations * sizeof *done.results);
    CHECK(results && done.results);
    done.transaction = w->transaction;
    done.number = w->number;
    for (size_t i = 0; i < w->n_operations; i++) {
        operate(n, p, w->operations[i], &results[i], out);
        done.results[done.n_results++] = &results[i];
    }
    send_done(n, &done, out);
}

static bool lock_all(struct twopc *n, struct part *p, const Twopc__Work *w, struct out *out)
{
    for (size_t i = 0; i < w->n_operations; i++) {
        const Twopc__Operation *o = w->operations[i];
        if (!lock_take(n, p, bytes_of(o->key.data, o->key.len), writes(o), out))
            return false;
    }
    return true;
}

static struct part *begin(struct twopc *n, uint32_t transaction, struct out *out)
{
    struct part *p = twopc_alloc(n, sizeof *p);
    p->next = n->parts;
    n->parts = p;
    p->transaction = transaction;
    p->since = n->now;
    fsm_move(&p->state, PART_ACTIVE, &twopc_part_machine, transaction, out);
    return p;
}

static const char *complain(const struct twopc *n, const struct part *p, const Twopc__Work *w,
                            node_id from)
{
    if (twopc_coordinator(n, w->transaction) != from)
        return "work for a transaction of another coordinator";
    if (w->n_operations > OPERATIONS_MAX)
        return "work of too many operations";
    for (size_t i = 0; i < w->n_operations; i++)
        if (w->operations[i]->key.len > KEY_MAX || w->operations[i]->value.len > VALUE_MAX)
            return "work with a key or value that is too long";
    return p && (p->work || p->state != PART_ACTIVE) ? "work for a transaction that has some"
                                                     : NULL;
}

void work_take(struct twopc *n, const Twopc__Work *w, node_id from, struct bytes packed,
               struct out *out)
{
    struct part *p = part_find(n, w->transaction);
    const char *why = complain(n, p, w, from);
    if (why) {
        out_violation(out, from, why, packed);
        return;
    }
    if (!p && w->number > 1) { /* Its first part was here, and was given up. */
        Twopc__Done done = TWOPC__DONE__INIT;
        done.transaction = w->transaction;
        done.number = w->number;
        done.refused = (char *)(uintptr_t) "it has given the transaction up";
        send_done(n, &done, out);
        return;
    }
    if (!p)
        p = begin(n, w->transaction, out);
    p->pieces = w->number;
    if (lock_all(n, p, w, out)) {
        operate_all(n, p, w, out);
        return;
    }
    struct bytes kept = memory_keep(n->memory, packed);
    p->work = (uint8_t *)(uintptr_t)kept.base;
    p->work_len = kept.len;
}

static void go_on(struct twopc *n, struct part *p, struct out *out)
{
    Twopc__Message *m = (Twopc__Message *)out_unpack(out, &twopc__message__descriptor,
                                                     bytes_of(p->work, p->work_len));
    CHECK(m && m->kind_case == TWOPC__MESSAGE__KIND_WORK); /* It was unpacked before. */
    if (!lock_all(n, p, m->work, out))
        return;
    memory_free(n->memory, p->work);
    p->work = NULL;
    operate_all(n, p, m->work, out);
}

void work_go_on(struct twopc *n, struct out *out)
{
    while (n->ready && out_has_room(out)) {
        struct part *p = n->ready;
        n->ready = p->next_ready;
        p->ready = false;
        go_on(n, p, out);
    }
}
