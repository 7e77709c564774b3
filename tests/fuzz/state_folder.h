/* A private state folder for a fuzzer that starts runs. */
#ifndef ORRERY_FUZZ_STATE_FOLDER_H
#define ORRERY_FUZZ_STATE_FOLDER_H

#include "base/check.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

/* The folder is inside TMPDIR, which the test runner removes. */
static inline const char *use_private_state_folder(void)
{
    static char folder[PATH_MAX];
    const char *parent = getenv("TMPDIR");
    (void)snprintf(folder, sizeof folder, "%s/orrery-fuzz-XXXXXX", parent ? parent : "/tmp");
    CHECK(mkdtemp(folder));
    CHECK(setenv("XDG_STATE_HOME", folder, 1) == 0);
    return folder;
}

#endif
