/* Normalizes the encoding of an input file, and recognizes files that are not text. */
#ifndef ORRERY_HISTORY_SOURCE_H
#define ORRERY_HISTORY_SOURCE_H

#include "base/bytes.h"

/* Sets *text to the file as UTF-8, without a byte-order mark or terminal escape codes. It may point
 * into `file` or `into`. If the file is not text, returns false and sets *what to a description
 * such as "an image". */
bool source_decode_text(struct bytes file, struct buf *into, struct bytes *text, const char **what);

/* If the file begins with the byte-order mark of UTF-16, converts it to UTF-8, appends it to `into`
 * and returns true. This avoids iconv, because a statically linked program cannot load iconv's
 * converters. */
bool source_from_utf16(struct bytes file, struct buf *into);

#endif
