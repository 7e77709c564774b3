/* Renders a lab's texts by filling in their placeholders.
 *
 * {killed} links to an event, and {suspected - killed} is the time between two events.
 *
 * {done.replayed} is an event's field, and {done.sizes.0} is a list element. Fields that
 * end in _ns appear as durations, and those that end in _milli are divided by 1,000.
 *
 * {victim} is a captured value or a reading. A node appears under its role.
 *
 * {x as percent}, {x as fraction} and {x as count} give "98.5%", "one 900th" and "153,375".
 *
 * {lost|write|writes} gives "1 write" or "3 writes".
 *
 * **...** marks the key sentence, and [timeout] marks one of the lab's terms. */
#ifndef ORRERY_LAB_CAPTION_H
#define ORRERY_LAB_CAPTION_H

#include "lab.pb-c.h"
#include "lab/text/bindings.h"

struct caption { /* The context in which texts are rendered. */
    const struct bindings *bindings;
    struct timeline *timeline;
    /* The lab, which defines the glossary terms and the nodes' roles. May be NULL. */
    const Orrery__Lab *lab;
    int extra_decimals; /* Durations are shown with this many more decimal places than usual. */
    bool rounds;        /* caption_number() rounds durations in the way that they are shown. */
};

/* Fills in the placeholders in `text` and stores the result in a new array, `*parts`. Returns
 * false, with no parts, if a placeholder has no value. */
bool caption_write(const struct caption *c, const char *text, Orrery__Part ***parts, size_t *n);
void caption_free(Orrery__Part ***parts, size_t *n);
/* Appends the parts as plain text. */
void caption_text(Orrery__Part *const *parts, size_t n, struct buf *into);
/* Fills in the placeholders in `text`. Returns a string that the caller frees, or NULL if a
 * placeholder has no value. */
char *caption_plain(const struct caption *c, const char *text);

/* Evaluates a placeholder's contents, with times in milliseconds. Returns false if it has no
 * value. */
bool caption_number(const struct caption *c, const char *text, size_t len, double *number);

/* Returns the length of the first sentence, including closing asterisks and quotes. An abbreviation
 * such as "e.g." does not end a sentence. */
size_t caption_sentence_length(const char *text);

/* Finds a term by its name or a synonym, ignoring case. Returns NULL if there is none. */
const Orrery__Term *caption_find_term(const Orrery__Lab *lab, const char *text, size_t len);

/* Checks the syntax of the placeholders in `text`, and calls `each` for every {name.field}. `field`
 * is empty for a plain {name}. Returns false and sets `why` if the syntax is invalid or `each`
 * fails. */
bool caption_check(const char *text,
                   bool (*each)(void *ctx, const char *name, const char *field, char *why,
                                size_t why_size),
                   void *ctx, char *why, size_t why_size);
/* Calls `each` for every term in brackets. */
void caption_each_term(const char *text, void (*each)(void *ctx, const char *term, size_t len),
                       void *ctx);

#endif
