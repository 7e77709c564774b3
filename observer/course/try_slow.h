/* Explains a seed that takes long in real time, which usually means that the program floods the
 * simulator with messages or timers. It only watches, so it cannot change a run or a verdict. */
#ifndef ORRERY_COURSE_TRY_SLOW_H
#define ORRERY_COURSE_TRY_SLOW_H

#include "base/clock.h"
#include "timeline/timeline.h"

enum { SLOW_TYPES_MAX = 16, SLOW_TYPE_SIZE = 48 };

struct slow_seed {
    uint64_t seed;
    uint32_t nodes;
    uint64_t began_ns; /* The now_awake() time at which the seed started. */
    uint64_t advances;
    /* Messages are counted only once the seed has proved slow, so a quick seed pays nothing. */
    bool counting;
    nsec counted_from;          /* In simulated time. */
    uint64_t messages, samples; /* `types` counts only the samples. */
    struct slow_type {
        char name[SLOW_TYPE_SIZE];
        uint64_t count;
    } types[SLOW_TYPES_MAX];
};

/* If `nodes` is 0, the note says nothing about messages. */
void slow_seed_init(struct slow_seed *s, uint64_t seed, uint32_t nodes);
void slow_seed_observe(struct slow_seed *s, const struct entry *e);
/* Call this as the run advances. It prints a note whenever progress_note_is_due(). */
void slow_seed_advance(struct slow_seed *s, nsec simulated);

#endif
