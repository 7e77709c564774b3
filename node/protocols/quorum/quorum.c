/* The entry points of the quorum protocol, and the choice of replicas. */
#include "protocols/quorum/quorum.h"

#include "base/check.h"
#include "base/hash.h"
#include "codec/resp.h"
#include "core/old_bugs.h"
#include "protocols/quorum/state.h"
#include "schema_quorum.h"

enum { CLIENTS_MAX = 10000, PAGES = 16 };

void *quorum_alloc(struct quorum *node, size_t size)
{
    void *at = memory_alloc(node->memory, size);
    CHECK(at); /* quorum_has_memory() keeps half of the memory in reserve. */
    return at;
}

bool quorum_has_memory(const struct quorum *node)
{
    return node->memory->used < node->memory->limit / 2 &&
           node->store.bytes + node->hints.bytes < STORE_BYTES_MAX;
}

/* Returns the node's index in `members`, or n_members if it is unknown. */
uint32_t quorum_member_index(const struct quorum *node, node_id id)
{
    uint32_t i = 0;
    while (i < node->n_members && node->members[i] != id)
        i++;
    return i;
}

static bool list_contains(const struct replica_list *list, node_id id)
{
    for (uint32_t i = 0; i < list->n; i++)
        if (list->all[i] == id)
            return true;
    return false;
}

/* Returns the replica sets (current, former or both) that a node belongs to when keys have `n`
 * replicas, as a bit mask. */
uint8_t quorum_replica_sets(const struct quorum *node, node_id id, uint32_t n)
{
    const struct replica_list *current = &node->settings.replicas;
    bool is_current =
        current->n == n ? list_contains(current, id) : quorum_member_index(node, id) < n;
    return (uint8_t)((is_current ? SET_CURRENT : 0) |
                     (list_contains(&node->settings.former, id) ? SET_FORMER : 0));
}

/* Applies new settings. `resend_ns` never grows, because a tombstone may already have expired under
 * the shorter value. */
static void apply_settings(struct quorum *node, const ProtobufCMessage *settings)
{
    quorum_settings_read(&node->settings, settings);
    if (node->resend_ns == 0 || node->settings.hint_window_ns / 2 < node->resend_ns)
        node->resend_ns = node->settings.hint_window_ns / 2;
}

static void add_member(struct quorum *node, node_id id)
{
    if (node->n_members < MEMBERS_MAX)
        node->members[node->n_members++] = id;
}

static void quorum_init(void *core, const struct core_config *config)
{
    struct quorum *node = core;
    node->memory = config->memory;
    node->edition = config->edition;
    node->self = config->self;
    for (uint32_t i = 0; i < config->n_members; i++)
        add_member(node, config->members[i]);
    node->connections =
        (struct connections){.memory = config->memory,
                             .edition = config->edition,
                             .limit = CLIENTS_MAX,
                             .calls = quorum_calls,
                             .hint = "this store supports GET, SET, DEL and SIBLINGS"};
    node->requests_deadline = NSEC_NEVER;
    table_init(&node->store, config->memory, PAGES);
    table_init(&node->own_versions, config->memory, PAGES);
    table_init(&node->hints, config->memory, 1);
    apply_settings(node, config->settings);
}

/* Passes a message to the replica or the coordinator on this node. */
void quorum_dispatch_message(struct quorum *node, const Quorum__Message *m, node_id from,
                             nsec received_at, struct out *out)
{
    switch ((int)m->kind_case) {
    case QUORUM__MESSAGE__KIND_STORE:
        replica_handle_store(node, m->store, from, received_at, out);
        break;
    case QUORUM__MESSAGE__KIND_DONE:
        coordinator_handle_store_ack(node, m->done, from, out);
        break;
    case QUORUM__MESSAGE__KIND_FETCH:
        replica_handle_fetch(node, m->fetch, from, out);
        break;
    case QUORUM__MESSAGE__KIND_FOUND:
        coordinator_handle_read_response(node, m->found, from, out);
        break;
    case QUORUM__MESSAGE__KIND_FORGET:
        replica_drop_tombstone(node, m->forget, out);
        break;
    case QUORUM__MESSAGE__KIND_TURN:
        trial_accept_from_writer(node, m->turn, from);
        break;
    }
}

/* Handles a message after any injected latency. A Forget message always waits for the tombstone's
 * grace period, which coordinator_versions.c explains. */
static void on_message(struct quorum *node, const struct input *in, struct out *out)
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
        delay = node->settings.hint_window_ns + node->settings.hint_window_ns / 2;
    else if (m->kind_case == QUORUM__MESSAGE__KIND_STORE ||
             m->kind_case == QUORUM__MESSAGE__KIND_FETCH)
        delay = latency_sample(node, m->kind_case == QUORUM__MESSAGE__KIND_STORE, out);
    if (delay > 0 && quorum_has_memory(node))
        delayed_enqueue(node, node->now + delay, from, false, in->message.body);
    else if (m->kind_case != QUORUM__MESSAGE__KIND_FORGET)
        quorum_dispatch_message(node, m, from, node->now, out);
}

/* Returns an error message, or NULL on success. */
static const char *run_user_command(struct quorum *node, const struct input *in, struct out *out)
{
    if (resp_word_is(in->order.verb, "ask"))
        return client_handle_ask_command(node, in, out);
    if (resp_word_is(in->order.verb, "timeout"))
        return coordinator_handle_timeout_command(node, in);
    if (resp_word_is(in->order.verb, "race"))
        return trials_start_concurrent(node, in);
    return trials_start_series(node, in);
}

/* Runs a user's command, and emits an event if it is rejected. */
static void on_user_command(struct quorum *node, const struct input *in, struct out *out)
{
    const char *why = run_user_command(node, in, out);
    if (!why)
        return;
    Quorum__OrderRefused m = QUORUM__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}

static void on_link(struct quorum *node, node_id peer, bool up)
{
    uint32_t index = quorum_member_index(node, peer);
    if (index == node->n_members)
        return;
    node->link_down[index] = !up;
    if (up)
        node->handoff_at = node->now;
}

/* Draws a random incarnation. The clock and the log position are mixed in, so it also differs
 * between runs that use the same seed and disk. */
uint32_t quorum_new_incarnation(const struct quorum *node, int64_t wall_ns, struct out *out)
{
    uint64_t drawn = hash_word(out_random(out, UINT32_MAX), (uint64_t)wall_ns);
    return node->settings.reuse_actor
               ? 1
               : 1 + (uint32_t)(hash_word(drawn, node->last_lsn) % UINT32_MAX);
}

static void dispatch_input(struct quorum *node, const struct input *in, struct out *out)
{
    switch (in->kind) {
    case INPUT_START:
        node->started = true;
        node->incarnation = quorum_new_incarnation(node, in->wall_ns, out);
        break;
    case INPUT_MESSAGE:
        on_message(node, in, out);
        break;
    case INPUT_LINK:
        if (in->link.reason == LINK_ADDED)
            add_member(node, in->link.peer);
        on_link(node, in->link.peer, in->link.up);
        break;
    case INPUT_REQUEST:
        client_handle_request(node, in, out);
        break;
    case INPUT_DISCONNECT:
        connections_close(&node->connections, in->client.client);
        break;
    case INPUT_SETTINGS:
        apply_settings(node, in->settings);
        out->view_changed |= !replays_bug(node->edition, BUG_STALE_REPLICA_VIEW);
        break;
    case INPUT_ORDER:
        on_user_command(node, in, out);
        break;
    default:
        break;
    }
}

static void quorum_step(void *core, const struct input *in, struct out *out)
{
    struct quorum *node = core;
    node->now = in->now;
    if (in->kind == INPUT_SNAPSHOT || in->kind == INPUT_RECORD) {
        replica_recover(node, in, out);
        return;
    }
    connections_free_retired(&node->connections);
    dispatch_input(node, in, out);
    delayed_deliver_due(node, out);
    coordinator_run_timers(node, out);
    trials_run_due(node, out);
    hints_deliver(node, out);
    replica_snapshot_if_needed(node, out);
}

static nsec quorum_deadline(const void *core)
{
    const struct quorum *node = core;
    nsec all[] = {node->requests_deadline, trials_deadline(node), hints_deadline(node),
                  node->delayed ? node->delayed->due : NSEC_NEVER};
    nsec due = NSEC_NEVER;
    for (size_t i = 0; node->started && i < sizeof all / sizeof all[0]; i++)
        due = all[i] < due ? all[i] : due;
    return due;
}

static void quorum_check(const void *core)
{
    const struct quorum *node = core;
    uint32_t n = 0, queued = 0;
    for (int replied = 0; replied < 2; replied++)
        for (const struct client_request *request = node->lists[replied].oldest; request;
             request = request->newer, n++) {
            CHECK(request->replied == (replied == 1));
            CHECK(!request->newer || request->newer->older == request);
            CHECK(request_find(node, request->number) == request);
            queued += request->phase == PHASE_QUEUED;
        }
    CHECK(n == node->n_requests && queued == node->n_queued);
    for (const struct delayed_message *delayed = node->delayed; delayed && delayed->next;
         delayed = delayed->next)
        CHECK(delayed->due <= delayed->next->due);
    table_check(&node->store);
    table_check(&node->hints);
    table_check(&node->own_versions);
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
static const char *const orders[] = {"ask", "race", "series", "timeout", NULL};

/* Uses small log segments to speed up recovery, which reads each segment to its end. */
static void quorum_log_options(const ProtobufCMessage *settings, uint32_t log,
                               struct log_options *options)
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
    .accept = quorum_validate_settings,
    .log_options = quorum_log_options,
    .additions = true,
    .init = quorum_init,
    .step = quorum_step,
    .deadline = quorum_deadline,
    .view = quorum_view,
    .check = quorum_check,
};
