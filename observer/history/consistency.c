#include "history/consistency.h"

#include "base/must.h"
#include "history/registers/linear.h"
#include "history/registers/unwritten.h"
#include "history/transactions/transactions.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum {
    SLICE_STEPS = 20000,
    SMALLEST_STEPS = 2000000,
    ROWS_NARROW = CONFIGURATIONS_MAX >> 14, /* A power of WIDER less. */
    WIDER = 4,
    ROWS_BY_POSITION = 1024,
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
                                    "read-uncommitted",
                                    "strong-snapshot-isolation",
                                    "strong-session-snapshot-isolation",
                                    "regular",
                                    "converged",
                                    "available"};

const char *consistency_name(enum consistency c)
{
    return names[c];
}

/* Elle's and Adya's names. Repeatable read differs from serializable only for predicate reads, and
 * these histories have none. */
static const struct {
    const char *name;
    enum consistency means;
} aliases[] = {{"strong-serializable", CONSISTENCY_STRICT_SERIALIZABLE},
               {"strong-session-serializable", CONSISTENCY_SEQUENTIAL},
               {"conflict-serializable", CONSISTENCY_SERIALIZABLE},
               {"repeatable-read", CONSISTENCY_SERIALIZABLE},
               {"PL-SS", CONSISTENCY_STRICT_SERIALIZABLE},
               {"PL-3", CONSISTENCY_SERIALIZABLE},
               {"PL-2.99", CONSISTENCY_SERIALIZABLE},
               {"PL-SI", CONSISTENCY_SNAPSHOT_ISOLATION},
               {"PL-2", CONSISTENCY_READ_COMMITTED},
               {"PL-1", CONSISTENCY_READ_UNCOMMITTED}};

bool consistency_parse(const char *text, enum consistency *c)
{
    text += *text == ':';
    for (size_t i = 0; i < sizeof aliases / sizeof aliases[0]; i++)
        text = strcasecmp(text, aliases[i].name) == 0 ? names[aliases[i].means] : text;
    for (enum consistency i = 0; i < CONSISTENCIES; i++)
        if (strcasecmp(text, names[i]) == 0) {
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

static enum progress search(struct linear *l, const struct patience *patience)
{
    enum progress p;
    do {
        uint64_t steps = SLICE_STEPS;
        p = linear_run(l, &steps);
    } while (p == PROGRESS_MORE && !search_limit_reached(patience));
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

static bool follows_positions(struct history *h, const struct patience *patience)
{
    struct linear l;
    linear_init(&l, h, false);
    l.rows_max = ROWS_BY_POSITION;
    bool follows = linear_tell_by_position(&l) && search(&l, patience) == PROGRESS_DONE;
    linear_free(&l);
    return follows;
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
    judgement_set_verdict(j, VERDICT_REFUTED, "no order explains this operation: %s",
                          first ? "it saw the initial value after that had been overwritten"
                                : "it saw a value that no operation had written");
    return true;
}

static void judge_linear(struct history *h, const struct patience *patience, struct judgement *j)
{
    struct linear l = {0};
    char progress[96];
    uint64_t explained = 0;
    if (judge_unwritten(h, true, j))
        return;
    enum progress p =
        follows_positions(h, patience) ? PROGRESS_DONE : search_wider(&l, h, patience, &explained);
    if (p == PROGRESS_REFUTED) {
        j->base = linear_smallest(&l, SMALLEST_STEPS, &j->example);
        judgement_set_verdict(j, VERDICT_REFUTED,
                              "no order that respects real time explains the results of %s",
                              counted(j->example.n, "operation").text);
    } else if (p == PROGRESS_DONE) {
        judgement_set_verdict(j, VERDICT_PROVEN,
                              "an order that respects real time explains the results of %s",
                              counted(history_succeeded(h), "successful operation").text);
    } else {
        (void)snprintf(progress, sizeof progress, "it had explained %" PRIu64 " of %u results",
                       explained, history_succeeded(h));
        judgement_give_up(j, patience, progress);
    }
    linear_free(&l);
}

/* `order` describes the orders that count, for the sentence. */
static void judge_sequential(struct history *h, const char *order, const struct patience *patience,
                             struct judgement *j)
{
    bool refuted = false;
    uint64_t states;
    char progress[64];
    judge_linear(h, patience, j);
    if (j->verdict == VERDICT_PROVEN) {
        judgement_set_verdict(j, VERDICT_PROVEN,
                              "the history is linearizable, which is a stronger guarantee");
        return;
    }
    judgement_free(j);
    j->judged = h->operations.n;
    h->datatype.n_taken = 0; /* What is known about the future of a queue assumes real time. */
    if (judge_unwritten(h, false, j))
        return;
    if (!sequential_judge(h, patience, &refuted, &j->example, &states)) {
        (void)snprintf(progress, sizeof progress, "it had visited %" PRIu64 " states", states);
        judgement_give_up(j, patience, progress);
    } else {
        judgement_set_verdict(
            j, refuted ? VERDICT_REFUTED : VERDICT_PROVEN, "%s %s explains the results of %s",
            refuted ? "no" : "an", order,
            counted(refuted ? j->example.n : history_succeeded(h), "operation").text);
    }
}

static void judge_sessions(struct history *h, enum consistency c, const struct patience *patience,
                           struct judgement *j)
{
    sessions_judge(h, c, patience, j);
    if (j->verdict != VERDICT_UNKNOWN)
        return;
    struct judgement linear = {0};
    judge_linear(h, patience, &linear);
    if (linear.verdict == VERDICT_PROVEN)
        judgement_set_verdict(j, VERDICT_PROVEN,
                              "the history is linearizable, which is a stronger guarantee");
    judgement_free(&linear);
}

static void judge_answers(struct history *h, enum consistency c, struct judgement *j)
{
    static const struct {
        const char *unit, *passed, *failed;
    } words[CONSISTENCIES] = {
        [CONSISTENCY_REGULAR] =
            {"read", "every read returned the latest completed write or a concurrent one",
             "a read returned neither the latest completed write nor a concurrent one"},
        [CONSISTENCY_CONVERGED] = {"read",
                                   "all reads agreed after the last write and the last fault",
                                   "two reads disagreed after the last write and the last fault"},
        [CONSISTENCY_AVAILABLE] = {"request", "every request got a response that was not an error",
                                   "a request timed out or failed"}};
    if (c == CONSISTENCY_REGULAR)
        j->judged = check_regular_reads(h, &j->example);
    else if (c == CONSISTENCY_CONVERGED)
        j->judged = check_converged_reads(h, CONVERGES_NS, &j->example);
    else
        j->judged = check_history_available(h, &j->example);
    if (j->example.n)
        judgement_set_verdict(j, VERDICT_REFUTED, "%s", words[c].failed);
    else if (j->judged == 0)
        judgement_set_verdict(j, VERDICT_NOTHING,
                              "no operation in this history tests this guarantee");
    else
        judgement_set_verdict(j, VERDICT_PROVEN, "%s (%s checked)", words[c].passed,
                              counted(j->judged, words[c].unit).text);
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
    judge_sequential(h, "order", patience, j);
    for (uint32_t i = 0; i < j->example.n; i++)
        j->example.all[i]->client = clients[j->example.all[i]->client];
    for (uint32_t i = 0; i < l->n; i++)
        l->all[i]->client = clients[i];
    free(clients);
}

static bool slices_end(void *ctx)
{
    uint32_t *left = ctx;
    *left -= *left > 0;
    return *left == 0;
}

/* On registers with repeated values, the linearizability checker may succeed where the search over
 * transactions ran out of memory, and it can cut a long counterexample down to its end. */
static void judge_transactions(struct history *h, enum consistency c,
                               const struct patience *patience, struct judgement *j)
{
    enum { EXAMPLE_SHORT = 10, SLICES_FOR_EXAMPLE = 50 };
    uint32_t slices = SLICES_FOR_EXAMPLE;
    const struct patience briefly = {slices_end, &slices, NULL};
    transactions_check_level(h, c, patience, j);
    bool strict = c == CONSISTENCY_STRICT_SERIALIZABLE, open = j->verdict == VERDICT_UNKNOWN;
    if (!(open || (strict && !j->anomaly && j->example.n > EXAMPLE_SHORT)) ||
        transactions_use_lists(h) || h->numbered || search_limit_reached(patience))
        return;
    struct judgement linear = {.judged = j->judged};
    judge_linear(h, open ? patience : &briefly, &linear);
    if (strict && linear.verdict == VERDICT_REFUTED && (open || linear.example.n < j->example.n)) {
        judgement_free(j);
        *j = linear;
        return;
    }
    if (open && linear.verdict == VERDICT_PROVEN)
        transactions_report_pass(h, c, j);
    judgement_free(&linear);
}

static void judge_operations(struct history *h, enum consistency c, const struct patience *patience,
                             struct judgement *j)
{
    if (c == CONSISTENCY_LINEARIZABLE) {
        judge_linear(h, patience, j);
    } else if (c == CONSISTENCY_SERIALIZABLE) {
        judge_in_any_order(h, patience, j);
    } else if (c == CONSISTENCY_SEQUENTIAL) {
        judge_sequential(h, "order that respects each client's order", patience, j);
    } else {
        free(unwritten_find(h, true).operation); /* It also guesses the initial values. */
        if (c >= CONSISTENCY_REGULAR)
            judge_answers(h, c, j);
        else
            judge_sessions(h, c, patience, j);
    }
}

/* --- what a verdict rests on --- */

static bool guesses_initial_value(const struct history *h)
{
    if (!h->typed || h->initial != VALUE_ANY || h->initial_given || !h->first)
        return false;
    for (uint32_t key = 1; key < h->keys.n; key++)
        if (h->first[key] != VALUE_ABSENT)
            return true;
    return false;
}

static void judge_from_empty(struct history *h, enum consistency c, const struct patience *patience,
                             struct judgement *j)
{
    uint32_t *guessed = h->first;
    h->initial = VALUE_ABSENT;
    h->first = NULL;
    judge_operations(h, c, patience, j);
    h->initial = VALUE_ANY;
    h->first = guessed;
}

/* The first search makes the most lenient guesses, so that a failure is certain. A pass counts only
 * if the history also passes when registers start empty and a read of nil found them empty. */
static void confirm_without_guesses(struct history *h, enum consistency c,
                                    const struct patience *patience, struct judgement *j)
{
    const bool guesses_initial = guesses_initial_value(h);
    if (!guesses_initial && !h->unread)
        return;
    if (h->unordered) {
        judgement_set_verdict(j, VERDICT_UNKNOWN,
                              "%s returned nil, and a lost element would look the same; report an "
                              "empty queue as :fail",
                              counted(h->unread, "dequeue").text);
        return;
    }
    struct judgement strict = {.judged = j->judged};
    const bool ignores_nil = h->unread > 0;
    history_count_nil_reads(h, true);
    (guesses_initial ? judge_from_empty : judge_operations)(h, c, patience, &strict);
    if (ignores_nil)
        history_count_nil_reads(h, false);
    if (strict.verdict == VERDICT_REFUTED) {
        judgement_set_verdict(j, VERDICT_UNKNOWN, "the history passes only if %s%s%s; %s",
                              guesses_initial ? "a register did not start empty" : "",
                              guesses_initial && ignores_nil ? " or " : "",
                              ignores_nil ? "reads of nil are ignored" : "",
                              guesses_initial ? "give the initial value with --first, such as "
                                                "--first nil or --first unknown"
                                              : "if nil means an empty register, use --first nil");
    } else if (strict.verdict == VERDICT_UNKNOWN) {
        judgement_set_verdict(j, VERDICT_UNKNOWN, "%s", strict.sentence);
    }
    judgement_free(&strict);
}

static void note_unchecked_keys(const struct history *h, struct judgement *j)
{
    bool *obscure = history_obscure_keys(h);
    uint32_t n = 0;
    for (uint32_t key = 0; key < h->keys.n; key++)
        n += obscure[key];
    if (n > 0)
        judgement_add_assumption(
            j,
            "this check skips %s with appends, queue operations, expiry or increments "
            "whose result is unknown",
            counted(n, "key").text);
    free(obscure);
}

static bool any_result(const struct history *h)
{
    for (uint32_t i = 0; i < h->operations.n; i++) {
        const struct operation *o = h->operations.all[i];
        for (uint32_t k = 0; k < o->n && o->fate == FATE_OK; k++)
            if (!o->actions[k].refused &&
                (o->actions[k].told || o->actions[k].kind != ACTION_READ || h->bank))
                return true;
    }
    return false;
}

void consistency_judge(struct history *h, enum consistency c, const struct patience *patience,
                       struct judgement *into)
{
    *into = (struct judgement){.judged = h->operations.n};
    if (!consistency_fits(h, &c)) {
        judgement_set_verdict(into, VERDICT_NOTHING,
                              "this model does not apply to this kind of history");
    } else if (c != CONSISTENCY_AVAILABLE && !any_result(h)) {
        into->judged = 0;
        judgement_set_verdict(into, VERDICT_NOTHING, "%s, so there is nothing to check",
                              h->transactional       ? "no transaction committed"
                              : history_succeeded(h) ? "no operation returned a result"
                                                     : "no operation succeeded");
    } else if (h->bank) {
        check_bank_history(h, c, into);
    } else if (h->transactional) {
        judge_transactions(h, c, patience, into);
    } else {
        judge_operations(h, c, patience, into);
        if (c == CONSISTENCY_AVAILABLE)
            return;
        unwritten_add_assumptions(h, c != CONSISTENCY_LINEARIZABLE, into);
        if (into->verdict == VERDICT_PROVEN)
            confirm_without_guesses(h, c, patience, into);
        if (c > CONSISTENCY_SEQUENTIAL && c != CONSISTENCY_SERIALIZABLE)
            note_unchecked_keys(h, into);
    }
}
