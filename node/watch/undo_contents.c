/* A file's log starts with a header. Each record consists of some old bytes, followed by their
 * struct file_range. */
#include "watch/undo.h"

#include "base/hash.h"

#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <stdio.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOG  "undo"
#define LOST "unsynced"

/* The file's state at its last sync. The WASI launcher keeps simulated times in timestamps. */
struct header {
    uint64_t size;
    struct timespec modified;
    uint64_t is_mapped; /* The log has the whole file. */
};

/* Holes stay holes, so a large sparse file is cheap. */
static bool copy_range(int from, off_t start, off_t length, int to, off_t target)
{
    char chunk[64 << 10];
    const off_t end = start + length, shift = target - start;
    for (off_t at = start; at < end;) {
        off_t data = lseek(from, at, SEEK_DATA);
        if (data < 0 && errno != ENXIO)
            return false;
        data = data < 0 ? end : MIN(data, end);
        if (data > at &&
            fallocate(to, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, at + shift, data - at) != 0)
            return false;
        const ssize_t n = pread(from, chunk, MIN(sizeof chunk, (size_t)(end - data)), data);
        const ssize_t written = n > 0 ? pwrite(to, chunk, (size_t)n, data + shift) : n;
        if (written < 0)
            return false;
        at = data + written;
    }
    return true;
}

static bool write_exactly(int log, const void *bytes, size_t size, off_t at)
{
    errno = ENOSPC; /* A short write sets no error. */
    return pwrite(log, bytes, size, at) == (ssize_t)size;
}

static bool read_header(int log, struct header *h)
{
    return pread(log, h, sizeof *h, 0) == sizeof *h;
}

/* Returns the file's log, which is created if necessary, or -1. */
static int open_log(const struct undo *u, const struct file *f, struct header *h)
{
    const int log =
        openat(u->folder, undo_entry(f->key, LOG).name, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (log < 0 || read_header(log, h))
        return log;
    *h = (struct header){f->size, f->modified, false};
    if (write_exactly(log, h, sizeof *h, 0))
        return log;
    (void)undo_close(log, false);
    return -1;
}

/* Bytes beyond the synced size need no record, and those beyond the current size have one. */
static struct file_range clip(struct file_range range, const struct file *f, const struct header *h)
{
    const uint64_t end = MIN(f->size, h->size);
    range.length = range.start < end ? MIN(range.length, end - range.start) : 0;
    return range;
}

static bool append_record(int log, const struct file *f, struct file_range range)
{
    if (range.length == 0)
        return true;
    const off_t end = lseek(log, 0, SEEK_END), length = (off_t)range.length;
    const int from = file_open(f);
    return undo_close(from, from >= 0 && copy_range(from, (off_t)range.start, length, log, end) &&
                                write_exactly(log, &range, sizeof range, end + length));
}

bool undo_record_contents(struct undo *u, const struct file *f, struct file_range range)
{
    struct header h;
    if (f->size == 0)
        undo_remove_entry(u, f->key, LOST);
    const int log = open_log(u, f, &h);
    if (log < 0)
        return false;
    range = clip(range, f, &h);
    const bool is_needed =
        range.length > 0 && !h.is_mapped &&
        undo_is_first(u, hash_word(hash_word(f->key, range.start), range.length));
    return undo_close(log, !is_needed || append_record(log, f, range));
}

bool undo_record_mapping(const struct undo *u, const struct file *f)
{
    struct header h;
    const int log = open_log(u, f, &h);
    if (log < 0 || h.is_mapped)
        return undo_close(log, log >= 0);
    h.is_mapped = true;
    return undo_close(log, append_record(log, f, clip((struct file_range){0, FILE_END}, f, &h)) &&
                               write_exactly(log, &h, sizeof h, 0));
}

bool undo_sync_contents(const struct undo *u, const struct file *f)
{
    struct header h;
    const int log = openat(u->folder, undo_entry(f->key, LOG).name, O_RDONLY | O_CLOEXEC);
    const bool is_mapped = read_header(log, &h) && h.is_mapped;
    close(log);
    undo_forget_contents(u, f->key);
    return !is_mapped || undo_record_mapping(u, f);
}

void undo_forget_contents(const struct undo *u, uint64_t key)
{
    undo_remove_entry(u, key, LOG);
}

void undo_forget_all_contents(const struct undo *u)
{
    undo_for_each_entry(u, LOG, undo_forget_contents);
}

/* --- Losing power --- */

static bool apply_log(int log, int file)
{
    struct header h;
    struct file_range range;
    if (!read_header(log, &h) || ftruncate(file, (off_t)h.size) != 0)
        return false;
    for (off_t at = lseek(log, 0, SEEK_END); at > (off_t)sizeof h;) {
        at -= (off_t)sizeof range;
        if (pread(log, &range, sizeof range, at) != sizeof range || range.length > (uint64_t)at)
            return false;
        at -= (off_t)range.length;
        if (!copy_range(log, at, (off_t)range.length, file, (off_t)range.start))
            return false;
    }
    return futimens(file, (struct timespec[]){h.modified, h.modified}) == 0;
}

static bool restore_file(const struct undo *u, const struct file *f)
{
    const int log = openat(u->folder, undo_entry(f->key, LOG).name, O_RDONLY | O_CLOEXEC);
    if (log < 0)
        return errno == ENOENT;
    undo_forget_contents(u, f->key);
    (void)chmod(f->path, f->mode | S_IWUSR); /* The program may have made the file read-only. */
    const int file = open(f->path, O_WRONLY | O_CLOEXEC);
    const bool good = file >= 0 && fchmod(file, f->mode) == 0 && apply_log(log, file);
    return undo_close(log, undo_close(file, good));
}

static void mark_lost(const struct undo *u, uint64_t key)
{
    (void)renameat(u->folder, undo_entry(key, LOG).name, u->folder, undo_entry(key, LOST).name);
}

bool undo_restore_contents(const struct undo *u, const char *folder)
{
    struct file f;
    char *roots[] = {(char *)(uintptr_t)folder, NULL};
    FTS *tree = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR | FTS_XDEV, NULL);
    if (!tree)
        return false;
    bool good = true;
    for (const FTSENT *e; good && (e = fts_read(tree));)
        good = e->fts_info != FTS_F || (file_find(e->fts_path, &f) && restore_file(u, &f));
    (void)fts_close(tree);
    if (good)
        undo_for_each_entry(u, LOG, mark_lost);
    return good;
}

bool undo_is_lost(const struct undo *u, uint64_t key)
{
    return faccessat(u->folder, undo_entry(key, LOST).name, F_OK, 0) == 0;
}
