#include "store/disk_memory.h"

#include "base/check.h"
#include "base/ledger.h"
#include "base/must.h"

#include <stdlib.h>
#include <string.h>

enum { NAME_MAX_ = 128 };
_Static_assert((int)DISK_MEMORY_BLOCK == (int)LEDGER_BLOCK, "a power cut is the same in both");

enum block_state {
    BLOCK_CLEAN,
    BLOCK_DIRTY,  /* The next sync brings it to the disk. */
    BLOCK_FAILED, /* A sync failed to, and none will again. */
};

/* `seen` and `synced` have the same length, up to the last byte ever written; zeros follow. */
struct disk_memory_file {
    char name[NAME_MAX_];
    uint64_t size;
    struct buf seen;
    struct buf synced;
    struct buf dirty; /* An enum block_state per block of `seen`. */
    uint64_t from;    /* Bytes written and not synced are in [from, to). */
    uint64_t to;
};

static void *allocate(size_t n)
{
    void *p = must_alloc(1, n);
    return p;
}

/* The first file whose name is not below `name`. */
static size_t position(const struct disk_memory *m, const char *name)
{
    size_t from = 0;
    size_t to = m->n;
    while (from < to) {
        size_t middle = from + (to - from) / 2;
        if (strcmp(m->files[middle]->name, name) < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

static struct disk_memory_file *find(const struct disk_memory *m, const char *name)
{
    size_t i = position(m, name);
    return i < m->n && strcmp(m->files[i]->name, name) == 0 ? m->files[i] : NULL;
}

static void insert(struct disk_memory *m, struct disk_memory_file *f)
{
    size_t i = position(m, f->name);
    if (m->n == m->cap) {
        m->cap = m->cap ? m->cap * 2 : 8;
        m->files = realloc(m->files, m->cap * sizeof *m->files);
        CHECK(m->files != NULL);
    }
    memmove(m->files + i + 1, m->files + i, (m->n - i) * sizeof *m->files);
    m->files[i] = f;
    m->n++;
}

static struct disk_memory_file *take_out(struct disk_memory *m, const char *name)
{
    size_t i = position(m, name);
    if (i == m->n || strcmp(m->files[i]->name, name) != 0)
        return NULL;
    struct disk_memory_file *f = m->files[i];
    m->n--;
    memmove(m->files + i, m->files + i + 1, (m->n - i) * sizeof *m->files);
    return f;
}

static void file_free(struct disk_memory_file *f)
{
    buf_free(&f->seen);
    buf_free(&f->synced);
    buf_free(&f->dirty);
    free(f);
}

static void fill_zeros(struct buf *b, size_t len)
{
    if (len > b->len) {
        size_t more = len - b->len;
        memset(buf_extend(b, more), 0, more);
    }
}

static int broken(const struct disk_memory *m)
{
    return m->powerless || m->eio ? ERROR_DISK_IO : 0;
}

static int do_create(void *ctx, const char *name, uint64_t size)
{
    struct disk_memory *m = ctx;
    if (broken(m))
        return ERROR_DISK_IO;
    if (m->full)
        return ERROR_DISK_FULL;
    CHECK(strlen(name) < NAME_MAX_);
    struct disk_memory_file *f = take_out(m, name);
    if (f)
        file_free(f);
    f = allocate(sizeof *f);
    memcpy(f->name, name, strlen(name));
    f->size = size;
    insert(m, f);
    return 0;
}

static void put(struct disk_memory_file *f, uint64_t offset, struct bytes bytes)
{
    size_t end = (size_t)offset + bytes.len;
    fill_zeros(&f->seen, end);
    fill_zeros(&f->synced, f->seen.len);
    fill_zeros(&f->dirty, (f->seen.len + DISK_MEMORY_BLOCK - 1) / DISK_MEMORY_BLOCK);
    memcpy(f->seen.base + offset, bytes.base, bytes.len);
    if (end > f->size)
        f->size = end;
    size_t from = (size_t)offset / DISK_MEMORY_BLOCK;
    size_t to = (end - 1) / DISK_MEMORY_BLOCK + 1;
    memset(f->dirty.base + from, BLOCK_DIRTY, to - from);
    if (f->from == f->to) {
        f->from = offset;
        f->to = end;
    }
    f->from = offset < f->from ? offset : f->from;
    f->to = end > f->to ? end : f->to;
}

static int do_write(void *ctx, const char *name, uint64_t offset, struct bytes bytes)
{
    struct disk_memory *m = ctx;
    if (broken(m))
        return ERROR_DISK_IO;
    if (m->full)
        return ERROR_DISK_FULL;
    struct disk_memory_file *f = find(m, name);
    if (!f)
        return ERROR_NOT_FOUND;
    if (bytes.len > m->power_left) {
        bytes.len = (size_t)m->power_left;
        m->powerless = true;
    }
    if (m->power_left != UINT64_MAX)
        m->power_left -= bytes.len;
    m->written += bytes.len;
    if (bytes.len > 0)
        put(f, offset, bytes);
    return broken(m);
}

/* Bytes of a block; the last one may be shorter. */
static size_t block_size(const struct disk_memory_file *f, size_t block)
{
    size_t left = f->seen.len - block * DISK_MEMORY_BLOCK;
    return left < DISK_MEMORY_BLOCK ? left : DISK_MEMORY_BLOCK;
}

static void settle(struct disk_memory_file *f, size_t block, bool kept)
{
    uint8_t *seen = f->seen.base + block * DISK_MEMORY_BLOCK;
    uint8_t *synced = f->synced.base + block * DISK_MEMORY_BLOCK;
    memcpy(kept ? synced : seen, kept ? seen : synced, block_size(f, block));
    f->dirty.base[block] = BLOCK_CLEAN;
}

/* Blocks in [first_block, end_block) may be dirty. */
static size_t first_block(const struct disk_memory_file *f)
{
    return (size_t)f->from / DISK_MEMORY_BLOCK;
}

static size_t end_block(const struct disk_memory_file *f)
{
    return ((size_t)f->to + DISK_MEMORY_BLOCK - 1) / DISK_MEMORY_BLOCK;
}

static int do_sync(void *ctx, const char *name)
{
    struct disk_memory *m = ctx;
    if (broken(m))
        return ERROR_DISK_IO;
    struct disk_memory_file *f = find(m, name);
    if (!f)
        return ERROR_NOT_FOUND;
    bool told = false;
    bool failed = false;
    for (size_t i = first_block(f); i < end_block(f); i++) {
        if (f->dirty.base[i] == BLOCK_DIRTY && m->sync_fails) {
            f->dirty.base[i] = BLOCK_FAILED;
            told = true;
        } else if (f->dirty.base[i] == BLOCK_DIRTY) {
            settle(f, i, true);
        }
        failed = failed || f->dirty.base[i] == BLOCK_FAILED;
    }
    if (!failed)
        f->from = f->to = 0;
    m->syncs++;
    return told ? ERROR_DISK_IO : 0;
}

static int do_read(void *ctx, const char *name, uint64_t offset, size_t n, struct buf *into)
{
    struct disk_memory *m = ctx;
    if (broken(m))
        return ERROR_DISK_IO;
    struct disk_memory_file *f = find(m, name);
    if (!f)
        return ERROR_NOT_FOUND;
    if (offset >= f->size)
        return 0;
    n = n < f->size - offset ? n : (size_t)(f->size - offset);
    size_t there = offset < f->seen.len ? f->seen.len - (size_t)offset : 0;
    there = there < n ? there : n;
    if (there > 0)
        buf_append(into, bytes_of(f->seen.base + offset, there));
    if (n > there)
        memset(buf_extend(into, n - there), 0, n - there);
    return 0;
}

static int do_size(void *ctx, const char *name, uint64_t *size)
{
    struct disk_memory *m = ctx;
    if (broken(m))
        return ERROR_DISK_IO;
    struct disk_memory_file *f = find(m, name);
    if (!f)
        return ERROR_NOT_FOUND;
    *size = f->size;
    return 0;
}

static uint64_t do_zeros_from(void *ctx, const char *name)
{
    const struct disk_memory_file *f = find(ctx, name);
    return f ? f->seen.len : UINT64_MAX;
}

static int do_truncate(void *ctx, const char *name, uint64_t size)
{
    struct disk_memory *m = ctx;
    if (broken(m))
        return ERROR_DISK_IO;
    struct disk_memory_file *f = find(m, name);
    if (!f)
        return ERROR_NOT_FOUND;
    f->size = size;
    if (size >= f->seen.len)
        return 0;
    f->seen.len = f->synced.len = (size_t)size;
    f->dirty.len = ((size_t)size + DISK_MEMORY_BLOCK - 1) / DISK_MEMORY_BLOCK;
    f->to = f->to < size ? f->to : size;
    f->from = f->from < f->to ? f->from : f->to;
    return 0;
}

static int do_rename(void *ctx, const char *from, const char *to)
{
    struct disk_memory *m = ctx;
    if (broken(m))
        return ERROR_DISK_IO;
    CHECK(strlen(to) < NAME_MAX_);
    struct disk_memory_file *f = take_out(m, from);
    if (!f)
        return ERROR_NOT_FOUND;
    struct disk_memory_file *old = take_out(m, to);
    if (old)
        file_free(old);
    memset(f->name, 0, sizeof f->name);
    memcpy(f->name, to, strlen(to));
    insert(m, f);
    return 0;
}

static int do_remove(void *ctx, const char *name)
{
    struct disk_memory *m = ctx;
    if (broken(m))
        return ERROR_DISK_IO;
    struct disk_memory_file *f = take_out(m, name);
    if (!f)
        return ERROR_NOT_FOUND;
    file_free(f);
    return 0;
}

static int do_list(void *ctx, void (*each)(void *arg, const char *name), void *arg)
{
    struct disk_memory *m = ctx;
    if (m->powerless)
        return ERROR_DISK_IO;
    for (size_t i = 0; i < m->n; i++)
        each(arg, m->files[i]->name);
    return 0;
}

static const struct disk_ops memory_ops = {
    .create = do_create,
    .write = do_write,
    .sync = do_sync,
    .read = do_read,
    .size = do_size,
    .zeros_from = do_zeros_from,
    .truncate = do_truncate,
    .rename = do_rename,
    .remove = do_remove,
    .list = do_list,
};

void disk_memory_init(struct disk_memory *m)
{
    *m = (struct disk_memory){.power_left = UINT64_MAX};
}

void disk_memory_free(struct disk_memory *m)
{
    for (size_t i = 0; i < m->n; i++)
        file_free(m->files[i]);
    free(m->files);
    disk_memory_init(m);
}

struct disk disk_memory_disk(struct disk_memory *m)
{
    return (struct disk){.ops = &memory_ops, .ctx = m};
}

void disk_memory_copy(struct disk_memory *to, const struct disk_memory *from)
{
    *to = *from;
    to->files = allocate((from->n ? from->n : 1) * sizeof *to->files);
    to->cap = from->n ? from->n : 1;
    for (size_t i = 0; i < from->n; i++) {
        const struct disk_memory_file *f = from->files[i];
        struct disk_memory_file *copy = allocate(sizeof *copy);
        *copy = *f;
        copy->seen = copy->synced = copy->dirty = (struct buf){NULL, 0, 0};
        buf_append(&copy->seen, buf_bytes(&f->seen));
        buf_append(&copy->synced, buf_bytes(&f->synced));
        buf_append(&copy->dirty, buf_bytes(&f->dirty));
        to->files[i] = copy;
    }
}

/* What a block that did not make it loses: the rest of it was synced before. */
static uint64_t lose(const struct disk_memory *m, const struct disk_memory_file *f, size_t block)
{
    uint64_t from = (uint64_t)block * DISK_MEMORY_BLOCK;
    uint64_t to = from + block_size(f, block);
    from = from > f->from ? from : f->from;
    to = to < f->to ? to : f->to;
    if (m->lost)
        m->lost(m->lost_ctx, f->name, from, to);
    return to - from;
}

uint64_t disk_memory_crash_by(struct disk_memory *m,
                              bool (*keep)(void *ctx, const char *name, uint64_t offset), void *ctx)
{
    uint64_t lost = 0;
    for (size_t i = 0; i < m->n; i++) {
        struct disk_memory_file *f = m->files[i];
        for (size_t b = first_block(f); b < end_block(f); b++) {
            if (!f->dirty.base[b])
                continue;
            bool kept = keep(ctx, f->name, (uint64_t)b * DISK_MEMORY_BLOCK);
            settle(f, b, kept);
            lost += kept ? 0 : lose(m, f, b);
        }
        f->from = f->to = 0;
    }
    m->powerless = false;
    m->power_left = UINT64_MAX;
    return lost;
}

static bool toss(void *ctx, const char *name, uint64_t offset)
{
    (void)name;
    (void)offset;
    return random_chance(ctx, 0.5);
}

static bool none(void *ctx, const char *name, uint64_t offset)
{
    (void)ctx;
    (void)name;
    (void)offset;
    return false;
}

static bool front(void *ctx, const char *name, uint64_t offset)
{
    const struct disk_memory_file *f = find(ctx, name);
    return offset + DISK_MEMORY_BLOCK <= ledger_half(f->from, f->to);
}

/* Blocks that count as clean may leave the kernel's memory at any time. */
static void forget_failed(struct disk_memory *m, struct random *random)
{
    for (size_t i = 0; i < m->n; i++) {
        struct disk_memory_file *f = m->files[i];
        for (size_t b = first_block(f); b < end_block(f); b++)
            if (f->dirty.base[b] == BLOCK_FAILED && random_chance(random, 0.5))
                settle(f, b, false);
    }
}

uint64_t disk_memory_crash(struct disk_memory *m, enum disk_loss loss, struct random *random)
{
    if (loss == DISK_LOSE_HALF)
        return disk_memory_crash_by(m, front, m);
    if (loss == DISK_LOSE_ALL)
        return disk_memory_crash_by(m, none, NULL);
    if (loss == DISK_LOSE_RANDOM)
        return disk_memory_crash_by(m, toss, random);
    if (random)
        forget_failed(m, random);
    m->powerless = false;
    m->power_left = UINT64_MAX;
    return 0;
}
