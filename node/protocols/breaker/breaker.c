/* The entry points of the circuit breaker protocol, and the assignment of roles to nodes. */
#include "protocols/breaker/breaker.h"

#include "base/check.h"
#include "codec/resp.h"
#include "schema_breaker.h"
#include "state.h"

enum { DEADLINE_HOURS_MAX = 2 };

static void assign_role(struct service *service)
{
    uint32_t index = 0;
    while (index < service->n_members && service->members[index] != service->self)
        index++;
    CHECK(index < service->n_members);
    if (index == 0)
        return;
    service->chain = 1 + (index - 1) / CHAIN_LENGTH;
    service->role = (Breaker__Role)(BREAKER__ROLE__EDGE + (int)((index - 1) % CHAIN_LENGTH));
    if (service->role != BREAKER__ROLE__DATABASE && index + 1 < service->n_members)
        service->next = service->members[index + 1];
}

static void service_init(void *core, const struct core_config *config)
{
    struct service *service = core;
    service->members = config->members;
    service->n_members = config->n_members;
    service->n_founders = config->edition >= 5 ? config->n_founders : config->n_members;
    service->self = config->self;
    service->retry_credit = RETRY_CREDIT_MAX;
    service->load = (struct load_generator){
        .next_purchase_at = NSEC_NEVER, .next_page_view_at = NSEC_NEVER, .oldest = 1};
    assign_role(service);
    service_read_settings(service, config->settings);
    breaker_init(&service->breaker, &service->settings.breaker, 0);
}

static void on_call(struct service *service, const struct input *in, const Breaker__Call *c,
                    struct out *out)
{
    if (c->id == 0 || c->number == 0 || (unsigned)c->kind > BREAKER__KIND__LOOK ||
        (c->until_ns > service->now &&
         c->until_ns - service->now > DEADLINE_HOURS_MAX * (3600 * NSEC_PER_S)))
        out_violation(out, in->message.from, "a call with an invalid number, kind or deadline",
                      in->message.body);
    else if (service->role != BREAKER__ROLE__LOAD)
        pool_admit_call(service, in, c, out);
}

static void on_result(struct service *service, const struct input *in, const Breaker__Result *r,
                      struct out *out)
{
    if (r->id == 0 || (unsigned)r->outcome > BREAKER__OUTCOME__STOPPED)
        out_violation(out, in->message.from, "a result with an invalid call or outcome",
                      in->message.body);
    else if (service->role == BREAKER__ROLE__LOAD)
        load_handle_result(service, in->message.from, r, out);
    else if (in->message.from == service->next)
        pool_handle_result(service, r, out);
}

/* Passes a call to the thread pool, and a result to the thread pool or the load generator. */
static void on_message(struct service *service, const struct input *in, struct out *out)
{
    Breaker__Message *m =
        (Breaker__Message *)out_unpack(out, &breaker__message__descriptor, in->message.body);
    if (!m || m->kind_case == BREAKER__MESSAGE__KIND__NOT_SET)
        out_violation(out, in->message.from, "not a breaker message", in->message.body);
    else if (m->kind_case == BREAKER__MESSAGE__KIND_CALL)
        on_call(service, in, m->call, out);
    else if (m->kind_case == BREAKER__MESSAGE__KIND_RESULT)
        on_result(service, in, m->result, out);
}

static void on_link(struct service *service, const struct input *in, struct out *out)
{
    if (in->link.peer != service->next)
        return;
    service->next_down = !in->link.up;
    if (service->next_down)
        pool_handle_link_down(service, out);
}

/* Runs `breaker`, `buy` or `look`, and emits an event if the command is rejected. */
static void on_user_command(struct service *service, const struct input *in, struct out *out)
{
    const char *why = resp_word_is(in->order.verb, "breaker")
                          ? circuit_handle_user_command(service, in, out)
                          : load_handle_user_command(service, in, out);
    if (!why)
        return;
    Breaker__OrderRefused m = BREAKER__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}

static void on_settings(struct service *service, const struct input *in, struct out *out)
{
    service_read_settings(service, in->settings);
    breaker_reconfigure(&service->breaker, &service->settings.breaker, service->now);
    if (service->started)
        load_reschedule(service, out);
}

static void service_step(void *core, const struct input *in, struct out *out)
{
    struct service *service = core;
    service->now = in->now;
    if (service->started) { /* Run expired timers first, because they precede this input. */
        circuit_run_timer(service, out);
        pool_run_timers(service, out);
    }
    switch ((int)in->kind) {
    case INPUT_START:
        service->started = true;
        load_reschedule(service, out);
        break;
    case INPUT_MESSAGE:
        on_message(service, in, out);
        break;
    case INPUT_LINK:
        on_link(service, in, out);
        break;
    case INPUT_WAKE:
        load_run_timers(service, out);
        break;
    case INPUT_SETTINGS:
        on_settings(service, in, out);
        break;
    case INPUT_ORDER:
        on_user_command(service, in, out);
        break;
    default:
        break; /* This protocol has no log and no clients. */
    }
}

static nsec service_deadline(const void *core)
{
    const struct service *service = core;
    if (!service->started)
        return NSEC_NEVER;
    nsec circuit = breaker_deadline(&service->breaker, &service->settings.breaker);
    return earlier(circuit, earlier(pool_deadline(service), load_deadline(service)));
}

static void add_slot_views(const struct service *service, Breaker__NodeView *v, struct out *out)
{
    Breaker__SeatView *all = out_alloc(out, SLOTS_MAX * sizeof *all);
    v->taken = out_alloc(out, SLOTS_MAX * sizeof *v->taken);
    CHECK(all && v->taken);
    for (uint32_t i = 0; i < SLOTS_MAX; i++) {
        const struct pool_slot *slot = &service->slots[i];
        if (!slot->in_use)
            continue;
        Breaker__SeatView *view = &all[v->n_taken];
        breaker__seat_view__init(view);
        view->seat = i + 1;
        view->number = slot->number;
        view->kind = slot->kind;
        view->since_ns = slot->admitted_at;
        view->until_ns = slot->deadline;
        v->taken[v->n_taken++] = view;
    }
}

static void service_view(const void *core, struct out *out)
{
    const struct service *service = core;
    Breaker__NodeView v = BREAKER__NODE_VIEW__INIT;
    v.role = service->role;
    v.chain = service->chain;
    v.seats = service->role == BREAKER__ROLE__LOAD ? 0 : service->settings.pool_size;
    v.sent = service->load.sent;
    v.breaker = circuit_view(service, out);
    add_slot_views(service, &v, out);
    out_view(out, &v.base);
}

static void service_check(const void *core)
{
    const struct service *service = core;
    uint32_t in_use = 0;
    for (uint32_t i = 0; i < SLOTS_MAX; i++) {
        const struct pool_slot *slot = &service->slots[i];
        in_use += slot->in_use;
        /* Every occupied slot must be waiting for something. */
        CHECK(!slot->in_use || slot->downstream_id || slot->work_done_at != NSEC_NEVER ||
              slot->retry_at != NSEC_NEVER);
    }
    CHECK(in_use == service->slots_in_use);
    CHECK(service->reported_state == service->breaker.state);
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
    .usual_nodes = 1 + 2 * CHAIN_LENGTH,
    .size = sizeof(struct service),
    .message = &breaker__message__descriptor,
    .settings = &breaker__settings__descriptor,
    .view_type = &breaker__node_view__descriptor,
    .traces = traces,
    .machines = machines,
    .orders = orders,
    .schema = schema_breaker,
    .defaults = breaker_defaults,
    .accept = service_validate_settings,
    .init = service_init,
    .step = service_step,
    .deadline = service_deadline,
    .view = service_view,
    .check = service_check,
};
