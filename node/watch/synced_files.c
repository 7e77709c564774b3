#include "watch/synced_files.h"

#include "watch/folder.h"

#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define STATUS "status"

/* The file has its full size from the start, so that it can be updated on a full disk. */
struct status {
    bool has_power_failed, has_missed;
    char problem[SYNCED_PROBLEM_MAX];
};

static struct status read_status(const struct synced_files *s)
{
    struct status status;
    return pread(s->status, &status, sizeof status, 0) == sizeof status ? status
                                                                        : (struct status){0};
}

static bool write_status(int fd, size_t offset, const void *value, size_t size)
{
    return pwrite(fd, value, size, (off_t)offset) == (ssize_t)size;
}

static void reset_status(const struct synced_files *s)
{
    (void)write_status(s->status, 0, &(struct status){0}, sizeof(struct status));
}

bool synced_files_open(struct synced_files *s, const char *folder)
{
    char logs[PATH_MAX + sizeof SYNCED_SUFFIX];
    (void)snprintf(logs, sizeof logs, "%s" SYNCED_SUFFIX, folder);
    (void)mkdir(logs, 0700);
    *s = (struct synced_files){.undo.folder = open(logs, O_RDONLY | O_DIRECTORY | O_CLOEXEC),
                               .status = -1};
    if (s->undo.folder >= 0)
        s->status = openat(s->undo.folder, STATUS, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (s->status < 0)
        return false;
    errno = posix_fallocate(s->status, 0, sizeof(struct status));
    return errno == 0 && realpath(folder, s->folder);
}

void synced_files_close(struct synced_files *s)
{
    undo_forget_keys(&s->undo);
    close(s->undo.folder);
    close(s->status);
}

bool synced_files_contain(const struct synced_files *s, const char *path)
{
    const size_t n = strlen(s->folder);
    return strncmp(path, s->folder, n) == 0 && (path[n] == '/' || path[n] == 0);
}

void synced_files_note_problem(const struct synced_files *s, const char *problem, bool has_missed)
{
    struct status status = read_status(s);
    const size_t first = offsetof(struct status, has_missed); /* Another process sets the rest. */
    status.has_missed |= has_missed;
    if (!*status.problem)
        (void)snprintf(status.problem, sizeof status.problem, "%s", problem);
    (void)write_status(s->status, first, (char *)&status + first, sizeof status - first);
}

static void check_log(const struct synced_files *s, bool is_written)
{
    char problem[SYNCED_PROBLEM_MAX];
    if (is_written)
        return;
    (void)snprintf(problem, sizeof problem, "it could not keep a copy of the synced data (%s)",
                   strerror(errno));
    synced_files_note_problem(s, problem, true);
}

/* --- Changes --- */

void synced_files_change(struct synced_files *s, const struct file *f, struct file_range range)
{
    if (!synced_files_contain(s, f->path))
        range.length = 0;
    check_log(s, undo_record_contents(&s->undo, f, range));
}

void synced_files_map(struct synced_files *s, const struct file *f)
{
    if (synced_files_contain(s, f->path))
        check_log(s, undo_record_mapping(&s->undo, f));
    else
        synced_files_change(s, f, (struct file_range){0});
}

static void record_name(struct synced_files *s, const struct file_name *name)
{
    if (synced_files_contain(s, name->file.path) && strcmp(name->file.path, s->folder) != 0)
        check_log(s, undo_record_name(&s->undo, name));
}

void synced_files_create(struct synced_files *s, const struct file_name *name)
{
    if (!name->exists)
        record_name(s, name);
}

void synced_files_remove(struct synced_files *s, const struct file_name *name)
{
    struct file f;
    if (!name->exists)
        return;
    record_name(s, name);
    /* The record adds a link to any file that a power failure would bring back. */
    if (file_find(name->file.path, &f) && f.links == 1)
        undo_forget_contents(&s->undo, f.key);
}

void synced_files_rename(struct synced_files *s, const struct file_name *from,
                         const struct file_name *to, unsigned flags)
{
    if ((flags & RENAME_EXCHANGE) && S_ISDIR(to->file.mode)) {
        const struct file_name *directory = to;
        to = from;
        from = directory;
    }
    if (!from->exists || from->file.key == to->file.key)
        return;
    if (to->exists && flags == 0)
        synced_files_remove(s, to);
    else
        record_name(s, to);
    if (!S_ISDIR(from->file.mode))
        record_name(s, from);
    else if (synced_files_contain(s, from->file.path))
        check_log(s, undo_record_directory_move(&s->undo, &from->file, to->file.path,
                                                flags & RENAME_EXCHANGE));
}

void synced_files_sync(struct synced_files *s, const struct file *f)
{
    check_log(s, undo_sync_contents(&s->undo, f));
    if (synced_files_contain(s, f->path))
        undo_sync_names(&s->undo);
}

void synced_files_sync_all(struct synced_files *s)
{
    undo_forget_all_contents(&s->undo);
    undo_sync_names(&s->undo);
}

/* --- Losing power --- */

bool synced_files_lose_power(struct synced_files *s, bool keeps_synced,
                             char problem[SYNCED_PROBLEM_MAX])
{
    const struct status status = read_status(s);
    if (!keeps_synced) {
        undo_sync_names(&s->undo);
        folder_empty(s->folder);
    }
    (void)snprintf(problem, SYNCED_PROBLEM_MAX, "%s", status.problem);
    if (!status.has_missed && !folder_has_files(s->folder))
        problem[0] = 0;
    if (!*problem && !(undo_restore_names(&s->undo) && undo_restore_contents(&s->undo, s->folder)))
        (void)snprintf(problem, SYNCED_PROBLEM_MAX, "it could not restore the synced data (%s)",
                       strerror(errno));
    synced_files_sync_all(s);
    reset_status(s);
    return !*problem;
}

bool synced_files_lost_outside(const struct synced_files *s, const struct file *f)
{
    return undo_is_lost(&s->undo, f->key);
}

void synced_files_clear(struct synced_files *s)
{
    char logs[PATH_MAX + sizeof SYNCED_SUFFIX];
    (void)snprintf(logs, sizeof logs, "%s" SYNCED_SUFFIX, s->folder);
    folder_empty(s->folder);
    folder_empty(logs); /* The status stays usable through its descriptor. */
    undo_forget_keys(&s->undo);
    reset_status(s);
}

void synced_files_report_power_failure(const char *node_folder)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s" PROGRAM_FOLDER_SUFFIX SYNCED_SUFFIX "/" STATUS,
                   node_folder);
    const int fd = open(path, O_WRONLY | O_CLOEXEC);
    if (fd < 0)
        return;
    (void)write_status(fd, offsetof(struct status, has_power_failed), &(bool){true}, sizeof(bool));
    close(fd);
}

bool synced_files_has_power_failed(const struct synced_files *s)
{
    return read_status(s).has_power_failed;
}
