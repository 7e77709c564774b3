/* Parses and checks Jepsen's bank workload. A :transfer has a value such as {:from 0, :to 1,
 * :amount 5}, and a :read returns all balances, such as {0 95, 1 105}. Transfers preserve the
 * total, so a read with a different total has seen part of a transfer. */
#include "history/consistency.h"
#include "history/formats/history_inner.h"

#include "base/must.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct operation *parse_bank_invocation(struct history_reader *r,
                                               const struct history_entry *s)
{
    const struct edn *e = &r->edn;
    r->model = MODEL_BANK;
    if (edn_says(e, s->f, "read"))
        return operation_new(0);
    int64_t amount;
    bool map = edn_says(e, s->f, "transfer") && entry_value_kind(r, s->value) == EDN_MAP;
    uint32_t from = map ? edn_get(e, s->value, "from") : 0,
             to = map ? edn_get(e, s->value, "to") : 0;
    if (!from || !to) {
        (void)history_parse_error(
            r, "a bank only supports :read and :transfer {:from 0, :to 1, :amount 5}");
        return NULL;
    }
    if (!parse_entry_integer(r, edn_get(e, s->value, "amount"), &amount))
        return NULL;
    struct operation *o = operation_new(2);
    o->actions[0] = (struct action){.kind = ACTION_ADD, .by = (int64_t)(0 - (uint64_t)amount)};
    o->actions[1] = (struct action){.kind = ACTION_ADD, .by = amount};
    if (parse_entry_key(r, from, &o->actions[0].key) && parse_entry_key(r, to, &o->actions[1].key))
        return o;
    free(o);
    return NULL;
}

/* Parses the result of a bank operation. A read returns either a map from accounts to balances or a
 * vector of balances. */
static bool parse_bank_completion(struct history_reader *r, const struct history_entry *s,
                                  struct operation *o)
{
    const struct edn *e = &r->edn;
    struct operations *l = &r->history->operations;
    enum edn_kind kind = entry_value_kind(r, s->value);
    uint32_t one = s->value ? e->values[s->value].first : 0, at = l->n;
    bool read = edn_says(e, s->f, "read");
    if (read != (o->n == 0))
        return report_completion_mismatch(r, o);
    if (!read)
        return true;
    if (kind != EDN_MAP && kind != EDN_NIL && (kind != EDN_VECTOR || e->values[s->value].is_set))
        return history_parse_error(
            r, "a read of a bank must return a map of balances, such as {0 95, 1 105}");
    while (l->all[--at] != o)
        ;
    uint32_t n = one ? e->values[s->value].n / (kind == EDN_MAP ? 2 : 1) : 0;
    l->all[at] = o = operation_grow(o, n + 1);
    /* If the read returned no accounts, store a placeholder action so that the checker can report
     * it. */
    if (n == 0) {
        o->actions[o->n++] = (struct action){.kind = ACTION_READ,
                                             .key = words_add(&r->history->keys, bytes_str(""))};
        return true;
    }
    for (o->n = 0; o->n < n; o->n++, one = e->values[one].next) {
        struct action *a = &o->actions[o->n];
        char name[16];
        (void)snprintf(name, sizeof name, "%u", o->n);
        *a = (struct action){.kind = ACTION_READ, .told = true};
        if (kind == EDN_VECTOR)
            a->key = words_add(&r->history->keys, bytes_str(name));
        else if (!parse_entry_key(r, one, &a->key))
            return false;
        one = kind == EDN_MAP ? e->values[one].next : one;
        if (entry_value_kind(r, one) != EDN_NIL && !parse_entry_integer(r, one, &a->number))
            return false;
        (void)intern_scalar(r, one, &r->history->datatype.words, &a->value);
    }
    return true;
}

static bool finish_bank(struct history_reader *r)
{
    r->history->bank = true;
    return finish_transactions(r);
}

const struct history_format bank_format = {parse_bank_invocation, parse_bank_completion,
                                           finish_bank, false, false};

static int64_t total_balance(const struct operation *o)
{
    uint64_t sum = 0; /* Unsigned arithmetic makes overflow well defined. */
    for (uint32_t i = 0; i < o->n; i++)
        sum += (uint64_t)o->actions[i].number;
    return (int64_t)sum;
}

static bool is_read(const struct operation *o)
{
    return o->fate == FATE_OK && o->actions[0].kind == ACTION_READ;
}

/* Reports a read with no accounts, a nil balance or a forbidden overdraft, none of which any
 * isolation level allows. Returns whether it found such a problem. */
static bool report_invalid_balance(const struct history *h, const struct operation *o,
                                   struct judgement *j)
{
    for (uint32_t i = 0; i < o->n && !j->anomaly; i++) {
        const struct action *a = &o->actions[i];
        bool overdrawn = a->number < 0 && h->bank_rules.no_overdraft;
        if (a->value != VALUE_ABSENT && !overdrawn)
            continue;
        struct buf account = {0};
        history_print_key(h, a->key, &account);
        j->anomaly = overdrawn ? "negative-value" : a->told ? "nil-balance" : "wrong-total";
        if (a->told)
            judgement_set_verdict(j, VERDICT_REFUTED, "T1 read a %s balance for account%.*s",
                                  overdrawn ? "negative" : "nil", (int)account.len,
                                  (const char *)account.base);
        else
            judgement_set_verdict(j, VERDICT_REFUTED, "T1 read the bank and found no accounts");
        operations_add_copy(&j->example, o);
        buf_free(&account);
    }
    return j->anomaly;
}

static void report_wrong_total(const struct history *h, const struct operation *first,
                               const struct operation *o, struct judgement *j)
{
    j->anomaly = "G-single";
    if (h->bank_rules.has_total) {
        judgement_set_verdict(j, VERDICT_REFUTED,
                              "wrong total: the balances that T1 read add up to %" PRId64
                              " instead of %" PRId64,
                              total_balance(o), h->bank_rules.total);
    } else {
        judgement_set_verdict(j, VERDICT_REFUTED,
                              "read skew (G-single): the balances add up to %" PRId64
                              " in T1 but to %" PRId64 " in T2",
                              total_balance(first), total_balance(o));
        operations_add_copy(&j->example, first);
    }
    operations_add_copy(&j->example, o);
}

/* Returns the line of the first read with a negative balance, or 0. */
static uint64_t find_overdraft(const struct history *h)
{
    for (uint32_t i = 0; i < h->operations.n; i++) {
        const struct operation *o = h->operations.all[i];
        for (uint32_t k = 0; k < o->n && is_read(o); k++)
            if (o->actions[k].number < 0)
                return o->complete_event;
    }
    return 0;
}

void check_bank_history(const struct history *h, enum consistency c, struct judgement *j)
{
    const struct operation *first = NULL, *skewed = NULL;
    bool allows_skew = c == CONSISTENCY_READ_COMMITTED || c == CONSISTENCY_READ_UNCOMMITTED;
    const uint64_t overdraft = h->bank_rules.allow_overdraft ? 0 : find_overdraft(h);
    if (!h->bank_rules.has_total)
        judgement_add_assumption(j, "the first read has the right total (see --total)");
    j->judged = 0;
    for (uint32_t i = 0; i < h->operations.n; i++) {
        const struct operation *o = h->operations.all[i];
        if (!is_read(o))
            continue;
        j->judged++;
        if (report_invalid_balance(h, o, j))
            return;
        first = first ? first : o;
        if (!skewed && total_balance(o) !=
                           (h->bank_rules.has_total ? h->bank_rules.total : total_balance(first)))
            skewed = o;
    }
    if (!first)
        judgement_set_verdict(j, VERDICT_NOTHING,
                              "no read succeeded, so there is nothing to check");
    else if (skewed && !allows_skew)
        report_wrong_total(h, first, skewed, j);
    else if (allows_skew)
        judgement_set_verdict(
            j, VERDICT_UNKNOWN,
            "this level allows reads with a wrong total, so totals cannot test it");
    else if (overdraft)
        judgement_set_verdict(j, VERDICT_UNKNOWN,
                              "a balance is negative on line %" PRIu64
                              ", and the history does not say whether that is allowed; use "
                              "--allow-overdraft or --no-overdraft",
                              overdraft);
    else if (c == CONSISTENCY_SNAPSHOT_ISOLATION)
        judgement_set_verdict(j, VERDICT_PROVEN,
                              "the total was the same in every read (%" PRIu64 " checked)",
                              j->judged);
    else
        judgement_set_verdict(j, VERDICT_UNKNOWN,
                              "the total was the same in every read (%" PRIu64
                              " checked), but totals only test snapshot isolation",
                              j->judged);
}
