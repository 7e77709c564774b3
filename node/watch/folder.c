#include "watch/folder.h"

#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <sys/stat.h>

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *where)
{
    (void)status;
    (void)type;
    if (where->level > 0)
        (void)remove(path);
    return 0;
}

void folder_empty(const char *folder)
{
    (void)nftw(folder, remove_entry, 16, FTW_DEPTH | FTW_PHYS | FTW_MOUNT);
}

static int stop_at_file(const char *path, const struct stat *status, int type, struct FTW *where)
{
    (void)path;
    (void)status;
    (void)where;
    return type == FTW_F;
}

bool folder_has_files(const char *folder)
{
    return nftw(folder, stop_at_file, 16, FTW_PHYS | FTW_MOUNT) > 0;
}

void folder_mark_unused(const char *folder)
{
    (void)utimensat(AT_FDCWD, folder, (struct timespec[2]){{0}}, 0);
}

bool folder_is_used(const char *folder)
{
    struct stat status;
    return (stat(folder, &status) == 0 && status.st_mtime != 0) || folder_has_files(folder);
}
