/* Converts the published 32-bit weights to the engine's layout. The inputs have been verified, so
 * an unexpected shape is a bug. */
#include "cli/model/model.h"

#include "base/check.h"
#include "base/must.h"
#include "ml/distilbert/engine/vectors.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <yajl/yajl_tree.h>

const struct character_range model_characters[CHARACTER_RANGES] = {
#include "characters.inc"
};

/* A safetensors file holds the size of its JSON header, the header, and then the tensors. */
struct checkpoint {
    yajl_val header;
    const uint8_t *tensors;
    char prefix[64]; /* It comes before the name of every tensor that is read. */
};

static const uint8_t *find_tensor(const struct checkpoint *c, const char *name, const char *part)
{
    char key[200];
    (void)snprintf(key, sizeof key, "%s%s.%s", c->prefix, name, part);
    yajl_val span =
        yajl_tree_get(c->header, (const char *[]){key, "data_offsets", NULL}, yajl_t_array);
    CHECK(span);
    return c->tensors + YAJL_GET_INTEGER(span->u.array.values[0]);
}

static void read_norm(const struct checkpoint *c, const char *name, struct layer_norm *norm)
{
    memcpy(norm->gain, find_tensor(c, name, "weight"), sizeof norm->gain);
    memcpy(norm->bias, find_tensor(c, name, "bias"), sizeof norm->bias);
}

static void read_matrix(const struct checkpoint *c, const char *name, void *tiles, size_t rows,
                        size_t columns)
{
    const uint8_t *tensor = find_tensor(c, name, "weight");
    float weights[MATRIX_COLUMNS_MAX]; /* The file does not align its numbers. */
    for (size_t row = 0; row < rows; row++) {
        memcpy(weights, tensor + row * columns * sizeof(float), columns * sizeof(float));
        matrix_set_row(tiles, columns, row, weights);
    }
}

#define READ_LINEAR(c, name, linear)                                                               \
    (read_matrix((c), (name), (linear).tiles, MATRIX(linear).rows, MATRIX(linear).columns),        \
     memcpy((linear).bias, find_tensor((c), (name), "bias"), sizeof(linear).bias))

static void read_layer(struct checkpoint *c, int number, struct layer_weights *layer)
{
    (void)snprintf(c->prefix, sizeof c->prefix, "distilbert.transformer.layer.%d.", number);
    READ_LINEAR(c, "attention.q_lin", layer->query);
    READ_LINEAR(c, "attention.k_lin", layer->key);
    READ_LINEAR(c, "attention.v_lin", layer->value);
    READ_LINEAR(c, "attention.out_lin", layer->output);
    read_norm(c, "sa_layer_norm", &layer->after_attention);
    READ_LINEAR(c, "ffn.lin1", layer->expand);
    READ_LINEAR(c, "ffn.lin2", layer->contract);
    read_norm(c, "output_layer_norm", &layer->after_feed_forward);
}

static int compare_tokens(const void *a, const void *b, void *table)
{
    const struct token_table *tokens = table;
    return strcmp(tokens->text[*(const uint16_t *)a], tokens->text[*(const uint16_t *)b]);
}

/* The file has one token on each line. */
static void read_vocabulary(struct bytes file, struct token_table *tokens)
{
    const uint8_t *line = file.base;
    for (size_t id = 0; id < VOCABULARY_SIZE; id++) {
        const uint8_t *end = memchr(line, '\n', (size_t)(file.base + file.len - line));
        CHECK(end && end - line < TOKEN_TEXT_SIZE);
        memcpy(tokens->text[id], line, (size_t)(end - line));
        tokens->sorted[id] = (uint16_t)id;
        line = end + 1;
    }
    qsort_r(tokens->sorted, VOCABULARY_SIZE, sizeof *tokens->sorted, compare_tokens, tokens);
}

void model_pack(struct bytes safetensors, struct bytes vocabulary, struct token_table *tokens,
                struct lower_weights *lower, struct upper_weights *upper)
{
    uint64_t header_size;
    memcpy(&header_size, safetensors.base, sizeof header_size);
    const uint8_t *header = safetensors.base + sizeof header_size;
    char *json = memcpy(must_alloc(header_size + 1, 1), header, header_size);
    struct checkpoint c = {yajl_tree_parse(json, NULL, 0), header + header_size, ""};
    free(json);

    READ_LINEAR(&c, "vocab_transform", upper->transform);
    read_norm(&c, "vocab_layer_norm", &upper->after_transform);
    memcpy(tokens->embeddings.bias, find_tensor(&c, "vocab_projector", "bias"),
           VOCABULARY_SIZE * sizeof(float));

    (void)snprintf(c.prefix, sizeof c.prefix, "distilbert.embeddings.");
    read_matrix(&c, "word_embeddings", tokens->embeddings.tiles, VOCABULARY_SIZE, WIDTH);
    memcpy(lower->positions, find_tensor(&c, "position_embeddings", "weight"),
           sizeof lower->positions);
    read_norm(&c, "LayerNorm", &lower->after_embedding);
    for (size_t id = 0; id < VOCABULARY_SIZE; id++) {
        float row[WIDTH];
        matrix_get_row(MATRIX(tokens->embeddings), id, row);
        tokens->row_lengths[id] = sqrtf(vector_dot(row, row, WIDTH));
    }

    for (int i = 0; i < LAYERS / 2; i++) {
        read_layer(&c, i, &lower->layers[i]);
        read_layer(&c, LAYERS / 2 + i, &upper->layers[i]);
    }
    read_vocabulary(vocabulary, tokens);
    memcpy(tokens->characters, model_characters, sizeof model_characters);
    yajl_tree_free(c.header);
}
