/* A learner's results on programming assignments, as they appear in a notebook or in the output of
 * `orrery try --json`. */
#ifndef ORRERY_COURSE_RESULTS_H
#define ORRERY_COURSE_RESULTS_H

#include "course/assignment.h"
#include "session.pb-c.h"

/* Such an entry is one of the notebook's attempts. Its `lab` is the assignment's ID, its `ask` is
 * the title, and its `measured` is the result in words. */
bool results_is_entry(const Orrery__NotebookEntry *entry);
/* The first pass of the assignment with this ID, or else the latest failure, or else NULL. */
const Orrery__NotebookEntry *results_best(const Orrery__Notebook *notebook, const char *id);
bool results_passed(const Orrery__Notebook *notebook, const char *id);

/* Records the result of an unchanged assignment in the notebook file, unless it adds nothing new.
 * `failed` is the scenario that failed, or NULL if all of them passed with all of their seeds.
 * `student` may be NULL. Returns false and a sentence if the notebook cannot be written. */
bool results_record(const char *notebook_path, const struct assignment *a,
                    const Orrery__Scenario *failed, const char *student, char *why,
                    size_t why_size);

enum result_kind { /* From worst to best. */
                   RESULT_INVALID,
                   RESULT_ABSENT,
                   RESULT_OTHER_VERSION, /* The assignment has the same name but other tests. */
                   RESULT_CHANGED,       /* Flags changed the tests. */
                   RESULT_FAILED,
                   RESULT_PASSED,
};

/* What the untrusted output of `orrery try --json` says about the assignment with this ID. */
enum result_kind results_read_json(struct bytes json, const char *id);

#endif
