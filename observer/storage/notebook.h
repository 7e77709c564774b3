/* What one predicted, and what was measured: kept over runs in STATE/notebook, a line for each
 * entry: [CRC-32C in hex, space, a packed NotebookEntry in base64]. Only ever appended to; a line
 * that makes no sense (torn, or changed by others) is passed over. */
#ifndef ORRERY_STORAGE_NOTEBOOK_H
#define ORRERY_STORAGE_NOTEBOOK_H

#include "session.pb-c.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

enum { NOTEBOOK_LINE_MAX = 1 << 20 };

/* Oldest first. A notebook that is not there is empty. Free with
 * orrery__notebook__free_unpacked(). */
Orrery__Notebook *notebook_read(const char *path);
/* From now on, notebook_read() calls `report` with the first line that it had to skip. */
void notebook_on_damage(void (*report)(const char *path, size_t line));
/* Both add to a notebook that notebook_read() returned. The first closes the stream, which may be
 * NULL. The second takes ownership of the entry. */
void notebook_read_stream(Orrery__Notebook *book, FILE *in);
void notebook_keep(Orrery__Notebook *book, Orrery__NotebookEntry *entry);
void notebook_keep_copy(Orrery__Notebook *book, const Orrery__NotebookEntry *entry);
/* Counts through the predictions and then through the attempts. */
static inline const Orrery__NotebookEntry *notebook_at(const Orrery__Notebook *book, size_t i)
{
    return i < book->n_entries ? book->entries[i] : book->attempts[i - book->n_entries];
}
/* Returns whether the entry fits on a line. */
bool notebook_accepts(const Orrery__NotebookEntry *entry);
/* False and a sentence when it cannot be written. */
bool notebook_add(const char *path, const Orrery__NotebookEntry *entry, char *why, size_t why_size);
/* The notebook as a file for somebody else, without this machine's paths. To be freed. */
char *notebook_text(const Orrery__Notebook *book);
/* Copies the entries of `other` that `book` lacks. Their recordings are on another machine, so only
 * the files' names are kept. */
void notebook_merge(Orrery__Notebook *book, const Orrery__Notebook *other);
/* Does the same to the notebook at `path`, and counts the new entries. False as above. */
bool notebook_join(const char *path, const Orrery__Notebook *other, size_t *added, char *why,
                   size_t why_size);

#endif
