/* Identifies this build of Orrery. The version is defined in the top-level CMakeLists.txt. */
#ifndef ORRERY_REGISTRY_VERSION_H
#define ORRERY_REGISTRY_VERSION_H

#include <stdbool.h>

/* These strings are never changed. They are not const because protobuf-c's fields are not. */
extern char version_number[]; /* MAJOR.MINOR.PATCH */
char *version_commit(void);   /* Returns the abbreviated Git commit, or "" if it is not known. */

/* Returns whether `version` is a later release than this one. */
bool version_is_newer(const char *version);

#endif
