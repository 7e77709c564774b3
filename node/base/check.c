#include "base/check.h"

#include "base/exhausted.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

void check_failed(const char *file, int line, const char *condition)
{
    /* Many checks guard an allocation, some of them made by a library. That is not a bug. */
    if (errno == ENOMEM)
        (void)memory_required(NULL);
    (void)fprintf(stderr, "%s:%d: check failed: %s\n", file, line, condition);
    abort();
}
