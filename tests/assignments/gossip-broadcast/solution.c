/* Each node keeps its values in the order of arrival, and remembers how many of them each neighbor
 * has acknowledged. It sends the rest in batches, and repeats a batch until it is acknowledged. */
#include "../mistake.h"

enum { VALUES_MAX = 1 << 16, BATCH_MAX = 100, DELAY_MS = 50, TIMEOUT_MS = 1000 };

struct neighbor {
    char name[NAME_SIZE];
    int acknowledged, sent, attempts;
    bool busy; /* A batch is scheduled or in flight. */
};

static struct neighbor neighbors[NODES_MAX];
static int neighbor_count, value_count;
static long long values[VALUES_MAX];
static bool known[VALUES_MAX];

/* Returns the values in this range as JSON, without brackets. The next call overwrites them. */
static const char *list_values(int from, int to)
{
    static struct text list;
    list.length = 0;
    for (int i = from; i < to; i++)
        text_add(&list, "%s%lld", i > from ? "," : "", values[i]);
    return list.length ? list.data : "";
}

static reply_fn batch_ended;

static void send_batch(void *context)
{
    struct neighbor *n = context;
    if (mistake("recent-only") && n->acknowledged < value_count - BATCH_MAX)
        n->acknowledged = value_count - BATCH_MAX;
    n->sent = value_count < n->acknowledged + BATCH_MAX ? value_count : n->acknowledged + BATCH_MAX;
    if (mistake("no-batching"))
        n->sent = n->acknowledged + 1;
    n->attempts++;
    node_rpc(n->name, "gossip", TIMEOUT_MS, batch_ended, n, "{\"values\":[%s]}",
             list_values(n->acknowledged, n->sent));
}

static void schedule_batches(void)
{
    for (struct neighbor *n = neighbors; n < neighbors + neighbor_count; n++)
        if (!n->busy && n->acknowledged < value_count) {
            n->busy = true;
            node_after(DELAY_MS, send_batch, n);
        }
}

static void batch_ended(const struct message *reply, void *context)
{
    struct neighbor *n = context;
    if (reply->error == ERROR_NONE || mistake("no-retry") ||
        (mistake("limited-retries") && n->attempts == 10) ||
        (mistake("many-retries") && n->attempts == 45)) {
        n->acknowledged = n->sent;
        n->attempts = 0;
    }
    n->busy = false;
    schedule_batches();
}

static void learn(long long value)
{
    if (value < 0 || value >= VALUES_MAX || value_count == VALUES_MAX ||
        (known[value] && !mistake("no-deduplication")))
        return;
    known[value] = true;
    values[value_count++] = value;
    schedule_batches();
}

static void handle_broadcast(const struct message *request)
{
    learn(json_int(json_get(request->body, "message")));
    node_reply(request, "{}");
}

static void handle_gossip(const struct message *request)
{
    struct json batch = json_get(request->body, "values");
    for (struct json value = {0}; json_next(batch, &value);)
        learn(json_int(value));
    node_reply(request, "{}");
}

static void handle_read(const struct message *request)
{
    static int reads;
    const bool forgets = mistake("forgets-briefly") && ++reads == 5;
    node_reply(request, "{\"messages\":[%s]}", list_values(forgets, value_count));
}

static void handle_topology(const struct message *request)
{
    struct json names = json_get(json_get(request->body, "topology"), node.id);
    for (struct json name = {0}; json_next(names, &name);)
        json_string(name, neighbors[neighbor_count++].name, NAME_SIZE);
    node_reply(request, "{}");
}

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    node_on("topology", handle_topology);
    node_on("broadcast", handle_broadcast);
    node_on("gossip", handle_gossip);
    node_on("read", handle_read);
    return node_run();
}
