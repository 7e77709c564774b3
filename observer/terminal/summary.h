/* The summary of an incident, which the terminal shows first. It has the main sentences, and only
 * the messages that those sentences mention. */
#ifndef ORRERY_TERMINAL_SUMMARY_H
#define ORRERY_TERMINAL_SUMMARY_H

#include "incident.pb-c.h"

#include <stdbool.h>

enum { SUMMARY_STEPS_MAX = 6, SUMMARY_MESSAGES_MAX = 64 }; /* The limits in incident.proto. */

struct summary {
    Orrery__Incident incident; /* It points to the members below, and into the whole incident. */
    Orrery__IncidentStep *steps[SUMMARY_STEPS_MAX];
    Orrery__IncidentMessage *messages[SUMMARY_MESSAGES_MAX];
    Orrery__IncidentMessage renumbered[SUMMARY_MESSAGES_MAX];
};

/* Returns false if the incident should be shown whole, in which case `s` must not be used. */
bool summary_init(struct summary *s, const Orrery__Incident *whole);

#endif
