/* The comparisons in a sentence's `if` and `check`, such as "{fast} < {slow} and {lost} = 0".
 * The left side is a value in braces, as in a caption. The right side is another such value, or a
 * number with an optional unit. */
#ifndef ORRERY_LAB_COMPARISON_H
#define ORRERY_LAB_COMPARISON_H

#include "lab/text/caption.h"

/* Checks the syntax of a comparison, and returns false and sets `why` if it is wrong. The names in
 * braces are checked separately, by caption_check(). */
bool comparison_validate(const char *text, char *why, size_t why_size);
/* Returns whether the comparison is true. An empty text counts as true, and a comparison with a
 * missing value counts as false. */
bool comparison_holds(const struct caption *c, const char *text);
/* Adds decimal places until the durations that `c` shows agree with the comparison's result, so
 * that a limit of 1400 ms is never missed "after 1.4 s". */
void comparison_raise_precision(struct caption *c, const char *text);

#endif
