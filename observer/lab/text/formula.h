/* Evaluates the formulas of a design problem, such as "max(3, 4) * 200 < 900 and ring = ring".
 * Variables have already been replaced in the text.
 *
 * From the loosest to the tightest, the operators are `or`, `and`, `not`, the comparisons, + and -,
 * and * and /. The functions are min, max, abs, floor, ceil and round. A comparison gives 1 or 0.
 * Words such as token-bucket can only be compared with = and !=. */
#ifndef ORRERY_LAB_FORMULA_H
#define ORRERY_LAB_FORMULA_H

#include "base/bytes.h"

/* Returns false if the formula is malformed or its value is not a finite number. */
bool formula_evaluate(const char *text, double *value);
/* Returns whether the value is nonzero. An empty formula is true, and an invalid one is false. */
bool formula_holds(const char *text);
/* Replaces each valid $(FORMULA) in a null-terminated text with its value. */
void formula_expand(struct buf *text);

#endif
