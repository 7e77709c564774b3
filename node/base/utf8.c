#include "base/utf8.h"

#include <string.h>

enum { ESCAPE = 0x1b };

size_t utf8_next(struct bytes text, uint32_t *point)
{
    static const uint32_t least[] = {0, 0, 0x80, 0x800, 0x10000};
    if (text.len == 0)
        return 0;
    uint8_t first = text.base[0];
    size_t n = first < 0x80 ? 1 : first < 0xc0 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    if (n == 0 || n > text.len || first >= 0xf8)
        return 0;
    *point = n == 1 ? first : first & (0x7fu >> n);
    for (size_t i = 1; i < n; i++) {
        if ((text.base[i] & 0xc0) != 0x80)
            return 0;
        *point = *point << 6 | (text.base[i] & 0x3fu);
    }
    bool surrogate = *point >= 0xd800 && *point < 0xe000;
    return *point < least[n] || *point > 0x10ffff || surrogate ? 0 : n;
}

size_t utf8_encode(uint32_t point, uint8_t into[4])
{
    static const uint8_t first[] = {0, 0, 0xc0, 0xe0, 0xf0};
    size_t n = point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
    for (size_t i = n; i-- > 1; point >>= 6)
        into[i] = (uint8_t)(0x80 | (point & 0x3f));
    into[0] = (uint8_t)(first[n] | point);
    return n;
}

bool utf8_valid(struct bytes text)
{
    size_t i = 0;
    /* Most text is ASCII, which can be checked eight bytes at a time. */
    while (text.len - i >= 8 && !(get_u64(text.base + i) & UINT64_C(0x8080808080808080)))
        i += 8;
    while (i < text.len) {
        uint32_t point;
        size_t n =
            text.base[i] < 0x80 ? 1 : utf8_next(bytes_of(text.base + i, text.len - i), &point);
        if (n == 0)
            return false;
        i += n;
    }
    return true;
}

/* The length of a color code such as ESC [ 1 ; 31 m at the start of `text`, or 0. */
static size_t color_code_length(struct bytes text)
{
    if (text.len < 3 || text.base[0] != ESCAPE || text.base[1] != '[')
        return 0;
    size_t i = 2;
    while (i < text.len && ((text.base[i] >= '0' && text.base[i] <= '9') || text.base[i] == ';'))
        i++;
    return i < text.len && text.base[i] == 'm' ? i + 1 : 0;
}

bool utf8_is_control(uint32_t point)
{
    return point < ' ' || (point >= 0x7f && point < 0xa0) || (point >= 0x2028 && point <= 0x202e) ||
           (point >= 0x2066 && point <= 0x2069);
}

char *utf8_printable(struct bytes text, bool newlines, char *into)
{
    char *at = into;
    while (text.len > 0) {
        uint32_t point = 0;
        size_t color = color_code_length(text), n = color ? color : utf8_next(text, &point);
        if (n > 0 && !color && (!utf8_is_control(point) || (newlines && point == '\n'))) {
            memcpy(at, text.base, n);
            at += n;
        } else if (!color) {
            *at++ = n > 0 && point == '\t' ? ' ' : '?';
        }
        n = n > 0 ? n : 1;
        text = bytes_of(text.base + n, text.len - n);
    }
    *at = '\0';
    return into;
}
