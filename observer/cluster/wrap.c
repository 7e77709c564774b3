#include "cluster/wrap.h"

#include "base/check.h"
#include "base/lines.h"
#include "cluster/units.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>
#include <wchar.h>

const char *wrap_invocation(void)
{
    static struct buf quoted;
    if (quoted.len == 0) {
        const char *launcher = getenv("ORRERY_COMMAND");
        word_quote(launcher && *launcher ? launcher : "orrery", &quoted);
        buf_append(&quoted, bytes_of("", 1));
    }
    return (const char *)quoted.base;
}

static bool has_at(struct bytes text, size_t at, const char *part)
{
    return at <= text.len && line_starts_with(bytes_of(text.base + at, text.len - at), part);
}

/* Returns where `part` next occurs, or else the length of the text. */
static size_t find_from(struct bytes text, size_t at, const char *part)
{
    while (at < text.len && !has_at(text, at, part))
        at++;
    return at;
}

static size_t skip_spaces(struct bytes text, size_t at)
{
    while (at < text.len && text.base[at] == ' ')
        at++;
    return at;
}

/* Escape sequences for colors take no room, and some characters take two columns. */
static size_t count_columns(struct bytes text)
{
    size_t columns = 0;
    for (size_t at = 0, length; at < text.len; at += length) {
        wchar_t character = 0;
        length = mbrtowc(&character, (const char *)text.base + at, text.len - at, &(mbstate_t){0});
        if (has_at(text, at, "\033[")) {
            length = find_from(text, at, "m") + 1 - at;
        } else if (length == 0 || length > text.len - at) {
            length = 1;
            columns++;
        } else if (wcwidth(character) > 0) {
            columns += (size_t)wcwidth(character);
        }
    }
    return columns;
}

/* Returns the length of the program's name if a command starts at `at`, and otherwise 0. */
static size_t match_program(struct bytes text, size_t at)
{
    const char *name = has_at(text, at, wrap_invocation()) ? wrap_invocation() : "orrery";
    size_t end = at + strlen(name);
    if (!has_at(text, at, name) || end + 1 >= text.len)
        return 0;
    uint8_t next = text.base[end + 1];
    return text.base[end] == ' ' && (islower(next) || next == '-') ? strlen(name) : 0;
}

/* A command without quotes starts a line or a column, or follows a colon or another command. */
static bool may_start_command(struct bytes text, size_t at)
{
    return at < 2 || has_at(text, at - 2, "  ") || has_at(text, at - 2, ": ") ||
           has_at(text, at - 2, "& ");
}

/* Appends the word or the command that starts at `at`, and returns its end. */
static size_t take_unbreakable(struct bytes text, size_t at, struct buf *into)
{
    const char quote[] = {(char)text.base[at], '\0'};
    size_t start = at + (has_at(text, at, "(") ? 1 : 0), end = at;
    size_t program = may_start_command(text, at) ? match_program(text, start) : 0;
    if (program) {
        end = find_from(text, start + program, "  ");
    } else if (has_at(text, start, "'") || *quote == '`') {
        program = match_program(text, ++start);
        end = program ? find_from(text, start + program, *quote == '`' ? "`" : "'") : at;
    }
    end = find_from(text, end, " ");
    if (program) {
        buf_append(into, bytes_of(text.base + at, start - at));
        buf_append(into, bytes_str(wrap_invocation()));
        at = start + program;
    }
    buf_append(into, bytes_of(text.base + at, end - at));
    return end;
}

static void put_wrapped(struct bytes text, size_t column, size_t indent, size_t width,
                        struct buf *into)
{
    struct buf word = {0};
    if (find_from(text, 0, " && ") < text.len) /* The whole line is one shell command. */
        width = SIZE_MAX;
    for (size_t at = 0, end; at < text.len; at = end) {
        size_t start = skip_spaces(text, at);
        buf_clear(&word);
        end = start < text.len ? take_unbreakable(text, start, &word) : start;
        size_t columns = width == SIZE_MAX ? 0 : count_columns(buf_bytes(&word));
        if (columns > 0 && column > indent && column + (start - at) + columns > width) {
            buf_printf(into, "\n%*s", (int)indent, "");
            column = indent;
        } else {
            buf_append(into, bytes_of(text.base + at, start - at));
            column += start - at;
        }
        buf_append(into, buf_bytes(&word));
        column += columns;
    }
    buf_free(&word);
}

static size_t choose_indent(struct bytes line, size_t width)
{
    size_t indent = 0;
    for (size_t at = skip_spaces(line, 0); at < line.len;
         at = skip_spaces(line, find_from(line, at, "  "))) {
        size_t column = count_columns(bytes_of(line.base, at)) + (has_at(line, at, "- ") ? 2 : 0);
        if (column > width / 2)
            break;
        indent = column;
    }
    return indent;
}

void wrap_line(struct bytes line, size_t width, struct buf *into)
{
    put_wrapped(line, 0, width == SIZE_MAX ? 0 : choose_indent(line, width), width, into);
}

void wrap_print_bytes(struct bytes text, size_t at, size_t width)
{
    struct buf lines = {0};
    size_t terminal = wrap_width();
    width = width < terminal ? width : terminal;
    put_wrapped(text, at, at, width > at ? width : SIZE_MAX, &lines);
    buf_printf(&lines, "\n");
    (void)fwrite(lines.base, 1, lines.len, stdout);
    buf_free(&lines);
}

void wrap_print(const char *text, size_t at, size_t width)
{
    wrap_print_bytes(bytes_str(text), at, width);
}

void wrap_printf(const char *format, ...)
{
    char *text;
    va_list args;
    va_start(args, format);
    int length = vasprintf(&text, format, args);
    va_end(args);
    CHECK(length >= 0);
    wrap_print(text, 0, wrap_width());
    free(text);
}

size_t wrap_width_of(int fd)
{
#ifdef TIOCGWINSZ /* WebAssembly has no terminals. */
    struct winsize size;
    if (ioctl(fd, TIOCGWINSZ, &size) == 0 && size.ws_col)
        return size.ws_col;
#endif
    (void)fd;
    return SIZE_MAX;
}

size_t wrap_width(void)
{
    return wrap_width_of(STDOUT_FILENO);
}
