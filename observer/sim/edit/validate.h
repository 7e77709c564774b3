/* Bounds the work that a figure and a plan can ask for, and rejects what the simulator could not
 * run. The functions return NULL if all is well, and otherwise the reason, which is in the pool.
 */
#ifndef ORRERY_SIM_EDIT_VALIDATE_H
#define ORRERY_SIM_EDIT_VALIDATE_H

#include "sim/edit/plan.h"

const char *figure_validate(const Edit__Figure *figure, struct arena *pool);
/* Checks only the protocols and the lanes, and sets `where` to the part that is at fault. */
const char *figure_validate_cast(const Edit__Figure *figure, struct arena *pool,
                                 const void **where);
/* The figure must be valid. A valid plan keeps the figure's fixed faults, and has only the kinds of
 * faults and requests that the figure offers, so it is fit for grading. */
const char *plan_validate(const Edit__Figure *figure, const Edit__Plan *plan, struct arena *pool);
/* A cut lies below a node's lane, so the last lane cannot have one. */
bool fault_fits_lane(const Edit__Figure *figure, enum fault_kind kind, uint32_t node);

#endif
