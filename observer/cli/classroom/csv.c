#include "cli/classroom/csv.h"

#include "base/lines.h"
#include "history/formats/source.h"

#include <stdio.h>
#include <string.h>

static const char byte_order_mark[] = "\xef\xbb\xbf";

void csv_decode(struct bytes file, struct buf *into)
{
    struct buf converted = {0};
    if (csv_has_byte_order_mark(file) && source_from_utf16(file, &converted))
        file = buf_bytes(&converted);
    while (line_starts_with(file, byte_order_mark))
        file = bytes_of(file.base + 3, file.len - 3);
    buf_append(into, file);
    buf_append(into, bytes_of("", 1));
    buf_free(&converted);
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
