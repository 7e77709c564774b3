/* Measures a run of `train` or `continue`, so that a lab can say why it succeeded or failed. */
#ifndef ORRERY_ML_BACKPROPAGATION_SUMMARY_H
#define ORRERY_ML_BACKPROPAGATION_SUMMARY_H

#include "ml/backpropagation/trainer.h"

struct training_summary {
    Backpropagation__Trained event;
    uint64_t last_early_step;
    double lowest_loss;
    double lowest_early_loss; /* The lowest loss in the first two thirds of training. */
    double first_gradients, last_gradients; /* The sums for the first layer and the last layer. */
};

void training_summary_start(struct training_summary *s, const struct trainer *t,
                            struct net *scratch, uint64_t last_step);
/* Call this after an update. */
void training_summary_update(struct training_summary *s, const struct trainer *t,
                             struct net *scratch);
void training_summary_finish(struct training_summary *s, const struct trainer *t,
                             struct net *scratch);

#endif
