/* Carries out a learner's action in a design problem, for both the page and the terminal. No state
 * is kept between actions, because the notebook records all of them. */
#ifndef ORRERY_LAB_DESIGN_PLAY_H
#define ORRERY_LAB_DESIGN_PLAY_H

#include "design.pb-c.h"

#define DESIGN_ACTION(name) ORRERY__DESIGN_ASK__ACTION__##name

/* Returns the state after the action, which the caller frees. If the action or a setting is
 * refused, it records nothing, returns NULL and sets `why`. `recording` is a path or NULL. */
Orrery__DesignState *design_play(const char *notebook_path, const Orrery__DesignAsk *ask,
                                 const char *recording, char *why, size_t why_size);

#endif
