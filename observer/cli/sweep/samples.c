#include "cli/sweep/samples.h"

#include "base/must.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static double rounded(double value)
{
    char digits[32];
    (void)snprintf(digits, sizeof digits, "%.3e", value);
    return strtod(digits, NULL);
}

void samples_add(struct samples *s, double value)
{
    size_t low = 0, high = s->n_counts;
    value = rounded(value);
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (s->counts[middle].value < value)
            low = middle + 1;
        else
            high = middle;
    }
    if (low == s->n_counts || s->counts[low].value > value) {
        if (s->n_counts == s->room) {
            s->room = 2 * s->room + 16;
            s->counts = must_grow(s->counts, s->n_counts, s->room, sizeof *s->counts);
        }
        memmove(s->counts + low + 1, s->counts + low, (s->n_counts++ - low) * sizeof *s->counts);
        s->counts[low] = (struct sample_count){value, 0};
    }
    s->counts[low].count++;
    s->n++;
    s->never += isinf(value) != 0;
}

double samples_percentile(const struct samples *s, unsigned percent)
{
    uint64_t seen = 0;
    for (size_t i = 0; i < s->n_counts; i++) {
        seen += s->counts[i].count;
        if (100 * seen >= percent * s->n)
            return s->counts[i].value;
    }
    return NAN;
}

double samples_mean(const struct samples *s)
{
    double sum = 0;
    for (size_t i = 0; i < s->n_counts; i++)
        sum += s->counts[i].value * (double)s->counts[i].count;
    return s->n ? rounded(sum / (double)s->n) : (double)NAN;
}

void samples_free(struct samples *s)
{
    free(s->counts);
    *s = (struct samples){0};
}
