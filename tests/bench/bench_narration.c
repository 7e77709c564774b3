/* Measures what incidents cost a busy observer. A hundred heartbeat processes run with one node
 * killed, while a tracker reads the timeline as it does for a viewer. The tracker works on the
 * thread that collects events, so its share of that thread's processor time is the share of the
 * event rate that a saturated observer would lose. */
#include "bench.h"

#include "base/check.h"
#include "incidents/incidents.h"
#include "session/session.h"

#include <time.h>
#include <uv.h>

enum { NODES = 100, WARM_UP_MS = 3000, MEASURE_MS = 8000 };
enum { READ_MS = 8, UPDATE_MS = 50 }; /* The intervals that a session with a viewer uses. */

struct run {
    uv_loop_t loop;
    struct session *session;
    struct tracker *tracker;
    uint64_t revision, updated_ms;
    double narration_seconds;
    bool up, ended;
};

static double thread_seconds(void)
{
    struct timespec now;
    CHECK(clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now) == 0);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

static void on_ready(void *context, bool up, const char *error)
{
    if (!up)
        (void)fprintf(stderr, "%s\n", error);
    CHECK(up);
    ((struct run *)context)->up = true;
}

static void on_ended(void *context)
{
    ((struct run *)context)->ended = true;
}

static void narrate(struct run *run)
{
    double before = thread_seconds();
    (void)incidents_read(run->tracker, UINT64_MAX);
    if (uv_now(&run->loop) >= run->updated_ms + UPDATE_MS) {
        run->updated_ms = uv_now(&run->loop);
        orrery__incidents__free_unpacked(incidents_changes_since(run->tracker, &run->revision),
                                         NULL);
    }
    run->narration_seconds += thread_seconds() - before;
}

/* Returns the number of events collected per second. */
static double collect(struct run *run, uint64_t duration_ms)
{
    struct timeline *timeline = session_timeline(run->session);
    uint64_t first = timeline_newest(timeline), start = uv_now(&run->loop), narrated = start;
    while (uv_now(&run->loop) < start + duration_ms) {
        uv_run(&run->loop, UV_RUN_ONCE);
        if (run->tracker && uv_now(&run->loop) >= narrated + READ_MS) {
            narrated = uv_now(&run->loop);
            narrate(run);
        }
    }
    return (double)(timeline_newest(timeline) - first) * 1000 /
           (double)(uv_now(&run->loop) - start);
}

static void report(const char *what, double value, const char *unit)
{
    (void)printf("{\"what\":\"%s\",\"value\":%.1f,\"unit\":\"%s\"}\n", what, value, unit);
}

int main(void)
{
    static struct run run;
    char error[600];
    uint64_t event;
    const struct cluster_instance heartbeat = {.protocol = "heartbeat"};
    const struct cluster_group group = {.nodes = NODES, .instances = &heartbeat, .n_instances = 1};
    const struct session_options options = {.groups = &group,
                                            .n_groups = 1,
                                            .pace = 1,
                                            .ready = on_ready,
                                            .ended = on_ended,
                                            .ctx = &run};
    bench_start();
    CHECK(setenv("ORRERY_NODE", ORRERY_NODE, 1) == 0 && uv_loop_init(&run.loop) == 0);
    run.session = session_new(&run.loop, &options, error, sizeof error);
    if (!run.session)
        on_ready(&run, false, error);
    while (!run.up)
        uv_run(&run.loop, UV_RUN_ONCE);
    run.tracker = incidents_new(session_timeline(run.session), INCIDENTS_CHECKED | INCIDENTS_LIVE);
    (void)collect(&run, WARM_UP_MS);
    CHECK(session_act(run.session, "kill n2", NULL, &event, error, sizeof error) == 0);

    double before = thread_seconds();
    run.narration_seconds = 0;
    report("events collected with narration", collect(&run, MEASURE_MS), "/s");
    report("narration's share of the collecting thread's work",
           100 * run.narration_seconds / (thread_seconds() - before), "%");
    incidents_free(run.tracker);
    run.tracker = NULL;
    report("events collected without narration", collect(&run, MEASURE_MS), "/s");

    session_end(run.session);
    while (!run.ended)
        uv_run(&run.loop, UV_RUN_ONCE);
    session_free(run.session);
    return 0;
}
