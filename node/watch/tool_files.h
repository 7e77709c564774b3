/* Language runtimes and build tools share some files between all of their processes, whatever the
 * program does. These files are the only exception to the rule against sharing. */
#ifndef ORRERY_WATCH_TOOL_FILES_H
#define ORRERY_WATCH_TOOL_FILES_H

#include <stdbool.h>

bool tool_files_contain(const char *path);
/* Returns whether Python's import statement may list the folder. */
bool tool_files_are_imported_from(const char *folder);

#endif
