/* Collects samples for percentiles. Values are rounded to four significant digits and counted, so
 * the memory does not grow with the number of samples, and their order does not matter. INFINITY
 * stands for something that never happened, and it ranks above every other value. */
#ifndef ORRERY_CLI_SWEEP_SAMPLES_H
#define ORRERY_CLI_SWEEP_SAMPLES_H

#include <stddef.h>
#include <stdint.h>

struct samples { /* Starts out zeroed. */
    struct sample_count {
        double value;
        uint64_t count;
    } * counts; /* In ascending order of their values. */
    size_t n_counts, room;
    uint64_t n, never;
};

void samples_add(struct samples *s, double value);
/* Returns the smallest sample that at least `percent` of the samples do not exceed, or NAN if there
 * are none. */
double samples_percentile(const struct samples *s, unsigned percent);
double samples_mean(const struct samples *s);
void samples_free(struct samples *s);

#endif
