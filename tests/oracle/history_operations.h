/* Random operations on registers, key-value stores, queues and locks, and every consistency model
 * for single operations by its definition. */
#ifndef ORRERY_TESTS_HISTORY_OPERATIONS_H
#define ORRERY_TESTS_HISTORY_OPERATIONS_H

#include "oracle/history_cases.h"

enum verb { READ, WRITE, CAS, APPEND, INCR, DEL, ENQUEUE, DEQUEUE, ACQUIRE, RELEASE };

struct op {
    enum verb verb;
    int key, expected, value;
    int64_t result; /* 0 is nil. */
};

/* A key holds a number, and 0 is nil. Strings and queues are the number's decimal digits. */
struct object {
    int64_t keys[KEYS];
};

struct op_story {
    struct plan plan;
    enum history_model model;
    bool tuples;       /* Registers are named as in Maelstrom: [key value]. */
    bool nil_is_empty; /* A read of nil found its register empty, instead of having no result. */
    int initial;
    struct op ops[CALLS_MAX];
};

static bool has_registers(const struct op_story *s)
{
    return s->model == MODEL_REGISTER || s->model == MODEL_CAS;
}

/* --- orders of all operations --- */

/* Removes the first digit that equals `wanted`, or the very first if that is 0. Returns the digit.
 */
static int64_t take_digit(int64_t *digits, int64_t wanted)
{
    int64_t place = 1;
    while (place * 10 <= *digits)
        place *= 10;
    while (place > 0 && wanted && *digits / place % 10 != wanted)
        place /= 10;
    int64_t digit = place ? *digits / place % 10 : 0;
    *digits = place ? *digits / place / 10 * place + *digits % place : *digits;
    return digit;
}

static int64_t append_digit(int64_t digits, int digit)
{
    return digits * 10 + digit;
}

/* Returns the result, or -1 if the operation cannot succeed in this state. */
static int64_t apply(const struct op_story *s, const struct op *o, int64_t *state)
{
    int64_t before = *state;
    switch (o->verb) {
    case READ:
        return before;
    case WRITE:
        *state = o->value;
        return 0;
    case CAS:
    case ACQUIRE:
    case RELEASE:
        *state = before == o->expected ? o->value : before;
        return before == o->expected ? 0 : -1;
    case APPEND:
    case ENQUEUE:
        *state = append_digit(before, o->value);
        return 0;
    case INCR:
        return *state += o->value;
    case DEL:
        *state = 0;
        return before != 0;
    default:
        return take_digit(state, s->model == MODEL_UNORDERED_QUEUE ? o->result : 0);
    }
}

/* As in Knossos, nil may stand for a missing result of a register or an unordered queue. */
static bool has_result(const struct op_story *s, int who)
{
    const struct op *o = &s->ops[who];
    bool vague = (o->verb == READ && has_registers(s) && !s->nil_is_empty) ||
                 (o->verb == DEQUEUE && s->model == MODEL_UNORDERED_QUEUE);
    return s->plan.calls[who].outcome == OK && (o->result != 0 || !vague);
}

static bool has_order(const struct op_story *s, enum precedes rule, unsigned done,
                      const struct object *now)
{
    bool found = all_done(&s->plan, done);
    for (int who = 0; who < s->plan.n && !found; who++) {
        const struct op *o = &s->ops[who];
        struct object next = *now;
        if (done >> who & 1 || !may_start(&s->plan, rule, done, who))
            continue;
        bool idle = s->plan.calls[who].outcome == OK && !has_result(s, who);
        bool right = idle || apply(s, o, &next.keys[o->key]) == o->result || !has_result(s, who);
        found = right && has_order(s, rule, done | 1U << who, &next);
    }
    return found;
}

static bool has_order_from(const struct op_story *s, enum precedes rule, int initial)
{
    const struct object start = {{initial, initial}};
    return has_order(s, rule, 0, &start);
}

/* --- guarantees for the reads of registers --- */

static bool is_writer(const struct op_story *s, int who, int key)
{
    return s->ops[who].key == key && s->ops[who].verb != READ &&
           s->plan.calls[who].outcome != FAILED;
}

static bool is_reader(const struct op_story *s, int who, int key)
{
    return s->ops[who].key == key && s->ops[who].verb != WRITE && has_result(s, who);
}

static int64_t value_read(const struct op_story *s, int who)
{
    return s->ops[who].verb == CAS ? s->ops[who].expected : s->ops[who].result;
}

static bool completes_before(const struct op_story *s, int a, int b)
{
    return s->plan.calls[a].outcome == OK && s->plan.calls[a].completed < s->plan.calls[b].invoked;
}

/* `write` is -1 for the initial value. */
static bool is_current(const struct op_story *s, int write, int read)
{
    if (write >= 0 && (!is_writer(s, write, s->ops[read].key) || completes_before(s, read, write)))
        return false;
    for (int other = 0; other < s->plan.n; other++)
        if (is_writer(s, other, s->ops[read].key) && completes_before(s, other, read) &&
            (write < 0 || completes_before(s, write, other)))
            return false;
    return value_read(s, read) == (write < 0 ? s->initial : s->ops[write].value);
}

static bool is_regular(const struct op_story *s)
{
    for (int read = 0; read < s->plan.n; read++) {
        bool explained = !is_reader(s, read, s->ops[read].key);
        for (int write = -1; write < s->plan.n; write++)
            explained = explained || is_current(s, write, read);
        if (!explained)
            return false;
    }
    return true;
}

/* It began after the last acknowledged write, and no write that timed out explains it. */
static bool is_final_read(const struct op_story *s, int read)
{
    for (int write = 0; write < s->plan.n; write++)
        if (is_writer(s, write, s->ops[read].key) &&
            (s->plan.calls[write].outcome == OK ? !completes_before(s, write, read)
                                                : s->ops[write].value == value_read(s, read)))
            return false;
    return is_reader(s, read, s->ops[read].key);
}

static bool has_converged(const struct op_story *s)
{
    for (int a = 0; a < s->plan.n; a++)
        for (int b = 0; b < a; b++)
            if (s->ops[a].key == s->ops[b].key && is_final_read(s, a) && is_final_read(s, b) &&
                value_read(s, a) != value_read(s, b))
                return false;
    return true;
}

/* A compare-and-set that does not match is an answer too. So is one that may still come. */
static bool is_available(const struct op_story *s)
{
    for (int who = 0; who < s->plan.n; who++) {
        const struct call *c = &s->plan.calls[who];
        bool compares = s->ops[who].verb == CAS || s->ops[who].verb >= ACQUIRE;
        if (c->outcome == FAILED ? !compares : c->outcome == TIMED_OUT && !c->is_last_line)
            return false;
    }
    return true;
}

/* --- session guarantees --- */

struct session_world {
    const struct op_story *s;
    int key;
    enum consistency guarantee;
    bool demanded;        /* Otherwise only the order of the writes themselves is sought. */
    int wrote[CALLS_MAX]; /* The place of its write in the order of versions, from 1; else 0. */
    int saw[CALLS_MAX];   /* The place of the version that it read; 0 is the initial one. */
};

static bool keeps_pair(const struct session_world *w, int a, int b)
{
    const struct op_story *s = w->s;
    bool a_reads = is_reader(s, a, w->key), b_reads = is_reader(s, b, w->key);
    if (a == b)
        return !a_reads || !w->wrote[a] || w->saw[a] < w->wrote[a];
    if (s->plan.calls[a].process != s->plan.calls[b].process || !completes_before(s, a, b) ||
        s->plan.calls[b].outcome != OK)
        return true;
    if (w->wrote[b] && w->wrote[a] > w->wrote[b] &&
        (w->demanded || w->guarantee != CONSISTENCY_MONOTONIC_WRITES))
        return false;
    if (w->demanded && w->guarantee == CONSISTENCY_READ_YOUR_WRITES)
        return !b_reads || w->wrote[a] <= w->saw[b];
    if (w->demanded && w->guarantee == CONSISTENCY_MONOTONIC_READS)
        return !a_reads || !b_reads || w->saw[a] <= w->saw[b];
    if (w->demanded && w->guarantee == CONSISTENCY_WRITES_FOLLOW_READS)
        return !a_reads || !w->wrote[b] || w->saw[a] < w->wrote[b];
    return true;
}

static bool assign_reads(struct session_world *w, int who)
{
    const struct op_story *s = w->s;
    if (who == s->plan.n)
        return true;
    for (int write = -1; write < (is_reader(s, who, w->key) ? s->plan.n : 0); write++) {
        bool right = !is_reader(s, who, w->key) || (write < 0         ? s->initial
                                                    : w->wrote[write] ? s->ops[write].value
                                                                      : -1) == value_read(s, who);
        w->saw[who] = write < 0 ? 0 : w->wrote[write];
        for (int other = 0; other <= who; other++)
            right = right && keeps_pair(w, other, who) && keeps_pair(w, who, other);
        if (right && assign_reads(w, who + 1))
            return true;
    }
    return false;
}

static bool order_writes(struct session_world *w, int place)
{
    bool all_placed = true, found = false;
    for (int who = 0; who < w->s->plan.n && !found; who++) {
        if (w->wrote[who] || !is_writer(w->s, who, w->key))
            continue;
        all_placed = false;
        w->wrote[who] = place;
        found = order_writes(w, place + 1);
        w->wrote[who] = 0;
    }
    return all_placed ? assign_reads(w, 0) : found;
}

/* Where the writes have no order at all, it is a matter of taste which guarantee is to blame. */
static enum expectation expect_session(const struct op_story *s, enum consistency guarantee)
{
    enum expectation expected = HOLDS_OR_UNTESTED;
    for (int key = 0; key < KEYS; key++) {
        struct session_world w = {.s = s, .key = key, .guarantee = guarantee, .demanded = true};
        if (order_writes(&w, 1))
            continue;
        w.demanded = false;
        if (order_writes(&w, 1))
            return VIOLATED;
        expected = ANY_VERDICT;
    }
    return expected;
}

/* --- generation --- */

static void draw_op(struct trial_run *t, struct op_story *s, int who, int values)
{
    static const enum verb verbs[][5] = {
        [MODEL_REGISTER] = {READ, READ, READ, WRITE, WRITE},
        [MODEL_CAS] = {READ, READ, WRITE, CAS, CAS},
        [MODEL_KV] = {READ, WRITE, APPEND, INCR, DEL},
        [MODEL_QUEUE] = {ENQUEUE, ENQUEUE, ENQUEUE, DEQUEUE, DEQUEUE},
        [MODEL_UNORDERED_QUEUE] = {ENQUEUE, ENQUEUE, ENQUEUE, DEQUEUE, DEQUEUE},
        [MODEL_MUTEX] = {ACQUIRE, ACQUIRE, ACQUIRE, RELEASE, RELEASE}};
    struct op *o = &s->ops[who];
    o->verb = s->model == MODEL_KV && chance(t, 0.3) ? READ : verbs[s->model][below(t, 5)];
    o->key = (s->tuples || s->model == MODEL_KV) && chance(t, 0.3);
    o->value = values ? 1 + below(t, values) : 2 + who;
    o->expected = 1 + below(t, values ? values : CALLS_MAX);
    if (s->model == MODEL_MUTEX)
        *o = (struct op){
            .verb = o->verb, .expected = o->verb == RELEASE, .value = o->verb == ACQUIRE};
    if (who > 0 && s->plan.calls[who - 1].outcome != OK && chance(t, 0.3))
        *o = s->ops[who - 1]; /* A retry. */
}

/* A correct store, or one that sometimes works on an old state or invents a result. */
static void draw_ops(struct trial_run *t, struct op_story *s)
{
    struct object states[CALLS_MAX + 1] = {{{s->initial, s->initial}}};
    int values = chance(t, 0.5) ? 0 : 2 + below(t, 2);
    double stale = chance(t, 0.3) ? 0 : 0.4, wrong = chance(t, 0.7) ? 0 : 0.2;
    for (int who = 0; who < s->plan.n; who++) {
        struct op *o = &s->ops[who];
        struct call *c = &s->plan.calls[who];
        draw_op(t, s, who, values);
        int64_t state = states[chance(t, stale) ? below(t, who + 1) : who].keys[o->key];
        if (o->verb == CAS && state && chance(t, 0.7))
            o->expected = (int)state;
        o->result = s->model == MODEL_UNORDERED_QUEUE && chance(t, 0.5) ? state % 10 : 0;
        o->result = apply(s, o, &state);
        if (o->result < 0 && c->outcome == OK && !chance(t, wrong))
            c->outcome = FAILED;
        o->result = o->result < 0 ? 0 : o->result;
        if ((o->verb == READ || o->verb == DEQUEUE) && chance(t, wrong))
            o->result = below(t, CALLS_MAX);
        states[who + 1] = states[who];
        if (c->takes_effect && o->verb != READ)
            states[who + 1].keys[o->key] = state;
    }
}

static void write_op(const void *story, int who, bool result, struct buf *into)
{
    static const char *const names[] = {"read", "write",   "cas",     "append",  "incr",
                                        "del",  "enqueue", "dequeue", "acquire", "release"};
    const struct op_story *s = story;
    const struct op *o = &s->ops[who];
    bool kv = s->model == MODEL_KV, count = result && (o->verb == INCR || o->verb == DEL);
    bool returns = o->verb == READ || o->verb == DEQUEUE || o->verb == DEL || count;
    long long value = !returns ? o->value : result ? o->result : 0;
    buf_printf(into, ":f :%s, ", kv && o->verb <= WRITE ? o->verb ? "set" : "get" : names[o->verb]);
    if (kv)
        buf_printf(into, ":key %d, ", o->key);
    buf_printf(into, ":value ");
    if (s->tuples)
        buf_printf(into, "[%d ", o->key);
    if (o->verb == CAS)
        buf_printf(into, "[%d %d]", o->expected, o->value);
    else if (s->model == MODEL_MUTEX || (!value && !count))
        buf_printf(into, "nil");
    else
        buf_printf(into, kv && o->verb != INCR && !count ? "\"%lld\"" : "%lld", value);
    buf_printf(into, s->tuples ? "]" : "");
}

static enum expectation holds_if(bool holds)
{
    return holds ? HOLDS : VIOLATED;
}

static enum expectation expect_guarantee(const struct op_story *s, enum consistency c)
{
    switch (c) {
    case CONSISTENCY_LINEARIZABLE:
        return holds_if(has_order_from(s, REAL_TIME_PRECEDES, s->initial));
    case CONSISTENCY_SEQUENTIAL:
        return holds_if(has_order_from(s, PROCESS_PRECEDES, s->initial));
    case CONSISTENCY_SERIALIZABLE:
        return holds_if(has_order_from(s, NOTHING_PRECEDES, s->initial));
    case CONSISTENCY_REGULAR:
        return is_regular(s) ? HOLDS_OR_UNTESTED : VIOLATED;
    case CONSISTENCY_CONVERGED:
        return has_converged(s) ? HOLDS_OR_UNTESTED : VIOLATED;
    default:
        return expect_session(s, c);
    }
}

/* A history fails if no guess explains it, and passes if it needs no guess. */
static enum expectation expect_verdict(const struct op_story *s, enum consistency c, bool guessed)
{
    struct op_story lenient = *s, strict = *s;
    enum expectation best = expect_guarantee(s, c);
    for (lenient.initial = 0; guessed && best == VIOLATED && lenient.initial <= CALLS_MAX + 1;
         lenient.initial++)
        best = expect_guarantee(&lenient, c);
    if (best == VIOLATED)
        return VIOLATED;
    strict.nil_is_empty = true;
    strict.initial = guessed ? 0 : s->initial;
    enum expectation worst = expect_guarantee(&strict, c);
    bool has_unchecked_result = false;
    for (int who = 0; who < s->plan.n; who++)
        has_unchecked_result |= s->plan.calls[who].outcome == OK && !has_result(&strict, who);
    if (worst == VIOLATED || has_unchecked_result)
        return best == HOLDS ? UNDECIDABLE : best == ANY_VERDICT ? ANY_VERDICT : NO_PASS_OR_FAILURE;
    return worst == ANY_VERDICT ? ANY_VERDICT : best;
}

static void try_operations(struct trial_run *t)
{
    static const enum history_model models[] = {
        MODEL_REGISTER, MODEL_REGISTER, MODEL_CAS,
        MODEL_CAS,      MODEL_CAS,      MODEL_KV,
        MODEL_QUEUE,    MODEL_MUTEX,    MODEL_UNORDERED_QUEUE};
    struct op_story s = {.model = models[below(t, sizeof models / sizeof models[0])]};
    struct history h;
    s.tuples = has_registers(&s) && chance(t, 0.4);
    s.initial = has_registers(&s) && chance(t, 0.4);
    bool guessed = has_registers(&s) && !s.tuples && chance(t, 0.4), tested = false;
    t->first = guessed ? NULL : s.initial ? "1" : has_registers(&s) && !s.tuples ? "nil" : NULL;
    s.nil_is_empty = t->first && !s.initial;
    draw_plan(t, &s.plan, 2 + below(t, CALLS_MAX - 1));
    delay_timeouts(t, &s.plan);
    draw_ops(t, &s);
    write_history(t, &s.plan, &s, write_op);
    read_history(t, s.model == MODEL_UNORDERED_QUEUE ? s.model : MODEL_UNKNOWN, &h);
    for (int who = 0; who < s.plan.n; who++)
        tested = tested || has_result(&s, who);
    compare(t, &h, CONSISTENCY_LINEARIZABLE,
            tested ? expect_verdict(&s, CONSISTENCY_LINEARIZABLE, guessed) : UNTESTED);
    compare(t, &h, CONSISTENCY_AVAILABLE, is_available(&s) ? HOLDS_OR_UNTESTED : VIOLATED);
    static const enum consistency weaker[] = {
        CONSISTENCY_SEQUENTIAL,       CONSISTENCY_SERIALIZABLE,       CONSISTENCY_REGULAR,
        CONSISTENCY_CONVERGED,        CONSISTENCY_READ_YOUR_WRITES,   CONSISTENCY_MONOTONIC_READS,
        CONSISTENCY_MONOTONIC_WRITES, CONSISTENCY_WRITES_FOLLOW_READS};
    /* Only the first two models apply to every data type. */
    size_t n = has_registers(&s) ? sizeof weaker / sizeof weaker[0] : 2;
    for (size_t i = 0; i < n && tested && !guessed; i++)
        compare(t, &h, weaker[i], expect_verdict(&s, weaker[i], false));
    history_free(&h);
}

#endif
