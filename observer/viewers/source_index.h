/* Finds the C functions that produced an event, using the index that observer/ui/scripts/source
 * builds. */
#ifndef ORRERY_VIEWERS_SOURCE_INDEX_H
#define ORRERY_VIEWERS_SOURCE_INDEX_H

#include "source.pb-c.h"
#include "timeline/timeline.h"

struct source_lookup {
    Orrery__Source source; /* The result, which points into the index. */
    Orrery__SourceIndex *index;
    Orrery__SourceSite *saved; /* A place in a user's program, from the recording. */
};

/* Reads the protocol's source index, or returns NULL if this build has none. The caller frees the
 * result. */
Orrery__SourceIndex *source_index_read(const char *protocol);

/* Finds the source locations that could have produced the event. If there are none, the result's
 * note explains why. */
void source_lookup_event(struct source_lookup *lookup, struct timeline *t, const struct entry *e);
void source_lookup_free(struct source_lookup *lookup);

/* Adds the place in a user's program that caused the event to the recording, if one is being
 * written. Exports do not copy it. */
void source_save_program_site(struct timeline *t, uint64_t event, const Orrery__SourceSite *site);

#endif
