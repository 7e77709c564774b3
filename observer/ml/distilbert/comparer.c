#include "ml/distilbert/comparer.h"

#include "ml/distilbert/engine/vectors.h"
#include "ml/distilbert/events.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

/* The vocabulary lists words by frequency. Lower IDs are single characters or words like "the". */
enum { FIRST_CONTENT_WORD = 2100 };
enum { NUMBERS_SHOWN = 32 };

static const char unrelated_text[] = "Seven purple nurses quietly painted Tuesday";

static bool contains_token(const struct sentence *s, uint32_t id)
{
    for (size_t t = 1; t + 1 < s->n; t++)
        if (s->ids[t] == id)
            return true;
    return false;
}

/* Rates a token as the one to follow. A token that the user chose in another text comes first, then
 * a word that other texts share, and then the longest word. */
static size_t interest(const struct comparer *c, size_t text, size_t position)
{
    const struct sentence *own = &c->texts[text].sentence;
    uint32_t id = own->ids[position];
    size_t rating = own->words[position].end - own->words[position].start;
    for (size_t i = 0; i < COMPARED_TEXTS; i++) {
        const struct sentence *other = &c->texts[i].sentence;
        size_t chosen = c->settings->follow.at[i];
        if (i != text && chosen && other->ids[chosen] == id)
            rating += (size_t)COMPARED_TEXTS * TEXT_SIZE;
        if (i != text && id >= FIRST_CONTENT_WORD && contains_token(other, id))
            rating += TEXT_SIZE;
    }
    return rating;
}

static size_t choose_token(const struct comparer *c, size_t text)
{
    size_t best = 1;
    if (c->settings->follow.at[text])
        return c->settings->follow.at[text];
    for (size_t t = 2; t + 1 < c->texts[text].sentence.n; t++)
        if (interest(c, text, t) > interest(c, text, best))
            best = t;
    return best;
}

static void set_text(struct comparer *c, struct embedded_text *t, const char *text)
{
    if (t->sentence.n && strcmp(t->text, text) == 0 && t->isolated == c->settings->isolate)
        return;
    (void)snprintf(t->text, sizeof t->text, "%s", text);
    t->isolated = c->settings->isolate;
    t->has_vectors = t->has_neighbors = false;
    wordpiece_encode(c->weights->tokens, bytes_str(text), UNDERSCORES_LITERAL, &t->sentence);
    if (c->reading == t)
        c->reading = NULL;
}

void comparer_apply_settings(struct comparer *c, struct out *out)
{
    const struct settings *s = c->settings;
    c->busy = false;
    if (!s->compared[0][0] && !s->compared[1][0] && !s->compared[2][0])
        return;
    for (size_t i = 0; i < COMPARED_TEXTS; i++) {
        set_text(c, &c->texts[i], s->compared[i]);
        if (reject_bad_length(out, &c->texts[i].sentence, s->experiment.tokens_max) ||
            reject_bad_position(out, &c->texts[i].sentence, s->follow.at[i]))
            return;
    }
    set_text(c, &c->texts[COMPARED_TEXTS], unrelated_text);
    for (size_t i = 0; i < COMPARED_TEXTS; i++) {
        size_t followed = choose_token(c, i);
        c->texts[i].has_neighbors &= followed == c->texts[i].followed;
        c->texts[i].followed = followed;
    }
    c->busy = true;
}

static void read_text(struct comparer *c, struct embedded_text *t, size_t tokens)
{
    if (c->reading != t) {
        c->reading = t;
        transformer_start(&c->pass, c->weights, t->sentence.ids, t->sentence.n);
        memset(c->pass.blocked, t->isolated, sizeof c->pass.blocked);
    }
    if (!transformer_step(&c->pass, tokens))
        return;
    for (size_t i = 0; i < t->sentence.n; i++) {
        float(*stages)[WIDTH] = t->vectors[i];
        matrix_get_row(MATRIX(c->weights->tokens->embeddings), t->sentence.ids[i],
                       stages[STAGE_ROW]);
        vector_add(stages[STAGE_ROW], c->weights->positions[i], stages[STAGE_INPUT], WIDTH);
        for (size_t layer = 0; layer < LAYERS; layer++)
            memcpy(stages[STAGE_FIRST_LAYER + layer], c->pass.layers[layer].output[i],
                   sizeof *stages);
    }
    t->has_vectors = true;
    c->reading = NULL;
}

static bool is_plain_word(const char *text)
{
    return !text[strspn(text, "abcdefghijklmnopqrstuvwxyz")];
}

/* Rare symbols and numbers were hardly trained and resemble everything, so a word is compared only
 * with other words. */
static void find_neighbors(struct comparer *c, struct embedded_text *t)
{
    const struct token_table *table = c->weights->tokens;
    uint32_t own = t->sentence.ids[t->followed];
    bool only_words = is_plain_word(table->text[own]);
    struct matrix rows = MATRIX(table->embeddings);
    struct quantized row;
    float dots[VOCABULARY_ROWS];
    rows.bias = NULL;
    matrix_quantize(t->vectors[t->followed][STAGE_ROW], 1, WIDTH, &row);
    matrix_multiply(rows, &row, 1, dots);
    for (uint32_t id = 0; id < VOCABULARY_SIZE; id++) {
        bool skipped = id == own || (only_words && !is_plain_word(table->text[id]));
        c->similarities[id] =
            skipped ? -1 : dots[id] / (table->row_lengths[id] * table->row_lengths[own]);
    }
    vector_top(c->similarities, VOCABULARY_SIZE, t->neighbors, NEIGHBORS);
    for (size_t i = 0; i < NEIGHBORS; i++)
        t->neighbor_similarities[i] = c->similarities[t->neighbors[i]];
    t->has_neighbors = true;
}

static float *first_numbers(struct out *out, const float *vector)
{
    return memcpy(event_alloc(out, NUMBERS_SHOWN, sizeof *vector), vector,
                  NUMBERS_SHOWN * sizeof *vector);
}

static Distilbert__Row *describe_row(struct out *out, const struct token_table *table, uint32_t id)
{
    float numbers[WIDTH];
    Distilbert__Row *row = event_alloc(out, 1, sizeof *row);
    distilbert__row__init(row);
    matrix_get_row(MATRIX(table->embeddings), id, numbers);
    row->token = event_candidate(out, table, id, 0);
    row->numbers = first_numbers(out, numbers);
    row->n_numbers = NUMBERS_SHOWN;
    return row;
}

static Distilbert__Embedding *describe_text(struct comparer *c, size_t text, struct out *out)
{
    const struct token_table *table = c->weights->tokens;
    struct embedded_text *t = &c->texts[text];
    uint32_t own = t->sentence.ids[t->followed];
    Distilbert__Embedding *e = event_alloc(out, 1, sizeof *e);
    distilbert__embedding__init(e);
    e->text = t->text;
    e->tokens = event_tokens(out, table, &t->sentence);
    e->n_tokens = t->sentence.n;
    e->followed = (uint32_t)t->followed;
    e->chosen = c->settings->follow.at[text] != 0;
    e->rows = event_alloc(out, 3, sizeof *e->rows);
    for (uint32_t id = own ? own - 1 : 0; id <= own + 1 && id < VOCABULARY_SIZE; id++)
        e->rows[e->n_rows++] = describe_row(out, table, id);
    e->neighbors = event_alloc(out, NEIGHBORS, sizeof *e->neighbors);
    for (; e->n_neighbors < NEIGHBORS; e->n_neighbors++)
        e->neighbors[e->n_neighbors] = event_candidate(out, table, t->neighbors[e->n_neighbors],
                                                       t->neighbor_similarities[e->n_neighbors]);
    e->n_position = e->n_input = e->n_output = NUMBERS_SHOWN;
    e->position = first_numbers(out, c->weights->positions[t->followed]);
    e->input = t->vectors[t->followed][STAGE_INPUT];
    e->output = t->vectors[t->followed][STAGES - 1];
    return e;
}

/* Identical vectors give exactly 1. */
static double cosine(const float *a, const float *b)
{
    return vector_dot(a, b, WIDTH) /
           sqrt((double)vector_dot(a, a, WIDTH) * (double)vector_dot(b, b, WIDTH));
}

static void emit_comparison(struct comparer *c, struct out *out)
{
    const struct embedded_text *unrelated = &c->texts[COMPARED_TEXTS];
    double c_to_a[STAGES], c_to_b[STAGES], a_to_b[STAGES], baseline[STAGES] = {0};
    Distilbert__Embedding *texts[COMPARED_TEXTS];
    for (size_t stage = 0; stage < STAGES; stage++) {
        const float *vectors[COMPARED_TEXTS];
        for (size_t i = 0; i < COMPARED_TEXTS; i++)
            vectors[i] = c->texts[i].vectors[c->texts[i].followed][stage];
        c_to_a[stage] = cosine(vectors[2], vectors[0]);
        c_to_b[stage] = cosine(vectors[2], vectors[1]);
        a_to_b[stage] = cosine(vectors[0], vectors[1]);
        size_t words = unrelated->sentence.n - 2;
        for (size_t t = 1; t <= words; t++)
            baseline[stage] += cosine(vectors[2], unrelated->vectors[t][stage]) / (double)words;
    }
    for (size_t i = 0; i < COMPARED_TEXTS; i++)
        texts[i] = describe_text(c, i, out);
    Distilbert__Comparison event = DISTILBERT__COMPARISON__INIT;
    event.texts = texts;
    event.n_texts = COMPARED_TEXTS;
    event.isolated = c->settings->isolate;
    event.n_c_to_a = event.n_c_to_b = event.n_a_to_b = event.n_baseline = STAGES;
    event.c_to_a = c_to_a;
    event.c_to_b = c_to_b;
    event.a_to_b = a_to_b;
    event.baseline = baseline;
    event.unrelated = c->texts[COMPARED_TEXTS].text;
    out_trace(out, &event.base);
}

void comparer_step(struct comparer *c, size_t tokens, struct out *out)
{
    for (size_t i = 0; i <= COMPARED_TEXTS; i++) {
        struct embedded_text *t = &c->texts[i];
        if (!t->has_vectors) {
            read_text(c, t, tokens);
            return;
        }
        if (i < COMPARED_TEXTS && !t->has_neighbors) {
            find_neighbors(c, t);
            return;
        }
    }
    emit_comparison(c, out);
    c->busy = false;
}
