#include "history/formats/source.h"

#include "base/utf8.h"

#include <string.h>

/* The signatures of file types that users may pass by mistake. */
static const struct {
    size_t at;
    const char *mark;
    size_t len;
    const char *what;
} signatures[] = {
#define BEGINS(text) 0, (text), sizeof(text) - 1
    {BEGINS("\x89PNG"), "an image"},
    {BEGINS("\xff\xd8\xff"), "an image"},
    {BEGINS("GIF8"), "an image"},
    {BEGINS("RIFF"), "an image, video or audio file"},
    {BEGINS("%PDF"), "a PDF document"},
    {BEGINS("\x1f\x8b"), "an archive (gzip); extract it first"},
    {BEGINS("BZh"), "an archive (bzip2); extract it first"},
    {BEGINS("\xfd"
            "7zXZ"),
     "an archive (xz); extract it first"},
    {BEGINS("\x28\xb5\x2f\xfd"), "an archive (zstd); extract it first"},
    {BEGINS("PK\x03\x04"), "an archive (zip); extract it first"},
    {BEGINS("7z\xbc\xaf"), "an archive (7z); extract it first"},
    {BEGINS("JEPSEN"), "a stored Jepsen test; check the history.edn file next to it"},
    {BEGINS("\x7f"
            "ELF"),
     "an executable"},
    {BEGINS("SQLite format 3"), "an SQLite database"},
    {BEGINS("\xd4\xc3\xb2\xa1"), "a packet capture (pcap)"},
    {BEGINS("\xa1\xb2\xc3\xd4"), "a packet capture (pcap)"},
    {BEGINS("\x4d\x3c\xb2\xa1"), "a packet capture (pcap)"},
    {BEGINS("\x0a\x0d\x0d\x0a"), "a packet capture (pcapng)"},
    {BEGINS("PERFILE2"), "a perf profile"},
    {BEGINS("OggS"), "an audio or video file"},
    {BEGINS("\x1a\x45\xdf\xa3"), "a video"},
    {BEGINS("{\"version\": 2, \"width\""), "a terminal recording (asciinema)"},
    {BEGINS("{\"version\":2,\"width\""), "a terminal recording (asciinema)"},
    {BEGINS("{\"displayTimeUnit\""),
     "a Perfetto trace; check the recording that it was exported from"},
    {BEGINS("{\"traceEvents\""), "a Perfetto trace; check the recording that it was exported from"},
    {BEGINS("<!DOCTYPE"), "an HTML page"},
    {BEGINS("<!doctype"), "an HTML page"},
    {BEGINS("<html"), "an HTML page"},
    {BEGINS("<svg"), "an image"},
    {BEGINS("<?xml"), "an XML document"},
    {4, "ftyp", 4, "a video"},
    {257, "ustar", 5, "an archive (tar); extract it first"},
#undef BEGINS
};

static const char *identify_file_type(struct bytes file)
{
    for (size_t i = 0; i < sizeof signatures / sizeof signatures[0]; i++)
        if (file.len >= signatures[i].at + signatures[i].len &&
            memcmp(file.base + signatures[i].at, signatures[i].mark, signatures[i].len) == 0)
            return signatures[i].what;
    return NULL;
}

bool source_from_utf16(struct bytes file, struct buf *into)
{
    if (file.len < 2 || file.len % 2 != 0)
        return false;
    uint8_t first = file.base[0], second = file.base[1];
    bool little = first == 0xff && second == 0xfe;
    bool big = first == 0xfe && second == 0xff;
    if (!little && !big)
        return false;
    size_t high = little; /* The index of the more significant byte in each pair. */
    buf_reserve(into, file.len);
    for (size_t i = 0; i + 1 < file.len; i += 2) {
        uint32_t p = (uint32_t)file.base[i + high] << 8 | file.base[i + 1 - high];
        bool pair = p >= 0xd800 && p < 0xdc00 && i + 3 < file.len;
        if (pair) {
            i += 2;
            p = 0x10000 + ((p & 0x3ff) << 10) +
                (((uint32_t)file.base[i + high] << 8 | file.base[i + 1 - high]) & 0x3ff);
        }
        uint8_t utf8[4];
        buf_append(into, bytes_of(utf8, utf8_encode(p, utf8)));
    }
    return true;
}

/* Removes terminal escape codes, and converts \r to \n if the text has no other line endings. */
static void normalize_text(struct bytes text, struct buf *into)
{
    bool ended = memchr(text.base, '\n', text.len);
    buf_reserve(into, text.len);
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.base[i];
        if (c == 0x1b && i + 1 < text.len && text.base[i + 1] == '[') {
            for (i += 2; i < text.len && (text.base[i] < '@' || text.base[i] > '~');)
                i++;
            continue;
        }
        c = c == '\r' && !ended ? '\n' : c;
        buf_append(into, bytes_of(&c, 1));
    }
}

bool source_decode_text(struct bytes file, struct buf *into, struct bytes *text, const char **what)
{
    static const char mark[] = "\xef\xbb\xbf";
    if (source_from_utf16(file, into))
        file = buf_bytes(into);
    if (file.len >= 3 && memcmp(file.base, mark, 3) == 0)
        file = bytes_of(file.base + 3, file.len - 3);
    *what = file.len == 0 ? "empty" : identify_file_type(file);
    if (!*what && memchr(file.base, 0, file.len))
        *what = "binary data (it contains NUL bytes); if it is text, save it as UTF-8";
    if (*what)
        return false;
    if (memchr(file.base, 0x1b, file.len) ||
        (memchr(file.base, '\r', file.len) && !memchr(file.base, '\n', file.len))) {
        struct buf cleaned = {0};
        normalize_text(file, &cleaned);
        buf_free(into);
        *into = cleaned;
        file = buf_bytes(into);
    }
    *text = file;
    return true;
}
