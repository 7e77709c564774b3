/* What is used of libraries and is not to be had in a tab, or would be too large for it. */
#include "codec/compression.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int sodium_init(void)
{
    return 0;
}

void sodium_misuse(void)
{
    abort();
}

uint32_t randombytes_random(void)
{
    uint32_t number = 0;
    (void)getentropy(&number, sizeof number);
    return number;
}

const char *sigabbrev_np(int signal)
{
    static const struct {
        int signal;
        const char *name;
    } known[] = {{1, "HUP"}, {2, "INT"}, {6, "ABRT"}, {9, "KILL"}, {11, "SEGV"}, {15, "TERM"}};
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
        if (known[i].signal == signal)
            return known[i].name;
    return NULL;
}

/* There are no links, and nobody writes "..". */
char *realpath(const char *path, char *into)
{
    if (access(path, F_OK) < 0)
        return NULL;
    (void)snprintf(into, PATH_MAX, "%s", path);
    return into;
}

/* The last six letters of `path` are replaced. */
int mkostemp(char *path, int flags)
{
    static unsigned number;
    (void)snprintf(path + strlen(path) - 6, 7, "%06u", ++number % 1000000);
    return open(path, O_RDWR | O_CREAT | O_EXCL | flags, 0600);
}

static int (*with)(const void *a, const void *b, void *ctx);
static void *with_ctx;

static int compare(const void *a, const void *b)
{
    return with(a, b, with_ctx);
}

void qsort_r(void *things, size_t n, size_t size, int (*order)(const void *, const void *, void *),
             void *ctx)
{
    with = order;
    with_ctx = ctx;
    qsort(things, n, size, compare);
}

struct bytes compression_unpack(enum compression by, struct bytes packed, struct arena *a)
{
    (void)a;
    return by == COMPRESSION_NONE ? packed : bytes_of(NULL, 0);
}

struct bytes compression_pack(enum compression by, struct bytes plain, struct arena *a)
{
    return compression_unpack(by, plain, a);
}

/* --- of zstd's slower ways, which nobody takes --- */

void ZSTD_row_update(void *state, const void *at);
void ZSTD_updateTree(void *state, const void *at, const void *end);
void ZSTD_dedicatedDictSearch_lazy_loadDictionary(void *state, const void *at);
uint32_t ZSTD_insertAndFindFirstIndex(void *state, const void *at);
void ZSTD_fillDoubleHashTable(void *state, const void *end, int how, int for_whom);

void ZSTD_row_update(void *state, const void *at)
{
    (void)state, (void)at;
    abort();
}

void ZSTD_updateTree(void *state, const void *at, const void *end)
{
    (void)state, (void)at, (void)end;
    abort();
}

void ZSTD_dedicatedDictSearch_lazy_loadDictionary(void *state, const void *at)
{
    (void)state, (void)at;
    abort();
}

uint32_t ZSTD_insertAndFindFirstIndex(void *state, const void *at)
{
    (void)state, (void)at;
    abort();
}

void ZSTD_fillDoubleHashTable(void *state, const void *end, int how, int for_whom)
{
    (void)state, (void)end, (void)how, (void)for_whom;
    abort();
}
