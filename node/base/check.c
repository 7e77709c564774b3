#include "base/check.h"

#include "base/exhausted.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

enum { PROBE_BYTES = 256 << 20 };

void check_failed(const char *file, int line, const char *condition)
{
    /* Many checks guard an allocation, some of them made by a library. That is not a bug. But errno
     * may be left over from an earlier call, so memory must still be short. */
    if (errno == ENOMEM) {
        void *volatile probe = malloc(PROBE_BYTES);
        free(memory_required(probe));
    }
    (void)fprintf(stderr, "%s:%d: check failed: %s\n", file, line, condition);
    abort();
}
