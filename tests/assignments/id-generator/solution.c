/* An ID consists of the node's name, its incarnation and a counter. The node counts its
 * incarnations on disk, and it makes the new one durable before it answers any request. */
#include "../mistake.h"

static int incarnation, counter;
static long long start_ms;

static void started(const struct message *reply, void *init)
{
    (void)reply;
    node_reply(init, "{}");
    free(init);
}

/* Counts the incarnations in an ordinary file, by its length. */
static int count_in_file(void)
{
    FILE *file = fopen("starts", "a");
    fputc('.', file);
    const long length = ftell(file);
    fclose(file);
    return (int)length;
}

static void loaded(const struct message *reply, void *init)
{
    for (struct json value = {0}; json_next(json_get(reply->body, "values"), &value);)
        incarnation++;
    if (mistake("ordinary-file"))
        incarnation = count_in_file();
    disk_append("\"start\"", mistake("ready-before-sync") ? NULL : started, init);
    if (mistake("ready-before-sync"))
        started(NULL, init);
}

static void handle_init(const struct message *request)
{
    start_ms = node_wall();
    disk_load(loaded, message_copy(request));
}

/* Like a Snowflake ID, this is unique only if the clock never goes back. */
static void reply_with_time(const struct message *request)
{
    static long long last_ms;
    counter = node_wall() == last_ms ? counter + 1 : 0;
    last_ms = node_wall();
    node_reply(request, "{\"id\":\"%s-%lld-%d\"}", node.id, last_ms, counter);
}

static void handle_generate(const struct message *request)
{
    if (mistake("counter"))
        node_reply(request, "{\"id\":%d}", counter++);
    else if (mistake("name-and-counter"))
        node_reply(request, "{\"id\":\"%s-%d\"}", node.id, counter++);
    else if (mistake("name-and-clock"))
        reply_with_time(request);
    else if (mistake("uptime"))
        node_reply(request, "{\"id\":\"%s-%lld-%d\"}", node.id, node_now(), counter++);
    else if (mistake("start-time"))
        node_reply(request, "{\"id\":\"%s-%lld-%d\"}", node.id, start_ms, counter++);
    else if (mistake("one-block"))
        node_reply(request, "{\"id\":\"%s-%d\"}", node.id, 10000 * incarnation + counter++);
    else if (mistake("from-request"))
        node_reply(request, "{\"id\":\"%s-%lld\"}", request->src,
                   json_int(json_get(request->body, "msg_id")));
    else if (mistake("service"))
        node_timestamp(started, message_copy(request));
    else if (mistake("random"))
        node_reply(request, "{\"id\":\"%.0f\"}", node_random() * 1e15);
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
