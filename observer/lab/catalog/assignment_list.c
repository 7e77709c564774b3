#include "lab/catalog/assignment_list.h"

#include "base/comma_list.h"
#include "base/lines.h"
#include "base/must.h"
#include "cluster/installed.h"
#include "lab/catalog/labs.h"
#include "lab/file/message.h"
#include "lab/file/saved_text.h"
#include "storage/files.h"
#include "storage/student.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

const char results_marker[] = "programming";
const char results_failure_prefix[] = "failed in the scenario ";

bool is_programming_result(const Orrery__NotebookEntry *entry)
{
    return entry->attempt && strcmp(entry->exercise, results_marker) == 0;
}

bool results_same_tests(const char *id, const char *other)
{
    const char *checksum = strchr(id, '@'), *other_checksum = strchr(other, '@');
    return checksum && other_checksum ? strcmp(checksum, other_checksum) == 0
                                      : strcmp(id, other) == 0;
}

const Orrery__NotebookEntry *results_best(const Orrery__Notebook *notebook, const char *id)
{
    const Orrery__NotebookEntry *best = NULL;
    const char *student = student_of(notebook);
    for (size_t i = 0; i < notebook->n_attempts && !(best && best->attempt->passed); i++)
        if (is_programming_result(notebook->attempts[i]) &&
            results_same_tests(notebook->attempts[i]->lab, id) &&
            student_has_done(notebook, student, notebook->attempts[i]))
            best = notebook->attempts[i];
    return best;
}

bool results_passed(const Orrery__Notebook *notebook, const char *id)
{
    const Orrery__NotebookEntry *best = results_best(notebook, id);
    return best && best->attempt->passed;
}

const char *results_failed_scenario(const Orrery__NotebookEntry *entry)
{
    return is_programming_result(entry) &&
                   line_starts_with(bytes_str(entry->measured), results_failure_prefix)
               ? entry->measured + strlen(results_failure_prefix)
               : "";
}

bool results_include_release(const Orrery__NotebookEntry *entry, const char *since)
{
    /* A checksum already identifies the scenarios. */
    return strchr(entry->lab, '@') || strverscmp(entry->version, since) >= 0;
}

bool results_failed_in(const Orrery__Notebook *notebook, const char *id, const char *scenarios,
                       const char *since)
{
    const char *student = student_of(notebook);
    for (size_t i = 0; i < notebook->n_attempts; i++) {
        const Orrery__NotebookEntry *e = notebook->attempts[i];
        const char *failed = results_failed_scenario(e);
        if (lab_name_ok(failed) && comma_list_matches(scenarios, failed) &&
            results_same_tests(e->lab, id) && student_has_done(notebook, student, e) &&
            results_include_release(e, since))
            return true;
    }
    return false;
}

size_t results_scenarios_passed(const Orrery__Notebook *notebook, const char *id,
                                const Orrery__ProgrammingAssignment *a)
{
    if (results_passed(notebook, id))
        return a->n_scenarios;
    for (size_t i = a->n_scenarios; i-- > 0;)
        for (size_t later = i + 1; later < a->n_scenarios; later++)
            if (results_failed_in(notebook, id, a->scenarios[later]->name, a->scenarios[i]->since))
                return i + 1;
    return 0;
}

struct listing {
    char folder[LAB_PATH_MAX];
    const Orrery__Notebook *notebook;
    Orrery__Labs *into;
};

/* Reads the file `part` from the folder of assignment `name`. Leaves `into` empty if the file is
 * missing. */
static void read_assignment_file(const struct listing *l, const char *name, const char *part,
                                 struct buf *into)
{
    char path[2 * LAB_PATH_MAX], why[200];
    (void)snprintf(path, sizeof path, "%s/%.200s/%s", l->folder, name, part);
    (void)file_read(path, LAB_FILE_MAX, into, why, sizeof why);
}

static void add_scenarios(const Orrery__Notebook *notebook, const Orrery__ProgrammingAssignment *a,
                          Orrery__AssignmentSummary *into)
{
    const size_t passed = results_scenarios_passed(notebook, into->name, a);
    into->scenarios = must_alloc(a->n_scenarios, sizeof(void *));
    for (size_t i = 0; i < a->n_scenarios; i++) {
        Orrery__ScenarioSummary scenario = ORRERY__SCENARIO_SUMMARY__INIT;
        scenario.name = a->scenarios[i]->name;
        scenario.milestone_percent = a->scenarios[i]->milestone_percent;
        scenario.passed = i < passed;
        into->scenarios[into->n_scenarios++] = message_copy(&scenario.base);
    }
}

/* Considers only the programs under the student's own name, because one without a name may be a
 * classmate's. */
static uint32_t stored_program_passes(const Orrery__Notebook *notebook, const char *id,
                                      const Orrery__ProgrammingAssignment *a)
{
    const char *student = student_of(notebook);
    uint32_t most = 0;
    for (size_t i = 0; i < notebook->n_attempts; i++) {
        const Orrery__NotebookEntry *e = notebook->attempts[i];
        if (!*e->program || !results_same_tests(e->lab, id) || !student_same(e->owner, student))
            continue;
        if (e->attempt->passed)
            return (uint32_t)a->n_scenarios;
        for (uint32_t k = most; k < a->n_scenarios; k++)
            if (strcmp(a->scenarios[k]->name, results_failed_scenario(e)) == 0)
                most = k;
    }
    return most;
}

static void add_summary(const struct listing *l, const char *name,
                        const Orrery__ProgrammingAssignment *a)
{
    struct buf file = {0}, statement = {0};
    read_assignment_file(l, name, "statement.md", &file);
    saved_text_normalize(buf_bytes(&file), &statement);
    buf_append(&statement, bytes_of("", 1));
    Orrery__AssignmentSummary summary = ORRERY__ASSIGNMENT_SUMMARY__INIT;
    summary.name = (char *)(uintptr_t)name;
    summary.title = a->title;
    summary.summary = a->summary;
    summary.order = a->order;
    summary.series = a->series;
    summary.explainer = a->explainer;
    summary.taught_by = a->taught_by;
    summary.passed = results_passed(l->notebook, name);
    summary.stored_program_passes = stored_program_passes(l->notebook, name, a);
    summary.statement = (char *)statement.base;
    size_t n = l->into->n_assignments++;
    l->into->assignments = must_grow(l->into->assignments, n, n + 1, sizeof(void *));
    l->into->assignments[n] = message_copy(&summary.base);
    add_scenarios(l->notebook, a, l->into->assignments[n]);
    buf_free(&file);
    buf_free(&statement);
}

static void list_folder(void *ctx, const char *name)
{
    struct buf text = {0};
    struct lab_file f;
    if (!lab_name_ok(name))
        return;
    read_assignment_file(ctx, name, "assignment.yaml", &text);
    Orrery__ProgrammingAssignment *a =
        lab_read_as(&f, name, buf_bytes(&text), &orrery__programming_assignment__descriptor);
    if (a && f.n_faults == 0 && *a->title)
        add_summary(ctx, name, a);
    orrery__programming_assignment__free_unpacked(a, NULL);
    lab_file_free(&f);
    buf_free(&text);
}

static int compare_order(const void *one, const void *other)
{
    const Orrery__AssignmentSummary *a = *(void *const *)one, *b = *(void *const *)other;
    return (a->order > b->order) - (a->order < b->order);
}

void assignments_list(const Orrery__Notebook *notebook, Orrery__Labs *into)
{
    struct listing l = {.notebook = notebook, .into = into};
    installed_folder("assignments", l.folder, sizeof l.folder);
    if (folder_each(l.folder, list_folder, &l) && into->n_assignments > 1)
        qsort(into->assignments, into->n_assignments, sizeof(void *), compare_order);
}
