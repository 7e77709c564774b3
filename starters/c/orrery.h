/* A small library for writing a node that runs under Orrery or Maelstrom. Include it first, in one
 * source file.
 *
 *     static void echo(const struct message *request)
 *     {
 *         node_reply(request, "{\"echo\":%.*s}", JSON_ARG(json_get(request->body, "echo")));
 *     }
 *
 *     int main(void)
 *     {
 *         node_on("echo", echo);
 *         return node_run();
 *     }
 *
 * A body is a JSON object that you write with a printf format. The library adds "type", "msg_id"
 * and "in_reply_to". All callbacks run on one thread, and times are in milliseconds. */
#ifndef ORRERY_H
#define ORRERY_H

#ifndef _DEFAULT_SOURCE
#define _DEFAULT_SOURCE
#endif
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define PRINTF_LIKE(at) __attribute__((format(printf, at, (at) + 1)))
#define JSON_ARG(value) (value).length, (value).text /* Prints a struct json with "%.*s". */

enum { NAME_SIZE = 64, NODES_MAX = 256, HANDLERS_MAX = 128, NO_TIMEOUT = -1 };

enum {
    ERROR_NONE = -1,
    /* After these two errors, the operation may or may not have taken effect. */
    ERROR_TIMEOUT = 0,
    ERROR_CRASH = 13,
    /* These errors promise that the operation did not take effect and never will. */
    ERROR_NOT_SUPPORTED = 10,
    ERROR_TEMPORARILY_UNAVAILABLE = 11,
    ERROR_MALFORMED_REQUEST = 12,
    ERROR_ABORT = 14,
    ERROR_KEY_DOES_NOT_EXIST = 20,
    ERROR_KEY_ALREADY_EXISTS = 21,
    ERROR_PRECONDITION_FAILED = 22,
    ERROR_TXN_CONFLICT = 30,
};

/* The text of one JSON value inside a message. A missing value has length 0. */
struct json {
    const char *text;
    int length;
};

/* A string that grows. Start with {0}, and free `data` when you are done. */
struct text {
    char *data;
    size_t length, capacity;
};

/* A message is valid until the callback returns. Use message_copy() to keep it longer. */
struct message {
    char src[NAME_SIZE], type[NAME_SIZE];
    struct json body;
    int error; /* The code of an error reply or a timeout, and otherwise ERROR_NONE. */
};

typedef void handler_fn(const struct message *request);
typedef void reply_fn(const struct message *reply, void *context);
typedef void timer_fn(void *context);

/* The names are known once the init message has arrived. The peers are all nodes but this one. */
static struct {
    char id[NAME_SIZE], ids[NODES_MAX][NAME_SIZE];
    const char *peers[NODES_MAX];
    int count, peer_count;
} node;

/* ---- Text and JSON ---- */

static inline void *orrery_resize(void *memory, size_t size)
{
    memory = realloc(memory, size);
    if (!memory) {
        fputs("The node ran out of memory.\n", stderr);
        exit(1);
    }
    return memory;
}

static inline void text_reserve(struct text *t, size_t more)
{
    if (t->length + more >= t->capacity) {
        t->capacity = 2 * (t->length + more) + 256;
        t->data = orrery_resize(t->data, t->capacity);
    }
}

__attribute__((format(printf, 2, 0))) static inline void
text_add_list(struct text *t, const char *format, va_list args)
{
    va_list again;
    va_copy(again, args);
    text_reserve(t, 0);
    size_t n = (size_t)vsnprintf(t->data + t->length, t->capacity - t->length, format, args);
    if (t->length + n >= t->capacity) {
        text_reserve(t, n);
        vsnprintf(t->data + t->length, n + 1, format, again);
    }
    va_end(again);
    t->length += n;
}

PRINTF_LIKE(2) static inline void text_add(struct text *t, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    text_add_list(t, format, args);
    va_end(args);
}

/* Returns the value that starts at `at`, after any separators. The text must be valid JSON. */
static inline struct json json_at(const char *at)
{
    const char *start = at + strspn(at, " \t\r\n,:");
    int depth = 0;
    for (at = start; *at && (depth > 0 || !strchr(" \t\r\n,:]}", *at)); at++) {
        if (*at == '"') {
            for (at++; *at != '"'; at++)
                at += *at == '\\';
        } else {
            depth += (*at == '[' || *at == '{') - (*at == ']' || *at == '}');
        }
    }
    return (struct json){start, (int)(at - start)};
}

/* Steps through an array, or through an object's keys and values in turn:
 *     for (struct json item = {0}; json_next(array, &item);) */
static inline bool json_next(struct json container, struct json *item)
{
    if (container.length == 0 || !strchr("[{", container.text[0]))
        return false;
    *item = json_at(item->text ? item->text + item->length : container.text + 1);
    return item->length > 0;
}

/* Tests whether the value is this string. Escape sequences are not decoded. */
static inline bool json_is(struct json value, const char *string)
{
    size_t n = strlen(string);
    return (size_t)value.length == n + 2 && *value.text == '"' &&
           !memcmp(value.text + 1, string, n);
}

static inline struct json json_get(struct json object, const char *key)
{
    for (struct json item = {0}; json_next(object, &item);) {
        bool found = json_is(item, key);
        if (json_next(object, &item) && found)
            return item;
    }
    return (struct json){"", 0};
}

static inline long long json_int(struct json value)
{
    return value.length ? strtoll(value.text, NULL, 10) : 0;
}

/* Copies a string without its quotes. Escape sequences are not decoded. */
static inline void json_string(struct json value, char *out, size_t size)
{
    bool quoted = value.length >= 2 && *value.text == '"';
    snprintf(out, size, "%.*s", quoted ? value.length - 2 : 0, quoted ? value.text + 1 : "");
}

/* Returns a copy that you release with free(). */
static inline struct message *message_copy(const struct message *message)
{
    size_t length = (size_t)message->body.length;
    struct message *copy = orrery_resize(NULL, sizeof *copy + length + 1);
    char *text = memcpy(copy + 1, message->body.text, length);
    text[length] = 0;
    *copy = *message;
    copy->body.text = text;
    return copy;
}

/* ---- The library's own state ---- */

/* A timer, or an RPC that is waiting for its reply. */
struct orrery_wait {
    long long id, due_us, period_us;
    timer_fn *on_timer;
    reply_fn *on_reply;
    void *context;
    bool finished;
    struct orrery_wait *next; /* In the same hash bucket. */
};

enum { ORRERY_BUCKETS = 4096 };

static struct {
    const char *types[HANDLERS_MAX];
    handler_fn *handlers[HANDLERS_MAX];
    struct orrery_wait *buckets[ORRERY_BUCKETS], **heap; /* The heap is ordered by due_us. */
    size_t heap_size;
    struct text output, early; /* `early` holds requests that arrived before the init reply. */
    bool simulated, ready;
    long long last_id, last_msg_id, now_us, wall_us;
    unsigned long long random;
} orrery;

/* ---- Time, random numbers and logging ---- */

static inline long long orrery_clock_us(clockid_t clock)
{
    if (orrery.simulated)
        return clock == CLOCK_MONOTONIC ? orrery.now_us : orrery.wall_us;
    struct timespec t;
    clock_gettime(clock, &t);
    return t.tv_sec * 1000000LL + t.tv_nsec / 1000;
}

/* The monotonic clock, which is the right one for measuring durations. */
static inline long long node_now(void)
{
    return orrery_clock_us(CLOCK_MONOTONIC) / 1000;
}

/* The Unix time, which can jump and can differ between nodes. */
static inline long long node_wall(void)
{
    return orrery_clock_us(CLOCK_REALTIME) / 1000;
}

/* Returns a number in [0, 1), using SplitMix64. It is seeded when the init message arrives. */
static inline double node_random(void)
{
    unsigned long long z = orrery.random += 0x9e3779b97f4a7c15ULL;
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ULL;
    z = (z ^ (z >> 27)) * 0x94d049bb133111ebULL;
    return (double)((z ^ (z >> 31)) >> 11) / 9007199254740992.0;
}

/* Writes a line to stderr, because stdout is reserved for messages. */
PRINTF_LIKE(1) static inline void node_log(const char *format, ...)
{
    struct text line = {0};
    va_list args;
    va_start(args, format);
    text_add_list(&line, format, args);
    va_end(args);
    fprintf(stderr, "%s\n", line.data);
    free(line.data);
}

/* Appends the members of a formatted JSON object, and its closing brace, to an open object. */
__attribute__((format(printf, 2, 0))) static inline void
orrery_add_members(struct text *t, const char *format, va_list args)
{
    size_t start = t->length;
    text_add_list(t, format, args);
    char *brace = t->data + start;
    if (*brace != '{') {
        node_log("A body must be a JSON object, such as {}, but it is: %s", brace);
        exit(1);
    }
    *brace = brace[1 + strspn(brace + 1, " ")] == '}' ? ' ' : ',';
}

/* Shows the node's current state, a JSON object, in Orrery's inspector. */
#define node_state(...) node_log("@state " __VA_ARGS__)

/* Adds a named event to Orrery's timeline. Its fields are a JSON object. */
PRINTF_LIKE(2) static inline void node_event(const char *type, const char *fields, ...)
{
    struct text line = {0};
    text_add(&line, "@event {\"type\":\"%s\"", type);
    va_list args;
    va_start(args, fields);
    orrery_add_members(&line, fields, args);
    va_end(args);
    node_log("%s", line.data);
    free(line.data);
}

/* ---- Timers ---- */

static inline bool orrery_before(const struct orrery_wait *a, const struct orrery_wait *b)
{
    return a->due_us != b->due_us ? a->due_us < b->due_us : a->id < b->id;
}

static inline void orrery_heap_push(struct orrery_wait *wait)
{
    size_t at = orrery.heap_size++;
    if ((at & (at + 1)) == 0)
        orrery.heap = orrery_resize(orrery.heap, 2 * (at + 1) * sizeof *orrery.heap);
    for (; at > 0 && orrery_before(wait, orrery.heap[(at - 1) / 2]); at = (at - 1) / 2)
        orrery.heap[at] = orrery.heap[(at - 1) / 2];
    orrery.heap[at] = wait;
}

static inline struct orrery_wait *orrery_heap_pop(void)
{
    struct orrery_wait **heap = orrery.heap, *first = heap[0], *last = heap[--orrery.heap_size];
    size_t at = 0;
    for (size_t child = 1; child < orrery.heap_size; at = child, child = 2 * at + 1) {
        child += child + 1 < orrery.heap_size && orrery_before(heap[child + 1], heap[child]);
        if (!orrery_before(heap[child], last))
            break;
        heap[at] = heap[child];
    }
    heap[at] = last;
    return first;
}

/* Timers have negative IDs, and an RPC has its msg_id, so that they can share one table. */
static inline struct orrery_wait **orrery_find(long long id)
{
    struct orrery_wait **link = &orrery.buckets[(unsigned long long)id % ORRERY_BUCKETS];
    while (*link && (*link)->id != id)
        link = &(*link)->next;
    return link;
}

static inline long long orrery_add_wait(struct orrery_wait wait, long long ms)
{
    struct orrery_wait *copy = orrery_resize(NULL, sizeof wait);
    *copy = wait;
    copy->due_us = ms == NO_TIMEOUT ? -1 : orrery_clock_us(CLOCK_MONOTONIC) + ms * 1000;
    *orrery_find(wait.id) = copy;
    if (ms != NO_TIMEOUT)
        orrery_heap_push(copy);
    return wait.id;
}

/* Calls the function once, after a delay. Returns an ID for node_cancel(). */
static inline long long node_after(long long ms, timer_fn *function, void *context)
{
    struct orrery_wait wait = {.id = --orrery.last_id, .on_timer = function, .context = context};
    return orrery_add_wait(wait, ms > 0 ? ms : 0);
}

/* Calls the function at a fixed interval. Returns an ID for node_cancel(). */
static inline long long node_every(long long ms, timer_fn *function, void *context)
{
    long long id = node_after(ms, function, context);
    (*orrery_find(id))->period_us = ms > 0 ? ms * 1000 : 1000;
    return id;
}

static inline void node_cancel(long long id)
{
    struct orrery_wait **link = orrery_find(id), *wait = *link;
    if (!wait)
        return;
    *link = wait->next;
    wait->finished = true; /* It is freed when it leaves the heap. */
    if (wait->due_us < 0)
        free(wait);
}

/* ---- Messages ---- */

/* Registers the handler for a message type. A handler for "init" is optional. Timers and other
 * requests wait until it has replied. */
static inline void node_on(const char *type, handler_fn *handler)
{
    int i = 0;
    while (orrery.types[i] && strcmp(orrery.types[i], type) != 0)
        i++;
    if (i == HANDLERS_MAX - 1) {
        node_log("There is no room for a \"%s\" handler. Increase HANDLERS_MAX.", type);
        exit(1);
    }
    orrery.types[i] = type;
    orrery.handlers[i] = handler;
}

/* Expands to the statements that finish a message, inside a function with a `format, ...`. */
#define ORRERY_FINISH_MESSAGE(format)                                                              \
    va_list args;                                                                                  \
    va_start(args, format);                                                                        \
    orrery_add_members(&orrery.output, format, args);                                              \
    va_end(args);                                                                                  \
    text_add(&orrery.output, "}\n")

static inline void orrery_begin_message(const char *dest, const char *type, const char *suffix)
{
    text_add(&orrery.output, "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s%s\"", node.id,
             dest, type, suffix);
}

/* Sends a message and expects no reply. The network may lose the message. */
PRINTF_LIKE(3)
static inline void node_send(const char *dest, const char *type, const char *body, ...)
{
    orrery_begin_message(dest, type, "");
    ORRERY_FINISH_MESSAGE(body);
}

/* Answers a request, unless it came from node_send(). The type is the request's type plus "_ok". */
PRINTF_LIKE(2) static inline void node_reply(const struct message *request, const char *body, ...)
{
    struct json msg_id = json_get(request->body, "msg_id");
    orrery.ready = orrery.ready || strcmp(request->type, "init") == 0;
    if (!msg_id.length)
        return;
    orrery_begin_message(request->src, request->type, "_ok");
    text_add(&orrery.output, ",\"in_reply_to\":%.*s", JSON_ARG(msg_id));
    ORRERY_FINISH_MESSAGE(body);
}

static inline void node_reply_error(const struct message *request, int code, const char *text)
{
    struct json msg_id = json_get(request->body, "msg_id");
    if (!msg_id.length)
        return;
    orrery_begin_message(request->src, "error", "");
    text_add(&orrery.output, ",\"in_reply_to\":%.*s,\"code\":%d,\"text\":\"", JSON_ARG(msg_id),
             code);
    for (const unsigned char *c = (const unsigned char *)text; *c; c++)
        text_add(&orrery.output, *c < ' ' || *c == '"' || *c == '\\' ? "\\u%04x" : "%c", *c);
    text_add(&orrery.output, "\"}}\n");
}

/* Sends a request once. The callback runs exactly once, with the reply or with ERROR_TIMEOUT. */
PRINTF_LIKE(6)
static inline void node_rpc(const char *dest, const char *type, long long timeout_ms,
                            reply_fn *callback, void *context, const char *body, ...)
{
    struct orrery_wait wait = {
        .id = ++orrery.last_msg_id, .on_reply = callback, .context = context};
    orrery_begin_message(dest, type, "");
    text_add(&orrery.output, ",\"msg_id\":%lld", orrery_add_wait(wait, timeout_ms));
    ORRERY_FINISH_MESSAGE(body);
}

/* ---- Services. Keys and values are JSON text, such as "17" or "\"total\"". ---- */

/* The service is "lin-kv", "seq-kv" or "lww-kv". The reply has a "value". */
static inline void kv_read(const char *service, const char *key, reply_fn *callback, void *context)
{
    node_rpc(service, "read", 1000, callback, context, "{\"key\":%s}", key);
}

static inline void kv_write(const char *service, const char *key, const char *value,
                            reply_fn *callback, void *context)
{
    node_rpc(service, "write", 1000, callback, context, "{\"key\":%s,\"value\":%s}", key, value);
}

/* Replaces `from` with `to`. With `create`, a missing key is set to `to`. */
static inline void kv_cas(const char *service, const char *key, const char *from, const char *to,
                          bool create, reply_fn *callback, void *context)
{
    node_rpc(service, "cas", 1000, callback, context,
             "{\"key\":%s,\"from\":%s,\"to\":%s,\"create_if_not_exists\":%s}", key, from, to,
             create ? "true" : "false");
}

/* The reply has the next number from the lin-tso service in "ts". */
static inline void node_timestamp(reply_fn *callback, void *context)
{
    node_rpc("lin-tso", "ts", 1000, callback, context, "{}");
}

/* The disk is the node's own append-only log, which survives crashes. Maelstrom does not have this
 * service. The callback runs once the value is durable. */
static inline void disk_append(const char *value, reply_fn *callback, void *context)
{
    node_rpc("disk", "append", NO_TIMEOUT, callback, context, "{\"value\":%s}", value);
}

/* The reply has all appended values in "values", oldest first. */
static inline void disk_load(reply_fn *callback, void *context)
{
    node_rpc("disk", "load", NO_TIMEOUT, callback, context, "{}");
}

/* ---- The event loop ---- */

static inline void orrery_init(struct json body)
{
    json_string(json_get(body, "node_id"), node.id, NAME_SIZE);
    struct json ids = json_get(body, "node_ids");
    for (struct json id = {0}; node.count < NODES_MAX && json_next(ids, &id); node.count++) {
        json_string(id, node.ids[node.count], NAME_SIZE);
        if (!json_is(id, node.id))
            node.peers[node.peer_count++] = node.ids[node.count];
    }
    /* A random start keeps a late reply from matching a request that was sent after a restart. */
    orrery.last_msg_id = (long long)(node_random() * 1e6) * 1000;
}

static inline void orrery_handle(const struct message *request)
{
    bool init = strcmp(request->type, "init") == 0;
    if (init)
        orrery_init(request->body);
    int i = 0;
    while (orrery.types[i] && strcmp(orrery.types[i], request->type) != 0)
        i++;
    if (orrery.types[i]) {
        orrery.handlers[i](request);
    } else if (init) {
        node_reply(request, "{}");
    } else {
        char text[3 * NAME_SIZE];
        snprintf(text, sizeof text, "%s has no handler for \"%s\" messages", node.id,
                 request->type);
        node_log("%s", text);
        node_reply_error(request, ERROR_NOT_SUPPORTED, text);
    }
}

static inline void orrery_receive(struct json envelope)
{
    struct message message = {.body = json_get(envelope, "body"), .error = ERROR_NONE};
    if (!message.body.length)
        return;
    json_string(json_get(envelope, "src"), message.src, NAME_SIZE);
    json_string(json_get(message.body, "type"), message.type, NAME_SIZE);
    if (strcmp(message.type, "error") == 0)
        message.error = (int)json_int(json_get(message.body, "code"));
    struct json in_reply_to = json_get(message.body, "in_reply_to");
    if (in_reply_to.length) {
        struct orrery_wait *found = *orrery_find(json_int(in_reply_to));
        struct orrery_wait wait = found ? *found : (struct orrery_wait){0};
        if (wait.id > 0)
            node_cancel(wait.id);
        if (wait.on_reply)
            wait.on_reply(&message, wait.context);
    } else if (orrery.ready || strcmp(message.type, "init") == 0) {
        orrery_handle(&message);
    } else {
        text_add(&orrery.early, "%.*s,", JSON_ARG(envelope));
    }
}

static inline void orrery_fire(struct orrery_wait *wait, long long now_us)
{
    static const char body[] = "{\"type\":\"error\",\"code\":0}";
    static const struct message timeout = {"", "error", {body, sizeof body - 1}, ERROR_TIMEOUT};
    if (wait->on_timer && !orrery.ready) {
        wait->due_us = now_us + 10000; /* Check again whether the init handler has replied. */
        orrery_heap_push(wait);
        return;
    }
    struct orrery_wait fired = *wait;
    if (wait->period_us) {
        wait->due_us = now_us + wait->period_us;
        orrery_heap_push(wait);
    } else {
        node_cancel(wait->id);
        free(wait);
    }
    if (fired.on_timer)
        fired.on_timer(fired.context);
    else if (fired.on_reply)
        fired.on_reply(&timeout, fired.context);
}

/* Runs everything that is due. Returns the next deadline, or -1 if there is none. */
static inline long long orrery_run_due(void)
{
    for (long long now_us = orrery_clock_us(CLOCK_MONOTONIC);;) {
        if (orrery.ready && orrery.early.length) {
            for (struct json m = json_at(orrery.early.data); m.length;
                 m = json_at(m.text + m.length))
                orrery_receive(m);
            orrery.early.length = 0;
        }
        if (!orrery.heap_size)
            return -1;
        if (orrery.heap[0]->finished)
            free(orrery_heap_pop());
        else if (orrery.heap[0]->due_us <= now_us)
            orrery_fire(orrery_heap_pop(), now_us);
        else
            return orrery.heap[0]->due_us;
    }
}

static inline void orrery_flush(void)
{
    if (orrery.output.length)
        fwrite(orrery.output.data, 1, orrery.output.length, stdout);
    orrery.output.length = 0;
    fflush(stdout);
}

/* One step in Orrery's simulator, where each input line brings the time. */
static inline void orrery_step(struct json line)
{
    if (json_get(line, "reset").length)
        _exit(99);
    orrery.now_us = json_int(json_get(line, "now"));
    orrery.wall_us = json_int(json_get(line, "wall"));
    if (!node.count) {
        orrery.random = (unsigned long long)json_int(json_get(line, "seed"));
        for (size_t i = 0; i < orrery.heap_size; i++)
            orrery.heap[i]->due_us += orrery.now_us; /* These timers were set at time zero. */
    }
    orrery_receive(line);
    long long wake_us = orrery_run_due();
    if (wake_us < 0)
        text_add(&orrery.output, "{\"done\":true}\n");
    else
        text_add(&orrery.output, "{\"done\":true,\"wake\":%lld}\n", wake_us);
}

/* Each simulated run happens in a child process, so that a reset discards all of its state. */
static inline void orrery_fork_runs(void)
{
    fflush(stdout);
    for (pid_t child = fork(); child != 0; child = fork()) {
        int status = 0;
        if (child < 0 || waitpid(child, &status, 0) < 0)
            exit(1);
        if (WIFSIGNALED(status))
            raise(WTERMSIG(status));
        if (WEXITSTATUS(status) != 99)
            _exit(WEXITSTATUS(status));
    }
    text_add(&orrery.output, "{\"step\":1,\"reset\":true}\n");
}

/* This runs before main(), because main() may already set timers. */
__attribute__((constructor)) static inline void orrery_choose_clock(void)
{
    orrery.simulated = getenv("ORRERY_STEP") != NULL;
    if (!orrery.simulated)
        orrery.random =
            (unsigned long long)orrery_clock_us(CLOCK_REALTIME) * 4194304 + (unsigned)getpid();
}

/* Handles messages until stdin is closed. Returns the exit status for main(). */
static inline int node_run(void)
{
    static struct text input;
    if (orrery.simulated)
        orrery_fork_runs();
    for (;;) {
        long long wake_us = orrery.simulated ? -1 : orrery_run_due();
        orrery_flush();
        if (wake_us >= 0) {
            long long ms = (wake_us - orrery_clock_us(CLOCK_MONOTONIC) + 999) / 1000;
            struct pollfd in = {.fd = STDIN_FILENO, .events = POLLIN};
            if (poll(&in, 1, ms < 0 ? 0 : ms > 60000 ? 60000 : (int)ms) <= 0)
                continue;
        }
        text_reserve(&input, 65536);
        ssize_t n = read(STDIN_FILENO, input.data + input.length, 65536);
        if (n <= 0)
            return n < 0;
        char *line = input.data, *from = line + input.length, *end = from + n;
        for (char *newline; (newline = memchr(from, '\n', (size_t)(end - from)));) {
            *newline = 0;
            (orrery.simulated ? orrery_step : orrery_receive)(json_at(line));
            line = from = newline + 1;
        }
        input.length = (size_t)(end - line);
        if (line != input.data)
            memmove(input.data, line, input.length);
    }
}

#endif
