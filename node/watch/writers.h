/* Records which node of a run has written a file, created a name or bound an address. The record
 * is a folder, because each real node is watched by another process. */
#ifndef ORRERY_WATCH_WRITERS_H
#define ORRERY_WATCH_WRITERS_H

#include <stdbool.h>
#include <stdint.h>

struct writers {
    const char *folder; /* All nodes of the run share this folder. */
    const char *node;   /* Any text that is unique to this node. */
};

/* Adds this node to the writers of `key`. If it `replaces` the contents, it is the only writer. */
void writers_add(const struct writers *w, uint64_t key, bool replaces);
void writers_clear(const struct writers *w, uint64_t key);
bool writers_exist(const struct writers *w, uint64_t key);
bool writers_include_other(const struct writers *w, uint64_t key);

#endif
