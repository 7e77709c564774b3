/* Reads every file in the folders and ZIP archives that the teacher names. */
#ifndef ORRERY_CLI_DOWNLOAD_H
#define ORRERY_CLI_DOWNLOAD_H

#include "cli/classroom/hand_in.h"

struct download {
    struct hand_in *files; /* The files of a folder are adjacent. */
    size_t n, n_notebooks;
    size_t skipped;  /* Hidden files, system files and symbolic links, which are not in `files`. */
    bool keeps_json; /* If the caller sets this, each .json file's contents stay in its `text`. */
};

/* A single folder or archive holds a whole class. Several paths are read as the entries of such a
 * folder. */
void download_read(struct download *into, const char *const *paths, size_t n);
void download_free(struct download *d);

#endif
