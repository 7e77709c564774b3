/* Turns the text of a lab file into libyaml's events, and refuses what a lab must not contain. */
#ifndef ORRERY_LAB_YAML_EVENTS_H
#define ORRERY_LAB_YAML_EVENTS_H

#include "lab/file/saved_text.h"

enum yaml_ending {
    YAML_COMPLETE,
    YAML_BROKEN,  /* The events before the syntax error can be read. */
    YAML_REFUSED, /* The text has an anchor, an alias or a tag, or is nested too deeply. */
};

struct yaml_events {
    yaml_event_t *all;
    size_t n;
    enum yaml_ending ending;
    struct saved_trouble trouble; /* Unless the text is complete. */
};

/* The result is valid until the next call. Only the main thread may call this. */
const struct yaml_events *yaml_events_of(struct bytes file);

#endif
