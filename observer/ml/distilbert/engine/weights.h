/* The weights of DistilBERT, which are the numbers that it learned in training.
 *
 * `orrery model install` writes three files, which hold a token_table, the lower_weights and the
 * upper_weights in little-endian byte order. The engine reads them in place. There are three
 * because some static web hosts refuse a file over 25 MiB. */
#ifndef ORRERY_ML_DISTILBERT_WEIGHTS_H
#define ORRERY_ML_DISTILBERT_WEIGHTS_H

#include "core/core.h"
#include "ml/distilbert/engine/matrix.h"

enum {
    LAYERS = 6,
    HEADS = 12,
    WIDTH = 768, /* The length of a token's vector. */
    HEAD_WIDTH = WIDTH / HEADS,
    FEED_FORWARD_WIDTH = 3072,
    VOCABULARY_SIZE = 30522,
    VOCABULARY_ROWS = 30528, /* The size rounded up to whole tiles. */
    TOKEN_TEXT_SIZE = 20,
    TOKENS_MAX = MATRIX_INPUTS_MAX, /* This includes the start and end markers. */
    CHARACTER_RANGES = 1568,
    WEIGHT_FILES = 3,
};

/* The storage of a linear layer, which turns `columns` inputs into `rows` outputs. */
#define LINEAR(rows, columns)                                                                      \
    struct {                                                                                       \
        struct tile tiles[(rows) / TILE_ROWS][(columns) / TILE_COLUMNS];                           \
        float bias[rows];                                                                          \
    }

/* Describes a LINEAR as a struct matrix. */
#define MATRIX(linear)                                                                             \
    ((struct matrix){.tiles = (const struct tile *)(linear).tiles,                                 \
                     .bias = (linear).bias,                                                        \
                     .rows = sizeof(linear).bias / sizeof(float),                                  \
                     .columns = sizeof(linear).tiles[0] / sizeof(struct tile) * TILE_COLUMNS})

struct layer_norm {
    float gain[WIDTH], bias[WIDTH];
};

struct layer_weights {
    LINEAR(WIDTH, WIDTH) query, key, value, output;
    struct layer_norm after_attention;
    LINEAR(FEED_FORWARD_WIDTH, WIDTH) expand;
    LINEAR(WIDTH, FEED_FORWARD_WIDTH) contract;
    struct layer_norm after_feed_forward;
};

/* How the tokenizer treats the characters from `first` up to the start of the next range. It has
 * its own table, because a Unicode library's answers depend on the library's version. */
struct character_range {
    uint32_t first;
    enum { LETTER, DROPPED, SPACE, ALONE } kind;
    char plain[8]; /* The lowercase form without accents, or "" if it makes no difference. */
};

struct token_table {
    struct character_range characters[CHARACTER_RANGES];
    /* Each token has one row. The same matrix scores the tokens at the end of a pass. */
    LINEAR(VOCABULARY_ROWS, WIDTH) embeddings;
    float row_lengths[VOCABULARY_SIZE];
    char text[VOCABULARY_SIZE][TOKEN_TEXT_SIZE];
    uint16_t sorted[VOCABULARY_SIZE]; /* The IDs, ordered by their text. */
};

struct lower_weights {
    float positions[TOKENS_MAX][WIDTH];
    struct layer_norm after_embedding;
    struct layer_weights layers[LAYERS / 2];
};

struct upper_weights {
    struct layer_weights layers[LAYERS / 2];
    LINEAR(WIDTH, WIDTH) transform;
    struct layer_norm after_transform;
};

/* The whole model, in the order in which a pass uses it. */
struct weights {
    const struct token_table *tokens;
    const float (*positions)[WIDTH];
    const struct layer_norm *after_embedding;
    const struct layer_weights *layers[LAYERS];
    struct matrix transform;
    const struct layer_norm *after_transform;
};

struct weights weights_join(const struct token_table *tokens, const struct lower_weights *lower,
                            const struct upper_weights *upper);

/* The names of the three files, in the order of their structs, followed by NULL. */
extern const char *const weight_files[WEIGHT_FILES + 1];

/* Points `weights` at the files' contents. Returns NULL, or an error message if a file is missing
 * (NULL) or damaged. */
const char *weights_open(struct weights *weights, const struct core_file *const *files);

#endif
