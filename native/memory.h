/* The program's address space. */
#ifndef ORRERY_NATIVE_MEMORY_H
#define ORRERY_NATIVE_MEMORY_H

#include "x86_64/registers.h"

#include <stddef.h>

static inline size_t round_up_to_page(size_t size)
{
    return (size + PAGE_BYTES - 1) & ~(size_t)(PAGE_BYTES - 1);
}

/* These functions return an address, or a negative errno value. */

/* Sets addresses aside without mapping them. */
long memory_reserve(size_t size);
/* Works like mmap(), but chooses the same address in every run. */
long memory_map(size_t address, size_t size, int protection, int flags, int fd, size_t offset);

#endif
