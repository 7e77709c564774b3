/* Declares the invariant checker, experiments and display settings for the gossip protocol.
 * subject.c registers them with the observer. */
#ifndef ORRERY_SUBJECTS_GOSSIP_H
#define ORRERY_SUBJECTS_GOSSIP_H

#include "check/measure_inner.h"
#include "registry/subject.h"
#include "timeline/why/reason.h"

struct figure_options;

extern const struct detector gossip_detector;
extern const struct narrator gossip_narrator;
extern const struct checker gossip_checker;
extern const struct story gossip_story;
extern const struct wording gossip_wording;
extern const struct preset gossip_preset;
extern const struct reason gossip_reasons[];
extern const struct measure gossip_measures[];
void gossip_generate_trial(struct trial *t, struct random *r);
int figure_gossip(const struct figure_options *options);

#endif
