/* What the generators of small random histories share: who runs which operation when, how it ends,
 * and the comparison of a checker's verdict with the answer of an exhaustive search. The searches
 * in this folder work on the generated data and use no code of the checkers. */
#ifndef ORRERY_TESTS_HISTORY_CASES_H
#define ORRERY_TESTS_HISTORY_CASES_H

#include "unit/support/unit.h"

#include "base/random.h"
#include "history/consistency.h"
#include "history/formats/history_read.h"

#include <string.h>

enum { CALLS_MAX = 7, KEYS = 2, GARBAGE = 99 };

enum outcome { OK, TIMED_OUT, FAILED };

struct call {
    int process;
    int invoked, effective, completed; /* Distinct moments. */
    enum outcome outcome;
    bool takes_effect;
    bool is_last_line; /* It timed out, and the history has no completion for it. */
};

struct plan {
    struct call calls[CALLS_MAX]; /* In the order in which they take effect. */
    int n, moments;
};

struct trial_run {
    uint64_t seed;
    struct random random;
    struct buf text;
    const char *first; /* As for --first; NULL: not given. */
    uint64_t verdicts[CONSISTENCIES][VERDICT_REFUTED + 1];
};

static int below(struct trial_run *t, int n)
{
    return (int)random_below(&t->random, (uint64_t)n);
}

static bool chance(struct trial_run *t, double p)
{
    return random_chance(&t->random, p);
}

/* After a timeout a client either keeps its process number or, as in Jepsen, takes a new one. */
static void draw_plan(struct trial_run *t, struct plan *p, int n)
{
    enum { CLIENTS_MAX = 4 };
    struct call idle[CLIENTS_MAX], *busy[CLIENTS_MAX] = {0};
    int clients = 1 + below(t, chance(t, 0.4) ? 2 : CLIENTS_MAX),
        process[CLIENTS_MAX] = {0, 1, 2, 3};
    double trouble = 0.17 * below(t, 3), renames = chance(t, 0.5) ? 0 : 0.8;
    *p = (struct plan){0};
    for (int invoked = 0, completed = 0; completed < n;) {
        int who = below(t, clients);
        struct call *c = busy[who];
        if (!c && invoked < n) {
            idle[who] = (struct call){.process = process[who], .invoked = ++p->moments};
            busy[who] = &idle[who];
            invoked++;
        } else if (c && !c->effective) {
            c->effective = ++p->moments;
            c->outcome = chance(t, trouble) ? TIMED_OUT : chance(t, trouble) ? FAILED : OK;
            c->takes_effect = c->outcome == OK || chance(t, c->outcome == FAILED ? 0.15 : 0.6);
            p->calls[p->n] = *c;
            busy[who] = &p->calls[p->n++];
        } else if (c) {
            bool renamed = c->outcome == TIMED_OUT && chance(t, renames);
            c->completed = ++p->moments;
            c->is_last_line = renamed && chance(t, 0.3);
            process[who] += renamed ? CLIENTS_MAX : 0;
            busy[who] = NULL;
            completed++;
        }
    }
}

/* Some calls that timed out take effect long after their client has moved on. */
static void delay_timeouts(struct trial_run *t, struct plan *p)
{
    for (int who = 0; who + 1 < p->n; who++)
        if (p->calls[who].outcome == TIMED_OUT && chance(t, 0.5)) {
            struct call late = p->calls[who];
            p->calls[who] = p->calls[who + 1];
            p->calls[who + 1] = late;
        }
}

enum precedes { NOTHING_PRECEDES, PROCESS_PRECEDES, REAL_TIME_PRECEDES };

/* Whether every acknowledged call that must precede this one is in the set `done`. */
static bool may_start(const struct plan *p, enum precedes rule, unsigned done, int who)
{
    for (int i = 0; i < p->n && rule != NOTHING_PRECEDES; i++)
        if (!(done >> i & 1) && p->calls[i].outcome == OK &&
            p->calls[i].completed < p->calls[who].invoked &&
            (rule == REAL_TIME_PRECEDES || p->calls[i].process == p->calls[who].process))
            return false;
    return p->calls[who].outcome != FAILED;
}

static bool all_done(const struct plan *p, unsigned done)
{
    for (int i = 0; i < p->n; i++)
        if (p->calls[i].outcome == OK && !(done >> i & 1))
            return false;
    return true;
}

/* `write_fields` appends everything but the process and the type. */
static void write_history(struct trial_run *t, const struct plan *p, const void *story,
                          void (*write_fields)(const void *story, int who, bool result,
                                               struct buf *into))
{
    static const char *const types[] = {"ok", "info", "fail"};
    buf_clear(&t->text);
    for (int at = 1; at <= p->moments; at++)
        for (int who = 0; who < p->n; who++) {
            const struct call *c = &p->calls[who];
            if (c->invoked != at && (c->completed != at || c->is_last_line))
                continue;
            buf_printf(&t->text, "{:process %d, :type :%s, ", c->process,
                       c->invoked == at ? "invoke" : types[c->outcome]);
            write_fields(story, who, c->completed == at && c->outcome == OK, &t->text);
            buf_printf(&t->text, "}\n");
        }
}

static void report(const struct trial_run *t, const char *what, const char *problem)
{
    fail_msg("ORRERY_ORACLE_SEED=%llu ORRERY_ORACLE_CASES=1: %s (--first %s): %s\n%.*s",
             (unsigned long long)t->seed, what, t->first ? t->first : "not given", problem,
             (int)t->text.len, (const char *)t->text.base);
}

static void read_history(struct trial_run *t, enum history_model model, struct history *h)
{
    char why[300];
    history_init(h, false);
    if (!history_read(h, buf_bytes(&t->text), &model, why, sizeof why))
        report(t, "the history was refused", why);
    if (t->first)
        assert_true(history_set_initial_value(h, t->first));
}

enum expectation {
    HOLDS,
    VIOLATED,
    UNTESTED,
    HOLDS_OR_UNTESTED,
    UNDECIDABLE, /* The history lacks the evidence, however long one searches. */
    NO_PASS_OR_FAILURE,
    ANY_VERDICT,
};

/* No history of this size may be inconclusive because a search gave up. */
static void compare(struct trial_run *t, struct history *h, enum consistency c,
                    enum expectation expected)
{
    static const unsigned allowed[] = {
        [HOLDS] = 1U << VERDICT_PROVEN,
        [VIOLATED] = 1U << VERDICT_REFUTED,
        [UNTESTED] = 1U << VERDICT_NOTHING,
        [HOLDS_OR_UNTESTED] = 1U << VERDICT_PROVEN | 1U << VERDICT_NOTHING,
        [UNDECIDABLE] = 1U << VERDICT_UNKNOWN,
        [NO_PASS_OR_FAILURE] = 1U << VERDICT_UNKNOWN | 1U << VERDICT_NOTHING,
        [ANY_VERDICT] = ~0U};
    const struct patience unlimited = {0};
    struct judgement j;
    consistency_judge(h, c, &unlimited, &j);
    t->verdicts[c][j.verdict]++;
    if (!(allowed[expected] >> j.verdict & 1) ||
        (j.verdict == VERDICT_REFUTED) != (j.example.n > 0))
        report(t, consistency_name(c), j.sentence);
    judgement_free(&j);
}

#endif
