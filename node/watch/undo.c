#include "watch/undo.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct undo_entry undo_entry(uint64_t number, const char *suffix)
{
    struct undo_entry entry;
    (void)snprintf(entry.name, sizeof entry.name, "%" PRIx64 ".%s", number, suffix);
    return entry;
}

void undo_remove_entry(const struct undo *u, uint64_t number, const char *suffix)
{
    (void)unlinkat(u->folder, undo_entry(number, suffix).name, 0);
}

void undo_for_each_entry(const struct undo *u, const char *suffix,
                         void (*visit)(const struct undo *u, uint64_t number))
{
    DIR *entries = fdopendir(openat(u->folder, ".", O_RDONLY | O_CLOEXEC));
    for (const struct dirent *e; entries && (e = readdir(entries));) {
        const uint64_t number = strtoull(e->d_name, NULL, 16);
        if (strcmp(e->d_name, undo_entry(number, suffix).name) == 0)
            visit(u, number);
    }
    if (entries)
        closedir(entries);
}

bool undo_close(int fd, bool result)
{
    const int error = errno;
    close(fd);
    errno = error;
    return result;
}

/* The tree stores each key in place of a pointer. */
static int compare_keys(const void *a, const void *b)
{
    return ((uintptr_t)a > (uintptr_t)b) - ((uintptr_t)a < (uintptr_t)b);
}

static void free_key(void *key)
{
    (void)key;
}

bool undo_is_first(struct undo *u, uint64_t key)
{
    const void *item = (const void *)(uintptr_t)key;
    if (tfind(item, &u->recorded, compare_keys))
        return false;
    (void)tsearch(item, &u->recorded, compare_keys);
    return true;
}

void undo_forget_keys(struct undo *u)
{
    tdestroy(u->recorded, free_key);
    u->recorded = NULL;
}
