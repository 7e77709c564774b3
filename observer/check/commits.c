/* The histories of a run's clients where they are transactions, taken at the client ports of the
 * nodes whose subject promises that (history.proto). One is told by a request that has all of it,
 * or by several from its begin to its commit; without a commit it did not happen. */
#include "check/inner.h"

#include "base/must.h"
#include "history/consistency.h"

#include "history/transactions.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    LIVE_MAX = 1 << 14, /* So many are judged as the run goes on, each time a part more; */
    LIVE_PART = 8,      /* the rest at the end, */
    KEPT_MAX = 1 << 20, /* unless there are more. */
    SLICES_END = 200,   /* Of a search. */
};

struct open {
    uint32_t node, boot;
    uint64_t client, since; /* The request that began it. */
    uint64_t request;       /* The newest, not answered yet, */
    uint32_t from;          /* and the first of its actions. */
    bool commits;           /* It commits the transaction, */
    bool ends;              /* or rolls it back. */
    struct operation *operation;
};

struct commits_check {
    struct check *check;
    struct history history;
    enum promise promise;
    struct open *open;
    uint32_t n, cap;
    uint32_t judge_at; /* So many there are when they are judged next. */
    bool refuted;
    char why[160]; /* It cannot be judged; empty: it can. */
};

struct commits_check *commits_check_new(struct check *c)
{
    struct commits_check *cs = must_alloc(1, sizeof *cs);
    cs->check = c;
    cs->judge_at = LIVE_PART;
    history_init(&cs->history, true);
    cs->history.transactional = true;
    return cs;
}

void commits_check_free(struct commits_check *cs)
{
    for (uint32_t i = 0; i < cs->n; i++)
        free(cs->open[i].operation);
    free(cs->open);
    history_free(&cs->history);
    free(cs);
}

/* They were kept in the order in which they ended. */
static void prepare(struct commits_check *cs)
{
    operations_sort(&cs->history.operations);
    transactions_free(cs->history.judged);
    cs->history.judged = NULL;
}

struct history *commits_check_history(struct commits_check *cs, char *why, size_t why_size)
{
    if (*cs->why)
        (void)snprintf(why, why_size, "%s", cs->why);
    prepare(cs);
    return *cs->why ? NULL : &cs->history;
}

bool commits_check_any(const struct commits_check *cs)
{
    return cs->promise != PROMISE_NONE;
}

/* --- what was asked --- */

__attribute__((format(printf, 2, 3))) static void stop(struct commits_check *cs, const char *format,
                                                       ...)
{
    va_list args;
    va_start(args, format);
    if (!*cs->why)
        (void)vsnprintf(cs->why, sizeof cs->why, format, args);
    va_end(args);
}

static bool is(const History__Op *op, const char *f)
{
    return strcmp(op->f, f) == 0;
}

static bool reads(const History__Op *op)
{
    return is(op, "get") || is(op, "exists") || is(op, "length") || is(op, "incr") ||
           is(op, "append") || is(op, "cas");
}

static bool writes(const History__Op *op)
{
    return is(op, "set") || is(op, "del") || is(op, "incr") || is(op, "append") || is(op, "cas");
}

static uint32_t word(struct words *w, ProtobufCBinaryData b)
{
    return words_add(w, bytes_of(b.data, b.len));
}

/* What reads and writes at once is told as both. */
static void take_ops(struct commits_check *cs, uint32_t store, const History__Invoke *m,
                     struct open *o)
{
    uint32_t n = o->operation->n;
    struct operation *all = o->operation = operation_grow(o->operation, n + 2 * (uint32_t)m->n_ops);
    o->from = n;
    for (size_t i = 0; i < m->n_ops; i++) {
        const History__Op *op = m->ops[i];
        uint32_t key =
            reads(op) || writes(op) ? store_key(cs->check, store, op->key, &cs->history.keys) : 0;
        o->commits |= is(op, "commit");
        o->ends |= is(op, "rollback");
        if (reads(op))
            all->actions[n++] = (struct action){.kind = ACTION_READ, .key = key};
        if (writes(op))
            all->actions[n++] = (struct action){
                .kind = ACTION_WRITE,
                .key = key,
                .value = is(op, "set") ? word(&cs->history.datatype.words, op->value) : VALUE_ANY};
    }
    all->n = n;
}

static struct open *find(struct commits_check *cs, const struct entry *e, uint64_t client,
                         uint64_t since)
{
    for (uint32_t i = cs->n; i-- > 0;) {
        struct open *o = &cs->open[i];
        if (o->node == e->node && o->boot == e->boot && o->client == client && o->since == since)
            return o;
    }
    return NULL;
}

static void close_open(struct commits_check *cs, struct open *o, enum fate fate)
{
    struct operation *all = o->operation;
    all->fate = fate;
    operation_settle(all);
    if (all->n > 0)
        operations_add(&cs->history.operations, all);
    else
        free(all);
    *o = cs->open[--cs->n];
}

static struct open *begin(struct commits_check *cs, const struct entry *e, uint64_t client,
                          uint64_t since)
{
    char name[64];
    if (cs->n == cs->cap) {
        uint32_t cap = cs->cap ? 2 * cs->cap : 64;
        cs->open = must_grow(cs->open, cs->cap, cap, sizeof *cs->open);
        cs->cap = cap;
    }
    struct open *o = &cs->open[cs->n++];
    *o = (struct open){.node = e->node, .boot = e->boot, .client = client, .since = since};
    int n = snprintf(name, sizeof name, "n%u.%u:%" PRIu64, e->node, e->boot, client);
    o->operation = operation_new(0);
    o->operation->client = words_add(&cs->history.clients, bytes_of(name, (size_t)n));
    o->operation->invoked = o->operation->invoke_event = e->ordinal;
    o->operation->invoke_ns = e->head.mono_ns;
    return o;
}

/* --- what became of it --- */

/* Who begins anew has given up what went before. */
static void give_up(struct commits_check *cs, const struct entry *e, uint64_t client)
{
    for (uint32_t i = cs->n; i-- > 0;) {
        struct open *o = &cs->open[i];
        if (o->node == e->node && o->boot == e->boot && o->client == client && !o->commits)
            close_open(cs, o, FATE_DROPPED);
    }
}

static void take_invoke(struct commits_check *cs, const struct entry *e)
{
    History__Invoke *m = request_read(cs->check, e);
    if (!m)
        return;
    uint64_t since = m->since ? m->since : m->request;
    bool begins = m->n_ops > 0 && is(m->ops[0], "begin");
    if (begins)
        give_up(cs, e, m->client);
    struct open *o = find(cs, e, m->client, since);
    o = o ? o : begin(cs, e, m->client, since);
    o->request = m->request;
    o->commits = !m->since && !begins; /* It is all of it. */
    take_ops(cs, check_store(cs->check, e), m, o);
    for (size_t i = 0; i < m->n_ops; i++)
        if (m->partial || is(m->ops[i], "flush"))
            stop(cs, "an operation (e%" PRIu64 ") was not recorded in full", e->ordinal);
    history__invoke__free_unpacked(m, NULL);
}

static struct action result(struct commits_check *cs, const History__Op *op, struct action a)
{
    struct words *words = &cs->history.datatype.words;
    cs->history.numbered |= op->version > 0;
    a.number = (int64_t)op->version;
    if (a.kind == ACTION_WRITE) {
        a.by = (int64_t)cs->check->ordinal; /* From when on it had that number. */
        a.value = is(op, "incr") ? datatype_number(&cs->history.datatype, op->number) : a.value;
        return a;
    }
    if (writes(op) && a.number > 0 && !(is(op, "cas") && op->number == 0))
        a.number--; /* It read the one before its own. */
    bool nothing = is(op, "get") ? op->absent : op->version > 0 && a.number == 0;
    a.told = is(op, "get") || op->version > 0;
    a.value = nothing ? VALUE_ABSENT : is(op, "get") ? word(words, op->value) : VALUE_ANY;
    return a;
}

/* In the order of take_ops(). What was refused did nothing, as did a comparison that failed. */
static void take_results(struct commits_check *cs, const History__Complete *m, struct open *o)
{
    struct operation *all = o->operation;
    uint32_t at = o->from, kept = o->from;
    for (size_t i = 0; i < m->n_ops; i++) {
        const History__Op *op = m->ops[i];
        o->commits = o->commits && !(is(op, "commit") && op->failed);
        for (uint32_t k = 0, parts = reads(op) + writes(op); k < parts && at < all->n; k++) {
            struct action a = result(cs, op, all->actions[at++]);
            bool done = !op->failed && !(a.kind == ACTION_WRITE && is(op, "cas") && !op->number);
            all->actions[kept] = a;
            kept += done;
        }
    }
    all->n = at == all->n ? kept : all->n;
}

static void judge(struct commits_check *cs);

static void take_complete(struct commits_check *cs, const struct entry *e)
{
    struct bytes body = trace_body(e->head.payload);
    History__Complete *m = history__complete__unpack(NULL, body.len, body.base);
    for (uint32_t i = cs->n; m && i-- > 0;) {
        struct open *o = &cs->open[i];
        if (o->node != e->node || o->boot != e->boot || o->client != m->client ||
            o->request != m->request)
            continue;
        bool over = o->commits || o->ends;
        if (m->outcome == HISTORY__OUTCOME__OK)
            take_results(cs, m, o);
        if (!over && m->outcome == HISTORY__OUTCOME__FAIL) /* It goes on without that. */
            o->operation->n = o->from;
        if (!over)
            break;
        bool known = m->outcome != HISTORY__OUTCOME__INFO;
        o->operation->completed = known ? e->ordinal : NEVER;
        o->operation->complete_event = e->ordinal;
        o->operation->complete_ns = e->head.mono_ns;
        close_open(cs, o,
                   !known                                             ? FATE_UNKNOWN
                   : m->outcome == HISTORY__OUTCOME__OK && o->commits ? FATE_OK
                                                                      : FATE_DROPPED);
        break;
    }
    if (m)
        history__complete__free_unpacked(m, NULL);
    if (cs->history.operations.n >= cs->judge_at && cs->judge_at < LIVE_MAX)
        judge(cs);
}

/* Who ended, or began anew, answers no more. */
static void end_life(struct commits_check *cs, uint32_t node, uint32_t boot)
{
    for (uint32_t i = cs->n; i-- > 0;)
        if (cs->open[i].node == node && cs->open[i].boot < boot)
            close_open(cs, &cs->open[i], cs->open[i].commits ? FATE_UNKNOWN : FATE_DROPPED);
}

void commits_check_entry(struct commits_check *cs, const struct entry *e, enum kind kind)
{
    if (e->node != 0 && e->head.body == ORRERY__EVENT__BODY_START)
        end_life(cs, e->node, e->boot);
    if (kind != KIND_HISTORY_INVOKE && kind != KIND_HISTORY_COMPLETE)
        return;
    enum promise store = witness_promise(check_witness(cs->check, e->node), e->head.instance);
    if (store < PROMISE_SERIALIZABLE)
        return;
    cs->promise = store;
    if (cs->history.operations.n == KEPT_MAX)
        stop(cs, "the run has more than %d transactions, which is the checker's limit", KEPT_MAX);
    if (!*cs->why)
        (kind == KIND_HISTORY_INVOKE ? take_invoke : take_complete)(cs, e);
}

void commits_check_hole(struct commits_check *cs, uint32_t node)
{
    const struct witness *s = check_witness(cs->check, node);
    bool serves = !s || !s->start || witness_who_promises(s, PROMISE_SERIALIZABLE) ||
                  witness_who_promises(s, PROMISE_STRICT_SERIALIZABLE);
    if (serves)
        stop(cs, "events of n%u are missing", node);
}

/* --- the judge --- */

static void tell(struct commits_check *cs, enum consistency c, const struct judgement *j)
{
    if (!cs->check->ended && j->verdict != VERDICT_REFUTED)
        return;
    struct finding *f = check_find(cs->check, "history", consistency_name(c));
    uint64_t events[FINDING_EVENTS_MAX];
    uint32_t n = 0;
    struct buf text = {0};
    f->judged = cs->history.operations.n;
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
    else if (j->verdict == VERDICT_PROVEN)
        finding_proven(f, "%s", j->sentence);
    else
        finding_unknown(f, "%s", j->sentence);
    buf_free(&text);
}

static enum consistency promised(const struct commits_check *cs)
{
    return cs->promise == PROMISE_STRICT_SERIALIZABLE ? CONSISTENCY_STRICT_SERIALIZABLE
                                                      : CONSISTENCY_SERIALIZABLE;
}

static bool slices_end(void *ctx)
{
    uint32_t *slices = ctx;
    *slices -= *slices > 0;
    return *slices == 0;
}

/* While the run goes on without a search: whoever looks on would wait for it. */
static void judge(struct commits_check *cs)
{
    struct judgement j = {.verdict = VERDICT_NOTHING};
    uint32_t slices = SLICES_END;
    const struct patience patience = {slices_end, &slices, NULL};
    if (cs->refuted || *cs->why)
        return;
    prepare(cs);
    if (cs->check->ended)
        consistency_judge(&cs->history, promised(cs), &patience, &j);
    else
        (void)transactions_judge(&cs->history, promised(cs), &j);
    tell(cs, promised(cs), &j);
    cs->refuted = j.verdict == VERDICT_REFUTED;
    judgement_free(&j);
    cs->judge_at += cs->judge_at / LIVE_PART + LIVE_PART;
}

void commits_check_end(struct commits_check *cs)
{
    while (cs->n)
        close_open(cs, &cs->open[cs->n - 1],
                   cs->open[cs->n - 1].commits ? FATE_UNKNOWN : FATE_DROPPED);
    if (cs->check->history_only || cs->promise == PROMISE_NONE)
        return;
    judge(cs);
    if (*cs->why && !cs->refuted)
        finding_unknown(check_find(cs->check, "history", consistency_name(promised(cs))), "%s",
                        cs->why);
}
