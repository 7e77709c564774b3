/* Checks each database against the guarantee of its mode. A batch is a run of overlapping
 * transactions, which ends whenever none is open. No dependency can point into an earlier batch, so
 * the checker of transaction histories gets one batch at a time. */
#include "subjects/isolation/isolation.h"

#include "base/must.h"
#include "base/protobuf_bytes.h"
#include "base/wire.h"
#include "check/checker.h"
#include "history/transactions/transactions.h"
#include "isolation.pb-c.h"

#include <stdio.h>
#include <stdlib.h>

enum { OPENED, BEGAN, READ, WAITS, LOCKED, UNLOCKED, COMMITTED, ABORTED, FINISHED };
enum { OPEN_MAX = 64 }; /* As in the protocol. */

struct open_txn {
    uint32_t id;
    struct operation *operation; /* NULL if this slot is unused. */
    uint64_t blockers;           /* Bit i is set if the transaction waits for open[i]. */
    uint64_t wait_event;
};

struct batch {
    uint32_t node, boot, schedule; /* These identify the database. */
    Isolation__Mode mode;
    struct history history;
    uint64_t *base; /* For each key, the number of its latest version before the batch. */
    struct open_txn open[OPEN_MAX];
    uint32_t n_open;
};

struct audit {
    struct check *check;
    struct batch **batches; /* Each node has two slots: for its clients, and for its schedule. */
    size_t n_slots;
    /* For `check --consistency`, all committed transactions, and the names of their databases. */
    struct history all;
    struct words databases;
    bool has_dirty_read;
};

static struct batch **batch_slot(struct audit *a, uint32_t node, bool of_schedule)
{
    const size_t needed = 2 * ((size_t)node + 1);
    if (needed > a->n_slots) {
        a->batches = must_grow(a->batches, a->n_slots, needed, sizeof(struct batch *));
        a->n_slots = needed;
    }
    return &a->batches[2 * (size_t)node + of_schedule];
}

static struct open_txn *find_txn(struct batch *b, uint32_t id)
{
    for (uint32_t i = 0; b && i < OPEN_MAX; i++)
        if (b->open[i].operation && b->open[i].id == id)
            return &b->open[i];
    return NULL;
}

static void report_anomaly(struct finding *f, const struct history *h, const struct judgement *j)
{
    uint64_t events[FINDING_EVENTS_MAX];
    struct buf names = {0};
    uint32_t n = 0;
    for (; n < j->example.n && n < FINDING_EVENTS_MAX; n++) {
        const char *separator = n + 1 < j->example.n ? ", " : " and ";
        events[n] = j->example.all[n]->complete_event;
        buf_printf(&names, "%s", n ? separator : "");
        buf_append(&names, h->clients.all[j->example.all[n]->client]);
    }
    finding_refute(f, events, n, "%.*s committed with an anomaly that the mode forbids (%s)",
                   (int)names.len, (const char *)names.base, j->anomaly);
    buf_free(&names);
}

static void check_history_of(struct check *c, struct batch *b)
{
    const bool is_snapshot = b->mode == ISOLATION__MODE__SNAPSHOT;
    const bool is_weak = b->mode == ISOLATION__MODE__READ_COMMITTED;
    struct finding *f = check_find(c, "isolation",
                                   is_weak       ? "committed-reads"
                                   : is_snapshot ? "snapshot-isolation"
                                                 : "serializable");
    struct judgement j = {.verdict = VERDICT_NOTHING};
    f->judged += is_weak ? 0 : b->history.operations.n;
    operations_sort(&b->history.operations);
    if (transactions_find_anomaly(&b->history,
                                  is_weak       ? CONSISTENCY_READ_COMMITTED
                                  : is_snapshot ? CONSISTENCY_SNAPSHOT_ISOLATION
                                                : CONSISTENCY_SERIALIZABLE,
                                  &j))
        report_anomaly(f, &b->history, &j);
    judgement_free(&j);
}

static void free_batch(struct batch *b)
{
    if (!b)
        return;
    for (uint32_t i = 0; i < OPEN_MAX; i++)
        free(b->open[i].operation);
    history_free(&b->history);
    free(b->base);
    free(b);
}

/* The databases share nothing, so the keys of all but the first get a prefix. */
static uint32_t add_global_key(struct audit *a, const struct batch *b, uint32_t key)
{
    struct buf name = {0};
    buf_printf(&name, "n%u.%u/%u/", b->node, b->boot, b->schedule);
    if (words_add(&a->databases, buf_bytes(&name)) == 1)
        buf_clear(&name);
    buf_append(&name, b->history.keys.all[key]);
    const uint32_t global = words_add(&a->all.keys, buf_bytes(&name));
    buf_free(&name);
    return global;
}

static void keep_batch(struct audit *a, const struct batch *b)
{
    for (uint32_t i = 0; i < b->history.operations.n; i++) {
        operations_add_copy(&a->all.operations, b->history.operations.all[i]);
        struct operation *o = a->all.operations.all[a->all.operations.n - 1];
        o->client = words_add(&a->all.clients, b->history.clients.all[o->client]);
        for (struct action *x = o->actions; x < o->actions + o->n; x++) {
            x->number += (int64_t)b->base[x->key];
            x->value = words_add(&a->all.datatype.words, b->history.datatype.words.all[x->value]);
            x->key = add_global_key(a, b, x->key);
        }
    }
}

static void close_batch(struct audit *a, struct batch **slot)
{
    if (*slot && a->check->history_only)
        keep_batch(a, *slot);
    if (*slot && (*slot)->history.operations.n > 0)
        check_history_of(a->check, *slot);
    free_batch(*slot);
    *slot = NULL;
}

static void on_began(struct batch **slot, const struct entry *e, const Isolation__Began *m)
{
    if (!*slot) {
        *slot = must_alloc(1, sizeof **slot);
        **slot = (struct batch){e->node, e->boot, m->schedule, .mode = m->mode};
        history_init(&(*slot)->history, true);
        (*slot)->history.transactional = (*slot)->history.numbered = true;
    }
    struct open_txn *txn = (*slot)->open;
    if ((*slot)->n_open == OPEN_MAX)
        return;
    while (txn->operation)
        txn++;
    (*slot)->n_open++;
    *txn = (struct open_txn){.id = m->transaction, .operation = operation_new(0)};
    char name[sizeof "T4294967295"];
    (void)snprintf(name, sizeof name, "T%u", m->transaction);
    txn->operation->client = words_add(&(*slot)->history.clients, bytes_str(name));
    txn->operation->invoked = txn->operation->invoke_event = e->ordinal;
}

static void add_action(struct batch *b, struct open_txn *txn, enum action_kind kind,
                       const Isolation__Version *version)
{
    const uint32_t n_keys = b->history.keys.n;
    const uint32_t key = words_add(&b->history.keys, from_protobuf_bytes(version->key));
    if (b->history.keys.n > n_keys) {
        b->base = must_grow(b->base, b->base ? n_keys : 0, b->history.keys.n, sizeof *b->base);
        b->base[key] = version->number - (kind == ACTION_WRITE);
    }
    txn->operation = operation_grow(txn->operation, txn->operation->n + 1);
    txn->operation->actions[txn->operation->n++] = (struct action){
        .kind = kind,
        .key = key,
        .value = words_add(&b->history.datatype.words, from_protobuf_bytes(version->value)),
        .number = version->number > b->base[key] ? (int64_t)(version->number - b->base[key]) : 0,
        .told = kind == ACTION_READ};
}

static void on_read(struct audit *a, struct batch *b, const struct entry *e,
                    const Isolation__Read *m)
{
    struct open_txn *txn = find_txn(b, m->transaction);
    struct finding *f = check_find(a->check, "isolation", "committed-reads");
    if (!txn || m->writer == m->transaction)
        return;
    f->judged++;
    const bool is_dirty = m->writer && (m->version == 0 || find_txn(b, m->writer));
    a->has_dirty_read |= is_dirty;
    if (is_dirty)
        finding_refute(f, &e->ordinal, 1, "T%u read a value that T%u had not committed",
                       m->transaction, m->writer);
    else
        add_action(b, txn, ACTION_READ,
                   &(Isolation__Version){.key = m->key, .value = m->value, .number = m->version});
}

static void on_wait(struct audit *a, struct batch *b, const struct entry *e,
                    const Isolation__Waits *m)
{
    struct open_txn *txn = find_txn(b, m->transaction);
    check_find(a->check, "isolation", "no-deadlock")->judged++;
    for (size_t i = 0; txn && i < m->n_blockers; i++) {
        const struct open_txn *blocker = find_txn(b, m->blockers[i]);
        txn->blockers |= blocker ? UINT64_C(1) << (blocker - b->open) : 0;
        txn->wait_event = e->ordinal;
    }
}

static void stop_blocking(struct batch *b, const struct open_txn *txn)
{
    for (uint32_t i = 0; txn && i < OPEN_MAX; i++)
        b->open[i].blockers &= ~(UINT64_C(1) << (txn - b->open));
}

/* Repeatedly removes the transactions that wait for none of the rest. Any that remain are stuck. */
static void check_waits(struct audit *a, const struct batch *b)
{
    uint64_t stuck = UINT64_MAX, before = 0, events[FINDING_EVENTS_MAX];
    uint32_t n = 0;
    while (b && stuck != before) {
        before = stuck;
        for (uint32_t i = 0; i < OPEN_MAX; i++)
            stuck &= b->open[i].blockers & stuck ? UINT64_MAX : ~(UINT64_C(1) << i);
    }
    for (uint32_t i = 0; b && i < OPEN_MAX && n < FINDING_EVENTS_MAX; i++)
        if (stuck >> i & 1)
            events[n++] = b->open[i].wait_event;
    if (n > 0)
        finding_refute(check_find(a->check, "isolation", "no-deadlock"), events, n,
                       "transactions waited for each other in a cycle, and none was aborted");
}

/* `commit` is NULL if the transaction has aborted. */
static void end_txn(struct audit *a, struct batch **slot, uint32_t id,
                    const Isolation__Committed *commit)
{
    struct batch *b = *slot;
    struct open_txn *txn = find_txn(b, id);
    if (!txn)
        return;
    for (size_t i = 0; commit && i < commit->n_writes; i++)
        add_action(b, txn, ACTION_WRITE, commit->writes[i]);
    if (commit && txn->operation->n > 0) {
        txn->operation->fate = FATE_OK;
        txn->operation->completed = txn->operation->complete_event = a->check->ordinal;
        operation_settle(txn->operation);
        operations_add(&b->history.operations, txn->operation);
    } else {
        free(txn->operation);
    }
    stop_blocking(b, txn);
    *txn = (struct open_txn){0};
    if (--b->n_open == 0)
        close_batch(a, slot);
}

static void on_transaction_event(struct audit *a, const struct entry *e, int trace, const void *m)
{
    enum { SCHEDULE = 1, TRANSACTION = 2 }; /* All of these events have the same field numbers. */
    const struct bytes body = trace_body(e->head.payload);
    const uint32_t id = (uint32_t)wire_number(body, TRANSACTION);
    struct batch **slot = batch_slot(a, e->node, wire_number(body, SCHEDULE) > 0);
    struct open_txn *txn = find_txn(*slot, id);
    if (trace == BEGAN)
        on_began(slot, e, m);
    else if (trace == READ)
        on_read(a, *slot, e, m);
    else if (trace == WAITS)
        on_wait(a, *slot, e, m);
    else if (trace == LOCKED && txn)
        txn->blockers = 0;
    else if (trace == UNLOCKED)
        stop_blocking(*slot, txn);
    else if (trace == COMMITTED || trace == ABORTED)
        end_txn(a, slot, id, trace == COMMITTED ? m : NULL);
}

static void check_event(void *state, const struct entry *e, int trace)
{
    static const ProtobufCMessageDescriptor *const types[] = {
        [OPENED] = &isolation__opened__descriptor,
        [BEGAN] = &isolation__began__descriptor,
        [READ] = &isolation__read__descriptor,
        [WAITS] = &isolation__waits__descriptor,
        [LOCKED] = &isolation__locked__descriptor,
        [UNLOCKED] = &isolation__unlocked__descriptor,
        [COMMITTED] = &isolation__committed__descriptor,
        [ABORTED] = &isolation__aborted__descriptor,
        [FINISHED] = &isolation__finished__descriptor};
    struct audit *a = state;
    const void *m = trace < 0 ? NULL : check_unpack_trace(a->check, e, types[trace]);
    /* A view follows a whole step, so the node has had its chance to break a deadlock. */
    if (trace == FINISHED || (e->node && e->head.body == ORRERY__EVENT__BODY_VIEW)) {
        check_waits(a, *batch_slot(a, e->node, trace == FINISHED));
    } else if (trace == OPENED) {
        close_batch(a, batch_slot(a, e->node, false));
        close_batch(a, batch_slot(a, e->node, true));
    } else if (m) {
        on_transaction_event(a, e, trace, m);
    }
}

static void *create_checker(struct check *c)
{
    struct audit *a = must_alloc(1, sizeof *a);
    a->check = c;
    history_init(&a->all, true);
    a->all.transactional = a->all.numbered = true;
    words_init(&a->databases);
    return a;
}

static void check_open_batches(void *state)
{
    struct audit *a = state;
    for (size_t i = 0; i < a->n_slots; i++)
        close_batch(a, &a->batches[i]);
    if (!a->check->history_only || a->n_slots == 0)
        return;
    operations_sort(&a->all.operations);
    a->check->no_history_reason =
        check_has_given_up(a->check, &isolation_checker)
            ? "some of the transactions' events are missing"
        : a->has_dirty_read ? "a transaction read uncommitted data, so the order of versions is "
                              "unknown; leave out --consistency to see that read"
        : a->all.operations.n == 0 ? "no transaction has committed; end each one with an operation "
                                     "such as c1, or with COMMIT"
                                   : NULL;
    a->check->protocol_history = a->check->no_history_reason ? NULL : &a->all;
}

static void free_checker(void *state)
{
    struct audit *a = state;
    for (size_t i = 0; i < a->n_slots; i++)
        free_batch(a->batches[i]);
    free((void *)a->batches);
    history_free(&a->all);
    words_free(&a->databases);
    free(a);
}

static const char *const traces[] = {
    [OPENED] = "isolation.Opened",       [BEGAN] = "isolation.Began",
    [READ] = "isolation.Read",           [WAITS] = "isolation.Waits",
    [LOCKED] = "isolation.Locked",       [UNLOCKED] = "isolation.Unlocked",
    [COMMITTED] = "isolation.Committed", [ABORTED] = "isolation.Aborted",
    [FINISHED] = "isolation.Finished",   NULL,
};

static const struct invariant invariants[] = {
    {.name = "committed-reads",
     .holds = "no transaction read another transaction's uncommitted write",
     .harm = "A transaction read data that was not committed"},
    {.name = "snapshot-isolation",
     .holds = "the transactions that committed in snapshot mode had snapshot isolation",
     .harm = "Snapshot isolation was violated"},
    {.name = "serializable",
     .holds = "the transactions that committed in locking or optimistic mode were serializable",
     .harm = "The committed transactions were not serializable"},
    {.name = "no-deadlock",
     .holds = "no cycle of waits persisted",
     .harm = "A deadlock was not broken"},
    {0},
};

const struct checker isolation_checker = {.invariants = invariants,
                                          .traces = traces,
                                          .needs_all = true,
                                          .begin = create_checker,
                                          .entry = check_event,
                                          .end = check_open_batches,
                                          .free = free_checker};
