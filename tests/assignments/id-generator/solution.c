/* An ID consists of the node's name, its incarnation and a counter. The node counts its
 * incarnations on disk, and it makes the new one durable before it answers any request. */
#include "../mistake.h"

static int incarnation, counter;

static void started(const struct message *reply, void *init)
{
    (void)reply;
    node_reply(init, "{}");
    free(init);
}

static void loaded(const struct message *reply, void *init)
{
    for (struct json value = {0}; json_next(json_get(reply->body, "values"), &value);)
        incarnation++;
    disk_append("\"start\"", started, init);
}

static void handle_init(const struct message *request)
{
    disk_load(loaded, message_copy(request));
}

static void handle_generate(const struct message *request)
{
    static long long last_ms;
    last_ms = node_wall() > last_ms ? node_wall() : last_ms + 1;
    if (mistake("counter"))
        node_reply(request, "{\"id\":%d}", counter++);
    else if (mistake("name-and-counter"))
        node_reply(request, "{\"id\":\"%s-%d\"}", node.id, counter++);
    else if (mistake("name-and-clock"))
        node_reply(request, "{\"id\":\"%s-%lld\"}", node.id, last_ms);
    else
        node_reply(request, "{\"id\":\"%s-%d-%d\"}", node.id, incarnation, counter++);
}

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    node_on("init", handle_init);
    node_on("generate", handle_generate);
    return node_run();
}
