/* What the files of the measures share: how one reads its span of the timeline, and says its
 * result. */
#ifndef ORRERY_CHECK_MEASURE_INNER_H
#define ORRERY_CHECK_MEASURE_INNER_H

#include "check/measure.h"

enum { ARGS_MAX = 4 };

struct taking;

struct arg_rule {
    const char *name;
    /* n node, w node or first or all, o one of `words`, e event's name, r reading's, p pattern, l
     * nodes, t text */
    char kind;
    bool required;
    const char *const *words; /* Up to NULL; of others NULL. */
};

struct measure {
    const char *name;
    const char *unit;
    struct arg_rule args[ARGS_MAX + 1];
    void (*take)(struct taking *t);
    enum {
        OF_WHAT_IS,
        OF_THE_SPAN,
        OF_THE_LIFE
    } rests;          /* What is missing there would change it. */
    const char *says; /* What it is, for who writes a lab. */
};

struct taking {
    const char *args[ARGS_MAX]; /* As in the rule's list; NULL: not given. */
    const struct measure_source *source;
    struct measured *into;
};

/* The result: nothing is known, and why; or a value, and a sentence. */
void taking_unknown(struct taking *t, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void taking_is(struct taking *t, double value, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void taking_shows(struct taking *t, uint64_t ordinal); /* An event that it rests on. */
/* Reports one of the observations that make up the measure to measure_source.sample. */
void taking_sample(struct taking *t, double value, uint64_t ordinal);

/* The next entry of the span that is there; `*at`, from taking_first() on, is behind it then. */
uint64_t taking_first(const struct taking *t);
bool taking_step(const struct taking *t, uint64_t *at, struct entry *e);
bool taking_trace_is(const struct taking *t, const struct entry *e, const char *type);
/* Ends and beginnings of a node's lives, as the observer tells them. */
bool taking_ends(const struct entry *e, uint32_t node, uint32_t *boot);
bool taking_spawns(const struct entry *e, uint32_t node);
bool taking_last_end(const struct taking *t, uint32_t node, struct entry *end, uint32_t *boot);
/* An event by its name; false: it did not happen, which is said. */
bool taking_named(struct taking *t, const char *name, struct entry *e);

uint32_t taking_node(const char *text); /* "n3"; 0: it is none, or NULL. */

#endif
