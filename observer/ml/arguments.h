/* Parses the arguments of a command that the user sends to a module with `orrery do`. */
#ifndef ORRERY_ML_ARGUMENTS_H
#define ORRERY_ML_ARGUMENTS_H

#include "core/core.h"

bool arguments_parse_number(struct bytes word, uint32_t *number);
/* Returns false unless the word is a number between -limit and limit. */
bool arguments_parse_decimal(struct bytes word, double limit, double *value);
/* Parses up to `n` arguments into `numbers`. Omitted arguments keep their existing values. Returns
 * false if there are too many arguments or one is not an unsigned 32-bit integer. */
bool arguments_parse_numbers(const struct input *in, uint32_t *numbers, uint32_t n);
/* Joins the command's arguments with spaces. The symbol U+2423 also becomes a space, which lets the
 * user enter a leading space. */
struct bytes arguments_join(const struct input *in, struct out *out);

#endif
