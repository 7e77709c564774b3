#include "history/combined.h"

#include <string.h>

/* In enum consistency, each of these implies the models after it, up to consistency_weakest(). */
static bool implies_next_models(enum consistency c)
{
    return c <= CONSISTENCY_SEQUENTIAL ||
           (c >= CONSISTENCY_STRICT_SERIALIZABLE && c <= CONSISTENCY_SNAPSHOT_ISOLATION);
}

void judgement_try_weaker_models(struct judgement *j, struct history *h, enum consistency c,
                                 const struct patience *patience)
{
    if (!implies_next_models(c))
        return;
    /* The weakest models are the quickest to check. */
    for (enum consistency weaker = consistency_weakest(c);
         weaker > c && j->verdict == VERDICT_UNKNOWN; weaker--) {
        struct judgement other;
        consistency_judge(h, weaker, patience, &other);
        if (other.verdict == VERDICT_REFUTED) {
            judgement_free(j);
            *j = other;
            judgement_set_verdict(j, VERDICT_REFUTED, "even the weaker model %s fails: %s",
                                  consistency_name(weaker), other.sentence);
        } else {
            judgement_free(&other);
        }
    }
}

void judgement_withdraw(struct judgement *j)
{
    struct judgement open = {.judged = j->judged};
    memcpy(open.assumed, j->assumed, sizeof open.assumed);
    judgement_free(j);
    *j = open;
}

void judgement_require_agreement(struct judgement *j, enum verdict by_times)
{
    const bool passes = j->verdict == VERDICT_PROVEN;
    if (j->verdict == by_times || (!passes && j->verdict != VERDICT_REFUTED))
        return;
    judgement_withdraw(j);
    judgement_set_verdict(j, VERDICT_UNKNOWN,
                          "the history %s in the order of its lines, but %s in the order of its "
                          "times; sort the file by time, or remove the times if they are wrong",
                          passes ? "passes" : "fails",
                          by_times == VERDICT_PROVEN    ? "passes"
                          : by_times == VERDICT_REFUTED ? "fails"
                                                        : "gets no verdict");
}
