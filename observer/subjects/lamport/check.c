/* What processes that count promise. Which event was before which is reckoned from sends and
 * receives of the recording (Lamport, 1978), never from the numbers that are judged by it:
 *
 * - clock-condition: an event has a greater number than each that was before it; a process that
 *   began anew, than all that anybody may have heard of
 * - vectors: a vector is smaller than another exactly if its event was before
 * - hybrid: hybrid times rise likewise, also across a restart, and none is ahead of all wall clocks
 * that it goes by
 * - exclusion: never two have the one thing
 * - request-order: whose request was before another's gets it first
 * - entry: and everybody who asks gets it, once links are whole and all run */
#include "subjects/lamport/check_internal.h"

#include "base/must.h"
#include "base/wire.h"
#include "subjects/lamport/lamport.h"

#include <stdlib.h>
#include <string.h>

static void *begin(struct check *check)
{
    struct lamport_check *c = must_alloc(1, sizeof *c);
    c->check = check;
    return c;
}

static void end_all(void *judge)
{
    struct lamport_check *c = judge;
    for (uint32_t i = 0; i <= PROCESSES_JUDGED; i++)
        free(c->lines[i].moments);
    free(c);
}

struct finding *lamport_find(struct lamport_check *c, const char *invariant)
{
    struct finding *f = check_find(c->check, "lamport", invariant);
    f->judged++;
    return f;
}

const struct moment *line_moment(const struct line *l, uint64_t i)
{
    return i >= 1 && i <= l->n && i + MOMENTS_KEPT > l->n ? &l->moments[i % MOMENTS_KEPT] : NULL;
}

static void take_start(struct lamport_check *c, uint32_t node)
{
    const struct witness *w = check_witness(c->check, node);
    const Orrery__Instance *i = witness_instance(w, "lamport");
    struct line *l = &c->lines[node];
    if (!i)
        return;
    size_t n = i->n_members ? i->n_members : w->start->n_members;
    l->restarted = l->told || w->kept || !w->first;
    l->told = true;
    l->instance = i->number;
    l->first = !n ? node : i->n_members ? i->members[0] : w->start->members[0];
    l->again_ms = instance_number(i, "again_ms", 2000);
    if (!l->moments)
        l->moments = must_alloc(MOMENTS_KEPT, sizeof *l->moments);
    l->lost = l->n;
    l->life = l->n + 1;
    l->unsynced = UINT64_MAX; /* Until it has reserved its first numbers. */
    l->claim = (struct claim){0};
    c->moved_at = c->check->now;
}

/* --- before --- */

/* Messages leave in the order of the events that send them. */
static void take_send(struct line *l, const struct entry *e)
{
    uint64_t event = (l->left > l->lost ? l->left : l->lost) + 1;
    while (event <= l->n && !l->moments[event % MOMENTS_KEPT].sends)
        event++;
    if (event > l->n)
        return;
    l->left = event;
    l->moments[event % MOMENTS_KEPT].boot = e->boot;
    l->moments[event % MOMENTS_KEPT].seq = e->head.seq;
}

/* The event that sent what a receive tells of. Most messages are young. */
static const struct moment *find_sender(const struct lamport_check *c, const struct event_head *h)
{
    const struct line *l = h->peer <= PROCESSES_JUDGED ? &c->lines[h->peer] : NULL;
    const struct moment *m;
    for (uint64_t i = l ? l->n : 0; (m = line_moment(l, i)); i--)
        if (m->seq && m->seq == h->peer_seq && m->boot == h->peer_boot)
            return m;
    return NULL;
}

static void read_numbers(const Lamport__Happened *m, struct moment *into)
{
    into->sends = m->what == LAMPORT__WHAT__SEND;
    into->number = m->number;
    for (size_t i = 0; i < m->n_vector && i < GROUP_MAX; i++)
        into->vector[i] = m->vector[i];
    into->hybrid_ns = m->clock_ns + (int64_t)m->ahead_ns;
    into->count = m->count;
}

static void take_past(struct moment *m, const struct moment *before, bool followed)
{
    for (uint32_t i = 0; i < GROUP_MAX; i++)
        if (before->past[i] > m->past[i])
            m->past[i] = before->past[i];
    if (followed && before->latest_ns > m->latest_ns)
        m->latest_ns = before->latest_ns;
}

static void take_happened(struct lamport_check *c, const struct entry *e,
                          const Lamport__Happened *told)
{
    struct line *l = &c->lines[e->node];
    bool receives = told->what == LAMPORT__WHAT__RECEIVE;
    const struct moment *from = receives ? l->from : NULL;
    const struct moment *last = line_moment(l, l->n);
    struct moment m = {.ordinal = e->ordinal, .latest_ns = told->clock_ns};
    read_numbers(told, &m);
    if (last && l->n >= l->life)
        take_past(&m, last, true);
    else if (l->restarted) /* It resumes from an upper bound, which counts as a clock reading. */
        m.latest_ns = m.hybrid_ns;
    if (from)
        take_past(&m, from, !l->not_followed);
    c->blind |= receives && !from;
    l->n++;
    if (e->node - l->first < GROUP_MAX)
        m.past[e->node - l->first] = l->n;
    l->moments[l->n % MOMENTS_KEPT] = m;
    lamport_judge_clocks(c, e->node, from);
    lamport_judge_vectors(c, e->node);
    l->saved = l->unsynced ? l->saved : l->n;
    l->from = NULL;
    l->not_followed = false;
    if (l->claim.event && !l->claim.entered) /* It asks again. */
        lamport_judge_waiting(c);
}

/* --- the one thing --- */

static void take_asked(struct lamport_check *c, const struct entry *e)
{
    struct line *l = &c->lines[e->node];
    const struct moment *m = line_moment(l, l->n);
    if (!m)
        return;
    l->claim = (struct claim){.event = m->ordinal, .at_ns = c->check->now};
    memcpy(l->claim.past, m->past, sizeof m->past);
}

static void take_disk(struct line *l, const struct entry *e)
{
    enum { LSN = 2 }; /* The field of orrery.Append and of orrery.Durable. */
    uint64_t at = wire_number(e->head.payload, LSN);
    if (e->head.body == ORRERY__EVENT__BODY_APPEND) {
        l->unsynced = at;
    } else if (l->unsynced && at >= l->unsynced) {
        l->unsynced = 0;
        l->saved = l->n >= l->life ? l->n : l->saved;
    }
}

static void disturbed(struct lamport_check *c)
{
    c->moved_at = c->check->now;
}

enum { HAPPENED, ASKED, ENTERED, LEFT, TOO_FAR_AHEAD };

static const char *const traces[] = {
    [HAPPENED] = "lamport.Happened",         [ASKED] = "lamport.Asked",
    [ENTERED] = "lamport.Entered",           [LEFT] = "lamport.Left",
    [TOO_FAR_AHEAD] = "lamport.TooFarAhead", NULL};

static void take_trace(struct lamport_check *c, const struct entry *e, int trace)
{
    struct line *l = &c->lines[e->node];
    if (trace == HAPPENED) {
        struct bytes body = trace_body(e->head.payload);
        Lamport__Happened *m = lamport__happened__unpack(NULL, body.len, body.base);
        if (m)
            take_happened(c, e, m);
        if (m)
            lamport__happened__free_unpacked(m, NULL);
    } else if (trace == ASKED) {
        take_asked(c, e);
    } else if (trace == ENTERED) {
        lamport_judge_entry(c, e->node, e->ordinal);
        disturbed(c);
    } else if (trace == LEFT) {
        l->claim = (struct claim){0};
        disturbed(c);
    } else {
        l->not_followed = true;
    }
}

static void take_entry(void *judge, const struct entry *e, int trace)
{
    struct lamport_check *c = judge;
    if (e->node > PROCESSES_JUDGED)
        return;
    struct line *l = &c->lines[e->node];
    if (e->node == 0)
        disturbed(c); /* Somebody ended or began, or the user did something. */
    else if (e->head.body == ORRERY__EVENT__BODY_START)
        take_start(c, e->node);
    else if (!l->told)
        return;
    else if (trace >= 0)
        take_trace(c, e, trace);
    else if (e->head.instance == l->instance && e->head.body == ORRERY__EVENT__BODY_SEND)
        take_send(l, e);
    else if (e->head.instance == l->instance && e->head.body == ORRERY__EVENT__BODY_RECEIVE)
        l->from = find_sender(c, &e->head);
    else if (e->head.instance == l->instance && (e->head.body == ORRERY__EVENT__BODY_APPEND ||
                                                 e->head.body == ORRERY__EVENT__BODY_DURABLE))
        take_disk(l, e);
}

static void take_path(void *judge, uint32_t from, uint32_t to)
{
    (void)from;
    (void)to;
    disturbed(judge);
}

/* It may have asked, got in or left, and heard of others. */
static void take_missing(void *judge, uint32_t node)
{
    struct lamport_check *c = judge;
    c->blind = true;
    if (node <= PROCESSES_JUDGED)
        c->lines[node].claim = (struct claim){0};
}

static void judge_rest(void *judge)
{
    lamport_judge_waiting(judge);
}

static const struct invariant invariants[] = {
    {.name = "clock-condition",
     .holds =
         "every event had a greater Lamport timestamp than the events that happened before it"},
    {.name = "vectors",
     .holds = "one vector timestamp was smaller than another exactly when its event happened "
              "before the other"},
    {.name = "hybrid",
     .holds = "hybrid timestamps respected causality, even across restarts, and followed the wall "
              "clocks"},
    {.name = "exclusion", .holds = "no two processes held the lock at the same time"},
    {.name = "request-order", .holds = "a request that happened before another was granted first"},
    {.name = "entry", .holds = "every process that requested the lock got it", .of_silence = true},
    {0},
};

const struct checker lamport_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = begin,
    .entry = take_entry,
    .path = take_path,
    .missing = take_missing,
    .end = judge_rest,
    .free = end_all,
};
