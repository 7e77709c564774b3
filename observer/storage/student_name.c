#include "storage/student.h"

#include "base/must.h"

#include <ctype.h>
#include <stdlib.h>
#include <utf8proc.h>

enum { DOTLESS_I = 0x131, MODIFIER_APOSTROPHE = 0x2bc, DOT_ABOVE = 0x307 };

/* Returns whether a character matters when names are compared. The `<=` test covers the Unicode
 * categories for letters, marks and numbers. */
static bool is_significant(utf8proc_int32_t point)
{
    utf8proc_category_t category = utf8proc_category(point);
    return point != MODIFIER_APOSTROPHE &&
           (category <= UTF8PROC_CATEGORY_NO || category == UTF8PROC_CATEGORY_SO);
}

/* The meaning of the other bytes is unknown, so they are equal only to themselves. */
static char *fold_ascii_only(const char *name)
{
    char *folded = must_copy(name), *end = folded;
    for (const unsigned char *at = (const unsigned char *)name; *at; at++)
        if (!isascii(*at) || isalnum(*at))
            *end++ = (char)(isascii(*at) ? tolower(*at) : *at);
    *end = 0;
    return folded;
}

char *student_name_fold(const char *name)
{
    utf8proc_uint8_t *text = utf8proc_NFKC_Casefold((const utf8proc_uint8_t *)name), *end = text;
    if (!text)
        return fold_ascii_only(name);
    utf8proc_int32_t point = 0;
    for (const utf8proc_uint8_t *at = text; *at;) {
        bool after_i = point == 'i';
        at += utf8proc_iterate(at, -1, &point);
        /* Map the Turkish dotted and dotless "i" to a plain "i", so that a name matches in
         * uppercase and lowercase. */
        if (is_significant(point) && !(after_i && point == DOT_ABOVE))
            end += utf8proc_encode_char(point == DOTLESS_I ? 'i' : point, end);
    }
    *end = 0;
    return (char *)text;
}
