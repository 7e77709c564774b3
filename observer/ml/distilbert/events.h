/* The parts that the module's events have in common. Their memory lasts until the next step. */
#ifndef ORRERY_ML_DISTILBERT_EVENTS_H
#define ORRERY_ML_DISTILBERT_EVENTS_H

#include "distilbert.pb-c.h"
#include "ml/distilbert/engine/wordpiece.h"

void *event_alloc(struct out *out, size_t n, size_t size);
char *event_text(struct out *out, struct bytes text);
Distilbert__Token **event_tokens(struct out *out, const struct token_table *table,
                                 const struct sentence *sentence);
/* An offensive token gets no text. */
Distilbert__Candidate *event_candidate(struct out *out, const struct token_table *table,
                                       uint32_t id, double score);
/* Describes the k tokens with the highest scores. */
Distilbert__Candidate **event_best_candidates(struct out *out, const struct token_table *table,
                                              const double scores[VOCABULARY_SIZE], size_t k);

void emit_rejection(struct out *out, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Emits a rejection and returns true if the sentence is empty or too long. */
bool reject_bad_length(struct out *out, const struct sentence *sentence, uint32_t tokens_max);
/* Emits a rejection and returns true if the sentence has no such position. */
bool reject_bad_position(struct out *out, const struct sentence *sentence, uint32_t position);

#endif
