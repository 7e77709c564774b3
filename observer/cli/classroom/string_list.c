#include "cli/classroom/string_list.h"

#include "base/must.h"

#include <stdlib.h>

void *grow_by_one(void *things, size_t n, size_t size)
{
    return n & (n - 1) ? things : must_grow(things, n, n ? 2 * n : 1, size);
}

void strings_add(struct strings *list, const char *text)
{
    list->all = grow_by_one(list->all, list->n, sizeof *list->all);
    list->all[list->n++] = must_copy(text);
}

void strings_free(struct strings *list)
{
    for (size_t i = 0; i < list->n; i++)
        free(list->all[i]);
    free(list->all);
    *list = (struct strings){0};
}
