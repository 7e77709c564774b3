#include "base/ledger.h"

#include "base/check.h"

#include <string.h>

/* No honest file has more unsynced bytes; a scribbled position must not keep us busy for hours. */
static const uint64_t unsynced_max = UINT64_C(1) << 34;

static bool name_ok(const char *name)
{
    size_t n = strnlen(name, LEDGER_NAME_MAX);
    return n > 0 && n < LEDGER_NAME_MAX && name[0] != '/' && strstr(name, "..") == NULL;
}

static uint32_t count(const struct ledger *l)
{
    uint32_t n = atomic_load(&l->n);
    return n < LEDGER_FILES_MAX ? n : LEDGER_FILES_MAX;
}

struct ledger_file *ledger_open(struct ledger *l, const char *name)
{
    CHECK(name_ok(name));
    struct ledger_file *unused = NULL;
    uint32_t n = count(l);
    for (uint32_t i = 0; i < n; i++) {
        struct ledger_file *f = &l->files[i];
        if (!atomic_load(&f->used))
            unused = unused ? unused : f;
        else if (strncmp(f->name, name, LEDGER_NAME_MAX) == 0)
            return f;
    }
    if (!unused && n == LEDGER_FILES_MAX) {
        atomic_store(&l->overflowed, 1);
        return NULL;
    }
    if (!unused) {
        unused = &l->files[n];
        atomic_store(&l->n, n + 1);
    }
    memset(unused->name, 0, sizeof unused->name);
    memcpy(unused->name, name, strlen(name));
    atomic_store(&unused->synced, 0);
    atomic_store(&unused->written, 0);
    atomic_store(&unused->used, 1);
    return unused;
}

void ledger_close(struct ledger_file *f)
{
    atomic_store(&f->used, 0);
}

bool ledger_overflowed(const struct ledger *l)
{
    return atomic_load(&l->overflowed) != 0;
}

void ledger_inherit(struct ledger *l, const char *name, uint64_t synced)
{
    struct ledger_file *f = name_ok(name) ? ledger_open(l, name) : NULL;
    if (!f)
        return;
    atomic_store(&f->synced, synced);
    atomic_store(&f->written, synced);
}

uint64_t ledger_synced(const struct ledger *l, const char *name)
{
    for (uint32_t i = 0; i < count(l); i++) {
        const struct ledger_file *f = &l->files[i];
        if (atomic_load(&f->used) && strncmp(f->name, name, LEDGER_NAME_MAX) == 0)
            return atomic_load(&f->synced);
    }
    return UINT64_MAX;
}

struct loss {
    const char *name;
    void (*lose)(void *ctx, const char *name, uint64_t from, uint64_t to);
    void *ctx;
    uint64_t bytes;
};

static void lose_range(struct loss *loss, uint64_t from, uint64_t to)
{
    if (from == to)
        return;
    loss->lose(loss->ctx, loss->name, from, to);
    loss->bytes += to - from;
}

/* Neighbouring lost blocks make one range. */
static void lose_blocks(struct loss *loss, uint64_t from, uint64_t to, struct random *random)
{
    uint64_t begin = from; /* Of the lost range that grows; empty when begin == at. */
    for (uint64_t at = from; at < to;) {
        uint64_t end = (at / LEDGER_BLOCK + 1) * LEDGER_BLOCK;
        end = end < to ? end : to;
        if (!random_chance(random, 0.5)) {
            lose_range(loss, begin, at);
            begin = end;
        }
        at = end;
    }
    lose_range(loss, begin, to);
}

uint64_t ledger_half(uint64_t from, uint64_t to)
{
    uint64_t first = from / LEDGER_BLOCK;
    uint64_t end = (to + LEDGER_BLOCK - 1) / LEDGER_BLOCK;
    uint64_t half = (first + (end - first) / 2) * LEDGER_BLOCK;
    return half > from ? half : from;
}

uint64_t ledger_power_cut(const struct ledger *l, enum ledger_loss how, struct random *random,
                          void (*lose)(void *ctx, const char *name, uint64_t from, uint64_t to),
                          void *ctx)
{
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < count(l); i++) {
        const struct ledger_file *f = &l->files[i];
        if (!atomic_load(&f->used))
            continue;
        char name[LEDGER_NAME_MAX];
        memcpy(name, f->name, sizeof name);
        uint64_t synced = atomic_load(&f->synced);
        uint64_t written = atomic_load(&f->written);
        if (!name_ok(name) || written <= synced || written - synced > unsynced_max)
            continue;
        struct loss loss = {name, lose, ctx, 0};
        if (how == LEDGER_LOSE_RANDOM)
            lose_blocks(&loss, synced, written, random);
        else
            lose_range(&loss, how == LEDGER_LOSE_HALF ? ledger_half(synced, written) : synced,
                       written);
        bytes += loss.bytes;
    }
    return bytes;
}
