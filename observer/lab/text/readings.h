/* Named measurements of a run, which captions, comparisons and other measures can refer to. */
#ifndef ORRERY_LAB_READINGS_H
#define ORRERY_LAB_READINGS_H

#include "check/measure.h"
#include "lab.pb-c.h"
#include "lab/text/bindings.h"

struct readings {
    struct bindings *bindings;
    struct timeline *timeline;
    struct reading_run *taken;
    size_t n;
    /* A sandbox measures a running attempt many times, so a count resumes where it stopped. */
    struct tally *tallies;
    size_t n_tallies; /* How many have been started. The oldest ones are overwritten. */
};

/* Evaluates `measure` over the events numbered `from` to `to`. On failure, `into->sentence` gives
 * the reason. */
void readings_measure(struct readings *all, const char *measure, uint64_t from, uint64_t to,
                      struct measured *into);
/* Measures each reading and stores its value under the reading's name. By default, a reading covers
 * the events numbered `first` to `last`. */
void readings_record(struct readings *all, Orrery__Reading *const *readings, size_t n,
                     uint64_t first, uint64_t last);
/* Returns the last event of the range that the reading covers, or 0 if there is no such reading. */
uint64_t readings_range_end(const struct readings *all, const char *name);
void readings_free(struct readings *all);

#endif
