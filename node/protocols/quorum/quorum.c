#include "protocols/quorum/quorum.h"

#include "base/check.h"
#include "base/hash.h"
#include "codec/resp.h"
#include "protocols/quorum/state.h"
#include "schema_quorum.h"

enum { CLIENTS_MAX = 10000, PAGES = 16 };

void *quorum_alloc(struct quorum *q, size_t size)
{
    void *at = memory_alloc(q->memory, size);
    CHECK(at); /* quorum_has_room() keeps half of it free. */
    return at;
}

bool quorum_has_room(const struct quorum *q)
{
    return q->memory->used < q->memory->limit / 2 &&
           q->kept.bytes + q->hints.bytes < KEPT_BYTES_MAX;
}

uint32_t quorum_place(const struct quorum *q, node_id node)
{
    uint32_t i = 0;
    while (i < q->n_members && q->members[i] != node)
        i++;
    return i;
}

static bool is_named(const struct named *all, node_id node)
{
    for (uint32_t i = 0; i < all->n; i++)
        if (all->all[i] == node)
            return true;
    return false;
}

uint8_t quorum_sets(const struct quorum *q, node_id node, uint32_t n)
{
    const struct named *now = &q->rules.replicas;
    bool in = now->n == n ? is_named(now, node) : quorum_place(q, node) < n;
    return (uint8_t)((in ? SET_NOW : 0) | (is_named(&q->rules.former, node) ? SET_FORMER : 0));
}

/* A tombstone may have expired under an earlier, shorter window, so `resend_ns` never grows. */
static void use_settings(struct quorum *q, const ProtobufCMessage *settings)
{
    quorum_rules_read(&q->rules, settings);
    if (q->resend_ns == 0 || q->rules.window_ns / 2 < q->resend_ns)
        q->resend_ns = q->rules.window_ns / 2;
}

static void init(void *core, const struct core_config *config)
{
    struct quorum *q = core;
    q->memory = config->memory;
    q->self = config->self;
    q->members = config->members;
    q->n_members = config->n_members < MEMBERS_MAX ? config->n_members : MEMBERS_MAX;
    q->connections = (struct connections){.memory = config->memory,
                                          .limit = CLIENTS_MAX,
                                          .calls = quorum_calls,
                                          .hint = "this store supports GET, SET, DEL and SIBLINGS"};
    q->calls_due = NSEC_NEVER;
    table_init(&q->kept, config->memory, PAGES);
    table_init(&q->own, config->memory, PAGES);
    table_init(&q->hints, config->memory, 1);
    use_settings(q, config->settings);
}

void quorum_take(struct quorum *q, const Quorum__Message *m, node_id from, nsec came,
                 struct out *out)
{
    switch ((int)m->kind_case) {
    case QUORUM__MESSAGE__KIND_STORE:
        replica_store(q, m->store, from, came, out);
        break;
    case QUORUM__MESSAGE__KIND_DONE:
        answers_done(q, m->done, from, out);
        break;
    case QUORUM__MESSAGE__KIND_FETCH:
        replica_fetch(q, m->fetch, from, out);
        break;
    case QUORUM__MESSAGE__KIND_FOUND:
        answers_found(q, m->found, from, out);
        break;
    case QUORUM__MESSAGE__KIND_FORGET:
        replica_forget(q, m->forget, out);
        break;
    case QUORUM__MESSAGE__KIND_TURN:
        race_turn(q, m->turn, from);
        break;
    }
}

static void on_message(struct quorum *q, const struct input *in, struct out *out)
{
    node_id from = in->message.from;
    const Quorum__Message *m =
        (const Quorum__Message *)out_unpack(out, &quorum__message__descriptor, in->message.body);
    nsec delay = 0;
    if (!m || m->kind_case == QUORUM__MESSAGE__KIND__NOT_SET) {
        out_violation(out, from, "malformed message", in->message.body);
        return;
    }
    if (m->kind_case == QUORUM__MESSAGE__KIND_FORGET)
        delay = q->rules.window_ns + q->rules.window_ns / 2; /* See own.c. */
    else if (m->kind_case == QUORUM__MESSAGE__KIND_STORE ||
             m->kind_case == QUORUM__MESSAGE__KIND_FETCH)
        delay = later_delay(q, m->kind_case == QUORUM__MESSAGE__KIND_STORE, out);
    if (delay > 0 && quorum_has_room(q))
        later_add(q, q->now + delay, from, false, in->message.body);
    else if (m->kind_case != QUORUM__MESSAGE__KIND_FORGET)
        quorum_take(q, m, from, q->now, out);
}

static void on_order(struct quorum *q, const struct input *in, struct out *out)
{
    const char *why = resp_word_is(in->order.verb, "ask")    ? port_order(q, in, out)
                      : resp_word_is(in->order.verb, "race") ? race_order(q, in)
                                                             : race_series(q, in);
    if (!why)
        return;
    Quorum__OrderRefused m = QUORUM__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}

static void on_link(struct quorum *q, node_id peer, bool up)
{
    uint32_t place = quorum_place(q, peer);
    if (place == q->n_members)
        return;
    q->cut[place] = !up;
    if (up)
        q->handoff_at = q->now;
}

/* A name that no other life of this node has, not even one under the same seed on the same disk. */
uint32_t quorum_draw_life(const struct quorum *q, int64_t wall_ns, struct out *out)
{
    uint64_t drawn = hash_word(out_random(out, UINT32_MAX), (uint64_t)wall_ns);
    return q->rules.reuse_actor ? 1 : 1 + (uint32_t)(hash_word(drawn, q->last) % UINT32_MAX);
}

static void take(struct quorum *q, const struct input *in, struct out *out)
{
    switch (in->kind) {
    case INPUT_START:
        q->started = true;
        q->life = quorum_draw_life(q, in->wall_ns, out);
        break;
    case INPUT_MESSAGE:
        on_message(q, in, out);
        break;
    case INPUT_LINK:
        on_link(q, in->link.peer, in->link.up);
        break;
    case INPUT_REQUEST:
        port_request(q, in, out);
        break;
    case INPUT_DISCONNECT:
        connections_close(&q->connections, in->client.client);
        break;
    case INPUT_SETTINGS:
        use_settings(q, in->settings);
        break;
    case INPUT_ORDER:
        on_order(q, in, out);
        break;
    default:
        break;
    }
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct quorum *q = core;
    q->now = in->now;
    if (in->kind == INPUT_SNAPSHOT || in->kind == INPUT_RECORD) {
        replica_recover(q, in, out);
        return;
    }
    connections_free_retired(&q->connections);
    take(q, in, out);
    later_wake(q, out);
    calls_wake(q, out);
    races_wake(q, out);
    hints_offer(q, out);
    replica_tidy(q, out);
}

static nsec deadline(const void *core)
{
    const struct quorum *q = core;
    nsec all[] = {q->calls_due, races_deadline(q), hints_deadline(q),
                  q->later ? q->later->due : NSEC_NEVER};
    nsec due = NSEC_NEVER;
    for (size_t i = 0; q->started && i < sizeof all / sizeof all[0]; i++)
        due = all[i] < due ? all[i] : due;
    return due;
}

static void check(const void *core)
{
    const struct quorum *q = core;
    uint32_t n = 0, turns = 0;
    for (int over = 0; over < 2; over++)
        for (const struct call *c = q->lists[over].oldest; c; c = c->newer, n++) {
            CHECK(c->over == (over == 1));
            CHECK(!c->newer || c->newer->older == c);
            CHECK(call_numbered(q, c->number) == c);
            turns += c->phase == PHASE_TURN;
        }
    CHECK(n == q->n_calls && turns == q->n_turns);
    for (const struct later *l = q->later; l && l->next; l = l->next)
        CHECK(l->due <= l->next->due);
    table_check(&q->kept);
    table_check(&q->hints);
    table_check(&q->own);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &quorum__asked__descriptor,
    &quorum__writes__descriptor,
    &quorum__stored__descriptor,
    &quorum__confirmed__descriptor,
    &quorum__answered__descriptor,
    &quorum__failed__descriptor,
    &quorum__handed_off__descriptor,
    &quorum__forgotten__descriptor,
    &quorum__raced__descriptor,
    &quorum__order_refused__descriptor,
    NULL,
};

static const char *const logs[] = {"log", NULL};
static const char *const orders[] = {"ask", "race", "series", NULL};

/* Small files: a life begins by reading them to their end. */
static void log_options(const ProtobufCMessage *settings, uint32_t log, struct log_options *options)
{
    (void)settings;
    (void)log;
    *options = (struct log_options){.segment_bytes = 1 << 20};
}

const struct core_ops quorum_ops = {
    .name = "quorum",
    .summary = "quorum replication: a write waits for W of N replicas, and a read waits for R",
    .usual_nodes = 5,
    .size = sizeof(struct quorum),
    .message = &quorum__message__descriptor,
    .settings = &quorum__settings__descriptor,
    .view_type = &quorum__node_view__descriptor,
    .traces = traces,
    .logs = logs,
    .orders = orders,
    .schema = schema_quorum,
    .clients = true,
    .store = true,
    .defaults = quorum_defaults,
    .accept = quorum_accept,
    .log_options = log_options,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = quorum_view,
    .check = check,
};
