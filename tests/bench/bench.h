/* What all benchmarks written in C have in common. */
#ifndef ORRERY_TESTS_BENCH_H
#define ORRERY_TESTS_BENCH_H

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

/* Makes each result appear as soon as it is printed, so that the launcher can show progress. */
static inline void bench_start(void)
{
    (void)setvbuf(stdout, NULL, _IOLBF, 0);
}

/* With `./orrery bench --quick`, a benchmark must finish within a minute. */
static inline bool bench_is_quick(void)
{
    const char *quick = getenv("ORRERY_BENCH_QUICK");
    return quick && *quick;
}

#endif
