/* Prints the final result of a headless lab. The main walkthrough and each chapter are separate
 * runs. */
#ifndef ORRERY_CLI_OUTCOME_H
#define ORRERY_CLI_OUTCOME_H

#include "lab/catalog/labs.h"
#include "lab/engine/engine.h"

struct part_result {
    char name[2 * LAB_NAME_MAX]; /* LAB or LAB/CHAPTER. Empty if the part was not played. */
    enum lab_outcome outcome;
    double seconds;
    uint64_t events;
    char sentence[700];
    char recording[4096];
};

/* Prints the results of the lab's `n` parts and returns the exit code. A lab stops at its first
 * failure, so only the last part can have failed. */
int outcome_finish(const struct part_result *parts, size_t n, bool json);

#endif
