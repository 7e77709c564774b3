/* Whether transactions keep what a level of isolation promises, as Elle finds it: by circles among
 * those that must come before each other. A history is gone through a fixed number of times,
 * however many clients there were. */
#ifndef ORRERY_HISTORY_TRANSACTIONS_H
#define ORRERY_HISTORY_TRANSACTIONS_H

#include "history/consistency.h"

struct transactions; /* What is known of a history; it lives with it. */
void transactions_free(struct transactions *t);

/* False: what is known does not suffice, and a search may help. */
bool transactions_judge(struct history *h, enum consistency c, struct judgement *into);

#endif
