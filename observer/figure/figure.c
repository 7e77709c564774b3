#include "figure/figure.h"

#include "cluster/units.h"
#include "cluster/wrap.h"
#include "figure/inner.h"
#include "figure/plot.h"
#include "output/output.h"
#include "registry/subject.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TRIALS_MAX = 1000 };

/* The i-th there is, or NULL. */
static const struct figure *figure_at(size_t i)
{
    for (size_t k = 0; subjects[k]; k++)
        for (const struct figure *f = subjects[k]->figures; f && f->name; f++)
            if (i-- == 0)
                return f;
    return NULL;
}

static void usage(FILE *to)
{
    (void)fputs(
        wrap_commands("usage: orrery figure NAME [--json] [--svg FILE]\n\nRuns an experiment and "
                      "compares the measurements with the expected values.\nExit codes: 0 within "
                      "tolerance, 1 outside tolerance, 2 could not be measured.\n\n"),
        to);
    const struct figure *f;
    for (size_t i = 0; (f = figure_at(i)) != NULL; i++)
        (void)fprintf(to, "  %-18s %s\n", f->name, f->summary);
    (void)fputs(
        wrap_commands(
            "\n  --svg FILE   Write the plot to FILE as SVG\n  --json       Print the table as "
            "JSON\n  --simulated  Skip the measurements that need real processes\n  --trials N "
            "  Number of trials to run, for figures that repeat a measurement\n\nexample:\n  "
            "orrery figure heartbeat --svg heartbeat.svg\n"),
        to);
}

int figure_command(int argc, char **argv)
{
    struct figure_options options = {0};
    const char *name = NULL;
    for (int i = 1; i < argc; i++) {
        if (strcmp(argv[i], "--json") == 0) {
            options.json = true;
        } else if (strcmp(argv[i], "--simulated") == 0) {
            options.simulated = true;
        } else if (strcmp(argv[i], "--trials") == 0 && i + 1 < argc) {
            char *end;
            unsigned long n = strtoul(argv[++i], &end, 10);
            if (*end || n < 1 || n > TRIALS_MAX) {
                (void)fprintf(stderr, "orrery: --trials must be a number from 1 to %d\n",
                              TRIALS_MAX);
                return 2;
            }
            options.trials = (uint32_t)n;
        } else if (strcmp(argv[i], "--svg") == 0 && i + 1 < argc) {
            options.svg = argv[++i];
        } else if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0) {
            usage(stdout);
            return 0;
        } else if (argv[i][0] == '-' || name) {
            usage(stderr);
            return 2;
        } else {
            name = argv[i];
        }
    }
    char why[600];
    if (options.svg && !output_check(options.svg, &plot_kind, why, sizeof why)) {
        (void)fprintf(stderr, "orrery: %s\n", why);
        return 2;
    }
    const struct figure *f;
    for (size_t i = 0; name && (f = figure_at(i)) != NULL; i++)
        if (strcmp(f->name, name) == 0)
            return f->run(&options);
    char clean[60];
    text_clean(clean, sizeof clean, bytes_str(name ? name : ""));
    if (name)
        (void)fprintf(stderr, "orrery: there is no figure called %s\n", clean);
    usage(stderr);
    return 2;
}
