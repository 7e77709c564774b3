#include "base/must.h"

#include "base/check.h"
#include "base/exhausted.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

void *must_alloc(size_t n, size_t size)
{
    return memory_required(calloc(n ? n : 1, size));
}

void *must_grow(void *things, size_t n, size_t to, size_t size)
{
    CHECK(to >= n && to > 0 && (size == 0 || to <= SIZE_MAX / size));
    uint8_t *p = memory_required(realloc(things, size > 0 ? to * size : 1)); /* 0 would free it. */
    memset(p + n * size, 0, (to - n) * size);
    return p;
}

char *must_copy(const char *text)
{
    return memory_required(strdup(text));
}
