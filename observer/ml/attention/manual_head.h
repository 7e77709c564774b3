/* An attention head whose query and keys come from the user instead of from training. Its vectors
 * have two entries, so that they can be drawn in a plane. */
#ifndef ORRERY_ML_ATTENTION_MANUAL_HEAD_H
#define ORRERY_ML_ATTENTION_MANUAL_HEAD_H

#include "core/core.h"

/* Handles `attend WINDOW X Y [POSITION X Y]...` for the last of `n_tokens` tokens. The first vector
 * is the query, and omitted keys are zero. Returns an error message, or NULL on success. */
const char *manual_head_attend(const struct input *in, uint32_t n_tokens, struct out *out);

#endif
