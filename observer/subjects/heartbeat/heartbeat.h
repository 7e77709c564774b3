/* Declares the invariant checker, experiments and display settings for the heartbeat protocol.
 * subject.c registers them with the observer. */
#ifndef ORRERY_SUBJECTS_HEARTBEAT_H
#define ORRERY_SUBJECTS_HEARTBEAT_H

#include "check/measure_inner.h"
#include "registry/subject.h"
#include "timeline/why/reason.h"

struct figure_options;

extern const struct detector heartbeat_detector;
extern const struct narrator heartbeat_narrator;
extern const struct story heartbeat_story;
extern const struct checker heartbeat_checker;
extern const struct wording heartbeat_wording;
extern const struct preset heartbeat_preset;
extern const struct reason heartbeat_reasons[];
extern const struct measure heartbeat_measures[];
void heartbeat_generate_trial(struct trial *t, struct random *r);
int figure_heartbeat(const struct figure_options *options);

#endif
