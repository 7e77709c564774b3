#include "lab/file/saved_text.h"

#include "history/formats/source.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

struct look_alike {
    const char *letter, *typed;
};

static const struct look_alike spaces[] = {
    {"\u00a0", " "}, {"\u2002", " "}, {"\u2003", " "}, {"\u2007", " "}, {"\u2009", " "},
    {"\u202f", " "}, {"\u3000", " "}, {"\u200b", ""},  {"\ufeff", ""},  {NULL, NULL}};

static const struct look_alike *find_typographic_character(const struct look_alike *table,
                                                           const void *at, size_t left)
{
    if (*(const uint8_t *)at < 0x80)
        return NULL;
    for (; table->letter; table++) {
        size_t n = strlen(table->letter);
        if (n <= left && memcmp(at, table->letter, n) == 0)
            return table;
    }
    return NULL;
}

size_t saved_plain_length(struct bytes text, size_t from)
{
    size_t end = from;
    while (end < text.len && text.base[end] >= ' ' && text.base[end] <= '~')
        end++;
    return end - from;
}

void saved_text_normalize(struct bytes file, struct buf *into)
{
    struct buf converted = {0};
    if (source_from_utf16(file, &converted))
        file = buf_bytes(&converted);
    buf_reserve(into, file.len + 1);
    for (size_t at = 0; at < file.len;) {
        const size_t plain = saved_plain_length(file, at);
        buf_append(into, bytes_of(file.base + at, plain));
        at += plain;
        if (at == file.len)
            break;
        const struct look_alike *l =
            find_typographic_character(spaces, file.base + at, file.len - at);
        /* Trailing spaces are removed, because they would change a folded YAML string. */
        while (strchr("\r\n", file.base[at]) && file.base[at] && into->len > 0 &&
               into->base[into->len - 1] == ' ')
            into->len--;
        buf_append(into, l ? bytes_str(l->typed) : bytes_of(file.base + at, 1));
        at += l ? strlen(l->letter) : 1;
    }
    buf_free(&converted);
}

static const struct look_alike marks[] = {
    {"\u201c", "\""}, {"\u201d", "\""}, {"\u201e", "\""}, {"\u2018", "'"}, {"\u2019", "'"},
    {"\u201a", "'"},  {"\u2013", "-"},  {"\u2212", "-"},  {"\u2014", "-"}, {NULL, NULL}};

static bool is_curly_quote(const char *at)
{
    const struct look_alike *l = find_typographic_character(marks, at, strlen(at));
    return l && *l->typed != '-';
}

bool saved_has_curly_quotes(const char *text)
{
    size_t n = strlen(text);
    return n > 6 && is_curly_quote(text) && is_curly_quote(text + n - 3);
}

void saved_straighten_quotes(char *text, bool caption)
{
    if (!caption && saved_has_curly_quotes(text)) {
        text[strlen(text) - 3] = 0;
        memmove(text, text + 3, strlen(text + 3) + 1);
    }
    char *into = text, before = ' ';
    bool braces = false;
    for (const char *at = text; *at; before = into[-1]) {
        braces = *at == '{' || (braces && *at != '}');
        const struct look_alike *l =
            caption && !braces ? NULL : find_typographic_character(marks, at, strnlen(at, 3));
        if (!l) {
            *into++ = *at++;
            continue;
        }
        at += strlen(l->letter);
        *into++ = *l->typed;
        /* Restore both hyphens of a flag, because word processors turn "--" into an em dash. */
        if (strcmp(l->letter, "\u2014") == 0 && before == ' ' && isalpha((unsigned char)*at))
            *into++ = '-';
    }
    *into = 0;
}

enum { LINE_BYTES = 600 };

static void set_line_and_column(struct bytes text, size_t offset, struct saved_trouble *t)
{
    t->line = t->column = 1;
    for (size_t i = 0; i < offset && i < text.len; i++) {
        bool ends = text.base[i] == '\n' ||
                    (text.base[i] == '\r' && i + 1 < text.len && text.base[i + 1] != '\n');
        t->line += ends;
        t->column = ends ? 1 : t->column + ((text.base[i] & 0xc0) != 0x80);
    }
}

static void explain_encoding_error(struct bytes text, const yaml_parser_t *p,
                                   struct saved_trouble *t)
{
    size_t at = p->problem_offset < text.len ? p->problem_offset : 0;
    bool control = p->problem && strstr(p->problem, "control");
    /* Step back to the invalid byte, because the parser may report a position just past it. */
    while (!control && at > 0 && text.base[at] < 0x80)
        at--;
    set_line_and_column(text, at, t);
    if (control && p->problem_value == 0)
        snprintf(t->sentence, sizeof t->sentence,
                 "the file contains a NUL byte: save the file as UTF-8");
    else if (control)
        snprintf(t->sentence, sizeof t->sentence,
                 "the control character U+%04X is not allowed in a lab: delete it",
                 (unsigned)p->problem_value);
    else
        snprintf(t->sentence, sizeof t->sentence,
                 "the byte 0x%02X is not valid UTF-8: save the file as UTF-8", text.base[at]);
}

/* Copies a line without its line ending. Lines are numbered from 0. */
static void copy_line(struct bytes text, size_t number, char *into, size_t size)
{
    const char *at = (const char *)text.base, *end = at + text.len;
    while (number-- > 0 && at < end) {
        at += strcspn(at, "\r\n");
        at += strncmp(at, "\r\n", 2) == 0 ? 2 : 1;
    }
    snprintf(into, size, "%.*s", at < end ? (int)strcspn(at, "\r\n") : 0, at < end ? at : "");
}

/* Returns the text after the line's list markers and key. */
static const char *find_line_value(const char *line)
{
    const char *at = line + strspn(line, " ");
    while (strncmp(at, "- ", 2) == 0)
        at += 2 + strspn(at + 2, " ");
    size_t key = strspn(at, "abcdefghijklmnopqrstuvwxyz_");
    if (key > 0 && strncmp(at + key, ": ", 2) == 0)
        at += key + 1;
    return at + strspn(at, " ");
}

/* Returns whether text follows the bracket or quote that YAML takes as the end of the value. */
static bool has_text_after_closer(const char *value)
{
    char close = *value == '{' ? '}' : *value == '[' ? ']' : *value;
    const char *end = strchr(value + 1, close);
    end = end ? end + 1 + strspn(end + 1, " ") : "";
    return *end && !strchr("#,}]", *end);
}

static bool has_unclosed_quote(const char *value)
{
    return (*value == '"' || *value == '\'') && !strchr(value + 1, *value);
}

static const char *diagnose_line(const char *line, const char *value, const char *problem)
{
    const char *first = line + strspn(line, " ");
    if (strncmp(first, "```", 3) == 0)
        return "``` is Markdown, not YAML: delete this line";
    if (*first == '\t' || strstr(problem, "tab"))
        return "this line contains a tab: indent with spaces";
    if (*first == '-' && !strchr(" -", first[1]))
        return "a space is missing after the hyphen";
    if (is_curly_quote(value))
        return "YAML does not recognize typographic quotes: write \" or '";
    if (has_unclosed_quote(value))
        return "this quote is not closed";
    if (*value &&
        (strchr("*&!%@`|>", *value) || (strchr("{[\"'", *value) && has_text_after_closer(value))))
        return "put the text in quotes, because it begins with one of { [ * & ! % @ ` | > \" '";
    return strstr(problem, "mapping values") && strstr(value, ": ")
               ? "put the text in quotes, because it contains a colon followed by a space"
               : NULL;
}

/* Returns the zero-based line of the mistake. This may be before the line that the parser reports,
 * for example if a quote was not closed. */
static size_t find_error_line(struct bytes text, const yaml_parser_t *p)
{
    enum { BEFORE = 30 };
    char line[LINE_BYTES];
    const char *context = p->context ? p->context : "";
    size_t at = p->problem_mark.line;
    if (strstr(context, "quoted") || strstr(context, "flow") || strstr(context, "simple key"))
        return p->context_mark.line;
    copy_line(text, at, line, sizeof line);
    if (diagnose_line(line, find_line_value(line), p->problem ? p->problem : ""))
        return at;
    for (size_t before = 1; before <= BEFORE && before <= at; before++) {
        copy_line(text, at - before, line, sizeof line);
        if (has_unclosed_quote(find_line_value(line)))
            return at - before;
    }
    return at;
}

struct saved_trouble saved_trouble(struct bytes text, const yaml_parser_t *p)
{
    struct saved_trouble t;
    char line[LINE_BYTES];
    const char *problem = p->problem ? p->problem : "the text cannot be parsed";
    if (p->error == YAML_READER_ERROR) {
        explain_encoding_error(text, p, &t);
        return t;
    }
    size_t at = find_error_line(text, p);
    copy_line(text, at, line, sizeof line);
    const char *value = find_line_value(line), *why = diagnose_line(line, value, problem);
    t = (struct saved_trouble){(uint32_t)at + 1, (uint32_t)(value - line) + 1, ""};
    if (why)
        snprintf(t.sentence, sizeof t.sentence, "%s", why);
    else if (*value == '{' || *value == '[')
        snprintf(t.sentence, sizeof t.sentence,
                 "invalid YAML: the %c here is not closed, or a comma is missing; if this is text, "
                 "put it in quotes",
                 *value);
    else
        snprintf(t.sentence, sizeof t.sentence,
                 "invalid YAML: %s; check that this line is indented like its neighbors", problem);
    return t;
}
