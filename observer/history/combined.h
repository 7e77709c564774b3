/* Corrects a judgement with the results of other checks of the same file. */
#ifndef ORRERY_HISTORY_COMBINED_H
#define ORRERY_HISTORY_COMBINED_H

#include "history/consistency.h"

/* If the check of model `c` was inconclusive, but the history violates a weaker model, replaces `j`
 * with that failure. */
void judgement_try_weaker_models(struct judgement *j, struct history *h, enum consistency c,
                                 const struct patience *patience);

/* Forgets the verdict and its evidence, but keeps what was checked and assumed. */
void judgement_withdraw(struct judgement *j);
/* `j` follows the order of a file's lines. Makes it inconclusive unless the order of the file's
 * times gives the same verdict. */
void judgement_require_agreement(struct judgement *j, enum verdict by_times);

#endif
