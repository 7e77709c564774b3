/* Locates the files that Orrery reads at run time. An installation keeps them in share/orrery, next
 * to its bin folder. A program in a build folder uses those of its checkout. */
#ifndef ORRERY_CLUSTER_INSTALLED_H
#define ORRERY_CLUSTER_INSTALLED_H

#include <stdbool.h>
#include <stddef.h>

/* Writes the absolute path of "labs", "assignments", "starters", "adapters" or "data". In a
 * browser, these folders are at the root. */
void installed_folder(const char *name, char *out, size_t size);
/* Writes the path of the user's folder for downloaded data, which may not exist yet. Returns false
 * if the user has no home folder. */
bool cache_folder(char *out, size_t size);

#endif
