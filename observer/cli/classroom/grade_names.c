/* Decides whose work the notebooks of a submission contain. */
#include "cli/classroom/grade.h"

#include "base/must.h"
#include "registry/version.h"

#include <stdlib.h>

static void report_unreadable_work(struct submission *s)
{
    for (size_t i = 0; i < s->n_files; i++) {
        const struct hand_in *file = s->files[i];
        const char *name = path_base_name(file->path);
        size_t notes = s->row->n_notes;
        /* A folder may also hold programs and reports, which need no note. */
        if (file->problem && (file->expected || s->origin == ORIGIN_FILE ||
                              (!s->notebook && file->problem != hand_in_not_a_notebook)))
            grade_add_note(s->row, "%s %s", name, file->problem);
        if (!file->problem && file->damaged_lines)
            grade_add_note(s->row, "%s is damaged: %u of its lines cannot be read", name,
                           file->damaged_lines);
        if (*file->newer_version)
            grade_add_note(
                s->row,
                "%s was written by Orrery %s, but this is %s; grade it with the newer version",
                name, file->newer_version, version_number);
        s->incomplete |= s->row->n_notes > notes;
        /* The archive may hold a resubmission, but it more likely holds a program. */
        if (file->problem == hand_in_unopened_archive && s->row->n_notes == notes)
            grade_add_note(s->row, "%s %s", name, file->problem);
    }
}

/* Marks the notebooks that a newer one continues, and looks for the notebooks of other students. */
static void compare_own_notebooks(struct grades *g, size_t self)
{
    struct submission *s = &g->students.all[self];
    bool noted = false;
    for (size_t i = 0; i < s->n_notebooks; i++) {
        struct hand_in *file = s->files[i];
        for (size_t k = i + 1; k < s->n_notebooks && !file->superseded; k++)
            file->superseded = hand_ins_related(file, s->files[k]);
        if (!file->person && !file->superseded && *s->student)
            grade_add_note(s->row,
                           "%s has no student name, so check that it is this student's work",
                           path_base_name(file->path));
        if (noted || !file->person || file->person == s->notebook->person)
            continue;
        size_t owner = class_find(&g->everyone, file->student, self);
        bool renamed = file->superseded && (owner == self || owner == CLASS_NONE);
        noted = !renamed && (owner != self || class_find(&g->everyone, s->student, self) != self);
        if (noted)
            grade_add_doubt(s->row,
                            "the submission has notebooks of both %s and %s, but group submissions "
                            "are not supported",
                            file->student, s->student);
    }
}

Orrery__Notebook *grade_merge_notebooks(const struct submission *s)
{
    Orrery__Notebook *book = notebook_read("");
    for (size_t i = 0; i < s->n_notebooks; i++)
        hand_in_add_to(s->files[i], book);
    return book;
}

/* Returns whether the name in the notebook is known to be the submitter's. */
static bool check_notebook_owner(struct grades *g, size_t i)
{
    struct submission *s = &g->students.all[i];
    size_t owner = class_find(&g->everyone, s->student, i);
    if (owner == i || owner == CLASS_NONE)
        return owner == i;
    /* If the submitter was not found in the gradebook, an unmatched row with that name may be the
     * submitter's own. */
    s->foreign = *s->name && (owner < g->students.n || !s->unlisted);
    if (s->foreign)
        grade_add_doubt(s->row, "%s handed in a notebook with the name of another student, %s",
                        s->name, s->student);
    else if (!s->unlisted)
        grade_add_doubt(s->row,
                        "the name in the notebook, %s, belongs to another row or submission",
                        s->student);
    return false;
}

static void check_duplicates(struct grades *g, const bool *confirmed, size_t i)
{
    struct submission *s = &g->students.all[i];
    bool noted = false;
    for (size_t k = 0; s->notebook && k < g->students.n; k++) {
        const struct submission *other = &g->students.all[k];
        if (k == i || !other->notebook || other->notebook->person != s->notebook->person)
            continue;
        bool copy =
            s->notebook->fingerprint && s->notebook->fingerprint == other->notebook->fingerprint;
        if (!copy && !*s->student)
            continue;
        /* Two different notebooks with one name are either two students' or two halves of one
         * student's work. Only the platform's IDs or the gradebook can tell. */
        s->row->doubtful |= copy ? !confirmed[i] || confirmed[k] : !confirmed[i] && !*s->id;
        if (!noted)
            grade_add_note(s->row, "duplicate: %s has the same %s", other->path,
                           *s->student ? "student name" : "work");
        noted = true;
    }
}

void grade_check_names(struct grades *g)
{
    bool *confirmed = must_alloc(g->students.n, sizeof *confirmed);
    /* Add the submitters to the class list. Skip entries that hold only test results, because they
     * could list the same student twice. */
    for (size_t i = 0; i < g->students.n; i++)
        if (g->students.all[i].n_files > 0)
            class_add_submitter(&g->everyone, i, &g->students.all[i]);
    for (size_t i = 0; i < g->students.n; i++) {
        report_unreadable_work(&g->students.all[i]);
        compare_own_notebooks(g, i);
        confirmed[i] = check_notebook_owner(g, i);
    }
    for (size_t i = 0; i < g->students.n; i++) {
        check_duplicates(g, confirmed, i);
        if (!g->students.all[i].foreign)
            class_add_name(&g->everyone, i, g->students.all[i].student);
    }
    free(confirmed);
}

bool grade_accepts_entry(struct grades *g, const struct submission *s,
                         const Orrery__Notebook *notebook, const Orrery__NotebookEntry *entry)
{
    const char *name = entry_owner(entry);
    if (student_owns(s->student, entry))
        return !s->foreign;
    /* A name that a classmate also has could be on the classmate's work, so by default it does not
     * count. */
    size_t self = (size_t)(s - g->students.all);
    size_t owner = class_find(&g->everyone, name, g->accept_other_names ? self : CLASS_NONE);
    if (owner != CLASS_NONE)
        return owner == self;
    return !s->foreign && (g->accept_other_names || student_has_done(notebook, s->student, entry));
}
