/* Reads the flags of `orrery sweep`, and checks every row before the first run starts. */
#include "cli/sweep/command.h"

#include "base/must.h"
#include "check/measure_inner.h"
#include "check/suspicions.h"
#include "cli/common/script_file.h"
#include "cli/sweep/sweep.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "figure/plot.h"
#include "output/output.h"
#include "registry/subject.h"

#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { USUAL_SEEDS = 100, USUAL_REAL_SEEDS = 3, SEEDS_MAX = 1000000000, JOBS_MAX = 64 };

static struct {
    const char *script, *csv, *svg;
    uint64_t nodes, seed, seeds, jobs;
    double length_ns;
    struct opt_list varied, settings, bugs, variables, measures;
    bool real, summary, json;
} given;

const struct opt sweep_opts[] = {
    {"--script", OPT_TEXT, &given.script, "FILE", "The script to play"},
    {"--vary", OPT_LIST, &given.varied, "NAME=A,B",
     "Try each of these values for a setting, a variable of the script or 'nodes' (repeatable)"},
    {"--seeds", OPT_COUNT, &given.seeds, "N",
     "Number of runs for each combination (default: 100, or 3 with --real)"},
    {"--seed", OPT_COUNT, &given.seed, "NUMBER", "The first seed (default: the script's, or 1)"},
    {"--measure", OPT_LIST, &given.measures, "MEASURE",
     "What to measure, such as 'detection by=all' (repeatable; failure detectors and Raft have "
     "defaults)"},
    {"--nodes", OPT_COUNT, &given.nodes, "N", "Number of nodes"},
    {"--set", OPT_LIST, &given.settings, "KEY=VALUE", "Change a protocol setting (repeatable)"},
    {"--bug", OPT_LIST, &given.bugs, "BUG", "Inject a known bug (repeatable)"},
    {"--var", OPT_LIST, &given.variables, "NAME=VALUE",
     "Set a variable of the script (repeatable)"},
    {"--for", OPT_TIME, &given.length_ns, "DURATION", "Length of each run"},
    {"--real", OPT_FLAG, &given.real, NULL, "Use real processes, one run at a time"},
    {"--summary", OPT_FLAG, &given.summary, NULL,
     "Keep fewer events, as with 'sandbox --level summary', so that larger runs fit in memory"},
    {"--jobs", OPT_COUNT, &given.jobs, "N", "Number of worker processes (default: one per core)"},
    {"--csv", OPT_TEXT, &given.csv, "FILE", "Also write the results as CSV"},
    {"--svg", OPT_TEXT, &given.svg, "FILE",
     "Also draw the results, with the first --vary as the x axis"},
    {"--json", OPT_FLAG, &given.json, NULL, "Print the results as JSON"},
    {NULL, 0, NULL, NULL, NULL},
};

static const struct file_kind csv_kind = {"the results of a sweep", .matches = sweep_is_csv};

static char why[SWEEP_TEXT_SIZE];

__attribute__((format(printf, 1, 2))) static bool refuse(const char *format, ...)
{
    va_list args;
    va_start(args, format);
    (void)vsnprintf(why, sizeof why, format, args);
    va_end(args);
    return false;
}

/* --- rows --- */

static bool read_axis(struct sweep *s, const char *text)
{
    if (s->n_axes == SWEEP_AXES_MAX)
        return refuse("--vary can be given at most %d times", SWEEP_AXES_MAX);
    struct sweep_axis *axis = &s->axes[s->n_axes++];
    char *rest = axis->name = must_copy(text);
    (void)strsep(&rest, "=");
    if (!rest || !*axis->name)
        return refuse("--vary takes a name and its values, as in suspicion=1,3,5, not '%.60s'",
                      text);
    for (const struct sweep_axis *other = s->axes; other < axis; other++)
        if (strcmp(other->name, axis->name) == 0)
            return refuse("--vary names %.40s twice; put all of its values in one list",
                          axis->name);
    while (rest) {
        const char *value = strsep(&rest, ",");
        if (!*value)
            return refuse("--vary '%.60s' has an empty value", text);
        strings_add(&axis->values, value + strspn(value, " "));
    }
    if (axis->values.n > SWEEP_ROWS_MAX / s->n_rows)
        return refuse("a sweep can have at most %d combinations; vary fewer values",
                      SWEEP_ROWS_MAX);
    s->n_rows *= axis->values.n;
    return true;
}

static bool load_row(const struct sweep *s, size_t index, struct bytes text)
{
    struct sweep_row *row = &s->rows[index];
    struct run_script_flags flags = *s->flags;
    struct buf pairs[SWEEP_AXES_MAX] = {{0}};
    bool ok = true;
    for (size_t a = 0, span = s->n_rows; ok && a < s->n_axes; a++) {
        const struct sweep_axis *axis = &s->axes[a];
        span /= axis->values.n;
        row->values[a] = axis->values.all[index / span % axis->values.n];
        buf_printf(&pairs[a], "%s=%s%c", axis->name, row->values[a], 0);
        const char *pair = (const char *)pairs[a].base;
        if (strcmp(axis->name, "nodes") != 0)
            run_script_flags_add(&flags, ITEM_VARIED, &pair, 1);
        else if (!whole_parse(row->values[a], &flags.nodes) || flags.nodes == 0)
            ok = refuse("'%.40s' is not a number of nodes", row->values[a]);
    }
    ok = ok && script_file_load(&row->script, given.script, text, &flags, why, sizeof why);
    for (size_t a = 0; a < s->n_axes; a++)
        buf_free(&pairs[a]);
    return ok;
}

/* Rates can be compared only between runs of the same length, so all rows get the longest default.
 */
static void align_durations(struct sweep *s)
{
    uint64_t longest = 0;
    for (const struct sweep_row *row = s->rows; row < s->rows + s->n_rows; row++)
        longest = row->script.duration_ns > longest ? row->script.duration_ns : longest;
    for (struct sweep_row *row = s->rows; row < s->rows + s->n_rows; row++) {
        if (!row->script.has_duration)
            row->script.duration_ns = longest;
        s->varies_duration |= row->script.duration_ns != longest;
    }
}

static bool load_rows(struct sweep *s)
{
    struct buf text = {0};
    bool ok = true;
    s->n_rows = 1;
    for (size_t i = 0; ok && i < given.varied.n; i++)
        ok = read_axis(s, given.varied.items[i]);
    s->rows = must_alloc(s->n_rows, sizeof *s->rows);
    ok = ok && script_file_read(given.script, &text, why, sizeof why);
    for (size_t i = 0; ok && i < s->n_rows; i++)
        ok = load_row(s, i, buf_bytes(&text));
    buf_free(&text);
    align_durations(s);
    return ok;
}

/* --- measures --- */

static bool check_argument(void *ctx, char kind, const char *value, char *into, size_t size)
{
    (void)ctx;
    (void)snprintf(into, size, "only a lab has readings; give the measure of '%.40s' itself",
                   value);
    return kind != 'r';
}

static bool add_measure(struct sweep *s, const char *text)
{
    if (s->n_measures == SWEEP_MEASURES_MAX)
        return refuse("--measure can be given at most %d times", SWEEP_MEASURES_MAX);
    s->measures[s->n_measures++] = (struct sweep_measure){.text = text, .unit = ""};
    return measure_read(text, check_argument, NULL, why, sizeof why);
}

static bool choose_measures(struct sweep *s)
{
    const char *protocol = s->rows->script.protocol;
    const struct subject *subject = subject_find(protocol);
    for (size_t i = 0; i < given.measures.n; i++)
        if (!add_measure(s, given.measures.items[i]))
            return false;
    /* The stage is spelled out, so that the results of two protocols show how they differ. */
    static const char *const usual[DETECTION_STAGES][2] = {
        [UNTIL_SUSPECTED] = {"detection stage=suspected", "mistakes-per-minute stage=suspected"},
        [UNTIL_DEAD] = {"detection stage=dead", "mistakes-per-minute stage=dead"}};
    if (!s->n_measures && subject && subject->detector)
        return add_measure(s, usual[subject->detector->verdict][0]) &&
               add_measure(s, usual[subject->detector->verdict][1]);
    for (const struct measure *m = subject ? subject->measures : NULL; m && m->name; m++)
        if (!s->n_measures && strcmp(m->name, "leaderless") == 0)
            return add_measure(s, m->name);
    return s->n_measures > 0 ||
           refuse(wrap_format("%s has no default measure, so add --measure; 'orrery labs reference "
                              "%s' lists the measures"),
                  protocol, protocol);
}

/* --- the command --- */

static bool prepare(struct sweep *s, const struct opt_words *words)
{
    static struct run_script_flags flags;
    if (!given.script)
        return refuse("sweep needs --script FILE, with lines such as '20s kill n2'");
    if (given.length_ns < 0 || given.seeds > SEEDS_MAX)
        return refuse("--for must be positive, and --seeds can be at most %d", SEEDS_MAX);
    flags.protocol = words->n ? words->words[0] : NULL;
    flags.nodes = given.nodes;
    flags.seed = given.seed;
    flags.duration_ns = (uint64_t)llround(given.length_ns);
    run_script_flags_add(&flags, ITEM_SETTING, given.settings.items, given.settings.n);
    run_script_flags_add(&flags, ITEM_BUG, given.bugs.items, given.bugs.n);
    run_script_flags_add(&flags, ITEM_VARIABLE, given.variables.items, given.variables.n);
    *s = (struct sweep){.flags = &flags, .real = given.real, .summarizes = given.summary};
    s->seeds = given.seeds ? given.seeds : given.real ? USUAL_REAL_SEEDS : USUAL_SEEDS;
    if (!load_rows(s) || !choose_measures(s))
        return false;
    s->first_seed = s->rows->script.seed ? s->rows->script.seed : 1;
    return (!given.csv || output_check(given.csv, &csv_kind, why, sizeof why)) &&
           (!given.svg || (sweep_fits_chart(s, why, sizeof why) &&
                           output_check(given.svg, &plot_kind, why, sizeof why)));
}

static bool write_file(const struct sweep *s, const char *path, const struct file_kind *kind,
                       void (*put)(const struct sweep *s, struct buf *into))
{
    struct buf contents = {0};
    if (!path)
        return true;
    put(s, &contents);
    const bool written = output_write(path, kind, buf_bytes(&contents), why, sizeof why);
    buf_free(&contents);
    if (!written)
        cli_fail(0, "%s", why);
    return written;
}

static int play_and_report(struct sweep *s)
{
    const uint64_t jobs = given.jobs ? given.jobs : uv_available_parallelism();
    sweep_play(s, (uint32_t)(jobs < JOBS_MAX ? jobs : JOBS_MAX));
    const bool has_results = s->finished_runs > s->failed.runs;
    if (given.json)
        sweep_print_json(s);
    else if (has_results)
        sweep_print_text(s);
    sweep_print_problems(s);
    const bool wrote_csv = has_results && write_file(s, given.csv, &csv_kind, sweep_put_csv);
    const bool wrote_svg = has_results && write_file(s, given.svg, &plot_kind, sweep_put_chart);
    const bool complete = !s->interrupted && !s->failed.runs && !s->refused.runs;
    return complete && wrote_csv && wrote_svg ? EXIT_DONE : EXIT_RUN_FAILED;
}

static void sweep_free(struct sweep *s)
{
    for (size_t r = 0; r < s->n_rows; r++) {
        run_script_free(&s->rows[r].script);
        for (size_t m = 0; m < s->n_measures; m++) {
            samples_free(&s->rows[r].cells[m].samples);
            free(s->rows[r].cells[m].worst_recording);
        }
    }
    for (size_t a = 0; a < s->n_axes; a++) {
        free(s->axes[a].name);
        strings_free(&s->axes[a].values);
    }
    free(s->rows);
}

int sweep_main(const struct cli_command *c, int argc, char **argv)
{
    struct sweep s = {0};
    struct opt_words words;
    if (!options_parse(sweep_opts, argc, argv, 1, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    const int code = prepare(&s, &words) ? play_and_report(&s) : cli_bad_usage(c, why);
    sweep_free(&s);
    return code;
}
