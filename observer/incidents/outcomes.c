#include "incidents/outcomes.h"

#include "incidents/internal.h"

#include <string.h>

const struct outcome_type outcome_suspected = {
    SEVERITY_OF(NOTICED), "{nodes} {suspects|suspect} {subject}", .nature = OUTCOME_SILENCE,
    .past = "{nodes} suspected {subject}"};
const struct outcome_type outcome_declared_dead = {
    SEVERITY_OF(CHANGED), "{nodes} {considers|consider} {subject} dead", .nature = OUTCOME_SILENCE,
    .past = "{nodes} considered {subject} dead"};
const struct outcome_type outcome_new_leader = {SEVERITY_OF(CHANGED),
                                                "{nodes} was elected as the leader", .shared = true,
                                                .nature = OUTCOME_EVENT};
const struct outcome_type outcome_no_answer = {
    SEVERITY_OF(CHANGED), "{nodes} got no answer from {subject}", .nature = OUTCOME_REQUEST};
const struct outcome_type outcome_stale_read = {SEVERITY_OF(FAILED), "{nodes} served a stale read",
                                                .past = "{nodes} served a stale read"};
const struct outcome_type outcome_failed_read = {
    SEVERITY_OF(FAILED), "Reads through {nodes} have failed", .nature = OUTCOME_REQUEST,
    .past = "a read through {nodes} failed"};
const struct outcome_type outcome_failed_write = {
    SEVERITY_OF(FAILED), "Writes through {nodes} have failed", .nature = OUTCOME_REQUEST,
    .past = "a write through {nodes} failed"};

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

static void mark_as_harmful(struct tracker *t, const struct causes *causes)
{
    for (uint32_t i = 0; i < causes->n; i++) {
        struct incident *x = incident_get(t, causes->all[i].incident);
        if (!x)
            continue;
        const bool is_decisive = x->was_decisive || causes_end_with(causes, x->id);
        x->changed |= !x->caused_failure || is_decisive != x->was_decisive;
        x->caused_failure = true;
        x->was_decisive = is_decisive;
    }
}

void outcome_report(struct tracker *t, const struct outcome_type *type, int64_t subject,
                    struct causes causes)
{
    struct outcomes *all = &t->outcomes;
    struct outcome report = {type, subject, node_bit(t->now.node), t->now, causes};
    remember(t, &report);
    if (type->severity >= SEVERITY_OF(FAILED))
        mark_as_harmful(t, &causes);
    outcome_close(t, type, report.nodes, subject);
    /* Nodes that report the same outcome for the same reasons share an entry. */
    for (size_t i = all->n_open; i-- > 0;) {
        const struct outcome *o = &all->open[i];
        if (matches(o, type, subject) && causes_cover(&causes, &o->causes) &&
            causes_cover(&o->causes, &causes)) {
            report.nodes |= o->nodes;
            remove_open(all, i);
        }
    }
    if (all->n_open == OPEN_OUTCOMES_MAX)
        remove_open(all, 0);
    all->open[all->n_open++] = report;
}

void outcome_report_overdue(struct tracker *t, const struct outcome_type *type, int64_t subject,
                            struct event_ref began)
{
    outcome_report(t, type, subject, (struct causes){0});
    t->outcomes.open[t->outcomes.n_open - 1].event = began;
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

void outcome_close_failures(struct tracker *t, uint32_t node, bool reads)
{
    outcome_close(t, reads ? &outcome_failed_read : &outcome_failed_write, node_bit(node), 0);
    for (size_t i = t->outcomes.n_open; i-- > 0;) {
        const struct outcome *o = &t->outcomes.open[i];
        /* A successful read does not show that a write would succeed. */
        if (o->type->nature != OUTCOME_REQUEST || (reads && o->type == &outcome_failed_write))
            continue;
        if (o->causes.n ? !causes_in_effect(t, &o->causes) : o->event.ns < t->latest_ns)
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

void outcomes_expire(struct tracker *t)
{
    for (size_t i = t->outcomes.n_open; i-- > 0;) {
        const struct outcome *o = &t->outcomes.open[i];
        if (o->type->lasts_ms && tracker_since(t, o->event.ns) > MILLISECONDS(o->type->lasts_ms))
            remove_open(&t->outcomes, i);
    }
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
