#include "lab/text/readings.h"

#include "base/must.h"
#include "viewers/filter.h"

#include <stdlib.h>
#include <string.h>

enum { TALLIES_MAX = 128 };

struct tally {
    char *pattern;
    uint64_t from, next, count;
    uint64_t events[MEASURED_EVENTS_MAX]; /* The first matches. */
};

struct reading_run {
    const char *name;
    struct measured value;
    uint64_t range_end;
};

static uint64_t named_event_ordinal(void *ctx, const char *name)
{
    const struct readings *all = ctx;
    const struct binding *b = bindings_find(all->bindings, name);
    return b ? b->ordinal : 0;
}

static struct tally *find_tally(struct readings *all, const char *pattern, uint64_t from,
                                uint64_t to)
{
    if (!all->tallies)
        all->tallies = must_alloc(TALLIES_MAX, sizeof *all->tallies);
    for (struct tally *t = all->tallies; t < all->tallies + TALLIES_MAX && t->pattern; t++)
        if (t->from == from && (t->next == from || t->next - 1 <= to) &&
            strcmp(t->pattern, pattern) == 0)
            return t;
    struct tally *oldest = &all->tallies[all->n_tallies++ % TALLIES_MAX];
    free(oldest->pattern);
    *oldest = (struct tally){.pattern = must_copy(pattern), .from = from, .next = from};
    return oldest;
}

static uint64_t count_matching_events(void *ctx, const char *pattern, uint64_t from, uint64_t to,
                                      uint64_t events[MEASURED_EVENTS_MAX])
{
    struct readings *all = ctx;
    struct timeline *t = all->timeline;
    char why[200];
    struct tally *tally = find_tally(all, pattern, from, to);
    struct entry entry;
    struct filter *f = filter_new(t, pattern, NULL, 0, why, sizeof why);
    for (; f && tally->next <= to && tally->next <= timeline_newest(t); tally->next++)
        if (timeline_get(t, tally->next, &entry) && filter_passes(f, &entry)) {
            if (tally->count < MEASURED_EVENTS_MAX)
                tally->events[tally->count] = tally->next;
            tally->count++;
        }
    filter_free(f);
    memcpy(events, tally->events, sizeof tally->events);
    return tally->count;
}

static const struct reading_run *find_reading(const struct readings *all, const char *name)
{
    for (size_t i = 0; i < all->n; i++)
        if (strcmp(all->taken[i].name, name) == 0)
            return &all->taken[i];
    return NULL;
}

static bool get_reading_value(void *ctx, const char *name, struct measured *into)
{
    const struct reading_run *r = find_reading(ctx, name);
    if (r)
        *into = r->value;
    return r != NULL;
}

void readings_measure(struct readings *all, const char *measure, uint64_t from, uint64_t to,
                      struct measured *into)
{
    struct buf text = {0};
    struct measure_source source = {.timeline = all->timeline,
                                    .from = from,
                                    .to = to,
                                    .named = named_event_ordinal,
                                    .matching = count_matching_events,
                                    .reading = get_reading_value,
                                    .ctx = all};
    *into = (struct measured){.unit = ""};
    if (bindings_fill(all->bindings, measure, &text, into->sentence, sizeof into->sentence))
        measure_take((const char *)text.base, &source, into);
    buf_free(&text);
}

static void store_reading(struct readings *all, const Orrery__Reading *r, const struct measured *m,
                          uint64_t range_end)
{
    struct reading_run *kept = (struct reading_run *)(uintptr_t)find_reading(all, r->as);
    struct entry first = {0};
    if (!kept) {
        all->taken = must_grow(all->taken, all->n, all->n + 1, sizeof *all->taken);
        kept = &all->taken[all->n++];
    }
    *kept = (struct reading_run){r->as, *m, range_end};
    enum number_unit unit = number_unit_named(m->unit);
    if (unit == NUMBER_PLAIN && strncmp(r->measure, "field ", 6) == 0)
        /* If the measurement reads an event's field, infer the unit from the suffix of the field's
         * name, such as "_ns". */
        unit = number_unit_for_field(r->measure);
    if (m->n_events && !timeline_get(all->timeline, m->events[0], &first))
        first = (struct entry){0};
    bindings_value(all->bindings, r->as, m->value, unit, &first);
}

/* Cites the events that start and end the measured range as the evidence for a measurement that
 * matched no events. */
static void use_range_ends_as_evidence(const struct readings *all, const Orrery__Reading *r,
                                       struct measured *m)
{
    const char *const ends[] = {r->from, r->to};
    for (size_t i = 0; i < 2; i++) {
        const struct binding *b = *ends[i] ? bindings_find(all->bindings, ends[i]) : NULL;
        if (b && b->ordinal)
            m->events[m->n_events++] = b->ordinal;
    }
}

void readings_record(struct readings *all, Orrery__Reading *const *readings, size_t n,
                     uint64_t first, uint64_t last)
{
    for (size_t i = 0; i < n; i++) {
        const Orrery__Reading *r = readings[i];
        uint64_t from = *r->from ? named_event_ordinal(all, r->from) : first;
        uint64_t to = *r->to ? named_event_ordinal(all, r->to) : last;
        struct measured m = {0};
        if (from && to)
            readings_measure(all, r->measure, from, to, &m);
        if (m.known && m.n_events == 0)
            use_range_ends_as_evidence(all, r, &m);
        if (m.known)
            store_reading(all, r, &m, to);
    }
}

uint64_t readings_range_end(const struct readings *all, const char *name)
{
    const struct reading_run *r = find_reading(all, name);
    return r ? r->range_end : 0;
}

void readings_free(struct readings *all)
{
    for (size_t i = 0; all->tallies && i < TALLIES_MAX; i++)
        free(all->tallies[i].pattern);
    free(all->tallies);
    free(all->taken);
}
