/* The mark is the sticky bit of the run's socket, so it disappears together with the run. */
#include "storage/background_runs.h"

#include <sys/stat.h>

void run_set_background(const struct paths *p, const char *name, bool background)
{
    char path[PATH_ROOM];
    struct stat file;
    if (paths_socket(p, name, path, sizeof path) && stat(path, &file) == 0)
        (void)chmod(path, (file.st_mode & S_IRWXU) | (background ? S_ISVTX : 0));
}

bool run_is_in_background(const struct paths *p, const char *name)
{
    char path[PATH_ROOM];
    struct stat file;
    return paths_socket(p, name, path, sizeof path) && stat(path, &file) == 0 &&
           (file.st_mode & S_ISVTX);
}
