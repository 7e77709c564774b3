/* The parts of the observer's description of transaction isolation. */
#ifndef ORRERY_SUBJECTS_ISOLATION_H
#define ORRERY_SUBJECTS_ISOLATION_H

#include "registry/subject.h"

extern const struct checker isolation_checker;
extern const struct narrator isolation_narrator;
extern const struct wording isolation_wording;
/* Appends a list such as "T1, T2 and T3". */
void isolation_put_transactions(const uint32_t *ids, size_t n, struct buf *into);
void isolation_generate_trial(struct trial *t, struct random *r);

#endif
