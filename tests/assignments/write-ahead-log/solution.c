/* A write takes effect, and is acknowledged, only once its record is durable. The disk confirms
 * records in the order of the log, so a replay arrives at the same state. */
#include "../mistake.h"

enum { KEYS_MAX = 1000 };

static long long values[KEYS_MAX];
static bool written[KEYS_MAX];

static size_t key_of(struct json body)
{
    return (size_t)json_int(json_get(body, "key")) % KEYS_MAX;
}

static void apply(struct json record)
{
    if (mistake("no-overwrite") && written[key_of(record)])
        return;
    values[key_of(record)] = json_int(json_get(record, "value"));
    written[key_of(record)] = true;
}

static void appended(const struct message *reply, void *context)
{
    struct message *request = context;
    (void)reply;
    if (!mistake("reply-before-sync") && !mistake("read-unsynced"))
        apply(request->body);
    if (!mistake("reply-before-sync"))
        node_reply(request, "{}");
    free(request);
}

static void slept(void *request)
{
    appended(NULL, request);
}

static void copy_file(const char *mode)
{
    FILE *file = fopen("store", mode);
    for (size_t key = 0; file && key < 10; key++)
        if (*mode == 'w')
            fprintf(file, "%lld\n", values[key]);
        else
            written[key] = fscanf(file, "%lld", &values[key]) == 1 && values[key] != 0;
    if (file)
        fclose(file);
}

static void handle_write(const struct message *request)
{
    struct message *copy = message_copy(request);
    if (mistake("ordinary-file")) {
        if (mistake("also-appends"))
            disk_append("{\"key\":999}", NULL, NULL);
        appended(NULL, copy);
        copy_file("w");
        return;
    }
    disk_append(copy->body.text, mistake("sleeps") ? NULL : appended, copy);
    if (mistake("sleeps"))
        node_after(950, slept, copy);
    if (mistake("two-records"))
        disk_append(copy->body.text, NULL, NULL);
    if (mistake("reply-before-sync") || mistake("read-unsynced"))
        apply(request->body);
    if (mistake("reply-before-sync"))
        node_reply(request, "{}");
}

static void handle_read(const struct message *request)
{
    if (written[key_of(request->body)])
        node_reply(request, "{\"value\":%lld}", values[key_of(request->body)]);
    else
        node_reply(request, "{\"value\":null}");
}

static void loaded(const struct message *reply, void *init)
{
    struct json records = json_get(reply->body, "values");
    int remaining = 0;
    for (struct json record = {0}; json_next(records, &record);)
        remaining++;
    for (struct json record = {0}; json_next(records, &record); remaining--) {
        if (mistake("replays-tail") && remaining > 200)
            continue;
        if (!mistake("first-record-wins") || !written[key_of(record)])
            apply(record);
    }
    if (!mistake("ready-before-load"))
        node_reply(init, "{}");
    free(init);
}

static void handle_init(const struct message *request)
{
    disk_load(loaded, message_copy(request));
    if (mistake("ready-before-load"))
        node_reply(request, "{}");
    if (mistake("ordinary-file"))
        copy_file("r");
}

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    if (!mistake("no-replay"))
        node_on("init", handle_init);
    node_on("write", handle_write);
    node_on("read", handle_read);
    return node_run();
}
