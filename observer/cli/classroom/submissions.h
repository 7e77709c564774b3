/* Divides a download into one submission per student. The platform chooses the first part of a
 * path, and a student chooses the rest, so the first part that identifies a student owns everything
 * below it. A part that identifies nobody never joins the notebooks of different students. */
#ifndef ORRERY_CLI_SUBMISSIONS_H
#define ORRERY_CLI_SUBMISSIONS_H

#include "cli/classroom/download.h"
#include "cli/classroom/string_list.h"
#include "grading.pb-c.h"

#include <limits.h>

enum origin { ORIGIN_FILE, ORIGIN_FOLDER, ORIGIN_CANVAS, ORIGIN_MOODLE };

struct submission {
    enum origin origin;
    char *path; /* The student's folder or first file. */
    /* The submitter's name from the platform or the folder. Empty for a standalone file. */
    char name[NAME_MAX + 1];
    char id[24]; /* The student's number in Canvas or Moodle. */
    /* The length of the prefix that most folder names share, such as "ASSIGNMENT-" in
     * ASSIGNMENT-USERNAME. */
    size_t prefix;
    bool anonymous; /* `name` does not tell students apart, like "anon" or "homework". */
    bool late;
    struct hand_in **files; /* The notebooks come first, from the oldest to the newest. */
    size_t n_files, n_notebooks;
    const struct hand_in *notebook; /* The notebook that says whose work this is, or NULL. */
    const char *student;            /* The name in that notebook, or "". */

    /* The remaining fields are filled in during grading. */
    const struct hand_in **results;
    size_t n_results;
    bool unlisted; /* The submitter was not found in the gradebook. */
    bool foreign;  /* The notebook has another student's name. */
    /* Some of the work may be unreadable, so anything less than full marks is doubtful. */
    bool incomplete;
    Orrery__GradeRow *row;
};

struct submissions {
    struct submission *all;
    size_t n;
};

struct class_list;

/* `roster` holds the gradebook's students, and is empty if there is no gradebook. The submissions
 * point into the download. */
void submissions_find(struct submissions *into, struct download *d, struct class_list *roster);
/* Joins each resubmission to the submission that it continues. Also moves the paths of files that
 * are nobody's submission to `ignored`. It is defined in resubmissions.c. */
void submissions_consolidate(struct submissions *list, struct class_list *roster,
                             struct strings *ignored);
struct submission *submissions_add(struct submissions *list, const char *path);
void submission_add_file(struct submission *s, struct hand_in *file);
void submission_free(struct submission *s);
void submissions_free(struct submissions *list);

/* Names the folder for a student's programs or results, so that it can later be matched back to
 * `s`. */
void submission_folder_name(const struct submission *s, char *into, size_t size);

#endif
