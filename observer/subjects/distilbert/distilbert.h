/* Declares the checker of the DistilBERT module, which subject.c registers with the observer. */
#ifndef ORRERY_SUBJECTS_DISTILBERT_H
#define ORRERY_SUBJECTS_DISTILBERT_H

#include "registry/subject.h"

extern const struct checker distilbert_checker;

#endif
