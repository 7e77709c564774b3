/* The launcher runs an unchanged Linux program in virtual time, and speaks the step protocol on its
 * behalf. It loads the program into its own process, where a seccomp filter turns the program's
 * system calls into signals. The signal handler carries out each call and then resumes one of the
 * program's threads, which all take turns on a single kernel thread.
 *
 * One invariant holds everywhere: what the program observes depends only on its files, its
 * environment and the steps that it has received. The launcher is not a security boundary.
 *
 * This header describes the imaginary machine that the program sees. */
#ifndef ORRERY_NATIVE_WORLD_H
#define ORRERY_NATIVE_WORLD_H

#include "cluster/native_launcher.h"

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* All times are in nanoseconds. */
#define MICROSECOND INT64_C(1000)
#define MILLISECOND INT64_C(1000000)
#define SECOND      INT64_C(1000000000)
#define NEVER       INT64_MAX

enum { MAIN_STACK_SIZE = 8 << 20, FILES_MAX = 1000, THREADS_MAX = 8192 };

struct world {
    int64_t now;         /* The monotonic clock, which stands still while a thread runs. */
    int64_t wall_offset; /* The wall clock minus the monotonic clock. */
    int64_t started;
    /* The generators are separate, so that drawing a UUID never changes the order of threads. */
    uint64_t data_random, order_random, time_random;
    int pid;
    char executable[PATH_MAX];
    char *main_stack;        /* The lowest address of the first thread's stack. */
    bool probing, debugging; /* See cluster/native_launcher.h. */
};

extern struct world world;

/* Returns the next number of a SplitMix64 generator. */
static inline uint64_t random_next(uint64_t *state)
{
    uint64_t z = *state += 0x9e3779b97f4a7c15;
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
    z = (z ^ z >> 27) * 0x94d049bb133111eb;
    return z ^ z >> 31;
}

static inline void world_fill_random(void *into, size_t size)
{
    for (size_t i = 0; i < size; i++)
        ((uint8_t *)into)[i] = (uint8_t)random_next(&world.data_random);
}

#endif
