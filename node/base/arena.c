#include "base/arena.h"

#include "base/check.h"

#include <stdalign.h>
#include <stdlib.h>
#include <string.h>

enum { ARENA_ALIGN = 16, ARENA_KEEP = 1 << 20 };

struct arena_block {
    struct arena_block *before;
    size_t from;
    size_t size;
    alignas(ARENA_ALIGN) uint8_t bytes[];
};

static size_t rounded(size_t n)
{
    return (n + ARENA_ALIGN - 1) & ~(size_t)(ARENA_ALIGN - 1);
}

/* --- pages --- */

#ifdef __wasm__
void arena_init(struct arena *a, size_t cap)
{
    arena_init_blocks(a, cap);
}

static void unmap(const struct arena *a)
{
    (void)a;
}

static void forget(const struct arena *a)
{
    (void)a;
}
#else
#include <sys/mman.h>

void arena_init(struct arena *a, size_t cap)
{
    CHECK(cap > 0);
    void *base =
        mmap(NULL, cap, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    CHECK(base != MAP_FAILED);
    *a = (struct arena){.base = base, .cap = cap};
}

static void unmap(const struct arena *a)
{
    if (a->base)
        CHECK(munmap(a->base, a->cap) == 0);
}

static void forget(const struct arena *a)
{
    (void)madvise(a->base + ARENA_KEEP, a->cap - ARENA_KEEP, MADV_DONTNEED);
}
#endif

/* --- blocks --- */

enum { FIRST_BLOCK = 16 << 10 };

void arena_init_blocks(struct arena *a, size_t cap)
{
    CHECK(cap > 0);
    *a = (struct arena){.cap = cap, .in_blocks = true};
}

static void drop_block(struct arena *a)
{
    struct arena_block *gone = a->blocks;
    a->blocks = gone->before;
    free(gone);
}

/* So that n bytes lie in one block, from `used` on. Each is twice as large as the one before. */
static void find_block(struct arena *a, size_t n)
{
    while (a->blocks && a->used < a->blocks->from)
        drop_block(a);
    struct arena_block *b = a->blocks;
    if (!b || n > b->from + b->size - a->used) {
        size_t size = b ? 2 * b->size : FIRST_BLOCK, left = a->cap - a->used;
        size = size < left ? size : left;
        size = rounded(size > n ? size : n);
        b = malloc(sizeof *b + size);
        CHECK(b);
        *b = (struct arena_block){.before = a->blocks, .from = a->used, .size = size};
        a->blocks = b;
    }
    a->base = b->bytes;
    a->from = b->from;
}

/* Keeps the largest block that is within ARENA_KEEP, so that similar steps allocate nothing. */
static void keep_one_block(struct arena *a)
{
    while (a->blocks && a->blocks->size > ARENA_KEEP)
        drop_block(a);
    struct arena_block *kept = a->blocks;
    if (!kept || !kept->before)
        return;
    for (a->blocks = kept->before; a->blocks;)
        drop_block(a);
    kept->before = NULL;
    kept->from = 0;
    a->blocks = kept;
}

/* --- both --- */

void arena_free(struct arena *a)
{
    while (a->blocks)
        drop_block(a);
    if (!a->in_blocks)
        unmap(a);
    *a = (struct arena){0};
}

/* One large step must not hold its memory for the rest of a life. */
void arena_clear(struct arena *a)
{
    keep_one_block(a);
    if (a->used > ARENA_KEEP && !a->in_blocks)
        forget(a);
    a->used = 0;
}

static void *take(struct arena *a, size_t n)
{
    size_t left = a->cap - a->used;
    void *p = a->base + (a->used - a->from);
    a->used += rounded(n) < left ? rounded(n) : left;
    return p;
}

/* If this were inlined, every allocation would pay for saving its registers. */
__attribute__((noinline)) static void *take_from_block(struct arena *a, size_t n)
{
    find_block(a, n);
    return take(a, n);
}

static bool fits_current_block(const struct arena *a, size_t n)
{
    const struct arena_block *b = a->blocks;
    return b && a->base == b->bytes && a->from == b->from && a->used >= b->from &&
           n <= b->from + b->size - a->used;
}

void *arena_alloc(struct arena *a, size_t n)
{
    CHECK(a->used <= a->cap);
    if (n > a->cap - a->used)
        return NULL;
    return a->in_blocks && !fits_current_block(a, n) ? take_from_block(a, n) : take(a, n);
}

struct bytes arena_copy(struct arena *a, struct bytes b)
{
    void *p = arena_alloc(a, b.len);
    if (!p)
        return bytes_of(NULL, 0);
    if (b.len > 0)
        memcpy(p, b.base, b.len);
    return bytes_of(p, b.len);
}

struct bytes arena_room(struct arena *a, size_t most)
{
    size_t left = a->cap - a->used, n = left < most ? left : most;
    if (a->in_blocks)
        find_block(a, n);
    return bytes_of(a->base + (a->used - a->from), n);
}

struct arena arena_lend_part(struct arena *a, size_t n)
{
    struct arena part = {.cap = n, .in_blocks = a->in_blocks};
    CHECK(n <= a->cap - a->used);
    a->cap -= n;
    if (!a->in_blocks)
        part.base = a->base + a->cap;
    return part;
}

void arena_take_back(struct arena *a, struct arena *part)
{
    while (part->blocks)
        drop_block(part);
    a->cap += part->cap;
    *part = (struct arena){0};
}

void *arena_lend(void *arena, size_t n)
{
    return arena_alloc(arena, n);
}

void arena_keep(void *arena, void *p)
{
    (void)arena;
    (void)p;
}
