/* The parts of the tide protocol's subject. */
#ifndef ORRERY_SUBJECTS_TIDE_TIDE_H
#define ORRERY_SUBJECTS_TIDE_TIDE_H

#include "registry/subject.h"

extern const struct checker tide_checker;
extern const struct narrator tide_narrator;

#endif
