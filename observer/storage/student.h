/* Tracks whose work a notebook contains. Several students may share a computer, and therefore a
 * notebook. Changing the name never deletes work; it only changes which entries count. */
#ifndef ORRERY_STORAGE_STUDENT_H
#define ORRERY_STORAGE_STUDENT_H

#include "base/bytes.h"
#include "storage/notebook.h"

enum { STUDENT_NAME_MAX = 200 };

/* Returns the name without case, spaces or punctuation, in a Unicode normal form. The caller frees
 * it. The result depends on the platform's Unicode tables, so it must never be stored. */
char *student_name_fold(const char *name);
bool student_same(const char *one, const char *other);

/* Returns the current student's name, or "". */
const char *student_of(const Orrery__Notebook *notebook);
/* Returns whether the current student has this name, or has said that they once had it. Similar
 * names prove nothing, because classmates have them too. */
bool student_is_known_as(const Orrery__Notebook *notebook, const char *name);
/* Returns the course that the current student follows, or "". */
const char *student_course(const Orrery__Notebook *notebook);
/* Returns the name of the student who made the entry, or "" if it counts for the current student.
 */
const char *entry_owner(const Orrery__NotebookEntry *entry);
/* Returns whether the entry belongs to `student` or has no known owner. */
bool student_owns(const char *student, const Orrery__NotebookEntry *entry);
/* Also accepts the current student's former names. Tasks, designs and programs need this, because
 * they are not copied to a new name. */
bool student_has_done(const Orrery__Notebook *notebook, const char *student,
                      const Orrery__NotebookEntry *entry);
bool student_is_unnamed_work(const Orrery__NotebookEntry *entry);
/* Lists everyone in the notebook except the current student in `into->other_students`. */
void student_list_others(const Orrery__Notebook *notebook, Orrery__Labs *into);
/* Removes the work of other students, and their names, from a notebook in memory. */
void student_drop_others(Orrery__Notebook *notebook);
/* Keeps only unnamed work and that of the current student of `own`, also under their former names.
 * Appends the other names to `dropped`. The two notebooks may be the same. */
void student_drop_classmates(Orrery__Notebook *notebook, const Orrery__Notebook *own,
                             struct buf *dropped);
/* Like notebook_merge(). Afterward, the current student is that of `other`, if it has a name. */
void student_merge(Orrery__Notebook *notebook, const Orrery__Notebook *other);

/* The functions below write to the notebook file. On failure, they return false and set
 * `why`. */
bool student_rename(const char *path, const char *student, char *why, size_t why_size);
/* Replaces a name that was still being typed. Unlike a finished name, it claims no unnamed work. */
bool student_keep_typing(const char *path, const char *student, char *why, size_t why_size);
/* Records that `former` was the current student's own name. They get its claim on unnamed work, and
 * copies of its predictions and completions. */
bool student_add_former_name(const char *path, const char *former, char *why, size_t why_size);
/* Like notebook_join(). The current student stays, but a notebook without one gets the file's. */
bool student_import(const char *path, const Orrery__Notebook *file, size_t *added, char *why,
                    size_t why_size);
bool student_follow(const char *path, const char *course, char *why, size_t why_size);
/* Adds a result. Its owner is the student named in its attempt, or else the current student. A
 * failed write can be retried (storage/unsaved.h). */
bool student_record(const char *path, const Orrery__NotebookEntry *entry, char *why,
                    size_t why_size);

#endif
