/* A life that is a child of ours. */
#include "agent/agent.h"
#include "agent/process.h"

#include "base/check.h"
#include "cluster/frame.h"
#include "cluster/taken.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

struct local {
    struct process process;
    struct life *life;
    uint64_t seen_ns; /* What it stamped until then has been given, */
    uint64_t next_ns; /* and until then, once the ring is read */
    uint64_t next_at; /* up to here. Not only once it is empty: under load it never is. */
};

/* A node stamps the events of a step when the step begins and writes them when it is over. One that
 * was stopped in between must not hold up the others. */
static const uint64_t stamp_to_ring_ns = 20000000;

enum { NODES_A_PROCESSOR = 8 };

static struct process *process_of(const struct life *l)
{
    return &((struct local *)l->body)->process;
}

static void said(void *ctx, struct bytes message)
{
    life_heard(((struct local *)ctx)->life, message);
}

static void babbled(void *ctx)
{
    life_babbled(((struct local *)ctx)->life);
}

static void worded(void *ctx, struct bytes words)
{
    life_worded(((struct local *)ctx)->life, words);
}

static void stopped(void *ctx, bool is)
{
    life_stopped(((struct local *)ctx)->life, is);
}

static void ended(void *ctx, int status)
{
    life_ended(((struct local *)ctx)->life, status);
}

static void closed(void *ctx)
{
    struct local *local = ctx;
    struct life *l = local->life;
    free(local);
    life_closed(l);
}

static const struct process_io io = {said, babbled, worded, stopped, ended, closed};

static void say(struct life *l, const Orrery__ToNode *message)
{
    struct buf frame = {0};
    frame_put(&frame, &message->base);
    process_say(process_of(l), buf_bytes(&frame));
    buf_free(&frame);
}

static void signal_it(struct life *l, int number)
{
    process_signal(process_of(l), number);
}

static void event(void *ctx, struct bytes packed)
{
    life_event(ctx, packed);
}

static uint32_t read_some(struct life *l, uint32_t most)
{
    struct local *local = l->body;
    struct process *p = &local->process;
    if (!local->next_ns) {
        uint64_t now = now_elapsed(), least = now - stamp_to_ring_ns;
        uint64_t complete = process_complete(p, now) - 1;
        local->next_ns = complete > least ? complete : least;
        local->next_at = ring_written(&p->ring);
    }
    uint32_t n = process_read(p, most, &l->node->agent->scratch, event, l);
    if (n < most || p->ring.position >= local->next_at) {
        local->seen_ns = local->next_ns;
        local->next_ns = 0;
    }
    return n;
}

static uint64_t seen(const struct life *l, uint64_t now)
{
    const struct local *local = l->body;
    return local->seen_ns < now ? local->seen_ns : now;
}

static uint64_t lost(const struct life *l)
{
    return process_lost(process_of(l));
}

static void folder(const struct life *l, char *into, size_t size)
{
    snprintf(into, size, "%s/%s", l->node->agent->directory, l->node->name);
}

static void settle(struct life *l)
{
    char path[4096];
    struct taken taken = {0};
    folder(l, path, sizeof path);
    if (l->power)
        process_power_cut(process_of(l), path, l->loss, l->power_seed, &taken);
    else
        process_save_unsynced(process_of(l), path);
    life_settled(l, &taken);
}

static void close_it(struct life *l)
{
    process_close(process_of(l));
}

/* Where many nodes share a processor, who reads what they tell comes first: with one share among
 * theirs the timeline would fall behind by more and more. */
static void yield_to_observer(const struct agent *a, int pid)
{
    if (a->n_nodes > NODES_A_PROCESSOR * uv_available_parallelism())
        (void)uv_os_setpriority(pid, UV_PRIORITY_LOW);
}

int local_start(struct life *l, Orrery__NodeConfig *config, char *why, size_t why_size)
{
    static const struct life_ops ops = {.say = say,
                                        .signal = signal_it,
                                        .read = read_some,
                                        .seen = seen,
                                        .lost = lost,
                                        .settle = settle,
                                        .close = close_it};
    static char loopback[] = "127.0.0.1";
    struct agent *a = l->node->agent;
    char path[4096];
    struct local *local = calloc(1, sizeof *local);
    CHECK(local);
    *local = (struct local){.process = {.io = &io,
                                        .ctx = local,
                                        .users_program = a->users_program,
                                        .family = &a->family},
                            .life = l,
                            .seen_ns = now_elapsed()};
    l->ops = &ops;
    l->body = local;
    folder(l, path, sizeof path);
    if (mkdir(path, 0700) < 0 && access(path, W_OK) < 0) {
        snprintf(why, why_size, "cannot write to %s", path);
        return ERROR_REFUSED;
    }
    int error = process_start(&local->process, &a->family, a->program, l->node->name, a->ring_bytes,
                              why, why_size);
    if (error < 0)
        return error;
    process_inherit_unsynced(&local->process, path);
    config->directory = path;
    config->address = loopback;
    Orrery__ToNode message = ORRERY__TO_NODE__INIT;
    message.kind_case = ORRERY__TO_NODE__KIND_CONFIG;
    message.config = config;
    say(l, &message);
    yield_to_observer(a, local->process.pid);
    life_spawned(l, local->process.pid, now_elapsed());
    return 0;
}
