/* The library for reference solutions. `solution NAME` makes the mistake called NAME. */
#ifndef ORRERY_TESTS_MISTAKE_H
#define ORRERY_TESTS_MISTAKE_H

#include "../../starters/c/orrery.h"

static const char *chosen_mistake = "";

static inline void choose_mistake(int argc, char **argv)
{
    chosen_mistake = argc > 1 ? argv[1] : "";
}

static inline bool mistake(const char *name)
{
    return strcmp(chosen_mistake, name) == 0;
}

#endif
