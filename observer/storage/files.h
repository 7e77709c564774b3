/* Files and folders by their paths, for rooms that know no more of them. */
#ifndef ORRERY_STORAGE_FILES_H
#define ORRERY_STORAGE_FILES_H

#include "base/bytes.h"

#include <stdbool.h>
#include <stddef.h>

bool file_is_there(const char *path); /* And can be read. */
bool folder_is_there(const char *path);

/* All of it, or some more than `max` bytes. False and a sentence; a pipe or a device is no file. */
bool file_read(const char *path, size_t max, struct buf *into, char *why, size_t why_size);
/* Its path without links and "..": two that are equal are one file. */
bool file_resolve(const char *path, char *into, size_t size);

/* False when there is no such folder. */
bool folder_each(const char *path, void (*each)(void *ctx, const char *name), void *ctx);

#endif
