/* Random histories of a bank and of a log. Their properties do not ask for an order of operations,
 * so each is checked here by comparing every pair of operations. */
#ifndef ORRERY_TESTS_HISTORY_WORKLOADS_H
#define ORRERY_TESTS_HISTORY_WORKLOADS_H

#include "oracle/history_cases.h"

#include "history/logs/delivery.h"

/* --- bank --- */

enum { NIL_BALANCE = -1000, BANK_TOTAL = 6 };

struct bank_story {
    struct plan plan;
    int amount[CALLS_MAX]; /* From account 0 to account 1; 0: the call is a read. */
    int accounts[CALLS_MAX], balances[CALLS_MAX][2];
};

static void write_bank_call(const void *story, int who, bool result, struct buf *into)
{
    const struct bank_story *s = story;
    if (s->amount[who]) {
        buf_printf(into, ":f :transfer, :value {:from 0, :to 1, :amount %d}", s->amount[who]);
        return;
    }
    buf_printf(into, ":f :read, :value %s", result ? "{" : "nil");
    for (int i = 0; result && i < s->accounts[who]; i++)
        if (s->balances[who][i] == NIL_BALANCE)
            buf_printf(into, " %d nil", i);
        else
            buf_printf(into, " %d %d", i, s->balances[who][i]);
    buf_printf(into, result ? "}" : "");
}

static int bank_total(const struct bank_story *s, int who)
{
    return s->balances[who][0] + (s->accounts[who] > 1 ? s->balances[who][1] : 0);
}

static void draw_bank(struct trial_run *t, struct bank_story *s)
{
    int moved[CALLS_MAX + 1] = {0};
    draw_plan(t, &s->plan, 2 + below(t, CALLS_MAX - 1));
    for (int who = 0; who < s->plan.n; who++) {
        s->amount[who] = chance(t, 0.5) ? 1 + below(t, 3) : 0;
        s->accounts[who] = chance(t, 0.05) ? below(t, 2) : 2;
        s->balances[who][0] = BANK_TOTAL - moved[chance(t, 0.2) ? below(t, who + 1) : who];
        s->balances[who][1] = chance(t, 0.03) ? NIL_BALANCE : moved[who];
        moved[who + 1] = moved[who] + (s->plan.calls[who].takes_effect ? s->amount[who] : 0);
    }
}

static void try_bank(struct trial_run *t)
{
    struct bank_story s = {0};
    struct history h;
    struct bank_rules rules = {.has_total = chance(t, 0.5), .total = BANK_TOTAL};
    rules.no_overdraft = chance(t, 0.5);
    rules.allow_overdraft = !rules.no_overdraft && chance(t, 0.5);
    bool tested = false, broken = false, skewed = false, undecided = false;
    draw_bank(t, &s);
    for (int a = 0; a < s.plan.n; a++) {
        if (s.amount[a] || s.plan.calls[a].outcome != OK)
            continue;
        tested = true;
        broken |= s.accounts[a] == 0 || (s.accounts[a] == 2 && s.balances[a][1] == NIL_BALANCE) ||
                  (rules.no_overdraft && s.balances[a][0] < 0);
        undecided |= !rules.allow_overdraft && s.balances[a][0] < 0;
        skewed |= rules.has_total && bank_total(&s, a) != BANK_TOTAL;
        for (int b = 0; b < a; b++)
            skewed |= !s.amount[b] && s.plan.calls[b].outcome == OK &&
                      bank_total(&s, a) != bank_total(&s, b);
    }
    write_history(t, &s.plan, &s, write_bank_call);
    read_history(t, MODEL_BANK, &h);
    h.bank_rules = rules;
    enum expectation totals = !tested            ? UNTESTED
                              : broken || skewed ? VIOLATED
                              : undecided        ? UNDECIDABLE
                                                 : HOLDS;
    compare(t, &h, CONSISTENCY_SNAPSHOT_ISOLATION, totals);
    compare(t, &h, CONSISTENCY_SERIALIZABLE, totals == HOLDS ? UNDECIDABLE : totals);
    compare(t, &h, CONSISTENCY_READ_COMMITTED,
            !tested  ? UNTESTED
            : broken ? VIOLATED
                     : UNDECIDABLE);
    history_free(&h);
}

/* --- log --- */

enum { POLLED_MAX = 3 };

struct log_record {
    int offset, value;
};

/* One partition. A call sends its first record, or has polled all of them. */
struct log_story {
    struct plan plan;
    bool sends[CALLS_MAX];
    struct log_record records[CALLS_MAX][POLLED_MAX];
    int n[CALLS_MAX];
};

static void write_log_call(const void *story, int who, bool result, struct buf *into)
{
    const struct log_story *s = story;
    const struct log_record *r = s->records[who];
    if (s->sends[who] && result) {
        buf_printf(into, ":f :send, :value [[:send 0 [%d %d]]]", r->offset, r->value);
    } else if (s->sends[who]) {
        buf_printf(into, ":f :send, :value [[:send 0 %d]]", r->value);
    } else {
        buf_printf(into, ":f :poll, :value [[:poll%s", result ? " {0 [" : "");
        for (int i = 0; result && i < s->n[who]; i++)
            buf_printf(into, "[%d %d]", r[i].offset, r[i].value);
        buf_printf(into, "%s]]", result ? "]}" : "");
    }
}

static void draw_log(struct trial_run *t, struct log_story *s)
{
    int log[CALLS_MAX], length = 0, next[4 * CALLS_MAX + 4] = {0};
    double wrong = chance(t, 0.3) ? 0 : 0.15;
    draw_plan(t, &s->plan, 2 + below(t, CALLS_MAX - 1));
    for (int who = 0; who < s->plan.n; who++) {
        const struct call *c = &s->plan.calls[who];
        bool retries = who > 0 && s->sends[who - 1] && c[-1].outcome != OK && chance(t, 0.5);
        s->sends[who] = who == 0 || retries || chance(t, 0.5);
        if (s->sends[who]) {
            int value = retries ? s->records[who - 1][0].value : who + 1;
            s->n[who] = 1;
            s->records[who][0] =
                (struct log_record){chance(t, wrong) ? below(t, 4) : length, value};
            log[length] = value;
            length += c->takes_effect;
            continue;
        }
        int at = chance(t, wrong) ? below(t, 4) : next[c->process];
        for (; at < length && s->n[who] < POLLED_MAX; at += 1 + chance(t, wrong))
            s->records[who][s->n[who]++] =
                (struct log_record){at, chance(t, wrong / 2) ? 1 + below(t, CALLS_MAX) : log[at]};
        next[c->process] = c->outcome == OK ? at : next[c->process];
    }
}

/* What acknowledged calls say about the log, in the order of each client. */
struct log_fact {
    struct log_record record;
    const struct call *call;
    bool sent;
};

struct log_facts {
    struct log_fact all[CALLS_MAX * POLLED_MAX];
    struct log_fact unanswered[CALLS_MAX]; /* Sends that timed out. */
    int n, n_unanswered;
    unsigned offsets;                   /* That hold a record. */
    unsigned offsets_of[CALLS_MAX + 1]; /* By value, as are these: */
    int sends[CALLS_MAX + 1];           /* How many may have taken effect. */
    int first_sent[CALLS_MAX + 1];
    bool polled[CALLS_MAX + 1];
};

static void gather_facts(const struct log_story *s, struct log_facts *f)
{
    for (int who = 0; who < s->plan.n; who++) {
        const struct call *c = &s->plan.calls[who];
        int value = s->records[who][0].value;
        if (s->sends[who] && c->outcome != FAILED &&
            (f->sends[value]++ == 0 || c->invoked < f->first_sent[value]))
            f->first_sent[value] = c->invoked;
        if (s->sends[who] && c->outcome == TIMED_OUT)
            f->unanswered[f->n_unanswered++] = (struct log_fact){s->records[who][0], c, true};
        for (int i = 0; i < s->n[who] && c->outcome == OK; i++) {
            const struct log_record r = s->records[who][i];
            f->all[f->n++] = (struct log_fact){r, c, s->sends[who]};
            f->offsets |= 1U << r.offset;
            f->offsets_of[r.value] |= 1U << r.offset;
            f->polled[r.value] |= !s->sends[who];
        }
    }
}

static void find_log_violations(const struct log_facts *f, bool violated[DELIVERIES])
{
    for (const struct log_fact *a = f->all; a < f->all + f->n; a++) {
        int value = a->record.value, sends = f->sends[value];
        bool is_next = true;
        violated[DELIVERY_ONCE] |= __builtin_popcount(f->offsets_of[value]) > (sends ? sends : 1);
        violated[DELIVERY_COMMITTED] |=
            !a->sent && (!sends || a->call->completed < f->first_sent[value]);
        for (const struct log_fact *b = f->all; b < f->all + f->n; b++) {
            int from = a->record.offset, to = b->record.offset;
            violated[DELIVERY_READERS] |= from == to && value != b->record.value;
            violated[DELIVERY_CONFIRMED] |= a->sent && !b->sent && !f->polled[value] && from <= to;
            if (b <= a || !is_next || a->sent != b->sent || a->call->process != b->call->process)
                continue;
            is_next = false;
            bool skips = to > from && (f->offsets & ((1U << to) - 1)) >> (from + 1);
            violated[a->sent ? DELIVERY_SENDS : DELIVERY_POLLS] |=
                to <= from || (skips && !a->sent);
        }
    }
}

/* A send that timed out is still in the log if a poll returned it, and it must follow the earlier
 * sends of its client. */
static void find_late_sends(const struct log_facts *f, bool violated[DELIVERIES])
{
    for (const struct log_fact *b = f->unanswered; b < f->unanswered + f->n_unanswered; b++) {
        unsigned offsets = f->offsets_of[b->record.value];
        for (const struct log_fact *a = f->all; a < f->all + f->n; a++)
            violated[DELIVERY_SENDS] |= f->sends[b->record.value] == 1 &&
                                        __builtin_popcount(offsets) == 1 && a->sent &&
                                        a->call->process == b->call->process && a->call < b->call &&
                                        offsets <= 1U << a->record.offset;
    }
}

static void try_log(struct trial_run *t)
{
    static const char *const names[DELIVERIES] = {"confirmed", "once",  "readers",
                                                  "polls",     "sends", "committed"};
    struct log_story s = {0};
    struct log_facts facts = {0};
    struct history h;
    struct delivery found[DELIVERIES + LOG_ANOMALIES];
    bool violated[DELIVERIES] = {0};
    draw_log(t, &s);
    gather_facts(&s, &facts);
    find_log_violations(&facts, violated);
    find_late_sends(&facts, violated);
    write_history(t, &s.plan, &s, write_log_call);
    read_history(t, MODEL_UNKNOWN, &h);
    uint32_t n = delivery_check(&h, found);
    for (uint32_t i = 0; i < n; i++) {
        struct judgement *j = &found[i].judgement;
        int property = 0;
        while (strcmp(names[property], found[i].guarantee) != 0)
            property++;
        if ((j->verdict == VERDICT_REFUTED) != violated[property])
            report(t, found[i].guarantee, j->sentence);
        t->verdicts[property][j->verdict]++;
        judgement_free(j);
    }
    history_free(&h);
}

#endif
