/* Names that a lab's clues gave to events and to values in them. In patterns and command lines
 * "$victim" stands for a caught value, "n$victim" for the node; what captions make of them is in
 * lab/text/caption.h. */
#ifndef ORRERY_LAB_BINDINGS_H
#define ORRERY_LAB_BINDINGS_H

#include "lab/text/numbers.h"
#include "timeline/timeline.h"

enum { BINDING_NAME_MAX = 32, BINDINGS_MAX = 256 };

struct binding {
    char name[BINDING_NAME_MAX];
    bool is_event;
    uint64_t ordinal; /* Of the event; of a value: where it was caught. */
    uint64_t mono_ns;
    uint32_t node;
    double value;
    enum number_unit unit; /* Of the value. */
    const char *text;      /* Stands for the value in commands and captions, unless it is NULL. */
    const char *label;     /* Takes precedence over `text` in captions, unless it is NULL. */
    bool quoted;           /* In a command, the text is one word, whatever it contains. */
};

struct bindings {
    struct binding all[BINDINGS_MAX];
    size_t n;
};

size_t binding_name_length(const char *text); /* Of the name that it begins with; 0: none. */
bool binding_name_ok(const char *name);       /* A letter, then letters, digits and _. */
const struct binding *bindings_find(const struct bindings *b, const char *name); /* Or NULL. */
void bindings_event(struct bindings *b, const char *name, const struct entry *e);
void bindings_value(struct bindings *b, const char *name, double value, enum number_unit unit,
                    const struct entry *e);
/* Gives the value `name` a text, which is borrowed. */
void bindings_text(struct bindings *b, const char *name, const char *text, bool quoted);
void bindings_label(struct bindings *b, const char *name, const char *label);

/* "x = peer": splits it; false when it is no such text. */
bool catch_read(const char *text, char name[BINDING_NAME_MAX], char field[64]);
/* Keeps the value; false when the event has no such number. */
bool bindings_catch(struct bindings *b, const char *text, struct timeline *t,
                    const struct entry *e);

/* Replaces each $name; false and a sentence when one is not bound. */
bool bindings_fill(const struct bindings *b, const char *text, struct buf *into, char *why,
                   size_t why_size);
/* Each name behind a $; false as soon as `each` is. */
bool dollars_each(const char *text, bool (*each)(void *ctx, const char *name), void *ctx);

#endif
