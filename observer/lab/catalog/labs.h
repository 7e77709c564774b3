/* Finds labs, first in the colon-separated folders of ORRERY_LABS and then among the built-in labs.
 * If several labs have the same name, the first one is used. */
#ifndef ORRERY_LAB_LABS_H
#define ORRERY_LAB_LABS_H

#include "lab/catalog/task_file.h"

#include <stdbool.h>

enum { LABS_MAX = 128, LONE_GUIDES_MAX = 24, LAB_NAME_MAX = 40, LAB_PATH_MAX = 1024 };

struct found_lab {
    char name[LAB_NAME_MAX]; /* The name of the lab's folder. */
    char path[LAB_PATH_MAX]; /* The path of lab.yaml, or of guide.yaml if there is no lab. */
};

struct labs {
    struct found_lab labs[LABS_MAX]; /* Sorted by name. */
    size_t n;
    struct found_lab guides[LONE_GUIDES_MAX]; /* The guides that have no lab, sorted by name. */
    size_t n_guides;
};

/* A valid name has only lowercase letters, digits and hyphens, as in "token-bucket". */
bool lab_name_ok(const char *name);

/* Fills `s` with the available labs. Returns false and sets `why` if a folder in ORRERY_LABS is
 * missing or no lab folder exists. */
bool labs_open(struct labs *s, char *why, size_t why_size);
/* Returns the lab with this name, or NULL if there is none. */
const struct found_lab *labs_find(const struct labs *s, const char *name);
/* Like labs_find(), but also finds a guide that has no lab. */
const struct found_lab *labs_find_guide(const struct labs *s, const char *name);
/* Reads the guide.md beside `lab_path` into `lab`, if there is one. If it is unreadable, too large
 * or not UTF-8, returns false and sets `why`, and `lab` gets the part that could be read. */
bool lab_load_guide(const char *lab_path, Orrery__Lab *lab, char *why, size_t why_size);
/* Reads and lints LAB or LAB/CHAPTER. Returns false and sets `why` if the file is unreadable. Lint
 * errors are stored in `file`, which the caller must always free with lab_file_free(). */
bool labs_read(const struct labs *s, const char *name, struct lab_file *file, char *why,
               size_t why_size);
/* Like labs_read(), but also loads the lab's guide. For a task, `wish` selects the variant and the
 * settings. It may be NULL. */
bool labs_read_to_play(const struct labs *s, const char *name, const struct task_selection *wish,
                       struct lab_file *file, char *why, size_t why_size);
/* Reads a task. On failure, returns false and puts the first error in `why`. */
bool task_load(const struct labs *labs, const char *name, const struct task_selection *wish,
               struct lab_file *file, char *why, size_t why_size);
/* Like labs_read(), but takes the path of a file or folder. `chapter` may be NULL. */
bool lab_file_load(const char *path, const char *chapter, struct lab_file *file, char *why,
                   size_t why_size);

/* Makes labs_open() list this file, in place of any other lab with the same name. */
void labs_register_path(const char *path, const char *name);
/* Does the same for a folder that holds a guide but no lab, and returns the guide's name. Returns
 * NULL for any other path. */
const char *labs_register_lone_guide(const char *folder);
/* Returns the argument that `orrery run` needs for this lab: its registered path, or its name. */
const char *labs_run_argument(const char *name);

#endif
