/* The sentences for the events of transaction isolation. */
#include "subjects/isolation/isolation.h"

#include "isolation.pb-c.h"
#include "registry/wording.h"
#include "timeline/wording/template.h"

static const struct event_wording events[] = {
    {"Opened", "Database opened", 0, "{node} started with an empty database"},
    {"Scheduled continued", "Schedule extended", 0,
     "{node} extended schedule {schedule} to {operations operation/operations}"},
    {"Scheduled", "Schedule submitted", 0,
     "{node} started schedule {schedule}, which has {operations operation/operations}"},
    {"Began", "Transaction began", 0, "T{transaction} began on {node}"},
    {"Read absent", "Read", 0, "T{transaction} found no value for {key} on {node}"},
    {"Read", "Read", 0, "T{transaction} read {key} = {value} on {node}"},
    {"Wrote", "Write", 0, "T{transaction} wrote {key} = {value} on {node}"},
    {"Locked exclusive", "Lock acquired", 0,
     "T{transaction} acquired an exclusive lock for {key} on {node}"},
    {"Locked", "Lock acquired", 0, "T{transaction} acquired a shared lock for {key} on {node}"},
    {"Unlocked", "Lock released", 0, "T{transaction} released its lock for {key} on {node}"},
    {"Waits", "Waiting for a lock", 0,
     "T{transaction} had to wait for T{blockers.0} before it could lock {key} on {node}"},
    {"Deadlock", "Deadlock", SHOWN_NEGATIVE,
     "{node} found a deadlock of {length} transactions and chose T{victim} as the victim"},
    {"Committed", "Committed", 0, "T{transaction} committed on {node}"},
    {"Aborted reason=DEADLOCKED", "Aborted", SHOWN_NEGATIVE,
     "{node} aborted T{transaction} to break a deadlock"},
    {"Aborted reason=WRITE_CONFLICT", "Aborted", SHOWN_NEGATIVE,
     "{node} aborted T{transaction}, because T{winner} also wrote {key} and committed first"},
    {"Aborted reason=READ_CONFLICT", "Aborted", SHOWN_NEGATIVE,
     "{node} aborted T{transaction}, because it read {key} and T{winner} has changed that key"},
    {"Aborted reason=MODE_CHANGED", "Aborted", SHOWN_NEGATIVE,
     "{node} aborted T{transaction}, because the mode changed"},
    {"Aborted reason=OVER_LIMIT", "Aborted", SHOWN_NEGATIVE,
     "{node} aborted T{transaction}, because it exceeded a limit"},
    {"Aborted reason=COMMAND_FAILED", "Aborted", SHOWN_NEGATIVE,
     "{node} aborted T{transaction}, because one of its commands failed"},
    {"Aborted", "Rolled back", 0, "T{transaction} was rolled back on {node}"},
    {"Finished open", "Schedule finished", 0,
     "{node} ran schedule {schedule} with {committed commit/commits} and {aborted abort/aborts}, "
     "and left {open transaction/transactions} open"},
    {"Finished", "Schedule finished", 0,
     "{node} ran schedule {schedule} with {committed commit/commits} and {aborted abort/aborts}"},
    {0},
};

void isolation_put_transactions(const uint32_t *ids, size_t n, struct buf *into)
{
    for (size_t i = 0; i < n; i++)
        buf_printf(into, "%sT%u", i == 0 ? "" : i + 1 < n ? ", " : " and ", ids[i]);
}

static bool describe_wait(const struct template_input *in, struct buf *into)
{
    Isolation__Waits *m = isolation__waits__unpack(NULL, in->body.len, in->body.base);
    if (!m)
        return false;
    buf_printf(into, "T%u had to wait for ", m->transaction);
    isolation_put_transactions(m->blockers, m->n_blockers, into);
    template_render(in, " before it could lock {key} on {node}", into);
    isolation__waits__free_unpacked(m, NULL);
    return true;
}

static bool describe_deadlock(const struct template_input *in, struct buf *into)
{
    Isolation__Deadlock *m = isolation__deadlock__unpack(NULL, in->body.len, in->body.base);
    if (!m)
        return false;
    template_render(in, "{node} found a deadlock with the cycle of waits ", into);
    for (size_t i = 0; i < m->n_cycle; i++)
        buf_printf(into, "T%u → ", m->cycle[i]);
    template_render(in, "T{cycle.0}, and chose T{victim} as the victim", into);
    isolation__deadlock__free_unpacked(m, NULL);
    return true;
}

/* A template cannot put a "T" before each element of a list. */
static bool describe(const struct template_input *in, struct buf *into)
{
    return (template_matches(in, "Waits") && describe_wait(in, into)) ||
           (template_matches(in, "Deadlock") && describe_deadlock(in, into));
}

static const struct command_wording commands[] = {
    {"run SCHEDULE",
     "runs a schedule such as `x=50 r1(x) w2(x=7) c2 w1(x+10) c1` on a fresh database"},
    {"continue OPERATIONS", "extends the latest schedule"},
    {0},
};

const struct wording isolation_wording = {
    .events = events, .describe = describe, .commands = commands};
