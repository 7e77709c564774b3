/* The verdict on a replicated register. Every sentence says what the reads returned. */
#include "sim/edit/register.h"

#include <string.h>

static const char *value_text(const struct story_run *run, const struct register_operation *op)
{
    const struct register_value value = op->value;
    return value.version && !value.hides_version
               ? story_text(run, "%s (v%u)", value.name, value.version)
               : value.name;
}

static bool has_returned(const struct register_operation *op)
{
    return op->is_read && op->succeeded && op->end >= 0;
}

static const char *name_read(const struct story_run *run, const struct register_operations *ops,
                             const struct register_operation *read)
{
    static const char *const ordinals[] = {"first", "second", "third", "fourth"};
    size_t n = 0, n_before = 0;
    for (const struct register_operation *op = ops->all; op < ops->all + ops->n_all; op++)
        if (op->is_read && op->end >= 0) {
            n++;
            n_before += op < read;
        }
    if (n_before >= sizeof ordinals / sizeof ordinals[0])
        return "a later read";
    return n > 1 ? story_text(run, "the %s read", ordinals[n_before]) : "the read";
}

/* Returns whether a read lacks the value of an operation that succeeded. */
static bool misses(const struct register_operation *read, const struct register_operation *other)
{
    return has_returned(read) && other->succeeded && bytes_equal(read->key, other->key) &&
           read->value.version < other->value.version &&
           strcmp(read->value.name, other->value.name) != 0;
}

/* --- unsafe runs --- */

/* Returns the newest write, or else read, that had finished and that this read missed. */
static const struct register_operation *find_missed(const struct register_operations *ops,
                                                    const struct register_operation *read)
{
    const struct register_operation *missed = NULL;
    for (size_t i = 0; i < ops->n_all; i++) {
        const struct register_operation *op = &ops->all[i];
        if (misses(read, op) && op->end <= read->start && (!missed || !op->is_read))
            missed = op;
    }
    return missed;
}

static struct register_miss conclude_unsafe(struct story_run *run,
                                            const struct register_operations *ops)
{
    const Edit__Verdict unsafe = EDIT__VERDICT__UNSAFE;
    for (size_t i = 0; i < ops->n_all; i++) {
        const struct register_operation *read = &ops->all[i];
        const struct register_operation *missed = find_missed(ops, read);
        if (!missed)
            continue;
        if (missed->is_read)
            story_conclude(run, unsafe, TONE_FAULT, "goes back in time|back in time|back",
                           "One read returns %s, but a later read returns %s. **The value goes "
                           "back in time.**",
                           value_text(run, missed), value_text(run, read));
        else
            story_conclude(run, unsafe, TONE_FAULT, "stale read|stale",
                           "%s **is stale:** it returns %s, although it began after %s was "
                           "acknowledged.",
                           name_read(run, ops, read), value_text(run, read),
                           value_text(run, missed));
        story_fact(run, true, missed->is_read ? "back-in-time" : "stale");
        story_ring(run, missed->node, missed->end);
        story_ring(run, read->node, read->end);
        return (struct register_miss){read, missed};
    }
    story_conclude_failed_check(run);
    return (struct register_miss){0};
}

/* --- other runs --- */

struct reads {
    const char *values; /* As in "Oslo (v1), then Lima (v2)". */
    const char *names;  /* The same without versions. */
    const struct register_operation *last;
    size_t n;
};

/* Lists the results in the order of the reads, and leaves out repetitions. Overlapping reads may
 * take effect in either order, so it does not say that one follows the other. */
static struct reads list_reads(const struct story_run *run, const struct register_operations *ops)
{
    struct reads reads = {"", "", NULL, 0};
    double busy_until = -INFINITY;
    for (size_t i = 0; i < ops->n_all; i++) {
        const struct register_operation *op = &ops->all[i];
        if (!has_returned(op))
            continue;
        const char *joint = op->start < busy_until ? " and, in an overlapping read, " : ", then ";
        const char *then = reads.last ? joint : "";
        busy_until = fmax(busy_until, op->end);
        if (!reads.last || strcmp(value_text(run, op), value_text(run, reads.last)) != 0) {
            reads.values = story_text(run, "%s%s%s", reads.values, then, value_text(run, op));
            reads.names = story_text(run, "%s%s%s", reads.names, then, op->value.name);
        }
        reads.last = op;
        reads.n++;
    }
    return reads;
}

static bool is_stalled(const struct register_operation *op)
{
    return !op->succeeded && op->end >= 0;
}

static bool was_read(const struct register_operations *ops, const struct register_operation *write)
{
    for (size_t i = 0; i < ops->n_all; i++) {
        const struct register_operation *op = &ops->all[i];
        if (has_returned(op) && bytes_equal(op->key, write->key) &&
            op->value.version == write->value.version &&
            strcmp(op->value.name, write->value.name) == 0)
            return write->value.version > 0;
    }
    return false;
}

static const char *name_operation(const struct story_run *run,
                                  const struct register_operations *ops,
                                  const struct register_operation *op)
{
    if (op->is_read)
        return name_read(run, ops, op);
    return op->value.version || op->value.hides_version
               ? story_text(run, "the write of %s", op->value.name)
               : story_text(run, "%s's write", story_name(run, op->node));
}

static const char *describe_stall(const struct story_run *run,
                                  const struct register_operations *ops,
                                  const struct register_operation *op)
{
    const bool is_read = op->is_read;
    const char *subject = name_operation(run, ops, op);
    if (!op->timed_out)
        return story_text(run, "%s **never finishes**", subject);
    if (isfinite(op->write_back_at))
        return story_text(run, "%s **times out** during its write-back", subject);
    const char *answers = is_read || !op->value.version ? "replies" : "acks";
    if (op->answered == 0)
        return story_text(run, "%s **times out** without any %s", subject, answers);
    return story_text(run, "%s **times out** with %u of the %u %s that it needs", subject,
                      op->answered, op->needed, answers);
}

static const char *describe_stalls(const struct story_run *run,
                                   const struct register_operations *ops, size_t n)
{
    size_t n_named = 0, n_failures = 0, n_write_backs = 0;
    const char *names = "";
    for (const struct register_operation *op = ops->all; op < ops->all + ops->n_all; op++) {
        if (!is_stalled(op))
            continue;
        n_named++;
        names =
            story_text(run, "%s%s%s", names, n_named == 1 ? "" : (n_named == n ? " and " : ", "),
                       name_operation(run, ops, op));
        n_failures += op->timed_out;
        n_write_backs += op->timed_out && isfinite(op->write_back_at);
    }
    if (n_write_backs == n)
        return story_text(run, "%s reads **time out** during write-back", story_number(run, n));
    return story_text(run, "%s %s", n > 3 ? story_text(run, "%zu operations", n) : names,
                      n_failures == n ? "**time out** with too few answers" : "**do not finish**");
}

static void conclude_stalled(struct story_run *run, const struct register_operations *ops,
                             const struct register_operation *stalled, size_t n)
{
    const struct reads reads = list_reads(run, ops);
    const bool is_write = n == 1 && !stalled->is_read;
    const bool takes_effect = is_write && was_read(ops, stalled) && reads.last->end > stalled->end;
    const char *stall = n == 1 ? describe_stall(run, ops, stalled) : describe_stalls(run, ops, n);
    const char *label =
        is_write ? "write stalls" : (n == 1 ? "one read stalls" : "operations stall");
    if (!reads.last) {
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_CONTROL,
                       story_text(run, "%s|stalls", label), "%s.", stall);
        return;
    }
    const char *subject = reads.n == 1
                              ? story_text(run, "%s returns", name_read(run, ops, reads.last))
                              : (is_write ? "the reads return" : "other reads return");
    story_conclude(run, EDIT__VERDICT__STALLED, TONE_CONTROL,
                   story_text(run, "%s; %s is read|%s|stalls", label, reads.names, label),
                   takes_effect ? "%s, **yet %s %s.**" : "%s, and %s %s.", stall, subject,
                   reads.values);
}

static void conclude_safe(struct story_run *run, const struct register_operations *ops)
{
    const struct reads reads = list_reads(run, ops);
    if (!reads.last) {
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_IDLE, "no read",
                       "**No read returns** a value, so none can be wrong.");
        return;
    }
    const char *excuse = "";
    for (size_t i = 0; i < ops->n_all; i++) {
        const struct register_operation *op = &ops->all[i];
        if (reads.n == 1 && misses(reads.last, op) && op->end > reads.last->start)
            excuse =
                story_text(run, " That is allowed, because it began before %s was acknowledged.",
                           value_text(run, op));
    }
    story_conclude(run, EDIT__VERDICT__SAFE, reads.last->value.tone,
                   story_text(run, "reads %s|%s", reads.names, reads.names), "%s **%s.**%s",
                   reads.n > 1 ? "The reads return" : "The read returns", reads.values, excuse);
}

struct register_miss register_conclude(struct story_run *run, const struct register_operations *ops)
{
    const struct register_operation *stalled = NULL;
    size_t n_stalled = 0;
    for (size_t i = 0; i < ops->n_all; i++) {
        const struct register_operation *op = &ops->all[i];
        if (!is_stalled(op))
            continue;
        stalled = op;
        n_stalled++;
        story_fact(run, !op->is_read && was_read(ops, op), "failed-write-read");
    }
    if (run->violation)
        return conclude_unsafe(run, ops);
    if (stalled)
        conclude_stalled(run, ops, stalled, n_stalled);
    else
        conclude_safe(run, ops);
    return (struct register_miss){0};
}
