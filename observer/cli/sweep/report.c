/* Presents the results of a sweep as tables, as JSON and as CSV. */
#include "cli/sweep/sweep.h"

#include "base/lines.h"
#include "cli/classroom/csv.h"
#include "cli/common/cli.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "timeline/schema/text.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

enum statistic { SAMPLES, NEVER, MEAN, MEDIAN, P95, P99, STATISTICS };
static const char *const statistic_names[STATISTICS] = {"samples", "never", "mean",
                                                        "median",  "p95",   "p99"};
static const char csv_start[] = "measure,unit,";

static double statistic_of(const struct samples *s, enum statistic which)
{
    static const unsigned percents[STATISTICS] = {[MEDIAN] = 50, [P95] = 95, [P99] = 99};
    return which == SAMPLES ? (double)s->n
           : which == NEVER ? (double)s->never
           : which == MEAN  ? samples_mean(s)
                            : samples_percentile(s, percents[which]);
}

static void put_statistic(const struct samples *s, enum statistic which, const char *never,
                          const char *none, struct buf *into)
{
    const double value = statistic_of(s, which);
    if (isfinite(value))
        buf_printf(into, "%.15g", value);
    else
        buf_printf(into, "%s", isnan(value) ? none : never);
}

static void put_flag(const char *flag, const char *value, struct buf *into)
{
    buf_printf(into, " %s ", flag);
    word_quote(value, into);
}

static void put_sandbox_command(const struct sweep *s, const struct sweep_row *row, uint64_t seed,
                                struct buf *into)
{
    static const char *const flags[] = {
        [ITEM_SETTING] = "--set", [ITEM_BUG] = "--bug", [ITEM_VARIABLE] = "--var"};
    const struct run_script *script = &row->script;
    buf_printf(into, "%s sandbox ", cli_invocation());
    word_quote(script->protocol, into);
    put_flag("--script", script->path, into);
    buf_printf(into, "%s --seed %" PRIu64, s->real ? "" : " --sim", seed);
    if (script->nodes && !script->nodes_line)
        buf_printf(into, " --nodes %" PRIu64, script->nodes);
    for (const struct run_script_item *i = script->items; i < script->items + script->n_items; i++)
        if (!i->line)
            put_flag(flags[i->kind], i->text, into);
    if (s->flags->duration_ns || !script->has_duration) {
        buf_printf(into, " --for ");
        duration_line((int64_t)script->duration_ns, into);
    }
}

/* Returns the command that opens the cell's worst run, or "". It lasts until the next call. */
static const char *worst_run(const struct sweep *s, const struct sweep_row *row, size_t measure)
{
    static struct buf line;
    const struct sweep_cell *cell = &row->cells[measure];
    buf_clear(&line);
    if (cell->worst_recording) {
        buf_printf(&line, "%s replay ", cli_invocation());
        word_quote(cell->worst_recording, &line);
    } else if (cell->samples.n) {
        put_sandbox_command(s, row, cell->worst_seed, &line);
    }
    buf_append(&line, bytes_of("", 1));
    return (const char *)line.base;
}

/* --- text --- */

/* Returns a cell of the table, or a heading if `row` is NULL. It lasts until the next call. */
static const char *table_text(const struct sweep *s, const struct sweep_row *row, size_t measure,
                              size_t column)
{
    static struct buf text;
    if (column < s->n_axes)
        return cli_clean(row ? row->values[column] : s->axes[column].name);
    const enum statistic which = (enum statistic)(column - s->n_axes);
    if (!row)
        return statistic_names[which];
    buf_clear(&text);
    put_statistic(&row->cells[measure].samples, which, "never", "-", &text);
    buf_append(&text, bytes_of("", 1));
    return (const char *)text.base;
}

static void print_table(const struct sweep *s, size_t measure)
{
    const struct sweep_measure *m = &s->measures[measure];
    const size_t columns = s->n_axes + STATISTICS;
    int widths[SWEEP_AXES_MAX + STATISTICS] = {0};
    printf(*m->unit ? "\n%s (%s)\n" : "\n%s%s\n", cli_clean(m->text), m->unit);
    for (size_t r = 0; r <= s->n_rows; r++)
        for (size_t c = 0; c < columns; c++) {
            const int width = (int)strlen(table_text(s, r ? &s->rows[r - 1] : NULL, measure, c));
            widths[c] = width > widths[c] ? width : widths[c];
        }
    for (size_t r = 0; r <= s->n_rows; r++) {
        const struct sweep_row *row = r ? &s->rows[r - 1] : NULL;
        for (size_t c = 0; c < columns; c++)
            printf("  %*s", widths[c], table_text(s, row, measure, c));
        printf("  %s\n", row ? worst_run(s, row, measure) : "worst run");
    }
}

void sweep_print_text(const struct sweep *s)
{
    bool any_never = false;
    wrap_printf("Finished %" PRIu64 " %s run%s of %s, starting with seed %" PRIu64 ".\n",
                s->finished_runs, s->real ? "real" : "simulated", s->finished_runs == 1 ? "" : "s",
                cli_clean(s->rows->script.path), s->first_seed);
    if (!s->varies_duration)
        wrap_printf("Each run of %s lasted %g s.\n", cli_clean(s->rows->script.protocol),
                    (double)s->rows->script.duration_ns / 1e9);
    for (size_t m = 0; m < s->n_measures; m++) {
        print_table(s, m);
        for (size_t r = 0; r < s->n_rows; r++)
            any_never = any_never || s->rows[r].cells[m].samples.never;
    }
    if (any_never)
        wrap_printf("\nA sample is \"never\" if its event did not happen, as when a node did not "
                    "detect a crash. The percentiles count it as the highest value.\n");
    if (s->real && s->stalled_runs)
        wrap_printf("\nThe machine stalled in %" PRIu64 " of the runs, for up to %.0f ms. A stall "
                    "acts like a pause, so it can change the results.\n",
                    s->stalled_runs, (double)s->longest_stall_ns / 1e6);
    else if (s->real && s->finished_runs > s->failed.runs)
        wrap_printf("\nThe machine never stalled for more than %d ms.\n", SWEEP_STALL_MS);
}

static void print_problem(const struct sweep *s, const struct sweep_problem *p, const char *what)
{
    struct buf line = {0};
    if (!p->runs)
        return;
    cli_fail(0, "%s %" PRIu64 " of %" PRIu64 " runs: %s", what, p->runs, s->finished_runs,
             p->sentence);
    put_sandbox_command(s, p->row, p->seed, &line);
    (void)fprintf(stderr, "  %.*s\n", (int)line.len, (const char *)line.base);
    buf_free(&line);
}

void sweep_print_problems(const struct sweep *s)
{
    for (const struct sweep_measure *m = s->measures; m < s->measures + s->n_measures; m++)
        if (m->runs_without_value)
            cli_fail(0, "'%s' has no value in %" PRIu64 " of %" PRIu64 " runs: %s", m->text,
                     m->runs_without_value, s->finished_runs, m->reason);
    print_problem(s, &s->refused, "a command was refused in");
    print_problem(s, &s->failed, "nothing was measured in");
    if (s->interrupted)
        cli_fail(0, "interrupted after %" PRIu64 " of %" PRIu64 " runs", s->finished_runs,
                 s->seeds * s->n_rows);
}

/* --- JSON and CSV --- */

static void put_json_pair(const char *before, const char *key, const char *value, struct buf *into)
{
    buf_printf(into, "%s", before);
    text_json(bytes_str(key), into);
    buf_printf(into, ":");
    text_json(bytes_str(value), into);
}

static void put_json_cell(const struct sweep *s, const struct sweep_row *row, size_t m,
                          struct buf *into)
{
    put_json_pair("{", "measure", s->measures[m].text, into);
    put_json_pair(",", "unit", s->measures[m].unit, into);
    buf_printf(into, ",\"values\":{");
    for (size_t a = 0; a < s->n_axes; a++)
        put_json_pair(a ? "," : "", s->axes[a].name, row->values[a], into);
    buf_printf(into, "}");
    for (enum statistic which = SAMPLES; which < STATISTICS; which++) {
        buf_printf(into, ",\"%s\":", statistic_names[which]);
        put_statistic(&row->cells[m].samples, which, "\"never\"", "null", into);
    }
    put_json_pair(",", "worst_run", worst_run(s, row, m), into);
    buf_printf(into, "}");
}

void sweep_print_json(const struct sweep *s)
{
    struct buf json = {0};
    put_json_pair("{", "protocol", s->rows->script.protocol, &json);
    buf_printf(&json,
               ",\"simulated\":%s,\"runs\":%" PRIu64 ",\"failed_runs\":%" PRIu64
               ",\"runs_with_refusals\":%" PRIu64 ",\"interrupted\":%s",
               s->real ? "false" : "true", s->finished_runs, s->failed.runs, s->refused.runs,
               s->interrupted ? "true" : "false");
    if (s->real)
        buf_printf(&json, ",\"stalled_runs\":%" PRIu64 ",\"longest_stall_ms\":%.0f",
                   s->stalled_runs, (double)s->longest_stall_ns / 1e6);
    buf_printf(&json, ",\"rows\":[");
    for (size_t i = 0; i < s->n_measures * s->n_rows; i++) {
        buf_printf(&json, "%s", i ? "," : "");
        put_json_cell(s, &s->rows[i % s->n_rows], i / s->n_rows, &json);
    }
    printf("%.*s]}\n", (int)json.len, (const char *)json.base);
    buf_free(&json);
}

static void put_csv_cell(const char *text, struct buf *into)
{
    csv_put_text(text, into);
    buf_printf(into, ",");
}

void sweep_put_csv(const struct sweep *s, struct buf *into)
{
    buf_printf(into, "%s", csv_start);
    for (size_t a = 0; a < s->n_axes; a++)
        put_csv_cell(s->axes[a].name, into);
    for (enum statistic which = SAMPLES; which < STATISTICS; which++)
        buf_printf(into, "%s,", statistic_names[which]);
    buf_printf(into, "worst_run\n");
    for (size_t m = 0; m < s->n_measures; m++)
        for (const struct sweep_row *row = s->rows; row < s->rows + s->n_rows; row++) {
            put_csv_cell(s->measures[m].text, into);
            put_csv_cell(s->measures[m].unit, into);
            for (size_t a = 0; a < s->n_axes; a++)
                put_csv_cell(row->values[a], into);
            for (enum statistic which = SAMPLES; which < STATISTICS; which++) {
                put_statistic(&row->cells[m].samples, which, "never", "", into);
                buf_printf(into, ",");
            }
            csv_put_text(worst_run(s, row, m), into);
            buf_printf(into, "\n");
        }
}

bool sweep_is_csv(struct bytes file)
{
    return line_starts_with(file, csv_start);
}
