/* A temporary folder for the recordings and sockets of the runs that a test starts in its own
 * process. */
#ifndef ORRERY_TESTS_STATE_FOLDER_H
#define ORRERY_TESTS_STATE_FOLDER_H

#include <ftw.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

static char state_folder[] = "/tmp/orrery-state-XXXXXX";

static inline int remove_entry(const char *path, const struct stat *s, int type, struct FTW *walk)
{
    (void)s, (void)type, (void)walk;
    return remove(path);
}

static inline void remove_state_folder(void)
{
    (void)nftw(state_folder, remove_entry, 8, FTW_DEPTH | FTW_PHYS);
}

/* The folder is removed when the process exits. */
static inline bool make_state_folder(void)
{
    return mkdtemp(state_folder) && atexit(remove_state_folder) == 0 &&
           setenv("XDG_STATE_HOME", state_folder, 1) == 0 &&
           setenv("XDG_RUNTIME_DIR", state_folder, 1) == 0;
}

#endif
