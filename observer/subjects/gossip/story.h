/* What the story of SWIM (story.c) and its verdict (story_verdict.c) know about a run. A set of
 * nodes is a bit mask, as in story_names(). */
#ifndef ORRERY_SUBJECTS_GOSSIP_STORY_H
#define ORRERY_SUBJECTS_GOSSIP_STORY_H

#include "gossip.pb-c.h"
#include "sim/edit/story.h"

/* Every node's membership list at one moment. */
struct swim_lists {
    uint32_t alive[FIGURE_LANES_MAX + 1];
    uint32_t suspected[FIGURE_LANES_MAX + 1];
    bool has_left[FIGURE_LANES_MAX + 1];
    double latest_event[FIGURE_LANES_MAX + 1];
};

#define SWIM_EACH_NODE(run, node)                                                                  \
    for (uint32_t node = 1; (node) <= (run)->figure->n_lanes; (node)++)

void swim_lists_start(struct swim_lists *lists, const struct story_run *run);
/* Returns true if this is the node's first event since it restarted, which resets its list. */
bool swim_lists_apply(struct swim_lists *lists, const struct story_run *run,
                      const struct story_event *e);
/* Returns the members that this node lists as neither alive nor suspected. */
uint32_t swim_removed_by(const struct swim_lists *lists, const struct story_run *run,
                         uint32_t node);
/* Returns whether this event lists a member as dead although its process will still answer. */
bool swim_is_false_death(const struct story_run *run, const struct story_event *e);

/* Concludes the story. Returns the member that the verdict is about, which the picture follows. */
uint32_t swim_conclude(struct story_run *run);

#endif
