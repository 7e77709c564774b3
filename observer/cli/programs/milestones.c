#include "cli/programs/milestones.h"

#include "cli/common/cli.h"
#include "lab/catalog/assignment_list.h"
#include "storage/notebook.h"

#include <stdio.h>

uint32_t milestones_percent(const struct assignment *a, size_t passed)
{
    if (passed == a->file->n_scenarios)
        return 100;
    while (passed > 0 && a->file->scenarios[passed - 1]->milestone_percent == 0)
        passed--;
    return passed > 0 ? a->file->scenarios[passed - 1]->milestone_percent : 0;
}

static void put_goal(const char *through, bool reached, struct buf *into)
{
    buf_printf(into, " for passing every scenario through %s%s\n", through,
               reached ? " (reached)" : "");
}

void milestones_put_recommended(const struct assignment *a, size_t passed, struct buf *into)
{
    if (milestones_percent(a, a->file->n_scenarios - 1) > 0)
        buf_printf(into, "\nRecommended milestones (a problem set may use others):\n");
    for (size_t i = 0; i < a->file->n_scenarios; i++) {
        const Orrery__Scenario *scenario = a->file->scenarios[i];
        if (scenario->milestone_percent == 0)
            continue;
        buf_printf(into, "  %u%%", scenario->milestone_percent);
        put_goal(scenario->name, i < passed, into);
    }
}

void milestones_print_item(const Orrery__ProblemSetItem *item, int name_width)
{
    Orrery__Notebook *notebook = notebook_read(cli_notebook_path());
    const bool passed = results_passed(notebook, item->programming);
    struct buf lines = {0};
    double earned = 0;
    for (size_t i = 0; i < item->n_partial; i++) {
        const Orrery__Milestone *m = item->partial[i];
        const bool reached =
            passed || results_failed_in(notebook, item->programming, m->later, m->since);
        earned = reached ? m->points : earned;
        buf_printf(&lines, "  %.10g point%s", m->points, m->points == 1 ? "" : "s");
        put_goal(m->through, reached, &lines);
    }
    buf_append(&lines, bytes_of("", 1));
    printf("%-*s programming assignment\n", name_width, item->programming);
    printf("  You have earned %.10g of %.10g point%s.\n%s", passed ? item->points : earned,
           item->points, item->points == 1 ? "" : "s", (const char *)lines.base);
    buf_free(&lines);
    orrery__notebook__free_unpacked(notebook, NULL);
}
