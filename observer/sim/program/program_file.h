/* Questions about the file of a user's program. Each answer is false if the file cannot be read. */
#ifndef ORRERY_SIM_PROGRAM_FILE_H
#define ORRERY_SIM_PROGRAM_FILE_H

#include <stdbool.h>

/* Returns whether the file is an ELF executable rather than a script. */
bool program_file_is_executable(const char *path);
bool program_file_contains(const char *path, const char *text);
bool program_file_has_section(const char *path, const char *name);
/* Returns whether the file is the launcher for native programs, judging by its name. */
bool program_file_is_native_launcher(const char *path);

#endif
