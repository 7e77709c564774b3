/* Reads a ZIP archive into memory with libzip. Nothing is unpacked to disk, so the names in an
 * archive are only labels. */
#ifndef ORRERY_CLI_ZIP_READER_H
#define ORRERY_CLI_ZIP_READER_H

#include "base/bytes.h"

enum { ZIP_ENTRIES_MAX = 100000, ZIP_BYTES_MAX = 1 << 30 };

/* An archive and the archives inside it count toward the same limits. */
struct zip_usage {
    uint64_t entries, bytes;
};

struct zip_reader {
    struct zip_usage *used;
    size_t file_max; /* A longer file is cut off shortly after this many bytes. */
    /* Receives each entry. A folder's name ends with a slash. */
    void (*each)(void *ctx, const char *name, struct bytes contents);
    void *ctx;
};

/* Both return NULL, or the rest of a sentence that begins with the archive's name. Some entries may
 * have been delivered before a failure. */
const char *zip_read_file(const struct zip_reader *reader, const char *path);
const char *zip_read_bytes(const struct zip_reader *reader, struct bytes archive);

#endif
