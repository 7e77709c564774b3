/* Stores the completed items of the labs' checklists in the notebook.
 *
 * A completion is an attempt whose `lab` and `exercise` both hold the item's ID. Releases without
 * checklists therefore take it for neither a prediction nor a task, and notebook_join() can tell
 * apart two items that were recorded at the same time. */
#ifndef ORRERY_STORAGE_COMPLETIONS_H
#define ORRERY_STORAGE_COMPLETIONS_H

#include "storage/notebook.h"

bool is_completion(const Orrery__NotebookEntry *entry);
/* Returns the student's entry for the item, or NULL. Their own solution wins over Show me, and a
 * solution with moves wins over one without. */
const Orrery__NotebookEntry *completion_find(const Orrery__Notebook *notebook, const char *student,
                                             const char *id);
/* Records a completion for the current student, unless the notebook has one that is as good.
 * Returns false and sets `why` if the notebook cannot be written. */
bool completion_record(const char *path, const Orrery__Completion *completion, const char *title,
                       char *why, size_t why_size);

#endif
