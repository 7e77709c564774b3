#include "cluster/wrap.h"

#include "base/check.h"

#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

void wrap_print(const char *text, size_t at, size_t width)
{
    while (width > at && strlen(text) > width - at) {
        size_t n = width - at;
        while (n > 0 && text[n] != ' ')
            n--;
        if (n == 0)
            break;
        printf("%.*s\n%*s", (int)n, text, (int)at, "");
        text += n + 1;
    }
    puts(text);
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

size_t wrap_width(void)
{
#ifdef TIOCGWINSZ /* WebAssembly has no terminals. */
    struct winsize size;
    if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col)
        return size.ws_col;
#endif
    return SIZE_MAX;
}
