#include "output/output.h"

#include "base/lines.h"
#include "base/must.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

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
    return inspect(&o, kind, &old, why, why_size);
}

/* --- writing --- */

/* The file is in the target's folder, because a rename cannot cross file systems. It is hidden, so
 * that nobody hands in or grades what a killed command has left. */
static int create_temporary(struct output_file *o, mode_t mode)
{
    for (unsigned number = 1;; number++) {
        int fd = -1;
        errno = ENAMETOOLONG;
        if (snprintf(o->temporary, PATH_MAX, "%.*s.orrery-%u.tmp", (int)folder_length(o->target),
                     o->target, number) < PATH_MAX)
            fd = open(o->temporary, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, mode);
        if (fd >= 0)
            return fd;
        *o->temporary = 0;
        if (errno != EEXIST)
            return -1;
    }
}

#ifdef __wasm__ /* The browser's files have no owners or modes, and are never named by descriptor. \
                 */
static int open_directly(const struct output_file *o)
{
    return open(o->target, O_WRONLY);
}

static void set_permissions(int fd, const struct stat *old, const struct file_kind *kind)
{
    (void)fd, (void)old, (void)kind;
}
#else
static int open_directly(const struct output_file *o)
{
    int named = named_descriptor(o->target);
    return named >= 0 ? fcntl(named, F_DUPFD_CLOEXEC, 0) : open(o->target, O_WRONLY | O_CLOEXEC);
}

/* Errors are ignored, because some file systems, such as FAT, have no owners or modes. */
static void set_permissions(int fd, const struct stat *old, const struct file_kind *kind)
{
    (void)!fchown(fd, (uid_t)-1, old->st_gid);
    (void)!fchown(fd, old->st_uid, (gid_t)-1);
    (void)fchmod(fd, kind->access == OUTPUT_ALWAYS_PRIVATE ? 0600 : old->st_mode & 0777);
}
#endif

bool output_open(struct output_file *o, const char *path, const struct file_kind *kind, char *why,
                 size_t why_size)
{
    struct stat old;
    *o = (struct output_file){.path = path};
    if (!inspect(o, kind, &old, why, why_size))
        return false;
    bool is_direct = named_descriptor(o->target) >= 0 || (old.st_mode && !S_ISREG(old.st_mode));
    mode_t mode = kind->access == OUTPUT_SHARED && !old.st_mode ? 0666 : 0600;
    int fd = is_direct ? open_directly(o) : create_temporary(o, mode);
    if (fd >= 0 && S_ISREG(old.st_mode))
        set_permissions(fd, &old, kind);
    o->stream = fd >= 0 ? fdopen(fd, "w") : NULL;
    if (o->stream)
        return true;
    (void)report_errno(path, why, why_size);
    if (fd >= 0)
        (void)close(fd);
    output_discard(o);
    return false;
}

bool output_commit(struct output_file *o, char *why, size_t why_size)
{
    bool renames = *o->temporary;
    bool done =
        fflush(o->stream) == 0 && !ferror(o->stream) &&
        (!renames || (fsync(fileno(o->stream)) == 0 && rename(o->temporary, o->target) == 0));
    if (done)
        *o->temporary = 0;
    else
        (void)report_errno(o->path, why, why_size);
    output_discard(o);
    return done;
}

void output_discard(struct output_file *o)
{
    if (o->stream)
        (void)fclose(o->stream);
    if (*o->temporary)
        (void)unlink(o->temporary);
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
