#include "storage/unsaved.h"

#include "base/must.h"

#include <stdlib.h>

static Orrery__Notebook *waiting; /* NULL while everything is saved. */
static char *destination;
static char reason[600];

static void retry_at_exit(void)
{
    (void)unsaved_retry();
}

static void keep(const char *path, const Orrery__NotebookEntry *entry)
{
    if (!destination)
        (void)atexit(retry_at_exit);
    free(destination);
    destination = must_copy(path);
    if (!waiting)
        waiting = notebook_read("");
    notebook_keep_copy(waiting, entry);
}

bool unsaved_write_or_keep(const char *path, const Orrery__NotebookEntry *entry, char *why,
                           size_t why_size)
{
    if (unsaved_retry() && notebook_add(path, entry, reason, sizeof reason))
        return true;
    if (notebook_accepts(entry)) /* An oversized entry would block all later ones. */
        keep(path, entry);
    (void)snprintf(why, why_size, "%s", reason);
    return false;
}

bool unsaved_retry(void)
{
    size_t added;
    /* A merge skips the entries that an earlier attempt wrote before it failed. */
    if (waiting && !notebook_join(destination, waiting, &added, reason, sizeof reason))
        return false;
    orrery__notebook__free_unpacked(waiting, NULL);
    waiting = NULL;
    *reason = 0;
    return true;
}

const char *unsaved_reason(void)
{
    return reason;
}

void unsaved_copy_into(Orrery__Notebook *notebook)
{
    for (size_t i = 0; waiting && i < waiting->n_entries + waiting->n_attempts; i++)
        notebook_keep_copy(notebook, notebook_at(waiting, i));
}
