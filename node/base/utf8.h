/* Validates and sanitizes untrusted text, so that it is safe to store in an event and to print. */
#ifndef ORRERY_BASE_UTF8_H
#define ORRERY_BASE_UTF8_H

#include "base/bytes.h"

/* Decodes the first UTF-8 character of `text` into *point. Returns its length in bytes, or 0 if
 * `text` does not start with a valid character. */
size_t utf8_next(struct bytes text, uint32_t *point);
size_t utf8_encode(uint32_t point, uint8_t into[4]); /* Returns the number of bytes. */
bool utf8_valid(struct bytes text);
/* Bidirectional overrides count as control characters, because they reorder the text around them.
 * Recorded events depend on this set, so it cannot change. */
bool utf8_is_control(uint32_t point);
/* Copies `text` into `into`, which has room for text.len + 1 bytes, and returns `into`. Color codes
 * are removed, a tab becomes a space, and any other control character or invalid byte becomes '?'.
 * Newlines are kept if `newlines` is set. */
char *utf8_printable(struct bytes text, bool newlines, char *into);

#endif
