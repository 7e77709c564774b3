/* Each node sends heartbeats to its peers, and suspects a peer that has been silent for too long.
 */
#include "../mistake.h"

enum { INTERVAL_MS = 80, TIMEOUT_MS = 1200 };

static long long heard_ms[NODES_MAX]; /* By the index in node.peers. */
static bool suspected[NODES_MAX], ever_heard[NODES_MAX];

static long long clock_ms(void)
{
    return mistake("wall-clock") ? node_wall() : node_now();
}

static void hear(const struct message *m)
{
    for (int i = 0; i < node.peer_count; i++)
        if (strcmp(node.peers[i], m->src) == 0) {
            heard_ms[i] = mistake("senders-clock") ? json_int(json_get(m->body, "at")) : clock_ms();
            ever_heard[i] = true;
        }
}

static void handle_heartbeat(const struct message *request)
{
    hear(request);
    node_reply(request, "{}");
}

static void answered(const struct message *reply, void *context)
{
    (void)context;
    hear(reply);
}

static void send_heartbeats(void *context)
{
    for (int i = 0; i < node.peer_count && !mistake("no-peers"); i++)
        if (mistake("ping"))
            node_rpc(node.peers[i], "heartbeat", 500, answered, context, "{}");
        else
            node_send(node.peers[i], "heartbeat", "{\"at\":%lld}", clock_ms());
}

static void handle_suspects(const struct message *request)
{
    long long timeout_ms = mistake("two-beats")      ? 2 * INTERVAL_MS
                           : mistake("long-timeout") ? 2000
                                                     : TIMEOUT_MS;
    struct text names = {0};
    for (int i = 0; i < node.peer_count; i++) {
        bool silent = clock_ms() - heard_ms[i] > timeout_ms &&
                      (ever_heard[i] || !mistake("unheard-is-alive"));
        suspected[i] = silent || (suspected[i] && mistake("never-forgives"));
        if (suspected[i])
            text_add(&names, "%s\"%s\"", names.length ? "," : "", node.peers[i]);
    }
    node_reply(request, "{\"suspects\":[%s]}", names.length ? names.data : "");
    free(names.data);
}

static void handle_init(const struct message *request)
{
    for (int i = 0; i < node.peer_count; i++)
        heard_ms[i] = clock_ms() + (mistake("long-grace-period") ? 2000 : 0);
    node_every(mistake("too-many-heartbeats") ? 30
               : mistake("ping")              ? 100
                                              : INTERVAL_MS,
               send_heartbeats, NULL);
    node_reply(request, "{}");
}

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    node_on("init", handle_init);
    node_on("heartbeat", handle_heartbeat);
    node_on("suspects", handle_suspects);
    return node_run();
}
