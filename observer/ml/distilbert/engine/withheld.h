/* The model learned from unfiltered text, so it sometimes guesses a slur or a sexual insult. Orrery
 * shows such a token as "withheld". scripts/derive_distilbert.py makes the list. */
#ifndef ORRERY_ML_DISTILBERT_WITHHELD_H
#define ORRERY_ML_DISTILBERT_WITHHELD_H

#include <stdbool.h>
#include <stdint.h>

bool token_is_withheld(uint32_t id);

#endif
