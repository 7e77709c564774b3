/* Recomputes the inspected attention head from its queries, keys and values. It needs no weights,
 * and it shares no code with the engine. */
#include "check/checker.h"

#include "base/maths.h"
#include "distilbert.pb-c.h"
#include "subjects/distilbert/distilbert.h"

#include <math.h>

enum { HEAD_WIDTH = 64, TOKENS_MAX = 64 };
/* The engine computes in single precision. */
static const double tolerance = 1e-3;

static bool has_all_matrices(const Distilbert__Head *h)
{
    size_t n = h->tokens, numbers = n * HEAD_WIDTH;
    return n <= TOKENS_MAX && h->n_weights == n * n && h->n_blocked == n * n &&
           h->n_queries == numbers && h->n_keys == numbers && h->n_values == numbers &&
           h->n_gathered == numbers;
}

static void recompute_weights(const Distilbert__Head *h, size_t query, double *weights)
{
    double largest = -INFINITY, sum = 0;
    for (size_t key = 0; key < h->tokens; key++) {
        double dot = 0;
        for (size_t i = 0; i < HEAD_WIDTH; i++)
            dot += (double)h->queries[query * HEAD_WIDTH + i] * h->keys[key * HEAD_WIDTH + i];
        weights[key] = h->blocked[query * h->tokens + key] ? -INFINITY : dot / sqrt(HEAD_WIDTH);
        largest = fmax(largest, weights[key]);
    }
    for (size_t key = 0; key < h->tokens; key++) {
        weights[key] = maths_exp(weights[key] - largest);
        sum += weights[key];
    }
    for (size_t key = 0; key < h->tokens; key++)
        weights[key] /= sum;
}

static void check_token(struct check *c, const struct entry *e, const Distilbert__Head *h,
                        size_t query)
{
    struct finding *softmax = check_find(c, "distilbert", "weights");
    struct finding *weighted_sum = check_find(c, "distilbert", "values");
    const float *reported = h->weights + query * h->tokens;
    double weights[TOKENS_MAX];
    recompute_weights(h, query, weights);
    softmax->judged++;
    for (size_t key = 0; key < h->tokens; key++)
        if (!(fabs(weights[key] - reported[key]) <= tolerance))
            finding_refute(softmax, &e->ordinal, 1,
                           "in layer %u, head %u, token %zu gave token %zu a weight of %.3f, but "
                           "the query, the keys and the mask give %.3f",
                           h->layer, h->head, query, key, reported[key], weights[key]);
    weighted_sum->judged++;
    for (size_t i = 0; i < HEAD_WIDTH; i++) {
        double sum = 0;
        for (size_t key = 0; key < h->tokens; key++)
            sum += (double)reported[key] * h->values[key * HEAD_WIDTH + i];
        if (!(fabs(sum - h->gathered[query * HEAD_WIDTH + i]) <= tolerance))
            finding_refute(weighted_sum, &e->ordinal, 1,
                           "in layer %u, head %u, the output for token %zu is not the weighted sum "
                           "of the values",
                           h->layer, h->head, query);
    }
}

static void on_event(void *state, const struct entry *e, int trace)
{
    if (trace < 0)
        return;
    struct bytes body = trace_body(e->head.payload);
    Distilbert__Head *head = distilbert__head__unpack(NULL, body.len, body.base);
    if (!head)
        return;
    for (size_t query = 0; has_all_matrices(head) && query < head->tokens; query++)
        check_token(state, e, head, query);
    distilbert__head__free_unpacked(head, NULL);
}

/* Each event is checked by itself, so the checker has no state of its own. */
static void *create_checker(struct check *c)
{
    return c;
}

static void free_checker(void *state)
{
    (void)state;
}

static const struct invariant invariants[] = {
    {.name = "weights",
     .holds = "the inspected head's weights were the softmax of its masked query-key scores"},
    {.name = "values", .holds = "the inspected head's output was the weighted sum of its values"},
    {0},
};
static const char *const traces[] = {"distilbert.Head", NULL};

const struct checker distilbert_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = create_checker,
    .entry = on_event,
    .free = free_checker,
};
