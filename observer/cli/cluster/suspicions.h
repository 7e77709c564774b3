/* Prints which nodes noticed each fault, and which of their suspicions were false. */
#ifndef ORRERY_CLI_CLUSTER_SUSPICIONS_H
#define ORRERY_CLI_CLUSTER_SUSPICIONS_H

#include "incident.pb-c.h"

/* Prints nothing if `report` is NULL, or if there has been neither a fault nor a suspicion. */
void suspicions_print(const Orrery__Suspicions *report);
/* Prints the member "suspicions" of a JSON object, after a comma, unless `report` is NULL. */
void suspicions_print_json(const Orrery__Suspicions *report);
/* Reads a finished recording and prints its report, if its protocol is a failure detector. */
void suspicions_print_recorded(const char *path);

#endif
