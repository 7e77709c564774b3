/* Lists the built-in programming assignments and finds their results in a notebook. This is
 * separate from observer/course, which runs them, to keep the browser version's first download
 * small. */
#ifndef ORRERY_LAB_ASSIGNMENT_LIST_H
#define ORRERY_LAB_ASSIGNMENT_LIST_H

#include "course.pb-c.h"
#include "session.pb-c.h"

#include <stdbool.h>

/* The `exercise` value that marks a notebook entry as an assignment result. */
extern const char results_marker[];
/* Notebooks store a failure as this text, followed by the scenario's name. */
extern const char results_failure_prefix[];

/* Returns whether a notebook entry is an assignment result. In such an entry, `lab` is the
 * assignment's ID, `ask` is its title, and `measured` describes the result. */
bool is_programming_result(const Orrery__NotebookEntry *entry);
/* Returns whether two assignment IDs (NAME or NAME@CHECKSUM) refer to the same tests. If both have
 * a checksum, the names are ignored, so that an assignment can be renamed. */
bool results_same_tests(const char *id, const char *other);
/* Returns the current student's first passing result for this assignment, or else the latest
 * failure. Returns NULL if there is no result. */
const Orrery__NotebookEntry *results_best(const Orrery__Notebook *notebook, const char *id);
bool results_passed(const Orrery__Notebook *notebook, const char *id);
/* Returns the scenario in which the entry's test failed, or "" if it records no failed test. */
const char *results_failed_scenario(const Orrery__NotebookEntry *entry);
/* Returns whether the entry's test included the scenarios that the release `since` added. */
bool results_include_release(const Orrery__NotebookEntry *entry, const char *since);
/* Returns whether a test by the current student failed in one of the comma-separated scenarios.
 * Tests by a release before `since` do not count. */
bool results_failed_in(const Orrery__Notebook *notebook, const char *id, const char *scenarios,
                       const char *since);
/* Returns how many scenarios the current student's best test passed. */
size_t results_scenarios_passed(const Orrery__Notebook *notebook, const char *id,
                                const Orrery__ProgrammingAssignment *a);

/* Adds the built-in assignments to `into`, in course order. An assignment is skipped if its file
 * cannot be read. */
void assignments_list(const Orrery__Notebook *notebook, Orrery__Labs *into);

#endif
