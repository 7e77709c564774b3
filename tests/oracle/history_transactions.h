/* Random transactions on registers, lists and sets, and every isolation level by its definition. */
#ifndef ORRERY_TESTS_HISTORY_TRANSACTIONS_H
#define ORRERY_TESTS_HISTORY_TRANSACTIONS_H

#include "oracle/history_cases.h"

enum { PARTS_MAX = 4, LOG_MAX = CALLS_MAX * PARTS_MAX + 1 };

/* Everything that was written to one key, in order. The value 0 is nil. */
struct key_log {
    int8_t values[LOG_MAX], n;
};

struct database {
    struct key_log keys[KEYS];
};

struct micro_op {
    bool writes;
    int key, value;
    struct key_log saw;
};

struct txn_story {
    struct plan plan;
    enum { REGISTERS, LISTS, SETS } type;
    enum { PLAIN_KEYS, VECTOR_KEYS, INDEPENDENT_KEYS } spelling;
    int initial;
    struct micro_op ops[CALLS_MAX][PARTS_MAX];
    int n_ops[CALLS_MAX];
};

/* --- definitions --- */

static int register_value(const struct txn_story *s, const struct key_log *l)
{
    return l->n ? l->values[l->n - 1] : s->initial;
}

static bool includes(const struct key_log *all, const struct key_log *some)
{
    for (int i = 0; i < some->n; i++)
        if (!memchr(all->values, some->values[i], (size_t)all->n))
            return false;
    return true;
}

static bool looks_like(const struct txn_story *s, const struct key_log *a, const struct key_log *b)
{
    if (s->type == REGISTERS)
        return register_value(s, a) == register_value(s, b);
    if (s->type == SETS)
        return includes(a, b) && includes(b, a);
    return a->n == b->n && memcmp(a->values, b->values, (size_t)a->n) == 0;
}

static void log_write(struct key_log *l, int value)
{
    l->values[l->n++] = (int8_t)value;
}

/* Applies the writes, and returns whether the reads are right. */
static bool execute(const struct txn_story *s, int who, struct database *db)
{
    bool right = true;
    for (const struct micro_op *m = s->ops[who]; m < s->ops[who] + s->n_ops[who]; m++)
        if (m->writes)
            log_write(&db->keys[m->key], m->value);
        else if (s->plan.calls[who].outcome == OK)
            right = right && looks_like(s, &m->saw, &db->keys[m->key]);
    return right;
}

static bool is_serializable(const struct txn_story *s, enum precedes rule, unsigned done,
                            const struct database *db)
{
    bool found = all_done(&s->plan, done);
    for (int who = 0; who < s->plan.n && !found; who++) {
        struct database next = *db;
        found = !(done >> who & 1) && may_start(&s->plan, rule, done, who) &&
                execute(s, who, &next) && is_serializable(s, rule, done | 1U << who, &next);
    }
    return found;
}

/* First committer wins: a transaction commits only if no key that it writes has changed. */
static bool has_snapshots(const struct txn_story *s, enum precedes rule, unsigned started,
                          unsigned done, struct database *snapshots, const struct database *db)
{
    bool found = all_done(&s->plan, done);
    for (int who = 0; who < s->plan.n && !found; who++) {
        struct database next = *db;
        unsigned me = 1U << who;
        if (done & me || !may_start(&s->plan, rule, done, who))
            continue;
        bool possible = execute(s, who, &next);
        if (!(started & me)) {
            snapshots[who] = *db;
            found = possible && has_snapshots(s, rule, started | me, done, snapshots, db);
            continue;
        }
        possible = true;
        for (const struct micro_op *m = s->ops[who]; m < s->ops[who] + s->n_ops[who]; m++)
            possible =
                possible && (!m->writes || snapshots[who].keys[m->key].n == db->keys[m->key].n);
        found = possible && has_snapshots(s, rule, started, done | me, snapshots, &next);
    }
    return found;
}

/* A read sees the state after any earlier commit, or the transaction's own writes if it has some.
 */
static bool reads_committed(const struct txn_story *s, unsigned done, struct database *states,
                            int n)
{
    bool found = all_done(&s->plan, done);
    for (int who = 0; who < s->plan.n && !found; who++) {
        bool right = !(done >> who & 1) && s->plan.calls[who].outcome != FAILED;
        states[n + 1] = states[n];
        for (const struct micro_op *m = s->ops[who]; right && m < s->ops[who] + s->n_ops[who];
             m++) {
            struct key_log *mine = &states[n + 1].keys[m->key];
            bool wrote = mine->n > states[n].keys[m->key].n;
            right = m->writes || s->plan.calls[who].outcome != OK || looks_like(s, &m->saw, mine);
            for (int earlier = 0; earlier < n && !wrote; earlier++)
                right = right || looks_like(s, &m->saw, &states[earlier].keys[m->key]);
            if (m->writes)
                log_write(mine, m->value);
        }
        found = right && reads_committed(s, done | 1U << who, states, n + 1);
    }
    return found;
}

static bool was_written(const struct txn_story *s, unsigned by, int key, int value)
{
    for (int who = 0; who < s->plan.n; who++)
        for (const struct micro_op *m = s->ops[who]; m < s->ops[who] + s->n_ops[who]; m++)
            if (by >> who & 1 && m->writes && m->key == key && m->value == value)
                return true;
    return false;
}

static struct key_log without(const struct txn_story *s, unsigned by, int key,
                              const struct key_log *l)
{
    struct key_log rest = {0};
    for (int i = 0; i < l->n; i++)
        if (!was_written(s, by, key, l->values[i]))
            log_write(&rest, l->values[i]);
    return rest;
}

/* Apart from what possibly aborted transactions wrote, a list is a prefix of the final one, and a
 * register that is read and then overwritten held a value of an earlier transaction. */
static bool fits_write_order(const struct txn_story *s, const int *order, int n, unsigned aborted)
{
    struct database final = {0};
    unsigned earlier = 0;
    for (int i = 0; i < n; i++)
        (void)execute(s, order[i], &final);
    for (int i = 0; i < n; earlier |= 1U << order[i++]) {
        const struct micro_op *ops = s->ops[order[i]], *end = ops + s->n_ops[order[i]];
        for (const struct micro_op *m = ops; m < end; m++) {
            const struct micro_op *write = ops;
            while (write < end && !(write->writes && write->key == m->key))
                write++;
            int value = register_value(s, &m->saw);
            unsigned writers = write > m && write < end ? earlier | aborted : ~0U;
            struct key_log saw = without(s, aborted, m->key, &m->saw);
            struct key_log prefix = without(s, aborted, m->key, &final.keys[m->key]);
            while (prefix.n > 0 && !looks_like(s, &saw, &prefix))
                prefix.n--;
            if (!m->writes && !(s->type == REGISTERS
                                    ? value == s->initial || was_written(s, writers, m->key, value)
                                    : looks_like(s, &saw, &prefix)))
                return false;
        }
    }
    return true;
}

static bool has_no_dirty_write(const struct txn_story *s, unsigned done, int *order, int n)
{
    if (all_done(&s->plan, done))
        return fits_write_order(s, order, n, ~done);
    bool found = false;
    for (int who = 0; who < s->plan.n && !found; who++) {
        order[n] = who;
        found = !(done >> who & 1) && s->plan.calls[who].outcome == OK &&
                has_no_dirty_write(s, done | 1U << who, order, n + 1);
    }
    return found;
}

static bool keeps_level(const struct txn_story *s, enum consistency c)
{
    struct database states[CALLS_MAX + 2] = {0}, empty = {0};
    int order[CALLS_MAX];
    switch (c) {
    case CONSISTENCY_STRICT_SERIALIZABLE:
        return is_serializable(s, REAL_TIME_PRECEDES, 0, &empty);
    case CONSISTENCY_SEQUENTIAL:
        return is_serializable(s, PROCESS_PRECEDES, 0, &empty);
    case CONSISTENCY_SERIALIZABLE:
        return is_serializable(s, NOTHING_PRECEDES, 0, &empty);
    case CONSISTENCY_STRONG_SNAPSHOT_ISOLATION:
        return has_snapshots(s, REAL_TIME_PRECEDES, 0, 0, states, &empty);
    case CONSISTENCY_SESSION_SNAPSHOT_ISOLATION:
        return has_snapshots(s, PROCESS_PRECEDES, 0, 0, states, &empty);
    case CONSISTENCY_SNAPSHOT_ISOLATION:
        return has_snapshots(s, NOTHING_PRECEDES, 0, 0, states, &empty);
    case CONSISTENCY_READ_COMMITTED:
        return reads_committed(s, 0, states, 0);
    default:
        return has_no_dirty_write(s, 0, order, 0);
    }
}

/* --- generation --- */

static void draw_micro_ops(struct trial_run *t, struct txn_story *s)
{
    int values = chance(t, 0.55) ? 0 : 2 + below(t, 4), unique = 1;
    int keys = chance(t, 0.35) ? 1 : KEYS, parts = chance(t, 0.3) ? 2 : PARTS_MAX;
    double retry = chance(t, 0.5) ? 0 : 0.8;
    for (int who = 0; who < s->plan.n; who++) {
        bool retries = who > 0 && s->plan.calls[who - 1].outcome != OK && chance(t, retry);
        s->n_ops[who] = 1 + below(t, parts);
        for (int i = 0; i < s->n_ops[who]; i++) {
            struct micro_op *m = &s->ops[who][i];
            m->writes = chance(t, 0.5);
            m->key = below(t, keys);
            m->value = values ? (s->type != REGISTERS) + below(t, values) : ++unique;
            if (retries && i < s->n_ops[who - 1])
                *m = s->ops[who - 1][i];
        }
    }
}

static void corrupt(struct trial_run *t, const struct txn_story *s, struct key_log *l)
{
    int how = below(t, 4), at = l->n ? below(t, l->n) : 0;
    int8_t value = l->values[at];
    if (how == 0 || l->n == 0) {
        log_write(l, chance(t, 0.2) ? GARBAGE : below(t, 6) + (s->type != REGISTERS));
    } else if (how == 1) {
        log_write(l, value);
    } else if (how == 2) {
        l->values[at] = l->values[l->n - 1];
        l->values[l->n - 1] = value;
    } else {
        memmove(l->values + at, l->values + at + 1, (size_t)(--l->n - at));
    }
}

/* A store that is correct, or reads old snapshots, or lets reads see any moment or plain nonsense.
 */
static void draw_results(struct trial_run *t, struct txn_story *s)
{
    struct database commits[CALLS_MAX + 1] = {0}, moments[LOG_MAX] = {0};
    int n = 0;
    double old = chance(t, 0.5) ? 0 : 0.6, dirty = chance(t, 0.6) ? 0 : 0.25;
    double wrong = chance(t, 0.75) ? 0 : 0.2;
    for (int who = 0; who < s->plan.n; who++) {
        struct database view = commits[chance(t, old) ? below(t, who + 1) : who];
        struct database next = commits[who];
        for (struct micro_op *m = s->ops[who]; m < s->ops[who] + s->n_ops[who]; m++) {
            m->saw = (chance(t, dirty) ? &moments[below(t, n + 1)] : &view)->keys[m->key];
            if (m->writes) {
                log_write(&view.keys[m->key], m->value);
                log_write(&next.keys[m->key], m->value);
                moments[++n] = next;
            } else if (chance(t, wrong)) {
                corrupt(t, s, &m->saw);
            }
        }
        commits[who + 1] = s->plan.calls[who].takes_effect ? next : commits[who];
    }
}

/* Afterward it looks as if the store had applied two writes of a transaction in the wrong order. */
static void swap_writes(struct trial_run *t, struct txn_story *s)
{
    int who = below(t, s->plan.n);
    for (struct micro_op *a = s->ops[who]; a < s->ops[who] + s->n_ops[who]; a++)
        for (struct micro_op *b = s->ops[who]; b < a; b++)
            if (a->writes && b->writes && a->key == b->key) {
                struct micro_op first = *b;
                *b = *a;
                *a = first;
                return;
            }
}

static void write_number(int value, struct buf *into)
{
    if (value)
        buf_printf(into, "%d", value);
    else
        buf_printf(into, "nil");
}

static void write_read_result(const struct txn_story *s, const struct key_log *l, struct buf *into)
{
    if (s->type == REGISTERS) {
        write_number(register_value(s, l), into);
        return;
    }
    buf_printf(into, s->type == SETS ? "#{" : l->n ? "[" : "nil");
    for (int i = 0; i < l->n; i++) {
        int at = s->type == SETS ? l->n - 1 - i : i;
        if (s->type == LISTS || !memchr(l->values, l->values[at], (size_t)at))
            buf_printf(into, " %d", l->values[at]);
    }
    buf_printf(into, s->type == SETS ? "}" : l->n ? "]" : "");
}

static void write_transaction(const void *story, int who, bool result, struct buf *into)
{
    const struct txn_story *s = story;
    buf_printf(into, ":f :txn, :value %s[", s->spelling == INDEPENDENT_KEYS ? "[7 " : "");
    for (const struct micro_op *m = s->ops[who]; m < s->ops[who] + s->n_ops[who]; m++) {
        buf_printf(into, "[:%s ", !m->writes ? "r" : s->type == REGISTERS ? "w" : "append");
        buf_printf(into, s->spelling == VECTOR_KEYS ? "[:t %d] " : "%d ", m->key);
        if (m->writes || !result)
            write_number(m->writes ? m->value : 0, into);
        else
            write_read_result(s, &m->saw, into);
        buf_printf(into, "]");
    }
    buf_printf(into, s->spelling == INDEPENDENT_KEYS ? "]]" : "]");
}

static void try_transactions(struct trial_run *t)
{
    static const enum consistency levels[] = {CONSISTENCY_READ_UNCOMMITTED,
                                              CONSISTENCY_READ_COMMITTED,
                                              CONSISTENCY_SNAPSHOT_ISOLATION,
                                              CONSISTENCY_SESSION_SNAPSHOT_ISOLATION,
                                              CONSISTENCY_STRONG_SNAPSHOT_ISOLATION,
                                              CONSISTENCY_SERIALIZABLE,
                                              CONSISTENCY_SEQUENTIAL,
                                              CONSISTENCY_STRICT_SERIALIZABLE};
    struct txn_story s = {.type = chance(t, 0.55) ? REGISTERS : chance(t, 0.7) ? LISTS : SETS};
    struct history h;
    s.spelling = chance(t, 0.8) ? PLAIN_KEYS : chance(t, 0.5) ? VECTOR_KEYS : INDEPENDENT_KEYS;
    s.initial = s.type == REGISTERS && chance(t, 0.2);
    t->first = s.initial ? "1" : NULL;
    draw_plan(t, &s.plan, chance(t, 0.05) ? 6 : 1 + below(t, 5));
    delay_timeouts(t, &s.plan);
    draw_micro_ops(t, &s);
    draw_results(t, &s);
    if (chance(t, 0.15))
        swap_writes(t, &s);
    write_history(t, &s.plan, &s, write_transaction);
    read_history(t, MODEL_UNKNOWN, &h);
    for (size_t i = 0; i < sizeof levels / sizeof levels[0]; i++)
        compare(t, &h, levels[i],
                all_done(&s.plan, 0)         ? UNTESTED
                : keeps_level(&s, levels[i]) ? HOLDS
                                             : VIOLATED);
    history_free(&h);
}

#endif
