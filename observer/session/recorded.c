/* A recording behind the face that all clusters share: it is there to be looked at, as its nodes
 * were at the end, and takes no command. */
#include "session/past.h"
#include "session/session_internal.h"

#include "base/check.h"
#include "base/errors.h"
#include "storage/recordings.h"
#include "timeline/program_names.h"
#include "timeline/view/view.h"

#include <stdio.h>
#include <stdlib.h>

enum { RECORDED_NODES_MAX = 4096 };

struct recorded {
    struct cluster face;
    struct timeline *timeline;
    struct timeline_view *view;
};

static const struct recorded *recorded_of(const struct cluster *c)
{
    return (const struct recorded *)(const void *)c;
}

static int command(struct cluster *c, const Orrery__Command *m, uint64_t because, char *why,
                   size_t why_size)
{
    (void)c;
    (void)m;
    (void)because;
    snprintf(why, why_size, "%s", recorded_refusal);
    return ERROR_REFUSED;
}

/* Those that the run began with, and those that came later; a file may say anything. */
static uint32_t nodes(const struct cluster *c)
{
    struct timeline *t = recorded_of(c)->timeline;
    uint32_t n = timeline_info(t)->nodes, lanes = timeline_lanes(t);
    for (uint32_t node = n < lanes ? n : lanes; node < lanes; node++)
        n = timeline_start(t, node) && node > n ? node : n;
    return n < RECORDED_NODES_MAX ? n : RECORDED_NODES_MAX;
}

static enum node_state state_of(enum view_state state)
{
    switch (state) {
    case VIEW_DEAD:
        return NODE_KILLED;
    case VIEW_PAUSED:
        return NODE_PAUSED;
    case VIEW_STARTING:
        return NODE_STARTING;
    case VIEW_ABSENT:
        return NODE_STOPPED;
    default:
        return NODE_RUNNING;
    }
}

static bool node(const struct cluster *c, uint32_t number, struct cluster_node *into)
{
    const struct recorded *r = recorded_of(c);
    if (number == 0 || number > nodes(c))
        return false;
    const Orrery__Start *start = timeline_start(r->timeline, number);
    uint64_t end = timeline_view_newest_ns(r->view);
    *into = (struct cluster_node){
        .node = number,
        .state = state_of(timeline_view_state_at(r->view, number, end)),
        .boot = start ? start->boot : 0,
        .group = start && start->group ? start->group : "",
        .words = "",
    };
    snprintf(into->name, sizeof into->name, "%s", timeline_internal_name(r->timeline, number));
    return true;
}

static void now(const struct cluster *c, uint64_t *mono_ns, int64_t *wall_ns)
{
    *mono_ns = timeline_view_newest_ns(recorded_of(c)->view);
    *wall_ns = 0;
}

static const char *group(const struct cluster *c, size_t i)
{
    (void)c;
    (void)i;
    return NULL; /* Commands name groups, and there are none. */
}

static double pace(const struct cluster *c)
{
    (void)c;
    return 1;
}

static void end(struct cluster *c, void (*done)(void *ctx), void *ctx)
{
    (void)c;
    if (done)
        done(ctx);
}

static void free_recorded(struct cluster *c)
{
    free(c);
}

static const struct cluster_ops ops = {
    .command = command,
    .nodes = nodes,
    .node = node,
    .now = now,
    .pace = pace,
    .group = group,
    .end = end,
    .free = free_recorded,
};

struct cluster *recorded_new(struct timeline *t, struct timeline_view *view)
{
    struct recorded *r = calloc(1, sizeof *r);
    CHECK(r);
    r->face.ops = &ops;
    r->timeline = t;
    r->view = view;
    return &r->face;
}

/* Returns NULL unless the recording `name` is the original of `fork`. */
static struct past *compare_with(struct timeline *fork, const char *folder, const char *name)
{
    char path[PATH_ROOM], why[600];
    if (!recording_path(folder, name, path, sizeof path, why, sizeof why))
        return NULL;
    struct timeline *original = timeline_open(path, why, sizeof why);
    if (!original)
        return NULL;
    struct past *p = past_is_origin(timeline_info(original), timeline_info(fork))
                         ? past_of_recordings(original, fork)
                         : NULL;
    timeline_free(original);
    return p;
}

static struct past *compare_with_renamed(struct timeline *fork, const char *folder)
{
    Orrery__Recordings *list = recordings_list(folder);
    struct past *p = NULL;
    for (size_t i = 0; !p && i < list->n_recordings; i++) {
        const Orrery__Recording *r = list->recordings[i];
        if (r->run && past_is_origin(r->run, timeline_info(fork)))
            p = compare_with(fork, folder, r->name);
    }
    orrery__recordings__free_unpacked(list, NULL);
    return p;
}

struct past *recorded_compare_with_original(struct timeline *t, const char *folder)
{
    const Orrery__Forked *forked = timeline_info(t)->forked;
    if (!forked || !*forked->recording)
        return NULL;
    struct past *p = compare_with(t, folder, forked->recording);
    /* Without the original's start, any earlier run with the same seed would match. */
    return p || !forked->began_wall_ns ? p : compare_with_renamed(t, folder);
}
