/* Lists the challenges of a guide's editable runs, without checking or running its figures. */
#ifndef ORRERY_LAB_CHALLENGES_H
#define ORRERY_LAB_CHALLENGES_H

#include "lab/catalog/labs.h"

/* `path` is that of a struct found_lab. Each item has only a kind, a title and a name of the form
 * LAB/FIGURE/NAME. The caller frees the list, which is NULL if the guide shows no figure. */
Orrery__Checklist *challenges_list(const char *path, const char *lab);

#endif
