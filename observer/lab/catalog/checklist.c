#include "lab/catalog/checklist.h"

#include "base/must.h"
#include "lab/catalog/assignment_list.h"
#include "lab/catalog/chapter.h"
#include "lab/catalog/practice.h"
#include "lab/catalog/puzzles.h"
#include "lab/file/message.h"
#include "storage/completions.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The experiment of a lab that has `rules`. The page knows it by this name. */
static const char break_a_rule[] = "break-a-rule";

struct builder {
    Orrery__Checklist *list;
    const Orrery__Notebook *notebook;
    const char *student;
};

const char *checklist_kind_name(Orrery__ChecklistItem__Kind kind)
{
    static const char *const names[] = {"walkthrough", "puzzle",     "experiment", "chapter",
                                        "task",        "assignment", "design",     "guide",
                                        "practice",    "challenge"};
    return names[kind];
}

const char *checklist_state_name(Orrery__ChecklistItem__State state)
{
    static const char *const names[] = {"open", "shown", "done"};
    return names[state];
}

void checklist_task_id(const char *task, char id[ITEM_ID_MAX])
{
    (void)snprintf(id, ITEM_ID_MAX, "%s:%s", checklist_kind_name(ITEM_KIND(TASK)), task);
}

bool checklist_is_break_a_rule(const Orrery__ChecklistItem *item)
{
    return item->kind == ITEM_KIND(EXPERIMENT) &&
           strcmp(strchr(item->name, '/') + 1, break_a_rule) == 0;
}

static Orrery__Checklist *new_checklist(const Orrery__Lab *lab)
{
    Orrery__Checklist *list = must_alloc(1, sizeof *list);
    orrery__checklist__init(list);
    list->lab = must_copy(lab->name);
    return list;
}

static Orrery__ChecklistItem *add_item(const struct builder *b, Orrery__ChecklistItem__Kind kind,
                                       const char *name, const char *title)
{
    char id[ITEM_ID_MAX];
    (void)snprintf(id, sizeof id, "%s:%s",
                   checklist_kind_name(kind == ITEM_KIND(DESIGN) ? ITEM_KIND(TASK) : kind), name);
    Orrery__ChecklistItem *item = must_alloc(1, sizeof *item);
    orrery__checklist_item__init(item);
    item->id = must_copy(id);
    item->kind = kind;
    item->name = must_copy(name);
    item->title = must_copy(title);
    item->core = kind <= ITEM_KIND(EXPERIMENT);
    const Orrery__NotebookEntry *entry = completion_find(b->notebook, b->student, id);
    if (entry) {
        item->state = entry->attempt->passed ? ITEM_STATE(DONE) : ITEM_STATE(SHOWN);
        item->lesson = must_copy(entry->measured);
        item->wall_ns = entry->wall_ns;
    }
    MESSAGE_APPEND(b->list, items, item);
    return item;
}

static void note_work(Orrery__ChecklistItem *item, const Orrery__NotebookEntry *entry)
{
    if (entry && entry->wall_ns > item->wall_ns)
        item->wall_ns = entry->wall_ns;
}

static const Orrery__NotebookEntry *find_latest(const struct builder *b, const char *lab,
                                                const char *exercise)
{
    for (size_t i = b->notebook->n_entries + b->notebook->n_attempts; i-- > 0;) {
        const Orrery__NotebookEntry *entry = notebook_at(b->notebook, i);
        if (strcmp(entry->lab, lab) == 0 && strcmp(entry->exercise, exercise) == 0 &&
            student_owns(b->student, entry))
            return entry;
    }
    return NULL;
}

struct walkthrough_work checklist_walkthrough_work(const Orrery__Lab *lab,
                                                   const Orrery__Notebook *notebook,
                                                   entry_filter *counts, const void *ctx)
{
    struct walkthrough_work work = {0};
    bool took_part = false;
    for (size_t i = 0; i < lab->n_exercises; i++) {
        bool answered = false;
        for (size_t k = 0; k < notebook->n_entries && !answered; k++) {
            const Orrery__NotebookEntry *e = notebook->entries[k];
            answered = strcmp(e->lab, lab->name) == 0 &&
                       strcmp(e->exercise, lab->exercises[i]->name) == 0 && counts(ctx, e);
        }
        work.required += !lab->exercises[i]->optional;
        work.answered += answered && !lab->exercises[i]->optional;
        took_part |= answered;
    }
    char id[3 * LAB_NAME_MAX];
    (void)snprintf(
        id, sizeof id, "%s:%s",
        checklist_kind_name(strchr(lab->name, '/') ? ITEM_KIND(CHAPTER) : ITEM_KIND(WALKTHROUGH)),
        lab->name);
    for (size_t i = 0; i < notebook->n_attempts && !work.required; i++) {
        const Orrery__NotebookEntry *e = notebook->attempts[i];
        took_part |= strcmp(e->lab, id) == 0 && e->attempt->passed && counts(ctx, e);
    }
    work.complete = took_part && work.answered == work.required;
    return work;
}

static bool is_own(const void *student, const Orrery__NotebookEntry *entry)
{
    return student_owns(student, entry);
}

static bool is_own_before_1_5(const void *student, const Orrery__NotebookEntry *entry)
{
    return strverscmp(entry->version, "1.5") < 0 && student_owns(student, entry);
}

/* The check mark also waits for the walkthrough's end, so that Continue does not skip the last
 * steps. Before version 1.5 it did not, and that work stays done. */
static void add_walkthrough(const struct builder *b, Orrery__ChecklistItem__Kind kind,
                            const Orrery__Lab *lab)
{
    Orrery__ChecklistItem *item = add_item(b, kind, lab->name, lab->title);
    for (size_t i = 0; i < lab->n_exercises; i++)
        note_work(item, find_latest(b, lab->name, lab->exercises[i]->name));
    if (checklist_walkthrough_work(lab, b->notebook, is_own_before_1_5, b->student).complete)
        item->state = ITEM_STATE(DONE);
    else if (item->state == ITEM_STATE(DONE) &&
             !checklist_walkthrough_work(lab, b->notebook, is_own, b->student).complete)
        item->state = ITEM_STATE(SHOWN);
}

static void add_chapter(const struct builder *b, const Orrery__Lab *core,
                        const Orrery__Lab *chapter)
{
    add_walkthrough(b, ITEM_KIND(CHAPTER), chapter);
    b->list->items[b->list->n_items - 1]->unlisted =
        chapter_is_unlisted(core, strchr(chapter->name, '/') + 1);
}

static void add_puzzles(const struct builder *b, const Orrery__Sandbox *board)
{
    char name[2 * LAB_NAME_MAX];
    for (size_t i = 0; board && i < board->n_puzzles; i++) {
        const Orrery__PuzzleTitle *puzzle = board->puzzles[i];
        (void)snprintf(name, sizeof name, "%s/%s", b->list->lab, puzzle->name);
        Orrery__ChecklistItem *item = add_item(b, ITEM_KIND(PUZZLE), name, puzzle->title);
        item->needs_model = board->needs_model;
        item->core = !board->needs_model;
    }
}

static const char *experiment_name(const Orrery__Sandbox *sandbox, size_t i,
                                   char number[LAB_NAME_MAX])
{
    (void)snprintf(number, LAB_NAME_MAX, "%zu", i + 1);
    return *sandbox->experiments[i]->name ? sandbox->experiments[i]->name : number;
}

static void add_experiments(const struct builder *b, const Orrery__Lab *lab)
{
    const Orrery__Sandbox *sandbox = lab->sandbox;
    char name[2 * LAB_NAME_MAX], number[LAB_NAME_MAX];
    for (size_t i = 0; sandbox && i < sandbox->n_experiments; i++) {
        const Orrery__SandboxExperiment *experiment = sandbox->experiments[i];
        const char *title = *experiment->title ? experiment->title : experiment->goal;
        (void)snprintf(name, sizeof name, "%s/%s", b->list->lab,
                       experiment_name(sandbox, i, number));
        Orrery__ChecklistItem *item = add_item(b, ITEM_KIND(EXPERIMENT), name, title);
        item->index = (uint32_t)i;
        item->unlisted = *experiment->repeats && lab->by_hand;
        item->core = !experiment->optional && !item->unlisted;
    }
}

static void add_lessons(const struct builder *b, const Orrery__Lab *lab)
{
    add_walkthrough(b, ITEM_KIND(WALKTHROUGH), lab);
    add_puzzles(b, lab->by_hand);
    add_experiments(b, lab);
}

/* A lab that was complete stays so. Design problems came with version 1.5, and rules with 1.6. */
static bool was_complete_before(const struct builder *b, const Orrery__Lab *lab,
                                const char *version)
{
    Orrery__Notebook earlier = ORRERY__NOTEBOOK__INIT;
    earlier.entries = must_alloc(1, sizeof(void *));
    earlier.attempts = must_alloc(1, sizeof(void *));
    for (size_t i = 0; i < b->notebook->n_entries + b->notebook->n_attempts; i++) {
        const Orrery__NotebookEntry *entry = notebook_at(b->notebook, i);
        if (strverscmp(entry->version, version) < 0)
            notebook_keep(&earlier, (Orrery__NotebookEntry *)(uintptr_t)entry);
    }
    Orrery__Checklist *list = new_checklist(lab);
    add_lessons(&(struct builder){list, &earlier, b->student}, lab);
    bool complete = true;
    for (size_t i = 0; i < list->n_items; i++)
        complete &= list->items[i]->needs_model || list->items[i]->unlisted ||
                    list->items[i]->state == ITEM_STATE(DONE);
    orrery__checklist__free_unpacked(list, NULL);
    free(earlier.entries);
    free(earlier.attempts);
    return complete;
}

static bool has_only_optional_experiments(const Orrery__Sandbox *sandbox)
{
    if (!sandbox || sandbox->n_experiments == 0)
        return false;
    for (size_t i = 0; i < sandbox->n_experiments; i++)
        if (!sandbox->experiments[i]->optional)
            return false;
    return true;
}

static void add_break_a_rule(const struct builder *b, const Orrery__Lab *lab)
{
    char name[2 * LAB_NAME_MAX];
    (void)snprintf(name, sizeof name, "%s/%s", lab->name, break_a_rule);
    Orrery__ChecklistItem *item = add_item(b, ITEM_KIND(EXPERIMENT), name, "Break a rule");
    item->index = lab->sandbox ? (uint32_t)lab->sandbox->n_experiments : 0;
    item->core =
        !has_only_optional_experiments(lab->sandbox) && !was_complete_before(b, lab, "1.6");
}

static void add_task(const struct builder *b, const Orrery__Lab *lab,
                     const Orrery__TaskSummary *task)
{
    Orrery__ChecklistItem *item =
        add_item(b, task->design ? ITEM_KIND(DESIGN) : ITEM_KIND(TASK), task->name, task->title);
    item->core = task->design && !task->unlisted && !was_complete_before(b, lab, "1.5");
    item->unlisted = task->unlisted;
    if (task->solved)
        item->state = ITEM_STATE(DONE);
    else if (item->state != ITEM_STATE(OPEN)) /* A task's completion records only Show me. */
        item->state = ITEM_STATE(SHOWN);
    note_work(item, find_latest(b, task->name, ""));
}

static void add_assignment(const struct builder *b, const Orrery__AssignmentSummary *assignment)
{
    Orrery__ChecklistItem *item =
        add_item(b, ITEM_KIND(ASSIGNMENT), assignment->name, assignment->title);
    item->state = assignment->passed ? ITEM_STATE(DONE) : ITEM_STATE(OPEN);
    note_work(item, results_best(b->notebook, assignment->name));
}

static bool is_part_of(const Orrery__Lab *lab, const char *name)
{
    size_t length = strlen(lab->name);
    return strncmp(name, lab->name, length) == 0 && name[length] == '/';
}

Orrery__Checklist *checklist_make(const Orrery__Lab *lab, const Orrery__Labs *catalog,
                                  const Orrery__Notebook *notebook)
{
    const struct builder b = {new_checklist(lab), notebook, student_of(notebook)};
    add_lessons(&b, lab);
    if (lab->n_rules)
        add_break_a_rule(&b, lab);
    for (size_t i = 0; i < catalog->n_tasks; i++)
        if (is_part_of(lab, catalog->tasks[i]->name) && catalog->tasks[i]->design)
            add_task(&b, lab, catalog->tasks[i]);
    for (size_t i = 0; i < catalog->n_chapters; i++)
        if (is_part_of(lab, catalog->chapters[i]->name))
            add_chapter(&b, lab, catalog->chapters[i]);
    for (size_t i = 0; i < catalog->n_tasks; i++)
        if (is_part_of(lab, catalog->tasks[i]->name) && !catalog->tasks[i]->design)
            add_task(&b, lab, catalog->tasks[i]);
    for (size_t i = 0; i < catalog->n_assignments; i++)
        if (strcmp(catalog->assignments[i]->explainer, lab->name) == 0)
            add_assignment(&b, catalog->assignments[i]);
    return b.list;
}

Orrery__Checklist *checklist_add_guide(Orrery__Checklist *list, const Orrery__Lab *lab,
                                       const Orrery__Notebook *notebook)
{
    const struct builder b = {list ? list : new_checklist(lab), notebook, student_of(notebook)};
    char title[LAB_TEXT_MAX + 20]; /* The walkthrough has the lab's own title. */
    (void)snprintf(title, sizeof title, "%s%s", lab->title, list ? ": why it works" : "");
    /* The guide's figures cover what the lab's chapters did. */
    for (size_t i = 0; i < b.list->n_items; i++)
        b.list->items[i]->unlisted |= b.list->items[i]->kind == ITEM_KIND(CHAPTER);
    add_item(&b, ITEM_KIND(GUIDE), lab->name, title);
    for (const struct practice_kind *kind = practice_kinds; kind->name; kind++) {
        char name[2 * LAB_NAME_MAX];
        if (strcmp(kind->guide, lab->name) != 0)
            continue;
        (void)snprintf(name, sizeof name, "%s/%s", kind->guide, kind->name);
        add_item(&b, ITEM_KIND(PRACTICE), name, kind->title);
    }
    return b.list;
}

void checklist_add_challenges(Orrery__Checklist *list, const Orrery__Checklist *from,
                              const Orrery__Notebook *notebook)
{
    const struct builder b = {list, notebook, student_of(notebook)};
    for (size_t i = 0; i < from->n_items; i++) {
        const Orrery__ChecklistItem *item = from->items[i];
        if (item->kind == ITEM_KIND(CHALLENGE))
            add_item(&b, item->kind, item->name, item->title)->unlisted = true;
    }
}

/* --- linting --- */

static void lint_name(struct lab_file *file, const void *item, const char *name, bool is_taken)
{
    if (!lab_name_ok(name))
        lab_fault(file, item, "name is '%.60s': use 1 to %d lowercase letters, digits and hyphens",
                  name, LAB_NAME_MAX - 1);
    else if (is_taken)
        lab_fault(file, item, "the name %s is used twice: choose another one", name);
}

static void lint_experiment(struct lab_file *file, const Orrery__Sandbox *sandbox, size_t i)
{
    char number[LAB_NAME_MAX], other[LAB_NAME_MAX];
    const char *name = experiment_name(sandbox, i, number);
    const char *repeats = sandbox->experiments[i]->repeats;
    bool is_taken = file->lab->n_rules && strcmp(name, break_a_rule) == 0;
    for (size_t k = 0; k < i; k++)
        is_taken |= strcmp(experiment_name(sandbox, k, other), name) == 0;
    lint_name(file, sandbox->experiments[i], name, is_taken);
    if (*repeats && file->lab->by_hand && !puzzle_find(file->lab->by_hand, repeats))
        lab_fault(file, repeats, "repeats is '%.40s': name a puzzle in by_hand, or remove this key",
                  repeats);
}

void checklist_lint(struct lab_file *file)
{
    const Orrery__Sandbox *board = file->lab->by_hand, *sandbox = file->lab->sandbox;
    for (size_t i = 0; board && i < board->n_puzzles; i++) {
        const Orrery__PuzzleTitle *puzzle = board->puzzles[i];
        lint_name(file, puzzle, puzzle->name, puzzle_find(board, puzzle->name) != puzzle);
        if (!*puzzle->title)
            lab_fault(file, puzzle, "title is missing");
    }
    for (size_t i = 0; sandbox && i < sandbox->n_experiments; i++)
        lint_experiment(file, sandbox, i);
    if (sandbox && (sandbox->n_puzzles || sandbox->needs_model))
        lab_fault(file, sandbox, "a sandbox has no puzzles or needs_model: move them to by_hand");
}
