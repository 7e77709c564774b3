/* How long a crashed leader is missed, over the spread of election time-outs: the upper half of the
 * paper's figure 16 (Ongaro, Ousterhout 2014, 9.3), measured again, simulated and with processes.
 *
 * Three of the references are said in the paper's text: without randomness elections "consistently
 * took longer than 10 seconds"; with 5 ms of it the median is 287 ms; with 50 ms the worst of 1,000
 * trials is 513 ms. The others are read off the curves, as Ongaro's dissertation has them (section
 * 9.4); read off likewise, the ones of the text are 287.3 and 512.5.
 *
 * Where time-outs hardly differ, how soon a tie is broken hangs on how much else differs, network
 * and disks, of which the paper says no more than that a broadcast takes about 15 ms. So the
 * tolerance is wider there; and with processes, where a busy machine's own timing breaks ties,
 * time-outs that are alike within a millisecond are shown and not judged. */
#include "subjects/raft/raft.h"

#include "cluster/progress.h"
#include "figure/inner.h"
#include "figure/plot.h"
#include "subjects/raft/elections.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { SPREADS = 6, SIMULATED = 1000, REAL = 100, QUANTILES = 4 };
enum { MEDIAN = 1, CURVE = 20 };
/* So much wider is the tolerance for processes on a machine that does other things. */
static const double busy = 1.2;
static const double quantiles[QUANTILES] = {0.1, 0.5, 0.9, 1};
static const char *const quantile_names[QUANTILES] = {"p10_ms", "median_ms", "p90_ms", "worst_ms"};

struct spread {
    uint32_t max_ms;
    double paper[QUANTILES];
    double factor;       /* The median is to be within this of the paper's. */
    double least_ms;     /* Or: not even the tenth part is to be below this. */
    uint32_t beside;     /* Real clusters that share the trials. */
    uint32_t give_up_ms; /* A trial counts as that long, then. */
};

static const struct spread spreads[SPREADS] = {
    {150, {19974, 41116, 84960, 528178}, 0, 10000, 8, 10000},
    {151, {434.5, 1198.7, 3132.8, 8233.1}, 4, 0, 3, 60000},
    {155, {119.2, 287.3, 609.4, 2143.2}, 2, 0, 2, 60000},
    {175, {106.8, 141.1, 291.2, 610.1}, 1.25, 0, 1, 60000},
    {200, {110.5, 146.5, 193.5, 512.5}, 1.25, 0, 1, 60000},
    {300, {124.7, 171.3, 244.3, 603.3}, 1.25, 0, 1, 60000},
};

struct row {
    const struct spread *spread;
    bool real;
    uint32_t n;
    double at[QUANTILES];
    double give_up_ms;
    double curve[CURVE]; /* As many quantiles. */
    bool within;
};

static int ascending(const void *a, const void *b)
{
    double x = *(const double *)a;
    double y = *(const double *)b;
    return (x > y) - (x < y);
}

static double quantile(const struct elections *e, double share)
{
    return e->took_ms[(size_t)fmax(ceil(share * e->n), 1) - 1];
}

static bool judged(const struct row *r)
{
    return !r->real || r->spread->max_ms > ELECTION_MIN_MS + 1;
}

static bool judge(const struct row *r)
{
    const struct spread *s = r->spread;
    if (!judged(r))
        return true;
    if (s->least_ms > 0)
        return r->at[0] >= s->least_ms;
    double off = r->at[MEDIAN] / s->paper[MEDIAN];
    double factor = r->real ? s->factor * busy : s->factor;
    return off <= factor && off >= 1 / factor;
}

static struct row row_of(const struct spread *s, struct elections *e, bool real)
{
    struct row r = {.spread = s, .real = real, .n = e->n, .give_up_ms = e->give_up_ms};
    qsort(e->took_ms, e->n, sizeof *e->took_ms, ascending);
    for (int q = 0; q < QUANTILES; q++)
        r.at[q] = quantile(e, quantiles[q]);
    for (int i = 0; i < CURVE; i++)
        r.curve[i] = quantile(e, (i + 1.0) / CURVE);
    r.within = judge(&r);
    return r;
}

static void print_times(const double at[QUANTILES], double give_up_ms)
{
    for (int q = 0; q < QUANTILES; q++)
        (void)printf(" %2s%8.0f", give_up_ms > 0 && at[q] >= give_up_ms ? ">" : "", at[q]);
}

static void print_table(const struct row *rows, size_t n)
{
    (void)printf("time to replace a crashed leader (ms): five servers, two of the four survivors "
                 "are not\neligible, heartbeats every %d ms, a broadcast takes about %d ms\n\n",
                 HEARTBEAT_MS, BROADCAST_MS);
    (void)printf("%-9s %-14s %6s %11s%11s%11s%11s\n", "time-outs", "", "trials", "10 %", "median",
                 "90 %", "worst");
    for (int i = 0; i < SPREADS; i++) {
        const struct spread *s = &spreads[i];
        (void)printf("%d-%u   %-14s %6d", ELECTION_MIN_MS, s->max_ms, "paper",
                     i == 0 ? REAL : SIMULATED);
        print_times(s->paper, 0);
        if (s->least_ms > 0)
            (void)printf("  required: all > %.0f s\n", s->least_ms / 1e3);
        else
            (void)printf("  required: median within a factor of %g\n", s->factor);
        for (size_t k = 0; k < n; k++) {
            if (rows[k].spread != s)
                continue;
            (void)printf("          %-14s %6u", rows[k].real ? "processes" : "simulated",
                         rows[k].n);
            print_times(rows[k].at, rows[k].give_up_ms);
            (void)printf("%s\n", !judged(&rows[k]) ? "  not checked"
                                 : rows[k].within  ? ""
                                                   : "  outside tolerance");
        }
    }
}

static void print_json_times(const double at[QUANTILES])
{
    for (int q = 0; q < QUANTILES; q++)
        (void)printf("%s\"%s\":%.1f", q ? "," : "", quantile_names[q], at[q]);
}

static void print_json(const struct row *rows, size_t n, bool ok)
{
    (void)printf("{\"figure\":\"raft\",\"within\":%s,\"servers\":5,\"heartbeat_ms\":%d,"
                 "\"broadcast_ms\":%d,\"points\":[",
                 ok ? "true" : "false", HEARTBEAT_MS, BROADCAST_MS);
    for (size_t i = 0; i < n; i++) {
        const struct row *r = &rows[i];
        (void)printf("%s{\"election_ms_min\":%d,\"election_ms_max\":%u,\"real\":%s,\"trials\":%u,",
                     i ? "," : "", ELECTION_MIN_MS, r->spread->max_ms, r->real ? "true" : "false",
                     r->n);
        print_json_times(r->at);
        (void)printf(",\"given_up_after_ms\":%.0f,\"paper\":{", r->give_up_ms);
        print_json_times(r->spread->paper);
        (void)printf("},\"within\":%s}", r->within ? "true" : "false");
    }
    (void)printf("]}\n");
}

/* After how long which share of the trials was over. What was given up says nothing. */
static int draw(const struct row *rows, size_t n, const char *path)
{
    static struct plot p;
    static const char *const names[SPREADS] = {"150-150", "150-151", "150-155",
                                               "150-175", "150-200", "150-300"};
    p = (struct plot){
        .title = "Time to replace a crashed leader, by election timeout (dashed: the paper; top: "
                 "150-150)",
        .x_name = "fraction of trials",
        .y_name = "time without a leader (ms)",
        .y_log = true,
    };
    for (size_t k = 0; k < n; k++) {
        const struct row *r = &rows[k];
        if (r->real)
            continue;
        struct plot_series *s = &p.series[p.n++];
        struct plot_series *paper = &p.series[p.n++];
        s->name = names[r->spread - spreads];
        *paper = (struct plot_series){.name = s->name, .reference = true};
        for (int i = 0; i < CURVE && r->curve[i] < r->give_up_ms; i++)
            s->points[s->n++] = (struct plot_point){(i + 1.0) / CURVE, r->curve[i]};
        for (int q = 0; q < QUANTILES; q++)
            paper->points[paper->n++] = (struct plot_point){quantiles[q], r->spread->paper[q]};
    }
    return plot_write(&p, path);
}

static void fill(struct row *rows, struct elections *e, bool real)
{
    for (int i = 0; i < SPREADS; i++)
        rows[i] = row_of(&spreads[i], &e[i], real);
}

int figure_raft(const struct figure_options *o)
{
    static double took[SPREADS][SIMULATED];
    static struct row rows[2 * SPREADS];
    struct elections e[SPREADS];
    char why[300];
    size_t n = SPREADS;
    for (int i = 0; i < SPREADS; i++) {
        e[i] = (struct elections){.max_ms = spreads[i].max_ms,
                                  .trials = o->trials ? o->trials : SIMULATED,
                                  .give_up_ms = spreads[i].give_up_ms,
                                  .took_ms = took[i]};
        elections_simulate(&e[i], (uint64_t)i + 1);
    }
    fill(rows, e, false);
    for (int i = 0; i < SPREADS; i++) {
        e[i].n = 0;
        e[i].trials = o->trials ? o->trials : REAL;
        e[i].beside = spreads[i].beside;
    }
    if (!o->simulated) {
        if (elections_real(e, SPREADS, why, sizeof why) != 0) {
            progress_end();
            (void)fprintf(stderr, "orrery: %s\n", why);
            return 2;
        }
        fill(rows + SPREADS, e, true);
        n += SPREADS;
    }
    progress_end();
    bool ok = true;
    for (size_t i = 0; i < n; i++)
        ok = ok && rows[i].within;
    if (o->json)
        print_json(rows, n, ok);
    else
        print_table(rows, n);
    if (!o->json)
        (void)printf("\n%s\n", ok ? "within tolerance" : "outside of its tolerance");
    if (o->svg && draw(rows, n, o->svg) != 0)
        return 2;
    return ok ? 0 : 1;
}
