/* A route is one way to turn the command that the user typed into the command that each node runs.
 * The table in table.c lists the routes, and the first one that accepts a command prepares it. */
#ifndef ORRERY_CLI_PROGRAMS_ROUTES_ROUTE_H
#define ORRERY_CLI_PROGRAMS_ROUTES_ROUTE_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>

struct route {
    const char *programs; /* The programs that take this route, as `orrery doctor` lists them. */
    bool (*accepts)(const char *const *argv, bool simulated);
    /* Returns a command that the caller frees with program_argv_free(), or NULL with `why` set.
     * A route that compiles the program passes the result to route_prepare() again. */
    char **(*prepare)(const char *const *argv, bool simulated, char *why, size_t why_size);
    /* Returns why this machine cannot simulate these programs and what to do, or NULL if it can.
     * The member is NULL for a route that works everywhere. */
    const char *(*find_obstacle)(void);
};

extern const struct route route_go, route_cargo, route_wasi, route_python, route_javascript,
    route_native, route_direct;

/* Returns the routes in the order in which they are tried. The list ends with NULL. */
const struct route *const *route_table(void);
char **route_prepare(const char *const *argv, bool simulated, char *why, size_t why_size);
/* Returns whether a prepared command runs a WebAssembly module. */
bool route_is_wasi_host(char *const *argv);

/* These helpers are for the routes themselves. */

size_t argv_count(const char *const *words);
/* Returns copies of all words of `head` and the first `n` words of `tail`. */
char **argv_concat(const char *const *head, const char *const *tail, size_t n);
/* Returns the number of words in a leading `env NAME=VALUE...`, or 0 if there is no such prefix. */
size_t argv_count_env(const char *const *argv);
bool word_ends_with(const char *text, const char *suffix);
/* Finds a file of starters/launchers. */
void route_launcher_path(const char *name, char path[PATH_MAX]);
bool route_has_tool(const char *name);
/* Runs a command without input. Returns the exit code, which is 1 after a signal, or a negative
 * errno value if the command could not be started. On success, `*output` is an in-memory file with
 * the command's stdout, so nothing is left behind after a crash. */
int route_run_builder(char **argv, int *output);

#endif
