/* How many messages came before they were sent, where the sender's wall clock is ahead.
 *
 * It is so exactly where the clock is further ahead than the message takes. With times from a to b,
 * all as likely, and a clock that is s ahead, that is a share of (s - a) / (b - a). By number, by
 * vector and by hybrid time it is none. A hybrid clock pays for it: it runs ahead of its own wall
 * clock by what is left of the skew when the message has come, max(0, s - its time). */
#include "cluster/progress.h"
#include "figure/inner.h"
#include "figure/plot.h"
#include "subjects/lamport/lamport.h"
#include "subjects/lamport/skewed.h"

#include <math.h>
#include <stdio.h>

enum { ROUNDS = 200, ROUNDS_REAL = 40 };

static const struct skewed plan = {
    .shortest_ms = 50, .longest_ms = 250, .skews_ms = {0, 50, 100, 150, 200, 250, 300}};

static double expected_share(uint32_t skew_ms)
{
    double a = plan.shortest_ms, b = plan.longest_ms;
    return fmin(1, fmax(0, (skew_ms - a) / (b - a)));
}

static double expected_ahead(uint32_t skew_ms)
{
    double a = plan.shortest_ms, b = plan.longest_ms, s = fmin(skew_ms, b);
    double until = s > a ? (s - a) * (s - a) / (2 * (b - a)) : 0;
    return until + (skew_ms - s); /* Further ahead than the longest message takes. */
}

/* A message of 51 ms may take 53, where processes and their timers are real. */
static bool share_is(const struct skewed *s, int i, bool real)
{
    return fabs((double)s->back[i] / s->n[i] - expected_share(s->skews_ms[i])) <=
           (real ? 0.06 : 0.01) + 0.5 / s->rounds;
}

static bool ahead_is(const struct skewed *s, int i, bool real)
{
    return fabs(s->ahead_ms[i] - expected_ahead(s->skews_ms[i])) <= (real ? 10 : 1);
}

static bool is_within(const struct skewed *s, bool real)
{
    bool ok = s->falls == 0;
    for (int i = 0; i < SKEWS; i++)
        ok = ok && share_is(s, i, real) && ahead_is(s, i, real);
    return ok;
}

static void print_table(const struct skewed *s, bool real)
{
    (void)printf("%s, message delays of %u to %u ms\n%10s %28s %28s\n",
                 real ? "real processes" : "simulated", s->shortest_ms, s->longest_ms,
                 "clock ahead", "received before sent", "hybrid clock runs ahead");
    for (int i = 0; i < SKEWS; i++)
        (void)printf("%8u ms %8.1f %% (expected %5.1f %%) %8.1f ms (expected %5.1f ms)%s\n",
                     s->skews_ms[i], 100.0 * s->back[i] / s->n[i],
                     100 * expected_share(s->skews_ms[i]), s->ahead_ms[i],
                     expected_ahead(s->skews_ms[i]),
                     share_is(s, i, real) && ahead_is(s, i, real) ? "" : "  differs");
    (void)printf("by Lamport, vector and hybrid timestamps: %u of %u\n\n", s->falls,
                 3 * SKEWS * s->rounds);
}

static void print_json(const struct skewed *s, bool real, bool first)
{
    for (int i = 0; i < SKEWS; i++)
        (void)printf("%s{\"real\":%s,\"skew_ms\":%u,\"back\":%.4f,\"expected\":%.4f,"
                     "\"ahead_ms\":%.3f,\"expected_ahead_ms\":%.3f,\"by_number\":%u,\"within\":%s}",
                     first && i == 0 ? "" : ",", real ? "true" : "false", s->skews_ms[i],
                     (double)s->back[i] / s->n[i], expected_share(s->skews_ms[i]), s->ahead_ms[i],
                     expected_ahead(s->skews_ms[i]), s->falls,
                     share_is(s, i, real) && ahead_is(s, i, real) ? "true" : "false");
}

/* The hybrid clock's lead is drawn as a share of the skew. */
static double height(const struct skewed *s, int i, int line)
{
    switch (line) {
    case 0:
        return (double)s->back[i] / s->n[i];
    case 1:
        return expected_share(s->skews_ms[i]);
    case 2:
        return s->skews_ms[i] ? s->ahead_ms[i] / s->skews_ms[i] : 0;
    default:
        return (double)s->falls / (3.0 * SKEWS * s->rounds);
    }
}

static int draw(const struct skewed *s, const char *path)
{
    static const char *const names[] = {"by wall clock", "by wall clock", "hybrid clock ahead",
                                        "by number"};
    static struct plot p;
    p = (struct plot){.title =
                          "Messages that seem to arrive before they were sent (hollow: expected)",
                      .x_name = "how far the sender's clock is ahead (ms)",
                      .y_name = "fraction of the messages, and of the skew"};
    for (int line = 0; line < (int)(sizeof names / sizeof names[0]); line++) {
        struct plot_series *to = &p.series[p.n++];
        *to = (struct plot_series){.name = names[line], .reference = line == 1};
        for (int i = 0; i < SKEWS; i++)
            to->points[to->n++] = (struct plot_point){s->skews_ms[i], height(s, i, line)};
    }
    return plot_write(&p, path);
}

int figure_lamport_clock(const struct figure_options *o)
{
    struct skewed simulated = plan, real = plan;
    simulated.rounds = o->trials ? o->trials : ROUNDS;
    real.rounds = o->trials ? o->trials : ROUNDS_REAL;
    skewed_simulate(&simulated);
    bool ok = is_within(&simulated, false);
    if (!o->simulated) {
        char why[300];
        if (skewed_run(&real, why, sizeof why) != 0) {
            (void)fprintf(stderr, "orrery: %s\n", why);
            return 1;
        }
        ok = ok && is_within(&real, true);
    }
    if (o->json) {
        (void)printf("{\"figure\":\"lamport-clock\",\"within\":%s,\"points\":[",
                     ok ? "true" : "false");
        print_json(&simulated, false, true);
        if (!o->simulated)
            print_json(&real, true, false);
        (void)printf("]}\n");
    } else {
        print_table(&simulated, false);
        if (!o->simulated)
            print_table(&real, true);
        (void)printf("%s\n", ok ? "within tolerance" : "outside of its tolerance");
    }
    if (o->svg && draw(o->simulated ? &simulated : &real, o->svg) != 0)
        return 2;
    return ok ? 0 : 1;
}
