#include "cli/classroom/zip_reader.h"

#include "base/utf8.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <uchar.h>
#include <unistd.h>
#include <unzip.h>
#include <utf8proc.h>

enum { FLAG_ENCRYPTED = 1, METHOD_STORED = 0, METHOD_DEFLATED = 8 };

static const char damaged[] =
    "is a damaged or incomplete ZIP archive; download it again, or try to unpack it yourself";

/* Reads only the archive's directory, so that an oversized archive is refused at once. */
static const char *check_directory(unzFile zip, uint64_t entries, struct zip_usage *used)
{
    uint64_t bytes = used->bytes;
    if (entries > ZIP_ENTRIES_MAX - used->entries)
        return "exceeds the limit of 100,000 entries in an archive; unpack it yourself";
    for (uint64_t i = 0; i < entries; i++) {
        unz_file_info64 info;
        if ((i ? unzGoToNextFile(zip) : unzGoToFirstFile(zip)) != UNZ_OK ||
            unzGetCurrentFileInfo64(zip, &info, NULL, 0, NULL, 0, NULL, 0) != UNZ_OK ||
            info.size_filename >= PATH_MAX)
            return damaged;
        if (info.flag & FLAG_ENCRYPTED)
            return "is protected by a password; unpack it yourself";
        if (info.compression_method != METHOD_STORED && info.compression_method != METHOD_DEFLATED)
            return "uses a compression method other than Deflate; unpack it yourself";
        if (info.uncompressed_size > ZIP_BYTES_MAX - bytes)
            return "exceeds the limit of 1 GB of unpacked data in an archive; unpack it yourself";
        bytes += info.uncompressed_size;
    }
    *used = (struct zip_usage){used->entries + entries, bytes};
    return NULL;
}

/* Converts a name to UTF-8. ZIP's default is code page 437, but many programs write UTF-8 without
 * setting the flag for it. A static executable cannot use iconv. */
static void decode_name(const char *raw, struct buf *into)
{
    static const char16_t upper_half[] =
        u"ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐"
        u"└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■ ";
    bool is_utf8 = utf8_valid(bytes_str(raw));
    for (const uint8_t *at = (const uint8_t *)raw; *at; at++) {
        uint8_t encoded[4] = {*at == '\\' ? '/'
                                          : *at}; /* Some Windows programs write backslashes. */
        size_t n =
            is_utf8 || *at < 128 ? 1 : (size_t)utf8proc_encode_char(upper_half[*at - 128], encoded);
        buf_append(into, bytes_of(encoded, n));
    }
    buf_append(into, bytes_of("", 1));
}

static bool read_entry(const struct zip_reader *reader, unzFile zip)
{
    unz_file_info64 info;
    char name[PATH_MAX] = "", chunk[16384];
    if (unzGetCurrentFileInfo64(zip, &info, name, sizeof name - 1, NULL, 0, NULL, 0) != UNZ_OK ||
        unzOpenCurrentFile(zip) != UNZ_OK)
        return false;
    struct buf contents = {0}, decoded = {0};
    uint64_t size = 0;
    int n = 0;
    while (size <= info.uncompressed_size &&
           (n = unzReadCurrentFile(zip, chunk, sizeof chunk)) > 0) {
        if (size <= reader->file_max)
            buf_append(&contents, bytes_of(chunk, (size_t)n));
        size += (uint64_t)n;
    }
    /* Closing the entry verifies its checksum. */
    bool whole = unzCloseCurrentFile(zip) == UNZ_OK && n == 0 && size == info.uncompressed_size;
    decode_name(name, &decoded);
    whole = whole && decoded.len <= PATH_MAX;
    if (whole)
        reader->each(reader->ctx, (const char *)decoded.base, buf_bytes(&contents));
    buf_free(&decoded);
    buf_free(&contents);
    return whole;
}

static uint64_t little_endian(const uint8_t *bytes, size_t n)
{
    uint64_t value = 0;
    while (n-- > 0)
        value = value << 8 | bytes[n];
    return value;
}

/* Returns whether the file has the record that closes an archive. Minizip-ng, which some
 * systems provide as Minizip, would silently read what is left of an interrupted download. */
static bool is_complete(const char *path)
{
    enum { DIRECTORY_SIZE = 12, DIRECTORY_OFFSET = 16, COMMENT_SIZE = 20, END_RECORD = 22 };
    uint8_t tail[END_RECORD + UINT16_MAX];
    FILE *file = fopen(path, "re");
    if (!file)
        return false;
    (void)fseek(file, -(long)sizeof tail, SEEK_END); /* A shorter file is read from its start. */
    uint64_t start = (uint64_t)ftell(file);
    size_t n = fread(tail, 1, sizeof tail, file);
    (void)fclose(file);
    for (size_t at = 0; at + END_RECORD <= n; at++) {
        const uint8_t *record = tail + at;
        if (memcmp(record, "PK\5\6", 4) != 0)
            continue;
        uint64_t end = at + END_RECORD + little_endian(record + COMMENT_SIZE, 2);
        /* Other bytes may follow the record, unless it belongs to an archive inside this one. */
        bool follows_directory = little_endian(record + DIRECTORY_OFFSET, 4) +
                                     little_endian(record + DIRECTORY_SIZE, 4) ==
                                 start + at;
        if (end == n || (end < n && follows_directory))
            return true;
    }
    return false;
}

const char *zip_read_file(const struct zip_reader *reader, const char *path)
{
    unz_global_info64 info = {0};
    unzFile zip = is_complete(path) ? unzOpen64(path) : NULL;
    if (!zip)
        return damaged;
    const char *problem = unzGetGlobalInfo64(zip, &info) == UNZ_OK
                              ? check_directory(zip, info.number_entry, reader->used)
                              : damaged;
    for (uint64_t i = 0; !problem && i < info.number_entry; i++)
        if ((i ? unzGoToNextFile(zip) : unzGoToFirstFile(zip)) != UNZ_OK ||
            !read_entry(reader, zip))
            problem = damaged;
    (void)unzClose(zip);
    return problem;
}

const char *zip_read_bytes(const struct zip_reader *reader, struct bytes archive)
{
    char path[40];
    int fd = memfd_create("archive", MFD_CLOEXEC);
    bool copied = fd >= 0 && write(fd, archive.base, archive.len) == (ssize_t)archive.len;
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    const char *problem =
        copied ? zip_read_file(reader, path) : "does not fit into memory; unpack it yourself";
    if (fd >= 0)
        (void)close(fd);
    return problem;
}
