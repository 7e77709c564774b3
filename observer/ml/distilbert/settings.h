/* Validates the module's settings and copies them, because the originals are freed when they
 * change. */
#ifndef ORRERY_ML_DISTILBERT_SETTINGS_H
#define ORRERY_ML_DISTILBERT_SETTINGS_H

#include "distilbert.pb-c.h"
#include "ml/distilbert/engine/weights.h"

enum { TEXT_SIZE = 1001, COMPARED_TEXTS = 3 };

struct positions {
    size_t n;
    uint32_t at[TOKENS_MAX];
};

/* Everything that affects the forward pass over the sentence. */
struct experiment {
    char text[TEXT_SIZE];
    struct positions hide, swap_keys, swap_values;
    uint32_t window, tokens_max;
    uint32_t swap_layer, swap_head; /* They count from 0, and are 0 if nothing is swapped. */
    bool ignores_mask;
};

struct settings {
    struct experiment experiment;
    uint32_t layer, head, query;
    bool if_hidden;
    char compared[COMPARED_TEXTS][TEXT_SIZE];
    struct positions follow;
    bool isolate;
};

void settings_defaults(ProtobufCMessage *message);
bool settings_accept(const ProtobufCMessage *message, char *why, size_t why_size);
/* Copies settings that settings_accept() has accepted. */
void settings_copy(const ProtobufCMessage *message, struct settings *into);
bool experiments_equal(const struct experiment *a, const struct experiment *b);

#endif
