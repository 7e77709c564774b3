/* Tracks the runs of this user's other Orrery processes. Each run is asked for its status once, and
 * the connection stays open to detect when the run ends. */
#include "runs/runs_internal.h"

#include "base/must.h"
#include "base/now.h"

#include <stdlib.h>
#include <string.h>

enum { SCAN_INTERVAL_MS = 500, TELL_MAX = 64 << 20 };

struct external {
    struct runs *runs;
    struct external *next;
    char name[RUN_NAME_MAX];
    struct channel *channel;
    /* The run's status, or NULL if the run has not answered yet or should not be listed. */
    Orrery__Status *status;
};

static void remove_external_run(struct external *run)
{
    struct external **at = &run->runs->external;
    while (*at != run)
        at = &(*at)->next;
    *at = run->next;
    if (run->status)
        orrery__status__free_unpacked(run->status, NULL);
    free(run);
}

/* Stores the status that another process has sent for its run. A recording that is open for replay
 * is ignored, because it reports its original run's name. */
static void handle_status_reply(void *ctx, struct bytes packed)
{
    struct external *run = ctx;
    Orrery__Tell *reply = orrery__tell__unpack(NULL, packed.len, packed.base);
    if (!run->status && reply && reply->kind_case == ORRERY__TELL__KIND_STATUS &&
        !reply->status->recorded && reply->status->run &&
        strcmp(reply->status->run->name, run->name) == 0) {
        run->status = reply->status;
        reply->status = NULL;
        reply->kind_case = ORRERY__TELL__KIND__NOT_SET;
        connections_announce_runs(run->runs);
    }
    if (reply)
        orrery__tell__free_unpacked(reply, NULL);
}

static void on_run_disconnected(void *ctx)
{
    struct external *run = ctx;
    struct runs *runs = run->runs;
    channel_close(run->channel, NULL);
    remove_external_run(run);
    connections_announce_runs(runs);
}

static const struct channel_ops ops = {.heard = handle_status_reply, .over = on_run_disconnected};

struct channel *external_connect(const struct runs *runs, const char *run,
                                 const struct channel_ops *callbacks, void *ctx)
{
    int fd = run_connect(&runs->paths, run);
    if (fd < 0)
        return NULL;
    struct channel *channel = channel_open(runs->loop, fd);
    channel_start(channel, TELL_MAX, callbacks, ctx);
    return channel;
}

void external_send_request(struct channel *channel, const Orrery__Ask *request)
{
    struct buf message = {0};
    size_t size = orrery__ask__get_packed_size(request);
    orrery__ask__pack(request, buf_extend(&message, size));
    channel_send(channel, &message);
}

static bool is_known_run(const struct runs *runs, const char *name, size_t *n)
{
    bool known = false;
    for (const struct run *run = runs->first; run; run = run->next)
        known = known || (run->session && strcmp(session_name(run->session), name) == 0);
    for (const struct external *run = runs->external; run; run = run->next, ++*n)
        known = known || strcmp(run->name, name) == 0;
    return known;
}

static void connect_if_new(struct runs *runs, const char name[RUN_NAME_MAX])
{
    size_t n = 0;
    if (is_known_run(runs, name, &n) || n >= EXTERNAL_MAX)
        return;
    struct external *run = must_alloc(1, sizeof *run);
    run->channel = external_connect(runs, name, &ops, run);
    /* Skip a stale socket that a killed process left behind. The next run removes it. */
    if (!run->channel) {
        free(run);
        return;
    }
    run->runs = runs;
    memcpy(run->name, name, sizeof run->name);
    run->next = runs->external;
    runs->external = run;
    Orrery__StatusAsk status = ORRERY__STATUS_ASK__INIT;
    Orrery__Ask request = ORRERY__ASK__INIT;
    request.kind_case = ORRERY__ASK__KIND_STATUS;
    request.status = &status;
    external_send_request(run->channel, &request);
}

void external_scan(struct runs *runs)
{
    uint64_t now = now_awake() / 1000000;
    if (now - runs->looked_ms < SCAN_INTERVAL_MS || !*runs->paths.sockets)
        return;
    runs->looked_ms = now;
    static char names[RUNS_LISTED_MAX][RUN_NAME_MAX];
    size_t n = runs_named(&runs->paths, names);
    for (size_t i = 0; i < n; i++)
        connect_if_new(runs, names[i]);
}

void external_disconnect_all(struct runs *runs)
{
    while (runs->external) {
        channel_close(runs->external->channel, NULL);
        remove_external_run(runs->external);
    }
}

const Orrery__Status *external_find(const struct runs *runs, const char *name)
{
    for (const struct external *run = runs->external; run; run = run->next)
        if (run->status && strcmp(run->name, name) == 0)
            return run->status;
    return NULL;
}

size_t external_list_runs(const struct runs *runs, Orrery__RunInfo *infos[EXTERNAL_MAX])
{
    size_t n = 0;
    for (const struct external *run = runs->external; run; run = run->next)
        if (run->status)
            infos[n++] = run->status->run;
    return n;
}
