#include "terminal/canvas.h"

#include "base/check.h"
#include "base/must.h"
#include "base/utf8.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

enum { REPLACEMENT = 0xfffd, ELLIPSIS = 0x2026, RIGHT_HALF = 0x110000 };

static const struct {
    uint32_t code;
    char ascii;
} stand_ins[] = {
    {0x2502, '|'}, {0x2506, ':'}, {0x250a, ':'},  {0x2591, '.'}, {0x2500, '-'}, {0x254c, '~'},
    {0x2504, '.'}, {0x253c, '+'}, {0x256a, '+'},  {0x25cf, '*'}, {0x25b6, '>'}, {0x25c0, '<'},
    {0x25b7, '>'}, {0x25c1, '<'}, {0x2715, 'x'},  {0x2717, 'X'}, {0x25d0, 'o'}, {0x2016, 'P'},
    {0x25a0, '#'}, {0x25aa, '='}, {0x25e6, '.'},  {0x25c6, '#'}, {0x25c7, '#'}, {0x2248, '%'},
    {0x2713, 'v'}, {0x2020, 'D'}, {0x2191, '^'},  {0x2193, 'v'}, {0x2192, '>'}, {0x2190, '<'},
    {0x00b7, '.'}, {0x2013, '-'}, {0x2026, '.'},  {0x00d7, 'x'}, {0x00b1, '~'}, {0x03c6, 'f'},
    {0x25b4, '^'}, {0x25be, 'v'}, {0x25b8, '>'},  {0x25c2, '<'}, {0x25c9, '@'}, {0x2212, '-'},
    {0x2265, '>'}, {0x2264, '<'}, {0x00b5, 'u'},  {0x03bc, 'u'}, {0x21b5, '<'}, {0x2044, '/'},
    {0x2550, '='}, {0x2571, '/'}, {0x2572, '\\'}, {0x25cb, 'o'}, {0x25ba, '>'}, {0x2260, '!'},
    {0x2503, '#'}, {0x2573, 'X'},
};

void canvas_init(struct canvas *c, int width, int height, bool ascii)
{
    CHECK(width > 0 && height > 0);
    c->width = width;
    c->height = height;
    c->ascii = ascii;
    c->cells = must_alloc((size_t)width * (size_t)height, sizeof *c->cells);
}

void canvas_free(struct canvas *c)
{
    free(c->cells);
    memset(c, 0, sizeof *c);
}

static int columns_of(uint32_t code)
{
    return utf8_is_control(code) ? 1 : utf8proc_charwidth((utf8proc_int32_t)code);
}

/* Blanks the other half of a wide character whose cell is about to be overwritten. */
static void split_wide_character(struct canvas *c, struct cell *cell, int x)
{
    if (cell->code == RIGHT_HALF)
        cell[-1].code = 0;
    else if (x + 1 < c->width && cell[1].code == RIGHT_HALF)
        cell[1].code = 0;
}

void canvas_put(struct canvas *c, int x, int y, uint32_t code, int style)
{
    const int columns = columns_of(code);
    if (columns == 0 || x < 0 || y < 0 || x + columns > c->width || y >= c->height)
        return;
    struct cell *cell = &c->cells[y * c->width + x];
    for (int i = 0; i < columns; i++)
        split_wide_character(c, cell + i, x + i);
    cell[0] = (struct cell){utf8_is_control(code) ? '?' : code, (uint8_t)style};
    if (columns == 2)
        cell[1] = (struct cell){RIGHT_HALF, (uint8_t)style};
}

uint32_t canvas_at(const struct canvas *c, int x, int y)
{
    if (x < 0 || y < 0 || x >= c->width || y >= c->height)
        return 0;
    uint32_t code = c->cells[y * c->width + x].code;
    return code == ' ' ? 0 : code;
}

/* Returns the next character, composed with the accents that follow it, because a cell holds one
 * code point. A malformed byte counts as one character. *text is not at its end. */
static uint32_t decode(const char **text)
{
    uint32_t code, accent;
    size_t n = utf8_next(bytes_of(*text, strnlen(*text, 4)), &code);
    *text += n ? n : 1;
    if (n == 0)
        return REPLACEMENT;
    while ((n = utf8_next(bytes_of(*text, strnlen(*text, 4)), &accent)) > 1 &&
           columns_of(accent) == 0) {
        utf8proc_int32_t pair[] = {(utf8proc_int32_t)code, (utf8proc_int32_t)accent};
        (void)utf8proc_normalize_utf32(pair, 2, UTF8PROC_COMPOSE);
        code = (uint32_t)pair[0];
        *text += n;
    }
    return code;
}

int canvas_columns(const char *text)
{
    int n = 0;
    while (*text)
        n += columns_of(decode(&text));
    return n;
}

int canvas_text(struct canvas *c, int x, int y, int room, const char *text, int style)
{
    if (room > c->width - x)
        room = c->width - x;
    int drawn = 0;
    while (*text && drawn < room) {
        uint32_t code = decode(&text);
        if (drawn + columns_of(code) + (*text != 0) > room) {
            canvas_put(c, x + drawn, y, ELLIPSIS, style);
            return drawn + 1;
        }
        canvas_put(c, x + drawn, y, code, style);
        drawn += columns_of(code);
    }
    return drawn;
}

/* A number stays with its unit. */
static bool breaks_at(const char *text, const char *at)
{
    bool number = at > text && at[-1] >= '0' && at[-1] <= '9';
    return *at == ' ' && at > text && !(number && (at[1] == 'm' || at[1] == 's'));
}

/* How many bytes of the text belong on a line of `columns`. */
static size_t line_bytes(const char *text, int columns)
{
    const char *at = text, *space = NULL;
    for (int n = 0; *at;) {
        const char *next = at;
        n += columns_of(decode(&next));
        if (n > columns)
            break;
        if (breaks_at(text, at))
            space = at;
        at = next;
    }
    if (!*at || breaks_at(text, at) || !space)
        return (size_t)(at - text);
    return (size_t)(space - text);
}

int canvas_wrap(struct canvas *c, int x, int y, int columns, int lines, const char *text, int style)
{
    int used = 0;
    while (*text && used < lines && columns > 4) {
        int indent = used ? 2 : 0;
        size_t n = line_bytes(text, columns - indent);
        /* The last line ends at a word too, because a part of a number would be another number. */
        bool is_cut = used + 1 == lines && text[n];
        if (is_cut)
            n = line_bytes(text, columns - indent - 1);
        if (c) {
            char line[1024];
            snprintf(line, sizeof line, "%.*s%s", (int)(n < 1000 ? n : 1000), text,
                     is_cut ? "\u2026" : "");
            canvas_text(c, x + indent, y + used, columns - indent, line, style);
        }
        used++;
        text += n;
        while (*text == ' ')
            text++;
    }
    return used;
}

void canvas_restyle(struct canvas *c, int x, int y, int columns, int style)
{
    for (int i = x; i < x + columns; i++)
        if (i >= 0 && i < c->width && y >= 0 && y < c->height)
            c->cells[y * c->width + i].style = (uint8_t)style;
}

int canvas_encode(const struct canvas *c, uint32_t code, char into[8])
{
    if (c->ascii && code >= 0x80) {
        uint32_t found = '?';
        for (size_t i = 0; i < sizeof stand_ins / sizeof stand_ins[0]; i++)
            if (stand_ins[i].code == code)
                found = (uint32_t)stand_ins[i].ascii;
        code = found;
    }
    size_t n = code == RIGHT_HALF ? 0 : utf8_encode(code ? code : ' ', (uint8_t *)into);
    into[n] = 0;
    return (int)n;
}

void canvas_line(const struct canvas *c, int y, struct buf *into)
{
    int end = c->width;
    while (end > 0 && canvas_at(c, end - 1, y) == 0)
        end--;
    for (int x = 0; x < end; x++) {
        char text[8];
        int n = canvas_encode(c, canvas_at(c, x, y), text);
        buf_append(into, bytes_of(text, (size_t)n));
    }
    buf_reserve(into, 1);
    into->base[into->len] = 0;
}
