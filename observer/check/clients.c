/* The histories of a run's clients, taken at the client ports of all its nodes.
 *
 * Where nodes share a store, it is judged as the run goes on whether they are linearizable:
 * a bounded number of steps for each event, so that nobody who looks waits for it. Where each node
 * has a store of its own, the order in which it executes is known, and more can be said: see
 * durable.h. On demand the whole history is kept instead, of either, to be judged or written. */
#include "check/checker.h"

#include "base/check.h"
#include "base/must.h"
#include "check/budget.h"
#include "check/review.h"
#include "history.pb-c.h"
#include "history/consistency.h"
#include "history/registers/linear.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    ROWS_LIVE_MAX = 1 << 8, /* Configurations: what one event costs hangs on them. */
    OPEN_WRITES_LIVE_MAX = 64,
    STEPS_LIVE = 200,
    STEPS_END = 2000000,
    SLICES_END = 200, /* Of a judge of whole histories. */
    SMALLEST_STEPS_LIVE = 20000,
    /* A search that needs more steps than this is left to reviews, if those are allowed. */
    STEPS_BEFORE_REVIEWS = 100000,
    STEPS_PER_OPERATION = 8,
};

/* Whose fate is not told by then is unknown; if it is told later, that is not used. */
static const uint64_t patience_ns = 10 * NS_PER_S;

struct asked {
    uint32_t node;
    uint32_t boot;
    uint64_t client;
    uint64_t request;
    uint64_t at_ns;
    struct operation *operation;
};

/* What touches keys that it does not name, told of each of them: of those, too, that turn up before
 * it is answered. FLUSHALL deletes them; of more than is told each may have been written. */
struct flush {
    struct asked asked; /* Its operation is NULL. */
    uint64_t invoked;
    uint32_t by;
    uint32_t store;
    bool unknown; /* It may happen at any time, or never. */
    bool writes;
};

struct clients_check {
    struct check *check;
    struct history history;
    struct linear linear;
    bool streams;   /* The search runs as the replies arrive. */
    uint64_t steps; /* How many steps that search has taken. */
    struct review_backlog backlog;
    char undecided[160]; /* Why the latest search of the whole history had no result, or empty. */
    bool whole;          /* The history is kept. */
    bool all;            /* It covers every store, and the caller checks it. */
    bool begun;          /* A node that serves has started. */
    bool stopped, refuted;
    char why[160];       /* It was. */
    uint64_t told_ns;    /* Stopped by a hole: up to then all was told. Else NS_NEVER. */
    uint32_t *stores;    /* By key: in which it is. */
    uint32_t n_stores;   /* Room there. */
    struct asked *asked; /* In the order of their invocations. */
    uint32_t n;
    uint32_t cap;
    struct flush *flushes;
    uint32_t n_flushes;
    struct operations answered; /* Of a whole history, in the order of completion. Borrowed. */
};

struct clients_check *clients_check_new(struct check *c)
{
    struct clients_check *cs = must_alloc(1, sizeof *cs);
    cs->check = c;
    cs->streams = true;
    history_init(&cs->history, true);
    cs->history.conditional = true;
    linear_init(&cs->linear, &cs->history, true);
    cs->linear.rows_max = ROWS_LIVE_MAX;
    cs->linear.open_writes_max = OPEN_WRITES_LIVE_MAX;
    cs->told_ns = NS_NEVER;
    return cs;
}

void clients_check_free(struct clients_check *cs)
{
    linear_free(&cs->linear);
    history_free(&cs->history);
    free(cs->asked);
    free(cs->flushes);
    free(cs->answered.all);
    free(cs->stores);
    free(cs);
}

void clients_check_keep(struct clients_check *cs, bool all)
{
    CHECK(!cs->begun);
    cs->streams = false;
    cs->whole = true;
    cs->all = all;
}

void check_allow_reviews(struct check *c)
{
    CHECK(!c->clients->begun);
    c->clients->whole = true;
    c->clients->linear.owns = false;
}

struct history *clients_check_history(struct clients_check *cs, char *why, size_t why_size)
{
    CHECK(cs->all);
    if (!cs->stopped && cs->history.operations.n)
        return &cs->history;
    (void)snprintf(why, why_size, "%s",
                   cs->stopped ? cs->why
                   : cs->check->requests[PROMISE_NONE]
                       ? "this store promises no consistency model, so its requests are not "
                         "collected; leave out --consistency to check its own guarantees"
                       : "no client sent any request");
    return NULL;
}

static bool serves(const struct witness *s)
{
    return witness_find_guarantee(s, PROMISE_DURABLE) ||
           witness_find_guarantee(s, PROMISE_LINEARIZABLE);
}

static void await_review(struct clients_check *cs, uint64_t event)
{
    cs->backlog.from = cs->backlog.from ? cs->backlog.from : event;
    cs->backlog.is_due = true;
}

__attribute__((format(printf, 2, 3))) static void stop(struct clients_check *cs, const char *format,
                                                       ...)
{
    va_list args;
    if (cs->stopped)
        return;
    cs->stopped = true;
    if (cs->begun)
        await_review(cs, cs->check->ordinal);
    va_start(args, format);
    (void)vsnprintf(cs->why, sizeof cs->why, format, args);
    va_end(args);
}

/* --- what was asked --- */

static const struct {
    const char *f;
    enum action_kind kind;
} names[] = {{"get", ACTION_READ},      {"set", ACTION_WRITE},     {"del", ACTION_DELETE},
             {"incr", ACTION_ADD},      {"append", ACTION_APPEND}, {"length", ACTION_LENGTH},
             {"exists", ACTION_EXISTS}, {"cas", ACTION_CAS},       {"expire", ACTION_EXPIRE}};
enum { NAMES = sizeof names / sizeof names[0] };

static struct bytes bytes_in(ProtobufCBinaryData b)
{
    return bytes_of(b.data, b.len);
}

static uint32_t key_word(struct clients_check *cs, uint32_t store, ProtobufCBinaryData key)
{
    uint32_t word = store_intern_key(cs->check, store, key, &cs->history.keys);
    if (word >= cs->n_stores) {
        cs->stores = must_grow(cs->stores, cs->n_stores, 2 * word + 64, sizeof *cs->stores);
        cs->n_stores = 2 * word + 64;
    }
    cs->stores[word] = store;
    return word;
}

/* False: it does what no model here knows. */
static bool take_action(struct clients_check *cs, uint32_t store, const History__Op *op,
                        struct action *a)
{
    size_t i = 0;
    while (i < NAMES && strcmp(names[i].f, op->f) != 0)
        i++;
    if (i == NAMES)
        return false;
    *a = (struct action){
        .kind = names[i].kind, .key = key_word(cs, store, op->key), .by = op->number};
    struct words *values = &cs->history.datatype.words;
    if (a->kind == ACTION_WRITE || a->kind == ACTION_APPEND || a->kind == ACTION_CAS)
        a->value = words_add(values, bytes_in(op->value));
    if (a->kind == ACTION_CAS && !op->absent)
        a->expected = words_add(values, bytes_in(op->expected));
    return true;
}

static void settle(struct clients_check *cs, uint32_t i, enum fate fate)
{
    struct operation *o = cs->asked[i].operation;
    o->fate = fate;
    operation_settle(o);
    cs->n--;
    memmove(cs->asked + i, cs->asked + i + 1, (cs->n - i) * sizeof *cs->asked);
}

static void remember(struct clients_check *cs, const struct asked *asked, struct operation *o)
{
    if (cs->n == cs->cap) {
        uint32_t cap = cs->cap ? 2 * cs->cap : 64;
        cs->asked = must_grow(cs->asked, cs->cap, cap, sizeof *cs->asked);
        cs->cap = cap;
    }
    cs->asked[cs->n] = *asked;
    cs->asked[cs->n++].operation = o;
    if (cs->whole)
        operations_add(&cs->history.operations, o);
    if (cs->streams)
        linear_invoke(&cs->linear, o);
}

static bool is_flush(const History__Op *op)
{
    return strcmp(op->f, "flush") == 0;
}

static void touch_key(struct clients_check *cs, const struct flush *f, uint32_t key)
{
    if (cs->stores[key] != f->store)
        return;
    struct operation *o = operation_new(1);
    o->actions[0] = (struct action){.kind = ACTION_DELETE, .key = key};
    if (f->writes)
        o->actions[0] = (struct action){.kind = ACTION_WRITE, .key = key, .value = VALUE_ANY};
    o->client = f->by;
    o->invoked = o->invoke_event = f->invoked;
    o->invoke_ns = f->asked.at_ns;
    remember(cs, &f->asked, o);
    if (f->unknown)
        settle(cs, cs->n - 1, FATE_UNKNOWN);
}

/* Of the keys from `from` on, but those of `o`: it has them in their order. */
static void touch_keys(struct clients_check *cs, const struct flush *f, uint32_t from,
                       const struct operation *o)
{
    for (uint32_t key = from; key < cs->history.keys.n; key++)
        if (!o || !operation_touches(o, key))
            touch_key(cs, f, key);
}

/* Within one operation a flush deletes what else that touches. False: not all is known. */
static bool take_actions(struct clients_check *cs, uint32_t store, const History__Invoke *m,
                         struct operation *o)
{
    o->n = 0;
    for (size_t i = 0; i < m->n_ops; i++)
        for (size_t k = 0; k < m->n_ops; k++) {
            struct action *a = &o->actions[o->n];
            bool here = is_flush(m->ops[i]) ? !is_flush(m->ops[k]) : k == i;
            if (!here)
                continue;
            if (!take_action(cs, store, m->ops[k], a))
                return false;
            if (is_flush(m->ops[i]))
                *a = (struct action){.kind = ACTION_DELETE, .key = a->key};
            o->n++;
        }
    return true;
}

static void take_invoke(struct clients_check *cs, const struct entry *e)
{
    const History__Invoke *m = request_read_invoke(cs->check, e);
    if (!m)
        return;
    uint32_t flushes = 0;
    uint32_t n_keys = cs->history.keys.n, store = store_id_for_event(cs->check, e);
    for (size_t i = 0; i < m->n_ops; i++)
        flushes += is_flush(m->ops[i]);
    struct operation *o = operation_new((uint32_t)m->n_ops * (1 + flushes));
    if (m->n_ops == 0 || !take_actions(cs, store, m, o)) {
        free(o);
        stop(cs, "an operation (e%" PRIu64 ") was not recorded in full", e->ordinal);
        return;
    }
    char name[64];
    int n = snprintf(name, sizeof name, "n%u.%u:%" PRIu64, e->node, e->boot, m->client);
    const struct asked asked = {e->node, e->boot, m->client, m->request, cs->check->now, NULL};
    o->client = words_add(&cs->history.clients, bytes_of(name, (size_t)n));
    o->invoked = o->invoke_event = e->ordinal;
    o->invoke_ns = e->head.mono_ns;
    for (uint32_t i = 0; i < cs->n_flushes; i++)
        touch_keys(cs, &cs->flushes[i], n_keys, NULL);
    if (m->partial && !cs->history.untold)
        cs->history.untold = e->ordinal;
    if (flushes || m->partial) {
        const struct flush f = {asked, e->ordinal, (uint32_t)o->client,
                                store, m->partial, m->partial};
        cs->flushes = must_grow(cs->flushes, cs->n_flushes, cs->n_flushes + 1, sizeof f);
        cs->flushes[cs->n_flushes++] = f;
        touch_keys(cs, &f, 1, m->partial ? NULL : o);
    }
    if (o->n > 0)
        remember(cs, &asked, o);
    else
        free(o);
}

/* --- what became of it --- */

static void take_result(struct clients_check *cs, const History__Op *op, struct action *a)
{
    a->refused = op->failed;
    if (a->refused)
        return;
    a->told = a->kind != ACTION_WRITE && a->kind != ACTION_EXPIRE;
    a->number = op->number;
    if (a->kind == ACTION_READ)
        a->value =
            op->absent ? VALUE_ABSENT : words_add(&cs->history.datatype.words, bytes_in(op->value));
}

/* A flush is as many deletions as there are others. */
static void take_results(struct clients_check *cs, const History__Complete *m, struct operation *o)
{
    size_t others = 0;
    uint32_t at = 0;
    for (size_t i = 0; i < m->n_ops; i++)
        others += !is_flush(m->ops[i]);
    bool some = m->partial && others == m->n_ops && others < o->n;
    if (!some && o->n != others * (1 + m->n_ops - others))
        return; /* The deletion of a key that it did not name: that tells nothing. */
    for (size_t i = 0; i < m->n_ops; i++) {
        if (is_flush(m->ops[i]))
            at += (uint32_t)others;
        else
            take_result(cs, m->ops[i], &o->actions[at++]);
    }
}

static bool is_of(const struct asked *a, const struct entry *e, const History__Complete *m)
{
    return a->node == e->node && a->boot == e->boot && a->client == m->client &&
           a->request == m->request;
}

static void answer(struct clients_check *cs, uint32_t i, const struct entry *e,
                   const History__Complete *m)
{
    struct operation *o = cs->asked[i].operation;
    bool known = m->outcome != HISTORY__OUTCOME__INFO;
    o->completed = known ? e->ordinal : NEVER;
    o->complete_event = e->ordinal;
    o->complete_ns = e->head.mono_ns;
    if (m->outcome != HISTORY__OUTCOME__OK) {
        settle(cs, i, known ? FATE_DROPPED : FATE_UNKNOWN);
        return;
    }
    take_results(cs, m, o);
    settle(cs, i, FATE_OK);
    if (cs->whole)
        operations_add(&cs->answered, o);
    if (cs->streams)
        linear_complete(&cs->linear, o);
    else
        await_review(cs, e->ordinal);
}

void clients_check_set_position(struct clients_check *cs, uint64_t complete_event,
                                uint64_t position)
{
    struct operation **all = cs->answered.all;
    for (uint32_t i = cs->answered.n; i-- > 0 && all[i]->complete_event >= complete_event;)
        if (all[i]->complete_event == complete_event)
            all[i]->position = position;
}

static void take_complete(struct clients_check *cs, const struct entry *e)
{
    const History__Complete *m = check_unpack_trace(cs->check, e, &history__complete__descriptor);
    if (!m)
        return;
    for (uint32_t i = cs->n; i-- > 0;)
        if (is_of(&cs->asked[i], e, m))
            answer(cs, i, e, m);
    for (uint32_t i = cs->n_flushes; i-- > 0;) {
        if (cs->flushes[i].writes || !is_of(&cs->flushes[i].asked, e, m))
            continue;
        cs->flushes[i].unknown = m->outcome == HISTORY__OUTCOME__INFO;
        if (!cs->flushes[i].unknown)
            cs->flushes[i] = cs->flushes[--cs->n_flushes];
    }
}

/* A request that never left its node had no effect. Ruling it out keeps the search small, because
 * every request of unknown fate multiplies the possible orders. */
static void settle_unanswered(struct clients_check *cs, uint32_t i)
{
    const struct witness *s = check_witness(cs->check, cs->asked[i].node);
    bool never_left = s->tracks_proposals && s->proposed_at < cs->asked[i].operation->invoked;
    settle(cs, i, never_left && !cs->all && !cs->stopped ? FATE_DROPPED : FATE_UNKNOWN);
}

/* Who ended, or began anew, answers no more. */
static void end_life(struct clients_check *cs, uint32_t node, uint32_t boot)
{
    for (uint32_t i = cs->n; i-- > 0;)
        if (cs->asked[i].node == node && cs->asked[i].boot < boot)
            settle_unanswered(cs, i);
    for (uint32_t i = 0; i < cs->n_flushes; i++)
        cs->flushes[i].unknown |=
            cs->flushes[i].asked.node == node && cs->flushes[i].asked.boot < boot;
}

static void take_exit(struct clients_check *cs, const struct entry *e)
{
    Orrery__Exit *m = orrery__exit__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (m && m->boot < UINT32_MAX)
        end_life(cs, m->node, m->boot + 1);
    if (m)
        orrery__exit__free_unpacked(m, NULL);
}

/* Which events are missing, nobody knows: an operation's may be among them. */
void clients_check_hole(struct clients_check *cs, uint32_t node)
{
    const struct witness *s = check_witness(cs->check, node);
    if (!s || (s->start && !serves(s)))
        return;
    if (s->heard_ns < cs->told_ns && (!cs->stopped || cs->told_ns != NS_NEVER))
        cs->told_ns = s->heard_ns;
    stop(cs, "events of n%u are missing", node);
}

static void take_start(struct clients_check *cs, const struct entry *e)
{
    end_life(cs, e->node, e->boot);
    cs->begun |= serves(check_witness(cs->check, e->node));
}

/* What was there before we looked, nobody says, nor how long it lives. */
static void take_found(struct clients_check *cs, const struct entry *e)
{
    if (!serves(check_witness(cs->check, e->node)) || cs->history.initial == VALUE_ANY)
        return;
    cs->history.initial = VALUE_ANY;
    cs->history.going = true;
    if (cs->streams && cs->history.keys.n > 1)
        stop(cs, "the disk of n%u holds data that clients wrote before this run", e->node);
}

/* --- the judge --- */

/* Returns the event that completed the last write to the key before `o` began, or 0. */
static uint64_t last_write_before(const struct clients_check *cs, const struct operation *o,
                                  uint32_t key)
{
    uint64_t last = key < cs->linear.n_keys ? cs->linear.last_write[key] : 0;
    for (uint32_t i = 0; !cs->streams && i < cs->history.operations.n; i++) {
        const struct operation *w = cs->history.operations.all[i];
        if (!w->stays && w->completed < o->invoked && w->complete_event > last &&
            operation_touches(w, key))
            last = w->complete_event;
    }
    return last;
}

/* A single operation contradicts only the state before it, so this shows that state, and cites the
 * writes that led to it. */
static void refute_by_state(struct clients_check *cs, struct finding *f, const struct operation *o,
                            const uint32_t *base)
{
    struct buf text = {0};
    uint64_t events[FINDING_EVENTS_MAX];
    uint32_t n = 0, shown = 0;
    history_print_operation(&cs->history, o, &text);
    for (const struct action *a = o->actions; base && a < o->actions + o->n; a++) {
        if (base[a->key] == VALUE_ANY || (a->kind == ACTION_READ && base[a->key] == a->value))
            continue;
        buf_printf(&text, shown++ ? " and" : "; earlier operations had left");
        history_print_key(&cs->history, a->key, &text);
        buf_printf(&text, " with ");
        history_print_value(&cs->history, base[a->key], &text);
        uint64_t write = last_write_before(cs, o, a->key);
        if (write && n + 1 < FINDING_EVENTS_MAX && (n == 0 || write != events[n - 1]))
            events[n++] = write;
    }
    events[n++] = o->complete_event;
    f->at_ns = o->complete_ns;
    finding_refute(f, events, n, "no write explains the result of this operation: %.*s",
                   (int)text.len, (const char *)text.base);
    buf_free(&text);
}

static void refute(struct clients_check *cs, const struct operations *least, const uint32_t *base)
{
    struct finding *f = check_find(cs->check, "history", "linearizable");
    cs->refuted = true;
    if (least->n == 1) {
        refute_by_state(cs, f, least->all[0], base);
        return;
    }
    struct buf text = {0};
    uint64_t events[FINDING_EVENTS_MAX];
    uint32_t n = 0;
    f->at_ns = 0;
    for (uint32_t i = 0; i < least->n; i++) {
        const struct operation *o = least->all[i];
        f->at_ns = o->complete_ns > f->at_ns ? o->complete_ns : f->at_ns;
        if (n < FINDING_EVENTS_MAX)
            events[n++] = o->fate == FATE_OK ? o->complete_event : o->invoke_event;
        buf_printf(&text, "%s", i ? "; " : "");
        history_print_operation(&cs->history, o, &text);
    }
    finding_refute(f, events, n, "no order of these %u operations explains their results: %.*s",
                   least->n, (int)text.len, (const char *)text.base);
    buf_free(&text);
}

static bool is_search_expensive(const struct clients_check *cs)
{
    return cs->steps >
           STEPS_BEFORE_REVIEWS + (uint64_t)STEPS_PER_OPERATION * cs->history.operations.n;
}

static void switch_to_reviews(struct clients_check *cs)
{
    const struct linear *l = &cs->linear;
    await_review(cs, l->first == l->last ? cs->check->ordinal
                                         : l->queue[l->first & (l->cap - 1)].operation->invoked);
    linear_free(&cs->linear);
    cs->streams = false;
}

static void judge(struct clients_check *cs, uint64_t steps)
{
    if (cs->linear.refuted)
        return;
    if (cs->n && cs->check->now - cs->asked[0].at_ns > patience_ns)
        settle(cs, 0, FATE_UNKNOWN);
    uint64_t left = steps;
    enum progress progress = linear_run(&cs->linear, &left);
    cs->steps += steps - left;
    if (progress == PROGRESS_REFUTED) {
        struct operations least;
        uint32_t *base = linear_smallest(&cs->linear, SMALLEST_STEPS_LIVE, &least);
        refute(cs, &least, base);
        free(base);
        operations_free(&least);
    } else if (cs->whole && (progress == PROGRESS_TOO_MANY || is_search_expensive(cs))) {
        switch_to_reviews(cs);
    } else if (progress == PROGRESS_TOO_MANY) {
        stop(cs, "the concurrent operations have too many possible orders to check");
    }
}

static void take_trace(struct clients_check *cs, const struct entry *e, enum kind kind)
{
    enum promise store = witness_guarantee(check_witness(cs->check, e->node), e->head.instance);
    if (store == PROMISE_NONE || store >= PROMISE_SERIALIZABLE ||
        (store == PROMISE_DURABLE && !cs->all))
        return;
    if (kind == KIND_HISTORY_INVOKE)
        take_invoke(cs, e);
    else
        take_complete(cs, e);
    if (cs->streams)
        judge(cs, STEPS_LIVE);
}

/* A link changed, or a process began: replicas may say different things for a while. */
void clients_check_path(struct clients_check *cs)
{
    cs->history.calm = cs->check->ordinal;
    cs->history.calm_ns = cs->check->now;
}

void clients_check_entry(struct clients_check *cs, const struct entry *e, enum kind kind)
{
    if (cs->stopped)
        return;
    if (evidence_shows_prior_data(cs->check, e))
        take_found(cs, e);
    if (e->node == 0 && e->head.body == ORRERY__EVENT__BODY_SPAWN)
        clients_check_path(cs);
    if (kind == KIND_HISTORY_INVOKE || kind == KIND_HISTORY_COMPLETE)
        take_trace(cs, e, kind);
    else if (e->node == 0 && e->head.body == ORRERY__EVENT__BODY_EXIT)
        take_exit(cs, e);
    else if (e->node != 0 && e->head.body == ORRERY__EVENT__BODY_START)
        take_start(cs, e);
}

static uint64_t judge_whole(struct clients_check *cs)
{
    struct judgement j;
    struct search_budget budget;
    search_budget_start(&budget, cs->check, &cs->history, SLICES_END);
    consistency_judge(&cs->history, CONSISTENCY_LINEARIZABLE, &budget.patience, &j);
    if (j.verdict == VERDICT_REFUTED)
        refute(cs, &j.example, j.base);
    (void)snprintf(cs->undecided, sizeof cs->undecided, "%.159s",
                   j.verdict == VERDICT_UNKNOWN ? j.sentence : "");
    bool tested = j.verdict != VERDICT_NOTHING;
    judgement_free(&j);
    return tested ? cs->history.operations.n : 0;
}

/* What was answered before events went missing may refute by itself. Later answers may be of writes
 * that are missing. */
static void judge_before_the_hole(struct clients_check *cs)
{
    for (uint32_t i = 0; i < cs->history.operations.n; i++) {
        struct operation *o = cs->history.operations.all[i];
        if (o->fate != FATE_OK || o->complete_ns < cs->told_ns)
            continue;
        o->fate = FATE_UNKNOWN;
        o->completed = NEVER;
        operation_settle(o);
    }
    (void)judge_whole(cs);
}

/* A request that is still open may or may not have taken effect. */
static void set_fate_of_open_requests(struct clients_check *cs, enum fate fate)
{
    for (uint32_t i = 0; i < cs->n; i++) {
        cs->asked[i].operation->fate = fate;
        operation_settle(cs->asked[i].operation);
    }
}

/* Returns how many operations the verdict rests on. */
static uint64_t review(struct clients_check *cs)
{
    uint64_t judged = 0;
    set_fate_of_open_requests(cs, FATE_UNKNOWN);
    if (!cs->stopped)
        judged = judge_whole(cs);
    else if (cs->told_ns != NS_NEVER)
        judge_before_the_hole(cs);
    set_fate_of_open_requests(cs, FATE_OPEN);
    const char *problem = cs->stopped ? cs->why : *cs->undecided ? cs->undecided : NULL;
    cs->backlog = (struct review_backlog){problem ? cs->backlog.from : 0, false, problem};
    return judged;
}

struct review_backlog check_review_backlog(const struct check *c)
{
    return c->clients->refuted ? (struct review_backlog){0} : c->clients->backlog;
}

void check_review(struct check *c)
{
    if (check_review_backlog(c).is_due)
        (void)review(c->clients);
}

static uint64_t judge_rest(struct clients_check *cs)
{
    judge(cs, cs->whole ? STEPS_BEFORE_REVIEWS : STEPS_END);
    if (cs->linear.progress == PROGRESS_MORE && cs->whole)
        switch_to_reviews(cs);
    else if (cs->linear.progress == PROGRESS_MORE)
        stop(cs, "the search was abandoned because there are too many orders to try");
    return cs->linear.judged;
}

void clients_check_end(struct clients_check *cs)
{
    while (cs->n)
        settle_unanswered(cs, cs->n - 1);
    bool any = cs->linear.last || cs->history.operations.n;
    if (cs->all || (!any && !cs->stopped))
        return;
    struct finding *f = check_find(cs->check, "history", "linearizable");
    if (cs->streams && !cs->stopped)
        f->judged = judge_rest(cs);
    if (cs->whole && !cs->refuted && (cs->stopped || !cs->streams))
        f->judged = review(cs);
    if (cs->stopped || *cs->undecided)
        finding_unknown(f, "%s", cs->stopped ? cs->why : cs->undecided);
    finding_proven(f,
                   "each of the %" PRIu64 " operations could have taken effect at one point "
                   "between its invocation and its completion",
                   f->judged);
}
