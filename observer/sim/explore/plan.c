#include "sim/explore/plan.h"

#include "base/hash.h"
#include "base/must.h"
#include "base/wire.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

enum { RECEIVE_BODY = 6 }; /* A field number in event.proto. */

/* --- from a plan to commands --- */

__attribute__((format(printf, 3, 4))) static void schedule(struct trial *t, nsec at,
                                                           const char *format, ...)
{
    struct planned *p = trial_plan(t, at, at);
    va_list args;
    va_start(args, format);
    (void)vsnprintf(p->begin, sizeof p->begin, format, args);
    va_end(args);
    for (; p > t->faults && p[-1].at > at; p--) {
        const struct planned later = p[-1];
        p[-1] = *p;
        *p = later;
    }
}

/* Clients can still reach an isolated server. */
static void schedule_isolation(struct trial *t, const struct scenario *s,
                               const struct plan_fault *f)
{
    struct buf others = {0};
    for (uint32_t node = 1; node <= s->servers; node++)
        if (node != f->node)
            buf_printf(&others, "%sn%u", others.len ? "," : "", node);
    schedule(t, f->at, "cut n%u/%.*s", f->node, (int)others.len, (const char *)others.base);
    buf_free(&others);
}

static void schedule_fault(struct trial *t, const struct scenario *s, const struct plan_fault *f)
{
    const nsec healed = f->at + s->partition_ms * NSEC_PER_MS;
    switch (f->kind) {
    case PLAN_POWER:
        schedule(t, f->at, "power n%u --lose all", f->node);
        schedule(t, f->at + NSEC_PER_MS, "restart n%u", f->node);
        break;
    case PLAN_ISOLATE:
        schedule_isolation(t, s, f);
        schedule(t, healed, "heal n%u", f->node);
        break;
    case PLAN_CUT:
        schedule(t, f->at, "cut n%u/n%u", f->node, f->other);
        schedule(t, healed, "link n%u n%u --no-cut", f->node, f->other);
        break;
    case PLAN_SLOW_LINK:
        schedule(t, f->at, "link n%u n%u --delay %ums", f->node, f->other, s->delay_ms);
        schedule(t, f->at + s->delay_ms * NSEC_PER_MS, "link n%u n%u --delay 0", f->node, f->other);
        break;
    case PLAN_SLOW_DISK: /* Only the sync that starts now is slow. */
        schedule(t, f->at, "disk n%u --slow %ums", f->node, s->delay_ms);
        schedule(t, f->at + NSEC_PER_MS / 2, "disk n%u --repair", f->node);
        break;
    case PLAN_COMMAND:
        schedule(t, f->at, "%s n%u %s", s->commands[f->other].verb, f->node,
                 s->commands[f->other].arguments);
        break;
    }
}

void plan_schedule(const struct fault_plan *plan, const struct scenario *scenario, struct trial *t)
{
    for (size_t i = 0; i < SCENARIO_REQUESTS_MAX && scenario->requests[i].line; i++)
        schedule(t, scenario->requests[i].ms * NSEC_PER_MS, "%s", scenario->requests[i].line);
    for (uint32_t i = 0; i < plan->n; i++)
        schedule_fault(t, scenario, &plan->faults[i]);
    t->end = (t->n_faults ? t->faults[t->n_faults - 1].at : 0) + scenario->settle_ms * NSEC_PER_MS;
}

/* --- from events to candidates --- */

static void offer(struct candidates *c, struct plan_fault fault)
{
    if (c->n == c->capacity) {
        c->capacity = 2 * c->capacity + 64;
        c->all = must_grow(c->all, c->n, c->capacity, sizeof *c->all);
    }
    c->all[c->n++] = fault;
}

/* A message is a repetition, as most heartbeats are, if one of the same type and size has passed
 * over its link since the last change of state. The first byte of a body gives its type. */
static bool is_repetition(struct candidates *c, const struct entry *e, uint32_t peer,
                          struct bytes body)
{
    uint64_t key = hash_word(hash_word(e->head.body, e->node), peer);
    key = hash_word(hash_word(key, body.len), body.len ? body.base[0] : 0);
    for (size_t i = 0; i < c->n_recent; i++)
        if (c->recent[i] == key)
            return true;
    if (c->n_recent < MESSAGES_REMEMBERED)
        c->recent[c->n_recent++] = key;
    return false;
}

static void observe_send(struct candidates *c, const struct entry *e)
{
    Orrery__Send *m = orrery__send__unpack(NULL, e->head.payload.len, e->head.payload.base);
    const nsec before = e->head.mono_ns - 1;
    for (size_t i = 0; m && i < m->n_to; i++) {
        const uint32_t to = m->to[i];
        const uint32_t low = to < e->node ? to : e->node, high = to < e->node ? e->node : to;
        if (to == e->node || is_repetition(c, e, to, bytes_of(m->body.data, m->body.len)))
            continue;
        offer(c, (struct plan_fault){e->head.mono_ns, PLAN_POWER, e->node, 0});
        if (to > c->scenario->servers)
            continue;
        offer(c, (struct plan_fault){before, PLAN_ISOLATE, low, 0});
        offer(c, (struct plan_fault){before, PLAN_ISOLATE, high, 0});
        offer(c, (struct plan_fault){before, PLAN_CUT, low, high});
        offer(c, (struct plan_fault){before, PLAN_SLOW_LINK, low, high});
    }
    orrery__send__free_unpacked(m, NULL);
}

static void observe_receive(struct candidates *c, const struct entry *e)
{
    const uint32_t from = e->head.peer;
    if (!from || from > c->scenario->servers || from == e->node ||
        is_repetition(c, e, from, wire_bytes(e->head.payload, RECEIVE_BODY)))
        return;
    /* A crash loses the sender's messages in flight, so this differs from a crash at the send. */
    offer(c, (struct plan_fault){e->head.mono_ns, PLAN_POWER, from, 0});
    for (uint32_t i = 0; i < SCENARIO_COMMANDS_MAX && c->scenario->commands[i].verb; i++)
        offer(c, (struct plan_fault){e->head.mono_ns - 1, PLAN_COMMAND, e->node, i});
}

void candidates_observe(struct candidates *c, const struct entry *e)
{
    if (e->node > c->scenario->servers)
        return;
    switch (e->head.body) {
    case ORRERY__EVENT__BODY_APPEND:
        offer(c, (struct plan_fault){e->head.mono_ns - 1, PLAN_SLOW_DISK, e->node, 0});
        offer(c, (struct plan_fault){e->head.mono_ns, PLAN_POWER, e->node, 0});
        c->n_recent = 0;
        break;
    case ORRERY__EVENT__BODY_MOVE:
    case ORRERY__EVENT__BODY_OPERATOR:
        c->n_recent = 0;
        break;
    case ORRERY__EVENT__BODY_REPLY:
        offer(c, (struct plan_fault){e->head.mono_ns, PLAN_POWER, e->node, 0});
        break;
    case ORRERY__EVENT__BODY_SEND:
        observe_send(c, e);
        break;
    case ORRERY__EVENT__BODY_RECEIVE:
        observe_receive(c, e);
        break;
    default:
        break;
    }
}

static int compare_faults(const void *left, const void *right)
{
    const struct plan_fault *a = left, *b = right;
    const uint64_t keys[][2] = {
        {a->at, b->at}, {a->kind, b->kind}, {a->node, b->node}, {a->other, b->other}};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        if (keys[i][0] != keys[i][1])
            return keys[i][0] < keys[i][1] ? -1 : 1;
    return 0;
}

/* Returns whether the plan has already cut every link that `f` would affect. */
static bool is_redundant(const struct fault_plan *plan, const struct scenario *s,
                         const struct plan_fault *f)
{
    const bool on_link = f->kind == PLAN_CUT || f->kind == PLAN_SLOW_LINK;
    for (const struct plan_fault *p = plan->faults; p < plan->faults + plan->n; p++) {
        if (f->at >= p->at + s->partition_ms * NSEC_PER_MS)
            continue;
        if (p->kind == PLAN_ISOLATE && f->kind == PLAN_ISOLATE && p->node == f->node)
            return true;
        if (p->kind == PLAN_ISOLATE && on_link && (p->node == f->node || p->node == f->other))
            return true;
        if (p->kind == PLAN_CUT && on_link && p->node == f->node && p->other == f->other)
            return true;
    }
    return false;
}

void candidates_finish(struct candidates *c, const struct fault_plan *plan,
                       const struct candidates *siblings)
{
    const struct plan_fault *last = plan->n ? &plan->faults[plan->n - 1] : NULL;
    /* The last fault may have prevented the event that suggested other faults at its instant. */
    for (size_t i = 0; last && i < siblings->n; i++)
        if (siblings->all[i].at == last->at)
            offer(c, siblings->all[i]);
    if (c->n)
        qsort(c->all, c->n, sizeof *c->all, compare_faults);
    size_t kept = 0;
    for (size_t i = 0; i < c->n; i++) {
        const struct plan_fault *previous = kept ? &c->all[kept - 1] : last;
        if ((!previous || compare_faults(&c->all[i], previous) > 0) &&
            !is_redundant(plan, c->scenario, &c->all[i]))
            c->all[kept++] = c->all[i];
    }
    c->n = kept;
}

void candidates_free(struct candidates *c)
{
    free(c->all);
    *c = (struct candidates){0};
}
