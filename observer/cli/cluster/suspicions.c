#include "cli/cluster/suspicions.h"

#include "cli/common/cli.h"
#include "cluster/wrap.h"
#include "registry/subject.h"
#include "timeline/schema/text.h"
#include "viewers/narration.h"

#include <stdio.h>

void suspicions_print(const Orrery__Suspicions *report)
{
    if (!report || report->n_groups == 0)
        return;
    printf("\nFailure detection\n");
    for (size_t i = 0; i < report->n_groups; i++) {
        printf("  %s\n", cli_clean(report->groups[i]->title));
        printf("    ");
        wrap_print(cli_clean(report->groups[i]->sentence), 4, wrap_width());
    }
    wrap_printf("%s\n", cli_clean(report->summary));
}

void suspicions_print_json(const Orrery__Suspicions *report)
{
    if (!report)
        return;
    printf(",\"suspicions\":{\"false\":%.0f,\"false_deaths\":%.0f,\"faults\":[",
           report->false_suspicions, report->false_deaths);
    for (size_t i = 0; i < report->n_groups; i++) {
        printf("%s{\"event\":%.0f,\"title\":", i ? "," : "", report->groups[i]->event);
        text_json_print(report->groups[i]->title);
        printf(",\"sentence\":");
        text_json_print(report->groups[i]->sentence);
        printf("}");
    }
    printf("]}");
}

void suspicions_print_recorded(const char *path)
{
    char why[600];
    struct timeline *t = timeline_open(path, why, sizeof why);
    if (!t)
        return;
    const struct subject *subject = subject_find(timeline_info(t)->protocol);
    if (subject && subject->detector) {
        Orrery__Incidents *all =
            incidents_read_recording(narration_new_unchecked_tracker(t, NULL), 0);
        suspicions_print(all->suspicions);
        orrery__incidents__free_unpacked(all, NULL);
    }
    timeline_free(t);
}
