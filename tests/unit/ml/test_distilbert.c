/* Tests DistilBERT's engine on generated weights. tests/model compares it with the real model. */
#include "unit/support/unit.h"

#include "cli/model/model.h"
#include "ml/distilbert/engine/simd.h"
#include "ml/distilbert/engine/wordpiece.h"
#include "unit/support/generated_weights.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { N = 5 };

static const struct weights *weights;
static struct pass pass;
static double probabilities[VOCABULARY_SIZE];

/* --- A second implementation, in double precision and straight from the formulas --- */

typedef double vectors[N][FEED_FORWARD_WIDTH];

static void plain_linear(struct matrix m, vectors in, vectors out)
{
    float row[FEED_FORWARD_WIDTH];
    for (size_t r = 0; r < m.rows; r++) {
        matrix_get_row(m, r, row);
        for (size_t t = 0; t < N; t++) {
            double sum = m.bias[r];
            for (size_t c = 0; c < m.columns; c++)
                sum += row[c] * in[t][c];
            out[t][r] = sum;
        }
    }
}

static void plain_add_and_normalize(vectors x, vectors change, const struct layer_norm *norm)
{
    for (size_t t = 0; t < N; t++) {
        double mean = 0, square = 0;
        for (size_t i = 0; i < WIDTH; i++) {
            x[t][i] += change[t][i];
            mean += x[t][i] / WIDTH;
            square += x[t][i] * x[t][i] / WIDTH;
        }
        for (size_t i = 0; i < WIDTH; i++)
            x[t][i] = (x[t][i] - mean) / sqrt(square - mean * mean) * norm->gain[i] + norm->bias[i];
    }
}

static size_t swapped(size_t layer, size_t head, const size_t pair[2], size_t token)
{
    if (layer != pass.swap.layer || head != pass.swap.head)
        return token;
    return token == pair[0] ? pair[1] : token == pair[1] ? pair[0] : token;
}

static void plain_attention(size_t layer, vectors q, vectors k, vectors v, vectors out)
{
    for (size_t head = 0; head < HEADS; head++)
        for (size_t t = 0; t < N; t++) {
            double share[N], total = 0;
            size_t from = head * HEAD_WIDTH, to = from + HEAD_WIDTH;
            for (size_t s = 0; s < N; s++) {
                double dot = 0;
                for (size_t i = from; i < to; i++)
                    dot += q[t][i] * k[swapped(layer, head, pass.swap.keys, s)][i];
                share[s] = pass.blocked[t][s] ? 0 : exp(dot / 8);
                total += share[s];
            }
            for (size_t i = from; i < to; i++) {
                out[t][i] = 0;
                for (size_t s = 0; s < N; s++)
                    out[t][i] += share[s] / total * v[swapped(layer, head, pass.swap.values, s)][i];
            }
        }
}

static void every_layer_matches_the_formulas(void **state)
{
    static vectors x, q, k, v, a, b;
    (void)state;
    (void)run_pinned_pass(&pass, weights, WHOLE_PASS, probabilities);
    for (size_t t = 0; t < N; t++)
        for (size_t i = 0; i < WIDTH; i++)
            x[t][i] = pass.embedded[t][i];
    for (size_t layer = 0; layer < LAYERS; layer++) {
        const struct layer_weights *w = weights->layers[layer];
        plain_linear(MATRIX(w->query), x, q);
        plain_linear(MATRIX(w->key), x, k);
        plain_linear(MATRIX(w->value), x, v);
        plain_attention(layer, q, k, v, a);
        plain_linear(MATRIX(w->output), a, b);
        plain_add_and_normalize(x, b, &w->after_attention);
        plain_linear(MATRIX(w->expand), x, a);
        for (size_t t = 0; t < N; t++)
            for (size_t i = 0; i < FEED_FORWARD_WIDTH; i++)
                a[t][i] *= (1 + erf(a[t][i] / sqrt(2))) / 2;
        plain_linear(MATRIX(w->contract), a, b);
        plain_add_and_normalize(x, b, &w->after_feed_forward);
        for (size_t t = 0; t < N; t++)
            for (size_t i = 0; i < WIDTH; i++)
                assert_true(fabs(x[t][i] - pass.layers[layer].output[t][i]) < 2e-3);
    }
}

static void the_result_is_pinned_whatever_the_size_of_a_step(void **state)
{
    (void)state;
    assert_int_equal(run_pinned_pass(&pass, weights, WHOLE_PASS, probabilities), PINNED_CHECKSUM);
    assert_int_equal(run_pinned_pass(&pass, weights, 2, probabilities), PINNED_CHECKSUM);
}

static void the_simd_and_portable_kernels_give_the_same_bits(void **state)
{
    static float in[TOKENS_MAX * FEED_FORWARD_WIDTH], simd[TOKENS_MAX * WIDTH];
    static float portable[TOKENS_MAX * WIDTH];
    struct matrix m = MATRIX(weights->layers[0]->contract);
    (void)state;
    m.rows = 4 * (size_t)TILE_ROWS;
    const float *bias = m.bias;
    fill_randomly(in, sizeof in / sizeof *in, 0, 50);
    memset(in, 0, FEED_FORWARD_WIDTH * sizeof *in);
    matrix_quantize(in, TOKENS_MAX, m.columns, pass.inputs);
    for (size_t n = 1; n <= TOKENS_MAX; n += n < 24 ? 1 : 40) {
        m.bias = n % 2 ? bias : NULL;
        matrix_multiply_portably(m, pass.inputs, n, portable);
        for (size_t i = 0; simd_multiplier(i); i++) {
            simd_multiplier(i)(m, pass.inputs, n, simd);
            assert_memory_equal(simd, portable, n * m.rows * sizeof *simd);
        }
    }
}

static void a_stored_row_is_within_half_a_step_of_the_original(void **state)
{
    static LINEAR(2 * TILE_ROWS, WIDTH) linear;
    float original[WIDTH], stored[WIDTH];
    (void)state;
    fill_randomly(original, WIDTH, 0, 1);
    matrix_set_row((struct tile *)linear.tiles, WIDTH, TILE_ROWS + 3, original);
    matrix_get_row(MATRIX(linear), TILE_ROWS + 3, stored);
    for (size_t i = 0; i < WIDTH; i++)
        assert_true(fabsf(stored[i] - original[i]) <= 0.5f / INT8_MAX);
}

static void words_are_spelled_with_the_longest_tokens(void **state)
{
    enum { FIRST = 1000 };
    static const char *const known[] = {"##a", "##able", "##s", ",", "_", "cafe", "un", "una"};
    static const struct {
        const char *text;
        uint32_t ids[6];
    } cases[] = {
        {"CAFÉS,un", {FIRST + 5, FIRST + 2, FIRST + 3, FIRST + 6, TOKEN_END}},
        {" unaable\tunable ", {FIRST + 7, FIRST + 1, TOKEN_UNKNOWN, TOKEN_END}},
        {"un_[MASK]👍", {FIRST + 6, TOKEN_BLANK, TOKEN_BLANK, TOKEN_UNKNOWN, TOKEN_END}},
    };
    static struct token_table table;
    struct sentence s;
    size_t n_known = sizeof known / sizeof *known;
    (void)state;
    memcpy(table.characters, model_characters, sizeof model_characters);
    for (size_t i = 0; i < n_known; i++) {
        (void)snprintf(table.text[FIRST + i], TOKEN_TEXT_SIZE, "%s", known[i]);
        table.sorted[VOCABULARY_SIZE - n_known + i] = (uint16_t)(FIRST + i);
    }
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        wordpiece_encode(&table, bytes_str(cases[i].text), UNDERSCORES_EACH, &s);
        assert_memory_equal(s.ids + 1, cases[i].ids, sizeof cases[i].ids);
    }
    assert_int_equal(s.blanks, 2);
    wordpiece_encode(&table, bytes_str("_ cafés"), UNDERSCORES_LITERAL, &s);
    assert_int_equal(s.ids[1], FIRST + 4);
    assert_int_equal(s.words[3].start, 2);
    assert_int_equal(s.words[3].end, 8);

    char commas[1000];
    wordpiece_encode(&table, bytes_of(memset(commas, ',', sizeof commas), sizeof commas),
                     UNDERSCORES_EACH, &s);
    assert_int_equal(s.n, sizeof commas + 2);
}

static void underscores_are_blanks_only_where_people_mean_them(void **state)
{
    static const struct {
        const char *text;
        size_t blanks, start, end; /* The bytes of the last blank. */
    } cases[] = {
        {"a ___.", 1, 2, 5},     {"_ a_b", 1, 0, 1},  {"[MASK] _a", 1, 0, 6},
        {"_ __init__", 1, 0, 1}, {"walk__", 1, 4, 6}, {"(_)'s é_1", 1, 1, 2},
        {"東_京", 1, 3, 4},      {"a__b", 0, 0, 0},   {"__init__", 0, 0, 0},
        {"a_\u200bb", 0, 0, 0},  {"__ __", 2, 3, 5},
    };
    static struct token_table table;
    struct sentence s;
    (void)state;
    memcpy(table.characters, model_characters, sizeof model_characters);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        wordpiece_encode(&table, bytes_str(cases[i].text), UNDERSCORES_AS_TYPED, &s);
        assert_int_equal(s.blanks, cases[i].blanks);
        assert_int_equal(s.words[s.blank].start, cases[i].start);
        assert_int_equal(s.words[s.blank].end, cases[i].end);
    }
    wordpiece_encode(&table, bytes_str("___ a_b"), UNDERSCORES_EACH, &s);
    assert_int_equal(s.blanks, 4);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_layer_matches_the_formulas),
        cmocka_unit_test(the_result_is_pinned_whatever_the_size_of_a_step),
        cmocka_unit_test(the_simd_and_portable_kernels_give_the_same_bits),
        cmocka_unit_test(a_stored_row_is_within_half_a_step_of_the_original),
        cmocka_unit_test(words_are_spelled_with_the_longest_tokens),
        cmocka_unit_test(underscores_are_blanks_only_where_people_mean_them),
    };
    weights = generate_weights();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
