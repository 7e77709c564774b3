/* Each record in the log consists of two paths, followed by a struct record. The recorded call may
 * have failed, so a record describes a state instead of an operation. */
#include "watch/undo.h"

#include "watch/folder.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#define LOG "names.undo"
/* A hard link keeps a file that may be deleted. Its number is the position of its record. */
#define KEPT "kept"

enum kind { WAS_ABSENT, WAS_FILE, WAS_DIRECTORY, DIRECTORY_MOVED, DIRECTORY_EXCHANGED };

struct record {
    uint64_t key;
    enum kind kind;
    mode_t mode;
    uint32_t path_size, destination_size;
};

struct change {
    struct record record;
    uint64_t position;
    char path[PATH_MAX], destination[PATH_MAX];
};

static bool append_record(const struct undo *u, enum kind kind, const struct file *f,
                          const char *to)
{
    struct record r = {f->key, kind, f->mode, (uint32_t)strlen(f->path) + 1,
                       (uint32_t)strlen(to) + 1};
    const struct iovec parts[] = {{(void *)(uintptr_t)f->path, r.path_size},
                                  {(void *)(uintptr_t)to, r.destination_size},
                                  {&r, sizeof r}};
    const int log = openat(u->folder, LOG, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (log < 0)
        return false;
    const struct undo_entry kept = undo_entry((uint64_t)lseek(log, 0, SEEK_END), KEPT);
    if (kind == WAS_FILE && linkat(AT_FDCWD, f->path, u->folder, kept.name, 0) != 0)
        return undo_close(log, errno == ENOENT); /* Another thread may have deleted the file. */
    errno = ENOSPC;                              /* A short write sets no error. */
    return undo_close(log, writev(log, parts, 3) ==
                               (ssize_t)(r.path_size + r.destination_size + sizeof r));
}

bool undo_record_name(struct undo *u, const struct file_name *name)
{
    const enum kind kind = !name->exists              ? WAS_ABSENT
                           : S_ISDIR(name->file.mode) ? WAS_DIRECTORY
                                                      : WAS_FILE;
    /* A directory always gets a record, because it must be restored before its entries. */
    const bool is_needed = undo_is_first(u, name->key) || kind == WAS_DIRECTORY;
    return !is_needed || append_record(u, kind, &name->file, "");
}

bool undo_record_directory_move(struct undo *u, const struct file *directory, const char *to,
                                bool exchanges)
{
    undo_forget_keys(u); /* From now on, the old name and the new one each need a record. */
    return append_record(u, exchanges ? DIRECTORY_EXCHANGED : DIRECTORY_MOVED, directory, to);
}

/* Reads the change before the one in `c`. */
static bool read_previous(int log, struct change *c)
{
    struct record *r = &c->record;
    if (c->position < sizeof *r ||
        pread(log, r, sizeof *r, (off_t)(c->position - sizeof *r)) != sizeof *r ||
        r->path_size > PATH_MAX || r->destination_size > PATH_MAX)
        return false;
    c->position -= r->path_size + r->destination_size + sizeof *r;
    const struct iovec parts[] = {{c->path, r->path_size}, {c->destination, r->destination_size}};
    return preadv(log, parts, 2, (off_t)c->position) > 0;
}

/* Visits the changes from the newest to the oldest, and deletes the log. */
static bool consume_log(const struct undo *u,
                        bool (*visit)(const struct undo *u, const struct change *c))
{
    const int log = openat(u->folder, LOG, O_RDONLY | O_CLOEXEC);
    if (log < 0)
        return errno == ENOENT;
    (void)unlinkat(u->folder, LOG, 0);
    struct change c = {.position = (uint64_t)lseek(log, 0, SEEK_END)};
    bool good = true;
    while (good && c.position > 0)
        good = read_previous(log, &c) && visit(u, &c);
    return undo_close(log, good);
}

static bool release_file(const struct undo *u, const struct change *c)
{
    struct stat status;
    if (c->record.kind != WAS_FILE)
        return true;
    if (fstatat(u->folder, undo_entry(c->position, KEPT).name, &status, AT_SYMLINK_NOFOLLOW) == 0 &&
        status.st_nlink == 1)
        undo_forget_contents(u, c->record.key);
    undo_remove_entry(u, c->position, KEPT);
    return true;
}

void undo_sync_names(struct undo *u)
{
    undo_forget_keys(u);
    (void)consume_log(u, release_file);
}

/* --- Losing power --- */

/* A change that was not recorded could have put a symbolic link into the path, which might lead to
 * the user's own files. */
static bool has_same_folder(const char *path)
{
    char copy[PATH_MAX], resolved[PATH_MAX];
    (void)snprintf(copy, sizeof copy, "%s", path);
    const char *folder = dirname(copy);
    return realpath(folder, resolved) && strcmp(folder, resolved) == 0;
}

/* A directory that was deleted and restored since has another key, so only its old place shows
 * whether the call had failed. */
static bool move_back(const struct change *c)
{
    struct file now;
    const bool exchanges = c->record.kind == DIRECTORY_EXCHANGED;
    if (file_find(c->path, &now) && (!exchanges || now.key == c->record.key))
        return true;
    return renameat2(AT_FDCWD, c->destination, AT_FDCWD, c->path,
                     exchanges ? RENAME_EXCHANGE : 0) == 0 ||
           errno == ENOENT;
}

static bool restore_name(const struct undo *u, const struct change *c)
{
    const enum kind kind = c->record.kind;
    struct file now;
    if (!has_same_folder(c->path))
        return release_file(u, c);
    if (kind == DIRECTORY_MOVED || kind == DIRECTORY_EXCHANGED)
        return move_back(c);
    if (file_find(c->path, &now)) {
        if (kind == WAS_DIRECTORY && S_ISDIR(now.mode))
            return true;
        folder_empty(c->path);
        if (remove(c->path) != 0)
            return false;
    }
    if (kind == WAS_FILE)
        return renameat(u->folder, undo_entry(c->position, KEPT).name, AT_FDCWD, c->path) == 0;
    return kind == WAS_ABSENT || mkdir(c->path, c->record.mode | S_IRWXU) == 0;
}

bool undo_restore_names(const struct undo *u)
{
    return consume_log(u, restore_name);
}
