/* The same node as ids.py. */
#include "../../starters/c/orrery.h"

static bool use_disk;
static int starts, counter;

/* Each reply starts the next step of the initialization. */
static void initialize(const struct message *reply, void *request)
{
    char key[NAME_SIZE + 2];
    snprintf(key, sizeof key, "\"%s\"", node.id);
    if (strcmp(reply->type, "init") == 0) {
        kv_write("lin-kv", key, "1", initialize, request);
    } else if (strcmp(reply->type, "write_ok") == 0) {
        kv_cas("lin-kv", key, "1", "2", false, initialize, request);
    } else if (strcmp(reply->type, "cas_ok") == 0) {
        kv_read("lin-kv", key, initialize, request);
    } else if (json_int(json_get(reply->body, "value")) == 2) {
        node_timestamp(initialize, request);
    } else if (strcmp(reply->type, "ts_ok") == 0) {
        node_event("started", "{\"wall\":%lld,\"random\":%f}", node_wall(), node_random());
        disk_load(initialize, request);
    } else if (strcmp(reply->type, "load_ok") == 0 && use_disk) {
        struct json values = json_get(reply->body, "values");
        for (struct json value = {0}; json_next(values, &value);)
            starts++;
        disk_append("\"start\"", initialize, request);
    } else if (strcmp(reply->type, use_disk ? "append_ok" : "load_ok") == 0) {
        node_reply(request, "{}");
        free(request);
    } else {
        abort();
    }
}

static void never(void *context)
{
    (void)context;
    abort();
}

static void init(const struct message *request)
{
    node_cancel(node_after(0, never, NULL));
    initialize(request, message_copy(request));
}

static void answer(void *request)
{
    node_reply(request, "{\"id\":[\"%s\",%d,%d]}", node.id, starts, counter++);
    free(request);
}

static void generate(const struct message *request)
{
    node_after(1, answer, message_copy(request));
}

static void show(void *context)
{
    (void)context;
    node_state("{\"now\":%lld}", node_now());
}

int main(int argc, char **argv)
{
    use_disk = argc < 2 || strcmp(argv[1], "no-disk") != 0;
    node_on("init", init);
    node_on("generate", generate);
    node_every(1000, show, NULL);
    return node_run();
}
