/* Splits and searches text that has no terminator. */
#ifndef ORRERY_BASE_LINES_H
#define ORRERY_BASE_LINES_H

#include "base/bytes.h"

#include <string.h>

/* Moves the first line of `text` to `line`, without its newline. Returns false at the end. */
static inline bool lines_next(struct bytes *text, struct bytes *line)
{
    if (text->len == 0)
        return false;
    const uint8_t *end = memchr(text->base, '\n', text->len);
    *line = bytes_of(text->base, end ? (size_t)(end - text->base) : text->len);
    size_t taken = line->len + (end != NULL);
    *text = bytes_of(text->base + taken, text->len - taken);
    return true;
}

static inline bool line_starts_with(struct bytes line, const char *prefix)
{
    return line.len >= strlen(prefix) && memcmp(line.base, prefix, strlen(prefix)) == 0;
}

static inline bool line_contains(struct bytes line, const char *part)
{
    for (; line.len > 0; line.base++, line.len--)
        if (line_starts_with(line, part))
            return true;
    return false;
}

/* Removes spaces and control characters from both ends. */
static inline struct bytes line_trim(struct bytes line)
{
    while (line.len > 0 && line.base[0] <= ' ')
        line = bytes_of(line.base + 1, line.len - 1);
    while (line.len > 0 && line.base[line.len - 1] <= ' ')
        line.len--;
    return line;
}

#endif
