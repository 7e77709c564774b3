#include "cli/try_assignment.h"

#include "cli/cli.h"
#include "cli/try_report.h"
#include "cli/try_seeds.h"

#include "timeline/text.h"

#include <inttypes.h>
#include <stdio.h>

bool assignments_open(struct assignments *list, const char *word)
{
    struct buf errors = {0};
    bool found = assignments_find(list, word, &errors);
    if (errors.len > 0)
        (void)fwrite(errors.base, 1, errors.len, stderr);
    if (!found)
        assignments_free(list);
    buf_free(&errors);
    return found;
}

static const Orrery__Scenario *scenario_of(const struct try_options *o)
{
    return o->assignment->file->scenarios[o->scenario];
}

static void print_heading(const struct try_options *o, bool first)
{
    const Orrery__Scenario *s = scenario_of(o);
    printf("%s== %s, scenario %s ==\n", first ? "" : "\n", o->assignment->name, s->name);
    if (*s->summary)
        printf("%s\n", cli_clean(s->summary));
    (void)fflush(stdout);
}

static int run_test(const struct try_options *o, struct buf *json)
{
    buf_printf(json, "{\"assignment\":\"%s\",\"scenario\":\"%s\",", o->assignment->name,
               scenario_of(o)->name);
    int code = o->seeds ? try_seeds_run(o, json) : try_once(o, json);
    buf_printf(json, "}");
    return code;
}

static void print_stage(const struct try_plan *plan, const struct assignment *a, int code)
{
    if (code == EXIT_RUN_FAILED)
        printf("\nYour program does not pass %s yet.\n", a->name);
    else if (code != EXIT_DONE)
        printf("\nThe result for %s is inconclusive.\n", a->name);
    else if (plan->changed_by)
        printf("\nThese tests passed. Because of %s, they do not count as a pass of %s.\n",
               plan->changed_by, a->name);
    else
        printf("\nYour program passes %s.\n", a->name);
}

static void print_json(const struct try_plan *plan, int code, const struct buf *scenarios)
{
    enum verdict verdict = code == EXIT_DONE         ? VERDICT_PROVEN
                           : code == EXIT_RUN_FAILED ? VERDICT_REFUTED
                                                     : VERDICT_UNKNOWN;
    printf("{\"verdict\":\"%s\",\"complete\":%s,\"scenarios\":[%.*s]}\n", verdict_name(verdict),
           plan->changed_by ? "false" : "true", (int)scenarios->len, (const char *)scenarios->base);
}

int try_assignment_main(const struct try_plan *plan)
{
    struct buf json = {0};
    bool quiet = plan->tests[0].json;
    int code = EXIT_DONE;
    for (size_t i = 0; i < plan->n && code == EXIT_DONE; i++) {
        const struct try_options *o = &plan->tests[i];
        if (!quiet)
            print_heading(o, i == 0);
        buf_printf(&json, "%s", i ? "," : "");
        code = run_test(o, &json);
        bool stage_over =
            code != EXIT_DONE || i + 1 == plan->n || plan->tests[i + 1].assignment != o->assignment;
        if (stage_over && code != EXIT_BAD_USAGE && !quiet)
            print_stage(plan, o->assignment, code);
    }
    if (quiet && code != EXIT_BAD_USAGE)
        print_json(plan, code, &json);
    buf_free(&json);
    return code;
}
