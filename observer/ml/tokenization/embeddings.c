#include "ml/tokenization/embeddings.h"

#include "base/check.h"
#include "base/maths.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { WINDOW = 5, NEGATIVE_SAMPLES = 5, LANES = 8, CHUNK_TOKENS = 250000 };
/* Training randomly skips tokens whose relative frequency is far above this threshold (t in
 * Mikolov et al., 2013). */
static const double subsampling_threshold = 1e-4;
static const float rate_first = 0.05F, rate_last = 0.0001F;

/* Computes a dot product. It adds eight partial sums in a set order, so the result is the same
 * whether or not the compiler vectorizes the loop. */
static float dot_product(const float *a, const float *b)
{
    float lanes[LANES] = {0};
    for (int i = 0; i < EMBEDDING_SIZE; i += LANES)
        for (int k = 0; k < LANES; k++)
            lanes[k] += a[i + k] * b[i + k];
    return ((lanes[0] + lanes[4]) + (lanes[1] + lanes[5])) +
           ((lanes[2] + lanes[6]) + (lanes[3] + lanes[7]));
}

/* Approximates 1 / (1 + e^-x) with a lookup table. */
static float sigmoid(const struct embeddings *w, float x)
{
    return x <= -8  ? 0
           : x >= 8 ? 1
                    : w->sigmoid_table[(int)((x + 8) * (SIGMOID_TABLE_SIZE / 16.0F))];
}

struct ranked {
    uint32_t number;
    uint32_t count;
};

/* Sorts by descending frequency, and then by ID. */
static int compare_by_count(const void *a, const void *b)
{
    const struct ranked *x = a, *y = b;
    return x->count != y->count ? (x->count < y->count) - (x->count > y->count)
                                : (x->number > y->number) - (x->number < y->number);
}

static void *allocate_array(struct embeddings *w, size_t n, size_t size)
{
    void *p = memory_alloc(w->memory, n * size);
    CHECK(p);
    return p;
}

static bool count_next_chunk(struct embeddings *w)
{
    size_t end = w->at + CHUNK_TOKENS < w->n_text ? w->at + CHUNK_TOKENS : w->n_text;
    for (; w->at < end; w->at++)
        w->seen[w->text[w->at]]++;
    return end < w->n_text;
}

static void rank_by_frequency(struct embeddings *w)
{
    for (uint32_t i = 0; i < w->vocabulary_size; i++)
        w->n += w->seen[i] >= w->min_count;
    struct ranked *all = allocate_array(w, w->n, sizeof *all);
    for (uint32_t i = 0, n = 0; i < w->vocabulary_size; i++)
        if (w->seen[i] >= w->min_count)
            all[n++] = (struct ranked){i, w->seen[i]};
    qsort(all, w->n, sizeof *all, compare_by_count);
    w->ids = allocate_array(w, w->n, sizeof *w->ids);
    w->counts = allocate_array(w, w->n, sizeof *w->counts);
    memset(w->seen, 0, w->vocabulary_size * sizeof *w->seen);
    for (uint32_t i = 0; i < w->n; i++) {
        w->ids[i] = all[i].number;
        w->counts[i] = all[i].count;
        w->seen[all[i].number] = i + 1;
    }
    memory_free(w->memory, all);
    w->at = w->kept = 0;
}

/* Replaces each token ID in the next chunk of text with its row in the embedding matrix, and drops
 * rare tokens. Returns true if more text remains. */
static bool map_chunk_to_rows(struct embeddings *w)
{
    size_t end = w->at + CHUNK_TOKENS < w->n_text ? w->at + CHUNK_TOKENS : w->n_text;
    for (; w->at < end; w->at++) {
        uint32_t row = w->seen[w->text[w->at]];
        if (row)
            w->text[w->kept++] = row - 1;
    }
    if (end < w->n_text)
        return true;
    w->n_text = w->kept;
    memory_free(w->memory, w->seen);
    w->seen = NULL;
    return false;
}

/* Builds the lookup tables for negative sampling, subsampling and the sigmoid. A token's chance of
 * being a negative sample is proportional to its frequency raised to the power of 3/4. */
static void build_sampling_tables(struct embeddings *w)
{
    w->negative_table = allocate_array(w, NEGATIVE_TABLE_SIZE, sizeof *w->negative_table);
    w->keep_probability = allocate_array(w, w->n, sizeof *w->keep_probability);
    double total = 0, sum = 0;
    for (int round = 0; round < 2; round++)
        for (uint32_t i = 0, k = 0; i < w->n; i++) {
            double share = sqrt(w->counts[i]) * sqrt(sqrt(w->counts[i]));
            total += round == 0 ? share : 0;
            sum += round == 1 ? share : 0;
            while (round == 1 && k < NEGATIVE_TABLE_SIZE &&
                   (k < sum / total * NEGATIVE_TABLE_SIZE || i + 1 == w->n))
                w->negative_table[k++] = i;
        }
    for (uint32_t i = 0; i < w->n; i++) {
        double part = subsampling_threshold * (double)w->n_text / w->counts[i];
        w->keep_probability[i] = (float)(sqrt(part) + part);
    }
    for (int i = 0; i <= SIGMOID_TABLE_SIZE; i++)
        w->sigmoid_table[i] = (float)(1 / (1 + maths_exp(8 - 16.0 * i / SIGMOID_TABLE_SIZE)));
}

void embeddings_init(struct embeddings *w, struct memory *memory, uint32_t *text, size_t n,
                     uint32_t n_tokens, uint32_t min_count, uint64_t seed)
{
    CHECK(n > 0 && min_count > 0);
    *w = (struct embeddings){.memory = memory,
                             .text = text,
                             .n_text = n,
                             .vocabulary_size = n_tokens,
                             .min_count = min_count};
    w->seen = allocate_array(w, n_tokens, sizeof *w->seen);
    random_seed(&w->random, seed);
}

void embeddings_free(struct embeddings *w)
{
    void *all[] = {w->seen,
                   w->text,
                   w->ids,
                   w->counts,
                   w->vectors,
                   w->context,
                   w->negative_table,
                   w->keep_probability};
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++)
        memory_free(w->memory, all[i]);
    *w = (struct embeddings){0};
}

static void randomize_vectors(struct embeddings *w)
{
    w->vectors = allocate_array(w, w->n, sizeof *w->vectors);
    w->context = allocate_array(w, w->n, sizeof *w->context);
    for (uint32_t i = 0; i < w->n; i++)
        for (int k = 0; k < EMBEDDING_SIZE; k++)
            w->vectors[i][k] = (float)(random_unit(&w->random) - 0.5);
    /* Randomize the context vectors too, because with zeros the first update would not move an
     * embedding. */
    for (uint32_t i = 0; i < w->n; i++)
        for (int k = 0; k < EMBEDDING_SIZE; k++)
            w->context[i][k] = (float)(random_unit(&w->random) - 0.5);
}

bool embeddings_prepare(struct embeddings *w)
{
    bool more = false; /* True if the current phase has more work. */
    switch (w->step) {
    case PREPARE_COUNTS:
        more = count_next_chunk(w);
        break;
    case PREPARE_RANKS:
        rank_by_frequency(w);
        break;
    case PREPARE_TEXT:
        more = map_chunk_to_rows(w);
        break;
    case PREPARE_VECTORS:
        randomize_vectors(w);
        break;
    case PREPARE_TABLES:
        build_sampling_tables(w);
        break;
    case PREPARE_DONE:
        return false;
    }
    w->step += !more;
    return w->step != PREPARE_DONE;
}

/* Takes a gradient step for one positive or negative sample. It updates the context vector and
 * accumulates the embedding's update in `change`. */
static void logistic_update(struct embeddings *w, const float *vector, uint32_t other,
                            bool positive, float rate, float *change)
{
    float *context = w->context[other];
    float by = ((float)positive - sigmoid(w, dot_product(vector, context))) * rate;
    for (int k = 0; k < EMBEDDING_SIZE; k++) {
        change[k] += by * context[k];
        context[k] += by * vector[k];
    }
}

void embeddings_pull_toward(struct embeddings *w, uint32_t row, uint32_t neighbor, float rate)
{
    const float *context = w->context[neighbor];
    float by = (1 - sigmoid(w, dot_product(w->vectors[row], context))) * rate;
    for (int k = 0; k < EMBEDDING_SIZE; k++)
        w->vectors[row][k] += by * context[k];
}

/* Trains on one observed pair of tokens and several negative samples. */
static void train_pair(struct embeddings *w, uint32_t row, uint32_t neighbor, float rate)
{
    float change[EMBEDDING_SIZE] = {0};
    logistic_update(w, w->vectors[row], neighbor, true, rate, change);
    for (int i = 0; i < NEGATIVE_SAMPLES; i++) {
        uint32_t other = w->negative_table[random_u64(&w->random) % NEGATIVE_TABLE_SIZE];
        if (other != neighbor)
            logistic_update(w, w->vectors[row], other, false, rate, change);
    }
    for (int k = 0; k < EMBEDDING_SIZE; k++)
        w->vectors[row][k] += change[k];
}

void embeddings_train(struct embeddings *w, uint32_t n_tokens)
{
    for (uint32_t i = 0; i < n_tokens; i++) {
        size_t at = w->read++ % w->n_text;
        uint32_t token = w->text[at];
        if (random_unit(&w->random) > w->keep_probability[token])
            continue;
        float left = 1 - (float)w->read / (float)(2 * w->n_text);
        float rate = rate_first * left > rate_last ? rate_first * left : rate_last;
        size_t radius = 1 + random_u64(&w->random) % WINDOW;
        size_t from = at > radius ? at - radius : 0;
        size_t to = at + radius < w->n_text ? at + radius : w->n_text - 1;
        for (size_t k = from; k <= to; k++)
            if (k != at)
                train_pair(w, w->text[k], token, rate);
    }
}

uint32_t embeddings_find_row(const struct embeddings *w, uint32_t id)
{
    uint32_t row = 0;
    while (row < w->n && w->ids[row] != id)
        row++;
    return row;
}

void embeddings_look_up(const struct embeddings *w, uint32_t id, uint64_t seed,
                        float into[EMBEDDING_SIZE])
{
    uint32_t row = embeddings_find_row(w, id);
    struct random random;
    random_seed(&random, seed << 32 | id);
    for (int k = 0; k < EMBEDDING_SIZE; k++)
        into[k] = row < w->n ? w->vectors[row][k] : (float)(random_unit(&random) - 0.5);
}

void embeddings_mean(const struct embeddings *w, float mean[EMBEDDING_SIZE])
{
    memset(mean, 0, EMBEDDING_SIZE * sizeof *mean);
    for (uint32_t i = 0; i < w->n; i++)
        for (int k = 0; k < EMBEDDING_SIZE; k++)
            mean[k] += w->vectors[i][k] / (float)w->n;
}

float embeddings_similarity(const float *a, const float *b, const float *mean)
{
    float x[EMBEDDING_SIZE], y[EMBEDDING_SIZE];
    for (int k = 0; k < EMBEDDING_SIZE; k++) {
        x[k] = a[k] - mean[k];
        y[k] = b[k] - mean[k];
    }
    float size = sqrtf(dot_product(x, x) * dot_product(y, y));
    return size > 0 ? dot_product(x, y) / size : 0;
}

uint32_t embeddings_nearest(const struct embeddings *w, const float *to, const uint32_t *excluded,
                            uint32_t n_excluded, struct neighbor *into, uint32_t most)
{
    float mean[EMBEDDING_SIZE];
    uint32_t n = 0;
    embeddings_mean(w, mean);
    for (uint32_t i = 0; i < w->n; i++) {
        bool left_out = false;
        for (uint32_t k = 0; k < n_excluded; k++)
            left_out = left_out || excluded[k] == i;
        float similarity = left_out ? -2 : embeddings_similarity(to, w->vectors[i], mean);
        if (left_out || (n == most && similarity <= into[n - 1].similarity))
            continue;
        uint32_t at = n < most ? n++ : n - 1;
        for (; at > 0 && into[at - 1].similarity < similarity; at--)
            into[at] = into[at - 1];
        into[at] = (struct neighbor){i, similarity};
    }
    return n;
}

uint32_t embeddings_top_context_words(const struct embeddings *w, uint32_t row,
                                      struct context_word *into, uint32_t most)
{
    uint32_t *times = memory_alloc(w->memory, w->n * sizeof *times), n = 0;
    CHECK(times);
    for (size_t at = 0; at < w->n_text; at++)
        if (w->text[at] == row)
            for (size_t k = at > WINDOW ? at - WINDOW : 0; k <= at + WINDOW && k < w->n_text; k++)
                times[w->text[k]]++;
    for (uint32_t i = 0; i < w->n; i++) {
        float pulls = (float)times[i] * (w->keep_probability[i] < 1 ? w->keep_probability[i] : 1);
        if (i == row || times[i] == 0 || (n == most && pulls <= into[n - 1].pulls))
            continue;
        uint32_t at = n < most ? n++ : n - 1;
        for (; at > 0 && into[at - 1].pulls < pulls; at--)
            into[at] = into[at - 1];
        into[at] = (struct context_word){i, times[i], pulls};
    }
    memory_free(w->memory, times);
    return n;
}
