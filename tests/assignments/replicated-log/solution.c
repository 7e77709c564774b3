/* Each offset of each log is a key of lin-kv, and a send claims the first free one with cas. A
 * record never changes, so a node caches every record that it has seen. */
#include "../mistake.h"

enum { LOGS_MAX = 1024, OFFSETS_MAX = 256, CAS_TIMEOUT_MS = 60 };

static struct log {
    long long records[OFFSETS_MAX]; /* 0 if this node has not seen the record. */
    int end;                        /* All lower offsets are taken. */
} logs[LOGS_MAX];

/* A client's request, which is answered once all of its parts have finished. */
struct job {
    struct message *request;
    int parts;
    struct text result; /* The members of the reply's object, each after a comma. */
};

/* The work on one log. */
struct part {
    struct job *job;
    int log, offset, from;
};

static struct job *job_new(const struct message *request)
{
    struct job *job = orrery_resize(NULL, sizeof *job);
    *job = (struct job){.request = message_copy(request), .parts = 1};
    return job;
}

static struct part *part_new(struct job *job, struct json key, int offset)
{
    struct part *p = orrery_resize(NULL, sizeof *p);
    *p = (struct part){job, atoi(key.text + 1), offset, offset};
    job->parts++;
    return p;
}

static void finish(struct job *job)
{
    if (--job->parts > 0)
        return;
    const char *type = job->request->type, *members = job->result.data ? job->result.data + 1 : "";
    if (strcmp(type, "poll") == 0)
        node_reply(job->request, "{\"msgs\":{%s}}", members);
    else if (strcmp(type, "list_committed_offsets") == 0)
        node_reply(job->request, "{\"offsets\":{%s}}", members);
    else
        node_reply(job->request, "{%s}", members);
    free(job->request);
    free(job->result.data);
    free(job);
}

static void finish_part(struct part *p)
{
    finish(p->job);
    free(p);
}

static const char *slot_key(const struct part *p)
{
    static char key[2 * NAME_SIZE];
    snprintf(key, sizeof key, "\"log/%d/%d%s\"", p->log, p->offset,
             mistake("offsets-per-node") ? node.id : "");
    return key;
}

static void learn(const struct part *p, long long record)
{
    logs[p->log].records[p->offset] = record;
    if (logs[p->log].end <= p->offset)
        logs[p->log].end = p->offset + 1;
}

/* --- send --- */

static reply_fn on_claimed;

/* Expecting the record itself makes a retry succeed if the first attempt did. */
static void claim(struct part *p)
{
    long long msg = json_int(json_get(p->job->request->body, "msg"));
    if (mistake("write-instead-of-cas"))
        node_rpc("lin-kv", "write", NO_TIMEOUT, on_claimed, p, "{\"key\":%s,\"value\":%lld}",
                 slot_key(p), msg);
    else
        node_rpc("lin-kv", "cas", CAS_TIMEOUT_MS, on_claimed, p,
                 "{\"key\":%s,\"from\":%lld,\"to\":%lld,\"create_if_not_exists\":true}",
                 slot_key(p), msg, msg);
}

static void on_claimed(const struct message *reply, void *context)
{
    struct part *p = context;
    if (reply->error == ERROR_NONE) {
        learn(p, json_int(json_get(p->job->request->body, "msg")));
        text_add(&p->job->result, ",\"offset\":%d", p->offset);
        finish_part(p);
        return;
    }
    p->offset += reply->error == ERROR_PRECONDITION_FAILED || mistake("retry-appends-twice");
    claim(p);
}

static void on_send(const struct message *request)
{
    struct job *job = job_new(request);
    struct part *p = part_new(job, json_get(request->body, "key"), 0);
    p->offset = logs[p->log].end;
    claim(p);
    finish(job);
}

/* --- poll --- */

static reply_fn on_fetched;

static void fetch(struct part *p)
{
    const struct log *log = &logs[p->log];
    while (log->records[p->offset] || (mistake("poll-skips-gap") && p->offset < log->end))
        p->offset++;
    kv_read("lin-kv", slot_key(p), on_fetched, p);
}

static void on_fetched(const struct message *reply, void *context)
{
    struct part *p = context;
    if (reply->error == ERROR_NONE) {
        learn(p, json_int(json_get(reply->body, "value")));
        fetch(p);
        return;
    }
    text_add(&p->job->result, ",\"%d\":[", p->log);
    for (int offset = p->from, n = 0; offset < p->offset; offset++)
        if (logs[p->log].records[offset])
            text_add(&p->job->result, "%s[%d,%lld]", n++ ? "," : "", offset,
                     logs[p->log].records[offset]);
    text_add(&p->job->result, "]");
    finish_part(p);
}

static void on_poll(const struct message *request)
{
    struct job *job = job_new(request);
    for (struct json item = {0}; json_next(json_get(request->body, "offsets"), &item);) {
        struct json key = item;
        json_next(json_get(request->body, "offsets"), &item);
        fetch(part_new(job, key, (int)json_int(item)));
    }
    finish(job);
}

/* --- committed offsets --- */

static void on_offset(const struct message *reply, void *context)
{
    struct part *p = context;
    struct json value = json_get(reply->body, "value");
    if (value.length)
        text_add(&p->job->result, ",\"%d\":%.*s", p->log, JSON_ARG(value));
    finish_part(p);
}

static void on_commit(const struct message *request)
{
    struct job *job = job_new(request);
    for (struct json item = {0}; json_next(json_get(request->body, "offsets"), &item);) {
        struct part *p = part_new(job, item, 0);
        json_next(json_get(request->body, "offsets"), &item);
        node_rpc("lin-kv", "write", NO_TIMEOUT, on_offset, p,
                 "{\"key\":\"committed/%d\",\"value\":%.*s}", p->log, JSON_ARG(item));
    }
    finish(job);
}

static void on_list(const struct message *request)
{
    struct job *job = job_new(request);
    for (struct json key = {0}; json_next(json_get(request->body, "keys"), &key);) {
        struct part *p = part_new(job, key, 0);
        node_rpc("lin-kv", "read", NO_TIMEOUT, on_offset, p, "{\"key\":\"committed/%d\"}", p->log);
    }
    finish(job);
}

/* --- a log in one node's memory --- */

static void relay_reply(const struct message *reply, void *request)
{
    node_reply(request, "{\"offset\":%lld}", json_int(json_get(reply->body, "offset")));
    free(request);
}

/* The first node assigns all offsets, and stores each record without waiting for the result. */
static void write_behind(const struct message *request)
{
    const struct json key = json_get(request->body, "key"), msg = json_get(request->body, "msg");
    if (strcmp(node.id, node.ids[0]) != 0) {
        node_rpc(node.ids[0], "send", NO_TIMEOUT, relay_reply, message_copy(request),
                 "{\"key\":%.*s,\"msg\":%.*s}", JSON_ARG(key), JSON_ARG(msg));
        return;
    }
    struct part p = {.log = atoi(key.text + 1)};
    p.offset = logs[p.log].end;
    learn(&p, json_int(msg));
    node_rpc("lin-kv", "write", NO_TIMEOUT, NULL, NULL, "{\"key\":%s,\"value\":%.*s}", slot_key(&p),
             JSON_ARG(msg));
    node_reply(request, "{\"offset\":%d}", p.offset);
}

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    node_on("send", mistake("write-behind") ? write_behind : on_send);
    node_on("poll", on_poll);
    node_on("commit_offsets", on_commit);
    node_on("list_committed_offsets", on_list);
    return node_run();
}
