/* What a node has written to disk and not yet synced, in memory that outlives it.
 *
 * A SIGKILL loses no written byte: the kernel keeps it. To play a power cut the agent needs to know
 * which bytes a real disk would not have had. All our files are appended to in preallocated zeroed
 * segments, so two positions a file say it: synced up to here, written up to there. `written` is
 * raised before the write, `synced` after the sync.
 *
 * Each process has its own ledger, but unsynced bytes survive a restart. The files do not show
 * which bytes those are, so the agent passes that on with ledger_inherit(). */
#ifndef ORRERY_BASE_LEDGER_H
#define ORRERY_BASE_LEDGER_H

#include "bytes.h"
#include "random.h"

#include <stdatomic.h>

enum { LEDGER_FILES_MAX = 4096, LEDGER_NAME_MAX = 64, LEDGER_BLOCK = 512 };

struct ledger_file {
    _Atomic uint32_t used;      /* Set last, cleared first. */
    char name[LEDGER_NAME_MAX]; /* Relative to the node's directory; never with "..". */
    _Atomic uint64_t synced;
    _Atomic uint64_t written;
};

struct ledger {
    _Atomic uint32_t overflowed; /* A file found no room: of that one nothing is known. */
    _Atomic uint32_t n; /* Of the files below that were ever used; the rest costs nothing. */
    struct ledger_file files[LEDGER_FILES_MAX];
};

struct ledger_file *ledger_open(struct ledger *l, const char *name); /* NULL when full. */
void ledger_close(struct ledger_file *f);
bool ledger_overflowed(const struct ledger *l);

/* Records that the previous process had synced a file only up to `synced`. The entry loses nothing
 * in a power failure until the file's log is opened. An invalid name is ignored. */
void ledger_inherit(struct ledger *l, const char *name, uint64_t synced);
/* The position up to which a file is synced. UINT64_MAX if it has no entry, and so is all synced.
 */
uint64_t ledger_synced(const struct ledger *l, const char *name);

enum ledger_loss {
    LEDGER_LOSE_ALL,    /* Everything unsynced, */
    LEDGER_LOSE_RANDOM, /* each unsynced block by the toss of a coin, */
    LEDGER_LOSE_HALF,   /* or of each file the back half of it. */
};

/* Where the front half of the unsynced bytes [from, to) ends: between two blocks, since a disk
 * writes a block whole or not at all. `from` where they lie in one. */
uint64_t ledger_half(uint64_t from, uint64_t to);

/* Calls lose(ctx, name, from, to) for each range that a power cut takes away. Returns how many
 * bytes. The memory may have been scribbled on: names and positions that make no sense are
 * skipped. */
uint64_t ledger_power_cut(const struct ledger *l, enum ledger_loss how, struct random *random,
                          void (*lose)(void *ctx, const char *name, uint64_t from, uint64_t to),
                          void *ctx);

#endif
