#include "cli/classroom/csv.h"

#include "base/lines.h"
#include "history/formats/source.h"

#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

static const char byte_order_mark[] = "\xef\xbb\xbf";

/* Converts a Windows-1252 byte to UTF-8 by hand, because a static executable cannot use iconv. */
static void put_windows_1252(uint8_t byte, struct buf *into)
{
    static const uint16_t from_0x80[] = {
        0x20ac, 0xfffd, 0x201a, 0x192,  0x201e, 0x2026, 0x2020, 0x2021, 0x2c6,  0x2030, 0x160,
        0x2039, 0x152,  0xfffd, 0x17d,  0xfffd, 0xfffd, 0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
        0x2013, 0x2014, 0x2dc,  0x2122, 0x161,  0x203a, 0x153,  0xfffd, 0x17e,  0x178};
    utf8proc_uint8_t letter[4];
    int point = byte >= 0x80 && byte < 0xa0 ? from_0x80[byte - 0x80] : byte;
    buf_append(into, bytes_of(letter, (size_t)utf8proc_encode_char(point, letter)));
}

bool csv_decode(struct bytes file, struct buf *into)
{
    struct buf converted = {0};
    utf8proc_ssize_t n = 1;
    utf8proc_int32_t point;
    if (source_from_utf16(file, &converted))
        file = buf_bytes(&converted);
    while (file.len >= 3 && memcmp(file.base, byte_order_mark, 3) == 0)
        file = bytes_of(file.base + 3, file.len - 3);
    for (size_t at = 0; at < file.len && n > 0; at += (size_t)n)
        n = utf8proc_iterate(file.base + at, (utf8proc_ssize_t)(file.len - at), &point);
    if (n > 0)
        buf_append(into, file);
    for (size_t at = 0; n <= 0 && at < file.len; at++)
        put_windows_1252(file.base[at], into);
    buf_append(into, bytes_of("", 1));
    buf_free(&converted);
    return n > 0;
}

static const char *read_cell(const char *at, char separator, struct buf *cell)
{
    const char ends[] = {separator, '\r', '\n', 0};
    size_t spaces = strspn(at, " ");
    if (at[spaces] == '"') {
        for (at += spaces + 1; *at != '"' || *++at == '"'; at++) {
            if (!*at)
                return NULL;
            buf_append(cell, bytes_of(at, 1));
        }
        at += strspn(at, " ");
    }
    size_t n = strcspn(at, ends);
    buf_append(cell, bytes_of(at, n));
    return at + n;
}

const char *csv_read_row(const char *at, char separator, struct strings *cells)
{
    struct buf cell = {0};
    for (; (at = read_cell(at, separator, &cell)); at++) {
        buf_append(&cell, bytes_of("", 1));
        strings_add(cells, (const char *)cell.base);
        buf_clear(&cell);
        if (*at != separator)
            break;
    }
    buf_free(&cell);
    return at ? at + strspn(at, "\r\n") : NULL;
}

static void put_cell(const char *prefix, const char *text, struct buf *into)
{
    buf_printf(into, "\"%s", prefix);
    for (; *text; text++)
        buf_append(into, *text == '"' ? bytes_str("\"\"") : bytes_of(text, 1));
    buf_printf(into, "\"");
}

void csv_put_quoted(const char *text, struct buf *into)
{
    put_cell("", text, into);
}

void csv_put_text(const char *text, struct buf *into)
{
    char first = text[strspn(text, " ")];
    put_cell(first && strchr("=+-@", first) ? "'" : "", text, into);
}

bool csv_has_byte_order_mark(struct bytes file)
{
    return line_starts_with(file, byte_order_mark) || line_starts_with(file, "\xff\xfe") ||
           line_starts_with(file, "\xfe\xff");
}

void csv_print(struct bytes table, bool may_mark)
{
    size_t ascii = 0;
    while (ascii < table.len && table.base[ascii] < 0x80)
        ascii++;
    (void)fputs(may_mark && ascii < table.len ? byte_order_mark : "", stdout);
    (void)fwrite(table.base, 1, table.len, stdout);
}
