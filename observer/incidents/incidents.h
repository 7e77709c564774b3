/* Turns the events of a run into incidents (proto/incident.proto).
 *
 * The result depends only on the events, not on how often it is requested, so a live run and its
 * recording give the same account. Memory does not grow with the length of the run. narrator.h
 * explains how a protocol contributes its own sentences. */
#ifndef ORRERY_INCIDENTS_INCIDENTS_H
#define ORRERY_INCIDENTS_INCIDENTS_H

#include "incident.pb-c.h"
#include "timeline/timeline.h"

struct tracker;

/* Flags for incidents_new() and incidents_of(). They can be combined. */
enum {
    INCIDENTS_CHECKED = 1, /* Check the invariants, and report each violation as an incident. */
    /* The run is live, so its checks have limits and may fall behind (checking.h). */
    INCIDENTS_LIVE = 2,
    /* The automatic commands come from a walkthrough or a task, and are part of the account. */
    INCIDENTS_SCRIPTED = 4,
    /* The run is a student's task, so never reveal a hidden bug or suggest a solution. */
    INCIDENTS_TASK = 8,
    INCIDENTS_HIDDEN_BUG =
        16, /* The user is looking for a bug, so never say that the system works. */
    /* The automatic commands only set up a lab's sandbox, so their incidents are not listed. */
    INCIDENTS_LAB_SANDBOX = 32,
};

struct tracker *incidents_new(struct timeline *timeline, unsigned flags);
/* Hides the incidents of the first automatic commands, with which a task sets up its cluster. */
void incidents_hide_setup(struct tracker *t, size_t commands);
/* Makes every sentence call the node by its role in a lab, such as "the coordinator". */
void incidents_name_node(struct tracker *t, uint32_t node, const char *name);
/* Keeps viewers from selecting a violation of "checker/invariant", which a lab causes on purpose
 * and explains itself. A checker may notice it much later, during an unrelated action. */
void incidents_expect_violation(struct tracker *t, const char *check);
void incidents_free(struct tracker *t); /* Does nothing if `t` is NULL. */

/* Reads up to `limit` more events, and returns true if none are left. It must not be called from a
 * timeline_follow() callback. */
bool incidents_read(struct tracker *t, uint64_t limit);
/* Adds the violations that can be found only once the run has ended. */
void incidents_finish(struct tracker *t);

/* Returns how many steps the incidents have, not counting background incidents. This is a cheap way
 * to notice a new sentence. */
size_t incidents_count_steps(const struct tracker *t);
/* Returns the changes since `*revision`, or NULL if there are none, and updates `*revision`. Pass
 * revision 0 to get everything. Free the result with orrery__incidents__free_unpacked(). */
Orrery__Incidents *incidents_changes_since(struct tracker *t, uint64_t *revision);

/* Returns only the open outcomes and the condition. Free the result in the same way. */
Orrery__Incidents *incidents_condition(struct tracker *t);

/* Like incidents_of(), for a new tracker, which it frees. */
Orrery__Incidents *incidents_read_recording(struct tracker *t, uint64_t until);
/* Returns a recording's incidents up to the event `until`, or all of them if `until` is 0. */
Orrery__Incidents *incidents_of(struct timeline *timeline, unsigned flags, uint64_t until);

#endif
