/* The entry points of the replicated register, its settings, and sets of replicas. */
#include "protocols/cap/cap.h"

#include "base/check.h"
#include "codec/resp.h"
#include "core/old_bugs.h"
#include "core/settings.h"
#include "machine/order.h"
#include "protocols/cap/state.h"
#include "schema_cap.h"

enum { CLIENTS_MAX = 10000, HOUR_MS = 3600 * 1000 };

/* --- Settings --- */

static void cap_defaults(ProtobufCMessage *settings)
{
    Cap__Settings *s = (Cap__Settings *)settings;
    s->timeout_ms = 500;
    s->again_ms = 500;
    s->primary = 3;
}

static bool validate_settings(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Cap__Settings *s = (const Cap__Settings *)settings;
    return settings_within("timeout_ms", s->timeout_ms, 1, HOUR_MS, why, size) &&
           settings_within("again_ms", s->again_ms, 1, HOUR_MS, why, size) &&
           settings_within("primary", s->primary, 1, REPLICAS_MAX, why, size);
}

/* Returns the maximum cluster size, including the client nodes. */
static uint32_t cap_nodes_max(const ProtobufCMessage *settings)
{
    (void)settings;
    return REPLICAS_MAX;
}

static void apply_settings(struct cap *replica, const ProtobufCMessage *settings)
{
    const Cap__Settings *s = replica->settings = (const Cap__Settings *)settings;
    replica->local_reads = replica->write_first = replica->wait_for_all = replica->tell_once =
        false;
    for (size_t i = 0; i < s->n_flaws; i++) {
        replica->local_reads |= s->flaws[i] == CAP__FLAW__LOCAL_READS;
        replica->write_first |= s->flaws[i] == CAP__FLAW__WRITE_FIRST;
        replica->wait_for_all |= s->flaws[i] == CAP__FLAW__WAIT_FOR_ALL;
        replica->tell_once |= s->flaws[i] == CAP__FLAW__TELL_ONCE;
    }
}

/* --- Sets of replicas --- */

/* Returns the set that contains only `node`, or the empty set if it is not a replica. */
replica_set replica_bit(const struct cap *replica, node_id node)
{
    for (uint32_t i = 0; i < replica->n_members; i++)
        if (replica->members[i] == node)
            return (replica_set)1 << i;
    return 0;
}

replica_set all_replicas(const struct cap *replica)
{
    return ((replica_set)1 << replica->n_members) - 1;
}

uint32_t count_voters(const struct cap *replica, replica_set set)
{
    uint32_t n = 0;
    for (set &= ((replica_set)1 << replica->n_voters) - 1; set; set &= set - 1)
        n++;
    return n;
}

/* Returns whether the set holds more than half of the voters. Any two majorities have at least
 * one replica in common. */
bool is_majority(const struct cap *replica, replica_set set)
{
    return count_voters(replica, set) > replica->n_voters / 2;
}

static void add_replica(struct cap *replica, node_id node)
{
    if (replica->n_members < REPLICAS_MAX)
        replica->members[replica->n_members++] = node;
}

/* --- Entry points --- */

static void cap_init(void *core, const struct core_config *config)
{
    static const struct mode_ops *const modes[] = {[CAP__WAY__SURE] = &mode_cp,
                                                   [CAP__WAY__ALWAYS] = &mode_ap,
                                                   [CAP__WAY__PRIMARY] = &mode_primary};
    struct cap *replica = core;
    apply_settings(replica, config->settings);
    replica->mode = modes[replica->settings->way];
    replica->self = config->self;
    for (uint32_t i = 0; i < config->n_members; i++)
        add_replica(replica, config->members[i]);
    replica->n_voters = config->n_founders < REPLICAS_MAX ? config->n_founders : REPLICAS_MAX;
    if (replica->mode == &mode_primary)
        replica->primary = replica->members[(replica->settings->primary < replica->n_voters
                                                 ? replica->settings->primary
                                                 : replica->n_voters) -
                                            1];
    replica->edition = config->edition;
    replica->connections = (struct connections){.memory = config->memory,
                                                .edition = config->edition,
                                                .limit = CLIENTS_MAX,
                                                .calls = cap_calls,
                                                .hint = "there are GET and SET"};
}

static bool handle_forwarded_write(struct cap *replica, const Cap__Pass *m, const struct input *in,
                                   struct out *out)
{
    if (m->key.len > KEY_MAX || m->value.len > VALUE_MAX)
        return false;
    primary_apply_forwarded_write(replica, m, in, out);
    return true;
}

/* Adopts the responder's value if it is newer. After a majority has responded, the local tag
 * (version and writer ID) is therefore at least as high as all of theirs. */
static bool handle_query_response(struct cap *replica, const Cap__Found *m, node_id from,
                                  struct out *out)
{
    bool empty = !m->copy || m->copy->number == 0;
    if (!empty && !register_merge(replica, m->copy, 0, from, out))
        return false;
    request_record_response(replica, m->call, from);
    return true;
}

/* Handles a message from another replica. Returns false if it is malformed. */
static bool dispatch_message(struct cap *replica, const struct input *in, struct out *out)
{
    node_id from = in->message.from;
    const Cap__Message *m =
        (const Cap__Message *)out_unpack(out, &cap__message__descriptor, in->message.body);
    switch (m ? (int)m->kind_case : 0) {
    case CAP__MESSAGE__KIND_ASK:
        query_respond(replica, m->ask, from, out);
        return true;
    case CAP__MESSAGE__KIND_FOUND:
        return handle_query_response(replica, m->found, from, out);
    case CAP__MESSAGE__KIND_NEWS:
        return replication_handle_value(replica, m->news, from, out);
    case CAP__MESSAGE__KIND_HAVE:
        replication_handle_ack(replica, m->have, from, out);
        return true;
    case CAP__MESSAGE__KIND_PASS:
        return handle_forwarded_write(replica, m->pass, in, out);
    case CAP__MESSAGE__KIND_PASSED:
        request_record_response(replica, m->passed->call, from);
        return true;
    }
    return false;
}

/* Runs `ask` as a client request. Like the other commands, it returns an error message or NULL. */
static const char *run_ask_command(struct cap *replica, const struct input *in, struct out *out)
{
    struct input request;
    if (!request_from_user_command(in, replica->last_user_request + 1, &request, out))
        return "expected a command, such as: ask SET x 1";
    replica->last_user_request++;
    client_handle_request(replica, &request, out);
    return NULL;
}

/* Makes every request that is waiting for other replicas time out in this step. */
static const char *run_timeout_command(struct cap *replica, const struct input *in)
{
    if (in->order.n > 0)
        return "timeout takes no arguments";
    if (replica->n_requests == 0)
        return "no request is waiting on this replica, so nothing can time out";
    for (uint32_t i = 0; i < replica->n_requests; i++)
        if (replica->requests[i].phase != PHASE_QUEUED)
            replica->requests[i].deadline = replica->now;
    return NULL;
}

/* Makes the retransmission timer of every value expire in this step, and repeats the queries that
 * still lack a quorum. */
static const char *run_sync_command(struct cap *replica, const struct input *in, struct out *out)
{
    if (in->order.n > 0)
        return "sync takes no arguments";
    for (uint32_t i = 0; i < replica->n_registers; i++)
        replica->registers[i].resend_at = replica->now;
    if (replays_bug(replica->edition, BUG_SYNC_SKIPS_QUERIES) || replica->mode != &mode_cp)
        return NULL;
    for (uint32_t i = 0; i < replica->n_requests && out_has_room(out); i++)
        if (replica->requests[i].phase == PHASE_QUERY)
            query_broadcast(replica, &replica->requests[i], out);
    return NULL;
}

/* Runs a user's command, and emits an event if it is rejected. */
static void on_user_command(struct cap *replica, const struct input *in, struct out *out)
{
    const char *why = resp_word_is(in->order.verb, "timeout") ? run_timeout_command(replica, in)
                      : resp_word_is(in->order.verb, "sync")  ? run_sync_command(replica, in, out)
                                                              : run_ask_command(replica, in, out);
    if (!why)
        return;
    Cap__OrderRefused m = CAP__ORDER_REFUSED__INIT;
    m.why = (char *)(uintptr_t)why;
    m.number = in->order.number;
    out_trace(out, &m.base);
}

/* Handles one input, and then advances the pending requests and resends unacknowledged values. */
static void cap_step(void *core, const struct input *in, struct out *out)
{
    struct cap *replica = core;
    replica->now = in->now;
    replica->wall_ns = in->wall_ns > 0 ? (uint64_t)in->wall_ns : 0;
    if (in->kind == INPUT_SNAPSHOT || in->kind == INPUT_RECORD) {
        replication_recover(replica, in, out);
        return;
    }
    connections_free_retired(&replica->connections);
    if (in->kind == INPUT_START) {
        replica->started = true;
        replica->last_request = out_random(out, UINT32_MAX);
        emit_recovered_values(replica, out);
    } else if (in->kind == INPUT_MESSAGE && replica_bit(replica, in->message.from)) {
        if (!dispatch_message(replica, in, out))
            out_violation(out, in->message.from, "a malformed message", in->message.body);
    } else if (in->kind == INPUT_LINK && in->link.reason == LINK_ADDED) {
        add_replica(replica, in->link.peer);
    } else if (in->kind == INPUT_REQUEST) {
        client_handle_request(replica, in, out);
    } else if (in->kind == INPUT_DISCONNECT) {
        connections_close(&replica->connections, in->client.client);
    } else if (in->kind == INPUT_SETTINGS) {
        apply_settings(replica, in->settings);
    } else if (in->kind == INPUT_ORDER) {
        on_user_command(replica, in, out);
    }
    requests_advance(replica, out);
    replication_resend_and_snapshot(replica, out);
}

static nsec cap_deadline(const void *core)
{
    const struct cap *replica = core;
    nsec due = replica->work_pending ? replica->now : NSEC_NEVER;
    for (uint32_t i = 0; i < replica->n_requests; i++)
        due = replica->requests[i].deadline < due ? replica->requests[i].deadline : due;
    for (uint32_t i = 0; i < replica->n_registers; i++)
        if (replica->registers[i].holders != all_replicas(replica) &&
            replica->registers[i].resend_at < due)
            due = replica->registers[i].resend_at;
    return replica->started ? due : NSEC_NEVER;
}

static void cap_view(const void *core, struct out *out)
{
    enum { REGISTERS_SHOWN = 64 };
    const struct cap *replica = core;
    Cap__Copy all[REGISTERS_SHOWN], *list[REGISTERS_SHOWN];
    Cap__NodeView m = CAP__NODE_VIEW__INIT;
    m.way = replica->settings->way;
    m.copies = list;
    for (; m.n_copies < replica->n_registers && m.n_copies < REGISTERS_SHOWN; m.n_copies++) {
        register_to_message(&replica->registers[m.n_copies], &all[m.n_copies]);
        list[m.n_copies] = &all[m.n_copies];
    }
    m.primary = replica->primary;
    m.calls = replica->n_requests;
    out_view(out, &m.base);
}

static void cap_check(const void *core)
{
    const struct cap *replica = core;
    CHECK(replica->n_requests <= REQUESTS_MAX && replica->n_registers <= REGISTERS_MAX);
    for (uint32_t i = 0; i < replica->n_registers; i++)
        CHECK(replica->registers[i].holders & replica_bit(replica, replica->self));
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &cap__asked__descriptor, &cap__answered__descriptor,      &cap__refused__descriptor,
    &cap__kept__descriptor,  &cap__order_refused__descriptor, NULL,
};
static const char *const logs[] = {"log", NULL};
static const char *const orders[] = {"ask", "timeout", "sync", NULL};

/* Uses small log segments to speed up recovery, which reads each segment to its end. */
static void cap_log_options(const ProtobufCMessage *settings, uint32_t log,
                            struct log_options *options)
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
    .defaults = cap_defaults,
    .accept = validate_settings,
    .nodes_max = cap_nodes_max,
    .log_options = cap_log_options,
    .additions = true,
    .init = cap_init,
    .step = cap_step,
    .deadline = cap_deadline,
    .view = cap_view,
    .check = cap_check,
};
