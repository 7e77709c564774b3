/* The ABD register (Attiya, Bar-Noy and Dolev, 1995). Every operation queries a majority for the
 * newest version, and then stores a version on a majority. A read stores the one that it found. */
#include "../mistake.h"

enum { TIMEOUT_MS = 800, SLEEP_MS = 180, MINUTE_MS = 60000 };

/* The value breaks ties between equal counters. Counter 0 stands for the initial null. */
struct version {
    long long counter, value;
    long long writer; /* Only the mistake reuses-version breaks ties with this. */
};

static struct version replica; /* Always durable. */

/* The operation that this node coordinates. It has one client, so it needs only one. */
static struct {
    struct message *client; /* NULL when there is no operation. */
    long long round, timer;
    bool storing;
    struct version newest;
    bool replied[NODES_MAX];
    int replies;
} op;

static struct version version_of(struct json body)
{
    return (struct version){json_int(json_get(body, "counter")), json_int(json_get(body, "value")),
                            json_int(json_get(body, "writer"))};
}

static bool is_newer(struct version a, struct version b)
{
    if (a.counter != b.counter || mistake("no-tie-break"))
        return a.counter > b.counter;
    return mistake("reuses-version") ? a.writer > b.writer : a.value > b.value;
}

static void send_version(const char *dest, const char *type, long long round, struct version v)
{
    node_send(dest, type, "{\"round\":%lld,\"counter\":%lld,\"value\":%lld,\"writer\":%lld}", round,
              v.counter, v.value, v.writer);
}

/* --- the replica --- */

static void on_query(const struct message *request)
{
    send_version(request->src, "query_ok", json_int(json_get(request->body, "round")), replica);
}

static void accept(const struct message *request)
{
    if (is_newer(version_of(request->body), replica))
        replica = version_of(request->body);
    node_send(request->src, "store_ok", "{\"round\":%.*s}",
              JSON_ARG(json_get(request->body, "round")));
}

static void on_durable(const struct message *reply, void *request)
{
    (void)reply;
    accept(request);
    free(request);
}

static void on_store(const struct message *request)
{
    if (is_newer(version_of(request->body), replica) && !mistake("no-disk")) {
        struct message *copy = message_copy(request);
        disk_append(copy->body.text, on_durable, copy);
    } else {
        accept(request);
    }
}

static void on_loaded(const struct message *reply, void *init)
{
    for (struct json record = {0}; json_next(json_get(reply->body, "values"), &record);)
        if (is_newer(version_of(record), replica))
            replica = version_of(record);
    /* Replies from before a restart must not match. */
    op.round = mistake("rounds-start-over") ? 0 : (long long)(node_random() * 1e9);
    node_reply(init, "{}");
    free(init);
}

static void on_init(const struct message *init)
{
    disk_load(on_loaded, message_copy(init));
}

/* --- the coordinator --- */

static struct version version_after(struct version v)
{
    return (struct version){v.counter + 1, version_of(op.client->body).value, atoi(node.id + 1)};
}

static void start_round(bool storing)
{
    op.round++;
    op.storing = storing;
    op.replies = 0;
    memset(op.replied, 0, sizeof op.replied);
    for (int i = 0; i < node.count; i++)
        if (storing)
            send_version(node.ids[i], "store", op.round, op.newest);
        else
            node_send(node.ids[i], "query", "{\"round\":%lld}", op.round);
}

static void end_operation(void)
{
    node_cancel(op.timer);
    free(op.client);
    op.client = NULL;
}

static void on_timeout(void *unused)
{
    (void)unused;
    bool definite = !op.storing || mistake("definite-error");
    node_reply_error(op.client, definite ? ERROR_TEMPORARILY_UNAVAILABLE : ERROR_TIMEOUT,
                     "no majority answered");
    end_operation();
}

static void answer_client(void *unused);

static void on_client(const struct message *request)
{
    if (op.client && mistake("continues-old-request")) {
        free(op.client);
        op.client = message_copy(request);
        return;
    }
    end_operation(); /* The client has given up on any earlier request. */
    op.client = message_copy(request);
    op.newest = (struct version){0};
    op.timer = node_after(mistake("patient") ? 2 * MINUTE_MS : TIMEOUT_MS, on_timeout, NULL);
    if (mistake("peer-timeout")) {
        node_cancel(op.timer);
        op.timer = node_after(MINUTE_MS, answer_client, NULL);
    }
    if (mistake("no-query") && strcmp(request->type, "write") == 0) {
        op.newest = version_after(replica);
        start_round(true);
    } else {
        start_round(false);
    }
}

static int quorum(void)
{
    int majority = mistake("half-is-enough") ? (node.count + 1) / 2 : node.count / 2 + 1;
    if (mistake("small-read-quorum") && !op.storing)
        return node.count - majority;
    return mistake("wait-for-all") ? node.count : majority;
}

static void answer_client(void *unused)
{
    (void)unused;
    if (strcmp(op.client->type, "write") == 0)
        node_reply(op.client, "{}");
    else if (op.newest.counter == 0)
        node_reply(op.client, "{\"value\":null}");
    else
        node_reply(op.client, "{\"value\":%lld}", op.newest.value);
    end_operation();
}

static void on_reply(const struct message *reply)
{
    int from = 0;
    while (strcmp(node.ids[from], reply->src) != 0)
        from++;
    if (!op.client || json_int(json_get(reply->body, "round")) != op.round ||
        (op.replied[from] && !mistake("reply-counted-twice")))
        return;
    op.replied[from] = true;
    struct version seen = op.storing ? op.newest : version_of(reply->body);
    if (is_newer(seen, op.newest))
        op.newest = seen;
    if (++op.replies < quorum())
        return;
    bool writes = strcmp(op.client->type, "write") == 0;
    if (!op.storing && writes)
        op.newest = version_after(op.newest);
    if (!op.storing && writes && (mistake("wall-versions") || mistake("uptime-versions")))
        op.newest.counter = mistake("wall-versions") ? node_wall() : node_now();
    if (!op.storing && (writes || !mistake("no-write-back"))) {
        start_round(true);
        if (mistake(writes ? "write-sleeps" : "write-back-sleeps")) {
            op.round++; /* The replies no longer match. */
            node_cancel(op.timer);
            op.timer = node_after(SLEEP_MS, answer_client, NULL);
        }
        return;
    }
    answer_client(NULL);
}

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    node_on("init", on_init);
    node_on("read", on_client);
    node_on("write", on_client);
    node_on("query", on_query);
    node_on("store", on_store);
    node_on("query_ok", on_reply);
    node_on("store_ok", on_reply);
    return node_run();
}
