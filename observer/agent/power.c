/* Simulates a power failure on a real disk by zeroing the bytes that a node had not synced. */
#include "agent/process.h"

#include "base/random.h"
#include "cluster/taken.h"
#include "watch/synced_files.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct cut {
    int directory;
    struct taken *taken;
};

/* Opens a regular file in `directory` for writing, or returns -1. The name comes from the node, so
 * slashes and symbolic links are rejected: they could lead outside the directory. */
static int open_regular_file_in(int directory, const char *name)
{
    struct stat st;
    int fd = -1;
    errno = EINVAL;
    if (!strchr(name, '/'))
        fd = openat(directory, name, O_WRONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    if (fd < 0 || (fstat(fd, &st) == 0 && S_ISREG(st.st_mode)))
        return fd;
    close(fd);
    errno = EINVAL;
    return -1;
}

/* Overwrites a byte range with zeros and records it as lost. Returns false and sets errno if a
 * write fails. */
static bool zero_range(struct cut *cut, int fd, const char *name, uint64_t from, uint64_t to)
{
    static const uint8_t zeros[4096];
    struct stat st;
    if (fstat(fd, &st) < 0)
        return false;
    /* Zero the range without changing the file's size. Log segments are preallocated, so data that
     * never reached the disk would read as zeros. */
    uint64_t end = to < (uint64_t)st.st_size ? to : (uint64_t)st.st_size;
    uint64_t at = from;
    ssize_t wrote = 0;
    for (; at < end && wrote >= 0; at += wrote > 0 ? (uint64_t)wrote : 0) {
        size_t n = end - at < sizeof zeros ? (size_t)(end - at) : sizeof zeros;
        wrote = pwrite(fd, zeros, n, (off_t)at);
    }
    lost_ranges_add(cut->taken, name, from, at);
    return at >= end;
}

static void discard_unsynced_range(void *ctx, const char *name, uint64_t from, uint64_t to)
{
    struct cut *cut = ctx;
    int fd = open_regular_file_in(cut->directory, name);
    if (fd < 0 && errno == ENOENT)
        return; /* The node deleted the file just before it died. */
    if (fd < 0 || !zero_range(cut, fd, name, from, to))
        lost_ranges_record_failure(cut->taken, strerror(errno));
    if (fd >= 0)
        close(fd);
}

void process_power_cut(const struct process *p, const char *directory, enum ledger_loss how,
                       uint64_t seed, struct taken *taken)
{
    struct random random;
    struct cut cut = {open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC), taken};
    if (cut.directory < 0) {
        lost_ranges_record_failure(taken, strerror(errno));
        return;
    }
    synced_files_report_power_failure(directory);
    if (ledger_overflowed(p->ledger))
        lost_ranges_record_failure(taken,
                                   "the node had too many files with unsynced writes to track");
    random_seed(&random, seed);
    ledger_power_cut(p->ledger, how, &random, discard_unsynced_range, &cut);
    close(cut.directory);
}

/* A file that lists each of the node's unsynced files on one line, with its synced length and its
 * name. */
struct note {
    char path[PATH_MAX];
    int fd;
};

static bool init_unsynced_list_path(struct note *note, const char *directory)
{
    int n = snprintf(note->path, sizeof note->path, "%s/unsynced", directory);
    note->fd = -1;
    return n > 0 && (size_t)n < sizeof note->path;
}

static void append_to_unsynced_list(void *ctx, const char *name, uint64_t from, uint64_t to)
{
    struct note *note = ctx;
    (void)to;
    if (note->fd < 0)
        note->fd = open(note->path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (note->fd >= 0)
        (void)dprintf(note->fd, "%" PRIu64 " %s\n", from, name);
}

void process_save_unsynced(const struct process *p, const char *directory)
{
    struct note note;
    if (!p->ledger || !init_unsynced_list_path(&note, directory))
        return;
    ledger_power_cut(p->ledger, LEDGER_LOSE_ALL, NULL, append_to_unsynced_list, &note);
    if (note.fd >= 0)
        close(note.fd);
}

void process_inherit_unsynced(struct process *p, const char *directory)
{
    struct note note;
    char line[LEDGER_NAME_MAX + 32];
    if (!init_unsynced_list_path(&note, directory))
        return;
    note.fd = open(note.path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    /* Delete the list of unsynced files, because it becomes stale as soon as the new process
     * syncs. */
    unlink(note.path);
    FILE *in = note.fd >= 0 ? fdopen(note.fd, "r") : NULL;
    if (!in) {
        if (note.fd >= 0)
            close(note.fd);
        return;
    }
    for (int i = 0; i < LEDGER_FILES_MAX && fgets(line, sizeof line, in); i++) {
        char *rest;
        line[strcspn(line, "\n")] = 0;
        uint64_t synced = strtoull(line, &rest, 10);
        if (rest > line && *rest == ' ')
            ledger_inherit(p->ledger, rest + 1, synced);
    }
    (void)fclose(in);
}
