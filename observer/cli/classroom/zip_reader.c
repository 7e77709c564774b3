#include "cli/classroom/zip_reader.h"

#include "base/must.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <zip.h>

static const char damaged[] =
    "is a damaged or incomplete ZIP archive; download it again, or try to unpack it yourself";

/* Reads only the archive's directory, so that an oversized archive is refused at once. */
static const char *check_directory(zip_t *zip, uint64_t entries, struct zip_usage *used)
{
    uint64_t bytes = used->bytes;
    if (entries > ZIP_ENTRIES_MAX - used->entries)
        return "exceeds the limit of 100,000 entries in an archive; unpack it yourself";
    for (uint64_t i = 0; i < entries; i++) {
        zip_stat_t info;
        if (zip_stat_index(zip, i, 0, &info) != 0 || strlen(info.name) >= PATH_MAX)
            return damaged;
        if (info.encryption_method != ZIP_EM_NONE)
            return "is protected by a password; unpack it yourself";
        /* Which other methods libzip supports depends on how it was built. */
        if (info.comp_method != ZIP_CM_STORE && info.comp_method != ZIP_CM_DEFLATE)
            return "uses a compression method other than Deflate; unpack it yourself";
        if (info.size > ZIP_BYTES_MAX - bytes)
            return "exceeds the limit of 1 GB of unpacked data in an archive; unpack it yourself";
        bytes += info.size;
    }
    *used = (struct zip_usage){used->entries + entries, bytes};
    return NULL;
}

static bool read_entry(const struct zip_reader *reader, zip_t *zip, uint64_t index)
{
    zip_stat_t info;
    zip_file_t *file =
        zip_stat_index(zip, index, 0, &info) == 0 ? zip_fopen_index(zip, index, 0) : NULL;
    if (!file)
        return false;
    char chunk[16384], *name = must_copy(info.name); /* libzip has converted it to UTF-8. */
    struct buf contents = {0};
    uint64_t size = 0;
    zip_int64_t n = 0;
    /* Reading past the end verifies the entry's checksum. */
    while (size <= info.size && (n = zip_fread(file, chunk, sizeof chunk)) > 0) {
        if (size <= reader->file_max)
            buf_append(&contents, bytes_of(chunk, (size_t)n));
        size += (uint64_t)n;
    }
    bool whole = zip_fclose(file) == 0 && n == 0 && size == info.size;
    for (char *at = name; (at = strchr(at, '\\'));) /* Some Windows programs write backslashes. */
        *at = '/';
    if (whole)
        reader->each(reader->ctx, name, buf_bytes(&contents));
    free(name);
    buf_free(&contents);
    return whole;
}

/* Takes ownership of the source, which may be NULL. */
static const char *read_archive(const struct zip_reader *reader, zip_source_t *source)
{
    zip_t *zip = source ? zip_open_from_source(source, ZIP_RDONLY, NULL) : NULL;
    if (!zip) {
        zip_source_free(source);
        return damaged;
    }
    uint64_t entries = (uint64_t)zip_get_num_entries(zip, 0);
    const char *problem = check_directory(zip, entries, reader->used);
    for (uint64_t i = 0; !problem && i < entries; i++)
        if (!read_entry(reader, zip, i))
            problem = damaged;
    zip_discard(zip);
    return problem;
}

const char *zip_read_file(const struct zip_reader *reader, const char *path)
{
    return read_archive(reader, zip_source_file_create(path, 0, 0, NULL));
}

const char *zip_read_bytes(const struct zip_reader *reader, struct bytes archive)
{
    return read_archive(reader, zip_source_buffer_create(archive.base, archive.len, 0, NULL));
}
