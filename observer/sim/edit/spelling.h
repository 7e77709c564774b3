/* Checks every word of a figure that names something, such as a gesture, a fact or a setting. The
 * engine ignores most unknown words, so a typo could otherwise disable an attack or a challenge. */
#ifndef ORRERY_SIM_EDIT_SPELLING_H
#define ORRERY_SIM_EDIT_SPELLING_H

#include "sim/edit/plan.h"

/* `word` is the figure's own string, whose address identifies its place in the file. */
typedef void spelling_report(void *ctx, const char *word, const char *why);

/* Reports each unknown word. The figure must have passed figure_validate_cast(). */
void spelling_check(const Edit__Figure *figure, struct arena *pool, spelling_report *report,
                    void *ctx);
/* Returns whether a run of this valid figure can have the fact. */
bool spelling_knows_fact(const Edit__Figure *figure, const char *fact, struct arena *pool);

#endif
