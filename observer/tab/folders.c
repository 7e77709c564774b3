/* Implements storage/paths.h for a browser tab, where runs have no sockets. */
#include "storage/paths.h"
#include "storage/run_priority.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

static bool make_state_folder(char path[PATH_ROOM], const char *name, char *why, size_t why_size)
{
    (void)snprintf(path, PATH_ROOM, "/state%s", name);
    if (mkdir(path, 0700) == 0 || errno == EEXIST)
        return true;
    (void)snprintf(why, why_size, "cannot create the folder %s: %s", path, strerror(errno));
    return false;
}

bool paths_make(struct paths *p, char *why, size_t why_size)
{
    return make_state_folder(p->state, "", why, why_size) &&
           make_state_folder(p->sockets, "/run", why, why_size) &&
           make_state_folder(p->recordings, "/recordings", why, why_size) &&
           make_state_folder(p->runs, "/runs", why, why_size);
}

bool paths_socket(const struct paths *p, const char *name, char *into, size_t size)
{
    int n = snprintf(into, size, "%s/%s", p->sockets, name);
    return n > 0 && (size_t)n < size;
}

bool run_has_socket(const struct paths *p, const char *name)
{
    (void)p, (void)name;
    return false;
}

int run_connect(const struct paths *p, const char *name)
{
    (void)p, (void)name;
    return -1;
}

size_t runs_named(const struct paths *p, char names[RUNS_LISTED_MAX][RUN_NAME_MAX])
{
    (void)p, (void)names;
    return 0;
}

size_t runs_list(const struct paths *p, char names[RUNS_LISTED_MAX][RUN_NAME_MAX])
{
    return runs_named(p, names);
}

/* No terminal can send commands to a tab's runs. */
void run_set_priority(const struct paths *p, const char *name, enum run_priority priority)
{
    (void)p;
    (void)name;
    (void)priority;
}
