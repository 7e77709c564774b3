#include "cluster/installed.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void installed_folder(const char *name, char *out, size_t size)
{
    char self[PATH_MAX] = "";
    const char *slash =
        readlink("/proc/self/exe", self, sizeof self - 1) > 0 ? strrchr(self, '/') : NULL;
    if (slash)
        (void)snprintf(out, size, "%.*s/../share/orrery/%s", (int)(slash - self), self, name);
    if (!slash || access(out, R_OK) != 0)
        (void)snprintf(out, size, "%s/%s",
                       strcmp(name, "data") == 0 ? ORRERY_BUILT_FILES : ORRERY_CHECKOUT, name);
}

bool cache_folder(char *out, size_t size)
{
    const char *cache = getenv("XDG_CACHE_HOME"), *home = getenv("HOME");
    if (cache && *cache)
        return (size_t)snprintf(out, size, "%s/orrery", cache) < size;
    return home && *home && (size_t)snprintf(out, size, "%s/.cache/orrery", home) < size;
}
