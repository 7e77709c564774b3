/* Ricart and Agrawala's lock (1981). A node asks all peers for permission, and a peer defers its
 * reply while it holds the lock or has an earlier request of its own. */
#include "../mistake.h"

static long long clock_time, my_ts;
static struct message *client; /* From `lock` until `unlock`. */
static int missing;            /* The permissions that have not arrived yet. */
static char deferred[NODES_MAX][NAME_SIZE];
static int n_deferred;

static void on_lock(const struct message *request)
{
    free(client);
    client = message_copy(request);
    my_ts = mistake("wall-clock") ? node_wall() : ++clock_time;
    missing = node.peer_count;
    for (int i = 0; i < node.peer_count; i++)
        node_send(node.peers[i], "request", "{\"ts\":%lld}", my_ts);
    if (missing == 0)
        node_reply(client, "{}");
}

static bool goes_before(long long ts, const char *peer)
{
    if (my_ts != ts)
        return my_ts < ts;
    return mistake("ties-wait") || (!mistake("ties-yield") && strcmp(node.id, peer) < 0);
}

static void on_request(const struct message *request)
{
    long long ts = json_int(json_get(request->body, "ts"));
    if (ts > clock_time && !mistake("clock-not-raised"))
        clock_time = ts;
    if (client && (missing == 0 || goes_before(ts, request->src)) && n_deferred < NODES_MAX)
        strcpy(deferred[n_deferred++], request->src);
    else
        node_send(request->src, "permit", "{}");
}

static void on_permit(const struct message *permit)
{
    (void)permit;
    if (client && --missing == 0)
        node_reply(client, "{}");
}

static void on_unlock(const struct message *request)
{
    for (int i = 0; i < n_deferred && !mistake("deferred-forgotten"); i++)
        node_send(deferred[i], "permit", "{}");
    n_deferred = 0;
    free(client);
    client = NULL;
    node_reply(request, "{}");
}

#include "alternatives.h"

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    node_on("lock", on_lock);
    node_on("request", on_request);
    node_on("permit", on_permit);
    node_on("unlock", on_unlock);
    choose_alternative();
    return node_run();
}
