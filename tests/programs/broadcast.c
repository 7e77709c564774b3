/* A broadcast node that floods each new value to its neighbors and retries until they acknowledge
 * it. With the argument "no-retry", it sends each value once, so a partition loses values. */
#include "../../starters/c/orrery.h"

enum { VALUES_MAX = 1 << 20 };

struct delivery {
    char dest[NAME_SIZE];
    long long value;
};

static bool retry = true, seen[VALUES_MAX];
static struct text values;
static char neighbors[NODES_MAX][NAME_SIZE];
static int neighbor_count;

static void deliver(const struct message *reply, void *context)
{
    struct delivery *d = context;
    if (reply && reply->error == ERROR_NONE)
        free(d);
    else
        node_rpc(d->dest, "broadcast", 500, deliver, d, "{\"message\":%lld}", d->value);
}

static void forward(const char *dest, long long value)
{
    if (!retry) {
        node_send(dest, "broadcast", "{\"message\":%lld}", value);
        return;
    }
    struct delivery *d = orrery_resize(NULL, sizeof *d);
    memcpy(d->dest, dest, NAME_SIZE);
    d->value = value;
    deliver(NULL, d);
}

static void broadcast(const struct message *request)
{
    long long value = json_int(json_get(request->body, "message"));
    if (value < 0 || value >= VALUES_MAX) {
        node_reply_error(request, ERROR_MALFORMED_REQUEST, "the value is out of range");
        return;
    }
    if (!seen[value]) {
        seen[value] = true;
        text_add(&values, "%s%lld", values.length ? "," : "", value);
        for (int i = 0; i < neighbor_count; i++)
            if (strcmp(neighbors[i], request->src) != 0)
                forward(neighbors[i], value);
    }
    node_reply(request, "{}");
}

static void read_values(const struct message *request)
{
    node_reply(request, "{\"messages\":[%s]}", values.length ? values.data : "");
}

static void topology(const struct message *request)
{
    struct json names = json_get(json_get(request->body, "topology"), node.id);
    neighbor_count = 0;
    for (struct json name = {0}; json_next(names, &name);)
        json_string(name, neighbors[neighbor_count++], NAME_SIZE);
    node_reply(request, "{}");
}

int main(int argc, char **argv)
{
    retry = argc < 2 || strcmp(argv[1], "no-retry") != 0;
    node_on("topology", topology);
    node_on("broadcast", broadcast);
    node_on("read", read_values);
    return node_run();
}
