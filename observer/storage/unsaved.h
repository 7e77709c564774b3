/* Keeps the results that this process could not write to its notebook, as on a full disk.
 *
 * They are written again before the next result, on request, and when the process exits. */
#ifndef ORRERY_STORAGE_UNSAVED_H
#define ORRERY_STORAGE_UNSAVED_H

#include "storage/notebook.h"

/* Like notebook_add(), but keeps a copy of the entry if the write fails. */
bool unsaved_write_or_keep(const char *path, const Orrery__NotebookEntry *entry, char *why,
                           size_t why_size);
/* Returns true if everything has now been written. */
bool unsaved_retry(void);
/* Returns why the latest write failed, or "" if it succeeded. */
const char *unsaved_reason(void);
/* Adds the waiting results to a notebook in memory, so that a hand-in includes them. */
void unsaved_copy_into(Orrery__Notebook *notebook);

#endif
