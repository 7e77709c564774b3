/* Shows a student the milestones of a programming assignment, and the ones that they have reached.
 */
#ifndef ORRERY_CLI_MILESTONES_H
#define ORRERY_CLI_MILESTONES_H

#include "course/assignment.h"
#include "grading.pb-c.h"

/* Returns the recommended share of the points for passing the first `passed` scenarios. */
uint32_t milestones_percent(const struct assignment *a, size_t passed);
/* Appends a table of the recommended milestones, if the assignment has any. */
void milestones_put_recommended(const struct assignment *a, size_t passed, struct buf *into);
/* Prints the points that the notebook's best test earns for the item, and the item's milestones. */
void milestones_print_item(const Orrery__ProblemSetItem *item, int name_width);

#endif
