#include "watch/file_use.h"

#include "base/hash.h"
#include "watch/folder.h"
#include "watch/process.h"
#include "watch/tool_files.h"

#include <dirent.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/un.h>

/* Every node that is not watched counts as a writer of this key. */
enum { UNKNOWN_FILES = 0 };

static void report_channel(struct file_use *u, const char *action, const char *path,
                           const char *other_action)
{
    u->is_mistake = true;
    (void)snprintf(u->why, sizeof u->why,
                   "%s %.160s, %s. Nodes stand for separate machines, so they may communicate "
                   "only through messages on stdin and stdout.",
                   action, path, other_action);
}

static bool is_foreign(const struct file_use *u, uint64_t key, const char *path)
{
    return writers_include_other(&u->writers, key) && !tool_files_contain(path);
}

/* --- Contents --- */

static bool is_empty(const struct file *f)
{
    return S_ISREG(f->mode) && f->size == 0;
}

void file_use_read(struct file_use *u, const struct file *f)
{
    if (is_empty(f) || S_ISDIR(f->mode))
        return;
    if (is_foreign(u, f->key, f->path))
        report_channel(u, "read the shared file", f->path, "which another node had written");
    else if (synced_files_lost_outside(&u->synced, f) && !tool_files_contain(f->path))
        (void)snprintf(u->why, sizeof u->why,
                       "read %.160s, which had unsynced writes when the power failed. Orrery can "
                       "undo such writes only in the node's working directory, so keep the file "
                       "there.",
                       f->path);
}

static bool can_lose_writes(const struct file_use *u, const struct file *f)
{
    return S_ISREG(f->mode) && (u->started || synced_files_contain(&u->synced, f->path));
}

void file_use_write(struct file_use *u, const struct file *f, struct file_range range, bool syncs)
{
    if (u->started)
        writers_add(&u->writers, f->key, is_empty(f));
    if (!can_lose_writes(u, f))
        return;
    if (syncs)
        synced_files_sync(&u->synced, f);
    else
        synced_files_change(&u->synced, f, range);
}

/* Writes to shared memory make no call, so even a mapping from before the start counts. */
void file_use_map(struct file_use *u, const struct file *f, bool writable)
{
    file_use_read(u, f);
    if (writable)
        writers_add(&u->writers, f->key, is_empty(f));
    if (writable && can_lose_writes(u, f))
        synced_files_map(&u->synced, f);
}

/* --- Names --- */

static void set_creator(struct file_use *u, const struct file_name *name, bool is_log)
{
    if (!u->started || tool_files_contain(name->file.path))
        return;
    if (is_log) {
        writers_clear(&u->writers, name->key);
    } else {
        writers_add(&u->writers, name->folder_key, false);
        writers_add(&u->writers, name->key, true);
    }
}

/* Even a failed attempt claims the name, because an earlier run may have left the file behind. */
static void compete(struct file_use *u, const struct file_name *name)
{
    if (u->started && name->exists && is_foreign(u, name->key, name->file.path))
        report_channel(u, "competed for the shared file", name->file.path,
                       "which another node had tried to create first");
    else
        set_creator(u, name, false);
}

void file_use_create(struct file_use *u, const struct file_name *name, int flags)
{
    synced_files_create(&u->synced, name);
    if (flags & O_EXCL)
        compete(u, name);
    else if (!name->exists || (flags & O_APPEND))
        set_creator(u, name, flags & O_APPEND);
}

void file_use_rename(struct file_use *u, const struct file_name *from, const struct file_name *to,
                     unsigned flags)
{
    synced_files_rename(&u->synced, from, to, flags);
    if (to->exists && (flags & RENAME_NOREPLACE))
        compete(u, to);
    else if (from->exists) /* A rotated log is still a log. */
        set_creator(u, to, !writers_exist(&u->writers, from->key));
}

void file_use_list(struct file_use *u, const struct file *folder)
{
    if (!u->started || !is_foreign(u, folder->key, folder->path))
        return;
    bool has_foreign_name = false;
    DIR *entries = opendir(folder->path);
    for (const struct dirent *e; entries && !has_foreign_name && (e = readdir(entries));)
        has_foreign_name =
            writers_include_other(&u->writers, file_name_key(folder->key, e->d_name));
    if (entries)
        closedir(entries);
    if (has_foreign_name && !tool_files_are_imported_from(folder->path))
        report_channel(u, "listed the shared folder", folder->path,
                       "in which another node had created files that are not opened for appending");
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

/* --- Programs that cannot be watched --- */

/* Every snap starts through this helper, which needs privileges that a filter rules out. */
void file_use_execute(struct file_use *u, const char *path)
{
    if (strcmp(basename(path), "snap-confine") != 0)
        return;
    if (!u->started)
        u->obstacle = "it cannot watch a program that is installed as a snap";
    (void)snprintf(u->why, sizeof u->why,
                   "started a snap, which cannot run while Orrery watches the program's files. "
                   "Install that tool in another way.");
}

void file_use_start_unwatched(struct file_use *u)
{
    u->bytes_stored_at_start = UINT64_MAX;
    synced_files_note_problem(&u->synced, u->obstacle, false);
    writers_add(&u->writers, UNKNOWN_FILES, false);
    folder_mark_unused(u->synced.folder);
}

void file_use_check_unwatched(struct file_use *u, pid_t program)
{
    const uint64_t stored = process_bytes_stored(program);
    if (u->bytes_stored_at_start == UINT64_MAX)
        u->bytes_stored_at_start = stored;
    if (stored <= u->bytes_stored_at_start || folder_is_used(u->synced.folder))
        return;
    synced_files_note_problem(&u->synced, u->obstacle, true);
    if (writers_include_other(&u->writers, UNKNOWN_FILES))
        (void)snprintf(
            u->why, sizeof u->why,
            "wrote to a file outside its working directory. Orrery does not know whether "
            "another node reads that file, because %s. Keep all files in the working "
            "directory.",
            u->obstacle);
}

void file_use_lose_power(struct file_use *u, bool keeps_synced)
{
    char problem[SYNCED_PROBLEM_MAX];
    if (!synced_files_lose_power(&u->synced, keeps_synced, problem))
        (void)snprintf(u->why, sizeof u->why,
                       "had written files when the power failed. Orrery cannot undo their unsynced "
                       "changes, because %s. Test without power failures, or on another machine.",
                       problem);
}
