/* Each line of tests/sim/links/PROTOCOL.txt holds a share link and the hashes of its events:
 *   1=516c6cd2756212bb 5=0d1c3f6b1e0a9c47 LINK
 * Here the link has the first hash when editions 1 to 4 replay it, and the second hash from edition
 * 5 on. A link stores its settings, seed and commands, so the way that `orrery sim` draws a trial
 * can change without affecting these hashes. */
#ifndef ORRERY_TESTS_PINNED_LINK_H
#define ORRERY_TESTS_PINNED_LINK_H

#include "base/check.h"
#include "core/core.h"
#include "session/shared.h"

#include <stdlib.h>
#include <string.h>

struct pinned_link {
    const char *text;
    uint64_t hashes[EDITION + 1]; /* By edition; 0 before the first edition that is pinned. */
};

/* The result borrows from `line`, which must not end with a newline. */
static inline struct pinned_link pinned_link_parse(const char *line)
{
    struct pinned_link link = {.text = line};
    while (strchr(link.text, '=')) {
        char *end;
        unsigned long edition = strtoul(link.text, &end, 10);
        CHECK(*end == '=' && edition >= 1 && edition <= EDITION);
        const uint64_t hash = strtoull(end + 1, &end, 16);
        CHECK(*end == ' ');
        for (; edition <= EDITION; edition++)
            link.hashes[edition] = hash;
        link.text = end + 1;
    }
    return link;
}

struct link_replay {
    struct timeline *timeline;
    uint64_t end_ns, hash;
    bool ended;
};

static inline void replay_event(void *ctx, uint32_t node, uint32_t boot, struct bytes event)
{
    timeline_ingest(((struct link_replay *)ctx)->timeline, node, boot, event);
}

static inline uint64_t replay_outside(void *ctx, Orrery__Event *event)
{
    return timeline_operator(((struct link_replay *)ctx)->timeline, event->mono_ns, event->wall_ns,
                             event);
}

static inline void replay_stream_end(void *ctx, uint32_t node, uint32_t boot, uint64_t lost)
{
    timeline_stream_end(((struct link_replay *)ctx)->timeline, node, boot, lost);
}

static inline void replay_watermark(void *ctx, uint64_t mono_ns)
{
    timeline_watermark(((struct link_replay *)ctx)->timeline, mono_ns);
}

static inline void replay_hash_entry(void *ctx, const struct entry *e)
{
    struct link_replay *replay = ctx;
    replay->ended |= e->head.mono_ns >= replay->end_ns;
    if (!replay->ended)
        replay->hash = shared_hash_event(replay->hash, e);
}

static inline void replay_commands(struct link_replay *replay, struct cluster *cluster,
                                   struct past *past)
{
    uint64_t ns;
    for (const Orrery__Operator *given; (given = past_command(past, &ns)); past_next(past)) {
        char why[300];
        Orrery__Operator copy = *given;
        Orrery__Event event = ORRERY__EVENT__INIT;
        event.body_case = ORRERY__EVENT__BODY_OPERATOR;
        event.operator_ = &copy;
        cluster_sim_run(cluster, ns);
        cluster->ops->now(cluster, &event.mono_ns, &event.wall_ns);
        /* A link also stores the commands that were refused. */
        (void)cluster->ops->command(cluster, given->command, replay_outside(replay, &event), why,
                                    sizeof why);
    }
}

/* Replays a link in the given edition, and returns the hash that a link of that edition would
 * store. It uses no session, because a session needs an event loop and its checkers take most of
 * its time. */
static inline uint64_t pinned_link_replay(const struct pinned_link *link, uint32_t edition)
{
    static const struct cluster_sink sink = {.event = replay_event,
                                             .outside = replay_outside,
                                             .stream_end = replay_stream_end,
                                             .watermark = replay_watermark};
    char why[400];
    Orrery__SharedRun *run = shared_decode_link(link->text, why, sizeof why);
    struct past *past = run ? past_of_shared(run, why, sizeof why) : NULL;
    CHECK(past);
    const struct timeline_options options = {.unwatched = true, .info = ORRERY__RUN_INFO__INIT};
    struct link_replay replay = {.timeline = timeline_new(&options, why, sizeof why),
                                 .end_ns = past_forked(past)->at_ns};
    CHECK(replay.timeline);
    timeline_follow(replay.timeline, replay_hash_entry, &replay);
    const struct past_cluster stored = past_cluster(past);
    const struct cluster_spec spec = {.groups = stored.groups,
                                      .n_groups = stored.n_groups,
                                      .load = stored.load,
                                      .world = stored.world,
                                      .level = stored.level,
                                      .seed = stored.seed,
                                      .base_latency_ns = stored.base_latency_ns,
                                      .edition = edition};
    struct cluster *cluster = cluster_sim_new(&spec, &sink, &replay, why, sizeof why);
    CHECK(cluster);
    replay_commands(&replay, cluster, past);
    cluster_sim_run(cluster, replay.end_ns);
    timeline_flush(replay.timeline);
    cluster->ops->free(cluster);
    timeline_free(replay.timeline);
    past_free(past);
    return replay.hash;
}

#endif
