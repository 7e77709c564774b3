/* Builds the attention module's events from the latest forward pass. */
#ifndef ORRERY_ML_ATTENTION_EVENTS_H
#define ORRERY_ML_ATTENTION_EVENTS_H

#include "attention.pb-c.h"
#include "core/core.h"
#include "ml/attention/trainer.h"
#include "ml/attention/words.h"

/* A model, its settings and its activations for the current text. */
struct reading {
    const Attention__Settings *settings;
    const struct transformer *net;
    const struct text *text;
    const struct pass *pass;
    uint64_t step;
};

/* The functions below take layers, heads and positions numbered from 0. The events that they emit
 * number them from 1. */
void emit_prompt(const struct reading *r, struct out *out);
void emit_input_token(const struct reading *r, uint32_t position, struct out *out);
void emit_attention_score(const struct reading *r, uint32_t layer, uint32_t head, uint32_t from,
                          uint32_t to, struct out *out);
void emit_attention_weights(const struct reading *r, uint32_t layer, uint32_t head, uint32_t from,
                            struct out *out);
/* Emits the next-token distribution and returns the most likely token. */
uint32_t emit_prediction(const struct reading *r, struct out *out);
void emit_head_vectors(const struct reading *r, uint32_t layer, struct out *out);
void emit_copy_analysis(const struct reading *r, struct out *out);
void emit_generated_token(const struct reading *r, uint32_t position, double share,
                          struct out *out);
void emit_training_step(const struct reading *r, const struct score *s, struct out *out);
void emit_test_accuracy(const struct score *s, struct out *out);
/* Emits data for the gradient check. Call it right after the first example of a batch. */
void emit_gradient_sample(const struct reading *r, const struct trainer *t, struct out *out);
void emit_attention_view(const struct reading *r, const struct score *s, uint64_t until,
                         struct out *out);

#endif
