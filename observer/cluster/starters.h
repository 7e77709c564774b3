/* Locates the starters folder, which holds the node libraries, the templates of `orrery new` and
 * the launchers that run Node and Python programs in virtual time. */
#ifndef ORRERY_CLUSTER_STARTERS_H
#define ORRERY_CLUSTER_STARTERS_H

#include <stddef.h>

/* Writes the folder's absolute path: the installed copy if there is one, or else the checkout's. */
void starters_folder(char *out, size_t size);

#endif
