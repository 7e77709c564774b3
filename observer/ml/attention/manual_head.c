#include "ml/attention/manual_head.h"

#include "attention.pb-c.h"
#include "ml/arguments.h"
#include "ml/attention/transformer.h"

#include <math.h>

enum { DIMENSIONS = 2, GROUP_WORDS = 1 + DIMENSIONS, ENTRY_MAX = 100 };

struct manual_head {
    uint32_t n_tokens, window;
    double query[DIMENSIONS];
    double keys[TEXT_MAX * DIMENSIONS];
};

static bool parse_head(const struct input *in, struct manual_head *head)
{
    if (in->order.n == 0 || in->order.n % GROUP_WORDS != 0)
        return false;
    for (uint32_t at = 0; at < in->order.n; at += GROUP_WORDS) {
        const struct bytes *group = in->order.words + at;
        uint32_t number;
        if (!arguments_parse_number(group[0], &number) || number < 1 || number > head->n_tokens)
            return false;
        if (at == 0)
            head->window = number;
        double *vector = at == 0 ? head->query : head->keys + (size_t)(number - 1) * DIMENSIONS;
        for (uint32_t i = 0; i < DIMENSIONS; i++)
            if (!arguments_parse_decimal(group[1 + i], ENTRY_MAX, &vector[i]))
                return false;
    }
    return true;
}

static void emit_attention(struct manual_head *head, struct out *out)
{
    uint32_t first = head->n_tokens - head->window;
    struct row transposed[DIMENSIONS] = {0};
    for (uint32_t token = first; token < head->n_tokens; token++)
        for (uint32_t i = 0; i < DIMENSIONS; i++)
            transposed[i].at[token - first] = head->keys[token * DIMENSIONS + i];
    double scale = 1 / sqrt(DIMENSIONS), products[TEXT_MAX] = {0}, weights[TEXT_MAX] = {0};
    transformer_attend(head->query, transposed, DIMENSIONS, head->window, scale, products + first,
                       weights + first);

    Attention__Attended event = ATTENTION__ATTENDED__INIT;
    for (uint32_t token = 0; token < head->n_tokens; token++) {
        products[token] /= scale;
        event.scores += token < head->window ? token + 1 : head->window;
    }
    event.query = head->query;
    event.n_query = DIMENSIONS;
    event.keys = head->keys;
    event.n_keys = (size_t)head->n_tokens * DIMENSIONS;
    event.window = head->window;
    event.products = products;
    event.weights = weights;
    event.n_products = event.n_weights = head->n_tokens;
    out_trace(out, &event.base);
}

const char *manual_head_attend(const struct input *in, uint32_t n_tokens, struct out *out)
{
    struct manual_head head = {.n_tokens = n_tokens};
    if (!parse_head(in, &head))
        return "attend takes a window that fits the text, a query, and each key after its word's "
               "position; a vector is two numbers from -100 to 100, for example: attend 2 3 -1 1 "
               "2 0";
    emit_attention(&head, out);
    return NULL;
}
