/* Trains the transformer to predict the next token, using Adam (Kingma and Ba, 2015, algorithm 1).
 *
 * Each example repeats a random sequence of tokens. The period varies, so attending to a fixed
 * offset does not help. The model must instead find an earlier occurrence of the current token and
 * copy its successor, which is what an induction head does (Olsson et al., 2022). If there is a
 * source text, every second example after `source_after` steps is an excerpt from it. */
#ifndef ORRERY_ML_ATTENTION_TRAINER_H
#define ORRERY_ML_ATTENTION_TRAINER_H

#include "ml/attention/transformer.h"

enum {
    BATCH_SIZE = 16, /* The number of examples per training step. */
    /* The number of examples to train on each time the module wakes up. Together they take about 2
     * ms. */
    PORTION = 8,
    PERIOD_MIN = 5,  /* The minimum length of the sequence that an example repeats, in tokens. */
    PERIOD_MAX = 12, /* The maximum length of the repeated sequence. */
};

/* The metrics for one batch. */
struct score {
    /* Each example repeats one sequence of tokens. `novel` counts the predictions within its first
     * occurrence, and `repeats` counts those within its repetitions. */
    uint32_t novel, repeats;
    uint32_t novel_hits, repeat_hits; /* The number of correct predictions. */
    double novel_loss, repeat_loss;   /* The summed cross-entropy losses. */
    /* Total and correct predictions on the source text. */
    uint32_t source_predictions, source_hits;
    double previous_token; /* The first layer's mean attention to the previous token. */
    /* The last layer's mean attention to the tokens that followed earlier occurrences of the
     * current token. */
    double induction;
};

struct trainer {
    struct transformer net;
    struct random texts, tests;
    /* The source text's tokens. n_source is either 0 or more than TEXT_MAX. */
    const uint8_t *source;
    uint32_t n_source;
    /* The number of training steps before examples from the source text are mixed in. */
    uint64_t source_after;
    bool start_token; /* Examples begin with START_TOKEN, and repeat fragments in any order. */
    double rate;
    uint64_t steps;       /* The number of completed steps. */
    uint32_t batch_index; /* The index of the next example in the batch. */
    struct score score, last;
    struct weights gradient; /* The sum of the gradients of the current batch's examples. */
    /* Adam's moving averages of the gradient and its square. */
    struct weights first_moment, second_moment;
    double beta1_power, beta2_power; /* The betas raised to the step count, for bias correction. */
    struct pass pass;                /* The activations for the latest example. */
};

/* Randomizes the weights and prepares for training. First zero `t` and call transformer_init() on
 * t->net. */
void trainer_init(struct trainer *t, uint64_t seed);
/* Trains on one example. Returns true if that completed a batch and updated the weights. */
bool trainer_train_example(struct trainer *t);

/* A checkpoint holds every weight as a little-endian float. The one that Orrery ships is from a
 * model with two layers, one head and a start token. test_attention.c trains it again to verify it.
 */
enum { CHECKPOINT_STEPS = 360, CHECKPOINT_BYTES = WEIGHTS_MAX * sizeof(float) };
/* Replaces the weights of a trainer that has not trained yet. */
void trainer_load_checkpoint(struct trainer *t, const uint8_t checkpoint[CHECKPOINT_BYTES]);

/* Scores a batch of new examples without updating the weights. */
struct score trainer_evaluate(struct trainer *t);

#endif
