#include "ml/attention/trainer.h"

#include <math.h>
#include <string.h>

static const double beta1 = 0.9, beta2 = 0.98, epsilon = 1e-8;
enum {
    STREAM_WEIGHTS = 1,
    STREAM_TEXTS,
    STREAM_TESTS,
    WARM_UP = 100 /* The learning rate rises linearly over this many steps. */
};

/* With a start token, the examples get harder after this many steps. An induction head forms much
 * sooner on short, exact repetitions. */
enum { EASY_STEPS = 240, EASY_LENGTH_MAX = 10, LENGTH_MAX = 18, JUMP_ONE_IN = 24 };

void trainer_init(struct trainer *t, uint64_t seed)
{
    struct random weights = random_split(seed, STREAM_WEIGHTS);
    transformer_randomize_weights(&t->net, &weights);
    t->texts = random_split(seed, STREAM_TEXTS);
    t->tests = random_split(seed, STREAM_TESTS);
    t->beta1_power = t->beta2_power = 1;
}

/* Fills `words` with the start token, a sequence of distinct words, and fragments of that sequence.
 * A fragment can begin anywhere, so the model learns to copy after a single matching word. Returns
 * the number of tokens before the first fragment. */
static uint32_t generate_fragments(bool easy, struct random *random, uint32_t words[TEXT_MAX])
{
    uint32_t shuffled[START_TOKEN] = {0};
    for (uint32_t i = 1; i < START_TOKEN; i++) {
        uint64_t other = random_below(random, i + 1);
        shuffled[i] = shuffled[other];
        shuffled[other] = i;
    }
    uint32_t length = 3 + (uint32_t)random_below(random, (easy ? EASY_LENGTH_MAX : LENGTH_MAX) - 2);
    words[0] = START_TOKEN;
    for (uint32_t i = 1, at = 0; i < TEXT_MAX; i++, at++) {
        if (!easy && i > length && (at == length || random_below(random, JUMP_ONE_IN) == 0))
            at = (uint32_t)random_below(random, length - 1);
        words[i] = shuffled[at % length];
    }
    return 1 + length;
}

/* Fills `words` with a training example, which is either a repeating random sequence or an excerpt
 * from the source text. Returns the length of the repeated part, or 0 for an excerpt. */
static uint32_t generate_example(const struct trainer *t, uint32_t number, struct random *random,
                                 uint32_t words[TEXT_MAX])
{
    if (t->start_token)
        return generate_fragments(t->steps < EASY_STEPS, random, words);
    if (t->n_source && t->steps >= t->source_after && number % 2) {
        uint64_t from = random_below(random, t->n_source - TEXT_MAX + 1);
        for (uint32_t i = 0; i < TEXT_MAX; i++)
            words[i] = t->source[from + i];
        return 0;
    }
    uint32_t period = PERIOD_MIN + (uint32_t)random_below(random, PERIOD_MAX - PERIOD_MIN + 1);
    for (uint32_t i = 0; i < TEXT_MAX; i++)
        words[i] = i < period ? (uint32_t)random_below(random, WORDS) : words[i - period];
    return period;
}

static bool is_prediction_correct(const struct pass *p, uint32_t position)
{
    const double *next = p->next[position].at, right = next[p->words[position + 1]];
    for (uint32_t w = 0; w < WORDS; w++)
        if (next[w] > right)
            return false;
    return true;
}

/* Returns the largest attention weight among the layer's heads. */
static double max_attention(const struct trainer *t, uint32_t layer, uint32_t from, uint32_t to)
{
    double most = 0;
    for (uint32_t h = 0; h < t->net.heads; h++)
        most = fmax(most, t->pass.attention[layer][h][from][to]);
    return most;
}

static void accumulate_metrics(const struct trainer *t, uint32_t period, struct score *s)
{
    for (uint32_t i = 0; i + 1 < TEXT_MAX; i++) {
        double loss = transformer_token_loss(&t->pass, i);
        bool right = is_prediction_correct(&t->pass, i);
        if (period == 0) {
            s->source_predictions++;
            s->source_hits += right;
        } else if (i + 1 < period) {
            s->novel++;
            s->novel_hits += right;
            s->novel_loss += loss;
            /* The current token is a repeat, so the next one is predictable. */
        } else if (i >= period) {
            s->repeats++;
            s->repeat_hits += right;
            s->repeat_loss += loss;
            for (uint32_t after = 1; after <= i; after++)
                if (t->start_token ? t->pass.words[after - 1] == t->pass.words[i]
                                   : (after - 1) % period == i % period)
                    s->induction += max_attention(t, t->net.layers - 1, i, after);
        }
        s->previous_token += max_attention(t, 0, i + 1, i);
    }
}

static void adam_update(struct trainer *t)
{
    double *w = (double *)&t->net.weights, *g = (double *)&t->gradient;
    double *first = (double *)&t->first_moment, *second = (double *)&t->second_moment;
    t->steps++;
    t->beta1_power *= beta1;
    t->beta2_power *= beta2;
    double rate = t->rate * (t->steps < WARM_UP ? (double)t->steps / WARM_UP : 1);
    for (uint32_t i = 0; i < transformer_weight_count(&t->net); i++) {
        first[i] = beta1 * first[i] + (1 - beta1) * g[i];
        second[i] = beta2 * second[i] + (1 - beta2) * g[i] * g[i];
        w[i] -= rate * (first[i] / (1 - t->beta1_power)) /
                (sqrt(second[i] / (1 - t->beta2_power)) + epsilon);
    }
    memset(&t->gradient, 0, sizeof t->gradient);
}

bool trainer_train_example(struct trainer *t)
{
    uint32_t words[TEXT_MAX], period = generate_example(t, t->batch_index, &t->texts, words);
    transformer_forward(&t->net, words, TEXT_MAX, &t->pass);
    transformer_backward(&t->net, &t->pass, 1.0 / (BATCH_SIZE * (TEXT_MAX - 1)), &t->gradient);
    accumulate_metrics(t, period, &t->score);
    if (++t->batch_index < BATCH_SIZE)
        return false;
    adam_update(t);
    t->batch_index = 0;
    t->last = t->score;
    t->last.previous_token /= BATCH_SIZE * (TEXT_MAX - 1);
    t->last.induction /= t->last.repeats;
    memset(&t->score, 0, sizeof t->score);
    return true;
}

void trainer_load_checkpoint(struct trainer *t, const uint8_t checkpoint[CHECKPOINT_BYTES])
{
    double *weights = (double *)&t->net.weights;
    for (size_t i = 0; i < WEIGHTS_MAX; i++) {
        float weight;
        memcpy(&weight, checkpoint + i * sizeof weight, sizeof weight);
        weights[i] = weight;
    }
    t->steps = CHECKPOINT_STEPS;
}

struct score trainer_evaluate(struct trainer *t)
{
    struct score score = {0};
    for (uint32_t i = 0; i < BATCH_SIZE; i++) {
        uint32_t words[TEXT_MAX], period = generate_example(t, i, &t->tests, words);
        transformer_forward(&t->net, words, TEXT_MAX, &t->pass);
        accumulate_metrics(t, period, &score);
    }
    return score;
}
