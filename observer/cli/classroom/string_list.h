/* A growing list of strings. */
#ifndef ORRERY_CLI_STRING_LIST_H
#define ORRERY_CLI_STRING_LIST_H

#include <stddef.h>

#define DIGITS "0123456789"

struct strings {
    char **all;
    size_t n;
};

void strings_add(struct strings *list, const char *text); /* Copies the text. */
void strings_free(struct strings *list);
/* Makes room for one more element in an array of `n`. The capacity doubles at each power of two. */
void *grow_by_one(void *things, size_t n, size_t size);

#endif
