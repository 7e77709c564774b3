/* An assignment: the walkthroughs and tasks that a teacher sets, with their points. */
#ifndef ORRERY_CLI_HOMEWORK_H
#define ORRERY_CLI_HOMEWORK_H

#include "grading.pb-c.h"
#include "lab/labs.h"

/* Prints every error and returns NULL if the file is not a valid assignment. */
Orrery__Assignment *homework_read(const struct labs *labs, const char *path);
const char *homework_item_name(const Orrery__AssignmentItem *item);
/* Appends the address of the assignment in the web UI at `site`, which may be empty. */
void homework_link(const Orrery__Assignment *assignment, const char *site, struct buf *into);

#endif
