/* Checks circuit breakers, thread pools and retry budgets. It replays each call's result through
 * its own sliding window to determine when a breaker must change state. The `invariants` table
 * lists the properties. */
#include "subjects/breaker/check_internal.h"

#include "base/must.h"
#include "subjects/breaker/breaker.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* How long a call may hold its pool slot after timing out. This allows for scheduling delays on a
 * busy machine. */
#define GRACE_NS (3 * NS_PER_S)

static const char *const state_names[] = {"closed",   "open",         "half-open",
                                          "disabled", "metrics-only", "forced open"};

static void *create_checker(struct check *c)
{
    struct breaker_check *b = must_alloc(1, sizeof *b);
    b->check = c;
    return b;
}

static void free_checker(void *checker)
{
    struct breaker_check *b = checker;
    for (uint32_t i = 0; i <= SERVICES_TRACKED; i++)
        if (b->services[i]) {
            free(b->services[i]->last);
            free(b->services[i]);
        }
    free(b);
}

static struct finding *get_finding(struct breaker_check *b, const char *invariant)
{
    return check_find(b->check, "breaker", invariant);
}

/* --- Restarts and settings --- */

static const struct breaker_rules default_settings = {
    .window = 10,
    .minimum = 10,
    .permitted = 3,
    .failure_rate = 50,
    .slow_rate = 100,
    .slow_ns = 60 * NS_PER_S,
    .seats = 8,
    .retry_budget = 20,
};

static void read_number_setting(const Orrery__Instance *i, const char *key, uint32_t *into)
{
    *into = (uint32_t)instance_number(i, key, *into);
}

static void read_flag_setting(const Orrery__Instance *i, const char *key, const char *word,
                              bool *into)
{
    const char *said = instance_setting(i, key);
    if (said)
        *into = strcasecmp(said, word) == 0;
}

/* Copies the instance's settings into `r`. Settings that the instance omits are left unchanged. */
static void read_settings(struct breaker_rules *r, const Orrery__Instance *i)
{
    uint32_t slow_ms = (uint32_t)(r->slow_ns / NS_PER_MS);
    const char *type = instance_setting(i, "sliding_window_type");
    if (type)
        r->by_time = type[0] == 't' || type[0] == 'T';
    read_number_setting(i, "sliding_window_size", &r->window);
    read_number_setting(i, "minimum_number_of_calls", &r->minimum);
    read_number_setting(i, "permitted_number_of_calls_in_half_open_state", &r->permitted);
    read_number_setting(i, "failure_rate_threshold", &r->failure_rate);
    read_number_setting(i, "slow_call_rate_threshold", &r->slow_rate);
    read_number_setting(i, "slow_call_duration_threshold_ms", &slow_ms);
    read_number_setting(i, "seats", &r->seats);
    read_number_setting(i, "retry_budget", &r->retry_budget);
    read_flag_setting(i, "only_trials", "true", &r->only_trials);
    r->slow_ns = slow_ms * NS_PER_MS;
}

static void reset_service(struct service_model *s)
{
    memset(s->slots, 0, sizeof s->slots);
    breaker_window_clear(s);
    s->credit = CREDIT_MAX;
    s->state = s->expected_state = STATE_UNKNOWN;
    s->trials = 0;
}

static void on_node_start(struct breaker_check *b, uint32_t node)
{
    const Orrery__Instance *i = witness_instance(check_witness(b->check, node), "breaker");
    if (!i)
        return;
    if (!b->services[node]) {
        b->services[node] = must_alloc(1, sizeof **b->services);
        b->services[node]->last = must_alloc(WINDOW_TRACKED, sizeof(struct call_result));
    }
    struct service_model *s = b->services[node];
    b->seen = true;
    reset_service(s);
    s->state = BREAKER__STATE__CLOSED;
    s->rules = default_settings;
    read_settings(&s->rules, i);
}

static void on_settings_change(struct service_model *s, const struct entry *e)
{
    Orrery__Setting *m = orrery__setting__unpack(NULL, e->head.payload.len, e->head.payload.base);
    if (!m)
        return;
    struct breaker_rules was = s->rules;
    Orrery__Instance named = ORRERY__INSTANCE__INIT;
    named.n_settings = m->n_settings;
    named.settings = m->settings;
    read_settings(&s->rules, &named);
    bool trial = s->state == BREAKER__STATE__HALF_OPEN;
    if (trial ? was.permitted != s->rules.permitted
              : was.window != s->rules.window || was.by_time != s->rules.by_time)
        breaker_window_clear(s);
    orrery__setting__free_unpacked(m, NULL);
}

/* --- The thread pool --- */

static void check_expired_calls(struct breaker_check *b, uint32_t node, uint64_t now)
{
    struct service_model *s = b->services[node];
    const struct witness *w = check_witness(b->check, node);
    for (uint32_t i = 0; i < SEATS_TRACKED; i++) {
        struct pool_slot *c = &s->slots[i];
        uint64_t from = c->until > w->disturbed_at ? c->until : w->disturbed_at;
        if (c->number == 0 || !w->alive || w->paused || now < from + GRACE_NS)
            continue;
        finding_refute(get_finding(b, "seats"), (uint64_t[]){c->since}, 1,
                       "n%u still holds pool slot %u for call %" PRIu64
                       ", which timed out long ago",
                       node, i + 1, c->number);
        if (c->permission)
            finding_refute(get_finding(b, "permissions"), (uint64_t[]){c->permitted}, 1,
                           "the call that got permit %" PRIu64
                           " from the breaker of n%u never finished",
                           c->permission, node);
        c->number = 0;
    }
}

static void on_slot_acquired(struct breaker_check *b, const struct entry *e, struct bytes body)
{
    struct service_model *s = b->services[e->node];
    Breaker__Seated *m = breaker__seated__unpack(NULL, body.len, body.base);
    if (m && m->seat >= 1 && m->seat <= SEATS_TRACKED) {
        struct finding *f = get_finding(b, "seats");
        struct pool_slot *c = &s->slots[m->seat - 1];
        f->judged++;
        if (m->seat > s->rules.seats || c->number)
            finding_refute(f, (uint64_t[]){c->number ? c->since : e->ordinal, e->ordinal}, 2,
                           "n%u gave call %" PRIu64 " pool slot %u, which was not free", e->node,
                           m->number, m->seat);
        *c = (struct pool_slot){.number = m->number, .until = m->until_ns, .since = e->ordinal};
        if (m->kind == BREAKER__KIND__BUY)
            s->credit += s->rules.retry_budget;
        s->credit = s->credit < CREDIT_MAX ? s->credit : CREDIT_MAX;
    }
    if (m)
        breaker__seated__free_unpacked(m, NULL);
}

static void on_slot_released(struct service_model *s, struct bytes body)
{
    Breaker__Left *m = breaker__left__unpack(NULL, body.len, body.base);
    if (m && m->seat >= 1 && m->seat <= SEATS_TRACKED)
        s->slots[m->seat - 1].number = 0;
    if (m)
        breaker__left__free_unpacked(m, NULL);
}

static void check_retry_budget(struct breaker_check *b, const struct entry *e)
{
    struct service_model *s = b->services[e->node];
    struct finding *f = get_finding(b, "retries");
    f->judged++;
    if (s->credit < 100)
        finding_refute(f, (uint64_t[]){e->ordinal}, 1,
                       "n%u retried although its retry budget of %u%% was used up", e->node,
                       s->rules.retry_budget);
    s->credit -= s->credit < 100 ? s->credit : 100;
}

/* --- The breaker --- */

/* A caller's retry can overlap its earlier attempt, so the permit tells their slots apart. */
static struct pool_slot *find_call_slot(struct service_model *s, uint64_t number, uint64_t permit)
{
    struct pool_slot *found = NULL;
    for (struct pool_slot *c = s->slots; c < s->slots + SEATS_TRACKED; c++)
        if (c->number == number && (!found || c->permission == permit))
            found = c;
    return found;
}

/* Reports a violation if the breaker missed a required transition. `state` is the state that it has
 * just entered, or STATE_UNKNOWN if its state did not change. */
static void check_expected_transition(struct breaker_check *b, const struct entry *e, int state)
{
    struct service_model *s = b->services[e->node];
    if (s->expected_state != STATE_UNKNOWN && s->expected_state != state)
        finding_refute(get_finding(b, "threshold"), (uint64_t[]){s->expected_since, e->ordinal}, 2,
                       "given the results of its calls, the breaker of n%u should be %s by now",
                       e->node, state_names[s->expected_state]);
    s->expected_state = STATE_UNKNOWN;
}

static void on_call_permitted(struct breaker_check *b, const struct entry *e, struct bytes body)
{
    struct service_model *s = b->services[e->node];
    Breaker__Permitted *m = breaker__permitted__unpack(NULL, body.len, body.base);
    struct pool_slot *c = m ? find_call_slot(s, m->number, 0) : NULL;
    check_expected_transition(b, e, STATE_UNKNOWN);
    if (c) {
        c->permission = m->permission;
        c->permitted = e->ordinal;
        c->period = s->period;
        get_finding(b, "permissions")->judged++;
    }
    if (m && s->state == BREAKER__STATE__HALF_OPEN) {
        struct finding *f = get_finding(b, "trials");
        f->judged++;
        if (++s->trials > s->rules.permitted)
            finding_refute(f, (uint64_t[]){s->transition_event, e->ordinal}, 2,
                           "the half-open breaker of n%u let call %" PRIu64
                           " through as trial call %u, but only %u are permitted",
                           e->node, m->number, s->trials, s->rules.permitted);
    }
    if (m)
        breaker__permitted__free_unpacked(m, NULL);
}

static void on_call_result(struct breaker_check *b, const struct entry *e, struct bytes body)
{
    struct service_model *s = b->services[e->node];
    Breaker__Counted *m = breaker__counted__unpack(NULL, body.len, body.base);
    struct pool_slot *call = m ? find_call_slot(s, m->number, m->permission) : NULL;
    bool mine = call && call->permission == m->permission;
    bool trial = s->state == BREAKER__STATE__HALF_OPEN;
    check_expected_transition(b, e, STATE_UNKNOWN);
    if (m && (trial || s->state == BREAKER__STATE__CLOSED) &&
        !(trial && s->rules.only_trials && (!mine || call->period != s->period))) {
        uint64_t second = m->at_ns / NS_PER_S;
        struct call_result c = {second, m->outcome != BREAKER__OUTCOME__ANSWERED,
                                m->took_ns > s->rules.slow_ns};
        int must = breaker_window_add(s, &c, second);
        get_finding(b, "threshold")->judged++;
        if (must == STATE_UNKNOWN)
            s->state = must;
        if (must != s->state) {
            s->expected_state = must;
            s->expected_since = e->ordinal;
        }
    }
    if (mine)
        call->permission = 0;
    if (m)
        breaker__counted__free_unpacked(m, NULL);
}

static void on_permit_released(struct service_model *s, struct bytes body)
{
    Breaker__Released *m = breaker__released__unpack(NULL, body.len, body.base);
    struct pool_slot *c = m ? find_call_slot(s, m->number, m->permission) : NULL;
    if (c && c->permission == m->permission) {
        if (s->state == BREAKER__STATE__HALF_OPEN && c->period == s->period && s->trials > 0)
            s->trials--;
        c->permission = 0;
    }
    if (m)
        breaker__released__free_unpacked(m, NULL);
}

static bool is_valid_transition(int from, Breaker__State to)
{
    if (from == BREAKER__STATE__CLOSED)
        return to == BREAKER__STATE__OPEN;
    if (from == BREAKER__STATE__OPEN)
        return to == BREAKER__STATE__HALF_OPEN;
    return from == BREAKER__STATE__HALF_OPEN &&
           (to == BREAKER__STATE__OPEN || to == BREAKER__STATE__CLOSED);
}

static void on_breaker_transition(struct breaker_check *b, const struct entry *e, struct bytes body)
{
    struct service_model *s = b->services[e->node];
    Breaker__Turned *m = breaker__turned__unpack(NULL, body.len, body.base);
    if (m && (unsigned)m->state <= BREAKER__STATE__FORCED_OPEN) {
        struct finding *moves = get_finding(b, "moves");
        moves->judged++;
        if (s->state != STATE_UNKNOWN && m->why != BREAKER__WHY__ORDERED &&
            !is_valid_transition(s->state, m->state))
            finding_refute(moves, (uint64_t[]){e->ordinal}, 1,
                           "the breaker of n%u made an invalid transition from %s to %s", e->node,
                           state_names[s->state], state_names[m->state]);
        if (m->why == BREAKER__WHY__RATE && s->state != STATE_UNKNOWN &&
            s->expected_state == STATE_UNKNOWN)
            finding_refute(get_finding(b, "threshold"), (uint64_t[]){e->ordinal}, 1,
                           "the breaker of n%u became %s, although the results of its calls did "
                           "not require that",
                           e->node, state_names[m->state]);
        check_expected_transition(b, e, (int)m->state);
        s->state = (int)m->state;
        s->period++;
        s->transition_event = e->ordinal;
        s->trials = 0;
        breaker_window_clear(s);
    }
    if (m)
        breaker__turned__free_unpacked(m, NULL);
}

/* --- Event dispatch --- */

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
     .by_absence = true},
    {.name = "seats",
     .holds = "no service held more calls than its pool size, or held a call past its timeout",
     .by_absence = true},
    {.name = "retries", .holds = "no service exceeded its retry budget"},
    {0},
};

static void on_trace(struct breaker_check *b, const struct entry *e, int trace)
{
    struct service_model *s = b->services[e->node];
    struct bytes body = trace_body(e->head.payload);
    if (trace == SEATED)
        on_slot_acquired(b, e, body);
    else if (trace == LEFT)
        on_slot_released(s, body);
    else if (trace == TRIED)
        check_retry_budget(b, e);
    else if (trace == PERMITTED)
        on_call_permitted(b, e, body);
    else if (trace == COUNTED)
        on_call_result(b, e, body);
    else if (trace == RELEASED)
        on_permit_released(s, body);
    else if (trace == STOPPED)
        check_expected_transition(b, e, STATE_UNKNOWN);
    else if (trace == TURNED)
        on_breaker_transition(b, e, body);
}

static void on_event(void *checker, const struct entry *e, int trace)
{
    struct breaker_check *b = checker;
    if (e->node > SERVICES_TRACKED)
        b->too_many = true;
    if (e->node == 0 || e->node > SERVICES_TRACKED)
        return;
    if (e->head.body == ORRERY__EVENT__BODY_START)
        on_node_start(b, e->node);
    if (!b->services[e->node])
        return;
    if (trace >= 0)
        on_trace(b, e, trace);
    else if (e->head.body == ORRERY__EVENT__BODY_SETTING)
        on_settings_change(b->services[e->node], e);
    check_expired_calls(b, e->node, b->check->now);
}

/* Resets the model of a service whose events were lost. The breaker's state is then unknown until
 * its next transition. */
static void on_missing_events(void *checker, uint32_t node)
{
    struct breaker_check *b = checker;
    if (node <= SERVICES_TRACKED && b->services[node])
        reset_service(b->services[node]);
}

static void finish_checks(void *checker)
{
    struct breaker_check *b = checker;
    for (uint32_t i = 1; i <= SERVICES_TRACKED; i++)
        if (b->services[i])
            check_expired_calls(b, i, b->check->now);
    for (int i = 0; b->seen && invariants[i].name; i++) {
        struct finding *f = get_finding(b, invariants[i].name);
        if (b->too_many)
            finding_unknown(f, "the checker supports at most %d nodes", SERVICES_TRACKED);
    }
}

const struct checker breaker_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = create_checker,
    .entry = on_event,
    .missing = on_missing_events,
    .end = finish_checks,
    .free = free_checker,
};
