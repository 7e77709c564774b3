/* Runs a schedule, one operation at a time. The next operation is always the earliest one whose
 * transaction is not waiting for a lock, so timing never changes the result. */
#include "protocols/isolation/schedule.h"

#include "base/check.h"
#include "base/protobuf_bytes.h"
#include "codec/resp.h"

#include <inttypes.h>
#include <stdio.h>

static struct operation *next_operation(struct runner *runner)
{
    struct schedule *s = &runner->schedule;
    for (struct operation *op = s->operations; op < s->operations + s->n_operations; op++) {
        const struct txn *txn = &runner->txns[op->txn - 1];
        if (!op->done && txn->state != TXN_ABORTED && !txn_is_waiting(txn))
            return op;
    }
    return NULL;
}

/* Like an application, this adds to the value that it read earlier, which may be stale by now. */
static bool write_sum(struct database *db, struct txn *txn, const struct operation *op,
                      struct out *out)
{
    char sum[TEXT_MAX];
    int64_t seen = 0;
    const struct access *access = txn_find_access(txn, text_bytes(&op->key));
    CHECK(access && resp_number(text_bytes(&access->value), &seen));
    (void)snprintf(sum, sizeof sum, "%" PRId64, seen + op->amount);
    return txn_write(db, txn, text_bytes(&op->key), bytes_str(sum), out);
}

static void run_operation(struct runner *runner, struct operation *op, struct out *out)
{
    struct database *db = &runner->db;
    struct txn *txn = &runner->txns[op->txn - 1];
    if (txn->state == TXN_NEW)
        txn_begin(db, txn, op->txn, out);
    txn->position = (uint32_t)(op - runner->schedule.operations) + 1;
    op->done = true;
    if (op->action == ISOLATION__ACTION__READ)
        op->done = txn_read(db, txn, text_bytes(&op->key), out);
    else if (op->action == ISOLATION__ACTION__WRITE)
        op->done = txn_write(db, txn, text_bytes(&op->key), text_bytes(&op->value), out);
    else if (op->action == ISOLATION__ACTION__ADD)
        op->done = write_sum(db, txn, op, out);
    else if (op->action == ISOLATION__ACTION__COMMIT)
        txn_commit(db, txn, out);
    else
        txn_abort(db, txn, ISOLATION__REASON__ROLLED_BACK, out);
}

static void emit_finished(const struct runner *runner, struct out *out)
{
    Isolation__Finished event = ISOLATION__FINISHED__INIT;
    for (uint32_t i = 0; i < SCHEDULE_TXNS_MAX; i++) {
        event.committed += runner->txns[i].state == TXN_COMMITTED;
        event.aborted += runner->txns[i].state == TXN_ABORTED;
    }
    event.schedule = runner->db.schedule;
    event.open = runner->db.n_open;
    event.waits = runner->db.n_waits;
    event.deadlocks = runner->db.n_deadlocks;
    out_trace(out, &event.base);
}

static void run_one_step(struct runner *runner, nsec now, struct out *out)
{
    struct operation *op = next_operation(runner);
    if (op)
        run_operation(runner, op, out);
    runner->next_step = now + runner->db.settings->step_ms * NSEC_PER_MS;
    if (next_operation(runner))
        return;
    runner->next_step = NSEC_NEVER;
    emit_finished(runner, out);
}

void runner_run_due(struct runner *runner, nsec now, struct out *out)
{
    while (runner->next_step <= now)
        run_one_step(runner, now, out);
}

static void emit_scheduled(const struct runner *runner, bool continued, struct out *out)
{
    const struct schedule *s = &runner->schedule;
    Isolation__Version versions[SCHEDULE_KEYS_MAX], *initial[SCHEDULE_KEYS_MAX];
    Isolation__Operation all[SCHEDULE_OPERATIONS_MAX], *operations[SCHEDULE_OPERATIONS_MAX];
    for (uint32_t i = 0; i < s->n_keys; i++) {
        isolation__version__init(initial[i] = &versions[i]);
        versions[i].key = to_protobuf_bytes(text_bytes(&s->initial[i].key));
        versions[i].value = to_protobuf_bytes(text_bytes(&s->initial[i].value));
    }
    for (uint32_t i = 0; i < s->n_operations; i++) {
        isolation__operation__init(operations[i] = &all[i]);
        all[i].transaction = s->operations[i].txn;
        all[i].action = s->operations[i].action;
        all[i].key = to_protobuf_bytes(text_bytes(&s->operations[i].key));
        all[i].value = to_protobuf_bytes(text_bytes(&s->operations[i].value));
        all[i].amount = s->operations[i].amount;
    }
    Isolation__Scheduled event = ISOLATION__SCHEDULED__INIT;
    event.schedule = runner->db.schedule;
    event.mode = runner->db.mode;
    event.n_initial = s->n_keys;
    event.initial = initial;
    event.n_operations = s->n_operations;
    event.operations = operations;
    event.continued = continued;
    out_trace(out, &event.base);
}

/* Runs the rest of the previous schedule at once, rolls back what it has left open, and empties the
 * database. */
static void start_over(struct runner *runner, nsec now, struct out *out)
{
    struct database *db = &runner->db;
    while (runner->next_step != NSEC_NEVER)
        run_one_step(runner, now, out);
    while (db->n_open > 0)
        txn_abort(db, db->open[db->n_open - 1], ISOLATION__REASON__ROLLED_BACK, out);
    versions_clear(db);
    memset(runner->txns, 0, sizeof runner->txns);
    db->n_waits = db->n_deadlocks = 0;
    db->mode = db->settings->mode;
    db->schedule++;
}

void runner_handle_command(struct runner *runner, const struct input *in, struct out *out)
{
    struct database *db = &runner->db;
    const bool continues = resp_word_is(in->order.verb, "continue") && db->schedule > 0;
    struct schedule parsed = continues ? runner->schedule : (struct schedule){0};
    char why[SCHEDULE_ERROR_SIZE];
    if (!schedule_parse(&parsed, in->order.words, in->order.n, runner->edition, why)) {
        out_refuse(out, in->order.number, why);
        return;
    }
    if (!continues)
        start_over(runner, in->now, out);
    runner->schedule = parsed;
    for (uint32_t i = db->n_rows; i < parsed.n_keys; i++)
        (void)version_install(db, text_bytes(&parsed.initial[i].key), parsed.initial[i].value, 0);
    emit_scheduled(runner, continues, out);
    if (runner->next_step == NSEC_NEVER)
        runner->next_step = in->now + db->settings->step_ms * NSEC_PER_MS;
}
