#include "storage/student.h"

#include "base/must.h"
#include "base/now.h"
#include "cluster/units.h"
#include "registry/version.h"
#include "storage/claims.h"
#include "storage/completions.h"
#include "storage/unsaved.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { OTHERS_MAX = 20 };

/* The `exercise` value that marks a notebook entry as a change of the student's name. */
static char rename_marker[] = "name";
/* This value marks the choice of a course, whose name is in `mine`. */
static char course_marker[] = "course";
/* This value marks a student's statement that the name in `mine` was their own. */
static char former_name_marker[] = "formerly";

bool student_same(const char *one, const char *other)
{
    if (strcmp(one, other) == 0)
        return true;
    char *a = student_name_fold(one), *b = student_name_fold(other);
    bool same = strcmp(a, b) == 0;
    free(a);
    free(b);
    return same;
}

static bool is_rename(const Orrery__NotebookEntry *entry)
{
    return entry->attempt && strcmp(entry->exercise, rename_marker) == 0;
}

/* Returns the name from the latest rename, or else from the latest attempt. A rename wins even over
 * later attempts, which may come from a stale browser tab. */
const char *student_of(const Orrery__Notebook *notebook)
{
    const char *latest = "";
    for (size_t i = notebook->n_attempts; i-- > 0;) {
        const char *name = notebook->attempts[i]->attempt->student;
        if (is_rename(notebook->attempts[i]))
            return name;
        latest = *latest ? latest : name;
    }
    return latest;
}

const char *entry_owner(const Orrery__NotebookEntry *entry)
{
    if (entry->attempt && (!*entry->exercise || is_rename(entry)) && *entry->attempt->student)
        return entry->attempt->student;
    return entry->owner;
}

bool student_is_unnamed_work(const Orrery__NotebookEntry *entry)
{
    return !is_rename(entry) && !*entry_owner(entry);
}

bool student_owns(const char *student, const Orrery__NotebookEntry *entry)
{
    return !*entry_owner(entry) || student_same(entry_owner(entry), student);
}

bool student_is_known_as(const Orrery__Notebook *notebook, const char *name)
{
    const char *student = student_of(notebook);
    if (student_same(student, name))
        return true;
    /* A name may have been corrected several times, so follow it from the oldest statement on. */
    const char *latest = name;
    for (size_t i = 0; i < notebook->n_attempts; i++) {
        const Orrery__NotebookEntry *entry = notebook->attempts[i];
        if (strcmp(entry->exercise, former_name_marker) != 0 ||
            (!student_same(entry->mine, name) && !student_same(entry->mine, latest)))
            continue;
        if (student_same(entry->owner, student))
            return true;
        latest = entry->owner;
    }
    return false;
}

bool student_has_done(const Orrery__Notebook *notebook, const char *student,
                      const Orrery__NotebookEntry *entry)
{
    return student_owns(student, entry) || (student_same(student, student_of(notebook)) &&
                                            student_is_known_as(notebook, entry_owner(entry)));
}

const char *student_course(const Orrery__Notebook *notebook)
{
    const char *student = student_of(notebook);
    for (size_t i = notebook->n_attempts; i-- > 0;) {
        const Orrery__NotebookEntry *entry = notebook->attempts[i];
        if (strcmp(entry->exercise, course_marker) == 0 && student_owns(student, entry))
            return entry->mine;
    }
    return "";
}

void student_list_others(const Orrery__Notebook *notebook, Orrery__Labs *into)
{
    const char *student = student_of(notebook);
    into->other_students = must_alloc(OTHERS_MAX, sizeof(char *));
    for (size_t i = notebook->n_entries + notebook->n_attempts; i-- > 0;) {
        const Orrery__NotebookEntry *entry = notebook_at(notebook, i);
        bool skip = into->n_other_students == OTHERS_MAX ||
                    (entry->attempt && !entry->attempt->passed) || student_owns(student, entry);
        for (size_t k = 0; !skip && k < into->n_other_students; k++)
            skip = student_owns(into->other_students[k], entry);
        if (!skip && !student_is_known_as(notebook, entry_owner(entry)))
            into->other_students[into->n_other_students++] = must_copy(entry_owner(entry));
    }
}

static size_t keep_student_entries(const char *student, Orrery__NotebookEntry **entries, size_t n)
{
    size_t kept = 0;
    for (size_t i = 0; i < n; i++)
        if (student_owns(student, entries[i]))
            entries[kept++] = entries[i];
        else
            orrery__notebook_entry__free_unpacked(entries[i], NULL);
    return kept;
}

void student_drop_others(Orrery__Notebook *notebook)
{
    char *student = must_copy(student_of(notebook));
    notebook->n_entries = keep_student_entries(student, notebook->entries, notebook->n_entries);
    notebook->n_attempts = keep_student_entries(student, notebook->attempts, notebook->n_attempts);
    free(student);
}

/* The result of comparing one spelling of a name with the current student's names. */
struct spelling {
    char *name;
    bool is_own;
};

struct spellings {
    struct spelling *all;
    size_t n;
};

static const struct spelling *find_spelling(const struct spellings *list, const char *name)
{
    for (size_t i = 0; i < list->n; i++)
        if (strcmp(list->all[i].name, name) == 0)
            return &list->all[i];
    return NULL;
}

static size_t keep_own_entries(const struct spellings *list, Orrery__NotebookEntry **entries,
                               size_t n)
{
    size_t kept = 0;
    for (size_t i = 0; i < n; i++)
        if (find_spelling(list, entry_owner(entries[i]))->is_own)
            entries[kept++] = entries[i];
        else
            orrery__notebook_entry__free_unpacked(entries[i], NULL);
    return kept;
}

void student_drop_classmates(Orrery__Notebook *notebook, const Orrery__Notebook *own,
                             struct buf *dropped)
{
    struct spellings list = {0};
    bool is_same_student = !*student_of(own) || student_is_known_as(own, student_of(notebook));
    for (size_t i = 0; i < notebook->n_entries + notebook->n_attempts; i++) {
        const char *name = entry_owner(notebook_at(notebook, i));
        if (find_spelling(&list, name))
            continue;
        bool is_own = !*name || student_is_known_as(own, name) ||
                      (is_same_student && student_is_known_as(notebook, name));
        list.all = must_grow(list.all, list.n, list.n + 1, sizeof *list.all);
        list.all[list.n++] = (struct spelling){must_copy(name), is_own};
        if (!is_own)
            buf_printf(dropped, "%s%s", dropped->len ? ", " : "", name);
    }
    notebook->n_entries = keep_own_entries(&list, notebook->entries, notebook->n_entries);
    notebook->n_attempts = keep_own_entries(&list, notebook->attempts, notebook->n_attempts);
    for (size_t i = 0; i < list.n; i++)
        free(list.all[i].name);
    free(list.all);
}

void student_merge(Orrery__Notebook *notebook, const Orrery__Notebook *other)
{
    notebook_merge(notebook, other);
    const char *student = student_of(other);
    size_t i = *student && strcmp(student, student_of(notebook)) != 0 ? other->n_attempts : 0;
    /* The merge skips known entries, so the last name that it added may be an outdated one. */
    while (i > 0 && !is_rename(other->attempts[i - 1]))
        i--;
    if (i > 0)
        notebook_keep_copy(notebook, other->attempts[i - 1]);
}

static bool write_name(const char *path, const char *student, bool claims, char *why,
                       size_t why_size)
{
    char name[STUDENT_NAME_MAX];
    Orrery__Notebook *notebook = notebook_read(path);
    text_clean(name, sizeof name, bytes_str(student));
    Orrery__TaskAttempt attempt = ORRERY__TASK_ATTEMPT__INIT;
    Orrery__NotebookEntry entry = ORRERY__NOTEBOOK_ENTRY__INIT;
    attempt.student = name;
    entry.attempt = &attempt;
    entry.exercise = rename_marker;
    entry.wall_ns = now_wall();
    bool written = strcmp(name, student_of(notebook)) == 0 ||
                   ((!claims || claim_write(path, notebook, why, why_size)) &&
                    notebook_add(path, &entry, why, why_size));
    orrery__notebook__free_unpacked(notebook, NULL);
    return written;
}

bool student_rename(const char *path, const char *student, char *why, size_t why_size)
{
    return write_name(path, student, true, why, why_size);
}

bool student_keep_typing(const char *path, const char *student, char *why, size_t why_size)
{
    return write_name(path, student, false, why, why_size);
}

bool student_import(const char *path, const Orrery__Notebook *file, size_t *added, char *why,
                    size_t why_size)
{
    Orrery__Notebook *before = notebook_read(path);
    const char *own = student_of(before), *theirs = student_of(file);
    const bool is_other_student = *theirs && !student_same(theirs, own);
    bool done = (!is_other_student || claim_write(path, before, why, why_size)) &&
                notebook_join(path, file, added, why, why_size);
    Orrery__Notebook *after = notebook_read(path);
    /* The merge skips known entries, so the last name that it added may be an outdated one. */
    if (done && strcmp(own, student_of(after)) != 0)
        done = write_name(path, *theirs ? theirs : own, false, why, why_size);
    /* Changing the name back also leaves the file's unnamed work with the file's student. */
    if (done && is_other_student && *own)
        done = student_rename(path, own, why, why_size);
    orrery__notebook__free_unpacked(before, NULL);
    orrery__notebook__free_unpacked(after, NULL);
    return done;
}

static bool record_statement(const char *path, const Orrery__Notebook *notebook, char *marker,
                             const char *value, char *why, size_t why_size)
{
    Orrery__TaskAttempt attempt = ORRERY__TASK_ATTEMPT__INIT;
    Orrery__NotebookEntry entry = ORRERY__NOTEBOOK_ENTRY__INIT;
    attempt.student = (char *)(uintptr_t)student_of(notebook);
    entry.attempt = &attempt;
    entry.exercise = marker;
    entry.mine = (char *)(uintptr_t)value;
    entry.wall_ns = now_wall();
    return student_record(path, &entry, why, why_size);
}

/* Copies the predictions and completions of `former` to the current student. Tasks and designs keep
 * the old name, because it selected their variant. */
static bool copy_former_work(const char *path, const char *former, char *why, size_t why_size)
{
    Orrery__Notebook *notebook = notebook_read(path), *copies = notebook_read("");
    for (size_t i = 0; i < notebook->n_entries + notebook->n_attempts; i++) {
        Orrery__NotebookEntry copy = *notebook_at(notebook, i);
        Orrery__TaskAttempt attempt;
        if ((copy.attempt && !is_completion(&copy)) || !*copy.owner ||
            !student_same(copy.owner, former))
            continue;
        copy.owner = (char *)(uintptr_t)student_of(notebook);
        copy.wall_ns += copy.wall_ns < INT64_MAX; /* Otherwise a merge would drop it as known. */
        if (copy.attempt) {
            attempt = *copy.attempt;
            attempt.student = copy.owner;
            copy.attempt = &attempt;
        }
        notebook_keep_copy(copies, &copy);
    }
    size_t added;
    bool saved = notebook_join(path, copies, &added, why, why_size);
    orrery__notebook__free_unpacked(copies, NULL);
    orrery__notebook__free_unpacked(notebook, NULL);
    return saved;
}

bool student_add_former_name(const char *path, const char *former, char *why, size_t why_size)
{
    char name[STUDENT_NAME_MAX];
    Orrery__Notebook *notebook = notebook_read(path);
    text_clean(name, sizeof name, bytes_str(former));
    bool saved = *student_of(notebook) && *name;
    if (!saved)
        (void)snprintf(why, why_size, "a correction needs both the current and the former name");
    else if (!student_is_known_as(notebook, name))
        saved = record_statement(path, notebook, former_name_marker, name, why, why_size);
    if (saved && !student_same(student_of(notebook), name))
        saved = copy_former_work(path, name, why, why_size);
    orrery__notebook__free_unpacked(notebook, NULL);
    return saved;
}

bool student_follow(const char *path, const char *course, char *why, size_t why_size)
{
    Orrery__Notebook *notebook = notebook_read(path);
    bool saved = strcmp(course, student_course(notebook)) == 0 ||
                 record_statement(path, notebook, course_marker, course, why, why_size);
    orrery__notebook__free_unpacked(notebook, NULL);
    return saved;
}

bool student_record(const char *path, const Orrery__NotebookEntry *entry, char *why,
                    size_t why_size)
{
    Orrery__Notebook *notebook = entry->attempt ? NULL : notebook_read(path);
    Orrery__NotebookEntry owned = *entry;
    owned.owner =
        entry->attempt ? entry->attempt->student : (char *)(uintptr_t)student_of(notebook);
    owned.version = version_number;
    owned.commit = version_commit();
    bool added = unsaved_write_or_keep(path, &owned, why, why_size);
    orrery__notebook__free_unpacked(notebook, NULL);
    return added;
}
