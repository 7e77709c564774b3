/* What a run measured: numbers that no single event tells. A measure is a name with arguments,
 * `detection of=n3 by=first`; `orrery labs reference` lists them. Its value comes with the events
 * that show it. Each is taken over a span of the timeline; those of writes over the whole life.
 * Events may come from a hostile recording. */
#ifndef ORRERY_CHECK_MEASURE_H
#define ORRERY_CHECK_MEASURE_H

#include "timeline/timeline.h"

enum { MEASURED_EVENTS_MAX = 8, MEASURE_TEXT_MAX = 600 };

struct measured {
    bool known;
    double value;
    const char *unit;  /* "ms", "%", or "": a number of things. */
    uint32_t n_events; /* Ordinals, those it rests on most. */
    uint64_t events[MEASURED_EVENTS_MAX];
    char sentence[320]; /* What was measured; or, where nothing is known, why. */
};

struct measure_source {
    struct timeline *timeline;
    uint64_t from; /* Ordinals. */
    uint64_t to;
    /* The ordinal of an event by its name; 0: there is none. NULL: no names. */
    uint64_t (*named)(void *ctx, const char *name);
    /* How many events from `from` to `to` match; the first of them are in events. NULL: no
     * patterns.
     */
    uint64_t (*matching)(void *ctx, const char *pattern, uint64_t from, uint64_t to,
                         uint64_t events[MEASURED_EVENTS_MAX]);
    /* What was measured by that name; false: nothing. NULL: nothing was. */
    bool (*reading)(void *ctx, const char *name, struct measured *into);
    /* Receives each observation of a measure that consists of many, such as the detection time of
     * one crash at one node. The value is INFINITY if what was awaited never happened, and
     * `ordinal` is the event that shows it. May be NULL. */
    void (*sample)(void *ctx, double value, uint64_t ordinal);
    void *ctx;
};

/* Whether `text` names a measure with the arguments that it needs; else a sentence. Each argument
 * is told to `each` (which may be NULL) by its kind: 'n' a node, 'e' a name of an event, 'r' of
 * a reading, 'p' a pattern. */
bool measure_read(const char *text,
                  bool (*each)(void *ctx, char kind, const char *value, char *why, size_t why_size),
                  void *ctx, char *why, size_t why_size);
void measure_take(const char *text, const struct measure_source *source, struct measured *into);

/* The measures of a subject, a line each; NULL: those that suit any run. */
struct subject;
void measure_words(const struct subject *of, struct buf *into);

/* A number that the event's body tells, by its field's path; false when it has none. */
bool measure_number(struct timeline *t, const struct entry *e, const char *path, double *value);
/* Appends a text field and a terminator. Characters that cannot be printed are escaped. */
bool measure_text(struct timeline *t, const struct entry *e, const char *path, struct buf *into);

#endif
