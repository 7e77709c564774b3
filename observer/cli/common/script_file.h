/* Reads the script that --script names, for `orrery sandbox` and `orrery sweep`. */
#ifndef ORRERY_CLI_SCRIPT_FILE_H
#define ORRERY_CLI_SCRIPT_FILE_H

#include "session/script/plan.h"

/* Appends the file as UTF-8 without a byte order mark. */
bool script_file_read(const char *path, struct buf *text, char *why, size_t why_size);
/* Parses and checks a script for a built-in protocol. Call run_script_free() even if this fails. */
bool script_file_load(struct run_script *script, const char *path, struct bytes text,
                      const struct run_script_flags *flags, char *why, size_t why_size);
/* Says on stderr if the run cannot be the same as the one that the script was exported from. */
void script_file_tell_if_similar(const struct run_script *script, bool simulated);

extern const char script_file_stuck[];

#endif
