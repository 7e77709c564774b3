/* Tests the transformer's forward pass, gradients, training and input encoding. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "ml/attention/alphabet.h"
#include "ml/attention/trainer.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct transformer net;
static struct pass pass;
static struct weights sums;
static struct trainer one, other;

static const uint32_t words[9] = {9, 26, 18, 5, 23, 14, 9, 26, 18};

static void init_random_network(uint32_t layers, uint32_t heads, uint64_t seed)
{
    struct random random;
    random_seed(&random, seed);
    transformer_init(&net, layers, heads);
    transformer_randomize_weights(&net, &random);
}

static double compute_loss(void)
{
    double sum = 0;
    transformer_forward(&net, words, 9, &pass);
    for (uint32_t i = 0; i < 8; i++)
        sum += transformer_token_loss(&pass, i);
    return sum;
}

/* Compares the gradient of every `stride`th weight with a central finite difference. */
static void compare_gradients(uint32_t stride)
{
    double *w = (double *)&net.weights, *g = (double *)&sums, h = 1e-5;
    memset(&sums, 0, sizeof sums);
    (void)compute_loss();
    transformer_backward(&net, &pass, 1, &sums);
    for (uint32_t i = 0; i < transformer_weight_count(&net); i += stride) {
        double own = w[i];
        w[i] = own + h;
        double more = compute_loss();
        w[i] = own - h;
        double slope = (more - compute_loss()) / (2 * h);
        w[i] = own;
        if (!(fabs(slope - g[i]) <= 2e-8))
            fail_msg("weight %u: %.12g is not %.12g", i, g[i], slope);
    }
}

static void gradients_match_finite_differences(void **state)
{
    (void)state;
    init_random_network(2, 1, 7);
    compare_gradients(SLOWNESS);
    for (uint32_t kind = 0; kind < 8; kind++) {
        init_random_network(1 + kind % 2, 1 << kind / 2 % 3, kind);
        net.masked = kind < 4;
        net.positions = kind % 3 != 0;
        net.ablated[0][0] = kind > 5;
        compare_gradients(13 * SLOWNESS);
    }
}

/* Checks scaled dot-product attention (Vaswani et al. 2017, section 3.2.1). The scores are ln 2, ln
 * 3 and ln 6 in one head, and 0 in the other. */
static void attention_output_matches_a_hand_calculation(void **state)
{
    (void)state;
    static const uint32_t three[] = {0, 1, 2};
    static const double mixtures[2][3][2] = {{{26, 12}, {26, 12}, {26, 12}},
                                             {{11, 6}, {17.6, 9}, {26, 12}}};
    const double length = sqrt(WIDTH);
    transformer_init(&net, 1, 2);
    net.positions = false;
    for (uint32_t i = 0; i < 3; i++) {
        /* After normalization, embedding i is one-hot times `length`, so it selects row i of a
         * matrix. */
        net.weights.embed[i].at[i] = 1e9;
        /* The factor 4 is the square root of the head size. */
        net.weights.layers[0].query[i].at[0] = 4 * log(2) / length;
        net.weights.layers[0].query[i].at[1] = 4 * log(3) / length;
        net.weights.layers[0].key[i].at[0] = (i != 1) / length;
        net.weights.layers[0].key[i].at[1] = (i != 0) / length;
        net.weights.layers[0].value[i].at[0] = 11 * (i + 1) / length;
        net.weights.layers[0].value[i].at[WIDTH / 2] = 6 * (i + 1) / length;
    }
    for (int masked = 0; masked < 2; masked++) {
        net.masked = masked;
        transformer_forward(&net, three, 3, &pass);
        assert_true(fabs(pass.score[0][0][2][2] - log(6)) < 1e-14);
        assert_true(fabs(pass.attention[0][0][2][1] - 3. / 11) < 1e-14);
        for (uint32_t i = 0; i < 3; i++)
            for (uint32_t h = 0; h < 2; h++)
                assert_true(fabs(pass.mixed[0][i].at[h * WIDTH / 2] - mixtures[masked][i][h]) <
                            1e-13);
    }
}

static void attention_weights_sum_to_one_and_respect_the_mask(void **state)
{
    (void)state;
    init_random_network(2, 2, 3);
    for (int masked = 0; masked < 2; masked++) {
        net.masked = masked;
        (void)compute_loss();
        for (uint32_t l = 0; l < 2; l++)
            for (uint32_t h = 0; h < 2; h++)
                for (uint32_t from = 0; from < 9; from++) {
                    double sum = 0, later = 0;
                    for (uint32_t to = 0; to < 9; to++) {
                        sum += pass.attention[l][h][from][to];
                        later += to > from ? pass.attention[l][h][from][to] : 0;
                    }
                    assert_true(fabs(sum - 1) < 1e-14);
                    assert_true(masked ? later <= 0 : later > 0 || from == 8);
                }
    }
}

static void scores_depend_only_on_relative_position(void **state)
{
    (void)state;
    static const uint32_t same[] = {4, 4, 4, 4, 4, 4};
    init_random_network(1, 1, 5);
    transformer_forward(&net, same, 6, &pass);
    assert_true(fabs(pass.score[0][0][5][2] - pass.score[0][0][4][1]) < 1e-14);
    assert_true(fabs(pass.score[0][0][5][2] - pass.score[0][0][5][1]) > 1e-6);
    net.positions = false;
    transformer_forward(&net, same, 6, &pass);
    assert_true(fabs(pass.score[0][0][5][2] - pass.score[0][0][5][1]) < 1e-14);
}

static void training_is_deterministic(void **state)
{
    (void)state;
    struct trainer *both[] = {&one, &other};
    for (int i = 0; i < 2; i++) {
        memset(both[i], 0, sizeof *both[i]);
        transformer_init(&both[i]->net, 2, 1);
        both[i]->rate = 0.006;
        trainer_init(both[i], 11);
        while (both[i]->steps < 20)
            (void)trainer_train_example(both[i]);
    }
    assert_memory_equal(&one.net.weights, &other.net.weights, sizeof one.net.weights);
    /* The FNV-1a hash of the weights must be the same for every compiler and processor. */
    uint64_t print = UINT64_C(0xcbf29ce484222325);
    for (size_t i = 0; i < sizeof one.net.weights; i++)
        print = (print ^ ((const uint8_t *)&one.net.weights)[i]) * UINT64_C(0x100000001b3);
    assert_int_equal(print, UINT64_C(0xeec721a62a592de6));
    assert_true(one.last.repeat_loss / one.last.repeats < 3.6); /* Uniform guessing scores ln 32. */
}

static void text_is_encoded_as_words(void **state)
{
    (void)state;
    struct text t;
    memset(&t, 0, sizeof t);
    assert_int_equal(text_encode_words(&t, bytes_str("Moon, door! moon")), 3);
    assert_string_equal(t.known[t.words[0]], "moon");
    assert_int_equal(t.words[0], t.words[2]);
    assert_int_equal(text_previous_occurrence(&t, 2), 0);
    assert_int_equal(text_previous_occurrence(&t, 1), 1);
    /* One word is too short. */
    assert_int_equal(text_encode_words(&t, bytes_str("  ... lonely ")), 1);
    assert_int_equal(t.n, 3); /* The previous text is kept. */
    assert_int_equal(
        text_encode_words(&t, bytes_str("Ärger über ant ant's 42 naïveté-naïveté-naïveté")), 6);
    assert_string_equal(t.known[t.words[1]], "über");
    assert_string_equal(t.known[t.words[2]], "ant");
    assert_string_equal(t.known[t.words[5]], "naïveté-naïveté-na");
    const char *repeats[] = {"“hello” — hello…", "«Привет», привет", "'Über' - über",
                             "don’t don't",      "ŁÓDŹ łódź",        "猫、猫。"};
    for (size_t i = 0; i < sizeof repeats / sizeof repeats[0]; i++) {
        assert_int_equal(text_encode_words(&t, bytes_str(repeats[i])), 2);
        assert_int_equal(t.words[0], t.words[1]);
    }
    char many[200] = "";
    for (int i = 0; i < 30; i++)
        strcat(many, i < 15 ? "a " : "b c ");
    assert_int_equal(text_encode_words(&t, bytes_str(many)), 45);
    assert_int_equal(t.n, TEXT_MAX); /* Only the last words are kept. */
    assert_string_equal(t.known[t.words[TEXT_MAX - 1]], "c");
}

static void text_is_encoded_as_characters(void **state)
{
    (void)state;
    static struct alphabet a;
    struct text t;
    memset(&t, 0, sizeof t);
    alphabet_build(&a, bytes_str("Ab,\n\n ba \xce\xb1\xce\xb2"));
    assert_int_equal(a.n, 9); /* Consecutive whitespace counts as one character. */
    assert_int_equal(a.letters[0], a.letters[5]);
    assert_string_equal(a.known[a.letters[0]], "a");
    assert_string_equal(a.known[a.letters[7]], "\xce\xb1");
    /* "!" is not in the alphabet. */
    assert_int_equal(alphabet_encode(&a, &t, bytes_str("BA!\xce\xb2")), 3);
    assert_int_equal(t.n, 3);
    assert_int_equal(t.words[2], a.letters[8]);
    assert_int_equal(alphabet_encode(&a, &t, bytes_str("a'\u2019")), 3);
    assert_int_equal(t.words[1], t.words[2]);
    assert_int_equal(alphabet_encode(&a, &t, bytes_str("!")), 0);
    assert_int_equal(t.n, 3); /* The previous text is kept. */
    assert_int_equal(alphabet_encode(&a, &t, bytes_str("abcdefghijklmnopqrstuvwxyz b")), 28);
    assert_int_equal(t.n, TEXT_MAX); /* Only the last characters are kept. */
    assert_string_equal(t.known[t.words[TEXT_MAX - 1]], "b");
}

/* Training mixes excerpts of the source with random repeating sequences, and scores them
 * separately. */
static void training_learns_a_source_text(void **state)
{
    (void)state;
    uint8_t source[100];
    for (size_t i = 0; i < sizeof source; i++)
        source[i] = (uint8_t)(i % 3);
    memset(&one, 0, sizeof one);
    transformer_init(&one.net, 1, 4);
    one.rate = 0.006;
    trainer_init(&one, 5);
    one.source = source;
    one.n_source = sizeof source;
    while (one.steps < 60)
        (void)trainer_train_example(&one);
    assert_int_equal(one.last.source_predictions, BATCH_SIZE / 2 * (TEXT_MAX - 1));
    assert_true(one.last.source_hits > one.last.source_predictions * 0.9);
    assert_true(one.last.novel > 0 && one.last.novel_hits < one.last.novel / 2);
}

/* The settings are those of the lab's experiments, which train the same model after a restart. */
static void the_checkpoint_is_the_result_of_training(void **state)
{
    (void)state;
    static float trained[WEIGHTS_MAX], stored[WEIGHTS_MAX];
    if (SLOWNESS > 1)
        skip();
    memset(&one, 0, sizeof one);
    transformer_init(&one.net, 2, 1);
    one.rate = 0.008;
    one.start_token = true;
    trainer_init(&one, 28);
    while (one.steps < CHECKPOINT_STEPS)
        (void)trainer_train_example(&one);
    for (size_t i = 0; i < WEIGHTS_MAX; i++)
        trained[i] = (float)((const double *)&one.net.weights)[i];

    const char *rewrite = getenv("REWRITE");
    FILE *file = fopen(ORRERY_SOURCE "/observer/ml/attention/checkpoint.bin", rewrite ? "w+" : "r");
    assert_non_null(file);
    if (rewrite)
        assert_int_equal(fwrite(trained, sizeof trained, 1, file), 1);
    assert_int_equal(fseek(file, 0, SEEK_SET), 0);
    assert_int_equal(fread(stored, sizeof stored, 1, file), 1);
    assert_int_equal(fclose(file), 0);
    assert_memory_equal(stored, trained, sizeof trained);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(gradients_match_finite_differences),
        cmocka_unit_test(attention_output_matches_a_hand_calculation),
        cmocka_unit_test(attention_weights_sum_to_one_and_respect_the_mask),
        cmocka_unit_test(scores_depend_only_on_relative_position),
        cmocka_unit_test(training_is_deterministic),
        cmocka_unit_test(text_is_encoded_as_words),
        cmocka_unit_test(text_is_encoded_as_characters),
        cmocka_unit_test(training_learns_a_source_text),
        cmocka_unit_test(the_checkpoint_is_the_result_of_training),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
