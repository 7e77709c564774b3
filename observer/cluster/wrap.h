/* Prints sentences without breaking a word at the end of a line. */
#ifndef ORRERY_CLUSTER_WRAP_H
#define ORRERY_CLUSTER_WRAP_H

#include <stddef.h>

/* Prints `text` and a newline on stdout. The cursor must be in column `at`, and later lines are
 * indented to that column. */
void wrap_print(const char *text, size_t at, size_t width);
/* Prints a paragraph at the terminal's width. */
void wrap_printf(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Returns the terminal's width, or SIZE_MAX if stdout is redirected, because scripts need whole
 * lines. */
size_t wrap_width(void);

#endif
