/* The error codes of Maelstrom's protocol, which a user's program puts in its error replies. */
#ifndef ORRERY_BASE_ERROR_CODES_H
#define ORRERY_BASE_ERROR_CODES_H

#include <stdint.h>

static inline const char *error_code_meaning(int64_t code)
{
    static const char *const meanings[] = {
        [0] = "timeout",
        [1] = "node not found",
        [10] = "not supported",
        [11] = "temporarily unavailable",
        [12] = "malformed request",
        [13] = "crash",
        [14] = "abort",
        [20] = "key does not exist",
        [21] = "key already exists",
        [22] = "precondition failed",
        [30] = "transaction conflict",
    };
    if (code < 0 || code >= (int64_t)(sizeof meanings / sizeof *meanings) || !meanings[code])
        return "not a standard code";
    return meanings[code];
}

#endif
