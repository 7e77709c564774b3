#include "incidents/outcomes.h"

#include "incidents/internal.h"

#include <string.h>

const struct outcome_type
    outcome_suspected = {SEVERITY_OF(NOTICED), "{nodes} {suspects|suspect} {subject}", false},
    outcome_declared_dead = {SEVERITY_OF(CHANGED), "{nodes} {considers|consider} {subject} dead",
                             false},
    outcome_new_leader = {SEVERITY_OF(CHANGED), "{nodes} was elected as the leader", true},
    outcome_no_answer = {SEVERITY_OF(CHANGED), "{nodes} got no answer from {subject}", false},
    outcome_stale_read = {SEVERITY_OF(FAILED), "{nodes} served a stale read", false},
    outcome_failed_read = {SEVERITY_OF(FAILED), "Reads through {nodes} have failed", false},
    outcome_failed_write = {SEVERITY_OF(FAILED), "Writes through {nodes} have failed", false};

static bool matches(const struct outcome *o, const struct outcome_type *type, int64_t subject)
{
    return (type ? o->type == type : !o->type->shared) &&
           (subject == ANY_SUBJECT || subject == o->subject);
}

static void remove_open(struct outcomes *all, size_t i)
{
    memmove(all->open + i, all->open + i + 1, (--all->n_open - i) * sizeof *all->open);
}

static void remember(struct tracker *t, const struct outcome *o)
{
    struct outcome *slot = &t->outcomes.past[t->outcomes.n_past++ % PAST_OUTCOMES_MAX];
    if (slot->event.ordinal > t->ledger.forgotten)
        t->ledger.forgotten = slot->event.ordinal;
    *slot = *o;
}

void outcome_explain_event(struct tracker *t, struct causes causes)
{
    remember(t, &(struct outcome){.event = t->now, .causes = causes});
}

void outcome_report(struct tracker *t, const struct outcome_type *type, int64_t subject,
                    struct causes causes)
{
    struct outcomes *all = &t->outcomes;
    struct outcome report = {type, subject, node_bit(t->now.node), t->now, causes};
    remember(t, &report);
    outcome_close(t, type, report.nodes, subject);
    /* Nodes that report the same outcome for the same reasons share an entry. */
    for (size_t i = all->n_open; i-- > 0;) {
        const struct outcome *o = &all->open[i];
        if (matches(o, type, subject) && o->causes.n == causes.n &&
            causes_cover(&o->causes, &causes)) {
            report.nodes |= o->nodes;
            remove_open(all, i);
        }
    }
    if (all->n_open == OPEN_OUTCOMES_MAX)
        remove_open(all, 0);
    all->open[all->n_open++] = report;
}

void outcome_close(struct tracker *t, const struct outcome_type *type, node_set nodes,
                   int64_t subject)
{
    for (size_t i = t->outcomes.n_open; i-- > 0;) {
        struct outcome *o = &t->outcomes.open[i];
        if (!matches(o, type, subject))
            continue;
        o->nodes &= ~nodes;
        if (!o->nodes || o->type->shared)
            remove_open(&t->outcomes, i);
    }
}

void outcome_expire(struct tracker *t, const struct outcome_type *type, uint64_t age_ns)
{
    for (size_t i = t->outcomes.n_open; i-- > 0;)
        if (t->outcomes.open[i].type == type &&
            tracker_since(t, t->outcomes.open[i].event.ns) > age_ns)
            remove_open(&t->outcomes, i);
}

struct causes outcome_causes(const struct tracker *t, const struct outcome_type *type,
                             node_set nodes, int64_t subject)
{
    for (size_t i = t->outcomes.n_open; i-- > 0;) {
        const struct outcome *o = &t->outcomes.open[i];
        if (matches(o, type, subject) && o->causes.n && (type->shared || (o->nodes & nodes)))
            return o->causes;
    }
    return (struct causes){0};
}

const struct outcome *outcome_past(const struct tracker *t, size_t age)
{
    const struct outcomes *all = &t->outcomes;
    if (age >= all->n_past || age >= PAST_OUTCOMES_MAX)
        return NULL;
    return &all->past[(all->n_past - 1 - age) % PAST_OUTCOMES_MAX];
}
