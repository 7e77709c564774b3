#include "base/exhausted.h"

#include <stdio.h>
#include <stdlib.h>

static void (*on_exhaustion)(void);

void *memory_required(void *allocated)
{
    if (allocated)
        return allocated;
    if (on_exhaustion)
        on_exhaustion();
    (void)fputs("orrery: out of memory\n", stderr);
    abort();
}

void memory_on_exhaustion(void (*handler)(void))
{
    on_exhaustion = handler;
}
