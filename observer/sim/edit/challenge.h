/* Decides whether a plan solves a challenge, by running it. The figure and the plan must be valid.
 * Each function that refutes returns NULL if it cannot, and otherwise the reason. */
#ifndef ORRERY_SIM_EDIT_CHALLENGE_H
#define ORRERY_SIM_EDIT_CHALLENGE_H

#include "sim/edit/plan.h"

/* The one fact that is about the plan's rules instead of its run. */
#define FACT_WITHSTANDS_ATTACK "withstands-attack"

const char *challenge_refute(const Edit__Figure *figure, const Edit__Challenge *challenge,
                             const Edit__Plan *plan, struct arena *pool);
/* The two halves of challenge_refute(). The second applies only to a challenge that requires
 * FACT_WITHSTANDS_ATTACK, and can take seconds. */
const char *challenge_refute_run(const Edit__Figure *figure, const Edit__Challenge *challenge,
                                 const Edit__Plan *plan, struct arena *pool);
const char *challenge_refute_rules(const Edit__Figure *figure, const Edit__Plan *plan,
                                   struct arena *pool);

/* Adds the fact NAME-without-fault to the plan's outcome for each challenge NAME that the plan
 * would solve, if the fault that the challenge names had made any difference. */
void challenge_note_needless_faults(const Edit__Figure *figure, const Edit__Plan *plan,
                                    Edit__Outcome *outcome, struct arena *pool);

#endif
