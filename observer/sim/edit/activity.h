/* Lists the messages and the steps of a run at which a fault is worth trying. They come from the
 * run's events, so they do not depend on what the figure shows. Of a series such as a node's
 * heartbeats, it lists only the first after each change in the cluster. */
#ifndef ORRERY_SIM_EDIT_ACTIVITY_H
#define ORRERY_SIM_EDIT_ACTIVITY_H

#include "sim/edit/story.h"

struct activity {
    const Edit__Arrow **messages;
    struct activity_step {
        uint32_t node;
        double at;
    } * steps;
    size_t n_messages, n_steps;
};

struct activity activity_of(const struct story_run *run);
/* Returns the first whole millisecond after `after` by which the node takes a step, or INFINITY. */
double activity_next_step(const struct activity *a, uint32_t node, double after);

#endif
