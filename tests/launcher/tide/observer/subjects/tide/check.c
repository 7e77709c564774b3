#include "subjects/tide/tide.h"

#include "check/checker.h"

#include "base/must.h"
#include "base/wire.h"

#include <inttypes.h>
#include <stdlib.h>

enum { NODES_MAX = 64 };

struct tides {
    struct check *check;
    struct {
        uint32_t boot;
        uint64_t height;
        uint64_t told;
    } all[NODES_MAX];
};

static void *create_checker(struct check *c)
{
    struct tides *t = must_alloc(1, sizeof *t);
    t->check = c;
    return t;
}

enum { RISEN, HEARD };
static const char *const traces[] = {[RISEN] = "tide.Risen", [HEARD] = "swimmer.Heard", NULL};

static void on_entry(void *state, const struct entry *e, int trace)
{
    struct tides *t = state;
    if (trace < 0 || e->node >= NODES_MAX)
        return;
    uint64_t height = wire_number(trace_body(e->head.payload), 1);
    if (trace == HEARD) {
        check_find(t->check, "tide", "heard")->judged++;
        return;
    }
    struct finding *f = check_find(t->check, "tide", "rising");
    f->judged++;
    if (t->all[e->node].boot == e->boot && height <= t->all[e->node].height)
        finding_refute(f, (uint64_t[]){t->all[e->node].told, e->ordinal}, 2, "n%u fell to %" PRIu64,
                       e->node, height);
    t->all[e->node].boot = e->boot;
    t->all[e->node].height = height;
    t->all[e->node].told = e->ordinal;
}

static const struct invariant invariants[] = {
    {.name = "rising", .holds = "no height ever fell"},
    {.name = "heard", .holds = "the checker saw the clients' reads"},
    {0},
};
const struct checker tide_checker = {.invariants = invariants,
                                     .traces = traces,
                                     .begin = create_checker,
                                     .entry = on_entry,
                                     .free = free};
