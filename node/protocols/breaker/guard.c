/* The breaker before the next service: what it is asked, hears and tells. */
#include "state.h"

#include "base/check.h"

#include <ctype.h>

#define TO(state) (1u << BREAKER_##state)

enum { VIEW_LAST = 100, BY_HAND = TO(DISABLED) | TO(METRICS_ONLY) | TO(FORCED_OPEN) };

/* An open one closes, and the last three move, only by hand. */
static const struct fsm_state states[] = {
    [BREAKER_CLOSED] = {"closed", TO(OPEN) | BY_HAND, STATE_PLAIN},
    [BREAKER_OPEN] = {"open", TO(HALF_OPEN) | TO(CLOSED) | BY_HAND, STATE_PLAIN},
    [BREAKER_HALF_OPEN] = {"half-open", TO(CLOSED) | TO(OPEN) | BY_HAND, STATE_PLAIN},
    [BREAKER_DISABLED] = {"disabled", TO(CLOSED) | TO(OPEN) | TO(HALF_OPEN) | BY_HAND, STATE_PLAIN},
    [BREAKER_METRICS_ONLY] = {"metrics-only", TO(CLOSED) | TO(OPEN) | TO(HALF_OPEN) | BY_HAND,
                              STATE_PLAIN},
    [BREAKER_FORCED_OPEN] = {"forced-open", TO(CLOSED) | TO(OPEN) | TO(HALF_OPEN) | BY_HAND,
                             STATE_PLAIN},
};

const struct fsm_table breaker_machine = {"breaker", states, sizeof states / sizeof states[0]};

static void tell_state(struct service *s, Breaker__Why why, struct out *out)
{
    const struct breaker *b = &s->breaker;
    if (s->shown == b->state)
        return;
    Breaker__Turned m = BREAKER__TURNED__INIT;
    m.state = (Breaker__State)b->state;
    m.why = why;
    m.until_ns = b->until == BREAKER_NEVER ? 0 : b->until;
    fsm_move(&s->shown, (uint8_t)b->state, &breaker_machine, 0, out);
    out_trace(out, &m.base);
}

bool guard_permits(struct service *s, struct seat *seat, struct out *out)
{
    if (!s->rules.guarded)
        return true;
    bool may = breaker_ask(&s->breaker, &s->rules.breaker, s->now, &seat->period);
    tell_state(s, BREAKER__WHY__WAITED, out);
    if (may) {
        Breaker__Permitted m = BREAKER__PERMITTED__INIT;
        m.permission = seat->permission = ++s->permissions;
        m.number = seat->number;
        m.trial = s->breaker.state == BREAKER_HALF_OPEN;
        out_trace(out, &m.base);
    } else {
        Breaker__Stopped m = BREAKER__STOPPED__INIT;
        m.number = seat->number;
        m.stopped = s->breaker.refused;
        out_trace(out, &m.base);
    }
    return may;
}

static void release(struct service *s, const struct seat *seat, Breaker__Outcome outcome,
                    struct out *out)
{
    Breaker__Released m = BREAKER__RELEASED__INIT;
    m.permission = seat->permission;
    m.number = seat->number;
    m.outcome = outcome;
    breaker_release(&s->breaker, seat->period);
    out_trace(out, &m.base);
}

static void count(struct service *s, const struct seat *seat, Breaker__Outcome outcome,
                  struct out *out)
{
    const struct breaker_rule *r = &s->rules.breaker;
    Breaker__Counted m = BREAKER__COUNTED__INIT;
    m.permission = seat->permission;
    m.number = seat->number;
    m.outcome = outcome;
    m.took_ns = s->now - seat->asked_at;
    m.slow = breaker_slow(r, m.took_ns);
    struct breaker_tally judged = breaker_record(&s->breaker, r, s->now, seat->period,
                                                 outcome != BREAKER__OUTCOME__ANSWERED, m.took_ns);
    m.calls = judged.calls;
    m.failures = judged.failed;
    m.slow_calls = judged.slow;
    m.at_ns = s->now;
    out_trace(out, &m.base);
    tell_state(s, BREAKER__WHY__RATE, out);
}

void guard_hears(struct service *s, struct seat *seat, Breaker__Outcome outcome, struct out *out)
{
    if (seat->permission == 0)
        return;
    bool ignored = outcome != BREAKER__OUTCOME__ANSWERED && outcome == s->rules.ignored;
    if (ignored || !breaker_counts(&s->breaker, &s->rules.breaker, seat->period))
        release(s, seat, outcome, out);
    else
        count(s, seat, outcome, out);
    seat->permission = 0;
}

void guard_wake(struct service *s, struct out *out)
{
    breaker_wake(&s->breaker, &s->rules.breaker, s->now);
    tell_state(s, BREAKER__WHY__WAITED, out);
}

/* Also accepts resilience4j's spelling, such as FORCED_OPEN. */
static bool names_state(struct bytes word, const char *name)
{
    size_t i = 0;
    while (i < word.len && name[i] &&
           (word.base[i] == '_' ? '-' : tolower(word.base[i])) == name[i])
        i++;
    return i == word.len && !name[i];
}

/* "breaker open" */
const char *guard_order(struct service *s, const struct input *in, struct out *out)
{
    uint32_t i = 0;
    while (in->order.n == 1 && i < breaker_machine.n &&
           !names_state(in->order.words[0], states[i].name))
        i++;
    if (in->order.n != 1 || i == breaker_machine.n)
        return "breaker takes one state: closed, open, half-open, disabled, metrics-only or "
               "forced-open";
    if (!s->rules.guarded)
        return "this node has no circuit breaker; the setting 'breaker' says which nodes have one";
    if (!breaker_turn(&s->breaker, &s->rules.breaker, s->now, (enum breaker_state)i))
        return "a closed circuit breaker cannot become half-open; open it first";
    tell_state(s, BREAKER__WHY__ORDERED, out);
    return NULL;
}

static void view_last(const struct breaker *b, Breaker__BreakerView *v, struct out *out)
{
    uint32_t n = b->sum.calls < VIEW_LAST ? b->sum.calls : VIEW_LAST;
    if (b->by_time || n == 0)
        return;
    v->last = out_alloc(out, n * sizeof *v->last);
    CHECK(v->last);
    for (v->n_last = 0; v->n_last < n; v->n_last++) {
        const struct breaker_tally *t =
            &b->window[(b->at + b->size - (n - 1 - (uint32_t)v->n_last)) % b->size];
        v->last[v->n_last] = t->failed + 2 * t->slow;
    }
}

Breaker__BreakerView *guard_view(const struct service *s, struct out *out)
{
    if (!s->rules.guarded)
        return NULL;
    const struct breaker *b = &s->breaker;
    Breaker__BreakerView *v = out_alloc(out, sizeof *v);
    CHECK(v);
    breaker__breaker_view__init(v);
    v->state = (Breaker__State)b->state;
    v->since_ns = b->since;
    v->until_ns = b->until == BREAKER_NEVER ? 0 : b->until;
    v->calls = b->sum.calls;
    v->failures = b->sum.failed;
    v->slow_calls = b->sum.slow;
    v->decides_at = breaker_minimum(b, &s->rules.breaker);
    v->stopped = b->refused;
    v->window = s->rules.breaker.window;
    v->failure_rate_threshold = s->rules.breaker.failure_rate;
    v->permitted = s->rules.breaker.permitted;
    view_last(b, v, out);
    return v;
}
