/* Follows one token from each of three texts through the model, and compares their vectors at every
 * stage. The work is done in short steps, and only a text that has changed is read again. */
#ifndef ORRERY_ML_DISTILBERT_COMPARER_H
#define ORRERY_ML_DISTILBERT_COMPARER_H

#include "ml/distilbert/engine/transformer.h"
#include "ml/distilbert/engine/wordpiece.h"
#include "ml/distilbert/settings.h"

enum { STAGE_ROW, STAGE_INPUT, STAGE_FIRST_LAYER, STAGES = STAGE_FIRST_LAYER + LAYERS };
enum { NEIGHBORS = 4 };

struct embedded_text {
    char text[TEXT_SIZE];
    bool isolated;
    struct sentence sentence;
    bool has_vectors;
    float vectors[TOKENS_MAX][STAGES][WIDTH];
    size_t followed;
    bool has_neighbors;
    uint32_t neighbors[NEIGHBORS];
    double neighbor_similarities[NEIGHBORS];
};

struct comparer {
    const struct weights *weights;
    const struct settings *settings;
    bool busy;
    struct embedded_text texts[COMPARED_TEXTS + 1]; /* The last one is the baseline. */
    struct embedded_text *reading;                  /* The text that `pass` runs, or NULL. */
    struct pass pass;
    double similarities[VOCABULARY_SIZE];
};

/* Call this whenever the settings change. */
void comparer_apply_settings(struct comparer *c, struct out *out);
/* Does half of a layer's work for at most `tokens` tokens, or searches the table once. */
void comparer_step(struct comparer *c, size_t tokens, struct out *out);

#endif
