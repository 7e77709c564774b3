#include "output/output.h"

#include "base/lines.h"
#include "base/must.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#ifndef __wasm__
#include <dirent.h>
#include <fnmatch.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/xattr.h>
#endif

enum { LINKS_MAX = 40, MATCHED_MAX = 16 << 20 };

static char **inputs;
static size_t n_inputs;

static bool report_errno(const char *path, char *why, size_t why_size)
{
    (void)snprintf(why, why_size, "cannot write %.400s: %s", path, strerror(errno));
    return false;
}

/* --- what may be replaced --- */

void output_protect_input(const char *path)
{
    inputs = must_grow(inputs, n_inputs, n_inputs + 1, sizeof *inputs);
    inputs[n_inputs++] = must_copy(path);
}

bool output_is_input(const char *path)
{
    struct stat file, input;
    if (stat(path, &file) != 0 || !S_ISREG(file.st_mode))
        return false;
    for (size_t i = 0; i < n_inputs; i++)
        if (stat(inputs[i], &input) == 0 && input.st_dev == file.st_dev &&
            input.st_ino == file.st_ino)
            return true;
    return false;
}

static bool has_kind(const char *path, const struct file_kind *kind)
{
    if (!kind->prefix && !kind->matches)
        return true;
    FILE *file = fopen(path, "re");
    if (!file)
        return false;
    struct buf start = {0};
    size_t wanted = kind->prefix ? strlen(kind->prefix) : MATCHED_MAX;
    start.len = fread(buf_extend(&start, wanted), 1, wanted, file);
    (void)fclose(file);
    bool same = kind->prefix ? line_starts_with(buf_bytes(&start), kind->prefix)
                             : kind->matches(buf_bytes(&start));
    buf_free(&start);
    return same;
}

/* Returns N for a path such as /dev/fd/N, or else -1. */
static int named_descriptor(const char *path)
{
    struct bytes text = bytes_str(path);
    if (!line_starts_with(text, "/dev/fd/") && !line_starts_with(text, "/proc/self/fd/"))
        return -1;
    char *end;
    long number = strtol(strrchr(path, '/') + 1, &end, 10);
    return *end || end[-1] == '/' || number < 0 || number > INT_MAX ? -1 : (int)number;
}

static size_t folder_length(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? (size_t)(slash + 1 - path) : 0;
}

/* Unlike realpath(), this accepts a file that does not exist yet, and stops at /dev/fd/N. */
static bool follow_links(const char *path, char target[PATH_MAX])
{
    char link[PATH_MAX];
    bool fits = snprintf(target, PATH_MAX, "%s", path) < PATH_MAX;
    for (int i = 0; fits && i < LINKS_MAX; i++) {
        ssize_t n = named_descriptor(target) < 0 ? readlink(target, link, sizeof link - 1) : -1;
        if (n < 0)
            return true;
        link[n] = 0;
        size_t kept = *link == '/' ? 0 : folder_length(target);
        fits = snprintf(target + kept, PATH_MAX - kept, "%s", link) < (int)(PATH_MAX - kept);
    }
    errno = fits ? ELOOP : ENAMETOOLONG;
    return false;
}

/* Sets `o->target`, and describes the file in `old`, whose mode is 0 if there is none. */
static bool inspect(struct output_file *o, const struct file_kind *kind, struct stat *old,
                    char *why, size_t why_size)
{
    if (stat(o->path, old) != 0) {
        old->st_mode = 0;
        if (errno != ENOENT || !*o->path)
            return report_errno(o->path, why, why_size);
    }
    if (!follow_links(o->path, o->target))
        return report_errno(o->path, why, why_size);
    if (S_ISDIR(old->st_mode)) {
        errno = EISDIR;
        return report_errno(o->path, why, why_size);
    }
    if (output_is_input(o->path)) {
        (void)snprintf(why, why_size, "%.400s is this command's input; choose another file name",
                       o->path);
        return false;
    }
    if (!S_ISREG(old->st_mode) || named_descriptor(o->target) >= 0)
        return true;
    /* A rename ignores the old file's permissions, but a read-only file is meant to stay. */
    if (access(o->target, W_OK) != 0)
        return report_errno(o->path, why, why_size);
    if (old->st_size == 0 || has_kind(o->target, kind))
        return true;
    (void)snprintf(why, why_size,
                   "%.400s already exists and is not %s; choose another file name, or delete it",
                   o->path, kind->name);
    return false;
}

bool output_check(const char *path, const struct file_kind *kind, char *why, size_t why_size)
{
    struct output_file o = {.path = path};
    struct stat old;
    if (!inspect(&o, kind, &old, why, why_size))
        return false;
    if ((old.st_mode && !S_ISREG(old.st_mode)) || named_descriptor(o.target) >= 0)
        return true;
    o.target[folder_length(o.target)] = 0; /* The temporary file will be made in this folder. */
    return access(*o.target ? o.target : ".", W_OK) == 0 || report_errno(path, why, why_size);
}

/* --- writing --- */

/* The name is in the target's folder, because a rename cannot cross file systems. It is hidden, so
 * that nobody hands in or grades an incomplete file. */
static bool name_temporary(struct output_file *o, unsigned number)
{
    errno = ENAMETOOLONG;
    return snprintf(o->temporary, PATH_MAX, "%.*s.orrery-%u.tmp", (int)folder_length(o->target),
                    o->target, number) < PATH_MAX;
}

static int create_named(struct output_file *o, mode_t mode)
{
    int fd = -1;
    for (unsigned number = 1; name_temporary(o, number); number++)
        if ((fd = open(o->temporary, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, mode)) >= 0 ||
            errno != EEXIST)
            break;
    if (fd < 0)
        *o->temporary = 0;
    return fd;
}

#ifdef __wasm__
/* The browser's files have no owners, modes or mounts, and are never named by descriptor. */
static int open_directly(const struct output_file *o)
{
    return open(o->target, O_WRONLY);
}

static int create_temporary(struct output_file *o, mode_t mode)
{
    return create_named(o, mode);
}

static void set_permissions(int fd, const char *path, const struct stat *old,
                            const struct file_kind *kind)
{
    (void)fd, (void)path, (void)old, (void)kind;
}

static bool replace_target(struct output_file *o)
{
    return rename(o->temporary, o->target) == 0;
}

int output_reopen(const struct output_file *o)
{
    return open(o->temporary, O_RDWR);
}
#else
static int open_directly(const struct output_file *o)
{
    int named = named_descriptor(o->target);
    return named >= 0 ? fcntl(named, F_DUPFD_CLOEXEC, 0) : open(o->target, O_WRONLY | O_CLOEXEC);
}

static bool is_named(int fd, int folder, const char *name)
{
    struct stat opened, named;
    return fstat(fd, &opened) == 0 && fstatat(folder, name, &named, AT_SYMLINK_NOFOLLOW) == 0 &&
           opened.st_dev == named.st_dev && opened.st_ino == named.st_ino;
}

/* A command locks its temporary file, so one without a lock is left from a command that was killed.
 */
static void remove_abandoned(const char *folder_path)
{
    DIR *folder = opendir(folder_path);
    if (!folder)
        return;
    for (const struct dirent *file; (file = readdir(folder));) {
        if (fnmatch(".orrery-[1-9]*.tmp", file->d_name, 0) != 0)
            continue;
        int fd = openat(dirfd(folder), file->d_name, O_RDWR | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
        if (fd < 0)
            continue;
        if (flock(fd, LOCK_EX | LOCK_NB) == 0 && is_named(fd, dirfd(folder), file->d_name))
            (void)unlinkat(dirfd(folder), file->d_name, 0);
        (void)close(fd);
    }
    (void)closedir(folder);
}

static bool is_mount_point(const char *path)
{
    struct statx file;
    return statx(AT_FDCWD, path, 0, 0, &file) == 0 && (file.stx_attributes & STATX_ATTR_MOUNT_ROOT);
}

/* A file without a name disappears however the command ends. Only /proc can name it later, and some
 * file systems have no such files. A mount point is overwritten, so its folder may be read-only. */
static int create_temporary(struct output_file *o, mode_t mode)
{
    char folder[PATH_MAX + 1];
    (void)snprintf(folder, sizeof folder, "%.*s.", (int)folder_length(o->target), o->target);
    remove_abandoned(folder);
    o->overwrites = is_mount_point(o->target);
    if (o->overwrites)
        return memfd_create("output", MFD_CLOEXEC);
    int fd = access("/proc/self/fd", X_OK) == 0 ? open(folder, O_TMPFILE | O_RDWR | O_CLOEXEC, mode)
                                                : -1;
    if (fd >= 0)
        (void)flock(fd, LOCK_EX);
    while (fd < 0 && (fd = create_named(o, mode)) >= 0) {
        (void)flock(fd, LOCK_EX);
        if (is_named(fd, AT_FDCWD, o->temporary))
            break;
        (void)close(fd); /* Another command has removed the file before it was locked. */
        fd = -1;
    }
    return fd;
}

/* The group bits of a file with an access control list are that list's mask, so they must not be
 * copied without it. Returns false in that case. */
static bool copy_access_list(int fd, const char *path)
{
    static const char name[] = "system.posix_acl_access";
    struct buf list = {0};
    ssize_t size = getxattr(path, name, buf_extend(&list, XATTR_SIZE_MAX), XATTR_SIZE_MAX);
    if (size <= 0)
        (void)fremovexattr(fd, name); /* The new file may have inherited one from its folder. */
    bool copied = size <= 0 || fsetxattr(fd, name, list.base, (size_t)size, 0) == 0;
    buf_free(&list);
    return copied;
}

/* Errors are ignored, because some file systems, such as FAT, have no owners or modes. */
static void set_permissions(int fd, const char *path, const struct stat *old,
                            const struct file_kind *kind)
{
    mode_t kept = copy_access_list(fd, path) ? 0777 : 0707;
    (void)!fchown(fd, (uid_t)-1, old->st_gid);
    (void)!fchown(fd, old->st_uid, (gid_t)-1);
    (void)fchmod(fd, kind->access == OUTPUT_ALWAYS_PRIVATE ? 0600 : old->st_mode & kept);
}

/* The space is reserved first, so that a full disk leaves the old contents as they were. */
static bool overwrite_target(struct output_file *o)
{
    struct stat contents;
    int from = fileno(o->stream), to = open(o->target, O_WRONLY | O_CLOEXEC);
    if (to < 0)
        return false;
    bool done =
        fstat(from, &contents) == 0 &&
        (contents.st_size == 0 || fallocate(to, FALLOC_FL_KEEP_SIZE, 0, contents.st_size) == 0 ||
         errno == EOPNOTSUPP);
    for (off_t at = 0; done && at < contents.st_size;)
        done = sendfile(to, from, &at, (size_t)(contents.st_size - at)) > 0;
    done = done && ftruncate(to, contents.st_size) == 0 && fsync(to) == 0;
    if (done && (contents.st_mode & 0777) == 0600) /* The kind may have made it private. */
        (void)fchmod(to, 0600);
    int error = errno;
    (void)close(to);
    errno = error;
    return done;
}

static bool link_temporary(struct output_file *o)
{
    char unnamed[32];
    (void)snprintf(unnamed, sizeof unnamed, "/proc/self/fd/%d", fileno(o->stream));
    for (unsigned number = 1; name_temporary(o, number); number++) {
        if (linkat(AT_FDCWD, unnamed, AT_FDCWD, o->temporary, AT_SYMLINK_FOLLOW) == 0)
            return true;
        if (errno != EEXIST)
            break;
    }
    *o->temporary = 0;
    return false;
}

static bool replace_target(struct output_file *o)
{
    if (o->overwrites)
        return overwrite_target(o);
    return (*o->temporary || link_temporary(o)) && rename(o->temporary, o->target) == 0;
}

int output_reopen(const struct output_file *o)
{
    return fcntl(fileno(o->stream), F_DUPFD_CLOEXEC, 0);
}
#endif

bool output_open(struct output_file *o, const char *path, const struct file_kind *kind, char *why,
                 size_t why_size)
{
    struct stat old;
    *o = (struct output_file){.path = path};
    if (!inspect(o, kind, &old, why, why_size))
        return false;
    o->is_direct = named_descriptor(o->target) >= 0 || (old.st_mode && !S_ISREG(old.st_mode));
    mode_t mode = kind->access == OUTPUT_SHARED && !old.st_mode ? 0666 : 0600;
    int fd = o->is_direct ? open_directly(o) : create_temporary(o, mode);
    if (fd >= 0 && S_ISREG(old.st_mode))
        set_permissions(fd, o->target, &old, kind);
    o->stream = fd >= 0 ? fdopen(fd, "w") : NULL;
    if (o->stream)
        return true;
    (void)report_errno(path, why, why_size);
    output_discard(o);
    if (fd >= 0)
        (void)close(fd);
    return false;
}

bool output_commit(struct output_file *o, char *why, size_t why_size)
{
    bool done = fflush(o->stream) == 0 && !ferror(o->stream) &&
                (o->is_direct || (fsync(fileno(o->stream)) == 0 && replace_target(o)));
    if (done)
        *o->temporary = 0;
    else
        (void)report_errno(o->path, why, why_size);
    output_discard(o);
    return done;
}

void output_discard(struct output_file *o)
{
    if (*o->temporary) /* Once the lock is gone, the name may belong to another command. */
        (void)unlink(o->temporary);
    if (o->stream)
        (void)fclose(o->stream);
    o->stream = NULL;
    *o->temporary = 0;
}

bool output_write(const char *path, const struct file_kind *kind, struct bytes contents, char *why,
                  size_t why_size)
{
    struct output_file o;
    if (!output_open(&o, path, kind, why, why_size))
        return false;
    if (contents.len > 0)
        (void)fwrite(contents.base, 1, contents.len, o.stream); /* The commit checks for errors. */
    return output_commit(&o, why, why_size);
}
