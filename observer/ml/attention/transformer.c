#include "ml/attention/transformer.h"

#include "base/check.h"
#include "base/maths.h"

#include <math.h>
#include <string.h>

/* Aligns a local matrix, because a vector load that spans two cache lines takes longer. */
#define ALIGNED _Alignas(64)

/* The base of the rotary embedding's frequencies. It is smaller than the usual 10,000, because the
 * texts are short. */
static const double rotary_base = 100;
static const double norm_epsilon = 1e-6;

/* Precomputes the sines and cosines for the rotary position embeddings. A head's first pair of
 * components rotates by one radian per position, and each later pair rotates more slowly. */
static void build_rotation_tables(struct transformer *t)
{
    uint32_t pairs = WIDTH / t->heads / 2;
    for (uint32_t i = 0; i < pairs; i++) {
        double frequency = maths_exp(-maths_log(rotary_base) * i / pairs);
        for (uint32_t position = 0; position < TEXT_MAX; position++) {
            t->cosine[position][i] = maths_cos(position * frequency);
            t->sine[position][i] = maths_sin(position * frequency);
        }
    }
}

void transformer_init(struct transformer *t, uint32_t layers, uint32_t heads)
{
    CHECK(layers >= 1 && layers <= LAYERS_MAX && heads >= 1 && heads <= HEADS_MAX);
    memset(t, 0, sizeof *t);
    t->layers = layers;
    t->heads = heads;
    t->masked = t->positions = true;
    t->scale = transformer_default_scale(t);
    build_rotation_tables(t);
}

uint32_t transformer_weight_count(const struct transformer *t)
{
    return 2 * WIDTH * WIDTH + t->layers * LAYER_WEIGHTS;
}

double transformer_default_scale(const struct transformer *t)
{
    return 1 / sqrt((double)WIDTH / t->heads);
}

void transformer_randomize_weights(struct transformer *t, struct random *random)
{
    double *w = (double *)&t->weights;
    for (uint32_t i = 0; i < WEIGHTS_MAX; i++)
        w[i] = (float)random_normal(random, 0, i < WORDS * WIDTH ? 0.5 : 1 / sqrt(WIDTH));
}

/* Adds the first `n` rows of `m` to `y`, each multiplied by its factor. Training spends most of its
 * time here, and `restrict` lets the sums stay in registers. */
VECTORIZED static void add_weighted_rows(const double *restrict factors,
                                         const struct row *restrict m, size_t n,
                                         struct row *restrict y)
{
    for (size_t i = 0; i < n; i++)
        for (size_t j = 0; j < WIDTH; j++)
            y->at[j] += factors[i] * m[i].at[j];
}

/* Works like add_weighted_rows(), but takes the factors from a column of `x`. */
VECTORIZED static void add_rows_weighted_by_column(const struct row *restrict x, size_t column,
                                                   const struct row *restrict m, size_t n,
                                                   struct row *restrict y)
{
    for (size_t i = 0; i < n; i++)
        for (size_t j = 0; j < WIDTH; j++)
            y->at[j] += x[i].at[column] * m[i].at[j];
}

static inline void add_scaled(double factor, const double *restrict x, size_t n, double *restrict y)
{
    for (size_t i = 0; i < n; i++)
        y[i] += factor * x[i];
}

/* Computes y = x m for each of the `n` rows. */
VECTORIZED static void matmul(const struct row *x, const struct row *m, uint32_t n, struct row *y)
{
    ALIGNED struct row aligned[WIDTH];
    memcpy(aligned, m, sizeof aligned);
    memset(y, 0, n * sizeof *y);
    for (uint32_t t = 0; t < n; t++)
        add_weighted_rows(x[t].at, aligned, WIDTH, &y[t]);
}

/* Given the gradient dy of the output, adds the gradient of x to `dx` and that of m to
 * `gradient`. */
VECTORIZED static void matmul_backward(const struct row *x, const struct row *m, uint32_t n,
                                       const struct row *dy, struct row *dx, struct row *gradient)
{
    ALIGNED struct row transposed[WIDTH];
    for (uint32_t i = 0; i < WIDTH; i++)
        for (uint32_t j = 0; j < WIDTH; j++)
            transposed[j].at[i] = m[i].at[j];
    for (uint32_t t = 0; t < n; t++)
        add_weighted_rows(dy[t].at, transposed, WIDTH, &dx[t]);
    for (uint32_t i = 0; i < WIDTH; i++)
        add_rows_weighted_by_column(x, i, dy, n, &gradient[i]);
}

VECTORIZED static void rms_norm(struct pass *p, uint32_t l)
{
    for (uint32_t t = 0; t < p->n; t++) {
        const double *x = p->residual[l][t].at;
        double square = 0;
        for (uint32_t i = 0; i < WIDTH; i++)
            square += x[i] * x[i];
        double f = p->norm_scale[l][t] = 1 / sqrt(square / WIDTH + norm_epsilon);
        for (uint32_t i = 0; i < WIDTH; i++)
            p->normalized[l][t].at[i] = x[i] * f;
    }
}

VECTORIZED static void rms_norm_backward(const struct pass *p, uint32_t l, const struct row *dy,
                                         struct row *dx)
{
    for (uint32_t t = 0; t < p->n; t++) {
        const double *y = p->normalized[l][t].at;
        double along = 0;
        for (uint32_t i = 0; i < WIDTH; i++)
            along += dy[t].at[i] * y[i];
        along /= WIDTH;
        for (uint32_t i = 0; i < WIDTH; i++)
            dx[t].at[i] += p->norm_scale[l][t] * (dy[t].at[i] - y[i] * along);
    }
}

/* Rotates each pair of components by an angle proportional to its position, so that scores depend
 * only on relative positions. The backward pass uses a direction of -1. */
VECTORIZED static void apply_rotary_embedding(const struct transformer *t, struct row *x,
                                              uint32_t n, double direction)
{
    uint32_t pairs = WIDTH / t->heads / 2;
    for (uint32_t position = 0; position < n && t->positions; position++)
        for (uint32_t h = 0; h < t->heads; h++) {
            double *a = x[position].at + (size_t)h * 2 * pairs, *b = a + pairs;
            for (uint32_t i = 0; i < pairs; i++) {
                double c = t->cosine[position][i], s = t->sine[position][i] * direction, was = a[i];
                a[i] = was * c - b[i] * s;
                b[i] = was * s + b[i] * c;
            }
        }
}

_Static_assert(TEXT_MAX <= WIDTH, "A row must have room for one number per position.");

/* Transposes a head's columns so that the compiler can vectorize loops over the positions. */
VECTORIZED static void transpose_head(const struct row *x, uint32_t n, uint32_t first,
                                      uint32_t width, struct row *transposed)
{
    memset(transposed, 0, width * sizeof *transposed);
    for (uint32_t t = 0; t < n; t++)
        for (uint32_t i = 0; i < width; i++)
            transposed[i].at[t] = x[t].at[first + i];
}

/* Converts scores to probabilities. It subtracts the largest score first, so that the exponentials
 * cannot overflow. */
VECTORIZED static void softmax(const double *z, double *out, uint32_t n)
{
    double largest = z[0], sum = 0;
    for (uint32_t i = 1; i < n; i++)
        largest = z[i] > largest ? z[i] : largest;
    for (uint32_t i = 0; i < n; i++)
        out[i] = z[i] - largest;
    maths_exp_each(out, n);
    for (uint32_t i = 0; i < n; i++)
        sum += out[i];
    for (uint32_t i = 0; i < n; i++)
        out[i] /= sum;
}

void transformer_attend(const double *query, const struct row *keys, uint32_t width, uint32_t n,
                        double scale, double *scores, double *weights)
{
    struct row products = {{0}};
    add_weighted_rows(query, keys, width, &products);
    for (uint32_t to = 0; to < n; to++)
        scores[to] = products.at[to] * scale;
    softmax(scores, weights, n);
}

/* Computes scaled dot-product attention for head `h` of layer `l`. */
VECTORIZED static void head_forward(const struct transformer *t, struct pass *p, uint32_t l,
                                    uint32_t h)
{
    uint32_t width = WIDTH / t->heads, first = h * width;
    ALIGNED struct row keys[WIDTH];
    transpose_head(p->key[l], p->n, first, width, keys);
    for (uint32_t from = 0; from < p->n; from++) {
        const double *query = p->query[l][from].at + first;
        double *score = p->score[l][h][from], *attention = p->attention[l][h][from];
        uint32_t visible = t->masked ? from + 1 : p->n;
        struct row mixed = {{0}};
        transformer_attend(query, keys, width, visible, t->scale, score, attention);
        if (!t->ablated[l][h])
            add_weighted_rows(attention, p->value[l], visible, &mixed);
        memcpy(p->mixed[l][from].at + first, mixed.at + first, width * sizeof *mixed.at);
    }
}

VECTORIZED static void layer_forward(const struct transformer *t, struct pass *p, uint32_t l)
{
    rows added;
    rms_norm(p, l);
    matmul(p->normalized[l], t->weights.layers[l].query, p->n, p->query[l]);
    matmul(p->normalized[l], t->weights.layers[l].key, p->n, p->key[l]);
    matmul(p->normalized[l], t->weights.layers[l].value, p->n, p->value[l]);
    apply_rotary_embedding(t, p->query[l], p->n, 1);
    apply_rotary_embedding(t, p->key[l], p->n, 1);
    for (uint32_t h = 0; h < t->heads; h++)
        head_forward(t, p, l, h);
    matmul(p->mixed[l], t->weights.layers[l].out, p->n, added);
    for (uint32_t i = 0; i < p->n; i++)
        for (uint32_t j = 0; j < WIDTH; j++)
            p->residual[l + 1][i].at[j] = p->residual[l][i].at[j] + added[i].at[j];
}

VECTORIZED void transformer_forward(const struct transformer *t, const uint32_t *words, uint32_t n,
                                    struct pass *p)
{
    CHECK(n >= 1 && n <= TEXT_MAX);
    memset(p, 0, sizeof *p);
    p->n = n;
    for (uint32_t i = 0; i < n; i++) {
        CHECK(words[i] < WORDS);
        p->words[i] = words[i];
        p->residual[0][i] = t->weights.embed[words[i]];
    }
    for (uint32_t l = 0; l < t->layers; l++)
        layer_forward(t, p, l);
    rms_norm(p, t->layers);
    matmul(p->normalized[t->layers], t->weights.unembed, n, p->next);
    for (uint32_t i = 0; i < n; i++)
        softmax(p->next[i].at, p->next[i].at, WORDS);
}

double transformer_token_loss(const struct pass *p, uint32_t position)
{
    double probability = p->next[position].at[p->words[position + 1]];
    return -maths_log(probability > 1e-300 ? probability : 1e-300);
}

/* Propagates the gradient of a head's output to its queries, keys and values. */
VECTORIZED static void head_backward(const struct transformer *t, const struct pass *p, uint32_t l,
                                     uint32_t h, const struct row *d_mixed, struct row *d_query,
                                     struct row *d_key, struct row *d_value)
{
    uint32_t width = WIDTH / t->heads, first = h * width;
    ALIGNED struct row values[WIDTH];
    transpose_head(p->value[l], p->n, first, width, values);
    for (uint32_t from = 0; from < p->n; from++) {
        const double *attention = p->attention[l][h][from], *out = d_mixed[from].at + first;
        uint32_t visible = t->masked ? from + 1 : p->n;
        struct row d_attention = {{0}};
        double mean = 0;
        add_weighted_rows(out, values, width, &d_attention);
        for (uint32_t to = 0; to < visible; to++)
            mean += d_attention.at[to] * attention[to];
        for (uint32_t to = 0; to < visible; to++) {
            double d_score = attention[to] * (d_attention.at[to] - mean) * t->scale;
            add_scaled(attention[to], out, width, d_value[to].at + first);
            add_scaled(d_score, p->key[l][to].at + first, width, d_query[from].at + first);
            add_scaled(d_score, p->query[l][from].at + first, width, d_key[to].at + first);
        }
    }
}

VECTORIZED static void layer_backward(const struct transformer *t, const struct pass *p, uint32_t l,
                                      struct row *d_residual, struct weights *gradient)
{
    ALIGNED rows d_mixed = {{{0}}}, d_query = {{{0}}}, d_key = {{{0}}}, d_value = {{{0}}},
                 d_normalized = {{{0}}};
    uint32_t n = p->n;
    matmul_backward(p->mixed[l], t->weights.layers[l].out, n, d_residual, d_mixed,
                    gradient->layers[l].out);
    for (uint32_t h = 0; h < t->heads; h++)
        if (!t->ablated[l][h])
            head_backward(t, p, l, h, d_mixed, d_query, d_key, d_value);
    apply_rotary_embedding(t, d_query, n, -1);
    apply_rotary_embedding(t, d_key, n, -1);
    matmul_backward(p->normalized[l], t->weights.layers[l].query, n, d_query, d_normalized,
                    gradient->layers[l].query);
    matmul_backward(p->normalized[l], t->weights.layers[l].key, n, d_key, d_normalized,
                    gradient->layers[l].key);
    matmul_backward(p->normalized[l], t->weights.layers[l].value, n, d_value, d_normalized,
                    gradient->layers[l].value);
    rms_norm_backward(p, l, d_normalized, d_residual);
}

VECTORIZED void transformer_backward(const struct transformer *t, const struct pass *p,
                                     double loss_scale, struct weights *gradient)
{
    ALIGNED rows d_logits = {{{0}}}, d_normalized = {{{0}}}, d_residual = {{{0}}};
    for (uint32_t i = 0; i + 1 < p->n; i++)
        for (uint32_t w = 0; w < WORDS; w++)
            d_logits[i].at[w] = loss_scale * (p->next[i].at[w] - (w == p->words[i + 1] ? 1 : 0));
    matmul_backward(p->normalized[t->layers], t->weights.unembed, p->n, d_logits, d_normalized,
                    gradient->unembed);
    rms_norm_backward(p, t->layers, d_normalized, d_residual);
    for (uint32_t l = t->layers; l > 0; l--)
        layer_backward(t, p, l - 1, d_residual, gradient);
    for (uint32_t i = 0; i < p->n; i++)
        for (uint32_t j = 0; j < WIDTH; j++)
            gradient->embed[p->words[i]].at[j] += d_residual[i].at[j];
}
