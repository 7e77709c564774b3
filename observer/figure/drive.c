#include "figure/drive.h"

#include "base/must.h"
#include "io/loop.h"
#include "session/session.h"

#include <stdio.h>
#include <stdlib.h>

enum { START_MS = 20000 };

struct drive {
    struct uv_loop_s *loop;
    struct session *session;
    bool told;
    bool up;
    bool ended;
    char sentence[600];
};

static void ready(void *ctx, bool up, const char *sentence)
{
    struct drive *d = ctx;
    d->told = true;
    d->up = up && sentence[0] == 0;
    snprintf(d->sentence, sizeof d->sentence, "%s", sentence);
}

static void ended(void *ctx)
{
    struct drive *d = ctx;
    d->ended = true;
}

bool drive_until(struct drive *d, bool (*reached)(void *ctx), void *ctx, uint64_t within_ms)
{
    return event_loop_until(d->loop, reached, ctx, within_ms);
}

static bool is_told(void *ctx)
{
    return ((struct drive *)ctx)->told;
}

static bool is_ended(void *ctx)
{
    return ((struct drive *)ctx)->ended;
}

struct drive *drive_new(const struct cluster_spec *spec,
                        void (*entry)(void *ctx, const struct entry *e), void *ctx, char *why,
                        size_t why_size)
{
    struct drive *d = must_alloc(1, sizeof *d);
    d->loop = event_loop_new();
    const struct session_options options = {
        .groups = spec->groups,
        .n_groups = spec->n_groups,
        .seed = spec->seed,
        .level = spec->level,
        .pace = 1,
        .no_recording = true,
        .ready = ready,
        .ended = ended,
        .ctx = d,
    };
    d->session = session_new(d->loop, &options, why, why_size);
    if (!d->session) {
        drive_free(d);
        return NULL;
    }
    if (entry)
        timeline_follow(session_timeline(d->session), entry, ctx);
    drive_until(d, is_told, d, START_MS);
    if (!d->up) {
        snprintf(why, why_size, "%s", d->told ? d->sentence : "the nodes did not start in time");
        drive_free(d);
        return NULL;
    }
    return d;
}

void drive_free(struct drive *d)
{
    if (d->session) {
        session_end(d->session);
        while (!d->ended)
            drive_until(d, is_ended, d, START_MS);
        session_free(d->session);
    }
    event_loop_free(d->loop);
    free(d);
}

struct cluster *drive_cluster(struct drive *d)
{
    return session_cluster(d->session);
}

const char *drive_disks(const struct drive *d)
{
    return session_disks(d->session);
}

int drive_act(struct drive *d, const char *line, char *why, size_t why_size)
{
    uint64_t seq;
    return session_act(d->session, line, NULL, &seq, why, why_size);
}
