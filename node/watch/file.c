#include "watch/file.h"

#include "base/hash.h"

#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* ext4 reuses an inode number at once, and a birth time may be as coarse as a timer tick. A file
 * handle also contains the inode's generation, but not every file system offers handles. */
static uint64_t make_key(const char *path, bool follows, const struct statx *s)
{
    _Alignas(struct file_handle) char room[sizeof(struct file_handle) + MAX_HANDLE_SZ];
    struct file_handle *handle = (void *)room;
    int mount;
    const uint64_t numbers[] = {s->stx_dev_major, s->stx_dev_minor, s->stx_ino,
                                (uint64_t)s->stx_btime.tv_sec, s->stx_btime.tv_nsec};
    const uint64_t key = hash_bytes(0, bytes_of(numbers, sizeof numbers));
    handle->handle_bytes = MAX_HANDLE_SZ;
    if (name_to_handle_at(AT_FDCWD, path, handle, &mount, follows ? AT_SYMLINK_FOLLOW : 0) != 0)
        return key;
    return hash_bytes(key, bytes_of(handle->f_handle, handle->handle_bytes));
}

static bool identify(struct file *f)
{
    const bool follows = *f->descriptor;
    const char *path = follows ? f->descriptor : f->path;
    struct statx s = {0};
    if (statx(AT_FDCWD, path, follows ? 0 : AT_SYMLINK_NOFOLLOW, STATX_BASIC_STATS | STATX_BTIME,
              &s) != 0)
        return false;
    f->key = make_key(path, follows, &s);
    f->size = s.stx_size;
    f->modified = (struct timespec){s.stx_mtime.tv_sec, s.stx_mtime.tv_nsec};
    f->mode = s.stx_mode;
    f->links = s.stx_nlink;
    return true;
}

bool file_find(const char *path, struct file *f)
{
    f->descriptor[0] = 0;
    return snprintf(f->path, sizeof f->path, "%s", path) < PATH_MAX && identify(f);
}

bool file_find_open(pid_t pid, int fd, struct file *f)
{
    (void)snprintf(f->descriptor, sizeof f->descriptor, "/proc/%d/fd/%d", pid, fd);
    const ssize_t n = readlink(f->descriptor, f->path, sizeof f->path - 1);
    f->path[n > 0 ? n : 0] = 0;
    return f->path[0] == '/' && strncmp(f->path, "/memfd:", strlen("/memfd:")) != 0 &&
           identify(f) && (S_ISREG(f->mode) || S_ISDIR(f->mode) || S_ISFIFO(f->mode));
}

int file_open(const struct file *f)
{
    return open(*f->descriptor ? f->descriptor : f->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
}

bool file_find_name(const char *path, struct file_name *name)
{
    char head[PATH_MAX], tail[PATH_MAX], resolved[PATH_MAX];
    struct file folder;
    (void)snprintf(head, sizeof head, "%s", path);
    (void)snprintf(tail, sizeof tail, "%s", path);
    const char *base = basename(tail);
    if (strcmp(base, ".") == 0 || strcmp(base, "..") == 0 || !realpath(dirname(head), resolved) ||
        !file_find(resolved, &folder))
        return false;
    *name = (struct file_name){.folder_key = folder.key, .key = file_name_key(folder.key, base)};
    if (snprintf(name->file.path, PATH_MAX, "%s/%s", resolved[1] ? resolved : "", base) >= PATH_MAX)
        return false;
    name->exists = identify(&name->file);
    return true;
}

uint64_t file_name_key(uint64_t folder_key, const char *name)
{
    return hash_bytes(hash_word(folder_key, 1), bytes_str(name));
}
