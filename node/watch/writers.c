/* Each key is a symbolic link, whose target is the only writer or SEVERAL. */
#include "watch/writers.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define SEVERAL "*"

/* Sets `writer` to "" if there is none. */
static void look_up(const struct writers *w, uint64_t key, char path[PATH_MAX],
                    char writer[PATH_MAX])
{
    (void)snprintf(path, PATH_MAX, "%s/%" PRIx64, w->folder, key);
    const ssize_t n = readlink(path, writer, PATH_MAX - 1);
    writer[n > 0 ? n : 0] = 0;
}

void writers_add(const struct writers *w, uint64_t key, bool replaces)
{
    char path[PATH_MAX], writer[PATH_MAX];
    look_up(w, key, path, writer);
    const char *next = replaces || !*writer || strcmp(writer, w->node) == 0 ? w->node : SEVERAL;
    if (strcmp(writer, next) == 0)
        return;
    (void)unlink(path);
    const int ignored = symlink(next, path); /* A missing entry only weakens the check. */
    (void)ignored;
}

void writers_clear(const struct writers *w, uint64_t key)
{
    char path[PATH_MAX], writer[PATH_MAX];
    look_up(w, key, path, writer);
    if (*writer)
        (void)unlink(path);
}

bool writers_exist(const struct writers *w, uint64_t key)
{
    char path[PATH_MAX], writer[PATH_MAX];
    look_up(w, key, path, writer);
    return *writer;
}

bool writers_include_other(const struct writers *w, uint64_t key)
{
    char path[PATH_MAX], writer[PATH_MAX];
    look_up(w, key, path, writer);
    return *writer && strcmp(writer, w->node) != 0;
}
