#include "protocols/eventual/eventual.h"

#include "base/check.h"
#include "base/hash.h"
#include "protocols/eventual/state.h"
#include "schema_eventual.h"

enum { CLIENTS_MAX = 10000, KEY_COSTS = 800, STEP_BYTES_MAX = 150 << 20 };

void *eventual_alloc(struct eventual *e, size_t size)
{
    void *at = memory_alloc(e->memory, size);
    CHECK(at); /* eventual_has_room() keeps half of it free. */
    return at;
}

/* A snapshot is one record, and is made in the memory of one step. */
bool eventual_has_room(const struct eventual *e)
{
    uint64_t keys = e->copies.keys, bytes = e->copies.bytes;
    return e->memory->used < e->memory->limit / 2 && bytes < KEPT_BYTES_MAX &&
           3 * bytes + KEY_COSTS * keys < STEP_BYTES_MAX;
}

struct peer *eventual_peer(struct eventual *e, node_id node)
{
    uint32_t i = 0;
    while (i < e->n_peers && e->peers[i].node != node)
        i++;
    if (i == e->n_peers && (node == e->self || i == PEERS_MAX))
        return NULL;
    e->peers[i].node = node; /* Who was added later is met by its first message. */
    e->n_peers += i == e->n_peers;
    return &e->peers[i];
}

void eventual_send_all(const struct eventual *e, const Eventual__Message *m, struct out *out)
{
    /* All of it is sent again, so what a cut takes need not be kept, as a stream would. */
    bool fits = protobuf_c_message_get_packed_size(&m->base) <= DATAGRAM_MAX;
    node_id to[PEERS_MAX];
    uint32_t n = 0;
    for (uint32_t i = 0; i < e->n_peers; i++)
        if ((fits || !e->peers[i].down) && !e->peers[i].removed)
            to[n++] = e->peers[i].node;
    if (n > 0)
        out_send_many(out, to, n, fits ? TRANSPORT_DATAGRAM : TRANSPORT_STREAM, &m->base);
}

static void init(void *core, const struct core_config *config)
{
    struct eventual *e = core;
    e->memory = config->memory;
    e->self = config->self;
    e->epoch_ns = config->epoch_ms * (int64_t)NSEC_PER_MS;
    for (uint32_t i = 0; i < config->n_members; i++)
        (void)eventual_peer(e, config->members[i]);
    e->connections = (struct connections){.memory = config->memory,
                                          .limit = CLIENTS_MAX,
                                          .calls = eventual_calls,
                                          .hint = "COMMAND tells which there are"};
    table_init(&e->copies, config->memory, PAGES);
    table_init(&e->deletions, config->memory, 1);
    table_init(&e->sessions, config->memory, 1);
    e->tree = (struct merkle){HEIGHT, eventual_alloc(e, merkle_size(HEIGHT) * sizeof(uint64_t))};
    eventual_rules_read(&e->rules, config->settings);
}

/* What a life counted must not outlive what it knows of it: each is an actor of its own, with a
 * name that not even another life under the same seed has. */
static void begin(struct eventual *e, const struct input *in, struct out *out)
{
    uint64_t drawn = hash_word(out_random(out, UINT32_MAX), (uint64_t)in->wall_ns);
    e->life = 1 + (uint32_t)(hash_word(drawn, e->last) % UINT32_MAX);
    e->started = true;
    e->board_at = e->now + out_random(out, e->rules.board_ns + 1);
    told_began(e, out);
}

static void take_message(struct eventual *e, const Eventual__Message *m, node_id from, size_t bytes,
                         struct out *out)
{
    switch ((int)m->kind_case) {
    case EVENTUAL__MESSAGE__KIND_CHANGE:
        merge_change(e, m->change, from, out);
        break;
    case EVENTUAL__MESSAGE__KIND_BOARD:
        boards_take(e, m->board, from, out);
        if (m->board->n_leaves > 0)
            tree_went_on(e, m->board, from, bytes, out);
        break;
    case EVENTUAL__MESSAGE__KIND_LOOK:
        tree_look(e, m->look, from, out);
        break;
    case EVENTUAL__MESSAGE__KIND_SUMS:
        tree_sums(e, m->sums, from, bytes, out);
        break;
    case EVENTUAL__MESSAGE__KIND_FETCH:
        tree_fetch(e, m->fetch, from, out);
        break;
    }
}

static void on_message(struct eventual *e, const struct input *in, struct out *out)
{
    node_id from = in->message.from;
    const Eventual__Message *m = (const Eventual__Message *)out_unpack(
        out, &eventual__message__descriptor, in->message.body);
    if (!m || m->kind_case == EVENTUAL__MESSAGE__KIND__NOT_SET) {
        out_violation(out, from, "a malformed message", in->message.body);
        return;
    }
    if (!eventual_has_room(e) || !eventual_peer(e, from))
        return; /* It comes again. */
    take_message(e, m, from, in->message.body.len, out);
}

static void on_order(struct eventual *e, const struct input *in, struct out *out)
{
    const char *why = resp_word_is(in->order.verb, "ask")    ? port_order(e, in, out)
                      : resp_word_is(in->order.verb, "deal") ? deal_order(e, in)
                                                             : series_order(e, in);
    if (!why)
        return;
    Eventual__OrderRefused m = EVENTUAL__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}

static void on_link(struct eventual *e, const struct input *in)
{
    struct peer *p = eventual_peer(e, in->link.peer);
    if (!p)
        return;
    p->down = !in->link.up;
    p->removed = in->link.reason == LINK_REMOVED;
}

static void take(struct eventual *e, const struct input *in, struct out *out)
{
    switch (in->kind) {
    case INPUT_START:
        begin(e, in, out);
        break;
    case INPUT_MESSAGE:
        on_message(e, in, out);
        break;
    case INPUT_LINK:
        on_link(e, in);
        break;
    case INPUT_REQUEST:
        port_request(e, in, out);
        break;
    case INPUT_DISCONNECT:
        connections_close(&e->connections, in->client.client);
        sessions_close(e, in->client.client);
        break;
    case INPUT_SETTINGS:
        eventual_rules_read(&e->rules, in->settings);
        break;
    case INPUT_ORDER:
        on_order(e, in, out);
        break;
    default:
        break;
    }
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct eventual *e = core;
    int64_t clock = in->wall_ns - e->epoch_ns;
    e->now = in->now;
    e->clock = clock > 0 ? (uint64_t)clock : 1;
    if (in->kind == INPUT_SNAPSHOT || in->kind == INPUT_RECORD) {
        store_recover(e, in, out);
        return;
    }
    connections_free_retired(&e->connections);
    take(e, in, out);
    sessions_wake(e, out);
    series_wake(e, in, out);
    deal_wake(e, out);
    boards_wake(e, out);
    store_tidy(e, out);
}

static nsec deadline(const void *core)
{
    const struct eventual *e = core;
    const nsec all[] = {boards_deadline(e), sessions_deadline(e), series_deadline(e),
                        deal_deadline(e)};
    nsec due = NSEC_NEVER;
    for (size_t i = 0; e->started && i < sizeof all / sizeof all[0]; i++)
        due = all[i] < due ? all[i] : due;
    return due;
}

static void check(const void *core)
{
    const struct eventual *e = core;
    table_check(&e->copies);
    table_check(&e->deletions);
    CHECK(dots_upto(&e->seen, actor_of(e->self, e->life)) == e->count);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &eventual__changed__descriptor,       &eventual__confirmed__descriptor,
    &eventual__told__descriptor,          &eventual__merged__descriptor,
    &eventual__heard__descriptor,         &eventual__began__descriptor,
    &eventual__forgotten__descriptor,     &eventual__waits__descriptor,
    &eventual__dealt__descriptor,         &eventual__compared__descriptor,
    &eventual__order_refused__descriptor, NULL,
};

static const char *const logs[] = {"log", NULL};
static const char *const orders[] = {"ask", "deal", "series", NULL};

/* Small files: a life begins by reading them to their end. */
static void log_options(const ProtobufCMessage *settings, uint32_t log, struct log_options *options)
{
    (void)settings;
    (void)log;
    *options = (struct log_options){.segment_bytes = 1 << 20};
}

const struct core_ops eventual_ops = {
    .name = "eventual",
    .summary =
        "eventual consistency with CRDTs: every replica accepts writes, and all replicas converge",
    .usual_nodes = 3,
    .size = sizeof(struct eventual),
    .message = &eventual__message__descriptor,
    .settings = &eventual__settings__descriptor,
    .view_type = &eventual__node_view__descriptor,
    .traces = traces,
    .logs = logs,
    .orders = orders,
    .schema = schema_eventual,
    .clients = true,
    .store = true,
    .defaults = eventual_defaults,
    .accept = eventual_accept,
    .log_options = log_options,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = eventual_view,
    .check = check,
};
