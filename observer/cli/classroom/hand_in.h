/* One file that was handed in, which may be a notebook. */
#ifndef ORRERY_CLI_HAND_IN_H
#define ORRERY_CLI_HAND_IN_H

#include "base/bytes.h"
#include "storage/student.h"

enum { HAND_IN_MAX = 32 << 20 };

struct hand_in {
    /* An archive appears in the path as a folder. An empty folder's path ends with a slash. */
    char *path;
    size_t root; /* The part of the path before this offset does not identify a student. */
    /* Why the file is not a notebook, as the rest of a sentence. It is NULL for a notebook. */
    const char *problem;
    bool expected; /* The file was meant to be graded, so its problem must be reported. */
    bool named;    /* The teacher named this file on the command line. */

    /* The remaining fields describe a notebook. */
    struct buf text;
    char student[STUDENT_NAME_MAX]; /* The name that the student typed. */
    /* Equal for notebooks whose names mean the same student. It is 0 if there is no name. */
    uint64_t person;
    char newer_version[24]; /* Set if a later release of Orrery wrote one of the entries. */
    uint32_t damaged_lines;
    int64_t latest_ns;
    uint64_t *entries; /* A sorted hash for each entry. */
    size_t n_entries;
    /* A hash of the first result's lab and time, or 0. Equal hashes reveal a copied notebook. */
    uint64_t fingerprint;
    bool superseded;
};

extern const char
    hand_in_not_a_notebook[]; /* The problem of an ordinary file, such as a program. */

extern const char hand_in_unopened_archive[];

/* Fills in a hand-in that has only its path. */
void hand_in_read(struct hand_in *file, struct bytes contents);
void hand_in_add_to(const struct hand_in *file, Orrery__Notebook *book);
void hand_in_free(struct hand_in *file);

/* Returns whether two notebooks share an entry, as two saves of the same notebook do. */
bool hand_ins_related(const struct hand_in *a, const struct hand_in *b);
/* Orders notebooks from the oldest to the newest. Identical copies are equal. */
int hand_ins_compare(const struct hand_in *a, const struct hand_in *b);

const char *path_base_name(const char *path);
/* Returns whether the path's extension is in a list such as "pdf,docx". */
bool path_has_extension(const char *path, const char *extensions);

#endif
