/* Builds the history of client transactions and checks its serializability. A transaction is either
 * a single request or a sequence of requests from BEGIN to COMMIT (see history.proto). A
 * transaction that never requests a commit has no effect. */
#include "check/checker.h"

#include "base/must.h"
#include "check/budget.h"
#include "history/consistency.h"

#include "history/transactions/transactions.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    /* Histories with more transactions than this are checked only at the end of the run. */
    LIVE_MAX = 1 << 14,
    LIVE_GROWTH_DIVISOR = 8, /* The history is checked again whenever it grows by an eighth. */
    /* If a history has more transactions than this, the check is inconclusive. */
    KEPT_MAX = 1 << 20,
    /* The final search for a serial order gives up after this many batches of search steps. */
    SEARCH_SLICES_MAX = 200,
};

/* A request that is not answered yet. A client may pipeline several, which are answered in order.
 */
struct pending_request {
    uint64_t request;
    uint32_t actions;
    bool commits, rolls_back;
};

struct open_transaction {
    uint32_t node, boot;
    uint64_t client, since; /* `since` is the ID of the transaction's first request. */
    struct pending_request *pending;
    uint32_t n_pending;
    uint32_t from; /* The index in `operation` of the first action of the oldest pending request. */
    bool commits;  /* True once the client has asked to commit. */
    struct operation *operation;
};

struct commits_check {
    struct check *check;
    struct history history;
    enum promise promise;
    struct open_transaction *open;
    uint32_t n, cap;
    uint32_t next_check_at; /* The history length that triggers the next check. */
    bool has_versions,
        has_writes; /* Whether any reply so far had a version, or confirmed a write. */
    bool refuted;
    char why[160]; /* The reason why the history cannot be checked, or "" if it can. */
};

struct commits_check *commits_check_new(struct check *c)
{
    struct commits_check *cs = must_alloc(1, sizeof *cs);
    cs->check = c;
    cs->next_check_at = LIVE_GROWTH_DIVISOR;
    history_init(&cs->history, true);
    cs->history.transactional = true;
    return cs;
}

void commits_check_free(struct commits_check *cs)
{
    for (uint32_t i = 0; i < cs->n; i++) {
        free(cs->open[i].operation);
        free(cs->open[i].pending);
    }
    free(cs->open);
    history_free(&cs->history);
    free(cs);
}

/* Sorts the transactions by start time, as the checkers require, and discards the cached
 * analysis. */
static void sort_history(struct commits_check *cs)
{
    operations_sort(&cs->history.operations);
    transactions_free(cs->history.judged);
    cs->history.judged = NULL;
}

struct history *commits_check_get_history(struct commits_check *cs, char *why, size_t why_size)
{
    if (*cs->why)
        (void)snprintf(why, why_size, "%s", cs->why);
    sort_history(cs);
    return *cs->why ? NULL : &cs->history;
}

bool commits_check_has_transactions(const struct commits_check *cs)
{
    return cs->promise != PROMISE_NONE;
}

__attribute__((format(printf, 2, 3))) static void mark_uncheckable(struct commits_check *cs,
                                                                   const char *format, ...)
{
    va_list args;
    va_start(args, format);
    if (!*cs->why)
        (void)vsnprintf(cs->why, sizeof cs->why, format, args);
    va_end(args);
}

static bool op_is(const History__Op *op, const char *f)
{
    return strcmp(op->f, f) == 0;
}

static bool op_reads(const History__Op *op)
{
    return op_is(op, "get") || op_is(op, "exists") || op_is(op, "length") || op_is(op, "incr") ||
           op_is(op, "append") || op_is(op, "cas");
}

static bool op_writes(const History__Op *op)
{
    return op_is(op, "set") || op_is(op, "del") || op_is(op, "incr") || op_is(op, "append") ||
           op_is(op, "cas");
}

static uint32_t intern_bytes(struct words *w, ProtobufCBinaryData b)
{
    return words_add(w, bytes_of(b.data, b.len));
}

/* Appends a request's reads and writes to its transaction. A read-modify-write operation becomes a
 * read followed by a write. */
static void append_actions(struct commits_check *cs, uint32_t store, const History__Invoke *m,
                           struct open_transaction *o, struct pending_request *p)
{
    uint32_t n = o->operation->n;
    struct operation *all = o->operation = operation_grow(o->operation, n + 2 * (uint32_t)m->n_ops);
    for (size_t i = 0; i < m->n_ops; i++) {
        const History__Op *op = m->ops[i];
        uint32_t key = op_reads(op) || op_writes(op)
                           ? store_intern_key(cs->check, store, op->key, &cs->history.keys)
                           : 0;
        p->commits |= op_is(op, "commit");
        p->rolls_back |= op_is(op, "rollback");
        if (op_reads(op))
            all->actions[n++] = (struct action){.kind = ACTION_READ, .key = key};
        if (op_writes(op))
            all->actions[n++] = (struct action){
                .kind = ACTION_WRITE,
                .key = key,
                .value = op_is(op, "set") ? intern_bytes(&cs->history.datatype.words, op->value)
                                          : VALUE_ANY};
    }
    p->actions = n - all->n;
    all->n = n;
}

static struct open_transaction *find_transaction(struct commits_check *cs, const struct entry *e,
                                                 uint64_t client, uint64_t since)
{
    for (uint32_t i = cs->n; i-- > 0;) {
        struct open_transaction *o = &cs->open[i];
        if (o->node == e->node && o->boot == e->boot && o->client == client && o->since == since)
            return o;
    }
    return NULL;
}

static void close_transaction(struct commits_check *cs, struct open_transaction *o, enum fate fate)
{
    struct operation *all = o->operation;
    all->fate = fate;
    operation_settle(all);
    if (all->n > 0)
        operations_add(&cs->history.operations, all);
    else
        free(all);
    free(o->pending);
    *o = cs->open[--cs->n];
}

static struct open_transaction *start_transaction(struct commits_check *cs, const struct entry *e,
                                                  uint64_t client, uint64_t since)
{
    char name[64];
    if (cs->n == cs->cap) {
        uint32_t cap = cs->cap ? 2 * cs->cap : 64;
        cs->open = must_grow(cs->open, cs->cap, cap, sizeof *cs->open);
        cs->cap = cap;
    }
    struct open_transaction *o = &cs->open[cs->n++];
    *o = (struct open_transaction){
        .node = e->node, .boot = e->boot, .client = client, .since = since};
    int n = snprintf(name, sizeof name, "n%u.%u:%" PRIu64, e->node, e->boot, client);
    o->operation = operation_new(0);
    o->operation->client = words_add(&cs->history.clients, bytes_of(name, (size_t)n));
    o->operation->invoked = o->operation->invoke_event = e->ordinal;
    o->operation->invoke_ns = e->head.mono_ns;
    return o;
}

/* Marks the client's open transactions as aborted, unless it has asked to commit them. This is
 * called when the client starts a new transaction. */
static void drop_abandoned_transactions(struct commits_check *cs, const struct entry *e,
                                        uint64_t client)
{
    for (uint32_t i = cs->n; i-- > 0;) {
        struct open_transaction *o = &cs->open[i];
        if (o->node == e->node && o->boot == e->boot && o->client == client && !o->commits)
            close_transaction(cs, o, FATE_DROPPED);
    }
}

static void handle_invoke(struct commits_check *cs, const struct entry *e)
{
    const History__Invoke *m = request_read_invoke(cs->check, e);
    if (!m)
        return;
    uint64_t since = m->since ? m->since : m->request;
    bool begins = m->n_ops > 0 && op_is(m->ops[0], "begin");
    /* A new BEGIN aborts the client's earlier open transactions. A BEGIN inside a transaction does
     * not, because the store rejects it. */
    if (begins && since == m->request)
        drop_abandoned_transactions(cs, e, m->client);
    struct open_transaction *o = find_transaction(cs, e, m->client, since);
    o = o ? o : start_transaction(cs, e, m->client, since);
    o->pending = must_grow(o->pending, o->n_pending, o->n_pending + 1, sizeof *o->pending);
    struct pending_request *p = &o->pending[o->n_pending++];
    *p = (struct pending_request){.request = m->request, .commits = !m->since && !begins};
    append_actions(cs, store_id_for_event(cs->check, e), m, o, p);
    o->commits |= p->commits;
    for (size_t i = 0; i < m->n_ops; i++)
        if (m->partial || op_is(m->ops[i], "flush"))
            mark_uncheckable(cs, "an operation (e%" PRIu64 ") was not recorded in full",
                             e->ordinal);
}

static struct action fill_action_result(struct commits_check *cs, const History__Op *op,
                                        struct action a)
{
    struct words *words = &cs->history.datatype.words;
    /* A key can start with a value, which is version 0. Only a write shows that a store has no
     * version numbers. */
    cs->has_versions |= op->version > 0;
    cs->has_writes |= a.kind == ACTION_WRITE && !op->failed && !op_is(op, "del");
    cs->history.numbered = cs->has_versions || !cs->has_writes;
    a.number = (int64_t)op->version;
    if (a.kind == ACTION_WRITE) {
        a.by = (int64_t)cs->check->ordinal; /* Remember which event reported the written version. */
        a.value = op_is(op, "incr") ? datatype_number(&cs->history.datatype, op->number) : a.value;
        return a;
    }
    if (op_writes(op) && a.number > 0 && !(op_is(op, "cas") && op->number == 0))
        a.number--; /* The read saw the version before the operation's own write. */
    bool nothing = op_is(op, "get") ? op->absent : op->version > 0 && a.number == 0;
    a.told = op_is(op, "get") || op->version > 0;
    a.value = nothing            ? VALUE_ABSENT
              : op_is(op, "get") ? intern_bytes(words, op->value)
                                 : VALUE_ANY;
    return a;
}

/* Fills in the actions that append_actions() created, and returns how many remain. Rejected
 * operations and the write of a failed compare-and-set are removed. */
static uint32_t apply_results(struct commits_check *cs, const History__Complete *m,
                              struct open_transaction *o)
{
    struct operation *all = o->operation;
    uint32_t at = o->from, kept = o->from, end = o->from + o->pending->actions;
    for (size_t i = 0; i < m->n_ops; i++) {
        const History__Op *op = m->ops[i];
        o->commits = o->commits && !(op_is(op, "commit") && op->failed);
        for (uint32_t k = 0, parts = op_reads(op) + op_writes(op); k < parts && at < end; k++) {
            struct action a = fill_action_result(cs, op, all->actions[at++]);
            bool done = !op->failed && !(a.kind == ACTION_WRITE && op_is(op, "cas") && !op->number);
            all->actions[kept] = a;
            kept += done;
        }
    }
    return at == end ? kept - o->from : o->pending->actions;
}

/* Removes the oldest pending request, and keeps its first `kept` actions. */
static void finish_oldest_request(struct open_transaction *o, uint32_t kept)
{
    struct operation *all = o->operation;
    uint32_t end = o->from + o->pending->actions;
    o->from += kept;
    memmove(all->actions + o->from, all->actions + end, (all->n - end) * sizeof all->actions[0]);
    all->n -= end - o->from;
    memmove(o->pending, o->pending + 1, --o->n_pending * sizeof *o->pending);
}

static bool has_pending_request(const struct open_transaction *o, uint64_t request)
{
    for (uint32_t i = 0; i < o->n_pending; i++)
        if (o->pending[i].request == request)
            return true;
    return false;
}

static void check_transactions(struct commits_check *cs);

static void handle_complete(struct commits_check *cs, const struct entry *e)
{
    const History__Complete *m = check_unpack_trace(cs->check, e, &history__complete__descriptor);
    for (uint32_t i = cs->n; m && i-- > 0;) {
        struct open_transaction *o = &cs->open[i];
        if (o->node != e->node || o->boot != e->boot || o->client != m->client ||
            !has_pending_request(o, m->request))
            continue;
        while (o->pending->request != m->request)
            finish_oldest_request(o, o->pending->actions);
        bool over = o->pending->commits || o->pending->rolls_back;
        /* If a request inside a transaction is rejected, drop its actions but keep the transaction
         * open. */
        bool refused = !over && m->outcome == HISTORY__OUTCOME__FAIL;
        finish_oldest_request(o, m->outcome == HISTORY__OUTCOME__OK ? apply_results(cs, m, o)
                                 : refused                          ? 0
                                                                    : o->pending->actions);
        if (!over)
            break;
        bool known = m->outcome != HISTORY__OUTCOME__INFO;
        o->operation->completed = known ? e->ordinal : NEVER;
        o->operation->complete_event = e->ordinal;
        o->operation->complete_ns = e->head.mono_ns;
        close_transaction(cs, o,
                          !known && o->commits                               ? FATE_UNKNOWN
                          : m->outcome == HISTORY__OUTCOME__OK && o->commits ? FATE_OK
                                                                             : FATE_DROPPED);
        break;
    }
    if (cs->history.operations.n >= cs->next_check_at && cs->next_check_at < LIVE_MAX)
        check_transactions(cs);
}

/* Closes the transactions that were open when the node restarted. Those that had requested a commit
 * have an unknown outcome, and the others are aborted. */
static void close_after_restart(struct commits_check *cs, uint32_t node, uint32_t boot)
{
    for (uint32_t i = cs->n; i-- > 0;)
        if (cs->open[i].node == node && cs->open[i].boot < boot)
            close_transaction(cs, &cs->open[i], cs->open[i].commits ? FATE_UNKNOWN : FATE_DROPPED);
}

void commits_check_entry(struct commits_check *cs, const struct entry *e, enum kind kind)
{
    if (e->node != 0 && e->head.body == ORRERY__EVENT__BODY_START)
        close_after_restart(cs, e->node, e->boot);
    if (kind != KIND_HISTORY_INVOKE && kind != KIND_HISTORY_COMPLETE)
        return;
    enum promise store = witness_guarantee(check_witness(cs->check, e->node), e->head.instance);
    if (store < PROMISE_SERIALIZABLE)
        return;
    cs->promise = store;
    if (cs->history.operations.n == KEPT_MAX)
        mark_uncheckable(cs, "the run has more than %d transactions, which is the checker's limit",
                         KEPT_MAX);
    if (!*cs->why)
        (kind == KIND_HISTORY_INVOKE ? handle_invoke : handle_complete)(cs, e);
}

void commits_check_handle_gap(struct commits_check *cs, uint32_t node)
{
    const struct witness *s = check_witness(cs->check, node);
    bool serves = !s || !s->start || witness_find_guarantee(s, PROMISE_SERIALIZABLE) ||
                  witness_find_guarantee(s, PROMISE_STRICT_SERIALIZABLE);
    if (serves)
        mark_uncheckable(cs, "events of n%u are missing", node);
}

static void record_finding(struct commits_check *cs, enum consistency c, const struct judgement *j)
{
    if (!cs->check->ended && j->verdict != VERDICT_REFUTED)
        return;
    struct finding *f = check_find(cs->check, "history", consistency_name(c));
    uint64_t events[FINDING_EVENTS_MAX];
    uint32_t n = 0;
    struct buf text = {0};
    f->judged = j->verdict == VERDICT_NOTHING ? 0 : cs->history.operations.n;
    for (uint32_t i = 0; i < j->example.n && j->verdict == VERDICT_REFUTED; i++) {
        const struct operation *o = j->example.all[i];
        f->at_ns = o->complete_ns > f->at_ns ? o->complete_ns : f->at_ns;
        if (n < FINDING_EVENTS_MAX)
            events[n++] = o->fate == FATE_OK ? o->complete_event : o->invoke_event;
    }
    buf_printf(&text, "%s", j->sentence);
    for (uint32_t i = 0; i < j->n_reasons; i++)
        buf_printf(&text, "%s%s", i ? "; " : ": ", j->reasons[i].sentence);
    if (j->verdict == VERDICT_REFUTED)
        finding_refute(f, events, n, "%.*s", (int)text.len, (const char *)text.base);
    else if (j->verdict != VERDICT_UNKNOWN)
        finding_proven(f, "%s", j->sentence);
    else
        finding_unknown(f, "%s", j->sentence);
    buf_free(&text);
}

static enum consistency guaranteed_consistency(const struct commits_check *cs)
{
    return cs->promise == PROMISE_STRICT_SERIALIZABLE ? CONSISTENCY_STRICT_SERIALIZABLE
                                                      : CONSISTENCY_SERIALIZABLE;
}

/* Looks for an anomaly while the run is still in progress. Transactions with a pending commit are
 * included, because their writes may already be visible. */
static void find_anomaly_so_far(struct commits_check *cs, struct judgement *j)
{
    struct history so_far = cs->history;
    struct operations committing = {0};
    so_far.operations = (struct operations){0};
    for (uint32_t i = 0; i < cs->n; i++)
        if (cs->open[i].commits && cs->open[i].operation->n > 0)
            operations_add_copy(&committing, cs->open[i].operation);
    for (uint32_t i = 0; i < committing.n; i++) {
        committing.all[i]->fate = FATE_UNKNOWN;
        operations_add(&so_far.operations, committing.all[i]);
    }
    for (uint32_t i = 0; i < cs->history.operations.n; i++)
        operations_add(&so_far.operations, cs->history.operations.all[i]);
    operations_sort(&so_far.operations);
    (void)transactions_find_anomaly(&so_far, guaranteed_consistency(cs), j);
    transactions_free(so_far.judged);
    free(so_far.operations.all);
    operations_free(&committing);
}

/* Checks the history and records the result. During a run, it only looks for anomalies. The search
 * for a serial order waits until the end, because it would stall the run. */
static void check_transactions(struct commits_check *cs)
{
    struct judgement j = {.verdict = VERDICT_NOTHING};
    struct search_budget budget;
    search_budget_start(&budget, cs->check, &cs->history, SEARCH_SLICES_MAX);
    if (cs->refuted || *cs->why)
        return;
    sort_history(cs);
    if (cs->check->ended)
        consistency_judge(&cs->history, guaranteed_consistency(cs), &budget.patience, &j);
    else
        find_anomaly_so_far(cs, &j);
    record_finding(cs, guaranteed_consistency(cs), &j);
    cs->refuted = j.verdict == VERDICT_REFUTED;
    judgement_free(&j);
    cs->next_check_at += cs->next_check_at / LIVE_GROWTH_DIVISOR + LIVE_GROWTH_DIVISOR;
}

void commits_check_end(struct commits_check *cs)
{
    while (cs->n)
        close_transaction(cs, &cs->open[cs->n - 1],
                          cs->open[cs->n - 1].commits ? FATE_UNKNOWN : FATE_DROPPED);
    if (cs->check->history_only || cs->promise == PROMISE_NONE)
        return;
    check_transactions(cs);
    if (*cs->why && !cs->refuted)
        finding_unknown(
            check_find(cs->check, "history", consistency_name(guaranteed_consistency(cs))), "%s",
            cs->why);
}
