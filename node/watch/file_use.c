#include "watch/file_use.h"

#include "base/hash.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

struct file {
    char path[PATH_MAX];
    uint64_t key; /* It survives a rename. */
    bool is_directory, is_regular, is_empty;
};

static bool identify(const char *path, struct file *f)
{
    struct statx s = {0};
    if (statx(AT_FDCWD, path, 0, STATX_BASIC_STATS | STATX_BTIME, &s) != 0)
        return false;
    f->key =
        hash_word(hash_word(hash_word(hash_word(0, s.stx_dev_minor), s.stx_dev_major), s.stx_ino),
                  s.stx_btime.tv_nsec);
    f->is_directory = S_ISDIR(s.stx_mode);
    f->is_regular = S_ISREG(s.stx_mode);
    f->is_empty = f->is_regular && s.stx_size == 0;
    errno = 0;
    return s.stx_nlink > 0 && (f->is_directory || f->is_regular || S_ISFIFO(s.stx_mode));
}

/* Returns false unless the descriptor belongs to a file, a directory or a named pipe. */
static bool find_file(pid_t pid, int fd, struct file *f)
{
    char link[64];
    (void)snprintf(link, sizeof link, "/proc/%d/fd/%d", pid, fd);
    const ssize_t n = readlink(link, f->path, sizeof f->path - 1);
    f->path[n > 0 ? n : 0] = 0;
    return f->path[0] == '/' && identify(link, f);
}

static uint64_t name_key(const struct file *directory, const char *name)
{
    return hash_bytes(hash_word(directory->key, 1), bytes_str(name));
}

/* Language runtimes share compiled code and profiles between all of their processes. */
static bool is_cache(const char *path)
{
    static const char *const parts[] = {"/__pycache__", ".pyc",  "/.cache/", "/node-compile-cache",
                                        "/hsperfdata_", "/tsx-", ".gcda",    ".profraw"};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        if (strstr(path, parts[i]))
            return true;
    return false;
}

static void report_channel(struct file_use *u, const char *action, const char *path,
                           const char *other_action)
{
    u->is_mistake = true;
    (void)snprintf(u->why, sizeof u->why,
                   "%s %.160s, %s. Nodes stand for separate machines, so they may communicate "
                   "only through messages on stdin and stdout.",
                   action, path, other_action);
}

static void check_copy(struct file_use *u, bool saved)
{
    if (!saved)
        (void)snprintf(u->why, sizeof u->why,
                       "could not be tested, because Orrery failed to copy its synced files: %s.",
                       strerror(errno));
}

/* --- Contents --- */

static void check_read(struct file_use *u, const struct file *f)
{
    if (f->is_empty || is_cache(f->path))
        return;
    if (writers_include_other(&u->writers, f->key))
        report_channel(u, "read the shared file", f->path, "which another node had written");
    else if (synced_files_lost_outside(&u->synced, f->key))
        (void)snprintf(u->why, sizeof u->why,
                       "read %.160s, which had unsynced writes when the power failed. Orrery can "
                       "undo such writes only in the node's working directory, so keep the file "
                       "there.",
                       f->path);
}

void file_use_read(struct file_use *u, pid_t pid, int fd)
{
    struct file f;
    if (find_file(pid, fd, &f))
        check_read(u, &f);
}

/* O_SYNC includes the bit of O_DSYNC. */
static bool writes_through(pid_t pid, int fd)
{
    char path[64], text[128] = "";
    (void)snprintf(path, sizeof path, "/proc/%d/fdinfo/%d", pid, fd);
    const int info = open(path, O_RDONLY | O_CLOEXEC);
    const char *flags = read(info, text, sizeof text - 1) > 0 ? strstr(text, "flags:") : NULL;
    close(info);
    return flags && (strtol(flags + strlen("flags:"), NULL, 8) & O_DSYNC);
}

void file_use_write(struct file_use *u, pid_t pid, int fd, bool syncs)
{
    struct file f;
    if (!find_file(pid, fd, &f))
        return;
    if (u->started)
        writers_add(&u->writers, f.key, f.is_empty);
    if (!f.is_regular)
        return;
    syncs = syncs || writes_through(pid, fd);
    if (synced_files_contain(&u->synced, f.path))
        check_copy(u, !syncs || synced_files_sync(&u->synced, f.path, true));
    else if (u->started && !syncs)
        synced_files_write_outside(&u->synced, f.key, f.is_empty);
}

/* Writes to shared memory make no call, so even a mapping from before the start counts. The
 * exception is one in a hidden folder, where build tools keep their counters and locks. */
void file_use_map(struct file_use *u, pid_t pid, int fd, bool writable)
{
    struct file f;
    if (!find_file(pid, fd, &f) || (!u->started && strstr(f.path, "/.")))
        return;
    check_read(u, &f);
    if (writable)
        writers_add(&u->writers, f.key, false);
}

/* --- Names --- */

void file_use_create(struct file_use *u, pid_t pid, int directory, const char *name, bool exclusive)
{
    char path[PATH_MAX + 64];
    struct file parent;
    if (!u->started || strncmp(name, "/proc/", strlen("/proc/")) == 0)
        return;
    if (name[0] == '/')
        (void)snprintf(path, sizeof path, "/%s", name);
    else if (directory == AT_FDCWD)
        (void)snprintf(path, sizeof path, "/proc/%d/cwd/%s", pid, name);
    else
        (void)snprintf(path, sizeof path, "/proc/%d/fd/%d/%s", pid, directory, name);
    const bool exists = faccessat(AT_FDCWD, path, F_OK, AT_SYMLINK_NOFOLLOW) == 0;
    char *base = strrchr(path, '/');
    *base++ = 0;
    /* Libraries that rotate logs look for the names of the older ones. */
    if (is_cache(name) || strcasestr(base, "log") || !identify(path, &parent))
        return;
    if (!exists) {
        writers_add(&u->writers, parent.key, false);
        writers_add(&u->writers, name_key(&parent, base), true);
    } else if (exclusive && writers_include_other(&u->writers, name_key(&parent, base))) {
        report_channel(u, "competed for the shared file", name, "which another node had created");
    }
}

/* Python lists each folder from which it imports, and the nodes may keep their output there. */
void file_use_list(struct file_use *u, pid_t pid, int fd)
{
    struct file f;
    if (!u->started || !find_file(pid, fd, &f) || is_cache(f.path) ||
        !writers_include_other(&u->writers, f.key))
        return;
    bool has_code = false, has_foreign_name = false;
    DIR *entries = opendir(f.path);
    for (const struct dirent *e; entries && !has_code && (e = readdir(entries));) {
        has_code = fnmatch("*.py", e->d_name, 0) == 0;
        has_foreign_name |= writers_include_other(&u->writers, name_key(&f, e->d_name));
    }
    if (entries)
        closedir(entries);
    if (has_foreign_name && !has_code)
        report_channel(u, "listed the shared folder", f.path,
                       "in which another node had created files");
}

void file_use_address(struct file_use *u, const struct sockaddr_storage *address, bool binds)
{
    char name[sizeof *address + 16] = "";
    const char *path = ((const struct sockaddr_un *)address)->sun_path;
    const int port = ntohs(((const struct sockaddr_in *)address)->sin_port);
    if ((address->ss_family == AF_INET || address->ss_family == AF_INET6) && port != 0)
        (void)snprintf(name, sizeof name, "port %d", port);
    else if (address->ss_family == AF_UNIX &&
             (path[0] == '/' || path[0] == 0 || strstr(path, "..")))
        (void)snprintf(name, sizeof name, "%s", path[0] ? path : path + 1);
    const uint64_t key = hash_text(bytes_str(name));
    if (*name && binds)
        writers_add(&u->writers, key, false);
    else if (*name && u->started && writers_include_other(&u->writers, key))
        report_channel(u, "used a socket to reach", name, "where another node was listening");
}

/* --- Durability --- */

void file_use_sync_all(struct file_use *u)
{
    check_copy(u, synced_files_sync_all(&u->synced));
}

bool file_use_sync(struct file_use *u, pid_t pid, int fd)
{
    struct file f;
    errno = 0;
    if (!find_file(pid, fd, &f)) {
        if (errno == EACCES) /* A process may hide its descriptors. */
            file_use_sync_all(u);
        return false;
    }
    if (synced_files_contain(&u->synced, f.path))
        check_copy(u, synced_files_sync(&u->synced, f.path, false));
    else
        synced_files_sync_outside(&u->synced, f.key);
    return f.is_regular || f.is_directory;
}

void file_use_lose_power(struct file_use *u)
{
    check_copy(u, synced_files_lose_power(&u->synced));
}
