#include "protocols/hashing/hashing.h"

#include "base/check.h"
#include "codec/resp.h"
#include "core/settings.h"
#include "protocols/hashing/state.h"
#include "schema_hashing.h"

enum { CLIENTS_MAX = 10000, HOUR_MS = 3600 * 1000, PAGES = 256, LOAD_MAX = 1000 };

/* --- memory --- */

void *hashing_alloc(struct hashing *h, size_t size)
{
    void *at = memory_alloc(h->memory, size);
    CHECK(at); /* hashing_has_room() keeps half of it free. */
    return at;
}

bool hashing_has_room(const struct hashing *h)
{
    return h->memory->used < h->memory->limit / 2 && h->kept.bytes < KEPT_BYTES_MAX;
}

void send_to(node_id to, Hashing__Message *m, struct out *out)
{
    out_send(out, to, TRANSPORT_STREAM, &m->base);
}

/* --- settings --- */

static void defaults(ProtobufCMessage *settings)
{
    Hashing__Settings *s = (Hashing__Settings *)settings;
    s->points = KETAMA_POINTS;
    s->copies = 1;
    s->load = 125;
    s->weight = 1;
    s->timeout_ms = 1000;
    s->again_ms = 200;
    s->snapshot_bytes = 16 << 20;
}

static bool accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Hashing__Settings *s = (const Hashing__Settings *)settings;
    return settings_within("points", s->points, 1, POINTS_MAX, why, size) &&
           settings_within("copies", s->copies, 1, COPIES_MAX, why, size) &&
           settings_within("load", s->load, 100, LOAD_MAX, why, size) &&
           settings_within("weight", s->weight, 1, WEIGHT_MAX, why, size) &&
           settings_within("first", s->first, 0, NODES_MAX, why, size) &&
           settings_within("part_keys", s->part_keys, 0, 1 << 20, why, size) &&
           settings_within("part_ms", s->part_ms, 0, HOUR_MS, why, size) &&
           settings_within("timeout_ms", s->timeout_ms, 1, HOUR_MS, why, size) &&
           settings_within("again_ms", s->again_ms, 1, HOUR_MS, why, size);
}

static uint32_t nodes_max(const ProtobufCMessage *settings)
{
    (void)settings;
    return NODES_MAX;
}

static void use_settings(struct hashing *h, const ProtobufCMessage *settings)
{
    const Hashing__Settings *s = h->settings = (const Hashing__Settings *)settings;
    h->modulo = h->one_point = h->ring_before_data = h->serves_what_it_kept = false;
    for (size_t i = 0; i < s->n_flaws; i++) {
        h->modulo |= s->flaws[i] == HASHING__FLAW__MODULO;
        h->one_point |= s->flaws[i] == HASHING__FLAW__ONE_POINT;
        h->ring_before_data |= s->flaws[i] == HASHING__FLAW__RING_BEFORE_DATA;
        h->serves_what_it_kept |= s->flaws[i] == HASHING__FLAW__SERVES_WHAT_IT_KEPT;
    }
}

/* --- the step --- */

static void init(void *core, const struct core_config *config)
{
    struct hashing *h = core;
    h->memory = config->memory;
    h->self = config->self;
    h->members = config->members;
    h->n_members = config->n_members;
    h->again = NSEC_NEVER;
    h->connections = (struct connections){.memory = config->memory,
                                          .limit = CLIENTS_MAX,
                                          .calls = hashing_calls,
                                          .hint = "there are GET, SET, DEL and WHERE"};
    table_init(&h->kept, config->memory, PAGES);
    use_settings(h, config->settings);
    for (uint32_t i = 0; i < h->n_members && h->n_peers < NODES_MAX - 1; i++)
        (void)peer_find(h, h->members[i]);
    (void)peer_find(h, h->self); /* One seat is its own. */
}

/* What it wrote may not have reached the others before it ended. */
static void open_again(struct hashing *h, struct out *out)
{
    for (uint32_t i = 0; i < h->kept.n; i++)
        for (const struct entry *e = table_next(&h->kept.pages[i], NULL); e;
             e = table_next(&h->kept.pages[i], e)) {
            const struct kept k = kept_of(e);
            if (k.found && k.flags & KEPT_OPEN)
                copies_open(h, step_copy(out, entry_key(e)), k.version);
        }
}

static void start(struct hashing *h, struct out *out)
{
    h->started = true;
    h->call = out_random(out, UINT32_MAX) << 20;
    h->flows = (uint32_t)out_random(out, UINT32_MAX);
    told_follows(h, h->ring.number && layout_has(&h->ring.now, h->self), out);
    told_found(h, out);
    open_again(h, out);
    moves_begin(h);
    keeper_report(h, out);
}

static bool take_message(struct hashing *h, const Hashing__Message *m, node_id from,
                         struct out *out)
{
    switch (m ? (int)m->kind_case : 0) {
    case HASHING__MESSAGE__KIND_RING:
        if (!rings_take(h, m->ring, out))
            return false;
        keeper_report(h, out);
        return true;
    case HASHING__MESSAGE__KIND_HERE:
        keeper_here(h, m->here, from, out);
        return true;
    case HASHING__MESSAGE__KIND_PULL:
        moves_pull(h, m->pull, from, out);
        return true;
    case HASHING__MESSAGE__KIND_PART:
        moves_part(h, m->part, from, out);
        return true;
    case HASHING__MESSAGE__KIND_ASK:
        owner_ask(h, m->ask, from, out);
        return true;
    case HASHING__MESSAGE__KIND_ANSWER:
        call_answer(h, m->answer, from, out);
        return true;
    case HASHING__MESSAGE__KIND_FETCH:
        moves_fetch(h, m->fetch, from, out);
        return true;
    case HASHING__MESSAGE__KIND_FOUND:
        owner_found(h, m->found, from, out);
        return true;
    case HASHING__MESSAGE__KIND_STORE:
        copies_store(h, m->store, from, out);
        return true;
    case HASHING__MESSAGE__KIND_STORED:
        copies_stored(h, m->stored, from);
        return true;
    }
    return false;
}

static void on_message(struct hashing *h, const struct input *in, struct out *out)
{
    node_id from = in->message.from;
    const Hashing__Message *m =
        (const Hashing__Message *)out_unpack(out, &hashing__message__descriptor, in->message.body);
    if (!take_message(h, m, from, out))
        out_violation(out, from, "a malformed message", in->message.body);
}

/* Those who only ask have links, too. */
static void on_link(struct hashing *h, const struct input *in, struct out *out)
{
    if (in->link.reason == LINK_REMOVED)
        rings_removed(h, in->link.peer);
    for (uint32_t i = 0; i < h->n_peers; i++)
        if (h->peers[i].node == in->link.peer)
            h->peers[i].down = !in->link.up;
    if (!in->link.up)
        calls_down(h, in->link.peer, out);
}

static const char *wish(struct hashing *h, bool inside, struct out *out)
{
    Hashing__Record r = HASHING__RECORD__INIT;
    Hashing__Wish w = HASHING__WISH__INIT;
    if (keeper_wish(h) == inside)
        return inside ? "it is on the ring already" : "it is not on the ring";
    if (!inside && h->ring.now.n < 2)
        return "it is the last one on the ring";
    h->wished = true;
    h->inside = inside;
    w.inside = inside;
    r.wish = &w;
    store_log(h, &r, false, out);
    keeper_report(h, out);
    return NULL;
}

static void on_order(struct hashing *h, const struct input *in, struct out *out)
{
    bool join = resp_word_is(in->order.verb, "join");
    const char *why = !join && !resp_word_is(in->order.verb, "leave") ? call_order(h, in, out)
                      : in->order.n > 0 ? "join and leave take no arguments"
                                        : wish(h, join, out);
    if (!why)
        return;
    Hashing__OrderRefused m = HASHING__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}

static void take(struct hashing *h, const struct input *in, struct out *out)
{
    switch (in->kind) {
    case INPUT_START:
        start(h, out);
        break;
    case INPUT_MESSAGE:
        on_message(h, in, out);
        break;
    case INPUT_LINK:
        on_link(h, in, out);
        break;
    case INPUT_REQUEST:
        call_request(h, in, out);
        break;
    case INPUT_DISCONNECT:
        connections_close(&h->connections, in->client.client);
        break;
    case INPUT_SETTINGS:
        use_settings(h, in->settings);
        keeper_report(h, out);
        break;
    case INPUT_ORDER:
        on_order(h, in, out);
        break;
    default:
        break;
    }
}

static bool is_busy(const struct hashing *h)
{
    return keeper_waits(h) || h->n_calls > 0 || h->works || h->open;
}

static void ask_again(struct hashing *h, struct out *out)
{
    if (h->now >= h->again) {
        h->again = NSEC_NEVER;
        keeper_again(h, out);
        moves_again(h, out);
        calls_again(h, out);
    }
    if (!is_busy(h))
        h->again = NSEC_NEVER;
    else if (h->again == NSEC_NEVER)
        h->again = h->now + h->settings->again_ms * NSEC_PER_MS;
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct hashing *h = core;
    h->now = in->now;
    if (in->kind == INPUT_SNAPSHOT || in->kind == INPUT_RECORD) {
        store_recover(h, in, out);
        return;
    }
    connections_free_retired(&h->connections);
    take(h, in, out);
    while (h->look) {
        h->look = false;
        keeper_look(h, out);
    }
    calls_series(h, in, out);
    copies_wake(h, out);
    owner_wake(h, out);
    moves_wake(h, out);
    ask_again(h, out);
    store_tidy(h, out);
}

static nsec deadline(const void *core)
{
    const struct hashing *h = core;
    nsec all[] = {h->again, moves_deadline(h), calls_deadline(h)};
    nsec due = NSEC_NEVER;
    for (size_t i = 0; h->started && i < sizeof all / sizeof all[0]; i++)
        due = all[i] < due ? all[i] : due;
    return due;
}

static void check(const void *core)
{
    const struct hashing *h = core;
    uint32_t keys = 0;
    CHECK(h->n_calls <= CALLS_MAX);
    for (uint32_t i = 0; i < h->kept.n; i++)
        for (const struct entry *e = table_next(&h->kept.pages[i], NULL); e;
             e = table_next(&h->kept.pages[i], e)) {
            const struct kept k = kept_of(e);
            keys += k.found && !(k.flags & KEPT_DELETED);
        }
    CHECK(keys == h->keys);
    table_check(&h->kept);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &hashing__follows__descriptor,       &hashing__settled__descriptor,
    &hashing__kept__descriptor,          &hashing__dropped__descriptor,
    &hashing__where__descriptor,         &hashing__asked__descriptor,
    &hashing__answered__descriptor,      &hashing__refused__descriptor,
    &hashing__order_refused__descriptor, NULL,
};
static const char *const logs[] = {"log", NULL};
static const char *const orders[] = {"join", "leave", "ask", "where", "fill", "reads", NULL};

/* Small files: a life begins by reading them to their end. */
static void log_options(const ProtobufCMessage *settings, uint32_t log, struct log_options *options)
{
    (void)settings;
    (void)log;
    *options = (struct log_options){.segment_bytes = 1 << 20};
}

const struct core_ops hashing_ops = {
    .name = "hashing",
    .summary = "consistent hashing: only a few keys move when a node joins or leaves",
    .usual_nodes = 5,
    .size = sizeof(struct hashing),
    .message = &hashing__message__descriptor,
    .settings = &hashing__settings__descriptor,
    .view_type = &hashing__node_view__descriptor,
    .traces = traces,
    .logs = logs,
    .orders = orders,
    .schema = schema_hashing,
    .clients = true,
    .store = true,
    .defaults = defaults,
    .accept = accept,
    .nodes_max = nodes_max,
    .log_options = log_options,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = hashing_view,
    .check = check,
};
