#include "cluster/starters.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

void starters_folder(char *out, size_t size)
{
    static const char installed[] = "/../share/orrery/starters";
    char folder[PATH_MAX] = "";
    ssize_t n = readlink("/proc/self/exe", folder, sizeof folder - sizeof installed);
    char *slash = n > 0 ? strrchr(folder, '/') : NULL;
    if (slash)
        memcpy(slash, installed, sizeof installed);
    snprintf(out, size, "%s", slash && access(folder, R_OK) == 0 ? folder : ORRERY_STARTERS_SOURCE);
}
