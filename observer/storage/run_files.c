#include "storage/run_files.h"

#include "base/now.h"
#include "cluster/folder.h"
#include "storage/files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { NAMES_TRIED = 200 };

static void write_date(char *into, size_t size)
{
    time_t now = (time_t)(now_wall() / 1000000000);
    struct tm local;
    if (localtime_r(&now, &local) == NULL || strftime(into, size, "%Y%m%d-%H%M%S", &local) == 0)
        snprintf(into, size, "%lld", (long long)now);
}

/* Builds the recording's path from the run's name and the time. A number is added if the file
 * exists, which happens when two runs with the same seed start in the same second. */
static int make_unique_recording_path(struct run_files *f, const struct paths *paths,
                                      const char *name)
{
    char date[32];
    write_date(date, sizeof date);
    int n =
        snprintf(f->recording, sizeof f->recording, "%s/%s-%s.orr", paths->recordings, name, date);
    for (uint32_t suffix = 2; n > 0 && access(f->recording, F_OK) == 0 && suffix < NAMES_TRIED;
         suffix++)
        n = snprintf(f->recording, sizeof f->recording, "%s/%s-%s-%u.orr", paths->recordings, name,
                     date, suffix);
    return n;
}

static bool choose_recording_path(struct run_files *f, const struct paths *paths, const char *name,
                                  const struct run_files_options *o, char *why, size_t why_size)
{
    const char *given = o->replay ? o->replay : o->recording;
    int n = 0;
    if (given)
        n = snprintf(f->recording, sizeof f->recording, "%s", given);
    else if (!o->no_recording)
        n = make_unique_recording_path(f, paths, name);
    if (n >= 0 && (size_t)n < sizeof f->recording)
        return true;
    snprintf(why, why_size, "the recording's path is too long");
    return false;
}

/* Returns the descriptor that holds the lock, or -1. A browser tab has no other process. */
static int lock_folder(const char *path, int how)
{
#ifdef __wasm__
    (void)path, (void)how;
    return -1;
#else
    int fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (fd < 0 || flock(fd, how) == 0)
        return fd;
    (void)close(fd);
    return -1;
#endif
}

static void remove_if_abandoned(void *folder, const char *name)
{
    char path[PATH_ROOM];
    if (strncmp(name, UNLISTED_PREFIX, strlen(UNLISTED_PREFIX)) != 0 ||
        snprintf(path, sizeof path, "%s/%s", (const char *)folder, name) >= (int)sizeof path)
        return;
    int lock = lock_folder(path, LOCK_EX | LOCK_NB);
    if (lock < 0)
        return;
    folder_remove(path);
    (void)close(lock);
}

void run_files_remove_abandoned_disks(const struct paths *paths)
{
    /* A run holds a shared lock here from before it creates its folder until it has locked that. */
    int lock = lock_folder(paths->runs, LOCK_EX | LOCK_NB);
    if (lock < 0)
        return;
    (void)folder_each(paths->runs, remove_if_abandoned, (void *)(uintptr_t)paths->runs);
    (void)close(lock);
}

/* A temporary folder must not exist yet, or the nodes would recover another run's data. */
static bool create_disks(struct run_files *f, char *why, size_t why_size)
{
    /* Remove any disks that a killed run with this name left behind. */
    run_files_remove_temporary_disks(f);
    if (mkdir(f->disks, 0700) == 0 || (errno == EEXIST && f->kept))
        return true;
    snprintf(why, why_size, "cannot create the folder %s: %s", f->disks, strerror(errno));
    return false;
}

static bool create_locked_disks(struct run_files *f, const struct paths *paths, char *why,
                                size_t why_size)
{
    run_files_remove_abandoned_disks(paths);
    int parent = lock_folder(paths->runs, LOCK_SH);
    bool created = create_disks(f, why, why_size);
    f->lock = created ? lock_folder(f->disks, LOCK_EX | LOCK_NB) : -1;
    f->locked = f->lock >= 0;
    if (parent >= 0)
        (void)close(parent);
    return created;
}

bool run_files_make(struct run_files *f, const struct paths *paths, const char *name,
                    const struct run_files_options *o, char *why, size_t why_size)
{
    if (!choose_recording_path(f, paths, name, o, why, why_size))
        return false;
    if (o->replay)
        return true;
    f->kept = o->disks != NULL;
    int n = f->kept ? snprintf(f->disks, sizeof f->disks, "%s", o->disks)
                    : snprintf(f->disks, sizeof f->disks, "%s/%s", paths->runs, name);
    if (n < 0 || (size_t)n >= sizeof f->disks) {
        snprintf(why, why_size, "the path of the nodes' disks is too long");
        f->disks[0] = 0;
        return false;
    }
    return o->unlisted ? create_locked_disks(f, paths, why, why_size)
                       : create_disks(f, why, why_size);
}

void run_files_remove_temporary_disks(struct run_files *f)
{
    if (f->disks[0] && !f->kept)
        folder_remove(f->disks);
    if (f->locked)
        (void)close(f->lock);
    f->locked = false;
}
