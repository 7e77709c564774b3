#include "protocols/breaker/breaker.h"

#include "base/check.h"
#include "codec/resp.h"
#include "schema_breaker.h"
#include "state.h"

enum { MOST_HOURS = 2 };

static void find_place(struct service *s)
{
    uint32_t place = 0;
    while (place < s->n_members && s->members[place] != s->self)
        place++;
    CHECK(place < s->n_members);
    if (place == 0)
        return;
    s->chain = 1 + (place - 1) / CHAIN;
    s->role = (Breaker__Role)(BREAKER__ROLE__EDGE + (int)((place - 1) % CHAIN));
    if (s->role != BREAKER__ROLE__DATABASE && place + 1 < s->n_members)
        s->next = s->members[place + 1];
}

static void init(void *core, const struct core_config *config)
{
    struct service *s = core;
    s->members = config->members;
    s->n_members = config->n_members;
    s->self = config->self;
    s->credit = CREDIT_MAX;
    s->load = (struct load){.buy_at = NSEC_NEVER, .look_at = NSEC_NEVER, .oldest = 1};
    find_place(s);
    rules_read(s, config->settings);
    breaker_init(&s->breaker, &s->rules.breaker, 0);
}

static void on_call(struct service *s, const struct input *in, const Breaker__Call *c,
                    struct out *out)
{
    if (c->id == 0 || c->number == 0 || (unsigned)c->kind > BREAKER__KIND__LOOK ||
        (c->until_ns > s->now && c->until_ns - s->now > MOST_HOURS * (3600 * NSEC_PER_S)))
        out_violation(out, in->message.from, "a call with an invalid number, kind or deadline",
                      in->message.body);
    else if (s->role != BREAKER__ROLE__LOAD)
        seats_call(s, in, c, out);
}

static void on_result(struct service *s, const struct input *in, const Breaker__Result *r,
                      struct out *out)
{
    if (r->id == 0 || (unsigned)r->outcome > BREAKER__OUTCOME__STOPPED)
        out_violation(out, in->message.from, "a result with an invalid call or outcome",
                      in->message.body);
    else if (s->role == BREAKER__ROLE__LOAD)
        load_result(s, in->message.from, r, out);
    else if (in->message.from == s->next)
        seats_result(s, r, out);
}

static void on_message(struct service *s, const struct input *in, struct out *out)
{
    Breaker__Message *m =
        (Breaker__Message *)out_unpack(out, &breaker__message__descriptor, in->message.body);
    if (!m || m->kind_case == BREAKER__MESSAGE__KIND__NOT_SET)
        out_violation(out, in->message.from, "not a breaker message", in->message.body);
    else if (m->kind_case == BREAKER__MESSAGE__KIND_CALL)
        on_call(s, in, m->call, out);
    else if (m->kind_case == BREAKER__MESSAGE__KIND_RESULT)
        on_result(s, in, m->result, out);
}

static void on_link(struct service *s, const struct input *in, struct out *out)
{
    if (in->link.peer != s->next)
        return;
    s->next_down = !in->link.up;
    if (s->next_down)
        seats_lost(s, out);
}

static void on_order(struct service *s, const struct input *in, struct out *out)
{
    const char *why =
        resp_word_is(in->order.verb, "breaker") ? guard_order(s, in, out) : load_order(s, in, out);
    if (!why)
        return;
    Breaker__OrderRefused m = BREAKER__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}

static void on_settings(struct service *s, const struct input *in, struct out *out)
{
    rules_read(s, in->settings);
    breaker_adapt(&s->breaker, &s->rules.breaker, s->now);
    if (s->started)
        load_plan(s, out);
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct service *s = core;
    s->now = in->now;
    if (s->started) { /* What was due before this input is older than it. */
        guard_wake(s, out);
        seats_wake(s, out);
    }
    switch ((int)in->kind) {
    case INPUT_START:
        s->started = true;
        load_plan(s, out);
        break;
    case INPUT_MESSAGE:
        on_message(s, in, out);
        break;
    case INPUT_LINK:
        on_link(s, in, out);
        break;
    case INPUT_WAKE:
        load_wake(s, out);
        break;
    case INPUT_SETTINGS:
        on_settings(s, in, out);
        break;
    case INPUT_ORDER:
        on_order(s, in, out);
        break;
    default:
        break; /* It has no log, and no clients. */
    }
}

static nsec deadline(const void *core)
{
    const struct service *s = core;
    if (!s->started)
        return NSEC_NEVER;
    nsec guard = breaker_deadline(&s->breaker, &s->rules.breaker);
    return earlier(guard, earlier(seats_deadline(s), load_deadline(s)));
}

static void view_seats(const struct service *s, Breaker__NodeView *v, struct out *out)
{
    Breaker__SeatView *all = out_alloc(out, SEATS_MAX * sizeof *all);
    v->taken = out_alloc(out, SEATS_MAX * sizeof *v->taken);
    CHECK(all && v->taken);
    for (uint32_t i = 0; i < SEATS_MAX; i++) {
        const struct seat *seat = &s->seats[i];
        if (!seat->taken)
            continue;
        Breaker__SeatView *one = &all[v->n_taken];
        breaker__seat_view__init(one);
        one->seat = i + 1;
        one->number = seat->number;
        one->kind = seat->kind;
        one->since_ns = seat->since;
        one->until_ns = seat->until;
        v->taken[v->n_taken++] = one;
    }
}

static void view(const void *core, struct out *out)
{
    const struct service *s = core;
    Breaker__NodeView v = BREAKER__NODE_VIEW__INIT;
    v.role = s->role;
    v.chain = s->chain;
    v.seats = s->role == BREAKER__ROLE__LOAD ? 0 : s->rules.seats;
    v.sent = s->load.sent;
    v.breaker = guard_view(s, out);
    view_seats(s, &v, out);
    out_view(out, &v.base);
}

static void check(const void *core)
{
    const struct service *s = core;
    uint32_t taken = 0;
    for (uint32_t i = 0; i < SEATS_MAX; i++) {
        const struct seat *seat = &s->seats[i];
        taken += seat->taken;
        /* It waits for something. */
        CHECK(!seat->taken || seat->asks || seat->ready_at != NSEC_NEVER ||
              seat->again_at != NSEC_NEVER);
    }
    CHECK(taken == s->taken);
    CHECK(s->shown == s->breaker.state);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &breaker__seated__descriptor,
    &breaker__left__descriptor,
    &breaker__turned_away__descriptor,
    &breaker__tries_again__descriptor,
    &breaker__permitted__descriptor,
    &breaker__stopped__descriptor,
    &breaker__counted__descriptor,
    &breaker__released__descriptor,
    &breaker__turned__descriptor,
    &breaker__asked__descriptor,
    &breaker__ended__descriptor,
    &breaker__order_refused__descriptor,
    NULL,
};

static const char *const orders[] = {"buy", "look", "breaker", NULL};
static const struct fsm_table *const machines[] = {&breaker_machine, NULL};

const struct core_ops breaker_ops = {
    .name = "breaker",
    .summary = "services that use circuit breakers and retries when calling a failing database",
    .usual_nodes = 1 + 2 * CHAIN,
    .size = sizeof(struct service),
    .message = &breaker__message__descriptor,
    .settings = &breaker__settings__descriptor,
    .view_type = &breaker__node_view__descriptor,
    .traces = traces,
    .machines = machines,
    .orders = orders,
    .schema = schema_breaker,
    .defaults = breaker_defaults,
    .accept = breaker_accept,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = view,
    .check = check,
};
