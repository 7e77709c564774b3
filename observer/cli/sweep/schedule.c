/* Plays the runs of a sweep and gathers their results. Every row gets its first seed before any
 * row gets its second, so an interrupted sweep has about as many runs in each row. */
#include "cli/sweep/sweep.h"

#include "base/must.h"
#include "base/now.h"
#include "cluster/progress.h"
#include "sim/campaign/campaign.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static volatile sig_atomic_t interrupted;
static uint64_t began_ns;

static uint64_t seed_of(const struct sweep *s, uint64_t run)
{
    return s->first_seed + run / s->n_rows;
}

/* The rows rotate, or one worker could get all the runs of the slowest row. */
static struct sweep_row *row_of(const struct sweep *s, uint64_t run)
{
    return &s->rows[(run + run / s->n_rows) % s->n_rows];
}

/* Keeps the lowest seed, so that the report does not depend on the order of the results. */
static void note_problem(struct sweep_problem *p, const struct sweep *s, uint64_t run,
                         const char *sentence)
{
    const uint64_t seed = seed_of(s, run);
    if (p->runs++ > 0 && (seed > p->seed || (seed == p->seed && row_of(s, run) > p->row)))
        return;
    p->seed = seed;
    p->row = row_of(s, run);
    (void)snprintf(p->sentence, sizeof p->sentence, "%s", sentence);
}

static void add_to_cell(struct sweep_cell *cell, double value, uint64_t seed, const char *recording)
{
    if (cell->samples.n == 0 || value > cell->worst ||
        (value >= cell->worst && seed < cell->worst_seed)) {
        cell->worst = value;
        cell->worst_seed = seed;
        free(cell->worst_recording);
        cell->worst_recording = recording ? must_copy(recording) : NULL;
    }
    samples_add(&cell->samples, value);
}

static void gather(struct sweep *s, uint64_t run, struct bytes packed, const char *recording)
{
    struct sweep_result result;
    struct sweep_sample sample;
    memcpy(&result, packed.base, sizeof result);
    if (*result.refusal)
        note_problem(&s->refused, s, run, result.refusal);
    if (*result.failure) {
        note_problem(&s->failed, s, run, result.failure);
        return;
    }
    s->stalled_runs += result.longest_stall_ns > SWEEP_STALL_MS * NSEC_PER_MS;
    if (result.longest_stall_ns > s->longest_stall_ns)
        s->longest_stall_ns = result.longest_stall_ns;
    for (size_t i = 0; i < s->n_measures; i++) {
        struct sweep_measure *m = &s->measures[i];
        m->unit = result.measured[i].unit; /* It points to a constant, which a fork keeps. */
        if (!result.measured[i].known && m->runs_without_value++ == 0)
            (void)snprintf(m->reason, sizeof m->reason, "%s", result.measured[i].sentence);
    }
    for (size_t at = sizeof result; at < packed.len; at += sizeof sample) {
        memcpy(&sample, packed.base + at, sizeof sample);
        add_to_cell(&row_of(s, run)->cells[sample.measure], sample.value, seed_of(s, run),
                    recording);
    }
}

static void show_progress(const struct sweep *s)
{
    const uint64_t all = s->seeds * s->n_rows, done = s->finished_runs;
    const double seconds = (double)(now_awake() - began_ns) / 1e9;
    char left[48] = "";
    if (done > 0 && seconds > 2)
        (void)snprintf(left, sizeof left, ", about %.0f s left",
                       seconds * (double)(all - done) / (double)done);
    progress("%" PRIu64 " of %" PRIu64 " runs%s", done, all, left);
}

/* A failure of every run so far lies in the script or in a measure, so more seeds cannot help. */
static bool is_worth_continuing(const struct sweep *s)
{
    return s->failed.runs < s->finished_runs || s->finished_runs < s->n_rows;
}

static void run_in_worker(void *ctx, uint64_t run, struct buf *result)
{
    sweep_simulate(ctx, row_of(ctx, run), seed_of(ctx, run), result);
}

static void receive_result(void *ctx, uint64_t run, struct bytes result)
{
    gather(ctx, run, result, NULL);
}

static bool count_run(void *ctx, uint64_t run, const struct outcome *o)
{
    struct sweep *s = ctx;
    if (o->failed)
        note_problem(&s->failed, s, run, o->why);
    s->finished_runs++;
    show_progress(s);
    return is_worth_continuing(s);
}

/* Real runs take turns, because they would otherwise disturb each other's timing. */
static void play_real(struct sweep *s)
{
    for (uint64_t run = 0; run < s->seeds * s->n_rows && !interrupted && is_worth_continuing(s);
         run++) {
        struct buf result = {0}, recording = {0};
        if (sweep_run_real(s, row_of(s, run), seed_of(s, run), &result, &recording)) {
            gather(s, run, buf_bytes(&result), (const char *)recording.base);
            s->finished_runs++;
            show_progress(s);
        } else {
            interrupted = true;
        }
        buf_free(&result);
        buf_free(&recording);
    }
}

static void note_interrupt(int number)
{
    (void)number;
    interrupted = true;
}

void sweep_play(struct sweep *s, uint32_t jobs)
{
    const struct sigaction on_interrupt = {.sa_handler = note_interrupt};
    const struct campaign workers = {.seeds = s->seeds * s->n_rows,
                                     .jobs = jobs,
                                     .run = run_in_worker,
                                     .received = receive_result,
                                     .done = count_run,
                                     .interrupted = &interrupted,
                                     .ctx = s};
    began_ns = now_awake();
    progress_allow_notes();
    show_progress(s); /* The first call takes over Ctrl-C, so it must come first. */
    (void)sigaction(SIGINT, &on_interrupt, NULL);
    if (s->real)
        play_real(s);
    else
        (void)campaign_run(&workers);
    progress_end();
    s->interrupted = interrupted;
}
