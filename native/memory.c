/* Chooses all of the program's addresses, because they can reach its output through hash maps and
 * random seeds. Address randomization can therefore stay on, as containers require.
 *
 * The program's mappings lie in the arena, or below LOW_MEMORY_END if it asks for that. The seccomp
 * filter relies on this to tell the program's calls from the launcher's. Addresses are never
 * reused, so munmap() needs no bookkeeping and goes straight to the kernel. */
#include "memory.h"

#include "calls.h"
#include "world.h"

#include <sys/mman.h>
#include <sys/syscall.h>

/* The heap that brk() extends takes the last part of the arena. */
#define HEAP_START (ARENA_END - (ARENA_END - ARENA_START) / 16)

static size_t next_address = ARENA_START, heap_end = HEAP_START;

/* An unmapped page follows each reservation, so that a stack overflow always faults. */
long memory_reserve(size_t size)
{
    size_t address = next_address;
    if (size == 0)
        return -EINVAL;
    if (size > HEAP_START || address + size + 2 * (size_t)PAGE_BYTES > HEAP_START)
        return -ENOMEM;
    next_address += round_up_to_page(size) + PAGE_BYTES;
    return (long)address;
}

static long map_at(size_t address, size_t size, int protection, int flags, int fd, size_t offset)
{
    return kernel_result((long)mmap((void *)address, size, protection, flags, fd, (off_t)offset));
}

/* MAP_32BIT asks for the second gigabyte. It is too small to waste, so addresses are reused. */
static long map_low(size_t size, int protection, int flags, int fd, size_t offset)
{
    enum { LOW_START = 1 << 30, LOW_SIZE = 1 << 30 };
    static size_t used;
    const size_t step = round_up_to_page(size);
    if (size == 0)
        return -EINVAL;
    for (size_t tried = 0; size <= LOW_SIZE && tried <= LOW_SIZE; tried += step) {
        used = used + step <= LOW_SIZE ? used : 0;
        const long result = map_at(LOW_START + used, size, protection, flags, fd, offset);
        used += step;
        if (result != -EEXIST)
            return result;
    }
    return -ENOMEM;
}

long memory_map(size_t address, size_t size, int protection, int flags, int fd, size_t offset)
{
    if (flags & (MAP_FIXED | MAP_FIXED_NOREPLACE))
        return map_at(address, size, protection, flags, fd, offset);
    flags |= MAP_FIXED_NOREPLACE;
    if (flags & MAP_32BIT)
        return map_low(size, protection, flags, fd, offset);
    size_t hint = address - address % PAGE_BYTES;
    long result = -ENOMEM;
    if (hint > 0 && hint < LOW_MEMORY_END && size <= LOW_MEMORY_END - hint)
        result = map_at(hint, size, protection, flags, fd, offset);
    if (result < 0 && (result = memory_reserve(size)) >= 0)
        result = map_at((size_t)result, size, protection, flags, fd, offset);
    return result;
}

/* A mapping that grows always moves, because the addresses after it may be reserved. */
static long remap(const struct call *c)
{
    struct call moved = *c;
    if (c->arg[2].size <= c->arg[1].size || c->arg[3].integer & MREMAP_FIXED)
        return calls_forward(c);
    if (!(c->arg[3].integer & MREMAP_MAYMOVE))
        return -ENOMEM;
    moved.arg[3].number |= MREMAP_FIXED;
    moved.arg[4].number = memory_reserve(c->arg[2].size);
    return moved.arg[4].number < 0 ? moved.arg[4].number : calls_forward(&moved);
}

static long move_heap_end(size_t end)
{
    const size_t from = round_up_to_page(heap_end), to = round_up_to_page(end);
    if (end < HEAP_START || end >= ARENA_END)
        return (long)heap_end;
    if (to > from && map_at(from, to - from, PROT_READ | PROT_WRITE,
                            MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0) < 0)
        return (long)heap_end;
    if (to < from)
        (void)munmap((void *)to, from - to);
    heap_end = end;
    return (long)heap_end;
}

long memory_call(struct thread *t, const struct call *c)
{
    const union argument *a = c->arg;
    (void)t;
    switch (c->number) {
    case SYS_mmap:
        return memory_map(a[0].size, a[1].size, a[2].integer, a[3].integer, a[4].integer,
                          a[5].size);
    case SYS_mremap:
        return remap(c);
    case SYS_brk:
        return move_heap_end(a[0].size);
    default:
        return CALL_UNKNOWN;
    }
}
