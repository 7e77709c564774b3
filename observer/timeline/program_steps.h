/* Saves the inputs that the simulator gives to a user's program in the recording, and reads them
 * back. They cannot be derived from the events, because most timers leave no event. */
#ifndef ORRERY_TIMELINE_PROGRAM_STEPS_H
#define ORRERY_TIMELINE_PROGRAM_STEPS_H

#include "steps.pb-c.h"
#include "timeline/timeline.h"

/* The limit for all nodes together, before compression. Later steps are not saved. */
enum { PROGRAM_STEPS_MIB_MAX = 64 };

struct program_steps_writer {
    struct buf pending;
    uint64_t last_us, bytes, blobs;
};

/* Fills in step->elapsed_us and adds the step to the recording. */
void program_steps_save(struct timeline *t, uint64_t now_us, Orrery__ProgramStep *step);
void program_steps_flush(struct timeline *t);

/* Calls `each` for every saved step, in order. It stops at the first damaged step. */
void program_steps_read(struct timeline *t,
                        void (*each)(void *ctx, uint64_t now_us, const Orrery__ProgramStep *step),
                        void *ctx);

#endif
