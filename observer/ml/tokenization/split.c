#include "ml/tokenization/split.h"

#include "base/utf8.h"

#include <stdbool.h>

struct text {
    const uint8_t *classes;
    const uint8_t *base;
    size_t len;
};

/* Stores the character's class and returns its length. An invalid byte counts as one character. */
static inline size_t classify_character(const struct text *t, size_t at, enum letter_class *kind)
{
    const uint8_t *c = t->base + at;
    if (*c < 0x80) {
        *kind = (enum letter_class)t->classes[*c];
        return 1;
    }
    uint32_t point = 0;
    size_t len = utf8_next(bytes_of(c, t->len - at), &point);
    *kind = len > 0 ? (enum letter_class)t->classes[point] : LETTER_NONE;
    return len > 0 ? len : 1;
}

/* Bit masks of character classes. */
enum {
    LETTERS = 1 << LETTER_LOWER | 1 << LETTER_UPPER | 1 << LETTER_PLAIN,
    NUMBERS = 1 << LETTER_NUMBER,
    SPACES = 1 << LETTER_SPACE,
    SYMBOLS = 1 << LETTER_NONE | 1 << LETTER_MARK,
    /* Caseless letters and combining marks count as both uppercase and lowercase. */
    EITHER = 1 << LETTER_PLAIN | 1 << LETTER_MARK,
    UPPERCASE = 1 << LETTER_UPPER | EITHER,
    LOWERCASE = 1 << LETTER_LOWER | EITHER,
};

/* Returns the end of the run of characters in `class_set` that starts at `at`. */
static inline size_t skip_run(const struct text *t, size_t at, uint32_t class_set)
{
    enum letter_class kind;
    while (at < t->len) {
        size_t len = classify_character(t, at, &kind);
        if (!(class_set >> kind & 1))
            break;
        at += len;
    }
    return at;
}

static inline bool is_newline(uint8_t c)
{
    return c == '\r' || c == '\n';
}

/* Returns the length of the contraction ('s, 't, 'm, 'd, 're, 've or 'll) at `at`, or 0. With
 * `ignore_case`, the long s (U+017F) also counts as an s, as in Unicode case folding. */
static size_t match_contraction(const struct text *t, size_t at, bool ignore_case)
{
    const uint8_t *c = t->base + at;
    size_t left = t->len - at;
    uint8_t fold = ignore_case ? 0x20 : 0;
    if (left < 2 || c[0] != '\'')
        return 0;
    uint8_t one = c[1] | fold, two = left > 2 ? c[2] | fold : 0;
    if (one == 's' || one == 't' || one == 'm' || one == 'd')
        return 2;
    if ((one == 'r' && two == 'e') || (one == 'v' && two == 'e') || (one == 'l' && two == 'l'))
        return 3;
    return ignore_case && left > 2 && c[1] == 0xc5 && c[2] == 0xbf ? 3 : 0;
}

/* Returns the end of a whitespace run, leaving its last character for the next word. If `newlines`
 * is set and the run has a newline, the match ends after the last newline. */
static size_t match_whitespace(const struct text *t, size_t at, bool newlines)
{
    enum letter_class kind;
    size_t end = at, last = at, line = at;
    while (end < t->len) {
        size_t len = classify_character(t, end, &kind);
        if (kind != LETTER_SPACE)
            break;
        last = end;
        end += len;
        if (is_newline(t->base[last]))
            line = end;
    }
    if (newlines && line > at)
        return line;
    return end == t->len || last == at ? end : last;
}

static size_t match_digits(const struct text *t, size_t at)
{
    enum letter_class kind;
    for (int i = 0; i < 3 && at < t->len; i++) {
        size_t len = classify_character(t, at, &kind);
        if (kind != LETTER_NUMBER)
            break;
        at += len;
    }
    return at;
}

/* Matches symbols with an optional leading space and trailing newlines. Returns 0 if there are
 * none. */
static size_t match_symbols(const struct text *t, bool slashes)
{
    size_t from = t->base[0] == ' ', end = skip_run(t, from, SYMBOLS);
    if (end == from)
        return 0;
    while (end < t->len && (is_newline(t->base[end]) || (slashes && t->base[end] == '/')))
        end++;
    return end;
}

static size_t split_r50k(const struct text *t)
{
    static const uint32_t kinds[] = {LETTERS, NUMBERS, SYMBOLS};
    size_t end = match_contraction(t, 0, false), from = t->base[0] == ' ';
    for (int i = 0; end == 0 && i < 3; i++) {
        size_t to = skip_run(t, from, kinds[i]);
        end = to > from ? to : 0;
    }
    return end ? end : match_whitespace(t, 0, false);
}

static size_t split_cl100k(const struct text *t)
{
    enum letter_class kind;
    size_t end = match_contraction(t, 0, true);
    if (end)
        return end;
    size_t first = classify_character(t, 0, &kind);
    if (LETTERS >> kind & 1)
        return skip_run(t, first, LETTERS);
    if (kind == LETTER_NUMBER)
        return match_digits(t, 0);
    if (!is_newline(t->base[0]) && (end = skip_run(t, first, LETTERS)) > first)
        return end;
    end = match_symbols(t, false);
    return end ? end : match_whitespace(t, 0, true);
}

/* Matches UPPERCASE* LOWERCASE+ if `needs_lowercase` is set, and otherwise UPPERCASE+ LOWERCASE*.
 * Returns the end of the match, or 0. */
static size_t match_cased_word(const struct text *t, size_t at, bool needs_lowercase)
{
    enum letter_class kind;
    size_t end = at, either = 0;
    while (end < t->len) {
        size_t len = classify_character(t, end, &kind);
        if (!(UPPERCASE >> kind & 1))
            break;
        end += len;
        if (EITHER >> kind & 1)
            either = end;
    }
    size_t to = skip_run(t, end, LOWERCASE);
    if (needs_lowercase)
        return to > end ? to : either;
    return end > at ? to : 0;
}

static size_t split_o200k(const struct text *t)
{
    enum letter_class kind;
    size_t first = classify_character(t, 0, &kind), end = 0;
    bool sign = !is_newline(t->base[0]) && !((LETTERS | NUMBERS) >> kind & 1);
    for (int needs_lowercase = 1; end == 0 && needs_lowercase >= 0; needs_lowercase--) {
        end = sign ? match_cased_word(t, first, needs_lowercase) : 0;
        end = end ? end : match_cased_word(t, 0, needs_lowercase);
    }
    if (end)
        return end + (end < t->len ? match_contraction(t, end, true) : 0);
    if (kind == LETTER_NUMBER)
        return match_digits(t, 0);
    end = match_symbols(t, true);
    return end ? end : match_whitespace(t, 0, true);
}

size_t split_next_word(enum split rule, const uint8_t *classes, struct bytes text)
{
    struct text t = {classes, text.base, text.len};
    return rule == SPLIT_R50K     ? split_r50k(&t)
           : rule == SPLIT_CL100K ? split_cl100k(&t)
                                  : split_o200k(&t);
}
