/* The entry points of the consistent hashing protocol, and its settings. */
#include "protocols/hashing/hashing.h"

#include "base/check.h"
#include "codec/resp.h"
#include "core/settings.h"
#include "protocols/hashing/state.h"
#include "schema_hashing.h"

enum { CLIENTS_MAX = 10000, HOUR_MS = 3600 * 1000, PAGES = 256, LOAD_MAX = 1000 };

void *hashing_alloc(struct hashing *node, size_t size)
{
    void *at = memory_alloc(node->memory, size);
    CHECK(at); /* hashing_has_memory() keeps half of the memory in reserve. */
    return at;
}

bool hashing_has_memory(const struct hashing *node)
{
    return node->memory->used < node->memory->limit / 2 && node->store.bytes < STORE_BYTES_MAX;
}

void send_to_peer(node_id to, Hashing__Message *m, struct out *out)
{
    out_send(out, to, TRANSPORT_STREAM, &m->base);
}

/* --- Settings --- */

static void hashing_defaults(ProtobufCMessage *settings)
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

static bool validate_settings(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Hashing__Settings *s = (const Hashing__Settings *)settings;
    return settings_within("points", s->points, 1, VIRTUAL_NODES_MAX, why, size) &&
           settings_within("copies", s->copies, 1, REPLICAS_MAX, why, size) &&
           settings_within("load", s->load, 100, LOAD_MAX, why, size) &&
           settings_within("weight", s->weight, 1, WEIGHT_MAX, why, size) &&
           settings_within("first", s->first, 0, NODES_MAX, why, size) &&
           settings_within("part_keys", s->part_keys, 0, 1 << 20, why, size) &&
           settings_within("part_ms", s->part_ms, 0, HOUR_MS, why, size) &&
           settings_within("timeout_ms", s->timeout_ms, 1, HOUR_MS, why, size) &&
           settings_within("again_ms", s->again_ms, 1, HOUR_MS, why, size);
}

static uint32_t hashing_nodes_max(const ProtobufCMessage *settings)
{
    (void)settings;
    return NODES_MAX;
}

static void apply_settings(struct hashing *node, const ProtobufCMessage *settings)
{
    const Hashing__Settings *s = node->settings = (const Hashing__Settings *)settings;
    node->modulo = node->one_point = node->ring_before_data = node->serves_what_it_kept = false;
    for (size_t i = 0; i < s->n_flaws; i++) {
        node->modulo |= s->flaws[i] == HASHING__FLAW__MODULO;
        node->one_point |= s->flaws[i] == HASHING__FLAW__ONE_POINT;
        node->ring_before_data |= s->flaws[i] == HASHING__FLAW__RING_BEFORE_DATA;
        node->serves_what_it_kept |= s->flaws[i] == HASHING__FLAW__SERVES_WHAT_IT_KEPT;
    }
}

/* --- Entry points --- */

static void hashing_init(void *core, const struct core_config *config)
{
    struct hashing *node = core;
    node->memory = config->memory;
    node->self = config->self;
    node->edition = config->edition;
    node->members = config->members;
    node->n_members = config->n_members;
    node->retry_at = NSEC_NEVER;
    node->connections = (struct connections){.memory = config->memory,
                                             .edition = config->edition,
                                             .limit = CLIENTS_MAX,
                                             .calls = hashing_calls,
                                             .hint = "there are GET, SET, DEL and WHERE"};
    table_init(&node->store, config->memory, PAGES);
    apply_settings(node, config->settings);
    for (uint32_t i = 0; i < node->n_members && node->n_peers < NODES_MAX - 1; i++)
        (void)peer_find_or_add(node, node->members[i]);
    (void)peer_find_or_add(node, node->self); /* The loop leaves one slot free for this node. */
}

/* Resumes the writes that may not have reached all replicas before the restart. */
static void resume_replication(struct hashing *node, struct out *out)
{
    for (uint32_t i = 0; i < node->store.n; i++)
        for (const struct entry *e = table_next(&node->store.pages[i], NULL); e;
             e = table_next(&node->store.pages[i], e)) {
            const struct stored_value stored = stored_value_from_entry(e);
            if (stored.found && stored.flags & STORED_REPLICATING)
                replication_start(node, step_copy(out, entry_key(e)), stored.version);
        }
}

/* Continues with the ring from the log, and resumes any unfinished replication or migration. */
static void on_start(struct hashing *node, struct out *out)
{
    node->started = true;
    node->last_request = out_random(out, UINT32_MAX) << 20;
    node->last_stream_id = (uint32_t)out_random(out, UINT32_MAX);
    emit_ring_adopted(node, node->ring.version && layout_contains(&node->ring.current, node->self),
                      out);
    emit_recovered_keys(node, out);
    resume_replication(node, out);
    handoff_reset_incoming(node);
    status_report_to_coordinator(node, out);
}

/* Handles a message from a peer. Returns false if it is malformed. */
static bool dispatch_message(struct hashing *node, const Hashing__Message *m, node_id from,
                             struct out *out)
{
    switch (m ? (int)m->kind_case : 0) {
    case HASHING__MESSAGE__KIND_RING:
        if (!ring_handle_announcement(node, m->ring, out))
            return false;
        status_report_to_coordinator(node, out);
        return true;
    case HASHING__MESSAGE__KIND_HERE:
        status_receive(node, m->here, from, out);
        return true;
    case HASHING__MESSAGE__KIND_PULL:
        handoff_handle_pull(node, m->pull, from, out);
        return true;
    case HASHING__MESSAGE__KIND_PART:
        handoff_handle_batch(node, m->part, from, out);
        return true;
    case HASHING__MESSAGE__KIND_ASK:
        owner_handle_request(node, m->ask, from, out);
        return true;
    case HASHING__MESSAGE__KIND_ANSWER:
        client_handle_owner_response(node, m->answer, from, out);
        return true;
    case HASHING__MESSAGE__KIND_FETCH:
        handoff_handle_fetch(node, m->fetch, from, out);
        return true;
    case HASHING__MESSAGE__KIND_FOUND:
        owner_handle_fetched_key(node, m->found, from, out);
        return true;
    case HASHING__MESSAGE__KIND_STORE:
        replication_handle_store(node, m->store, from, out);
        return true;
    case HASHING__MESSAGE__KIND_STORED:
        replication_handle_ack(node, m->stored, from);
        return true;
    }
    return false;
}

static void on_message(struct hashing *node, const struct input *in, struct out *out)
{
    node_id from = in->message.from;
    const Hashing__Message *m =
        (const Hashing__Message *)out_unpack(out, &hashing__message__descriptor, in->message.body);
    if (!dispatch_message(node, m, from, out))
        out_violation(out, from, "a malformed message", in->message.body);
}

/* Handles a change in the link to a peer. A broken link does not change the ring, because the
 * failure may be temporary. Only a permanent removal reassigns the peer's keys. */
static void on_link(struct hashing *node, const struct input *in, struct out *out)
{
    /* A new ring coordinator must wait for this node too, because it may have a newer ring. */
    if (in->link.reason == LINK_ADDED)
        (void)peer_find_or_add(node, in->link.peer);
    if (in->link.reason == LINK_REMOVED)
        ring_mark_removed(node, in->link.peer);
    for (uint32_t i = 0; i < node->n_peers; i++)
        if (node->peers[i].node == in->link.peer)
            node->peers[i].down = !in->link.up;
    if (in->link.reason == LINK_REMOVED && ring_needs_takeover(node))
        status_report_to_coordinator(node, out);
    if (!in->link.up)
        client_handle_link_down(node, in->link.peer, out);
}

/* Handles the user's request to join or leave the ring. Returns an error message or NULL. */
static const char *request_join_or_leave(struct hashing *node, bool on_ring, struct out *out)
{
    if (node_wants_on_ring(node) == on_ring)
        return on_ring ? "it is on the ring already" : "it is not on the ring";
    if (!on_ring && node->ring.current.n < 2)
        return "it is the last one on the ring";
    node_set_wants_on_ring(node, on_ring, out);
    return NULL;
}

/* Runs a user's command, and emits an event if it is rejected. */
static void on_user_command(struct hashing *node, const struct input *in, struct out *out)
{
    bool join = resp_word_is(in->order.verb, "join");
    const char *why = !join && !resp_word_is(in->order.verb, "leave")
                          ? client_handle_user_command(node, in, out)
                      : in->order.n > 0 ? "join and leave take no arguments"
                                        : request_join_or_leave(node, join, out);
    if (!why)
        return;
    Hashing__OrderRefused m = HASHING__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}

static void dispatch_input(struct hashing *node, const struct input *in, struct out *out)
{
    switch (in->kind) {
    case INPUT_START:
        on_start(node, out);
        break;
    case INPUT_MESSAGE:
        on_message(node, in, out);
        break;
    case INPUT_LINK:
        on_link(node, in, out);
        break;
    case INPUT_REQUEST:
        client_handle_request(node, in, out);
        break;
    case INPUT_DISCONNECT:
        connections_close(&node->connections, in->client.client);
        break;
    case INPUT_SETTINGS:
        apply_settings(node, in->settings);
        status_report_to_coordinator(node, out);
        break;
    case INPUT_ORDER:
        on_user_command(node, in, out);
        break;
    default:
        break;
    }
}

static bool has_pending_work(const struct hashing *node)
{
    return ring_change_is_pending(node) || node->n_requests > 0 || node->deferred ||
           node->replicating;
}

static void run_retry_timer(struct hashing *node, struct out *out)
{
    if (node->now >= node->retry_at) {
        node->retry_at = NSEC_NEVER;
        ring_change_retry(node, out);
        handoff_retry_stalled(node, out);
        client_retry_requests(node, out);
    }
    if (!has_pending_work(node))
        node->retry_at = NSEC_NEVER;
    else if (node->retry_at == NSEC_NEVER)
        node->retry_at = node->now + node->settings->again_ms * NSEC_PER_MS;
}

static void hashing_step(void *core, const struct input *in, struct out *out)
{
    struct hashing *node = core;
    node->now = in->now;
    if (in->kind == INPUT_SNAPSHOT || in->kind == INPUT_RECORD) {
        store_recover(node, in, out);
        return;
    }
    connections_free_retired(&node->connections);
    dispatch_input(node, in, out);
    while (node->ring_check_needed) {
        node->ring_check_needed = false;
        coordinator_update_ring(node, out);
    }
    series_send_due_requests(node, in, out);
    replication_advance(node, out);
    owner_retry_deferred(node, out);
    handoff_advance(node, out);
    run_retry_timer(node, out);
    store_snapshot_if_needed(node, out);
}

static nsec hashing_deadline(const void *core)
{
    const struct hashing *node = core;
    nsec all[] = {node->retry_at, handoff_deadline(node), bulk_command_deadline(node)};
    nsec due = NSEC_NEVER;
    for (size_t i = 0; node->started && i < sizeof all / sizeof all[0]; i++)
        due = all[i] < due ? all[i] : due;
    return due;
}

static void hashing_check(const void *core)
{
    const struct hashing *node = core;
    uint32_t keys = 0;
    CHECK(node->n_requests <= REQUESTS_MAX);
    for (uint32_t i = 0; i < node->store.n; i++)
        for (const struct entry *e = table_next(&node->store.pages[i], NULL); e;
             e = table_next(&node->store.pages[i], e)) {
            const struct stored_value stored = stored_value_from_entry(e);
            keys += stored.found && !(stored.flags & STORED_TOMBSTONE);
        }
    CHECK(keys == node->n_live_keys);
    table_check(&node->store);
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

/* Uses small log segments to speed up recovery, which reads each segment to its end. */
static void hashing_log_options(const ProtobufCMessage *settings, uint32_t log,
                                struct log_options *options)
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
    .additions = true,
    .defaults = hashing_defaults,
    .accept = validate_settings,
    .nodes_max = hashing_nodes_max,
    .log_options = hashing_log_options,
    .init = hashing_init,
    .step = hashing_step,
    .deadline = hashing_deadline,
    .view = hashing_view,
    .check = hashing_check,
};
