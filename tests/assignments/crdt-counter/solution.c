/* A PN-counter (Shapiro et al., 2011). Each node counts its own increments and decrements in two
 * entries that only grow. Nodes exchange all entries, and merge them by taking the maximum. */
#include "../mistake.h"

enum { INTERVAL_MS = 400 };

static long long entries[2 * NODES_MAX]; /* The increments and the decrements of each node. */
static long long last_add_ms;

static void add(long long delta)
{
    size_t self = 0;
    while (!mistake("maximum-of-totals") && strcmp(node.ids[self], node.id) != 0)
        self++;
    if (delta >= 0 || mistake("one-vector"))
        entries[2 * self] += delta;
    else
        entries[2 * self + 1] -= delta;
}

static void send_state(void *context)
{
    struct text list = {0};
    (void)context;
    const long long idle_ms = node_now() - last_add_ms;
    if ((mistake("waits-for-silence") && idle_ms < 1500) ||
        (mistake("gives-up") && idle_ms > 15000))
        return;
    for (int i = 0; i < 2 * node.count; i++)
        text_add(&list, "%s%lld", i ? "," : "", entries[i]);
    for (int i = 0; i < node.peer_count; i++)
        node_send(node.peers[i], "state", "{\"entries\":[%s]}", list.data);
    free(list.data);
}

static void handle_state(const struct message *request)
{
    long long *own = entries;
    for (struct json entry = {0}; json_next(json_get(request->body, "entries"), &entry); own++) {
        const bool is_senders = strcmp(node.ids[(own - entries) / 2], request->src) == 0;
        if (json_int(entry) > *own || (is_senders && mistake("last-message-wins")))
            *own = json_int(entry);
    }
}

/* The mistake "resent-deltas" sends each addition until it is acknowledged, instead of the state.
 */
struct delivery {
    const char *peer;
    long long delta;
};

static void send_delta(const struct message *reply, void *context)
{
    struct delivery *d = context;
    if (reply && reply->error == ERROR_NONE)
        free(d);
    else
        node_rpc(d->peer, "delta", INTERVAL_MS, send_delta, d, "{\"delta\":%lld}", d->delta);
}

static void handle_add(const struct message *request)
{
    long long delta = json_int(json_get(request->body, "delta"));
    bool forward = mistake("resent-deltas") && strcmp(request->type, "add") == 0;
    add(delta);
    last_add_ms = node_now();
    for (int i = 0; forward && i < node.peer_count; i++) {
        struct delivery *d = orrery_resize(NULL, sizeof *d);
        *d = (struct delivery){node.peers[i], delta};
        send_delta(NULL, d);
    }
    node_reply(request, "{}");
}

static void handle_read(const struct message *request)
{
    long long value = 0;
    for (size_t i = 0; i < (size_t)node.count; i++)
        value += entries[2 * i] - entries[2 * i + 1];
    node_reply(request, "{\"value\":%lld}", value);
}

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    node_on("add", handle_add);
    node_on("delta", handle_add);
    node_on("read", handle_read);
    node_on("state", handle_state);
    if (!mistake("resent-deltas"))
        node_every(INTERVAL_MS, send_state, NULL);
    return node_run();
}
