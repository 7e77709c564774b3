/* The library for reference solutions. Each argument names a mistake or a design choice. */
#ifndef ORRERY_TESTS_MISTAKE_H
#define ORRERY_TESTS_MISTAKE_H

#include "../../starters/c/orrery.h"

static char **chosen_mistakes;
static int n_chosen_mistakes;

static inline void choose_mistake(int argc, char **argv)
{
    chosen_mistakes = argv + 1;
    n_chosen_mistakes = argc - 1;
}

static inline bool mistake(const char *name)
{
    for (int i = 0; i < n_chosen_mistakes; i++)
        if (strcmp(chosen_mistakes[i], name) == 0)
            return true;
    return false;
}

/* With this mistake, a solution takes a minute of silence from its disk for success. */
static inline void append_to_disk(const char *value, reply_fn *callback, void *context)
{
    if (mistake("disk-timeout"))
        node_rpc("disk", "append", 60000, callback, context, "{\"value\":%s}", value);
    else
        disk_append(value, callback, context);
}
#define disk_append append_to_disk

#endif
