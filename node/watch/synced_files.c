/* The copy's folder has these entries:
 *
 *   names      the durable directory tree, as a list of struct name
 *   INODE.pin  a hard link to a synced file, which keeps its inode number from being reused
 *   INODE.data that file's durable contents, unless it writes through
 *   KEY.dirty  marks a file outside the program's folder that has unsynced writes
 *   KEY.lost   marks one that had unsynced writes when the power failed */
#include "watch/synced_files.h"

#include "base/bytes.h"
#include "watch/folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

/* An absolute path follows each of these records. */
struct name {
    uint64_t inode;
    struct timespec modified;
    uint32_t mode, path_size;
};

struct entry_name {
    char text[40];
};

static struct entry_name entry_name(uint64_t number, const char *suffix)
{
    struct entry_name name;
    (void)snprintf(name.text, sizeof name.text, "%" PRIx64 ".%s", number, suffix);
    return name;
}

static void remove_entry(const struct synced_files *s, uint64_t number, const char *suffix)
{
    (void)unlinkat(s->copy, entry_name(number, suffix).text, 0);
}

static void for_each_entry(const struct synced_files *s, const char *suffix,
                           void (*visit)(const struct synced_files *s, uint64_t number))
{
    DIR *entries = fdopendir(openat(s->copy, ".", O_RDONLY | O_CLOEXEC));
    for (const struct dirent *e; entries && (e = readdir(entries));) {
        const uint64_t number = strtoull(e->d_name, NULL, 16);
        if (strcmp(e->d_name, entry_name(number, suffix).text) == 0)
            visit(s, number);
    }
    if (entries)
        closedir(entries);
}

bool synced_files_open(struct synced_files *s, const char *folder)
{
    char copy[PATH_MAX + sizeof SYNCED_SUFFIX];
    (void)snprintf(copy, sizeof copy, "%s" SYNCED_SUFFIX, folder);
    (void)mkdir(copy, 0700);
    s->copy = open(copy, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return s->copy >= 0 && realpath(folder, s->folder);
}

bool synced_files_contain(const struct synced_files *s, const char *path)
{
    const size_t n = strlen(s->folder);
    return strncmp(path, s->folder, n) == 0 && (path[n] == '/' || path[n] == 0);
}

/* Closes both descriptors. The WASI launcher keeps simulated times in a file's timestamps, so they
 * are copied too. */
static bool copy_contents(int from, int to)
{
    struct stat status;
    bool good = from >= 0 && to >= 0 && fstat(from, &status) == 0;
    ssize_t n = 1;
    off_t at = 0;
    while (good && n > 0 && at < status.st_size)
        n = sendfile(to, from, &at, (size_t)(status.st_size - at));
    good = good && n >= 0 && ftruncate(to, at) == 0 &&
           futimens(to, (struct timespec[]){status.st_atim, status.st_mtim}) == 0;
    const int error = errno;
    close(from);
    close(to);
    errno = error;
    return good;
}

/* --- Syncing --- */

static bool save_file(const struct synced_files *s, const char *path, const struct stat *status,
                      bool writes_through)
{
    if (linkat(AT_FDCWD, path, s->copy, entry_name(status->st_ino, "pin").text, 0) != 0 &&
        errno != EEXIST)
        return errno == ENOENT;
    if (writes_through || S_ISLNK(status->st_mode)) {
        remove_entry(s, status->st_ino, "data");
        return true;
    }
    return copy_contents(
        openat(s->copy, entry_name(status->st_ino, "pin").text, O_RDONLY | O_CLOEXEC),
        openat(s->copy, entry_name(status->st_ino, "data").text, O_WRONLY | O_CREAT | O_CLOEXEC,
               0600));
}

static void forget_file(const struct synced_files *s, uint64_t inode)
{
    remove_entry(s, inode, "pin");
    remove_entry(s, inode, "data");
}

static void forget_if_deleted(const struct synced_files *s, uint64_t inode)
{
    struct stat status;
    if (fstatat(s->copy, entry_name(inode, "pin").text, &status, AT_SYMLINK_NOFOLLOW) == 0 &&
        status.st_nlink == 1)
        forget_file(s, inode);
}

static bool save_names(const struct synced_files *s, bool with_contents)
{
    struct buf names = {0};
    char *roots[] = {(char *)(uintptr_t)s->folder, NULL};
    FTS *tree = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR | FTS_XDEV, NULL);
    bool good = tree != NULL;
    for (const FTSENT *e; good && (e = fts_read(tree));) {
        if (e->fts_level == 0 ||
            (e->fts_info != FTS_D && e->fts_info != FTS_F && e->fts_info != FTS_SL))
            continue;
        const struct stat *status = e->fts_statp;
        const struct name name = {status->st_ino, status->st_mtim, status->st_mode,
                                  e->fts_pathlen + 1U};
        buf_append(&names, bytes_of(&name, sizeof name));
        buf_append(&names, bytes_of(e->fts_path, name.path_size));
        if (e->fts_info == FTS_SL || (e->fts_info == FTS_F && with_contents))
            good = save_file(s, e->fts_path, status, false);
    }
    if (tree)
        (void)fts_close(tree);
    /* O_TRUNC would make ext4 flush the file when it is closed. */
    const int fd = openat(s->copy, "names", O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    good = good && (names.len == 0 || write(fd, names.base, names.len) == (ssize_t)names.len) &&
           ftruncate(fd, (off_t)names.len) == 0;
    close(fd);
    buf_free(&names);
    if (good)
        for_each_entry(s, "pin", forget_if_deleted);
    return good;
}

bool synced_files_sync(const struct synced_files *s, const char *path, bool writes_through)
{
    struct stat status;
    const bool is_file = stat(path, &status) == 0 && S_ISREG(status.st_mode);
    return (!is_file || save_file(s, path, &status, writes_through)) && save_names(s, false);
}

bool synced_files_sync_all(const struct synced_files *s)
{
    for_each_entry(s, "dirty", synced_files_sync_outside);
    return save_names(s, true);
}

/* --- Losing power --- */

/* A file gets a new inode, so that a descriptor of the old process cannot change it. */
static bool restore_name(const struct synced_files *s, const struct name *name, const char *path)
{
    const struct entry_name pin = entry_name(name->inode, "pin");
    if (S_ISDIR(name->mode))
        return mkdir(path, name->mode | S_IRWXU) == 0;
    if (S_ISLNK(name->mode))
        return linkat(s->copy, pin.text, AT_FDCWD, path, 0) == 0;
    const int to = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, name->mode);
    int from = openat(s->copy, entry_name(name->inode, "data").text, O_RDONLY | O_CLOEXEC);
    if (from < 0)
        from = openat(s->copy, pin.text, O_RDONLY | O_CLOEXEC);
    if (from >= 0)
        return copy_contents(from, to);
    (void)futimens(to, (struct timespec[]){name->modified, name->modified});
    return close(to) == 0;
}

static void mark_lost(const struct synced_files *s, uint64_t key)
{
    (void)renameat(s->copy, entry_name(key, "dirty").text, s->copy, entry_name(key, "lost").text);
}

bool synced_files_lose_power(const struct synced_files *s)
{
    struct name name;
    char path[PATH_MAX];
    bool good = true;
    const int fd = openat(s->copy, "names", O_RDONLY | O_CLOEXEC);
    folder_empty(s->folder);
    while (good && read(fd, &name, sizeof name) == sizeof name)
        good = name.path_size <= sizeof path && read(fd, path, name.path_size) == name.path_size &&
               restore_name(s, &name, path);
    close(fd);
    for_each_entry(s, "dirty", mark_lost);
    for_each_entry(s, "pin", forget_file);
    return good && save_names(s, true);
}

void synced_files_clear(const struct synced_files *s)
{
    char copy[PATH_MAX + sizeof SYNCED_SUFFIX];
    (void)snprintf(copy, sizeof copy, "%s" SYNCED_SUFFIX, s->folder);
    folder_empty(s->folder);
    folder_empty(copy);
}

/* --- Files outside the program's folder --- */

void synced_files_write_outside(const struct synced_files *s, uint64_t key, bool is_empty)
{
    if (is_empty)
        remove_entry(s, key, "lost");
    (void)mknodat(s->copy, entry_name(key, "dirty").text, S_IFREG | 0600, 0);
}

void synced_files_sync_outside(const struct synced_files *s, uint64_t key)
{
    remove_entry(s, key, "dirty");
}

bool synced_files_lost_outside(const struct synced_files *s, uint64_t key)
{
    return faccessat(s->copy, entry_name(key, "lost").text, F_OK, 0) == 0;
}

/* --- Real processes --- */

void synced_files_expect_power_failure(const struct synced_files *s)
{
    (void)mknodat(s->copy, "watched", S_IFREG | 0600, 0);
}

void synced_files_report_power_failure(const char *node_folder)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s" PROGRAM_FOLDER_SUFFIX SYNCED_SUFFIX, node_folder);
    const int copy = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (copy < 0)
        return;
    (void)renameat(copy, "watched", copy, "power-failed");
    close(copy);
}

bool synced_files_take_power_failure(const struct synced_files *s)
{
    return unlinkat(s->copy, "power-failed", 0) == 0;
}
