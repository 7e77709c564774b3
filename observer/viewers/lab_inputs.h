/* Stores the inputs that a lab's engine received during a walkthrough, with their times. When the
 * run is replayed, these inputs bring the lab back to the step that it had reached. They are kept
 * in memory and in the recording. */
#ifndef ORRERY_VIEWERS_LAB_INPUTS_H
#define ORRERY_VIEWERS_LAB_INPUTS_H

#include "session.pb-c.h"
#include "timeline/timeline.h"

/* Further inputs are dropped. This is more than a share link holds, so no link lacks any. */
enum { TOLD_MAX = 32768 };

struct lab_inputs {
    Orrery__LabWish *wish; /* The lab and its options, or NULL if there was no walkthrough. */
    Orrery__LabTold **all;
    size_t n;
};

/* These two functions record the inputs of a live run. They copy their messages. */
void lab_inputs_start(struct lab_inputs *inputs, struct timeline *t, const Orrery__LabWish *wish);
void lab_inputs_add(struct lab_inputs *inputs, struct timeline *t, const Orrery__LabTold *input);
/* Loads the inputs from a recording, up to the first one that is missing or damaged. */
void lab_inputs_read(struct lab_inputs *inputs, struct timeline *t);
void lab_inputs_free(struct lab_inputs *inputs);

#endif
