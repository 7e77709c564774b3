/* Turns the command that the user has typed into the command that each node runs. */
#ifndef ORRERY_CLI_PROGRAMS_NODE_COMMAND_H
#define ORRERY_CLI_PROGRAMS_NODE_COMMAND_H

#include <stdbool.h>
#include <stddef.h>

/* Returns the command that each node runs, as its route prepares it (see routes/route.h). Compiler
 * messages go to stderr. A build is cached, so every call must pass the same `argv` and
 * `simulated`. */
char **node_command_prepare(const char *const *argv, bool simulated, char *why, size_t why_size);

#endif
