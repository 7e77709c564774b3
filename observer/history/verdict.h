/* The result of checking one property, of a history or of a whole run. */
#ifndef ORRERY_HISTORY_VERDICT_H
#define ORRERY_HISTORY_VERDICT_H

enum verdict {
    VERDICT_PROVEN,  /* No violation was found. */
    VERDICT_NOTHING, /* Nothing happened that tests the property. */
    VERDICT_UNKNOWN, /* Evidence is missing, or the search did not finish. */
    VERDICT_REFUTED, /* The property was violated. */
};

enum { FINDING_SENTENCE_MAX = 320 };

#endif
