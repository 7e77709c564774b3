#include "cli/programs/try_assignment.h"

#include "cli/common/cli.h"
#include "cli/programs/milestones.h"
#include "cli/programs/try_seeds.h"

#include "check/report.h"
#include "cluster/wrap.h"
#include "course/results.h"
#include "sim/program/program_pipes.h"
#include "storage/notebook.h"
#include "storage/student.h"

#include <stdio.h>
#include <string.h>

/* The JSON text collected so far for the "assignments" and "scenarios" arrays of the --json
 * output. */
struct lists {
    struct buf assignments, scenarios;
};

static const Orrery__Scenario *scenario_for_test(const struct try_options *o)
{
    return o->assignment->file->scenarios[o->scenario];
}

static int run_test(struct try_workers *workers, const struct try_options *o, struct buf *json)
{
    const Orrery__Scenario *s = scenario_for_test(o);
    if (!o->json) {
        printf("%s== %s, scenario %s ==\n", json->len ? "\n" : "", o->assignment->name, s->name);
        if (*s->summary && o->verbose)
            wrap_printf("%s\n", cli_clean(s->summary));
        if (!o->simulated && (o->assignment->tests[o->scenario].nemesis.faults & NEMESIS_CLOCKS))
            wrap_printf("The clock fault is left out, because it works only in the simulator.");
        if (!o->simulated && (o->assignment->tests[o->scenario].nemesis.faults & NEMESIS_AIMED))
            wrap_printf("The aimed faults are left out, because they work only in the simulator.");
        (void)fflush(stdout);
    }
    buf_printf(json, "%s{\"assignment\":\"%s\",\"scenario\":\"%s\",", json->len ? "," : "",
               o->assignment->name, s->name);
    int code = o->seeds ? try_seeds_run(workers, o, json) : try_once(o, json);
    buf_printf(json, "}");
    return code;
}

/* Names the first later assignment that the notebook has no pass for. */
static void put_next_assignment(const struct assignment *passed, struct buf *into)
{
    struct assignments list;
    struct buf errors = {0};
    Orrery__Notebook *notebook = notebook_read(cli_notebook_path());
    assignments_built_in(&list, &errors);
    size_t i = 0;
    while (i < list.n && strcmp(list.all[i]->id, passed->id) != 0)
        i++;
    for (i++; i < list.n && results_passed(notebook, list.all[i]->id);)
        i++;
    if (i < list.n) {
        const struct assignment *next = list.all[i];
        const bool continues =
            *next->file->series && strcmp(next->file->series, passed->file->series) == 0;
        buf_printf(into, " The next assignment is %s. %s, run '%s %s %s'.", next->name,
                   continues ? "It continues this program. To read it" : "To start it",
                   cli_invocation(), continues ? "assignments" : "new", next->name);
    }
    assignments_free(&list);
    orrery__notebook__free_unpacked(notebook, NULL);
    buf_free(&errors);
}

/* Classmates may share a notebook, so the student must see whose result this has become. */
static void put_where_recorded(struct buf *into)
{
    Orrery__Notebook *notebook = notebook_read(cli_notebook_path());
    buf_printf(into, " The result is in your notebook, which '%s notebook' shows.",
               cli_invocation());
    if (*student_of(notebook))
        buf_printf(into, " It counts for the student %s.", cli_clean(student_of(notebook)));
    orrery__notebook__free_unpacked(notebook, NULL);
}

static void print_pass(const struct try_plan *plan, const struct try_options *last, bool recorded)
{
    struct buf text = {0};
    buf_printf(&text, "\nYour program passes %s.", last->assignment->name);
    if (recorded)
        put_where_recorded(&text);
    if (last == &plan->tests[plan->n - 1])
        put_next_assignment(last->assignment, &text);
    wrap_write(stdout, buf_bytes(&text));
    buf_free(&text);
}

static void print_stage_result(const struct try_plan *plan, const struct try_options *last,
                               int code, bool recorded)
{
    const char *name = last->assignment->name, *gap = last->verbose ? "\n" : "";
    if (code == EXIT_RUN_FAILED && plan->changed_by)
        printf("%sYour program failed this test of %s.\n", gap, name);
    else if (code == EXIT_RUN_FAILED)
        printf("%sYour program does not pass %s yet.\n", gap, name);
    else if (code != EXIT_DONE)
        wrap_printf("\nThe result for %s is inconclusive, so it does not count as a pass.\n", name);
    else if (plan->changed_by)
        wrap_printf("\nNo test failed. To pass %s, run it without %s.\n", name,
                    cli_clean(plan->changed_by));
    else
        print_pass(plan, last, recorded);
}

static void print_milestones(const struct try_options *failed)
{
    struct buf table = {0};
    milestones_put_recommended(failed->assignment, failed->scenario, &table);
    if (table.len > 0)
        (void)fwrite(table.base, 1, table.len, stdout);
    buf_free(&table);
}

/* Records a stage's result in the notebook and appends it to `json`. `last` is the stage's last
 * test that ran, and `code` is that test's exit code. */
static void finish_stage(const struct try_plan *plan, const struct try_options *last, int code,
                         const char *python, struct buf *json)
{
    const struct assignment *a = last->assignment;
    char why[PATH_ROOM + 200];
    bool counts = !plan->changed_by && (code == EXIT_DONE || code == EXIT_RUN_FAILED);
    const struct tested_program program = {"", *python ? "python" : "", python};
    bool recorded = counts && results_record(cli_notebook_path(), a,
                                             code == EXIT_DONE ? NULL : scenario_for_test(last),
                                             plan->student, &program, why, sizeof why);
    if (counts && !recorded)
        cli_fail(0, "%s", why);
    buf_printf(json, "%s{\"name\":\"%s\",\"id\":\"%s\",\"passed\":%s", json->len ? "," : "",
               a->name, a->id, counts && code == EXIT_DONE ? "true" : "false");
    if (*python)
        buf_printf(json, ",\"python\":\"%s\"", python);
    buf_printf(json, "}");
    if (!last->json && last->verbose && counts && code == EXIT_RUN_FAILED)
        print_milestones(last);
    if (!last->json)
        print_stage_result(plan, last, code, recorded);
}

static void print_json(const struct try_plan *plan, int code, const struct lists *l)
{
    enum verdict verdict = code == EXIT_DONE         ? VERDICT_PROVEN
                           : code == EXIT_RUN_FAILED ? VERDICT_REFUTED
                                                     : VERDICT_UNKNOWN;
    printf("{\"verdict\":\"%s\",\"complete\":%s,\"assignments\":[%.*s],\"scenarios\":[%.*s]}\n",
           verdict_name(verdict), plan->changed_by ? "false" : "true", (int)l->assignments.len,
           (const char *)l->assignments.base, (int)l->scenarios.len,
           (const char *)l->scenarios.base);
}

int try_assignment_main(const struct try_plan *plan)
{
    struct lists lists = {0};
    struct try_workers workers = {0};
    int code = EXIT_DONE;
    for (size_t i = 0; i < plan->n && code == EXIT_DONE; i++) {
        const struct try_options *o = &plan->tests[i];
        code = run_test(&workers, o, &lists.scenarios);
        bool stage_over =
            code != EXIT_DONE || i + 1 == plan->n || plan->tests[i + 1].assignment != o->assignment;
        const char *python = workers.programs ? program_pipes_python(workers.programs) : "";
        if (stage_over && code != EXIT_BAD_USAGE)
            finish_stage(plan, o, code, python, &lists.assignments);
    }
    try_workers_end(&workers);
    if (plan->tests[0].json && code != EXIT_BAD_USAGE)
        print_json(plan, code, &lists);
    buf_free(&lists.assignments);
    buf_free(&lists.scenarios);
    return code;
}
