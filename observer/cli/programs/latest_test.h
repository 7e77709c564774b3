/* Finds the latest test of a user's program, for commands that are given no recording. */
#ifndef ORRERY_CLI_PROGRAMS_LATEST_TEST_H
#define ORRERY_CLI_PROGRAMS_LATEST_TEST_H

#include "storage/paths.h"

bool is_recording_of_program(const char *path);
/* Searches the state folder's newest recordings. */
bool latest_test_find(char path[PATH_ROOM]);

#endif
