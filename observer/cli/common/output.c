#include "cli/common/output.h"

#include "cluster/wrap.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

static FILE *plain_stdout, *plain_stderr;

/* The stream is line-buffered, so text without a newline is a prompt or a progress line. */
static ssize_t write_formatted(void *cookie, const char *text, size_t size)
{
    FILE *plain = cookie;
    struct buf lines = {0};
    size_t width = wrap_width_of(fileno(plain)), at = 0;
    for (const char *end; (end = memchr(text + at, '\n', size - at));
         at = (size_t)(end - text) + 1) {
        wrap_line(bytes_of(text + at, (size_t)(end - text) - at), width, &lines);
        buf_printf(&lines, "\n");
    }
    buf_append(&lines, bytes_of(text + at, size - at));
    bool written =
        size > 0 && fwrite(lines.base, 1, lines.len, plain) == lines.len && !fflush(plain);
    buf_free(&lines);
    return written ? (ssize_t)size : 0;
}

static FILE *open_formatted(FILE *plain, int buffering)
{
    if (wrap_width_of(fileno(plain)) == SIZE_MAX && strcmp(wrap_invocation(), "orrery") == 0)
        return plain;
    FILE *formatted = fopencookie(plain, "w", (cookie_io_functions_t){.write = write_formatted});
    if (formatted)
        (void)setvbuf(formatted, NULL, buffering, BUFSIZ);
    return formatted ? formatted : plain;
}

static bool is_one_of(const char *word, const char *const *names)
{
    size_t length = strcspn(word, "=");
    while (*names && (strlen(*names) != length || strncmp(word, *names, length) != 0))
        names++;
    return *names != NULL;
}

static bool prints_data(int argc, char **argv)
{
    static const char *const commands[] = {"ask", "completion", "export", "log", NULL};
    static const char *const flags[] = {"--csv", "--gradebook", "--json", "--man", NULL};
    bool data = argc > 1 && is_one_of(argv[1], commands);
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
        if (strcmp(argv[i], "--help") == 0)
            return false;
        data |= is_one_of(argv[i], flags);
    }
    return data;
}

void output_format_for_people(int argc, char **argv)
{
    plain_stdout = stdout;
    plain_stderr = stderr;
    if (!prints_data(argc, argv))
        stdout = open_formatted(stdout, _IOLBF);
    stderr = open_formatted(stderr, _IONBF);
}

void output_restore(void)
{
    stdout = plain_stdout ? plain_stdout : stdout;
    stderr = plain_stderr ? plain_stderr : stderr;
}
