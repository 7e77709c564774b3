/* Formats text for a terminal. Lines break between words, but never inside an Orrery command, and
 * each command starts with the word that starts Orrery, so the user can paste it. */
#ifndef ORRERY_CLUSTER_WRAP_H
#define ORRERY_CLUSTER_WRAP_H

#include "base/bytes.h"

#include <stddef.h>

/* Returns how the user starts Orrery, quoted for a shell. It is "orrery" unless the launcher of a
 * source checkout has put its own path in ORRERY_COMMAND. */
const char *wrap_invocation(void);

/* Appends a line that has no newline. If it is wider than `width`, it continues below its last
 * column, which is the text after two or more spaces, or below the text of a list item. */
void wrap_line(struct bytes line, size_t width, struct buf *into);
/* Prints `text` and a newline on stdout, at most as wide as `width` and the terminal. The cursor
 * must be in column `at`, and later lines are indented to that column. */
void wrap_print(const char *text, size_t at, size_t width);
void wrap_print_bytes(struct bytes text, size_t at, size_t width);
/* Prints a paragraph at the terminal's width. */
void wrap_printf(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Return the terminal's width, or SIZE_MAX if the output is redirected, because scripts need whole
 * lines. The first one measures stdout. */
size_t wrap_width(void);
size_t wrap_width_of(int fd);

#endif
