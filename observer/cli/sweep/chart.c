/* Draws one plot for each measure. The first --vary is the x axis, and each combination of the
 * other values is a line. */
#include "cli/sweep/sweep.h"

#include "base/must.h"
#include "figure/plot.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LINES_MAX = PLOT_SERIES_MAX / 2, LABEL_SIZE = 200 };

struct labels {
    char title[LABEL_SIZE], x_name[LABEL_SIZE], y_name[2 * LABEL_SIZE],
        lines[LINES_MAX][LABEL_SIZE];
};

static size_t count_categories(const struct sweep *s)
{
    return s->n_axes ? s->axes[0].values.n : 1;
}

bool sweep_fits_chart(const struct sweep *s, char *why, size_t why_size)
{
    const size_t categories = count_categories(s);
    (void)snprintf(
        why, why_size,
        "a chart can show %d values of the first --vary and %d combinations of the "
        "others, but this sweep has %zu and %zu; put the longest list first, or use --csv",
        PLOT_POINTS_MAX, LINES_MAX, categories, s->n_rows / categories);
    return categories <= PLOT_POINTS_MAX && s->n_rows / categories <= LINES_MAX;
}

static void name_line(const struct sweep *s, const struct sweep_row *row, char *into)
{
    *into = 0;
    for (size_t a = 1; a < s->n_axes; a++) {
        const size_t used = strlen(into);
        if (s->n_axes == 2)
            (void)snprintf(into, LABEL_SIZE, "%s=%s", s->axes[a].name, row->values[a]);
        else
            (void)snprintf(into + used, LABEL_SIZE - used, "%s%s", used ? ", " : "",
                           row->values[a]);
    }
}

static void describe(const struct sweep *s, size_t measure, uint64_t never, struct labels *labels)
{
    const struct sweep_measure *m = &s->measures[measure];
    struct buf text = {0};
    buf_printf(&text, *m->unit ? "%s: %s (%s)" : "%s: %s%s", s->rows->script.protocol, m->text,
               m->unit);
    for (size_t a = 1; s->n_axes > 2 && a < s->n_axes; a++)
        buf_printf(&text, "%s%s", a == 1 ? ", by " : ", ", s->axes[a].name);
    (void)snprintf(labels->title, sizeof labels->title, "%.*s", (int)text.len,
                   (const char *)text.base);
    (void)snprintf(labels->y_name, sizeof labels->y_name,
                   "Median (solid) and 99th percentile (dashed), from %llu %s runs in all%s",
                   (unsigned long long)(s->finished_runs - s->failed.runs),
                   s->real ? "real" : "simulated", never ? ". A gap means \"never\"." : "");
    buf_free(&text);
}

/* The label also says what all runs have in common, so that the chart can stand alone. */
static void name_x_axis(const struct sweep *s, char into[LABEL_SIZE])
{
    const char *path = s->rows->script.path, *slash = strrchr(path, '/');
    const uint64_t nodes = s->rows->script.nodes;
    struct buf text = {0};
    bool varies_nodes = false;
    for (size_t a = 0; a < s->n_axes; a++)
        varies_nodes |= strcmp(s->axes[a].name, "nodes") == 0;
    buf_printf(&text, "%s (%s", s->n_axes ? s->axes[0].name : "", slash ? slash + 1 : path);
    if (nodes && !varies_nodes)
        buf_printf(&text, ", nodes=%llu", (unsigned long long)nodes);
    for (size_t i = 0; i < s->flags->n_items; i++)
        buf_printf(&text, ", %s", s->flags->items[i].text);
    (void)snprintf(into, LABEL_SIZE, "%.*s)", (int)text.len, (const char *)text.base);
    buf_free(&text);
}

static void fill_plot(const struct sweep *s, size_t measure, struct labels *labels, struct plot *p)
{
    static const char *const only[] = {"all runs"};
    const size_t categories = count_categories(s), lines = s->n_rows / categories;
    uint64_t never = 0;
    *p = (struct plot){.title = labels->title,
                       .x_name = labels->x_name,
                       .y_name = labels->y_name,
                       .categories = s->n_axes ? (const char *const *)s->axes[0].values.all : only,
                       .n_categories = categories};
    for (size_t line = 0; line < lines; line++) {
        struct plot_series *median = &p->series[p->n++], *p99 = &p->series[p->n++];
        name_line(s, &s->rows[line], labels->lines[line]);
        median->name = p99->name = labels->lines[line];
        p99->reference = true;
        for (size_t x = 0; x < categories; x++) {
            const struct samples *samples = &s->rows[x * lines + line].cells[measure].samples;
            median->points[median->n++] =
                (struct plot_point){(double)x, samples_percentile(samples, 50)};
            p99->points[p99->n++] = (struct plot_point){(double)x, samples_percentile(samples, 99)};
            never += samples->never;
        }
    }
    describe(s, measure, never, labels);
    name_x_axis(s, labels->x_name);
}

void sweep_put_chart(const struct sweep *s, struct buf *into)
{
    struct plot *plots = must_alloc(s->n_measures, sizeof *plots);
    struct labels *labels = must_alloc(s->n_measures, sizeof *labels);
    for (size_t m = 0; m < s->n_measures; m++)
        fill_plot(s, m, &labels[m], &plots[m]);
    plot_svg(plots, s->n_measures, into);
    free(plots);
    free(labels);
}
