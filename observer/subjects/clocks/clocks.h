/* The parts of the observer's description of clocks and leases. */
#ifndef ORRERY_SUBJECTS_CLOCKS_H
#define ORRERY_SUBJECTS_CLOCKS_H

#include "check/check.h"
#include "registry/subject.h"
#include "timeline/why/reason.h"

enum { CLOCKS_NODES_MAX = 8 };

/* Returns whether a client's clock rate differs from the server's by more than the bound. */
static inline bool drift_exceeds(double client_ppm, double server_ppm, double bound_ppm)
{
    const double relative_ppm = (client_ppm - server_ppm) / (1 + server_ppm / 1e6);
    return relative_ppm > bound_ppm || relative_ppm < -bound_ppm;
}

extern const struct excuse clocks_jump_excuse;
extern const struct checker clocks_checker;
extern const struct narrator clocks_narrator;
extern const struct reason clocks_reasons[];
extern const struct wording clocks_wording;
void clocks_generate_trial(struct trial *t, struct random *r);

#endif
