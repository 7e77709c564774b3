/* The entry points of a database node, and its settings. Nodes share nothing with each other. */
#include "core/settings.h"
#include "protocols/isolation/clients.h"
#include "protocols/isolation/schedule.h"
#include "schema_isolation.h"

enum { STEP_MS_MAX = 60000 };

struct isolation_node {
    struct runner runner;
    struct server server;
    nsec now;
};

static void open_database(struct database *db, const struct core_config *config)
{
    db->memory = db->locks.memory = config->memory;
    db->settings = (const Isolation__Settings *)config->settings;
    db->mode = db->settings->mode;
}

static void node_init(void *core, const struct core_config *config)
{
    struct isolation_node *node = core;
    open_database(&node->runner.db, config);
    open_database(&node->server.db, config);
    server_init(&node->server, config);
    node->runner.edition = config->edition;
    node->runner.next_step = NSEC_NEVER;
}

static void on_start(const struct isolation_node *node, struct out *out)
{
    Isolation__Opened event = ISOLATION__OPENED__INIT;
    event.mode = node->server.db.mode;
    out_trace(out, &event.base);
}

static void on_settings(struct isolation_node *node, const struct input *in, struct out *out)
{
    const Isolation__Settings *settings = (const Isolation__Settings *)in->settings;
    node->runner.db.settings = node->server.db.settings = settings;
    server_set_mode(&node->server, settings->mode, out);
    const nsec latest = in->now + settings->step_ms * NSEC_PER_MS;
    if (node->runner.next_step != NSEC_NEVER && node->runner.next_step > latest)
        node->runner.next_step = latest;
}

static Isolation__NodeView summarize(const struct database *db)
{
    Isolation__NodeView view = ISOLATION__NODE_VIEW__INIT;
    view.mode = db->mode;
    view.keys = db->n_rows;
    view.open = db->n_open;
    for (uint32_t i = 0; i < db->n_open; i++)
        view.waiting += txn_is_waiting(db->open[i]);
    return view;
}

static void node_step(void *core, const struct input *in, struct out *out)
{
    struct isolation_node *node = core;
    const Isolation__NodeView before = summarize(&node->server.db);
    node->now = in->now;
    connections_free_retired(&node->server.connections);
    if (in->kind == INPUT_START)
        on_start(node, out);
    else if (in->kind == INPUT_ORDER)
        runner_handle_command(&node->runner, in, out);
    else if (in->kind == INPUT_REQUEST)
        server_handle_request(&node->server, in, out);
    else if (in->kind == INPUT_DISCONNECT)
        server_handle_disconnect(&node->server, in->client.client, out);
    else if (in->kind == INPUT_SETTINGS)
        on_settings(node, in, out);
    runner_run_due(&node->runner, in->now, out);
    server_run(&node->server, out);
    const Isolation__NodeView after = summarize(&node->server.db);
    out->view_changed = after.mode != before.mode || after.keys != before.keys ||
                        after.open != before.open || after.waiting != before.waiting;
}

static nsec node_deadline(const void *core)
{
    const struct isolation_node *node = core;
    return server_has_work(&node->server) ? node->now : node->runner.next_step;
}

static void node_defaults(ProtobufCMessage *settings)
{
    ((Isolation__Settings *)settings)->step_ms = 20;
}

static bool node_accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Isolation__Settings *s = (const Isolation__Settings *)settings;
    return settings_within("step_ms", s->step_ms, 0, STEP_MS_MAX, why, size);
}

static void node_view(const void *core, struct out *out)
{
    const Isolation__NodeView view = summarize(&((const struct isolation_node *)core)->server.db);
    out_view(out, &view.base);
}

static void node_check(const void *core)
{
    const struct isolation_node *node = core;
    lock_table_check(&node->runner.db.locks);
    lock_table_check(&node->server.db.locks);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &isolation__opened__descriptor,        &isolation__scheduled__descriptor,
    &isolation__began__descriptor,         &isolation__read__descriptor,
    &isolation__wrote__descriptor,         &isolation__locked__descriptor,
    &isolation__unlocked__descriptor,      &isolation__waits__descriptor,
    &isolation__deadlock__descriptor,      &isolation__committed__descriptor,
    &isolation__aborted__descriptor,       &isolation__finished__descriptor,
    &isolation__order_refused__descriptor, NULL,
};
static const char *const orders[] = {"run", "continue", NULL};

const struct core_ops isolation_ops = {
    .name = "isolation",
    .summary = "transaction isolation: read committed, locking, snapshots and optimistic control",
    .usual_nodes = 1,
    .size = sizeof(struct isolation_node),
    .settings = &isolation__settings__descriptor,
    .view_type = &isolation__node_view__descriptor,
    .traces = traces,
    .orders = orders,
    .schema = schema_isolation,
    .clients = CLIENTS_RESP,
    .defaults = node_defaults,
    .accept = node_accept,
    .init = node_init,
    .step = node_step,
    .deadline = node_deadline,
    .view = node_view,
    .check = node_check,
};
