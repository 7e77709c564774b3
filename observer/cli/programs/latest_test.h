/* Remembers the latest test of a user's program, for commands that are given no recording. Its
 * recording can be anywhere, so the state folder has a file with the path. */
#ifndef ORRERY_CLI_PROGRAMS_LATEST_TEST_H
#define ORRERY_CLI_PROGRAMS_LATEST_TEST_H

#include "storage/paths.h"

struct latest_test {
    char recording[PATH_ROOM]; /* It is empty if the test left none. */
    int64_t ended_ns;          /* On the wall clock, or 0 if there has been no test. */
};

void latest_test_remember(const char *recording); /* "" if the test has left none. */
/* Returns whether the latest test's recording exists. */
bool latest_test_find(struct latest_test *into);

#endif
