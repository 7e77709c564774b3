#include "watch/calls.h"

#include "watch/process.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#define CURRENT_POSITION UINT64_MAX

struct suspended_call {
    const struct watched_call *at; /* Where the arguments are. */
    const __u64 *arguments;
    pid_t pid;
    struct file_use *use;
    bool has_synced;
};

/* --- Arguments --- */

static uint64_t argument(const struct suspended_call *c, int position, uint64_t otherwise)
{
    return position ? c->arguments[position - 1] : otherwise;
}

static int descriptor(const struct suspended_call *c, int position)
{
    return position ? (int)c->arguments[position - 1] : AT_FDCWD;
}

static bool check_visible(const struct suspended_call *c, bool is_found)
{
    if (!is_found && process_is_hidden(c->pid))
        synced_files_note_problem(&c->use->synced,
                                  "it cannot watch a process that it may not trace", false);
    return is_found;
}

static bool find_open_file(const struct suspended_call *c, int position, struct file *f)
{
    const bool is_found = file_find_open(c->pid, descriptor(c, position), f);
    (void)check_visible(c, f->path[0] != 0);
    return is_found;
}

static bool read_path(const struct suspended_call *c, int fd, int position, char path[PATH_MAX])
{
    return check_visible(
        c, process_read_path(c->pid, descriptor(c, fd), argument(c, position, 0), path));
}

static bool find_name(const struct suspended_call *c, int fd, int position, struct file_name *name)
{
    char path[PATH_MAX];
    return read_path(c, fd, position, path) && file_find_name(path, name);
}

/* --- Contents --- */

static void describe_read(struct suspended_call *c)
{
    struct file f;
    if (find_open_file(c, c->at->fd, &f))
        file_use_read(c->use, &f);
}

static uint64_t count_written_bytes(const struct suspended_call *c)
{
    const uint64_t length = argument(c, c->at->length, 0);
    if (!c->at->buffer)
        return length;
    struct iovec parts[IOV_MAX] = {0};
    uint64_t sum = 0;
    if (length <= IOV_MAX &&
        process_read_memory(c->pid, argument(c, c->at->buffer, 0), parts, length * sizeof *parts))
        for (size_t i = 0; i < length; i++)
            sum += parts[i].iov_len;
    return sum;
}

static void write_at(const struct suspended_call *c, uint64_t offset)
{
    struct file f;
    if (!find_open_file(c, c->at->fd, &f))
        return;
    const struct descriptor_state state =
        process_descriptor_state(c->pid, descriptor(c, c->at->fd));
    const uint64_t flags = argument(c, c->at->flags, 0);
    if ((state.flags & O_APPEND) || (flags & RWF_APPEND))
        offset = f.size;
    else if (offset == CURRENT_POSITION)
        offset = state.position;
    /* O_SYNC includes the bit of O_DSYNC. */
    file_use_write(c->use, &f, (struct file_range){offset, count_written_bytes(c)},
                   (state.flags & O_DSYNC) || (flags & (RWF_DSYNC | RWF_SYNC)));
}

static void describe_write(struct suspended_call *c)
{
    write_at(c, argument(c, c->at->offset, CURRENT_POSITION));
}

/* These calls take a pointer to the offset, which may be NULL. */
static void describe_copy(struct suspended_call *c)
{
    struct file source;
    uint64_t offset = CURRENT_POSITION;
    if (find_open_file(c, c->at->source_fd, &source))
        file_use_read(c->use, &source);
    if (argument(c, c->at->offset, 0))
        (void)process_read_memory(c->pid, argument(c, c->at->offset, 0), &offset, sizeof offset);
    write_at(c, offset);
}

static void truncate_path(const struct suspended_call *c, const char *path, uint64_t size)
{
    char resolved[PATH_MAX];
    struct file f;
    if (realpath(path, resolved) && file_find(resolved, &f) && S_ISREG(f.mode))
        file_use_write(c->use, &f, (struct file_range){size, FILE_END}, false);
}

static void describe_truncate(struct suspended_call *c)
{
    char path[PATH_MAX];
    struct file f;
    const uint64_t size = argument(c, c->at->offset, 0);
    if (c->at->path && read_path(c, 0, c->at->path, path))
        truncate_path(c, path, size);
    if (c->at->fd && find_open_file(c, c->at->fd, &f))
        file_use_write(c->use, &f, (struct file_range){size, FILE_END}, false);
}

static void describe_allocate(struct suspended_call *c)
{
    struct file f;
    struct file_range range = {argument(c, c->at->offset, 0), argument(c, c->at->length, 0)};
    const uint64_t mode = argument(c, c->at->flags, 0);
    if (mode & (FALLOC_FL_COLLAPSE_RANGE | FALLOC_FL_INSERT_RANGE))
        range.length = FILE_END;
    else if (!(mode & (FALLOC_FL_PUNCH_HOLE | FALLOC_FL_ZERO_RANGE)))
        range.length = 0;
    if (find_open_file(c, c->at->fd, &f))
        file_use_write(c->use, &f, range, false);
}

static void describe_map(struct suspended_call *c)
{
    enum { PROTECTION = 3 };
    struct file f;
    if (!(argument(c, c->at->flags, 0) & MAP_ANONYMOUS) && find_open_file(c, c->at->fd, &f))
        file_use_map(c->use, &f, argument(c, PROTECTION, 0) & PROT_WRITE);
}

/* --- Names --- */

static void describe_list(struct suspended_call *c)
{
    struct file folder;
    if (find_open_file(c, c->at->fd, &folder))
        file_use_list(c->use, &folder);
}

static void describe_open(struct suspended_call *c)
{
    struct file_name name;
    const int flags = (int)argument(c, c->at->flags, O_CREAT | O_TRUNC);
    if (!find_name(c, c->at->fd, c->at->path, &name))
        return;
    if (flags & O_CREAT)
        file_use_create(c->use, &name, flags);
    if (name.exists && (flags & O_TRUNC) && !(flags & O_EXCL))
        truncate_path(c, name.file.path, 0);
}

/* Programs call mkdir() and symlink() just to make sure that a name exists. */
static void describe_make(struct suspended_call *c)
{
    struct file_name name;
    if (find_name(c, c->at->fd, c->at->path, &name))
        file_use_create(c->use, &name, 0);
}

static void describe_link(struct suspended_call *c)
{
    struct file_name name;
    if (find_name(c, c->at->fd, c->at->path, &name))
        file_use_create(c->use, &name, O_EXCL);
}

static void describe_rename(struct suspended_call *c)
{
    struct file_name from, to;
    if (find_name(c, c->at->source_fd, c->at->source_path, &from) &&
        find_name(c, c->at->fd, c->at->path, &to))
        file_use_rename(c->use, &from, &to, (unsigned)argument(c, c->at->flags, 0));
}

static void describe_remove(struct suspended_call *c)
{
    struct file_name name;
    if (find_name(c, c->at->fd, c->at->path, &name))
        synced_files_remove(&c->use->synced, &name);
}

/* --- Syncs --- */

static void describe_sync(struct suspended_call *c)
{
    struct file f;
    c->has_synced = find_open_file(c, c->at->fd, &f) && !S_ISFIFO(f.mode);
    if (c->has_synced)
        synced_files_sync(&c->use->synced, &f);
}

static void describe_sync_all(struct suspended_call *c)
{
    synced_files_sync_all(&c->use->synced);
    c->has_synced = true;
}

static void describe_memory_sync(struct suspended_call *c)
{
    char path[PATH_MAX];
    struct file f;
    c->has_synced =
        process_find_mapping(c->pid, argument(c, c->at->buffer, 0), path) && file_find(path, &f);
    if (c->has_synced)
        synced_files_sync(&c->use->synced, &f);
    else /* The file may have no name. */
        describe_sync_all(c);
}

/* --- Sockets and other programs --- */

static void use_address(const struct suspended_call *c, bool binds)
{
    struct sockaddr_storage address = {0};
    const socklen_t size = (socklen_t)argument(c, c->at->length, 0);
    if (size < sizeof address &&
        process_read_memory(c->pid, argument(c, c->at->buffer, 0), &address, size))
        file_use_address(c->use, &address, binds);
}

static void describe_bind(struct suspended_call *c)
{
    use_address(c, true);
}

static void describe_connect(struct suspended_call *c)
{
    use_address(c, false);
}

static void describe_execute(struct suspended_call *c)
{
    char path[PATH_MAX];
    if (process_read_path(c->pid, AT_FDCWD, argument(c, c->at->path, 0), path))
        file_use_execute(c->use, path);
}

/* --- The table --- */

static const struct watched_call calls[] = {
    {SYS_read, describe_read, .fd = 1, .is_frequent = true},
    {SYS_readv, describe_read, .fd = 1, .is_frequent = true},
    {SYS_pread64, describe_read, .fd = 1},
    {SYS_preadv, describe_read, .fd = 1},
    {SYS_preadv2, describe_read, .fd = 1, .is_frequent = true},
    {SYS_write, describe_write, .fd = 1, .length = 3, .is_frequent = true},
    {SYS_writev, describe_write, .fd = 1, .buffer = 2, .length = 3, .is_frequent = true},
    {SYS_pwrite64, describe_write, .fd = 1, .length = 3, .offset = 4},
    {SYS_pwritev, describe_write, .fd = 1, .buffer = 2, .length = 3, .offset = 4},
    {SYS_pwritev2, describe_write, .fd = 1, .buffer = 2, .length = 3, .offset = 4, .flags = 6,
     .is_frequent = true},
    {SYS_sendfile, describe_copy, .fd = 1, .source_fd = 2, .length = 4},
    {SYS_copy_file_range, describe_copy, .source_fd = 1, .fd = 3, .offset = 4, .length = 5},
    {SYS_splice, describe_copy, .source_fd = 1, .fd = 3, .offset = 4, .length = 5},
    {SYS_truncate, describe_truncate, .path = 1, .offset = 2},
    {SYS_ftruncate, describe_truncate, .fd = 1, .offset = 2},
    {SYS_fallocate, describe_allocate, .fd = 1, .flags = 2, .offset = 3, .length = 4},
    {SYS_mmap, describe_map, .flags = 4, .fd = 5, .required = MAP_SHARED},
    {SYS_getdents64, describe_list, .fd = 1},
    {SYS_openat, describe_open, .fd = 1, .path = 2, .flags = 3, .required = O_CREAT | O_TRUNC},
    {SYS_mkdirat, describe_make, .fd = 1, .path = 2},
    {SYS_mknodat, describe_make, .fd = 1, .path = 2},
    {SYS_symlinkat, describe_make, .fd = 2, .path = 3},
    {SYS_linkat, describe_link, .fd = 3, .path = 4},
    {SYS_renameat, describe_rename, .source_fd = 1, .source_path = 2, .fd = 3, .path = 4},
    {SYS_renameat2, describe_rename, .source_fd = 1, .source_path = 2, .fd = 3, .path = 4,
     .flags = 5},
    {SYS_unlinkat, describe_remove, .fd = 1, .path = 2},
#ifdef SYS_open
    {SYS_open, describe_open, .path = 1, .flags = 2, .required = O_CREAT | O_TRUNC},
    {SYS_creat, describe_open, .path = 1},
    {SYS_mkdir, describe_make, .path = 1},
    {SYS_mknod, describe_make, .path = 1},
    {SYS_symlink, describe_make, .path = 2},
    {SYS_link, describe_link, .path = 2},
    {SYS_rename, describe_rename, .source_path = 1, .path = 2},
    {SYS_unlink, describe_remove, .path = 1},
    {SYS_rmdir, describe_remove, .path = 1},
#endif
    {SYS_fsync, describe_sync, .fd = 1},
    {SYS_fdatasync, describe_sync, .fd = 1},
    {SYS_msync, describe_memory_sync, .buffer = 1, .flags = 3, .required = MS_SYNC},
    {.number = SYS_syncfs, .describe = describe_sync_all},
    {.number = SYS_sync, .describe = describe_sync_all},
    {SYS_bind, describe_bind, .buffer = 2, .length = 3},
    {SYS_connect, describe_connect, .buffer = 2, .length = 3},
    {SYS_sendto, describe_connect, .buffer = 5, .length = 6, .flags = 6, .required = UINT32_MAX},
    {SYS_execve, describe_execute, .path = 1},
    /* A ring would hide the program's syncs. Containers forbid it too, so runtimes do without. */
    {.number = SYS_io_uring_setup},
};
_Static_assert(sizeof calls <= WATCHED_CALLS_MAX * sizeof *calls, "The filter must have room.");

const struct watched_call *calls_get(size_t index)
{
    return index < sizeof calls / sizeof *calls ? &calls[index] : NULL;
}

bool calls_describe(const struct seccomp_notif *notification, struct file_use *u)
{
    struct suspended_call c = {calls, notification->data.args, (pid_t)notification->pid, u, false};
    while (c.at->number != notification->data.nr)
        c.at++;
    c.at->describe(&c);
    return c.has_synced;
}
