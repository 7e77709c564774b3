/* Shortens the link faults in `orrery status`, so that a partition takes only two lines. */
#ifndef ORRERY_CLI_LINK_SUMMARY_H
#define ORRERY_CLI_LINK_SUMMARY_H

#include "session.pb-c.h"

#include <stdbool.h>

/* Returns whether the summary includes a fault, which it does for text such as "n1 to n4: cut". */
bool link_summary_covers(const char *fault);
/* Prints lines such as "n1-n3 to n4-n6: cut". */
void link_summary_print(const Orrery__Status *status);

#endif
