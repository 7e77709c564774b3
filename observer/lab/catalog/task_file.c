#include "lab/catalog/task_file.h"

#include "base/hash.h"
#include "base/must.h"
#include "cluster/units.h"
#include "lab/catalog/chapter.h"
#include "lab/catalog/design_file.h"
#include "lab/catalog/design_progress.h"
#include "lab/catalog/lint.h"
#include "lab/file/groups.h"
#include "lab/file/message.h"
#include "lab/file/saved_text.h"
#include "lab/file/variables.h"
#include "lab/text/bindings.h"
#include "lab/text/formula.h"
#include "storage/files.h"
#include "storage/notebook.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool task_is(const Orrery__Lab *lab, const char *kind)
{
    return lab->task && strcmp(lab->task->kind, kind) == 0;
}

bool task_exists(const char *core_path, const char *task)
{
    char path[LAB_PATH_MAX];
    lab_part_path(core_path, "tasks", task, path);
    return lab_name_ok(task) && file_is_there(path);
}

/* --- students --- */

static uint64_t hash_letters(uint64_t hash, const char *text)
{
    for (const unsigned char *at = (const unsigned char *)text; *at; at++)
        if (*at >= 0x80 || isalnum(*at))
            hash = hash_word(hash, (uint64_t)(*at < 0x80 ? tolower(*at) : *at));
    return hash;
}

/* Hashes a student's name to select a task variant. Saved solutions depend on this hash, so it must
 * not use Unicode tables, which change between versions. As a result, two spellings of a name may
 * select different variants. */
static uint64_t variant_key(const char *student)
{
    return hash_letters(0, student ? student : "");
}

static void add_solver(Orrery__TaskSummary *summary, const char *name)
{
    size_t n = summary->n_solved_by;
    for (size_t i = 0; i < n; i++)
        if (student_same(summary->solved_by[i], name))
            return;
    summary->solved_by = must_grow(summary->solved_by, n, n + 1, sizeof(char *));
    summary->solved_by[summary->n_solved_by++] = must_copy(name);
}

static void summarize_design(const Orrery__Notebook *notebook, Orrery__TaskSummary *summary)
{
    struct design_progress progress =
        design_progress_read(notebook, summary->name, student_of(notebook));
    summary->solved = design_is_complete(&progress);
    summary->hints = progress.hints;
    char self_check[DESIGN_SELF_CHECK_MAX];
    design_describe_self_check(&progress, self_check);
    message_set_text(&summary->self_check, self_check);
    for (size_t i = 0; !summary->solved && i < notebook->n_attempts; i++) {
        const Orrery__NotebookEntry *entry = notebook->attempts[i];
        if (!entry->attempt->passed || !design_is_work_on(entry, summary->name))
            continue;
        progress = design_progress_read(notebook, summary->name, entry->attempt->student);
        if (design_is_complete(&progress))
            add_solver(summary, entry->attempt->student);
    }
}

void task_progress(const Orrery__Notebook *notebook, Orrery__TaskSummary *summary)
{
    const char *student = student_of(notebook);
    if (summary->design) {
        summarize_design(notebook, summary);
        return;
    }
    for (size_t i = 0; i < notebook->n_attempts; i++) {
        const Orrery__TaskAttempt *attempt = notebook->attempts[i]->attempt;
        if (strcmp(notebook->attempts[i]->lab, summary->name) != 0)
            continue;
        const bool is_own = student_has_done(notebook, student, notebook->attempts[i]);
        if (attempt->passed && is_own)
            summary->solved = true;
        else if (attempt->passed)
            add_solver(summary, entry_owner(notebook->attempts[i]));
        if (attempt->hints > summary->hints && is_own)
            summary->hints = attempt->hints;
    }
}

void task_learner_read(struct task_learner *into, const char *notebook_path, const char *task,
                       const char *student)
{
    Orrery__Notebook *notebook = notebook_read(notebook_path);
    *into = (struct task_learner){0};
    text_clean(into->student, sizeof into->student,
               bytes_str(student && *student ? student : student_of(notebook)));
    for (size_t i = 0; i < notebook->n_attempts; i++) {
        const Orrery__TaskAttempt *attempt = notebook->attempts[i]->attempt;
        if (strcmp(notebook->attempts[i]->lab, task) != 0 ||
            !student_has_done(notebook, into->student, notebook->attempts[i]))
            continue;
        into->hints = attempt->hints > into->hints ? attempt->hints : into->hints;
        if (variant_key(attempt->student) == variant_key(into->student))
            into->ruled_out = attempt->passed ? 0 : into->ruled_out | attempt->ruled_out;
    }
    orrery__notebook__free_unpacked(notebook, NULL);
}

/* --- values --- */

static void substitute_variant(struct buf *text, const char *variant)
{
    for (const char *at = variant; *at;) {
        const char *next = strstr(at, ", ");
        size_t length = next ? (size_t)(next - at) : strlen(at), name = binding_name_length(at);
        if (name > 0 && at[name] == '=')
            substitute_variable(text, bytes_of(at, name),
                                bytes_of(at + name + 1, length - name - 1));
        at += length + (next ? 2 : 0);
    }
}

/* A situation's values override the shared values, and each shared value may use them. */
static void substitute_situation(struct buf *text, const Orrery__Design *design, uint32_t variant)
{
    const Orrery__Situation *s = design->situations[design_situation_of(design, variant) - 1];
    substitute_values(text, s->values, s->n_values);
    for (size_t i = design->n_values; i-- > 0;) {
        substitute_values(text, &design->values[i], 1);
        if (strchr(design->values[i], '$'))
            substitute_values(text, s->values, s->n_values);
    }
    substitute_variable(text, bytes_str("answer"), bytes_str(s->answer));
    formula_expand(text);
}

bool task_dial_accepts(const Orrery__TaskDial *dial, const char *value, char *why, size_t why_size)
{
    struct buf expected = {0};
    char *end;
    double number = strtod(value, &end);
    double steps = (number - dial->min) / (dial->step > 0 ? dial->step : 1);
    bool accepted = !dial->n_choices && *value && !*end && !value[strspn(value, "-.0123456789")] &&
                    number >= dial->min && number <= dial->max && fabs(steps - round(steps)) < 1e-6;
    for (size_t i = 0; i < dial->n_choices; i++) {
        accepted |= strcmp(dial->choices[i], value) == 0;
        buf_printf(&expected, "%s%s", i ? ", " : "one of ", dial->choices[i]);
    }
    if (!dial->n_choices)
        buf_printf(&expected, "a number from %.10g to %.10g in steps of %.10g", dial->min,
                   dial->max, dial->step > 0 ? dial->step : 1);
    if (!accepted)
        (void)snprintf(why, why_size, "%.40s cannot be '%.40s': expected %.*s", dial->name, value,
                       (int)expected.len, (const char *)expected.base);
    buf_free(&expected);
    return accepted;
}

static bool apply_setting(Orrery__Task *task, const char *setting, char *why, size_t why_size)
{
    struct buf names = {0};
    size_t length = strcspn(setting, "=");
    for (size_t i = 0; i < task->n_dials; i++) {
        Orrery__TaskDial *dial = task->dials[i];
        if (!setting[length] || strlen(dial->name) != length ||
            strncmp(dial->name, setting, length) != 0)
            continue;
        if (!task_dial_accepts(dial, setting + length + 1, why, why_size))
            return false;
        message_set_text(&dial->start, setting + length + 1);
        return true;
    }
    buf_printf(&names, "%s", setting[length] ? "" : "write NAME=VALUE without spaces; ");
    buf_printf(&names, "%s", task->n_dials ? "its settings are " : "it has no settings");
    for (size_t i = 0; i < task->n_dials; i++)
        buf_printf(&names, "%s%s", i ? ", " : "", task->dials[i]->name);
    (void)snprintf(why, why_size, "this exercise does not accept '%.60s': %.*s", setting,
                   (int)names.len, (const char *)names.base);
    buf_free(&names);
    return false;
}

static bool apply_settings(Orrery__Task *task, const struct task_selection *selection, char *why,
                           size_t why_size)
{
    for (size_t i = 0; task && i < selection->n_settings; i++)
        if (!apply_setting(task, selection->settings[i], why, why_size))
            return false;
    return true;
}

/* --- revisions --- */

static const char *pick_variant(const Orrery__Task *task, uint64_t draw,
                                const Orrery__TaskAttempt *replay)
{
    for (size_t i = 0; replay && i < task->n_earlier; i++) {
        const Orrery__EarlierVariants *earlier = task->earlier[i];
        if (replay->revision < earlier->before && earlier->n_variants)
            return earlier->variants[draw % earlier->n_variants];
    }
    return task->variants[draw % task->n_variants];
}

static void revert_to_revision(Orrery__Task *task, uint32_t revision)
{
    size_t kept = 0;
    for (size_t i = 0; i < task->n_conditions; i++)
        if (task->conditions[i]->since > revision)
            orrery__task_condition__free_unpacked(task->conditions[i], NULL);
        else
            task->conditions[kept++] = task->conditions[i];
    task->n_conditions = kept;
    task->revision = revision;
}

/* --- reading --- */

static Orrery__Task *parse_task(struct lab_file *file, const char *path, const struct buf *text)
{
    lab_file_free(file);
    lab_read(file, path, bytes_of(text->base, text->len - 1));
    return file->lab->task;
}

/* Parses the task and substitutes the values of its variant and its dials for each $NAME. This
 * takes up to three passes. Only errors in the last pass count, because earlier passes still see
 * unreplaced names. */
static bool parse_with_values(struct lab_file *file, const char *path, struct buf *text,
                              uint64_t draw, const struct task_selection *selection, char *why,
                              size_t why_size)
{
    Orrery__Task *task = parse_task(file, path, text);
    if (task && task->design && task->design->n_situations) {
        if (!design_check_definitions(file, why, why_size))
            return false;
        substitute_situation(text, task->design, selection->variant);
        task = parse_task(file, path, text);
    } else if (task && task->n_variants) {
        substitute_variant(text, pick_variant(task, draw, selection->replay));
        task = parse_task(file, path, text);
    }
    if (!apply_settings(task, selection, why, why_size))
        return false;
    if (!task || !task->n_dials)
        return true;
    for (size_t i = 0; i < task->n_dials; i++)
        substitute_variable(text, bytes_str(task->dials[i]->name),
                            bytes_str(task->dials[i]->start));
    if (task->design)
        formula_expand(text);
    return apply_settings(parse_task(file, path, text), selection, why, why_size);
}

/* Replaces $n2 with the name of that node's role, and $N2 with the capitalized name. */
static void substitute_roles(struct buf *text, const Orrery__Lab *lab)
{
    for (uint32_t node = 1; node <= lab_nodes(lab) && node <= LAB_NODES_MAX; node++) {
        if (!lab_role(lab, node))
            continue;
        char id[16], *role = must_copy(lab_role(lab, node));
        (void)snprintf(id, sizeof id, "n%u", node);
        substitute_variable(text, bytes_str(id), bytes_str(role));
        *id = 'N';
        *role = (char)toupper((unsigned char)*role);
        substitute_variable(text, bytes_str(id), bytes_str(role));
        free(role);
    }
}

/* Returns the hash that determines a variant's values and seed. */
static uint64_t hash_variant(const char *lab, const char *task,
                             const struct task_selection *selection)
{
    char name[16];
    uint64_t own = hash_letters(hash_letters(variant_key(selection->student), lab), task) >> 32;
    uint32_t variant =
        selection->variant ? selection->variant : 1 + (uint32_t)(own % TASK_VARIANTS);
    (void)snprintf(name, sizeof name, "s%u", variant);
    return hash_letters(hash_letters(hash_letters(0, name), lab), task);
}

bool task_read(const char *core_path, const Orrery__Lab *core, const char *task,
               const struct task_selection *selection, struct lab_file *into, char *why,
               size_t why_size)
{
    char path[LAB_PATH_MAX];
    struct buf saved = {0}, text = {0};
    uint64_t draw = hash_variant(core->name, task, selection);
    *into = (struct lab_file){0};
    lab_part_path(core_path, "tasks", task, path);
    bool read = file_read(path, LAB_FILE_MAX, &saved, why, why_size);
    saved_text_normalize(buf_bytes(&saved), &text);
    buf_append(&text, bytes_of("", 1));
    read = read && parse_with_values(into, path, &text, draw >> 32, selection, why, why_size);
    if (read) {
        substitute_roles(&text, into->lab->n_groups ? into->lab : core);
        read = apply_settings(parse_task(into, path, &text), selection, why, why_size);
    }
    buf_free(&saved);
    buf_free(&text);
    const Orrery__Task *parsed = read ? into->lab->task : NULL;
    if (!read ||
        (parsed && !settings_are_valid(into, parsed->invalid, parsed->n_invalid, why, why_size)))
        return false;
    if (into->lab->task && into->lab->task->design) {
        /* A situation has the same seed for every student. */
        uint32_t situation = design_situation_of(into->lab->task->design, selection->variant);
        draw = hash_variant(core->name, task, &(struct task_selection){.variant = situation});
        if (into->lab->task->design->n_situations)
            design_check_substituted(into,
                                     into->lab->task->design->situations[situation - 1]->story);
        if (!design_apply_formulas(into, why, why_size))
            return false;
    }
    if (!into->lab->seed)
        into->lab->seed = 1 + draw % 1000000;
    if (into->lab->task && selection->replay &&
        selection->replay->revision < into->lab->task->revision)
        revert_to_revision(into->lab->task, selection->replay->revision);
    chapter_inherit(into, core, task);
    if (!into->lab->task && into->n_faults == 0)
        lab_fault(into, into->lab, "task is missing: a file in the tasks folder needs this key");
    return true;
}

Orrery__Lab *task_for_learner(const Orrery__Lab *lab)
{
    Orrery__Lab shown = *lab;
    Orrery__Task task = ORRERY__TASK__INIT;
    task.kind = lab->task->kind;
    task.goal = lab->task->goal;
    task.runs = lab->task->runs;
    task.dials = lab->task->dials;
    task.n_dials = lab->task->n_dials;
    task.causes = lab->task->causes;
    task.n_causes = lab->task->n_causes;
    task.chapters = lab->task->chapters;
    task.n_chapters = lab->task->n_chapters;
    task.prepare = lab->task->prepare; /* The narration must tell the setup from the workload. */
    task.n_prepare = task_is(lab, "tune") ? lab->task->n_prepare : 0;
    shown.task = &task;
    Orrery__Lab *copy = message_copy(&shown.base);
    for (size_t i = 0; i < copy->task->n_causes; i++)
        message_set_text(&copy->task->causes[i]->symptom, "");
    for (size_t i = 0; i < copy->n_groups; i++)
        while (copy->groups[i]->n_flaws > 0)
            free(copy->groups[i]->flaws[--copy->groups[i]->n_flaws]);
    return copy;
}

/* --- the list --- */

struct listing {
    const char *core_path, *lab;
    const Orrery__Notebook *notebook;
    Orrery__Labs *into;
};

static void add_task_summary(void *ctx, const char *file_name)
{
    const struct listing *l = ctx;
    char task[LAB_NAME_MAX], name[2 * LAB_NAME_MAX], path[LAB_PATH_MAX], why[200];
    struct lab_file file;
    size_t length = strcspn(file_name, ".");
    (void)snprintf(task, sizeof task, "%.*s", (int)length, file_name);
    if (strcmp(file_name + length, ".yaml") != 0 || !task_exists(l->core_path, task))
        return;
    (void)snprintf(name, sizeof name, "%.39s/%s", l->lab, task);
    /* Prefer a summary file if there is one, so that the browser version can list tasks without
     * downloading them in full. */
    lab_part_path(l->core_path, "summaries", task, path);
    if (!file_is_there(path))
        lab_part_path(l->core_path, "tasks", task, path);
    if (!lab_read_file(&file, path, why, sizeof why))
        return;
    Orrery__TaskSummary summary = ORRERY__TASK_SUMMARY__INIT;
    summary.name = name;
    summary.title = file.lab->title;
    summary.promise = file.lab->promise;
    if (file.lab->task)
        summary.kind = file.lab->task->kind;
    summary.design = file.lab->task && file.lab->task->design;
    size_t n = l->into->n_tasks++;
    l->into->tasks = must_grow(l->into->tasks, n, n + 1, sizeof(void *));
    l->into->tasks[n] = message_copy(&summary.base);
    task_progress(l->notebook, l->into->tasks[n]);
    lab_file_free(&file);
}

static int kind_sort_rank(const Orrery__TaskSummary *task)
{
    if (task->design)
        return 3;
    return strcmp(task->kind, "cause") == 0 ? 0 : strcmp(task->kind, "tune") == 0 ? 1 : 2;
}

static int compare_kind_and_name(const void *one, const void *other)
{
    const Orrery__TaskSummary *a = *(void *const *)one, *b = *(void *const *)other;
    return kind_sort_rank(a) != kind_sort_rank(b) ? kind_sort_rank(a) - kind_sort_rank(b)
                                                  : strcmp(a->name, b->name);
}

void tasks_list(const char *core_path, const char *lab, const Orrery__Notebook *notebook,
                Orrery__Labs *into)
{
    char folder[LAB_PATH_MAX];
    struct listing listing = {core_path, lab, notebook, into};
    size_t before = into->n_tasks;
    lab_part_path(core_path, "tasks", "", folder);
    *strrchr(folder, '/') = 0;
    if (folder_each(folder, add_task_summary, &listing) && into->n_tasks > before)
        qsort(into->tasks + before, into->n_tasks - before, sizeof(void *), compare_kind_and_name);
}

void tasks_mark_unlisted(const Orrery__Lab *core, Orrery__Labs *tasks)
{
    char lab[LAB_NAME_MAX];
    for (size_t i = 0; i < tasks->n_tasks; i++) {
        const char *task = chapter_split(tasks->tasks[i]->name, lab);
        if (strcmp(lab, core->name) == 0)
            tasks->tasks[i]->unlisted = chapter_is_unlisted(core, task);
    }
}
