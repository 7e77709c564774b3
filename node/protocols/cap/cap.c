#include "protocols/cap/cap.h"

#include "base/check.h"
#include "codec/resp.h"
#include "core/settings.h"
#include "machine/order.h"
#include "protocols/cap/state.h"
#include "schema_cap.h"

enum { CLIENTS_MAX = 10000, HOUR_MS = 3600 * 1000 };

/* --- settings --- */

static void defaults(ProtobufCMessage *settings)
{
    Cap__Settings *s = (Cap__Settings *)settings;
    s->timeout_ms = 500;
    s->again_ms = 500;
    s->primary = 3;
}

static bool accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Cap__Settings *s = (const Cap__Settings *)settings;
    return settings_within("timeout_ms", s->timeout_ms, 1, HOUR_MS, why, size) &&
           settings_within("again_ms", s->again_ms, 1, HOUR_MS, why, size) &&
           settings_within("primary", s->primary, 1, REPLICAS_MAX, why, size);
}

/* Clients are nodes, too. */
static uint32_t nodes_max(const ProtobufCMessage *settings)
{
    (void)settings;
    return REPLICAS_MAX;
}

static void use_settings(struct cap *c, const ProtobufCMessage *settings)
{
    const Cap__Settings *s = c->settings = (const Cap__Settings *)settings;
    c->local_reads = c->write_first = c->wait_for_all = c->tell_once = false;
    for (size_t i = 0; i < s->n_flaws; i++) {
        c->local_reads |= s->flaws[i] == CAP__FLAW__LOCAL_READS;
        c->write_first |= s->flaws[i] == CAP__FLAW__WRITE_FIRST;
        c->wait_for_all |= s->flaws[i] == CAP__FLAW__WAIT_FOR_ALL;
        c->tell_once |= s->flaws[i] == CAP__FLAW__TELL_ONCE;
    }
}

/* --- the replicas --- */

replicas replica_bit(const struct cap *c, node_id node)
{
    for (uint32_t i = 0; i < c->n_members; i++)
        if (c->members[i] == node)
            return (replicas)1 << i;
    return 0;
}

replicas all_replicas(const struct cap *c)
{
    return ((replicas)1 << c->n_members) - 1;
}

uint32_t count_replicas(replicas some)
{
    uint32_t n = 0;
    for (; some; some &= some - 1)
        n++;
    return n;
}

bool is_majority(const struct cap *c, replicas some)
{
    return count_replicas(some) > c->n_members / 2;
}

/* --- the step --- */

static void init(void *core, const struct core_config *config)
{
    static const struct way *const ways[] = {[CAP__WAY__SURE] = &way_sure,
                                             [CAP__WAY__ALWAYS] = &way_always,
                                             [CAP__WAY__PRIMARY] = &way_primary};
    struct cap *c = core;
    use_settings(c, config->settings);
    c->way = ways[c->settings->way];
    c->self = config->self;
    c->members = config->members;
    c->n_members = config->n_members < REPLICAS_MAX ? config->n_members : REPLICAS_MAX;
    if (c->way == &way_primary)
        c->primary =
            c->members[(c->settings->primary < c->n_members ? c->settings->primary : c->n_members) -
                       1];
    c->connections = (struct connections){.memory = config->memory,
                                          .limit = CLIENTS_MAX,
                                          .calls = cap_calls,
                                          .hint = "there are GET and SET"};
}

static bool take_pass(struct cap *c, const Cap__Pass *m, const struct input *in, struct out *out)
{
    if (m->key.len > KEY_MAX || m->value.len > VALUE_MAX)
        return false;
    primary_pass(c, m, in, out);
    return true;
}

static bool take_found(struct cap *c, const Cap__Found *m, node_id from, struct out *out)
{
    bool empty = !m->copy || m->copy->number == 0;
    if (!empty && !copy_hear(c, m->copy, 0, from, out))
        return false;
    call_answered(c, m->call, from);
    return true;
}

/* False: it makes no sense. */
static bool take_message(struct cap *c, const struct input *in, struct out *out)
{
    node_id from = in->message.from;
    const Cap__Message *m =
        (const Cap__Message *)out_unpack(out, &cap__message__descriptor, in->message.body);
    switch (m ? (int)m->kind_case : 0) {
    case CAP__MESSAGE__KIND_ASK:
        call_asked(c, m->ask, from, out);
        return true;
    case CAP__MESSAGE__KIND_FOUND:
        return take_found(c, m->found, from, out);
    case CAP__MESSAGE__KIND_NEWS:
        return copies_news(c, m->news, from, out);
    case CAP__MESSAGE__KIND_HAVE:
        copies_have(c, m->have, from, out);
        return true;
    case CAP__MESSAGE__KIND_PASS:
        return take_pass(c, m->pass, in, out);
    case CAP__MESSAGE__KIND_PASSED:
        call_answered(c, m->passed->call, from);
        return true;
    }
    return false;
}

static void take_order(struct cap *c, const struct input *in, struct out *out)
{
    struct input request;
    if (order_request(in, c->ordered + 1, &request, out)) {
        c->ordered++;
        call_request(c, &request, out);
        return;
    }
    Cap__OrderRefused m = CAP__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t) "expected a command, such as: ask SET x 1";
    m.number = in->order.number;
    out_trace(out, &m.base);
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct cap *c = core;
    c->now = in->now;
    c->clock = in->wall_ns > 0 ? (uint64_t)in->wall_ns : 0;
    if (in->kind == INPUT_SNAPSHOT || in->kind == INPUT_RECORD) {
        copies_recover(c, in, out);
        return;
    }
    connections_free_retired(&c->connections);
    if (in->kind == INPUT_START) {
        c->started = true;
        c->number = out_random(out, UINT32_MAX);
        copies_found(c, out);
    } else if (in->kind == INPUT_MESSAGE && replica_bit(c, in->message.from)) {
        if (!take_message(c, in, out))
            out_violation(out, in->message.from, "a malformed message", in->message.body);
    } else if (in->kind == INPUT_REQUEST) {
        call_request(c, in, out);
    } else if (in->kind == INPUT_DISCONNECT) {
        connections_close(&c->connections, in->client.client);
    } else if (in->kind == INPUT_SETTINGS) {
        use_settings(c, in->settings);
    } else if (in->kind == INPUT_ORDER) {
        take_order(c, in, out);
    }
    calls_go_on(c, out);
    copies_wake(c, out);
}

static nsec deadline(const void *core)
{
    const struct cap *c = core;
    nsec due = c->busy ? c->now : NSEC_NEVER;
    for (uint32_t i = 0; i < c->n_calls; i++)
        due = c->calls[i].until < due ? c->calls[i].until : due;
    for (uint32_t i = 0; i < c->n_copies; i++)
        if (c->copies[i].has != all_replicas(c) && c->copies[i].again < due)
            due = c->copies[i].again;
    return c->started ? due : NSEC_NEVER;
}

static void view(const void *core, struct out *out)
{
    enum { COPIES_SHOWN = 64 };
    const struct cap *c = core;
    Cap__Copy all[COPIES_SHOWN], *list[COPIES_SHOWN];
    Cap__NodeView m = CAP__NODE_VIEW__INIT;
    m.way = c->settings->way;
    m.copies = list;
    for (; m.n_copies < c->n_copies && m.n_copies < COPIES_SHOWN; m.n_copies++) {
        copy_write(&c->copies[m.n_copies], &all[m.n_copies]);
        list[m.n_copies] = &all[m.n_copies];
    }
    m.primary = c->primary;
    m.calls = c->n_calls;
    out_view(out, &m.base);
}

static void check(const void *core)
{
    const struct cap *c = core;
    CHECK(c->n_calls <= CALLS_MAX && c->n_copies <= COPIES_MAX);
    for (uint32_t i = 0; i < c->n_copies; i++)
        CHECK(c->copies[i].has & replica_bit(c, c->self));
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &cap__asked__descriptor, &cap__answered__descriptor,      &cap__refused__descriptor,
    &cap__kept__descriptor,  &cap__order_refused__descriptor, NULL,
};
static const char *const logs[] = {"log", NULL};
static const char *const orders[] = {"ask", NULL};

/* Small files: a life begins by reading them to their end. */
static void log_options(const ProtobufCMessage *settings, uint32_t log, struct log_options *options)
{
    (void)settings;
    (void)log;
    *options = (struct log_options){.segment_bytes = 1 << 20};
}

const struct core_ops cap_ops = {
    .name = "cap",
    .summary = "a replicated register that chooses availability or consistency during a partition",
    .usual_nodes = 5,
    .size = sizeof(struct cap),
    .message = &cap__message__descriptor,
    .settings = &cap__settings__descriptor,
    .view_type = &cap__node_view__descriptor,
    .traces = traces,
    .logs = logs,
    .orders = orders,
    .schema = schema_cap,
    .clients = true,
    .store = true,
    .defaults = defaults,
    .accept = accept,
    .nodes_max = nodes_max,
    .log_options = log_options,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = view,
    .check = check,
};
