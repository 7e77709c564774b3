/* Plays one run of a sweep, in the simulator or on real processes, and takes its measures. */
#include "cli/sweep/sweep.h"

#include "base/check.h"
#include "base/now.h"
#include "cli/common/script_file.h"
#include "io/ending.h"
#include "session/script/play.h"
#include "viewers/filter.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

struct run {
    const struct sweep *sweep;
    struct run_script_plan plan;
    struct run_script_player player;
    struct session *session;
    struct sweep_result result;
    struct buf samples;
    uint64_t measure; /* The index of the one that is being taken. */
    uint64_t last_tick_ns;
    struct ending signals;
    bool done, interrupted;
};

static void fail(struct run *r, const char *why)
{
    if (!*r->result.failure)
        (void)snprintf(r->result.failure, sizeof r->result.failure, "%s", why);
    r->done = true;
}

/* --- measures --- */

static uint64_t count_matches(void *ctx, const char *pattern, uint64_t from, uint64_t to,
                              uint64_t events[MEASURED_EVENTS_MAX])
{
    struct run *r = ctx;
    struct timeline *t = session_timeline(r->session);
    char why[SWEEP_TEXT_SIZE];
    struct filter *filter = filter_new(t, pattern, NULL, 0, why, sizeof why);
    struct entry e;
    uint64_t n = 0;
    if (!filter)
        fail(r, why);
    for (uint64_t at = from; filter && at <= to && timeline_get(t, at, &e); at++)
        if (filter_passes(filter, &e) && n++ < MEASURED_EVENTS_MAX)
            events[n - 1] = at;
    filter_free(filter);
    return n;
}

/* A lab names its events. In a sweep, a pattern stands for the first event that matches it. */
static uint64_t first_match(void *ctx, const char *pattern)
{
    uint64_t events[MEASURED_EVENTS_MAX] = {0};
    (void)count_matches(ctx, pattern, 1, UINT64_MAX, events);
    return events[0];
}

static void add_sample(void *ctx, double value, uint64_t ordinal)
{
    struct run *r = ctx;
    const struct sweep_sample sample = {r->measure, value};
    (void)ordinal;
    if (!isnan(value))
        buf_append(&r->samples, bytes_of(&sample, sizeof sample));
}

static void take_measures(struct run *r)
{
    struct timeline *t = session_timeline(r->session);
    const struct measure_source source = {.timeline = t,
                                          .from = 1,
                                          .to = timeline_newest(t),
                                          .named = first_match,
                                          .matching = count_matches,
                                          .sample = add_sample,
                                          .ctx = r};
    if (timeline_oldest(t) > 1 || timeline_holes(t) > 0 || timeline_trouble(t))
        fail(r, "the run had more events than Orrery could keep; add --summary, or use a shorter "
                "run or fewer nodes");
    for (r->measure = 0; !r->done && r->measure < r->sweep->n_measures; r->measure++) {
        struct measured *m = &r->result.measured[r->measure];
        const size_t before = r->samples.len;
        measure_take(r->sweep->measures[r->measure].text, &source, m);
        if (r->samples.len == before && m->known)
            add_sample(r, m->value, 0);
        m->known = r->samples.len > before;
    }
    r->done = true;
}

/* --- what both kinds of runs do --- */

static void note_refusal(void *ctx, const char *sentence)
{
    struct run *r = ctx;
    if (!*r->result.refusal)
        (void)snprintf(r->result.refusal, sizeof r->result.refusal, "%s", sentence);
}

static void on_ready(void *ctx, bool up, const char *sentence)
{
    if (!up)
        fail(ctx, sentence);
}

static void on_tick(void *ctx)
{
    struct run *r = ctx;
    if (r->player.stuck)
        fail(r, script_file_stuck);
    else if (r->player.over && !r->done)
        take_measures(r);
}

static struct session_options prepare(struct run *r, const struct sweep *s,
                                      const struct sweep_row *row, uint64_t seed)
{
    char why[SWEEP_TEXT_SIZE];
    struct session_options o = {.simulated = !s->real, .pace = 1, .keeps_pace = s->real, .ctx = r};
    *r = (struct run){.sweep = s,
                      .player = {.script = &row->script, .refused = note_refusal, .ctx = r}};
    CHECK(run_script_plan(&r->plan, &row->script, &o, why, sizeof why));
    o.seed = seed;
    o.level = s->summarizes ? ORRERY__LEVEL__LEVEL_SUMMARY : o.level;
    return o;
}

static void hand_over(struct run *r, struct buf *result)
{
    buf_append(result, bytes_of(&r->result, sizeof r->result));
    buf_append(result, buf_bytes(&r->samples));
    buf_free(&r->samples);
    run_script_plan_free(&r->plan);
}

void sweep_simulate(const struct sweep *s, const struct sweep_row *row, uint64_t seed,
                    struct buf *result)
{
    struct run r;
    char why[SWEEP_TEXT_SIZE];
    struct session_options o = prepare(&r, s, row, seed);
    o.ready = on_ready;
    r.session = session_detached(&o, why, sizeof why);
    if (r.session)
        run_script_play(&r.player, r.session);
    else
        fail(&r, why);
    while (!r.done) {
        session_advance(r.session, UINT64_MAX);
        on_tick(&r);
    }
    if (r.session)
        session_discard(r.session);
    hand_over(&r, result);
}

/* --- real processes --- */

static void on_real_ready(void *ctx, bool up, const char *sentence)
{
    struct run *r = ctx;
    on_ready(r, up, sentence);
    if (!up)
        session_end(r->session);
}

static void on_real_tick(void *ctx)
{
    struct run *r = ctx;
    const uint64_t now = now_elapsed();
    if (r->last_tick_ns && now - r->last_tick_ns > r->result.longest_stall_ns)
        r->result.longest_stall_ns = now - r->last_tick_ns;
    r->last_tick_ns = now;
    on_tick(r);
    if (r->done)
        session_end(r->session);
}

static void on_signal(void *ctx)
{
    struct run *r = ctx;
    r->interrupted = true;
    session_end(r->session);
}

static void on_ended(void *ctx)
{
    struct run *r = ctx;
    if (!r->done)
        fail(r, "the run was ended before its script");
    shutdown_signals_close(&r->signals);
}

bool sweep_run_real(const struct sweep *s, const struct sweep_row *row, uint64_t seed,
                    struct buf *result, struct buf *recording)
{
    struct run r;
    uv_loop_t loop;
    char why[SWEEP_TEXT_SIZE];
    struct session_options o = prepare(&r, s, row, seed);
    o.line = "orrery sweep --real";
    o.ready = on_real_ready;
    o.ticked = on_real_tick;
    o.ended = on_ended;
    CHECK(uv_loop_init(&loop) == 0);
    shutdown_signals_open(&r.signals, &loop, on_signal, &r);
    r.session = session_new(&loop, &o, why, sizeof why);
    if (r.session) {
        run_script_play(&r.player, r.session);
    } else {
        fail(&r, why);
        on_ended(&r);
    }
    uv_run(&loop, UV_RUN_DEFAULT);
    buf_printf(recording, "%s%c", r.session ? session_recording(r.session) : "", 0);
    if (r.session)
        session_free(r.session);
    CHECK(uv_loop_close(&loop) == 0);
    hand_over(&r, result);
    return !r.interrupted;
}
