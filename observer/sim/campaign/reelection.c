#include "sim/campaign/reelection.h"

#include "base/must.h"
#include "cluster/units.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

enum { NODES_MIN = 5 };
/* The stall is far longer than the later steps, so the old acknowledgments reach beyond the end of
 * the leader's new log. The last sync ends before the follower misses the leader's heartbeats. */
enum { STALL_MS = 2000, OVERWRITE_MS = 300, ANNOUNCE_MS = 200, LAST_SYNC_MS = 350, COUNT_MS = 500 };

__attribute__((format(printf, 2, 3))) static void run(const struct reelection *e,
                                                      const char *format, ...)
{
    char line[TRIAL_LINE_MAX];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(line, sizeof line, format, args);
    va_end(args);
    e->run(e->context, line);
}

/* Replaces the current partition with one that separates `a` and `b` from the other nodes. */
static void split_off(const struct reelection *e, uint32_t a, uint32_t b)
{
    uint32_t *others = must_alloc(e->nodes, sizeof *others), n = 0;
    struct buf names = {0};
    for (uint32_t node = 1; node <= e->nodes; node++)
        if (node != a && node != b)
            others[n++] = node;
    node_list_print(others, n, &names);
    if (e->step != REELECTION_STARTING)
        run(e, "link all all --no-cut");
    run(e, "cut n%u,n%u/%.*s", a, b, (int)names.len, (const char *)names.base);
    buf_free(&names);
    free(others);
}

static void point_clients_at(const struct reelection *e, uint32_t node)
{
    if (e->clients)
        run(e, "set n%u leader=%u", e->clients, node);
}

static uint32_t find_bystander(const struct reelection *e)
{
    uint32_t node = 1;
    while (node == e->leader || node == e->follower || node == e->successor)
        node++;
    return node;
}

/* Returns the minimum length of the next step. */
static uint64_t finish_step(struct reelection *e, uint32_t winner, struct random *r)
{
    switch (e->step) {
    case REELECTION_STARTING:
        e->leader = winner;
        e->follower = 1 + (winner + (uint32_t)random_below(r, e->nodes - 1)) % e->nodes;
        run(e, "disk n%u --slow %dms", e->follower, STALL_MS);
        split_off(e, e->leader, e->follower);
        point_clients_at(e, e->leader);
        return STALL_MS;
    case REELECTION_STALLED:
        /* The pause holds back the follower's next sync, and keeps its term from rising. */
        run(e, "pause n%u", e->follower);
        e->paused = true;
        return 0;
    case REELECTION_DEPOSING:
        e->successor = winner;
        split_off(e, e->leader, e->successor);
        point_clients_at(e, e->successor);
        return OVERWRITE_MS;
    case REELECTION_OVERWRITING:
        split_off(e, e->follower, e->successor);
        return 0;
    case REELECTION_CAMPAIGNING:
        split_off(e, find_bystander(e), e->successor);
        run(e, "disk n%u --slow %dms", e->follower, LAST_SYNC_MS);
        run(e, "resume n%u", e->follower);
        e->paused = false;
        return ANNOUNCE_MS;
    default:
        run(e, "link all n%u --one-way --cut", e->follower);
        point_clients_at(e, winner);
        return COUNT_MS;
    }
}

static bool awaits_election(const struct reelection *e, uint32_t winner)
{
    if (e->step == REELECTION_DEPOSING)
        return winner == e->leader || winner == e->follower;
    return winner == 0 || (e->step == REELECTION_CAMPAIGNING && winner == e->successor);
}

void reelection_advance(struct reelection *e, uint64_t now_ms, uint32_t winner, struct random *r)
{
    if (e->step == REELECTION_IDLE || e->nodes < NODES_MIN || now_ms < e->due_ms ||
        awaits_election(e, winner))
        return;
    if (e->step == REELECTION_COUNTING) {
        reelection_end(e);
        return;
    }
    e->due_ms = now_ms + finish_step(e, winner, r);
    e->step++;
}

void reelection_end(struct reelection *e)
{
    if (e->paused)
        run(e, "resume n%u", e->follower);
    if (e->follower) {
        run(e, "disk n%u --slow 0", e->follower);
        run(e, "link all all --no-cut");
    }
    *e = (struct reelection){0};
}
