#include "history/consistency.h"

#include "base/must.h"
#include "history/linear.h"
#include "history/transactions.h"
#include "history/unwritten.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    SLICE_STEPS = 20000,
    SMALLEST_STEPS = 2000000,
    ROWS_NARROW = CONFIGURATIONS_MAX >> 14, /* A power of WIDER less. */
    WIDER = 4,
};

static const char *const names[] = {"linearizable",
                                    "sequential",
                                    "read-your-writes",
                                    "monotonic-reads",
                                    "monotonic-writes",
                                    "writes-follow-reads",
                                    "strict-serializable",
                                    "serializable",
                                    "snapshot-isolation",
                                    "read-committed",
                                    "regular",
                                    "converged",
                                    "available"};

const char *consistency_name(enum consistency c)
{
    return names[c];
}

bool consistency_parse(const char *text, enum consistency *c)
{
    for (enum consistency i = 0; i < CONSISTENCIES; i++)
        if (strcmp(text, names[i]) == 0) {
            *c = i;
            return true;
        }
    return false;
}

bool consistency_fits(const struct history *h, enum consistency *c)
{
    if (h->log)
        return false;
    if (h->transactional && *c == CONSISTENCY_LINEARIZABLE)
        *c = CONSISTENCY_STRICT_SERIALIZABLE;
    else if (!h->transactional && *c == CONSISTENCY_STRICT_SERIALIZABLE)
        *c = CONSISTENCY_LINEARIZABLE;
    if (*c == CONSISTENCY_SEQUENTIAL || *c == CONSISTENCY_SERIALIZABLE)
        return true;
    if (*c >= CONSISTENCY_REGULAR)
        return !h->transactional && !h->bank;
    return h->transactional == (*c >= CONSISTENCY_STRICT_SERIALIZABLE);
}

enum consistency consistency_weakest(enum consistency c)
{
    return c < CONSISTENCY_STRICT_SERIALIZABLE ? CONSISTENCY_WRITES_FOLLOW_READS
                                               : CONSISTENCY_READ_COMMITTED;
}

__attribute__((format(printf, 3, 4))) static void say(struct judgement *j, enum verdict v,
                                                      const char *format, ...)
{
    va_list args;
    va_start(args, format);
    j->verdict = v;
    (void)vsnprintf(j->sentence, sizeof j->sentence, format, args);
    va_end(args);
}

static bool is_over(const struct patience *p)
{
    return p->ends && p->ends(p->ctx);
}

/* `far`: how far it came. */
static void give_up(struct judgement *j, const struct patience *p, const char *far)
{
    if (is_over(p))
        say(j, VERDICT_UNKNOWN, "%s were used up: %s",
            p->what ? p->what : "the steps of the search", far);
    else
        say(j, VERDICT_UNKNOWN, "the search was given up, it has too many orders to try: %s", far);
}

static enum progress search(struct linear *l, const struct patience *patience)
{
    enum progress p;
    do {
        uint64_t steps = SLICE_STEPS;
        p = linear_run(l, &steps);
    } while (p == PROGRESS_MORE && !is_over(patience));
    return p;
}

/* Of very many explanations a narrow search finds one soon. Where it finds none but did not follow
 * all, a wider one looks again. `explained`: as many answers as any of them came to. */
static enum progress search_wider(struct linear *l, struct history *h,
                                  const struct patience *patience, uint64_t *explained)
{
    for (uint32_t rows = ROWS_NARROW;; rows *= WIDER) {
        linear_init(l, h, false);
        l->rows_max = rows;
        linear_tell(l);
        enum progress p = search(l, patience);
        *explained = l->judged > *explained ? l->judged : *explained;
        if (p != PROGRESS_TOO_MANY || rows == CONFIGURATIONS_MAX)
            return p;
        linear_free(l);
    }
}

/* What can be seen without a search. */
static bool judge_unwritten(struct history *h, bool real_time, struct judgement *j)
{
    struct unwritten u = unwritten_find(h, real_time);
    if (!u.operation)
        return false;
    j->base = must_alloc(h->keys.n, sizeof *j->base);
    for (uint32_t key = 0; key < h->keys.n; key++)
        j->base[key] = history_first(h, key);
    uint32_t key = u.operation->actions[0].key;
    bool first = j->base[key] == u.operation->actions[0].value;
    j->base[key] = u.before;
    operations_add(&j->example, u.operation);
    say(j, VERDICT_REFUTED, "no order explains what this one was answered: %s",
        first ? "nobody had written it anew" : "nobody had written it");
    return true;
}

static uint64_t answered(const struct history *h)
{
    uint64_t n = 0;
    for (uint32_t i = 0; i < h->operations.n; i++)
        n += h->operations.all[i]->fate == FATE_OK;
    return n;
}

static void judge_linear(struct history *h, const struct patience *patience, struct judgement *j)
{
    struct linear l;
    char far[96];
    uint64_t explained = 0;
    if (judge_unwritten(h, true, j))
        return;
    enum progress p = search_wider(&l, h, patience, &explained);
    if (p == PROGRESS_REFUTED) {
        j->base = linear_smallest(&l, SMALLEST_STEPS, &j->example);
        say(j, VERDICT_REFUTED, "no order of these %u explains what was answered", j->example.n);
    } else if (p == PROGRESS_DONE) {
        say(j, VERDICT_PROVEN,
            "each of %u operations can have happened at a point between its invocation and its "
            "completion",
            h->operations.n);
    } else {
        (void)snprintf(far, sizeof far, "it came to answer %" PRIu64 " of %" PRIu64, explained,
                       answered(h));
        give_up(j, patience, far);
    }
    linear_free(&l);
}

static void judge_sequential(struct history *h, const struct patience *patience,
                             struct judgement *j)
{
    bool refuted = false;
    uint64_t states;
    char far[64];
    judge_linear(h, patience, j);
    if (j->verdict == VERDICT_PROVEN) {
        say(j, VERDICT_PROVEN, "it is linearizable, and thereby sequential");
        return;
    }
    judgement_free(j);
    j->judged = h->operations.n;
    if (judge_unwritten(h, false, j))
        return;
    if (!sequential_judge(h, patience, &refuted, &j->example, &states)) {
        (void)snprintf(far, sizeof far, "it looked at %" PRIu64 " states", states);
        give_up(j, patience, far);
    } else if (refuted)
        say(j, VERDICT_REFUTED, "no order of these %u that keeps each client's explains them",
            j->example.n);
    else
        say(j, VERDICT_PROVEN,
            "all of %u operations can have happened in one order that keeps "
            "each client's",
            h->operations.n);
}

static void judge_sessions(struct history *h, enum consistency c, struct judgement *j)
{
    static const char *const kept[] = {
        [CONSISTENCY_READ_YOUR_WRITES] = "found what the client itself had written, or newer",
        [CONSISTENCY_MONOTONIC_READS] = "found what the client had read before, or newer",
        [CONSISTENCY_MONOTONIC_WRITES] = "came after the writes that the client had made before",
        [CONSISTENCY_WRITES_FOLLOW_READS] = "came after what the client had read before",
    };
    struct unwritten u = unwritten_find(h, true); /* For what was there at first. */
    free(u.operation);
    uint64_t judged = sessions_judge(h, c, &j->example);
    if (j->example.n)
        say(j, VERDICT_REFUTED, "these %u say of versions that each is older than the other",
            j->example.n);
    else if (judged)
        say(j, VERDICT_PROVEN, "as far as the order of versions is known, each of %" PRIu64 " %s",
            judged, kept[c]);
    else
        say(j, VERDICT_NOTHING, "nothing that happened put it to the test");
}

static void judge_answers(struct history *h, enum consistency c, struct judgement *j)
{
    struct unwritten u = unwritten_find(h, true); /* For what was there at first. */
    free(u.operation);
    if (c == CONSISTENCY_REGULAR)
        j->judged = regular_judge(h, &j->example);
    else if (c == CONSISTENCY_CONVERGED)
        j->judged = converged_judge(h, CONVERGES_NS, &j->example);
    else
        j->judged = available_judge(h, &j->example);
    if (j->judged == 0)
        say(j, VERDICT_NOTHING, "nothing that happened put it to the test");
    else if (c == CONSISTENCY_REGULAR && j->example.n)
        say(j, VERDICT_REFUTED, "this read is older than what had been written before it began");
    else if (c == CONSISTENCY_REGULAR)
        say(j, VERDICT_PROVEN,
            "each of %" PRIu64 " reads found the last write that was over before it began, or a "
            "newer one",
            j->judged);
    else if (c == CONSISTENCY_CONVERGED && j->example.n)
        say(j, VERDICT_REFUTED, "nobody wrote any more, and these read different things");
    else if (c == CONSISTENCY_CONVERGED)
        say(j, VERDICT_PROVEN,
            "once nobody wrote any more, each of %" PRIu64 " reads found what the one before had",
            j->judged);
    else if (j->example.n)
        say(j, VERDICT_REFUTED, "this one got no answer, or an error");
    else
        say(j, VERDICT_PROVEN, "each of %" PRIu64 " requests was answered", j->judged);
}

/* As if each had a client of its own: then there is no order to keep. */
static void judge_in_any_order(struct history *h, const struct patience *patience,
                               struct judgement *j)
{
    struct operations *l = &h->operations;
    uint64_t *clients = must_alloc(l->n, sizeof *clients);
    for (uint32_t i = 0; i < l->n; i++) {
        clients[i] = l->all[i]->client;
        l->all[i]->client = i;
    }
    judge_sequential(h, patience, j);
    for (uint32_t i = 0; i < j->example.n; i++)
        j->example.all[i]->client = clients[j->example.all[i]->client];
    for (uint32_t i = 0; i < l->n; i++)
        l->all[i]->client = clients[i];
    free(clients);
}

/* Where circles do not decide, a search may: of registers, whose order of versions hides. */
static void judge_transactions(struct history *h, enum consistency c,
                               const struct patience *patience, struct judgement *j)
{
    if (transactions_judge(h, c, j))
        return;
    if (c == CONSISTENCY_STRICT_SERIALIZABLE)
        judge_linear(h, patience, j);
    else if (c == CONSISTENCY_SEQUENTIAL)
        judge_sequential(h, patience, j);
    else if (c == CONSISTENCY_SERIALIZABLE)
        judge_in_any_order(h, patience, j);
    else
        say(j, VERDICT_UNKNOWN, "nothing contradicts it, and nothing shows that it was kept");
}

void consistency_judge(struct history *h, enum consistency c, const struct patience *patience,
                       struct judgement *into)
{
    *into = (struct judgement){.judged = h->operations.n};
    if (!consistency_fits(h, &c)) {
        say(into, VERDICT_NOTHING, "there is no judge of that for such a history");
        return;
    }
    if (h->bank) {
        bank_judge(h, c, into);
        return;
    }
    if (h->transactional) {
        judge_transactions(h, c, patience, into);
        return;
    }
    if (c == CONSISTENCY_LINEARIZABLE)
        judge_linear(h, patience, into);
    else if (c == CONSISTENCY_SERIALIZABLE)
        judge_in_any_order(h, patience, into);
    else if (c == CONSISTENCY_SEQUENTIAL)
        judge_sequential(h, patience, into);
    else if (c >= CONSISTENCY_REGULAR)
        judge_answers(h, c, into);
    else
        judge_sessions(h, c, into);
    struct buf assumed = {0};
    unwritten_assumed(h, &assumed);
    (void)snprintf(into->assumed, sizeof into->assumed, "%.*s", (int)assumed.len,
                   (const char *)assumed.base);
    buf_free(&assumed);
}

void judgement_free(struct judgement *j)
{
    operations_free(&j->example);
    free(j->base);
    free(j->reasons);
    *j = (struct judgement){0};
}

/* The keys of an example that do not begin empty. */
static void print_base(const struct history *h, const struct judgement *j, struct buf *into)
{
    for (uint32_t key = 1; j->base && key < h->keys.n; key++) {
        bool there = false;
        for (uint32_t i = 0; i < j->example.n; i++)
            there |= operation_touches(j->example.all[i], key);
        if (!there || j->base[key] == VALUE_ABSENT)
            continue;
        buf_printf(into, "  before:%s", h->keys.all[key].len ? "" : " the value");
        history_print_key(h, key, into);
        buf_printf(into, " is ");
        history_print_value(h, j->base[key], into);
        buf_printf(into, "\n");
    }
}

void judgement_print(const struct history *h, const struct judgement *j, const char *unit,
                     struct buf *into)
{
    struct buf what = {0};
    print_base(h, j, into);
    buf_printf(into, "  %s%-12s %-50s %s\n", j->anomaly ? "   " : "", "client", "operation",
               "between");
    for (uint32_t i = 0; i < j->example.n; i++) {
        const struct operation *o = j->example.all[i];
        struct bytes client = h->clients.all[o->client];
        buf_clear(&what);
        history_print_operation(h, o, &what);
        buf_printf(into, "  ");
        if (j->anomaly)
            buf_printf(into, "T%-2u", i + 1);
        buf_printf(into, "%-12.*s %-50.*s %s%" PRIu64 " and ", (int)client.len,
                   (const char *)client.base, (int)what.len, (const char *)what.base, unit,
                   o->invoke_event);
        if (o->fate == FATE_OK)
            buf_printf(into, "%s%" PRIu64 "\n", unit, o->complete_event);
        else
            buf_printf(into, o->fate == FATE_DROPPED ? "did not happen\n" : "nobody knows\n");
    }
    for (uint32_t i = 0; i < j->n_reasons; i++)
        buf_printf(into, "  T%u before T%u: %s\n", j->reasons[i].before + 1,
                   j->reasons[i].after + 1, j->reasons[i].sentence);
    buf_free(&what);
}
