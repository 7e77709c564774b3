/* Reduces a design problem's file to the parts that apply to one situation and one design. */
#ifndef ORRERY_LAB_DESIGN_FILE_H
#define ORRERY_LAB_DESIGN_FILE_H

#include "lab/file/read.h"

/* Checks the definitions of the variables before they are substituted, because a faulty one would
 * cause puzzling errors wherever it is used. Replaces the errors in `file`. */
bool design_check_definitions(struct lab_file *file, char *why, size_t why_size);

/* Reports a $NAME or $(FORMULA) that is still in one of the file's texts as an error. */
void design_check_substituted(struct lab_file *file, const char *text);

/* Returns false and sets `why` if an entry of `invalid`, in a design or in any other tuning task,
 * applies to the chosen settings. Refused settings may cause errors in `file`, so a refusal takes
 * precedence over those. */
bool settings_are_valid(struct lab_file *file, Orrery__Phrase *const *invalid, size_t n, char *why,
                        size_t why_size);

/* Removes every entry whose `if` is false, and reports malformed formulas as errors in `file`.
 * Returns false and sets `why` if the problem refuses the chosen combination of settings. */
bool design_apply_formulas(struct lab_file *file, char *why, size_t why_size);

/* Returns the situation that a variant selects. Both count from 1, and variant 0 gives 1. */
static inline uint32_t design_situation_of(const Orrery__Design *design, uint32_t variant)
{
    return variant && design->n_situations ? 1 + (variant - 1) % (uint32_t)design->n_situations : 1;
}

#endif
