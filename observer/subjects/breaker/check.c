/* What a chain of services with a circuit breaker promises, judged from events:
 *
 * - moves: the breaker goes from closed to open, from there to half-open, and from there to either,
 *   unless the user turns it
 * - threshold: it turns when its window says so, by the results that came back, and only then
 * - trials: half-open, no more calls pass than are permitted
 * - permissions: each call that it permits ends, by a result or without one, in its time
 * - seats: no service works on more calls than it has seats, nor on one whose time is over
 * - retries: no service tries again more often than its budget allows */
#include "subjects/breaker/check_internal.h"

#include "base/must.h"
#include "subjects/breaker/breaker.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* What is left of a busy machine. */
#define PATIENCE (3 * NS_PER_S)

static const char *const state_names[] = {"closed",   "open",         "half-open",
                                          "disabled", "metrics-only", "forced open"};

static void *begin(struct check *c)
{
    struct breaker_check *b = must_alloc(1, sizeof *b);
    b->check = c;
    return b;
}

static void end_all(void *judge)
{
    struct breaker_check *b = judge;
    for (uint32_t i = 0; i <= SERVICES_JUDGED; i++)
        if (b->services[i]) {
            free(b->services[i]->last);
            free(b->services[i]);
        }
    free(b);
}

static struct finding *find(struct breaker_check *b, const char *invariant)
{
    return check_find(b->check, "breaker", invariant);
}

/* --- lives and settings --- */

static const struct breaker_rules usual = {
    .window = 10,
    .minimum = 10,
    .permitted = 3,
    .failure_rate = 50,
    .slow_rate = 100,
    .slow_ns = 60 * NS_PER_S,
    .seats = 8,
    .retry_budget = 20,
};

static void read_number(const Orrery__Instance *i, const char *key, uint32_t *into)
{
    *into = (uint32_t)instance_number(i, key, *into);
}

static void read_word(const Orrery__Instance *i, const char *key, const char *word, bool *into)
{
    const char *said = instance_setting(i, key);
    if (said)
        *into = strcasecmp(said, word) == 0;
}

/* What `i` does not name stays as it was. */
static void read_rules(struct breaker_rules *r, const Orrery__Instance *i)
{
    uint32_t slow_ms = (uint32_t)(r->slow_ns / NS_PER_MS);
    const char *type = instance_setting(i, "sliding_window_type");
    if (type)
        r->by_time = type[0] == 't' || type[0] == 'T';
    read_number(i, "sliding_window_size", &r->window);
    read_number(i, "minimum_number_of_calls", &r->minimum);
    read_number(i, "permitted_number_of_calls_in_half_open_state", &r->permitted);
    read_number(i, "failure_rate_threshold", &r->failure_rate);
    read_number(i, "slow_call_rate_threshold", &r->slow_rate);
    read_number(i, "slow_call_duration_threshold_ms", &slow_ms);
    read_number(i, "seats", &r->seats);
    read_number(i, "retry_budget", &r->retry_budget);
    read_word(i, "only_trials", "true", &r->only_trials);
    r->slow_ns = slow_ms * NS_PER_MS;
}

static void forget(struct service_judged *s)
{
    memset(s->seats, 0, sizeof s->seats);
    breaker_window_clear(s);
    s->credit = CREDIT_MOST;
    s->state = s->due = STATE_UNKNOWN;
    s->trials = 0;
}

static void take_start(struct breaker_check *b, uint32_t node)
{
    const Orrery__Instance *i = witness_instance(check_witness(b->check, node), "breaker");
    if (!i)
        return;
    if (!b->services[node]) {
        b->services[node] = must_alloc(1, sizeof **b->services);
        b->services[node]->last = must_alloc(WINDOW_JUDGED, sizeof(struct counted));
    }
    struct service_judged *s = b->services[node];
    b->seen = true;
    forget(s);
    s->state = BREAKER__STATE__CLOSED;
    s->rules = usual;
    read_rules(&s->rules, i);
}

static void take_setting(struct service_judged *s, const struct entry *e)
{
    Orrery__Setting *m = orrery__setting__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (!m)
        return;
    struct breaker_rules was = s->rules;
    Orrery__Instance named = ORRERY__INSTANCE__INIT;
    named.n_settings = m->n_settings;
    named.settings = m->settings;
    read_rules(&s->rules, &named);
    bool trial = s->state == BREAKER__STATE__HALF_OPEN;
    if (trial ? was.permitted != s->rules.permitted
              : was.window != s->rules.window || was.by_time != s->rules.by_time)
        breaker_window_clear(s);
    orrery__setting__free_unpacked(m, NULL);
}

/* --- seats --- */

static void judge_time(struct breaker_check *b, uint32_t node, uint64_t now)
{
    struct service_judged *s = b->services[node];
    const struct witness *w = check_witness(b->check, node);
    for (uint32_t i = 0; i < SEATS_JUDGED; i++) {
        struct sitting *c = &s->seats[i];
        uint64_t from = c->until > w->disturbed_at ? c->until : w->disturbed_at;
        if (c->number == 0 || !w->alive || w->paused || now < from + PATIENCE)
            continue;
        finding_refute(find(b, "seats"), (uint64_t[]){c->since}, 1,
                       "n%u still holds pool slot %u for call %" PRIu64
                       ", which timed out long ago",
                       node, i + 1, c->number);
        if (c->permission)
            finding_refute(find(b, "permissions"), (uint64_t[]){c->permitted}, 1,
                           "the call that got permit %" PRIu64
                           " from the breaker of n%u never finished",
                           c->permission, node);
        c->number = 0;
    }
}

static void take_seated(struct breaker_check *b, const struct entry *e, struct bytes body)
{
    struct service_judged *s = b->services[e->node];
    Breaker__Seated *m = breaker__seated__unpack(NULL, body.len, body.base);
    if (m && m->seat >= 1 && m->seat <= SEATS_JUDGED) {
        struct finding *f = find(b, "seats");
        struct sitting *c = &s->seats[m->seat - 1];
        f->judged++;
        if (m->seat > s->rules.seats || c->number)
            finding_refute(f, (uint64_t[]){c->number ? c->since : e->ordinal, e->ordinal}, 2,
                           "n%u gave call %" PRIu64 " pool slot %u, which was not free", e->node,
                           m->number, m->seat);
        *c = (struct sitting){.number = m->number, .until = m->until_ns, .since = e->ordinal};
        if (m->kind == BREAKER__KIND__BUY)
            s->credit += s->rules.retry_budget;
        s->credit = s->credit < CREDIT_MOST ? s->credit : CREDIT_MOST;
    }
    if (m)
        breaker__seated__free_unpacked(m, NULL);
}

static void take_left(struct service_judged *s, struct bytes body)
{
    Breaker__Left *m = breaker__left__unpack(NULL, body.len, body.base);
    if (m && m->seat >= 1 && m->seat <= SEATS_JUDGED)
        s->seats[m->seat - 1].number = 0;
    if (m)
        breaker__left__free_unpacked(m, NULL);
}

static void take_tried(struct breaker_check *b, const struct entry *e)
{
    struct service_judged *s = b->services[e->node];
    struct finding *f = find(b, "retries");
    f->judged++;
    if (s->credit < 100)
        finding_refute(f, (uint64_t[]){e->ordinal}, 1,
                       "n%u retried although its retry budget of %u%% was used up", e->node,
                       s->rules.retry_budget);
    s->credit -= s->credit < 100 ? s->credit : 100;
}

/* --- the breaker --- */

static struct sitting *sitting_of(struct service_judged *s, uint64_t number)
{
    for (uint32_t i = 0; i < SEATS_JUDGED; i++)
        if (s->seats[i].number == number)
            return &s->seats[i];
    return NULL;
}

/* A result demanded a turn, and something else came. */
static void judge_due(struct breaker_check *b, const struct entry *e, int state)
{
    struct service_judged *s = b->services[e->node];
    if (s->due != STATE_UNKNOWN && s->due != state)
        finding_refute(find(b, "threshold"), (uint64_t[]){s->due_by, e->ordinal}, 2,
                       "given the results of its calls, the breaker of n%u should be %s by now",
                       e->node, state_names[s->due]);
    s->due = STATE_UNKNOWN;
}

static void take_permitted(struct breaker_check *b, const struct entry *e, struct bytes body)
{
    struct service_judged *s = b->services[e->node];
    Breaker__Permitted *m = breaker__permitted__unpack(NULL, body.len, body.base);
    struct sitting *c = m ? sitting_of(s, m->number) : NULL;
    judge_due(b, e, STATE_UNKNOWN);
    if (c) {
        c->permission = m->permission;
        c->permitted = e->ordinal;
        c->period = s->period;
        find(b, "permissions")->judged++;
    }
    if (m && s->state == BREAKER__STATE__HALF_OPEN) {
        struct finding *f = find(b, "trials");
        f->judged++;
        if (++s->trials > s->rules.permitted)
            finding_refute(f, (uint64_t[]){s->turned, e->ordinal}, 2,
                           "the half-open breaker of n%u let call %" PRIu64
                           " through as trial call %u, but only %u are permitted",
                           e->node, m->number, s->trials, s->rules.permitted);
    }
    if (m)
        breaker__permitted__free_unpacked(m, NULL);
}

static void take_counted(struct breaker_check *b, const struct entry *e, struct bytes body)
{
    struct service_judged *s = b->services[e->node];
    Breaker__Counted *m = breaker__counted__unpack(NULL, body.len, body.base);
    struct sitting *call = m ? sitting_of(s, m->number) : NULL;
    bool mine = call && call->permission == m->permission;
    bool trial = s->state == BREAKER__STATE__HALF_OPEN;
    judge_due(b, e, STATE_UNKNOWN);
    if (m && (trial || s->state == BREAKER__STATE__CLOSED) &&
        !(trial && s->rules.only_trials && (!mine || call->period != s->period))) {
        uint64_t second = m->at_ns / NS_PER_S;
        struct counted c = {second, m->outcome != BREAKER__OUTCOME__ANSWERED,
                            m->took_ns > s->rules.slow_ns};
        int must = breaker_window_take(s, &c, second);
        find(b, "threshold")->judged++;
        if (must == STATE_UNKNOWN)
            s->state = must;
        if (must != s->state) {
            s->due = must;
            s->due_by = e->ordinal;
        }
    }
    if (mine)
        call->permission = 0;
    if (m)
        breaker__counted__free_unpacked(m, NULL);
}

static void take_released(struct service_judged *s, struct bytes body)
{
    Breaker__Released *m = breaker__released__unpack(NULL, body.len, body.base);
    struct sitting *c = m ? sitting_of(s, m->number) : NULL;
    if (c && c->permission == m->permission) {
        if (s->state == BREAKER__STATE__HALF_OPEN && c->period == s->period && s->trials > 0)
            s->trials--;
        c->permission = 0;
    }
    if (m)
        breaker__released__free_unpacked(m, NULL);
}

static bool may_follow(int from, Breaker__State to)
{
    if (from == BREAKER__STATE__CLOSED)
        return to == BREAKER__STATE__OPEN;
    if (from == BREAKER__STATE__OPEN)
        return to == BREAKER__STATE__HALF_OPEN;
    return from == BREAKER__STATE__HALF_OPEN &&
           (to == BREAKER__STATE__OPEN || to == BREAKER__STATE__CLOSED);
}

static void take_turned(struct breaker_check *b, const struct entry *e, struct bytes body)
{
    struct service_judged *s = b->services[e->node];
    Breaker__Turned *m = breaker__turned__unpack(NULL, body.len, body.base);
    if (m && (unsigned)m->state <= BREAKER__STATE__FORCED_OPEN) {
        struct finding *moves = find(b, "moves");
        moves->judged++;
        if (s->state != STATE_UNKNOWN && m->why != BREAKER__WHY__ORDERED &&
            !may_follow(s->state, m->state))
            finding_refute(moves, (uint64_t[]){e->ordinal}, 1,
                           "the breaker of n%u made an invalid transition from %s to %s", e->node,
                           state_names[s->state], state_names[m->state]);
        if (m->why == BREAKER__WHY__RATE && s->state != STATE_UNKNOWN && s->due == STATE_UNKNOWN)
            finding_refute(find(b, "threshold"), (uint64_t[]){e->ordinal}, 1,
                           "the breaker of n%u became %s, although the results of its calls did "
                           "not require that",
                           e->node, state_names[m->state]);
        judge_due(b, e, (int)m->state);
        s->state = (int)m->state;
        s->period++;
        s->turned = e->ordinal;
        s->trials = 0;
        breaker_window_clear(s);
    }
    if (m)
        breaker__turned__free_unpacked(m, NULL);
}

/* --- all --- */

enum { SEATED, LEFT, TRIED, PERMITTED, COUNTED, RELEASED, STOPPED, TURNED };
static const char *const traces[] = {[SEATED] = "breaker.Seated",
                                     [LEFT] = "breaker.Left",
                                     [TRIED] = "breaker.TriesAgain",
                                     [PERMITTED] = "breaker.Permitted",
                                     [COUNTED] = "breaker.Counted",
                                     [RELEASED] = "breaker.Released",
                                     [STOPPED] = "breaker.Stopped",
                                     [TURNED] = "breaker.Turned",
                                     NULL};

static const struct invariant invariants[] = {
    {.name = "moves", .holds = "every breaker made only valid state transitions"},
    {.name = "threshold",
     .holds = "every breaker changed state exactly when its thresholds required it"},
    {.name = "trials", .holds = "no half-open breaker let through more trial calls than permitted"},
    {.name = "permissions",
     .holds = "every call that a breaker permitted eventually finished",
     .of_silence = true},
    {.name = "seats",
     .holds = "no service held more calls than its pool size, or held a call past its timeout",
     .of_silence = true},
    {.name = "retries", .holds = "no service exceeded its retry budget"},
    {0},
};

static void take_trace(struct breaker_check *b, const struct entry *e, int trace)
{
    struct service_judged *s = b->services[e->node];
    struct bytes body = trace_body(e->head.payload);
    if (trace == SEATED)
        take_seated(b, e, body);
    else if (trace == LEFT)
        take_left(s, body);
    else if (trace == TRIED)
        take_tried(b, e);
    else if (trace == PERMITTED)
        take_permitted(b, e, body);
    else if (trace == COUNTED)
        take_counted(b, e, body);
    else if (trace == RELEASED)
        take_released(s, body);
    else if (trace == STOPPED)
        judge_due(b, e, STATE_UNKNOWN);
    else if (trace == TURNED)
        take_turned(b, e, body);
}

static void take_entry(void *judge, const struct entry *e, int trace)
{
    struct breaker_check *b = judge;
    if (e->node > SERVICES_JUDGED)
        b->too_many = true;
    if (e->node == 0 || e->node > SERVICES_JUDGED)
        return;
    if (e->head.body == ORRERY__EVENT__BODY_START)
        take_start(b, e->node);
    if (!b->services[e->node])
        return;
    if (trace >= 0)
        take_trace(b, e, trace);
    else if (e->head.body == ORRERY__EVENT__BODY_SETTING)
        take_setting(b->services[e->node], e);
    judge_time(b, e->node, b->check->now);
}

/* From the next turn of its breaker on, it is known again. */
static void take_missing(void *judge, uint32_t node)
{
    struct breaker_check *b = judge;
    if (node <= SERVICES_JUDGED && b->services[node])
        forget(b->services[node]);
}

static void judge_rest(void *judge)
{
    struct breaker_check *b = judge;
    for (uint32_t i = 1; i <= SERVICES_JUDGED; i++)
        if (b->services[i])
            judge_time(b, i, b->check->now);
    for (int i = 0; b->seen && invariants[i].name; i++) {
        struct finding *f = find(b, invariants[i].name);
        if (b->too_many)
            finding_unknown(f, "the checker supports at most %d nodes", SERVICES_JUDGED);
    }
}

const struct checker breaker_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = begin,
    .entry = take_entry,
    .missing = take_missing,
    .end = judge_rest,
    .free = end_all,
};
